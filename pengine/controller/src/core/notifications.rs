//! Sends the `post` notifications of transitions that a change of the members has interrupted (NODE-31).
//!
//! No later plan makes up for such a notification, and agents reconnect their replicas in it. So each transition tells all
//! nodes what it owes. While its coordinator lasts, the runner sends the notifications as any other action.

use std::collections::{BTreeMap, BTreeSet};

use pengine::transition::precautions::{inputs, with_inputs};
use pengine::transition::{ElementKind, GraphAction, Transition};
use pengine_control::Happening;

use super::shared::{ActionKey, NotificationChange, OwedStep, SharedChange, TransitionKey};
use super::{Core, Operation, Purpose, Work};

/// Whether an action tells an instance about something that has happened.
pub(super) fn is_post_notification(action: &GraphAction) -> bool {
    action.kind == ElementKind::Resource
        && action.attribute("operation") == Some("notify")
        && action.detail("CRM_meta_notify_type") == Some("post")
}

/// The `post` notifications of a transition, and all that they wait for.
fn owed_steps(transition: &Transition, key: &TransitionKey) -> BTreeMap<u32, OwedStep> {
    let actions = transition.synapses.iter().map(|synapse| &synapse.action);
    let notifications: Vec<u32> = actions.filter(|action| is_post_notification(action)).map(|action| action.id).collect();
    if notifications.is_empty() {
        return BTreeMap::new();
    }
    let needed = with_inputs(&inputs(transition), &notifications);
    let synapses = transition.synapses.iter().filter(|synapse| needed.contains(&synapse.action.id));
    let steps = synapses.map(|synapse| {
        let (action, inputs) = (&synapse.action, synapse.inputs.clone());
        let notification = is_post_notification(action).then(|| Operation::of(action, key.number, &key.run)).flatten();
        let step = match notification {
            Some(operation) => OwedStep::Notification { inputs, operation: Box::new(operation) },
            None if action.kind == ElementKind::Pseudo => OwedStep::Pseudo { inputs },
            None => OwedStep::Action,
        };
        (action.id, step)
    });
    steps.collect()
}

impl Core {
    /// The key of one of this core's transitions.
    pub(super) fn transition_key(&self, number: u32) -> TransitionKey {
        TransitionKey { run: self.settings.run_id.clone(), number }
    }

    /// Tells all nodes what the transition owes that has just begun.
    pub(super) fn note_owed_notifications(&mut self) {
        let Some(runner) = self.transitions.current() else { return };
        let key = self.transition_key(runner.number());
        let steps = owed_steps(runner.transition(), &key);
        if !steps.is_empty() {
            self.share(SharedChange::Notifications(NotificationChange::Planned(key, steps)));
        }
    }

    /// An action has succeeded, whichever coordinator planned it.
    pub(super) fn note_success(&mut self, key: ActionKey) {
        if self.shared.notifications.steps(&key.transition).is_some_and(|steps| steps.contains_key(&key.action)) {
            self.share(SharedChange::Notifications(NotificationChange::Succeeded(key)));
        }
    }

    /// A transition can do nothing more.
    pub(super) fn note_end(&mut self, key: TransitionKey) {
        if self.shared.notifications.steps(&key).is_some() {
            self.share(SharedChange::Notifications(NotificationChange::Ended(key)));
        }
    }

    /// Continues the transitions of earlier terms as far as their notifications need it.
    pub(super) fn send_inherited_notifications(&mut self) {
        if self.membership.members.is_empty() || self.shutdown.leaves_services() {
            return;
        }
        for transition in std::mem::take(&mut self.inherited) {
            while self.take_ready_steps(&transition) {}
            if self.running_actions(&transition).is_empty() {
                self.note_end(transition);
            } else {
                self.inherited.insert(transition);
            }
        }
    }

    /// The numbers of a transition's actions whose results are still to come.
    fn running_actions(&self, transition: &TransitionKey) -> BTreeSet<u32> {
        let keys = self.commands.operations().map(ActionKey::of).chain(self.fencing_actions());
        keys.filter(|key| key.transition == *transition).map(|key| key.action).collect()
    }

    /// Takes the steps whose inputs have succeeded. Returns whether there were any.
    fn take_ready_steps(&mut self, transition: &TransitionKey) -> bool {
        let Some(steps) = self.shared.notifications.steps(transition) else { return false };
        let running = self.running_actions(transition);
        let is_ready = |(action, step): &(&u32, &OwedStep)| match step {
            OwedStep::Pseudo { inputs } | OwedStep::Notification { inputs, .. } => {
                !running.contains(action) && inputs.iter().all(|input| !steps.contains_key(input))
            }
            OwedStep::Action => false,
        };
        let ready: Vec<(u32, OwedStep)> = steps.iter().filter(is_ready).map(|(&action, step)| (action, step.clone())).collect();
        let has_steps = !ready.is_empty();
        for (action, step) in ready {
            match step {
                OwedStep::Notification { operation, .. } if self.may_be_notified(&operation) => {
                    let node = operation.node.clone();
                    self.publish(Happening::Began { key: operation.key(), node: node.clone() });
                    self.command(node, Work::Operation(operation), Some(Purpose::Earlier));
                }
                _ => self.note_success(ActionKey { transition: transition.clone(), action }),
            }
        }
        has_steps
    }

    /// A node that was away meanwhile has lost its history, and isn't probed yet.
    fn may_be_notified(&self, operation: &Operation) -> bool {
        self.membership.has(&operation.node) && self.document.history(&operation.node, &operation.resource).is_some()
    }
}
