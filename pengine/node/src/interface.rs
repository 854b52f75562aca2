//! What goes into a node, and what comes out of it.

use pengine::cib::TimeZone;
use pengine::history::LogEntry;
use pengine_control::{Event as ClusterEvent, Response, Version};
use pengine_controller::alerts::Alert;
use pengine_controller::core::{
    self, Agent, AgentCall, AgentMetadata, Attributes, Call, CallId, CallResult, ChannelEvent, CorosyncState, InstanceChange,
    Membership, NodeList, ProcessExit, RequestId, SbdTimes, StartState, Successions, Tickets, TransitionInput, metric,
};

use crate::recovery::MemoEntry;
use crate::term::{LastTerm, NodeId, View};

/// What a node knows about its machine and its daemon. It holds until the daemon ends.
#[derive(Debug, Clone)]
pub struct Settings {
    /// The name of the node.
    pub name: String,
    /// Whether it is alone.
    pub mode: Mode,
    /// A text that identifies this run of the daemon.
    pub run_id: String,
    /// A text that changes with each boot of the machine.
    pub boot: String,
    /// How many agents it may run at once for a transition; 0 is no limit.
    pub action_limit: usize,
    /// The state in which it joins a cluster (NODE-38).
    pub start_state: Option<StartState>,
    /// After how many milliseconds a watchdog resets the machine, if there is one.
    pub watchdog_ms: Option<u64>,
    /// The disks that sbd watches.
    pub sbd_disks: SbdDisks,
    /// The daemon was built with remote nodes.
    pub runs_remotes: bool,
}

/// Whether a node is alone.
#[derive(Debug, Clone)]
pub enum Mode {
    /// It has no corosync.
    Standalone {
        /// Its id in the configuration.
        id: String,
    },
    /// It is a member of a cluster.
    Cluster {
        /// Its number in corosync.
        id: NodeId,
    },
}

impl Settings {
    /// The node's id, as the configuration has it.
    #[must_use]
    pub fn node_id(&self) -> String {
        match &self.mode {
            Mode::Standalone { id } => id.clone(),
            Mode::Cluster { id } => id.to_string(),
        }
    }

    pub(crate) fn for_core(&self) -> core::Settings {
        core::Settings {
            node: self.name.clone(),
            node_id: self.node_id(),
            node_limit: self.action_limit,
            run_id: self.run_id.clone(),
            has_cluster: matches!(self.mode, Mode::Cluster { .. }),
        }
    }
}

/// The disks that sbd watches on a machine.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SbdDisks {
    /// The daemon has not looked for sbd, because it is not the machine's own.
    Unknown,
    /// No sbd runs, or it has no disks.
    None,
    /// With their timeouts, if the header could be read.
    Watched(Option<SbdTimes>),
}

/// Something that has happened around a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Input {
    /// The membership of a standalone node has changed.
    MembershipChanged(Membership),
    /// The set of nodes that receive the same messages has changed.
    ViewChanged(View),
    /// Quorum has changed, but not the members.
    QuorumChanged(bool),
    /// Corosync's list of possible nodes, its members or its settings have changed.
    CorosyncChanged(NodeList, Box<CorosyncState>),
    /// A part of a message has arrived, from the node with this number.
    MessagePart(NodeId, Vec<u8>),
    /// The connection to the cluster is lost, for this reason.
    ConnectionLost(String),
    /// A call of an agent has ended.
    CallEnded(CallId, CallResult),
    /// A call has begun with this timeout in milliseconds, which its agent advises, and which is longer than its own.
    CallExtended(CallId, u32),
    /// The meta-data of an agent. They come before the end of the agent's first call, and again when the agent has changed.
    /// Some agents have none.
    MetadataRead(Agent, AgentMetadata),
    /// A process or the unit of a resource has exited.
    ProcessExited(ProcessExit),
    /// Something has happened on the channel to the remote node with this name.
    Channel(String, ChannelEvent),
    /// Somebody asks for something, and the server has checked that they may. [`Output::Answer`] has the same number.
    Call(RequestId, Box<Call>),
    /// A configuration was saved, or could not be.
    Saved(Version, Result<(), String>),
    /// The memo has grown so long, or has missed so much, that it should be written anew.
    SnapshotWanted,
    /// The time zone of the machine is known, or has changed.
    TimeZoneChanged(TimeZone),
    /// Time has passed, and timers may be due.
    Tick,
    /// The daemon must end.
    Stop {
        /// Services continue to run.
        leave_running: bool,
    },
}

/// Something that a node wants done.
///
/// What must outlast a crash comes before what depends on it. For example, the memo has a call before its agent starts, so the next
/// daemon can't miss an agent that runs. [`stored`](crate::stored) says where each part is kept.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Output {
    /// Add to the memo. It must be written before the next output is carried out.
    KeepMemo(MemoEntry),
    /// Keep what is known of an instance until the machine boots.
    KeepInstance(InstanceChange),
    /// Keep the tickets.
    KeepTickets(Tickets),
    /// Keep the attributes of a standalone node until the machine boots. Services that run without a daemon may depend on them.
    KeepAttributes(Attributes),
    /// Keep the successions of daemons, also over a reboot.
    KeepSuccessions(Successions),
    /// Keep the present term, before anything that is saved later.
    KeepTerm(LastTerm),
    /// Save a configuration. [`Input::Saved`] brings the result.
    Save {
        /// Its version.
        version: Version,
        /// The document without its status section.
        xml: String,
    },
    /// Keep a replaced configuration, where people can find it.
    KeepAside {
        /// Its version.
        version: Version,
        /// As text.
        xml: String,
    },
    /// Keep the input of a transition, so that the decision can be simulated later.
    Archive(TransitionInput),
    /// Add entries to the action log.
    LogActions(Vec<LogEntry>),
    /// Call an agent. [`Input::CallEnded`] brings the result.
    Call(AgentCall),
    /// Cancel a call that runs or waits. Its result still comes.
    Cancel(CallId),
    /// Send a part of a message to all nodes, including this one.
    Send(Vec<u8>),
    /// Answer an [`Input::Call`].
    Answer(RequestId, Box<Response>),
    /// Publish an event to followers.
    Publish(ClusterEvent),
    /// Call an alert agent. Its result doesn't matter.
    Alert(Box<Alert>),
    /// Everything is done. End the daemon.
    Exit,
    /// End the daemon at once, and leave everything as it is.
    Abort,
}

impl Output {
    pub(crate) fn answer(request: RequestId, response: impl Into<Response>) -> Self {
        Self::Answer(request, Box::new(response.into()))
    }
}

/// All outputs of one input. The records come first, so that no effect is visible which a crash could leave unrecorded.
pub(crate) fn records_then_effects(
    inputs: Vec<TransitionInput>,
    memo: Option<MemoEntry>,
    log: Vec<LogEntry>,
    effects: Vec<Output>,
) -> Vec<Output> {
    let mut outputs: Vec<Output> = inputs.into_iter().map(Output::Archive).collect();
    outputs.extend(memo.map(Output::KeepMemo));
    if !log.is_empty() {
        outputs.push(Output::LogActions(log));
    }
    outputs.extend(effects);
    outputs
}

/// The metrics that each node adds to those of the coordinator.
pub(crate) fn worker_metrics(repetitions: u64) -> String {
    metric("counter", "repetitions_total", "Repetitions of recurring operations.", repetitions)
}

/// Whether other nodes can rely on a node. The node's watchdog is fed only if they can.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reliability {
    /// It runs nothing, so it can do no harm.
    NothingRuns,
    /// A partition with quorum has heard from it a moment ago.
    Connected,
    /// Other nodes may count it as lost, and start its services elsewhere.
    Unreliable,
}
