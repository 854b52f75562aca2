//! Starts the steps of plans, and ends the transitions.

use std::collections::BTreeSet;

use pengine::careful::{AgentInput, Plan, PlanStep, StepWork, Verb};
use pengine::cib::ElementRef;
use pengine_control::Happening;

use super::migrations::note_departure;
use super::notifications::note_success;
use super::overtaken_notifications::refresh_if_overtaken;
use super::runner::TransitionRunner;
use super::shutdown::{allow_shutdowns_among, look_at_leaving_nodes_after};
use super::{ActionPlace, Executor};
use crate::core::context::Context;
use crate::core::fencing::{Fencer, FencerInput};
use crate::core::open_commands::Purpose;
use crate::core::remotes::planning::allow_reconnection;
use crate::core::remotes::record_maintenance;
use crate::core::shared::{ActionKey, SharedChange};
use crate::core::status_change::StatusChange;
use crate::core::unproven_checks::name_unproven_checks;
use crate::core::{Operation, RecurringKey, StateChange, Work, base_name};

/// How many commands are open before further ones wait for a tick, which is due at once. A command needs several times the memory of
/// its step, and a large cluster begins with a probe for each resource on each node.
const BATCH: usize = 1024;

impl Executor {
    /// When the next batch of steps starts, in milliseconds.
    pub fn next_batch(&self, context: &Context) -> Option<u64> {
        self.has_full_batch.then_some(context.now.monotonic_ms)
    }

    /// Starts one step that may start. Returns whether there was one. So many open commands don't count for the batch.
    pub fn start_next_step(&mut self, context: &mut Context, earlier: usize) -> bool {
        self.has_full_batch = context.commands.len() >= earlier + BATCH;
        if self.has_full_batch {
            return false;
        }
        let Some(place) = self.transitions.start_action(context.commands.load()) else { return false };
        if let Some(step) = self.transitions.runner(place).and_then(|runner| runner.step(place.at)).cloned() {
            self.start_step(context, place, &step);
        }
        true
    }

    /// Ends the transitions that are over.
    pub fn end_transitions(&mut self, context: &mut Context, fencer: &Fencer) {
        for runner in self.transitions.take_ended_earlier().into_iter().chain(self.transitions.take_ended_current()) {
            end_transition(context, fencer, &runner);
            self.end_notifications(context, &runner);
            // A late notification may have waited for the end of this transition, and nothing else need happen after it.
            self.send_inherited_notifications(context);
        }
    }

    fn start_step(&mut self, context: &mut Context, place: ActionPlace, step: &PlanStep) {
        let (resource, node) = (step.instance().unwrap_or_default(), step.node().unwrap_or_default().to_owned());
        match &step.work {
            StepWork::Call(call) => return self.start_operation(context, place, step, call),
            StepWork::Fence(order) => {
                let action = ActionKey { transition: context.transition_key(place.transition), action: step.id };
                return context.tell(FencerInput::Action { place, action, target: node, order: order.clone() });
            }
            StepWork::Milestone if step.verb == Verb::Fence => context.tell(FencerInput::GuestStopped(node)),
            StepWork::Milestone => {}
            StepWork::Maintenance(nodes) => record_maintenance(context, nodes),
            StepWork::Shutdown => allow_shutdowns_among(context, &self.transitions, [node].into()),
            StepWork::ClearFailures => self.clear_failures_of_action(context, resource, &node),
            StepWork::DropHistory { alias, may_end_lock } => {
                if *may_end_lock {
                    context.decide_after(0, &format!("a resource's operation history on {node} was cleared"));
                }
                let names = step.instance.iter().chain(alias).map(ToString::to_string).collect();
                context.change_state(StateChange::HistoriesRemoved { node, names });
            }
            StepWork::CancelRecurring { action, interval_ms } => {
                let key = RecurringKey { resource: resource.to_owned(), action: action.to_string(), interval_ms: *interval_ms };
                context.change_state(StateChange::RecurringCancelled { node, key });
            }
        }
        self.end_action(context, place, true);
    }

    pub(super) fn end_action(&mut self, context: &mut Context, place: ActionPlace, success: bool) {
        let Some(step) = self.transitions.runner(place).and_then(|runner| runner.step(place.at)) else { return };
        // Failed fencing has its own pauses.
        if success || step.fencing().is_none() {
            self.backoff.step_ended(step, context.now.monotonic_ms);
        }
        let key = ActionKey { transition: context.transition_key(place.transition), action: step.id };
        self.transitions.end_action(place, success);
        if success {
            note_success(context, key);
        }
    }

    fn start_operation(&mut self, context: &mut Context, place: ActionPlace, step: &PlanStep, call: &AgentInput) {
        let Some(operation) = Operation::of_step(step, place.transition, &context.settings.run_id) else {
            return self.end_action(context, place, false);
        };
        let Some(mut operation) = refresh_if_overtaken(context, operation) else { return self.end_action(context, place, true) };
        if context.is_remote(&operation.node) && !context.is_online(&operation.node) {
            // The transition goes on, because it may be about to connect the node. Nobody heeds the result of a notification.
            let is_notification = operation.notification().is_some();
            if !is_notification {
                context.decide_after(0, &format!("{} is not connected", operation.node));
            }
            return self.end_action(context, place, is_notification);
        }
        operation.is_fatal = call.is_fatal;
        allow_reconnection(context, &mut operation);
        name_unproven_checks(context, &mut operation);
        if let Some(since) = &call.lock_since {
            operation.set_lock(since);
        }
        let node = operation.node.clone();
        note_departure(context, &operation);
        if operation.cancels_recurring() {
            cancel_all_recurring(context, &operation);
        }
        // Only such an entry tells the next host of a remote node that a result is missing.
        if operation.changes_role() && (operation.is_recorded_as_pending() || context.is_remote(&node)) {
            let operation = Box::new(operation.clone());
            context.share(SharedChange::Status(StatusChange::OperationPending { operation, at: context.now.epoch_s }));
        }
        let delayed = operation.recurring_key().filter(|_| operation.start_delay_ms() > 0);
        if let Some(key) = delayed {
            // Every decision requests it again until the history has a result of it.
            context.commands.add_delayed(node.clone(), key);
            context.command(node, Work::Operation(Box::new(operation)), None);
            return self.end_action(context, place, true);
        }
        context.publish(Happening::Began { key: operation.key(), node: node.clone() });
        context.command(node, Work::Operation(Box::new(operation)), Some(Purpose::Action(place)));
    }
}

fn end_transition(context: &mut Context, fencer: &Fencer, runner: &TransitionRunner) {
    let complete = runner.is_complete();
    context.counters.transitions += 1;
    context.counters.incomplete += u64::from(!complete);
    context.publish(Happening::Ended { number: runner.number(), complete });
    look_at_leaving_nodes_after(context, fencer, runner);
    if complete && has_recovered_from_promotion(context, runner.plan()) {
        context.decide_after(0, "an instance has recovered from a failed promotion");
    }
    if complete && !runner.plan().restarted_primaries().is_empty() {
        context.decide_after(0, "a promoted instance was restarted, and has not been promoted again");
    }
    // The planner has to catch up with all the results. It does so now, and not when something has failed.
    if complete && runner.plan().steps.len() > BATCH {
        context.decide_after(0, "a large transition has ended");
    }
    // Only the next plan can start what this one has stopped. Without a stop it would be the same plan.
    if runner.is_stuck() && runner.ended_steps().any(|step| step.verb.takes_down() && step.call().is_some()) {
        context.decide_after(
            0,
            "the previous transition got stuck after it had stopped resources, which may have to be started again",
        );
    }
}

/// Whether a plan restarts an instance whose promotion has failed, and promotes no other. The scheduler tries it again only in its
/// next plan.
fn has_recovered_from_promotion(context: &Context, plan: &Plan) -> bool {
    let promoted: BTreeSet<&str> = plan.calls_of(Verb::Promote).map(PlanStep::primitive).collect();
    plan.calls_of(Verb::Demote).filter_map(PlanStep::place).any(|(resource, node)| {
        let mut entries = context.document.history(node, resource).into_iter().flat_map(ElementRef::children);
        !promoted.contains(base_name(resource)) && entries.any(|entry| entry.attr("operation") == Some("promote"))
    })
}

/// Cancels delayed operations that the new decision doesn't request.
pub(super) fn cancel_unwanted_delayed(context: &mut Context, plan: &Plan) {
    let wanted = plan.steps.iter().filter_map(|step| Operation::of_step(step, 0, ""));
    for (node, key) in context.commands.remove_unwanted_delayed(wanted) {
        context.change_state(StateChange::RecurringCancelled { node, key });
    }
}

/// Cancels the recurring operations of a resource, because they would take an operation for a failure (EXEC-2).
fn cancel_all_recurring(context: &mut Context, operation: &Operation) {
    let Operation { resource, node, .. } = operation;
    let history = context.document.indexed_history(node, resource);
    let mut keys: BTreeSet<RecurringKey> =
        history.into_iter().flat_map(|history| RecurringKey::all_in(history, resource)).collect();
    keys.extend(context.commands.take_delayed_of(node, resource));
    if !keys.is_empty() && matches!(operation.action.as_str(), "promote" | "demote" | "reload" | "reload-agent") {
        // This transition may count on monitors that are gone now. The decision waits for its end.
        context.decide_after(0, &format!("the monitors of {resource} on {node} were cancelled"));
    }
    for key in keys {
        context.change_state(StateChange::RecurringCancelled { node: node.clone(), key });
    }
}
