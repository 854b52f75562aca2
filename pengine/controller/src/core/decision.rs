//! Makes decisions.

use std::collections::BTreeSet;

use pengine::cib::{TimeZone, unheeded_options};
use pengine::transition::precautions::premature_monitors;
use pengine::transition::{GraphAction, Transition};
use pengine::{Cib, KeptPrimaries, NodeMembership, NodeState, Settings, Severity};
use pengine_control::Happening;

use super::fencing::unfences_absent_node;
use super::health::unheeded;
use super::independence::{BusyResource, independent_part, without_actions};
use super::input_writer::InputWriter;
use super::load::Limits;
use super::precedence::probes_before_demotions;
use super::{ClusterOption, Core, NO_TRANSITION, Now, TransitionInput, removed_order, unsupported};

/// How often to decide even if nothing happens, in seconds, unless `cluster-recheck-interval` is set.
const RECHECK_S: i64 = 15 * 60;

impl Core {
    /// The engine's settings for a decision.
    pub(crate) fn engine_settings(&self) -> Settings {
        let member = |member: &super::Member| NodeMembership::new(&member.name, NodeState::Online);
        Settings {
            now: self.now.epoch_s,
            membership: self.membership.members.iter().map(member).collect(),
            transition_id: self.transitions.count() + 1,
            ..Settings::default()
        }
    }

    /// Sets the time zone for rules, and decides again if it has changed.
    pub fn set_time_zone(&mut self, now: Now, zone: &TimeZone) {
        let has_changed = self.document.cib().zone_or_utc() != *zone;
        self.document.set_time_zone(zone);
        // The first decision waits for the members.
        if has_changed && self.counters.decisions > 0 {
            self.now = now;
            self.request_decision("the time zone changed");
        }
    }

    /// Decides what to do, and starts it.
    pub(super) fn decide(&mut self, cause: &str) {
        self.end_start_wait();
        self.probe_after_lost_migrations();
        self.compare_demoted_instances();
        let settings = self.engine_settings();
        let unsupported = self.document.unsupported();
        let mut changed =
            (!unsupported.is_empty()).then(|| unsupported::with_placeholders(unsupported, self.document.cib().clone()));
        let unheeded = unheeded_options(self.document.cib()).map(|option| unheeded(option).to_string());
        let mut warnings: Vec<String> = unsupported.iter().map(ToString::to_string).chain(unheeded).collect();
        let mut schedule = match &changed {
            None => self.document.schedule(&mut self.planner.0, &settings),
            Some(cib) => pengine::schedule(cib, &settings),
        };
        let mut planned = schedule.transition();
        if KeptPrimaries::may_concern(&schedule, &planned) {
            drop(schedule);
            let kept = KeptPrimaries::of(changed.as_ref().unwrap_or(self.document.cib()), &settings);
            changed = kept.map(|kept| kept.cib).or(changed);
            schedule = pengine::schedule(changed.as_ref().unwrap_or(self.document.cib()), &settings);
            planned = schedule.transition();
        }
        let (next_check, has_removed) = (schedule.next_check(), schedule.has_removed_resources());
        let diagnostics = schedule.diagnostics().iter().filter(|at| at.severity >= Severity::Warning);
        warnings.extend(diagnostics.map(ToString::to_string));
        let (premature, futile) = (premature_monitors(&planned), schedule.futile_stops());
        let is_left_out = |action: &GraphAction| {
            unsupported::is_for_placeholder(action)
                || unfences_absent_node(action, &self.membership)
                || premature.contains(&action.id)
                || futile.contains(&action.id)
        };
        let whole = without_actions(planned, is_left_out);
        self.fencing.set_reasons(&whole, || schedule.summary());
        drop(schedule);
        let hiding = self.clears_that_hide_failures(&whole);
        let whole = if self.shared.migrations.is_empty() && hiding.is_empty() {
            whole
        } else {
            without_actions(whole, |action| self.starts_departed_guest(action) || hiding.contains(&action.id))
        };
        self.counters.decisions += 1;
        self.publish_warnings(warnings);
        self.plan_next_check(next_check);
        self.cancel_unwanted_delayed(&whole);
        self.forget_needless_fencing(&whole);
        self.allow_shutdowns(&whole);
        let busy = self.busy_resources();
        let transition = independent_part(whole, self.document.cib(), &busy);
        // Ordering removed resources reads the whole document, so other decisions skip it.
        let (transition, orderings) = if has_removed {
            removed_order::in_order(transition, &self.document, &self.shared.stop_order, &busy)
        } else {
            (transition, Vec::new())
        };
        self.transitions.replace_current();
        if transition.synapses.is_empty() || self.postpone_repeated(&transition) {
            if self.requested.is_waiting() {
                self.keep_input(NO_TRANSITION, changed.as_ref());
            }
            return;
        }
        let orderings = [orderings, probes_before_demotions(&transition, self.document.cib())].concat();
        self.keep_input(self.transitions.count() + 1, changed.as_ref());
        let (actions, limits) = (transition.synapses.len(), self.limits(&transition));
        let number = self.transitions.start(transition, orderings, limits);
        self.note_owed_notifications();
        self.publish(Happening::Planned { number, actions, cause: cause.to_owned() });
    }

    /// Keeps the document that a decision was made from. That is the core's own, unless there is a changed one.
    pub(super) fn keep_input(&mut self, transition: u32, changed: Option<&Cib>) {
        if !self.keeps_inputs {
            return;
        }
        let request = self.requested.take(self.document.version());
        let parts = match changed {
            None => self.document.input_parts(self.now.epoch_s, &request),
            Some(cib) => InputWriter::default().write(cib, self.now.epoch_s, &request),
        };
        self.inputs.push(TransitionInput { transition, parts });
    }

    /// The resources that agents are working on, or that wait for a notification.
    fn busy_resources(&self) -> BTreeSet<BusyResource<'_>> {
        let running = self.commands.operations();
        let running = running.map(|operation| BusyResource { resource: &operation.resource, node: &operation.node });
        let waiting = self.transitions.waiting_notifications();
        let waiting = waiting
            .filter_map(|action| Some(BusyResource { resource: action.resource("id")?, node: action.attribute("on_node")? }));
        running.chain(waiting).collect()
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
        true
    }

    pub(super) fn publish_warnings(&mut self, warnings: Vec<String>) {
        for text in warnings {
            if self.configuration.add_warning(&text) {
                self.publish(Happening::Warning { text });
            }
        }
    }

    fn plan_next_check(&mut self, asked_for: Option<i64>) {
        let latest = self.recheck_interval_s().map(|interval| self.now.epoch_s + interval);
        // When the clocks change, dates without an offset move with them (CIB-72).
        let clock_change = self.document.cib().zone_or_utc().next_change(self.now.epoch_s);
        if let Some(at) = asked_for.into_iter().chain(latest).chain(clock_change).min() {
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
        let own_limits = self.nodes.iter().map(|(name, node)| (name.clone(), node.action_limit));
        Limits {
            total: limit("batch-limit"),
            node: of_node.unwrap_or(self.settings.node_limit),
            of_nodes: own_limits.filter(|_| of_node.is_none()).collect(),
            migrations: limit("migration-limit"),
            are_estimates: of_node.is_none(),
        }
    }
}
