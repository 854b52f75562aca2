//! Changes of the configuration since the last operations (HIST-87 to HIST-90, ACT-33 to ACT-41).

use crate::actions::{clear_fail_count, digest, ensure_action, order, set_reason, trigger_unfencing};
use crate::cib::{ElementRef, whole_minutes_text};
use crate::model::{
    ActionKey, DeferredCheck, DigestCache, KnownHistory, NodeId, OrderingKinds, Reason, ResourceId, SchedulerState, ScoreLine,
    Side, Task,
};
use crate::plan::recurring::{cancel, clean_up, stop_before_cancel};
use crate::read::history::digests::{DigestComparison, compare_digests, differs_only_privately, restart_digest};
use crate::read::history::entry::HistoryEntry;
use crate::read::history::expiry::is_failure_outdated;
use crate::read::history::index::lists;
use crate::read::history::known::{AGENT, differing, known_history};
use crate::read::history::order::{ActiveSpan, sorted_entries};
use crate::read::history::{CountedFailures, update_fail_count};
use rustc_hash::FxHashMap;
use smallvec::SmallVec;

/// Compares the histories of all nodes that take part with the configuration (HIST-87).
pub fn check_all(run: &mut SchedulerState<'_>) {
    let rank = tree_ranks(run);
    let mut namesakes = FxHashMap::default();
    for node in run.cluster.node_order.clone() {
        if !run[node].maintenance && !run[node].is_available() {
            continue;
        }
        let Some(list) = lists(run).list(&run[node].name) else { continue };
        for history in list.children_named("lrm_resource").filter(|history| history.children().next().is_some()) {
            match known_history(run, node, history) {
                Some(KnownHistory::Quiet { resource, .. }) if !run[resource].active_on.contains(&node) => continue,
                Some(KnownHistory::AsConfigured { resource, .. }) if !run[resource].maintenance && !run[node].maintenance => {
                    continue;
                }
                _ => {}
            }
            let Some(id) = history.attr("id") else { continue };
            let agent = AGENT.map(|name| history.attr(name));
            let found = namesakes.entry(id).or_insert_with(|| HistoryOwners::find(run, id, &rank));
            if found.share_agent(agent) {
                found.active_on(node).iter().for_each(|&resource| check_entries(run, node, resource, history));
            } else {
                found.all.iter().for_each(|&resource| check_history(run, node, resource, history));
            }
        }
    }
}

/// The primitives that a history can belong to: all instances of a clone. The last one in the resource tree comes first.
struct HistoryOwners {
    all: Vec<ResourceId>,
    active: FxHashMap<NodeId, SmallVec<ResourceId, 2>>,
    /// The agent that all of them are configured with. Nothing if there are several, or if a primitive is no longer configured.
    agent: Option<[Option<String>; 3]>,
}

impl HistoryOwners {
    fn find(run: &SchedulerState<'_>, name: &str, rank: &[usize]) -> Self {
        let mut all = run.cluster.by_name.get(name).map(|found| found.to_vec()).unwrap_or_default();
        all.retain(|&resource| run[resource].is_primitive());
        all.sort_by_key(|resource| std::cmp::Reverse(rank.get(resource.index()).copied()));
        let mut active: FxHashMap<_, SmallVec<_, 2>> = FxHashMap::default();
        for &resource in &all {
            for &node in &run[resource].active_on {
                let there = active.entry(node).or_default();
                if there.last() != Some(&resource) {
                    there.push(resource);
                }
            }
        }
        let agent = all.first().filter(|_| all.iter().all(|&resource| !run[resource].removed)).and_then(|&first| {
            let first = run.cluster.definitions.get(run[first].xml);
            let is_same = |&resource: &ResourceId| {
                run[resource].xml == first.element_id() || differing(run, run[resource].xml, first).next().is_none()
            };
            all.iter().all(is_same).then(|| AGENT.map(|name| first.attr(name).map(str::to_owned)))
        });
        Self { all, active, agent }
    }

    fn active_on(&self, node: NodeId) -> &[ResourceId] {
        self.active.get(&node).map_or(&[], SmallVec::as_slice)
    }

    /// Returns whether all of them are configured with the agent of a history, so that it concerns only those that are active.
    fn share_agent(&self, agent_of_history: [Option<&str>; 3]) -> bool {
        self.agent.as_ref().is_some_and(|agent| agent.iter().map(Option::as_deref).eq(agent_of_history))
    }
}

/// Returns the position of every resource in the resource tree.
fn tree_ranks(run: &SchedulerState<'_>) -> Vec<usize> {
    let mut ranks = vec![usize::MAX; run.cluster.resources.len()];
    for (rank, resource) in run.cluster.all_resources().into_iter().enumerate() {
        ranks[resource.index()] = rank;
    }
    ranks
}

fn check_history<'c>(run: &mut SchedulerState<'c>, node: NodeId, id: ResourceId, history: ElementRef<'c>) {
    if run[id].removed {
        if !run.cluster.is_anonymous_clone(run.cluster.top_of(id)) {
            clean_up(run, id, node);
        }
        return;
    }
    let active = run[id].active_on.contains(&node);
    let changed_names = differing(run, run[id].xml, history).count();
    for _ in 0..changed_names {
        trigger_unfencing(run, id, node, Reason::DeviceDefinitionChanged);
    }
    if changed_names > 0 {
        // The history is of another agent than the configured one (ACT-34).
        if active {
            ensure_action(run, id, ActionKey::once(Task::Stop), Some(node), false);
            // The resource starts again though its role doesn't change, and it can't migrate.
            run[id].start_pending = true;
        }
        clean_up(run, id, node);
    }
    if active {
        check_entries(run, node, id, history);
    }
}

/// Whether [`check_all`] finds nothing in the history of an active resource, as long as nothing is in maintenance.
pub fn is_as_configured<'c>(run: &mut SchedulerState<'c>, node: NodeId, id: ResourceId, history: ElementRef<'c>) -> bool {
    let entries = sorted_entries(history);
    let span = ActiveSpan::of(&entries);
    let is_checked = |&(index, entry): &(usize, &HistoryEntry<'_>)| {
        !span.is_stopped() && span.covers(index) && (entry.interval_ms() > 0 || tells_parameters(entry))
    };
    entries.iter().enumerate().filter(is_checked).all(|(_, entry)| {
        let key = entry.action_key(run);
        (key.interval == 0 || is_configured(run, id, key)) && compare_digests(run, id, node, entry) == DigestComparison::Match
    })
}

fn check_entries<'c>(run: &mut SchedulerState<'c>, node: NodeId, id: ResourceId, history: ElementRef<'c>) {
    let entries = sorted_entries(history);
    let span = ActiveSpan::of(&entries);
    if span.is_stopped() || run.precautions.holds_replica(&run[id].xml_id, &run[node].name) {
        return;
    }
    for (index, entry) in entries.iter().enumerate() {
        if !span.covers(index) || entry.is_cancelled() {
            continue;
        }
        let recurring = entry.interval_ms() > 0;
        if recurring && (run[id].maintenance || run[node].maintenance) {
            cancel_entry(run, node, id, entry, Reason::Maintenance);
        } else if recurring || tells_parameters(entry) {
            if digest::has_late_address(run, id) {
                let check = DeferredCheck { resource: id, node, entry: entry.element, failure: false };
                run.history.deferred_checks.push(check);
            } else {
                check_and_clear(run, node, id, entry);
            }
        }
    }
}

/// Returns whether the resource runs with the parameters of this one-time operation.
fn tells_parameters(entry: &HistoryEntry<'_>) -> bool {
    let operation = entry.operation.unwrap_or_default();
    ["monitor", "start", "promote", "migrate_from"].iter().any(|known| operation.eq_ignore_ascii_case(known))
}

/// Does the checks that had to wait until containers have nodes, latest first (HIST-90).
pub fn check_deferred(run: &mut SchedulerState<'_>) {
    let cib = run.cib;
    for check in std::mem::take(&mut run.history.deferred_checks).into_iter().rev() {
        let entry = HistoryEntry::read(cib.element(check.entry));
        if !check.failure {
            check_and_clear(run, check.node, check.resource, &entry);
        } else if is_failure_outdated(run, check.resource, check.node, &entry) {
            clear_fail_count(run, check.resource, check.node, Reason::ParametersChanged);
        }
    }
    // These were the last comparisons. The actions that come next can use the memory.
    run.history.digests = DigestCache::default();
}

/// Checks an entry, and clears the fail count if the configuration changed: failures with other parameters don't count (ACT-41).
fn check_and_clear(run: &mut SchedulerState<'_>, node: NodeId, id: ResourceId, entry: &HistoryEntry<'_>) {
    if check_entry(run, node, id, entry) && update_fail_count(run, id, node, CountedFailures::Effective).count != 0 {
        clear_fail_count(run, id, node, Reason::OperationChanged);
    }
}

/// Compares one entry with the configuration, and plans the actions that a change needs. Returns whether something changed
/// (HIST-88).
fn check_entry(run: &mut SchedulerState<'_>, node: NodeId, id: ResourceId, entry: &HistoryEntry<'_>) -> bool {
    let key = entry.action_key(run);
    if key.interval > 0 && !is_configured(run, id, key) {
        if run.cluster.options.cancel_removed_actions {
            cancel_entry(run, node, id, entry, Reason::Removed);
        }
        return true;
    }
    let verdict = compare_digests(run, id, node, entry);
    if verdict != DigestComparison::Match && run.settings.sanitized && differs_only_privately(run, id, node, entry) {
        note_private_change(run, node, id, entry, key);
        return false;
    }
    let is_outdated = verdict == DigestComparison::Restart || (verdict != DigestComparison::Match && key.interval == 0);
    if is_outdated && !run.history.forced_restart_digest.contains(&entry.element) {
        run.history.changed_parameters.insert(id, entry.element);
    }
    if is_outdated && key.interval == 0 {
        let wanted = run.history.digests.digests.get(&(id, node, key)).map(|digests| digests.all.digest.clone());
        run.history.outdated.insert(id, wanted.unwrap_or_default());
    }
    match verdict {
        DigestComparison::Match => return false,
        DigestComparison::Restart => restart(run, node, id, key),
        DigestComparison::Unknown | DigestComparison::Changed if key.interval > 0 => reschedule(run, node, id, key),
        DigestComparison::Unknown | DigestComparison::Changed if restart_digest(run, entry).is_some() => reload(run, node, id),
        DigestComparison::Unknown | DigestComparison::Changed => restart(run, node, id, key),
    }
    true
}

/// Whether the operation is configured and not switched off.
fn is_configured(run: &SchedulerState<'_>, id: ResourceId, key: ActionKey) -> bool {
    run[id].ops.iter().any(|op| op.enabled && op.task == key.task && op.interval_ms == key.interval)
}

/// Cancels a recurring operation that the node carries out (ACT-36).
fn cancel_entry(run: &mut SchedulerState<'_>, node: NodeId, id: ResourceId, entry: &HistoryEntry<'_>, reason: Reason) {
    let key = entry.action_key(run);
    let action = cancel(run, id, key, node);
    if let Some(call) = entry.call_id {
        run[action].meta.insert("call-id", call.to_owned());
    }
    set_reason(run, action, reason, true);
    stop_before_cancel(run, id, action);
}

/// Requires a start without node. The action that starts the resource later takes it over (ACT-37).
fn restart(run: &mut SchedulerState<'_>, node: NodeId, id: ResourceId, key: ActionKey) {
    let is_once = key.interval == 0;
    let key = match key.task {
        Task::Monitor | Task::MigrateFrom | Task::Promote if is_once => ActionKey::once(Task::Start),
        _ => key,
    };
    let action = ensure_action(run, id, key, None, false);
    set_reason(run, action, Reason::DefinitionChange, true);
    trigger_unfencing(run, id, node, Reason::DeviceParametersChanged);
}

/// Starts a monitor again with its changed parameters (ACT-38).
fn reschedule(run: &mut SchedulerState<'_>, node: NodeId, id: ResourceId, key: ActionKey) {
    trigger_unfencing(run, id, node, Reason::DeviceParametersChangedReschedule);
    let action = ensure_action(run, id, key, Some(node), true);
    run[action].reschedule = true;
}

/// Reloads a resource whose changed parameters need no restart (ACT-39).
fn reload(run: &mut SchedulerState<'_>, node: NodeId, id: ResourceId) {
    trigger_unfencing(run, id, node, Reason::DeviceParametersChangedReload);
    if !run[id].managed || run[id].failed {
        return;
    }
    if run[id].start_pending {
        ensure_action(run, id, ActionKey::once(Task::Stop), Some(node), false);
        return;
    }
    run[id].reload = true;
    let action = ensure_action(run, id, ActionKey::once(Task::ReloadAgent), Some(node), false);
    set_reason(run, action, Reason::DefinitionChange, false);
    for task in [Task::Stop, Task::Demote] {
        let then = Side::Key(id, ActionKey::once(task));
        order(run, Side::Action(action), then, OrderingKinds::SEQUENCE | OrderingKinds::THEN_CANCELS_FIRST);
    }
}

fn note_private_change(run: &mut SchedulerState<'_>, node: NodeId, id: ResourceId, entry: &HistoryEntry<'_>, key: ActionKey) {
    if run.settings.keep_scores || run.settings.keep_utilization {
        let text = format!(
            "Only 'private' parameters to {}-interval {} for {} on {} changed: {}",
            readable_interval(key.interval),
            run.cluster.tasks.name(key.task),
            run[id].id,
            run[node].name,
            entry.transition_magic.unwrap_or_default()
        );
        run.scores.push(ScoreLine::Note(text));
    }
}

/// An interval as people write it: `1m30s`.
fn readable_interval(ms: u32) -> String {
    let mut text = whole_minutes_text(ms.into());
    if let seconds @ 1.. = ms / 1000 % 60 {
        text += &format!("{seconds}s");
    }
    if !ms.is_multiple_of(1000) {
        text += &format!("{}ms", ms % 1000);
    }
    if text.is_empty() { "0s".to_owned() } else { text }
}

#[cfg(test)]
mod tests {
    use crate::plan::configuration_changes::readable_interval;

    #[test]
    fn intervals_are_readable() {
        assert_eq!(readable_interval(0), "0s");
        assert_eq!(readable_interval(10_000), "10s");
        assert_eq!(readable_interval(90_500), "1m30s500ms");
    }
}
