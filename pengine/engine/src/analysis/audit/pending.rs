//! Ends the operations that were under way when a CIB was saved. Otherwise each plan would begin them again.

use crate::analysis::record::{Entry, Outcome, StatusSection};
use crate::analysis::simulate::{Event, ORIGIN};
use crate::cib::{Cib, ElementRef};
use crate::model::Cluster;

/// Whether any operation has no result yet.
pub(super) fn has_pending(cib: &Cib) -> bool {
    cib.section("status").into_iter().flat_map(Entry::all_below).any(|entry| entry.is_pending())
}

/// Lets them succeed, unless their nodes are lost. `cluster` is the model of the CIB. Returns what has happened.
pub(super) fn finish(cib: &mut Cib, cluster: &Cluster, real_now: i64) -> Vec<Event> {
    let (before, mut events) = (cib.clone(), Vec::new());
    let mut section = StatusSection::new(cib, false);
    for state in before.section("status").into_iter().flat_map(|status| status.children_named("node_state")) {
        let is_online = |name: &&str| cluster.node_named(name).is_some_and(|node| cluster[node].online);
        let Some(node) = state.attr("uname").filter(is_online) else { continue };
        for entry in Entry::all_below(state).filter(Entry::is_pending) {
            let element = entry.element();
            let Some((resource, id)) = element.parent().and_then(ElementRef::id).zip(element.id()) else { continue };
            let history = section.node_state(node, None).ok().and_then(|state| section.find_history(state, resource, None));
            let Some(history) = history else { continue };
            section.remove_entry(history, id);
            // The next plan begins a monitor again, and a failure since then may have replaced it.
            if entry.operation() == "monitor" {
                continue;
            }
            let outcome = Outcome {
                resource,
                operation: entry.operation(),
                node,
                migrate_source: element.attr("migrate_source"),
                migrate_target: element.attr("migrate_target"),
                digest: element.attr("op-digest"),
                real_now,
                origin: ORIGIN,
                ..Outcome::default()
            };
            outcome.record_keeping_restart(&mut section, history);
            events.push(Event::Resource {
                name: resource.into(),
                operation: entry.operation().into(),
                interval: 0,
                node: node.into(),
            });
        }
    }
    section.finish();
    events
}
