//! `pengine history` from the record that each node keeps for a year: incidents, people's changes, and downtime.

mod downtime;
mod events;
#[cfg(test)]
mod tests;
mod text;

use std::io::{self, IsTerminal};

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine::history::Selection;
use pengine_control::{Evidence, RecordEntry, Recorded, exit_status};
use pengine_controller::verdict::evidence_on_some;
use serde::Serialize;

use super::super::answer::{Format, write};
use super::super::evidence;
use super::super::output::{print_note, print_warning};
use super::super::socket::SocketArg;
use super::super::{CommandError, real_now};
use crate::time;
use downtime::Downtime;
use events::{Event, EventKind};

/// The version of the JSON output.
const FORMAT: u32 = 1;

/// What is asked of the record.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Query<'q> {
    pub since: Option<i64>,
    pub until: Option<i64>,
    pub selection: Selection<'q>,
}

/// A record that has incidents.
pub(super) struct Record {
    entries: Vec<RecordEntry>,
    /// It has all incidents from this time on.
    began: i64,
}

#[derive(Serialize)]
struct Events<'e> {
    format: u32,
    recorded_since: i64,
    is_complete: bool,
    events: Vec<Event<'e>>,
}

impl Record {
    /// None if no coordinator has recorded incidents yet.
    pub(super) fn of(entries: Vec<RecordEntry>) -> Option<Self> {
        let first = entries.iter().find(|entry| matches!(entry.what, Recorded::Beginning | Recorded::Dropped { topic: None }))?;
        Some(Self { began: first.time, entries })
    }

    /// Refuses a name that neither the record nor the present CIB has. A mistyped one would get a report without any outage.
    pub(super) fn check_names(&self, selection: Selection<'_>, present: impl Fn() -> Option<Cib>) -> Result<(), CommandError> {
        let (mut of_resource, mut of_node) = (Query::default(), Query::default());
        (of_resource.selection.resource, of_node.selection.node) = (selection.resource, selection.node);
        for (kind, name, query) in [("resource", selection.resource, of_resource), ("node", selection.node, of_node)] {
            let Some(name) = name else { continue };
            let is_named = |element: ElementRef<'_>| element.attr(if kind == "node" { "uname" } else { "id" }) == Some(name);
            let is_recorded = events::of(&self.entries).iter().any(|event| event.is_wanted(query));
            if !is_recorded && present().is_some_and(|cib| !cib.root().descendants().any(is_named)) {
                let problem = format_args!("there is no {kind} '{name}', and the record has none of that name");
                return Err(CommandError::new(exit_status::NO_SUCH, problem));
            }
        }
        Ok(())
    }

    /// Lists the events of the wanted kinds.
    pub(super) fn show_events(
        &self,
        query: Query<'_>,
        (incidents, changes): (bool, bool),
        socket: &SocketArg,
        format: Format,
    ) -> Result<(), CommandError> {
        let mut events = events::of(&self.entries);
        events.retain(|event| {
            event.is_wanted(query) && (incidents && event.has_failure() || changes && event.kind != EventKind::Incident)
        });
        let gaps = self.gaps(query);
        gaps.iter().for_each(print_warning);
        if events.is_empty() && format == Format::Text {
            let began = time::text(self.began);
            print_note(format!(
                "nothing of that kind is in the record, which begins at {began}; --transitions shows each decision"
            ));
        }
        let has_failure = format == Format::Text && events.iter().any(|event| event.failures().next().is_some());
        let all = if has_failure { evidence::of_cluster(socket) } else { Vec::new() };
        let answer = Events { format: FORMAT, recorded_since: self.began, is_complete: gaps.is_empty(), events };
        format.write(&answer, |answer| answer.events.iter().map(|event| lines(event, &all)).collect())?;
        if !answer.events.is_empty() && format == Format::Text && io::stdout().is_terminal() {
            write("\nFor each recent decision with its cause, run 'pengine history --transitions'.\n".to_owned())?;
        }
        Ok(())
    }

    pub(super) fn show_downtime(&self, query: Query<'_>, format: Format) -> Result<(), CommandError> {
        let gaps = self.gaps(query);
        gaps.iter().for_each(print_warning);
        format.write(&self.downtime(query, real_now(), gaps.is_empty()), Downtime::to_text)
    }

    fn downtime(&self, query: Query<'_>, now: i64, is_complete: bool) -> Downtime {
        let since = query.since.map_or(self.began, |since| since.max(self.began));
        let until = query.until.map_or(now, |until| until.min(now)).max(since);
        Downtime::of(&events::of(&self.entries), since..until, query.selection.resource, is_complete)
    }

    /// What the record lacks of a period.
    fn gaps(&self, query: Query<'_>) -> Vec<String> {
        let mut gaps = Vec::new();
        if query.since.is_some_and(|since| since < self.began) {
            gaps.push(format!("the record begins at {}, so it has no earlier incidents", time::text(self.began)));
        }
        for entry in self.entries.iter().filter(|entry| query.since.is_none_or(|since| since <= entry.time)) {
            if let Recorded::Dropped { topic: Some(topic) } = &entry.what {
                gaps.push(format!(
                    "the record was full, so it has dropped the entries about {topic} up to {}",
                    time::text(entry.time)
                ));
            }
        }
        gaps
    }
}

fn lines(event: &Event<'_>, all: &[Evidence]) -> String {
    let mut text = format!("{}  {}\n", time::text(event.time), event.text);
    for clue in evidence_on_some(event.failures(), all).into_iter().flat_map(evidence::lines) {
        text += &format!("    * {clue}\n");
    }
    text
}
