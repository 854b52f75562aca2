//! Messages between the nodes of a cluster. All nodes receive all messages, in one order. Only `wire` knows their bytes.

use std::collections::{BTreeMap, BTreeSet};

use pengine_control::{Event as ClusterEvent, Response, Version};
use pengine_controller::core::{
    Call, CallId, Command, Extension, FencedRemote, NodeDetails, NodeMemo, ReportCount, RequestId, SharedChange, SharedState,
    StartState, StateChange, Tickets, Work, WorkerReport,
};
use serde::{Deserialize, Serialize};

use crate::lineage::Claim;
use crate::recovery::KnownTickets;
use crate::term::{NodeId, Term};

/// Messages that take effect together.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct Batch {
    /// The sender's term. None while the nodes are agreeing on one. A batch of another term is ignored.
    pub(crate) term: Option<Term>,
    pub(crate) messages: Vec<Message>,
    /// The sender's commands that have got more time.
    pub(crate) extensions: Vec<Extension>,
    /// For how many more milliseconds these nodes may answer health checks with yes.
    pub(crate) leases: BTreeMap<NodeId, u64>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Message {
    // Between two terms, by any node.
    /// What the sender knows and does.
    Join(Box<Join>),
    /// The others don't wait any longer for the joins of these nodes. `run` is that of the sender's own join.
    Exclude {
        silent: BTreeSet<NodeId>,
        run: (String, u64),
    },
    /// By the nodes that know best: the configuration or the state that a term begins with.
    TermStart(Box<TermStart>),
    /// These nodes owe the start of the term with this origin, and have not sent it for too long.
    NoTermStart {
        silent: BTreeSet<NodeId>,
        origin: u64,
    },

    // In a term, by the coordinator.
    Command(Box<Command>),
    StateChanged(Box<StateChange>),
    SharedChanged(Box<SharedChange>),
    /// A report was handled. What follows from it is in the same batch.
    ReportHandled {
        node: String,
        number: u64,
    },
    /// All nodes must save this configuration.
    Save {
        version: Version,
        xml: String,
    },
    /// The configuration with this version was saved, and takes effect.
    Adopted(Version),
    /// The configuration with this version could not be saved, and is given up.
    Abandoned(Version),
    /// The answer to the call that has this number on the node `to`.
    Answer {
        to: NodeId,
        request: RequestId,
        response: Box<Response>,
    },
    /// An event for people.
    Publish(ClusterEvent),
    /// This node may leave.
    ShutdownAllowed(String),

    // In a term, by any node.
    /// The result of an agent call.
    WorkerReport(Box<WorkerReport>),
    /// Somebody there asks for something. Without `wants_details`, the answer must have only a reply.
    Call {
        request: RequestId,
        call: Box<Call>,
        wants_details: bool,
    },
    /// A configuration was saved on its disk, or could not be.
    Saved(Version, Result<(), String>),
    /// Why it can't save configurations, or that it can again.
    DiskError(Option<String>),
    /// Its disk no longer has this configuration, which was given up.
    Withdrawn(Version),
    /// It wants to leave.
    ShutdownRequested,
    /// It is online, and has nothing else to send.
    Heartbeat,
    /// These nodes have to leave the term, unless they have sent more batches in it than this number.
    Unresponsive(BTreeMap<NodeId, u64>),
}

/// What a node tells before a new term.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct Join {
    /// The oldest and the newest version of the protocol that it can work with.
    pub(crate) protocol: (u32, u32),
    /// It runs a release that can't be in one cluster with ours (NODE-89).
    pub(crate) is_too_old: bool,
    pub(crate) name: String,
    /// The run of its daemon, and the number of the view in that run. No two joins have the same pair.
    pub(crate) run: (String, u64),
    /// A text that changes with each boot of its machine.
    pub(crate) boot: Option<String>,
    pub(crate) details: NodeDetails,
    /// After how many milliseconds its watchdog resets it, if it has one.
    pub(crate) watchdog_ms: Option<u64>,

    /// Its last term.
    pub(crate) term: Option<Term>,
    /// The members of that term, with the runs of their daemons.
    pub(crate) members: BTreeMap<NodeId, String>,
    /// How many batches of that term's coordinator it has applied. None if its daemon was started since, and doesn't know the state.
    pub(crate) applied_index: Option<u64>,
    /// The number of the first term since which it has always been present.
    pub(crate) present_since: u64,
    /// For how many milliseconds corosync had paused when this view ended the node's term. 0 if it was in no term.
    pub(crate) paused_ms: u64,
    /// It was the coordinator of the term that this view has ended, and had no operation under way.
    pub(crate) was_at_rest: bool,

    /// The version of its document.
    pub(crate) version: Version,
    /// The digest of its configuration.
    pub(crate) digest: String,
    /// The number of the last term with quorum that its configuration comes from.
    pub(crate) configuration_term: Option<u64>,
    pub(crate) claim: Claim,

    /// The number of the last term with quorum that its state comes from.
    pub(crate) state_term: Option<u64>,
    /// The node's own state in the status section.
    pub(crate) state: Option<String>,
    /// The reports that have gone into that state.
    pub(crate) reports: ReportCount,
    pub(crate) shared: SharedState,
    /// The states of the remote nodes that it is connected to, by name.
    pub(crate) remote_states: BTreeMap<String, String>,
    /// The remote nodes that its partition has fenced, by name.
    pub(crate) fenced_remotes: BTreeMap<String, FencedRemote>,
    pub(crate) tickets: Tickets,
    /// The tickets that an earlier run of its daemon knew, while this run knows none.
    pub(crate) former_tickets: Option<Tickets>,
    pub(crate) recovery: Recovery,

    /// Commands that have begun, and whose results no coordinator has handled.
    pub(crate) open_commands: Vec<Command>,
    /// The commands of fencing whose results it has yet to tell.
    pub(crate) ended_fencing: BTreeSet<CallId>,
    /// No service runs on the node.
    pub(crate) runs_nothing: bool,
}

/// What a daemon has from the memo of a crashed one.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct Recovery {
    pub(crate) state: RecoveredState,
    /// The start state that the crashed daemon has set already. It counts again if the node was fenced meanwhile.
    pub(crate) start_state: Option<StartState>,
    pub(crate) tickets: Option<KnownTickets>,
}

/// The state that a daemon offers to continue with.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) enum RecoveredState {
    /// It has found no memo, or the cluster has taken the node in since.
    #[default]
    Nothing,
    Memo(Box<NodeMemo>),
    /// A term has begun without its memo, so it may not continue with the cluster's copy, either.
    GivenUp,
}

/// The configuration and the state that a term begins with.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct TermStart {
    /// From the node with the newest one: the configuration as text.
    pub(crate) configuration: Option<String>,
    /// From the node that knows the state best: the states that no join has.
    pub(crate) absent: Option<Vec<String>>,
}

impl Batch {
    pub(crate) fn push(&mut self, message: Message) {
        self.messages.push(message);
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.messages.is_empty() && self.extensions.is_empty()
    }

    /// Adds the messages of a later batch.
    pub(crate) fn append(&mut self, later: Self) {
        self.messages.extend(later.messages);
        self.extensions.extend(later.extensions);
        self.leases.extend(later.leases);
    }

    /// Whether no client and no fencing waits for any of its messages.
    pub(crate) fn is_routine(&self) -> bool {
        self.term.is_some() && self.messages.iter().all(Message::is_routine)
    }
}

impl Message {
    /// Whether it is about the operations of resources, or is bookkeeping.
    fn is_routine(&self) -> bool {
        match self {
            Self::Command(command) => matches!(command.work, Work::Operation(_)),
            Self::WorkerReport(report) => report.source.operation().is_some(),
            Self::StateChanged(change) => matches!(**change, StateChange::Result(_) | StateChange::RecurringCancelled { .. }),
            Self::ReportHandled { .. } | Self::Publish(_) | Self::SharedChanged(_) | Self::DiskError(_) | Self::Withdrawn(_) => {
                true
            }
            _ => false,
        }
    }
}
