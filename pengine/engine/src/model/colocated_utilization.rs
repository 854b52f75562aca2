//! How much utilization the unassigned members of a set of colocated primitives need together. The sums are updated as members
//! get nodes: adding them up for each member would take quadratic time.

use rustc_hash::FxHashMap;
use smol_str::SmolStr;

use crate::cib::parse_integer;
use crate::model::{Cluster, ResourceId};

/// Returns the amount that a utilization value stands for. Text that is no number counts as the smallest amount (PLACE-87).
#[must_use]
pub fn amount(text: &str) -> i32 {
    parse_integer(text).map_or(i32::MIN, clip)
}

/// Clips a sum to the range of amounts.
#[must_use]
pub fn clip(value: i64) -> i32 {
    value.clamp(i64::from(i32::MIN), i64::from(i32::MAX)) as i32
}

/// How much of one utilization attribute is needed, and by how many members.
#[derive(Debug, Clone, Copy, Default)]
struct Need {
    sum: i64,
    count: usize,
}

/// The needs of a set's unassigned members, by attribute name.
type Needs = FxHashMap<SmolStr, Need>;

/// All sets whose needs are known.
#[derive(Debug, Clone, Default)]
pub struct ColocatedUtilization {
    sets: Vec<Needs>,
    set_of: FxHashMap<ResourceId, usize>,
}

impl ColocatedUtilization {
    /// Returns what the set of this primitive needs, if that is known.
    pub fn of_set_with(&self, resource: ResourceId) -> Option<impl Iterator<Item = (SmolStr, i32)> + '_> {
        let needs = &self.sets[*self.set_of.get(&resource)?];
        let needed = needs.iter().filter(|(_, need)| need.count > 0);
        Some(needed.map(|(name, need)| (name.clone(), i32::try_from(need.sum).unwrap_or(i32::MAX))))
    }

    /// Starts to track a set of primitives. A set whose sums could be clipped isn't tracked: there the order of adding matters.
    pub fn remember(&mut self, cluster: &Cluster, members: impl Iterator<Item = ResourceId> + Clone) {
        let used = members.clone().flat_map(|member| cluster[member].utilization.iter());
        let total: u64 = used.map(|(_, text)| u64::from(amount(text).unsigned_abs())).sum();
        if total > i32::MAX as u64 {
            return;
        }
        let set = self.sets.len();
        self.sets.push(Needs::default());
        for member in members {
            self.set_of.insert(member, set);
            if cluster[member].unassigned {
                self.note(cluster, member, true);
            }
        }
    }

    /// Updates the sums of a resource's set: it starts (`waits`) or stops being unassigned.
    pub fn note(&mut self, cluster: &Cluster, resource: ResourceId, waits: bool) {
        let Some(&set) = self.set_of.get(&resource) else { return };
        for (name, text) in &cluster[resource].utilization {
            let need = self.sets[set].entry(name.clone()).or_default();
            let amount = i64::from(amount(text));
            if waits {
                need.sum += amount;
                need.count += 1;
            } else {
                need.sum -= amount;
                need.count -= 1;
            }
        }
    }
}
