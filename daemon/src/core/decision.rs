//! Makes decisions, and carries them out.

use std::collections::BTreeSet;

use pengine::cib::unheeded_options;
use pengine::transition::{ElementKind, GraphAction, Transition};
use pengine::{NodeMembership, Settings, Severity};
use pengine_control::Happening;

use super::health::unheeded_text;
use super::independence::{BusyResource, independent_part, without_actions};
use super::input_writer::InputWriter;
use super::runner::{Limits, TransitionRunner};
use super::{
    ActionPlace, CallResult, ClusterOption, Core, Digests, Operation, Purpose, RecordedResult, RecurringKey, StateChange,
    TransitionInput, Work, recording, unsupported,
};

/// How often to decide even if nothing happens, in seconds, unless `cluster-recheck-interval` is set.
const RECHECK_S: i64 = 15 * 60;
/// The exit status of a monitor that finds an instance promoted.
const PROMOTED: &str = "8";

impl Core {
    /// The engine's settings for a decision.
    pub(super) fn engine_settings(&self) -> Settings {
        let member = |member: &super::Member| NodeMembership {
            node: member.name.clone(),
            member: true,
            controller: true,
            join: "member".to_owned(),
            expected: "member".to_owned(),
        };
        Settings {
            now: self.now.epoch_s,
            membership: self.membership.members.iter().map(member).collect(),
            transition_id: self.transitions.count() + 1,
            ..Settings::default()
        }
    }

    /// Decides what to do, and starts it.
    pub(super) fn decide(&mut self, cause: &str) {
        self.retry_configuring_nodes();
        let settings = self.engine_settings();
        let unsupported = self.document.unsupported();
        let changed = (!unsupported.is_empty()).then(|| unsupported::with_placeholders(unsupported, self.document.cib().clone()));
        let unheeded = unheeded_options(self.document.cib()).map(unheeded_text);
        let mut warnings: Vec<String> = unsupported.iter().map(ToString::to_string).chain(unheeded).collect();
        let mut schedule = match &changed {
            None => self.document.schedule(&mut self.planner, &settings),
            Some(cib) => pengine::schedule(cib, &settings),
        };
        let next_check = schedule.next_check();
        let diagnostics = schedule.diagnostics().iter().filter(|at| at.severity >= Severity::Warning);
        warnings.extend(diagnostics.map(ToString::to_string));
        let whole = without_actions(schedule.transition(), unsupported::is_for_placeholder);
        self.fencing.set_reasons(&whole, || schedule.summary());
        drop(schedule);
        let parts = match changed {
            _ if whole.synapses.is_empty() => Vec::new(),
            None => self.document.input_parts(self.now.epoch_s),
            Some(cib) => InputWriter::default().write(&cib, self.now.epoch_s),
        };
        self.counters.decisions += 1;
        self.publish_warnings(warnings);
        self.plan_next_check(next_check);
        self.cancel_unwanted_delayed(&whole);
        self.forget_needless_fencing(&whole);
        let transition = independent_part(whole, self.document.cib(), &self.busy_resources());
        self.transitions.replace_current();
        if transition.synapses.is_empty() {
            self.allow_all_shutdowns();
            return;
        }
        if self.postpone_repeated(&transition) {
            return;
        }
        let (actions, limits) = (transition.synapses.len(), self.limits(&transition));
        let number = self.transitions.start(transition, limits);
        self.inputs.push(TransitionInput { transition: number, parts });
        self.publish(Happening::Planned { number, actions, cause: cause.to_owned() });
    }

    /// The resources that agents are working on.
    fn busy_resources(&self) -> BTreeSet<BusyResource<'_>> {
        let operations = self.commands.iter().filter_map(|command| match &command.work {
            Work::Operation(operation) => Some(operation),
            Work::Fencing { .. } => None,
        });
        operations.map(|operation| BusyResource { resource: &operation.resource, node: &operation.node }).collect()
    }

    /// Postpones a plan that only repeats actions without lasting effect. Returns whether it did.
    fn postpone_repeated(&mut self, transition: &Transition) -> bool {
        let longest_s = self.recheck_interval_s().unwrap_or(RECHECK_S);
        let now_ms = self.now.monotonic_ms;
        let can_begin = |action: &GraphAction| {
            let node = action.attribute("on_node").unwrap_or_default();
            action.attribute("operation") != Some("stonith") || !self.fencing.is_delayed(node, self.now)
        };
        let longest_ms = u64::try_from(longest_s).unwrap_or(0) * 1000;
        let Some(postponement) = self.backoff.postpone_repeated(transition, can_begin, now_ms, longest_ms) else { return false };
        if postponement.is_new {
            let text = format!(
                "the same actions for {} are repeated without lasting effect; next try in {} s",
                self.backoff.repeated().join(", "),
                postponement.for_ms.div_ceil(1000)
            );
            self.publish(Happening::Warning { text });
        }
        self.timer.request(self.now, postponement.for_ms, "the pause before a repeated transition is over");
        // No other node can take over a service that may still run here.
        if self.membership.members.len() == 1 {
            self.allow_all_shutdowns();
        }
        self.allow_shutdowns_without_actions(transition);
        true
    }

    fn publish_warnings(&mut self, warnings: Vec<String>) {
        for text in warnings {
            if self.configuration.add_warning(&text) {
                self.publish(Happening::Warning { text });
            }
        }
    }

    fn plan_next_check(&mut self, asked_for: Option<i64>) {
        let latest = self.recheck_interval_s().map(|interval| self.now.epoch_s + interval);
        if let Some(at) = asked_for.into_iter().chain(latest).min() {
            self.timer.check_at(self.now, at);
        }
    }

    /// How often to decide even if nothing happens, in seconds. None if never.
    fn recheck_interval_s(&self) -> Option<i64> {
        match self.document.time_ms(ClusterOption::RecheckInterval) {
            Some(0) => None,
            Some(interval) => Some(i64::from(interval / 1000).max(1)),
            None => Some(RECHECK_S),
        }
    }

    fn limits(&self, transition: &Transition) -> Limits {
        let limit = |name| transition.option(name).and_then(|text| text.parse().ok()).unwrap_or(0);
        let of_node =
            self.document.option(ClusterOption::NodeActionLimit).and_then(|text| text.parse().ok()).filter(|&limit| limit > 0);
        Limits {
            total: limit("batch-limit"),
            node: of_node.unwrap_or(self.settings.node_limit),
            migrations: limit("migration-limit"),
        }
    }

    /// Starts all actions that may start, and ends transitions that are over.
    pub(super) fn start_actions(&mut self) {
        while let Some(place) = self.transitions.start_action() {
            self.start_action(place);
        }
        for runner in self.transitions.take_ended_earlier() {
            self.publish_end(&runner);
        }
        if let Some(runner) = self.transitions.take_ended_current() {
            self.end_transition(&runner);
        }
    }

    fn publish_end(&mut self, runner: &TransitionRunner) {
        let complete = runner.is_complete();
        self.counters.transitions += 1;
        self.counters.incomplete += u64::from(!complete);
        self.publish(Happening::Ended { number: runner.number(), complete });
    }

    fn end_transition(&mut self, runner: &TransitionRunner) {
        self.publish_end(runner);
        // A complete transition has stopped everything that can be stopped, so nodes may leave. After an incomplete one, for
        // example when fencing failed, other nodes could take over services that still run on a leaving node.
        if self.timer.is_due(self.now) {
            return;
        }
        if runner.is_complete() || self.membership.members.len() == 1 {
            self.allow_all_shutdowns();
        }
        self.allow_shutdowns_without_services();
    }

    fn start_action(&mut self, place: ActionPlace) {
        let Some(action) = self.transitions.runner(place).and_then(|runner| runner.action(place.at)).cloned() else { return };
        match action.kind {
            ElementKind::Pseudo => self.end_action(place, true),
            ElementKind::Cluster => self.start_own_action(place, &action),
            ElementKind::Resource => self.start_operation(place, &action),
        }
    }

    /// An action of the present transition has ended.
    pub(super) fn end_current_action(&mut self, at: usize, success: bool) {
        if let Some(transition) = self.transitions.current().map(TransitionRunner::number) {
            self.end_action(ActionPlace { transition, at }, success);
        }
    }

    fn end_action(&mut self, place: ActionPlace, success: bool) {
        let Some(action) = self.transitions.runner(place).and_then(|runner| runner.action(place.at)) else { return };
        // Failed fencing has its own pauses.
        if success || action.attribute("operation") != Some("stonith") {
            self.backoff.action_ended(action, self.now.monotonic_ms);
        }
        self.transitions.end_action(place, success);
    }

    /// Starts an action that the core does itself, without an agent.
    fn start_own_action(&mut self, place: ActionPlace, action: &GraphAction) {
        let node = action.attribute("on_node").unwrap_or_default().to_owned();
        match action.attribute("operation") {
            Some("stonith") => return self.start_fencing(place.at, action),
            Some("do_shutdown") if self.shutdown.remove(&node) => self.allow_shutdown(node),
            Some("clear_failcount") => self.clear_failures_of_action(action.resource("id").unwrap_or_default(), &node),
            Some("lrm_delete") => self.forget_history(action, &node),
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
        if operation.action == "demote" {
            self.stop_watching_promoted(&operation.resource, &node);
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
    fn cancel_unwanted_delayed(&mut self, transition: &Transition) {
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

    /// Cancels monitors that expect a promoted instance, because they would report a demoted one as failed. If a stop follows,
    /// the transition itself doesn't cancel them.
    fn stop_watching_promoted(&mut self, resource: &str, node: &str) {
        let histories = self.document.histories().filter(|(at, history)| *at == node && history.id() == Some(resource));
        let entries = histories.flat_map(|(_, history)| history.children_named("lrm_rsc_op"));
        let keys = entries.filter_map(|entry| {
            let interval_ms = entry.attr("interval")?.parse().ok().filter(|&interval_ms: &u32| interval_ms > 0)?;
            let expected = entry.attr("transition-key")?.split(':').nth(2)?;
            let action = entry.attr("operation")?.to_owned();
            (expected == PROMOTED).then(|| RecurringKey { resource: resource.to_owned(), action, interval_ms })
        });
        for key in keys.collect::<Vec<_>>() {
            self.change_state(StateChange::RecurringCancelled { node: node.to_owned(), key });
        }
    }

    pub(super) fn handle_action_result(
        &mut self,
        place: ActionPlace,
        operation: Operation,
        result: CallResult,
        digests: Digests,
    ) {
        let expected = operation.is_expected(&result);
        self.publish_result(&operation, &result, expected);
        let outcome = if expected { "has ended" } else { "had an unexpected result" };
        let cause = format!("{} on {} {outcome}", operation.key(), operation.node);
        self.record(operation, result, digests);
        self.end_action(place, expected);
        // A newer transition has left out everything that depends on this result.
        let was_left_alone = self.transitions.is_earlier(place.transition);
        if !expected || was_left_alone {
            self.request_decision(&cause);
        }
    }

    /// Handles the result of a command that no transition waits for.
    pub(super) fn handle_earlier_result(&mut self, operation: Operation, result: CallResult, digests: Digests) {
        let expected = operation.is_expected(&result);
        self.publish_result(&operation, &result, expected);
        let cause = format!("{} on {} has ended, which an earlier coordinator commanded", operation.key(), operation.node);
        self.record(operation, result, digests);
        self.request_decision(&cause);
    }

    pub(super) fn handle_recurring_result(&mut self, operation: Operation, is_first: bool, result: CallResult, digests: Digests) {
        if is_first && let Some(key) = operation.recurring_key() {
            self.commands.remove_delayed(&operation.node, key);
        }
        let expected = operation.is_expected(&result);
        self.publish_result(&operation, &result, expected);
        let what = match expected {
            _ if operation.is_probe() => "found something that isn't configured",
            true => "is well again",
            false => "failed",
        };
        let cause = format!("{} on {} {what}", operation.key(), operation.node);
        self.record(operation, result, digests);
        if !(expected && is_first) {
            self.request_decision(&cause);
        }
    }

    fn record(&mut self, operation: Operation, result: CallResult, digests: Digests) {
        let recorded = RecordedResult { operation, result, digests, at: self.now.epoch_s };
        self.change_state(StateChange::Result(Box::new(recorded)));
    }

    fn publish_result(&mut self, operation: &Operation, result: &CallResult, expected: bool) {
        let (key, node) = (operation.key(), operation.node.clone());
        // A probe succeeds, whatever it finds.
        if expected || !operation.is_failure(result) {
            self.counters.succeeded += 1;
            if operation.recurring_key().is_some() {
                self.backoff.monitor_succeeded(&operation.resource, &operation.node);
            }
            return self.publish(Happening::Succeeded { key, node, took_ms: result.exec_ms });
        }
        self.counters.failed += 1;
        self.backoff.operation_failed(&operation.resource, &operation.node);
        let reason = recording::reason_of(result);
        self.publish(Happening::Failed { key, node, exit_status: result.exit_status, reason });
    }
}
