//! What the logged actions came to, with the downtime of each resource.

use std::collections::{BTreeMap, BTreeSet};

use super::super::incident::PAUSE_S;
use super::{ActionLog, Ending, LogEntry, LogEvent, Passage};
use crate::analysis::outcome::{Act, EffectKind, Groups, Outcome, Step};
use crate::read::history::matching::base_name;

impl LogEntry {
    /// The step that it records, if that has succeeded.
    pub(in crate::report::history) fn step(&self) -> Option<Step> {
        match &self.event {
            LogEvent::Operation(call) if call.result == Ending::Done => {
                Some(Step::new(Act::of_operation(&call.operation)?, base_name(&call.resource), &self.node))
            }
            LogEvent::Fencing(fencing) if fencing.result == Ending::Done && !fencing.confirmed => {
                Some(Step::new(Act::of_fencing(&fencing.action), &self.node, &self.node))
            }
            _ => None,
        }
    }

    /// The transition of an operation that runs once.
    fn planning_transition(&self) -> Option<&str> {
        self.operation().filter(|call| call.interval_ms.is_none())?.transition.as_deref()
    }

    /// A node that is fenced on request loses its power before anybody misses it.
    fn is_loss_of_node(&self) -> bool {
        match &self.event {
            LogEvent::Membership { change, .. } => *change == Passage::Lost,
            LogEvent::Fencing(fencing) => fencing.result == Ending::Done && fencing.action != "on",
            _ => false,
        }
    }
}

/// Gives each resource that is back the time from its interruption to the end of its last start or promotion. `found_down` has
/// those that were down before these actions.
pub(in crate::report::history) fn add_downtimes<'e>(
    outcome: &mut Outcome,
    actions: impl IntoIterator<Item = &'e LogEntry>,
    down_since: impl Fn(&str) -> Option<i64>,
    found_down: &BTreeSet<String>,
) {
    let ends: BTreeMap<(String, Act, String), i64> = actions
        .into_iter()
        .filter_map(|entry| entry.step().map(|step| ((step.subject, step.act, step.node), entry.end())))
        .collect();
    for effect in &mut outcome.effects {
        let act = match effect.kind {
            EffectKind::Switch | EffectKind::Promote | EffectKind::PromoteAgain => Act::Promote,
            EffectKind::Move | EffectKind::Restart | EffectKind::Start => Act::Start,
            _ => continue,
        };
        let since = effect.resources.iter().filter_map(|name| down_since(name)).min();
        let until = effect
            .resources
            .iter()
            .flat_map(|name| effect.to.iter().filter_map(|node| ends.get(&(name.clone(), act, node.clone()))))
            .max();
        // A first start is no return from an interruption that another instance has had later.
        let was_down = effect.resources.iter().any(|name| found_down.contains(name));
        let since = since.filter(|since| effect.kind != EffectKind::Start || was_down || until > Some(since));
        // The times come from the clocks of several nodes.
        effect.downtime_s = since.zip(until).map(|(since, until)| u64::try_from(until.saturating_sub(since)).unwrap_or(0));
    }
}

impl ActionLog {
    /// What has followed from the first failure since some time. After a pause, only the actions of the resources in `awaited` count.
    #[must_use]
    pub fn outcome(&self, since: i64, awaited: &BTreeSet<String>, groups: Groups) -> Outcome {
        let (mut entries, mut steps, mut down_since) = (Vec::new(), Vec::new(), BTreeMap::new());
        let (mut loss, mut busy_until) = (None, None);
        let ordered = self.in_causal_order(since);
        // A move that fails has already stopped something.
        let failed = ordered.iter().find(|entry| entry.failure().is_some()).and_then(|entry| entry.planning_transition());
        for entry in ordered {
            let (step, failure) = (entry.step(), entry.failure());
            if failure.is_some() || entry.is_loss_of_node() || failed.is_some() && entry.planning_transition() == failed {
                busy_until.get_or_insert(entry.end());
            }
            let is_close = busy_until.is_some_and(|end: i64| entry.time.saturating_sub(end) <= PAUSE_S);
            if is_close {
                loss = loss.or(entry.is_loss_of_node().then_some(entry));
                if let Some((resource, ..)) = failure {
                    down_since.entry(base_name(resource).to_owned()).or_insert(entry.time);
                }
            }
            // A fenced node that returns starts its clones again, which no user notices.
            let is_return = |step: &Step| step.act == Act::Start && loss.is_some_and(|loss| loss.node == step.node);
            let Some(step) = step.filter(|step| is_close && !is_return(step) || awaited.contains(&step.subject)) else {
                continue;
            };
            // What starts without a stop has gone down with its node.
            if let Some(beginning) = if step.interrupts() { Some(entry) } else { loss } {
                down_since.entry(step.subject.clone()).or_insert(beginning.time);
            }
            busy_until = busy_until.max(is_close.then(|| entry.end()));
            entries.push(entry);
            steps.push(step);
        }
        let mut outcome = Outcome::of_steps(&steps, groups);
        add_downtimes(&mut outcome, entries, |name| down_since.get(name).copied(), &BTreeSet::new());
        outcome
    }
}
