//! Refuses a change unless everything fits, or unless the cluster still survives the loss of a host or a domain (NODE-95).

use std::collections::BTreeMap;

use super::services::service_of;
use super::{Audit, Scenario, scenario};
use crate::analysis::careful::{Policy, REBALANCE, Rebalance, decide};
use crate::analysis::record::StatusSection;
use crate::analysis::wanted::wanted_replicas;
use crate::cib::Cib;
use crate::model::{ResourceId, SchedulerState, Settings};

/// The cluster option that makes a cluster judge each change of its resources and constraints.
pub const ADMISSION: &str = "admission";

/// What a change must not make worse. Each level includes the first.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "snake_case"))]
#[non_exhaustive]
pub enum Admission {
    /// All resources and replicas have room.
    Fits,
    /// They also have room after the loss of any host.
    Host,
    /// The same for all nodes with one value of this attribute.
    Domain(String),
}

/// Why a change is not admitted. It prints as a sentence.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Shortage {
    /// The failure that the cluster would not survive. None if the change doesn't fit even without one.
    pub scenario: Option<Scenario>,
    /// How many instances would be missing, by service.
    pub missing: BTreeMap<String, usize>,
}

type Missing = BTreeMap<String, usize>;

impl Admission {
    /// Reads a value of the option: `fits`, `host` or `domain:ATTRIBUTE`. Any other value admits everything.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        match text.split_once(':') {
            None if text == "fits" => Some(Self::Fits),
            None if text == "host" => Some(Self::Host),
            Some(("domain", attribute)) if !attribute.is_empty() => Some(Self::Domain(attribute.to_owned())),
            _ => None,
        }
    }

    /// Compares a cluster before and after a change, both with their state. What was short before blocks nothing.
    ///
    /// # Errors
    ///
    /// The change makes a shortage worse.
    pub fn check(&self, before: &Cib, after: &Cib, settings: &Settings) -> Result<(), Shortage> {
        let (new, old) = (Audit::begin(after, settings), std::cell::LazyCell::new(|| Audit::begin(before, settings)));
        let mut missing = new.missing_in(&new.cib, true);
        let is_complete = *self != Self::Fits && new.is_complete();
        if !missing.is_empty() {
            let known = old.missing_in(&old.cib, true);
            missing.retain(|service, count| known.get(service) < Some(count));
        }
        if !missing.is_empty() {
            return Err(Shortage { scenario: None, missing });
        }
        for scenario in self.losses(&new) {
            // Among equal priorities, a harmless change may shift the loss to another service. So only the sum counts.
            let missing = new.missing_after(&scenario, is_complete);
            if !missing.is_empty() && missing.values().sum::<usize>() > old.missing_after(&scenario, false).values().sum() {
                return Err(Shortage { scenario: Some(scenario), missing });
            }
        }
        Ok(())
    }

    /// The losses that a cluster, with its state, would not survive as it is.
    #[must_use]
    pub fn shortages(&self, cib: &Cib, settings: &Settings) -> Vec<Shortage> {
        let audit = Audit::begin(cib, settings);
        let is_complete = audit.is_complete();
        let all = self
            .losses(&audit)
            .into_iter()
            .map(|loss| Shortage { missing: audit.missing_after(&loss, is_complete), scenario: Some(loss) });
        all.filter(|shortage| !shortage.missing.is_empty()).collect()
    }

    fn losses(&self, audit: &Audit) -> Vec<Scenario> {
        match self {
            Self::Fits => Vec::new(),
            Self::Host => {
                audit.scenarios(1).into_iter().filter(|scenario| matches!(scenario, Scenario::NodeFailure { .. })).collect()
            }
            Self::Domain(attribute) => scenario::of_domains(&audit.cluster, attribute),
        }
    }
}

impl Audit {
    /// `is_complete`: nothing lacks room before the scenario.
    fn missing_after(&self, scenario: &Scenario, is_complete: bool) -> Missing {
        // Only whole plans tell which missing instances count, but most losses leave none.
        let report =
            is_complete.then(|| self.simulate_by_component(scenario)).flatten().map(|end| self.report_of(scenario, &end));
        if report.is_some_and(|report| !report.has_losses() && report.reduced.is_empty()) {
            return Missing::new();
        }
        self.simulate_and(scenario, |cib, aftermath| {
            let report = self.report_of(scenario, &aftermath);
            let mut missing = self.missing_in(cib, false);
            for service in report.lost.into_iter().chain(report.demoted).filter(|service| !self.accepted.contains(service)) {
                missing.entry(service).or_insert(1);
            }
            missing
        })
    }

    fn is_complete(&self) -> bool {
        self.missing_in(&self.cib, false).is_empty()
    }

    /// The instances that lack room in a stable state. After a loss, a clone need not have more replicas than nodes are left for it.
    fn missing_in(&self, cib: &Cib, wants_all: bool) -> Missing {
        let schedule = decide(cib, &self.settings, Policy::of(cib));
        let (run, mut missing) = (&schedule.run, Missing::new());
        for (leaf, resource) in run.cluster.resources.iter().filter(|(_, resource)| resource.is_primitive() && !resource.removed)
        {
            let top = run.cluster.top_of(leaf);
            let is_missing = match wanted_replicas(&run.cluster, top).filter(|_| run[top].is_clone()) {
                Some(_) if resource.assigned.is_none() => lacks_replica(run, top, leaf, wants_all),
                _ => run.is_crowded_out(leaf),
            };
            if is_missing {
                *missing.entry(service_of(&run.cluster, leaf).to_owned()).or_default() += 1;
            }
        }
        missing
    }
}

/// Whether it counts that this instance has no node.
fn lacks_replica(run: &SchedulerState<'_>, clone: ResourceId, leaf: ResourceId, wants_all: bool) -> bool {
    let (cluster, rules) = (&run.cluster, run.cluster.replica_rules(clone));
    let nodes = cluster.assigned_nodes(clone);
    let is_beyond_nodes = !cluster[clone].unique && wanted_replicas(cluster, clone) > Some(cluster.nodes.len());
    let has_open_domain = || {
        let Some((attribute, most)) = rules.spread_over.zip(rules.spread_max) else { return true };
        let crowd = |node| {
            nodes.iter().filter(|&&other| cluster.domain_of(other, attribute) == cluster.domain_of(node, attribute)).count()
        };
        cluster.nodes.ids().any(|node| run.own_score(leaf, node).is_some() && !nodes.contains(&node) && crowd(node) < most)
    };
    if wants_all {
        run.is_crowded_out(leaf) || is_beyond_nodes && !nodes.is_empty()
    } else {
        run.is_crowded_out(leaf) && has_open_domain() || (1..rules.min_available).contains(&nodes.len())
    }
}

impl Rebalance {
    /// The loss of a host that the cluster survives now, but not after these moves. An even load may leave no host with enough room for
    /// the largest resource.
    pub(crate) fn lost_reserve(&self, cib: &Cib, settings: &Settings) -> Option<Shortage> {
        let mut after = cib.clone();
        let mut section = StatusSection::new(&mut after, false);
        // The plan was made for this CIB, so its holder has one state there, unless the plan is empty.
        let state = section.node_state(&self.holder, None).ok().filter(|_| !self.is_empty())?;
        section.set_transient_attribute(state, REBALANCE, &self.to_attribute());
        section.finish();
        Admission::Host.check(cib, &after, settings).err()
    }
}
