//! Finds out which histories need not be read again for changed copies of a CIB.

use crate::cib::{Cib, ElementRef, parse_integer};
use crate::model::{KnownHistories, KnownHistory, NodeId, ResourceId, SchedulerState};
use crate::plan::configuration_changes::{is_as_configured, is_configured_with_agent_of};
use crate::read::history::index::lists;
use crate::read::history::plain_history::PlainHistory;
use crate::read::history::quiet_probe::is_quiet_probe;
use crate::read::resources::properties::requested_role;

/// Looks at all histories after they were read.
pub fn examine_all(run: &mut SchedulerState<'_>) -> KnownHistories {
    let mut known = KnownHistories::default();
    let can_know = !has_rules(run.cib) && !run.cluster.options.shutdown_lock;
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
    let (resource, is_instance) = owner(run, node, history.id()?)?;
    let is_plain = run[resource].is_primitive()
        && !run[resource].removed
        && !run[resource].is_connection
        && run[resource].failure_timeout_ms == 0
        && run.cluster.bundle_of(resource).is_none();
    if !is_plain || !is_configured_with_agent_of(run, resource, history) {
        return None;
    }
    let plain = PlainHistory::of(history);
    if is_quiet_probe(history) || plain == Some(PlainHistory::Stop) {
        let next_role = requested_role(run, resource).unwrap_or_default();
        return (!is_instance).then_some(KnownHistory::Quiet { resource, next_role });
    }
    let monitor_ms = if let Some(PlainHistory::Run { monitor_ms }) = plain { Some(monitor_ms) } else { None };
    is_as_configured(run, node, resource, history).then_some(KnownHistory::AsConfigured { resource, is_instance, monitor_ms })
}

/// Returns the resource that a history belongs to, and whether it is an instance of an anonymous clone. Such an instance must be active,
/// because otherwise nobody knows which one it is.
fn owner(run: &SchedulerState<'_>, node: NodeId, name: &str) -> Option<(ResourceId, bool)> {
    let candidates = run.cluster.by_name.get(name)?;
    let is_instance = |&&at: &&ResourceId| run.cluster.is_anonymous_clone(run.cluster.top_of(at));
    if let &[only] = candidates.as_slice()
        && !is_instance(&&only)
    {
        return (run[only].id == name).then_some((only, false));
    }
    let mut active = candidates.iter().filter(|&&at| run[at].active_on.contains(&node));
    let first = active.next().filter(is_instance)?;
    active.next().is_none().then_some((*first, true))
}
