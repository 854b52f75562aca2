//! What `simulate -V` says about the configuration and the state, in the words of Pacemaker's scheduler.
//!
//! The scheduler itself records only the problems of constraints and resources that it meets. The rest follows from the state of a
//! run, so it is found here, and only if somebody wants to see it.

mod failures;
mod operations;
mod options;
mod resources;
mod state;

use rustc_hash::FxHashSet;

use crate::cib::FEATURE_SET;
use crate::model::{SchedulerState, Severity};

/// Remarks with their severities.
#[derive(Default)]
struct Remarks(Vec<(Severity, String)>);

impl Remarks {
    fn error(&mut self, text: String) {
        self.0.push((Severity::Error, text));
    }

    fn warn(&mut self, text: String) {
        self.0.push((Severity::Warning, text));
    }

    fn notice(&mut self, text: String) {
        self.0.push((Severity::Notice, text));
    }
}

/// The lines for standard error with at least this severity, each once. `is_planned` says whether the run has a plan.
pub(super) fn lines(run: &mut SchedulerState<'_>, least: Severity, is_planned: bool) -> Vec<String> {
    let mut remarks = Remarks::default();
    if run.cib.is_too_new() {
        let version = run.cib.root().attr("crm_feature_set").unwrap_or_default();
        remarks.error(format!("Can't process CIB with feature set '{version}' greater than our own '{FEATURE_SET}'"));
    } else {
        options::add(&mut remarks, run);
        resources::add(&mut remarks, run);
        operations::add(&mut remarks, run);
        failures::add(&mut remarks, run);
        state::add(&mut remarks, run);
    }
    remarks.0.extend(run.diagnostics.iter().map(|diagnostic| (diagnostic.severity, diagnostic.what.to_string())));
    if is_planned && !run.cib.is_too_new() {
        state::add_plan(&mut remarks, run);
    }
    let shown = remarks.0.into_iter().filter(|(severity, _)| *severity >= least);
    let mut seen = FxHashSet::default();
    shown.map(|(severity, text)| format!("{severity}: {text}")).filter(|line| seen.insert(line.clone())).collect()
}
