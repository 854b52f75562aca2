//! Fencing and unfencing actions (FENCE sections 1 and 2).

use crate::actions::{can_fence, relate, set_reason};
use crate::cib::ms_to_seconds;
use crate::model::{
    Action, ActionId, ActionKey, NodeId, NodeKind, OrderingKinds, Reason, ResourceId, SchedulerState, ScoreLine, Task,
};

const PRIORITY_DELAY: &str = "priority-fencing-delay";

/// Finds or creates a fencing action for a node (FENCE-3). Without `operation`, it is the configured one (`reboot` or `off`).
pub fn ensure_fencing_action(
    run: &mut SchedulerState<'_>,
    node: NodeId,
    operation: Option<&str>,
    optional: bool,
    reason: Option<Reason>,
    priority_delay: bool,
) -> ActionId {
    let operation = operation.map_or_else(|| run.cluster.options.fencing_action.clone(), str::to_owned);
    let key = format!("stonith-{}-{operation}", run[node].name);
    let known = run.plan.by_name.get(&key).copied();
    let (action, changed) = known.map_or_else(|| create_fencing_action(run, node, key, &operation), |known| (known, false));
    // Each request calculates the delay again, because the priorities of nodes still grow while histories are read (STATE-68).
    let has_delay = priority_delay && run.cluster.options.priority_fencing_delay_ms > 0;
    if has_delay || run[action].meta.contains_key(PRIORITY_DELAY) {
        let delay = priority_delay_seconds(run, node).to_string();
        run[action].meta.insert(PRIORITY_DELAY, delay);
    }
    if (!optional || changed) && can_fence(run, node) {
        run[action].optional = false;
    }
    if let Some(reason) = reason {
        set_reason(run, action, reason, false);
    }
    action
}

/// Creates a fencing action. Also returns whether a device's parameters changed, which makes the action required (FENCE-15).
fn create_fencing_action(run: &mut SchedulerState<'_>, node: NodeId, name: String, operation: &str) -> (ActionId, bool) {
    let mut action = Action {
        name: Some(name.as_str().into()),
        optional: true,
        ..Action::new(None, Some(node), ActionKey::once(Task::Fence), Task::Fence)
    };
    let values = [("on_node", run[node].name.clone()), ("on_node_uuid", run[node].id.clone())];
    action.meta.extend(values.map(|(name, value)| (name.to_owned(), value)));
    action.meta.insert("stonith_action", operation.to_owned());
    let mut changed = false;
    if run.cluster.unfencing {
        let digests = collect_device_digests(run, node);
        changed = digests.changed;
        action.meta.insert("digests-all", digests.all);
        action.meta.insert("digests-secure", digests.secure);
    }
    (run.plan.add(action), changed)
}

/// Returns the fencing devices that unfence nodes (FENCE-15).
pub fn unfencing_devices(run: &SchedulerState<'_>) -> Vec<ResourceId> {
    let unfences = |id: &ResourceId| {
        let resource = &run[*id];
        let provides = resource.meta("provides").is_some_and(|text| text.eq_ignore_ascii_case("unfencing"));
        resource.is_primitive() && resource.fencing_device && (resource.needs_unfencing() || provides)
    };
    run.cluster.all_resources().into_iter().filter(unfences).collect()
}

#[derive(Default)]
struct DeviceDigests {
    all: String,
    secure: String,
    changed: bool,
}

/// Returns the digests of all devices that unfence nodes, last device first. Adds a note to the score output for each change.
fn collect_device_digests(run: &mut SchedulerState<'_>, node: NodeId) -> DeviceDigests {
    let devices = unfencing_devices(run);
    let mut result = DeviceDigests::default();
    for &device in devices.iter().rev() {
        let digests = unfencing_digests(run, device, node);
        let name = format!("{}:{}", run[device].id, run[device].meta("type").unwrap_or_default());
        result.all += &format!("{name}:{},", digests.all);
        result.secure += &format!("{name}:{},", digests.secure);
        let node_name = run[node].name.clone();
        match digests.comparison {
            UnfencingComparison::Changed => {
                result.changed = true;
                let id = run[device].id.clone();
                let secure = digests.secure;
                add_note(run, format!("Parameters to {id} for unfencing {node_name} changed, try '{name}:{secure}'"));
                add_note(run, format!("notice: Unfencing node {node_name} because the definition of {id} changed"));
            }
            UnfencingComparison::MatchSecure => {
                let id = run[device].id.clone();
                add_note(run, format!("Only 'private' parameters to {id} for unfencing {node_name} changed"));
            }
            UnfencingComparison::Unknown | UnfencingComparison::Match => {}
        }
    }
    result
}

fn add_note(run: &mut SchedulerState<'_>, text: String) {
    if run.settings.keep_scores || run.settings.keep_utilization {
        run.scores.push(ScoreLine::Note(text));
    }
}

/// Returns for how many seconds the fencing of a node is delayed. The delay lets the side with the more important resources win
/// (STATE-68).
fn priority_delay_seconds(run: &SchedulerState<'_>, node: NodeId) -> i64 {
    let members = || run.cluster.nodes.iter().map(|(_, node)| node).filter(|node| node.kind == NodeKind::Member);
    let online = members().filter(|node| node.online).count();
    let lowest = members().map(|node| node.priority).min();
    let highest = members().map(|node| node.priority).max();
    let node = &run[node];
    let waits = node.kind == NodeKind::Member
        && !node.online
        && online <= members().count() / 2
        && lowest != highest
        && Some(node.priority) >= highest;
    if waits { ms_to_seconds(run.cluster.options.priority_fencing_delay_ms) } else { 0 }
}

/// Orders an action after the unfencing of its node, if the resource needs that (FENCE-11).
pub fn order_after_unfencing(
    run: &mut SchedulerState<'_>,
    resource: ResourceId,
    node: NodeId,
    action: ActionId,
    kinds: OrderingKinds,
) {
    let applies = run[resource].fencing_device && run.cluster.unfencing || run[resource].needs_unfencing();
    if !applies {
        return;
    }
    let unfence = ensure_fencing_action(run, node, Some("on"), true, None, false);
    relate(run, unfence, action, kinds);
    let state = &run[node];
    let needs_unfencing = state.attribute("#node-unfenced").is_none_or(|text| text == "0");
    if needs_unfencing && run.cluster.unfencing && state.is_online_clean() && !state.shutting_down {
        let reason = Reason::RequiredBy { resource, task: run[action].task };
        ensure_fencing_action(run, node, Some("on"), false, Some(reason), false);
    }
}

/// Plans unfencing because a fencing device changed. If this node can't be unfenced now, all allowed nodes of the device are
/// (FENCE-14).
pub fn trigger_unfencing(run: &mut SchedulerState<'_>, device: ResourceId, node: NodeId, reason: Reason) {
    if !run.cluster.unfencing || !run[device].fencing_device {
        return;
    }
    let usable = |run: &SchedulerState<'_>, node: NodeId| run[node].is_online_clean() && !run[node].shutting_down;
    let nodes: Vec<NodeId> =
        if usable(run, node) { vec![node] } else { run.cluster.allowed[device].iter().map(|(node, _)| node).collect() };
    for node in nodes {
        if usable(run, node) {
            ensure_fencing_action(run, node, Some("on"), false, Some(reason.clone()), false);
        }
    }
}

/// A device's unfencing digests, compared with those that the node was unfenced with (HIST-91).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UnfencingDigests {
    /// Digest of all parameters.
    pub all: String,
    /// Digest without private parameters.
    pub secure: String,
    /// The result of the comparison.
    pub comparison: UnfencingComparison,
}

/// The result of comparing unfencing digests.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum UnfencingComparison {
    Unknown,
    Match,
    /// Only private parameters differ.
    MatchSecure,
    Changed,
}

/// Calculates a fencing device's digests for unfencing a node, and compares them.
pub fn unfencing_digests(run: &mut SchedulerState<'_>, device: ResourceId, node: NodeId) -> UnfencingDigests {
    let (all, secure) = crate::actions::digest::digests_for_unfencing(run, device, node);
    let name = format!("{}:{}", run[device].id, run[device].meta("type").unwrap_or_default());
    let has = |attribute: &str, digest: &str| {
        run[node].attribute(attribute).is_some_and(|text| text.contains(&format!("{name}:{digest}")))
    };
    let comparison = if run[node].attribute("#digests-all").is_none() {
        UnfencingComparison::Unknown
    } else if has("#digests-all", &all) || has("#digests-all", crate::actions::digest::WITHHELD) {
        UnfencingComparison::Match
    } else if has("#digests-secure", &secure) {
        UnfencingComparison::MatchSecure
    } else {
        UnfencingComparison::Changed
    };
    UnfencingDigests { all, secure, comparison }
}
