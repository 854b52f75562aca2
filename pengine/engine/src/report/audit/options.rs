//! The options of `pengine audit` that change an assumption. Each text continues the sentence of its subject.

use crate::analysis::audit::{Assumption, Cause, Caveat};

impl Caveat {
    pub(super) fn option(&self) -> Option<&'static str> {
        matches!(self, Self::NeverJoined(_)).then_some(", and use --quorum if fewer are needed")
    }
}

impl Cause {
    pub(super) fn option(&self) -> Option<&'static str> {
        match self {
            Self::NoNodes => Some(" If it is only a part of a cluster's configuration, name the nodes with --nodes a,b."),
            Self::NoFenceDevice => Some(" If this is only a part of the configuration, use --assume-fencing."),
            _ => None,
        }
    }
}

impl Assumption {
    pub(super) fn option(&self) -> Option<&'static str> {
        match self {
            Self::AgentAttributes(_) | Self::HealthyAttributes(_) => Some(" Use --attribute to assume different values."),
            Self::UnsetAttributes(_) => Some(" Use --attribute to assume values for them."),
            Self::FencingKeepsFailing(_) => Some(" --assume-fencing lets it succeed."),
            Self::Quorum { needed: 1, nodes: 2 } => None,
            Self::Quorum { .. } => Some(" Use --quorum to assume a different number."),
            _ => None,
        }
    }
}
