//! Handles changes of the membership, and waits for nodes that may be starting.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::ElementRef;
use pengine_control::Happening;

use super::losses::{nodes_with_possible_records, records_of_lost, review_losses};
use super::missed_changes::repeat_missed_changes;
use super::restarts::{end_pauses_of_lost_nodes, lose_member, review_waits};
use crate::core::configurator::ConfiguratorInput;
use crate::core::context::Context;
use crate::core::executor::ExecutorInput;
use crate::core::fencing::FencerInput;
use crate::core::fencing::self_reset::{change_membership, note_watchdog_obstacles};
use crate::core::known_nodes::configured_nodes;
use crate::core::shared::{Deadline, SharedChange, StartWait};
use crate::core::status_change::{QUORUM_PANIC, StatusChange, is_down, name_in_state, node_state, node_states};
use crate::core::{ClusterOption, NodeList, RemoteState, StateChange};

/// How long to wait for nodes at the first start, unless `dc-deadtime` is set.
const DEAD_TIME_MS: u32 = 20_000;
/// How long to wait for a lost node if fencing is off. If only its daemon died, its services still run, and the service manager
/// restarts the daemon after a second.
const RETURN_MS: u64 = 4_000;

/// Whether corosync counts a node whose daemon has not joined.
pub(in crate::core) fn is_pending(state: ElementRef<'_>) -> bool {
    state.attr("in_ccm").is_some_and(|since| since.parse::<i64>().is_ok())
}

/// Whether corosync counts a node of which nobody knows what runs there.
pub(in crate::core) fn has_unseen_pending_node(context: &Context) -> bool {
    node_states(context.document.cib()).any(|state| is_pending(state) && state.attr("expected").is_none())
}

/// The members have changed, and fenced daemons are taken out of them.
pub(in crate::core) fn follow_membership(context: &mut Context) {
    if is_fencing_off(context) && has_lost_node(context) {
        context.tell(ExecutorInput::DecideNotBefore(context.now.monotonic_ms + RETURN_MS));
    }
    let (losses, earlier) = (records_of_lost(context), nodes_with_possible_records(context));
    for gone in context.document.online_members() {
        if !context.members.online().has(&gone.name) {
            context.journal.note_event();
            lose_member(context, &gone.name);
        }
    }
    let coordinator = context.settings.node_id.clone();
    change_membership(context, StateChange::Members { membership: context.members.online().clone(), coordinator });
    repeat_missed_changes(context);
    review_losses(context, losses, earlier);
    review_waits(context);
    let has_quorum = context.members.online().quorum;
    context.members.without_quorum_since.take_if(|_| has_quorum);
    note_quorum_panic(context);
    reconcile_nodes(context);
    wait_for_others(context);
    context.tell(FencerInput::Review);
    context.request_decision("membership changed");
}

/// Handles a change of the list of possible nodes.
pub(in crate::core) fn follow_node_list(context: &mut Context, node_list: NodeList) {
    let before = context.members.set_node_list(node_list);
    if !context.members.online().members.is_empty() {
        note_added_nodes(context, &before);
        reconcile_nodes(context);
    }
}

/// A node that an administrator adds to a running cluster has never run its services, so it needs no fencing (NODE-2).
fn note_added_nodes(context: &mut Context, before: &NodeList) {
    let added =
        context.members.node_list().nodes.iter().filter(|(id, _)| !before.nodes.is_empty() && !before.nodes.contains_key(*id));
    let unseen = added.filter_map(|(id, name)| {
        // A machine that gets a new name or id is as lost as it was.
        let cib = context.document.cib();
        let node = name.clone().filter(|name| node_state(cib, name).is_none() && name_in_state(cib, id).is_none())?;
        Some(StatusChange::NodePending { node, id: id.clone(), since: None, is_unseen: false })
    });
    for change in unseen.collect::<Vec<_>>() {
        context.share(SharedChange::Status(change));
    }
}

/// A node wants to leave: first its services are stopped, or moved to other nodes.
pub(in crate::core) fn request_shutdown(context: &mut Context, node: String) {
    let value = Some(context.now.epoch_s.to_string());
    context.change_state(StateChange::Attribute { node: node.clone(), name: "shutdown".to_owned(), value });
    context.tell(ExecutorInput::ForgetRepetitions);
    context.request_decision(&format!("{node} is shutting down"));
    // A remote node needs no leave: it may go when its connection has stopped.
    if !context.is_remote(&node) {
        context.members.leaving.insert(node);
    }
}

/// Starts nothing more. Agents that are running continue: a service whose start is interrupted would neither run nor be stopped.
pub(in crate::core) fn leave_services(context: &mut Context) {
    context.members.leaves_services = true;
    context.tell(ExecutorInput::Halt);
}

/// Tells the scheduler whether the partition had quorum and lost it (NODE-19).
pub(in crate::core) fn note_quorum_panic(context: &mut Context) {
    let has_lost_quorum = !context.members.online().quorum && context.members.without_quorum_since.is_none();
    let panics = has_lost_quorum && context.document.has_quorum_policy(&["fence", "suicide"]);
    if panics != context.document.cib().root().attr(QUORUM_PANIC).is_some() {
        context.share(SharedChange::Status(StatusChange::QuorumPanic(panics)));
    }
}

fn reconcile_nodes(context: &mut Context) {
    end_pauses_of_lost_nodes(context);
    note_pending_nodes(context);
    note_watchdog_obstacles(context);
    forget_removed_nodes(context);
    let unlisted = context.members.known(context.settings.has_cluster).unlisted(context.document.cib());
    for node in unlisted {
        if node_state(context.document.cib(), &node).is_none() {
            let text =
                format!("node '{node}' of the configuration is not in corosync's list of nodes: it is treated as powered off");
            context.publish(Happening::Warning { text });
            context.change_state(StateChange::Fenced { node });
        }
    }
    context.tell(ConfiguratorInput::ReconcileNodes);
}

/// Marks the nodes that have come to corosync without a daemon, and those of them that have gone again (NODE-6). A lost
/// node stays lost, one that was down is down again, and one that was unseen is unseen again.
fn note_pending_nodes(context: &mut Context) {
    let Some(corosync) = context.members.corosync() else { return };
    let cib = context.document.cib();
    let name_of = |id: &String| {
        let configured = configured_nodes(cib).find(|node| node.id() == Some(id)).and_then(|node| node.attr("uname"));
        let listed = || context.members.node_list().nodes.get(id)?.as_deref();
        // The configuration follows a new name later than the state does.
        Some((name_in_state(cib, id).or(configured).or_else(listed)?.to_owned(), id.clone()))
    };
    let counted: BTreeMap<String, String> = corosync.members.iter().filter_map(name_of).collect();
    let has_come = |node: &String| match node_state(cib, node) {
        _ if context.members.online().has(node) || context.members.departed.contains(node) => false,
        None => true,
        Some(state) => is_down(state) && !is_pending(state) && !context.shared.corosync_members.contains(node),
    };
    let change = |node: &str, id: &str, since| {
        let is_unseen = node_state(cib, node).is_none();
        StatusChange::NodePending { node: node.to_owned(), id: id.to_owned(), since, is_unseen }
    };
    let come = counted.iter().filter(|(node, _)| has_come(node)).map(|(node, id)| change(node, id, Some(context.now.epoch_s)));
    let gone = node_states(cib).filter(|state| is_pending(*state)).filter_map(|state| {
        let (node, id) = (state.attr("uname")?, state.id().filter(|id| !corosync.members.contains(*id))?);
        Some(if is_down(state) { change(node, id, None) } else { StatusChange::NodeRemoved { node: node.to_owned() } })
    });
    let changes: Vec<StatusChange> = come.chain(gone).collect();
    let names: BTreeSet<String> = counted.into_keys().collect();
    if names != context.shared.corosync_members {
        context.share(SharedChange::CorosyncMembers(names));
    }
    for change in changes {
        context.share(SharedChange::Status(change));
        context.request_decision("corosync's members changed");
    }
}

/// Forgets the states of nodes that neither the configuration nor corosync's list has any more (NODE-41).
pub(in crate::core) fn forget_removed_nodes(context: &mut Context) {
    let (cib, known) = (context.document.cib(), context.members.known(context.settings.has_cluster));
    let configured = BTreeSet::from_iter(configured_nodes(cib).filter_map(|node| node.attr("uname")));
    let states = node_states(cib).filter(|&state| RemoteState::in_element(state).is_none());
    let states = states.filter_map(|state| state.attr("uname").zip(state.id()));
    let removed = states.filter(|(name, id)| !configured.contains(name) && known.excludes(name, id));
    for node in removed.map(|(name, _)| name.to_owned()).collect::<Vec<_>>() {
        context.share(SharedChange::Status(StatusChange::NodeRemoved { node }));
    }
    crate::core::remotes::forget_removed(context);
}

/// Waits for nodes that may be starting, once for the whole cluster (NODE-7). Without quorum it waits only if there has been
/// none since the daemon's start: a restart of corosync must not stop services.
fn wait_for_others(context: &mut Context) {
    if !context.settings.has_cluster || !misses_starting_nodes(context) {
        return;
    }
    let wait_ms = u64::from(context.document.time_ms(ClusterOption::DcDeadtime).unwrap_or(DEAD_TIME_MS));
    if context.members.online().quorum && context.shared.start_wait == StartWait::NotBegun {
        context.share(SharedChange::StartWait(StartWait::Until(Deadline::after(wait_ms, &context.settings.run_id, context.now))));
    }
    match (&context.shared.start_wait, context.members.without_quorum_since) {
        (StartWait::Until(deadline), _) => context.tell(ExecutorInput::DecideNotBefore(deadline.at_ms())),
        (StartWait::NotBegun, Some(since)) => context.tell(ExecutorInput::DecideNotBefore(since + wait_ms)),
        (StartWait::NotBegun | StartWait::Over, _) => {}
    }
}

/// A cluster that has decided with quorum is running, and doesn't wait again.
pub(in crate::core) fn end_start_wait(context: &mut Context) {
    if context.members.online().quorum && context.shared.start_wait != StartWait::Over {
        context.share(SharedChange::StartWait(StartWait::Over));
    }
}

fn is_fencing_off(context: &Context) -> bool {
    context.document.is_off(ClusterOption::FencingEnabled)
}

/// Whether a node is missing that did not leave in order.
fn has_lost_node(context: &Context) -> bool {
    let is_expected = |state: ElementRef<'_>| ["join", "expected"].iter().all(|name| state.attr(name) == Some("member"));
    let expected = node_states(context.document.cib()).filter(|state| is_expected(*state));
    expected.filter_map(|state| state.attr("uname")).any(|name| !context.members.online().has(name))
}

/// Whether a node of the configuration or of corosync's list is unseen or pending.
fn misses_starting_nodes(context: &Context) -> bool {
    let cib = context.document.cib();
    let seen: BTreeSet<&str> = node_states(cib).filter(|state| !is_pending(*state)).filter_map(ElementRef::id).collect();
    let is_seen = |name: &str| node_state(cib, name).is_some_and(|state| !is_pending(state));
    context.members.node_list().nodes.keys().any(|id| !seen.contains(id.as_str()))
        || configured_nodes(cib).filter_map(|node| node.attr("uname")).any(|name| !is_seen(name))
}
