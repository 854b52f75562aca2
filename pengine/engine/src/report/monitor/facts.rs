//! Collects the data that `crm_mon` shows in addition to nodes and resources.

use crate::analysis::careful::is_of_pengined;
use crate::cib::{ElementRef, Score, TimeZone, parse_integer};
use crate::model::{Cluster, ResourceId, Role, SchedulerState, parse_key_interval};
use crate::read::history::{CountedFailures, FailCount, update_fail_count};
use crate::report::exit_text;

/// The cluster as a whole.
pub(in crate::report) struct Summary<'r> {
    pub stack: &'r str,
    /// Name, id and version of the coordinator.
    pub dc: Option<(&'r str, &'r str, &'r str)>,
    pub has_quorum: bool,
    pub now: String,
    /// The time of the last change of the configuration, and the user, program and node that made it.
    pub changed: [String; 4],
}

impl<'r> Summary<'r> {
    pub(in crate::report) fn of(run: &'r SchedulerState<'_>, now: i64) -> Self {
        let cluster = &run.cluster;
        let root = |name| run.cib.root().attr(name).unwrap_or_default();
        let stack = Some(cluster.options.text("cluster-infrastructure")).filter(|stack| !stack.is_empty());
        let (zone, written) = (run.cib.zone_or_utc(), root("cib-last-written"));
        // Pacemaker records this time in the local zone, and pengined in UTC.
        let in_utc = TimeZone::default().read_date_text(written).filter(|_| is_of_pengined(run.cib));
        let written = in_utc.map_or_else(|| written.to_owned(), |time| zone.date_text(time));
        Self {
            stack: stack.unwrap_or("unknown"),
            dc: cluster.dc.map(|dc| (&*cluster[dc].name, &*cluster[dc].id, cluster.options.text("dc-version"))),
            has_quorum: cluster.has_quorum,
            now: zone.date_text(now),
            changed: [written.as_str(), root("update-user"), root("update-client"), root("update-origin")].map(str::to_owned),
        }
    }
}

/// The operations on a node.
pub(in crate::report) struct NodeHistory {
    pub node: String,
    pub resources: Vec<ResourceHistory>,
}

/// The operations of a resource on a node.
pub(in crate::report) struct ResourceHistory {
    pub resource: String,
    pub migration_threshold: Score,
    pub failures: FailCount,
    /// Sorted by call number.
    pub operations: Vec<OperationEntry>,
}

/// The result of an operation.
pub(in crate::report) struct OperationEntry {
    pub call: i64,
    pub task: String,
    pub interval_ms: u32,
    pub changed: Option<i64>,
    pub execution_ms: Option<i64>,
    pub queue_ms: Option<i64>,
    pub exit_status: i64,
}

impl OperationEntry {
    fn of(entry: ElementRef<'_>) -> Option<Self> {
        let number = |name| entry.attr(name).and_then(parse_integer);
        let operation = Self {
            call: number("call-id").unwrap_or(-1),
            task: entry.attr("operation")?.to_owned(),
            interval_ms: entry.attr("interval").map_or(0, parse_key_interval),
            changed: number("last-rc-change").filter(|&time| time > 0),
            execution_ms: number("exec-time"),
            queue_ms: number("queue-time"),
            exit_status: number("rc-code").unwrap_or(0),
        };
        // Successful probes that found nothing are left out.
        let is_empty_probe = operation.task == "monitor" && operation.interval_ms == 0 && operation.exit_status == 7;
        (!is_empty_probe).then_some(operation)
    }

    pub(in crate::report) fn exit_text(&self) -> &'static str {
        exit_text(self.exit_status)
    }
}

/// The operations on the online nodes, in the order of their states.
pub(in crate::report) fn histories(run: &mut SchedulerState<'_>) -> Vec<NodeHistory> {
    let cib = run.cib;
    let states = cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
    let mut histories = Vec::new();
    for state in states {
        let node = state.id().and_then(|id| run.cluster.node_by_id_or_name(id, None));
        let Some(node) = node.filter(|&node| run[node].online) else { continue };
        let entries = state.child("lrm").and_then(|lrm| lrm.child("lrm_resources")).into_iter();
        let mut resources = Vec::new();
        for history in entries.flat_map(|all| all.children_named("lrm_resource")) {
            let Some(resource) = history.id().and_then(|name| run.cluster.find(name)) else { continue };
            let failures = update_fail_count(run, resource, node, CountedFailures::Plain);
            let mut operations: Vec<_> = history.children_named("lrm_rsc_op").filter_map(OperationEntry::of).collect();
            operations.sort_by_key(|operation| operation.call);
            if !operations.is_empty() || failures.count > 0 {
                resources.push(ResourceHistory {
                    resource: run[resource].printed_name().to_owned(),
                    migration_threshold: run[resource].migration_threshold,
                    failures,
                    operations,
                });
            }
        }
        if !resources.is_empty() {
            histories.push(NodeHistory { node: run[node].name.clone(), resources });
        }
    }
    histories
}

/// The time when a ticket was last granted.
pub(in crate::report) fn last_granted(run: &SchedulerState<'_>, ticket: &str) -> Option<String> {
    let states = run.cib.section("status")?.child("tickets")?;
    let state = states.children().find(|state| state.id() == Some(ticket))?;
    state.attr("last-granted").and_then(parse_integer).filter(|&time| time > 0).map(|time| run.cib.zone_or_utc().date_text(time))
}

/// A constraint that bans a resource from a node, or makes it avoid the node.
pub(in crate::report) struct Ban<'r> {
    pub id: &'r str,
    pub resource: &'r str,
    pub node: &'r str,
    pub score: Score,
    pub promoted_only: bool,
}

/// The negative location constraints whose ids start with `prefix`, last one first. The caller has to read the constraints before.
pub(in crate::report) fn bans<'r>(cluster: &'r Cluster, prefix: &str) -> impl Iterator<Item = Ban<'r>> {
    let locations = cluster.locations.ids().rev().map(|id| &cluster[id]).filter(move |location| location.id.starts_with(prefix));
    locations.flat_map(|location| {
        let nodes = location.nodes.iter().filter(|(_, score)| score.value() < 0);
        nodes.map(|&(node, score)| Ban {
            id: &location.id,
            resource: resource_name(cluster, location.resource),
            node: &cluster[node].name,
            score,
            promoted_only: location.role == Some(Role::Promoted),
        })
    })
}

fn resource_name(cluster: &Cluster, resource: ResourceId) -> &str {
    &cluster[resource].id
}
