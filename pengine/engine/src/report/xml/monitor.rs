//! Shows the state of a cluster in the XML format of `crm_mon`.

use rustc_hash::FxHashMap;

use super::writer::{Document, Element};
use super::{API_VERSION, status, write_exit_status};
use crate::cib::{NoQuorumPolicy, TimeZone, parse_interval_ms};
use crate::model::{Cluster, SchedulerState};
use crate::report::document::ExitStatus;
use crate::report::document::status::{ClusterStatus, PrimitiveStatus};
use crate::report::monitor::facts::{Ban, NodeHistory, OperationEntry, ResourceHistory, Summary, bans, last_granted};
use crate::report::monitor::{Form, Section, Selection, View};
use crate::report::resources::{count_instances, listed};

/// The version of Pacemaker whose format this is.
const VERSION: &str = "3.0.2";

/// A message in place of the state.
pub(in crate::report) fn notice(text: &str) -> String {
    let mut document = Document::default();
    document.nest(Element::new("pacemaker-result").with("api-version", API_VERSION), |document| {
        write_exit_status(document, &ExitStatus::of(102), &[text.to_owned()]);
    });
    document.finish()
}

/// Writes the sections of a view.
pub(in crate::report) fn monitor(
    run: &SchedulerState<'_>,
    view: &View,
    selection: &Selection,
    status: &ClusterStatus,
    histories: &[NodeHistory],
    now: i64,
) -> String {
    let mut document = Document::default();
    let is_old = view.form == Form::OldXml;
    let root = match &view.form {
        Form::Xml(request) => Element::new("pacemaker-result").with("api-version", API_VERSION).with("request", request),
        _ => Element::new("crm_mon").with("version", VERSION),
    };
    document.nest(root, |document| {
        sections(document, run, view, selection, status, histories, now);
        if !is_old {
            document.empty(Element::new("status").with("code", 0).with("message", "OK"));
        }
    });
    document.finish()
}

fn sections(
    document: &mut Document,
    run: &SchedulerState<'_>,
    view: &View,
    selection: &Selection,
    status: &ClusterStatus,
    histories: &[NodeHistory],
    now: i64,
) {
    let (cluster, has) = (&run.cluster, |section| view.sections.contains(&section));
    if Section::SUMMARY.iter().any(|&section| has(section)) {
        document.nest(Element::new("summary"), |document| summary(document, run, view, now));
    }
    if has(Section::Nodes) {
        nodes(document, status, selection, view.by_node);
    }
    if has(Section::Resources) && (!view.by_node || view.inactive) {
        let shown =
            listed(cluster).zip(status.with_connections()).filter(|&(top, _)| !view.by_node || !cluster.is_fully_active(top));
        let selected = selection.resources(run);
        let mut shown = shown
            .filter(|(top, _)| selected.as_ref().is_none_or(|all| all.contains(top)))
            .map(|(_, resource)| resource)
            .peekable();
        if shown.peek().is_some() {
            document.nest(Element::new("resources"), |document| shown.for_each(|resource| status::resource(document, resource)));
        }
    }
    if let Some(nodes) = status.node_attributes.as_ref().filter(|nodes| has(Section::Attributes) && !nodes.is_empty()) {
        document.nest(Element::new("node_attributes"), |document| {
            nodes.iter().for_each(|node| status::attributes(document, node));
        });
    }
    if has(Section::Operations) || has(Section::Failcounts) {
        document.nest(Element::new("node_history"), |document| {
            histories.iter().for_each(|node| history(document, node, has(Section::Operations), &run.cib.zone_or_utc()));
        });
    }
    if let Some(failed) = status.failed_actions.as_ref().filter(|failed| has(Section::Failures) && !failed.is_empty()) {
        document.nest(Element::new("failures"), |document| {
            failed.iter().for_each(|failed| document.empty(status::failure(failed, &run.cib.zone_or_utc())));
        });
    }
    if has(Section::Tickets) && !cluster.tickets.is_empty() {
        document.nest(Element::new("tickets"), |document| tickets(document, run));
    }
    let mut bans = bans(cluster, &view.ban_prefix).filter(|_| has(Section::Bans)).peekable();
    if bans.peek().is_some() {
        document.nest(Element::new("bans"), |document| bans.for_each(|at| document.empty(ban(&at))));
    }
}

fn summary(document: &mut Document, run: &SchedulerState<'_>, view: &View, now: i64) {
    let (summary, cluster, has) = (Summary::of(run, now), &run.cluster, |section| view.sections.contains(&section));
    if has(Section::Stack) {
        document.empty(Element::new("stack").with("type", summary.stack));
    }
    if has(Section::Dc) {
        let dc = Element::new("current_dc").with("present", summary.dc.is_some());
        document.empty(match summary.dc {
            Some((name, id, version)) => {
                let dc = dc.with("version", version).with("name", name).with("id", id);
                dc.with("with_quorum", summary.has_quorum).with("mixed_version", false)
            }
            None => dc,
        });
    }
    if has(Section::Times) {
        document.empty(Element::new("last_update").with("time", &summary.now));
        let [time, user, client, origin] = summary.changed;
        let change = Element::new("last_change").with("time", time);
        document.empty(change.with("user", user).with("client", client).with("origin", origin));
    }
    if has(Section::Counts) {
        document.empty(Element::new("nodes_configured").with("number", cluster.node_order.len()));
        let counts = count_instances(cluster);
        let resources = Element::new("resources_configured").with("number", counts.all);
        document.empty(resources.with("disabled", counts.disabled).with("blocked", counts.blocked));
    }
    if has(Section::Options) {
        options(document, cluster);
    }
}

fn options(document: &mut Document, cluster: &Cluster) {
    let options = &cluster.options;
    let policy = match options.no_quorum_policy {
        NoQuorumPolicy::Freeze => "freeze",
        NoQuorumPolicy::Stop => "stop",
        NoQuorumPolicy::Ignore => "ignore",
        NoQuorumPolicy::Demote => "demote",
        NoQuorumPolicy::Fence => "suicide",
    };
    let timeout_ms = parse_interval_ms(options.text("fencing-timeout")).unwrap_or(60_000);
    let element = Element::new("cluster_options")
        // Agents read one name or the other (STON-44).
        .with("fencing-enabled", options.fencing_enabled)
        .with("stonith-enabled", options.fencing_enabled)
        .with("symmetric-cluster", options.symmetric_cluster)
        .with("no-quorum-policy", policy)
        .with("maintenance-mode", options.maintenance_mode)
        .with("stop-all-resources", options.stop_all_resources)
        .with("fencing-timeout-ms", timeout_ms)
        .with("stonith-timeout-ms", timeout_ms)
        .with("priority-fencing-delay-ms", options.priority_fencing_delay_ms);
    document.empty(element);
}

fn nodes(document: &mut Document, status: &ClusterStatus, selection: &Selection, by_node: bool) {
    let mut running: FxHashMap<&str, Vec<&PrimitiveStatus>> = FxHashMap::default();
    if by_node {
        for primitive in status.primitives() {
            primitive.nodes.iter().for_each(|node| running.entry(&node.name).or_default().push(primitive));
        }
    }
    document.nest(Element::new("nodes"), |document| {
        for node in status.nodes.iter().filter(|node| selection.has_node(&node.name)) {
            document.nest(status::node(node), |document| {
                let there = running.get(node.name.as_str()).into_iter().flatten();
                there.for_each(|primitive| status::primitive(document, primitive));
            });
        }
    });
}

fn history(document: &mut Document, node: &NodeHistory, with_operations: bool, zone: &TimeZone) {
    let is_shown = |history: &&ResourceHistory| {
        if with_operations { !history.operations.is_empty() } else { history.failures.count > 0 }
    };
    let mut shown = node.resources.iter().filter(is_shown).peekable();
    if shown.peek().is_none() {
        return;
    }
    document.nest(Element::new("node").with("name", &node.node), |document| {
        for history in shown {
            let failures = history.failures;
            let element = Element::new("resource_history")
                .with("id", &history.resource)
                .with("orphan", false)
                .with("removed", false)
                .with("migration-threshold", history.migration_threshold.value())
                .with_some("fail-count", (failures.count > 0).then_some(failures.count))
                .with_some("last-failure", (failures.count > 0 && failures.last > 0).then(|| zone.date_text(failures.last)));
            document.nest(element, |document| {
                history.operations.iter().filter(|_| with_operations).for_each(|at| document.empty(operation(at, zone)));
            });
        }
    });
}

fn operation(operation: &OperationEntry, zone: &TimeZone) -> Element<'static> {
    let ms = |time: Option<i64>| time.map(|time| format!("{time}ms"));
    Element::new("operation_history")
        .with("call", operation.call)
        .with("task", &operation.task)
        .with("rc", operation.exit_status)
        .with("rc_text", operation.exit_text())
        .with_some("interval", (operation.interval_ms > 0).then(|| format!("{}ms", operation.interval_ms)))
        .with_some("last-rc-change", operation.changed.map(|time| zone.date_text(time)))
        .with_some("exec-time", ms(operation.execution_ms))
        .with_some("queue-time", ms(operation.queue_ms))
}

fn tickets(document: &mut Document, run: &SchedulerState<'_>) {
    for ticket in &run.cluster.tickets {
        let status = if ticket.granted { "granted" } else { "revoked" };
        let element = Element::new("ticket").with("id", &ticket.id).with("status", status).with("standby", ticket.standby);
        let element = element.with_some("last-granted", last_granted(run, &ticket.id));
        document.empty(element.with("granted", ticket.granted));
    }
}

fn ban(ban: &Ban<'_>) -> Element<'static> {
    Element::new("ban")
        .with("id", ban.id)
        .with("resource", ban.resource)
        .with("node", ban.node)
        .with("weight", ban.score.value())
        .with("promoted-only", ban.promoted_only)
        .with("master_only", ban.promoted_only)
}
