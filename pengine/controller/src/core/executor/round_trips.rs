//! Notices a resource that leaves a node, comes back, and is to leave again, although nothing has happened in between (NODE-103).
//!
//! That is only a suspicion, because an attribute may have changed twice. It saves all other decisions the simulation that finds a loop.

use std::collections::BTreeSet;

use pengine::careful::{Plan, PlanStep, Verb};
use serde::{Deserialize, Serialize};

/// The departures since the cluster was last at rest, was changed, or had a failure.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct RoundTrips {
    left: BTreeSet<Place>,
    returned: BTreeSet<Place>,
}

/// A primitive on a node, or its primary there.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Place {
    primitive: String,
    node: String,
    is_primary: bool,
}

impl RoundTrips {
    /// Notes the departures in a plan. Returns whether one of them would be repeated, and then begins anew.
    pub fn are_repeated_by(&mut self, plan: &Plan) -> bool {
        // A restart is no departure.
        let arrivals = BTreeSet::from_iter(plan.steps.iter().filter_map(arrival));
        let departures = Vec::from_iter(plan.steps.iter().filter_map(departure).filter(|place| !arrivals.contains(place)));
        let is_repeated = departures.iter().any(|place| self.returned.contains(place));
        if is_repeated || plan.steps.is_empty() {
            *self = Self::default();
        }
        self.left.extend(departures);
        is_repeated
    }

    /// A step has succeeded.
    pub fn step_succeeded(&mut self, step: &PlanStep) {
        if !self.left.is_empty() {
            self.returned.extend(arrival(step).and_then(|place| self.left.take(&place)));
        }
    }
}

fn departure(step: &PlanStep) -> Option<Place> {
    let node = step.node().filter(|_| step.verb.takes_down() && step.call().is_some())?;
    Some(Place { primitive: step.primitive().to_owned(), node: node.to_owned(), is_primary: step.verb == Verb::Demote })
}

fn arrival(step: &PlanStep) -> Option<Place> {
    let is_primary = step.verb == Verb::Promote && step.call().is_some();
    let node = if is_primary { step.node() } else { step.destination() }?;
    Some(Place { primitive: step.primitive().to_owned(), node: node.to_owned(), is_primary })
}
