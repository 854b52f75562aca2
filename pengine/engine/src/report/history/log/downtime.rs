//! Adds up for how long services were really down, and finds out how long their operations take.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use super::{ActionLog, Ending, LogEntry, LogEvent, LoggedOperation, Passage};
use crate::analysis::audit::roll::Survey;
use crate::analysis::audit::{Premises, service_of};
use crate::analysis::interruption::{Interruption, InterruptionKind, Measurement};
use crate::cib::Cib;
use crate::model::Settings;
use crate::read::history::matching::base_name;
use crate::schedule::Snapshot;

/// The operations that change what runs, in the order that they have in a transition.
const OPERATIONS: [&str; 6] = ["monitor", "demote", "migrate_from", "stop", "start", "promote"];

/// What the users of a service have lost in a span of time.
#[derive(Debug, Clone, PartialEq, Eq)]
#[doc(hidden)]
pub struct Loss {
    /// The service, with the sum of all its interruptions. That has no duration if the logs don't tell the whole story.
    total: Interruption,
    times: usize,
    is_over: bool,
}

/// Follows the nodes on which a service serves its users.
struct Replay {
    nodes: BTreeSet<String>,
    kind: InterruptionKind,
    down_since_ms: Option<i64>,
    total_ms: u64,
    times: usize,
}

impl ActionLog {
    /// How long each operation took when it last succeeded on each node.
    #[must_use]
    pub fn measurements(&self) -> Vec<Measurement> {
        let mut latest = BTreeMap::new();
        for entry in &self.entries {
            if let Some(LoggedOperation { resource, operation, result: Ending::Done, took_ms: Some(ms), .. }) = entry.operation()
            {
                latest.insert((base_name(resource), operation, &entry.node), *ms);
            }
        }
        let measurement = |((resource, operation, node), ms): ((&str, &String, &String), u64)| Measurement {
            resource: resource.to_owned(),
            operation: operation.clone(),
            node: node.clone(),
            ms,
        };
        latest.into_iter().map(measurement).collect()
    }

    /// What the services of a survey have lost between its time and the present CIB. Those that have lost nothing are left out. There is no
    /// answer if the logs don't reach back that far.
    #[must_use]
    pub fn losses(&self, before: &Survey, since: i64, cib: &Cib, settings: &Settings) -> Option<Vec<Loss>> {
        self.entries.first().filter(|first| first.time <= since)?;
        let cluster = Snapshot::read(cib, settings).run.cluster;
        let primitives = cluster.resources.iter().filter(|(_, resource)| resource.is_primitive());
        let services: BTreeMap<&str, &str> =
            primitives.map(|(id, resource)| (base_name(&resource.id), service_of(&cluster, id))).collect();
        let running = before.services.iter().filter(|(_, was)| !was.nodes.is_empty() && !was.is_connection);
        let mut replays: BTreeMap<&str, Replay> =
            running.map(|(service, was)| (service.as_str(), Replay::of(&was.nodes, &was.primaries))).collect();
        for entry in self.in_causal_order(since) {
            match &entry.event {
                LogEvent::Operation(call) => {
                    let replay = services.get(base_name(&call.resource)).and_then(|service| replays.get_mut(service));
                    replay.into_iter().for_each(|replay| replay.follow(entry, call));
                }
                LogEvent::Membership { change: Passage::Lost, .. } => replays.values_mut().for_each(|replay| replay.leave(entry)),
                _ => {}
            }
        }
        let after = Survey::of(cib, settings, &Premises::default());
        let loss = |(service, replay): (&str, Replay)| {
            let now = after.services.get(service)?;
            let present = if replay.kind == InterruptionKind::Demoted { &now.primaries } else { &now.nodes };
            replay.into_loss(service, present, settings.now)
        };
        Some(replays.into_iter().filter_map(loss).collect())
    }

    /// Times have whole seconds and come from several clocks, so they can't order the operations of one transition.
    pub(super) fn in_causal_order(&self, since: i64) -> Vec<&LogEntry> {
        let mut beginnings = BTreeMap::new();
        let mut ordered = Vec::new();
        for (at, entry) in self.entries.iter().enumerate().filter(|(_, entry)| entry.time >= since) {
            let call = entry.operation().filter(|call| call.interval_ms.is_none());
            let transition = call.and_then(|call| call.transition.as_deref());
            let beginning = transition.map_or(at, |transition| *beginnings.entry(transition).or_insert(at));
            ordered.push(((beginning, call.and_then(|call| OPERATIONS.iter().position(|&name| name == call.operation))), entry));
        }
        ordered.sort_by_key(|&(key, _)| key);
        ordered.into_iter().map(|(_, entry)| entry).collect()
    }
}

impl Replay {
    fn of(nodes: &BTreeSet<String>, primaries: &BTreeSet<String>) -> Self {
        let (nodes, kind) =
            if primaries.is_empty() { (nodes, InterruptionKind::Stopped) } else { (primaries, InterruptionKind::Demoted) };
        Self { nodes: nodes.clone(), kind, down_since_ms: None, total_ms: 0, times: 0 }
    }

    fn follow(&mut self, entry: &LogEntry, call: &LoggedOperation) {
        let is_of_primary = self.kind == InterruptionKind::Demoted;
        match (call.operation.as_str(), call.result) {
            (_, Ending::Cancelled) => {}
            ("stop", _) | ("monitor", Ending::Failed) => self.leave(entry),
            ("demote", _) if is_of_primary => self.leave(entry),
            ("promote", Ending::Done) if is_of_primary => self.arrive(entry, call),
            ("start" | "migrate_from", Ending::Done) if !is_of_primary => self.arrive(entry, call),
            _ => {}
        }
    }

    fn leave(&mut self, entry: &LogEntry) {
        if self.nodes.remove(&entry.node) && self.nodes.is_empty() {
            self.down_since_ms = Some(entry.time.saturating_mul(1000));
            self.times += 1;
        }
    }

    fn arrive(&mut self, entry: &LogEntry, call: &LoggedOperation) {
        self.nodes.insert(entry.node.clone());
        self.count_until(entry.time.saturating_mul(1000).saturating_add_unsigned(call.took_ms.unwrap_or(0)));
    }

    fn count_until(&mut self, time_ms: i64) {
        let length = self.down_since_ms.take().map_or(0, |since| time_ms.saturating_sub(since));
        self.total_ms = self.total_ms.saturating_add(u64::try_from(length).unwrap_or(0));
    }

    /// `present` are the nodes that the replay should have come to.
    fn into_loss(mut self, service: &str, present: &BTreeSet<String>, now: i64) -> Option<Loss> {
        self.count_until(now.saturating_mul(1000));
        let is_known = self.nodes == *present;
        let duration_ms = is_known.then_some(self.total_ms);
        let total = Interruption { resource: service.to_owned(), kind: self.kind, duration_ms, is_complete: true };
        (self.times > 0 || !is_known).then_some(Loss { total, times: self.times, is_over: !present.is_empty() })
    }
}

impl fmt::Display for Loss {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let service = &self.total.resource;
        let Some(time) = self.total.to_text() else {
            return write!(out, "{service}: unknown, because the logs lack some of its actions");
        };
        let times = if self.times == 1 { "1 interruption".to_owned() } else { format!("{} interruptions", self.times) };
        write!(out, "{service}: {time} ({times}{})", if self.is_over { "" } else { ", not over yet" })
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::analysis::audit::Audit;
    use crate::crm_language::parse;

    /// The losses of a service that ran on a at time 10, and runs on b now. A step has a time, a transition, an operation, a node and a
    /// duration.
    fn losses(steps: &[(i64, u32, &str, &str, u64)]) -> Option<Vec<String>> {
        let settings = Settings { now: 100, ..Settings::default() };
        let running_on = |node: &str| {
            let text = format!(
                "node a\nnode b\nproperty fencing-enabled=false\nprimitive web ocf:heartbeat:Dummy\nlocation near web 1: {node}\n"
            );
            Audit::begin(&Cib::parse(parse(&text).unwrap().0.to_xml()).unwrap(), &settings).assumed_state().0.clone()
        };
        let entry = |&(time, transition, operation, node, ms): &(i64, u32, &str, &str, u64)| {
            let (resource, operation, transition) =
                ("web".to_owned(), operation.to_owned(), Some(LogEntry::transition_id("run", transition)));
            let call = LoggedOperation {
                resource,
                operation,
                transition,
                result: Ending::Done,
                took_ms: Some(ms),
                ..LoggedOperation::default()
            };
            LogEntry { time, node: node.to_owned(), event: LogEvent::Operation(call) }
        };
        let before = Survey::of(&running_on("a"), &settings, &Premises::default());
        let losses = ActionLog::of(steps.iter().map(entry)).losses(&before, 10, &running_on("b"), &settings);
        losses.map(|losses| losses.iter().map(Loss::to_string).collect())
    }

    const EARLIER: (i64, u32, &str, &str, u64) = (1, 1, "start", "a", 0);

    #[test]
    fn a_service_is_down_from_the_beginning_of_its_stop_to_the_end_of_its_start() {
        let moves =
            [(20, 2, "stop", "a", 2000), (22, 2, "start", "b", 3000), (40, 3, "stop", "b", 0), (40, 3, "start", "b", 1000)];
        assert_eq!(losses(&[&[EARLIER], &moves[..]].concat()).unwrap(), ["web: down for about 6 s (2 interruptions)"]);
    }

    #[test]
    fn a_clock_that_is_behind_hides_no_interruption() {
        let found = losses(&[EARLIER, (19, 2, "start", "b", 10), (20, 2, "stop", "a", 10)]);
        assert_eq!(found.unwrap(), ["web: down for less than 1 s (1 interruption)"]);
    }

    #[test]
    fn a_live_migration_loses_nothing() {
        assert_eq!(losses(&[EARLIER, (20, 2, "migrate_from", "b", 10), (20, 2, "stop", "a", 10)]), Some(Vec::new()));
    }

    #[test]
    fn a_gap_in_the_logs_is_not_taken_for_uptime() {
        assert_eq!(losses(&[EARLIER]).unwrap(), ["web: unknown, because the logs lack some of its actions"]);
        assert_eq!(losses(&[(20, 2, "stop", "a", 0), (20, 2, "start", "b", 0)]), None);
    }
}
