//! The same events as saved inputs. The line of `history` names them, names no event that didn't happen, and tells what was done.

use fastrand::Rng;
use pengine::history::{Decision, Moment, Selection, Timeline};
use pengine::simulate::{SessionOptions, simulate};
use pengine::{Cib, Settings};
use pengine_testing::lives::all_end_well;

use super::cluster::{Healthy, NOW, settings};
use super::event::Event;
use super::{Changes, TRIALS, WORDS_OF_EVENTS, after, changes};

/// How many clusters there are by default. Each line needs several plans.
const CLUSTERS: u64 = 30;

/// Words for events that only a sequence of inputs shows.
const WORDS_OF_CHANGES: [&str; 10] =
    ["somebody", "was reset", "online", "was fenced", "cleaned up", "attribute", "quorum", "ticket", "standby", "has failed"];

/// Whether a reason names an event. `history` tells changes of the configuration in its own words, and those that have no chain.
fn names(reason: &str, event: &Event) -> bool {
    let words = match event {
        Event::Lost { node } => vec![format!("{node} was lost")],
        Event::Attribute { node, name, .. } if name == "standby" => vec![format!("{node} went into standby")],
        Event::Attribute { node, name, value } => vec![format!("attribute {name}"), node.clone(), (*value).to_owned()],
        Event::Parameter { primitive } => vec![format!("changed primitive {primitive} ("), "size=2".to_owned()],
        Event::Stopped { resource } => vec![format!(" {resource} ("), "target-role=Stopped".to_owned()],
        Event::Ticket { standby: false } => vec!["ticket site was revoked".to_owned()],
        Event::Refresh { primitive } => vec!["was reset".to_owned(), primitive.clone()],
        Event::NoQuorum => vec!["lost quorum".to_owned()],
        _ => event.words(),
    };
    event.is_named_in(reason) || words.iter().all(|word| reason.contains(word))
}

/// The decision for the second input.
fn decision(inputs: &[&Cib], selection: Selection<'_>) -> Option<Decision> {
    let moments =
        (0..).zip(inputs).map(|(at, cib)| (at.to_string(), Moment::of(cib, &Settings { now: NOW - 1 + at, ..settings() })));
    Timeline::of(moments).news(1, selection, |at| Some(inputs[at].to_xml()))
}

/// Its line, and each of its reasons.
fn tell(inputs: &[&Cib], selection: Selection<'_>) -> Option<(String, Vec<String>)> {
    let decision = decision(inputs, selection)?;
    let json = serde_json::to_value(&decision).unwrap();
    let reasons = json["reasons"].as_array().unwrap().iter().map(|reason| reason["text"].as_str().unwrap().to_owned());
    Some((decision.to_line(), reasons.collect()))
}

/// A cluster counts the changes of its configuration.
fn saved(healthy: &Healthy, events: &[Event]) -> Cib {
    let mut cib = after(healthy, events);
    let root = cib.root().element_id();
    cib.tree_mut().set(root, "epoch", "1000");
    cib
}

fn judge(healthy: &Healthy, events: &[Event]) {
    let cib = saved(healthy, events);
    let planned = changes(&cib);
    let alone: Vec<Changes> = events.iter().map(|event| changes(&after(healthy, [event]))).collect();
    let without = |left_out: &Event| changes(&after(healthy, events.iter().filter(|&event| event != left_out)));
    let alternatives: Vec<Changes> = events.iter().map(without).collect();
    let resources = planned.keys().filter(|name| !healthy.nodes.contains(name));
    for resource in [None].into_iter().chain(resources.map(Some)) {
        let mut selection = Selection::default();
        selection.resource = resource.map(String::as_str);
        let (line, reasons) = tell(&[&healthy.cib, &cib], selection).unwrap_or_default();
        let context = || format!("{events:?}\n{resource:?}: {planned:?}\n{line}\n--\n{}", healthy.text);
        let is_named = |event: &Event| reasons.iter().any(|reason| names(reason, event) && line.contains(reason));
        let is_reason = |event: &Event| reasons.iter().any(|reason| names(reason, event) && !reason.starts_with("meanwhile"));
        assert!(planned.is_empty() || events.iter().any(is_reason), "no event is a reason: {}", context());
        for ((event, alternative), alone) in events.iter().zip(&alternatives).zip(&alone) {
            let affects = |name: &String| alone.contains_key(name) && alternative.get(name) != planned.get(name);
            let is_cause = planned.keys().filter(|name| resource.is_none_or(|resource| resource == *name)).any(affects);
            assert!(!is_cause || is_named(event) && is_reason(event), "{event:?} is not named: {}", context());
        }
        for reason in &reasons {
            let is_event = WORDS_OF_EVENTS.iter().chain(&WORDS_OF_CHANGES).any(|words| reason.contains(words));
            assert!(!is_event || events.iter().any(|event| names(reason, event)), "'{reason}' didn't happen: {}", context());
        }
    }
}

#[test]
fn one_event_is_named() {
    all_end_well(CLUSTERS, |seed| {
        let chance = &mut Rng::with_seed(seed);
        let healthy = Healthy::random(chance);
        (0..TRIALS).for_each(|_| judge(&healthy, &[Event::random(chance, &healthy)]));
    });
}

#[test]
fn two_events_are_named() {
    all_end_well(CLUSTERS, |seed| {
        let chance = &mut Rng::with_seed(seed);
        let healthy = Healthy::random(chance);
        let pairs = std::iter::repeat_with(|| [(); 2].map(|()| Event::random(chance, &healthy)));
        pairs.filter(|[one, other]| !one.hides(other)).take(TRIALS).for_each(|events| judge(&healthy, &events));
    });
}

/// Judges the outcomes in one random cluster. Returns whether a transition got stuck.
fn judge_outcomes(seed: u64) -> bool {
    let chance = &mut Rng::with_seed(seed);
    let healthy = Healthy::random(chance);
    let mut has_stuck = false;
    for _ in 0..TRIALS {
        let event = Event::random(chance, &healthy);
        let cib = saved(&healthy, std::slice::from_ref(&event));
        let options = SessionOptions { process: true, execute: true, real_now: NOW + 1, ..SessionOptions::default() };
        let session = simulate(cib.clone(), &options).unwrap();
        // Actions that wait for each other never run, so the next input plans them again.
        let left = if session.complete { Changes::new() } else { changes(&session.cib) };
        has_stuck |= !left.is_empty();
        for (next, has_run) in [(&session.cib, true), (&cib, false)] {
            let Some(decision) = decision(&[&healthy.cib, &cib, next], Selection::default()) else { continue };
            let json = serde_json::to_value(&decision).unwrap();
            for change in ["changes", "called_off"].iter().flat_map(|name| json[name].as_array().unwrap()) {
                let primitive = change["resource"].as_str().and_then(|name| name.split(':').next());
                let is_done = has_run && primitive.is_none_or(|name| !left.contains_key(name));
                let expected = if is_done { "done" } else { "unknown" };
                // Pacemaker's plan for the restart of a primary may lack the promotion.
                let restarts_primary = change["action"] == "restart" && change["role"] == "promoted" && is_done;
                let is_right = change["outcome"] == if change["blocked"] == true { "blocked" } else { expected };
                let is_excused = restarts_primary && change["outcome"] == "partly_done";
                assert!(is_right || is_excused, "{event:?}\n{change}\n{}\n--\n{}", decision.to_line(), healthy.text);
            }
        }
    }
    has_stuck
}

#[test]
fn a_plan_is_done_only_if_it_was_carried_out() {
    all_end_well(CLUSTERS, judge_outcomes);
}

#[test]
fn the_rest_of_a_stuck_transition_is_not_done() {
    assert!(judge_outcomes(120), "this seed no longer gives a transition that gets stuck; choose another one");
}
