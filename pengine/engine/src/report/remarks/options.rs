//! Cluster options with values that don't count, and with old names (CIB-143).

use super::Remarks;
use crate::cib::{NoQuorumPolicy, OptionProblem, option_problems};
use crate::model::SchedulerState;

const NO_FENCE_DEVICE: &str = "Resource start-up disabled since no fencing resources have been defined. Either configure some or \
    disable fencing with the fencing-enabled option. NOTE: Clusters with shared data need fencing to ensure data integrity.";

pub(super) fn add(remarks: &mut Remarks, run: &SchedulerState<'_>) {
    for problem in option_problems(run.cib, &run.cluster.rule_input()) {
        match problem {
            OptionProblem::Invalid { name, value } => {
                remarks.error(format!("Using default value for cluster option '{name}' because '{value}' is invalid"));
            }
            OptionProblem::OldName { name, old } => remarks.warn(format!(
                "Support for legacy name '{old}' for cluster option '{name}' is deprecated and will be removed in a future release"
            )),
        }
    }
    let options = &run.cluster.options;
    if !options.concurrent_fencing {
        let text = "Support for the concurrent-fencing cluster property is deprecated and will be removed (and behave as true) in a \
                    future release.";
        remarks.warn(text.to_owned());
    }
    if !options.startup_fencing {
        remarks.warn("Blind faith: not fencing unseen nodes".to_owned());
    }
    if !run.cluster.has_quorum && options.no_quorum_policy != NoQuorumPolicy::Ignore {
        remarks.warn("Fencing and resource management disabled due to lack of quorum".to_owned());
    }
    if options.fencing_enabled && !run.cluster.has_fencing_device() {
        remarks.error(NO_FENCE_DEVICE.to_owned());
    }
}
