//! Candidates that add a constraint.

use super::candidate::{Candidate, Kind};
use super::ties::Ties;
use super::{Act, Aim};
use crate::analysis::explain::{Measure, NewConstraint};
use crate::cib::edit::Ids;
use crate::cib::{ElementRef, Score, xml_id};

pub(super) fn all(ties: &Ties<'_>) -> Vec<Candidate> {
    let mut found: Vec<Candidate> = Vec::new();
    for (at, aim) in ties.aims.iter().enumerate() {
        for (kind, wanted_id, constraint) in constraints(ties, aim).unwrap_or_default() {
            let known =
                ties.cib.root().children_named("configuration").flat_map(ElementRef::descendants).filter_map(ElementRef::id);
            let id = known.collect::<Ids>().take(&xml_id(&wanted_id));
            // Only the best constraint for an aim is offered.
            let candidate = Candidate::new(kind, format!("aim {at}"), Measure::Add { id, constraint });
            found.extend(found.iter().all(|known| known.measure != candidate.measure).then_some(candidate));
        }
    }
    found
}

/// The constraints that say what an aim asks for, each with the id that it wants.
fn constraints(ties: &Ties<'_>, aim: &Aim) -> Option<Vec<(Kind, String, NewConstraint)>> {
    let placeable = |name: &str| Some(ties.placeable(name)?.id()?.to_owned());
    Some(match aim {
        Aim::Place { resource, node, is_promoted, is_wanted } => {
            let (resource, word) = (placeable(resource)?, if *is_wanted { "on" } else { "off" });
            let scores = if *is_wanted { vec![Score::new(100), Score::INFINITY] } else { vec![Score::MINUS_INFINITY] };
            let id = format!("{resource}-{}{word}-{node}", if *is_promoted { "promoted-" } else { "" });
            let location = |score| NewConstraint::Location {
                resource: resource.clone(),
                is_promoted: *is_promoted,
                node: node.clone(),
                score,
            };
            scores.into_iter().map(|score| (Kind::Pin, id.clone(), location(score))).collect()
        }
        Aim::Together { resource, other, is_wanted } => {
            let (one, other) = (placeable(resource)?, placeable(other)?);
            let (word, score) = if *is_wanted { ("with", Score::INFINITY) } else { ("apart-from", Score::MINUS_INFINITY) };
            let colocation = |(resource, with): (&String, &String), with_promoted| {
                let constraint =
                    NewConstraint::Colocation { resource: resource.clone(), with: with.clone(), with_promoted, score };
                (Kind::Tie, format!("{resource}-{word}-{with}"), constraint)
            };
            let with_primary = ties.is_promotable(&other).then(|| colocation((&one, &other), true));
            with_primary.into_iter().chain([(&one, &other), (&other, &one)].map(|ends| colocation(ends, false))).collect()
        }
        Aim::Order { first: (first_act, first), then: (then_act, then) } => {
            let (first, then, acts) = (placeable(first)?, placeable(then)?, (action(*first_act)?, action(*then_act)?));
            let order = |(first, then): (&String, &String), (first_action, then_action), is_symmetrical| {
                let id = format!("{first}-before-{then}");
                let (first, then) = (first.clone(), then.clone());
                (Kind::Tie, id, NewConstraint::Order { first, first_action, then, then_action, is_symmetrical })
            };
            // People write an order of stops as the opposite order of starts.
            let usual = match (opposite(acts.0), opposite(acts.1)) {
                (Some(first_action), Some(then_action)) => order((&then, &first), (then_action, first_action), true),
                _ => order((&first, &then), acts, true),
            };
            vec![usual, order((&first, &then), acts, false)]
        }
        Aim::Resource(_) | Aim::Down(_) | Aim::Standby(_) | Aim::Fenced(_) => Vec::new(),
    })
}

fn action(act: Act) -> Option<&'static str> {
    match act {
        Act::Start | Act::Migrate => Some("start"),
        Act::Stop => Some("stop"),
        Act::Promote => Some("promote"),
        Act::Demote => Some("demote"),
        Act::Fence | Act::Unfence | Act::Reload => None,
    }
}

/// The action that brings up what this one takes down.
fn opposite(action: &str) -> Option<&'static str> {
    [("stop", "start"), ("demote", "promote")].into_iter().find_map(|(down, up)| (down == action).then_some(up))
}
