//! The main cause of a diagnosis. It is a view of the first chain that says why a resource is not where it could be.

use super::super::PlacementReason;
use super::super::context::ExplainContext;
use super::{Bond, Chain, Dependency, Effect, Fact, MainCause, NodeEvent, NodeObstacle, Obstacle, Remedy};
use crate::analysis::wanted::ban_before_failure;
use crate::model::{Cause, NodeId, ResourceId, Role};

/// A main cause, and what helps.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Answer {
    /// The cause.
    pub cause: MainCause,
    /// The way from the explained resource to the one that the cause is about.
    pub path: Vec<Dependency>,
    /// What helps, the best first. None of these cuts a dependency.
    pub remedies: Vec<Remedy>,
}

impl ExplainContext<'_, '_> {
    /// The answer for a resource with these chains, without remedies.
    pub(super) fn answer(&self, asked: ResourceId, chains: &[Chain]) -> Option<Answer> {
        let in_chain = |chain: &Chain| Some((self.cause_in(chain, asked, chains)?, chain.path.iter().map(plain).collect()));
        let (cause, path) = match self.held(asked) {
            Some(held) => (held, Vec::new()),
            None => chains.iter().find_map(in_chain).or_else(|| Some((self.cause_of_place(asked)?, Vec::new())))?,
        };
        Some(Answer { cause, path, remedies: Vec::new() })
    }

    fn cause_in(&self, chain: &Chain, asked: ResourceId, all: &[Chain]) -> Option<MainCause> {
        let is_about_resource = !matches!(chain.fact, Fact::Node { .. } | Fact::Health { .. } | Fact::Ticket { .. });
        let named = is_about_resource.then(|| chain.fact.subject()).or(chain.path.last().map(|last| last.on.as_str()));
        let about = named.and_then(|name| self.resource(name).ok()).unwrap_or(asked);
        let (top, blocks) = (self.run.cluster.top_of(about), chain.rules.iter().any(|rule| rule.effect == Effect::Block));
        if let Fact::Failure { resource, node, failure, .. } = &chain.fact
            && let Some(constraint) = ban_before_failure(self.run.cib, &self.run.cluster, resource, node)
        {
            let (resource, node, failure) = (resource.clone(), node.clone(), failure.clone());
            return Some(MainCause::FailedWhereForbidden { resource, node, constraint, failure });
        }
        match chain.fact.clone() {
            _ if chain.is_remark() => None,
            Fact::Decision { cause } => Some(cause),
            Fact::Failure { resource, failure, .. } if blocks => {
                let is_fencing_off = !self.run.cluster.options.fencing_enabled;
                Some(MainCause::Blocked { resource, failure: Some(failure), is_fencing_off })
            }
            Fact::ActiveOnSeveral { resource, nodes, .. } if blocks => Some(MainCause::ActiveOnSeveral { resource, nodes }),
            Fact::Node { node, event: NodeEvent::Maintenance } => Some(MainCause::NodeMaintenance { node }),
            _ if self.lacks_promotion(top) => self.cause_of_place(top),
            Fact::Ticket { .. } => self.kept_off(about, self.ranked(about)),
            fact => {
                let alike = all.iter().filter(|other| fact.node().is_some() && other.path == chain.path);
                let mut nodes: Vec<NodeId> = alike.filter_map(|other| self.run.cluster.node_named(other.fact.node()?)).collect();
                nodes.sort_unstable();
                nodes.dedup();
                self.kept_off(about, nodes)
            }
        }
    }

    /// Why a resource that nothing hinders has its node, or its primary.
    fn cause_of_place(&self, asked: ResourceId) -> Option<MainCause> {
        let (cluster, resource) = (&self.run.cluster, self.resource_name(asked));
        if self.lacks_promotion(asked) {
            return Some(MainCause::NotPromoted { resource, nodes: self.promotions(asked) });
        }
        if cluster.leaves(asked).into_iter().any(|leaf| self.cannot_promote(leaf)) {
            return None;
        }
        if cluster[asked].is_clone() && cluster.next_role_of(asked) == Role::Promoted {
            return Some(MainCause::Promoted { resource, nodes: self.promotions(asked) });
        }
        let first = *cluster.leaves(asked).first().filter(|_| !self.is_collective(asked) && !self.placed(asked).is_empty())?;
        let link = self.placement_chain(first).into_iter().next()?;
        (!matches!(link.reason, PlacementReason::OnlyNode)).then_some(MainCause::Scores { link })
    }

    fn kept_off(&self, resource: ResourceId, nodes: Vec<NodeId>) -> Option<MainCause> {
        let cluster = &self.run.cluster;
        let leaves = cluster.leaves(resource);
        let leaf = leaves.iter().copied().find(|&leaf| cluster[leaf].assigned.is_none()).unwrap_or(resource);
        let at = |node: NodeId| {
            let obstacle = self.obstacle_on(resource, node).or_else(|| self.obstacle_on(leaf, node))?;
            Some(NodeObstacle { node: self.node_name(node), obstacle })
        };
        let nodes: Vec<NodeObstacle> = nodes.into_iter().filter_map(at).collect();
        let has_place = !cluster.assigned_nodes(cluster.top_of(resource)).is_empty();
        (!nodes.is_empty()).then(|| MainCause::KeptOff { resource: self.resource_name(resource), has_place, nodes })
    }

    /// What counts most against a node. A reason of the resource's own comes before a colocation.
    fn obstacle_on(&self, resource: ResourceId, node: NodeId) -> Option<Obstacle> {
        if self.is_unusable(node) {
            return Some(Obstacle::Condition { condition: self.condition(node) });
        }
        let against = self.contributions(resource, node).iter().filter(|part| part.score.is_negative()).copied();
        let parts = self.bans(resource, node).into_iter().chain(against);
        let worst = parts.min_by_key(|part| (part.score, matches!(part.cause, Cause::Colocation { .. } | Cause::Instances)))?;
        Some(self.obstacle_of(resource, node, worst))
    }
}

/// The path of an answer has one kind of bond for all colocations, and one for all orders. Programs rely on that.
fn plain(link: &Dependency) -> Dependency {
    let by = match link.by.clone() {
        Bond::Set { id, .. } | Bond::Preferred { id } | Bond::Apart { id } | Bond::Followed { id } => {
            Bond::Colocation { id, role: None }
        }
        bond @ (Bond::Group { .. } | Bond::Colocation { .. }) => bond,
        _ => Bond::Order,
    };
    Dependency { by, ..link.clone() }
}
