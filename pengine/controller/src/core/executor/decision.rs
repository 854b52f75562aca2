//! Makes decisions.

use std::collections::{BTreeMap, BTreeSet};

use pengine::audit::records_against_loop;
use pengine::careful::{AssignmentChange, Decision, KEPT, Plan, PlanStep, Policy, Verb, decide};
use pengine::cib::unheeded_options;
use pengine::report::document::{NodeAction, PlannedAction};
use pengine::{Cib, Diagnostic, Schedule, Severity};
use pengine_control::Happening;

use super::actions::cancel_unwanted_delayed;
use super::due_restarts::review_due_restarts;
use super::failure_counts::clearing_after_stops;
use super::independence::{BusyResource, independent_part, without_uncounted_room};
use super::last_primaries::{mark_cold_starts, note_primaries};
use super::migrations::{end_rebalance, give_up_moves_of_connections, probe_after_lost_migrations, starts_departed_guest};
use super::notifications::note_owed_notifications;
use super::runner::TransitionRunner;
use super::shutdown::allow_shutdowns;
use super::unfencing_cycles::without_unfencing_cycles;
use super::{Executor, is_fencing_retry, removed_order};
use crate::core::attributes::{set_transient_attribute, transient_attribute};
use crate::core::context::Context;
use crate::core::fencing::{Fencer, FencerInput, missing_sbd};
use crate::core::journal::keep_input;
use crate::core::load::Limits;
use crate::core::members::changes::{end_start_wait, has_unseen_pending_node};
use crate::core::members::restarts::end_waits;
use crate::core::overview::health::unheeded;
use crate::core::remotes::forget_removed;
use crate::core::remotes::paused_guests::reconnect_paused_guests;
use crate::core::remotes::planning::{
    keep_only_probes, may_fence_remotes, retry_left_nodes, urgent_probes, without_connecting_in_maintenance,
    without_unreachable_operations,
};
use crate::core::remotes::reconnection::{is_reconnecting, reconnect};
use crate::core::remotes::stranded_guests::{reconnect_stranded_guests, without_restarts_of_stranded_guests};
use crate::core::{ClusterOption, NO_TRANSITION, unsupported};

/// How often to decide even if nothing happens, in seconds, unless `cluster-recheck-interval` is set.
const RECHECK_S: i64 = 15 * 60;

fn fence_reasons(schedule: &Schedule<'_>) -> BTreeMap<String, String> {
    let reasons = schedule.summary().into_iter().filter_map(|action| match action {
        PlannedAction::Node(NodeAction { node, reason, .. }) => Some((node, reason.text)),
        PlannedAction::Resource(_) => None,
    });
    reasons.collect()
}

impl Executor {
    /// Decides what to do if that is due, and begins the transition.
    pub fn decide_if_due(&mut self, context: &mut Context, fencer: &Fencer) {
        reconnect(context);
        if is_reconnecting(context) {
            return;
        }
        let Some(cause) = self.timer.take_due(context.now) else { return };
        end_start_wait(context);
        end_waits(context);
        give_up_moves_of_connections(context);
        reconnect_paused_guests(context);
        reconnect_stranded_guests(context);
        probe_after_lost_migrations(context);
        let next_retry = retry_left_nodes(context);
        forget_removed(context);
        super::failed_starts::forget_failed_starts_of_proven(context);
        review_due_restarts(context);
        mark_cold_starts(context);
        missing_sbd::record(context);
        self.compare_demoted_instances(context);
        let (decision, changed) = self.decide_without_loop(context);
        let mut whole = without_harmful_steps(context, without_unfencing_cycles(decision.plan));
        context.counters.decisions += 1;
        self.manages_all = !decision.has_unmanaged_resources;
        note_primaries(context, decision.database_primaries);
        publish_warnings(context, &decision.diagnostics);
        self.plan_next_check(context, decision.next_check.into_iter().chain(next_retry).min());
        cancel_unwanted_delayed(context, &whole);
        // A decision has a scope only if no rebalance is requested, and the search for requests reads the attributes of all nodes.
        if decision.scope.is_none() {
            end_rebalance(context, &whole, decision.is_rebalancing);
        }
        let targets = whole.steps.iter().filter(|step| step.fencing().is_some()).filter_map(PlanStep::node);
        context.tell(FencerInput::Decided { targets: targets.map(str::to_owned).collect(), reasons: decision.fence_reasons });
        allow_shutdowns(context, &self.transitions, &whole);
        let first = urgent_probes(context, &mut whole);
        let is_urgent = !context.members.online().quorum || whole.steps.iter().any(|step| step.fencing().is_some());
        let busy = self.busy_resources(context);
        let whole = without_uncounted_room(whole, context.document.cib(), context.commands.operations());
        let mut plan = independent_part(whole, decision.scope.as_ref().unwrap_or(context.document.cib()), &busy);
        let has_only_probes = !is_urgent && keep_only_probes(&mut plan, &first);
        // Ordering removed resources reads the whole document, so other decisions skip it.
        let (plan, stop_order) = if decision.has_removed_resources {
            removed_order::in_order(plan, &context.document, &context.shared.stop_order, &busy)
        } else {
            (plan, Vec::new())
        };
        // One that only retries a fencing has not been interrupted, and must not go on beside the new one.
        self.transitions.abort(&cause);
        self.transitions.replace_current();
        if plan.steps.is_empty() || self.postpone_repeated(context, fencer, &plan) {
            if context.journal.is_waiting() {
                keep_input(context, NO_TRANSITION, changed.as_ref(), has_only_probes);
            }
            return self.store_assignments(context, decision.assignments, decision.is_provisional);
        }
        // A primary that hands its role over may still have to get new parameters (NODE-96).
        if decision.is_provisional && plan.steps.iter().any(|step| step.verb == Verb::Demote) {
            self.compared_configuration = None;
        }
        if has_only_probes {
            self.timer.request(context.now, 0, "the probes that had to run first have finished");
        }
        let number = self.transitions.count() + 1;
        keep_input(context, number, changed.as_ref(), has_only_probes);
        // This comes after the input is kept, so that a replay finds what the decision has found. It comes before the first command, so
        // that no later coordinator sees a start without its assignment.
        self.store_assignments(context, decision.assignments, decision.is_provisional);
        note_owed_notifications(context, number, &plan);
        context.publish(Happening::Planned { number, actions: plan.steps.len(), cause });
        let scope = decision.scope.as_ref().unwrap_or(context.document.cib());
        let (orderings, limits) = ([plan.orderings(scope), stop_order].concat(), limits(context, &plan));
        self.transitions.start(plan, orderings, limits);
        if decision.is_provisional && self.transitions.current().is_some_and(|runner| makes_progress(context, fencer, runner)) {
            self.timer.request(context.now, 0, "the actions that had to come first have ended");
        }
    }

    /// An instance that waits may get the room of a withdrawn assignment, so another decision follows even if nothing else happens.
    fn store_assignments(&mut self, context: &mut Context, changes: Vec<AssignmentChange>, is_provisional: bool) {
        let is_stored =
            |change: &AssignmentChange| transient_attribute(context.document.cib(), &change.node, &change.name).is_some();
        if is_provisional && changes.iter().any(|change| change.frees_room() && is_stored(change)) {
            self.timer.request(context.now, 0, "a resource that can't start has given up its room");
        }
        for AssignmentChange { node, name, value } in changes {
            set_transient_attribute(context, &node, &name, value.as_deref());
        }
    }

    /// Asks the engine. If its decision would go round in a loop, this keeps resources in place, and asks again (NODE-103).
    fn decide_without_loop(&mut self, context: &mut Context) -> (Decision, Option<Cib>) {
        let (decision, changed) = self.ask_engine(context);
        if !decision.may_loop {
            return (decision, changed);
        }
        let records = records_against_loop(changed.as_ref().unwrap_or(context.document.cib()), &self.settings);
        if records.is_empty() {
            return (decision, changed);
        }
        // The decision may have given up earlier places.
        let ended = decision.assignments.into_iter().filter(|change| change.name.starts_with(KEPT));
        self.store_assignments(context, ended.chain(records).collect(), false);
        self.ask_engine(context)
    }

    /// The decision, and the document that it was made from if that has placeholders for unsupported resources.
    fn ask_engine(&mut self, context: &mut Context) -> (Decision, Option<Cib>) {
        context.refresh_settings(&mut self.settings);
        let (settings, unsupported) = (&self.settings, context.unsupported());
        if unsupported.is_empty() {
            return (context.document.decide(&mut self.decider, settings, fence_reasons), None);
        }
        let changed = unsupported::with_placeholders(unsupported, context.document.cib().clone());
        let decision = Decision::of(&decide(&changed, settings, Policy::Careful), fence_reasons);
        (decision, Some(changed))
    }

    /// The resources that agents are working on, or that wait for a notification.
    fn busy_resources<'c>(&'c self, context: &'c Context) -> BTreeSet<BusyResource<'c>> {
        let running = context.commands.operations().map(|operation| (operation.resource.as_str(), operation.node.as_str()));
        let waiting = self.transitions.waiting_notifications().filter_map(PlanStep::place);
        running.chain(waiting).map(|(resource, node)| BusyResource { resource, node }).collect()
    }

    /// Postpones a plan that only repeats actions without lasting effect. Returns whether it did.
    fn postpone_repeated(&mut self, context: &mut Context, fencer: &Fencer, plan: &Plan) -> bool {
        let (now, longest_s) = (context.now, recheck_interval_s(context).unwrap_or(RECHECK_S));
        let can_begin = |step: &PlanStep| {
            let target = step.node().unwrap_or_default();
            step.fencing().is_none() || !fencer.is_delayed(target, now) && !context.shared.fencing.is_fencing(target)
        };
        let longest_ms = u64::try_from(longest_s).unwrap_or(0) * 1000;
        let Some(postponement) = self.backoff.postpone_repeated(plan, can_begin, now.monotonic_ms, longest_ms) else {
            return false;
        };
        // A shutdown that is asked for again names no resource.
        if postponement.is_new && !self.backoff.repeated().is_empty() {
            let text = format!(
                "the same actions for {} keep being repeated with no lasting effect; the next attempt is in {} s",
                self.backoff.repeated().join(", "),
                postponement.for_ms.div_ceil(1000)
            );
            context.publish(Happening::Warning { text });
        }
        self.timer.request(now, postponement.for_ms, "the delay before retrying actions that had no lasting effect has expired");
        true
    }

    fn plan_next_check(&mut self, context: &Context, asked_for: Option<i64>) {
        let latest = recheck_interval_s(context).map(|interval| context.now.epoch_s + interval);
        // When the clocks change, dates without an offset move with them (CIB-72).
        let clock_change = context.document.cib().zone_or_utc().next_change(context.now.epoch_s);
        if let Some(at) = asked_for.into_iter().chain(latest).chain(clock_change).min() {
            self.timer.check_at(context.now, at);
        }
    }
}

/// Otherwise the next decision would be made at once, and be the same. The retry of a fencing brings its own decision.
fn makes_progress(context: &Context, fencer: &Fencer, runner: &TransitionRunner) -> bool {
    let mut targets = runner.plan().steps.iter().filter(|step| step.fencing().is_some()).filter_map(PlanStep::node);
    runner.can_act(|step| !is_fencing_retry(context, step)) && !targets.any(|target| fencer.is_delayed(target, context.now))
}

/// Leaves out what only the coordinator knows to be harmful.
fn without_harmful_steps(context: &Context, plan: Plan) -> Plan {
    // The scheduler also unfences a pending node. That has to wait for its daemon, whose join leads to a new decision.
    let unfences_absent_node = |step: &PlanStep| {
        step.fencing().is_some_and(|order| order.unfences())
            && !step.node().is_some_and(|node| context.members.online().has(node) || context.is_remote(node))
    };
    let plan = plan.without(|step| unsupported::is_for_placeholder(step) || unfences_absent_node(step));
    let fences_remote = |step: &PlanStep| step.fencing().is_some() && step.node().is_some_and(|node| context.is_remote(node));
    let plan = plan.without(|step| fences_remote(step) && !may_fence_remotes(context));
    let plan = without_unreachable_operations(context, without_connecting_in_maintenance(context, plan));
    let plan = without_restarts_of_stranded_guests(context, plan);
    // Starts wait for the probes on a pending node, but promotions don't. Its daemon may have crashed and left a primary (NODE-6).
    let has_probes = context.document.named_option(&["enable-startup-probes"]).and_then(pengine::cib::parse_bool) != Some(false);
    let is_unguarded = |step: &PlanStep| step.verb == Verb::Promote || (step.verb == Verb::Start && !has_probes);
    let plan = plan.without(|step| is_unguarded(step) && has_unseen_pending_node(context));
    clearing_after_stops(context, plan).without(|step| starts_departed_guest(context, step))
}

fn publish_warnings(context: &mut Context, diagnostics: &[Diagnostic]) {
    let unheeded = unheeded_options(context.document.cib()).map(|option| unheeded(option).to_string());
    let warnings: Vec<String> = context.unsupported().iter().map(ToString::to_string).chain(unheeded).collect();
    let of_engine = diagnostics.iter().filter(|diagnostic| diagnostic.severity >= Severity::Warning).map(ToString::to_string);
    for text in warnings.into_iter().chain(of_engine) {
        context.warn_once(text);
    }
}

/// How often to decide even if nothing happens, in seconds. None if never.
fn recheck_interval_s(context: &Context) -> Option<i64> {
    match context.document.time_ms(ClusterOption::RecheckInterval) {
        Some(0) => None,
        Some(interval) => Some(i64::from(interval / 1000).max(1)),
        None => Some(RECHECK_S),
    }
}

fn limits(context: &Context, plan: &Plan) -> Limits {
    let of_node =
        context.document.option(ClusterOption::NodeActionLimit).and_then(|text| text.parse().ok()).filter(|&limit| limit > 0);
    let own_limits = context.members.details().iter().map(|(name, node)| (name.clone(), node.action_limit));
    Limits {
        total: plan.batch_limit,
        node: of_node.unwrap_or(context.settings.node_limit),
        of_nodes: own_limits.filter(|_| of_node.is_none()).collect(),
        migrations: plan.migration_limit,
        are_estimates: of_node.is_none(),
    }
}
