//! Shows fail counts and failed actions (HIST section 14).

use std::fmt::Write;

use crate::cib::{ElementRef, TimeZone, parse_integer};
use crate::model::{NodeId, PrintedKey, ResourceId, SchedulerState};
use crate::read::history::failure_attributes::failure_attributes;
use crate::read::history::{CountedFailures, FailCount, update_fail_count};

use super::{Page, execution_text, exit_text};
use crate::analysis::record::Entry;

/// The fail counts of a node.
pub(super) struct NodeFailures {
    pub(super) node: NodeId,
    /// For each resource, its name in the history and its failures.
    pub(super) failures: Vec<(String, ResourceId, FailCount)>,
}

/// The fail counts of the online nodes, in the order of their states (HIST-80).
pub(super) fn node_failures(run: &mut SchedulerState<'_>) -> Vec<NodeFailures> {
    let cib = run.cib;
    let states = cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
    let mut found = Vec::new();
    for state in states {
        let node = state.id().and_then(|id| run.cluster.node_by_id_or_name(id, None));
        if let Some(node) = node.filter(|&node| run[node].online) {
            found.push(NodeFailures { node, failures: counted_failures(run, node, state) });
        }
    }
    found
}

fn counted_failures(run: &mut SchedulerState<'_>, node: NodeId, state: ElementRef<'_>) -> Vec<(String, ResourceId, FailCount)> {
    if failure_attributes(run, node).all.is_empty() {
        return Vec::new();
    }
    let histories = state.child("lrm").and_then(|lrm| lrm.child("lrm_resources"));
    let names = histories.into_iter().flat_map(|all| all.children_named("lrm_resource")).filter_map(ElementRef::id);
    let counted = names.filter_map(|name| {
        let resource = run.cluster.find(name)?;
        let failures = update_fail_count(run, resource, node, CountedFailures::Plain);
        (failures.count > 0).then(|| (name.to_owned(), resource, failures))
    });
    counted.collect()
}

/// Writes an empty line, a heading and the fail counts, if any node is online.
pub fn fail_counts(page: &mut Page, run: &mut SchedulerState<'_>) {
    let nodes = node_failures(run);
    if nodes.is_empty() {
        return;
    }
    page.blank();
    page.begin("Migration Summary");
    for NodeFailures { node, failures } in nodes.iter().filter(|node| !node.failures.is_empty()) {
        page.begin(format_args!("Node: {}", run[*node].name));
        for (name, resource, failures) in failures {
            let threshold = run[*resource].migration_threshold.value();
            let mut text = format!("{name}: migration-threshold={threshold} fail-count={}", failures.count);
            if failures.last > 0 {
                let _ = write!(text, " last-failure='{}'", run.cib.zone_or_utc().date_text(failures.last));
            }
            page.item(text);
        }
        page.end();
    }
    page.end();
}

/// The failed actions that the status shows, each with its history entry, operation key and node (HIST-77).
pub(super) fn shown_failures<'r>(run: &'r SchedulerState<'_>) -> impl Iterator<Item = (ElementRef<'r>, &'r str, NodeId)> {
    run.history.failed.iter().filter_map(|failed| {
        let entry = run.cib.element(failed.entry);
        let key = entry.attr("operation_key").filter(|key| !key.is_empty()).or_else(|| entry.id()).unwrap_or_default();
        let shown = !Entry::read(entry).is_masked_probe() && PrintedKey::parse(key).is_some();
        shown.then_some((entry, key, failed.node))
    })
}

/// Writes an empty line and the failed actions, if there are any.
pub fn failed_actions(page: &mut Page, run: &SchedulerState<'_>) {
    let mut failures = shown_failures(run).peekable();
    if failures.peek().is_none() {
        return;
    }
    page.blank();
    page.begin("Failed Resource Actions");
    for (entry, key, node) in failures {
        page.item(failed_action_text(entry, key, &run[node].name, &run.cib.zone_or_utc()));
    }
    page.end();
}

fn failed_action_text(entry: ElementRef<'_>, key: &str, node: &str, zone: &TimeZone) -> String {
    let number = |name| entry.attr(name).and_then(parse_integer).unwrap_or(0);
    let (status, call) = (number("rc-code"), entry.attr("call-id").unwrap_or("unknown"));
    let execution = execution_text(number("op-status").max(0));
    let mut text = format!("{key} on {node} '{}' ({status}): call={call}, status='{execution}'", exit_text(status));
    let present = |name| entry.attr(name).filter(|value| !value.is_empty());
    if let Some(reason) = present("exit-reason") {
        let _ = write!(text, ", exitreason='{reason}'");
    }
    if let Some(seconds) = present("last-rc-change").and_then(parse_integer) {
        let _ = write!(text, ", last-rc-change='{}'", zone.date_text(seconds));
    }
    for (name, label) in [("queue-time", "queued"), ("exec-time", "exec")] {
        if let Some(time) = present(name) {
            let _ = write!(text, ", {label}={time}ms");
        }
    }
    text
}
