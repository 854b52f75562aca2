//! Reads `rsc_colocation`: resources that should be on the same node, or on different ones (COLO section 2).

use crate::cib::{Score, parse_bool};
use crate::model::{Colocation, Problem, ResourceId, Role, SchedulerState};
use crate::read::constraints::colocate::colocate;
use crate::read::constraints::expand::{ConstraintEnd, EndTarget, Member, OptionalBool, ResourceSet};
use crate::read::constraints::{Constraint, expand, parse_score, required_attr, role_filter_or_diagnose};
use std::slice;

/// What all colocations from one constraint have in common.
struct ColocationOptions<'c> {
    constraint: Constraint<'c>,
    score: Score,
    influence: Option<bool>,
}

/// Reads an `rsc_colocation`.
pub fn read<'c>(run: &mut SchedulerState<'c>, constraint: Constraint<'c>) {
    if let Some(sets) = expand::read_resource_sets(run, constraint) {
        if let Some(options) = ColocationOptions::read(run, constraint) {
            colocate_sets(run, &options, &sets.sets);
        }
        return;
    }
    let end = |name, role| ConstraintEnd { name, role: constraint.attr(role), action: None };
    let Some(dependent) = required_attr(run, constraint, "rsc", "rsc") else { return };
    let Some(primary) = required_attr(run, constraint, "with-rsc", "with-rsc") else { return };
    let (dependent, primary) = (end(dependent, "rsc-role"), end(primary, "with-rsc-role"));
    let Some(first) = dependent.find(run, constraint) else { return };
    let Some(second) = primary.find(run, constraint) else { return };
    if let (EndTarget::Members(_), EndTarget::Members(_)) = (&first, &second) {
        return run.diagnose(constraint.id, Problem::TwoTemplates { constraint: constraint.id.to_owned() });
    }
    let Some(options) = ColocationOptions::read(run, constraint) else { return };
    if let (&EndTarget::Resource(first), &EndTarget::Resource(second)) = (&first, &second) {
        colocate_pair(run, &options, (first, dependent.role), (second, primary.role));
    } else {
        // A template or tag turns both sides into sets, which have no node attribute (COLO-8).
        colocate_sets(run, &options, &[dependent.into_set(first), primary.into_set(second)]);
    }
}

impl<'c> ColocationOptions<'c> {
    fn read(run: &mut SchedulerState<'_>, constraint: Constraint<'c>) -> Option<Self> {
        let text = constraint.attr("score").unwrap_or("0");
        let Some(score) = parse_score(run, text) else {
            let (colocation, score) = (constraint.id.to_owned(), text.to_owned());
            run.diagnose(constraint.id, Problem::InvalidColocationScore { colocation, score });
            return None;
        };
        let influence = constraint.attr("influence");
        if influence.is_some_and(|text| parse_bool(text).is_none()) {
            run.diagnose(constraint.id, Problem::InvalidInfluence { constraint: constraint.id.to_owned() });
        }
        Some(Self { constraint, score, influence: influence.and_then(parse_bool) })
    }

    /// Creates a colocation for the whole constraint. If `influence` isn't set, the dependent's `critical` decides (COLO-23).
    fn colocation(&self, run: &SchedulerState<'_>, dependent: ResourceId, primary: ResourceId) -> Colocation {
        Colocation {
            id: self.constraint.id.to_owned(),
            attribute: "#uname".to_owned(),
            dependent,
            primary,
            dependent_role: None,
            primary_role: None,
            score: self.score,
            influence: self.influence.unwrap_or(run[dependent].critical),
            explicit: true,
        }
    }
}

/// Colocates two single resources (COLO-6).
fn colocate_pair(
    run: &mut SchedulerState<'_>,
    options: &ColocationOptions<'_>,
    (dependent, dependent_role): (ResourceId, Option<&str>),
    (primary, primary_role): (ResourceId, Option<&str>),
) {
    let constraint = options.constraint;
    if OptionalBool::parse(constraint.attr("symmetrical")).is_true() {
        run.diagnose(constraint.id, Problem::RemovedSymmetrical);
    }
    let Some(dependent_role) = role_filter_or_diagnose(run, constraint, dependent_role) else { return };
    let Some(primary_role) = role_filter_or_diagnose(run, constraint, primary_role) else { return };
    if options.score == Score::ZERO {
        return;
    }
    let attribute = constraint.attr("node-attribute").unwrap_or("#uname").to_owned();
    let base = options.colocation(run, dependent, primary);
    colocate(run, Colocation { attribute, dependent_role, primary_role, ..base });
}

/// Colocates the members of each set, and each set with the one before it (COLO-10).
fn colocate_sets(run: &mut SchedulerState<'_>, options: &ColocationOptions<'_>, sets: &[ResourceSet<'_>]) {
    let mut previous: Option<&ResourceSet<'_>> = None;
    for set in sets.iter().filter(|set| !set.id.is_empty()) {
        colocate_within(run, options, set);
        if let Some(previous) = previous {
            colocate_between(run, options, previous, set);
        }
        previous = Some(set);
    }
}

/// Colocates the members of a set (COLO-11).
fn colocate_within(run: &mut SchedulerState<'_>, options: &ColocationOptions<'_>, set: &ResourceSet<'_>) {
    let constraint = options.constraint;
    let score = match set.score {
        None => options.score,
        Some(text) => match parse_score(run, text) {
            Some(score) => score,
            None => {
                let (colocation, set, score) = (constraint.id.to_owned(), set.id.to_owned(), text.to_owned());
                return run.diagnose(constraint.id, Problem::InvalidSetScore { colocation, set, score });
            }
        },
    };
    if score == Score::ZERO {
        return;
    }
    let reversed = set.ordering.is_some_and(|ordering| !ordering.eq_ignore_ascii_case("group"));
    if reversed {
        run.diagnose(constraint.id, Problem::DeprecatedSetOrdering { set: set.id.to_owned() });
    }
    if set.sequential.is_false() {
        return;
    }
    let Some(role) = role_filter_or_diagnose(run, constraint, set.role) else { return };
    let within = SetColocation { options, set, score, role };
    if score.is_negative() { within.keep_apart(run) } else { within.keep_together(run, reversed) }
}

/// The colocation of a set's members with each other.
struct SetColocation<'s, 'c> {
    options: &'s ColocationOptions<'c>,
    set: &'s ResourceSet<'c>,
    score: Score,
    role: Option<Role>,
}

impl SetColocation<'_, '_> {
    /// Colocates each member with the one before it. In the old form (`reversed`), each member depends on the next one
    /// (COLO-12).
    fn keep_together(&self, run: &mut SchedulerState<'_>, reversed: bool) {
        let mut previous = None;
        for member in &self.set.members {
            let Some(resource) = self.resource_or_diagnose(run, member) else { return };
            if let Some(previous) = previous {
                let (dependent, primary) = if reversed { (previous, resource) } else { (resource, previous) };
                self.colocate(run, dependent, primary, resource);
            }
            previous = Some(resource);
        }
    }

    /// Colocates each member with all members before it (COLO-14).
    fn keep_apart(&self, run: &mut SchedulerState<'_>) {
        for member in &self.set.members {
            let Some(resource) = self.resource_or_diagnose(run, member) else { return };
            for other in &self.set.members {
                // A history name refers to an ancestor with another id. Such a member goes with all members (COLO-14).
                if other.name == run[resource].id {
                    break;
                }
                if let Some(other) = other.resource {
                    self.colocate(run, resource, other, resource);
                }
            }
        }
    }

    fn resource_or_diagnose(&self, run: &mut SchedulerState<'_>, member: &Member) -> Option<ResourceId> {
        if member.resource.is_none() {
            let problem = Problem::UnknownFromHere { name: member.name.clone(), set: self.set.id.to_owned() };
            run.diagnose(self.options.constraint.id, problem);
        }
        member.resource
    }

    /// If `influence` isn't set, `critical` of the member that is listed later decides (COLO-23).
    fn colocate(&self, run: &mut SchedulerState<'_>, dependent: ResourceId, primary: ResourceId, later: ResourceId) {
        let base = self.options.colocation(run, dependent, primary);
        let colocation = Colocation {
            id: self.set.id.to_owned(),
            dependent_role: self.role,
            primary_role: self.role,
            score: self.score,
            influence: self.options.influence.unwrap_or(run[later].critical),
            ..base
        };
        colocate(run, colocation);
    }
}

/// Colocates two neighbouring sets (COLO-15, COLO-16).
fn colocate_between(
    run: &mut SchedulerState<'_>,
    options: &ColocationOptions<'_>,
    dependents: &ResourceSet<'_>,
    primaries: &ResourceSet<'_>,
) {
    if options.score == Score::ZERO {
        return;
    }
    let constraint = options.constraint;
    let Some(dependent_role) = role_filter_or_diagnose(run, constraint, dependents.role) else { return };
    let Some(primary_role) = role_filter_or_diagnose(run, constraint, primaries.role) else { return };
    let names = || (dependents.id.to_owned(), primaries.id.to_owned());
    let first = found_or_diagnose(run, constraint, nearest_members(dependents, <[_]>::first), |name| {
        let (dependents, primaries) = names();
        Problem::UnknownDependent { dependents, primaries, name }
    });
    let last = found_or_diagnose(run, constraint, nearest_members(primaries, <[_]>::last), |name| {
        let (dependents, primaries) = names();
        Problem::UnknownPrimary { dependents, primaries, name }
    });
    for &dependent in &first {
        for &primary in &last {
            let base = options.colocation(run, dependent, primary);
            colocate(run, Colocation { dependent_role, primary_role, ..base });
        }
    }
}

/// Returns the members that are colocated with another set. For a sequential set, that is only the nearest one.
fn nearest_members<'s>(set: &'s ResourceSet<'_>, nearest: impl Fn(&'s [Member]) -> Option<&'s Member>) -> &'s [Member] {
    if set.sequential.is_false() {
        return &set.members;
    }
    nearest(&set.members).map(slice::from_ref).unwrap_or_default()
}

fn found_or_diagnose(
    run: &mut SchedulerState<'_>,
    constraint: Constraint<'_>,
    members: &[Member],
    problem: impl Fn(String) -> Problem,
) -> Vec<ResourceId> {
    for missing in members.iter().filter(|member| member.resource.is_none()) {
        run.diagnose(constraint.id, problem(missing.name.clone()));
    }
    members.iter().filter_map(|member| member.resource).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_set_is_sequential_unless_it_says_otherwise() {
        let member = |name: &str| Member { name: name.to_owned(), resource: None };
        let mut set = ResourceSet { members: vec![member("a"), member("b")], ..ResourceSet::default() };
        for sequential in [OptionalBool::Unset, OptionalBool::Invalid, OptionalBool::Valid(true)] {
            set.sequential = sequential;
            assert_eq!(nearest_members(&set, <[_]>::last), [member("b")]);
            assert_eq!(nearest_members(&set, <[_]>::first), [member("a")]);
        }
        set.sequential = OptionalBool::Valid(false);
        assert_eq!(nearest_members(&set, <[_]>::last).len(), 2);
    }
}
