//! Decides what to do. This is a pure state machine: it takes events and returns effects.
//!
//! [`Core::handle`] has no clock: each event comes with the time. The same events give the same effects, so a test can play a
//! whole run of the daemon, with any agents and at any speed.

mod acl;
mod actions;
mod agent;
mod agent_requests;
mod attributes;
mod authority;
mod backoff;
pub mod change;
mod cleanup;
mod command;
mod configuration;
mod corosync;
mod decision;
mod decision_timer;
mod document;
mod embedding;
mod event;
mod extended_requests;
mod failure_counts;
mod fencing;
mod forecast;
mod forecast_text;
mod guard;
mod health;
mod held_changes;
mod independence;
mod input_writer;
mod known_nodes;
mod load;
mod local_copy;
mod membership;
mod metrics;
mod migrations;
mod name;
mod notifications;
mod offline;
mod open_commands;
mod operation;
mod option;
mod own_schema;
mod own_settings;
mod precedence;
mod recording;
mod rehearsal;
mod removal;
mod removed_order;
mod replaced_agents;
mod request_record;
mod request_source;
mod requests;
mod restart;
mod results;
mod runner;
mod running_parameters;
mod saving;
mod settings;
mod shared;
mod shutdown;
mod state_change;
mod status;
mod status_change;
mod step;
mod storable;
mod takeover;
mod thresholds;
mod tickets;
mod transitions;
mod unsupported;

use std::collections::{BTreeMap, BTreeSet};

use pengine::record::TicketStates;
use pengine::{Cib, CibError};
use pengine_control::{Event as ClusterEvent, Happening, TransitionState};
use serde::{Deserialize, Serialize};

pub use acl::{Requester, are_enabled as acls_are_enabled, may_follow};
pub use agent::*;
pub use authority::Authority;
pub use change::Forget;
pub use command::{Command, Digests, ReportSource, Work, WorkerReport};
pub use configuration::SaveDemand;
pub use corosync::{CorosyncState, HEARTBEAT_MS};
pub use document::{Document, Draft, Primitives, version_of};
pub use document::{base_name, section};
pub use event::*;
pub(crate) use fencing::split_fencing_key;
pub use fencing::{ASK_AUTOMATIC, HISTORY_SECTION, IS_AUTOMATIC, lists, watchdog_problem};
pub use fencing::{Banishment, WATCHDOG_AGENT};
pub use forecast_text::{effect_text, forecast_text, outcome_text};
pub use guard::Checks;
pub use health::FAILED_ALERT;
pub use known_nodes::NodeList;
pub(crate) use known_nodes::configured_nodes;
pub use local_copy::LocalCopy;
pub use metrics::metric;
pub use offline::answer_offline;
pub use operation::{Operation, RecurringKey};
pub use option::{ClusterOption, use_old_option_names};
pub use own_schema::{own_schema, parse_noting_schema, set_own_schema, with_own_schema};
pub use recording::execution_status;
pub(crate) use recording::reason_of;
pub(crate) use rehearsal::{Rehearsal, ideal_device_answer};
pub use removal::{REMOVAL_STEP, stops_before_removal};
pub use request_record::NO_TRANSITION;
pub use request_source::RequestDetails;
pub use request_source::{Author, RequestSource};
pub use settings::{ResumeState, Settings};
pub use shared::{JoinedDaemon, SharedChange, SharedState};
pub use state_change::{RecordedResult, StateChange};
pub use status_change::name_in_state;
pub use step::{Step, TransitionInput};
pub use takeover::{NodeDetails, StartState, Takeover};
pub use tickets::Tickets;
pub use unsupported::unsupported as unsupported_resources;

use backoff::Backoff;
use configuration::ConfigurationChanges;
use decision_timer::DecisionTimer;
use fencing::FencingState;
use metrics::Counters;
use open_commands::{OpenCommands, Purpose};
use runner::TransitionRunner;
use saving::PlannerCache;
use shared::TransitionKey;
use shutdown::Shutdown;
use transitions::{ActionPlace, Transitions};

/// Transient attributes of a node, by name. They last until the node restarts.
pub type Attributes = BTreeMap<String, String>;

/// The part of the daemon that decides.
///
/// Most fields are structs that manage their own state. The methods of `Core` connect them.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Core {
    settings: Settings,
    now: Now,
    document: Document,
    #[serde(skip)]
    planner: PlannerCache,
    membership: Membership,
    node_list: NodeList,
    /// What the online nodes have said about themselves, by name.
    nodes: BTreeMap<String, NodeDetails>,
    corosync: Option<CorosyncState>,
    commands: OpenCommands,
    transitions: Transitions,
    timer: DecisionTimer,
    backoff: Backoff,
    fencing: FencingState,
    shared: SharedState,
    /// The transitions of earlier terms that still owe notifications.
    inherited: BTreeSet<TransitionKey>,
    configuration: ConfigurationChanges,
    removals: removal::Removals,
    requested: request_record::RequestRecord,
    /// The last configuration that demoted instances were compared with.
    compared_configuration: Option<pengine_control::Version>,
    shutdown: Shutdown,
    counters: Counters,
    /// The caller wants the inputs of transitions.
    keeps_inputs: bool,
    #[serde(skip)]
    effects: Vec<AnyEffect>,
    #[serde(skip)]
    inputs: Vec<TransitionInput>,
}

impl Core {
    /// Creates a core from a configuration. It doesn't know yet what runs.
    ///
    /// # Errors
    ///
    /// The configuration can't be parsed again. This doesn't happen with one that was parsed before.
    pub fn new(settings: Settings, cib: &Cib, now: Now) -> Result<Self, CibError> {
        Ok(Self::resume(settings, Document::new(cib)?, ResumeState::default(), now))
    }

    /// Creates a core that continues with a document. It decides when all earlier commands have ended.
    #[must_use]
    pub fn resume(settings: Settings, document: Document, resume_state: ResumeState, now: Now) -> Self {
        Self::take_over(settings, document, resume_state, Takeover::default(), now)
    }

    /// Like [`Core::resume`], with the state that all nodes have.
    pub fn take_over(
        settings: Settings,
        mut document: Document,
        resume_state: ResumeState,
        takeover: Takeover,
        now: Now,
    ) -> Self {
        document.set_time(now.epoch_s);
        let mut core = Self {
            commands: OpenCommands::resume(resume_state.term, resume_state.open_commands, &document, now),
            fencing: FencingState::new(&document, resume_state.watchdogs),
            settings,
            now,
            document,
            planner: PlannerCache::default(),
            membership: Membership::default(),
            node_list: NodeList::default(),
            transitions: Transitions::new(resume_state.transitions),
            timer: DecisionTimer::new(now, resume_state.without_quorum_since),
            backoff: Backoff::default(),
            inherited: takeover.shared.notifications.transitions(),
            shared: takeover.shared,
            nodes: takeover.nodes,
            corosync: takeover.corosync,
            configuration: ConfigurationChanges::default(),
            removals: removal::Removals::default(),
            requested: request_record::RequestRecord::default(),
            compared_configuration: None,
            shutdown: Shutdown::default(),
            counters: Counters::default(),
            keeps_inputs: true,
            effects: Vec::new(),
            inputs: Vec::new(),
        };
        core.share(SharedChange::Coordinator { run: core.settings.run_id.clone(), now_ms: now.monotonic_ms });
        core
    }

    /// The document.
    #[must_use]
    pub fn document(&self) -> &Document {
        &self.document
    }

    /// Restores the tickets of an earlier run.
    pub fn restore_tickets(&mut self, tickets: &TicketStates) {
        self.document.set_tickets(tickets);
    }

    /// Restores the attributes of a node from an earlier run.
    pub fn restore_attributes(&mut self, node: &str, attributes: &Attributes) {
        for (name, value) in attributes {
            let (node, name, value) = (node.to_owned(), name.clone(), Some(value.clone()));
            self.document.apply(&StateChange::Attribute { node, name, value });
        }
    }

    /// How many transitions there were.
    #[must_use]
    pub fn transitions(&self) -> u32 {
        self.transitions.count()
    }

    /// Handles an event. Returns the effects in the order in which they must be carried out.
    pub fn handle(&mut self, now: Now, event: CoreEvent) -> Vec<CoreEffect> {
        let effects = self.react(now, event).into_iter().filter_map(AnyEffect::released).collect();
        let step = Step { effects, inputs: self.take_inputs() };
        step.into_effects(|transition, xml| CoreEffect::Archive { transition, xml })
    }

    /// Takes the inputs of the transitions that began since the last call.
    pub fn take_inputs(&mut self) -> Vec<TransitionInput> {
        std::mem::take(&mut self.inputs)
    }

    /// Like [`Core::handle`], but leaves inputs for [`Core::take_inputs`].
    pub fn react(&mut self, now: Now, event: CoreEvent) -> Vec<AnyEffect> {
        self.now = now;
        self.document.set_time(now.epoch_s);
        match event {
            CoreEvent::MembershipChanged(membership) => self.handle_membership(membership),
            CoreEvent::NodeListChanged(node_list) => self.handle_node_list(node_list),
            CoreEvent::WorkerReported(report) => self.handle_report(*report),
            CoreEvent::Request(request, what) => self.answer(request, &RequestSource::default(), what),
            CoreEvent::UserRequest(source, request, what) => self.answer_for(&source, request, what),
            CoreEvent::Saved(version, result) => self.saved(version, result),
            CoreEvent::Tick => self.handle_tick(),
            CoreEvent::ShutdownRequested(node) => self.request_shutdown(node),
            CoreEvent::LeaveServices => self.leave_services(),
        }
        self.start_actions();
        self.release_held_changes();
        self.continue_removals();
        std::mem::take(&mut self.effects)
    }

    /// When the next [`CoreEvent::Tick`] is needed, in milliseconds of the clock of [`Now::monotonic_ms`].
    #[must_use]
    pub fn deadline(&self) -> Option<u64> {
        if self.shutdown.leaves_services() {
            return None;
        }
        let deadlines = [
            self.next_decision(),
            self.fencing_deadline(),
            self.commands.deadline(),
            self.shared.attributes.deadline(),
            self.configuration.deadline(),
        ];
        deadlines.into_iter().flatten().min()
    }

    fn handle_tick(&mut self) {
        if self.shutdown.leaves_services() {
            return;
        }
        self.continue_fencing();
        self.release_attributes(self.now.monotonic_ms);
        self.give_up_late_commands();
        if self.next_decision().is_some_and(|at| at <= self.now.monotonic_ms)
            && let Some(cause) = self.timer.take_due(self.now)
        {
            self.decide(&cause);
        }
    }

    /// When the next decision is made, in milliseconds; none while something has to end first. Agents that are running get a moment to
    /// end. After that, a decision is made for everything that doesn't depend on them.
    fn next_decision(&self) -> Option<u64> {
        // A new member must be saved in the configuration before it runs anything. Otherwise a cluster that lost all its daemons would not
        // know that this node may run services.
        let has_to_wait = self.configuration.reconciles_nodes()
            || self.shared.fencing.is_active()
            || self.transitions.current().is_some_and(|runner| runner.abort_cause().is_none())
            || self.commands.has_fencing();
        if has_to_wait { None } else { self.timer.deadline(self.is_busy()) }
    }

    /// Whether a transition, an agent or fencing is running.
    fn is_busy(&self) -> bool {
        !self.transitions.is_empty() || !self.commands.is_empty() || self.shared.fencing.is_active()
    }

    /// Requests a new decision, because something happened that may change what has to be done.
    fn request_decision(&mut self, cause: &str) {
        if self.transitions.abort(cause) {
            self.timer.start_grace(self.now);
        }
        let delay = self.document.time_ms(ClusterOption::TransitionDelay).unwrap_or(0);
        self.timer.wait_for_events(self.now, delay.into());
        self.timer.request(self.now, 0, cause);
    }

    /// Changes the state.
    fn change_state(&mut self, change: StateChange) {
        self.document.apply(&change);
        self.emit(CoreEffect::StateChanged(Box::new(change)));
    }

    /// Changes the state that all nodes have.
    fn share(&mut self, change: SharedChange) {
        self.shared.apply(&change, &mut self.document);
        self.effects.push(AnyEffect::Share(change));
    }

    fn emit(&mut self, effect: CoreEffect) {
        self.effects.push(AnyEffect::Released(effect));
    }

    /// Whether this is the name of the core's own node.
    fn is_local(&self, node: &str) -> bool {
        node.eq_ignore_ascii_case(&self.settings.node)
    }

    /// What the coordinator is doing.
    fn transition_state(&self) -> TransitionState {
        match self.transitions.current() {
            _ if self.shutdown.leaves_services() || self.shutdown.is_leaving(&self.settings.node) => TransitionState::Stopping,
            Some(runner) if runner.abort_cause().is_some() => TransitionState::Aborting,
            Some(_) => TransitionState::Running,
            None if self.transitions.count() == 0 && self.counters.decisions == 0 => TransitionState::Starting,
            None if self.timer.is_due(self.now) => TransitionState::Aborting,
            None if self.is_busy() => TransitionState::Running,
            None => TransitionState::Idle,
        }
    }

    fn publish(&mut self, what: Happening) {
        self.emit(CoreEffect::Publish(ClusterEvent { at: self.now.epoch_s, what }));
    }
}
