//! Lets a healthy replica be promoted before others start or restart (NODE-96).
//!
//! The scheduler promotes only after all starts of a clone, so the service would have no primary for as long as a start takes.

use std::collections::BTreeSet;

use super::fleet::UnitKind;
use super::ledger::Ledger;
use crate::model::{ActionKey, NodeId, ResourceId, Role, Task};
use crate::schedule::Schedule;

impl Schedule<'_> {
    /// A decision in which the starts of some clones wait for the next one. `placed` was planned with this ledger.
    pub(super) fn with_promotions_first(&self, placed: &Self, mut ledger: Ledger<'_>) -> Option<Self> {
        let restarting = |at: usize| restarting_nodes(placed, &ledger, at);
        let has_starts =
            |at: usize| !restarting(at).is_empty() || ledger.nodes_of(at).any(|node| !ledger.fleet.units[at].is_active_on(node));
        let units = (0..ledger.fleet.units.len()).filter(|&at| placed.promotions(&ledger, at).next().is_some() && has_starts(at));
        ledger.promoting = units.map(|at| (at, restarting(at))).collect();
        // Each round gives up at least one clone.
        while !ledger.promoting.is_empty() {
            let (trial, mut promoting) = (self.carry_out(&ledger)?, ledger.promoting.clone());
            // One that is about to restart would give the role away again, and the two could take turns for ever.
            promoting.retain(|&at, restarting| {
                trial
                    .promotions(&ledger, at)
                    .any(|leaf| trial.run.cluster.healthy_node(leaf).is_some_and(|node| !restarting.contains(&node)))
            });
            if promoting.len() == ledger.promoting.len() {
                return Some(trial);
            }
            ledger.promoting = promoting;
        }
        None
    }

    /// The primitives that the transition promotes in a clone that is spread or has a minimum.
    fn promotions(&self, ledger: &Ledger<'_>, unit: usize) -> impl Iterator<Item = ResourceId> {
        let cluster = &self.run.cluster;
        // This run may have further instances, so the clone is found by its name.
        let clone = match ledger.fleet.units[unit].kind {
            UnitKind::Clone(clone) => cluster.find(&ledger.fleet.cluster[clone].id),
            UnitKind::Single | UnitKind::Reserved => None,
        };
        let clone = clone.filter(|&clone| cluster[clone].promotable && cluster.replica_rules(clone).has_any());
        clone.into_iter().flat_map(|clone| cluster.leaves(clone)).filter(move |&leaf| {
            let Some(node) = cluster[leaf].assigned.filter(|_| cluster[leaf].next_role == Role::Promoted) else { return false };
            self.run.plan.on_node(leaf, ActionKey::once(Task::Promote), node).any(|promotion| self.is_in_transition(promotion))
        })
    }
}

/// The nodes of the replicas whose turn it is to get new parameters.
fn restarting_nodes(placed: &Schedule<'_>, ledger: &Ledger<'_>, at: usize) -> BTreeSet<NodeId> {
    let (cluster, unit) = (ledger.fleet.cluster, &ledger.fleet.units[at]);
    let is_held = |node: NodeId| placed.run.precautions.holds_replica(&cluster[unit.parts[0].leaf].xml_id, &cluster[node].name);
    let homes = ledger.of_unit(at).filter_map(|instance| ledger.home(instance));
    homes.filter(|home| home.is_healthy && home.is_outdated && !is_held(home.node)).map(|home| home.node).collect()
}
