//! The sums over all components that a decision needs, so that it doesn't have to go through them.

use super::super::fleet::{Amounts, Fleet};
use super::choices::Placed;
use super::hosts::Hosts;
use super::model::Model;

#[derive(Debug, Clone, Default)]
pub(super) struct Totals {
    nodes: Vec<OfNode>,
    /// How many components need each capacity.
    users: Vec<isize>,
    /// How many components have a managed resource, an unmanaged one, and a fence device.
    pub managed: isize,
    pub unmanaged: isize,
    pub fence_devices: isize,
}

#[derive(Debug, Clone, Default)]
struct OfNode {
    /// How many active primitives don't compete.
    other_load: isize,
    /// What the settled components need there, and their numbers of instances and primaries.
    used: Amounts,
    instances: isize,
    primaries: isize,
}

impl Totals {
    pub fn make_room(&mut self, hosts: &Hosts) {
        self.users.resize(hosts.capacities.len(), 0);
        self.nodes.resize(hosts.len(), OfNode { used: hosts.capacities.iter().map(|_| 0).collect(), ..OfNode::default() });
    }

    /// Counts a component, or with a factor of -1 no longer.
    pub fn count(&mut self, model: &Model, factor: isize) {
        for node in &model.loads {
            self.nodes[node.index()].other_load += factor;
        }
        for &capacity in &model.capacities {
            self.users[capacity] += factor;
        }
        self.managed += factor * isize::from(model.has_managed);
        self.unmanaged += factor * isize::from(model.has_unmanaged);
        self.fence_devices += factor * isize::from(model.has_fence_device);
    }

    /// The same for the room of one that is settled.
    pub fn count_settled(&mut self, model: &Model, placed: &Placed, factor: isize) {
        for (unit, choice) in model.units.iter().zip(&placed.choices) {
            let needs = unit.needs(&[]);
            for node in choice.nodes() {
                let totals = &mut self.nodes[node.index()];
                totals.instances += factor;
                for (used, need) in totals.used.iter_mut().zip(&needs) {
                    *used += factor as i64 * need;
                }
            }
        }
        for node in &placed.primaries {
            self.nodes[node.index()].primaries += factor;
        }
    }

    /// Tells a fleet what counts whichever units it has.
    pub fn describe(&self, fleet: &mut Fleet<'_>) {
        fleet.other_loads = self.nodes.iter().map(|node| node.other_load.unsigned_abs()).collect();
        // A capacity that nothing needs must have no share in any size.
        for (total, _) in fleet.totals.iter_mut().zip(&self.users).filter(|(_, users)| **users == 0) {
            *total = i64::MAX;
        }
    }

    /// Tells a fleet without the settled components what these take.
    pub fn leave_room_to_settled(&self, fleet: &mut Fleet<'_>) {
        for (at, node) in self.nodes.iter().enumerate() {
            for (room, used) in fleet.rooms[at].iter_mut().zip(&node.used) {
                *room -= used;
            }
            fleet.other_loads[at] += node.instances.unsigned_abs();
            fleet.other_primaries[at] = node.primaries.unsigned_abs();
        }
    }
}
