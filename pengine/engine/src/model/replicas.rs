//! The settings that say how the replicas of a clone are spread, and how many of them must stay available.

use crate::cib::{Score, parse_integer};
use crate::model::{Cluster, NodeId, ResourceId, Role};

/// The meta-attribute that names the node attribute whose values are the domains, such as `zone`.
pub const SPREAD_OVER: &str = "spread-over";
/// The meta-attribute with the most replicas that a domain may get.
pub const SPREAD_MAX: &str = "spread-max";
/// The meta-attribute with the number of replicas that planned changes leave serving.
pub const MIN_AVAILABLE: &str = "min-available";
/// How the name of the transient attribute begins with which a replica waits until another one has proved a new version. The primitive's
/// id follows.
pub const AWAITS_TRIAL: &str = "#awaits-trial-";

/// How the transient attribute begins that marks a serving primary, whatever its history says. Its primitive follows, and
/// its value is the time of the promotion.
pub const SERVING_PRIMARY: &str = "#serving-primary-";

/// The settings of a clone.
#[derive(Debug, Clone, Copy, Default)]
pub struct ReplicaRules<'c> {
    pub spread_over: Option<&'c str>,
    pub spread_max: Option<usize>,
    pub min_available: usize,
}

impl ReplicaRules<'_> {
    pub fn has_any(self) -> bool {
        self.spread_over.is_some() || self.min_available > 0
    }
}

impl Cluster {
    /// The settings of the anonymous clone that a resource is, or is in. Any other resource has none.
    pub fn replica_rules(&self, resource: ResourceId) -> ReplicaRules<'_> {
        let clone = &self[self.outermost_of(resource)];
        if !clone.is_clone() || clone.unique {
            return ReplicaRules::default();
        }
        let number = |name| usize::try_from(parse_integer(clone.meta(name)?)?).ok().filter(|&number| number > 0);
        ReplicaRules {
            spread_over: clone.meta(SPREAD_OVER).filter(|attribute| !attribute.is_empty()),
            spread_max: number(SPREAD_MAX),
            min_available: number(MIN_AVAILABLE).unwrap_or(0),
        }
    }

    /// What two nodes have in common if they are in one domain. As for colocations, the case doesn't count.
    pub fn domain_of(&self, node: NodeId, attribute: &str) -> Option<String> {
        self[node].attribute(attribute).map(str::to_ascii_lowercase)
    }

    /// The sum of the configured location constraints that a resource has for a role on a node.
    pub fn location_score(&self, resource: ResourceId, node: NodeId, role: Option<Role>) -> Score {
        let locations =
            self[resource].locations.iter().map(|&id| &self[id]).filter(|at| at.role == role && at.precaution.is_none());
        locations.flat_map(|at| &at.nodes).filter(|(at, _)| *at == node).fold(Score::ZERO, |sum, &(_, score)| sum + score)
    }
}
