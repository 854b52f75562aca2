//! Starts the actions of transitions, and ends the transitions.

use std::collections::BTreeSet;

use pengine::cib::{ElementRef, parse_bool};
use pengine::transition::precautions::restarted_primaries;
use pengine::transition::{ElementKind, GraphAction, Transition};
use pengine_control::Happening;

use super::document::base_name;
use super::results::LOCK;
use super::runner::TransitionRunner;
use super::shared::{ActionKey, SharedChange};
use super::status_change::{SHUTDOWN_LOCK, StatusChange};
use super::{ActionPlace, Core, Operation, Purpose, RecurringKey, StateChange, Work};

/// Whether an agent stops or demotes a resource.
fn takes_down(action: &GraphAction) -> bool {
    action.kind == ElementKind::Resource && matches!(action.attribute("operation"), Some("stop" | "demote"))
}

impl Core {
    /// Starts all actions that may start, and ends transitions that are over.
    pub(super) fn start_actions(&mut self) {
        self.continue_fencing();
        self.send_inherited_notifications();
        while let Some(place) = self.transitions.start_action(self.commands.load()) {
            self.start_action(place);
        }
        for runner in self.transitions.take_ended_earlier() {
            self.end_transition(&runner);
        }
        if let Some(runner) = self.transitions.take_ended_current() {
            self.end_transition(&runner);
        }
    }

    fn end_transition(&mut self, runner: &TransitionRunner) {
        let complete = runner.is_complete();
        self.counters.transitions += 1;
        self.counters.incomplete += u64::from(!complete);
        self.publish(Happening::Ended { number: runner.number(), complete });
        self.note_end(self.transition_key(runner.number()));
        self.look_at_leaving_nodes_after(runner);
        if complete && self.has_recovered_from_promotion(runner.transition()) {
            self.timer.request(self.now, 0, "an instance has recovered from a failed promotion");
        }
        if complete && !restarted_primaries(runner.transition()).is_empty() {
            self.timer.request(self.now, 0, "a primary has restarted without a promotion");
        }
        // Only the next plan can start what this one has stopped. Without a stop it would be the same plan.
        if runner.is_stuck() && runner.ended_actions().any(takes_down) {
            self.timer.request(self.now, 0, "a transition has stopped resources, and could not go on");
        }
    }

    /// Whether a transition restarts an instance whose promotion has failed, and promotes no other. The scheduler tries it
    /// again only in its next plan.
    fn has_recovered_from_promotion(&self, transition: &Transition) -> bool {
        let named = |name: &'static str| {
            let actions = transition.synapses.iter().map(|synapse| &synapse.action);
            actions.filter(move |action| action.kind == ElementKind::Resource && action.attribute("operation") == Some(name))
        };
        let promoted: BTreeSet<&str> = named("promote").filter_map(|action| action.resource("id")).map(base_name).collect();
        named("demote").filter_map(|action| action.attribute("on_node").zip(action.resource("id"))).any(|(node, resource)| {
            let mut entries = self.document.history(node, resource).into_iter().flat_map(ElementRef::children);
            !promoted.contains(base_name(resource)) && entries.any(|entry| entry.attr("operation") == Some("promote"))
        })
    }

    fn start_action(&mut self, place: ActionPlace) {
        let Some(action) = self.transitions.runner(place).and_then(|runner| runner.action(place.at)).cloned() else { return };
        match action.kind {
            ElementKind::Pseudo => self.end_action(place, true),
            ElementKind::Cluster => self.start_own_action(place, &action),
            ElementKind::Resource => self.start_operation(place, &action),
        }
    }

    pub(super) fn end_action(&mut self, place: ActionPlace, success: bool) {
        let Some(action) = self.transitions.runner(place).and_then(|runner| runner.action(place.at)) else { return };
        // Failed fencing has its own pauses.
        if success || action.attribute("operation") != Some("stonith") {
            self.backoff.action_ended(action, self.now.monotonic_ms);
        }
        let key = ActionKey { transition: self.transition_key(place.transition), action: action.id };
        self.transitions.end_action(place, success);
        if success {
            self.note_success(key);
        }
    }

    /// Starts an action that the core does itself, without an agent.
    fn start_own_action(&mut self, place: ActionPlace, action: &GraphAction) {
        let node = action.attribute("on_node").unwrap_or_default().to_owned();
        match action.attribute("operation") {
            Some("stonith") => return self.start_fencing(place, action),
            Some("do_shutdown") => self.allow_shutdowns_among([node].into()),
            Some("clear_failcount") => self.clear_failures_of_action(action.resource("id").unwrap_or_default(), &node),
            Some("lrm_delete") => {
                self.forget_history(action, &node);
                // This may have ended a lock (NODE-15).
                self.timer.request(self.now, 0, &format!("a history on {node} was dropped"));
            }
            _ => {}
        }
        self.end_action(place, true);
    }

    fn forget_history(&mut self, action: &GraphAction, node: &str) {
        let names = ["id", "long-id"].into_iter().filter_map(|name| action.resource(name)).map(str::to_owned);
        self.change_state(StateChange::HistoriesRemoved { node: node.to_owned(), names: names.collect() });
    }

    fn start_operation(&mut self, place: ActionPlace, action: &GraphAction) {
        let operation = action.attribute("operation").unwrap_or_default();
        if operation == "delete" {
            self.forget_history(action, action.attribute("on_node").unwrap_or_default());
            return self.end_action(place, true);
        }
        if operation == "cancel" {
            self.cancel_recurring(action);
            return self.end_action(place, true);
        }
        let Some(mut operation) = Operation::of(action, place.transition, &self.settings.run_id) else {
            return self.end_action(place, false);
        };
        operation.is_fatal = self.transitions.runner(place).is_some_and(|runner| runner.transition().is_fatal(&operation.action));
        let node = operation.node.clone();
        if let Some(since) = action.attribute(SHUTDOWN_LOCK).filter(|_| operation.action == "stop") {
            operation.parameters.insert(LOCK.to_owned(), since.to_owned());
        }
        self.note_departure(&operation);
        if operation.changes_role() || operation.is_reload() {
            self.cancel_all_recurring(&operation);
        }
        if operation.changes_role() && operation.meta("CRM_meta_record_pending").and_then(parse_bool) != Some(false) {
            let operation = Box::new(operation.clone());
            self.share(SharedChange::Status(StatusChange::OperationPending { operation, at: self.now.epoch_s }));
        }
        let delayed = operation.recurring_key().filter(|_| operation.start_delay_ms() > 0);
        if let Some(key) = delayed {
            // Every decision requests it again until the history has a result of it.
            self.commands.add_delayed(node.clone(), key);
            self.command(node, Work::Operation(Box::new(operation)), None);
            return self.end_action(place, true);
        }
        self.publish(Happening::Began { key: operation.key(), node: node.clone() });
        self.command(node, Work::Operation(Box::new(operation)), Some(Purpose::Action(place)));
    }

    /// Cancels delayed operations that the new decision doesn't request.
    pub(super) fn cancel_unwanted_delayed(&mut self, transition: &Transition) {
        let wanted = transition.synapses.iter().filter_map(|synapse| Operation::of(&synapse.action, 0, ""));
        for (node, key) in self.commands.remove_unwanted_delayed(wanted) {
            self.change_state(StateChange::RecurringCancelled { node, key });
        }
    }

    fn cancel_recurring(&mut self, action: &GraphAction) {
        let resource = action.resource("id").unwrap_or_default().to_owned();
        let name = action.detail("CRM_meta_operation").unwrap_or("monitor").to_owned();
        let key = RecurringKey { resource, action: name, interval_ms: action.interval_ms() };
        let node = action.attribute("on_node").unwrap_or_default().to_owned();
        self.change_state(StateChange::RecurringCancelled { node, key });
    }

    /// Cancels the recurring operations of a resource, because they would take an operation for a failure (EXEC-2).
    fn cancel_all_recurring(&mut self, operation: &Operation) {
        let Operation { resource, node, .. } = operation;
        let keys =
            self.document.indexed_history(node, resource).into_iter().flat_map(|history| RecurringKey::all_in(history, resource));
        let mut keys: BTreeSet<RecurringKey> = keys.collect();
        keys.extend(self.commands.take_delayed_of(node, resource));
        if !keys.is_empty() && matches!(operation.action.as_str(), "promote" | "demote" | "reload" | "reload-agent") {
            // This transition may count on monitors that are gone now. The decision waits for its end.
            self.timer.request(self.now, 0, &format!("the monitors of {resource} on {node} were cancelled"));
        }
        for key in keys {
            self.change_state(StateChange::RecurringCancelled { node: node.clone(), key });
        }
    }
}
