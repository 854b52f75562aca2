//! The score trace: which contributions each score consists of, in the order they were added.

use std::collections::BTreeMap;

use crate::cib::Score;
use crate::model::{AssignStep, ColocationId, LocationId, NodeId, ResourceId, TicketUseId};

/// Why a score changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Cause {
    /// The base score of the node.
    Node,
    /// The node inside a bundle's container is reserved for the resource inside the bundle.
    BundleNode,
    Unmanaged,
    MultiplyActive,
    FailedStop,
    Failure,
    HardError,
    FatalError,
    MaskedProbe,
    RemovedResource,
    Ticket(TicketUseId),
    ShutdownLock,
    Location(LocationId),
    Stickiness,
    /// The resource would otherwise move back and forth.
    KeptPlace,
    MigrationThreshold,
    ExclusiveDiscovery,
    NestedRemote,
    /// The resource is launched inside this one, which makes a node.
    Container(ResourceId),
    TargetRole,
    Utilization,
    /// A colocation of the resource itself, or of one that it is colocated with. The placement or the preferences of `with`
    /// count.
    Colocation {
        via: ColocationId,
        with: ResourceId,
    },
    /// Other instances of the same collective are on the node, and their number is limited.
    Instances,
    Promotion,
}

/// One amount that was added to a score.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Contribution {
    /// Why it was added.
    pub cause: Cause,
    /// How much was added; never 0.
    pub score: Score,
}

/// The contributions to a resource's scores, by node. Added up in order, starting from 0, they give the score.
#[derive(Debug, Clone, Default)]
pub struct Sheet(Vec<Vec<Contribution>>);

impl Sheet {
    /// Returns the contributions on a node.
    #[must_use]
    pub fn on(&self, node: NodeId) -> &[Contribution] {
        self.0.get(node.index()).map_or(&[], Vec::as_slice)
    }

    fn on_mut(&mut self, node: NodeId) -> &mut Vec<Contribution> {
        if self.0.len() <= node.index() {
            self.0.resize_with(node.index() + 1, Vec::new);
        }
        &mut self.0[node.index()]
    }
}

/// A resource's scores as they were printed, with their contributions.
#[derive(Debug, Clone)]
pub struct ShownSheet {
    /// The assignment that printed them.
    pub step: AssignStep,
    /// The resource.
    pub resource: ResourceId,
    /// The printed nodes, with their scores.
    pub scores: Vec<(NodeId, Score)>,
    /// The contributions at that time.
    pub sheet: Sheet,
}

/// A resource that can't run anywhere because it depends on an instance on the same node and found none.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MissingPartner {
    /// The collective that has no matching instance.
    pub others: ResourceId,
    /// The node that the resource was assigned to.
    pub node: Option<NodeId>,
}

/// The contributions to the scores of all resources.
#[derive(Debug, Clone, Default)]
pub struct ScoreTrace {
    sheets: Vec<Sheet>,
    missing_partner: BTreeMap<ResourceId, MissingPartner>,
    /// The printed scores, in order.
    pub shown: Vec<ShownSheet>,
}

impl ScoreTrace {
    /// Returns the current contributions to a resource's scores.
    #[must_use]
    pub fn sheet(&self, resource: ResourceId) -> &Sheet {
        static EMPTY: Sheet = Sheet(Vec::new());
        self.sheets.get(resource.index()).unwrap_or(&EMPTY)
    }

    /// Returns the missing instance that keeps a resource from running anywhere, if there is one.
    #[must_use]
    pub fn missing_partner(&self, resource: ResourceId) -> Option<MissingPartner> {
        self.missing_partner.get(&resource).copied()
    }

    /// Records that a resource can't run anywhere because it found no matching instance. The first record is kept.
    pub fn record_missing_partner(&mut self, resource: ResourceId, missing_partner: MissingPartner) {
        self.missing_partner.entry(resource).or_insert(missing_partner);
    }

    fn sheet_mut(&mut self, resource: ResourceId) -> &mut Sheet {
        if self.sheets.len() <= resource.index() {
            self.sheets.resize_with(resource.index() + 1, Sheet::default);
        }
        &mut self.sheets[resource.index()]
    }

    /// Records that a score was added. An addition of 0 is left out.
    pub fn add(&mut self, resource: ResourceId, node: NodeId, score: Score, cause: Cause) {
        if score != Score::ZERO {
            self.sheet_mut(resource).on_mut(node).push(Contribution { cause, score });
        }
    }

    /// Records that a score was set to a value.
    pub fn set(&mut self, resource: ResourceId, node: NodeId, score: Score, cause: Cause) {
        // The contributions are kept for a banned node: they still explain why it was preferred or avoided.
        if !score.is_minus_infinite() {
            self.sheet_mut(resource).on_mut(node).clear();
        }
        self.add(resource, node, score, cause);
    }

    /// Replaces all contributions to a resource's scores.
    pub fn replace(&mut self, resource: ResourceId, sheet: Sheet) {
        *self.sheet_mut(resource) = sheet;
    }

    /// Records that a resource's scores were printed.
    pub fn show(&mut self, step: AssignStep, resource: ResourceId, scores: Vec<(NodeId, Score)>) {
        let sheet = self.sheet(resource).clone();
        self.shown.push(ShownSheet { step, resource, scores, sheet });
    }
}
