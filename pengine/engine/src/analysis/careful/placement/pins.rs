//! Gives the choices in a ledger to the scheduler, as bans from all other nodes, and says why each was made.

use std::collections::{BTreeMap, BTreeSet};

use super::fleet::{Unit, UnitKind};
use super::ledger::Ledger;
use super::modelling::foreseen_node;
use super::{primaries, rolling, slow_starts};
use crate::cib::Score;
use crate::model::{Cluster, NodeId, Pin, PinReason, Precautions, ResourceId, Role, SchedulerState};

/// The precautions of a run, with all that the placer adds.
pub(super) fn precautions(ledger: &Ledger<'_>, run: &SchedulerState<'_>) -> Precautions {
    let mut precautions = Precautions { spares_present_nodes: false, ..run.precautions.clone() };
    rolling::hold_replicas(ledger, run, &mut precautions);
    rolling::hold_for_promotions(ledger, &mut precautions);
    slow_starts::pass_over_starting_replicas(run, &mut precautions);
    precautions.next_primaries = primaries::by_name(ledger);
    for (clone, nodes) in &mut precautions.next_primaries {
        if let Some(fixed) = run.precautions.fixed_primaries.get(clone) {
            nodes.clone_from(fixed);
        }
    }
    let keeps_room = precautions.beyond.is_some()
        || !ledger.promoting.is_empty()
        || ledger.fleet.units.iter().any(has_room_unknown_to_scheduler);
    for (at, unit) in ledger.fleet.units.iter().enumerate().filter(|(_, unit)| unit.kind != UnitKind::Reserved) {
        // Where only room is missing, the scheduler finds that, too, and its reason has the amounts.
        let lacks_only_room = unit.kind == UnitKind::Single
            && unit.partners.is_empty()
            && !keeps_room
            && !sways_primary(ledger.fleet.cluster, unit);
        if !(lacks_only_room && ledger.nodes_of(at).next().is_none() && !unit.homes.iter().any(|home| home.is_active)) {
            pin_unit(ledger, at, &mut precautions);
        }
    }
    limit_others(ledger, run, &mut precautions);
    precautions
}

/// Whether the scheduler may give the room of a unit away before it gets to that unit. It leaves a blocked replica on its node all the same.
fn has_room_unknown_to_scheduler(unit: &Unit) -> bool {
    match unit.kind {
        UnitKind::Reserved => true,
        UnitKind::Clone(_) => unit.homes.iter().any(|home| home.is_fixed),
        UnitKind::Single => false,
    }
}

/// Whether a primary may change for a unit that gets no node. Then the scheduler has to plan again, although it has left that one down.
pub(super) fn has_futile_preferences(ledger: &Ledger<'_>) -> bool {
    let mut units = ledger.fleet.units.iter().enumerate().filter(|(_, unit)| unit.kind == UnitKind::Single);
    units.any(|(at, unit)| ledger.nodes_of(at).next().is_none() && sways_primary(ledger.fleet.cluster, unit))
}

/// Whether the preferences of a unit may be why a primary changes. Without a pin, one that can't start would move it in vain.
fn sways_primary(cluster: &Cluster, unit: &Unit) -> bool {
    let colocations = unit.parts.iter().flat_map(|part| cluster.colocations_of(part.leaf));
    let mut instances = colocations.filter(|at| at.primary_role.is_some()).flat_map(|at| cluster.leaves(at.primary));
    instances.any(|leaf| (cluster[leaf].role == Role::Promoted) != (cluster[leaf].next_role == Role::Promoted))
}

fn names(cluster: &Cluster, nodes: impl IntoIterator<Item = NodeId>) -> Vec<String> {
    Vec::from_iter(BTreeSet::from_iter(nodes.into_iter().map(|node| cluster[node].name.clone())))
}

fn pin_unit(ledger: &Ledger<'_>, at: usize, precautions: &mut Precautions) {
    let (cluster, unit, reason) = (ledger.fleet.cluster, &ledger.fleet.units[at], reason(ledger, at));
    let first = &cluster[unit.parts[0].leaf].xml_id;
    let is_held = |&node: &NodeId| precautions.keeps_leaving_replica(first, &cluster[node].name);
    let held = Vec::from_iter(unit.homes.iter().map(|home| home.node).filter(is_held));
    let is_now = |&node: &NodeId| !ledger.promoting.contains_key(&at) || unit.is_active_on(node);
    let all = names(cluster, ledger.nodes_of(at).filter(is_now).chain(held.iter().copied()));
    for (index, part) in unit.parts.iter().enumerate() {
        let instances = ledger.of_unit(at).filter(|&instance| !ledger.get(instance).left_out.contains(&index));
        let (now, later): (Vec<NodeId>, Vec<NodeId>) = instances.filter_map(|instance| ledger.node(instance)).partition(is_now);
        let nodes = names(cluster, now.into_iter().chain(held.iter().copied()));
        if !later.is_empty() {
            precautions.later_starts.insert(cluster[part.leaf].xml_id.clone(), names(cluster, later).into_iter().collect());
        }
        if unit.kind == UnitKind::Single || nodes != all {
            let reason = match cluster.migration_target(part.leaf) {
                Some(_) => PinReason::Migrating,
                None if nodes == all => reason.clone(),
                None => PinReason::NoRoom,
            };
            precautions.pins.insert(cluster[part.leaf].xml_id.clone(), Pin { nodes, reason });
        }
    }
    if let UnitKind::Clone(clone) = unit.kind {
        // With an instance for each node concerned, none is beyond `clone-max`. The scheduler would stop that one wherever it is.
        let active = cluster[clone].children.iter().filter(|&&instance| cluster.is_active(instance)).count();
        let needed = u32::try_from(active.max(all.len())).unwrap_or(u32::MAX);
        if cluster[clone].clone_config().is_some_and(|config| config.max < needed) {
            precautions.instance_counts.insert(cluster[clone].id.clone(), needed);
        }
        precautions.pins.insert(cluster[clone].id.clone(), Pin { nodes: all, reason });
    }
}

/// Keeps the primitives that the scheduler places off the nodes where they would take room from others, or meet a partner. A disabled
/// one gets no bans, because they would only sway the choice of a primary that it follows.
fn limit_others(ledger: &Ledger<'_>, run: &SchedulerState<'_>, precautions: &mut Precautions) {
    let cluster = ledger.fleet.cluster;
    let mut open: BTreeMap<&str, BTreeSet<NodeId>> = BTreeMap::new();
    for (at, unit) in ledger.fleet.units.iter().enumerate().filter(|(_, unit)| unit.kind == UnitKind::Reserved) {
        let leaf = unit.parts[0].leaf;
        if let Some(target) =
            cluster.migration_target(leaf).filter(|&target| cluster[leaf].assigned == Some(target) && cluster.is_single(leaf))
        {
            precautions
                .pins
                .insert(cluster[leaf].xml_id.clone(), Pin { nodes: names(cluster, [target]), reason: PinReason::Migrating });
        } else if let Some(node) = ledger.nodes_of(at).find(|&node| has_regained_room(cluster, leaf, node)) {
            precautions.pins.insert(cluster[leaf].xml_id.clone(), Pin { nodes: names(cluster, [node]), reason: PinReason::Fits });
        } else if cluster[leaf].managed && cluster.bundle_of(leaf).is_none() && run.is_wanted(leaf) {
            if let Some(node) = ledger.nodes_of(at).next().filter(|_| cluster.is_single(leaf)) {
                precautions.reservations.insert(cluster[leaf].id.clone(), cluster[node].name.clone());
            }
            // Without a reservation, it must not drag a healthy resource off its node. That would return with the next decision.
            let is_stranded = ledger.nodes_of(at).next().is_none() && follows_staying_resource(cluster, leaf);
            // One that can't stop must not get another node either. Others would make room there, and follow it in vain.
            let may_leave = !is_stranded && !is_below_blocked_member(cluster, leaf);
            // The scheduler keeps its own resources apart. But it would give away the room of one that it places later, or can't stop.
            let is_pinned = |instance: usize| ledger.unit(instance).kind != UnitKind::Reserved;
            let is_open = |&node: &NodeId| {
                may_leave && ledger.has_room(&unit.parts[0].needs, node, &[]) && !ledger.rivals(at, node).any(is_pinned)
            };
            open.entry(&cluster[leaf].xml_id).or_default().extend(cluster.nodes.ids().filter(is_open).chain(ledger.nodes_of(at)));
        }
    }
    for (id, nodes) in open.into_iter().filter(|(_, nodes)| nodes.len() < cluster.nodes.len()) {
        precautions.pins.entry(id.to_owned()).or_insert_with(|| Pin { nodes: names(cluster, nodes), reason: PinReason::Limited });
    }
}

/// Whether a reservation is for a primitive that the scheduler's own run has left down. Without a pin, others would take its room again.
fn has_regained_room(cluster: &Cluster, leaf: ResourceId, reserved: NodeId) -> bool {
    cluster.is_single(leaf) && cluster[leaf].assigned.is_none() && !cluster[leaf].active_on.contains(&reserved)
}

/// Whether an active primitive can't stop, because a later member of its group has failed to.
fn is_below_blocked_member(cluster: &Cluster, leaf: ResourceId) -> bool {
    let group = cluster[leaf].parent.filter(|&group| cluster[group].group().is_some_and(|group| group.ordered));
    let mut later = group.into_iter().flat_map(|group| &cluster[group].children).skip_while(|&&member| member != leaf).skip(1);
    cluster.is_active(leaf) && later.any(|&member| cluster[member].blocked && cluster.is_active(member))
}

/// Whether a primitive must run with a single one that can stay on its node.
fn follows_staying_resource(cluster: &Cluster, leaf: ResourceId) -> bool {
    let mut primaries = cluster.colocations_of(leaf).filter(|at| at.keeps_together()).flat_map(|at| cluster.leaves(at.primary));
    primaries
        .any(|other| cluster.is_single(other) && cluster.healthy_node(other).is_some_and(|node| cluster[node].is_available()))
}

/// Whether a run has the result that these precautions ask for.
pub(super) fn are_met(precautions: &Precautions, run: &SchedulerState<'_>) -> bool {
    let cluster = &run.cluster;
    let mut assigned: BTreeMap<&str, BTreeSet<&String>> = BTreeMap::new();
    for (leaf, node) in cluster.resources.iter().filter_map(|(leaf, resource)| Some((leaf, resource.assigned?))) {
        assigned.entry(&cluster[leaf].xml_id).or_default().insert(&cluster[node].name);
    }
    let is_met = |leaf: ResourceId| {
        let Some(pin) =
            precautions.pins.get(&cluster[leaf].xml_id).or_else(|| precautions.pins.get(&cluster[cluster.top_of(leaf)].id))
        else {
            return true;
        };
        let mut nodes = assigned.get(cluster[leaf].xml_id.as_str()).into_iter().flatten().copied();
        if pin.reason != PinReason::Limited {
            return nodes.eq(&pin.nodes);
        }
        let mut unused = pin.nodes.iter().filter(|&name| !nodes.clone().any(|node| node == name));
        !unused.any(|name| is_kept_off_in_vain(run, leaf, name)) && nodes.all(|node| pin.nodes.contains(node))
    };
    // A reservation may keep a primitive on the node that the run has taken from it.
    let is_as_foreseen = |leaf: ResourceId| !cluster.competes(leaf) || foreseen_node(run, leaf) == cluster[leaf].assigned;
    !run.precautions.spares_present_nodes
        && precautions.held_replicas.is_empty()
        && precautions.bans == run.precautions.bans
        && run.history.outdated.keys().all(|&leaf| !precautions.awaited_trials.contains_key(&cluster[leaf].xml_id))
        && precautions.instance_counts.is_empty()
        && precautions.next_primaries.is_empty()
        && cluster.resources.ids().filter(|&leaf| cluster[leaf].is_primitive()).all(|leaf| is_met(leaf) && is_as_foreseen(leaf))
}

/// Whether a primitive stays down because its dependents have turned it away from a node with room. The scheduler heeds their preferences
/// as long as any node is left, also a full one. With the ban from the full nodes, it ignores them.
fn is_kept_off_in_vain(run: &SchedulerState<'_>, leaf: ResourceId, name: &str) -> bool {
    let cluster = &run.cluster;
    let is_turned_away =
        |node| run.own_score(leaf, node).is_some() && cluster.allowed[leaf].score(node).is_some_and(Score::is_negative);
    run.is_crowded_out(leaf)
        && cluster.ancestry(leaf).any(|own| !cluster[own].with_this.is_empty())
        && cluster.node_named(name).is_some_and(is_turned_away)
}

fn reason(ledger: &Ledger<'_>, at: usize) -> PinReason {
    let unit = &ledger.fleet.units[at];
    if ledger.promoting.contains_key(&at) {
        return PinReason::PromotionFirst;
    }
    if let Some(reason) = ledger.reasons.get(&at).cloned().or_else(|| reason_to_leave(ledger, at, unit)) {
        return reason;
    }
    let attribute = || unit.spread.map(|spread| ledger.fleet.partitions[spread.partition].attribute.to_owned());
    if let Some(waiting) = ledger.of_unit(at).find(|&instance| ledger.node(instance).is_none()) {
        if let Some(&(followed, _)) = unit.followed.first().filter(|_| unit.kind == UnitKind::Single) {
            let nodes = names(ledger.fleet.cluster, unit.followed.iter().map(|&(_, node)| node));
            return PinReason::NoRoomWith { other: ledger.fleet.name(followed).to_owned(), nodes };
        }
        let mut free = ledger
            .fleet
            .nodes
            .iter()
            .filter(|&&node| ledger.score(waiting, node).is_some() && ledger.instance_on(at, node).is_none());
        let limit = unit.spread.map(|spread| spread.most).filter(|&most| free.all(|&node| ledger.crowd(waiting, node) >= most));
        return attribute().zip(limit).map_or(PinReason::NoRoom, |(attribute, most)| PinReason::SpreadLimit { attribute, most });
    }
    if ledger.of_unit(at).all(|instance| ledger.is_active(instance)) {
        return PinReason::Stays;
    }
    attribute().map_or(PinReason::Fits, PinReason::Spread)
}

/// Why a healthy instance leaves a node that it is allowed on, unless it prefers another one or its clone has shrunk.
fn reason_to_leave(ledger: &Ledger<'_>, at: usize, unit: &Unit) -> Option<PinReason> {
    let is_left = |node: NodeId| unit.parts[0].scores.on(node).is_some() && ledger.instance_on(at, node).is_none();
    let home = unit.homes.iter().find(|home| home.is_healthy && is_left(home.node))?;
    let replacement = ledger.of_unit(at).find(|&instance| !ledger.is_active(instance))?;
    if home.has_grown {
        return Some(PinReason::Outgrown(ledger.fleet.cluster[home.node].name.clone()));
    }
    let has_node = ledger.node(replacement).is_some();
    if ledger.node(replacement).is_some_and(|node| ledger.score(replacement, node) > ledger.score(replacement, home.node)) {
        return None;
    }
    let arrivals = ledger.guests(home.node).chain(ledger.rivals(at, home.node)).filter(|&other| !ledger.is_active(other));
    let winner = arrivals.max_by_key(|&other| (ledger.unit(other).priority, ledger.size(other)))?;
    let name = ledger.fleet.name(ledger.get(winner).unit).to_owned();
    Some(if ledger.unit(winner).priority > unit.priority && !(has_node && ledger.fleet.makes_room) {
        PinReason::Preempted(name)
    } else if unit.partners.iter().any(|partner| partner.unit == ledger.get(winner).unit)
        && !(has_node && ledger.fleet.makes_room)
    {
        PinReason::Yields(name)
    } else {
        PinReason::MakesRoom(name)
    })
}
