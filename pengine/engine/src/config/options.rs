//! The choices among the options of a cluster.

/// Who makes sure that a lost node runs nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "snake_case"))]
pub enum Fencing {
    /// Your program does it, for any node.
    ByCaller,
    /// The resources whose agents have the class `stonith` do it.
    ByDevices,
    /// Nobody. The resources of a lost node start elsewhere at once, although they may still run. That can destroy data.
    Off,
}

/// What the nodes do that have no quorum.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum NoQuorum {
    /// They stop all resources. This is the default.
    Stop,
    /// They keep what they run, and take over nothing.
    Freeze,
    /// They demote promotable resources, and stop the others.
    Demote,
    /// They go on as with quorum.
    Ignore,
}

impl NoQuorum {
    pub(super) fn as_str(self) -> &'static str {
        match self {
            Self::Stop => "stop",
            Self::Freeze => "freeze",
            Self::Demote => "demote",
            Self::Ignore => "ignore",
        }
    }
}

/// Whether a running resource may be stopped for another one that fits nowhere.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Preemption {
    /// As few as possible are stopped, and only with a lower priority. This is the default.
    LowerPriority,
    /// The other one waits.
    Never,
}

impl Preemption {
    pub(super) fn as_str(self) -> &'static str {
        match self {
            Self::LowerPriority => "lower-priority",
            Self::Never => "never",
        }
    }
}

/// Which node a resource takes, among those that have room for it and the best score.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Strategy {
    /// The one with the most free capacity. This is the default if a resource needs a capacity.
    Balanced,
    /// The one with the fewest resources.
    FewestResources,
    /// The first one, so that few nodes are in use.
    Packed,
}

impl Strategy {
    pub(super) fn as_str(self) -> &'static str {
        match self {
            Self::Balanced => "balanced",
            Self::FewestResources => "utilization",
            Self::Packed => "minimal",
        }
    }
}
