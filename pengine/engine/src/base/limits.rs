//! Limits that keep a small document from using up the memory.

/// Limits on what a document may request. Without them, a few words of configuration can need more memory than any machine has.
/// Pacemaker has no such limits.
///
/// If a document requests more instances or replicas, it gets the allowed number. A rule with more conditions doesn't pass, and a name
/// that stands for more resources stands for none. `Cib::parse` limits the number of XML nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default))]
pub struct Limits {
    /// The maximum number of instances of one clone. Each instance needs memory for every node. 1000 by default.
    pub instances: u32,
    /// The maximum number of instances of all clones together. 100,000 by default.
    pub all_instances: u32,
    /// The maximum number of replicas of one bundle. Each replica is a node itself, and has an ordering with every other replica on
    /// every node. 100 by default.
    pub replicas: u32,
    /// The maximum number of replicas of all bundles together. 500 by default.
    pub all_replicas: u32,
    /// The maximum number of resources in one resource set of a constraint, or behind one name in it: tags can refer to each other.
    /// 100,000 by default.
    pub set_members: usize,
    /// The maximum number of conditions to evaluate for one rule: rules can refer to each other. 100,000 by default.
    pub rule_conditions: u32,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            instances: 1000,
            all_instances: 100_000,
            replicas: 100,
            all_replicas: 500,
            set_members: 100_000,
            rule_conditions: 100_000,
        }
    }
}

/// The number of instances and replicas that a document has so far.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct UsedLimits {
    instances: u32,
    replicas: u32,
}

impl UsedLimits {
    /// Grants the instances that a clone requests, or fewer if a limit is reached.
    pub fn instances(&mut self, limits: Limits, requested: u32) -> u32 {
        grant(&mut self.instances, requested.min(limits.instances), limits.all_instances)
    }

    /// Grants the replicas that a bundle requests, or fewer if a limit is reached.
    pub fn replicas(&mut self, limits: Limits, requested: u32) -> u32 {
        grant(&mut self.replicas, requested.min(limits.replicas), limits.all_replicas)
    }
}

fn grant(total: &mut u32, requested: u32, limit: u32) -> u32 {
    let granted = requested.min(limit.saturating_sub(*total));
    *total += granted;
    granted
}
