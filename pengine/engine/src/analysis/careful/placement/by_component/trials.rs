//! Tries changes of some resources in a cluster, each on an excerpt beside the room that the others take.

use std::collections::BTreeSet;

use super::super::fleet::Fleet;
use super::super::followed_primaries::unforeseen;
use super::super::units::needs_of;
use super::super::{placer, primaries};
use super::choices::has_room_for_all;
use super::hosts::has_same_state;
use super::index::Index;
use super::nodes::{Cast, Excerpt};
use super::part::depends_on_others;
use super::treats_components_apart;
use crate::analysis::careful::Policy;
use crate::cib::Cib;
use crate::model::{Resource, Settings};
use crate::schedule::{Schedule, is_divisible};

/// Where the components of a cluster are, and a decision for all of them.
pub(crate) struct FleetTrials<'s> {
    whole: &'s Schedule<'s>,
    policy: Policy,
    index: Index,
}

impl<'s> FleetTrials<'s> {
    /// None if the cluster can't be divided.
    pub fn of(whole: &'s Schedule<'s>, policy: Policy) -> Option<Self> {
        // Pacemaker's own way to share capacities ties all resources together.
        (policy == Policy::Careful || !whole.run.cluster.counts_capacities()).then_some(())?;
        let (index, _) = Index::unwatched(whole.run.cib, whole.run.settings)?;
        treats_components_apart(&index.hosts.cluster).then_some(Self { whole, policy, index })
    }

    /// Plans with an edit that concerns only these resources, and connects none. None if others may have to make way, or decide a tie.
    pub fn plan<T>(
        &self,
        settings: &Settings,
        resources: &[&str],
        edit: impl FnOnce(&mut Cib),
        read: impl FnOnce(&Schedule<'_>) -> T,
    ) -> Option<T> {
        let (all, definitions) = (&self.whole.run.cluster, &self.index.definitions);
        let keys = BTreeSet::from_iter(resources.iter().map(|name| definitions.key_of(name)));
        let everywhere = Cast::default();
        let components = Vec::from_iter(keys.iter().map(|key| (key, &everywhere)));
        let excerpt = Excerpt::of(&self.index, self.whole.run.cib, settings, &components, &[]).edited(edit);
        let schedule = excerpt.prepare(self.policy);
        let (cluster, mut fleet) = (&schedule.run.cluster, Fleet::of(&schedule.run));
        if !all.counts_capacities() {
            let has_same_nodes =
                cluster.nodes.iter().zip(all.nodes.iter()).all(|((_, own), (_, other))| has_same_state(own, other));
            let is_alone = has_same_nodes
                && is_divisible(cluster, &schedule.run.diagnostics)
                && !depends_on_others(&fleet, &excerpt, &schedule.run);
            let is_final = fleet.units.is_empty() && (self.policy == Policy::Pacemaker || !schedule.may_need_precautions());
            return (is_alone && is_final).then(|| read(&schedule));
        }
        let is_placed = cluster.resources.iter().all(|(id, at)| !at.is_primitive() || cluster.gets_assignment(id) || !at.managed);
        let is_in_unit = |id| fleet.units.iter().flat_map(|unit| unit.parts.iter()).any(|part| part.leaf == id);
        // Anything else is placed by the loads of the nodes, unless it is sticky.
        let stays = |(id, at): (_, &Resource)| !at.is_primitive() || is_in_unit(id) || at.active_on == at.assigned.as_slice();
        (is_divisible(cluster, &schedule.run.diagnostics) && (is_placed || cluster.resources.iter().all(stays))).then_some(())?;

        // The edit may change where other resources go that are still moving, and so which nodes have room.
        let is_other = |resource: &Resource| resource.is_primitive() && !keys.contains(&definitions.key_of(&resource.xml_id));
        let arrives = |resource: &Resource| resource.assigned.is_some_and(|node| !resource.active_on.contains(&node));
        if all.resources.iter().any(|(_, resource)| arrives(resource) && is_other(resource)) {
            return None;
        }

        (fleet.preempts, fleet.makes_room) = (false, false);
        for (leaf, resource) in all.resources.iter().filter(|(_, resource)| is_other(resource)) {
            let Some(node) = resource.assigned else { continue };
            let node = cluster.node_named(&all[node].name)?;
            fleet.other_loads[node.index()] += 1;
            for (room, need) in fleet.rooms[node.index()].iter_mut().zip(needs_of(all, leaf, &fleet.capacities)) {
                *room -= need;
            }
        }
        let mut ledger = placer::place(&fleet, false);
        has_room_for_all(&ledger).then_some(())?;
        primaries::choose(&mut ledger);
        let placed = schedule.carry_out(&ledger);
        placed.as_ref().is_none_or(|placed| unforeseen(&fleet, &schedule.run, &placed.run).is_empty()).then_some(())?;
        Some(read(placed.as_ref().unwrap_or(&schedule)))
    }
}
