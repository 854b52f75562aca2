//! The methods of [`Snapshot`] and [`Schedule`] that return or write states, summaries and scores.

use crate::report::document::{self, ClusterStatus, PlannedAction, ScoreEntry};
use crate::report::{self, Page, StatusOptions};
use crate::schedule::{Schedule, Snapshot};

impl Snapshot<'_> {
    /// Returns the state of nodes and resources.
    #[must_use]
    pub fn status(&mut self) -> ClusterStatus {
        ClusterStatus::of(&mut self.run, StatusOptions { pending: true, attributes: true, failures: true })
    }

    /// The status that [`Self::with_all_failures`] would have. The snapshot can still be scheduled.
    #[doc(hidden)]
    #[must_use]
    pub fn status_with_all_failures(&mut self) -> ClusterStatus {
        let mut unheeded = self.run.cluster.all_resources();
        unheeded.retain(|&id| self.run[id].has_unheeded_failure && !self.run[id].failed);
        unheeded.iter().for_each(|&id| self.run[id].failed = true);
        let status = self.status();
        unheeded.iter().for_each(|&id| self.run[id].failed = false);
        status
    }

    /// Writes the state of nodes and resources below a title, in the format of `crm_simulate`.
    pub fn write_status(&mut self, page: &mut Page, title: &str, options: StatusOptions) {
        report::restrictions(page, &self.run);
        page.begin_section();
        report::status(page, &mut self.run, title, options);
    }
}

impl Schedule<'_> {
    /// Returns the planned changes of nodes and resources, with their reasons.
    #[must_use]
    pub fn summary(&self) -> Vec<PlannedAction> {
        document::planned_actions(&self.run.cluster, &report::summary(&self.run))
    }

    /// Writes the planned changes of nodes and resources, in the format of `crm_simulate`.
    pub fn write_summary(&self, page: &mut Page) {
        report::write_summary(page, &self.run.cluster, &report::summary(&self.run));
    }

    /// Returns the scores in the order of the assignment. There are none unless [`Settings::keep_scores`](crate::model::Settings::keep_scores) asked for them.
    #[must_use]
    pub fn scores(&self) -> Vec<ScoreEntry> {
        document::score_entries(&self.run.cluster, &self.run.scores)
    }

    /// Writes scores and utilization, as far as the settings asked for them.
    pub fn write_scores(&self, page: &mut Page, quiet: bool) {
        report::scores(page, &self.run.cluster, &self.run.scores, quiet);
    }
}
