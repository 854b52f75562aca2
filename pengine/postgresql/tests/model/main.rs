//! Explores every state of some small clusters that follow the agent's own module `rule`.
//!
//! Each state must pass three checks: the latest primary has all acknowledged commits, no timeline has two primaries, and intact nodes
//! that are a majority and know the members can elect one of them. Each flawed variant must lose a commit.

#![allow(clippy::unwrap_used)]

mod elections;
mod state;
mod steps;

use std::collections::{HashMap, VecDeque};

use self::state::{Case, Flaw, State};

/// What is wrong, and a shortest way there.
fn explore(case: &Case) -> Option<(&'static str, Vec<String>)> {
    let first = State::first(case);
    let mut origins = vec![(0, String::new())];
    let mut seen = HashMap::from([(first.key(case), 0)]);
    let mut queue = VecDeque::from([(first, 0)]);
    let trace = |origins: &[(usize, String)], mut place: usize| {
        let mut steps = Vec::new();
        while place != 0 {
            steps.insert(0, origins[place].1.clone());
            place = origins[place].0;
        }
        steps
    };
    while let Some((state, place)) = queue.pop_front() {
        if let Some(fault) = state.other_fault(case).filter(|_| case.flaws.is_empty()) {
            return Some((fault, trace(&origins, place)));
        }
        for (text, mut next) in state.steps(case) {
            if !next.acknowledge(case) {
                return Some((LOSS, [trace(&origins, place), vec![text]].concat()));
            }
            if let std::collections::hash_map::Entry::Vacant(entry) = seen.entry(next.key(case)) {
                entry.insert(origins.len());
                queue.push_back((next, origins.len()));
                origins.push((place, text));
            }
        }
    }
    println!("{} states of {case:?}", origins.len());
    None
}

const LOSS: &str = "a commit is lost";

fn case(nodes: usize, promotions: u8, records: usize) -> Case {
    Case { nodes, promotions, records, members: nodes, fewest: 1, ..Case::default() }
}

/// The bound for each change, or the higher one for a thorough run.
fn bound<T>(quick: T, thorough: T) -> T {
    if pengine_testing::sample::is_thorough() { thorough } else { quick }
}

fn holds(case: &Case) {
    assert_eq!(explore(case), None, "{case:?}");
}

fn loses_a_commit(flaws: &'static [Flaw], case: Case) {
    assert_eq!(explore(&Case { flaws, ..case }).map(|(fault, _)| fault), Some(LOSS), "{flaws:?}");
}

#[test]
fn two_nodes_go_on_alone_and_reunite() {
    holds(&Case { changes: 2, abandoned: 1, ..case(2, bound(2, 3), 2) });
    holds(&Case { changes: 3, wipes: 1, ..case(2, 2, bound(2, 3)) });
}

#[test]
fn three_nodes_bear_late_fencing_abandoned_claims_and_lost_disks() {
    holds(&Case { late_fencing: true, ..case(3, bound(2, 3), bound(2, 3)) });
    holds(&Case { abandoned: bound(1, 2), ..case(3, bound(2, 3), 2) });
    holds(&Case { wipes: bound(1, 2), ..case(3, bound(2, 3), bound(2, 3)) });
}

#[test]
fn members_come_and_go() {
    holds(&Case { changes: 2, ..case(3, 1, bound(1, 3)) });
    holds(&Case { changes: bound(1, 2), ..case(3, 2, 1) });
    holds(&Case { members: 3, changes: 1, fewest: 3, ..case(4, bound(1, 2), 1) });
    holds(&Case { changes: 1, fewest: 3, ..case(4, 1, bound(1, 2)) });
}

#[test]
fn a_primary_is_told_to_go_on_alone() {
    holds(&Case { command: true, ..case(3, 2, bound(2, 3)) });
}

#[test]
fn four_and_five_nodes() {
    holds(&Case { late_fencing: true, ..case(4, bound(2, 3), bound(1, 2)) });
    holds(&case(5, bound(2, 3), bound(1, 2)));
}

#[test]
fn other_positions_lose_a_commit() {
    loses_a_commit(&[Flaw::CheckpointTimeline, Flaw::NoPromise], case(3, 2, 3));
    loses_a_commit(&[Flaw::NoTimeline], case(3, 2, 3));
    loses_a_commit(&[Flaw::HistoryTimeline], case(3, 2, 3));
    loses_a_commit(&[Flaw::BlankVotes], Case { wipes: 1, ..case(3, 1, 2) });
}

#[test]
fn other_elections_lose_a_commit() {
    loses_a_commit(&[Flaw::NoPromise], case(3, 3, 3));
    loses_a_commit(&[Flaw::StaysAttached], Case { late_fencing: true, ..case(3, 1, 2) });
    loses_a_commit(&[Flaw::AloneAfterBoot], Case { changes: 1, ..case(2, 1, 2) });
    loses_a_commit(&[Flaw::ReturnWithoutIt], Case { command: true, ..case(3, 1, 2) });
}

#[test]
fn other_quorums_lose_a_commit() {
    loses_a_commit(&[Flaw::AnyOne], case(5, 1, 2));
    loses_a_commit(&[Flaw::ChangeAtOnce], Case { changes: 1, fewest: 3, ..case(4, 1, 2) });
}
