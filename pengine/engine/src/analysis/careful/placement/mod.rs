//! Chooses nodes where the scheduler's own choice loses something (NODE-70 to NODE-72).
//!
//! The scheduler places one resource after the other, and never takes a choice back. Here a small model of the cluster (`units.rs`) gets a
//! better layout, which goes to the unchanged scheduler as bans. Its plan is taken only if it really is as good as foreseen (`fates.rs`).

mod detour;
mod fates;
mod foresight;
mod layout;
pub(super) mod rebalance;
pub(super) mod repair;
mod search;
mod units;

use std::collections::BTreeSet;

use crate::model::ResourceId;
use crate::schedule::Schedule;

/// The move of a healthy resource.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub struct Relocation {
    /// The primitive.
    pub resource: String,
    /// The node that it leaves.
    pub from: String,
    /// The node that it goes to.
    pub to: String,
}

impl Schedule<'_> {
    /// The resources that have got no node.
    fn unplaced(&self) -> BTreeSet<ResourceId> {
        self.run.cluster.resources.iter().filter(|(_, resource)| resource.assigned.is_none()).map(|(id, _)| id).collect()
    }
}
