//! A difference between what is wanted and what is, as a value.

use super::{AwaitedPrimary, Restraint};
use crate::analysis::left_alone::Objection;

/// Something that should happen to a resource, while no action that can run is on its way.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Shortfall {
    /// The primitive, without the number of an instance. For a primary that is held, it is the clone.
    pub resource: String,
    /// What should happen.
    pub wanted: Wanted,
    /// Why it doesn't.
    pub hindrance: Hindrance,
}

/// What should happen to a resource. The names are those of nodes.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Wanted {
    /// It should run, and runs nowhere.
    Running,
    /// It should have a primary, and has none.
    Primary,
    /// Its state on a node that has to be fenced is unknown: it was active when the node was lost, or it is not probed there.
    Recovery(String),
    /// A further instance should start, or one that waits for a resource which was stopped on purpose.
    Start(String),
    /// It should stop.
    Stop(String),
    /// It should restart or reload.
    Restart(String),
    /// It should move away.
    Move(String),
    /// It should be promoted.
    Promotion(String),
    /// It should be demoted.
    Demotion(String),
    /// The cluster doesn't manage it, and would otherwise act on this objection.
    Correction(String, Objection),
}

/// Why something doesn't happen.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Hindrance {
    /// No node is allowed.
    NoNode,
    /// The agent of this primitive has set no promotion score.
    NoPromotionScore(String),
    /// After a cold start, a database waits for its last primary.
    LastPrimary(AwaitedPrimary),
    /// This primitive has to start first, and has no node.
    Awaits(String),
    /// The cluster doesn't start or stop this primitive. It may be the resource itself.
    Held(String, Restraint),
    /// These nodes have to be fenced first.
    Fencing(Vec<String>),
    /// The daemons of these nodes have crashed, and the controller waits for the next ones.
    AwaitedDaemons(Vec<String>),
    /// These nodes have to be probed first, and their daemons have not joined.
    PendingNodes(Vec<String>),
    /// The partition has no quorum.
    NoQuorum,
    /// Fencing is enabled, and there is no device.
    NoFenceDevice,
    /// The action is planned, but the controller doesn't run it now.
    Postponed,
    /// The action depends on another one that can't run.
    Ordering,
}

impl Wanted {
    /// Whether the resource or its primary is missing altogether.
    #[must_use]
    pub fn is_outage(&self) -> bool {
        matches!(self, Self::Running | Self::Primary)
    }
}

impl Hindrance {
    /// Whether it follows from the placement of resources. The others keep the cluster from acting on that placement.
    #[must_use]
    pub fn is_of_placement(&self) -> bool {
        matches!(self, Self::NoNode | Self::NoPromotionScore(_) | Self::LastPrimary(_) | Self::Awaits(_))
    }
}
