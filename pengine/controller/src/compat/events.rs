//! The released interface of the core.

use pengine::careful::PlanStep;
use pengine::transition::{GraphAction, Synapse, Transition};
use pengine_control::{Event as ClusterEvent, Reply, Request, Version};

use super::{RequestSource, call_of, reply_for};
use crate::core::{
    Command, Core, CoreInput, CoreOutput, LocalCopy, Membership, NodeList, Now, Operation, RequestId, Requester, SharedState,
    StateChange, Step, WorkerReport,
};

/// An event for the core.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(clippy::large_enum_variant, reason = "the variants are released")]
pub enum CoreEvent {
    /// The membership has changed.
    MembershipChanged(Membership),
    /// The list of possible nodes has changed.
    NodeListChanged(NodeList),
    /// A worker reports the result of an agent call.
    WorkerReported(Box<WorkerReport>),
    /// The daemon itself requests something.
    Request(RequestId, Request),
    /// Somebody requests something. The server has checked that they may.
    UserRequest(RequestSource, RequestId, Request),
    /// A configuration was saved, or could not be.
    Saved(Version, Result<(), String>),
    /// Time has passed, and timers may be due.
    Tick,
    /// A node wants to leave.
    ShutdownRequested(String),
    /// The daemon ends and leaves its services running. Nothing new may start.
    LeaveServices,
}

/// An effect that the core wants.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CoreEffect {
    /// Send a command to a node. [`CoreEvent::WorkerReported`] brings its result.
    Command(Box<Command>),
    /// A report was handled, and its worker may forget it.
    ReportHandled {
        /// The node's name.
        node: String,
        /// The report's number.
        number: u64,
    },
    /// The state has changed.
    StateChanged(Box<StateChange>),
    /// Answer a request.
    Reply(RequestId, Reply),
    /// Save a configuration. [`CoreEvent::Saved`] brings the result.
    Save {
        /// Its version.
        version: Version,
        /// The document without its status section.
        xml: String,
    },
    /// The configuration with this version was saved, and takes effect.
    Adopted(Version),
    /// The configuration with this version could not be saved, and is given up.
    Abandoned(Version),
    /// Keep the input of a transition, so that the decision can be simulated later.
    Archive {
        /// The transition's number.
        transition: u32,
        /// The document with its status section.
        xml: String,
    },
    /// Publish an event to followers.
    Publish(ClusterEvent),
    /// A node that wants to leave may do so.
    ShutdownAllowed(String),
}

impl From<CoreEvent> for CoreInput {
    fn from(event: CoreEvent) -> Self {
        let call = |source, request, what| {
            let (address, call) = call_of(source, request, what);
            Self::Call(address, Box::new(call))
        };
        match event {
            CoreEvent::MembershipChanged(membership) => Self::MembershipChanged(membership),
            CoreEvent::NodeListChanged(node_list) => Self::NodeListChanged(node_list),
            CoreEvent::WorkerReported(report) => Self::WorkerReported(report),
            CoreEvent::Request(request, what) => call(RequestSource::default(), request, what),
            CoreEvent::UserRequest(source, request, what) => call(source, request, what),
            CoreEvent::Saved(version, result) => Self::Saved(version, result),
            CoreEvent::Tick => Self::Tick,
            CoreEvent::ShutdownRequested(node) => Self::ShutdownRequested(node),
            CoreEvent::LeaveServices => Self::LeaveServices,
        }
    }
}

/// The effect for a caller without other nodes.
fn released(output: CoreOutput) -> Option<CoreEffect> {
    Some(match output {
        CoreOutput::Command(command) => CoreEffect::Command(command),
        CoreOutput::ReportHandled { node, number } => CoreEffect::ReportHandled { node, number },
        CoreOutput::StateChanged(change) => CoreEffect::StateChanged(change),
        CoreOutput::Share(_) => return None,
        CoreOutput::Answer(address, answer) => CoreEffect::Reply(address.request, reply_for(address, *answer)),
        CoreOutput::Save { version, xml } => CoreEffect::Save { version, xml },
        CoreOutput::Adopted(version) => CoreEffect::Adopted(version),
        CoreOutput::Abandoned(version) => CoreEffect::Abandoned(version),
        CoreOutput::Publish(event) => CoreEffect::Publish(event),
        CoreOutput::ShutdownAllowed(node) => CoreEffect::ShutdownAllowed(node),
    })
}

impl Core {
    /// Handles an event. Returns the effects in the order in which they must be carried out.
    pub fn handle(&mut self, now: Now, event: CoreEvent) -> Vec<CoreEffect> {
        let effects = self.react(now, event.into()).into_iter().filter_map(released).collect();
        Step { effects, inputs: self.take_inputs() }.into_effects(|transition, xml| CoreEffect::Archive { transition, xml })
    }
}

impl LocalCopy<'_> {
    /// Answers a question, and says why the answer comes from a copy. None if only the coordinator can answer.
    #[must_use]
    pub fn answer(&self, now: Now, by: Option<&Requester>, question: &Request, reason: &str) -> Option<Reply> {
        if !matches!(
            question,
            Request::Status | Request::Health | Request::Cib { .. } | Request::Preview { .. } | Request::Outcome { .. }
        ) {
            return None;
        }
        let source = RequestSource { limited: by.cloned(), ..RequestSource::default() };
        let (address, call) = call_of(source, RequestId(0), question.clone());
        Some(reply_for(address, self.answer_with(&mut self.core(now, SharedState::default()), call, reason)?))
    }
}

impl Operation {
    /// The operation for an action of a transition. None if the action isn't an operation of a resource on a node.
    #[must_use]
    pub fn of(action: &GraphAction, transition: u32, owner: &str) -> Option<Self> {
        let synapse = Synapse { priority: 0, action: action.clone(), inputs: Vec::new() };
        Self::of_step(&PlanStep::of(synapse, &Transition::default()), transition, owner)
    }
}
