//! Pauses between transitions that repeat the same actions.
//!
//! A service that fails directly after each start would be restarted many times a second. So the first repetitions start at
//! once, and later ones after growing pauses. If a plan has an action that was not repeated lately, the whole plan starts at
//! once, unless that action was planned before and has to wait for others again. A restart also starts at once if the service
//! has stayed up for a while since its last start.

use std::collections::{BTreeMap, BTreeSet};

use pengine::careful::{Plan, PlanStep, StepWork, Verb};
use serde::{Deserialize, Serialize};
use smol_str::SmolStr;

/// An action that is needed again only after this time had a lasting effect, in milliseconds.
const LASTING_MS: u64 = 10_000;
/// A streak outlasts so many pauses, because several nodes may try in turn.
const TURNS: u64 = 8;
/// How often an action runs without a pause.
const WITHOUT_PAUSE: u32 = 2;
/// The pause of a service that does start, and then dies, is doubled at most so often. Pacemaker restarts such a service after
/// each monitor, so it must not stay down for long when the cause is gone.
const MOST_DOUBLINGS_AFTER_START: u32 = 6;

/// The actions that ran lately, and how often in a row.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Backoff {
    streaks: BTreeMap<ActionOnNode, Streak>,
    /// When to search all streaks again for those that have ended, in milliseconds.
    #[serde(default)]
    next_sweep_ms: u64,
    /// The actions that were planned lately, and never reached.
    unreached: BTreeSet<ActionOnNode>,
    /// Resources whose operations failed lately.
    failed: BTreeSet<String>,
    /// Resources that a monitor found running since their last start, with the node.
    worked: BTreeSet<(String, String)>,
    /// Until when the present plan is postponed, in milliseconds.
    postponed_until: Option<u64>,
    /// The resources whose actions the present plan repeats.
    repeated: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct ActionOnNode {
    node: SmolStr,
    /// Empty if the action isn't for a resource.
    resource: SmolStr,
    /// For example `web_start_0`.
    key: SmolStr,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
struct Streak {
    times: u32,
    last_ms: u64,
}

impl Streak {
    /// How long to wait before the next repetition, in milliseconds: 1 s, 2 s, 4 s, …
    fn pause_ms(self, longest_ms: u64) -> u64 {
        match self.times.checked_sub(WITHOUT_PAUSE) {
            None => 0,
            Some(doublings) => 1000_u64.checked_shl(doublings.min(30)).unwrap_or(longest_ms).min(longest_ms),
        }
    }

    fn lasts(self, now_ms: u64, longest_ms: u64) -> bool {
        now_ms <= self.last_ms + TURNS * self.pause_ms(longest_ms) + LASTING_MS
    }
}

/// The delay of a postponed plan.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Postponement {
    /// How long to wait, in milliseconds.
    pub for_ms: u64,
    /// The plan was not postponed until this moment before.
    pub is_new: bool,
}

impl Backoff {
    /// Postpones a plan if it only repeats actions that had no lasting effect.
    pub fn postpone_repeated(
        &mut self,
        plan: &Plan,
        can_begin: impl Fn(&PlanStep) -> bool,
        now_ms: u64,
        longest_ms: u64,
    ) -> Option<Postponement> {
        self.forget_old_streaks(plan, now_ms, longest_ms);
        if self.streaks.is_empty() {
            self.unreached.clear();
        }
        // What comes after an action that keeps failing never runs, and is no news in the next plan.
        let after_others = plan.with_dependents(is_counted);
        let is_stuck = |step: &PlanStep| {
            step.inputs.iter().any(|input| after_others.contains(input)) && self.unreached.contains(&name(step))
        };
        let meant: Vec<&PlanStep> =
            plan.steps.iter().filter(|step| is_counted(step) && can_begin(step) && !is_stuck(step)).collect();
        let actions = || meant.iter().copied();
        let due = |action| self.streaks.get(&name(action)).map_or(0, |streak| streak.last_ms + streak.pause_ms(longest_ms));
        let until = actions().map(due).min().filter(|&until| until > now_ms);
        let Some(until) = until else {
            self.postponed_until = None;
            self.repeated.clear();
            // Most probes wait for nothing, and there may be millions of them.
            self.unreached.extend(actions().filter(|step| !step.is_probe() || !step.inputs.is_empty()).map(name));
            return None;
        };
        let is_new = self.postponed_until != Some(until);
        self.postponed_until = Some(until);
        let resources: BTreeSet<&str> = actions().filter_map(PlanStep::instance).collect();
        let failed: Vec<&str> = resources.iter().copied().filter(|resource| self.failed.contains(*resource)).collect();
        let culprits = if failed.is_empty() { resources.into_iter().collect() } else { failed };
        self.repeated = culprits.into_iter().map(str::to_owned).collect();
        Some(Postponement { for_ms: until - now_ms, is_new })
    }

    /// After a cold start there is a streak for each probe. So most decisions check only the streaks of their own steps.
    fn forget_old_streaks(&mut self, plan: &Plan, now_ms: u64, longest_ms: u64) {
        if now_ms >= self.next_sweep_ms {
            self.streaks.retain(|_, streak| streak.lasts(now_ms, longest_ms));
            self.next_sweep_ms = now_ms + LASTING_MS;
            return;
        }
        for action in plan.steps.iter().map(name) {
            if self.streaks.get(&action).is_some_and(|streak| !streak.lasts(now_ms, longest_ms)) {
                self.streaks.remove(&action);
            }
        }
    }

    /// A step has ended.
    pub fn step_ended(&mut self, step: &PlanStep, now_ms: u64) {
        if step.verb == Verb::Start {
            let ActionOnNode { node, resource, .. } = name(step);
            self.worked.remove(&(resource.into(), node.into()));
        }
        if is_counted(step) {
            self.unreached.remove(&name(step));
            let streak = self.streaks.entry(name(step)).or_insert(Streak { times: 0, last_ms: now_ms });
            *streak = Streak { times: streak.times.saturating_add(1), last_ms: now_ms };
        }
    }

    /// A recurring monitor found a resource running.
    pub fn monitor_succeeded(&mut self, resource: &str, node: &str) {
        self.worked.insert((resource.to_owned(), node.to_owned()));
    }

    /// An operation of a resource failed. Only a recurring monitor can say that a service worked until now: an instance whose
    /// promotion fails each time runs well before it.
    pub fn operation_failed(&mut self, resource: &str, node: &str, is_recurring: bool, now_ms: u64) {
        self.failed.insert(resource.to_owned());
        if !(self.worked.remove(&(resource.to_owned(), node.to_owned())) && is_recurring) {
            return;
        }
        let with_key = |key: &str| ActionOnNode { node: node.into(), resource: resource.into(), key: key.into() };
        let own = with_key("")..with_key("\u{10ffff}");
        if self.streaks.range(own.clone()).all(|(_, streak)| streak.last_ms + LASTING_MS <= now_ms) {
            self.streaks.extract_if(own.clone(), |_, _| true).for_each(drop);
        }
        for (_, streak) in self.streaks.range_mut(own) {
            streak.times = streak.times.min(WITHOUT_PAUSE + MOST_DOUBLINGS_AFTER_START);
        }
    }

    /// The resources whose actions are repeated. Empty unless a plan is postponed.
    #[must_use]
    pub fn repeated(&self) -> &[String] {
        &self.repeated
    }

    /// Forgets everything, because somebody changed something, and repeated actions may work now.
    pub fn reset(&mut self) {
        *self = Self::default();
    }
}

/// Whether an action counts as repeated. Pseudo-actions and notifications don't. Neither do actions with a start delay, because
/// each plan has them until they begin.
fn is_counted(step: &PlanStep) -> bool {
    !matches!(step.work, StepWork::Milestone) && step.verb != Verb::Notify && !step.call().is_some_and(|call| call.is_delayed())
}

fn name(step: &PlanStep) -> ActionOnNode {
    let PlanStep { node, instance, key, .. } = step;
    ActionOnNode { node: node.clone().unwrap_or_default(), resource: instance.clone().unwrap_or_default(), key: key.clone() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use pengine::transition::{Details, ElementKind, GraphAction, Synapse, Transition};

    const LONGEST_MS: u64 = 8_000;

    fn plan(keys: &[&'static str]) -> Plan {
        let action = |(at, key): (usize, &&'static str)| {
            let mut parts = key.split('_');
            let (resource, operation) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
            GraphAction {
                kind: ElementKind::Resource,
                id: u32::try_from(at).unwrap_or(0) + 1,
                attributes: vec![("operation", operation.into()), ("operation_key", (*key).into()), ("on_node", "alice".into())],
                details: Some(Box::new(Details { resource: Some(vec![("id", resource.into())]), ..Details::default() })),
            }
        };
        let synapse = |action| Synapse { priority: 0, action, inputs: Vec::new() };
        Plan::from(Transition { synapses: keys.iter().enumerate().map(action).map(synapse).collect(), ..Transition::default() })
    }

    /// How long each of so many equal plans had to wait.
    fn pauses(backoff: &mut Backoff, plan: &Plan, now_ms: &mut u64, times: usize) -> Vec<u64> {
        let repetition = |_| {
            let pause =
                backoff.postpone_repeated(plan, |_| true, *now_ms, LONGEST_MS).map_or(0, |postponement| postponement.for_ms);
            *now_ms += pause;
            assert_eq!(backoff.postpone_repeated(plan, |_| true, *now_ms, LONGEST_MS), None);
            plan.steps.iter().for_each(|step| backoff.step_ended(step, *now_ms));
            pause
        };
        (0..times).map(repetition).collect()
    }

    #[test]
    fn pauses_grow_while_the_same_is_done_again() {
        let (mut backoff, mut now) = (Backoff::default(), 0);
        let restart = plan(&["web_stop_0", "web_start_0"]);
        assert_eq!(pauses(&mut backoff, &restart, &mut now, 8), [0, 0, 1_000, 2_000, 4_000, 8_000, 8_000, 8_000]);
        // What ran for a while may be restarted at once.
        now += TURNS * LONGEST_MS + LASTING_MS + 1;
        assert_eq!(pauses(&mut backoff, &restart, &mut now, 3), [0, 0, 1_000]);
        backoff.reset();
        assert_eq!(pauses(&mut backoff, &restart, &mut now, 3), [0, 0, 1_000]);
    }

    #[test]
    fn a_plan_with_something_new_does_not_wait() {
        let (mut backoff, mut now) = (Backoff::default(), 0);
        pauses(&mut backoff, &plan(&["web_start_0"]), &mut now, 5);
        assert_eq!(backoff.postpone_repeated(&plan(&["web_start_0", "db_start_0"]), |_| true, now, LONGEST_MS), None);
        let postponement = Postponement { for_ms: 8_000, is_new: true };
        assert_eq!(backoff.postpone_repeated(&plan(&["web_start_0"]), |_| true, now, LONGEST_MS), Some(postponement));
        assert_eq!(
            backoff
                .postpone_repeated(&plan(&["web_start_0"]), |_| true, now + 10, LONGEST_MS)
                .map(|postponement| postponement.is_new),
            Some(false)
        );
        assert_eq!(backoff.postpone_repeated(&plan(&[]), |_| true, now, LONGEST_MS), None);
    }

    #[test]
    fn a_service_that_has_stayed_up_is_restarted_at_once() {
        let (mut backoff, mut now) = (Backoff::default(), 0);
        let restart = plan(&["site_stop_0", "web_stop_0", "web_start_0", "site_start_0"]);
        for _ in 0..5 {
            assert_eq!(pauses(&mut backoff, &restart, &mut now, 1), [0]);
            backoff.monitor_succeeded("web", "alice");
            now += LASTING_MS;
            backoff.operation_failed("web", "alice", true, now);
        }
        // What depends on a service that never works doesn't speed up its restarts.
        let mut repetition = || {
            let pause = pauses(&mut backoff, &restart, &mut now, 1);
            backoff.monitor_succeeded("site", "alice");
            backoff.operation_failed("web", "alice", true, now);
            pause
        };
        assert_eq!([(); 4].map(|()| repetition()), [[0], [0], [1_000], [2_000]]);
    }

    /// EXEC-34: a good monitor alone doesn't end the pauses.
    #[test]
    fn a_service_that_dies_soon_after_each_start_is_restarted_less_and_less_often() {
        let (mut backoff, mut now) = (Backoff::default(), 0);
        let restart = plan(&["site_stop_0", "web_stop_0", "web_start_0", "site_start_0"]);
        let mut pause_before_life_of = |life_ms| {
            let pause = backoff.postpone_repeated(&restart, |_| true, now, 900_000).map_or(0, |postponement| postponement.for_ms);
            now += pause;
            restart.steps.iter().for_each(|step| backoff.step_ended(step, now));
            backoff.monitor_succeeded("web", "alice");
            now += life_ms;
            backoff.operation_failed("web", "alice", true, now);
            pause
        };
        let pauses = [500; 10].map(&mut pause_before_life_of);
        assert_eq!(pauses, [0, 0, 500, 1_500, 3_500, 7_500, 15_500, 31_500, 63_500, 63_500]);
        assert_eq!([LASTING_MS, 500, 500, 500].map(pause_before_life_of), [63_500, 0, 0, 500]);
    }
}
