//! Changes of the state that [`StateChange`](super::StateChange) can't hold, because programs and older nodes know all its
//! variants.

use pengine::Cib;
use pengine::cib::{ElementId, ElementRef, FEATURE_SET};
use pengine::record::{AgentName, StatusSection};
use serde::{Deserialize, Serialize};

use super::Operation;
use super::recording::ORIGIN;
use super::remotes::state::RemoteChange;
use super::shared::KeptFailure;

/// The attribute of the root element that says that the partition had quorum and lost it (CIB-95).
pub(super) const QUORUM_PANIC: &str = "no-quorum-panic";
/// The attribute of a history that locks its resource to the node, and of an action that asks for that (HIST-75, FENCE-87).
pub(super) const SHUTDOWN_LOCK: &str = "shutdown-lock";

/// A change of the state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum StatusChange {
    /// An operation has begun at this time.
    OperationPending { operation: Box<Operation>, at: i64 },
    /// A resource is locked to a node since this time, or no longer.
    Lock { node: String, resource: String, since: Option<String> },
    /// The last result of a resource on a node was a demotion, and counts as a start. The scheduler compares only the
    /// parameters of the latter.
    DemotionAsStart { node: String, resource: String },
    /// A failure from before the crash of a daemon joins the result of the first probe after it. Only nodes that wait for crashed
    /// daemons can read this (NODE-53).
    FailureRestored { node: String, resource: String, failure: KeptFailure },
    /// Corosync counts a node since this time, and its daemon has not joined. Without a time, corosync counts it no longer.
    NodePending {
        node: String,
        id: String,
        since: Option<i64>,
        /// Nobody knows what runs there, so it isn't expected to be down.
        #[serde(default)]
        is_unseen: bool,
    },
    /// Nothing is known about a node any more: it was removed from the cluster, or is unseen again.
    NodeRemoved { node: String },
    /// Whether the partition had quorum and lost it.
    QuorumPanic(bool),
    /// The state of a remote node changes. Only nodes that run remote nodes can read this.
    Remote { node: String, change: RemoteChange },
}

impl StatusChange {
    /// Makes the change in a document.
    pub(super) fn apply(&self, cib: &mut Cib) {
        match self {
            Self::OperationPending { operation, at } => {
                let mut section = StatusSection::new(cib, false);
                record_pending(&mut section, operation, *at);
                section.finish();
            }
            Self::Lock { node, resource, since } => {
                let history = node_state(cib, node).and_then(|state| history_in(state, resource));
                if let Some(history) = history.map(ElementRef::element_id) {
                    set(cib, history, SHUTDOWN_LOCK, since.as_deref());
                }
            }
            Self::DemotionAsStart { node, resource } => {
                let history = node_state(cib, node).and_then(|state| history_in(state, resource));
                if let Some(entry) = history.and_then(last_demotion).map(ElementRef::element_id) {
                    set(cib, entry, "operation", Some("start"));
                    set(cib, entry, "operation_key", Some(&format!("{resource}_start_0")));
                }
            }
            Self::FailureRestored { node, resource, failure } => drop(restore_failure(cib, node, resource, failure)),
            Self::NodePending { node, id, since, is_unseen } => {
                let mut section = StatusSection::new(cib, false);
                let state = section.node_state(node, Some(id)).ok();
                state.iter().for_each(|&state| section.set_membership(state, false, ORIGIN));
                section.finish();
                if let (Some(state), Some(since)) = (state, since) {
                    cib.tree_mut().set(state, "in_ccm", &since.to_string());
                    set(cib, state, "expected", (!is_unseen).then_some("down"));
                }
            }
            Self::NodeRemoved { node } => {
                if let Some(state) = node_state(cib, node).map(ElementRef::element_id) {
                    cib.tree_mut().remove(state);
                }
            }
            Self::Remote { node, change } => change.apply(cib, node),
            Self::QuorumPanic(panics) => set(cib, cib.root().element_id(), QUORUM_PANIC, panics.then_some("1")),
        }
    }
}

pub(super) fn set(cib: &mut Cib, element: ElementId, name: &str, value: Option<&str>) {
    match value {
        Some(value) => cib.tree_mut().set(element, name, value),
        None => cib.tree_mut().unset(element, name),
    }
}

/// Puts a failure before or after the result of a probe, so that the scheduler sees it as it did before. None if there is no result.
fn restore_failure(cib: &mut Cib, node: &str, resource: &str, failure: &KeptFailure) -> Option<()> {
    let history = history_in(node_state(cib, node)?, resource)?;
    let probe = pengine::record::last_entry(history)?;
    let found = match probe.attr("rc-code")? {
        "0" => Some("start"),
        "8" => Some("promote"),
        _ => None,
    };
    let owner = probe.attr("transition-key")?.rsplit(':').next()?.to_owned();
    let probe = probe.element_id();
    let value = |name: &str| failure.entry.get(name).map(String::as_str);
    let call: i64 = value("call-id")?.parse().ok()?;
    // Somebody has started by hand what a monitor had found stopped.
    let is_over = !failure.is_newest || (found.is_some() && value("rc-code") == Some("7"));
    set(cib, probe, "call-id", Some(&call.saturating_add(if is_over { 1 } else { -1 }).to_string()));
    // A probe that finds an instance running ends no failure, but a start or a promotion does.
    if let Some(operation) = found.filter(|_| is_over) {
        // The key of the probe says that it was expected to find nothing.
        let (name, key) = (format!("{resource}_{operation}_0"), format!("0:0:0:{owner}"));
        let magic = format!("0:0;{key}");
        let values = [
            ("operation", operation),
            ("operation_key", &name),
            ("rc-code", "0"),
            ("transition-key", &key),
            ("transition-magic", &magic),
        ];
        values.into_iter().for_each(|(name, value)| set(cib, probe, name, Some(value)));
    }
    let mut section = StatusSection::new(cib, false);
    let state = section.node_state(node, None).ok()?;
    let history = section.find_history(state, resource, None)?;
    let id = pengine::record::last_failure_entry(resource);
    section.remove_entry(history, &id);
    section.write_entry(history, &id, failure.entry.iter().map(|(name, value)| (name.as_str(), value.as_str())));
    section.status_changed();
    section.finish();
    Some(())
}

/// The states of all nodes.
pub(super) fn node_states(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"))
}

/// The state of a node.
pub(super) fn node_state<'c>(cib: &'c Cib, node: &str) -> Option<ElementRef<'c>> {
    node_states(cib).find(|state| state.attr("uname").is_some_and(|name| name.eq_ignore_ascii_case(node)))
}

/// The name under which the state has the node with this id.
pub fn name_in_state<'c>(cib: &'c Cib, id: &str) -> Option<&'c str> {
    node_states(cib).find(|state| state.id() == Some(id))?.attr("uname")
}

/// Whether a node has shut down gracefully or was fenced, and has not joined since.
pub(super) fn is_down(state: ElementRef<'_>) -> bool {
    state.attr("expected") == Some("down")
}

/// The histories in the state of a node.
pub(super) fn histories_in(state: ElementRef<'_>) -> impl Iterator<Item = ElementRef<'_>> {
    let lists = state.child("lrm").into_iter().flat_map(|lrm| lrm.children_named("lrm_resources"));
    lists.flat_map(|list| list.children_named("lrm_resource"))
}

/// The history of a resource in the state of a node.
pub(super) fn history_in<'c>(state: ElementRef<'c>, resource: &str) -> Option<ElementRef<'c>> {
    histories_in(state).find(|history| history.id() == Some(resource))
}

/// The last result in a history, if it is that of a demotion that succeeded.
pub(super) fn last_demotion(history: ElementRef<'_>) -> Option<ElementRef<'_>> {
    let last = pengine::record::last_entry(history)?;
    (last.attr("operation") == Some("demote") && last.attr("rc-code") == Some("0")).then_some(last)
}

/// The entry has the operation's key as its id. So the last result stays beside it, and tells what runs until this one comes.
fn record_pending(section: &mut StatusSection<'_>, operation: &Operation, at: i64) {
    let Ok(state) = section.node_state(&operation.node, None) else { return };
    let agent = AgentName { class: &operation.class, provider: operation.provider.as_deref(), kind: &operation.kind };
    let history = section.find_history(state, &operation.resource, None);
    let history = history.unwrap_or_else(|| section.add_history(state, &operation.resource, agent));
    operation.launcher().into_iter().for_each(|launcher| section.set_launcher(history, launcher));
    let (id, call, at) = (operation.key(), section.next_call(history).to_string(), at.to_string());
    let key = format!("{}:{}:{}:{}", operation.number, operation.transition, operation.expected, operation.owner);
    let magic = format!("-1:193;{key}");
    let values = [
        ("operation_key", id.as_str()),
        ("operation", &operation.action),
        ("crm-debug-origin", ORIGIN),
        ("crm_feature_set", FEATURE_SET),
        ("transition-key", &key),
        ("transition-magic", &magic),
        ("on_node", &operation.node),
        ("call-id", &call),
        ("rc-code", "193"),
        ("op-status", "-1"),
        ("interval", "0"),
        ("last-rc-change", &at),
        ("op-digest", &operation.digest),
    ];
    let ends = [("migrate_source", operation.migration_source()), ("migrate_target", operation.migration_target())];
    let ends = ends.into_iter().filter_map(|(name, node)| Some((name, node?)));
    section.write_entry(history, &id, values.into_iter().chain(ends.filter(|_| operation.is_migration())));
    section.status_changed();
}
