//! A real Pacemaker on corosync, with `pengine-schedulerd` in the place of its scheduler. Each machine of a cluster has a separate
//! network, mounts and processes, and a bridge connects them.

mod configuration;
mod fencing;
mod large;
mod machine;
mod site;
mod status;
mod walk;
mod web;

use machine::Scheduler;
use pengine_testing::{needs, wait_for};
use site::Site;

/// A site with machines that start.
fn site(machines: u32, scheduler: Scheduler, configuration: &str) -> Site {
    needs::file(machine::PLACE);
    needs::agents(&["pacemaker/Stateful", "heartbeat/Dummy", "heartbeat/Filesystem", "heartbeat/IPaddr2", "heartbeat/nginx"]);
    // The agent Filesystem calls `modprobe`.
    needs::programs(&["corosync", "crm_mon", "curl", "modprobe", "nginx"]);
    Site::new(machines, scheduler, configuration)
}
