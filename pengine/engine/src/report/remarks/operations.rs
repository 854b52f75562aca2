//! Operations that are ignored, and reactions to failures that aren't allowed (CIB-126, CIB-130).

use rustc_hash::FxHashSet;

use super::Remarks;
use crate::cib::ElementRef;
use crate::model::{Op, Role, SchedulerState, Task, op_element};

pub(super) fn add(remarks: &mut Remarks, run: &SchedulerState<'_>) {
    for resource in run.cluster.all_resources() {
        let ops = &run[resource].ops;
        check_duplicates(remarks, ops);
        for op in ops.iter().filter(|op| op.enabled) {
            check_recurring(remarks, run, op);
            check_on_fail(remarks, run, &run[resource].id, op);
        }
    }
}

/// Names the first two operations with the same name and interval. More of them don't matter.
fn check_duplicates(remarks: &mut Remarks, ops: &[Op]) {
    let mut named = FxHashSet::default();
    for (at, op) in ops.iter().enumerate().filter(|(_, op)| op.duplicate && op.interval_ms > 0) {
        let is_same = |other: &&Op| other.task == op.task && other.interval_ms == op.interval_ms;
        if named.insert((op.task, op.interval_ms))
            && let Some(second) = ops[at + 1..].iter().find(is_same)
        {
            remarks.error(format!(
                "Operation {} is duplicate of {} (do not use same name and interval combination more than once per resource)",
                second.id, op.id
            ));
        }
    }
}

fn check_recurring(remarks: &mut Remarks, run: &SchedulerState<'_>, op: &Op) {
    if op.interval_ms == 0 {
        return;
    }
    if !op.task.may_recur() {
        remarks.error(format!("Ignoring {} because {} action cannot be recurring", op.id, run.cluster.tasks.name(op.task)));
    } else if let Some(role) = op.role.as_deref().filter(|role| Role::parse(role).is_none()) {
        remarks.error(format!("Ignoring {} role because {role} is not a valid role", op.id));
    }
}

fn check_on_fail(remarks: &mut Remarks, run: &SchedulerState<'_>, resource: &str, op: &Op) {
    let Some(text) = on_fail(op_element(run, op.element)) else { return };
    let (task, is) = (run.cluster.tasks.name(op.task), |value: &str| text.eq_ignore_ascii_case(value));
    let promoted = op.role.as_deref().and_then(Role::parse) == Some(Role::Promoted);
    let may_demote = matches!(op.task, Task::Promote | Task::Demote) || op.interval_ms > 0 && promoted;
    if op.task == Task::Stop && ["standby", "demote", "stop"].into_iter().any(is) {
        let why = format!("because '{text}' is not allowed for stop");
        remarks.error(format!("Resetting 'on-fail' for {resource} stop action to default value {why}"));
    } else if is("demote") && !may_demote {
        let why = "because 'demote' is not allowed for it";
        remarks.error(format!("Resetting 'on-fail' for {resource} {task} action to default value {why}"));
    } else if is("fence") && !run.cluster.options.fencing_enabled {
        let why = "because 'fence' is not valid when fencing is disabled";
        remarks.error(format!("Resetting 'on-fail' for {task} of {resource} to 'stop' {why}"));
    }
}

/// The configured reaction: an attribute of the operation, or a value in its meta-attributes.
fn on_fail(op: ElementRef<'_>) -> Option<&str> {
    let sets = op.children_named("meta_attributes").flat_map(|set| set.children_named("nvpair"));
    let in_set = || sets.into_iter().find(|pair| pair.attr("name") == Some("on-fail"))?.attr("value");
    op.attr("on-fail").or_else(in_set)
}
