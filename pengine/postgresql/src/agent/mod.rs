//! The agent: reads the call from the environment, and gives the exit status.
//!
//! An unpromoted instance is one that takes part, even while its server recovers or is being repaired. No action waits for that. Each
//! monitor takes the next step, and may be killed anywhere (EXEC-3).

mod actions;
mod cluster;
mod following;
mod leading;
mod participant;
mod promotion;
mod report;
mod runtime;
mod trouble;
mod voting;

use std::ffi::OsString;
use std::process::ExitCode;
use std::time::Duration;

use self::actions::{Health, Notification};
use self::cluster::Cluster;
use self::participant::Participant;
use self::runtime::Runtime;
use crate::clock::Moment;
use crate::error::{Error, Result};
use crate::instance::Instance;
use crate::repair;
use crate::server::processes;

/// The type of the agent, and the name under which its program must be called.
pub const NAME: &str = "postgresql";

const USAGE: &str =
    "This is the resource agent ocf:pengine:postgresql, which the cluster calls. See 'pengine postgresql --help'.";

/// The exit statuses of OCF.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Exit {
    Success = 0,
    Failed = 1,
    WrongArguments = 2,
    Unimplemented = 3,
    NotInstalled = 5,
    NotConfigured = 6,
    NotRunning = 7,
    Promoted = 8,
    FailedPromoted = 9,
}

fn parameter(name: &str) -> Option<String> {
    std::env::var(format!("OCF_RESKEY_{name}")).ok().filter(|value| !value.is_empty())
}

fn meta(name: &str) -> String {
    parameter(&format!("CRM_meta_{name}")).unwrap_or_default()
}

fn fail(exit: Exit, reason: impl std::fmt::Display) -> Exit {
    eprintln!("ocf-exit-reason:{reason}");
    exit
}

/// Runs the agent with the arguments after the program's name.
pub fn run(arguments: &[OsString]) -> ExitCode {
    let words: Vec<_> = arguments.iter().map(|word| word.to_str().unwrap_or_default()).collect();
    let exit = match words.as_slice() {
        ["meta-data"] => {
            print!("{}", include_str!("meta-data.xml"));
            Exit::Success
        }
        [repair::ARGUMENT, order] => repair::run(order).map_or_else(|error| fail(Exit::Failed, error), |()| Exit::Success),
        [action @ ("start" | "stop" | "monitor" | "promote" | "demote" | "notify" | "reload-agent" | "validate-all")] => {
            call(action)
        }
        _ => {
            eprintln!("{USAGE}");
            Exit::Unimplemented
        }
    };
    ExitCode::from(exit as u8)
}

fn call(action: &str) -> Exit {
    let id = std::env::var("OCF_RESOURCE_INSTANCE").unwrap_or_default();
    let resource = id.split(':').next().filter(|name| !name.is_empty() && !name.contains('/')).unwrap_or(NAME);
    let is_starting = ["start", "validate-all"].contains(&action);
    let mut instance = Instance::from_parameters(resource, parameter);
    if instance.is_err() && !is_starting {
        // A mistake in the settings must not take down a database that runs. It keeps those of its configuration file.
        instance = Instance::from_parameters(resource, |name| parameter(name).filter(|_| name != "settings"));
    }
    let instance = match instance {
        Ok(instance) => instance,
        Err(_) if action == "stop" => return Exit::Success,
        Err(error) => return fail(Exit::NotConfigured, error),
    };
    if action == "start" && !is_promotable_with_notifications() {
        return fail(Exit::NotConfigured, "it needs a clone with promotable=true, notify=true and one primary");
    }
    // The daemon must not kill the agent before it has said why it fails.
    let timeout = Duration::from_millis(meta("timeout").parse().unwrap_or(20_000));
    carry_out(action, &instance, Moment::after(timeout.mul_f32(0.9))).unwrap_or_else(|error| fail(Exit::Failed, error))
}

fn is_promotable_with_notifications() -> bool {
    ["true", "yes", "on", "y", "1"].contains(&meta("notify").to_ascii_lowercase().as_str()) && meta("promoted_max") == "1"
}

fn carry_out(action: &str, instance: &Instance, deadline: Moment) -> Result<Exit> {
    let notification = Notification::named(&meta("notify_type"), &meta("notify_operation"));
    if action == "notify" && notification.is_none() {
        return Ok(Exit::Success);
    }
    let is_probe = action == "monitor" && ["", "0"].contains(&meta("interval").as_str());
    if (is_probe || ["start", "validate-all"].contains(&action)) && !instance.is_installed()? {
        return Ok(fail(Exit::NotInstalled, format_args!("PostgreSQL is not installed in {}", instance.bindir.display())));
    }
    if action == "validate-all" {
        return Ok(Exit::Success);
    }
    // Only root may change attributes, and the daemon checks that when the connection is made.
    let mut cluster = Cluster::connect(&instance.resource, action != "monitor");
    let identity = if action == "start" { Some(cluster.identity()?) } else { None };
    match instance.become_user() {
        // A stop has the parameters of its start (EXEC-18), which has then failed here, too.
        Err(Error::User { .. }) if action == "stop" => return Ok(Exit::Success),
        Err(error @ Error::User { .. }) => return Ok(fail(Exit::WrongArguments, error)),
        result => result?,
    }
    if action == "stop" {
        return actions::stop(instance, &mut cluster, deadline).map(|()| Exit::Success);
    }
    let _lock = instance.lock()?;
    let Some(runtime) = identity.map(Runtime::new).map_or_else(|| Runtime::read(instance), |new| Ok(Some(new)))? else {
        return Ok(match action {
            "monitor" if processes::any_runs(instance)? => fail(Exit::Failed, "PostgreSQL was started outside the cluster"),
            // The stop follows.
            "notify" | "demote" => Exit::Success,
            _ => Exit::NotRunning,
        });
    };
    let mut participant = Participant::new(instance, cluster, runtime, deadline)?;
    match (action, notification) {
        ("start", _) => participant.start()?,
        ("promote", _) => participant.promote()?,
        ("demote", _) => participant.demote()?,
        ("notify", Some(notification)) => participant.notify(notification, |list| meta(&format!("notify_{list}_uname")))?,
        ("reload-agent", _) => participant.configure()?,
        _ => {
            return Ok(match participant.monitor(is_probe)? {
                Health::Unpromoted => Exit::Success,
                Health::Promoted => Exit::Promoted,
                Health::FailedReplica(error) => fail(Exit::Failed, error),
                Health::FailedPrimary(error) => fail(Exit::FailedPromoted, error),
            });
        }
    }
    Ok(Exit::Success)
}
