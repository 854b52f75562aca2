//! A cluster of the model, and the checks of its state. A commit counts as acknowledged as early as possible.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;

use pengine_postgresql::rule::history::History;
use pengine_postgresql::rule::members::{Members, Membership, copies};
use pengine_postgresql::rule::position::{Lsn, Position, Timeline};

/// A departure from the rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Flaw {
    /// A position has the timeline of the last checkpoint.
    CheckpointTimeline,
    /// A position has the timeline of the newest history file.
    HistoryTimeline,
    /// A position is only an LSN.
    NoTimeline,
    /// PostgreSQL chooses the number of the new timeline.
    NoPromise,
    /// Voters keep their WAL receivers.
    StaysAttached,
    /// A node without data votes with position zero.
    BlankVotes,
    /// A commit waits for one replica, however many members there are.
    AnyOne,
    /// One of two members may win alone although it has been away.
    AloneAfterBoot,
    /// The members change in one step.
    ChangeAtOnce,
    /// After the command to go on alone, the others form a majority of their own.
    ReturnWithoutIt,
}

/// A cluster, and the bounds of its exploration.
#[derive(Debug, Clone, Copy, Default)]
pub struct Case {
    pub nodes: usize,
    /// After the first one.
    pub promotions: u8,
    /// The greatest length of a WAL.
    pub records: usize,
    /// At the beginning.
    pub members: usize,
    pub fewest: usize,
    pub changes: u8,
    pub wipes: u8,
    /// Claims that only some voters store.
    pub abandoned: u8,
    /// A replaced primary keeps running.
    pub late_fencing: bool,
    /// The primary may be told to go on alone.
    pub command: bool,
    pub flaws: &'static [Flaw],
}

impl Case {
    pub fn has(&self, flaw: Flaw) -> bool {
        self.flaws.contains(&flaw)
    }

    /// Then the announcement keeps its stamp, and the nodes are interchangeable, which saves states.
    pub fn has_fixed_members(&self) -> bool {
        self.changes == 0 && !self.command
    }

    pub fn has_pairs(&self) -> bool {
        self.changes > 0 && self.fewest <= 2
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Record {
    pub timeline: Timeline,
    /// Counts the promotions. Only the checks know it.
    pub reign: u8,
    pub is_checkpoint: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Data {
    Intact,
    Repairing(Position),
    Blank,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Node {
    pub wal: Vec<Record>,
    pub data: Data,
    pub promise: Timeline,
    /// Its reign, while it runs as a primary.
    pub leads: u8,
    /// The reign to which its receiver is attached. This is kept only with late fencing.
    pub follows: u8,
    pub counted: Rc<Members>,
    pub membership: Rc<Membership>,
    pub is_current: bool,
    /// Its newest history file. This is kept only for the flaws that use it.
    pub history: Timeline,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct State {
    pub nodes: Vec<Node>,
    pub acknowledged: Vec<Record>,
    pub reign: u8,
    pub changes: u8,
    pub wipes: u8,
    pub abandoned: u8,
    pub era: u32,
}

pub const NAMES: [&str; 5] = ["a", "b", "c", "d", "e"];

pub fn names(places: impl IntoIterator<Item = usize>) -> Members {
    places.into_iter().map(|place| NAMES[place].to_owned()).collect()
}

impl Node {
    pub fn end(&self) -> Position {
        Position { timeline: self.wal.last().map_or(Timeline::FIRST, |record| record.timeline), lsn: Lsn(self.wal.len() as u64) }
    }

    /// As its history file and its last record would tell.
    pub fn ancestry(&self) -> History {
        let (mut forks, mut timeline) = (Vec::new(), Timeline::FIRST);
        for (place, record) in (0..).zip(&self.wal) {
            if record.timeline != timeline {
                forks.push(Position { timeline, lsn: Lsn(place) });
                timeline = record.timeline;
            }
        }
        History { forks, end: self.end() }
    }

    /// It runs no primary, and can't win alone.
    pub fn is_away(&self) -> bool {
        !self.is_current && self.leads == 0
    }
}

impl State {
    pub fn first(case: &Case) -> Self {
        let members = names(0..case.members);
        let replica = Node {
            wal: Vec::new(),
            data: Data::Intact,
            promise: Timeline::FIRST,
            leads: 0,
            follows: u8::from(case.late_fencing),
            counted: Rc::default(),
            membership: Rc::new(Membership { timeline: Timeline::FIRST, sets: vec![members.clone()], ..Membership::default() }),
            is_current: case.has_pairs(),
            history: Timeline::FIRST,
        };
        let mut nodes = vec![replica.clone(); case.nodes];
        nodes[0] = Node { leads: 1, follows: 0, counted: Rc::new(members), ..replica };
        Self { nodes, acknowledged: Vec::new(), reign: 1, changes: 0, wipes: 0, abandoned: 0, era: 0 }
    }

    /// With 64 bits, two of some million states are most unlikely to collide.
    pub fn key(&self, case: &Case) -> u64 {
        let mut nodes: Vec<&Node> = self.nodes.iter().collect();
        if case.has_fixed_members() {
            nodes.sort();
        }
        let mut hasher = DefaultHasher::new();
        (nodes, &self.acknowledged, self.reign, self.changes, self.wipes, self.abandoned, self.era).hash(&mut hasher);
        hasher.finish()
    }

    pub fn with(&self, place: usize, node: Node) -> Self {
        let mut state = self.clone();
        state.nodes[place] = node;
        state
    }

    pub fn is_attached(case: &Case, node: &Node, primary: &Node) -> bool {
        if case.late_fencing {
            return node.follows == primary.leads;
        }
        // There is only one primary. Taking each replica for attached that could be saves states, and allows no less.

        let knows_it = node.promise >= primary.promise
            && node.history >= primary.history
            && node.membership.timeline >= primary.membership.timeline;
        knows_it && node.data == Data::Intact && primary.wal.starts_with(&node.wal)
    }

    /// The nodes that have the WAL of a primary up to a length.
    pub fn holders(&self, case: &Case, primary: usize, length: usize) -> Members {
        let has = |node: &Node| Self::is_attached(case, node, &self.nodes[primary]) && node.wal.len() >= length;
        names((0..case.nodes).filter(|&place| place == primary || has(&self.nodes[place])))
    }

    /// Acknowledges what can be. False means that an acknowledged commit is lost.
    pub fn acknowledge(&mut self, case: &Case) -> bool {
        for (place, node) in self.nodes.iter().enumerate().filter(|(_, node)| node.leads != 0) {
            let needed = if case.has(Flaw::AnyOne) { 2 } else { copies(&node.counted) };
            let is_confirmed = |length: &usize| self.holders(case, place, *length).intersection(&node.counted).count() >= needed;
            let is_commit = |length: &usize| node.wal[length - 1].reign == node.leads && !node.wal[length - 1].is_checkpoint;
            let Some(length) = (1..=node.wal.len()).rev().filter(is_commit).find(is_confirmed) else { continue };
            let wal = &node.wal[..length];
            if !self.acknowledged.starts_with(wal) {
                if !wal.starts_with(&self.acknowledged) {
                    return false;
                }
                self.acknowledged = wal.to_vec();
            }
        }
        self.nodes.iter().all(|node| node.leads != self.reign || node.wal.starts_with(&self.acknowledged))
    }

    pub fn other_fault(&self, case: &Case) -> Option<&'static str> {
        let records = self.nodes.iter().flat_map(|node| &node.wal).map(|record| (record.timeline, record.reign));
        let primaries = self.nodes.iter().filter(|node| node.leads != 0).map(|node| (node.promise, node.leads));
        let mut reigns = BTreeMap::new();
        for (timeline, reign) in records.chain(primaries) {
            if *reigns.entry(timeline).or_insert(reign) != reign {
                return Some("a timeline is used twice");
            }
        }
        self.is_stuck(case).then_some("an intact majority elects nobody")
    }
}
