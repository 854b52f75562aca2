//! The `post` notifications that running transitions still owe, and the actions that they wait for.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::core::Operation;

/// Identifies a transition in the whole cluster.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct TransitionKey {
    /// The run of the daemon that planned it.
    pub(crate) run: String,
    pub(crate) number: u32,
}

/// Identifies an action in the whole cluster.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ActionKey {
    pub(crate) transition: TransitionKey,
    /// Its number in the transition.
    pub(crate) action: u32,
}

impl ActionKey {
    /// The action that asked for an operation.
    pub(crate) fn of(operation: &Operation) -> Self {
        let transition = TransitionKey { run: operation.owner.clone(), number: operation.transition };
        Self { transition, action: operation.number }
    }
}

/// An action that has not succeeded yet, and that is a `post` or late notification, or comes before one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum OwedStep {
    /// It succeeds as soon as these inputs have.
    Pseudo { inputs: Vec<u32> },
    /// It is sent as soon as these inputs have succeeded.
    Notification { inputs: Vec<u32>, operation: Box<Operation> },
    /// Any other action. Only the coordinator that planned it may begin it.
    Action,
}

/// The open steps of each transition, by the numbers of their actions.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct OwedNotifications(Vec<(TransitionKey, BTreeMap<u32, OwedStep>)>);

/// A change of what is owed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum NotificationChange {
    Planned(TransitionKey, BTreeMap<u32, OwedStep>),
    Succeeded(ActionKey),
    /// Nothing more of the transition can happen.
    Ended(TransitionKey),
}

impl OwedNotifications {
    pub(crate) fn transitions(&self) -> BTreeSet<TransitionKey> {
        self.0.iter().map(|(key, _)| key.clone()).collect()
    }

    pub(crate) fn steps(&self, transition: &TransitionKey) -> Option<&BTreeMap<u32, OwedStep>> {
        self.0.iter().find(|(key, _)| key == transition).map(|(_, steps)| steps)
    }

    /// The notifications of the transitions before this one that wait for no action any more.
    pub(crate) fn due_before<'o>(&'o self, transition: &'o TransitionKey) -> impl Iterator<Item = &'o Operation> {
        let earlier = self.0.iter().take_while(move |(key, _)| key != transition);
        earlier.flat_map(|(_, steps)| {
            steps.values().filter_map(|step| match step {
                OwedStep::Notification { inputs, operation } if !wait_for_action(steps, inputs) => Some(&**operation),
                _ => None,
            })
        })
    }

    /// Adds what another node knew when all daemons crashed. A step that either has seen succeed is no longer owed.
    pub(crate) fn combine(&mut self, theirs: &Self) {
        for (key, steps) in &mut self.0 {
            steps.retain(|action, _| theirs.steps(key).is_none_or(|owed| owed.contains_key(action)));
        }
        let known = self.transitions();
        self.0.extend(theirs.0.iter().filter(|(key, _)| !known.contains(key)).cloned());
    }

    pub(super) fn apply(&mut self, change: &NotificationChange) {
        match change {
            NotificationChange::Planned(transition, steps) => self.0.push((transition.clone(), steps.clone())),
            NotificationChange::Succeeded(ActionKey { transition, action }) => {
                for (_, steps) in self.0.iter_mut().filter(|(key, _)| key == transition) {
                    steps.remove(action);
                }
            }
            NotificationChange::Ended(transition) => self.0.retain(|(key, _)| key != transition),
        }
    }

    /// When partitions meet, a daemon knows best about the transitions that it has planned.
    pub(super) fn take_transitions_of(&mut self, run: &str, theirs: &Self) {
        for (transition, steps) in theirs.0.iter().filter(|(key, _)| key.run == run) {
            self.0.retain(|(key, _)| key != transition);
            self.0.push((transition.clone(), steps.clone()));
        }
    }
}

/// Whether some steps, or those that they wait for, include an action that has not succeeded.
fn wait_for_action(steps: &BTreeMap<u32, OwedStep>, inputs: &[u32]) -> bool {
    let (mut open, mut seen) = (inputs.to_vec(), BTreeSet::new());
    while let Some(input) = open.pop() {
        match steps.get(&input).filter(|_| seen.insert(input)) {
            Some(OwedStep::Action) => return true,
            Some(OwedStep::Pseudo { inputs } | OwedStep::Notification { inputs, .. }) => open.extend(inputs),
            None => {}
        }
    }
    false
}
