//! What the saved inputs and the logs add to the answer about a node or resource.

use pengine::cib::TimeZone;
use pengine::explain::{Chain, Tool};
use pengine::history::{Departure, DownLink, PastChange, PastFencing, Reset};
use pengine::report::passage::Passage;
use pengine_control::Evidence;
use pengine_controller::verdict::evidence_for_causes;
use serde::Serialize;

use crate::failure_logs::fencing::FencingLogs;
use crate::failure_logs::{journal, pacemaker_log};
use crate::history::{Sequence, recent_inputs};
use crate::output::print_note;
use crate::situation::Situation;
use crate::{CommandError, evidence};

#[derive(Default, Serialize)]
pub(super) struct Past {
    #[serde(skip_serializing_if = "Vec::is_empty")]
    last_fencings: Vec<Event<PastFencing>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    last_departure: Option<Departure>,
    #[serde(skip_serializing_if = "Option::is_none")]
    last_reset: Option<Reset>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    down_links: Vec<DownLink>,
    #[serde(skip_serializing_if = "Option::is_none")]
    last_change: Option<Event<PastChange>>,
    #[serde(skip)]
    zone: Option<TimeZone>,
}

/// Something that has happened, with the evidence on the failures behind it.
#[derive(Serialize)]
struct Event<T> {
    #[serde(flatten)]
    what: T,
    evidence: Vec<Evidence>,
}

impl<T> Event<T> {
    fn evidence(&self) -> Vec<Passage> {
        self.evidence.iter().map(evidence::passage).collect()
    }
}

impl Past {
    /// The past of a node, of a resource with its primitives, or of a remote node, which is both.
    pub fn of(situation: &Situation, node: Option<&str>, resource: Option<(&str, Vec<&str>)>) -> Result<Self, CommandError> {
        let (cib, now) = (&situation.cluster.cib, situation.cluster.settings.now);
        let primitives = resource.as_ref().map_or(&[][..], |(_, primitives)| primitives);
        let Some(report) = recent_inputs(&situation.source, now, node, primitives) else { return Ok(Self::default()) };
        let is_live = situation.source.report().is_none();
        let sequence = Sequence::read(&report, (is_live && !situation.is_live_pacemaker()).then(|| cib.clone()), None)?;
        let (timeline, read) = (&sequence.timeline, &|at| sequence.text(at));
        let mut past = Self { zone: cib.time_zone(), ..Self::default() };
        past.last_change = resource
            .and_then(|(name, _)| timeline.last_change(name, read))
            .map(|mut what| Event { evidence: evidence_on(situation, &mut what.chains), what });
        let Some(node) = node else { return Ok(past) };

        let inputs = Vec::from_iter(sequence.inputs.iter().map(|input| (input.found.input.path.as_path(), input.time)));
        let end = inputs.last().map_or(now, |&(_, time)| time);
        let own = Vec::from_iter(situation.is_live_pacemaker().then(pacemaker_log).flatten());
        let mut logs = FencingLogs::read(if is_live { &own } else { situation.logs() }, cib, &inputs, end);
        let fencings = timeline.last_fencings(node, &logs.fencings, read);
        past.last_departure = timeline.last_departure(node, &fencings);
        (past.last_reset, past.down_links) = (Reset::last(node, &logs.lines, &fencings), DownLink::all(node, &logs.lines));
        match (fencings.is_empty(), inputs.first()) {
            (true, Some(&(_, since))) if !is_live => {
                print_note(format_args!("the report shows no fencing of {node} since {}", past.time(since)))
            }
            (false, _) if logs.lacks_zone => print_note("the logs don't tell their time zone, so their times are taken for UTC"),
            _ => {}
        }
        for mut what in fencings {
            if let Some(journal) = is_live.then(|| journal(what.span)).flatten() {
                logs.lines.extend(FencingLogs::read(&[journal], cib, &[], end).lines);
            }
            what.add_lines(&logs.lines);
            past.last_fencings.push(Event { evidence: evidence_on(situation, &mut what.chains), what });
        }
        Ok(past)
    }

    /// That is all that matters of a node to a resource which waits for its fencing.
    pub fn with_failed_fencing_only(mut self) -> Self {
        self.last_fencings.retain(|event| event.what.has_failed());
        Self { last_departure: None, last_reset: None, down_links: Vec::new(), ..self }
    }

    fn time(&self, seconds: i64) -> String {
        TimeZone::time_text(self.zone.as_ref(), seconds)
    }

    /// `told` is the answer about the present.
    pub fn passages(&self, name: &str, told: &[Passage], tool: Tool) -> Vec<Passage> {
        let clock = &|seconds| self.time(seconds);
        let departure = self.last_departure.map(|departure| departure.passage(name, clock));
        let fencings = self.last_fencings.iter().rev().flat_map(|event| event.what.passages(clock, event.evidence(), told, tool));
        let change = self.last_change.iter().flat_map(|event| event.what.passages(clock, event.evidence(), told));
        let reset = self.last_reset.iter().flat_map(|reset| reset.passages(name, clock));
        let links = self.down_links.iter().map(|link| link.passage(name, clock));
        links.chain(reset).chain(departure).chain(fencings).chain(change).collect()
    }
}

fn evidence_on(situation: &Situation, chains: &mut [Chain]) -> Vec<Evidence> {
    chains.iter_mut().for_each(|chain| chain.show_in(situation.cluster.cib.time_zone()));
    let all = situation.evidence_for(chains);
    evidence_for_causes(chains, &all).into_iter().cloned().collect()
}
