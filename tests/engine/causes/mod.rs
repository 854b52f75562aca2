//! Known events in healthy random clusters. For each resource that they affect, the first paragraph of `explain` names them, and
//! names no event that didn't happen.

mod cluster;
mod event;
mod history;
mod recorded;

use std::collections::{BTreeMap, BTreeSet};

use cluster::{Healthy, settings};
use event::Event;
use fastrand::Rng;
use pengine::explain::{diagnose, diagnose_node};
use pengine::report::document::PlannedAction;
use pengine::{Cib, schedule};
use pengine_testing::lives::all_end_well;

/// How many clusters there are by default. Each gets events several times.
const CLUSTERS: u64 = 60;
const TRIALS: usize = 5;

/// Words that only an event brings into an explanation of these clusters.
const WORDS_OF_EVENTS: [&str; 19] = [
    " failed on ",
    " timed out ",
    "at the same time",
    " lost",
    "asked to fence",
    "in standby",
    "offline",
    "ping is 0",
    "#health",
    "have changed",
    "has changed",
    "ticket site",
    "target-role",
    "no record",
    "no quorum",
    "no result",
    "maintenance",
    "doesn't manage",
    "has not seen",
];

/// What the plan does with each primitive and each node, by name. Where a primitive goes is left out: the scores say that.
type Changes = BTreeMap<String, BTreeSet<String>>;

fn changes(cib: &Cib) -> Changes {
    let mut changes = Changes::new();
    for action in schedule(cib, &settings()).summary() {
        let (name, what) = match action {
            PlannedAction::Resource(at) => {
                // A restart is a move to the same node.
                let action = format!("{:?}", at.action).replace("Restart", "Move");
                (at.resource.split(':').next().unwrap().to_owned(), format!("{action} {:?} {}", at.origin, at.blocked))
            }
            PlannedAction::Node(at) => (at.node, "fencing".to_owned()),
        };
        changes.entry(name).or_default().insert(what);
    }
    changes
}

fn after<'e>(healthy: &Healthy, events: impl IntoIterator<Item = &'e Event>) -> Cib {
    let mut cib = healthy.cib.clone();
    events.into_iter().for_each(|event| event.inject(&mut cib));
    cib
}

fn first_paragraph(healthy: &Healthy, cib: &Cib, name: &str) -> String {
    let text = match healthy.nodes.iter().any(|node| node == name) {
        true => diagnose_node(cib, &settings(), name).unwrap().to_text(),
        false => diagnose(cib, &settings(), name, None).unwrap().to_text(),
    };
    text.split("\n\n").next().unwrap().to_owned()
}

/// A clause that names the colocation `rA-with-B`, and is not about `rA` and `rB`.
fn wrong_link(text: &str) -> Option<&str> {
    let clauses = text.lines().flat_map(|line| line.split(", because ")).flat_map(|part| part.split_inclusive(')'));
    clauses.into_iter().find(|clause| {
        let link = clause.strip_suffix(')').and_then(|clause| clause.rsplit_once('('));
        let ends = link
            .and_then(|(words, id)| Some((words, id.trim_start_matches("colocation ").trim_matches('\'').split_once("-with-")?)));
        ends.is_some_and(|(words, (one, other))| !words.contains(one) || !words.contains(&format!("r{other}")))
    })
}

fn judge(healthy: &Healthy, events: &[Event]) {
    let cib = after(healthy, events);
    let without = |left_out: &Event| changes(&after(healthy, events.iter().filter(|&event| event != left_out)));
    let alternatives: Vec<Changes> = events.iter().map(without).collect();
    let alone: Vec<Changes> = events.iter().map(|event| changes(&after(healthy, [event]))).collect();
    for (name, planned) in changes(&cib) {
        let text = first_paragraph(healthy, &cib, &name);
        let context = || format!("{events:?}\n{name}: {planned:?}\n{text}\n--\n{}", healthy.text);
        let is_named = |event: &Event| text.lines().any(|line| event.is_named_in(line));
        assert!(events.iter().any(is_named), "no event is named: {}", context());
        for ((event, alternative), alone) in events.iter().zip(&alternatives).zip(&alone) {
            // An event is a cause if it affects the resource by itself, and some change would be missing without it.
            let is_cause = alone.contains_key(&name) && alternative.get(&name).is_none_or(|other| !planned.is_subset(other));
            // Anything may tip the balance of the load.
            let is_cause = is_cause && !text.contains("the tie is broken by the load of the nodes and by their names");
            assert!(!is_cause || is_named(event), "{event:?} is not named: {}", context());
        }
        assert_eq!(wrong_link(&text), None, "a colocation is named for other resources: {}", context());
        // The first lines say what happens and where the resource is, and the lists say what follows.
        let is_state = |line: &&str| {
            [", a clone, is ", ", a group, is "].iter().any(|words| line.contains(words))
                || line.starts_with(&format!("{name} is possibly"))
        };
        for line in text.lines().skip(1).skip_while(is_state).filter(|line| !line.starts_with(' ')) {
            let is_event = WORDS_OF_EVENTS.iter().any(|words| line.contains(words));
            assert!(!is_event || events.iter().any(|event| event.is_named_in(line)), "'{line}' didn't happen: {}", context());
        }
    }
}

fn judge_single_events(seed: u64) {
    let chance = &mut Rng::with_seed(seed);
    let healthy = Healthy::random(chance);
    (0..TRIALS).for_each(|_| judge(&healthy, &[Event::random(chance, &healthy)]));
}

fn judge_pairs(seed: u64) {
    let chance = &mut Rng::with_seed(seed);
    let healthy = Healthy::random(chance);
    let pairs = std::iter::repeat_with(|| [(); 2].map(|()| Event::random(chance, &healthy)));
    pairs.filter(|[one, other]| !one.hides(other)).take(TRIALS).for_each(|events| judge(&healthy, &events));
}

#[test]
fn one_event_is_named() {
    all_end_well(CLUSTERS, judge_single_events);
}

#[test]
fn two_events_are_named() {
    all_end_well(CLUSTERS, judge_pairs);
}

/// Few clusters have an event that reaches a resource only by the order of instances, or by a follower's follower.
#[test]
fn events_behind_several_colocations_are_named() {
    [1172, 1290, 1685].into_iter().for_each(judge_single_events);
    [358, 667].into_iter().for_each(judge_pairs);
}
