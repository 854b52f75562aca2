//! A real Pacemaker on corosync, with `pengine-schedulerd` in the place of its scheduler. Each machine of a cluster has a separate
//! network, mounts and processes, and a bridge connects them.
#![allow(missing_docs, clippy::unwrap_used, clippy::panic, clippy::print_stdout)]

mod configuration;
mod fencing;
mod large;
mod machine;
#[path = "../../../daemon/tests/support/namespace.rs"]
mod namespace;
#[path = "../../../daemon/tests/support/needs.rs"]
mod needs;
mod site;
mod status;
mod walk;
mod web;

use std::path::Path;
use std::thread::sleep;
use std::time::{Duration, Instant};

use machine::Scheduler;
use needs::{has_agent, has_program, is_skipped};
use site::Site;

/// How long to wait for something that must happen. Machines may be slow or busy.
const PATIENCE: Duration = Duration::from_secs(180);

/// How long to wait before looking again.
const PAUSE: Duration = Duration::from_millis(20);

/// Waits until a function returns something.
fn wait_for<T>(what: &str, mut look: impl FnMut() -> Option<T>) -> T {
    let begin = Instant::now();
    loop {
        if let Some(found) = look() {
            return found;
        }
        assert!(begin.elapsed() < PATIENCE, "still no {what}");
        sleep(PAUSE);
    }
}

/// A number from an environment variable.
fn number(variable: &str, default: usize) -> usize {
    std::env::var(variable).ok().and_then(|text| text.parse().ok()).unwrap_or(default)
}

/// A site with machines that start. None if this machine lacks something.
fn site(test: &str, machines: u32, scheduler: Scheduler, configuration: &str) -> Option<Site> {
    let heartbeat = ["Dummy", "Filesystem", "IPaddr2", "nginx"].map(|name| format!("heartbeat/{name}"));
    let needs = [
        ("the package pacemaker", Path::new(machine::PLACE).exists() && has_agent("pacemaker/Stateful")),
        ("the package pacemaker-cli-utils", has_program("crm_mon")),
        ("the package resource-agents", heartbeat.iter().all(|name| has_agent(name))),
        ("corosync", has_program("corosync")),
        ("nginx", has_program("nginx")),
        ("curl", has_program("curl")),
        ("root and network, mount and process namespaces", namespace::Namespace::with_processes().is_some()),
    ];
    if is_skipped(test, &needs) {
        return None;
    }
    let site = Site::new(machines, scheduler, configuration);
    if site.is_none() {
        println!("skipped: {test} needs network bridges");
    }
    site
}
