//! The last move, restart or stop of a resource.

use std::collections::BTreeSet;

use super::super::cause::Cause;
use super::super::decision::{Decision, Selection};
use super::super::moment::PlannedChange;
use super::super::reason::Reason;
use super::super::timeline::{Reader, Timeline};
use super::super::trial::Document;
use super::Repetition;
use crate::analysis::explain::{Chain, Observation, observations_about};
use crate::read::history::matching::base_name;
use crate::report::document::{PlannedAction, Verb};

/// So many decisions are looked at. Each needs several plans.
const MOST_DECISIONS: usize = 10;

/// The last decision that has interrupted a resource.
#[derive(Debug, Clone)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct PastChange {
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(super) resource: String,
    pub(super) decision: Decision,
    /// Its causes.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub chains: Vec<Chain>,
    pub(super) observations: Vec<Observation>,
    /// The decision before it in the same incident. A failed restart often comes before a move.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(super) prelude: Option<Decision>,
    /// The decision that has started it again, if this one has only stopped it.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(super) recovery: Option<Decision>,
    pub(super) repetition: Option<Repetition>,
    /// The incident began with its own failed start, so nothing was interrupted.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(super) is_failed_start: bool,
}

impl Timeline {
    /// The last move, restart, stop or demotion of a resource. `read` is as for [`Self::news`].
    #[doc(hidden)]
    #[must_use]
    pub fn last_change(&self, resource: &str, read: Reader<'_>) -> Option<PastChange> {
        let selection = Selection { resource: Some(resource), node: None };
        let interrupts = |change: &PlannedChange| {
            selection.has_change(change)
                && matches!(&change.action, PlannedAction::Resource(planned) if !planned.blocked && !matches!(planned.action, Verb::Start | Verb::Promote | Verb::Reload))
        };
        let places = self.places.iter().enumerate().rev();
        let places = places.filter(|(_, place)| !place.moment.marks.is_present && place.moment.changes.iter().any(interrupts));
        let decisions = places.filter_map(|(at, place)| Some((at, place, self.news(at, selection, read)?))).take(MOST_DECISIONS);
        let mut decisions = decisions.filter(|(.., decision)| decision.changes().any(interrupts));
        let (at, place, decision) = decisions.next()?;
        let earlier = Vec::from_iter(decisions.map(|(.., decision)| decision));
        let cib = Document::at(at, read).for_planning(&place.moment)?;
        let mut observations = observations_about(&cib, &place.moment.settings, resource, &decision.chains);
        observations.retain(|observation| matches!(observation, Observation::Lever(lever) if lever.explains_change()));
        let repetition = repetition(&decision, earlier.iter());
        let prelude = earlier.into_iter().take_while(|other| other.incident == decision.incident).last();
        let first = prelude.as_ref().unwrap_or(&decision);
        let is_failed_start =
            first.changes().filter(|change| interrupts(change)).all(|change| follows_failed_start(first, change));
        let has = |decision: &Decision, verb| {
            decision.changes().any(
                |change| matches!(&change.action, PlannedAction::Resource(planned) if planned.action == verb && !planned.blocked),
            )
        };
        let later = (at + 1..self.places.len())
            .filter(|&later| has(&decision, Verb::Stop) && !self.places[later].moment.marks.is_present);
        let recovery = later
            .filter_map(|later| self.news(later, selection, read))
            .take(MOST_DECISIONS)
            .find(|later| has(later, Verb::Start));
        Some(PastChange {
            recovery,
            resource: resource.to_owned(),
            chains: decision.chains.clone(),
            decision,
            observations,
            prelude,
            repetition,
            is_failed_start,
        })
    }
}

/// The loop that the last of some decisions is a part of.
pub(in super::super) fn loop_at_end(decisions: &[Decision]) -> Option<Repetition> {
    let (last, earlier) = decisions.split_last()?;
    repetition(last, earlier.iter().rev())
}

fn repetition<'d>(last: &'d Decision, earlier: impl Iterator<Item = &'d Decision>) -> Option<Repetition> {
    let own = essence(last)?;
    let alike = earlier.filter(|other| essence(other).is_some_and(|other| other == own));
    let alike = Vec::from_iter(std::iter::once(last).chain(alike));
    let found = Repetition::of(alike.iter().map(|decision| decision.time))?;
    // A cluster that tries each node once comes to an end. It goes in circles only if the same happens again on the same node.
    let mut seen = BTreeSet::new();
    let mut places = alike.iter().take(found.count).flat_map(|decision| places_of_triggers(decision));
    places.any(|place| !seen.insert(place)).then_some(found)
}

/// The failed operations and the changed attributes behind a decision, each with its node.
fn places_of_triggers(decision: &Decision) -> BTreeSet<(&String, &String)> {
    BTreeSet::from_iter(decision.reasons.iter().filter_map(Reason::cause).filter_map(|cause| match cause {
        Cause::Failure { operation } => Some((&operation.key, &operation.node)),
        Cause::Attribute { name, node, .. } => Some((name, node)),
        _ => None,
    }))
}

/// Whether a change only cleans up after a failed start of its resource, which has therefore not been running.
fn follows_failed_start(decision: &Decision, change: &PlannedChange) -> bool {
    let mut causes = decision.reasons.iter().filter_map(Reason::cause).chain(&decision.causes);
    causes.any(|cause| match cause {
        Cause::Failure { operation } => {
            operation.key.strip_suffix("_start_0").is_some_and(|resource| base_name(resource) == change.subject())
        }
        _ => false,
    })
}

/// What would be the same if the cluster repeated a decision. What a person has asked for is no loop.
fn essence(decision: &Decision) -> Option<impl PartialEq> {
    let subjects =
        BTreeSet::from_iter(decision.changes.iter().chain(&decision.called_off).map(|followed| followed.change.subject()));
    let triggers = BTreeSet::from_iter(decision.reasons.iter().filter_map(Reason::cause).filter_map(|cause| match cause {
        Cause::Failure { operation } => Some((&operation.key, None)),
        Cause::Attribute { name, now, .. } => Some((name, now.as_ref())),
        _ => None,
    }));
    (!subjects.is_empty() && !triggers.is_empty() && decision.request.is_none()).then_some((subjects, triggers))
}
