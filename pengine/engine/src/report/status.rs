//! Shows the state of the cluster (SIM section 6).

use crate::analysis::simulate::{EffectiveTime, TimeSource};
use crate::cib::format_utc;
use crate::model::SchedulerState;

use super::{InstanceCounts, Page, attributes, count_instances, failures, nodes, resources};

/// The parts that a status shows in addition to nodes and resources.
#[derive(Debug, Clone, Copy, Default)]
pub struct StatusOptions {
    /// Unfinished actions.
    pub pending: bool,
    /// Node attributes.
    pub attributes: bool,
    /// Fail counts and failed actions.
    pub failures: bool,
}

/// Writes the state of the cluster below a title.
pub fn status(page: &mut Page, run: &mut SchedulerState<'_>, title: &str, options: StatusOptions) {
    page.begin(title);
    if nodes::node_list(page, &run.cluster) {
        page.blank();
    }
    resources::resource_list(page, run, options.pending);
    if options.attributes {
        attributes::node_attributes(page, run);
    }
    if options.failures {
        failures::fail_counts(page, run);
        failures::failed_actions(page, run);
    }
    page.end();
}

/// Writes the effective time, unless it is the real one (SIM-40).
pub fn effective_time(page: &mut Page, time: &EffectiveTime) {
    match &time.source {
        TimeSource::Given(text) => page.line(format_args!("Setting effective cluster time: {text}")),
        TimeSource::Recorded => {
            page.line(format_args!("Using the original execution date of: {}", format_utc(time.now)));
        }
        TimeSource::Real => {}
    }
}

/// Writes warnings above the state: maintenance mode, and disabled or blocked resources (SIM-41, SIM-42).
pub fn restrictions(page: &mut Page, run: &SchedulerState<'_>) {
    if run.cluster.options.maintenance_mode {
        page.blank();
        page.line("              *** Resource management is DISABLED ***");
        page.line("  The cluster will not attempt to start, stop or recover services");
        page.mark_section();
    }
    let InstanceCounts { all, disabled, blocked } = count_instances(&run.cluster);
    if disabled > 0 || blocked > 0 {
        page.begin_section();
        let what = format!("{disabled} of {all} resource instances DISABLED and {blocked} BLOCKED");
        page.line(format_args!("{what} from further action due to failure"));
    }
}
