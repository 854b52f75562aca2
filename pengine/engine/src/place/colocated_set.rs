//! The resources that must run on the same node as a primitive, and what they need together (PLACE-92, PLACE-93).

use rustc_hash::FxHashSet;

use crate::cib::Score;
use crate::model::{Colocation, Kind, ResourceId, SchedulerState, this_with, with_this};
use crate::place::colocation::effect::{ColocationEffect, effect_if_unassigned};
use crate::place::utilization::Demand;

/// Returns what a primitive and all that must run with it need. Resources that have a node already don't count.
pub(super) fn demand_together(run: &mut SchedulerState<'_>, origin: ResourceId) -> Demand {
    if let Some(amounts) = run.colocated_utilization.of_set_with(origin) {
        return amounts.collect();
    }
    let set = ColocatedSet::of(run, origin);
    if set.lasts && set.members.len() > 1 {
        let SchedulerState { cluster, colocated_utilization, .. } = run;
        colocated_utilization.remember(cluster, set.members.iter().copied().filter(|&member| cluster[member].is_primitive()));
    }
    set.demand(run)
}

/// Resources that must run on one node.
struct ColocatedSet {
    members: Vec<ResourceId>,
    known: FxHashSet<ResourceId>,
    /// True if every primitive in the set has this same set, now and later. Only clones and roles can make a difference.
    lasts: bool,
}

impl ColocatedSet {
    /// Returns a primitive and all that must run with it.
    fn of(run: &SchedulerState<'_>, origin: ResourceId) -> Self {
        let mut set = Self { members: Vec::new(), known: FxHashSet::default(), lasts: true };
        let mut open = vec![origin];
        while let Some(next) = open.pop() {
            if set.known.insert(next) {
                set.members.push(next);
                let neighbours = set.neighbours(run, next);
                open.extend(neighbours.into_iter().filter(|&at| at != origin));
            }
        }
        set
    }

    fn neighbours(&mut self, run: &SchedulerState<'_>, resource: ResourceId) -> Vec<ResourceId> {
        let is_unit = run[resource].is_group() && is_one_unit(run, resource);
        self.lasts &= run[resource].is_primitive() || is_unit;
        if is_unit {
            return run[resource].children.clone();
        }
        let mut is_link = |colocation: &&Colocation| {
            let must = colocation.score == Score::INFINITY;
            self.lasts &= !must || (colocation.dependent_role.is_none() && colocation.primary_role.is_none());
            must && is_link(run, colocation)
        };
        let primaries = this_with(run, resource).into_iter().map(|id| &run[id]).filter(&mut is_link).map(|at| at.primary);
        let mut found: Vec<ResourceId> = primaries.collect();
        let dependents = with_this(run, resource).into_iter().map(|id| &run[id]).filter(is_link).map(|at| at.dependent);
        let only_clones = run[resource].is_clone();
        found.extend(dependents.filter(|&dependent| !only_clones || run[dependent].is_clone()));
        found
    }

    /// Returns what the members that have no node yet need.
    fn demand(&self, run: &SchedulerState<'_>) -> Demand {
        let mut demand = Demand::default();
        for &member in self.members.iter().filter(|&&member| run[member].unassigned) {
            self.add(run, member, &mut demand);
        }
        demand
    }

    fn add(&self, run: &SchedulerState<'_>, resource: ResourceId, demand: &mut Demand) {
        let children = &run[resource].children;
        match &run[resource].kind {
            Kind::Primitive => demand.add(&run[resource].utilization),
            Kind::Group(_) => {
                let counted = if is_one_unit(run, resource) { children.len() } else { 1 };
                let missing = |member: &&ResourceId| run[**member].unassigned && !self.known.contains(*member);
                for &member in children.iter().take(counted).filter(missing) {
                    demand.add(&run[member].utilization);
                }
            }
            Kind::Clone(_) => {
                if children.iter().any(|child| self.known.contains(child)) {
                    return;
                }
                let holds_member = |child: &&ResourceId| run[**child].children.iter().any(|at| self.known.contains(at));
                if let Some(&instance) = children.iter().find(holds_member).or(children.first()) {
                    self.add(run, instance, demand);
                }
            }
            Kind::Bundle(bundle) => {
                if let Some(container) = bundle.replicas.first().and_then(|replica| replica.container) {
                    demand.add(&run[container].utilization);
                }
            }
        }
    }
}

/// Returns true if all members of a group count together, because the group is colocated or cloned.
fn is_one_unit(run: &SchedulerState<'_>, group: ResourceId) -> bool {
    let cloned = run[group].parent.is_some_and(|parent| run[parent].is_clone());
    cloned || run[group].group().is_some_and(|group| group.collocated)
}

/// Returns true if a colocation would decide where its dependent runs, if nothing were assigned yet (COLO-90).
fn is_link(run: &SchedulerState<'_>, colocation: &Colocation) -> bool {
    effect_if_unassigned(run, colocation.dependent, colocation.primary, colocation) == ColocationEffect::Location
}
