//! Fences and unfences nodes: which devices do it, which nodes call them, and when it is done.
//!
//! A node counts as fenced only if devices, its watchdog or a person say so. If a device fails, other devices come next, and then
//! the same device from another node. All nodes know how far each fencing has come, so any coordinator can continue it.

mod attempt;
mod device;
mod failures;
mod members;
mod permission;
mod procedure;
mod record;
mod requests;
mod self_reset;
mod steps;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use pengine::fencing::FenceSetup;
pub use pengine::fencing::WATCHDOG_AGENT;
use pengine::report::document::{NodeAction, PlannedAction};
use pengine::transition::{GraphAction, Transition};
use pengine_control::{DeviceFailure, FailedFencing, Happening};
use serde::{Deserialize, Serialize};

use super::shared::{ActionKey, FencingChange, SharedChange};
use super::{ActionPlace, Core, Document, Membership, Now, RequestId};
use failures::FencingFailures;
use procedure::Options;
use record::FencingEnd;

pub use device::action_timeout_ms;
pub use device::lists;
pub use members::Banishment;
pub use procedure::{ASK_AUTOMATIC, Fencing, IS_AUTOMATIC};
pub use record::{FencingId, FencingRecord, HISTORY_SECTION};
pub(super) use requests::FenceRequest;
pub use self_reset::watchdog_problem;

/// The action that unfences a node.
const UNFENCE: &str = "on";
/// The attribute that says when a node was unfenced.
const UNFENCED: &str = "#node-unfenced";
/// The name of the scheduler in the history.
const SCHEDULER: &str = "pengined";
/// The node attribute that asks the scheduler for fencing.
pub(super) const TERMINATE: &str = "terminate";

/// What only this coordinator knows about fencing.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct FencingState {
    /// Who waits for which fencing.
    waiters: Vec<(FencingId, Waiter)>,
    /// How many have begun in this term.
    count: u64,
    failures: FencingFailures,
    /// Why nodes must be fenced, by the nodes' names.
    reasons: BTreeMap<String, String>,
    /// After how many milliseconds the watchdogs of online nodes reset them, by the nodes' names.
    watchdogs: BTreeMap<String, u64>,
}

/// Who waits for the result of a fencing.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
enum Waiter {
    Action(ActionPlace),
    Request(RequestId),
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

    /// Whether the next attempt to fence a node must wait.
    #[must_use]
    pub fn is_delayed(&self, node: &str, now: Now) -> bool {
        self.failures.delay_ms(node, now).is_some()
    }

    /// The transitions that waited for fencing are gone.
    pub fn forget_waiting_actions(&mut self) {
        self.waiters.retain(|(_, waiter)| matches!(waiter, Waiter::Request(_)));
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

/// The scheduler also unfences a pending node. That has to wait for its daemon, whose join leads to a new decision.
pub(super) fn unfences_absent_node(action: &GraphAction, membership: &Membership) -> bool {
    action.detail("CRM_meta_stonith_action") == Some(UNFENCE) && target(action).is_some_and(|node| !membership.has(node))
}

/// The name of a fencing in reports.
fn key(action: &str, target: &str) -> String {
    format!("{action} of {target}")
}

/// The action and the target in the name of a fencing. None for the name of an operation.
pub(crate) fn split_fencing_key(key: &str) -> Option<(&str, &str)> {
    key.split_once(" of ")
}

impl Core {
    /// Starts to fence the target of an action.
    pub(super) fn start_fencing(&mut self, place: ActionPlace, action: &GraphAction) {
        let target = action.attribute("on_node").unwrap_or_default();
        let action_name = action.detail("CRM_meta_stonith_action").unwrap_or("reboot").to_ascii_lowercase();
        if self.wait_for_next_attempt(target, &format!("{} failed", key(&action_name, target))) {
            return self.end_action(place, false);
        }
        if let Some(reason) = self.fencing.reasons.get(target).filter(|_| action_name != UNFENCE) {
            self.publish(Happening::Warning { text: format!("{target} has to be fenced: {reason}") });
        }
        let delay_s = action.detail("CRM_meta_priority_fencing_delay").and_then(|seconds| seconds.parse::<u64>().ok());
        let options = Options { delay_ms: delay_s.unwrap_or(0).saturating_mul(1000), ..Options::default() };
        let mut fencing = self.join_or_plan_fencing(target, &action_name, SCHEDULER, &self.settings.node.clone(), options);
        if action_name == UNFENCE {
            fencing.options.unfencing_attributes = self.unfencing_attributes(action);
        }
        fencing.actions.push(ActionKey { transition: self.transition_key(place.transition), action: action.id });
        self.fencing.waiters.push((fencing.record.id.clone(), Waiter::Action(place)));
        self.share_fencing(fencing);
        self.continue_fencing();
    }

    /// The same action for the target if it is under way (STON-39), or else a new one. The caller shares it.
    fn join_or_plan_fencing(&mut self, target: &str, action: &str, client: &str, origin: &str, mut options: Options) -> Fencing {
        let is_same = |fencing: &&Fencing| fencing.record.is_for(target) && fencing.record.action == action;
        if let Some(fencing) = self.shared.fencing.active().iter().find(is_same) {
            return fencing.clone();
        }
        let record = self.new_record(target, action, client, origin);
        self.publish(Happening::Began { key: record.key(), node: self.settings.node.clone() });
        if record.unfences() {
            options.delay_ms = 0;
        }
        let setup = self.fence_setup();
        let has_last_resort = setup.falls_back_on_watchdog(target) && !record.unfences();
        Fencing { has_last_resort, ..Fencing::new(record, options, attempt::plan(&setup, target, action)) }
    }

    pub(super) fn fence_setup(&self) -> FenceSetup {
        FenceSetup::read(self.document.cib(), &self.engine_settings())
    }

    fn new_record(&mut self, target: &str, action: &str, client: &str, origin: &str) -> FencingRecord {
        self.fencing.count += 1;
        FencingRecord {
            id: FencingId { run: self.settings.run_id.clone(), term: self.commands.last().term(), number: self.fencing.count },
            target: target.to_owned(),
            action: action.to_owned(),
            client: client.to_owned(),
            origin: origin.to_owned(),
            caller: None,
            requests: BTreeSet::new(),
            end: None,
            is_confirmed: false,
        }
    }

    /// The attributes of an unfenced node. They tell the scheduler when that was, and how its devices were configured
    /// (FENCE-11, HIST-91).
    fn unfencing_attributes(&self, action: &GraphAction) -> Vec<(String, String)> {
        let digests = [("#digests-all", "CRM_meta_digests_all"), ("#digests-secure", "CRM_meta_digests_secure")];
        let digests = digests.into_iter().filter_map(|(name, detail)| Some((name, action.detail(detail)?.to_owned())));
        let marks = [(UNFENCED, self.now.epoch_s.to_string())].into_iter().chain(digests);
        marks.map(|(name, value)| (name.to_owned(), value)).collect()
    }

    /// Tells all nodes how far a fencing has come.
    fn share_fencing(&mut self, fencing: Fencing) {
        if !self.shared.fencing.active().contains(&fencing) {
            self.share(SharedChange::Fencing(FencingChange::Progressed(Box::new(fencing))));
        }
    }

    /// The actions of transitions that wait for fencing.
    pub(super) fn fencing_actions(&self) -> impl Iterator<Item = ActionKey> {
        self.shared.fencing.active().iter().flat_map(|fencing| fencing.actions.iter().cloned())
    }

    /// The nodes that must be fenced and could not be.
    pub(super) fn failed_fencing(&self) -> Vec<FailedFencing> {
        self.fencing.failures.all().cloned().collect()
    }

    fn fencing_succeeded(&mut self, fencing: Fencing) {
        let Fencing { record, options, actions, .. } = fencing;
        self.forget_failed_fencing(&record.target);
        if self.membership.has(&record.target) {
            for (name, value) in options.unfencing_attributes {
                self.set_transient_attribute(&record.target, &name, Some(&value));
            }
        }
        self.publish(Happening::Succeeded { key: record.key(), node: record.target.clone(), took_ms: 0 });
        self.counters.fenced += 1;
        self.end_fencing(record, &actions, None);
    }

    fn fencing_failed(&mut self, fencing: Fencing) {
        let Fencing { record, options, actions, mut failures, .. } = fencing;
        if failures.is_empty() {
            let reason = "there is no fence device for it".to_owned();
            failures.push(DeviceFailure { device: String::new(), by: String::new(), reason });
        }
        let reason = failures.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ");
        let cause = format!("{} failed", record.key());
        if options.owns_terminate {
            self.take_back_terminate(&record.target);
        }
        if !actions.is_empty() {
            self.record_failed_fencing(&record.target, failures, &cause);
            self.transitions.abort(&cause);
        }
        self.publish(Happening::Failed {
            key: record.key(),
            node: record.target.clone(),
            exit_status: 1,
            reason: reason.clone(),
        });
        self.end_fencing(record, &actions, Some(reason));
    }

    /// Ends a fencing that has lost its reason. The next decision shows whether it is still needed.
    fn call_off_fencing(&mut self, fencing: Fencing, reason: &str) {
        let text = format!("{} is called off: {reason}", fencing.record.key());
        self.request_decision(&text);
        self.publish(Happening::Warning { text });
        self.end_fencing(fencing.record, &fencing.actions, Some(format!("called off: {reason}")));
    }

    /// Moves a fencing into the history, and tells all who wait for it.
    fn end_fencing(&mut self, mut record: FencingRecord, actions: &[ActionKey], failure: Option<String>) {
        let succeeded = failure.is_none();
        record.end = Some(FencingEnd { at: self.now.epoch_s, failure });
        let waiters: Vec<Waiter> =
            self.fencing.waiters.extract_if(.., |(id, _)| *id == record.id).map(|(_, waiter)| waiter).collect();
        for &waiter in &waiters {
            match waiter {
                Waiter::Action(place) => self.end_action(place, succeeded),
                Waiter::Request(request) => self.reply_to(Some(request), self.reply_after(&record)),
            }
        }
        if succeeded {
            actions.iter().for_each(|action| self.note_success(action.clone()));
            let cause = format!("{} has succeeded", record.key());
            if !waiters.iter().any(|waiter| matches!(waiter, Waiter::Action(_))) {
                self.request_decision(&cause);
            } else if !record.unfences() {
                // The transition goes on, but it lacks the starts of what was in maintenance on that node.
                self.timer.request(self.now, 0, &cause);
            }
        }
        self.share(SharedChange::Fencing(FencingChange::Ended(Box::new(record))));
    }

    /// Forgets failed fencing of nodes that no longer need fencing after a decision.
    pub(super) fn forget_needless_fencing(&mut self, transition: &Transition) {
        let targets: BTreeSet<&str> = transition.synapses.iter().filter_map(|synapse| target(&synapse.action)).collect();
        self.forget_failed_fencing_except(|node| targets.contains(node));
    }
}
