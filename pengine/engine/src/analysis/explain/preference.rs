//! Finds the lowest preference that moves a resource to another node, by scheduling again.

use std::cell::OnceCell;

use rustc_hash::FxHashSet;

use super::context::ExplainContext;
use super::{Change, ChangeNote, Remedy, Unknown};
use crate::analysis::careful::{FleetTrials, Policy, decide};
use crate::base::passes::uncounted;
use crate::cib::{Cib, Score};
use crate::model::{NodeId, ResourceId, Settings};
use crate::schedule::{Planner, Schedule, Trials};

/// How many nodes are tried with a preference.
const MAX_NODES: usize = 8;

impl ExplainContext<'_, '_> {
    /// The smallest change that moves a resource to another node, or to the wanted one: a preference, or else a remedy.
    pub(super) fn smallest_change(
        &self,
        resource: ResourceId,
        wanted: Option<&str>,
        remedies: &[Remedy],
        planner: &Planner,
    ) -> Result<Option<ChangeNote>, Unknown> {
        let wanted = wanted.map(|node| self.node(node)).transpose()?;
        // A resource that is assigned to a node but can't start there counts as not placed.
        let assigned = self.placed(resource);
        let is_target = |node: &NodeId| !assigned.contains(node) && wanted.is_none_or(|wanted| wanted == *node);
        // In an opt-in cluster, a preference also allows a node that has no score.
        let others = self.run.cluster.node_order.iter().copied().filter(|node| self.score(resource, *node).is_none());
        let nodes: Vec<NodeId> = self.ranked(resource).into_iter().chain(others).filter(is_target).collect();
        let settings = &Settings { keep_causes: false, ..self.run.settings.clone() };
        let search = Preferences {
            cib: self.run.cib,
            settings,
            context: self,
            resource,
            nodes: &nodes,
            planner,
            trials: OnceCell::new(),
            fleet: OnceCell::new(),
        };
        Ok(search.least_preference().or_else(|| self.change_towards(resource, &nodes, remedies)))
    }
}

struct Preferences<'t, 's, 'c> {
    cib: &'t Cib,
    settings: &'t Settings,
    context: &'t ExplainContext<'s, 'c>,
    resource: ResourceId,
    /// The nodes that the resource may move to.
    nodes: &'t [NodeId],
    planner: &'t Planner,
    trials: OnceCell<Option<Trials<'t>>>,
    /// These come first, because they need no further plan for all resources. They know no ties, though.
    fleet: OnceCell<Option<FleetTrials<'t>>>,
}

impl Preferences<'_, '_, '_> {
    /// Tries a preference. `None` if it doesn't help.
    fn outcome_of_preference(&self, preferring: ResourceId, change: &Change) -> Option<ChangeNote> {
        let (cluster, policy) = (&self.context.run.cluster, Policy::of(self.cib));
        let names = [preferring, self.resource].map(|resource| cluster[cluster.outermost_of(resource)].xml_id.as_str());
        let note_for_part = |part: &Schedule<'_>| {
            (policy == Policy::Pacemaker || !part.may_need_precautions()).then(|| self.note(change.clone(), part))
        };
        let edit = |cib: &mut Cib| change.apply(cib, cluster);
        let whole = || {
            let mut cib = self.cib.clone();
            edit(&mut cib);
            self.note(change.clone(), &decide(&cib, self.settings, policy))
        };
        let fleet = self.fleet.get_or_init(|| FleetTrials::of(self.context.schedule, policy));
        if let Some(fleet) = fleet {
            let note = fleet.plan(self.settings, &names, edit, |part| self.note(change.clone(), part));
            debug_assert!(note.as_ref().is_none_or(|note| *note == uncounted(whole)), "a whole plan says otherwise");
            if note.is_some() || cluster.counts_capacities() {
                return note.unwrap_or_else(whole);
            }
        }
        let trials = self.trials.get_or_init(|| Trials::of(self.cib, self.settings, self.planner));
        trials.as_ref().and_then(|trials| trials.plan(&names, edit, note_for_part)).unwrap_or_else(whole)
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
            let note =
                self.outcome_of_preference(preferring, &Change::Prefer { resource, node, score: Score::new(score.into()) })?;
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
}
