//! The one way to decide for a cluster, and the precautions in which our clusters differ from Pacemaker's.
//!
//! Each precaution has a file here, and `docs/precautions.md` lists them. Some add bans and holds to the model, and the scheduler runs
//! again with these. The others leave steps out of a [`Plan`], or order them.

mod arrivals;
mod blocked_instances;
mod certainty;
mod cordon;
mod data_first;
mod decision;
mod default_timeouts;
mod failed_probes;
mod failed_promotions;
mod failed_stops;
mod fencing_first;
mod health_checks;
pub(crate) mod held_primaries;
mod held_stops;
mod idle_remotes;
mod kept_places;
mod last_primaries;
mod leftover_primaries;
mod migrations;
mod placement;
mod plan;
mod planned_starts;
mod probes_first;
mod refusals;
mod removed_order;
mod restarted_primaries;
mod round;
mod second_primaries;
mod step;
mod surplus_primaries;
mod unfenced_nodes;

pub use cordon::CORDON;
pub(crate) use cordon::is_cordoned;
pub use decision::{Decider, Decision, FenceReasons};
pub use failed_promotions::{failed_promotions, lasting_failure, remembers_failed_promotion};
pub(crate) use fencing_first::starts_of_group;
pub use idle_remotes::Idleness;
pub use kept_places::KeptPlace;
pub use leftover_primaries::serving_primaries;
pub use placement::rebalance::{REBALANCE, Rebalance, RebalanceError};
pub use placement::{
    AssignmentChange, AvoidableLoss, Doubts, HealthyPrimitive, MAKE_ROOM, PREEMPTION, Relocation, Triage, UnawaitedStart,
    notification_list,
};
pub(crate) use placement::{FleetPlanner, FleetTrials};
pub use plan::{Inputs, Plan, Precedence};
pub use removed_order::stop_order;
pub(crate) use round::{ClusterRound, Round};
pub use step::{AgentInput, FenceOrder, PlanStep, StepWork, Verb};

use crate::analysis::record::OWN_ORIGIN;
use crate::cib::{Cib, ElementRef};
pub use crate::model::{ASSIGNED, AWAITS_TRIAL, KEPT, MIN_AVAILABLE, PLANNED_START, SERVING_PRIMARY, SPREAD_MAX, SPREAD_OVER};
use crate::model::{BanReason, PinReason, Precautions, SchedulerState, Settings, Task};
use crate::schedule::{Schedule, Snapshot, schedule, schedule_stored};

/// Whose decisions are wanted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Policy {
    /// Exactly those of Pacemaker's scheduler.
    Pacemaker,
    /// Those of `pengined` and of the library's controller.
    Careful,
}

impl Policy {
    /// The attribute of `status`, and its value, by which a saved input names the careful policy.
    pub const MARK: (&str, &str) = ("pengine-policy", "careful");

    /// The policy of the cluster that has written a document, or the one that the document names.
    #[must_use]
    pub fn of(cib: &Cib) -> Self {
        if is_of_pengined(cib) { Self::Careful } else { Self::named_in(cib) }
    }

    /// The policy that a document asks to be replayed with. An old input names none, because it has its precautions in it.
    #[must_use]
    pub fn named_in(cib: &Cib) -> Self {
        let (name, value) = Self::MARK;
        let is_named = cib.root().child("status").and_then(|status| status.attr(name)) == Some(value);
        if is_named { Self::Careful } else { Self::Pacemaker }
    }

    /// Makes simulations of a document decide as the cluster does that has written it.
    pub fn name_in(cib: &mut Cib) {
        let status = cib.root().child("status").map(ElementRef::element_id);
        if let Some(status) = status.filter(|_| is_of_pengined(cib)) {
            cib.tree_mut().set(status, Self::MARK.0, Self::MARK.1);
        }
    }
}

/// Decides what a cluster has to do.
#[must_use]
pub fn decide<'c>(cib: &'c Cib, settings: &'c Settings, policy: Policy) -> Schedule<'c> {
    match policy {
        Policy::Pacemaker => schedule(cib, settings),
        Policy::Careful => schedule_stored(cib, settings).under(policy),
    }
}

impl<'c> Schedule<'c> {
    /// What a policy makes of Pacemaker's decision for a whole document.
    pub(crate) fn under(self, policy: Policy) -> Self {
        let mut revised = self.revised(policy).unwrap_or(self);
        if policy == Policy::Careful {
            revised.order_arrivals();
        }
        revised
    }

    /// The same without the order of arrivals, or none if the policy changes nothing else.
    pub(crate) fn revised(&self, policy: Policy) -> Option<Self> {
        if policy == Policy::Pacemaker || !self.may_need_precautions() {
            return None;
        }
        let placer_and_later = [Self::placed, Self::with_switchovers, Self::with_held_stops];
        let prepared = self.prepared();
        let before = prepared.as_ref().unwrap_or(self);
        let Some(placed) = before.revised_by(None, &placer_and_later) else { return prepared };
        if !placed.holds_primary_against_placer(before) {
            return Some(placed);
        }
        let held = before.again_with(before.run.precautions.clone().holding(placed.run.precautions.holds.clone()));
        held.revised_by(None, &placer_and_later).or(Some(held))
    }

    /// Whether a primary was held only after the placer had its say. The placer may then have put its followers on the wrong node.
    fn holds_primary_against_placer(&self, before_placer: &Self) -> bool {
        self.run.own_scores.is_some() && self.run.precautions.holds != before_placer.run.precautions.holds
    }

    /// The decision with the precautions that come before the placer. What can't move has to be known before anything is placed around it.
    fn prepared(&self) -> Option<Self> {
        let precautions = [
            Self::with_repeated_stops,
            Self::with_kept_places,
            Self::with_planned_starts,
            Self::without_hopeless_waits,
            Self::with_contained_probes,
            Self::with_bans,
            Self::with_awaited_primaries,
            Self::with_kept_primaries,
            Self::with_refusals,
            Self::with_cordons,
            Self::with_completed_migrations,
            Self::with_data_first,
        ];
        self.revised_by(None, &precautions)
    }

    /// Each precaution builds on those before it.
    fn revised_by(&self, revised: Option<Self>, precautions: &[fn(&Self) -> Option<Self>]) -> Option<Self> {
        precautions.iter().fold(revised, |revised, precaution| precaution(revised.as_ref().unwrap_or(self)).or(revised))
    }

    fn with_repeated_stops(&self) -> Option<Self> {
        self.run.history.has_forgotten_stop.then(|| self.again_with(failed_stops::precautions()))
    }

    /// The decision with the bans that follow from the state alone.
    fn with_bans(&self) -> Option<Self> {
        let (cib, cluster) = (self.run.cib, &self.run.cluster);
        let precautions = Precautions {
            idle_remotes: idle_remotes::all(cib, cluster),
            absent_remotes: idle_remotes::absent(cib, cluster),
            ..self
                .run
                .precautions
                .clone()
                .banning(BanReason::FailedStop, blocked_instances::started_again(cluster))
                .banning(BanReason::HeldPrimary, second_primaries::nodes(cluster))
                .banning(BanReason::LeftoverPrimary, leftover_primaries::nodes(&self.run))
        };
        (precautions != self.run.precautions).then(|| self.again_with(precautions))
    }

    /// Whether it only takes a step on the way, so that another decision has to follow its transition.
    #[doc(hidden)]
    #[must_use]
    pub fn is_provisional(&self) -> bool {
        self.takes_first_step() || self.may_help_waiting_instances() || self.may_be_undone() && self.has_agent_calls()
    }

    fn takes_first_step(&self) -> bool {
        let mut reasons = self.run.precautions.pins.values().map(|pin| &pin.reason);
        reasons.any(|reason| {
            matches!(reason, PinReason::Migrating | PinReason::Detour(_) | PinReason::Rebalance | PinReason::PromotionFirst)
        }) || self.is_rebalancing()
            || self.run.history.strays.iter().any(|stray| stray.stop.is_some_and(|stop| self.is_in_transition(stop)))
            || self.run.precautions.bans.contains_key(&BanReason::MissingData)
            || self.run.precautions.bans.contains_key(&BanReason::LeftoverPrimary)
    }

    /// Whether the careful policy could decide otherwise. This needs no other plan, so it also works for an excerpt.
    pub(crate) fn may_need_precautions(&self) -> bool {
        let cluster = &self.run.cluster;
        let has_primaries = cluster.resources.iter().any(|(_, resource)| resource.promotable);
        let may_keep = || may_keep_primary(&self.run) && !self.all_steps().places_of(Verb::Demote).is_empty();
        (has_primaries
            && (may_keep() || !second_primaries::nodes(cluster).is_empty() || !last_primaries::awaited(cluster).is_empty()))
            || has_primaries && !leftover_primaries::nodes(&self.run).is_empty()
            || self.run.history.has_forgotten_stop
            || failed_probes::has_any(&self.run)
            || held_stops::has_any(&self.run)
            || !blocked_instances::started_again(cluster).is_empty()
            || !idle_remotes::all(self.run.cib, cluster).is_empty()
            || refusals::has_any(cluster)
            || unfenced_nodes::has_any(cluster)
            || self.may_start_without_data()
            || migrations::is_any_diverted(cluster)
            || !planned_starts::stored(cluster).is_empty()
            || kept_places::has_any(cluster)
            || cordon::is_broken(cluster)
            || self.needs_placer()
    }

    /// The decision without the demotions of primaries that should stay. None if there are none.
    fn with_kept_primaries(&self) -> Option<Self> {
        self.run.cluster.resources.iter().find(|(_, resource)| resource.promotable)?;
        let demotes = self.selection.chosen.iter().any(|&action| self.run[action].task == Task::Demote);
        let (cluster, plan) = (&self.run.cluster, if demotes { self.all_steps() } else { Plan::default() });
        let (passed_over, still_demoted) = failed_promotions::nodes_to_pass_over(self, &plan);
        let mut demoted = plan.places_of(Verb::Demote);
        demoted.retain(|primitive, _| !passed_over.contains_key(primitive) || still_demoted.contains_key(primitive));
        let holds = held_primaries::holds(cluster, &demoted);
        let precautions = Precautions { first_nodes: surplus_primaries::nodes(&self.run), ..self.run.precautions.clone() }
            .banning(BanReason::FailedPromotion, passed_over)
            .holding(holds);
        (precautions != self.run.precautions).then(|| self.again_with(precautions))
    }

    fn again_with(&self, precautions: Precautions) -> Self {
        Snapshot::read_with(self.run.cib, self.run.settings, precautions).schedule()
    }
}

/// Whether there is any reason to keep a primary that a plan demotes.
fn may_keep_primary(run: &SchedulerState<'_>) -> bool {
    run.cluster.resources.iter().any(|(_, resource)| !resource.managed)
        || !failed_promotions::in_cluster(run.cib, &run.cluster).is_empty()
        || !surplus_primaries::nodes(run).is_empty()
}

/// Whether the document comes from a cluster of pengined. The daemon signs the node states that it writes.
#[must_use]
pub fn is_of_pengined(cib: &Cib) -> bool {
    node_states(cib).any(|state| state.attr("crm-debug-origin") == Some(OWN_ORIGIN))
}

fn node_states(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.root().children_named("status").flat_map(|status| status.children_named("node_state"))
}
