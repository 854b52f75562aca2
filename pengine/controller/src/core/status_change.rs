//! Changes of the state that [`StateChange`](super::StateChange) doesn't hold. Both are in messages, memos and saved controllers, so
//! neither can take over the variants of the other.

use pengine::Cib;
use pengine::agent::NOT_RUNNING;
use pengine::cib::{ElementId, ElementRef};
use pengine::record::{AgentName, Entry, Outcome, StatusSection, TransitionKey};
use serde::{Deserialize, Serialize};

use super::Operation;
use super::recording::ORIGIN;
use super::remotes::state::RemoteChange;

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
    /// Only a memo of 0.1.3 can have this, if its node has run beside an earlier release. It has no effect.
    FailureRestored {},
    /// A node is lost, and keeps its attributes for its next daemon.
    DaemonLost { node: String },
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
    /// A node that joins has listed the primitives that may be active on it, or has not. Only an embedded controller has this.
    Inventory { node: String, id: String, names: Option<Vec<String>> },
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
            Self::FailureRestored {} => {}
            Self::DaemonLost { node } => {
                let state = node_state(cib, node).map(ElementRef::element_id);
                let mut section = StatusSection::new(cib, false);
                state.into_iter().for_each(|state| section.set_lost(state, ORIGIN));
                section.finish();
            }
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
            Self::Inventory { node, id, names } => {
                let mut section = StatusSection::new(cib, false);
                if let Ok(state) = section.node_state(node, Some(id)) {
                    section.set_inventory(state, names.as_deref());
                }
                section.finish();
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

/// The states of all nodes.
pub(super) fn node_states(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"))
}

/// The state of a node.
pub(super) fn node_state<'c>(cib: &'c Cib, node: &str) -> Option<ElementRef<'c>> {
    cib.section("status")?.states_named(node).first().copied()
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
    Entry::last_in(history).filter(|last| last.is_successful("demote")).map(|last| last.element())
}

/// Whether the last operation that has changed or probed an instance has left it stopped, if there is one.
pub(super) fn ends_stopped(history: ElementRef<'_>) -> bool {
    let tells = |entry: &Entry<'_>| entry.interval_ms() == 0 && !entry.is_pending() && entry.operation() != "notify";
    let last = Entry::all_in(history).filter(tells).max_by_key(Entry::call);
    last.is_none_or(|last| last.is_successful("stop") || (last.is_probe() && last.exit_status() == i64::from(NOT_RUNNING)))
}

/// Whether a history only says that its instance is stopped, so that nothing is lost with it.
pub(super) fn may_be_probed_again(history: ElementRef<'_>) -> bool {
    ends_stopped(history) && Entry::last_failure_in(history).is_none() && history.attr(SHUTDOWN_LOCK).is_none()
}

fn record_pending(section: &mut StatusSection<'_>, operation: &Operation, at: i64) {
    let Ok(state) = section.node_state(&operation.node, None) else { return };
    let agent = AgentName { class: &operation.class, provider: operation.provider.as_deref(), kind: &operation.kind };
    let history = section.find_history(state, &operation.resource, None);
    let history = history.unwrap_or_else(|| section.add_history(state, &operation.resource, agent));
    operation.launcher().into_iter().for_each(|launcher| section.set_launcher(history, launcher));
    let key = TransitionKey {
        action: Some(operation.number),
        transition: i64::from(operation.transition),
        expected: operation.expected,
        owner: &operation.owner,
    };
    let begun = Outcome {
        resource: &operation.resource,
        operation: &operation.action,
        node: &operation.node,
        migrate_source: operation.migration_source(),
        migrate_target: operation.migration_target(),
        digest: Some(&operation.digest),
        real_now: at,
        origin: ORIGIN,
        key,
        ..Outcome::default()
    };
    begun.record_pending(section, history);
}
