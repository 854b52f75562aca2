//! Finds out which histories need not be read again for changed copies of a CIB.

use crate::cib::{Cib, ElementRef, parse_integer};
use crate::model::{KnownHistories, KnownHistory, NodeId, SchedulerState};
use crate::plan::configuration_changes::is_as_configured;
use crate::read::history::index::lists;
use crate::read::history::known::{Owner, as_quiet, is_quiet, known_history, plain_owner};
use crate::read::history::plain_history::PlainHistory;

/// Looks at all histories after they were read.
pub fn examine_all(run: &mut SchedulerState<'_>) -> KnownHistories {
    let mut known = KnownHistories::default();
    let can_know = !has_rules(run.cib);
    for node in run.cluster.node_order.clone() {
        let Some(list) = lists(run).list(&run[node].name) else { continue };
        for history in list.children_named("lrm_resource") {
            let results = history.children().filter_map(|entry| parse_integer(entry.attr("last-rc-change")?));
            known.latest_result = known.latest_result.max(results.max());
            if can_know && let Some(found) = examine(run, node, history) {
                known.insert(history.element_id(), found);
            }
        }
    }
    known
}

/// Whether the configuration of a resource may depend on the time or the state of nodes.
pub fn has_rules(cib: &Cib) -> bool {
    let sections = cib.root().children_named("configuration").flat_map(ElementRef::children);
    let mut sections = sections.filter(|section| section.name() != "constraints");
    sections.any(|section| section.descendants().any(|element| element.name() == "rule"))
}

fn examine<'c>(run: &mut SchedulerState<'c>, node: NodeId, history: ElementRef<'c>) -> Option<KnownHistory> {
    if let Some(known) = known_history(run, node, history) {
        return Some(known);
    }
    let owner @ Owner { resource, is_instance } = plain_owner(run, node, history)?;
    if is_quiet(history) {
        return as_quiet(run, owner);
    }
    let monitor_ms = if let Some(PlainHistory::Run { monitor_ms }) = PlainHistory::of(history) { Some(monitor_ms) } else { None };
    is_as_configured(run, node, resource, history).then_some(KnownHistory::AsConfigured { resource, is_instance, monitor_ms })
}
