//! What a controller needs of a decision, and the one who makes it again and again.

use std::collections::{BTreeMap, BTreeSet};

use super::placement::{Doubts, FleetPlanner, Triage};
use super::{AssignmentChange, Plan, Policy, StepWork, decide};
#[cfg(feature = "check")]
use crate::analysis::audit::Admission;
use crate::base::passes::uncounted;
use crate::cib::{Cib, resources_share_capacity};
use crate::model::{Diagnostic, Places, Settings};
use crate::schedule::{Planner, Schedule};

/// Says in words why a schedule fences nodes, by their names.
pub type FenceReasons = fn(&Schedule<'_>) -> BTreeMap<String, String>;

/// What a controller needs of a careful decision.
#[derive(Debug, Clone, Default)]
pub struct Decision {
    /// What to do.
    pub plan: Plan,
    /// When the result may change though nothing happens, in seconds since the epoch.
    pub next_check: Option<i64>,
    /// See [`Schedule::has_removed_resources`].
    pub has_removed_resources: bool,
    /// See [`Schedule::has_unmanaged_resources`].
    pub has_unmanaged_resources: bool,
    /// Another decision has to follow its transition.
    pub is_provisional: bool,
    /// It may be a step of a loop, which only a simulation can tell. Only whole plans set this.
    pub may_loop: bool,
    /// It carries out a part of a rebalance.
    pub is_rebalancing: bool,
    /// What to store before the plan is carried out.
    pub assignments: Vec<AssignmentChange>,
    /// See [`Schedule::database_primaries`].
    pub database_primaries: Places,
    /// What is wrong with the configuration. Those about unchanged resources may come only once.
    pub diagnostics: Vec<Diagnostic>,
    /// Why nodes must be fenced, by name.
    pub fence_reasons: BTreeMap<String, String>,
    /// The configuration with only the resources that the plan has steps for, and all that are tied to them. None stands for all of it.
    pub scope: Option<Cib>,
}

impl Decision {
    /// Takes it from a careful schedule.
    #[must_use]
    pub fn of(schedule: &Schedule<'_>, fence_reasons: FenceReasons) -> Self {
        let plan = schedule.to_plan();
        let has_fencing = plan.steps.iter().any(|step| step.fencing().is_some());
        Self {
            plan,
            next_check: schedule.next_check(),
            has_removed_resources: schedule.has_removed_resources(),
            has_unmanaged_resources: schedule.has_unmanaged_resources(),
            is_provisional: schedule.is_provisional(),
            may_loop: schedule.may_loop(),
            is_rebalancing: schedule.is_rebalancing(),
            assignments: schedule.assignment_changes(),
            database_primaries: schedule.database_primaries(),
            diagnostics: schedule.diagnostics().to_vec(),
            fence_reasons: if has_fencing { fence_reasons(schedule) } else { BTreeMap::new() },
            scope: None,
        }
    }

    /// All that it does, without the order and the numbers of instances.
    fn effects(&self) -> BTreeSet<String> {
        let mut effects = BTreeSet::from_iter(self.assignments.iter().map(|change| format!("{change:?}")));
        for step in self.plan.steps.iter().filter(|step| !matches!(step.work, StepWork::Milestone)) {
            let call = step.call().map(|call| (&call.action, call.interval_ms));
            effects.insert(format!("{:?} {call:?} {} on {:?}", step.verb, step.primitive(), step.node()));
        }
        effects
    }
}

/// Decides for one cluster again and again, and plans only for what has changed. What it remembers saves time, and changes no decision.
#[derive(Debug, Clone, Default)]
pub struct Decider {
    planner: Planner,
    /// It takes the planner's place if the resources share capacities.
    fleet: Option<FleetPlanner>,
}

impl Decider {
    /// Decides with the careful policy.
    pub fn decide(&mut self, cib: &mut Cib, settings: &Settings, fence_reasons: FenceReasons) -> Decision {
        let whole = |cib: &Cib| Decision::of(&decide(cib, settings, Policy::Careful), fence_reasons);
        let known = self.fleet.take();
        if resources_share_capacity(cib) {
            self.fleet = FleetPlanner::following(known, cib, settings);
        }
        if let Some(fleet) = &mut self.fleet {
            self.planner = Planner::default();
            let Some(decision) = fleet.decide(cib, settings, fence_reasons) else { return whole(cib) };
            debug_assert_eq!(
                &decision.effects() ^ &uncounted(|| whole(cib)).effects(),
                BTreeSet::new(),
                "a whole plan decides otherwise"
            );
            return decision;
        }
        let quick = self.planner.schedule_stored(cib, settings);
        if !quick.is_excerpt() || !quick.may_need_precautions() {
            return Decision::of(&quick.under(Policy::Careful), fence_reasons);
        }
        drop(quick);
        whole(cib)
    }

    /// Whether the placer's model proves that a patch is admitted. Otherwise only [`Admission::check`] can tell.
    #[cfg(feature = "check")]
    pub fn proves_admission(
        &mut self,
        cib: &mut Cib,
        settings: &Settings,
        patch: &crate::cib::Patch,
        admission: &Admission,
    ) -> bool {
        let loses_host = match admission {
            Admission::Fits => false,
            Admission::Host => true,
            Admission::Domain(_) => return false,
        };
        self.fleet = self.fleet.take().and_then(|known| FleetPlanner::following(Some(known), cib, settings));
        let Some(fleet) = &mut self.fleet else { return false };
        fleet.decide(cib, settings, |_| BTreeMap::new()).is_some_and(|decision| decision.plan.steps.is_empty())
            && fleet.has_room_after(cib, settings, patch, loses_host)
    }

    /// Sets the healthy resources of its document apart. None unless it plans by component.
    pub fn triage(&self, cib: &Cib, settings: &Settings, doubts: Doubts<'_>) -> Option<Triage> {
        resources_share_capacity(cib).then(|| FleetPlanner::triage(self.fleet.as_ref(), cib, settings, doubts)).flatten()
    }

    /// What it knows of Pacemaker's last plan.
    #[must_use]
    pub fn planner(&self) -> &Planner {
        &self.planner
    }
}
