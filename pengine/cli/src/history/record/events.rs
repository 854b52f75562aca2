//! Groups the entries of the record into events: an incident or a change, with the outages that have followed from it.

use pengine::base_name;
use pengine::history::PAUSE_S;
use pengine_control::{OutageState, RecordEntry, Recorded, RecordedOutage};
use serde::Serialize;

use super::{Query, text};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum EventKind {
    /// Something has failed.
    Incident,
    Change,
    Request,
    /// A service was down without any of these, for example because its node shut down.
    Interruption,
}

#[derive(Debug, Serialize)]
pub(super) struct Event<'r> {
    pub time: i64,
    pub kind: EventKind,
    pub text: String,
    /// The failures, lost nodes and fencings, or else the change or the request.
    pub causes: Vec<&'r RecordEntry>,
    pub outages: Vec<Outage<'r>>,
    /// The last time at which something of it is known to have happened.
    #[serde(skip)]
    end: i64,
}

#[derive(Debug, Serialize)]
pub(super) struct Outage<'r> {
    pub began: i64,
    pub is_after_failure: bool,
    #[serde(flatten)]
    pub recorded: &'r RecordedOutage,
}

impl Outage<'_> {
    pub(super) fn is_open(&self) -> bool {
        self.recorded.state == OutageState::Open
    }

    /// When it ended, as far as that is known.
    fn end(&self) -> i64 {
        self.began.saturating_add_unsigned(self.recorded.length_ms.unwrap_or(0) / 1000)
    }

    pub(super) fn is_of(&self, resource: &str) -> bool {
        self.recorded.service == resource || self.recorded.parts_of.iter().any(|whole| whole == resource)
    }
}

/// The events, the oldest first.
pub(super) fn of(entries: &[RecordEntry]) -> Vec<Event<'_>> {
    let mut sorted: Vec<&RecordEntry> = entries.iter().collect();
    sorted.sort_by_key(|entry| (entry.time, rank(&entry.what)));
    let mut events: Vec<Event<'_>> = Vec::new();
    for (at, entry) in sorted.iter().copied().enumerate() {
        let current = events.last().filter(|event| entry.time - event.end <= PAUSE_S).map(|event| event.kind);
        let kind = match &entry.what {
            Recorded::Beginning | Recorded::Dropped { .. } => continue,
            Recorded::Outage(outage) if outage.state == OutageState::Withdrawn => continue,
            Recorded::Outage(outage) if !outage.began_earlier => current.unwrap_or(EventKind::Interruption),
            Recorded::Change { .. } => EventKind::Change,
            Recorded::Request { .. } => EventKind::Request,
            _ => EventKind::Incident,
        };
        if current != Some(kind) || matches!(entry.what, Recorded::Change { .. } | Recorded::Request { .. }) {
            events.push(Event {
                time: entry.time,
                kind,
                text: String::new(),
                causes: Vec::new(),
                outages: Vec::new(),
                end: entry.time,
            });
        }
        if let Some(event) = events.last_mut() {
            event.add(entry, &sorted[at + 1..]);
        }
    }
    for event in &mut events {
        event.text = text::of(event);
    }
    events
}

/// Within one second, causes come before their effects. An outage belongs to the last cause, and a change is a likelier one than a
/// request such as a cleanup.
fn rank(what: &Recorded) -> u8 {
    match what {
        Recorded::Request { .. } => 0,
        Recorded::Change { .. } => 1,
        Recorded::Failure { .. } | Recorded::NodeLost { .. } => 2,
        Recorded::Outage(_) => 4,
        _ => 3,
    }
}

impl<'r> Event<'r> {
    fn add(&mut self, entry: &'r RecordEntry, later: &[&RecordEntry]) {
        let Recorded::Outage(recorded) = &entry.what else {
            let end = if let Recorded::Failure { ended, .. } = entry.what { ended } else { entry.time };
            self.end = self.end.max(end);
            self.causes.push(entry);
            return;
        };
        let mut outage = Outage { began: entry.time, is_after_failure: self.kind == EventKind::Incident, recorded };
        // A move whose start fails has stopped the service before that failure.
        let until = if outage.is_open() { i64::MAX } else { outage.end() }.min(entry.time + PAUSE_S);
        outage.is_after_failure |= later
            .iter()
            .take_while(|later| later.time <= until)
            .any(|later| matches!(&later.what, Recorded::Failure { resource, .. } if base_name(resource) == recorded.service));
        // What happens while a service is stopped on purpose doesn't follow from that stop.
        if self.kind == EventKind::Incident {
            self.end = self.end.max(outage.end());
        }
        self.outages.push(outage);
    }

    /// Whether it is an incident, or has an outage that a failure has prolonged, such as a move whose start has failed.
    pub(super) fn has_failure(&self) -> bool {
        self.kind == EventKind::Incident || self.outages.iter().any(|outage| outage.is_after_failure)
    }

    /// Each failed operation with its resource, node, name and end.
    pub(super) fn failures(&self) -> impl Iterator<Item = (&str, &str, &str, i64)> {
        self.causes.iter().filter_map(|cause| match &cause.what {
            Recorded::Failure { resource, node, operation, ended, .. } => Some((&**resource, &**node, &**operation, *ended)),
            _ => None,
        })
    }

    pub(super) fn is_wanted(&self, query: Query<'_>) -> bool {
        let lasts = self.kind == EventKind::Incident && self.outages.iter().any(Outage::is_open);
        query.since.is_none_or(|since| lasts || self.end >= since)
            && query.until.is_none_or(|until| self.time <= until)
            && query
                .selection
                .resource
                .is_none_or(|name| self.names(name) || self.outages.iter().any(|outage| outage.is_of(name)))
            && query.selection.node.is_none_or(|name| {
                self.names(name) || self.outages.iter().any(|outage| outage.recorded.back_on.as_deref() == Some(name))
            })
    }

    /// Whether one of its causes is about a resource or a node.
    fn names(&self, name: &str) -> bool {
        self.causes.iter().any(|cause| match &cause.what {
            Recorded::Failure { resource, node, .. } => base_name(resource) == name || node == name,
            Recorded::NodeLost { node } | Recorded::Fencing { node, .. } => node == name,
            Recorded::QuorumLost { nodes: names } | Recorded::Change { subjects: names, .. } => {
                names.iter().any(|own| own == name)
            }
            Recorded::Request { what, .. } => what.split([' ', ',']).any(|word| word == name),
            Recorded::Beginning | Recorded::Outage(_) | Recorded::Dropped { .. } => false,
        })
    }
}
