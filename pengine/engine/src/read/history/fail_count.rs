//! Fail counts: node attributes that count a resource's failures (HIST-65 to HIST-69).

use crate::cib::{Score, ms_to_seconds, parse_integer};
use crate::model::{FailureAttributes, NodeId, Op, OpElement, Resource, ResourceId, SchedulerState, op_element};
use crate::read::history::entry::HistoryEntry;
use crate::read::history::failure_attributes::{failure_attributes, matching_attributes, may_concern};
use crate::read::history::index::{entries, index};
use crate::read::history::matching::base_name;
use crate::read::history::{CountedFailures, FailCount};
use std::sync::Arc;

/// Returns a resource's failures on a node. `entry` is the history entry that they are needed for, if there is one.
///
/// Failures that block the resource never expire, so this turns off the resource's failure timeout (HIST-66).
pub(super) fn update_fail_count(
    run: &mut SchedulerState<'_>,
    id: ResourceId,
    node: NodeId,
    counting: CountedFailures,
    entry: Option<&HistoryEntry<'_>>,
) -> FailCount {
    let mut total = recorded_failures(run, id, node);
    if total.count > 0 && run[id].failure_timeout_ms > 0 && is_blocking(run, id, node, entry) {
        run[id].failure_timeout_ms = 0;
    }
    if total.count != 0 && run[id].failure_timeout_ms > 0 {
        run.history.expiring.push(id);
    }
    if counting == CountedFailures::Plain {
        return total;
    }
    let timeout = ms_to_seconds(run[id].failure_timeout_ms);
    if total.count > 0 && total.last > 0 && timeout > 0 && run.cluster.now > total.last.saturating_add(timeout) {
        total.count = 0;
    }
    if counting == CountedFailures::WithLaunched && run.cluster.bundle_of(id).is_none() {
        for launched in run[id].launched.clone() {
            let more = update_fail_count(run, launched, node, CountedFailures::Effective, None);
            total.count = total.count.saturating_add(more.count);
            total.last = total.last.max(more.last);
        }
    }
    total
}

/// Whether a node can have failures of a resource, or of one that it launches. Nearly all resources have none, which saves a closer look.
pub fn may_have_failed(run: &SchedulerState<'_>, failures: &FailureAttributes, id: ResourceId) -> bool {
    !failures.all.is_empty() && (!run[id].launched.is_empty() || may_concern(failures, recorded_name(&run[id])))
}

/// Returns the name that failures of a resource are recorded with.
fn recorded_name(resource: &Resource) -> &str {
    let name = resource.history_name.as_deref().unwrap_or(&resource.id);
    if resource.unique { name } else { base_name(name) }
}

/// Returns the failures that the node attributes record.
fn recorded_failures(run: &mut SchedulerState<'_>, id: ResourceId, node: NodeId) -> FailCount {
    let attributes = failure_attributes(run, node);
    if attributes.all.is_empty() {
        return FailCount::default();
    }
    let resource = &run[id];
    let name = recorded_name(resource);
    let words = run.cluster.options.health_words;
    let mut count = Score::ZERO;
    let mut last = 0;
    for attribute in matching_attributes(&attributes, name, !resource.unique) {
        if attribute.is_count {
            count += Score::parse(&attribute.value, words).unwrap_or_default();
        } else {
            last = last.max(parse_integer(&attribute.value).unwrap_or(0));
        }
    }
    FailCount { count: count.value(), last }
}

/// Whether one of the failures is of an operation with `on-fail=block` (HIST-67).
fn is_blocking(run: &mut SchedulerState<'_>, id: ResourceId, node: NodeId, entry: Option<&HistoryEntry<'_>>) -> bool {
    let ops = Arc::clone(&run[id].ops);
    let is_block = |op: &&Op| {
        // Operations that the resource refers to by `id-ref` don't count.
        matches!(op.element, OpElement::Definition(_)) && op_element(run, op.element).attr("on-fail") == Some("block")
    };
    let blocking: Vec<&Op> = ops.iter().filter(is_block).collect();
    if blocking.is_empty() {
        return false;
    }
    let name = base_name(&run[id].id).to_owned();
    if let Some(entry) = entry {
        let is_of = |op: &Op| {
            let task = run.cluster.tasks.name(op.task);
            let same_task = entry.operation.is_some_and(|operation| operation.eq_ignore_ascii_case(task));
            same_task && entry.interval_ms() == op.interval_ms
        };
        return blocking.into_iter().any(|op| is_of(op) && is_failure_of(run, entry, &name, op));
    }
    let entries = entries(&index(run), &run[node].name, &name);
    blocking.into_iter().any(|op| {
        let interval = op.interval_ms.to_string();
        let task = run.cluster.tasks.name(op.task);
        let is_of = |entry: &HistoryEntry<'_>| entry.is_operation(task) && entry.interval == Some(interval.as_str());
        entries.iter().any(|entry| is_of(entry) && is_failure_of(run, entry, &name, op))
    })
}

/// Whether an entry is about a failure of this operation.
fn is_failure_of(run: &SchedulerState<'_>, entry: &HistoryEntry<'_>, resource: &str, op: &Op) -> bool {
    let is_named = |name: String| entry.id.is_some_and(|id| id.eq_ignore_ascii_case(&name));
    let key = format!("{resource}_{}_{}", run.cluster.tasks.name(op.task), op.interval_ms);
    is_named(format!("{resource}_last_failure_0")) || is_named(key) && entry.rc() != Some(entry.target_rc())
}
