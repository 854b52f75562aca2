//! Opens the channels again that have ended with a crashed daemon (NODE-51).
//!
//! No plan does that: the configuration may forbid probes, and the scheduler may want to fence a node that looks disconnected.

use pengine::record::{Entry, has_healed_failure};

use crate::core::agent::START_DELAY;
use crate::core::context::Context;
use crate::core::open_commands::Purpose;
use crate::core::shared::{RemotesChange, SharedChange};
use crate::core::{AgentCall, CallResult, NO_TRANSITION, Operation, StartedInstance, Work};

/// For how long after its timeout an operation is still resumed, in seconds. Later, people may have acted by hand.
const RESUMABLE_S: i64 = 30;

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
    !context.document.remotes().is_empty()
        && context.acts_as_with_quorum()
        && unplanned.any(|open| open.parameters.contains_key(AgentCall::MAY_RECONNECT))
}

/// Whether any channel is yet to be opened again.
pub(in crate::core) fn expects_reconnections(context: &Context) -> bool {
    !context.shared.remotes.reconnections.is_empty() || is_reconnecting(context)
}

/// How long an operation may still run. The advice of its agent (EXEC-14a) was known only to the host that is lost.
fn longest_time_ms(operation: &Operation) -> u32 {
    const GENEROUS_MS: u32 = 600_000;
    let is_default = operation.meta(crate::core::AgentCall::DEFAULT_TIMEOUT).is_some();
    if is_default { operation.timeout_ms.max(GENEROUS_MS) } else { operation.timeout_ms }
}

/// The operations that stand in for those on a remote node whose results were lost with its channel (NODE-54).
///
/// The remote daemon runs one operation of a resource at a time. So a repetition waits for the first run, and then finds its work
/// done. Only `migrate_to` would fail then, so a probe takes its place, and gets its time. Such a probe is all that a new connection
/// sends, because the plan that wanted the operation is out of date by then.
pub(super) fn resumed_operations(context: &Context, node: &str, is_reconnection: bool) -> Vec<Operation> {
    let mut resumed = Vec::new();
    for begun in context.shared.remotes.begun.get(node).into_iter().flat_map(|begun| begun.values()) {
        let operation = &begun.operation;
        let mut entries = context.document.history(node, &operation.resource).into_iter().flat_map(Entry::all_in);
        let is_pending = entries.any(|entry| entry.is_pending() && entry.operation() == operation.action);
        let is_recent =
            context.now.epoch_s.saturating_sub(begun.at) <= i64::from(longest_time_ms(operation) / 1000) + RESUMABLE_S;
        if !is_pending || !is_recent {
            continue;
        }
        if is_reconnection && operation.action != "migrate_to" {
            resumed.push(operation.clone());
        } else if operation.action != "stop" {
            let known = context.shared.remotes.instance(node, &operation.resource);
            let probe = known.map_or_else(|| StartedInstance::of(operation).probe(node), |instance| instance.probe(node));
            resumed.push(Operation { timeout_ms: probe.timeout_ms.saturating_add(longest_time_ms(operation)), ..probe });
        }
    }
    resumed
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
                && monitor.recurring_key().is_some_and(|key| key.is_listed_in(history))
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
