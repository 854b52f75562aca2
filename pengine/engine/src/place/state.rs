//! The scheduler's state while resources are assigned, with the data that only this stage uses.

use std::ops::{Deref, DerefMut};

use crate::model::SchedulerState;
use crate::place::colocation::merge_cache::MergeCache;
use crate::place::reserved_room::ReservedRoom;

/// The scheduler's state, and the cache of merged scores.
#[derive(Debug)]
pub struct PlacementState<'c> {
    run: SchedulerState<'c>,
    /// Results of merges that later merges can use again.
    pub merge_cache: MergeCache,
    pub(super) reserved_room: ReservedRoom,
}

impl<'c> PlacementState<'c> {
    /// Begins the assignment.
    #[must_use]
    pub fn new(run: SchedulerState<'c>) -> Self {
        Self { reserved_room: ReservedRoom::of(&run), run, merge_cache: MergeCache::default() }
    }

    /// Ends the assignment.
    #[must_use]
    pub fn finish(self) -> SchedulerState<'c> {
        self.run
    }
}

impl<'c> Deref for PlacementState<'c> {
    type Target = SchedulerState<'c>;
    fn deref(&self) -> &SchedulerState<'c> {
        &self.run
    }
}

impl DerefMut for PlacementState<'_> {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.run
    }
}
