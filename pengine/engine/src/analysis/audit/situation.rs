//! What is known of a cluster, from whichever source, and what would come of a failure or a change.

use std::collections::BTreeMap;

use super::Premises;
use super::course::{Events, Start};
use super::loops::Loop;
use super::premises::is_of_no_cluster;
use crate::analysis::careful::Policy;
use crate::analysis::outcome::{Outcome, State, Step};
use crate::analysis::simulate::{Injections, SimulateError};
use crate::cib::{Cib, ElementRef};
use crate::model::Settings;

/// A cluster with a state.
#[derive(Debug, Clone)]
pub struct Situation {
    /// Its configuration and its state.
    pub cib: Cib,
    /// The time, and how to read the CIB.
    pub settings: Settings,
    /// What is known beyond the CIB.
    pub premises: Premises,
    /// The cluster before its first start, if the state is only assumed.
    pub before_first_start: Option<Cib>,
}

/// What a cluster does until it is stable.
#[derive(Debug, Clone)]
pub struct Prediction {
    /// What that comes to.
    pub outcome: Outcome,
    /// The actions in their order.
    pub steps: Vec<Step>,
    /// The events as the cluster sees them, in the form that a simulation of the first transition needs.
    pub injections: Injections,
    /// The primitives that have failed, but that the cluster takes for healthy in the end, with their nodes.
    pub unnoticed: Vec<(String, String)>,
    /// The CIB directly after the events.
    pub start: Cib,
    /// The CIB at the end.
    pub end: Cib,
}

impl Situation {
    /// A cluster with the state that its CIB records.
    #[must_use]
    pub fn recorded(cib: Cib, settings: Settings, premises: Premises) -> Self {
        Self { cib, settings, premises, before_first_start: None }
    }

    /// The state that a configuration settles in, if all nodes are online and all agents do what they usually do.
    ///
    /// # Errors
    ///
    /// If it is ambiguous which nodes the configuration has.
    pub fn assumed(configuration: Cib, settings: Settings, premises: Premises) -> Result<Self, SimulateError> {
        let (premises, _) = super::healthy_values::added_to(&premises, &configuration, &settings)?;
        let events = Events { premises, ..Events::default() };
        let cib = settled(configuration.clone(), &settings, &events)?;
        Ok(Self { cib, settings, premises: events.premises, before_first_start: Some(configuration) })
    }

    /// The same cluster at the moment when it gets the configuration of another CIB. If that has no nodes, the present ones stay.
    #[must_use]
    pub fn with_configuration_of(&self, other: &Cib) -> Self {
        let (mut cib, mut new) = (self.cib.clone(), other.clone());
        // The state knows the nodes by ids, which a file often leaves out.
        let ids: BTreeMap<&str, &str> = nodes(&self.cib).filter_map(|node| node.attr("uname").zip(node.id())).collect();
        for (node, id) in nodes(other).filter_map(|node| Some((node.element_id(), ids.get(node.attr("uname")?)?))) {
            new.tree_mut().set(node, "id", id);
        }
        let root = new.root().element_id();
        if nodes(other).next().is_none() {
            let section = crate::cib::edit::section(new.tree_mut(), root, "nodes");
            for node in nodes(&self.cib) {
                new.tree_mut().add_copy(Some(section), node);
            }
        }
        self.cib.root().attributes().for_each(|(name, value)| new.tree_mut().set(root, name, value));
        cib.take_configuration_of(&new);
        Self::recorded(cib, self.settings.clone(), self.premises.clone())
    }

    /// What the cluster does after some events. Without any, it carries out what it plans.
    ///
    /// # Errors
    ///
    /// If an event can't happen in this cluster.
    pub fn predict(&self, events: &Events) -> Result<Prediction, SimulateError> {
        self.predict_after(self, events)
    }

    /// The same if the cluster is first changed into another one.
    ///
    /// # Errors
    ///
    /// Those of [`Self::predict`].
    pub fn predict_after(&self, changed: &Self, events: &Events) -> Result<Prediction, SimulateError> {
        let events = Events { premises: changed.premises.clone(), takes_state_as_it_is: true, ..events.clone() };
        let start = Start::of(changed.cib.clone(), &changed.settings, &events)?;
        let (course, end) = start.run(&changed.settings, None);
        // Each state costs a reading of the whole document, and the start has made one.
        let is_at_rest = course.is_unchanged && !events.change_state();
        let after = if is_at_rest { start.state.clone() } else { State::of(&end, &changed.settings) };
        let injections = start.injections().clone();
        let mut unnoticed = course.unrecovered.clone();
        unnoticed.retain(|(name, node)| after.works_on(name, node));
        let after = after.knowing_off(&events.injections.node_fail).knowing_failed(&course.unrecovered);
        let before = if std::ptr::eq(self, changed) { start.state } else { State::of(&self.cib, &self.settings) };
        let outcome = Outcome::between(&before, &after, &course.steps);
        Ok(Prediction {
            outcome: Outcome { is_unstable: !course.is_settled, swapping: course.swapping.into_iter().collect(), ..outcome },
            steps: course.steps,
            injections,
            unnoticed,
            start: start.cib,
            end,
        })
    }

    /// The loop in which a prediction ends, if it does.
    #[must_use]
    pub fn loop_in(&self, prediction: &Prediction) -> Option<Loop> {
        prediction.outcome.is_unstable.then(|| Loop::of(&prediction.end, &self.settings, &self.premises)).flatten()
    }

    /// What is different in another cluster, once both have carried out their plans.
    ///
    /// # Errors
    ///
    /// Those of [`Self::predict`].
    pub fn difference_to(&self, other: &Self) -> Result<Outcome, SimulateError> {
        let (own, mut theirs) = (self.predict(&Events::default())?, other.predict(&Events::default())?);
        theirs.steps.retain(|step| !own.steps.contains(step));
        let outcome =
            Outcome::between(&State::of(&own.end, &self.settings), &State::of(&theirs.end, &other.settings), &theirs.steps);
        Ok(Outcome { is_unstable: theirs.outcome.is_unstable, ..outcome.without_old_outages() })
    }
}

fn nodes(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.section("nodes").into_iter().flat_map(|nodes| nodes.children_named("node"))
}

/// The CIB of a cluster that has done all that it can before some events.
pub(crate) fn settled(cib: Cib, settings: &Settings, events: &Events) -> Result<Cib, SimulateError> {
    let (calm, is_new) = (Events { premises: events.premises.clone(), ..Events::default() }, is_of_no_cluster(&cib));
    let mut cib = Start::of(cib, settings, &calm)?.run(settings, None).1;
    // A configuration without live state counts as ours, also now that it has one.
    if let Some(status) = cib.root().child("status").map(ElementRef::element_id).filter(|_| is_new) {
        cib.tree_mut().set(status, Policy::MARK.0, Policy::MARK.1);
    }
    Ok(cib)
}
