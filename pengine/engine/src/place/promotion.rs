//! Choosing which instances of a promotable clone are promoted (INST sections 7 and 8).

use crate::cib::Score;
use crate::model::{
    Cause, NodeId, ResourceId, Role, SchedulerState, ScoreLine, add_if_known, add_score, known_nodes, this_with, with_this,
};
use crate::place::colocation::apply::apply;
use crate::place::colocation::effect::has_influence;
use crate::place::colocation::merge::Merge;
use crate::place::instance_order::sort_for_promotion;
use crate::place::instances::{count, reset_counts};
use crate::place::primitive::is_frozen;
use crate::place::promotion_score::{agent_score, promotion_score};
use crate::place::state::PlacementState;

/// Adds the promotion scores to the scores of the instances, so that they go where they can be promoted (INST-30).
pub(super) fn prefer_promoted_nodes(run: &mut PlacementState<'_>, clone: ResourceId) {
    let Some(config) = run[clone].clone_config_mut() else { return };
    if std::mem::replace(&mut config.promotion_scores_added, true) {
        return;
    }
    for instance in run[clone].children.clone() {
        for node in known_nodes(run, instance) {
            if !run[node].is_available() {
                continue;
            }
            let score = promotion_score(run, instance, node).unwrap_or_default();
            if score > 0 {
                add_if_known(run, instance, node, Score::new(score.into()), Cause::Promotion);
            }
            run[instance].priority = run[instance].priority.max(score);
        }
    }
}

/// Chooses a role for each instance, once all are assigned.
pub(super) fn choose_roles(run: &mut PlacementState<'_>, clone: ResourceId) {
    reset_counts(run, clone);
    for instance in run[clone].children.clone() {
        set_priority(run, clone, instance);
    }
    sort(run, clone);
    let Some(config) = run[clone].clone_config() else { return };
    let (max, node_max) = (config.promoted_max, config.promoted_node_max);
    let mut chosen = 0;
    for instance in run[clone].children.clone() {
        note_promotion(run, instance);
        let has_room = chosen < max || !run[clone].managed;
        let wanted = run[instance].promotion_priority >= 0 && has_room;
        let node = if wanted { node_to_promote_on(run, clone, instance, node_max) } else { None };
        match node.filter(|_| run.cluster.role_of(instance) >= Role::Promoted || !is_frozen(run)) {
            Some(node) => {
                count(run, clone, node);
                chosen += 1;
                promote(run, instance);
            }
            None => leave_unpromoted(run, instance),
        }
    }
}

fn note_promotion(run: &mut PlacementState<'_>, resource: ResourceId) {
    if run.settings.keep_scores {
        let node = run.cluster.single_assigned_node(resource);
        let score = Score::new(run[resource].promotion_priority.into());
        run.scores.push(ScoreLine::Promotion { resource, node, score });
    }
}

/// Sets the priority with which an instance is promoted on its node (INST-41).
fn set_priority(run: &mut PlacementState<'_>, clone: ResourceId, instance: ResourceId) {
    if run.cluster.role_of(instance) == Role::Started {
        for at in run.cluster.tree_of(instance) {
            if run[at].role == Role::Started {
                run[at].role = Role::Unpromoted;
            }
        }
    }
    if let Some(node) = run.cluster.single_assigned_node(instance) {
        match run.cluster.next_role_of(instance) {
            // The node's standby must not hide the agent's score.
            Role::Unknown | Role::Started if outstays_standby(run, clone, node) => {
                let scores = run.cluster.leaves(instance).into_iter().filter_map(|leaf| agent_score(run, leaf, node));
                run[instance].priority = scores.reduce(|sum, score| sum + score).map_or(-1, Score::value);
            }
            Role::Unknown | Role::Started => {
                run[instance].priority = promotion_score(run, instance, node).unwrap_or(-1);
            }
            Role::Stopped | Role::Unpromoted => run[instance].priority = Score::MINUS_INFINITY.value(),
            Role::Promoted => {}
        }
        add_locations(run, clone, instance, node);
        for id in this_with(run, instance) {
            let primary = run[id].primary;
            apply(run, instance, primary, id);
        }
        if outstays_standby(run, clone, node) && run[instance].priority >= 0 {
            run[instance].priority = Score::INFINITY.value();
        }
    }
    let is_promoted = run.cluster.next_role_of(instance) == Role::Promoted;
    let priority = run[instance].priority;
    run[instance].own_promotion_priority = priority;
    run[instance].promotion_priority = if is_promoted { Score::INFINITY.value() } else { priority };
}

/// Whether a careful decision keeps the primary on a node in standby, because no replica could take over yet (NODE-93).
fn outstays_standby(run: &SchedulerState<'_>, clone: ResourceId, node: NodeId) -> bool {
    run.precautions.outstaying_primaries.get(&run[clone].id).is_some_and(|nodes| nodes.contains(&run[node].name))
}

/// Adds the location constraints for the promoted role that name the node (INST-41.4).
fn add_locations(run: &mut PlacementState<'_>, clone: ResourceId, instance: ResourceId, node: NodeId) {
    let locations = run[instance].locations.iter().chain(&run[clone].locations).map(|&id| &run[id]);
    let promoted = locations.filter(|location| location.role == Some(Role::Promoted));
    let scores = promoted.flat_map(|location| &location.nodes).filter(|(at, _)| *at == node).map(|&(_, score)| score);
    let add = |priority: i32, score| (Score::new(priority.into()) + score).value();
    run[instance].priority = scores.fold(run[instance].priority, add);
}

/// Sorts the instances by their priorities, after the clone's colocations and tickets have changed them (INST-43).
fn sort(run: &mut PlacementState<'_>, clone: ResourceId) {
    let Some(config) = run[clone].clone_config_mut() else { return };
    if std::mem::replace(&mut config.promotion_sorted, true) {
        return;
    }
    let mut instances = run[clone].children.clone();
    for &instance in &instances {
        let priority = run[instance].promotion_priority;
        if priority >= 0
            && let Some(node) = run.cluster.single_assigned_node(instance)
        {
            add_if_known(run, clone, node, Score::new(priority.into()), Cause::Promotion);
        }
    }
    apply_dependents(run, clone);
    ban_by_tickets(run, clone);
    for &instance in &instances {
        run[instance].promotion_priority = final_priority(run, clone, instance);
    }
    sort_for_promotion(run, &mut instances);
    if let Some(nodes) = run.precautions.fixed_primaries.get(&run[clone].id) {
        let is_fixed = |instance| run.cluster.single_assigned_node(instance).is_some_and(|node| nodes.contains(&run[node].name));
        instances.sort_by_key(|&instance| !is_fixed(instance));
    }
    run.cluster.reorder_instances(clone, instances);
}

fn apply_dependents(run: &mut PlacementState<'_>, clone: ResourceId) {
    // A chain of colocations that leads back to the clone ends here (COLO-79).
    run[clone].merging = true;
    let merge = Merge { target: clone, nonnegative: true, may_roll_back: true };
    for id in with_this(run, clone) {
        if run[id].primary_role == Some(Role::Promoted) && has_influence(run, &run[id], run[id].primary) {
            merge.apply_dependent(run, id);
        }
    }
    run[clone].merging = false;
}

/// Without its ticket no instance is promoted. The instances keep their nodes.
fn ban_by_tickets(run: &mut PlacementState<'_>, clone: ResourceId) {
    for id in run[clone].tickets.clone() {
        let usage = &run.cluster[id];
        let is_held = run.cluster.tickets.get(usage.ticket).is_some_and(|ticket| ticket.granted && !ticket.standby);
        if usage.role == Some(Role::Promoted) && !is_held {
            for node in run.cluster.node_order.clone() {
                add_score(run, clone, Some(node), Score::MINUS_INFINITY, Cause::Ticket(id));
            }
        }
    }
}

fn final_priority(run: &SchedulerState<'_>, clone: ResourceId, instance: ResourceId) -> i32 {
    let priority = run[instance].promotion_priority;
    if !run[instance].managed && run.cluster.next_role_of(instance) == Role::Promoted {
        return Score::INFINITY.value();
    }
    match run.cluster.single_assigned_node(instance) {
        None => Score::MINUS_INFINITY.value(),
        Some(node) if priority >= 0 => run.cluster.allowed[clone].score(node).map_or(priority, Score::value),
        Some(_) => priority,
    }
}

/// Returns the node of an instance if it can be promoted there (INST-47).
fn node_to_promote_on(run: &SchedulerState<'_>, clone: ResourceId, resource: ResourceId, node_max: u32) -> Option<NodeId> {
    let mut members = run[resource].children.iter();
    if !members.all(|&member| node_to_promote_on(run, clone, member, node_max).is_some()) {
        return None;
    }
    let node = run.cluster.single_assigned_node(resource)?;
    if !run[resource].managed {
        return (run.cluster.role_of(resource) == Role::Promoted).then_some(node);
    }
    let is_launched = run.cluster.launcher_of(node).is_none_or(|launcher| run[launcher].assigned.is_some());
    let has_room = run.cluster.allowed[clone].get(node).is_some_and(|entry| entry.count < node_max);
    let is_open = run[node].is_available() || outstays_standby(run, clone, node);
    let fits = run[resource].priority >= 0 && is_open && is_launched && has_room;
    fits.then_some(node)
}

fn promote(run: &mut PlacementState<'_>, instance: ResourceId) {
    for at in run.cluster.tree_of(instance) {
        if run[at].next_role == Role::Unknown {
            run[at].next_role = Role::Promoted;
        }
    }
}

fn leave_unpromoted(run: &mut PlacementState<'_>, instance: ResourceId) {
    for at in run.cluster.tree_of(instance) {
        let is_placed = !run.cluster.assigned_nodes(at).is_empty();
        run[at].next_role = if is_placed { Role::Unpromoted } else { Role::Stopped };
    }
}
