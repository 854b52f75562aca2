//! Decides what to do. This is a pure state machine: it takes inputs and returns outputs.
//!
//! It has no clock: each input comes with the time. The same inputs give the same outputs, so a test can play a whole run of the
//! daemon, with any agents and at any speed.
//!
//! The work is done by parts that own their state: the `Executor`, the `Fencer` and the `Configurator`. They share a
//! `Context`, and reach each other only by signals. [`Core`] routes the inputs and the signals.

mod acl;
mod action_logger;
mod agent;
mod attribute_names;
mod attributes;
mod authority;
mod call;
mod calls;
mod catalog;
pub mod change;
mod command;
mod configurator;
mod context;
mod corosync;
mod document;
mod embedding;
mod event;
mod executor;
mod fencing;
mod input_writer;
mod instances;
mod invariants;
mod journal;
mod known_nodes;
mod load;
mod members;
mod obstacles;
mod open_commands;
mod operation;
mod option;
mod overview;
mod own_schema;
mod process_exit;
mod recording;
mod recovery_trial;
mod rehearsal;
mod rehearsed_agents;
mod remotes;
mod restarted_primaries;
pub(crate) mod saving;
mod serving_primaries;
mod settings;
mod shared;
mod started;
mod state_change;
mod status_change;
mod step;
mod storable;
mod takeover;
#[cfg(test)]
mod tests;
mod tickets;
mod unproven_checks;
mod unsupported;
mod urgency;

use std::collections::BTreeMap;

pub use acl::{Requester, are_enabled as acls_are_enabled, has_digests, may_follow, may_only_read};
pub use action_logger::ActionLogger;
pub use agent::*;
pub use attributes::increment_in;
pub use authority::{Authority, may_have_rival};
pub use call::{Address, Answer, Ask, Author, Call, Caller, FenceRequest, Mode, OnStuckRemoval, Terms};
pub use calls::local_copy::LocalCopy;
pub use calls::offline::answer_offline;
pub use calls::section_answer;
pub use change::Forget;
pub use change::records::FAILED_ALERT;
pub use command::{Command, Digests, Extension, ReportSource, Work, WorkerReport};
pub use configurator::SaveDemand;
pub use configurator::guard::Checks;
pub use configurator::own_settings::has_no_use_for_fencing;
use configurator::{Configurator, ConfiguratorInput};
use context::{Context, Signal, Situation};
pub use corosync::{CorosyncState, HEARTBEAT_MS};
pub(crate) use document::configuration_text;
pub use document::{DAEMON, Document, Draft, Primitives, base_name, section};
pub use event::*;
use executor::{Executor, ExecutorInput};
pub use fencing::reset_times::SbdTimes;
pub(crate) use fencing::split_fencing_key;
pub use fencing::{ASK_AUTOMATIC, Banishment, HISTORY_SECTION, IS_AUTOMATIC, WATCHDOG_AGENT, lists, watchdog_problem};
use fencing::{Fencer, FencerInput};
pub(crate) use instances::Nodes;
pub use journal::NO_TRANSITION;
pub(crate) use known_nodes::configured_nodes;
pub use known_nodes::{NodeList, TO_BE_REMOVED};
pub use members::continuation::Continuation;
pub use members::memo::{LastCopy, NodeMemo, NodeNote};
pub use members::planned_restart::PLANNED_RESTART;
pub(crate) use members::work_memo::Monitor;
pub use members::work_memo::{WorkMemo, WorkNote};
pub use obstacles::{Obstacle, WatchdogFlaw, obstacles};
pub use operation::{Operation, RecurringKey};
pub use option::{ClusterOption, use_old_option_names};
use overview::Overview;
pub use overview::metric_family::{MetricFamily, metric};
pub use overview::survey::Survey;
pub use overview::troubles::{Course, Trouble};
pub use own_schema::{own_schema, parse_noting_schema, set_own_schema, with_own_schema};
use pengine::cib::TimeZone;
use pengine::record::TicketStates;
use pengine::{Cib, CibError};
pub use process_exit::{ExitKind, ProcessExit};
pub use recording::execution_status;
pub(crate) use recording::reason_of;
pub(crate) use recovery_trial::{is_like_trial, would_only_restart};
pub(crate) use rehearsal::{Rehearsal, ideal_device_answer};
pub use remotes::channel::{ChannelEnd, ChannelEvent, Greeting};
pub use remotes::fenced_elsewhere::FencedRemote;
pub use remotes::planning::FORMER_REMOTES;
pub use remotes::state::{RemoteState, has_remote_states};
pub use restarted_primaries::follower_of_restarted_primary;
use serde::{Deserialize, Serialize};
pub use settings::{ResumeState, Settings};
pub(crate) use shared::DueRestart;
pub use shared::{FencingChange, JoinedDaemon, Progress, ReportCount, SharedChange, SharedState, Successions};
pub(crate) use started::StartedInstances;
pub use started::{InstanceChange, StartedInstance};
pub use state_change::{RecordedResult, StateChange};
pub use status_change::name_in_state;
pub use step::TransitionInput;
pub use takeover::{Continuity, NodeDetails, StartState, Takeover};
pub use tickets::Tickets;
pub use unsupported::unsupported as unsupported_resources;
pub use urgency::Urgency;

pub use crate::verdict::version_of;

/// Transient attributes of a node, by name. They last until the node restarts.
pub type Attributes = BTreeMap<String, String>;

/// The part of the daemon that decides.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Core {
    context: Context,
    executor: Executor,
    fencer: Fencer,
    configurator: Configurator,
}

impl Core {
    /// Creates a core from a configuration. It doesn't know yet what runs.
    ///
    /// # Errors
    ///
    /// The configuration can't be parsed again. This doesn't happen with one that was parsed before.
    pub fn new(settings: Settings, cib: &Cib, now: Now) -> Result<Self, CibError> {
        Ok(Self::take_over(settings, Document::new(cib)?, ResumeState::default(), Takeover::default(), now))
    }

    /// Creates a core that continues with a document and the state that all nodes have. It decides when all earlier commands have ended.
    pub fn take_over(settings: Settings, document: Document, resume_state: ResumeState, takeover: Takeover, now: Now) -> Self {
        let transitions = resume_state.transitions;
        let context = Context::new(settings, document, resume_state, takeover, now);
        let (executor, fencer) = (Executor::new(&context, transitions), Fencer::new(&context.document));
        Self { context, executor, fencer, configurator: Configurator::default() }
    }

    /// The document.
    #[must_use]
    pub fn document(&self) -> &Document {
        &self.context.document
    }

    /// The state that all nodes have beside the document.
    #[must_use]
    pub fn shared(&self) -> &SharedState {
        &self.context.shared
    }

    /// The values of a private attribute, by node.
    #[must_use]
    pub fn private_values(&self, name: &str) -> BTreeMap<String, String> {
        let values = self.context.shared.attributes.get(name).into_iter().flat_map(|attribute| &attribute.hidden);
        values.filter_map(|(node, value)| Some((node.clone(), value.clone()?))).collect()
    }

    /// The metrics of each node, resource and problem. They are no part of the answer to [`Ask::Metrics`], which travels to all nodes.
    #[must_use]
    pub fn labelled_metrics(&self) -> String {
        self.overview().labelled_metrics()
    }

    /// What is wrong with the cluster now.
    #[must_use]
    pub fn survey(&self, evidence: &[pengine_control::Evidence]) -> Survey {
        self.overview().survey(evidence)
    }

    /// Restores the tickets of an earlier run.
    pub fn restore_tickets(&mut self, tickets: &TicketStates) {
        self.context.document.set_tickets(tickets);
    }

    /// Restores the attributes of a node from an earlier run.
    pub fn restore_attributes(&mut self, node: &str, attributes: &Attributes) {
        for (name, value) in attributes {
            let (node, name, value) = (node.to_owned(), name.clone(), Some(value.clone()));
            self.context.document.apply(&StateChange::Attribute { node, name, value });
        }
    }

    /// Sets the time zone for rules, and decides again if it has changed.
    pub fn set_time_zone(&mut self, now: Now, zone: &TimeZone) {
        let has_changed = self.document().cib().zone_or_utc() != *zone;
        self.context.document.set_time_zone(zone);
        // The first decision waits for the members.
        if has_changed && self.context.counters.decisions > 0 {
            self.context.now = now;
            self.context.request_decision("the time zone changed");
            self.route();
        }
    }

    /// Learns what corosync says now. [`CoreInput::NodeListChanged`] must follow.
    pub fn set_corosync(&mut self, corosync: CorosyncState) {
        self.context.members.set_corosync(corosync);
    }

    /// A node could save the configuration, or could not.
    pub fn note_disk(&mut self, node: &str, error: Option<String>) {
        self.context.members.note_disk(node, error);
    }

    /// A node has given a command more time.
    pub fn extend_command(&mut self, now: Now, node: &str, extension: Extension) {
        self.context.commands.extend(node, extension, &self.context.document, now);
    }

    /// How many transitions there were.
    #[must_use]
    pub fn transitions(&self) -> u32 {
        self.executor.transition_count()
    }

    /// The version of the configuration that is being saved.
    #[must_use]
    pub fn saving(&self) -> Option<pengine_control::Version> {
        self.configurator.saving()
    }

    /// Whether that must not wait long for a disk.
    #[must_use]
    pub fn is_save_urgent(&self) -> bool {
        self.configurator.is_save_urgent(&self.context)
    }

    /// Whether an operation has been commanded, and has not ended.
    #[must_use]
    pub fn has_open_operations(&self) -> bool {
        self.context.commands.operations().next().is_some()
    }

    /// What the change needs that is being saved.
    pub fn save_demand(&self) -> SaveDemand {
        self.configurator.save_demand(&self.context)
    }

    /// Takes the inputs of the transitions that began since the last call.
    pub fn take_inputs(&mut self) -> Vec<TransitionInput> {
        self.context.journal.take_inputs()
    }

    /// Handles an input. Returns the outputs in the order in which they must be carried out.
    pub fn react(&mut self, now: Now, input: CoreInput) -> Vec<CoreOutput> {
        let earlier = if matches!(input, CoreInput::Tick) { self.context.commands.len() } else { 0 };
        self.step_beside(earlier, now, |core| match input {
            CoreInput::MembershipChanged(membership) => {
                core.context.members.set_online(membership);
                core.fencer.handle(&mut core.context, FencerInput::ShutOutFenced);
                core.route();
                members::changes::follow_membership(&mut core.context);
            }
            CoreInput::NodeListChanged(node_list) => members::changes::follow_node_list(&mut core.context, node_list),
            CoreInput::WorkerReported(report) => core.context.tell(ExecutorInput::Report(report)),
            CoreInput::Call(address, call) => calls::answer(core, address, *call),
            CoreInput::Saved(version, result) => core.context.tell(ConfiguratorInput::Saved(version, result)),
            CoreInput::Tick => core.tick(),
            CoreInput::ShutdownRequested(node) => members::changes::request_shutdown(&mut core.context, node),
            CoreInput::LeaveServices => members::changes::leave_services(&mut core.context),
        })
    }

    /// Whether a transition or an operation is under way.
    pub(crate) fn is_busy(&self) -> bool {
        self.executor.is_busy(&self.context)
    }

    /// When the next [`CoreInput::Tick`] is needed, in milliseconds of the clock of [`Now::monotonic_ms`].
    #[must_use]
    pub fn deadline(&self) -> Option<u64> {
        if self.context.members.leaves_services() {
            return None;
        }
        let deadlines = [
            self.next_decision(),
            self.executor.next_batch(&self.context),
            fencing::deadline(&self.context),
            self.context.commands.deadline(),
            self.context.shared.attributes.deadline(),
            self.configurator.deadline(),
        ];
        deadlines.into_iter().flatten().min()
    }

    /// Does something at this time, and all that can follow at once.
    fn step(&mut self, now: Now, act: impl FnOnce(&mut Self)) -> Vec<CoreOutput> {
        self.step_beside(0, now, act)
    }

    /// The same with a new batch of commands, beside so many earlier ones.
    fn step_beside(&mut self, earlier: usize, now: Now, act: impl FnOnce(&mut Self)) -> Vec<CoreOutput> {
        self.context.set_time(now);
        self.route();
        act(self);
        self.route();
        self.send(FencerInput::Continue);
        self.send(ExecutorInput::SendInheritedNotifications);
        while self.executor.start_next_step(&mut self.context, earlier) {
            self.route();
        }
        self.executor.end_transitions(&mut self.context, &self.fencer);
        self.route();
        self.send(ConfiguratorInput::Continue);
        if self.executor.is_settled(&self.context) {
            journal::record_rest(&mut self.context);
        }
        self.check_invariants();
        self.context.take_outputs()
    }

    fn tick(&mut self) {
        if self.context.members.leaves_services() {
            return;
        }
        self.send(FencerInput::Continue);
        let now_ms = self.context.now.monotonic_ms;
        attributes::release_attributes(&mut self.context, now_ms);
        self.send(ExecutorInput::GiveUpLateCommands);
        if self.next_decision().is_some_and(|due_ms| due_ms <= now_ms) {
            self.executor.decide_if_due(&mut self.context, &self.fencer);
        }
    }

    /// When the next decision is made, in milliseconds; none while something has to end first.
    fn next_decision(&self) -> Option<u64> {
        // A new member must be saved in the configuration before it runs anything. Otherwise a cluster that lost all its daemons would not
        // know that this node may run services.
        let waits_for_save = self.configurator.reconciles_nodes() || self.configurator.takes_stops_back();
        let due_ms = if waits_for_save { None } else { self.executor.next_decision(&self.context) };
        due_ms.map(|due_ms| due_ms.max(self.fencer.delays_decisions_until(&self.context)))
    }

    fn send(&mut self, signal: impl Into<Signal>) {
        self.context.tell(signal);
        self.route();
    }

    /// Passes on the signals of the parts. What follows from a signal comes before the next one.
    fn route(&mut self) {
        for signal in self.context.take_signals() {
            match signal {
                Signal::Executor(input) => self.executor.handle(&mut self.context, input),
                Signal::Fencer(input) => self.fencer.handle(&mut self.context, input),
                Signal::Configurator(input) => self.configurator.handle(&mut self.context, input),
            }
            self.route();
        }
        self.context.situation =
            Situation { is_at_rest: self.executor.is_at_rest(&self.context), fencing_fails: self.fencer.has_failures() };
    }

    /// What the parts know, for reading only.
    pub(crate) fn overview(&self) -> Overview<'_> {
        Overview::of(&self.context, &self.executor, &self.fencer)
    }
}
