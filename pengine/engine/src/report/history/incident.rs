//! Groups the decisions that follow from one event, and finds what they came to: what was down, and for how long.

use std::collections::{BTreeMap, BTreeSet};

use super::cause::{Cause, NodeChange, causes};
use super::log::{LogEntry, add_downtimes};
use super::moment::Moment;
use super::outcome::{Course, Outcome as Progress};
use super::steps::outcome_steps;
use crate::analysis::outcome::{Act, EffectKind, Outcome, Step};
use crate::read::history::matching::base_name;

/// A new plan that comes so many seconds after the last action begins a new incident.
pub const PAUSE_S: i64 = 60;

/// An event with all that has followed from it.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Incident {
    /// The name of its first input.
    pub input: String,
    /// A resource has failed, or a node or the quorum was lost. Otherwise somebody has changed something.
    pub is_failure: bool,
    /// What it came to.
    pub outcome: Outcome,
    /// The primitives that an earlier incident has left down.
    #[cfg_attr(feature = "serde", serde(skip))]
    found_down: BTreeSet<String>,
}

impl Incident {
    /// Whether it brings back a resource or a primary that an earlier incident has left down.
    pub(super) fn ends_outage(&self) -> bool {
        // What was on a lost node comes back by a move or a restart.
        let mut measured = self.outcome.effects.iter().filter(|effect| effect.downtime_s.is_some());
        measured.any(|effect| {
            matches!(effect.kind, EffectKind::Start | EffectKind::Promote)
                || effect.resources.iter().any(|name| self.found_down.contains(name))
        })
    }
}

/// An incident whose later decisions may still come.
pub(super) struct OpenIncident<'m> {
    input: &'m str,
    is_failure: bool,
    first: &'m Moment,
    last: &'m Moment,
    steps: Vec<Step>,
    /// How many of them the state of the last moment shows.
    shown: usize,
    actions: Vec<LogEntry>,
    /// The resources and nodes of the last plan whose fate is not known.
    unfinished: Vec<&'m str>,
    /// When the cluster first saw that each primitive was down or had no primary.
    down_since: BTreeMap<String, i64>,
    /// The primitives that have failed or were stopped in this incident.
    hit: BTreeSet<String>,
    found_down: BTreeSet<String>,
}

fn is_failure(cause: &Cause) -> bool {
    matches!(cause, Cause::Failure { .. } | Cause::Node { change: NodeChange::Lost, .. } | Cause::Quorum { has_quorum: false })
}

impl<'m> OpenIncident<'m> {
    /// Begins with a moment. An outage that the incident before has left goes on.
    pub fn begin(input: &'m str, first: &'m Moment, earlier: Option<&Self>) -> Self {
        let mut down_since = BTreeMap::new();
        if let Some(earlier) = earlier {
            let left = earlier.outcome();
            let since = |name: &str| Some((name.to_owned(), *earlier.down_since.get(name)?));
            down_since.extend(left.resources(EffectKind::is_outage).into_iter().filter_map(since));
        }
        let (steps, actions, unfinished, hit) = Default::default();
        let found_down = down_since.keys().cloned().collect();
        Self { input, is_failure: false, first, last: first, steps, shown: 0, actions, unfinished, down_since, hit, found_down }
    }

    /// Whether the next moment belongs to it. What people do begins a new incident, and so does a new failure after the recovery.
    pub fn goes_on_with(&self, now: &Moment) -> bool {
        let before = self.last;
        let is_event = |cause: &Cause| match cause {
            Cause::Failure { operation } => operation.interval_ms > 0 || operation.operation == "asyncmon",
            // A remote node comes online, and is probed again, because this incident has started its connection.
            Cause::Node { node, change: NodeChange::Joined } | Cause::Forgotten { node, .. } => {
                self.steps.iter().all(|step| step.subject != *node || step.act != Act::Start)
            }
            Cause::Node { change, .. } => *change != NodeChange::Left,
            Cause::Quorum { .. } | Cause::Ticket { .. } => true,
            _ => false,
        };
        let causes = causes(Some(before), now, Vec::new());
        let is_changed = now.marks.request.is_some() || now.marks.settings_digest != before.marks.settings_digest;
        let has_event = is_changed || causes.iter().any(is_event);
        if now.continues(before) {
            return !has_event || self.is_failure && !is_changed;
        }
        let end = self.actions.iter().map(LogEntry::end).fold(before.time, i64::max);
        !has_event && (now.changes.is_empty() || now.time.saturating_sub(end) <= PAUSE_S)
    }

    /// Adds a moment, with what became of its plan.
    pub fn add(&mut self, course: &Course<'m, impl Iterator<Item = &'m Moment> + Clone>) {
        let now = course.now;
        let causes = causes(course.before, now, Vec::new());
        self.is_failure |= causes.iter().any(is_failure);
        // Without fencing, the scheduler forgets at once what ran on a lost node.
        // A guest goes offline with its lost host.
        let has_loss = causes.iter().any(|cause| matches!(cause, Cause::Node { change: NodeChange::Lost, .. }));
        let is_gone = |cause: &Cause, name: &String| matches!(cause, Cause::Node { node, change: NodeChange::Lost | NodeChange::Left } if node == name);
        let is_lost = |node: &String| has_loss && causes.iter().any(|cause| is_gone(cause, node));
        let is_active = |name: &str, node: &str| now.records.get(name, node).is_some_and(|record| record.is_active);
        let on_lost_nodes = now.records.places().filter(|(name, node)| is_lost(node) && is_active(name, node));
        let known: BTreeSet<&str> = course.before.iter().flat_map(|before| before.layout.interrupted()).collect();
        for name in
            now.layout.interrupted().filter(|name| !known.contains(name)).chain(on_lost_nodes.map(|(name, _)| base_name(name)))
        {
            self.interrupt(name, now.time);
        }
        (self.last, self.shown) = (now, self.steps.len());
        self.unfinished.clear();
        let mut done = Vec::new();
        for change in &now.changes {
            for (part, progress) in course.follow(change) {
                match progress {
                    Progress::Done => done.push(part.action),
                    Progress::InProgress | Progress::Unknown | Progress::PartlyDone => self.unfinished.push(change.subject()),
                    Progress::Failed | Progress::NotDone | Progress::FoundRunning | Progress::Blocked => {}
                }
            }
        }
        let steps = outcome_steps(&done);
        let actions = course.actions();
        // A later input may not show a stop, because it has only the last operation.
        for step in steps.iter().filter(|step| step.interrupts()) {
            let logged = actions.iter().find(|entry| entry.step().is_some_and(|own| own == *step));
            self.interrupt(&step.subject, logged.map_or(now.time, |entry| entry.time));
        }
        self.steps.extend(steps);
        self.actions.extend(actions);
    }

    fn interrupt(&mut self, name: &str, time: i64) {
        self.down_since.entry(name.to_owned()).or_insert(time);
        self.hit.insert(name.to_owned());
    }

    fn outcome(&self) -> Outcome {
        let after = self.last.layout.clone().after(self.steps.get(self.shown..).unwrap_or_default());
        Outcome::between(&self.first.layout, &after, &self.steps)
    }

    pub fn finish(&self) -> Incident {
        let mut outcome = self.outcome();
        let is_open = |name: &String| self.unfinished.contains(&name.as_str()) && !self.last.marks.is_present;
        outcome.unfenced.retain(|node| !is_open(node) || self.last.marks.unfenced.contains(node));
        // The cluster waits for a daemon that restarts, and doesn't try to fence its node.
        outcome.unfenced.retain(|node| !self.last.marks.crashed_daemons.contains(node));
        // A resource that has never run, or that an earlier incident has left down, is no part of this one.
        let is_own = |name: &String| self.hit.contains(name);
        let is_blocked = outcome.is_blocked();
        outcome.effects.retain(|effect| {
            !effect.kind.is_outage()
                || effect.resources.iter().any(|name| (!effect.is_old || is_own(name)) && (is_blocked || !is_open(name)))
        });
        // After a cleanup, a probe finds what has been running all the time.
        let acted_on: BTreeSet<&String> = self.steps.iter().map(|step| &step.subject).chain(&self.hit).collect();
        outcome.effects.retain(|effect| effect.kind.is_outage() || effect.resources.iter().any(|name| acted_on.contains(name)));
        add_downtimes(&mut outcome, &self.actions, |name| self.down_since.get(name).copied(), &self.found_down);
        Incident { input: self.input.to_owned(), is_failure: self.is_failure, outcome, found_down: self.found_down.clone() }
    }
}
