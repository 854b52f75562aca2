//! What all parts of the core share: the state of the cluster, and the ways to change it and to reach each other.

use std::collections::BTreeSet;

use pengine::careful::Policy;
use pengine::cib::ElementRef;
use pengine::report::document::PrimitiveStatus;
use pengine::{Cib, NodeMembership, NodeState, Snapshot};
use pengine_control::{Event as ClusterEvent, Happening};
use serde::{Deserialize, Serialize};

use super::change::ActiveResources;
use super::configurator::ConfiguratorInput;
use super::executor::ExecutorInput;
use super::fencing::FencerInput;
use super::journal::Journal;
use super::members::Members;
use super::open_commands::{OpenCommands, Purpose};
use super::overview::metrics::Counters;
use super::shared::TransitionKey;
use super::status_change::node_state;
use super::{
    Address, Answer, CoreOutput, Document, Now, ResumeState, Settings, SharedChange, SharedState, StateChange, Takeover, Work,
    configured_nodes,
};
use crate::verdict::TERMINATE;

/// What all parts of the core share.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Context {
    pub settings: Settings,
    pub now: Now,
    pub document: Document,
    pub shared: SharedState,
    pub members: Members,
    pub commands: OpenCommands,
    pub counters: Counters,
    pub journal: Journal,
    pub situation: Situation,
    /// The warnings about the present configuration that were published.
    warnings: BTreeSet<String>,
    #[serde(skip)]
    outputs: Vec<CoreOutput>,
    #[serde(skip)]
    signals: Vec<Signal>,
}

/// What one part has to know about the others. The core brings it up to date after each signal.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize)]
pub(super) struct Situation {
    /// Nothing runs, and no decision is due.
    pub is_at_rest: bool,
    /// A node must be fenced, and the last attempt has failed.
    pub fencing_fails: bool,
}

/// An input for a part, which it gets when the sender has returned.
#[derive(Debug, Clone)]
pub(super) enum Signal {
    Executor(ExecutorInput),
    Fencer(FencerInput),
    Configurator(ConfiguratorInput),
}

impl From<ExecutorInput> for Signal {
    fn from(input: ExecutorInput) -> Self {
        Self::Executor(input)
    }
}

impl From<FencerInput> for Signal {
    fn from(input: FencerInput) -> Self {
        Self::Fencer(input)
    }
}

impl From<ConfiguratorInput> for Signal {
    fn from(input: ConfiguratorInput) -> Self {
        Self::Configurator(input)
    }
}

impl Context {
    pub fn new(settings: Settings, mut document: Document, resume: ResumeState, mut takeover: Takeover, now: Now) -> Self {
        document.set_time(now.epoch_s);
        let mut context = Self {
            commands: OpenCommands::resume(resume.term, resume.open_commands, &document, now),
            shared: std::mem::take(&mut takeover.shared),
            members: Members::new(takeover, resume.watchdogs, resume.without_quorum_since),
            settings,
            now,
            document,
            counters: Counters::default(),
            journal: Journal::default(),
            situation: Situation::default(),
            warnings: BTreeSet::new(),
            outputs: Vec::new(),
            signals: Vec::new(),
        };
        context.share(SharedChange::Coordinator { run: context.settings.run_id.clone(), now_ms: now.monotonic_ms });
        context
    }

    pub fn set_time(&mut self, now: Now) {
        self.now = now;
        self.document.set_time(now.epoch_s);
    }

    pub fn take_outputs(&mut self) -> Vec<CoreOutput> {
        std::mem::take(&mut self.outputs)
    }

    pub fn take_signals(&mut self) -> Vec<Signal> {
        std::mem::take(&mut self.signals)
    }

    /// Sends a signal to a part.
    pub fn tell(&mut self, signal: impl Into<Signal>) {
        self.signals.push(signal.into());
    }

    /// Interrupts the transition and decides again, because something happened that may change what has to be done.
    pub fn request_decision(&mut self, cause: &str) {
        self.situation.is_at_rest = false;
        self.tell(ExecutorInput::Interrupt { cause: cause.to_owned() });
    }

    /// Decides again, because these node attributes have changed. That interrupts the transition only if it may depend on them.
    pub fn decide_for_attributes(&mut self, names: Vec<String>, cause: &str) {
        self.situation.is_at_rest = false;
        self.tell(ExecutorInput::AttributesChanged { names, cause: cause.to_owned() });
    }

    /// Decides again after a delay in milliseconds, and lets the transition go on.
    pub fn decide_after(&mut self, delay_ms: u64, cause: &str) {
        self.tell(ExecutorInput::DecideAfter { delay_ms, cause: cause.to_owned() });
    }

    pub fn emit(&mut self, output: CoreOutput) {
        self.outputs.push(output);
    }

    /// Changes the state.
    pub fn change_state(&mut self, change: StateChange) {
        if self.would_pass_for_fenced(&change) {
            return;
        }
        self.document.apply(&change);
        self.emit(CoreOutput::StateChanged(Box::new(change)));
    }

    /// The scheduler takes a node that is no member and has the attribute `terminate` for fenced (STATE-44). A lost node is fenced without
    /// that attribute, so it never gets it.
    fn would_pass_for_fenced(&self, change: &StateChange) -> bool {
        let StateChange::Attribute { node, name, value: Some(_) } = change else { return false };
        let is_gone = |state: ElementRef<'_>| matches!(state.attr("in_ccm"), Some("false" | "0"));
        name == TERMINATE && !self.is_remote(node) && node_state(self.document.cib(), node).is_some_and(is_gone)
    }

    /// Changes the state that all nodes have.
    pub fn share(&mut self, change: SharedChange) {
        self.shared.apply(&change, &mut self.document);
        self.emit(CoreOutput::Share(change));
    }

    /// Commands a node to do something. With a purpose, the result is waited for. The host of a remote node acts for it.
    pub fn command(&mut self, node: String, work: Work, purpose: Option<Purpose>) {
        let node = if self.members.online().has(&node) { node } else { self.host_of(&node).map_or(node, str::to_owned) };
        let command = self.commands.add(node, work, purpose, &self.document, self.now);
        self.emit(CoreOutput::Command(Box::new(command)));
    }

    pub fn publish(&mut self, what: Happening) {
        self.emit(CoreOutput::Publish(ClusterEvent { at: self.now.epoch_s, what }));
    }

    /// Publishes a warning, but only once for each configuration.
    pub fn warn_once(&mut self, text: String) {
        if self.warnings.insert(text.clone()) {
            self.publish(Happening::Warning { text });
        }
    }

    pub fn forget_warnings(&mut self) {
        self.warnings.clear();
    }

    /// Answers a call. If nobody has called, a refusal is a warning.
    pub fn reply_to(&mut self, address: Option<Address>, answer: Answer) {
        match (address, answer.refusal()) {
            (Some(address), _) => self.emit(CoreOutput::Answer(address, Box::new(answer))),
            (None, Some(refusal)) => self.publish(Happening::Warning { text: refusal.to_string() }),
            (None, None) => {}
        }
    }

    /// The answer to a change that is made.
    pub fn changed(&self) -> Answer {
        Answer::Changed(self.document.version())
    }

    /// Whether this is the name of the core's own node.
    pub fn is_local(&self, node: &str) -> bool {
        node.eq_ignore_ascii_case(&self.settings.node)
    }

    /// The name of a node as the cluster spells it (NODE-42). Without a name, this node.
    pub fn node_name(&self, given: Option<&str>) -> String {
        let Some(given) = given else { return self.settings.node.clone() };
        let members = self.members.online().members.iter().map(|member| member.name.as_str());
        let configured = configured_nodes(self.document.cib()).filter_map(|node| node.attr("uname"));
        let mut names = members.chain(configured).chain(self.document.remotes().iter().map(|remote| remote.name.as_str()));
        names.find(|name| name.eq_ignore_ascii_case(given)).unwrap_or(given).to_owned()
    }

    /// The key of one of this core's transitions.
    pub fn transition_key(&self, number: u32) -> TransitionKey {
        TransitionKey { run: self.settings.run_id.clone(), number }
    }

    pub fn acts_as_with_quorum(&self) -> bool {
        self.members.online().quorum || self.document.has_quorum_policy(&["ignore"])
    }

    /// The engine's settings for a decision.
    pub fn engine_settings(&self) -> pengine::Settings {
        let online = self.members.online().members.iter().map(|member| NodeMembership::new(&member.name, NodeState::Online));
        pengine::Settings { now: self.now.epoch_s, membership: online.collect(), ..pengine::Settings::default() }
    }

    /// Makes earlier settings those of the present moment. The list of a fleet's members rarely has to be made anew.
    pub fn refresh_settings(&self, settings: &mut pengine::Settings) {
        let members = self.members.online().members.iter().map(|member| &member.name);
        if !members.eq(settings.membership.iter().map(|known| &known.node)) {
            *settings = self.engine_settings();
        }
        settings.now = self.now.epoch_s;
    }

    /// The instances that are active according to a document, which may have only some nodes.
    pub fn active_in(&self, cib: &Cib) -> Vec<PrimitiveStatus> {
        let nodes =
            BTreeSet::from_iter(cib.section("nodes").into_iter().flat_map(ElementRef::children).filter_map(ElementRef::id));
        let members = self.members.online().members.iter();
        let known = members.filter(|member| nodes.contains(member.id.as_str()) || node_state(cib, &member.name).is_some());
        let membership = known.map(|member| NodeMembership::new(&member.name, NodeState::Online)).collect();
        let settings = pengine::Settings { now: self.now.epoch_s, membership, ..pengine::Settings::default() };
        let status = Snapshot::read_under(cib, &settings, Policy::Careful).status();
        status.primitives_with_connections().into_iter().filter(|primitive| !primitive.nodes.is_empty()).cloned().collect()
    }

    /// Where resources are active.
    pub fn active_resources(&self) -> ActiveResources {
        ActiveResources::of(&mut Snapshot::read_under(self.document.cib(), &self.engine_settings(), Policy::Careful))
    }
}
