//! Finds the smallest changes of a cluster that make some expectations hold, by trying them.
//!
//! `ties.rs` says which resources may matter. `repairs.rs`, `corrections.rs`, `settings.rs` and `additions.rs` propose candidates from
//! the engine's tables. Each is tried on a copy of the cluster, which then runs until it is stable. `harm.rs` keeps dangerous ones from
//! being offered. A diagnosis asks for an obvious wish (`wish.rs`), and tries only what its causes point to (`blame.rs`).

mod additions;
mod ballast;
mod blame;
mod candidate;
#[cfg(feature = "check")]
mod corrections;
mod dependencies;
mod effects;
mod harm;
#[cfg(feature = "check")]
mod question;
mod repairs;
mod settings;
mod ties;
mod trials;
mod wish;

pub use super::audit::course::{Course, Events, Hold, Places};
pub use super::audit::mishaps::ResourceFailure;
pub use super::outcome::{Act, Step};
pub use effects::SideEffect;
pub use harm::Danger;
pub(crate) use wish::{Wish, remedies};

use super::audit::course::Start;
use super::explain::{Condition, Measure, Part, Spot};
use super::simulate::SimulateError;
use crate::cib::Cib;
use crate::model::Settings;
#[cfg(feature = "check")]
pub(crate) use question::{SearchResult, search};

/// What somebody expects of a cluster.
pub trait Expectations {
    /// What they are about. This only guides the search.
    fn aims(&self) -> Vec<Aim>;
    /// Those that don't hold.
    fn misses(&self, future: &Future<'_>) -> Vec<Miss>;
    /// What becomes of their resources, if they leave that open.
    fn effects(&self, _: &Future<'_>) -> Vec<Part> {
        Vec::new()
    }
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
}

impl<'f> Future<'f> {
    /// Also returns the CIB at the end.
    fn of(cib: Cib, settings: &'f Settings, events: &Events) -> Result<(Self, Cib), SimulateError> {
        let start = Start::of(cib, settings, events)?;
        let (course, end) = start.run(settings, None);
        Ok((Self { course, start, settings }, end))
    }

    /// Its course while some actions don't end.
    #[must_use]
    pub fn course_without(&self, hold: Hold<'_>) -> Course {
        self.start.run(self.settings, Some(hold)).0
    }
}

/// A change that makes all expectations hold.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Solution {
    pub measure: Measure,
    /// One for each step of the measure.
    pub spots: Vec<Spot>,
    pub condition: Option<Condition>,
    /// What it does to the resources of the expectations, if these leave that open.
    pub effects: Vec<Part>,
    /// What it does to other resources than those of the expectations.
    pub also: Vec<SideEffect>,
    pub danger: Option<Danger>,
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
