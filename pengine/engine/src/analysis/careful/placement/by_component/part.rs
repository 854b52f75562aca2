//! Lets the scheduler order the actions of some components, with the placer's choices.

use std::collections::{BTreeMap, BTreeSet};

use std::sync::Arc;

use smol_str::SmolStr;

use super::super::fleet::{Amounts, Fleet, UnitKind};
use super::super::ledger::Ledger;
use super::super::modelling::{earlier_members, is_misleading};
use super::super::stranded_followers;
use super::FleetPlanner;
use super::choices::Choice;
use super::hosts::has_same_state;
use super::model::name_of;
use super::nodes::Excerpt;
use super::probe_waits::ProbeWaits;
use super::triage::{HealthyPrimitive, healthy_primitives};
use crate::analysis::careful::{ClusterRound, Decision, Policy, Round, Verb};
use crate::cib::Score;
use crate::model::{Cluster, NodeId, ResourceId, SchedulerState, is_usable};
use crate::schedule::{Schedule, unsettled};

/// The decision for some components.
#[derive(Debug, Clone)]
pub(super) struct Part {
    /// It is provisional only for reasons of its own.
    pub decision: Decision,
    /// The next decision would be the same, and would do nothing.
    pub is_settled: bool,
    pub has_waiting_instances: bool,
    pub has_agent_calls: bool,
    /// The names of the units that can't start on their nodes.
    pub blocked: Vec<SmolStr>,
    /// The nodes that can't shut down, because something can't stop there.
    pub held_nodes: Vec<String>,
    pub priority: i32,
    pub probe_waits: ProbeWaits,
    /// Its primitives, if it is settled and a verdict would say nothing about them.
    pub healthy: Option<Arc<[HealthyPrimitive]>>,
    /// Only a planner for simulations has this, and its decision has no steps.
    pub round: Option<Arc<ClusterRound>>,
}

/// The scheduler's run on an excerpt, before the placer has its say.
pub(super) struct Prepared<'p> {
    pub excerpt: &'p Excerpt,
    pub schedule: &'p Schedule<'p>,
    pub fleet: &'p Fleet<'p>,
    pub planner: &'p FleetPlanner,
}

impl Prepared<'_> {
    /// `choices` are by the names of the units. `free` is what the nodes have left in the end, if an arrival may have to wait for room.
    /// None if the result may depend on other components.
    pub fn plan(&self, choices: &BTreeMap<&str, &Choice>, free: Option<&[Amounts]>) -> Option<Part> {
        if self.planner.policy() == Policy::Pacemaker {
            return self.part(self.schedule, Vec::new());
        }
        let ledger = self.ledger(choices).filter(|_| !is_misleading(&self.schedule.run, self.fleet))?;
        let placed = self.schedule.carry_out(&ledger);
        let blocked = placed.as_ref().unwrap_or(self.schedule).blocked_units(&ledger);
        let others = free.map(|free| self.needs_of_others(&ledger, free));
        let placed = self.schedule.with_promotions_first(placed.as_ref().unwrap_or(self.schedule), ledger).or(placed);
        // The units have to be placed again for these primaries, and the planner keeps only one model of each component.
        if placed.as_ref().is_some_and(|placed| !self.schedule.other_primaries(self.fleet, placed).is_empty()) {
            return None;
        }
        // Only a whole plan can tell which other replica has room for these followers.
        if !stranded_followers::all(&self.schedule.run, &placed.as_ref().unwrap_or(self.schedule).run).is_empty() {
            return None;
        }
        let revised = self.schedule.revised_by(placed, &[Schedule::with_held_stops]);
        let mut schedule = match revised {
            Some(revised) if revised.holds_primary_against_placer(self.schedule) => return None,
            Some(revised) => revised,
            None if self.schedule.may_have_waits() => self.schedule.again_with(self.schedule.run.precautions.clone()),
            None => return self.part(self.schedule, blocked),
        };
        for (node, name, need) in others.into_iter().flatten() {
            let room = schedule.run.cluster.room(node, name) - need;
            schedule.run[node].utilization.insert(name, room.to_string());
        }
        schedule.order_arrivals();
        self.part(&schedule, blocked)
    }

    fn ledger(&self, choices: &BTreeMap<&str, &Choice>) -> Option<Ledger<'_>> {
        let mut ledger = Ledger::empty(self.fleet);
        for (at, unit) in self.fleet.units.iter().enumerate() {
            let choice = choices.get(name_of(self.fleet.cluster, unit)).filter(|choice| choice.instances.len() == unit.count)?;
            for (instance, (node, left_out)) in ledger.of_unit(at).zip(&choice.instances) {
                let node = if let Some(node) = *node { Some(self.excerpt.inner(node)?) } else { None };
                ledger.put_without(instance, node, left_out.clone());
                // The scheduler places such a primitive within the room that all others leave.
                (unit.kind != UnitKind::Reserved || ledger.is_active(instance)).then_some(())?;
            }
            for &node in &choice.retiring {
                ledger.retire(at, self.excerpt.inner(node)?);
            }
            if !choice.next_primaries.is_empty() {
                let nodes = choice.next_primaries.iter().map(|&node| self.excerpt.inner(node)).collect::<Option<_>>()?;
                ledger.next_primaries.insert(at, nodes);
            }
        }
        Some(ledger)
    }

    /// What the other components need on each node.
    fn needs_of_others(&self, ledger: &Ledger<'_>, free: &[Amounts]) -> Vec<(NodeId, &str, i64)> {
        let mut found = Vec::new();
        for (at, &name) in self.fleet.capacities.iter().enumerate() {
            let Some(outer_at) = self.planner.index.hosts.capacities.iter().position(|known| known == name) else { continue };
            for node in self.fleet.cluster.nodes.ids() {
                found.push((node, name, ledger.free(node)[at] - free[self.excerpt.outer(node).index()][outer_at]));
            }
        }
        found
    }

    fn part(&self, schedule: &Schedule<'_>, blocked: Vec<usize>) -> Option<Part> {
        let cluster = &schedule.run.cluster;
        // A failure can fence a node, or put it into standby.
        let has_same_nodes = cluster
            .nodes
            .iter()
            .all(|(id, node)| has_same_state(node, &self.planner.index.hosts.cluster[self.excerpt.outer(id)]));
        if !has_same_nodes
            || !schedule.selection.swapping.is_empty()
            || depends_on_others(self.fleet, self.excerpt, &schedule.run)
        {
            return None;
        }
        let is_own = self.planner.policy() == Policy::Careful;
        let (mut decision, mut round) = (Decision { next_check: schedule.next_check(), ..Decision::default() }, None);
        if self.planner.simulation.is_some() {
            decision.assignments = if is_own { schedule.assignment_changes() } else { Vec::new() };
            round = Some(Arc::new((
                cluster.clone(),
                Round { assignments: decision.assignments.clone(), ..Round::of(schedule, is_own) },
            )));
        } else {
            decision = Decision::of(schedule, |_| BTreeMap::new());
        }
        decision.is_provisional = schedule.takes_first_step();
        let shuts_down = |name: &str| decision.plan.steps_of(Verb::Shutdown).any(|step| step.node() == Some(name));
        let leaving = cluster.nodes.iter().map(|(_, node)| node).filter(|node| node.is_online_clean() && node.shutting_down);
        let (has_waiting_instances, has_agent_calls) = (schedule.has_waiting_instances(), schedule.has_agent_calls());
        let is_gone =
            |leaf: ResourceId| cluster[leaf].removed && !cluster.is_active(leaf) && cluster[leaf].failure_timeout_ms == 0;
        let is_settled = decision.assignments.is_empty()
            && !(decision.is_provisional || has_waiting_instances || has_agent_calls)
            && unsettled(schedule).all(is_gone);
        if !is_settled && weighs_preferences_about_clone(cluster) {
            return None;
        }
        Some(Part {
            is_settled,
            probe_waits: ProbeWaits::of(schedule, self.excerpt, &self.planner.index.hosts),
            healthy: (is_settled && round.is_none()).then(|| healthy_primitives(&schedule.run, self.excerpt)).flatten(),
            has_waiting_instances,
            has_agent_calls,
            blocked: blocked.into_iter().map(|unit| name_of(self.fleet.cluster, &self.fleet.units[unit]).into()).collect(),
            held_nodes: leaving.filter(|node| !shuts_down(&node.name)).map(|node| node.name.clone()).collect(),
            priority: cluster.top.iter().map(|&top| cluster[top].priority).max().unwrap_or(0),
            decision,
            round,
        })
    }
}

/// Whether an optional colocation bears on a clone, in a component that needs room. The scheduler and the placer weigh that differently,
/// and a whole plan asks the placer only if some resource of the cluster needs it.
fn weighs_preferences_about_clone(cluster: &Cluster) -> bool {
    let colocations = || cluster.colocations.iter().map(|(_, colocation)| colocation);
    colocations().any(|at| !at.score.is_mandatory())
        && colocations().any(|at| cluster[cluster.top_of(at.primary)].is_clone())
        && cluster.counts_capacities()
        && cluster.resources.ids().any(|leaf| cluster.competes(leaf))
}

/// Whether the scheduler has made a choice of its own that the loads or the room of the nodes may have decided.
pub(super) fn depends_on_others(fleet: &Fleet<'_>, excerpt: &Excerpt, run: &SchedulerState<'_>) -> bool {
    let (own, cluster) = (fleet.cluster, &run.cluster);
    let units = fleet.units.iter().filter(|unit| unit.kind != UnitKind::Reserved);
    let placed = BTreeSet::from_iter(units.flat_map(|unit| unit.parts.iter()).map(|part| own[part.leaf].xml_id.as_str()));
    let mut others =
        cluster.resources.iter().filter(|(_, at)| at.is_primitive() && at.managed && !placed.contains(at.xml_id.as_str()));
    others.any(|(leaf, resource)| {
        let Some(node) = resource.assigned else { return run.is_crowded_out(leaf) && !follows_stopped_member(run, leaf) };
        let (stays, top) = (resource.active_on == [node], &cluster[cluster.top_of(leaf)]);
        if let Some(clone) = top.clone_config() {
            let is_everywhere = excerpt.spares.is_empty() && clone.max as usize >= cluster.nodes.len() && !top.unique;
            let is_certain =
                if stays { is_everywhere || resource.stickiness > Score::ZERO } else { is_everywhere && !top.promotable };
            return !is_certain || !stays && cluster.competes(leaf);
        }
        let score = cluster.allowed[leaf].score(node);
        let is_as_good = |(other, entry)| other != node && is_usable(run, other, entry) && Some(entry.score) >= score;
        let has_tie = excerpt.spares.contains(&node) || cluster.allowed[leaf].iter().any(is_as_good);
        // Among equal nodes, a primitive stays on its own if their score is above zero (PLACE-72).
        !stays && cluster.competes(leaf) || has_tie && !(stays && score > Some(Score::ZERO))
    })
}

/// Whether an earlier member of a primitive's group has no node, and no room could give it one.
fn follows_stopped_member(run: &SchedulerState<'_>, leaf: ResourceId) -> bool {
    earlier_members(&run.cluster, leaf)
        .any(|member| run[member].managed && run[member].assigned.is_none() && !run.is_crowded_out(member))
}
