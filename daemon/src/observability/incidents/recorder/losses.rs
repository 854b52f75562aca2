//! Tells real losses of nodes from those that only one coordinator's view has.

use std::collections::BTreeSet;

use pengine::Cib;
use pengine::history::{ActionLog, Ending, LogEntry, LogEvent, Passage};

use super::review::has_passage;

/// How long the probes of a node may come after its join. They wait for the other nodes when a whole cluster starts.
const PROBING_S: i64 = 30;
/// By how many seconds the times may differ at which the sides of a split lose each other.
const SPLIT_S: u64 = 10;

/// The log without the losses of nodes whose services have kept running.
pub(super) fn without_apparent_losses(log: &ActionLog, cib: &Cib) -> ActionLog {
    let states = cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
    let remote_nodes = states.filter(|state| state.attr("remote_node") == Some("true"));
    let connections: BTreeSet<&str> = remote_nodes.filter_map(|state| state.attr("uname")).collect();
    let (all, mut entries) = (log.entries(), Vec::new());
    for (at, entry) in all.iter().enumerate() {
        if !is_restart_of_daemon(entry, &all[at + 1..], &connections) && !is_seen_from_fenced_side(entry, all) {
            entries.push(entry.clone());
        }
    }
    ActionLog::of([entries])
}

/// Whether a node was lost only until its next daemon continued the work. The cluster probes every other node that returns. It probes
/// the connections to remote nodes in any case, because these end with the daemon.
fn is_restart_of_daemon(entry: &LogEntry, later: &[LogEntry], connections: &BTreeSet<&str>) -> bool {
    if !has_passage(entry, Passage::Lost) {
        return false;
    }
    let mut of_node = later.iter().filter(|later| later.node == entry.node);
    let Some(next) = of_node.find(|later| later.operation().is_none()) else { return false };
    let is_probe = |later: &LogEntry| {
        let call = later.operation().filter(|call| !connections.contains(call.resource.as_str()));
        call.is_some_and(|call| call.operation == "monitor" && call.interval_ms.is_none())
    };
    let mut soon_after = of_node.take_while(|later| later.time - next.time <= PROBING_S && !has_passage(later, Passage::Lost));
    has_passage(next, Passage::Joined) && !soon_after.any(is_probe)
}

/// Whether a coordinator has lost a node in a split, and was then fenced in place of that node. The log of the side that has won
/// tells what has really become of it.
fn is_seen_from_fenced_side(entry: &LogEntry, all: &[LogEntry]) -> bool {
    let LogEvent::Membership { change: Passage::Lost, coordinator } = &entry.event else { return false };
    let is_other_side = |other: &LogEntry| {
        other.node == *coordinator && has_passage(other, Passage::Lost) && other.time.abs_diff(entry.time) <= SPLIT_S
    };
    let Some(split) = all.iter().position(is_other_side) else { return false };
    let apart = all[split..].iter().take_while(|later| later.node != *coordinator || !has_passage(later, Passage::Joined));
    let fenced: Vec<&String> = apart.filter(|later| is_fenced(later)).map(|later| &later.node).collect();
    fenced.contains(&coordinator) && !fenced.contains(&&entry.node)
}

fn is_fenced(entry: &LogEntry) -> bool {
    matches!(&entry.event, LogEvent::Fencing(fencing) if fencing.result == Ending::Done && fencing.action != "on")
}
