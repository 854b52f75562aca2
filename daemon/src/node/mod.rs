//! The interface of a node's state machine: events in, effects out.

pub use crate::former_paths::node::*;

mod glance;
mod memo;
mod memo_writer;
mod shutdown_timeout;

use std::time::Duration;

use pengine::cib::TimeZone;
use pengine_control::{Event as ClusterEvent, Reply, Request, Version};
use pengine_controller::worker::{Service, Unavailable};

use crate::alerts::Alert;
use crate::core::{
    ActionLogger, Agent, AgentCall, AgentMetadata, Attributes, Banishment, CallId, CallResult, ChannelEvent, Core, Membership,
    NodeList, Now, ProcessExit, RequestId, RequestSource, SbdTimes, Step, Successions, Tickets,
};
use crate::term::{LastTerm, NodeId, View};
use crate::worker::{InstanceChange, StartedInstance};

#[doc(hidden)]
pub use glance::Glance;
pub(crate) use glance::Glances;
pub(crate) use memo::KnownTickets;
#[doc(hidden)]
pub use memo::{AcceptedUpdate, Memo, MemoEntry, UpdateChanges};
pub(crate) use memo_writer::MemoWriter;
pub use shutdown_timeout::ShutdownTimeout;

/// The disks that sbd watches on a machine.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SbdDisks {
    /// No sbd runs, or it has no disks.
    None,
    /// With their timeouts, if the header could be read.
    Watched(Option<SbdTimes>),
}

/// An event for a node.
#[derive(Debug, Clone, PartialEq, Eq)]
// An event is handled at once, and never stored in numbers.
#[allow(clippy::large_enum_variant)]
pub enum NodeEvent {
    /// The membership of a standalone node has changed.
    MembershipChanged(Membership),
    /// The set of nodes that receive the same messages has changed.
    ViewChanged(View),
    /// Quorum has changed, but not the members.
    QuorumChanged(bool),
    /// The list of possible nodes has changed.
    NodeListChanged(NodeList),
    /// A part of a message has arrived, from the node with this number.
    MessagePart(NodeId, Vec<u8>),
    /// The connection to the cluster is lost, for this reason.
    ConnectionLost(String),
    /// A call of an agent ended.
    CallEnded(CallId, CallResult),
    /// A call has begun with this timeout in milliseconds, which its agent advises, and which is longer than its own.
    CallExtended(CallId, u32),
    /// The meta-data of an agent. They come before the end of the agent's first call, and again when the agent has changed.
    /// Some agents have none.
    MetadataRead(Agent, AgentMetadata),
    /// The daemon itself requests something.
    Request(RequestId, Request),
    /// Somebody requests something. The server has checked that they may.
    UserRequest(RequestSource, RequestId, Request),
    /// A configuration was saved, or could not be.
    Saved(Version, Result<(), String>),
    /// Time has passed, and timers may be due.
    Tick,
    /// The daemon must end.
    Stop {
        /// Services continue to run.
        leave_running: bool,
    },
}

/// An effect that a node wants.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NodeEffect {
    /// Keep what is known of an instance for the next run of the daemon, before the effects that follow.
    KeepInstance(InstanceChange),
    /// Keep the tickets for the next run of the daemon, before the effects that follow.
    KeepTickets(Tickets),
    /// Keep the attributes of this node for the next run of the daemon. Services that run without a daemon may depend on them.
    KeepAttributes(Attributes),
    /// Call an agent. [`NodeEvent::CallEnded`] brings the result.
    Call(AgentCall),
    /// Cancel a call that runs or waits. Its result still comes.
    Cancel(CallId),
    /// Answer a request.
    Reply(RequestId, Reply),
    /// Save a configuration. [`NodeEvent::Saved`] brings the result.
    Save {
        /// Its version.
        version: Version,
        /// The document without its status section.
        xml: String,
    },
    /// Send a part of a message to all nodes, including this one.
    Send(Vec<u8>),
    /// Keep the present term, before anything that is saved later.
    KeepTerm(LastTerm),
    /// Keep a replaced configuration, where people can find it.
    KeepAside {
        /// Its version.
        version: Version,
        /// As text.
        xml: String,
    },
    /// Keep the input of a transition, so that the decision can be simulated later.
    Archive {
        /// The transition's number.
        transition: u32,
        /// The document with its status section.
        xml: String,
    },
    /// Publish an event to followers.
    Publish(ClusterEvent),
    /// Call an alert agent. Its result doesn't matter.
    Alert(Box<Alert>),
    /// Everything is done. End the daemon.
    Exit,
    /// End the daemon at once, and leave everything as it is.
    Abort,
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

/// The state machine of a node. It is pure: events go in, effects come out.
pub trait Node: Send {
    /// Restores the instances that an earlier run of the daemon has started. Must be called before the first event.
    fn restore_instances(&mut self, instances: Vec<StartedInstance>);

    /// Sets after how many milliseconds a watchdog resets the machine. Must be called before the first event.
    fn set_watchdog_timeout(&mut self, watchdog_ms: u64);

    /// Sets the time zone of the machine, before the first event and whenever it changes. That may change [`Node::deadline`].
    fn set_time_zone(&mut self, _now: Now, _zone: &TimeZone) {}

    /// A process or the unit of a resource has exited. That may change [`Node::deadline`].
    fn note_exit(&mut self, _now: Now, _exit: ProcessExit) {}

    /// Handles what has happened on the channel to a remote node. Returns the effects.
    fn handle_channel_event(&mut self, _now: Now, _remote: &str, _event: ChannelEvent) -> Vec<NodeEffect> {
        Vec::new()
    }

    /// Whether other nodes can rely on this one.
    fn reliability(&self, now: Now) -> Reliability;

    /// Tells the node whether sbd with disks runs on its machine. Must be called before the first event.
    #[doc(hidden)]
    fn note_sbd_disks(&mut self, _disks: SbdDisks) {}

    /// For how long sbd may keep the machine running, if nothing else happens.
    #[doc(hidden)]
    fn fitness_for_sbd(&self, now: Now) -> Duration {
        if self.reliability(now) == Reliability::Unreliable { Duration::ZERO } else { Duration::MAX }
    }

    /// Why the daemon must stay away after its end, if it must.
    fn banishment(&self) -> Option<Banishment> {
        None
    }

    /// Restores the tickets of an earlier run of the daemon. Must be called before the first event.
    fn restore_tickets(&mut self, tickets: Tickets);

    /// Restores the attributes of this node from an earlier run of the daemon. Must be called before the first event.
    fn restore_attributes(&mut self, attributes: Attributes);

    /// Continues with the memo of a crashed daemon. Must be called after the instances are restored, and before the first event.
    #[doc(hidden)]
    fn restore_memo(&mut self, _memo: Memo) {}

    /// What the last event adds to the memo for the next daemon. It must be kept before the event's effects are carried out.
    #[doc(hidden)]
    fn take_memo(&mut self, _wants_snapshot: bool) -> Option<MemoEntry> {
        None
    }

    /// Restores what earlier daemons knew of fenced nodes (STON-36). Must be called before the first event.
    #[doc(hidden)]
    fn restore_successions(&mut self, _successions: &Successions) {}

    /// The successions of daemons, if they have changed. They must be kept over a reboot.
    #[doc(hidden)]
    fn take_successions(&mut self) -> Option<Successions> {
        None
    }

    /// The logger of actions. A node logs nothing until this is called for the first time.
    #[doc(hidden)]
    fn action_logger(&mut self) -> Option<&mut ActionLogger> {
        None
    }

    /// Whether a load balancer may send clients to this node.
    #[doc(hidden)]
    fn serves(&mut self, _: &Service, _: Now) -> Result<(), Unavailable> {
        Err(Unavailable::Unsure)
    }

    /// The core, if this node is the coordinator.
    #[doc(hidden)]
    fn coordinating_core(&self) -> Option<&Core> {
        None
    }

    /// Handles an event. Returns the effects in the order in which they must be carried out.
    fn handle(&mut self, now: Now, event: NodeEvent) -> Vec<NodeEffect>;

    /// Like [`Node::handle`], but may return inputs in parts, not as [`NodeEffect::Archive`]. That saves a copy of the whole document.
    fn step(&mut self, now: Now, event: NodeEvent) -> Step<NodeEffect> {
        Step { effects: self.handle(now, event), inputs: Vec::new() }
    }

    /// When the next [`NodeEvent::Tick`] is needed, in milliseconds of the clock of [`Now::monotonic_ms`].
    fn deadline(&self) -> Option<u64>;
}

impl Node for Box<dyn Node> {
    fn restore_instances(&mut self, instances: Vec<StartedInstance>) {
        self.as_mut().restore_instances(instances);
    }

    fn set_watchdog_timeout(&mut self, watchdog_ms: u64) {
        self.as_mut().set_watchdog_timeout(watchdog_ms);
    }

    fn set_time_zone(&mut self, now: Now, zone: &TimeZone) {
        self.as_mut().set_time_zone(now, zone);
    }

    fn note_exit(&mut self, now: Now, exit: ProcessExit) {
        self.as_mut().note_exit(now, exit);
    }

    fn handle_channel_event(&mut self, now: Now, remote: &str, event: ChannelEvent) -> Vec<NodeEffect> {
        self.as_mut().handle_channel_event(now, remote, event)
    }

    fn reliability(&self, now: Now) -> Reliability {
        self.as_ref().reliability(now)
    }

    fn note_sbd_disks(&mut self, disks: SbdDisks) {
        self.as_mut().note_sbd_disks(disks);
    }

    fn fitness_for_sbd(&self, now: Now) -> Duration {
        self.as_ref().fitness_for_sbd(now)
    }

    fn banishment(&self) -> Option<Banishment> {
        self.as_ref().banishment()
    }

    fn restore_tickets(&mut self, tickets: Tickets) {
        self.as_mut().restore_tickets(tickets);
    }

    fn restore_attributes(&mut self, attributes: Attributes) {
        self.as_mut().restore_attributes(attributes);
    }

    fn restore_memo(&mut self, memo: Memo) {
        self.as_mut().restore_memo(memo);
    }

    fn take_memo(&mut self, wants_snapshot: bool) -> Option<MemoEntry> {
        self.as_mut().take_memo(wants_snapshot)
    }

    fn restore_successions(&mut self, successions: &Successions) {
        self.as_mut().restore_successions(successions);
    }

    fn take_successions(&mut self) -> Option<Successions> {
        self.as_mut().take_successions()
    }

    fn action_logger(&mut self) -> Option<&mut ActionLogger> {
        self.as_mut().action_logger()
    }

    fn coordinating_core(&self) -> Option<&Core> {
        self.as_ref().coordinating_core()
    }

    fn serves(&mut self, service: &Service, now: Now) -> Result<(), Unavailable> {
        self.as_mut().serves(service, now)
    }

    fn handle(&mut self, now: Now, event: NodeEvent) -> Vec<NodeEffect> {
        self.as_mut().handle(now, event)
    }

    fn step(&mut self, now: Now, event: NodeEvent) -> Step<NodeEffect> {
        self.as_mut().step(now, event)
    }

    fn deadline(&self) -> Option<u64> {
        self.as_ref().deadline()
    }
}
