//! Opens the channels again that have ended with a crashed daemon (NODE-51).
//!
//! No plan does that: the configuration may forbid probes, and the scheduler may want to fence a node that looks disconnected.

use pengine::record::{Entry, has_healed_failure};

use crate::core::agent::START_DELAY;
use crate::core::context::Context;
use crate::core::open_commands::Purpose;
use crate::core::shared::{RemotesChange, SharedChange};
use crate::core::{AgentCall, CallResult, NO_TRANSITION, Operation, Work};

/// Has the hosts connect again. Without quorum, other nodes may have taken their place (REMOTE-33).
pub(in crate::core) fn reconnect(context: &mut Context) {
    let probes = context.shared.remotes.reconnections.clone();
    if !probes.is_empty() {
        context.share(SharedChange::Remotes(RemotesChange::Reconnecting));
    }
    for mut probe in probes {
        let is_busy = context.commands.operations().any(|open| open.resource == probe.resource);
        if context.acts_as_with_quorum() && context.host_of(&probe.resource) == Some(&probe.node) && !is_busy {
            if let Some(launcher) = context.remote(&probe.resource).and_then(|remote| remote.launcher()) {
                probe.set_launcher(launcher);
            }
            probe.parameters.insert(AgentCall::MAY_RECONNECT.to_owned(), "true".to_owned());
            context.command(probe.node.clone(), Work::Operation(Box::new(probe)), Some(Purpose::Earlier));
        }
    }
}

/// Whether decisions have to wait for that. A host makes only one short attempt.
pub(in crate::core) fn is_reconnecting(context: &Context) -> bool {
    let mut unplanned = context.commands.operations().filter(|open| open.transition == NO_TRANSITION);
    context.acts_as_with_quorum() && unplanned.any(|open| open.parameters.contains_key(AgentCall::MAY_RECONNECT))
}

/// Remembers a monitor on a remote node, if the next daemon of its host could continue.
pub(super) fn track_monitor(context: &mut Context, operation: &Operation, result: &CallResult) {
    let may_continue = || context.host_of(&operation.node).is_some_and(|host| context.shared.reports.contains_key(host));
    if operation.interval_ms > 0 && context.is_remote(&operation.node) && operation.is_expected(result) && may_continue() {
        let mut monitor = Box::new(operation.clone());
        // With the shortest delay it resumes at once, and no decision waits for its result.
        monitor.parameters.insert(START_DELAY.to_owned(), "1".to_owned());
        context.share(SharedChange::Remotes(RemotesChange::Monitor(monitor)));
    }
}

/// The monitors of healthy instances that a remote node's history lists. A plan may not start them again, as for an instance that
/// is unmanaged or can't be stopped.
pub(super) fn interrupted_monitors(context: &Context, node: &str) -> Vec<Operation> {
    let was_running = |monitor: &&Operation| {
        context.document.history(node, &monitor.resource).is_some_and(|history| {
            let is_healthy = Entry::last_failure_in(history).is_none() || has_healed_failure(history);
            is_healthy
                && history.children().any(|entry| entry.id() == Some(&monitor.key()))
                && !Entry::all_in(history).any(|entry| entry.is_pending())
        })
    };
    context
        .shared
        .remotes
        .monitors
        .get(node)
        .into_iter()
        .flat_map(|monitors| monitors.values())
        .filter(was_running)
        .cloned()
        .collect()
}
