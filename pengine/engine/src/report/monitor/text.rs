//! Shows the sections as nested lists.

use std::fmt::Write;

use super::facts::{NodeHistory, OperationEntry, ResourceHistory, Summary, bans, histories, last_granted};
use super::{Section, Selection, View};
use crate::cib::{ElementRef, NoQuorumPolicy, Score, TimeZone, parse_integer, whole_minutes_text};
use crate::model::{Cluster, PrintedKey, SchedulerState};
use crate::report::exit_text::execution_text;
use crate::report::failures::shown_failures;
use crate::report::page::{Chunk, Page};
use crate::report::resources::{InstanceCounts, ResourceList, count_instances};
use crate::report::{attributes, exit_text, nodes, resources};

pub(super) fn write(run: &mut SchedulerState<'_>, view: &View, selection: &Selection, now: i64) -> String {
    let mut sections = vec![section(|page| summary(page, run, view, now))];
    if view.has(Section::MaintMode) && run.cluster.options.maintenance_mode {
        sections.push(section(|page| {
            page.line("              *** Resource management is DISABLED ***");
            page.line("  The cluster will not attempt to start, stop or recover services");
        }));
    }
    if view.has(Section::Nodes) {
        sections.push(section(|page| match view.by_node {
            true => ResourceList::selected(run, selection).nodes_with_resources(page),
            false => nodes::selected_nodes(page, &run.cluster, selection),
        }));
    }
    if view.has(Section::Resources) && (!view.by_node || view.inactive) {
        sections.push(section(|page| resources::monitored_resources(page, run, selection, view.by_node, view.inactive)));
    }
    if view.has(Section::Attributes) {
        // This section already starts with an empty line.
        let attributes = section(|page| attributes::node_attributes(page, run));
        sections.push(attributes.trim_start_matches('\n').to_owned());
    }
    if view.has(Section::Operations) || view.has(Section::Failcounts) {
        let mut histories = histories(run);
        histories.retain(|history| selection.has_node(&history.node));
        sections.push(section(|page| operations(page, &histories, view, &run.cib.zone_or_utc())));
    }
    if view.has(Section::Failures) {
        sections.push(section(|page| failures(page, run)));
    }
    if view.has(Section::Tickets) {
        sections.push(section(|page| tickets(page, run)));
    }
    if view.has(Section::Bans) {
        sections.push(section(|page| negative_locations(page, &run.cluster, &view.ban_prefix)));
    }
    sections.retain(|section| !section.is_empty());
    sections.join("\n")
}

fn section(write: impl FnOnce(&mut Page)) -> String {
    let mut page = Page::new(false);
    write(&mut page);
    let texts = page.finish().into_iter().filter_map(|chunk| match chunk {
        Chunk::Out(text) => Some(text),
        Chunk::Err(_) => None,
    });
    texts.collect()
}

fn summary(page: &mut Page, run: &SchedulerState<'_>, view: &View, now: i64) {
    if !Section::SUMMARY.iter().any(|&section| view.has(section)) {
        return;
    }
    let (summary, cluster) = (Summary::of(run, now), &run.cluster);
    page.begin("Cluster Summary");
    if view.has(Section::Stack) {
        page.item(format_args!("Stack: {}", summary.stack));
    }
    if view.has(Section::Dc) {
        let quorum = if summary.has_quorum { "with" } else { "WITHOUT" };
        page.item(match summary.dc {
            Some((name, _, version)) => {
                let version = if version.is_empty() { "unknown" } else { version };
                format!("Current DC: {name} (version {version}) - partition {quorum} quorum")
            }
            None => "Current DC: NONE".to_owned(),
        });
    }
    if view.has(Section::Times) {
        page.item(format_args!("Last updated: {}", summary.now));
        let [time, user, client, origin] = summary.changed;
        let by = [(" by ", user), (" via ", client), (" on ", origin)];
        let by: String = by.iter().filter(|(_, name)| !name.is_empty()).map(|(word, name)| format!("{word}{name}")).collect();
        page.item(format_args!("Last change:  {time}{by}"));
    }
    if view.has(Section::Counts) {
        let nodes = cluster.node_order.len();
        page.item(format_args!("{nodes} node{} configured", plural(nodes)));
        let InstanceCounts { all, disabled, blocked } = count_instances(cluster);
        let restricted = match (disabled, blocked) {
            (0, 0) => String::new(),
            (disabled, 0) => format!(" ({disabled} DISABLED)"),
            (0, blocked) => format!(" ({blocked} BLOCKED from further action due to failure)"),
            (disabled, blocked) => format!(" ({disabled} DISABLED, {blocked} BLOCKED from further action due to failure)"),
        };
        page.item(format_args!("{all} resource instance{} configured{restricted}", plural(all)));
    }
    if view.has(Section::Options) {
        options(page, cluster);
    }
    page.end();
}

fn plural(count: usize) -> &'static str {
    if count == 1 { "" } else { "s" }
}

fn options(page: &mut Page, cluster: &Cluster) {
    let options = &cluster.options;
    page.item(format_args!("STONITH of failed nodes {}", if options.fencing_enabled { "enabled" } else { "disabled" }));
    page.item(format_args!("Cluster is {}symmetric", if options.symmetric_cluster { "" } else { "a" }));
    let policy = match options.no_quorum_policy {
        NoQuorumPolicy::Freeze => "Freeze resources",
        NoQuorumPolicy::Stop => "Stop ALL resources",
        NoQuorumPolicy::Ignore => "Ignore",
        NoQuorumPolicy::Demote => "Demote promotable resources and stop all other resources",
        NoQuorumPolicy::Fence => "Suicide",
    };
    page.item(format_args!("No quorum policy: {policy}"));
}

/// Writes the operations with the fail counts, or only the fail counts.
fn operations(page: &mut Page, histories: &[NodeHistory], view: &View, zone: &TimeZone) {
    let with_operations = view.has(Section::Operations);
    page.begin(if with_operations { "Operations" } else { "Migration Summary" });
    let is_shown = |history: &&ResourceHistory| {
        if with_operations { !history.operations.is_empty() } else { history.failures.count > 0 }
    };
    for NodeHistory { node, resources } in histories {
        let mut shown = resources.iter().filter(is_shown).peekable();
        if shown.peek().is_none() {
            continue;
        }
        page.begin(format_args!("Node: {node}"));
        for history in shown {
            let mut line = format!("{}: migration-threshold={}", history.resource, history.migration_threshold.value());
            if history.failures.count > 0 {
                let count = Score::new(history.failures.count.into());
                // Writing into a string can't fail.
                let _ = write!(line, " fail-count={}", count.value());
                if history.failures.last > 0 {
                    let _ = write!(line, " last-failure='{}'", zone.date_text(history.failures.last));
                }
            }
            if with_operations {
                page.begin(line);
                history.operations.iter().for_each(|operation| page.item(operation_line(operation, view.timing, zone)));
                page.end();
            } else {
                page.item(line);
            }
        }
        page.end();
    }
    page.end();
}

fn operation_line(operation: &OperationEntry, timing: bool, zone: &TimeZone) -> String {
    let mut line = format!("({}) {}", operation.call, operation.task);
    let mut details = Vec::new();
    if operation.interval_ms > 0 {
        details.push(format!("interval=\"{}ms\"", operation.interval_ms));
    }
    if timing {
        details.extend(operation.changed.map(|time| format!("last-rc-change=\"{}\"", zone.date_text(time))));
        details.extend(operation.execution_ms.map(|time| format!("exec-time=\"{time}ms\"")));
        details.extend(operation.queue_ms.map(|time| format!("queue-time=\"{time}ms\"")));
        details.push(format!("rc={} ({})", operation.exit_status, operation.exit_text()));
    }
    if !details.is_empty() {
        line += &format!(": {}", details.join(" "));
    }
    line
}

fn failures(page: &mut Page, run: &SchedulerState<'_>) {
    let mut failures = shown_failures(run).peekable();
    if failures.peek().is_none() {
        return;
    }
    page.begin("Failed Resource Actions");
    for (entry, key, node) in failures {
        page.item(failure_line(entry, key, &run[node].name, &run.cib.zone_or_utc()));
    }
    page.end();
}

fn failure_line(entry: ElementRef<'_>, key: &str, node: &str, zone: &TimeZone) -> String {
    let number = |name| entry.attr(name).and_then(parse_integer);
    let action = PrintedKey::parse(key).map_or_else(
        || key.to_owned(),
        |key| {
            let every = if key.interval > 0 { format!("{}-interval ", time_text(key.interval.into())) } else { String::new() };
            format!("{} {every}{}", key.resource, key.task)
        },
    );
    let reason = entry.attr("exit-reason").filter(|reason| !reason.is_empty());
    let outcome = match (number("op-status").unwrap_or(0), reason) {
        (..=0, None) => format!("returned '{}'", exit_text(number("rc-code").unwrap_or(0))),
        (..=0, Some(reason)) => format!("returned '{}' ({reason})", exit_text(number("rc-code").unwrap_or(0))),
        (status, None) => format!("could not be executed ({})", execution_text(status)),
        (status, Some(reason)) => format!("could not be executed ({}: {reason})", execution_text(status)),
    };
    let mut line = format!("{action} on {node} {outcome}");
    if let Some(time) = number("last-rc-change") {
        line += &format!(" at {}", zone.date_text(time));
    }
    if let Some(time) = number("exec-time").and_then(|time| u64::try_from(time).ok()).filter(|&time| time > 0) {
        line += &format!(" after {}", time_text(time));
    }
    line
}

/// Formats a duration as `1m30s`, `1.230s` or `5ms`.
fn time_text(ms: u64) -> String {
    let (seconds, rest) = (ms / 1000, ms % 1000);
    if seconds == 0 {
        return format!("{rest}ms");
    }
    let mut text = whole_minutes_text(ms);
    match (seconds % 60, rest) {
        (0, 0) => {}
        (seconds, 0) => text += &format!("{seconds}s"),
        (seconds, rest) => text += &format!("{seconds}.{rest:03}s"),
    }
    text
}

fn tickets(page: &mut Page, run: &SchedulerState<'_>) {
    let cluster = &run.cluster;
    if cluster.tickets.is_empty() {
        return;
    }
    page.begin("Tickets");
    for ticket in &cluster.tickets {
        let state = if ticket.granted { "granted" } else { "revoked" };
        let standby = if ticket.standby { " [standby]" } else { "" };
        let granted = last_granted(run, &ticket.id).map_or_else(String::new, |time| format!(" last-granted=\"{time}\""));
        page.item(format_args!("{}\t{state}{standby}{granted}", ticket.id));
    }
    page.end();
}

fn negative_locations(page: &mut Page, cluster: &Cluster, prefix: &str) {
    let mut bans = bans(cluster, prefix).peekable();
    if bans.peek().is_none() {
        return;
    }
    page.begin("Negative Location Constraints");
    for ban in bans {
        let role = if ban.promoted_only { "in Promoted role " } else { "" };
        page.item(format_args!("{}\tprevents {} from running {role}on {}", ban.id, ban.resource, ban.node));
    }
    page.end();
}

#[cfg(test)]
mod tests {
    #[test]
    fn times_are_told_in_the_units_that_people_use() {
        for (ms, text) in [(5, "5ms"), (10_000, "10s"), (60_000, "1m"), (90_000, "1m30s"), (1_230, "1.230s"), (86_400_000, "1d")]
        {
            assert_eq!(super::time_text(ms), text);
        }
    }
}
