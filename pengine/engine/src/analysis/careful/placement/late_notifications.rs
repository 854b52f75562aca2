//! Keeps the notifications of a clone true while its plan goes on without a starting replica (NODE-96).
//!
//! That replica can't answer, so the others hear nothing of it, and it gets its own `post` notifications after its start.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::careful::{AgentInput, Plan, PlanStep, StepWork, Verb};
use crate::read::history::matching::base_name;

/// The operations that instances are notified of, in the order in which a transition does them.
const OPERATIONS: [(&str, Verb); 4] =
    [("demote", Verb::Demote), ("stop", Verb::Stop), ("start", Verb::Start), ("promote", Verb::Promote)];

impl Plan {
    /// Takes out some notifications. What has waited for them waits for their inputs instead.
    pub(super) fn take_notifications(&mut self, is_meant: impl Fn(&PlanStep) -> bool) -> Vec<PlanStep> {
        let is_taken = |step: &mut PlanStep| step.verb == Verb::Notify && step.call().is_some() && is_meant(step);
        let taken = Vec::from_iter(self.steps.extract_if(.., is_taken));
        let inputs = BTreeMap::from_iter(taken.iter().map(|step| (step.id, &step.inputs)));
        for step in self.steps.iter_mut().filter(|step| step.inputs.iter().any(|input| inputs.contains_key(input))) {
            let mut replaced = BTreeSet::new();
            for input in &step.inputs {
                replaced.extend(inputs.get(input).map_or(std::slice::from_ref(input), |earlier| earlier));
            }
            step.inputs = replaced.into_iter().collect();
        }
        taken
    }

    /// Drops the steps that are left out, and the absent primitives on one node, from the lists that agents get. An agent may wait for
    /// each active instance before it accepts a promotion. Takes out the notifications that have nothing left to tell.
    pub(super) fn correct_notifications(&mut self, left_out: &BTreeSet<u32>, absent: &BTreeSet<String>, node: &str) {
        let mut unlisted = Vec::new();
        for (operation, verb) in OPERATIONS {
            for step in self.calls_of(verb).filter(|step| left_out.contains(&step.id)) {
                unlisted.push((operation, step.primitive().to_owned(), step.node().unwrap_or_default().to_owned()));
            }
        }
        for list in ["active", "unpromoted", "slave"] {
            unlisted.extend(absent.iter().map(|primitive| (list, primitive.clone(), node.to_owned())));
        }
        for step in self.steps.iter_mut().filter(|step| !left_out.contains(&step.id)) {
            let StepWork::Call(call) = &mut step.work else { continue };
            for (list, primitive, node) in &unlisted {
                call.retain_listed(list, |other, place| (other, place) != (primitive, node));
            }
        }
        self.take_notifications(|step| !left_out.contains(&step.id) && step.call().is_some_and(AgentInput::tells_nothing));
    }

    /// Keeps those notifications of a starting replica that the others get, too, after an operation. Each waits for the one before it.
    pub(super) fn notify_later(&mut self, unheard: impl Iterator<Item = PlanStep>) {
        let mut late = Vec::from_iter(unheard.filter(|step| step.call().is_some_and(AgentInput::is_post_notification)));
        late.retain(|step| self.calls_of(Verb::Notify).any(|other| other.key == step.key));
        late.sort_by_key(|step| {
            let subject = step.call().and_then(AgentInput::notified_operation);
            OPERATIONS.iter().position(|&(operation, _)| subject == Some(operation))
        });
        for index in 1..late.len() {
            let previous = late[index - 1].id;
            late[index].inputs.push(previous);
        }
        self.late_notifications.extend(late);
    }

    /// Lets the instances that this plan adds hear of a slow start when it ends. They are not among those that its own transition tells.
    pub(super) fn notify_newcomers(
        &mut self,
        left_out: &BTreeSet<u32>,
        members: &BTreeSet<String>,
        (primitive, node): (&str, &str),
    ) {
        let restarted = BTreeSet::from_iter(self.calls_of(Verb::Stop).filter_map(PlanStep::place));
        let starts = self.calls_of(Verb::Start).filter(|step| members.contains(step.primitive()) && !left_out.contains(&step.id));
        let new = BTreeSet::from_iter(starts.filter_map(PlanStep::place).filter(|place| !restarted.contains(place)));
        let is_about_start = |call: &AgentInput| call.is_post_notification() && call.notified_operation() == Some("start");
        let own = self.calls_of(Verb::Notify).filter(|step| step.call().is_some_and(is_about_start));
        let own = Vec::from_iter(own.filter(|step| step.place().is_some_and(|place| new.contains(&place))).cloned());
        for mut step in own {
            let last =
                self.steps.iter().chain(&self.late_notifications).flat_map(|step| step.inputs.iter().chain([&step.id])).max();
            (step.inputs, step.id) = (vec![step.id], last.map_or(0, |last| last + 1));
            if let StepWork::Call(call) = &mut step.work {
                call.set_list("start", &[primitive], &[node]);
            }
            self.late_notifications.push(step);
        }
    }

    /// The plan without the steps that have to wait for an agent. Notifications about a fenced node's instances are kept, and follow the fencing.
    /// No later plan would have them, because the fencing ends the node's histories (NODE-30).
    #[must_use]
    pub fn without_waiting(self, left_out: &BTreeSet<u32>) -> Self {
        let fencings = self.steps.iter().filter(|step| step.fencing().is_some_and(|order| !order.unfences()));
        let fencings = fencings.filter(|step| !left_out.contains(&step.id)).filter_map(|step| Some((step.node()?, step.id)));
        let fencings = BTreeMap::from_iter(fencings);
        let (mut late, mut known) = (Vec::<PlanStep>::new(), BTreeSet::new());
        let in_order = [("demote", false), ("demote", true), ("stop", false), ("stop", true)];
        for (operation, is_post) in in_order.into_iter().filter(|_| !fencings.is_empty()) {
            for step in self.calls_of(Verb::Notify).filter(|step| left_out.contains(&step.id)) {
                let call = step
                    .call()
                    .filter(|call| call.is_post_notification() == is_post && call.notified_operation() == Some(operation));
                let Some(nodes) = call.and_then(|call| call.parameter(&format!("CRM_meta_notify_{operation}_uname"))) else {
                    continue;
                };
                let mut inputs = Vec::from_iter(nodes.split_whitespace().filter_map(|node| fencings.get(node).copied()));
                let survives = step.node().is_some_and(|node| !fencings.contains_key(node));
                if !inputs.is_empty() && survives && known.insert((step.place(), operation, is_post, nodes)) {
                    inputs.extend(late.iter().rfind(|earlier| earlier.place() == step.place()).map(|earlier| earlier.id));
                    let mut step = PlanStep { inputs, ..step.clone() };
                    // The same operation on other nodes is left out, so a later plan tells of it.
                    if let StepWork::Call(call) = &mut step.work {
                        call.retain_listed(operation, |_, node| fencings.contains_key(node));
                    }
                    late.push(step);
                }
            }
        }
        let mut rest = self.without(|step| left_out.contains(&step.id));
        rest.late_notifications.extend(late);
        rest
    }
}

impl AgentInput {
    fn notified_operation(&self) -> Option<&str> {
        self.parameter("CRM_meta_notify_operation")
    }

    /// Whether it is a notification about an operation of no instance.
    fn tells_nothing(&self) -> bool {
        let nodes = self.notified_operation().and_then(|operation| self.parameter(&format!("CRM_meta_notify_{operation}_uname")));
        nodes.is_some_and(|nodes| nodes.trim().is_empty())
    }

    /// Keeps some instances in one of the lists of FENCE-67, by their primitives and nodes.
    fn retain_listed(&mut self, list: &str, stays: impl Fn(&str, &str) -> bool) {
        let names = ["resource", "uname"].map(|part| format!("CRM_meta_notify_{list}_{part}"));
        let [Some(instances), Some(nodes)] = names.each_ref().map(|name| self.parameter(name)) else { return };
        let listed = instances.split_whitespace().zip(nodes.split_whitespace());
        let (instances, nodes): (Vec<&str>, Vec<&str>) =
            listed.filter(|&(instance, place)| stays(base_name(instance), place)).unzip();
        let [instances, nodes] = [instances, nodes].map(|words| words.join(" "));
        self.set_list(list, &Vec::from_iter(instances.split_whitespace()), &Vec::from_iter(nodes.split_whitespace()));
    }

    fn set_list(&mut self, list: &str, instances: &[&str], nodes: &[&str]) {
        let names = ["resource", "uname"].map(|part| format!("CRM_meta_notify_{list}_{part}"));
        let texts = [instances, nodes].map(notification_list);
        for (name, value) in &mut self.parameters {
            if let Some(index) = names.iter().position(|known| **known == **name) {
                *value = texts[index].as_str().into();
            }
        }
    }
}

/// A list of names as the agent of a notified clone gets it. An empty one is a single blank (FENCE-67).
#[must_use]
pub fn notification_list(names: &[&str]) -> String {
    if names.is_empty() { " ".to_owned() } else { names.join(" ") }
}
