//! Sends the `post` notifications of transitions that a change of the members has interrupted (NODE-31).
//!
//! No later plan makes up for such a notification, and agents reconnect their replicas in it. So each transition tells all
//! nodes what it owes. While its coordinator lasts, the runner sends the notifications as any other action. Only those for a replica
//! that is still starting are always sent from here, after its start (NODE-96).

use std::collections::{BTreeMap, BTreeSet};

use pengine::careful::{AgentInput, Plan, PlanStep, StepWork};
use pengine_control::Happening;

use super::Executor;
use super::overtaken_notifications::{is_for_active, is_held_back, refresh_if_overtaken};
use super::runner::TransitionRunner;
use crate::core::context::Context;
use crate::core::fencing::fencing_actions;
use crate::core::members::restarts::expects_daemons;
use crate::core::open_commands::Purpose;
use crate::core::remotes::reconnection::expects_reconnections;
use crate::core::shared::{ActionKey, NotificationChange, OwedStep, SharedChange, TransitionKey};
use crate::core::{Operation, Work};

/// The `post` notifications and the late ones of a plan, and all that they wait for.
fn owed_steps(plan: &Plan, key: &TransitionKey) -> BTreeMap<u32, OwedStep> {
    let is_late = |step: &PlanStep| plan.late_notifications.iter().any(|late| late.id == step.id);
    let is_owed = |step: &PlanStep| step.call().is_some_and(AgentInput::is_post_notification) || is_late(step);
    let mut notifications: Vec<u32> = plan.steps.iter().filter(|step| is_owed(step)).map(|step| step.id).collect();
    for late in &plan.late_notifications {
        notifications.push(late.id);
        notifications.extend(&late.inputs);
    }
    if notifications.is_empty() {
        return BTreeMap::new();
    }
    let needed = plan.inputs().reach(&notifications);
    let steps = plan.steps.iter().chain(&plan.late_notifications).filter(|step| needed.contains(&step.id)).map(|step| {
        let inputs = step.inputs.clone();
        let owed = match is_owed(step).then(|| Operation::of_step(step, key.number, &key.run)).flatten() {
            Some(operation) => OwedStep::Notification { inputs, operation: Box::new(operation) },
            None if matches!(step.work, StepWork::Milestone) => OwedStep::Pseudo { inputs },
            None => OwedStep::Action,
        };
        (step.id, owed)
    });
    steps.collect()
}

impl Executor {
    /// The runner of a transition can do nothing more. What the transition owes ends with it, except for late notifications.
    pub(super) fn end_notifications(&mut self, context: &mut Context, runner: &TransitionRunner) {
        let key = context.transition_key(runner.number());
        if runner.plan().late_notifications.is_empty() {
            note_end(context, key);
        } else {
            self.inherited.insert(key);
        }
    }

    /// Continues the transitions of earlier terms as far as their notifications need it.
    pub(super) fn send_inherited_notifications(&mut self, context: &mut Context) {
        if context.members.online().members.is_empty() || context.members.leaves_services() {
            return;
        }
        for runner in self.transitions.all().filter(|runner| !runner.plan().late_notifications.is_empty()) {
            let is_late = |action: u32| runner.plan().late_notifications.iter().any(|late| late.id == action);
            let transition = context.transition_key(runner.number());
            while take_ready_steps(context, &transition, false, is_late) {}
        }
        for transition in std::mem::take(&mut self.inherited) {
            // The next daemon of a node brings the results that the crashed one owed, and is notified in its place.
            let waits = expects_daemons(context) || expects_reconnections(context);
            while take_ready_steps(context, &transition, waits, |_| true) {}
            if !waits && running_actions(context, &transition).is_empty() && !has_late_notification(context, &transition) {
                note_end(context, transition);
            } else {
                self.inherited.insert(transition);
            }
        }
    }
}

/// Tells all nodes what the transition with this number owes.
pub(super) fn note_owed_notifications(context: &mut Context, number: u32, plan: &Plan) {
    let key = context.transition_key(number);
    let steps = owed_steps(plan, &key);
    if !steps.is_empty() {
        context.share(SharedChange::Notifications(NotificationChange::Planned(key, steps)));
    }
}

/// An action has succeeded, whichever coordinator planned it.
pub(in crate::core) fn note_success(context: &mut Context, key: ActionKey) {
    if context.shared.notifications.steps(&key.transition).is_some_and(|steps| steps.contains_key(&key.action)) {
        context.share(SharedChange::Notifications(NotificationChange::Succeeded(key)));
    }
}

/// A transition can do nothing more.
fn note_end(context: &mut Context, key: TransitionKey) {
    if context.shared.notifications.steps(&key).is_some() {
        context.share(SharedChange::Notifications(NotificationChange::Ended(key)));
    }
}

/// The numbers of a transition's actions whose results are still to come.
fn running_actions(context: &Context, transition: &TransitionKey) -> BTreeSet<u32> {
    let keys = context.commands.operations().map(ActionKey::of).chain(fencing_actions(context));
    keys.filter(|key| key.transition == *transition).map(|key| key.action).collect()
}

/// Whether a notification of a transition waits only for what an earlier transition has begun.
fn has_late_notification(context: &Context, transition: &TransitionKey) -> bool {
    let Some(steps) = context.shared.notifications.steps(transition) else { return false };
    steps.values().any(|step| match step {
        OwedStep::Notification { inputs, operation } => {
            inputs.iter().all(|input| !steps.contains_key(input)) && is_held_back(context, transition, operation)
        }
        OwedStep::Pseudo { .. } | OwedStep::Action => false,
    })
}

/// Takes the steps whose inputs have succeeded. Returns whether there were any. `waits`: absent nodes may still come, and remote
/// nodes may lack their channels.
fn take_ready_steps(context: &mut Context, transition: &TransitionKey, waits: bool, is_meant: impl Fn(u32) -> bool) -> bool {
    let Some(steps) = context.shared.notifications.steps(transition) else { return false };
    let running = running_actions(context, transition);
    let is_ready = |(action, step): &(&u32, &OwedStep)| match step {
        _ if !is_meant(**action) => false,
        OwedStep::Notification { operation, .. } if waits && !context.members.online().has(&operation.node) => false,
        OwedStep::Notification { operation, .. } if is_held_back(context, transition, operation) => false,
        OwedStep::Pseudo { inputs } | OwedStep::Notification { inputs, .. } => {
            !running.contains(action) && inputs.iter().all(|input| !steps.contains_key(input))
        }
        OwedStep::Action => false,
    };
    let ready: Vec<(u32, OwedStep)> = steps.iter().filter(is_ready).map(|(&action, step)| (action, step.clone())).collect();
    let has_steps = !ready.is_empty();
    for (action, step) in ready {
        if let OwedStep::Notification { operation, .. } = step
            && may_be_notified(context, &operation)
            && let Some(operation) = refresh_if_overtaken(context, *operation)
        {
            let node = operation.node.clone();
            context.publish(Happening::Began { key: operation.key(), node: node.clone() });
            context.command(node, Work::Operation(Box::new(operation)), Some(Purpose::Earlier));
        } else {
            note_success(context, ActionKey { transition: transition.clone(), action });
        }
    }
    has_steps
}

/// A node that was away meanwhile has lost its history, and isn't probed yet. An instance whose start has failed has nothing to learn.
fn may_be_notified(context: &Context, operation: &Operation) -> bool {
    context.is_online(&operation.node) && is_for_active(context, operation)
}
