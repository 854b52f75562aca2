//! Describes events for the log and for the service manager.

use pengine::history::LoggedOperation;
use pengine::report::exit_text;
use pengine_control::Happening;
use tracing::{debug, info, warn};

/// Logs an event. The journal shows only the message, so that names all.
pub fn log(happening: &Happening) {
    match happening {
        Happening::Planned { number, actions, cause } => info!(transition = number, actions, "transition planned: {cause}"),
        Happening::Ended { number, complete: true } => info!(transition = number, "transition complete"),
        Happening::Ended { number, complete: false } => info!(transition = number, "transition aborted"),
        Happening::Began { key, node } => debug!(operation = key, node, "{} began", subject(key, node)),
        Happening::Succeeded { key, node, took_ms } => info!(operation = key, node, took_ms, "{} succeeded", subject(key, node)),
        Happening::Failed { key, node, exit_status, reason } => {
            warn!(operation = key, node, exit_status, "{} failed: {}", subject(key, node), words(*exit_status, reason));
        }
        Happening::Configured { version, what } => info!(%version, "configuration changed: {what}"),
        Happening::Elected { node } => info!(node, "{node} decides from now on"),
        Happening::Warning { text } => warn!("{text}"),
        Happening::Stopping { leave_running: true } => info!("ends, and leaves running what runs"),
        Happening::Stopping { leave_running: false } => info!("stops what runs, and ends"),
    }
}

/// Logs an event on a node that isn't the coordinator. There is a probe for each resource on each node, and most find nothing.
pub(crate) fn log_as_member(happening: &Happening) {
    let is_probe = |key| LoggedOperation::beginning(key, String::new()).is_some_and(|begun| begun.operation == "monitor");
    match happening {
        Happening::Succeeded { key, node, took_ms } if is_probe(key) => {
            debug!(operation = key, node, took_ms, "{} succeeded", subject(key, node))
        }
        _ => log(happening),
    }
}

/// Names an operation with its node. The key of a fencing, such as "reboot of bob", has the node already.
fn subject(key: &str, node: &str) -> String {
    if key.contains(' ') { key.to_owned() } else { format!("{key} on {node}") }
}

/// The meaning of an exit status, and the agent's reason.
fn words(exit_status: i32, reason: &str) -> String {
    let meaning = exit_text(exit_status.into());
    if reason.is_empty() { meaning.to_owned() } else { format!("{meaning}: {reason}") }
}

/// What the daemon is doing from now on, in one line. None if an event doesn't change that.
#[must_use]
pub fn status(happening: &Happening) -> Option<String> {
    match happening {
        Happening::Planned { number, actions, .. } => Some(format!("transition {number}: {actions} actions")),
        Happening::Ended { number, complete: true } => Some(format!("idle after transition {number}")),
        Happening::Stopping { leave_running: false } => Some("stopping what runs".to_owned()),
        _ => None,
    }
}
