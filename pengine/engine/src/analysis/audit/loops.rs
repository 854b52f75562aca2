//! Finds out what a cluster repeats without end, and which constraints keep that going.

use std::collections::BTreeSet;

use super::Premises;
use super::course::{Events, Start};
use super::environment::Environment;
use super::{course, stability};
use crate::analysis::attribute_sources::sources_of;
use crate::analysis::careful::AssignmentChange;
use crate::analysis::explain::{Change, Measure, Tool};
use crate::cib::{Cib, ElementRef, names_in};
use crate::model::Settings;
use crate::schedule::Snapshot;

/// So many constraints are tried. Each needs several plans.
const MOST_TRIALS: usize = 12;

/// What a controller has to store so that its cluster doesn't go round in a loop (NODE-103). Nothing if there is no loop, or if keeping resources
/// in place doesn't end it. This takes several whole plans.
#[must_use]
pub fn records_against_loop(cib: &Cib, settings: &Settings) -> Vec<AssignmentChange> {
    let mut cib = cib.clone();
    super::treat_heartbeat_scripts_as_lsb(&mut cib);
    let (mut environment, _) = Environment::of(&cib, settings, &course::known_facts(&cib, &Events::default()));
    environment.is_own = true;
    stability::records_against_loop(&cib, settings, &environment)
}

/// Actions that a cluster repeats without end.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Loop {
    /// The primitives that it stops and starts.
    pub resources: BTreeSet<String>,
    pub(crate) feedback: Option<Feedback>,
    /// Without any one of these constraints, the cluster becomes stable.
    pub(crate) constraints: Vec<String>,
    /// The program that commands in the text are for.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub tool: Tool,
}

/// A resource of the loop sets a node attribute that a constraint reads.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub(crate) struct Feedback {
    pub resource: String,
    pub attribute: String,
    pub constraint: String,
}

impl Loop {
    /// The loop that a cluster is in already, if any.
    pub(super) fn of(cib: &Cib, settings: &Settings, premises: &Premises) -> Option<Self> {
        let events = Events { premises: premises.clone(), takes_state_as_it_is: true, ..Events::default() };
        let course_of = |cib: Cib| Start::of(cib, settings, &events).map(|start| start.run(settings, None).0);
        let course = course_of(cib.clone()).ok().filter(|course| !course.is_settled && !course.steps.is_empty())?;
        let resources = BTreeSet::from_iter(course.steps.into_iter().map(|step| step.subject));
        let cluster = Snapshot::read(cib, settings).run.cluster;
        let top_of = |name: &str| cluster.find_for_constraint(name).map(|part| cluster.top_of(part));
        let tops = BTreeSet::from_iter(resources.iter().filter_map(|name| top_of(name)));
        let feedback_of = |constraint: ElementRef<'_>| {
            constraint.descendants().filter_map(|part| part.attr("attribute").or(part.attr("score-attribute"))).find_map(|name| {
                let resource = sources_of(cib, name).into_iter().find(|source| resources.contains(*source))?.to_owned();
                Some(Feedback { resource, attribute: name.to_owned(), constraint: constraint.id()?.to_owned() })
            })
        };
        let all = || cib.section("constraints").into_iter().flat_map(ElementRef::children);
        let is_suspect = |constraint: &ElementRef<'_>| {
            feedback_of(*constraint).is_some() || names_in(*constraint).filter_map(top_of).any(|top| tops.contains(&top))
        };
        let ends_loop = |id: &&str| course_of(Self::removal(id).carry_out(cib, settings)).is_ok_and(|course| course.is_settled);
        let suspects = all().filter(is_suspect).filter_map(ElementRef::id).take(MOST_TRIALS);
        let (constraints, feedback) = (suspects.filter(ends_loop).map(str::to_owned).collect(), all().find_map(feedback_of));
        Some(Self { resources, feedback, constraints, tool: Tool::of(cib) })
    }

    pub(crate) fn removal(constraint: &str) -> Measure {
        Measure::Change { change: Change::Remove { constraint: constraint.to_owned() } }
    }
}
