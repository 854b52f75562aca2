//! Finds the smallest single change that moves a resource to another node. Each candidate is tried by scheduling again.

use std::cell::{OnceCell, RefCell};

use rustc_hash::FxHashSet;

use super::context::ExplainContext;
use super::{Change, ChangeNote, NodeCondition};
use crate::analysis::careful::{Policy, decide};
use crate::cib::{Cib, Score, parse_integer};
use crate::model::{BanReason, Cause, Contribution, FailedOperation, NodeId, Resource, ResourceId, Settings};
use crate::schedule::{Planner, Schedule};

/// How many nodes are tried with a preference.
const MAX_NODES: usize = 8;
/// How many other changes are tried.
const MAX_CHANGES: usize = 64;

/// Finds the smallest change that moves a resource to another node, or to the wanted one.
pub(super) fn smallest_change(
    cib: &Cib,
    settings: &Settings,
    context: &ExplainContext<'_, '_>,
    resource: ResourceId,
    wanted: Option<NodeId>,
) -> Option<ChangeNote> {
    // A resource that is assigned to a node but can't start there counts as not placed.
    let assigned = context.placed(resource);
    let is_target = |node: &NodeId| !assigned.contains(node) && wanted.is_none_or(|wanted| wanted == *node);
    // In an opt-in cluster, a preference also allows a node that has no score.
    let scored = context.ranked(resource);
    let others = context.run.cluster.node_order.iter().copied().filter(|node| context.score(resource, *node).is_none());
    let nodes: Vec<NodeId> = scored.into_iter().chain(others).filter(is_target).collect();
    let settings = Settings { keep_causes: false, ..settings.clone() };
    let search = ChangeSearch { cib, settings: &settings, context, resource, nodes: &nodes, trials: OnceCell::new() };
    search.least_preference().or_else(|| search.first_helpful_change())
}

struct ChangeSearch<'t, 's, 'c> {
    cib: &'t Cib,
    settings: &'t Settings,
    context: &'t ExplainContext<'s, 'c>,
    resource: ResourceId,
    /// The nodes that the resource may move to.
    nodes: &'t [NodeId],
    /// The copy on which preferences are tried, and its planner. After the first one, each costs only a plan for what it concerns.
    trials: OnceCell<RefCell<(Cib, Planner)>>,
}

impl ChangeSearch<'_, '_, '_> {
    /// Tries a change; `None` if it doesn't help.
    fn outcome(&self, change: Change) -> Option<ChangeNote> {
        let mut cib = self.cib.clone();
        change.apply(&mut cib, &self.context.run.cluster);
        self.note(change, &decide(&cib, self.settings, Policy::of(&cib)))
    }

    /// The same for a preference.
    fn outcome_of_preference(&self, change: Change) -> Option<ChangeNote> {
        let (cib, planner) = &mut *self.trials.get_or_init(|| RefCell::new((self.cib.clone(), Planner::default()))).borrow_mut();
        cib.take_configuration_of(self.cib);
        change.apply(cib, &self.context.run.cluster);
        let policy = Policy::of(cib);
        planner.decide_under(policy, cib, self.settings, |changed| self.note(change, changed))
    }

    /// None if the resource is on none of the wanted nodes in the plan for a change.
    fn note(&self, change: Change, changed: &Schedule<'_>) -> Option<ChangeNote> {
        let after = ExplainContext::of(changed);
        let resource = after.resource(&self.context.run[self.resource].id).ok()?;
        let mut places = after.placed(resource).into_iter().map(|node| after.node_name(node));
        let assigned_to = places.find(|name| self.nodes.iter().any(|&at| self.context.run[at].name == *name))?;
        Some(ChangeNote { change, assigned_to })
    }

    /// The preference with the lowest score that helps, for the resource or for one that its placement depends on.
    fn least_preference(&self) -> Option<ChangeNote> {
        let preferable = self.relevant_resources().into_iter().filter(|&at| self.may_be_preferred(at));
        let candidates = preferable.flat_map(|resource| {
            // A preference can put any resource into the container of a bundle, but that is no advice.
            let is_usable =
                |node: NodeId| self.context.run[node].is_available() && !self.context.run.cluster.is_bundle_node(node);
            let may_help = move |&node: &NodeId| is_usable(node) && self.context.bans(resource, node).is_empty();
            self.nodes.iter().copied().filter(may_help).take(MAX_NODES).map(move |node| (resource, node))
        });
        let mut least: Option<(i32, ChangeNote)> = None;
        for (resource, node) in candidates {
            let most = least.as_ref().map_or(Score::INFINITY.value(), |(known, _)| known - 1);
            let Some((score, note)) = self.least_score(resource, node, most) else { continue };
            least = Some((score, note));
            // No preference is lower, and each further one would cost several plans.
            if score <= 1 {
                break;
            }
        }
        least.map(|(_, note)| note)
    }

    fn may_be_preferred(&self, resource: ResourceId) -> bool {
        let cluster = &self.context.run.cluster;
        cluster[resource].managed && cluster[resource].instance.is_none() && cluster.bundle_of(resource).is_none()
    }

    /// The lowest score with which a preference for a node helps, up to a limit.
    fn least_score(&self, preferring: ResourceId, node: NodeId, most: i32) -> Option<(i32, ChangeNote)> {
        let context = self.context;
        let score = |node: NodeId| context.score(preferring, node).map_or(0, Score::value);
        let gap = context.assigned(preferring).map_or(0, score) - score(node);
        let prefer = |score: i32| {
            let (resource, node) = (context.resource_name(preferring), context.node_name(node));
            let note = self.outcome_of_preference(Change::Prefer { resource, node, score: Score::new(score.into()) })?;
            Some((score, note))
        };
        let guess = gap.saturating_add(1).clamp(1, most);
        // `low` doesn't help, `best` does.
        let (mut low, mut best) = match prefer(guess) {
            Some(found) if guess == 1 => return Some(found),
            Some(found) => match prefer(guess - 1) {
                Some(lower) => (0, lower),
                None => return Some(found),
            },
            None if guess == most => return None,
            None => (guess, prefer(most)?),
        };
        while best.0 - low > 1 {
            let middle = low + (best.0 - low) / 2;
            match prefer(middle) {
                Some(found) => best = found,
                None => low = middle,
            }
        }
        Some(best)
    }

    /// The first other change that helps; the easiest ones are tried first.
    fn first_helpful_change(&self) -> Option<ChangeNote> {
        let mut changes: Vec<Change> = Vec::new();
        for resource in self.relevant_resources() {
            for change in self.changes_for(resource) {
                if !changes.contains(&change) {
                    changes.push(change);
                }
            }
        }
        changes.sort_by_key(effort);
        changes.into_iter().take(MAX_CHANGES).find_map(|change| self.outcome(change))
    }

    /// The resource, and those that its placement or its start depends on.
    fn relevant_resources(&self) -> Vec<ResourceId> {
        let mut blocking = self.context.blocking(self.resource);
        if self.context.is_collective(self.resource) {
            let leaves = self.context.run.cluster.leaves(self.resource).into_iter();
            blocking.extend(leaves.filter(|&leaf| self.context.run[leaf].assigned.is_none()).take(1));
        }
        let placing = blocking.iter().flat_map(|&at| self.context.placement_chain(at));
        let placing: Vec<ResourceId> = placing.filter_map(|link| self.context.resource(&link.resource).ok()).collect();
        let mut seen = FxHashSet::default();
        blocking.into_iter().chain(placing).filter(|&at| seen.insert(at)).collect()
    }

    fn changes_for(&self, resource: ResourceId) -> Vec<Change> {
        let context = self.context;
        let name = context.run[resource].xml_id.clone();
        let mut changes = Vec::new();
        if !context.run.cluster.has_quorum {
            changes.push(Change::Quorum);
        }
        let Resource { managed, blocked, active_on, .. } = &context.run[resource];
        if *blocked {
            let clean_up = |&node: &NodeId| Change::Cleanup { resource: name.clone(), node: context.node_name(node) };
            changes.extend(active_on.iter().map(clean_up));
        } else if !managed {
            changes.push(Change::Manage { resource: name.clone() });
        }
        for &node in self.nodes {
            changes.extend(remedy(context.condition(node), context.node_name(node)));
            let bans = context.bans(resource, node).into_iter();
            changes.extend(bans.flat_map(|ban| self.undo(ban, resource, node)));
        }
        if let Some(node) = context.assigned(resource) {
            let infinite = context.contributions(resource, node).iter().filter(|at| at.score.is_infinite());
            changes.extend(infinite.flat_map(|&contribution| self.undo(contribution, resource, node)));
        }
        changes
    }

    /// The changes that would undo a contribution.
    fn undo(&self, contribution: Contribution, banned: ResourceId, node: NodeId) -> Vec<Change> {
        let cluster = &self.context.run.cluster;
        let resource = cluster[banned].xml_id.clone();
        match contribution.cause {
            Cause::Failure => {
                // The failure may have been on another node.
                let failed = self.context.run.history.failed.iter().filter(|failed| cluster[failed.resource].xml_id == resource);
                let clean_up = |failed: &FailedOperation| Change::Cleanup {
                    resource: resource.clone(),
                    node: self.context.node_name(failed.node),
                };
                failed.map(clean_up).collect()
            }
            Cause::MigrationThreshold | Cause::FailedStop | Cause::HardError | Cause::FatalError | Cause::MaskedProbe => {
                vec![Change::Cleanup { resource, node: self.context.node_name(node) }]
            }
            Cause::Location(id) if cluster[id].is_health => vec![Change::Recover { node: self.context.node_name(node) }],
            Cause::Location(id) if cluster[id].precaution == Some(BanReason::AbsentRemote) => Vec::new(),
            Cause::Location(id) if cluster[id].precaution.is_some() => {
                vec![Change::Cleanup { resource, node: self.context.node_name(node) }]
            }
            Cause::Location(id) => vec![Change::Remove { constraint: cluster[id].id.clone() }],
            Cause::Ticket(id) => {
                let ticket = cluster.tickets.get(cluster[id].ticket);
                ticket.map(|ticket| Change::Grant { ticket: ticket.id.clone() }).into_iter().collect()
            }
            Cause::TargetRole => vec![Change::Start { resource }],
            Cause::Utilization => self.enlarge(banned, node).into_iter().collect(),
            _ => Vec::new(),
        }
    }

    /// More capacity for a node that lacks exactly one kind of it.
    fn enlarge(&self, resource: ResourceId, node: NodeId) -> Option<Change> {
        let free = &self.context.run[node].utilization;
        let number = |text: Option<&str>| text.and_then(parse_integer).unwrap_or(0);
        let needed = self.context.run[resource].utilization.iter();
        let mut lacking = needed.filter_map(|(name, needed)| {
            let by = number(Some(needed)) - number(free.get(name));
            (by > 0).then(|| Change::Enlarge { node: self.context.node_name(node), attribute: name.to_string(), by })
        });
        lacking.next().filter(|_| lacking.next().is_none())
    }
}

/// The change that lets a node run resources again.
pub(super) fn remedy(condition: NodeCondition, node: String) -> Option<Change> {
    match condition {
        NodeCondition::Online | NodeCondition::ShuttingDown => None,
        NodeCondition::Standby => Some(Change::LeaveStandby { node }),
        NodeCondition::Maintenance => Some(Change::LeaveMaintenance { node }),
        NodeCondition::Pending | NodeCondition::Unclean | NodeCondition::Offline => Some(Change::Online { node }),
    }
}

/// The effort of a change. Changes that leave the configuration as it is, or undo a manual step, come first.
fn effort(change: &Change) -> u8 {
    match change {
        Change::Prefer { .. } => 0,
        Change::Start { .. } | Change::Manage { .. } => 1,
        Change::Cleanup { .. } => 2,
        Change::LeaveStandby { .. } | Change::LeaveMaintenance { .. } | Change::Recover { .. } => 3,
        Change::Grant { .. } => 4,
        Change::Remove { .. } => 5,
        Change::Online { .. } | Change::Quorum => 6,
        Change::Enlarge { .. } => 7,
    }
}
