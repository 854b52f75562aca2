//! Finds the moves of a plan that happen only because resources have no stickiness.

use std::collections::BTreeSet;

use super::careful::{Policy, decide};
use super::explain::Measure;
use crate::cib::{Cib, Score};
use crate::model::{Resource, Settings};

/// The primitives that a plan moves only to spread the load. Nothing keeps them from staying.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rebalancing {
    /// Their ids. There is at least one.
    pub resources: BTreeSet<String>,
}

impl Rebalancing {
    /// Plans again with the least default stickiness, which outweighs no constraint, and looks which resources then stay.
    #[must_use]
    pub fn of(cib: &Cib, settings: &Settings) -> Option<Self> {
        let policy = Policy::named_in(cib);
        let cluster = decide(cib, settings, policy).run.cluster;
        let is_loose = |resource: &&Resource| resource.stickiness == Score::ZERO && moves(resource) == Some(true);
        let loose: BTreeSet<&String> =
            cluster.resources.iter().map(|(_, resource)| resource).filter(is_loose).map(|resource| &resource.id).collect();
        if loose.is_empty() {
            return None;
        }
        let mut sticky = cib.clone();
        Measure::SetDefault { name: "resource-stickiness".to_owned(), value: "1".to_owned() }.apply(&mut sticky, &cluster);
        let trial = decide(&sticky, settings, policy).run.cluster;
        let staying = trial.resources.iter().map(|(_, resource)| resource).filter(|resource| moves(resource) == Some(false));
        let resources: BTreeSet<String> = staying.map(|resource| &resource.id).filter(|id| loose.contains(id)).cloned().collect();
        (!resources.is_empty()).then_some(Self { resources })
    }
}

/// Whether a primitive changes its node. `None` if it starts or stops, or is in a clone, whose instances can change their numbers.
fn moves(resource: &Resource) -> Option<bool> {
    match (&resource.active_on[..], resource.assigned) {
        (&[now], Some(next)) if resource.is_primitive() && resource.instance.is_none() => Some(now != next),
        _ => None,
    }
}
