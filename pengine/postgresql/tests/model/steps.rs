//! What can happen outside an election. A node that is down or lags takes no step, so each order of crashes, boots and delays is covered.

use std::rc::Rc;

use pengine_postgresql::rule::following::{Course, Source, course};
use pengine_postgresql::rule::members::{Advance, Membership, Progress};
use pengine_postgresql::rule::position::{Lsn, Timeline};

use super::state::{Case, Data, Flaw, NAMES, Node, Record, State, names};

pub type Steps = Vec<(String, State)>;

impl State {
    pub fn steps(&self, case: &Case) -> Steps {
        let (mut steps, may_elect) = (Steps::new(), self.reign <= case.promotions);
        // Otherwise only another election could lose a commit.
        if may_elect || case.late_fencing {
            for (place, node) in self.nodes.iter().enumerate() {
                let own = if node.leads == 0 { self.steps_of_replica(case, place) } else { self.steps_of_primary(case, place) };
                steps.extend(own.into_iter().map(|(text, state)| (format!("{} {text}", NAMES[place]), state)));
            }
        }
        if may_elect && (case.late_fencing || self.nodes.iter().all(|node| node.leads == 0)) {
            steps.extend(self.elections(case));
        }
        steps
    }

    fn steps_of_primary(&self, case: &Case, place: usize) -> Vec<(&'static str, Self)> {
        let (node, mut steps) = (&self.nodes[place], Vec::new());
        for (text, is_checkpoint) in [("writes a commit", false), ("writes a checkpoint", true)] {
            if node.wal.len() < case.records && (!is_checkpoint || case.has(Flaw::CheckpointTimeline)) {
                let mut state = self.clone();
                state.nodes[place].wal.push(Record { timeline: node.promise, reign: node.leads, is_checkpoint });
                steps.push((text, state));
            }
        }
        let mut crashed = self.with(place, Node { leads: 0, counted: Rc::default(), ..node.clone() });
        for other in crashed.nodes.iter_mut().filter(|other| other.follows == node.leads) {
            other.follows = 0;
        }
        steps.push(("crashes", crashed));
        if !case.has_fixed_members() && node.leads == self.reign {
            steps.extend(self.changes_of_members(case, place));
        }
        steps
    }

    fn changes_of_members(&self, case: &Case, place: usize) -> Vec<(&'static str, Self)> {
        let (node, name, mut steps) = (&self.nodes[place], NAMES[place], Vec::new());
        let announcing = |membership: Membership| self.with(place, Node { membership: Rc::new(membership), ..node.clone() });
        if case.command && self.era == 0 {
            steps.push(("is told to go on alone", Self { era: 1, ..announcing(node.membership.alone(name)) }));
        }
        let toggled = NAMES[..case.nodes].iter().filter_map(|other| node.membership.toggling(other, name));
        for mut membership in toggled.chain(node.membership.reversed()) {
            if self.changes < case.changes && membership.newest().len() >= case.fewest {
                if case.has(Flaw::ChangeAtOnce) {
                    membership.sets = vec![membership.newest()];
                }
                steps.push(("announces other members", Self { changes: self.changes + 1, ..announcing(membership) }));
            }
        }
        let those = |holds: &dyn Fn(&Node) -> bool| names((0..case.nodes).filter(|&other| holds(&self.nodes[other])));
        // A real primary always has a record of its own.
        let has_written = node.wal.last().is_some_and(|record| record.reign == node.leads);
        let progress = Progress {
            counted: &node.counted,
            informed: those(&|other| other.membership == node.membership),
            away: those(&Node::is_away),
            caught_up: if has_written { self.holders(case, place, node.wal.len()) } else { names([]) },
        };
        steps.extend(node.membership.advance(&progress).map(|advance| match advance {
            Advance::Count(counted) => {
                ("counts the new members", self.with(place, Node { counted: Rc::new(counted), ..node.clone() }))
            }
            Advance::Announce(membership) => ("drops the old members", announcing(membership)),
        }));
        steps
    }

    fn steps_of_replica(&self, case: &Case, place: usize) -> Vec<(&'static str, Self)> {
        let (node, mut steps) = (&self.nodes[place], Vec::new());
        if node.is_current {
            steps.push(("reboots", self.with(place, Node { is_current: false, follows: 0, ..node.clone() })));
        }
        let others = || self.nodes.iter().enumerate().filter(|(other, _)| *other != place).map(|(_, other)| other);
        if self.wipes < case.wipes && others().any(|other| other.wal.starts_with(&self.acknowledged)) {
            let membership = if case.has_fixed_members() { node.membership.clone() } else { Rc::default() };
            let blank =
                Node { wal: Vec::new(), data: Data::Blank, promise: Timeline(0), membership, is_current: false, ..node.clone() };
            steps.push(("loses its disk", Self { wipes: self.wipes + 1, ..self.with(place, blank) }));
        }
        for primary in others().filter(|other| other.leads != 0) {
            if node.wal.len() < primary.wal.len() && Self::is_attached(case, node, primary) {
                steps.push((
                    "receives a record",
                    self.with(place, Node { wal: primary.wal[..=node.wal.len()].to_vec(), ..node.clone() }),
                ));
            }
            if primary.leads == self.reign {
                steps.extend(
                    ways_to_follow(case, node, primary).into_iter().map(|(text, changed)| (text, self.with(place, changed))),
                );
            }
        }
        steps
    }
}

/// What a replica does about the primary that the cluster names. It stores the timeline and the members first.
fn ways_to_follow(case: &Case, node: &Node, primary: &Node) -> Vec<(&'static str, Node)> {
    let (promise, membership) = (node.promise.max(primary.promise), primary.membership.clone());
    let node = Node { promise, membership, is_current: case.has_pairs(), ..node.clone() };
    let repairing = |floor| Node { wal: Vec::new(), data: Data::Repairing(floor), follows: 0, ..node.clone() };
    match node.data {
        Data::Blank => return vec![("begins its first copy", repairing(primary.end()))],
        Data::Repairing(_) => {
            return vec![(
                "ends its repair",
                Node { wal: primary.wal.clone(), data: Data::Intact, history: primary.history, ..node },
            )];
        }
        Data::Intact => {}
    }
    match course(&node.ancestry(), &Source { history: primary.ancestry(), oldest: Lsn(0) }, true) {
        // Without promises, two timelines can look alike. PostgreSQL then finds a wrong link.
        Course::Attach if !primary.wal.starts_with(&node.wal) => {
            assert!(case.has(Flaw::NoPromise), "a diverged replica attaches");
            Vec::new()
        }
        Course::Attach => {
            let follows = if case.late_fencing { primary.leads } else { 0 };
            let attached = ("attaches", Node { follows, history: node.history.max(primary.history), ..node.clone() });
            [attached].into_iter().chain((case.wipes > 0).then(|| ("begins a copy", repairing(node.end())))).collect()
        }
        Course::Rewind { floor } | Course::Copy { floor } => vec![("begins a rewind", repairing(floor))],
        Course::Dispute => Vec::new(),
    }
}
