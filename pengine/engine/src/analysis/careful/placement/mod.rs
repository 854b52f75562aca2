//! The placer chooses the nodes of resources that compete for them, and keeps its choices (NODE-70 to NODE-72, NODE-90 to NODE-94).
//!
//! The scheduler places everything anew at each decision, so its result depends on when a transition was interrupted. The placer works on
//! a small model instead. Its choices go to the unchanged scheduler as bans, and the scheduler orders the actions.
//!
//! ```text
//! modelling.rs, units.rs ──▶ fleet.rs ──▶ placer.rs ──▶ ledger.rs ──▶ pins.rs ──▶ the scheduler ──▶ assignments.rs
//! read the scheduler's run   the model    chooses       the choices   the bans                      stores them
//! ```
//!
//! In a cluster with capacities, `by_component/` does the same on an excerpt for each component that an event concerns.

mod assignments;
mod avoidable;
mod by_component;
mod detour;
mod fleet;
mod followed_primaries;
mod futile_preferences;
mod keeping;
mod late_notifications;
mod ledger;
mod modelling;
mod pins;
mod placer;
mod preemption;
mod primaries;
mod promotions;
pub(super) mod rebalance;
mod reservations;
mod rolling;
mod scores;
mod search;
mod slow_starts;
mod stranded_followers;
mod trials;
mod units;

pub use assignments::AssignmentChange;
pub use avoidable::AvoidableLoss;
pub use by_component::{Doubts, HealthyPrimitive, Triage};
pub(crate) use by_component::{FleetPlanner, FleetTrials};
use fleet::Fleet;
pub use late_notifications::notification_list;
use ledger::Ledger;
pub use placer::MAKE_ROOM;
pub use preemption::PREEMPTION;
pub(super) use rolling::has_monitor;
pub use slow_starts::UnawaitedStart;

use crate::model::{ActionId, ActionKey, Cluster, NodeId, Places, Precautions, ResourceId, Role, Task};
use crate::schedule::Schedule;

/// The move of a healthy resource.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub struct Relocation {
    /// The primitive.
    pub resource: String,
    /// The node that it leaves.
    pub from: String,
    /// The node that it goes to.
    pub to: String,
}

/// Whether the clone of a primitive has fewer primaries than it may have. The placer chooses the next one before any has a score.
fn lacks_primary(cluster: &Cluster, leaf: ResourceId) -> bool {
    let clone = &cluster[cluster.top_of(leaf)];
    let primaries = || clone.children.iter().filter(|&&instance| cluster.role_of(instance) == Role::Promoted).count();
    clone.promotable && clone.clone_config().is_some_and(|config| primaries() < config.promoted_max as usize)
}

impl Schedule<'_> {
    /// Whether the placer has to decide. A plan stands that leaves each competing primitive on its assigned node, with all that must
    /// run beside it, because the placer would do the same. This also works for an excerpt, which has all that moves or waits.
    pub(super) fn needs_placer(&self) -> bool {
        let (run, cluster) = (&self.run, &self.run.cluster);
        if run.own_scores.is_none() || cluster.options.stop_all_resources {
            return false;
        }
        let is_unsettled = |leaf: ResourceId| {
            let resource = &cluster[leaf];
            let is_promotion_due = resource.next_role == Role::Promoted && resource.role != Role::Promoted;
            let rolls = run.history.outdated.contains_key(&leaf) && cluster.replica_rules(leaf).min_available > 0;
            resource.active_on != resource.assigned.as_slice()
                || is_promotion_due
                || cluster.is_active(leaf) && lacks_primary(cluster, leaf)
                || rolls
                || slow_starts::joining_node(run, leaf).is_some()
                || run.is_crowded_out(leaf)
                || resource.assigned.is_some_and(|node| !assignments::is_granted(cluster, leaf, node))
        };
        rebalance::requests(cluster).next().is_some()
            || run.precautions.spares_present_nodes
            || cluster.resources.ids().any(|id| cluster.gets_assignment(id) && is_unsettled(id))
            || modelling::has_stranded_part(run)
    }

    /// Whether the transition may give a held replica its turn, or free room for an instance that has none. One without agent calls
    /// changes nothing, and the next decision would be the same, unless an assignment is withdrawn.
    pub(super) fn may_help_waiting_instances(&self) -> bool {
        self.has_waiting_instances()
            && (self.has_agent_calls() || self.assignment_changes().iter().any(AssignmentChange::frees_room))
    }

    pub(super) fn has_waiting_instances(&self) -> bool {
        !self.run.precautions.held_replicas.is_empty()
            || self.run.cluster.resources.ids().any(|leaf| self.run.is_crowded_out(leaf))
    }

    pub(super) fn has_agent_calls(&self) -> bool {
        let graph = &self.run.plan.graph;
        let is_agent_call = |action: ActionId| !graph[action].pseudo && graph[action].resource.is_some();
        graph.node_indices().any(|action| is_agent_call(action) && self.is_in_transition(action))
    }

    /// The decision with the placer's choices. None if the scheduler has made the same ones.
    pub(super) fn placed(&self) -> Option<Self> {
        self.run.own_scores.as_ref()?;
        let placed = self.placed_once();
        let unswayed = self.without_futile_preferences(placed.as_ref().unwrap_or(self));
        let placed = self.with_primaries_for_followers(placed.as_ref().unwrap_or(self)).or(placed);
        let Some(unswayed) = unswayed else { return placed };
        // Each round leaves out further colocations, which ends the recursion.
        let unswayed = unswayed.placed().unwrap_or(unswayed);
        // The preferences count after all if more resources run with them.
        let is_worse = stranded_followers::places_more(&placed.as_ref().unwrap_or(self).run.cluster, &unswayed.run.cluster);
        if is_worse { placed } else { Some(unswayed) }
    }

    /// The same without the trials of other primaries for followers that have no room.
    fn placed_once(&self) -> Option<Self> {
        if !self.needs_placer() {
            return None;
        }
        let mut fleet = Fleet::of(&self.run);
        if !self.run.precautions.spares_present_nodes && modelling::is_misleading(&self.run, &fleet) {
            return self.again_with(Precautions { spares_present_nodes: true, ..self.run.precautions.clone() }).placed_once();
        }
        let placed = self.placed_without_futile_moves(&mut fleet)?;
        let primaries = self.other_primaries(&fleet, &placed);
        if primaries.is_empty() {
            return Some(placed);
        }
        // The second result is better only if its primaries are those that it was made for. If neither has them, the units and the
        // primaries would chase each other, so the primaries are fixed.
        let mut fleet = Fleet::expecting(&self.run, &primaries);
        let again = self.placed_without_futile_moves(&mut fleet);
        let again = again.filter(|again| followed_primaries::unforeseen(&fleet, &self.run, &again.run) == primaries);
        again.or_else(|| self.placed_around(followed_primaries::by_name(&self.run.cluster, &primaries))).or(Some(placed))
    }

    /// The decision in which some clones have their primaries on these nodes. None if all of them are fixed already, which ends the
    /// recursion.
    fn placed_around(&self, mut primaries: Places) -> Option<Self> {
        primaries.retain(|clone, _| !self.run.precautions.fixed_primaries.contains_key(clone));
        if primaries.is_empty() {
            return None;
        }
        let mut precautions = self.run.precautions.clone();
        precautions.fixed_primaries.extend(primaries);
        let fixed = self.again_with(precautions);
        fixed.placed_once().or(Some(fixed))
    }

    fn placed_without_futile_moves(&self, fleet: &mut Fleet<'_>) -> Option<Self> {
        let (placed, blocked) = self.placed_with(fleet);
        if blocked.is_empty() {
            return placed;
        }
        for unit in blocked {
            fleet.units[unit].may_displace = false;
        }
        self.placed_with(fleet).0
    }

    /// Also returns the units that can't start, if healthy instances would make way in vain.
    fn placed_with(&self, fleet: &Fleet<'_>) -> (Option<Self>, Vec<usize>) {
        let mut ledger = placer::place(fleet, fleet.makes_room);
        rebalance::make_moves(&mut ledger);
        primaries::choose(&mut ledger);
        let placed = self.carry_out(&ledger);
        let schedule = placed.as_ref().unwrap_or(self);
        let blocked = if ledger.has_displaced { schedule.blocked_units(&ledger) } else { Vec::new() };
        let detoured = self.with_detours(schedule, &mut ledger);
        (self.with_promotions_first(detoured.as_ref().unwrap_or(schedule), ledger).or(detoured).or(placed), blocked)
    }

    /// Lets the scheduler plan with the choices in a ledger. None if it has made the same ones.
    fn carry_out(&self, ledger: &Ledger<'_>) -> Option<Self> {
        let precautions = pins::precautions(ledger, &self.run);
        let is_enough = ledger.reasons.is_empty()
            && ledger.promoting.is_empty()
            && pins::are_met(&precautions, &self.run)
            && !pins::has_futile_preferences(ledger);
        (!is_enough).then(|| self.again_with(precautions))
    }

    fn blocked_units(&self, ledger: &Ledger<'_>) -> Vec<usize> {
        let (cluster, mut blocked) = (&self.run.cluster, Vec::new());
        for (at, unit) in ledger.fleet.units.iter().enumerate() {
            let is_blocked = |&leaf: &ResourceId| {
                let is_of_unit = unit.parts.iter().any(|part| cluster[leaf].xml_id == ledger.fleet.cluster[part.leaf].xml_id);
                is_of_unit && cluster[leaf].assigned.is_some_and(|node| !self.will_be_on(leaf, node))
            };
            // This run may have further instances, so the resources are found by their names.
            let top = cluster.find(&ledger.fleet.cluster[ledger.fleet.cluster.top_of(unit.parts[0].leaf)].id);
            if top.is_some_and(|top| cluster.leaves(top).iter().any(is_blocked)) {
                blocked.push(at);
            }
        }
        blocked
    }

    /// Whether a primitive is active on a node, or the transition brings it there.
    fn will_be_on(&self, leaf: ResourceId, node: NodeId) -> bool {
        let mut starts = self.run.plan.on_node(leaf, ActionKey::once(Task::Start), node);
        self.run[leaf].active_on.contains(&node) || starts.any(|start| self.is_in_transition(start))
    }
}
