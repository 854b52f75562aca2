//! Plans the scenarios of an audit by component, and forgets each one again at the cost of what it has changed.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::FleetPlanner;
use super::definitions::Key;
use super::nodes::Excerpt;
use crate::analysis::careful::{ClusterRound, Policy, Round};
use crate::cib::Cib;
use crate::model::{Cluster, Settings};

#[derive(Debug, Clone)]
pub(super) struct Simulation {
    policy: Policy,
    /// The components that were opened since the scenario began.
    pub opened: BTreeSet<Key>,
}

impl FleetPlanner {
    /// A planner for the scenarios that begin with a stable document. None if its resources can't be planned apart.
    pub fn for_simulations(cib: &mut Cib, settings: &Settings, policy: Policy) -> Option<Self> {
        cib.check_limits(settings).ok()?;
        let mut planner = Self::following(None, cib, settings)?;
        let cluster = &planner.index.hosts.cluster;
        let (has_capacities, is_leaving) =
            (cluster.counts_capacities(), cluster.nodes.iter().any(|(_, node)| node.shutting_down));
        // Pacemaker's own way to share capacities ties all resources together.
        if is_leaving || has_capacities && policy == Policy::Pacemaker {
            return None;
        }
        planner.simulation = Some(Simulation { policy, opened: BTreeSet::new() });
        planner.parts(cib, settings)?;
        planner.simulation = Some(Simulation { policy, opened: planner.open.clone() });
        (has_capacities || planner.entries.values().all(|entry| entry.model.units.is_empty())).then_some(planner)
    }

    pub(super) fn policy(&self) -> Policy {
        self.simulation.as_ref().map_or(Policy::Careful, |simulation| simulation.policy)
    }

    /// The options and the nodes, as of the last plan.
    pub fn hosts(&self) -> &Cluster {
        &self.index.hosts.cluster
    }

    /// Lets all online nodes have attributes about resources until the scenario ends. These resources must have changed, too.
    pub fn assume_everywhere(&mut self, attributes: Vec<(String, String)>) {
        self.index.everywhere = attributes;
    }

    /// The next transition as one round for each open component, and one for the lost nodes. None if it needs a plan for all resources.
    pub fn next_rounds(&mut self, cib: &mut Cib, settings: &Settings) -> Option<Vec<Arc<ClusterRound>>> {
        self.follow(cib, settings)?;
        let mut rounds = self.parts(cib, settings)?.0.into_iter().map(|(_, part)| part.round).collect::<Option<Vec<_>>>()?;
        if !self.index.hosts.unclean.is_empty() {
            let excerpt = Excerpt::of(&self.index, cib, settings, &[], &[]);
            let schedule = excerpt.prepare(self.policy());
            let round = Round::of(&schedule, self.policy() == Policy::Careful);
            rounds.push(Arc::new((schedule.run.cluster, round)));
        }
        Some(rounds)
    }

    /// Makes a copy of a planner and of its document equal to the originals again.
    pub fn roll_back_to(&mut self, cib: &mut Cib, original: &Self, original_cib: &Cib) {
        let touched = cib.tree_mut().roll_back_to(original_cib.root().tree());
        self.index.roll_back_to(&original.index, cib, &touched);
        for key in
            std::mem::replace(&mut self.simulation, original.simulation.clone()).into_iter().flat_map(|undone| undone.opened)
        {
            let Some(entry) = original.entries.get(&key) else {
                self.entries.remove(&key);
                continue;
            };
            self.checks.retain(|(_, other)| *other != key);
            self.checks.extend(entry.settled.as_ref().and_then(|settled| settled.next_check).map(|at| (at, key.clone())));
            self.entries.insert(key, entry.clone());
        }
        self.open.clone_from(&original.open);
        self.unchanged.clone_from(&original.unchanged);
        self.totals.clone_from(&original.totals);
        self.attributes.clone_from(&original.attributes);
        self.domains.clone_from(&original.domains);
    }
}
