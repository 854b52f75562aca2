//! Reads the status section: tickets, node states, and operation histories (`docs/behaviour/02-cluster-state.md`).

pub mod attributes;
pub mod inventory;
pub mod membership;
pub mod remote;
pub mod tickets;

use rustc_hash::FxHashMap;

use std::collections::BTreeSet;

use crate::actions::{ensure_action, request_fencing};
use crate::cib::{ElementRef, NoQuorumPolicy, Score, is_true};
use crate::model::{ActionKey, FenceReason, Node, NodeId, NodeMembership, NodeSet, Role, SchedulerState, Task};
use crate::read::history;
use crate::read::status::membership::Membership;

/// Reads tickets, node states and all operation histories (PLACE-1 phases 7 to 9).
pub fn read(run: &mut SchedulerState<'_>) {
    read_states(run);
    read_histories(run);
    inventory::read(run);
    stop_failed_containers(run);
    update_remote_nodes(run);
}

/// Reads tickets and the states of cluster nodes (STATE-40).
fn read_states(run: &mut SchedulerState<'_>) {
    let (cib, settings) = (run.cib, run.settings);
    let overrides = settings.membership.iter().filter_map(|given| Some((run.cluster.node_named(&given.node)?, given)));
    let overrides: Vec<(NodeId, &NodeMembership)> = overrides.collect();
    let by_node: FxHashMap<NodeId, &NodeMembership> = overrides.iter().copied().collect();
    let mut seen = NodeSet::default();
    for child in cib.section("status").into_iter().flat_map(ElementRef::children) {
        match child.name() {
            "tickets" => tickets::read(run, child),
            "node_state" => {
                let Some(node) = child.id().and_then(|id| run.cluster.node_by_id_or_name(id, child.attr("uname"))) else {
                    continue;
                };
                if run[node].is_remote_kind() {
                    run[node].fenced =
                        remote::is_positive(child.attr("node_fenced")) || run.precautions.idle_remotes.contains(&run[node].name);
                    continue;
                }
                let now = run.cluster.now;
                let given = by_node.get(&node).map(|given| Membership::of_settings(given, now));
                let membership = given.unwrap_or_else(|| Membership::of_state(child, now));
                read_member(run, node, Some(child), &membership);
                seen.insert(node);
            }
            _ => {}
        }
    }
    for (node, given) in overrides {
        if !run[node].is_remote_kind() && !seen.contains(node) {
            let membership = Membership::of_settings(given, run.cluster.now);
            read_member(run, node, None, &membership);
            seen.insert(node);
        }
    }
}

/// Reads the state of a cluster node. If it has several states, flags are only added (STATE-47).
fn read_member(run: &mut SchedulerState<'_>, node: NodeId, state: Option<ElementRef<'_>>, membership: &Membership<'_>) {
    attributes::add_transient(run, node, state);
    let at = &mut run[node];
    at.standby |= at.attribute("standby").is_some_and(is_true);
    at.maintenance |= at.attribute("maintenance").is_some_and(is_true);
    at.unclean = false;
    at.seen = true;
    at.shutting_down |= is_shutdown_requested(at);
    at.expected_up = membership.is_expected_up(at.shutting_down);

    let status = membership::determine_status(run, node, membership);
    if let Some(reason) = status.fence {
        request_fencing(run, node, reason, reason == FenceReason::NoLongerMember);
    }
    let at = &mut run[node];
    at.online |= status.online;
    at.pending |= status.pending;
    at.standby |= status.pending;
    if !at.online || at.shutting_down {
        // The new base score doesn't change the tables that already have the node (STATE-46).
        at.score = Score::MINUS_INFINITY;
    }
    let fences_without_quorum = run.cluster.options.no_quorum_policy == NoQuorumPolicy::Fence;
    if !run.cluster.has_quorum && run[node].online && fences_without_quorum {
        request_fencing(run, node, FenceReason::NoQuorum, false);
    }
}

/// Whether the node attribute `shutdown` requests a shutdown. Any value but `0` does (STATE-41).
fn is_shutdown_requested(node: &Node) -> bool {
    node.attribute("shutdown").is_some_and(|text| text != "0")
}

/// Reads the operation histories. Each pass reads all nodes that are ready, which may make further nodes ready. If fencing is
/// enabled, the rest is read at the end (HIST-2 to HIST-5).
fn read_histories(run: &mut SchedulerState<'_>) {
    let cib = run.cib;
    let status = cib.section("status").into_iter();
    let states = status.flat_map(|status| status.children_named("node_state"));
    let mut waiting: Vec<_> = states.filter(|state| state.id().is_some() && state.attr("uname").is_some()).collect();
    // An instance that only a failed probe suggests must not take the place of one that runs.
    let last_nodes: BTreeSet<&str> = run.precautions.contained_probes.values().flatten().map(String::as_str).collect();
    if !last_nodes.is_empty() {
        waiting.sort_by_key(|state| state.attr("uname").is_some_and(|name| last_nodes.contains(name)));
    }
    if !run.precautions.first_nodes.is_empty() {
        waiting.sort_by_key(|state| !state.attr("uname").is_some_and(|name| run.precautions.first_nodes.contains(name)));
    }
    loop {
        let before = waiting.len();
        waiting.retain(|&state| !read_history(run, state, true));
        if waiting.len() == before {
            break;
        }
    }
    if run.cluster.options.fencing_enabled {
        for state in waiting {
            read_history(run, state, false);
        }
    }
}

/// Reads the operation history of a node if it is ready, or in any case without `only_if_ready`. Returns whether this
/// `node_state` is finished.
fn read_history<'c>(run: &mut SchedulerState<'c>, state: ElementRef<'c>, only_if_ready: bool) -> bool {
    let known = state.id().and_then(|id| run.cluster.node_by_id_or_name(id, state.attr("uname")));
    let Some(node) = known else { return false };
    if run[node].history_read {
        return true;
    }
    if only_if_ready && !is_history_ready(run, node) {
        return false;
    }
    if run[node].is_remote_kind() {
        remote::update_online(run, node);
        remote::read_state(run, node, state);
    }
    run[node].history_read = true;
    history::read_node(run, node, state);
    true
}

/// Whether the history of a node can be read in a normal pass (HIST-2, HIST-3).
fn is_history_ready(run: &SchedulerState<'_>, node: NodeId) -> bool {
    let options = &run.cluster.options;
    if !run[node].is_remote_kind() {
        return options.fencing_enabled || options.shutdown_lock || run[node].online;
    }
    let Some(connection) = run[node].connection else { return false };
    let started = run[connection].role == Role::Started;
    match run[connection].launcher {
        Some(launcher) => started && run[launcher].role == Role::Started,
        None => started || options.shutdown_lock,
    }
}

/// Plans to stop the containers that have a failure inside, last found first (HIST-8).
fn stop_failed_containers(run: &mut SchedulerState<'_>) {
    for container in std::mem::take(&mut run.history.containers_to_stop).into_iter().rev() {
        if let Some(node) = run.cluster.current_node(container) {
            ensure_action(run, container, ActionKey::once(Task::Stop), Some(node), false);
        }
    }
}

/// Updates the nodes whose history was not read, and stops the connections of nodes that shut down (HIST-8).
fn update_remote_nodes(run: &mut SchedulerState<'_>) {
    for node in run.cluster.node_order.clone() {
        if !run[node].is_remote_kind() {
            continue;
        }
        if let Some(connection) = run[node].connection.filter(|_| run[node].shutting_down) {
            run[connection].next_role = Role::Stopped;
        }
        if !run[node].history_read {
            remote::update_online(run, node);
        }
    }
}
