//! Limits that keep a small document from using up the memory.

/// Limits on what a document may request. Without them, a few words of configuration can need more memory than any machine has.
/// Pacemaker has no such limits.
///
/// A document that requests more can be parsed, so that it can be repaired, but it is refused wherever it would be planned, simulated,
/// audited or made the configuration of a cluster. `Cib::check_limits` says why. `Cib::parse` limits the number of XML nodes.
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
    /// The maximum number of members of one resource set of a constraint, with those of its tags and templates: tags can refer to each
    /// other. 100,000 by default.
    pub set_members: usize,
    /// The maximum number of conditions of one rule, with those of the rules in it: rules can refer to each other. 100,000 by default.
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

/// How deeply rules may be nested. Their evaluation is recursive.
pub(crate) const MAX_RULE_DEPTH: u32 = 200;

/// One of the [`Limits`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
#[allow(missing_docs)] // The fields of `Limits` say it.
pub enum Limit {
    Instances,
    AllInstances,
    Replicas,
    AllReplicas,
    SetMembers,
    RuleConditions,
    /// How deeply rules are nested. This one can't be changed.
    RuleDepth,
}

impl Limit {
    /// Its name in the manual and in messages.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Instances => "instances",
            Self::AllInstances => "all_instances",
            Self::Replicas => "replicas",
            Self::AllReplicas => "all_replicas",
            Self::SetMembers => "set_members",
            Self::RuleConditions => "rule_conditions",
            Self::RuleDepth => "rule_depth",
        }
    }
}

impl Limits {
    /// The excess, if this amount is past a limit.
    pub(crate) fn excess(&self, limit: Limit, element: Option<&str>, amount: u64) -> Option<Excess> {
        let most = match limit {
            Limit::Instances => self.instances.into(),
            Limit::AllInstances => self.all_instances.into(),
            Limit::Replicas => self.replicas.into(),
            Limit::AllReplicas => self.all_replicas.into(),
            Limit::SetMembers => u64::try_from(self.set_members).unwrap_or(u64::MAX),
            Limit::RuleConditions => self.rule_conditions.into(),
            Limit::RuleDepth => MAX_RULE_DEPTH.into(),
        };
        (amount > most).then(|| Excess { limit, most, element: element.map(str::to_owned), amount })
    }
}

/// A part of a configuration that is past a limit.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{}; {}", self.text(), self.remedy())]
#[non_exhaustive]
pub struct Excess {
    /// The limit.
    pub limit: Limit,
    /// What the limit allows.
    pub most: u64,
    /// The id of the clone, bundle, set or rule. A limit on a total has none.
    pub element: Option<String>,
    /// What the configuration asks for. It is `u64::MAX` if that can't be counted.
    pub amount: u64,
}

impl Excess {
    /// What is wrong.
    #[must_use]
    pub fn text(&self) -> String {
        let (id, amount) = (self.element.as_deref().unwrap_or_default(), self.amount);
        let count = if amount == u64::MAX { "countless".to_owned() } else { amount.to_string() };
        let request = match self.limit {
            Limit::Instances => format!("the clone '{id}' has {count} instances"),
            Limit::AllInstances => format!("the clones have {count} instances in total"),
            Limit::Replicas => format!("the bundle '{id}' has {count} replicas"),
            Limit::AllReplicas => format!("the bundles have {count} replicas in total"),
            Limit::SetMembers => format!("the resource set '{id}' has {count} members, counting those of its tags"),
            Limit::RuleConditions => format!("the rule '{id}' has {count} conditions"),
            Limit::RuleDepth if amount == u64::MAX => format!("the rules in '{id}' refer to each other in a circle"),
            Limit::RuleDepth => format!("the rules in '{id}' are nested {count} levels deep"),
        };
        format!("{request}, but the limit '{}' is {}", self.limit.name(), self.most)
    }

    /// What to do about it.
    #[must_use]
    pub fn remedy(&self) -> &'static str {
        match self.limit {
            Limit::Instances => "set a lower clone-max",
            Limit::AllInstances => "set a lower clone-max, or use fewer clones",
            Limit::Replicas => "use fewer replicas",
            Limit::AllReplicas => "use fewer replicas or bundles",
            Limit::SetMembers => "use smaller sets or tags",
            Limit::RuleConditions | Limit::RuleDepth => "simplify the rule",
        }
    }

    /// Whether it is an earlier excess that has not grown.
    pub(crate) fn is_within(&self, earlier: &Self) -> bool {
        (self.limit, &self.element) == (earlier.limit, &earlier.element) && self.amount <= earlier.amount
    }
}

/// The number of instances and replicas that a document has so far. A cluster whose stored configuration is past a limit goes on with
/// as many as the limits allow.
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
