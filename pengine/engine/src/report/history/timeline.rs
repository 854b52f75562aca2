//! The saved inputs of a cluster in their order, also those of several coordinators.

use std::collections::BTreeSet;
use std::iter::successors;
use std::sync::{Arc, OnceLock};

use super::cause::causes;
use super::decision::{Decision, FollowedChange, Selection};
use super::facts::Facts;
use super::incident::{Incident, OpenIncident};
use super::inquiry::{Inquiry, is_event};
use super::log::{ActionLog, LogEntry, LogEvent, Passage, TimeSpent};
use super::moment::{Moment, PlannedChange};
use super::outcome::{Course, Outcome};
use super::trial::Document;
use crate::agent::{SecretNames, slowness_reading};
use crate::analysis::careful::Policy;
use crate::cib::{Cib, is_instance};
use crate::crm_language::difference_hiding;
use crate::model::Settings;

/// Moments, each with the one that came before it and after it in the same partition of the cluster.
#[derive(Debug, Clone)]
pub struct Timeline {
    pub(super) places: Vec<Place>,
    /// The marks of all inputs. The input that creates a resource has no history of it yet, so only later ones tell what is private.
    pub(super) secrets: SecretNames,
    pub(super) log: ActionLog,
    /// The incident of each place. They are found when the first decision needs them.
    incidents: OnceLock<Vec<Arc<Incident>>>,
}

#[derive(Debug, Clone)]
pub(super) struct Place {
    pub name: String,
    pub moment: Moment,
    before: Option<usize>,
    after: Option<usize>,
}

/// Returns the text of the input at a position of the timeline, if it can still be read.
pub(super) type Reader<'r> = &'r dyn Fn(usize) -> Option<String>;

impl Timeline {
    /// Links the moments of named inputs. The oldest comes first.
    #[must_use]
    pub fn of(moments: impl IntoIterator<Item = (String, Moment)>) -> Self {
        let mut places: Vec<Place> = Vec::new();
        for (name, mut moment) in moments {
            // In a split cluster, each half has a coordinator. Their inputs differ, although nothing has happened between them.
            let before = places.iter().rposition(|earlier| !earlier.moment.is_apart_from(&moment));
            if let Some(before) = before.and_then(|before| places.get(before)) {
                moment.follow(&before.moment);
            }
            let at = places.len();
            if let Some(before) = before.and_then(|before| places.get_mut(before))
                && (before.after.is_none() || before.moment.coordinator() == moment.coordinator())
            {
                before.after = Some(at);
            }
            places.push(Place { name, moment, before, after: None });
        }
        let secrets = places.iter().fold(SecretNames::default(), |all, place| all.with_marks_of(&place.moment.secrets));
        Self { places, secrets, log: ActionLog::default(), incidents: OnceLock::new() }
    }

    /// Takes the outcomes of plans from a log, as far as it goes.
    #[doc(hidden)]
    #[must_use]
    pub fn with_log(mut self, log: ActionLog) -> Self {
        let times: Vec<i64> = self.places.iter().map(|place| place.moment.time).collect();
        let saved: BTreeSet<String> = self.places.iter().filter_map(|place| place.moment.marks.transition.clone()).collect();
        let is_missed =
            |entry: &&LogEntry| matches!(&entry.event, LogEvent::Planned { transition } if !saved.contains(transition));
        let missed: BTreeSet<i64> = log.entries().iter().filter(is_missed).map(|entry| entry.time).collect();
        for Place { moment, before, .. } in &mut self.places {
            let Some(&since) = before.and_then(|before| times.get(before)) else { continue };
            let is_join = |entry: &LogEntry| {
                matches!(entry.event, LogEvent::Membership { change: Passage::Joined, .. })
                    && since < entry.time
                    && entry.time <= moment.time
            };
            moment.marks.missed_until = missed.range(..moment.time).next_back().copied().filter(|&time| time > since);
            moment.marks.joined = moment.node_names().filter(|node| log.of_node(node).any(is_join)).map(str::to_owned).collect();
        }
        Self { log, incidents: OnceLock::new(), ..self }
    }

    /// All that was done, and all comings and goings that the log knows, the oldest first.
    #[doc(hidden)]
    #[must_use]
    pub fn actions(&self, selection: Selection<'_>) -> Vec<LogEntry> {
        let courses = (0..self.places.len()).filter_map(|at| self.course(at));
        let inferred = courses
            .filter(|course| !course.now.marks.is_logged || self.log.entries().is_empty())
            .flat_map(|course| course.actions());
        let logged =
            self.log.entries().iter().filter(|entry| !matches!(entry.event, LogEvent::Planned { .. } | LogEvent::Ended { .. }));
        let members: BTreeSet<&str> = selection
            .resource
            .iter()
            .flat_map(|name| self.places.iter().flat_map(|place| place.moment.primitives_of(name)))
            .collect();
        let is_wanted = |entry: &LogEntry| {
            let is_of = |name| {
                entry.operation().is_some_and(|call| is_instance(&call.resource, name) || members.contains(&*call.resource))
            };
            selection.node.is_none_or(|node| node == entry.node) && selection.resource.is_none_or(is_of)
        };
        let mut all: Vec<LogEntry> = inferred.chain(logged.cloned()).filter(is_wanted).collect();
        all.sort_by_key(|entry| entry.time);
        all
    }

    fn find_incidents(&self) -> Vec<Arc<Incident>> {
        let (mut open, mut numbers): (Vec<OpenIncident<'_>>, Vec<usize>) = Default::default();
        for (place, course) in self.places.iter().enumerate().filter_map(|(at, place)| Some((place, self.course(at)?))) {
            let earlier = place.before.map(|before| numbers[before]);
            let number = earlier.filter(|&number| open[number].goes_on_with(&place.moment)).unwrap_or(open.len());
            if number == open.len() {
                open.push(OpenIncident::begin(&place.name, &place.moment, earlier.map(|number| &open[number])));
            }
            open[number].add(&course);
            numbers.push(number);
        }
        let incidents: Vec<Arc<Incident>> = open.iter().map(|incident| Arc::new(incident.finish())).collect();
        numbers.into_iter().map(|number| Arc::clone(&incidents[number])).collect()
    }

    pub(super) fn course(&self, at: usize) -> Option<Course<'_, impl Iterator<Item = &Moment> + Clone>> {
        let place = self.places.get(at)?;
        let after = |place: &&Place| self.places.get(place.after?);
        let (before, later) = (self.earlier(at).next(), successors(after(&place), after).map(|place| &place.moment));
        Some(Course { before: before.map(|(_, place)| &place.moment), now: &place.moment, later, log: &self.log })
    }

    /// The same, followed by the present state of the cluster. That shows what became of the latest plans.
    #[doc(hidden)]
    #[must_use]
    pub fn until_now(moments: impl IntoIterator<Item = (String, Moment)>, mut cib: Cib, settings: &Settings) -> Self {
        Policy::name_in(&mut cib);
        let mut present = Moment::of(&cib, settings);
        present.marks.is_present = true;
        Self::of(moments.into_iter().chain([(String::new(), present)]))
    }

    /// What is new in the decision at a position. `None` if it has no selected change or event.
    ///
    /// `read` returns the text of the input at a position. A timeline keeps no texts, because thousands of them would fill the memory.
    #[must_use]
    pub fn news(&self, at: usize, selection: Selection<'_>, read: impl Fn(usize) -> Option<String>) -> Option<Decision> {
        let now = &self.places.get(at)?.moment;
        let before = self.earlier(at).next().map(|(_, place)| &place.moment);
        let mut changes = now.new_changes(before);
        changes.retain(|change| selection.has_change(change));
        let is_requested = now.marks.request.is_some() && selection.is_all();
        // A service that can't be recovered has no changes, but its failure matters most.
        let is_worth_telling =
            !changes.is_empty() || is_requested || before.is_some_and(|before| is_event(before, now, selection));
        is_worth_telling.then(|| self.decide(at, &changes, selection, &read)).flatten()
    }

    /// The whole decision at a position, also what the decision before it has planned already. `read` is as for [`Self::news`].
    #[must_use]
    pub fn decision(&self, at: usize, read: impl Fn(usize) -> Option<String>) -> Option<Decision> {
        self.decide(at, &self.places.get(at)?.moment.changes, Selection::default(), &read)
    }

    fn decide(&self, at: usize, planned: &[PlannedChange], selection: Selection<'_>, read: Reader<'_>) -> Option<Decision> {
        let place = self.places.get(at)?;
        let now = &place.moment;
        let earlier = self.earlier(at).next();
        let before = earlier.map(|(_, place)| &place.moment);
        let course = self.course(at)?;
        let followed = planned.iter().flat_map(|change| course.follow(change));
        let (called_off, changes): (Vec<_>, Vec<_>) = followed
            .map(|(change, outcome)| FollowedChange { change, outcome: Some(outcome) })
            .partition(|followed| matches!(followed.outcome, Some(Outcome::NotDone | Outcome::FoundRunning)));

        let (new, old) = (Document::at(at, read), earlier.map(|(at, _)| Document::at(at, read)));
        let changed = old.as_ref().filter(|_| before.is_some_and(|before| !before.has_configuration_of(now)));
        let configuration =
            changed.and_then(|old| Some(difference_hiding(old.configuration()?, new.configuration()?, &self.secrets)));
        let causes = causes(before, now, configuration.unwrap_or_default());
        let facts = new.for_planning(now).map(|cib| Facts::of(&cib, now, planned, &causes)).unwrap_or_default();
        let inquiry = Inquiry {
            timeline: self,
            at,
            now,
            new: &new,
            before: before.zip(old.as_ref()),
            planned,
            selection,
            facts: &facts,
            read,
        };
        let reasons = inquiry.reasons(&causes, &called_off);
        let actions = course.actions();
        let slowest = TimeSpent::of(&actions).and_then(|time| time.longest.0.into_iter().max_by_key(|call| call.took_ms));
        let slowness = slowest.and_then(|call| slowness_reading(now.agent_of(&call.resource)?, &call.operation));
        Some(Decision {
            input: place.name.clone(),
            time: now.time,
            changes,
            called_off,
            has_other_changes: now.changes.len() > planned.len(),
            causes,
            reasons,
            actions,
            slowness,
            chains: facts.leading,
            request: now.marks.request.clone(),
            incident: self.incidents.get_or_init(|| self.find_incidents()).get(at).cloned(),
        })
    }

    /// The places before a position with their positions, the latest first.
    pub(super) fn earlier(&self, at: usize) -> impl Iterator<Item = (usize, &Place)> {
        let before = |at: usize| self.places.get(at)?.before.and_then(|before| Some((before, self.places.get(before)?)));
        successors(before(at), move |(at, _)| before(*at))
    }
}
