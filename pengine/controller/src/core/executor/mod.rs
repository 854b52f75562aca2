//! Decides when a decision is due, carries out its plan, and records the results.

mod actions;
mod backoff;
mod decision;
mod decision_timer;
pub(super) mod demotions;
mod due_restarts;
pub(super) mod failed_starts;
pub(super) mod failure_counts;
mod independence;
mod last_primaries;
mod migrations;
pub(super) mod notifications;
mod overtaken_notifications;
mod refusals;
pub(super) mod removed_order;
mod results;
mod runner;
mod running_parameters;
mod shutdown;
mod transitions;
mod unfencing_cycles;

use std::collections::BTreeSet;

use pengine::Planner;
use pengine::audit::Admission;
use pengine::careful::{Decider, Doubts, PlanStep, Triage};
use pengine::cib::Patch;
use pengine_control::{Happening, TransitionState, TransitionStatus, Version};
use serde::{Deserialize, Serialize};

use super::attribute_names::steers_decisions;
use super::context::Context;
use super::fencing::holds_up_decisions;
use super::members::losses::is_left_behind;
use super::members::restarts::awaited_daemons;
use super::open_commands::Purpose;
use super::remotes::reconnection::is_reconnecting;
use super::shared::TransitionKey;
use super::{ClusterOption, Operation, Work, WorkerReport, base_name};
use backoff::Backoff;
use decision_timer::DecisionTimer;
use runner::TransitionRunner;
pub(super) use transitions::ActionPlace;
use transitions::Transitions;

/// The part of the core that plans and runs transitions.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Executor {
    /// It only saves time, so a restored core begins with an empty one.
    #[serde(skip)]
    decider: Decider,
    /// The engine's settings for the last decision.
    #[serde(skip)]
    settings: pengine::Settings,
    /// The last decision has found all resources managed.
    #[serde(skip)]
    manages_all: bool,
    /// The only primitives whose histories may end with a demotion. None until all histories have been searched.
    #[serde(skip)]
    demoted: Option<BTreeSet<String>>,
    transitions: Transitions,
    /// Steps may be waiting only because a batch is full.
    #[serde(default)]
    has_full_batch: bool,
    timer: DecisionTimer,
    backoff: Backoff,
    /// The transitions that still owe notifications, but have no runner: those of earlier terms, and those with late ones.
    inherited: BTreeSet<TransitionKey>,
    /// The last configuration that demoted instances were compared with.
    compared_configuration: Option<Version>,
    /// The primitives and nodes of the replicas that an earlier controller had yet to restart.
    #[serde(default)]
    pub(super) inherited_restarts: BTreeSet<(String, String)>,
}

/// What the executor is told.
#[derive(Debug, Clone)]
pub(super) enum ExecutorInput {
    /// Start no further action, and decide again.
    Interrupt {
        cause: String,
    },
    /// The same if the transition may depend on these node attributes. Otherwise decide again after it.
    AttributesChanged {
        names: Vec<String>,
        cause: String,
    },
    /// Start no further action.
    Abort {
        cause: String,
    },
    /// Start nothing any more, not even notifications.
    Halt,
    DecideAfter {
        delay_ms: u64,
        cause: String,
    },
    /// Decide nothing before this moment, in milliseconds.
    DecideNotBefore(u64),
    /// Somebody has changed something, so actions that had no lasting effect may work now.
    ForgetRepetitions,
    Report(Box<WorkerReport>),
    /// A fencing that an action waits for has ended.
    ActionEnded {
        place: ActionPlace,
        success: bool,
    },
    /// No operation that was commanded on this node will report any more: it was fenced, or its connection has changed.
    NodeUnreachable(String),
    /// Run these operations without a plan, in place of some whose results were lost.
    Resume(Vec<Operation>),
    GiveUpLateCommands,
    SendInheritedNotifications,
    /// Members are gone. The transitions end here, except for the notifications that they owe.
    BeginTerm,
}

/// Whether a transition has done all that it can without a fencing that has failed before. Such an attempt may take minutes (STON-51).
fn only_retries_fencing(context: &Context, runner: &TransitionRunner) -> bool {
    let is_retry = |step| is_fencing_retry(context, step);
    context.shared.fencing.is_active() && runner.last_running_steps().is_some_and(|mut steps| steps.all(is_retry))
}

fn is_fencing_retry(context: &Context, step: &PlanStep) -> bool {
    step.fencing().is_some() && step.node().is_some_and(|node| is_left_behind(context, node))
}

impl Executor {
    /// An executor that continues after this number of transitions.
    pub fn new(context: &Context, transitions: u32) -> Self {
        Self {
            decider: Decider::default(),
            settings: pengine::Settings::default(),
            manages_all: false,
            demoted: None,
            transitions: Transitions::new(transitions),
            has_full_batch: false,
            timer: DecisionTimer::new(context.now),
            backoff: Backoff::default(),
            inherited: context.shared.notifications.transitions(),
            compared_configuration: None,
            inherited_restarts: BTreeSet::new(),
        }
    }

    pub fn handle(&mut self, context: &mut Context, input: ExecutorInput) {
        match input {
            ExecutorInput::Interrupt { cause } => self.interrupt(context, &cause),
            ExecutorInput::AttributesChanged { names, cause } => self.follow_attributes(context, &names, &cause),
            ExecutorInput::Abort { cause } => drop(self.transitions.abort(&cause)),
            ExecutorInput::Halt => self.transitions.halt("the daemon is shutting down"),
            ExecutorInput::DecideAfter { delay_ms, cause } => self.timer.request(context.now, delay_ms, &cause),
            ExecutorInput::DecideNotBefore(moment_ms) => self.timer.wait_until(moment_ms),
            ExecutorInput::ForgetRepetitions => self.backoff.reset(),
            ExecutorInput::Report(report) => {
                let demotion = report.source.operation().filter(|operation| operation.action == "demote");
                if let Some((known, demotion)) = self.demoted.as_mut().zip(demotion) {
                    known.insert(base_name(&demotion.resource).to_owned());
                }
                self.handle_report(context, *report);
            }
            ExecutorInput::ActionEnded { place, success } => self.end_action(context, place, success),
            ExecutorInput::NodeUnreachable(node) => self.give_up_operations_on(context, &node),
            ExecutorInput::Resume(operations) => {
                for operation in operations {
                    context.command(operation.node.clone(), Work::Operation(Box::new(operation)), Some(Purpose::Earlier));
                }
            }
            ExecutorInput::GiveUpLateCommands => self.give_up_late_commands(context),
            ExecutorInput::SendInheritedNotifications => self.send_inherited_notifications(context),
            ExecutorInput::BeginTerm => self.begin_term(context),
        }
    }

    /// The primitives that swap their nodes in the running transition without waiting for each other.
    pub fn swapping(&self) -> &[String] {
        self.transitions.current().map_or(&[], |runner| &runner.plan().swapping)
    }

    pub fn planner(&self) -> &Planner {
        self.decider.planner()
    }

    /// Whether the placer's model proves that a patch is admitted.
    pub fn proves_admission(&mut self, context: &mut Context, patch: &Patch, admission: &Admission) -> bool {
        context.refresh_settings(&mut self.settings);
        self.is_settled(context) && context.document.proves_admission(&mut self.decider, &self.settings, patch, admission)
    }

    /// Sets the healthy resources apart, other than some, if the cluster is planned by component.
    pub fn triage(&self, context: &Context, resources: &[&str]) -> Option<Triage> {
        context.unsupported().is_empty().then_some(())?;
        let hidden = context.shared.attributes.iter().filter(|(_, attribute)| !attribute.hidden.is_empty());
        let attributes = &Vec::from_iter(hidden.map(|(name, _)| name.as_str()));
        self.decider.triage(context.document.cib(), &context.engine_settings(), Doubts { resources, attributes })
    }

    /// Whether it is known that no resource is unmanaged, in maintenance or blocked.
    pub fn manages_all(&self) -> bool {
        self.manages_all
    }

    fn interrupt(&mut self, context: &Context, cause: &str) {
        if self.transitions.abort(cause) {
            self.timer.start_grace(context.now);
        }
        let delay = context.document.time_ms(ClusterOption::TransitionDelay).unwrap_or(0);
        self.timer.wait_for_events(context.now, delay.into());
        self.timer.request(context.now, 0, cause);
    }

    /// What agents record all the time must not interrupt a recovery. That would begin with its notifications again and again, and never
    /// get past them (EXEC-38).
    fn follow_attributes(&mut self, context: &Context, names: &[String], cause: &str) {
        let is_running = self.transitions.current().is_some_and(|runner| runner.abort_cause().is_none());
        if is_running && !names.iter().any(|name| steers_decisions(context.document.cib(), name)) {
            self.timer.request(context.now, 0, cause);
        } else {
            self.interrupt(context, cause);
        }
    }

    fn begin_term(&mut self, context: &mut Context) {
        let online: BTreeSet<String> = context.online_nodes().map(str::to_owned).collect();
        context.commands.begin_term(|node| online.contains(node));
        let next = Transitions::new(self.transitions.count());
        for number in std::mem::replace(&mut self.transitions, next).numbers() {
            context.publish(Happening::Ended { number, complete: false });
        }
        self.inherited = context.shared.notifications.transitions();
    }

    /// How many transitions there were.
    pub fn transition_count(&self) -> u32 {
        self.transitions.count()
    }

    /// When the next decision is made, in milliseconds; none while something has to end first. Agents that are running get a moment to
    /// end. After that, a decision is made for everything that doesn't depend on them.
    pub fn next_decision(&self, context: &Context) -> Option<u64> {
        let has_to_wait = holds_up_decisions(context)
            || self
                .transitions
                .current()
                .is_some_and(|runner| runner.abort_cause().is_none() && !only_retries_fencing(context, runner));
        let due_ms = self.timer.deadline(self.is_busy(context)).filter(|_| !has_to_wait && !is_reconnecting(context))?;
        Some(due_ms.max(awaited_daemons(context).into_values().min().unwrap_or(0)))
    }

    /// Whether a transition, an agent or fencing is running.
    pub fn is_busy(&self, context: &Context) -> bool {
        !self.transitions.is_empty() || !context.commands.is_empty() || context.shared.fencing.is_active()
    }

    /// Whether nothing runs or is due now.
    pub fn is_at_rest(&self, context: &Context) -> bool {
        !self.is_busy(context) && !self.timer.is_due(context.now)
    }

    /// Whether all is done that can be done, until something happens.
    pub fn is_settled(&self, context: &Context) -> bool {
        context.counters.decisions > 0 && !self.is_busy(context) && !self.timer.is_requested()
    }

    /// Whether some resources may have no history only because they aren't probed yet.
    pub fn is_probing(&self, context: &Context) -> bool {
        (context.counters.decisions == 0 && self.timer.is_due(context.now) && awaited_daemons(context).is_empty())
            || self.transitions.current().is_some_and(TransitionRunner::has_open_probes)
            || context.commands.operations().any(Operation::is_probe)
    }

    /// The resources whose actions are postponed, because they are repeated without lasting effect.
    pub fn repeated(&self) -> &[String] {
        self.backoff.repeated()
    }

    /// What the coordinator is doing.
    pub fn state(&self, context: &Context) -> TransitionState {
        match self.transitions.current() {
            _ if context.members.leaves_services() || context.members.is_leaving(&context.settings.node) => {
                TransitionState::Stopping
            }
            Some(runner) if runner.abort_cause().is_some() => TransitionState::Aborting,
            Some(_) => TransitionState::Running,
            None if self.transitions.count() == 0 && context.counters.decisions == 0 => TransitionState::Starting,
            None if self.timer.is_due(context.now) => TransitionState::Aborting,
            None if self.is_busy(context) => TransitionState::Running,
            None => TransitionState::Idle,
        }
    }

    /// The same with its progress.
    pub fn status(&self, context: &Context) -> TransitionStatus {
        let (done, total) = self.transitions.current().map_or((0, 0), TransitionRunner::progress);
        let running = context.commands.iter().map(|command| format!("{} on {}", command.key(), command.place()));
        TransitionStatus {
            state: self.state(context),
            number: self.transitions.count(),
            done,
            total,
            running: running.collect(),
            next_check: self.timer.next_check(context.now),
        }
    }
}
