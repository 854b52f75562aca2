//! Finds the smallest changes of a cluster that make some expectations hold, by trying them.
//!
//! `ties.rs` says which resources may matter. `repairs.rs`, `corrections.rs`, `settings.rs` and `additions.rs` propose candidates from
//! the engine's tables. Each is tried on a copy of the cluster, which then runs until it is stable. `harm.rs` keeps dangerous ones from
//! being offered.

mod additions;
mod candidate;
mod corrections;
mod dependencies;
mod effects;
mod harm;
mod repairs;
mod settings;
mod ties;
mod trials;

pub use super::audit::course::{Act, Course, Events, Hold, Places, Step};
pub use effects::SideEffect;
pub use harm::Danger;

use super::audit::course::Start;
use super::explain::{Chain, Condition, Hint, Measure, Spot, Subject, Wait, chains, hints_about, unfenceable};
use super::simulate::SimulateError;
use crate::cib::Cib;
use crate::model::Settings;
use crate::schedule::Snapshot;
use ties::Ties;
use trials::Trials;

/// For how many subjects of unmet expectations the causes are looked for.
const EXPLAINED: usize = 3;

/// What somebody expects of a cluster.
pub trait Expectations {
    /// What they are about. This only guides the search.
    fn aims(&self) -> Vec<Aim>;
    /// Those that don't hold.
    fn misses(&self, future: &Future<'_>) -> Vec<Miss>;
}

/// What an expectation asks for.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Aim {
    /// A resource is on a node, or is not.
    Place { resource: String, node: String, is_promoted: bool, is_wanted: bool },
    /// A resource is with another one, or is not.
    Together { resource: String, other: String, is_wanted: bool },
    /// An action on a resource waits for another one.
    Order { first: (Act, String), then: (Act, String) },
    /// A resource is stopped or demoted, or is not started or promoted.
    Down(String),
    /// Anything else about a resource.
    Resource(String),
    /// A node is in standby.
    Standby(String),
    /// A node is fenced.
    Fenced(String),
}

/// An expectation that doesn't hold.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Miss {
    /// Its position among the expectations.
    pub index: usize,
    /// What the cluster does instead.
    pub found: String,
    /// The primitive or node that this is about.
    pub subject: Option<String>,
}

/// What a cluster is going to do.
#[derive(Debug)]
pub struct Future<'f> {
    /// Its course if all agents are equally quick.
    pub course: Course,
    start: Start,
    settings: &'f Settings,
    events: &'f Events,
}

impl<'f> Future<'f> {
    /// Also returns the CIB at the end.
    fn of(cib: Cib, settings: &'f Settings, events: &'f Events) -> Result<(Self, Cib), SimulateError> {
        let start = Start::of(cib, settings, events)?;
        let (course, end) = start.run(settings, events, None);
        Ok((Self { course, start, settings, events }, end))
    }

    /// Its course while some actions don't end.
    #[must_use]
    pub fn course_without(&self, hold: Hold<'_>) -> Course {
        self.start.run(self.settings, self.events, Some(hold)).0
    }
}

/// A change that makes all expectations hold.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Solution {
    pub measure: Measure,
    /// One for each step of the measure.
    pub spots: Vec<Spot>,
    pub condition: Option<Condition>,
    /// What it does to other resources than those of the expectations.
    pub also: Vec<SideEffect>,
    pub danger: Option<Danger>,
}

/// The result of a search.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Outcome {
    pub misses: Vec<Miss>,
    /// The cluster has no quorum in the end.
    pub lacks_quorum: bool,
    /// The facts that lead to what the cluster does instead.
    pub obstacles: Vec<Chain>,
    pub waits: Vec<Wait>,
    pub hints: Vec<Hint>,
    /// The best first. They are dangerous only if no harmless one was found.
    pub solutions: Vec<Solution>,
    pub effort: Effort,
}

/// How much of a search was done.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Effort {
    /// How many changes were tried.
    pub tried: usize,
    /// How many single changes were left out, because the cluster is too large.
    pub singles_left_out: usize,
    /// The same for changes of two steps.
    pub pairs_left_out: usize,
}

/// Judges the expectations, and searches if some don't hold. `progress` gets the number of trials so far, and of those that are planned.
pub(crate) fn search(
    cib: &Cib,
    settings: &Settings,
    events: &Events,
    expectations: &dyn Expectations,
    progress: &mut dyn FnMut(usize, usize),
) -> Result<Outcome, SimulateError> {
    let settings = &Settings { keep_causes: false, keep_scores: false, ..settings.clone() };
    let (future, end) = Future::of(cib.clone(), settings, events)?;
    let misses = expectations.misses(&future);
    let lacks_quorum = !future.course.has_quorum;
    if misses.is_empty() {
        return Ok(Outcome { lacks_quorum, ..Outcome::default() });
    }
    let start = &future.start.cib;
    let cluster = Snapshot::read(start, settings).run.cluster;
    let ties = Ties::of(start, &cluster, &future.course, expectations.aims(), &misses);
    let candidates = [repairs::all(&ties, events), corrections::all(&ties), settings::all(&ties), additions::all(&ties)].concat();
    let mut subjects: Vec<&str> = misses.iter().filter_map(|miss| miss.subject.as_deref()).take(EXPLAINED).collect();
    subjects.dedup();
    // What happens only in a later transition has its causes in the state at the end.
    let found = [start, &end].into_iter().map(|cib| obstacles(cib, settings, &ties, &subjects));
    let obstacles = found.into_iter().find(|chains| !chains.is_empty()).unwrap_or_default();
    let blamed = obstacles.iter().flat_map(Chain::constraints).collect();
    let (solutions, effort) = Trials { cib, settings, events, expectations, ties: &ties, blamed }.solve(candidates, progress);
    let hints = subjects.first().map(|subject| hints_about(start, settings, subject)).unwrap_or_default();
    let waits = unfenceable(&end, settings, &future.course.unfenced);
    Ok(Outcome { misses, lacks_quorum, obstacles, waits, hints, solutions, effort })
}

fn obstacles(cib: &Cib, settings: &Settings, ties: &Ties<'_>, subjects: &[&str]) -> Vec<Chain> {
    let subjects =
        subjects.iter().map(|&name| if ties.resource(name).is_some() { Subject::Resource(name) } else { Subject::Node(name) });
    let mut all: Vec<Chain> = Vec::new();
    // A resource that is no longer configured has no causes.
    for chain in chains(cib, settings, &subjects.collect::<Vec<_>>()).into_iter().flatten().flatten() {
        if chain.is_obstacle() && all.iter().all(|known| known.fact != chain.fact) {
            all.push(chain);
        }
    }
    all
}
