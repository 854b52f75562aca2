//! Adds up for how long services were really down, and finds out how long their operations take.

use std::collections::{BTreeMap, BTreeSet};

use super::replay::Replay;
use super::{ActionLog, Ending, LogEntry, LogEvent, LoggedOperation};
use crate::analysis::audit::roll::Survey;
use crate::analysis::audit::{Premises, service_of};
use crate::analysis::interruption::Measurement;
use crate::analysis::outcome::{Effect, EffectKind, Groups, Outcome};
use crate::cib::Cib;
use crate::model::{Cluster, Settings};
use crate::read::history::matching::base_name;
use crate::schedule::Snapshot;

/// The operations that change what runs, in the order that they have in a transition.
const OPERATIONS: [&str; 6] = ["monitor", "demote", "migrate_from", "stop", "start", "promote"];

impl ActionLog {
    /// How long each operation took when it last succeeded on each node.
    #[must_use]
    pub fn measurements(&self) -> Vec<Measurement> {
        let mut latest = BTreeMap::new();
        for entry in &self.entries {
            if let Some(LoggedOperation { resource, operation, notification, result: Ending::Done, took_ms: Some(ms), .. }) =
                entry.operation()
            {
                latest.insert((base_name(resource), notification.as_ref().unwrap_or(operation), &entry.node), *ms);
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
    pub fn losses(&self, before: &Survey, since: i64, cib: &Cib, settings: &Settings) -> Option<Outcome> {
        self.entries.first().filter(|first| first.time <= since)?;
        let cluster = Snapshot::read(cib, settings).run.cluster;
        let mut replays = BTreeMap::new();
        for (service, was) in before.services.iter().filter(|(_, was)| !was.nodes.is_empty() && !was.is_connection) {
            let is_of_primary = !was.primaries.is_empty();
            let nodes = if is_of_primary { &was.primaries } else { &was.nodes };
            replays.insert(service.clone(), Replay::on(nodes.clone(), is_of_primary));
        }
        self.replay(since, &cluster, &mut replays);
        let after = Survey::of(cib, settings, &Premises::default());
        let loss = |(service, replay): (String, Replay)| {
            let now = after.services.get(&service)?;
            let present = if replay.is_of_primary { &now.primaries } else { &now.nodes };
            effect_of(replay, &service, present)
        };
        Some(Outcome { effects: replays.into_iter().filter_map(loss).collect(), ..Outcome::default() }.ranked(&Groups::of(cib)))
    }

    /// Lets the replay of each service follow the entries since some time.
    pub(super) fn replay(&self, since: i64, cluster: &Cluster, replays: &mut BTreeMap<String, Replay>) {
        let primitives = cluster.resources.iter().filter(|(_, resource)| resource.is_primitive());
        let services: BTreeMap<&str, &str> =
            primitives.map(|(id, resource)| (base_name(&resource.id), service_of(cluster, id))).collect();
        for entry in self.in_causal_order(since) {
            if let Some(call) = entry.operation() {
                if let Some(replay) = services.get(base_name(&call.resource)).and_then(|&service| replays.get_mut(service)) {
                    replay.follow(entry, call);
                }
            } else {
                for replay in replays.values_mut() {
                    replay.follow_node(entry);
                }
            }
        }
    }

    /// Times have whole seconds and come from several clocks, so they can't order the operations of one transition.
    pub(super) fn in_causal_order(&self, since: i64) -> Vec<&LogEntry> {
        let mut beginnings = BTreeMap::new();
        let mut ordered = Vec::new();
        // A node that is fenced on request is off long before anybody misses it.
        let is_recent =
            |entry: &LogEntry| entry.time >= since || matches!(entry.event, LogEvent::Fencing(_)) && entry.end() >= since;
        for (at, entry) in self.entries.iter().enumerate().filter(|(_, entry)| is_recent(entry)) {
            let call = entry.operation().filter(|call| call.interval_ms.is_none());
            let transition = call.and_then(|call| call.transition.as_deref());
            let beginning = transition.map_or(at, |transition| *beginnings.entry(transition).or_insert(at));
            ordered.push(((beginning, call.and_then(|call| OPERATIONS.iter().position(|&name| name == call.operation))), entry));
        }
        ordered.sort_by_key(|&(key, _)| key);
        ordered.into_iter().map(|(_, entry)| entry).collect()
    }
}

/// `present` are the nodes that the replay should have come to. If it hasn't, the logs lack some actions.
fn effect_of(replay: Replay, service: &str, present: &BTreeSet<String>) -> Option<Effect> {
    let [missing, unknown, back] = if replay.is_of_primary {
        [EffectKind::NoPrimary, EffectKind::MaybeNoPrimary, EffectKind::PromoteAgain]
    } else {
        [EffectKind::Down, EffectKind::MaybeDown, EffectKind::Restart]
    };
    if present.is_empty() {
        return Some(Effect::new(missing, service));
    }
    if replay.nodes != *present {
        return Some(Effect::new(unknown, service));
    }
    let times = replay.closed.len();
    let total_ms = replay.closed.iter().filter_map(|gap| gap.length_ms).fold(0, u64::saturating_add);
    (times > 0).then(|| Effect {
        to: Vec::from_iter(replay.nodes),
        downtime_s: Some(total_ms.saturating_add(500) / 1000),
        interruptions: Some(times).filter(|&times| times > 1),
        ..Effect::new(back, service)
    })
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
        let losses = ActionLog::of([steps.iter().map(entry)]).losses(&before, 10, &running_on("b"), &settings);
        losses.map(|losses| losses.sentences(crate::report::outcome::Tense::Past))
    }

    const EARLIER: (i64, u32, &str, &str, u64) = (1, 1, "start", "a", 0);

    #[test]
    fn a_service_is_down_from_the_beginning_of_its_stop_to_the_end_of_its_start() {
        let moves =
            [(20, 2, "stop", "a", 2000), (22, 2, "start", "b", 3000), (40, 3, "stop", "b", 0), (40, 3, "start", "b", 1000)];
        assert_eq!(losses(&[&[EARLIER], &moves[..]].concat()).unwrap(), ["web was interrupted 2 times, for 6 s in all."]);
    }

    #[test]
    fn a_clock_that_is_behind_hides_no_interruption() {
        let found = losses(&[EARLIER, (19, 2, "start", "b", 10), (20, 2, "stop", "a", 10)]);
        assert_eq!(found.unwrap(), ["web was back on b within 1 s."]);
    }

    #[test]
    fn a_live_migration_loses_nothing() {
        assert_eq!(losses(&[EARLIER, (20, 2, "migrate_from", "b", 10), (20, 2, "stop", "a", 10)]), Some(Vec::new()));
    }

    #[test]
    fn a_gap_in_the_logs_is_not_taken_for_uptime() {
        assert_eq!(losses(&[EARLIER]).unwrap(), ["web may have been down."]);
        assert_eq!(losses(&[(20, 2, "stop", "a", 0), (20, 2, "start", "b", 0)]), None);
    }
}
