//! A daemon's copy of its node's state, for the case that no other daemon has that state after a crash (NODE-51).
//!
//! It is a snapshot, followed by the changes as the node has received them. It also has the states of the other nodes, without
//! the probes that have found nothing, so that the next daemon can answer tools before it has joined (EXEC-16).

use std::collections::{BTreeMap, BTreeSet};

use pengine::CibError;
use pengine::agent::NOT_RUNNING;
use pengine::cib::{ElementRef, write_attribute, write_xml};
use pengine::record::Entry;
use serde::{Deserialize, Serialize};

use super::work_memo::{WorkMemo, WorkNote};
use crate::core::attributes::transient_attributes;
use crate::core::shared::{AttributeCopy, Progress, Successions};
use crate::core::status_change::{StatusChange, ends_stopped, histories_in, may_be_probed_again, node_state, node_states};
use crate::core::{AgentClass, CallEnd, CallResult, Document, RemoteState, SharedChange, SharedState, StateChange};

/// What a daemon knows about its node and the cluster.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct NodeMemo {
    /// The sections of the status for the node and for remote nodes, as text by their names.
    pub(super) states: BTreeMap<String, String>,
    /// The names of all nodes, in the order of their sections.
    pub(super) order: Vec<String>,
    /// The sections of all other nodes, without the probes that have found nothing.
    others: BTreeMap<String, String>,
    has_quorum: bool,
    /// The id of the coordinator.
    coordinator: Option<String>,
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

/// The state of the cluster as a crashed daemon had it. The next one answers tools from it until it has joined (EXEC-16).
#[derive(Debug, Clone)]
pub struct LastCopy {
    pub document: Document,
    pub shared: SharedState,
    pub has_quorum: bool,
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
    /// None for a probe that has found nothing on another cluster node. Most results in a large cluster are such.
    #[must_use]
    pub fn of_state(change: &StateChange, own: &str, document: &Document) -> Option<Self> {
        let node = match change {
            StateChange::Result(recorded) if recorded.operation.is_probe() && finds_nothing(&recorded.result) => {
                &recorded.operation.node
            }
            _ => own,
        };
        is_noted(node, own, document).then(|| Self::State(change.clone()))
    }

    /// The same for a change of the shared state. None for the beginning of a probe on another cluster node.
    #[must_use]
    pub fn of_shared(change: &SharedChange, own: &str, document: &Document) -> Option<Self> {
        let node = match change {
            SharedChange::Status(StatusChange::OperationPending { operation, .. }) if operation.is_probe() => &operation.node,
            _ => own,
        };
        is_noted(node, own, document).then(|| Self::Shared(change.clone()))
    }
}

fn finds_nothing(result: &CallResult) -> bool {
    result.end == CallEnd::Exited && result.exit_status == NOT_RUNNING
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
        let others = others_than(&states, document);
        let root = document.cib().root();
        let (has_quorum, coordinator) = (root.attr("have-quorum") == Some("1"), root.attr("dc-uuid").map(str::to_owned));
        let order = node_states(document.cib()).filter_map(|state| state.attr("uname")).map(str::to_owned).collect();
        Self { states, order, others, has_quorum, coordinator, progress, shared: shared.clone(), work, ..Self::default() }
    }

    /// Makes the changes since the snapshot, and counts the remote nodes that other nodes were connected to among the others.
    ///
    /// # Errors
    ///
    /// The snapshot is damaged.
    pub fn replay(&mut self, node: &str, notes: impl IntoIterator<Item = NodeNote>) -> Result<(), CibError> {
        let mut document = Document::of_states(&self.all_states())?;
        for note in notes {
            match note {
                NodeNote::State(change) => {
                    self.follow_devices(node, &change);
                    document.apply(&change);
                    match change {
                        StateChange::RecurringCancelled { node: there, key } if there == node => {
                            self.work.monitors.remove(&key.name());
                        }
                        StateChange::Members { membership, coordinator } => {
                            (self.has_quorum, self.coordinator) = (membership.quorum, Some(coordinator));
                        }
                        _ => {}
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
        self.others = others_than(&self.states, &document);
        Ok(())
    }

    fn all_states(&self) -> Vec<String> {
        let mut states: Vec<_> = self.states.iter().chain(&self.others).collect();
        states.sort_by_cached_key(|(name, _)| self.order.iter().position(|known| known == *name).unwrap_or(usize::MAX));
        states.into_iter().map(|(_, state)| state.clone()).collect()
    }

    /// The part that the cluster needs. The other nodes know their own states.
    #[must_use]
    pub fn for_cluster(&self) -> Self {
        Self { others: BTreeMap::new(), ..self.clone() }
    }

    /// The cluster as the daemon saw it last, with the configuration of `saved`. None if that was long ago, or if older nodes kept
    /// a part of the state to themselves.
    ///
    /// # Errors
    ///
    /// The snapshot is damaged.
    pub fn last_copy(&self, node: &str, saved: &Document) -> Result<Option<LastCopy>, CibError> {
        if self.is_old || !self.shared.reports.contains_key(node) {
            return Ok(None);
        }
        let mut document = Document::assemble(&saved.configuration(), &self.all_states())?;
        saved.cib().time_zone().into_iter().for_each(|zone| document.set_time_zone(&zone));
        document.change_state(|section| {
            section.set_quorum(if self.has_quorum { "1" } else { "0" });
            self.coordinator.iter().for_each(|coordinator| section.set_coordinator(coordinator));
        });
        Ok(Some(LastCopy { document, shared: self.shared.clone(), has_quorum: self.has_quorum }))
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

/// The sections of all nodes that `states` lacks.
fn others_than(states: &BTreeMap<String, String>, document: &Document) -> BTreeMap<String, String> {
    let all = node_states(document.cib()).filter_map(|state| Some((state.attr("uname")?, state)));
    all.filter(|(name, _)| !states.contains_key(*name))
        .map(|(name, state)| (name.to_owned(), without_empty_probes(state)))
        .collect()
}

fn without_empty_probes(state: ElementRef<'_>) -> String {
    let mut text = "<node_state".to_owned();
    // Writing to a string can't fail.
    let _ = state.attributes().try_for_each(|(name, value)| write_attribute(&mut text, name, value));
    let attributes: String = state.children_named("transient_attributes").map(write_xml).collect();
    let is_empty_probe = |history| may_be_probed_again(history) && Entry::all_in(history).all(|entry| entry.is_probe());
    let histories: String = histories_in(state).filter(|&history| !is_empty_probe(history)).map(write_xml).collect();
    format!("{text}>{attributes}<lrm><lrm_resources>{histories}</lrm_resources></lrm></node_state>")
}
