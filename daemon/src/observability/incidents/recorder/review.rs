//! Turns the action log since the last checkpoint into entries of the record.
//!
//! The same part of the log is reviewed again and again while an incident goes on, and each review gives the same entries or later
//! versions of them. When the cluster has come to rest, a new checkpoint closes that part.

use pengine::history::{ActionLog, Ending, LogEntry, LogEvent, PAUSE_S, Passage, ServiceOutage};
use pengine::outcome::{Outcome, State};
use pengine::record::{AWAITED_DAEMON, nodes_with_attribute};
use pengine::{Cib, Settings};
use pengine_control::{OutageState, RecordEntry, Recorded, RecordedOutage};

use crate::disk::{Checkpoint, Line};

/// A cluster that has had no pause for so many seconds counts as at rest after a short one, before its log drops the first actions.
const LONGEST_PART_S: i64 = 600;
const SHORT_PAUSE_S: i64 = 3;

/// What the coordinator knows of the present.
#[derive(Debug)]
pub(super) struct Present {
    pub(super) now: i64,
    pub(super) cib: Cib,
    /// The cluster nodes that are online.
    pub(super) members: Vec<String>,
    pub(super) has_open_operations: bool,
}

/// The new lines of the record. `open` are its outages that go on.
pub(super) fn review(log: &ActionLog, present: &Present, checkpoint: Option<&Checkpoint>, open: Vec<RecordEntry>) -> Vec<Line> {
    // A daemon that restarts has left the cluster, but its services run.
    if !nodes_with_attribute(&present.cib, AWAITED_DAEMON).is_empty() {
        return Vec::new();
    }
    let settings = Settings { now: present.now, ..Settings::default() };
    let state = State::of(&present.cib, &settings);
    if Outcome::between(&state, &state, &[]).no_quorum.is_some() {
        // The other nodes may be running everything. If they aren't, this part is reviewed when there is quorum again.
        let what = Recorded::QuorumLost { nodes: present.members.clone() };
        let loss = log.entries().iter().rfind(|entry| has_passage(entry, Passage::Lost));
        return Vec::from_iter(loss.map(|loss| Line::Entry(RecordEntry { time: loss.time, what })));
    }
    let mut next = checkpoint.cloned().unwrap_or_default();
    let is_at_rest = is_at_rest(log, present);
    let outages = next.services.follow(log, &present.cib, &settings, is_at_rest);
    let mut entries = Vec::new();
    if checkpoint.is_none() {
        entries
            .push(RecordEntry { time: log.entries().first().map_or(present.now, |first| first.time), what: Recorded::Beginning });
    }
    for (at, entry) in log.entries().iter().enumerate() {
        let what = event_of(entry, &log.entries()[at + 1..], present, &outages);
        entries.extend(what.map(|what| RecordEntry { time: entry.time, what }));
    }
    for mut entry in open {
        if let Recorded::Outage(outage) = &mut entry.what
            && !outages.iter().any(|found| found.service == outage.service && found.gap.began == entry.time)
        {
            outage.state = OutageState::Withdrawn;
            entries.push(entry);
        }
    }
    entries.extend(outages.into_iter().map(entry_of));
    let mut lines: Vec<Line> = entries.into_iter().map(Line::Entry).collect();
    if is_at_rest {
        next.until = log.entries().iter().map(|entry| entry.end() + 1).max().unwrap_or(next.until.min(present.now));
        if checkpoint != Some(&next) {
            next.serial += 1;
            lines.push(Line::Checkpoint { checkpoint: next });
        }
    }
    lines
}

fn is_at_rest(log: &ActionLog, present: &Present) -> bool {
    let is_long = log.entries().first().is_some_and(|first| present.now - first.time > LONGEST_PART_S);
    let pause = if is_long { SHORT_PAUSE_S } else { PAUSE_S };
    !present.has_open_operations && log.entries().iter().all(|entry| present.now - entry.end() >= pause)
}

pub(super) fn has_passage(entry: &LogEntry, passage: Passage) -> bool {
    matches!(entry.event, LogEvent::Membership { change, .. } if change == passage)
}

/// What the record keeps of an entry. It leaves out the words of agents, which may quote a secret.
fn event_of(entry: &LogEntry, later: &[LogEntry], present: &Present, outages: &[ServiceOutage]) -> Option<Recorded> {
    let node = entry.node.clone();
    match &entry.event {
        LogEvent::Operation(call) if entry.failure().is_some() && call.notification.is_none() => Some(Recorded::Failure {
            resource: call.resource.clone(),
            node,
            operation: call.operation.clone(),
            ended: entry.end(),
            timed_out: call.result == Ending::TimedOut,
            exit_status: call.exit_status,
        }),
        LogEvent::Fencing(fencing)
            if fencing.action != "on" && matches!(fencing.result, Ending::Done | Ending::Failed | Ending::TimedOut) =>
        {
            Some(Recorded::Fencing { node, succeeded: fencing.result == Ending::Done, confirmed: fencing.confirmed })
        }
        LogEvent::Membership { change: Passage::Lost, .. } => {
            // A node that has come back without any harm has only restarted its daemon, or was briefly out of reach.
            let next = later.iter().find(|later| {
                later.node == node && (matches!(later.event, LogEvent::Fencing(_)) || has_passage(later, Passage::Joined))
            });
            let is_back = next.map_or(present.members.contains(&node), |next| has_passage(next, Passage::Joined));
            let has_harmed = outages.iter().any(|outage| !outage.is_open && outage.gap.began == entry.time);
            (!is_back || has_harmed).then_some(Recorded::NodeLost { node })
        }
        _ => None,
    }
}

fn entry_of(outage: ServiceOutage) -> RecordEntry {
    let ServiceOutage { service, parts_of, is_of_primary, is_open, gap } = outage;
    let recorded = RecordedOutage {
        service,
        parts_of,
        is_of_primary,
        began_earlier: gap.began_earlier,
        state: if is_open { OutageState::Open } else { OutageState::Over },
        length_ms: gap.length_ms,
        back_on: gap.back_on,
    };
    RecordEntry { time: gap.began, what: Recorded::Outage(recorded) }
}
