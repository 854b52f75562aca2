//! A daemon's copy of its node's state, for the case that no other daemon has that state after a crash (NODE-51).
//!
//! It is a snapshot, followed by the changes as the node has received them. So it can't leave anything out.

use std::collections::{BTreeMap, BTreeSet};

use pengine::CibError;
use pengine::cib::{ElementRef, write_attribute, write_xml};
use serde::{Deserialize, Serialize};

use super::work_memo::{WorkMemo, WorkNote};
use crate::core::attributes::transient_attributes;
use crate::core::shared::{AttributeCopy, Progress, Successions};
use crate::core::status_change::{StatusChange, ends_stopped, histories_in, node_state, node_states};
use crate::core::{AgentClass, Document, RemoteState, SharedChange, SharedState, StateChange};

/// What a daemon knows about its node.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct NodeMemo {
    /// The sections of the status for the node and for remote nodes, as text by their names.
    pub(super) states: BTreeMap<String, String>,
    /// The names of all nodes, in the order of their sections.
    pub(super) order: Vec<String>,
    /// Until the replay: the sections of the other cluster nodes, without their histories.
    others: Vec<String>,
    /// After the replay: the attributes of all nodes whose daemons could continue.
    copies: BTreeMap<String, AttributeCopy>,
    progress: Progress,
    /// The fence devices that are started according to their last results. A refresh drops their histories.
    pub devices: BTreeSet<String>,
    pub(super) shared: SharedState,
    pub work: WorkMemo,
    /// The node was without a daemon for so long that people may have started services by hand.
    pub is_old: bool,
}

/// A change since the snapshot.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum NodeNote {
    State(StateChange),
    Shared(SharedChange),
    Work(WorkNote),
    Progress(Progress),
    /// The successions with which a term begins.
    Successions(Successions),
}

impl NodeNote {
    /// None if a change concerns only the history of another cluster node, as most do.
    #[must_use]
    pub fn of_state(change: &StateChange, own: &str, document: &Document) -> Option<Self> {
        let node = match change {
            StateChange::Result(recorded) if !recorded.operation.is_failure(&recorded.result) => &recorded.operation.node,
            StateChange::RecurringCancelled { node, .. } => node,
            _ => own,
        };
        is_noted(node, own, document).then(|| Self::State(change.clone()))
    }

    /// The same for a change of the shared state.
    #[must_use]
    pub fn of_shared(change: &SharedChange, own: &str, document: &Document) -> Option<Self> {
        let node = match change {
            SharedChange::Status(StatusChange::OperationPending { operation, .. }) => &operation.node,
            _ => own,
        };
        is_noted(node, own, document).then(|| Self::Shared(change.clone()))
    }
}

/// Any cluster node may become the host of a remote node.
fn is_noted(node: &str, own: &str, document: &Document) -> bool {
    node.eq_ignore_ascii_case(own) || document.defines_remote(node)
}

impl NodeMemo {
    /// Takes a snapshot.
    #[must_use]
    pub fn of(node: &str, document: &Document, shared: &SharedState, work: WorkMemo, progress: Progress) -> Self {
        let states = states_of(node, document, |_| true);
        let others =
            node_states(document.cib()).filter(|state| state.attr("uname").is_some_and(|name| !states.contains_key(name)));
        let others = others.map(without_history).collect();
        let order = node_states(document.cib()).filter_map(|state| state.attr("uname")).map(str::to_owned).collect();
        Self { states, order, others, progress, shared: shared.clone(), work, ..Self::default() }
    }

    /// Makes the changes since the snapshot, and drops the remote nodes that other nodes were connected to.
    ///
    /// # Errors
    ///
    /// The snapshot is damaged.
    pub fn replay(&mut self, node: &str, notes: impl IntoIterator<Item = NodeNote>) -> Result<(), CibError> {
        let mut document = Document::of_states(&self.states.values().cloned().chain(self.others.drain(..)).collect::<Vec<_>>())?;
        for note in notes {
            match note {
                NodeNote::State(change) => {
                    self.follow_devices(node, &change);
                    document.apply(&change);
                    if let StateChange::RecurringCancelled { node: there, key } = change
                        && there == node
                    {
                        self.work.monitors.remove(&key.name());
                    }
                }
                NodeNote::Shared(change) => self.shared.apply(&change, &mut document),
                NodeNote::Work(note) => self.work.apply(note),
                NodeNote::Progress(progress) => self.progress = progress,
                NodeNote::Successions(successions) => self.shared.successions = successions,
            }
        }
        for name in node_states(document.cib()).filter_map(|state| state.attr("uname")) {
            self.copies.extend(self.copy_of(name, &document).map(|copy| (name.to_owned(), copy)));
        }
        self.states = states_of(node, &document, |remote| remote.host() == Some(node));
        Ok(())
    }

    fn copy_of(&self, node: &str, document: &Document) -> Option<AttributeCopy> {
        let owner = RemoteState::of(document.cib(), node).map_or(Some(node), RemoteState::host)?;
        let visible = transient_attributes(document.cib(), node).map(|(name, value)| (name, Some(value)));
        let hidden =
            self.shared.attributes.iter().filter_map(|(name, known)| Some((name.as_str(), known.hidden.get(node)?.as_deref())));
        let newest: BTreeMap<&str, Option<&str>> = visible.chain(hidden).collect();
        let values = newest.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?.to_owned()))).collect();
        Some(AttributeCopy { series: self.shared.reports.get(owner)?.series.clone(), progress: self.progress, values })
    }

    /// The first run in the succession of the daemon that has written the memo.
    #[must_use]
    pub fn first_run(&self, node: &str) -> Option<&str> {
        self.shared.successions.first_run(node)
    }

    /// A document with the states, and without a configuration.
    pub(super) fn document(&self) -> Result<Document, CibError> {
        Document::of_states(&self.states.values().cloned().collect::<Vec<_>>())
    }

    /// The fence devices that are started on the node. No agent can tell that.
    ///
    /// # Errors
    ///
    /// The snapshot is damaged.
    pub fn started_devices(&self, node: &str) -> Result<Vec<String>, CibError> {
        let document = self.document()?;
        let mut devices = self.recorded_devices(node, &document);
        let ended = self.work.open_commands(0).filter_map(|command| command.operation());
        for operation in ended.filter(|operation| is_device(&operation.class)) {
            devices.retain(|device| *device != operation.resource);
            devices.extend((operation.action != "stop").then(|| operation.resource.clone()));
        }
        Ok(devices)
    }

    /// Notes what a change says about the node's fence devices.
    pub fn follow_devices(&mut self, node: &str, change: &StateChange) {
        let StateChange::Result(recorded) = change else { return };
        let operation = &recorded.operation;
        if operation.node != node || !is_device(&operation.class) || !recorded.result.is_success() {
            return;
        }
        if operation.action == "stop" {
            self.devices.remove(&operation.resource);
        } else {
            self.devices.insert(operation.resource.clone());
        }
    }

    fn recorded_devices(&self, node: &str, document: &Document) -> Vec<String> {
        let histories = node_state(document.cib(), node).into_iter().flat_map(histories_in);
        let started = histories.filter(|&history| history.attr("class").is_some_and(is_device) && !ends_stopped(history));
        let unprobed = self.devices.iter().filter(|device| document.history(node, device).is_none());
        started.filter_map(ElementRef::id).map(str::to_owned).chain(unprobed.cloned()).collect()
    }

    /// Adds what the shared state of a cluster lacks about the node and its remote nodes.
    pub(super) fn complete(&self, node: &str, shared: &mut SharedState) {
        shared.attributes.add_values_of(node, &self.shared.attributes);
        shared.successions.merge(&self.shared.successions);
        // A cluster that has met an earlier daemon of the node knows the rest better.
        if shared.fencing.daemon(node).is_some() {
            return;
        }
        for (name, copy) in self.copies.iter().filter(|(name, _)| self.states.contains_key(*name)) {
            shared.copies.note_use(name, copy);
        }
        // In a cluster that has gone on for long, agents may have confirmed the values that it has.
        if !(self.is_old && shared.has_decided()) {
            self.copies.iter().chain(self.shared.copies.offers()).for_each(|(name, copy)| shared.copies.offer(name, copy));
        }
        for remote in self.states.keys().filter(|name| *name != node) {
            shared.attributes.add_values_of(remote, &self.shared.attributes);
            shared.remotes.add_instances_on(remote, &self.shared.remotes);
        }
        for (instance, migration) in self.shared.migrations.iter().filter(|(_, migration)| migration.target == node) {
            shared.migrations.entry(instance.clone()).or_insert_with(|| migration.clone());
        }
        shared.due_restarts.extend(self.shared.due_restarts.iter().filter(|due| self.states.contains_key(&due.node)).cloned());
        if !self.is_old && !shared.has_decided() {
            shared.notifications.combine(&self.shared.notifications);
        }
        if shared.stop_order.is_empty() {
            shared.stop_order.clone_from(&self.shared.stop_order);
        }
    }
}

fn is_device(class: &str) -> bool {
    AgentClass::from_name(class) == Some(AgentClass::Stonith)
}

fn states_of(node: &str, document: &Document, is_wanted: impl Fn(&RemoteState<'_>) -> bool) -> BTreeMap<String, String> {
    let mut states = RemoteState::texts(document.cib(), is_wanted);
    states.extend(node_state(document.cib(), node).map(|state| (node.to_owned(), write_xml(state))));
    states
}

fn without_history(state: ElementRef<'_>) -> String {
    let mut text = "<node_state".to_owned();
    // Writing to a string can't fail.
    let _ = state.attributes().try_for_each(|(name, value)| write_attribute(&mut text, name, value));
    let attributes: String = state.children_named("transient_attributes").map(write_xml).collect();
    format!("{text}>{attributes}</node_state>")
}
