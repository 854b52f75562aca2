//! What the results of a connection mean for its remote node (REMOTE-21 to REMOTE-32).

use pengine::careful::Idleness;
use pengine::cib::ElementRef;
use pengine::record::{Entry, has_failed_stop, has_healed_failure};
use pengine_control::Happening;

use super::channel::{ChannelEnd, Greeting};
use super::paused_guests::set_paused;
use super::reconnection::{interrupted_monitors, resumed_operations, track_monitor};
use super::state::{RemoteChange, RemoteState};
use crate::core::attributes::{drop_hidden_attributes, newest_attribute, set_transient_attribute};
use crate::core::configurator::{ConfigurationChange, ConfiguratorInput, PendingChange};
use crate::core::context::Context;
use crate::core::executor::ExecutorInput;
use crate::core::open_commands::Purpose;
use crate::core::operation::REPORTED_FAILURE;
use crate::core::shared::{RemotesChange, SharedChange};
use crate::core::status_change::{SHUTDOWN_LOCK, histories_in, may_be_probed_again};
use crate::core::{
    AgentCall, Answer, CallEnd, CallResult, Caller, Forget, NO_TRANSITION, Operation, RecurringKey, StartedInstances,
    StateChange, Terms, Work, configured_nodes, recording,
};
use crate::rejection::Rejection;

/// The attribute of a node that wants to leave.
const SHUTDOWN: &str = "shutdown";

/// Whether a result that a cluster node reports has to be recorded. If a connection has ended without a fault of its remote node,
/// this stops it in place of the failure, which would get the node fenced.
pub(in crate::core) fn counts(context: &mut Context, reporter: &str, operation: &Operation, result: &CallResult) -> bool {
    if operation.node != reporter {
        return context.host_of(&operation.node) == Some(reporter);
    }
    if !is_lost_connection(operation, result) {
        return true;
    }
    let node = &operation.resource;
    let Some(remote) = context.remote(node) else { return true };
    let excuse = match remote.host() {
        None => return !is_being_stopped(context, node, reporter),
        Some(host) if host != reporter => format!("{host} is connected to it"),
        Some(_) if remote.is_in_maintenance() => "it is in maintenance".to_owned(),
        // The nodes that can't be reached may have taken it over (REMOTE-33).
        Some(_) if ChannelEnd::is_superseded(result) && has_absent_node(context) => "another cluster node, which is now \
            unreachable, may have taken over the connection"
            .to_owned(),
        Some(_) => return true,
    };
    let reason = recording::reason_of(result);
    let text = format!("{reporter} has lost its connection to {node} ({reason}). {node} is not fenced, because {excuse}");
    context.publish(Happening::Warning { text });
    close(context, node, reporter);
    false
}

/// Even a node that counts as down may have booted since, and have quorum by itself if it is one of two (NODE-48).
fn has_absent_node(context: &Context) -> bool {
    let mut names = configured_nodes(context.document.cib()).filter_map(|node| node.attr("uname"));
    names.any(|name| !context.members.online().has(name))
}

fn is_lost_connection(operation: &Operation, result: &CallResult) -> bool {
    let is_monitor = matches!(operation.action.as_str(), "monitor" | REPORTED_FAILURE);
    operation.is_connection() && is_monitor && result.end != CallEnd::Cancelled && operation.is_failure(result)
}

fn is_being_stopped(context: &Context, node: &str, host: &str) -> bool {
    context.commands.operations().any(|open| open.resource == node && open.node == host && open.action == "stop")
}

/// Stops the connection on a cluster node without a plan.
pub(super) fn close(context: &mut Context, node: &str, host: &str) {
    if context.host_of(node) == Some(host) {
        interrupt(context, node);
    }
    let Some(history) = context.document.history(host, node).filter(|_| !is_being_stopped(context, node, host)) else { return };
    let stop = Operation::unplanned(history, host, "stop", &context.settings.run_id);
    for key in RecurringKey::all_in(history, node).collect::<Vec<_>>() {
        context.change_state(StateChange::RecurringCancelled { node: host.to_owned(), key });
    }
    context.command(host.to_owned(), Work::Operation(Box::new(stop)), Some(Purpose::Earlier));
}

/// Lets a probe on a host connect to a guest before anything else is done, as after a restart of that host's daemon.
pub(super) fn reconnect_by_probe(context: &mut Context, node: &str, host: String) {
    let Some(guest) = context.remote(node) else { return };
    let (run, launcher) = (guest.run().map(str::to_owned), guest.launcher().map(str::to_owned));
    context.change_state(StateChange::HistoriesRemoved { node: host.clone(), names: vec![node.to_owned()] });
    context.change_remote(node, RemoteChange::Connected { host, run, launcher, runs_sbd: None });
}

/// Draws the consequences of a result that is about to be recorded.
pub(in crate::core) fn follow_result(context: &mut Context, operation: &Operation, result: &CallResult) {
    if !operation.is_connection() {
        if operation.action == "stop" && result.is_success() {
            super::end_unmanaged_guest(context, &operation.resource, &operation.node);
        }
        track_monitor(context, operation, result);
        return track_instance(context, operation, result);
    }
    let node = &operation.resource;
    let host = context.remote(node).and_then(|remote| remote.host());
    let is_host = host == Some(&operation.node);
    let has_reconnected = operation.is_probe() && (!is_host || Greeting::in_result(result).is_some());
    match operation.action.as_str() {
        _ if result.end == CallEnd::Cancelled => {}
        "migrate_from" if result.is_success() && host.is_some() && !has_open_work(context, node) => {
            moved(context, operation, result)
        }
        "start" | "migrate_from" if result.is_success() => connected(context, operation, result),
        "monitor" if result.is_success() && has_reconnected => connected(context, operation, result),
        "monitor" | REPORTED_FAILURE if is_host && !result.is_success() => interrupt(context, node),
        "stop" if result.is_success() && (is_host || host.is_none()) => disconnected(context, node, is_host),
        _ => {}
    }
}

/// Keeps the parameters of the instances on a remote node for its next host (REMOTE-28).
fn track_instance(context: &mut Context, operation: &Operation, result: &CallResult) {
    if operation.interval_ms > 0 || !context.is_remote(&operation.node) {
        return;
    }
    let known = context.shared.remotes.instance(&operation.node, &operation.resource);
    let mut started = StartedInstances::new(known.cloned().into_iter().collect());
    started.operation_started(operation);
    started.operation_ended(operation, result);
    let instance = started.iter().next().cloned();
    if instance.as_ref() != known {
        let (node, resource) = (operation.node.clone(), operation.resource.clone());
        context.share(SharedChange::Remotes(RemotesChange::Instance { node, resource, instance }));
    }
}

fn histories_on<'c>(context: &'c Context, node: &str) -> impl Iterator<Item = ElementRef<'c>> + use<'c> {
    context.remote(node).into_iter().flat_map(|remote| histories_in(remote.0))
}

/// Whether operations on a remote node have no result yet. The old host of a connection that moves never learns them.
fn has_open_work(context: &Context, node: &str) -> bool {
    context.commands.operations().any(|open| open.node == node && open.interval_ms == 0)
        || histories_on(context, node).flat_map(Entry::all_in).any(|entry| entry.is_pending())
}

fn set_host(context: &mut Context, operation: &Operation, greeting: Option<&Greeting>) {
    let node = &operation.resource;
    let known = context.remote(node).and_then(|remote| remote.run());
    let run = greeting.map(|greeting| greeting.run.as_str()).or(known).map(str::to_owned);
    let (host, launcher) = (operation.node.clone(), operation.launcher().map(str::to_owned));
    let runs_sbd = match greeting {
        // No device fences a guest.
        _ if launcher.is_some() => None,
        Some(greeting) => greeting.runs_sbd,
        None => context.remote(node).and_then(RemoteState::runs_sbd),
    };
    context.change_remote(node, RemoteChange::Connected { host, run, launcher, runs_sbd });
    if let Some(greeting) = greeting {
        context.change_remote(node, RemoteChange::OwnDaemon(greeting.is_ours));
    }
    context.tell(ExecutorInput::NodeUnreachable(node.clone()));
}

/// The node keeps its history. The next plan starts its monitors on the new host, and their first results show any change.
fn moved(context: &mut Context, operation: &Operation, result: &CallResult) {
    let node = &operation.resource;
    set_host(context, operation, Greeting::in_result(result).as_ref());
    cancel_monitors(context, node, &[]);
    context.decide_after(0, &format!("the connection to {node} has moved"));
}

/// The monitors of a remote node end with its channel. The history goes on listing those that are resumed.
fn cancel_monitors(context: &mut Context, node: &str, resumed: &[Operation]) {
    let resumed: Vec<RecurringKey> = resumed.iter().filter_map(Operation::recurring_key).collect();
    let histories = histories_on(context, node).filter_map(|history| Some(RecurringKey::all_in(history, history.id()?)));
    for key in histories.flatten().filter(|key| !resumed.contains(key)).collect::<Vec<_>>() {
        context.change_state(StateChange::RecurringCancelled { node: node.to_owned(), key });
    }
}

/// The node is up, and has to be probed (REMOTE-24).
fn connected(context: &mut Context, operation: &Operation, result: &CallResult) {
    let (node, greeting) = (&operation.resource, Greeting::in_result(result));
    let before = context.remote(node);
    let was_up = before.is_some_and(|remote| remote.is_up());
    let known_run = before.and_then(|remote| remote.run());
    let has_restarted = greeting.as_ref().is_some_and(|greeting| known_run != Some(&greeting.run));
    // A probe could take what a failed stop has left for stopped (REMOTE-30).
    let stays_failed = |history| !has_restarted && has_failed_stop(history) && !has_pending_stop(history);
    // Only the channel was interrupted, so the cluster still knows what runs there, even where it may not probe (NODE-51).
    let continues = operation.is_probe() && was_up && !has_restarted;
    let resumed = if has_restarted {
        Vec::new()
    } else {
        resumed_operations(context, node, continues && operation.transition == NO_TRANSITION)
    };
    // A new probe may have to wait for other nodes. If the host were lost meanwhile, the remote node would be fenced.
    let keeps_stopped = operation.parameters.contains_key(AgentCall::AFTER_SHORT_PAUSE);
    let is_known = |history: ElementRef<'_>| {
        let instance = history.id().unwrap_or_default();
        if Entry::all_in(history).any(|entry| entry.is_pending()) {
            return resumed.iter().any(|again| again.resource == instance && !again.is_probe());
        }
        continues && (keeps_stopped || !may_be_probed_again(history))
    };
    let is_kept = |history| is_known(history) || stays_failed(history) || ElementRef::attr(history, SHUTDOWN_LOCK).is_some();
    let dropped = histories_on(context, node).filter(|&history| !is_kept(history));
    let (stopping, others): (Vec<_>, Vec<_>) = dropped.partition(|&history| has_pending_stop(history));
    let [stopping, names]: [Vec<String>; 2] =
        [stopping, others].map(|histories| histories.into_iter().filter_map(ElementRef::id).map(str::to_owned).collect());
    let monitors =
        interrupted_monitors(context, node).into_iter().filter(|monitor| continues && !names.contains(&monitor.resource));
    let monitors: Vec<Operation> = monitors.collect();
    set_host(context, operation, greeting.as_ref());
    set_paused(context, node, None);
    if was_up && has_restarted {
        drop_attributes(context, node);
    }
    for instance in stopping {
        stop_again(context, node, instance);
    }
    if !names.is_empty() {
        context.change_state(StateChange::HistoriesRemoved { node: node.clone(), names });
    }
    cancel_monitors(context, node, &monitors);
    for monitor in monitors {
        context.command(operation.node.clone(), Work::Operation(Box::new(monitor)), None);
    }
    // This has to come after the executor has given up the operations of the old channel.
    context.tell(ExecutorInput::Resume(resumed));
    if context.shared.remotes.instances_on(node).next().is_some() {
        context.share(SharedChange::Remotes(RemotesChange::Probing { node: node.clone(), is_on: true }));
    }
    if let Some(state) = greeting.and_then(|greeting| greeting.start_state).filter(|_| has_restarted) {
        let change = ConfigurationChange::StartState { node: node.clone(), state };
        context.tell(ConfiguratorInput::Change(Box::new(PendingChange::new(None, Caller::default(), Terms::default(), change))));
    }
    context.request_decision(&format!("{node} is connected"));
}

fn has_pending_stop(history: ElementRef<'_>) -> bool {
    Entry::all_in(history).any(|entry| entry.operation() == "stop" && entry.is_pending())
}

/// The result of a stop was lost with the connection. A probe could take what a failed stop has left for stopped, so the instance
/// counts as running until it has been stopped again (REMOTE-30).
fn stop_again(context: &mut Context, node: &str, instance: String) {
    let key = RecurringKey { resource: instance.clone(), action: "stop".to_owned(), interval_ms: 0 };
    context.change_state(StateChange::RecurringCancelled { node: node.to_owned(), key });
    // The scheduler stops a failed instance anyway, and would forget the failure of one with outdated parameters.
    let history = context.document.history(node, &instance);
    if history.is_some_and(|history| Entry::last_failure_in(history).is_some() && !has_healed_failure(history)) {
        return;
    }
    context.change_state(StateChange::Forgotten {
        primitives: vec![instance],
        node: Some(node.to_owned()),
        what: Forget::Parameters,
    });
}

/// Nothing can run on the node until its connection is started again.
fn interrupt(context: &mut Context, node: &str) {
    context.change_remote(node, RemoteChange::Interrupted);
    context.tell(ExecutorInput::NodeUnreachable(node.to_owned()));
}

/// The node is down (REMOTE-25). `was_healthy`: the connection has worked until this stop.
fn disconnected(context: &mut Context, node: &str, was_healthy: bool) {
    let Some(remote) = context.remote(node).filter(|remote| remote.is_up()) else { return };
    let runs_nothing = context.shared.remotes.instances_on(node).next().is_none() && !has_open_work(context, node);
    let has_left = newest_attribute(context, node, SHUTDOWN).is_some();
    let pauses = was_healthy && !runs_nothing && !has_left && remote.is_guest();
    let pausing_host = remote.host().filter(|_| pauses).map(str::to_owned);
    let idleness = if has_left { Idleness::Left } else { Idleness::Disconnected };
    let idleness = (was_healthy && runs_nothing).then_some(idleness).or(remote.idleness());
    context.change_remote(node, RemoteChange::Down { idleness });
    drop_attributes(context, node);
    set_paused(context, node, pausing_host.as_deref());
    context.tell(ExecutorInput::NodeUnreachable(node.to_owned()));
    if has_left {
        context.decide_after(0, &format!("{node} has shut down"));
    }
}

fn drop_attributes(context: &mut Context, node: &str) {
    drop_hidden_attributes(context, node);
    context.change_remote(node, RemoteChange::AttributesDropped);
}

/// The daemon of a remote node wants to shut down. A refusal tells it to leave its services running (REMOTE-41, REMOTE-43).
pub(in crate::core) fn request_shutdown(context: &mut Context, by: &Caller) -> Result<Answer, Rejection> {
    let node = by.remote.as_deref().ok_or(Rejection::ShutdownOfNoRemote)?;
    if context.remote(node).is_some_and(|remote| remote.is_in_maintenance()) {
        return Err(Rejection::ShutdownInMaintenance(node.to_owned()));
    }
    // The request may have waited for a new term, in which the node was fenced.
    if context.host_of(node).is_some() {
        set_transient_attribute(context, node, SHUTDOWN, Some(&context.now.epoch_s.to_string()));
        context.tell(ExecutorInput::ForgetRepetitions);
        context.request_decision(&format!("{node} is shutting down"));
    }
    Ok(context.changed())
}
