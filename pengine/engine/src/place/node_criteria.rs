//! The scores of nodes before anything is assigned: health, shutdown locks, stickiness, failures, discovery.

use crate::actions::ensure_action;
use crate::cib::{HealthStrategy, Score, is_true, parse_integer};
use crate::model::{
    ActionKey, Cause, Discovery, Location, NodeId, ResourceId, SchedulerState, ShutdownLock, Task, add_location, add_score,
    set_score,
};
use crate::place::location::apply_all;
use crate::place::node_choice::planned_node;
use crate::read::history::fail_count::may_have_failed;
use crate::read::history::failure_attributes::failure_attributes;
use crate::read::history::{CountedFailures, update_fail_count};

/// Turns the health of nodes into location constraints (PLACE-1 phase 10).
pub fn apply_health(run: &mut SchedulerState<'_>) {
    if run.cluster.options.health_strategy == HealthStrategy::None {
        return;
    }
    let id = run.cluster.options.text("node-health-strategy").to_owned();
    for node in run.cluster.node_order.clone() {
        let health = health_of(run, node);
        if health == Score::ZERO {
            continue;
        }
        for resource in run.cluster.top.clone() {
            if health.is_negative() && run[resource].meta("allow-unhealthy-nodes").is_some_and(is_true) {
                continue;
            }
            let nodes = vec![(node, health)];
            let (id, discovery) = (id.clone(), Discovery::Always);
            add_location(run, Location { id, resource, nodes, role: None, discovery, is_health: true, precaution: None });
        }
    }
}

/// Returns the sum of a node's health attributes (PLACE-44).
fn health_of(run: &SchedulerState<'_>, node: NodeId) -> Score {
    let options = &run.cluster.options;
    let attributes = run[node].attributes.iter().filter(|(name, _)| name.starts_with("#health"));
    let scores = attributes.filter_map(|(_, value)| Score::parse(value, options.health_words));
    let base = if options.health_strategy == HealthStrategy::Progressive { options.health_base } else { Score::ZERO };
    scores.fold(base, |sum, score| sum + score)
}

/// Applies shutdown locks, location constraints, stickiness, failure thresholds and exclusive discovery (PLACE-1 phases 12 to
/// 15).
pub fn apply_node_criteria(run: &mut SchedulerState<'_>) {
    if run.cluster.options.shutdown_lock {
        apply_shutdown_locks(run);
    }
    apply_all(run);
    for leaf in leaves(run) {
        apply_stickiness(run, leaf);
    }
    apply_thresholds_and_discovery(run);
}

fn leaves(run: &SchedulerState<'_>) -> Vec<ResourceId> {
    run.cluster.top.iter().flat_map(|&top| run.cluster.leaves(top)).collect()
}

/// Locks primitives and groups to nodes that shut down. Clones and bundles are never locked (PLACE-48).
fn apply_shutdown_locks(run: &mut SchedulerState<'_>) {
    for top in run.cluster.top.clone() {
        if run[top].is_primitive() || run[top].is_group() {
            for leaf in run.cluster.leaves(top) {
                apply_shutdown_lock(run, leaf);
            }
        }
    }
}

fn apply_shutdown_lock(run: &mut SchedulerState<'_>, resource: ResourceId) {
    if run[resource].fencing_device || run[resource].is_connection {
        return;
    }
    match (run[resource].lock, &run[resource].active_on[..]) {
        (Some(lock), [_, ..]) => {
            ensure_action(run, resource, ActionKey::once(Task::LrmDelete), Some(lock.node), false);
            run[resource].lock = None;
        }
        (None, &[node]) if run[node].shutting_down && !run[node].unclean => {
            run[resource].lock = Some(ShutdownLock { node, since: shutdown_time(run, node) });
        }
        _ => {}
    }
    let Some(lock) = run[resource].lock else { return };
    let limit = i64::from(run.cluster.options.shutdown_lock_limit_ms);
    if limit > 0 {
        run.cluster.recheck_at(lock.since + (limit + 500) / 1000 + 1);
    }
    for node in run.cluster.node_order.clone() {
        if node != lock.node {
            add_score(run, resource, Some(node), Score::MINUS_INFINITY, Cause::ShutdownLock);
        }
    }
}

fn shutdown_time(run: &SchedulerState<'_>, node: NodeId) -> i64 {
    let requested = run[node].attribute("shutdown").and_then(parse_integer);
    requested.filter(|&time| time != 0).unwrap_or(run.cluster.now)
}

/// Adds a resource's stickiness to its current node. A negative one has no effect (PLACE-50).
fn apply_stickiness(run: &mut SchedulerState<'_>, resource: ResourceId) {
    let stickiness = run[resource].stickiness;
    let is_restarting = || run.precautions.planned_starts.get(&run[resource].xml_id).is_some_and(|start| start.is_restart);
    let home = match run[resource].active_on[..] {
        [node] => Some(node),
        [] if is_restarting() => planned_node(run, resource),
        _ => None,
    };
    if let Some(node) = home
        && run[resource].managed
        && stickiness > Score::ZERO
        && (run.cluster.options.symmetric_cluster || run.cluster.allowed[resource].contains(node))
    {
        add_score(run, resource, Some(node), stickiness, Cause::Stickiness);
    }
    if let Some(node) = run.kept_node(resource)
        && run.cluster.allowed[resource].score(node).is_some_and(|score| !score.is_negative())
    {
        add_score(run, resource, Some(node), Score::INFINITY, Cause::KeptPlace);
    }
}

fn apply_thresholds_and_discovery(run: &mut SchedulerState<'_>) {
    let tops: Vec<_> = run.cluster.top.iter().map(|&top| (top, run.cluster.leaves(top))).collect();
    for node in run.cluster.node_order.clone() {
        let failures = failure_attributes(run, node);
        for (top, leaves) in &tops {
            for &leaf in leaves {
                if may_have_failed(run, &failures, leaf) {
                    apply_threshold(run, leaf, node);
                }
            }
            exclude_from_discovery(run, *top, node);
        }
    }
}

/// Bans a resource from a node where it failed too often. An instance of an anonymous clone bans the whole clone (PLACE-51).
fn apply_threshold(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId) {
    if reached_threshold(run, resource, node).is_some() {
        let banned = if run[resource].unique { resource } else { run.cluster.top_of(resource) };
        add_score(run, banned, Some(node), Score::MINUS_INFINITY, Cause::MigrationThreshold);
    }
}

/// Returns the number of failures if a resource has failed on a node as often as its migration threshold allows.
pub fn reached_threshold(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId) -> Option<i32> {
    let threshold = run[resource].migration_threshold.value();
    let clears = ActionKey::once(Task::ClearFailcount);
    if threshold == 0 || run[resource].failure_ignored || run.plan.on_node(resource, clears, node).next().is_some() {
        return None;
    }
    let count = update_fail_count(run, resource, node, CountedFailures::WithLaunched).count;
    (count >= threshold).then_some(count)
}

/// Bans a resource with exclusive discovery from a node that isn't meant for it. Its children are checked only if it is marked
/// itself (PLACE-53).
pub(crate) fn exclude_from_discovery(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId) {
    let top = run.cluster.top_of(resource);
    if !run[resource].exclusive_discovery && !run[top].exclusive_discovery {
        return;
    }
    for child in run[resource].children.clone() {
        exclude_from_discovery(run, child, node);
    }
    if run.cluster.allowed[resource].get(node).is_some_and(|entry| entry.discovery != Discovery::Exclusive) {
        set_score(run, resource, node, Score::MINUS_INFINITY, Cause::ExclusiveDiscovery);
    }
}
