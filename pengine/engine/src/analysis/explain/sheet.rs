//! Score sheets: the scores of one resource, and the parts of each score.

use crate::cib::Score;
use crate::model::{AssignStep, Cause, Cluster, ColocationId, Contribution, ResourceId, ShownSheet};
use crate::schedule::Schedule;

/// The scores of a resource at a moment at which `crm_simulate` shows them.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ScoreSheet {
    /// The kind of resource that was being assigned.
    pub step: AssignStep,
    /// The resource.
    pub resource: String,
    /// The nodes that it has scores for.
    pub nodes: Vec<NodeScore>,
}

/// A resource's score on one node.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct NodeScore {
    /// The node.
    pub node: String,
    /// The score.
    pub score: Score,
    /// The parts of the score. Added in this order, by the rules of score arithmetic, they give the score.
    pub contributions: Vec<ContributionNote>,
}

/// One part of a score.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ContributionNote {
    /// The kind of its cause.
    pub cause: CauseKind,
    /// The constraint that it comes from. An id with `#` means a constraint that the cluster made itself.
    pub id: Option<String>,
    /// The amount.
    pub score: Score,
    /// The other resource of a colocation.
    pub resource: Option<String>,
    /// How the other resource matters.
    pub relation: Option<Relation>,
}

/// How the other resource of a colocation matters for a score.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
pub enum Relation {
    /// The resource has to be on the node of the other one.
    With,
    /// The resource has to avoid the node of the other one.
    Apart,
    /// The other one is placed according to this resource, so its preferences count here.
    For,
}

/// The kind of cause that a part of a score has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
pub enum CauseKind {
    /// The node's own score.
    Node,
    /// The resource runs inside a bundle, so only the nodes of the bundle's containers count.
    BundleNode,
    /// It is not managed, so it stays where it is.
    Unmanaged,
    /// It was active on several nodes, and has to stop on all of them.
    MultiplyActive,
    /// A stop failed on the node.
    FailedStop,
    /// An operation failed on the node, and its `on-fail` setting bans the resource from there.
    Failure,
    /// An operation failed on the node with an error that a retry can't fix.
    HardError,
    /// An operation failed with an error that no other node can fix.
    FatalError,
    /// A probe could not tell whether the resource is active on the node.
    MaskedProbe,
    /// It was removed from the configuration.
    Removed,
    /// A ticket that it depends on is not granted, or in standby.
    Ticket,
    /// It is locked to a node that was shut down.
    ShutdownLock,
    /// A location constraint.
    Location,
    /// The node's health.
    Health,
    /// Its stickiness: it already runs there.
    Stickiness,
    /// The cluster keeps it there, because it would otherwise move back and forth.
    KeptPlace,
    /// It failed on the node as often as its `migration-threshold` allows.
    Failures,
    /// `resource-discovery` allows other nodes only.
    ExclusiveDiscovery,
    /// The node is a remote node, which can't run remote connections itself. With an id, the resource must run inside that container.
    NestedRemote,
    /// It has to be stopped, because of its `target-role` or because there is no quorum.
    TargetRole,
    /// The node has too little capacity left.
    Utilization,
    /// A colocation: the node or the preferences of the other resource.
    Colocation,
    /// The node already has as many instances as allowed, or enough instances run elsewhere.
    Instances,
    /// The agent's promotion score.
    Promotion,
}

impl ContributionNote {
    /// Describes a contribution with names in place of internal ids.
    pub(crate) fn of(cluster: &Cluster, contribution: Contribution) -> Self {
        let (cause, id, other) = match contribution.cause {
            Cause::Location(id) => {
                let kind = if cluster[id].is_health { CauseKind::Health } else { CauseKind::Location };
                (kind, Some(&cluster[id].id), None)
            }
            Cause::Colocation { via, with } => (CauseKind::Colocation, Some(&cluster[via].id), Some((via, with))),
            Cause::Ticket(id) => (CauseKind::Ticket, Some(&cluster[id].id), None),
            Cause::Container(launcher) => (CauseKind::NestedRemote, Some(&cluster[launcher].id), None),
            other => (kind_of(other), None, None),
        };
        Self {
            cause,
            id: id.cloned(),
            score: contribution.score,
            resource: other.map(|(_, with)| cluster[with].id.clone()),
            relation: other.map(|(via, with)| Relation::between(cluster, via, with)),
        }
    }

    /// Whether it keeps the resource off the node.
    #[must_use]
    pub fn is_ban(&self) -> bool {
        self.score.is_minus_infinite()
    }
}

impl Relation {
    pub(super) fn between(cluster: &Cluster, via: ColocationId, other: ResourceId) -> Self {
        let colocation = &cluster[via];
        match cluster.ancestry(other).any(|at| at == colocation.primary) {
            true if colocation.score.is_negative() => Self::Apart,
            true => Self::With,
            false => Self::For,
        }
    }
}

fn kind_of(cause: Cause) -> CauseKind {
    match cause {
        Cause::Node => CauseKind::Node,
        Cause::BundleNode => CauseKind::BundleNode,
        Cause::Unmanaged => CauseKind::Unmanaged,
        Cause::MultiplyActive => CauseKind::MultiplyActive,
        Cause::FailedStop => CauseKind::FailedStop,
        Cause::Failure => CauseKind::Failure,
        Cause::HardError => CauseKind::HardError,
        Cause::FatalError => CauseKind::FatalError,
        Cause::MaskedProbe => CauseKind::MaskedProbe,
        Cause::RemovedResource => CauseKind::Removed,
        Cause::Ticket(_) => CauseKind::Ticket,
        Cause::ShutdownLock => CauseKind::ShutdownLock,
        Cause::Location(_) => CauseKind::Location,
        Cause::Stickiness => CauseKind::Stickiness,
        Cause::KeptPlace => CauseKind::KeptPlace,
        Cause::MigrationThreshold => CauseKind::Failures,
        Cause::ExclusiveDiscovery => CauseKind::ExclusiveDiscovery,
        Cause::NestedRemote | Cause::Container(_) => CauseKind::NestedRemote,
        Cause::TargetRole => CauseKind::TargetRole,
        Cause::Utilization => CauseKind::Utilization,
        Cause::Colocation { .. } => CauseKind::Colocation,
        Cause::Instances => CauseKind::Instances,
        Cause::Promotion => CauseKind::Promotion,
    }
}

impl ScoreSheet {
    /// Describes a sheet with names in place of internal ids.
    pub(crate) fn of(cluster: &Cluster, shown: &ShownSheet) -> Self {
        let nodes = shown.scores.iter().map(|&(node, score)| NodeScore {
            node: cluster[node].name.clone(),
            score,
            contributions: shown.sheet.on(node).iter().map(|&at| ContributionNote::of(cluster, at)).collect(),
        });
        Self { step: shown.step, resource: cluster[shown.resource].id.clone(), nodes: nodes.collect() }
    }
}

impl Schedule<'_> {
    /// Returns the scores with their parts, in the order of the assignment. There are none unless
    /// [`Settings::keep_causes`](crate::model::Settings::keep_causes) asked for them.
    pub fn score_sheets(&self) -> impl Iterator<Item = ScoreSheet> {
        let shown = self.run.score_trace.iter().flat_map(|trace| &trace.shown);
        shown.map(|sheet| ScoreSheet::of(&self.run.cluster, sheet))
    }
}
