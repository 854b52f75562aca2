//! State that all nodes have beside the document. A new coordinator continues with it, so a change of the members loses nothing.
//!
//! Only the coordinator changes it, by a [`SharedChange`]. All nodes receive that together with the commands and changes that
//! belong to it, or none of them.

mod attribute_copies;
mod attributes;
mod deadline;
mod fencing;
mod notifications;
mod remotes;
mod restarts;
mod successions;

use std::collections::{BTreeMap, BTreeSet};

pub use attribute_copies::Progress;
pub(crate) use attribute_copies::{AttributeCopies, AttributeCopy};
pub use attributes::{Attribute, NodeAttributes};
pub use deadline::Deadline;
pub use fencing::{FencingChange, JoinedDaemon, SharedFencing};
pub use notifications::{ActionKey, NotificationChange, OwedNotifications, OwedStep, TransitionKey};
pub use remotes::{RemotesChange, SharedRemotes};
pub use restarts::{DaemonRestart, ReportCount, RestartStage};
use serde::{Deserialize, Serialize};
pub use successions::Successions;

use super::attributes::transient_attributes;
use super::fencing::UNFENCED;
use super::status_change::{StatusChange, node_states};
use super::{Caller, Document, RemoteState};

/// State that all nodes have beside the document.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct SharedState {
    pub(crate) attributes: NodeAttributes,
    pub(crate) notifications: OwedNotifications,
    pub fencing: SharedFencing,
    /// The live migrations whose targets have not confirmed them, by resource.
    pub(crate) migrations: BTreeMap<String, Migration>,
    pub(crate) start_wait: StartWait,
    /// The names of the nodes that corosync counted last, with or without a daemon.
    pub(crate) corosync_members: BTreeSet<String>,
    /// The order in which primitives had to stop, before a change removed some of them while they ran.
    pub(crate) stop_order: Vec<String>,
    /// The restarts that wait for the results of starts.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) due_restarts: BTreeSet<DueRestart>,
    /// The removals whose stops are taken back if they can't be finished.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) removals: Vec<RemovalUndo>,
    /// The nodes whose daemons have crashed, by name.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) restarts: BTreeMap<String, DaemonRestart>,
    /// The cluster nodes whose whole states the document has, so that their next daemons could continue with them (NODE-51). All nodes
    /// count the reports as they see them handled; the core only looks at the names.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub reports: BTreeMap<String, ReportCount>,
    #[serde(skip_serializing_if = "Successions::is_empty")]
    pub successions: Successions,
    #[serde(skip_serializing_if = "AttributeCopies::is_empty")]
    pub(crate) copies: AttributeCopies,
    #[serde(skip_serializing_if = "SharedRemotes::is_empty")]
    pub(crate) remotes: SharedRemotes,
    /// The only daemon has met no other one since its start, and its node was not the last to run.
    pub may_have_missed_changes: bool,
}

/// The nodes of a live migration.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Migration {
    pub(crate) source: String,
    pub(crate) target: String,
}

/// A requested restart that has to follow a start or a reload on a node (EXEC-37).
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct DueRestart {
    pub(crate) node: String,
    /// An instance, or a primitive with all its instances.
    pub(crate) resource: String,
}

impl DueRestart {
    pub(crate) fn new(node: &str, resource: &str) -> Self {
        Self { node: node.to_owned(), resource: resource.to_owned() }
    }
}

/// What a coordinator needs to take back the stops of a removal.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemovalUndo {
    pub(crate) primitives: BTreeSet<String>,
    /// The configurations without the stops and with them.
    pub(crate) original: String,
    pub(crate) stopping: String,
    pub(crate) by: Caller,
}

/// A cluster waits for further nodes only once, when it starts (NODE-7).
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum StartWait {
    /// There was no quorum yet.
    #[default]
    NotBegun,
    Until(Deadline),
    Over,
}

/// A change that all nodes make. A node of 0.1.3 drops a whole batch that has an unknown variant, so add only fields, with defaults.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum SharedChange {
    /// A run of a daemon coordinates from now on. Deadlines follow its clock.
    Coordinator {
        run: String,
        now_ms: u64,
    },
    /// An attribute was created, or something about it has changed that the document doesn't show.
    Attribute {
        name: String,
        attribute: Attribute,
    },
    /// A node has lost its transient attributes.
    AttributesDropped {
        node: String,
    },
    Notifications(NotificationChange),
    Fencing(FencingChange),
    /// A live migration begins, or is over.
    Migration {
        resource: String,
        migration: Option<Migration>,
    },
    StartWait(StartWait),
    CorosyncMembers(BTreeSet<String>),
    StopOrder(Vec<String>),
    Removals(Vec<RemovalUndo>),
    Restart {
        node: String,
        restart: DaemonRestart,
    },
    /// A node has got the attributes of a newer memo.
    CopyAccepted {
        node: String,
    },
    DueRestarts(BTreeSet<DueRestart>),
    /// Only nodes that run remote nodes can read this one.
    Remotes(RemotesChange),
    /// A change of the document.
    Status(StatusChange),
}

impl SharedState {
    /// The name, the node and the value of each private attribute whose name begins so.
    pub fn private_attributes(&self, prefix: &str) -> impl Iterator<Item = (&str, &str, &str)> {
        let named = self.attributes.iter().filter(move |(name, attribute)| attribute.is_private && name.starts_with(prefix));
        named.flat_map(|(name, attribute)| {
            attribute.hidden.iter().filter_map(|(node, value)| Some((name.as_str(), node.as_str(), value.as_deref()?)))
        })
    }

    /// Makes a change.
    pub fn apply(&mut self, change: &SharedChange, document: &mut Document) {
        match change {
            SharedChange::Coordinator { run, now_ms } => self.deadlines().for_each(|deadline| deadline.adopt(run, *now_ms)),
            SharedChange::Attribute { name, attribute } => self.attributes.set(name, attribute.clone()),
            SharedChange::AttributesDropped { node } => {
                self.attributes.drop_node(node);
                self.copies.drop_node(node);
                self.reports.remove(node);
            }
            SharedChange::CopyAccepted { node } => self.copies.accept_offer(node),
            SharedChange::Notifications(change) => self.notifications.apply(change),
            SharedChange::Fencing(change) => {
                match change {
                    FencingChange::Fenced(node) => self.successions.note_fencing(node),
                    FencingChange::Inquired { node, is_cut_off: true } => self.successions.note_discovered_fencing(node),
                    _ => {}
                }
                self.fencing.apply(change);
            }
            SharedChange::Migration { resource, migration } => {
                self.migrations.remove(resource);
                self.migrations.extend(migration.clone().map(|migration| (resource.clone(), migration)));
            }
            SharedChange::StartWait(wait) => self.start_wait = wait.clone(),
            SharedChange::CorosyncMembers(members) => self.corosync_members.clone_from(members),
            SharedChange::StopOrder(order) => self.stop_order.clone_from(order),
            SharedChange::DueRestarts(all) => self.due_restarts.clone_from(all),
            SharedChange::Removals(removals) => self.removals.clone_from(removals),
            SharedChange::Restart { node, restart } => drop(self.restarts.insert(node.clone(), restart.clone())),
            SharedChange::Remotes(change) => self.remotes.apply(change),
            SharedChange::Status(change) => {
                if let StatusChange::OperationPending { operation, at } = change
                    && RemoteState::of(document.cib(), &operation.node).is_some()
                {
                    self.remotes.note_beginning(operation, *at);
                }
                document.apply_status_change(change);
            }
        }
    }

    fn deadlines(&mut self) -> impl Iterator<Item = &mut Deadline> {
        let start = match &mut self.start_wait {
            StartWait::Until(deadline) => Some(deadline),
            StartWait::NotBegun | StartWait::Over => None,
        };
        let restarts = self.restarts.values_mut().filter_map(DaemonRestart::deadline_mut);
        self.attributes.deadlines().chain(self.fencing.deadlines()).chain(start).chain(restarts)
    }

    /// Adds what a node brings along that has just started, or comes from another partition. `run` is the run of its daemon.
    pub fn merge(&mut self, node: &str, run: &str, theirs: &Self) {
        self.attributes.take_values_of(node, &theirs.attributes);
        self.notifications.take_transitions_of(run, &theirs.notifications);
        self.fencing.merge(&theirs.fencing);
        self.successions.merge(&theirs.successions);
    }

    /// Notes the succession of a daemon that begins a term. If that was fenced, the node counts as returning from a fencing.
    pub fn note_succession(&mut self, node: &str, run: &str, first_run: Option<&str>) {
        if self.successions.note_join(node, first_run.unwrap_or(run)) {
            self.fencing.note_absence(node);
        }
    }

    /// Doubts all nodes that count as unfenced, because nodes meet that may have fenced each other and forgotten it (STON-36).
    pub fn doubt_unfencing(&mut self, document: &Document) {
        let cib = document.cib();
        let is_unfenced = |node: &&str| transient_attributes(cib, node).any(|(name, _)| name == UNFENCED);
        let names = node_states(cib).filter_map(|state| state.attr("uname"));
        self.fencing.doubted = names.filter(is_unfenced).map(str::to_owned).collect();
    }

    /// Whether the cluster has made a decision with quorum since its start.
    #[must_use]
    pub fn has_decided(&self) -> bool {
        self.start_wait == StartWait::Over
    }

    /// Keeps a coordinator of 0.1.3 from probing a node whose daemon continues. The wait goes on until the coordinator counts that node as online,
    /// because the daemon may crash again before that.
    pub(crate) fn forgo_probes_of(&mut self, node: &str) {
        if let Some(DaemonRestart { stage: RestartStage::Awaited { boot, .. }, .. }) = self.restarts.get_mut(node) {
            *boot = None;
        }
    }
}
