//! Reads `rsc_location`: the nodes that resources prefer or avoid (PLACE section 4). The scores are applied later (PLACE-41).

pub mod pattern;
pub mod rule;

use std::collections::BTreeSet;

use crate::cib::{IdScope, Score};
use crate::model::{BanReason, Discovery, Location, LocationId, NodeId, Problem, ResourceId, Role, SchedulerState, add_location};
use crate::read::constraints::expand::{ConstraintEnd, EndTarget, Sets};
use crate::read::constraints::location::rule::Rule;
use crate::read::constraints::{Constraint, expand, parse_score, role_filter};

/// The nodes that a constraint is about, with their scores.
enum Preference<'c> {
    /// One node.
    Node { node: NodeId, score: Score, role: Option<Role> },
    /// All nodes that match a rule.
    Rule(Rule<'c>),
}

/// Reads an `rsc_location`.
pub fn read<'c>(run: &mut SchedulerState<'c>, constraint: Constraint<'c>) {
    if let Some(sets) = expand::read_resource_sets(run, constraint) {
        return add_locations_of_sets(run, constraint, &sets);
    }
    let role = constraint.attr("role");
    let mut resource = None;
    if let Some(name) = constraint.attr("rsc") {
        let end = ConstraintEnd { name, role, action: None };
        match end.find(run, constraint) {
            None => return,
            Some(EndTarget::Resource(found)) => resource = Some(found),
            Some(members) => {
                let sets = Sets { sets: vec![end.into_set(members)], replaced: true };
                return add_locations_of_sets(run, constraint, &sets);
            }
        }
    }
    let scope = IdScope { cib: run.cib, own: None };
    let Some(preference) = read_preference(run, constraint, constraint.attr("score"), role, scope) else { return };
    if let Some(resource) = resource {
        add_location_of(run, constraint, resource, &preference, None);
    }
    if let Some(pattern) = constraint.attr("rsc-pattern") {
        add_matching_locations(run, constraint, pattern, &preference);
    }
}

/// Adds the bans of the precautions, as if they were the last constraints.
pub fn add_precautions(run: &mut SchedulerState<'_>) {
    for (reason, places) in run.precautions.bans.clone() {
        let mut banned = run.cluster.top.clone();
        // The members of a group that come before it don't need the data, and may be running.
        if reason == BanReason::MissingData {
            banned = banned.into_iter().flat_map(|top| run.cluster.leaves(top)).collect();
        }
        for resource in banned {
            let leaves = run.cluster.leaves(resource);
            let names: BTreeSet<&String> = leaves.iter().filter_map(|&leaf| places.get(&run[leaf].xml_id)).flatten().collect();
            for node in names.into_iter().filter_map(|name| run.cluster.node_named(name)).collect::<Vec<_>>() {
                add_precaution(run, reason, resource, &[node]);
            }
        }
    }
    let absent: Vec<NodeId> = run.precautions.absent_remotes.iter().filter_map(|name| run.cluster.node_named(name)).collect();
    if !absent.is_empty() {
        absent.iter().for_each(|&node| run[node].probes = false);
        run.cluster
            .top
            .clone()
            .into_iter()
            .for_each(|resource| _ = add_precaution(run, BanReason::AbsentRemote, resource, &absent));
    }
}

/// Adds the bans of the pins. The caller applies them.
pub fn add_pins(run: &mut SchedulerState<'_>) -> Vec<LocationId> {
    let mut added = Vec::new();
    for resource in run.cluster.resources.ids() {
        let Some(pin) = run.precautions.pins.get(&run[resource].xml_id) else { continue };
        let others = run.cluster.node_order.iter().copied().filter(|&node| !pin.nodes.contains(&run[node].name));
        // A remote node may still become available while its connection is placed.
        let others = Vec::from_iter(others.filter(|&node| run[node].is_available() || run[node].is_remote_kind()));
        added.push(add_precaution(run, BanReason::Pinned, resource, &others));
    }
    added
}

fn add_precaution(run: &mut SchedulerState<'_>, reason: BanReason, resource: ResourceId, nodes: &[NodeId]) -> LocationId {
    let ban = Location {
        id: reason.label().to_owned(),
        resource,
        nodes: nodes.iter().map(|&node| (node, Score::MINUS_INFINITY)).collect(),
        role: reason.role(),
        discovery: Discovery::Always,
        is_health: false,
        precaution: Some(reason),
    };
    add_location(run, ban)
}

fn add_locations_of_sets<'c>(run: &mut SchedulerState<'c>, constraint: Constraint<'c>, sets: &Sets<'c>) {
    // `id-ref`s in a constraint with a replaced template or tag are resolved inside the constraint only (CIB-42).
    let scope = IdScope { cib: run.cib, own: sets.replaced.then_some(constraint.element) };
    for set in &sets.sets {
        if set.id.is_empty() {
            return;
        }
        let (score, role) = (set.score.or(constraint.attr("score")), set.role.or(constraint.attr("role")));
        let preference = read_preference(run, constraint, score, role, scope);
        for member in &set.members {
            let Some(resource) = member.resource else {
                let problem = Problem::UnknownMember { set: set.id.to_owned(), name: member.name.clone() };
                return run.diagnose(constraint.id, problem);
            };
            if let Some(preference) = &preference {
                add_location_of(run, constraint, resource, preference, None);
            }
        }
    }
}

/// Reads what applies to all resources of a constraint or set: a node with a score, or else a rule (PLACE-34).
fn read_preference<'c>(
    run: &mut SchedulerState<'c>,
    constraint: Constraint<'c>,
    score: Option<&'c str>,
    role: Option<&'c str>,
    scope: IdScope<'c>,
) -> Option<Preference<'c>> {
    let id = || constraint.id.to_owned();
    let (Some(node), Some(score)) = (constraint.attr("node"), score) else {
        return Rule::read(run, constraint, scope).map(Preference::Rule);
    };
    let Some(at) = run.cluster.node_named(node) else {
        run.diagnose(constraint.id, Problem::UnknownNode { constraint: id(), node: node.to_owned() });
        return None;
    };
    let Some(score) = parse_score(run, score) else {
        run.diagnose(constraint.id, Problem::InvalidLocationScore { constraint: id(), score: score.to_owned() });
        return None;
    };
    match location_role(role) {
        Ok(role) => Some(Preference::Node { node: at, score, role }),
        Err(role) => {
            run.diagnose(constraint.id, Problem::InvalidLocationRole { constraint: id(), role: role.to_owned() });
            None
        }
    }
}

/// Parses the role of a location. `Unpromoted` means any role, like `Started` (PLACE-36).
fn location_role(text: Option<&str>) -> Result<Option<Role>, &str> {
    role_filter(text).map(|role| role.filter(|&role| role != Role::Unpromoted))
}

fn add_matching_locations(run: &mut SchedulerState<'_>, constraint: Constraint<'_>, pattern: &str, preference: &Preference<'_>) {
    let (pattern, inverted) = pattern.strip_prefix('!').map_or((pattern, false), |pattern| (pattern, true));
    let Some(expression) = pattern::compile(pattern) else {
        let problem = Problem::InvalidPattern { constraint: constraint.id.to_owned(), pattern: pattern.to_owned() };
        return run.diagnose(constraint.id, problem);
    };
    for resource in run.cluster.top.clone() {
        let submatches = pattern::submatches(&expression, &run[resource].id);
        if submatches.is_some() != inverted {
            add_location_of(run, constraint, resource, preference, submatches.as_deref());
        }
    }
}

fn add_location_of(
    run: &mut SchedulerState<'_>,
    constraint: Constraint<'_>,
    resource: ResourceId,
    preference: &Preference<'_>,
    submatches: Option<&[String]>,
) {
    let (id, nodes, role) = match preference {
        Preference::Node { node, score, role } => (constraint.id, vec![(*node, *score)], *role),
        Preference::Rule(rule) => (rule.id, rule.preferred_nodes(run, constraint, resource, submatches), rule.role),
    };
    let discovery = read_discovery(run, constraint);
    if discovery == Discovery::Exclusive {
        // This limits the resource even if no node gets a score (PLACE-40).
        run[resource].exclusive_discovery = true;
    }
    let precaution = BanReason::of_old_id(id);
    add_location(run, Location { id: id.to_owned(), resource, nodes, role, discovery, is_health: false, precaution });
}

fn read_discovery(run: &mut SchedulerState<'_>, constraint: Constraint<'_>) -> Discovery {
    let Some(text) = constraint.attr("resource-discovery") else { return Discovery::Always };
    const MODES: [(&str, Discovery); 3] =
        [("always", Discovery::Always), ("never", Discovery::Never), ("exclusive", Discovery::Exclusive)];
    let mode = MODES.iter().find(|(name, _)| name.eq_ignore_ascii_case(text));
    mode.map_or_else(
        || {
            run.diagnose(constraint.id, Problem::InvalidDiscovery { value: text.to_owned() });
            Discovery::Always
        },
        |(_, mode)| *mode,
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_promoted_and_stopped_filter() {
        assert_eq!(location_role(Some("Unpromoted")), Ok(None));
        assert_eq!(location_role(Some("slave")), Ok(None));
        assert_eq!(location_role(Some("Master")), Ok(Some(Role::Promoted)));
        assert_eq!(location_role(Some("Stopped")), Ok(Some(Role::Stopped)));
        assert_eq!(location_role(Some("x")), Err("x"));
    }
}
