//! What plans for the same configuration have in common.

use super::{Baseline, Schedule, Snapshot, read_configuration};
use crate::base::limits::UsedLimits;
use crate::cib::Cib;
use crate::model::{Cluster, Diagnostic, KnownHistories, Operations, Precautions, SchedulerState, Settings};
use crate::plan::known_histories::examine_all;

/// What was read of the configuration. CIBs that differ only in their status sections share it.
#[derive(Debug, Clone)]
pub(crate) struct Configuration {
    pub(super) cluster: Cluster,
    pub(super) used_limits: UsedLimits,
    pub(super) diagnostics: Vec<Diagnostic>,
    /// What is known about the histories of the first CIB.
    pub(super) histories: Option<KnownHistories>,
    /// The settings of operations that an earlier run has worked out.
    pub(super) operations: Operations,
}

impl Configuration {
    pub(crate) fn read(cib: &Cib, settings: &Settings) -> Self {
        let SchedulerState { cluster, used_limits, diagnostics, .. } = read_configuration(cib, settings, Precautions::default());
        Self { cluster, used_limits, diagnostics, histories: None, operations: Operations::default() }
    }

    fn of(run: &SchedulerState<'_>) -> Self {
        Self {
            cluster: run.cluster.clone(),
            used_limits: run.used_limits,
            diagnostics: run.diagnostics.clone(),
            histories: None,
            operations: Operations::default(),
        }
    }

    /// Plans for a CIB, and remembers all that is the same for changed copies of it. They must be watched: see
    /// [`Tree::watch`](crate::cib::Tree::watch).
    pub(crate) fn plan_first<'c>(cib: &'c Cib, settings: &'c Settings) -> (Self, Schedule<'c>, Option<Baseline>) {
        let run = read_configuration(cib, settings, Precautions::default());
        let mut configuration = Self::of(&run);
        let mut placement = Baseline::place(Snapshot::read_status(run), &configuration);
        configuration.remember_histories(&mut placement.run);
        let mut schedule = placement.plan().select();
        let baseline = configuration.remember_schedule(&mut schedule);
        (configuration, schedule, baseline)
    }

    /// Remembers what the histories of a CIB say. From now on this is only for changed copies of that CIB, which must be watched:
    /// see [`Tree::watch`](crate::cib::Tree::watch).
    pub(crate) fn remember_histories(&mut self, run: &mut SchedulerState<'_>) {
        self.histories = Some(examine_all(run));
    }

    /// Plans for a CIB without rules, and remembers what is the same for copies of it.
    pub(crate) fn remember_plan(&mut self, cib: &Cib, settings: &Settings) -> Option<Baseline> {
        let mut schedule = Baseline::place(Snapshot::read(cib, settings), self).plan().select();
        self.remember_schedule(&mut schedule)
    }

    fn remember_schedule(&mut self, schedule: &mut Schedule<'_>) -> Option<Baseline> {
        self.operations = schedule.run.plan.operations.of_configuration(self.cluster.definitions.len());
        Baseline::of(schedule, self)
    }

    /// The time of the latest result in the histories that it remembers.
    pub(crate) fn latest_result(&self) -> Option<i64> {
        self.histories.as_ref()?.latest_result
    }
}
