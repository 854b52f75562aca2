//! Fences and unfences nodes: which devices do it, which nodes use them, and when it is done.
//!
//! A node counts as fenced only if devices or a person say so. If a device fails, other devices come next, and then the same
//! device from another node. A dead device fails for all nodes.

mod attempt;
mod device;
mod failures;
mod permission;
mod planning;
mod procedure;
mod self_reset;

use std::collections::{BTreeMap, BTreeSet};

use pengine::report::document::{NodeAction, PlannedAction};
use pengine::transition::{GraphAction, Transition};
use pengine_control::{FailedFencing, Happening};

use super::{AgentCall, CallId, CallResult, Core, Document, Now, Purpose, StateChange};
use failures::FencingFailures;
use procedure::{NextStep, NodeFencing, key};

pub use device::action_timeout_ms;
pub use self_reset::AGENT as WATCHDOG_AGENT;

/// The action that unfences a node.
const UNFENCE: &str = "on";

/// Running fencing, and fencing that failed.
#[derive(Debug, Default)]
pub struct FencingState {
    /// Running fencing, by the index of its action in the transition.
    active: BTreeMap<usize, NodeFencing>,
    failures: FencingFailures,
    /// Why nodes must be fenced, by the nodes' names.
    reasons: BTreeMap<String, String>,
    /// After how many milliseconds the watchdogs of online nodes reset them, by the nodes' names.
    watchdogs: BTreeMap<String, u64>,
}

impl FencingState {
    /// The state for a new coordinator with this document.
    pub fn new(document: &Document, watchdogs: BTreeMap<String, u64>) -> Self {
        Self { failures: FencingFailures::from_document(document), watchdogs, ..Self::default() }
    }

    /// Remembers why nodes must be fenced.
    pub fn set_reasons(&mut self, transition: &Transition, summary: impl FnOnce() -> Vec<PlannedAction>) {
        self.reasons.clear();
        if transition.synapses.iter().any(|synapse| target(&synapse.action).is_some()) {
            let reasons = summary().into_iter().filter_map(|action| match action {
                PlannedAction::Node(NodeAction { node, reason, .. }) => Some((node, reason.text)),
                PlannedAction::Resource(_) => None,
            });
            self.reasons.extend(reasons);
        }
    }

    /// When the next delay ends, in milliseconds.
    #[must_use]
    pub fn deadline(&self) -> Option<u64> {
        self.active.values().filter_map(|fencing| fencing.delay_until).min()
    }

    /// Whether a node is being fenced.
    #[must_use]
    pub fn is_active(&self) -> bool {
        !self.active.is_empty()
    }

    /// Whether the next attempt to fence a node must wait.
    #[must_use]
    pub fn is_delayed(&self, node: &str, now: Now) -> bool {
        self.failures.delay_ms(node, now).is_some()
    }

    /// Whether devices are fencing a node.
    #[must_use]
    pub fn is_fencing(&self, node: &str) -> bool {
        let is_meant = |fencing: &NodeFencing| fencing.action != UNFENCE && fencing.target.eq_ignore_ascii_case(node);
        self.active.values().any(is_meant)
    }

    /// Why a node has to be fenced.
    fn reason(&self, node: &str) -> Option<&str> {
        self.reasons.get(node).map(String::as_str)
    }

    /// The node of a fencing action.
    fn target(&self, at: usize) -> Option<&str> {
        self.active.get(&at).map(|fencing| fencing.target.as_str())
    }

    /// The fencing actions for a node.
    fn places_of(&self, node: &str) -> Vec<usize> {
        let meant = self.active.iter().filter(|(_, fencing)| fencing.target.eq_ignore_ascii_case(node));
        meant.map(|(&at, _)| at).collect()
    }

    fn start(&mut self, at: usize, fencing: NodeFencing) {
        self.active.insert(at, fencing);
    }

    fn start_next_step(&mut self, at: usize, now: Now) -> Option<NextStep> {
        self.active.get_mut(&at).map(|fencing| fencing.start_next_step(now.monotonic_ms))
    }

    /// Ends the delays that are over, and returns the places of their fencing actions.
    fn end_delays(&mut self, now: Now) -> Vec<usize> {
        let over = self.active.iter_mut().filter_map(|(&at, fencing)| fencing.end_delay(now.monotonic_ms).then_some(at));
        over.collect()
    }

    /// Ends a step with a result. Returns whether its fencing action is still running.
    fn end_step(&mut self, at: usize, result: &CallResult) -> bool {
        self.active.get_mut(&at).map(|fencing| fencing.end_step(result)).is_some()
    }

    fn finish(&mut self, at: usize) -> Option<NodeFencing> {
        self.active.remove(&at)
    }

    /// Ends all fencing without a result.
    pub fn give_up(&mut self) {
        self.active.clear();
    }

    /// Allows the next attempt to fence a node at once, because somebody requested it.
    pub fn retry_now(&mut self, node: &str) {
        self.failures.retry_now(node);
    }
}

/// The target of an action, if it is a fencing action.
fn target(action: &GraphAction) -> Option<&str> {
    action.attribute("on_node").filter(|_| action.attribute("operation") == Some("stonith"))
}

impl Core {
    /// Starts to fence the target of an action.
    pub(super) fn start_fencing(&mut self, at: usize, action: &GraphAction) {
        let target = action.attribute("on_node").unwrap_or_default().to_owned();
        let action_name = action.detail("CRM_meta_stonith_action").unwrap_or("reboot").to_ascii_lowercase();
        if self.wait_for_next_attempt(&target, &format!("{} failed", key(&action_name, &target))) {
            return self.end_current_action(at, false);
        }
        if let Some(reason) = self.fencing.reason(&target).filter(|_| action_name != UNFENCE) {
            self.publish(Happening::Warning { text: format!("{target} has to be fenced: {reason}") });
        }
        let fencing = self.plan_fencing(target, action_name, action);
        self.publish(Happening::Began { key: fencing.key(), node: self.settings.node.clone() });
        self.fencing.start(at, fencing);
        self.next_step(at);
    }

    /// The nodes that must be fenced and could not be.
    pub(super) fn failed_fencing(&self) -> Vec<FailedFencing> {
        self.fencing.failures.all().cloned().collect()
    }

    /// Starts the next step of fencing a node.
    fn next_step(&mut self, at: usize) {
        match self.fencing.start_next_step(at, self.now) {
            None | Some(NextStep::Delay { watchdog_ms: None }) => {}
            Some(NextStep::Delay { watchdog_ms: Some(delay) }) => {
                let target = self.fencing.target(at).unwrap_or_default();
                let text = format!("{target} counts as fenced in {} s: its watchdog resets it", delay.div_ceil(1000));
                self.publish(Happening::Warning { text });
            }
            Some(NextStep::Command { node, work }) => self.command(node, work, Some(Purpose::Fencing(at))),
            Some(NextStep::Done) => self.fencing_succeeded(at),
            Some(NextStep::Failed) => self.fencing_failed(at),
        }
    }

    /// Continues fencing where a delay has ended.
    pub(super) fn continue_fencing_after_delays(&mut self) {
        self.fencing.end_delays(self.now).into_iter().for_each(|at| self.next_step(at));
    }

    /// A device has answered.
    pub(super) fn handle_fencing_result(&mut self, at: usize, result: &CallResult) {
        if self.fencing.end_step(at, result) {
            self.next_step(at);
        }
    }

    fn fencing_succeeded(&mut self, at: usize) {
        let Some(fencing) = self.fencing.finish(at) else { return };
        let (key, target) = (fencing.key(), fencing.target);
        if fencing.action == UNFENCE {
            self.forget_failed_fencing(&target);
            for (name, value) in fencing.unfencing_attributes {
                self.set_transient_attribute(&target, &name, Some(&value));
            }
        } else {
            self.mark_fenced(&target);
        }
        self.publish_success(key, target);
        self.end_current_action(at, true);
    }

    fn publish_success(&mut self, key: String, node: String) {
        self.publish(Happening::Succeeded { key, node, took_ms: 0 });
        self.counters.fenced += 1;
    }

    fn mark_fenced(&mut self, target: &str) {
        self.drop_hidden_attributes(target);
        self.forget_failed_fencing(target);
        self.change_state(StateChange::Fenced { node: target.to_owned() });
    }

    /// Handles an administrator's statement that a node is off. Calls of devices that still try to fence it no longer matter.
    pub(super) fn confirm_off(&mut self, node: &str) {
        self.mark_fenced(node);
        self.publish(Happening::Warning { text: format!("{node} counts as fenced: a person has made sure that it is off") });
        for at in self.fencing.places_of(node) {
            self.fencing.finish(at);
            self.commands.give_up_fencing(at);
            self.end_current_action(at, true);
        }
    }

    /// Handles the result of fencing that an earlier term commanded. The loss of the target began a new term. In the term right
    /// after that the target can't have returned and been lost again, so it counts as fenced. A target that is online again
    /// doesn't.
    pub(super) fn handle_earlier_fencing_result(&mut self, command: CallId, call: &AgentCall, result: &CallResult) {
        let target = call.parameters.get(AgentCall::TARGET).map(String::as_str).unwrap_or_default();
        if attempt::has_succeeded(result) && call.action != UNFENCE {
            if command.term() + 1 == self.commands.last().term() && !self.membership.has(target) {
                self.mark_fenced(target);
            }
            self.publish_success(key(&call.action, target), target.to_owned());
        }
    }

    fn fencing_failed(&mut self, at: usize) {
        let Some(fencing) = self.fencing.finish(at) else { return };
        let key = fencing.key();
        let cause = format!("{key} failed");
        let reasons: Vec<String> = fencing.failures.iter().map(ToString::to_string).collect();
        self.record_failed_fencing(&fencing.target, fencing.failures, &cause);
        self.publish(Happening::Failed { key, node: fencing.target, exit_status: 1, reason: reasons.join("; ") });
        self.end_current_action(at, false);
        self.transitions.abort(&cause);
    }

    /// Forgets failed fencing of nodes that no longer need fencing after a decision.
    pub(super) fn forget_needless_fencing(&mut self, transition: &Transition) {
        let targets: BTreeSet<&str> = transition.synapses.iter().filter_map(|synapse| target(&synapse.action)).collect();
        self.forget_failed_fencing_except(|node| targets.contains(node));
    }
}
