//! Why a resource is placed where it is: compares its node with the next best one, and follows colocations to other resources.

use crate::cib::Score;
use crate::model::{Cause, Contribution, MissingPartner, NodeId, ResourceId};

use super::context::ExplainContext;
use super::{ContributionNote, NodeCondition, Relation};

/// One link of the chain of causes.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct PlacementLink {
    /// The resource that this link is about.
    pub resource: String,
    /// The node that it is assigned to.
    pub assigned_to: Option<String>,
    /// Why it is assigned to that node, or to none.
    pub reason: PlacementReason,
}

/// Why a resource is assigned to its node, or to none.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
pub enum PlacementReason {
    /// It is not managed, so it stays as it is.
    Unmanaged,
    /// It failed in a way that an administrator has to clean up, so it stays as it is.
    Blocked,
    /// It was removed from the configuration.
    Removed,
    /// No node is allowed for it.
    NoNodes,
    /// No other node is allowed for it.
    OnlyNode,
    /// It needs an instance of another clone or bundle on its node, and there is none.
    NoPartner {
        /// The other clone or bundle.
        others: String,
        /// The node that was considered.
        node: Option<String>,
    },
    /// The other node can't be used.
    Condition {
        /// The other node.
        node: String,
        /// Why it can't be used.
        condition: NodeCondition,
    },
    /// It is banned from the other node.
    Banned {
        /// The other node.
        node: String,
        /// The cause of the ban.
        by: ContributionNote,
    },
    /// The score of the other node is below zero.
    Unwanted {
        /// The other node.
        node: String,
        /// Its score.
        score: Score,
        /// The largest part of it.
        by: Option<ContributionNote>,
    },
    /// The other node has the lower score.
    Outscored {
        /// The other node.
        node: String,
        /// Its score.
        score: Score,
        /// The score of the assigned node.
        own: Score,
        /// The node and the contribution that make most of the difference.
        by: Option<(String, ContributionNote)>,
    },
    /// The scores are equal, and the resource already runs on its node.
    Stays {
        /// The other node.
        node: String,
        /// The score of both.
        score: Score,
    },
    /// The scores are equal. Capacity, the number of resources on the nodes, and the names of the nodes decide.
    Tie {
        /// The other node.
        node: String,
        /// The score of both.
        score: Score,
    },
}

/// A reason, and the resource whose placement explains it.
type PlacementStep = (PlacementReason, Option<ResourceId>);

impl ExplainContext<'_, '_> {
    /// Explains why a resource is assigned to its node or to none, from resource to resource.
    pub fn placement_chain(&self, resource: ResourceId) -> Vec<PlacementLink> {
        let (mut chain, mut seen, mut next) = (Vec::new(), Vec::new(), Some(resource));
        let mut rival = None;
        while let Some(at) = next.filter(|at| !seen.contains(at)) {
            seen.push(at);
            let assigned = self.assigned(at);
            let steps = match assigned {
                _ if self.run[at].blocked => vec![(PlacementReason::Blocked, None)],
                _ if !self.run[at].managed => vec![(PlacementReason::Unmanaged, None)],
                None if self.run[at].removed => vec![(PlacementReason::Removed, None)],
                Some(node) => {
                    rival = rival.filter(|&other| other != node && self.score(at, other).is_some()).or(self.rival(at, node));
                    vec![self.why_not(at, node, rival)]
                }
                None => self.unpaired(at).map_or_else(|| self.why_nowhere(at), |step| vec![step]),
            };
            next = steps.iter().find_map(|(_, next)| *next);
            chain.extend(steps.into_iter().map(|(reason, _)| PlacementLink {
                resource: self.resource_name(at),
                assigned_to: assigned.map(|node| self.node_name(node)),
                reason,
            }));
        }
        chain
    }

    /// The best alternative to the assigned node: the node where the resource runs, or else the next best.
    fn rival(&self, resource: ResourceId, assigned: NodeId) -> Option<NodeId> {
        let other = |&node: &NodeId| node != assigned;
        self.current(resource).filter(other).or_else(|| self.ranked(resource).into_iter().find(other))
    }

    fn unpaired(&self, resource: ResourceId) -> Option<PlacementStep> {
        let MissingPartner { others, node } = self.run.score_trace.as_ref()?.missing_partner(resource)?;
        let reason =
            PlacementReason::NoPartner { others: self.resource_name(others), node: node.map(|node| self.node_name(node)) };
        Some((reason, None))
    }

    fn why_nowhere(&self, resource: ResourceId) -> Vec<PlacementStep> {
        let nodes = self.ranked(resource);
        if nodes.is_empty() {
            return vec![(PlacementReason::NoNodes, None)];
        }
        nodes.into_iter().filter_map(|node| self.obstacle(resource, node)).collect()
    }

    /// What makes a node impossible for a resource.
    fn obstacle(&self, resource: ResourceId, id: NodeId) -> Option<PlacementStep> {
        let node = self.node_name(id);
        if !self.run[id].is_available() {
            return Some((PlacementReason::Condition { node, condition: self.condition(id) }, None));
        }
        if let Some(&ban) = self.bans(resource, id).first() {
            return Some((PlacementReason::Banned { node, by: self.note(ban) }, self.other_resource(ban)));
        }
        let score = self.score(resource, id).filter(|score| score.is_negative())?;
        let worst = self.contributions(resource, id).iter().min_by_key(|at| at.score).copied();
        let by = worst.map(|at| self.note(at));
        Some((PlacementReason::Unwanted { node, score, by }, worst.and_then(|at| self.other_resource(at))))
    }

    fn why_not(&self, resource: ResourceId, assigned: NodeId, rival: Option<NodeId>) -> PlacementStep {
        let Some(rival) = rival else { return (PlacementReason::OnlyNode, None) };
        if let Some(step) = self.obstacle(resource, rival) {
            return step;
        }
        let node = self.node_name(rival);
        let own = self.score(resource, assigned).unwrap_or_default();
        let score = self.score(resource, rival).unwrap_or_default();
        if score < own {
            let main_difference = self.main_difference(resource, assigned, rival);
            let by = main_difference.map(|(on, at)| (self.node_name(on), self.note(at)));
            // The other resource is placed by this one, so its placement would lead back here.
            let next = main_difference.filter(|&(_, at)| self.note(at).relation != Some(Relation::For));
            return (PlacementReason::Outscored { node, score, own, by }, next.and_then(|(_, at)| self.other_resource(at)));
        }
        let stays = self.current(resource) == Some(assigned);
        (if stays { PlacementReason::Stays { node, score } } else { PlacementReason::Tie { node, score } }, None)
    }

    /// The contribution that makes most of the difference between two nodes: for the better one, or against the other.
    fn main_difference(&self, resource: ResourceId, best: NodeId, other: NodeId) -> Option<(NodeId, Contribution)> {
        let only = |on: NodeId, not: NodeId| {
            let others = self.contributions(resource, not);
            self.contributions(resource, on).iter().filter(move |at| !others.contains(at)).map(move |&at| (on, at))
        };
        let weight = |&(on, at): &(NodeId, Contribution)| if on == best { at.score.value() } else { -at.score.value() };
        only(best, other).chain(only(other, best)).filter(|at| weight(at) > 0).max_by_key(weight)
    }

    /// The other resource whose placement caused a contribution.
    fn other_resource(&self, contribution: Contribution) -> Option<ResourceId> {
        match contribution.cause {
            Cause::Colocation { with, .. } => Some(with),
            _ => None,
        }
    }
}
