//! The last fencing of a node, and the decision behind it.
//!
//! Logs tell when and by whom. Only the saved input tells why, and only the first one that wants the fencing: in later ones, the
//! fencing itself has made the node look lost.

use super::super::log::{Ending, LogEntry, LogEvent, LoggedFencing, Passage};
use super::super::moment::{Moment, PlannedChange};
use super::super::outcome::Outcome;
use super::super::timeline::{Place, Reader, Timeline};
use super::super::trial::Document;
use super::Repetition;
use super::symptoms::{LogLine, Symptom};
use crate::analysis::explain::{Chain, Fact, NodeEvent, Subject, chains};
use crate::report::document::PlannedAction;

/// By how many seconds the times of two nodes may differ.
const SLACK: i64 = 2;
/// For how many seconds before the decision, and after the fencing, logs may tell of the cause.
const BEFORE: i64 = 90;
const AFTER: i64 = 5;
/// So many fencings are compared to find a loop. Each needs a plan.
const MOST_COMPARED: usize = 30;

/// A fencing, or an attempt at one.
#[derive(Debug, Clone)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct PastFencing {
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(super) node: String,
    pub(super) time: i64,
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub(super) attempt: LoggedFencing,
    /// The name of the first input that wanted it.
    pub(super) input: Option<String>,
    /// Why that did.
    pub chains: Vec<Chain>,
    /// The earlier failures that have led to a stop which then failed.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Vec::is_empty"))]
    pub(super) reasons_for_stop: Vec<Chain>,
    /// What the action log has instead, if that input is missing.
    pub(super) trigger: Option<LogEntry>,
    /// The reason in the scheduler's log, if that input is missing.
    pub(super) logged_reason: Option<String>,
    /// The attempts that have failed before it.
    pub(super) failed_attempts: Vec<LoggedFencing>,
    pub(super) repetition: Option<Repetition>,
    /// When the cluster decided on it.
    pub(super) decided: i64,
    /// From when to when logs may tell of its cause.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub span: (i64, i64),
    pub(super) lines: Vec<LogLine>,
    pub(super) symptom: Option<Symptom>,
}

/// The last time that a node left the cluster without being fenced.
#[derive(Debug, Clone, Copy)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Departure {
    pub(super) time: i64,
    pub(super) is_graceful: bool,
}

#[derive(Clone)]
struct Attempt {
    began: i64,
    ended: i64,
    record: LoggedFencing,
}

/// An input that wants a node fenced, and the time until which it was in force.
struct Demand<'t> {
    at: usize,
    moment: &'t Moment,
    change: &'t PlannedChange,
    action: &'t str,
    until: i64,
}

impl Timeline {
    /// The last successful fencing of a node, and the last attempt after it. `reported` has what Pacemaker's logs say, and `read`
    /// is as for [`Self::news`].
    #[doc(hidden)]
    #[must_use]
    pub fn last_fencings(&self, node: &str, reported: &[LogEntry], read: Reader<'_>) -> Vec<PastFencing> {
        let demands = self.demands(node);
        let attempts = self.attempts(node, reported, &demands);
        let tell = |last: usize| self.fencing(node, attempts.get(..=last)?, &demands, read);
        let mut successes = (0..attempts.len()).rev().filter(|&at| attempts[at].record.result == Ending::Done).filter_map(tell);
        let success = successes.next().map(|last| {
            let alike = successes.take(MOST_COMPARED).take_while(|other| other.has_cause_of(&last)).map(|other| other.time);
            let repetition = Repetition::of(std::iter::once(last.time).chain(alike));
            PastFencing { repetition, reasons_for_stop: self.reasons_for_stop(&last, read).unwrap_or_default(), ..last }
        });
        let is_open = attempts.last().is_some_and(|last| last.record.result != Ending::Done);
        success.into_iter().chain(is_open.then(|| tell(attempts.len() - 1)).flatten()).collect()
    }

    /// When a node last left the cluster, unless one of these fencings was the end of that.
    #[doc(hidden)]
    #[must_use]
    pub fn last_departure(&self, node: &str, fencings: &[PastFencing]) -> Option<Departure> {
        let logged = self.log.of_node(node).filter_map(|entry| match entry.event {
            LogEvent::Membership { change: Passage::Left, .. } => Some(Departure { time: entry.time, is_graceful: true }),
            _ => None,
        });
        let inferred =
            self.places.iter().enumerate().filter(|(_, place)| !place.moment.marks.is_present).filter_map(|(at, place)| {
                let (now, before) = (place.moment.node(node)?, self.earlier(at).next()?.1.moment.node(node)?);
                let is_lost = before.online && !before.unclean && !now.online && now.expected_up && place.moment.state.has_quorum;
                (now.online && now.shutting_down || is_lost)
                    .then_some(Departure { time: place.moment.time, is_graceful: !is_lost })
            });
        let last = logged.chain(inferred).max_by_key(|departure| departure.time)?;
        fencings
            .iter()
            .all(|fencing| fencing.span.1.saturating_add(BEFORE) < last.time || last.is_graceful && fencing.span.1 < last.time)
            .then_some(last)
    }

    fn demands(&self, node: &str) -> Vec<Demand<'_>> {
        let demand = |at: usize| {
            let mut course = self.course(at).filter(|course| !course.now.marks.is_present)?;
            let (change, action) = course.now.changes.iter().find_map(|change| match &change.action {
                PlannedAction::Node(planned) if planned.node == node => {
                    Some((change, planned.fencing.as_deref().filter(|&how| how != "on")?))
                }
                _ => None,
            })?;
            let until = course.later.next().map_or(i64::MAX, |next| next.time);
            Some(Demand { at, moment: course.now, change, action, until })
        };
        (0..self.places.len()).filter_map(demand).collect()
    }

    /// The first of the successive inputs that want the same as this one, but none from before a time.
    fn first_demand<'d>(&self, last: &'d Demand<'d>, demands: &'d [Demand<'d>], since: i64) -> &'d Demand<'d> {
        let earlier =
            self.earlier(last.at).map_while(|(at, _)| demands.get(demands.binary_search_by_key(&at, |demand| demand.at).ok()?));
        earlier.take_while(|demand| demand.moment.time > since).last().unwrap_or(last)
    }

    /// All attempts, the oldest first. Where no log has one, it is inferred from the inputs.
    fn attempts(&self, node: &str, reported: &[LogEntry], demands: &[Demand<'_>]) -> Vec<Attempt> {
        let is_announcement =
            |entry: &&LogEntry| matches!(&entry.event, LogEvent::Fencing(record) if record.result == Ending::Unknown);
        let (announced, ended): (Vec<_>, Vec<_>) =
            reported.iter().filter(|entry| entry.node.eq_ignore_ascii_case(node)).partition(is_announcement);
        let entries = self.log.of_node(node).chain(ended);
        let mut attempts = Vec::from_iter(entries.filter_map(|entry| match &entry.event {
            LogEvent::Fencing(record) if record.action != "on" => {
                Some(Attempt { began: entry.time, ended: entry.end(), record: record.clone() })
            }
            _ => None,
        }));
        for last in demands.iter().rev() {
            let first = self.first_demand(last, demands, i64::MIN);
            let (time, Some(course)) = (first.moment.time, self.course(first.at)) else { continue };
            let is_known =
                |known: &Attempt| known.ended >= time.saturating_sub(SLACK) && known.began <= last.until.saturating_add(SLACK);
            let is_continued = demands.iter().any(|next| self.earlier(next.at).next().is_some_and(|(at, _)| at == last.at));
            if is_continued || attempts.iter().any(is_known) {
                continue;
            }
            let result = match course.follow(first.change).first() {
                Some((_, Outcome::Done)) => Ending::Done,
                Some((_, Outcome::Failed)) => Ending::Failed,
                Some((_, Outcome::Unknown)) if !course.is_logged(first.moment) => Ending::Unknown,
                _ => continue,
            };
            attempts.push(Attempt {
                began: time,
                ended: time,
                record: LoggedFencing { action: first.action.to_owned(), result, ..LoggedFencing::default() },
            });
        }
        let known = attempts.iter().map(|attempt| attempt.ended).chain(demands.iter().map(|demand| demand.moment.time)).max();
        if let Some(time) = announced.iter().map(|entry| entry.time).max().filter(|time| Some(time.saturating_sub(SLACK)) > known)
        {
            attempts.push(Attempt {
                began: time,
                ended: time,
                record: LoggedFencing { result: Ending::Unknown, ..LoggedFencing::default() },
            });
        }
        attempts.sort_by_key(|attempt| attempt.ended);
        attempts
    }

    /// Tells the last of some attempts.
    fn fencing(&self, node: &str, attempts: &[Attempt], demands: &[Demand<'_>], read: Reader<'_>) -> Option<PastFencing> {
        let (Attempt { began, ended, record }, earlier) = attempts.split_last()?;
        let since =
            earlier.iter().rfind(|attempt| attempt.record.result == Ending::Done).map_or(i64::MIN, |success| success.ended);
        let is_in_force = |demand: &&Demand<'_>| {
            let slack = if record.requester.is_some() { -SLACK } else { SLACK };
            demand.moment.time <= began.saturating_add(slack) && demand.until >= began.saturating_sub(SLACK)
        };
        let nearest = demands.iter().filter(is_in_force).min_by_key(|demand| demand.moment.time.abs_diff(*began));
        let demand = nearest.filter(|demand| demand.moment.time >= since).map(|last| self.first_demand(last, demands, since));
        let causes = demand.and_then(|Demand { at, moment, .. }| {
            chains(&Document::at(*at, read).for_planning(moment)?, &moment.settings, &[Subject::Node(node)]).ok()?.pop()
        });
        let mut causes = causes.unwrap_or_default();
        causes.retain(|chain| {
            !chain.is_plain_state() && !matches!(chain.fact, Fact::Health { .. } | Fact::Node { event: NodeEvent::Standby, .. })
        });
        // The CIB of `pengined` doesn't tell a lost daemon from a lost node, but the input before has waited for that daemon.
        let before = demand.and_then(|demand| self.earlier(demand.at).next());
        let awaits_daemon = |moment: &Moment| {
            // The input with the probes after its return has the same mark.
            moment.marks.crashed_daemons.iter().any(|crashed| crashed == node)
                && moment.node(node).is_none_or(|node| !node.online)
        };
        if before.is_some_and(|(_, place)| awaits_daemon(&place.moment)) {
            for chain in &mut causes {
                if let Fact::Node { event: event @ NodeEvent::Lost, .. } = &mut chain.fact {
                    *event = NodeEvent::ManagerGone;
                }
            }
        }
        let trigger = (causes.is_empty() && record.requester.is_none()).then(|| self.trigger(node, since, *began)).flatten();
        let decided = demand.map(|demand| demand.moment.time).or(trigger.map(LogEntry::end)).unwrap_or(*began);
        let failed = earlier.iter().filter(|attempt| {
            attempt.ended >= decided.max(since) && matches!(attempt.record.result, Ending::Failed | Ending::TimedOut)
        });
        Some(PastFencing {
            node: node.to_owned(),
            time: *ended,
            attempt: record.clone(),
            input: demand.and_then(|demand| self.places.get(demand.at)).map(|place| place.name.clone()),
            chains: causes,
            reasons_for_stop: Vec::new(),
            trigger: trigger.cloned(),
            failed_attempts: failed.map(|attempt| attempt.record.clone()).collect(),
            repetition: None,
            logged_reason: None,
            decided,
            span: (decided.saturating_sub(BEFORE).max(since), ended.saturating_add(AFTER)),
            lines: Vec::new(),
            symptom: None,
        })
    }

    /// The failures for which the input before a fencing has planned the stop that failed. The failed stop has replaced their records.
    fn reasons_for_stop(&self, fencing: &PastFencing, read: Reader<'_>) -> Option<Vec<Chain>> {
        let resource = fencing.chains.iter().find_map(|chain| match &chain.fact {
            Fact::Failure { resource, failure, .. } if failure.operation == "stop" => Some(resource),
            _ => None,
        })?;
        let demand = self.places.iter().position(|place| Some(&place.name) == fencing.input.as_ref())?;
        let (at, Place { moment, .. }) = self.earlier(demand).next()?;
        let cib = Document::at(at, read).for_planning(moment)?;
        let mut found = chains(&cib, &moment.settings, &[Subject::Resource(resource)]).ok()?.pop()?;
        found.retain(|chain| {
            matches!(&chain.fact, Fact::Failure { resource: failed, node, failure, is_over: false, .. }
                if failed == resource && *node == fencing.node && failure.operation != "stop")
        });
        Some(found)
    }

    /// A coordinator that is fenced itself may not have saved its last input, but the other nodes have logged the events.
    fn trigger(&self, node: &str, since: i64, until: i64) -> Option<&LogEntry> {
        let own = self.log.entries().iter().rev().filter(|entry| entry.node == node && (since..=until).contains(&entry.time));
        let mut recent = own.take_while(|entry| !matches!(entry.event, LogEvent::Membership { change: Passage::Joined, .. }));
        recent.find(|entry| {
            matches!(entry.event, LogEvent::Membership { change: Passage::Lost, .. })
                || matches!(entry.failure(), Some((_, _, "stop", _)))
        })
    }
}

impl PastFencing {
    /// Whether the attempt has failed.
    #[must_use]
    pub fn has_failed(&self) -> bool {
        matches!(self.attempt.result, Ending::Failed | Ending::TimedOut)
    }

    fn has_cause_of(&self, other: &Self) -> bool {
        match (self.chains.first().map(|chain| &chain.fact), other.chains.first().map(|chain| &chain.fact)) {
            (Some(Fact::Failure { resource, .. }), Some(Fact::Failure { resource: same, .. })) => resource == same,
            (Some(Fact::Node { event: NodeEvent::FencingRequested, .. }) | None, _) => false,
            (own, theirs) => own == theirs,
        }
    }

    /// Whether the other nodes had lost it.
    pub(super) fn was_lost(&self) -> bool {
        self.chains.iter().any(|chain| matches!(chain.fact, Fact::Node { event: NodeEvent::Lost, .. }))
            || self.trigger.as_ref().is_some_and(|entry| matches!(entry.event, LogEvent::Membership { .. }))
    }
}
