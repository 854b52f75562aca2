//! The attributes of the graph's root element, which apply to the whole transition (GRAPH-36).

use crate::model::SchedulerState;
use crate::plan::selection::FAILED_STOP_OFFSET;

/// Returns the attributes of the root element.
pub(crate) fn header(run: &SchedulerState<'_>) -> Vec<(&'static str, String)> {
    let options = &run.cluster.options;
    let start_offset = if options.start_failure_is_fatal { "INFINITY" } else { "1" };
    let mut header = vec![
        ("cluster-delay", options.text("cluster-delay").to_owned()),
        ("fencing-timeout", options.text("fencing-timeout").to_owned()),
        ("failed-stop-offset", FAILED_STOP_OFFSET.to_owned()),
        ("failed-start-offset", start_offset.to_owned()),
        ("batch-limit", options.text("batch-limit").to_owned()),
        ("transition_id", run.settings.transition_id.to_string()),
    ];
    let migration_limit = options.text("migration-limit");
    if crate::cib::parse_integer(migration_limit).is_some_and(|limit| limit > 0) {
        header.push(("migration-limit", migration_limit.to_owned()));
    }
    if let Some(time) = run.cluster.recheck_by {
        header.push(("recheck-by", time.to_string()));
    }
    header
}
