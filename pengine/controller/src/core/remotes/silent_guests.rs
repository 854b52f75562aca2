//! Guests that answer on no host (REMOTE-58).
//!
//! After a failed start of the connection, the scheduler migrates the guest to the next host, and restarts it only when all hosts have
//! failed. If the first failure expires before that, the guest would be passed around for ever.

use crate::core::attributes::{newest_attribute, number, set_transient_attribute};
use crate::core::context::Context;
use crate::core::{CallEnd, CallResult, Operation};

/// The transient attribute of a host that couldn't connect to the guest of a launcher. Its value is the time of the last failure.
fn attribute(launcher: &str) -> String {
    format!("#no-answer-from-{launcher}")
}

/// Follows the attempts to connect to guests. Returns the launcher that has to be restarted, if this result shows that its guest has
/// come back to a host that couldn't connect before, and still doesn't answer.
pub(in crate::core) fn launcher_to_restart(context: &mut Context, operation: &Operation, result: &CallResult) -> Option<String> {
    if operation.action != "start" || result.end == CallEnd::Cancelled || context.document.remotes().is_empty() {
        return None;
    }
    let launcher = if operation.is_connection() { operation.launcher()? } else { &operation.resource };
    let name = attribute(launcher);
    let hosts = context.members.online().members.iter().map(|host| &host.name);
    let failures: Vec<(String, i64)> =
        hosts.filter_map(|host| Some((host.clone(), number(newest_attribute(context, host, &name)?)?))).collect();
    if result.is_success() {
        // The guest has answered, or it boots anew.
        for (host, _) in failures {
            set_transient_attribute(context, &host, &name, None);
        }
        return None;
    }
    if !operation.is_connection() {
        return None;
    }
    set_transient_attribute(context, &operation.node, &name, Some(&context.now.epoch_s.to_string()));
    let (_, last_here_s) = failures.iter().find(|(host, _)| *host == operation.node)?;
    let has_been_elsewhere = failures.iter().any(|(_, at_s)| at_s > last_here_s);
    has_been_elsewhere.then(|| launcher.to_owned())
}
