//! The line for an event of the record.

use std::collections::BTreeMap;

use pengine::outcome::{Effect, EffectKind, Groups, Outcome, Tense, downtime_text};
use pengine::report::lists::{listed, with_verb};
use pengine_control::{Recorded, RecordedAuthor};

use super::events::{Event, EventKind, Outage};

/// How many different causes a line names.
const MOST_CAUSES: usize = 6;

pub(super) fn of(event: &Event<'_>) -> String {
    let mut counted: Vec<(String, usize)> = Vec::new();
    for clause in event.causes.iter().filter_map(|cause| clause(&cause.what)) {
        match counted.iter_mut().find(|(known, _)| *known == clause) {
            Some((_, count)) => *count += 1,
            None => counted.push((clause, 1)),
        }
    }
    let mut sentences = vec![match (event.kind, event.causes.first().map(|cause| &cause.what)) {
        (_, Some(Recorded::Change { number, .. })) => format!("Change {number}:"),
        (EventKind::Incident, _) => "Incident:".to_owned(),
        (EventKind::Request, _) => "Request:".to_owned(),
        _ => "Interruption:".to_owned(),
    }];
    for (clause, count) in counted.iter().take(MOST_CAUSES) {
        sentences.push(if *count == 1 { format!("{clause}.") } else { format!("{clause}, {count} times.") });
    }
    if counted.len() > MOST_CAUSES {
        sentences.push(format!("The JSON output lists {} more.", counted.len() - MOST_CAUSES));
    }
    sentences.extend(outage_sentences(&event.outages));
    let has_lost_node = event.causes.iter().any(|cause| matches!(cause.what, Recorded::NodeLost { .. }));
    if has_lost_node && event.outages.iter().any(|outage| outage.recorded.length_ms.is_some()) {
        sentences.push("Clients also waited until the loss was noticed.".to_owned());
    }
    sentences.join(" ")
}

fn clause(what: &Recorded) -> Option<String> {
    Some(match what {
        Recorded::Failure { resource, node, operation, timed_out, exit_status, .. } => {
            let result = match exit_status {
                _ if *timed_out => "timed out".to_owned(),
                Some(status) => format!("failed with exit status {status}"),
                None => "failed".to_owned(),
            };
            format!("The {operation} of {resource} on {node} {result}")
        }
        Recorded::NodeLost { node } => format!("{node} was lost"),
        Recorded::Fencing { node, confirmed: true, .. } => format!("An administrator confirmed that {node} was off"),
        Recorded::Fencing { node, succeeded: true, .. } => format!("{node} was fenced"),
        Recorded::Fencing { node, .. } => format!("The fencing of {node} failed"),
        Recorded::QuorumLost { nodes } => format!("{} had no quorum", listed(&Vec::from_iter(nodes.iter().map(String::as_str)))),
        Recorded::Change { author, summary, .. } => format!("{} {summary}", author_text(author)),
        Recorded::Request { what, author } => format!("{} requested {what}", author_text(author)),
        Recorded::Beginning | Recorded::Outage(_) | Recorded::Dropped { .. } => return None,
    })
}

fn author_text(RecordedAuthor { user, program, node }: &RecordedAuthor) -> String {
    format!("{user} (on {node}, with {program})")
}

fn outage_sentences(outages: &[Outage<'_>]) -> Vec<String> {
    let mut by_service: BTreeMap<&str, Vec<&Outage<'_>>> = BTreeMap::new();
    for outage in outages {
        by_service.entry(&outage.recorded.service).or_default().push(outage);
    }
    let (mut effects, mut others) = (Vec::new(), Vec::new());
    let (mut down, mut without_primary, mut found_down) = (Vec::new(), Vec::new(), Vec::new());
    for (service, own) in by_service {
        let Some(last) = own.last() else { continue };
        let total_ms: Option<u64> = own.iter().map(|outage| outage.recorded.length_ms).sum();
        match (total_ms.map(seconds), &last.recorded.back_on) {
            _ if last.is_open() && last.recorded.is_of_primary => without_primary.push(service),
            _ if last.is_open() => down.push(service),
            (None, _) => others.push(format!("{service} was down for an unknown time.")),
            (Some(total), None) => others.push(format!("{service} was down for {}, and then removed.", downtime_text(total))),
            (Some(total), Some(node)) => effects.push(Effect {
                to: vec![node.clone()],
                downtime_s: Some(total),
                interruptions: Some(own.len()).filter(|&times| times > 1),
                ..Effect::new(if last.recorded.is_of_primary { EffectKind::Switch } else { EffectKind::Move }, service)
            }),
        }
        if own.iter().any(|outage| outage.recorded.began_earlier) {
            found_down.push(service);
        }
    }
    let mut sentences = Vec::new();
    for (names, one, several) in [
        (found_down, "was found down, and may have been so for long.", "were found down, and may have been so for long."),
        (without_primary, "still has no primary.", "still have no primary."),
        (down, "is still down.", "are still down."),
    ] {
        sentences.extend((!names.is_empty()).then(|| with_verb(&names, one, several)));
    }
    sentences.extend(Outcome { effects, ..Outcome::default() }.ranked(&Groups::default()).sentences(Tense::Past));
    sentences.extend(others);
    sentences
}

/// Rounds a length to whole seconds.
pub(super) fn seconds(milliseconds: u64) -> u64 {
    milliseconds.saturating_add(500) / 1000
}
