//! An election is one step among any nodes that hear each other. It may be abandoned when only some of them have promised.

use std::rc::Rc;

use pengine_postgresql::rule::election::{Claim, Election, Voter, Voters};
use pengine_postgresql::rule::members::Members;
use pengine_postgresql::rule::position::{Position, Timeline};

use super::state::{Case, Data, Flaw, NAMES, Node, State, names};
use super::steps::Steps;

fn subsets(all: &[usize]) -> impl Iterator<Item = Vec<usize>> {
    (1..1_u32 << all.len()).map(|bits| (0..all.len()).filter(|place| bits >> place & 1 == 1).map(|place| all[place]).collect())
}

fn voter(case: &Case, node: &Node) -> Voter {
    let timeline = match () {
        () if case.has(Flaw::CheckpointTimeline) => {
            node.wal.iter().filter(|record| record.is_checkpoint).map(|record| record.timeline).max().unwrap_or(Timeline::FIRST)
        }
        () if case.has(Flaw::HistoryTimeline) => node.history,
        () if case.has(Flaw::NoTimeline) => Timeline::FIRST,
        () => node.end().timeline,
    };
    let ballot = match node.data {
        Data::Intact => Some(Position { timeline, ..node.end() }),
        Data::Repairing(floor) => Some(floor),
        Data::Blank => case.has(Flaw::BlankVotes).then(Position::default),
    };
    let is_current = node.is_current || case.has(Flaw::AloneAfterBoot);
    Voter { promise: node.promise, membership: (*node.membership).clone(), ballot, vote: None, is_current }
}

impl State {
    fn voters(&self, case: &Case, present: &[usize]) -> Voters {
        present.iter().map(|&place| (NAMES[place].to_owned(), voter(case, &self.nodes[place]))).collect()
    }

    fn away(&self) -> Members {
        names((0..self.nodes.len()).filter(|&place| self.nodes[place].is_away()))
    }

    fn claims(&self, present: &[usize], election: &Election<'_>) -> Vec<(usize, Claim)> {
        let intact = present.iter().copied().filter(|&place| self.nodes[place].data == Data::Intact);
        intact.filter_map(|place| Some((place, election.claim(NAMES[place])?))).collect()
    }

    pub fn elections(&self, case: &Case) -> Steps {
        let (mut steps, away) = (Steps::new(), self.away());
        let standbys: Vec<usize> = (0..case.nodes).filter(|&place| self.nodes[place].leads == 0).collect();
        for present in subsets(&standbys) {
            let voters = self.voters(case, &present);
            for (candidate, claim) in self.claims(&present, &Election { voters: &voters, away: &away }) {
                if claim.membership.era < self.era && !case.has(Flaw::ReturnWithoutIt) {
                    continue;
                }
                let willing: Vec<usize> = present.iter().copied().filter(|&place| voters[NAMES[place]].accepts(&claim)).collect();
                for promising in subsets(&willing).filter(|promising| promising.contains(&candidate)) {
                    if self.abandoned < case.abandoned || promising == willing {
                        steps.extend(self.after_promises(case, &voters, (candidate, &claim), &promising));
                    }
                }
            }
        }
        steps
    }

    fn after_promises(&self, case: &Case, voters: &Voters, (candidate, claim): (usize, &Claim), promising: &[usize]) -> Steps {
        let (mut state, mut voters, mut steps, name) = (self.clone(), voters.clone(), Steps::new(), NAMES[candidate]);
        let timeline = if case.has(Flaw::NoPromise) { self.nodes[candidate].history.next() } else { claim.timeline };
        for &place in promising {
            let node = &mut state.nodes[place];
            (node.promise, node.membership) = (timeline, Rc::new(claim.membership.clone()));
            if place == candidate || !case.has(Flaw::StaysAttached) {
                node.follows = 0;
            }
            let voter = voters.get_mut(NAMES[place]).unwrap();
            (voter.promise, voter.vote) = (claim.timeline, Some(name.to_owned()));
        }
        let text = format!("{name} for timeline {timeline}");
        if self.abandoned < case.abandoned {
            steps.push((
                format!("{promising:?} promise in vain to {text}"),
                Self { abandoned: self.abandoned + 1, ..state.clone() },
            ));
        }
        if (Election { voters: &voters, away: &self.away() }).is_elected(name, claim) {
            state.reign += 1;
            let winner = &mut state.nodes[candidate];
            (winner.leads, winner.counted, winner.is_current) =
                (state.reign, Rc::new(claim.membership.newest()), case.has_pairs());
            if !case.has_fixed_members() {
                winner.membership = Rc::new(claim.membership.taken_over(timeline));
            }
            if case.has(Flaw::NoPromise) || case.has(Flaw::HistoryTimeline) {
                winner.history = timeline;
            }
            steps.push((format!("{promising:?} elect {text}"), state));
        }
        steps
    }

    /// Whether there is no primary, and some intact nodes that are a majority and know the members find no winner.
    pub fn is_stuck(&self, case: &Case) -> bool {
        if self.nodes.iter().any(|node| node.leads != 0) {
            return false;
        }
        let (newest, away) = (self.nodes.iter().map(|node| &node.membership).max().unwrap(), self.away());
        let intact: Vec<usize> = (0..case.nodes).filter(|&place| self.nodes[place].data == Data::Intact).collect();
        subsets(&intact).any(|present| {
            let own = names(present.iter().copied());
            if !newest.sets.iter().all(|members| 2 * members.intersection(&own).count() > members.len()) {
                return false;
            }
            let voters = self.voters(case, &present);
            let election = Election { voters: &voters, away: &away };
            election.membership().is_some_and(|known| known.sets == newest.sets) && self.claims(&present, &election).is_empty()
        })
    }
}
