//! A finished run, with the lookups that explanations need.

use std::cell::OnceCell;

use rustc_hash::FxHashMap;

use super::ContributionNote;
use super::index::Index;
use crate::analysis::fencing::FenceSetup;
use crate::analysis::stuck::Stuck;
use crate::cib::{ElementRef, Score};
use crate::model::{
    ActionId, AssignStep, Cause, Contribution, FailedOperation, Hold, Kind, NodeId, ResourceId, SchedulerState, Settings,
    ShownSheet,
};
use crate::plan::selection::inputs::Selection;
use crate::schedule::Schedule;

/// Why nothing is known about the name that an explanation was asked for.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Unknown {
    /// There is no resource of this name.
    #[error("there is no resource '{0}'")]
    Resource(String),
    /// There is no node of this name.
    #[error("there is no node '{0}'")]
    Node(String),
    /// The document is past a limit, so nothing was planned for it.
    #[error(transparent)]
    PastLimit(#[from] crate::base::limits::Excess),
}

/// Whether a node can run resources, and if not, why. Scores don't matter here.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
#[allow(missing_docs)]
pub enum NodeCondition {
    Online,
    Standby,
    Maintenance,
    ShuttingDown,
    Pending,
    Unclean,
    Offline,
}

/// Returns the same settings, but the run records the causes of its decisions.
pub(super) fn with_causes(settings: &Settings) -> Settings {
    Settings { keep_causes: true, ..settings.clone() }
}

/// A finished run whose decisions are explained.
pub(in crate::analysis) struct ExplainContext<'s, 'c> {
    pub run: &'s SchedulerState<'c>,
    pub selection: &'s Selection,
    /// The primaries that the controller holds.
    pub holds: &'s [Hold],
    pub sheets: FxHashMap<ResourceId, &'s ShownSheet>,
    /// The actions of the transition that will never run.
    pub stuck: Stuck,
    pub schedule: &'s Schedule<'c>,
    pub(super) index: OnceCell<Index<'s>>,
    fence_setup: OnceCell<FenceSetup>,
}

impl<'s, 'c> ExplainContext<'s, 'c> {
    pub fn of(schedule: &'s Schedule<'c>) -> Self {
        let run = &schedule.run;
        let mut sheets = FxHashMap::default();
        for shown in run.score_trace.iter().flat_map(|trace| &trace.shown) {
            // A primitive's scores are those of its own assignment, not those before its collective's.
            if !run[shown.resource].is_primitive() || shown.step == AssignStep::Primitive {
                sheets.insert(shown.resource, shown);
            }
        }
        let stuck = schedule.actions_that_never_run();
        Self {
            run,
            schedule,
            selection: &schedule.selection,
            holds: &run.precautions.holds,
            sheets,
            stuck,
            index: OnceCell::new(),
            fence_setup: OnceCell::new(),
        }
    }

    fn index(&self) -> &Index<'s> {
        self.index.get_or_init(|| Index::of(self.run))
    }

    /// The means of fencing. They are read at most once, because that takes a pass over all histories.
    pub fn fence_setup(&self) -> &FenceSetup {
        self.fence_setup.get_or_init(|| FenceSetup::read(self.run.cib, self.run.settings))
    }

    /// The element of a resource or template.
    pub fn definition(&self, id: &str) -> Option<ElementRef<'s>> {
        self.index().resources.get(id).copied()
    }

    /// A constraint, by its id or that of its rule or set.
    pub fn constraint(&self, id: &str) -> Option<ElementRef<'s>> {
        self.index().constraints.get(id).copied()
    }

    /// The id that the author gave to a constraint. Those of its rules and sets are mostly generated.
    pub fn constraint_id(&self, id: &str) -> String {
        self.constraint(id).and_then(ElementRef::id).unwrap_or(id).to_owned()
    }

    /// The order constraints that name a resource.
    pub fn orders_of(&self, name: &str) -> &[ElementRef<'s>] {
        self.index().orders.get(name).map_or(&[], Vec::as_slice)
    }

    /// The failed operations of a primitive. Instances of an anonymous clone share theirs.
    pub fn failed_operations(&self, leaf: ResourceId) -> impl Iterator<Item = &'s FailedOperation> {
        let all = self.index().failures.get(self.run[leaf].xml_id.as_str()).into_iter().flatten().copied();
        all.filter(move |failed| failed.resource == leaf || !self.run[leaf].unique)
    }

    /// The action that fences a node, if there is one.
    pub fn fencing_of(&self, node: NodeId) -> Option<ActionId> {
        let action = if self.run.cluster.is_guest(node) { "off" } else { &self.run.cluster.options.fencing_action };
        self.run.plan.by_name.get(&format!("stonith-{}-{action}", self.run[node].name)).copied()
    }

    /// Finds a resource by its id. The configured id of a cloned resource finds the clone.
    pub fn resource(&self, name: &str) -> Result<ResourceId, Unknown> {
        self.check_planned()?;
        let cluster = &self.run.cluster;
        let exact = cluster.all_resources().into_iter().find(|&at| cluster[at].id == name);
        let found = exact.or_else(|| cluster.find_for_constraint(name)).or_else(|| {
            let same = cluster.all_resources().into_iter().find(|&at| cluster[at].xml_id == name);
            same.map(|at| cluster.top_of(at))
        });
        found.ok_or_else(|| Unknown::Resource(name.to_owned()))
    }

    fn check_planned(&self) -> Result<(), Unknown> {
        match self.run.diagnostics.first().map(|diagnostic| &diagnostic.what) {
            Some(crate::model::Problem::PastLimit(excess)) => Err(excess.clone().into()),
            _ => Ok(()),
        }
    }

    pub fn node(&self, name: &str) -> Result<NodeId, Unknown> {
        self.check_planned()?;
        self.run.cluster.node_named(name).ok_or_else(|| Unknown::Node(name.to_owned()))
    }

    /// The last scores of a resource that the run reported. The first member of a group decides for the whole group.
    pub fn scores(&self, resource: ResourceId) -> &'s [(NodeId, Score)] {
        self.sheet(resource).map_or(&[], |shown| &shown.scores)
    }

    fn sheet(&self, resource: ResourceId) -> Option<&'s ShownSheet> {
        self.sheets.get(&self.deciding_part(resource)).copied()
    }

    fn deciding_part(&self, resource: ResourceId) -> ResourceId {
        let first = self.run[resource].children.first().copied();
        first.filter(|_| self.run[resource].is_group()).unwrap_or(resource)
    }

    /// The score of a resource on a node.
    pub fn score(&self, resource: ResourceId, node: NodeId) -> Option<Score> {
        self.scores(resource).iter().find(|(at, _)| *at == node).map(|&(_, score)| score)
    }

    /// The parts of that score.
    pub fn contributions(&self, resource: ResourceId, node: NodeId) -> &'s [Contribution] {
        self.sheet(resource).map_or(&[], |shown| shown.sheet.on(node))
    }

    /// What bans a resource from a node, including bans that came after the run reported the scores.
    pub fn bans(&self, resource: ResourceId, node: NodeId) -> Vec<Contribution> {
        let shown = self.contributions(resource, node);
        let all = self.run.score_trace.as_ref().map_or(&[][..], |trace| trace.sheet(self.deciding_part(resource)).on(node));
        let later = all.strip_prefix(shown).unwrap_or_default();
        let mut bans: Vec<Contribution> = Vec::new();
        for &ban in shown.iter().chain(later).filter(|at| at.score.is_minus_infinite()) {
            if !bans.contains(&ban) {
                bans.push(ban);
            }
        }
        bans
    }

    /// Describes a contribution with names in place of internal ids.
    pub fn note(&self, contribution: Contribution) -> ContributionNote {
        let note = ContributionNote::of(&self.run.cluster, contribution);
        let is_of_set = matches!(contribution.cause, Cause::Colocation { .. });
        ContributionNote {
            id: note.id.as_deref().map(|id| if is_of_set { self.constraint_id(id) } else { id.to_owned() }),
            ..note
        }
    }

    /// The node that a resource is active on.
    pub fn current(&self, resource: ResourceId) -> Option<NodeId> {
        let active = &self.run[resource].active_on;
        self.run.cluster.current_node(resource).filter(|_| !active.is_empty())
    }

    /// The one node that a resource is assigned to.
    pub fn assigned(&self, resource: ResourceId) -> Option<NodeId> {
        self.run.cluster.single_assigned_node(resource)
    }

    /// Whether a resource may run on several nodes.
    pub fn is_collective(&self, resource: ResourceId) -> bool {
        matches!(self.run[resource].kind, Kind::Clone(_) | Kind::Bundle(_))
    }

    /// The nodes that a resource is assigned to and can be started on.
    pub fn placed(&self, resource: ResourceId) -> Vec<NodeId> {
        if !self.is_collective(resource) {
            return self.assigned(resource).filter(|_| self.can_run(resource)).into_iter().collect();
        }
        let leaves = self.run.cluster.leaves(resource).into_iter().filter(|&leaf| self.can_run(leaf));
        leaves.filter_map(|leaf| self.run[leaf].assigned).collect()
    }

    pub fn node_name(&self, node: NodeId) -> String {
        self.run[node].name.clone()
    }

    pub fn resource_name(&self, resource: ResourceId) -> String {
        self.run[resource].id.clone()
    }

    pub fn condition(&self, node: NodeId) -> NodeCondition {
        let node = &self.run[node];
        match () {
            () if node.unclean => NodeCondition::Unclean,
            () if !node.online => NodeCondition::Offline,
            () if node.pending => NodeCondition::Pending,
            () if node.shutting_down => NodeCondition::ShuttingDown,
            () if node.standby => NodeCondition::Standby,
            () if node.maintenance => NodeCondition::Maintenance,
            () => NodeCondition::Online,
        }
    }

    /// The nodes that a resource has scores for, best first: the assigned node, then usable nodes by score, then the others.
    pub fn ranked(&self, resource: ResourceId) -> Vec<NodeId> {
        let assigned = self.assigned(resource);
        let mut scores = self.scores(resource).to_vec();
        let is_usable = |node: NodeId, score: Score| self.run[node].is_available() && !score.is_negative();
        scores.sort_by_key(|&(node, score)| (assigned != Some(node), !is_usable(node, score), std::cmp::Reverse(score)));
        scores.into_iter().map(|(node, _)| node).collect()
    }
}
