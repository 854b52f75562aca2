//! Failed operations in the histories, and what they keep the cluster from doing (HIST-34 to HIST-39).

use super::Remarks;
use crate::actions::{can_fence, operation_settings};
use crate::analysis::record::Entry;
use crate::cib::{ElementRef, TimeZone, parse_integer};
use crate::model::{ActionKey, FailedOperation, OnFail, PrintedKey, SchedulerState, Task};
use crate::report::exit_text;

/// Exit statuses of agents.
const UNIMPLEMENTED: i64 = 3;
const NOT_INSTALLED: i64 = 5;
const NOT_CONFIGURED: i64 = 6;
/// The service is active, but may fail soon.
const DEGRADED: [i64; 2] = [190, 191];

pub(super) fn add(remarks: &mut Remarks, run: &mut SchedulerState<'_>) {
    let cib = run.cib;
    for failed in run.history.failed.clone() {
        let entry = cib.element(failed.entry);
        if !Entry::read(entry).is_masked_probe() {
            add_failure(remarks, run, failed, entry);
        }
    }
}

fn add_failure(remarks: &mut Remarks, run: &mut SchedulerState<'_>, failed: FailedOperation, entry: ElementRef<'_>) {
    let key = entry.attr("operation_key").filter(|key| !key.is_empty()).or_else(|| entry.id()).and_then(PrintedKey::parse);
    let Some(PrintedKey { task: name, interval, .. }) = key else { return };
    let task = run.cluster.tasks.task(name);
    let status = entry.attr("rc-code").and_then(parse_integer).unwrap_or(0);
    if DEGRADED.contains(&status) {
        return;
    }
    let settings = operation_settings(run, failed.resource, ActionKey::recurring(task, interval), task);
    let is_ignored = run.plan.operations[settings].on_fail == OnFail::Ignore;

    let (resource, node) = (&run[failed.resource], &run[failed.node].name);
    let id = entry.id().unwrap_or_default();
    let what = if task == Task::Monitor && interval == 0 { "probe" } else { name };
    let reason = entry.attr("exit-reason").filter(|reason| !reason.is_empty());
    let result = exit_text(status).to_owned() + &reason.map_or_else(String::new, |reason| format!(": {reason}"));
    let time = time_text(entry, &run.cib.zone_or_utc());
    if is_ignored {
        remarks.warn(format!("Pretending failed {what} ({result}) of {} on {node} at {time} succeeded | {id}", resource.id));
        return;
    }
    let is_hard = (2..=NOT_INSTALLED).contains(&status) && !(status == UNIMPLEMENTED && interval > 0);
    if is_hard && task == Task::Stop && !can_fence(run, failed.node) {
        remarks.error(format!(
            "No further recovery can be attempted for {} because stop on {node} failed ({result}) at {time} | rc={status} id={id}",
            resource.id
        ));
    }
    remarks.warn(format!(
        "Unexpected result ({result}) was recorded for {what} of {} on {node} at {time} | exit-status={status} id={id}",
        resource.id
    ));
    let banned = if resource.unique { &resource.id } else { &run[run.cluster.top_of(failed.resource)].id };
    if status == NOT_CONFIGURED {
        remarks.error(format!("Preventing {banned} from restarting anywhere because of fatal failure ({result}) | {id}"));
    } else if is_hard {
        let text = format!("Preventing {banned} from restarting on {node} because of hard failure ({result}) | {id}");
        // An agent need not be installed on all nodes.
        if status == NOT_INSTALLED { remarks.notice(text) } else { remarks.error(text) }
    }
}

/// When a result was first seen, like `Oct 26 14:23:49 2017`.
fn time_text(entry: ElementRef<'_>, zone: &TimeZone) -> String {
    let seconds = entry.attr("last-rc-change").and_then(parse_integer).filter(|&seconds| seconds > 0);
    seconds.map_or_else(|| "unknown_time".to_owned(), |time| zone.format(time, "%b %e %H:%M:%S %Y"))
}
