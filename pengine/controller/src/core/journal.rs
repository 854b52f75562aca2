//! Keeps the inputs of decisions. Each request of a person is in an input of its own, also if no action follows from it. Each failure,
//! fencing and departure of a node is in one, too, and so is the state in which the cluster comes to rest after that.

use pengine::Cib;
use pengine::careful::Policy;
use pengine::history::{LogEntry, Requested};
use pengine_control::Version;
use serde::{Deserialize, Serialize};

use super::context::Context;
use super::input_writer::InputWriter;
use super::members::restarts::awaited_daemons;
use super::{Caller, TransitionInput};

/// The number that an input has in place of a transition's, if none was planned from it.
pub const NO_TRANSITION: u32 = 0;

/// The inputs that the caller has not taken, and what they lack.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Journal {
    /// Nobody wants the inputs, so they are not written.
    is_off: bool,
    /// The request that no input has yet: the values of [`Requested::ATTRIBUTES`].
    waiting: Option<[String; 4]>,
    /// The node that this request has confirmed to be off.
    confirmed_off: Option<String>,
    /// An operation has failed, or a node has gone, since the last input. A cleanup would erase the only trace of a failure, and a
    /// later input would give the wrong time.
    #[serde(rename = "has_failure")]
    has_event: bool,
    /// The last input has a plan, so none shows what became of that.
    #[serde(default)]
    has_open_plan: bool,
    /// The cluster has not come to rest since the last event.
    #[serde(default)]
    is_recovering: bool,
    /// The configuration of the last input.
    last: Option<Version>,
    #[serde(skip)]
    inputs: Vec<TransitionInput>,
}

impl Journal {
    /// A journal that keeps nothing.
    pub(super) fn off() -> Self {
        Self { is_off: true, ..Self::default() }
    }

    /// Whether the caller keeps texts: the inputs, and each configuration.
    pub(super) fn is_kept(&self) -> bool {
        !self.is_off
    }

    pub(super) fn take_inputs(&mut self) -> Vec<TransitionInput> {
        std::mem::take(&mut self.inputs)
    }

    pub(super) fn note_confirmation(&mut self, node: &str) {
        self.confirmed_off = Some(node.to_owned());
    }

    pub(super) fn note_event(&mut self) {
        (self.has_event, self.is_recovering) = (true, true);
    }

    /// Whether a request or an event is in no input yet.
    pub(super) fn is_waiting(&self) -> bool {
        self.waiting.is_some() || self.has_event
    }

    /// Takes the attributes for the next input, which has this version.
    fn take_attributes(&mut self, version: Version) -> Vec<(&'static str, String)> {
        self.last = Some(Version { num_updates: 0, ..version });
        self.has_event = false;
        let request = self.waiting.take().into_iter().flat_map(|values| Requested::ATTRIBUTES.into_iter().zip(values));
        let confirmation = self.confirmed_off.take().map(|node| (Requested::CONFIRMED_OFF, node));
        request.chain(confirmation).chain([(Policy::MARK.0, Policy::MARK.1.to_owned())]).collect()
    }
}

/// Keeps the document that a decision was made from. That is the core's own, unless there is a changed one. `probes_remotes`: the plan
/// is cut down to some probes, because the states of connected remote nodes are unknown.
pub(super) fn keep_input(context: &mut Context, transition: u32, changed: Option<&Cib>, probes_remotes: bool) {
    if context.journal.is_off {
        return;
    }
    context.journal.has_open_plan = transition != NO_TRANSITION;
    let mut attributes = context.journal.take_attributes(context.document.version());
    let crashed: Vec<&str> = awaited_daemons(context).into_keys().collect();
    attributes.extend((!crashed.is_empty()).then(|| (Requested::CRASHED_DAEMONS, crashed.join(" "))));
    attributes.extend(probes_remotes.then(|| (Requested::PROBING_REMOTES, "true".to_owned())));
    let id = (transition != NO_TRANSITION).then(|| LogEntry::transition_id(&context.settings.run_id, transition));
    attributes.push((Requested::TRANSITION, id.unwrap_or_default()));
    let parts = match changed {
        None => context.document.input_parts(context.now.epoch_s, &attributes),
        Some(cib) => InputWriter::default().write(cib, context.now.epoch_s, &attributes),
    };
    context.journal.inputs.push(TransitionInput { transition, parts });
}

/// Keeps what became of the last plan, unless an input shows that already. A cleanup is about to erase it, or it was a recovery.
pub(super) fn record_outcome(context: &mut Context) {
    if context.journal.has_open_plan {
        keep_input(context, NO_TRANSITION, None, false);
    }
}

/// The cluster begins to wait for a daemon. If that returns in time, no later input shows its crash.
pub(super) fn record_crash(context: &mut Context) {
    if !awaited_daemons(context).is_empty() {
        keep_input(context, NO_TRANSITION, None, false);
        context.journal.note_event();
    }
}

/// The cluster has nothing left to do.
pub(super) fn record_rest(context: &mut Context) {
    if std::mem::take(&mut context.journal.is_recovering) {
        record_outcome(context);
    }
}

/// Must come before a request takes effect. The input after it then differs from the one before it only by this request.
pub(super) fn record_state_before(context: &mut Context, by: &Caller) {
    let has_unrecorded_change = context.journal.last != Some(Version { num_updates: 0, ..context.document.version() });
    if context.journal.is_waiting() || by.author.is_some() && has_unrecorded_change {
        keep_input(context, NO_TRANSITION, None, false);
    }
}

/// Notes a request that has just taken effect, for the input of the next decision.
pub(super) fn record_request(context: &mut Context, by: &Caller, what: String) {
    let node = by.node.as_ref().unwrap_or(&context.settings.node);
    let author = by.author.as_ref().filter(|_| !context.journal.is_off);
    context.journal.waiting = author.map(|author| [what, author.user.clone(), author.client.clone(), node.clone()]);
}
