//! Finds what led to a decision. Not all that has changed since the input before did, and some causes are older than that input.

use std::collections::{BTreeMap, BTreeSet};
use std::slice::from_ref;

use super::cause::{
    Author, Cause, NodeChange, causes, changed_attributes, counted_resource, erased_records, was_fenced_and_is_back,
};
use super::decision::{FollowedChange, Selection};
use super::facts::Facts;
use super::moment::{Moment, PlannedChange};
use super::outcome::Outcome;
use super::reason::{Bearing, Reason};
use super::timeline::{Place, Timeline};
use super::trial::{AttributeChange, Document, MOST_TRIALS, Trial, commands, has_change, with_parts};
use crate::analysis::explain::{Chain, Fact, NodeEvent};
use crate::analysis::record::LAST_ENTRY;
use crate::cib::is_instance;
use crate::model::PrintedKey;
use crate::report::document::{NodeVerb, PlannedAction, Verb};

/// Whether something has happened that is worth telling even if nothing was planned.
pub(super) fn is_event(before: &Moment, now: &Moment, selection: Selection<'_>) -> bool {
    causes(Some(before), now, Vec::new()).iter().any(|cause| is_selected_event(cause, selection))
        || fenced(before, now).any(|node| is_selected(selection, None, node))
        || now
            .marks
            .crashed_daemons
            .iter()
            .any(|node| !before.marks.crashed_daemons.contains(node) && is_selected(selection, None, node))
}

fn is_selected_event(cause: &Cause, selection: Selection<'_>) -> bool {
    match cause {
        Cause::Failure { operation } => is_selected(selection, resource_of(&operation.key), &operation.node),
        Cause::Node { node, .. } => is_selected(selection, None, node),
        Cause::Forgotten { operation, node } => {
            operation.strip_suffix(LAST_ENTRY).is_some_and(|name| is_selected(selection, Some(name), node))
        }
        _ => false,
    }
}

fn is_selected(selection: Selection<'_>, resource: Option<&str>, node: &str) -> bool {
    selection.resource.is_none_or(|name| resource.is_some_and(|resource| is_instance(resource, name)))
        && selection.node.is_none_or(|name| name == node)
}

fn is_start(change: &PlannedChange) -> bool {
    matches!(&change.action, PlannedAction::Resource(at) if at.action == Verb::Start)
}

fn resource_of(operation: &str) -> Option<&str> {
    PrintedKey::parse(operation).map(|key| key.resource)
}

fn place_of_failure(chain: &Chain) -> Option<(&str, &str)> {
    if let Fact::Failure { resource, node, .. } = &chain.fact { Some((resource, node)) } else { None }
}

fn fenced<'m>(before: &'m Moment, now: &'m Moment) -> impl Iterator<Item = &'m str> {
    let down = now
        .state
        .nodes
        .values()
        .filter(|node| (!node.online && !node.unclean) || was_fenced_and_is_back(before, now, &node.name));
    let down = down.map(|node| node.name.as_str());
    down.filter(|node| before.plans_for_node(node, NodeVerb::Fence))
}

/// The search for the reasons of some planned changes.
pub(super) struct Inquiry<'i> {
    pub timeline: &'i Timeline,
    pub at: usize,
    pub now: &'i Moment,
    pub new: &'i Document<'i>,
    pub before: Option<(&'i Moment, &'i Document<'i>)>,
    pub planned: &'i [PlannedChange],
    pub selection: Selection<'i>,
    pub facts: &'i Facts,
    pub read: &'i dyn Fn(usize) -> Option<String>,
}

impl Inquiry<'_> {
    /// `causes` has all that has changed since the input before.
    pub(super) fn reasons(&self, causes: &[Cause], called_off: &[FollowedChange]) -> Vec<Reason> {
        let mut reasons = self.changes_while_unmanaged(causes);
        if let Some(before) = self.before {
            reasons.extend(self.recent(before, causes));
        }
        // The missing transitions have dealt with all that had changed until then.
        if let Some(until) = self.now.marks.missed_until {
            let is_later = |cause: &Cause| match cause {
                Cause::Failure { operation } => operation.last_change.is_some_and(|time| time > until),
                _ => matches!(cause, Cause::Node { change: NodeChange::Lost, .. } | Cause::Quorum { .. }),
            };
            if reasons.iter().filter_map(Reason::cause).any(is_later) {
                reasons.retain(|reason| reason.cause().is_none_or(is_later));
            }
        }
        let changes_configuration = |reason: &Reason| {
            matches!(reason, Reason::Change { cause: Cause::Configuration { .. }, bearing: Bearing::Recent | Bearing::Aside, .. })
        };
        if let Some(request) = self.now.marks.request.clone().filter(|_| !reasons.iter().any(changes_configuration)) {
            reasons.insert(0, Reason::Request(request));
        }
        reasons.extend(self.events_of_input(&reasons));
        let is_back = |node: &str| self.now.node(node).is_some_and(|node| node.online);
        reasons.extend(
            self.now.marks.crashed_daemons.iter().map(|node| Reason::Crash { node: node.clone(), is_back: is_back(node) }),
        );
        let is_aside = |reason: &Reason| matches!(reason, Reason::Change { bearing: Bearing::Aside, .. });
        if reasons.iter().all(is_aside) {
            reasons.push(self.without_event());
        } else if self.planned.iter().any(is_start) {
            // The probes may have found a service that has died meanwhile.
            reasons.extend(self.probes_after_crash());
        }
        reasons.sort_by_key(is_aside);
        let found = called_off.iter().filter(|followed| followed.outcome == Some(Outcome::FoundRunning));
        let mut found: Vec<String> = found.map(|followed| followed.change.subject().to_owned()).collect();
        let mut seen = BTreeSet::new();
        found.retain(|name| seen.insert(name.clone()));
        reasons.extend((!found.is_empty()).then_some(Reason::FoundRunning(found)));
        reasons
    }

    /// The facts that are events by their nature, unless a reason tells of them.
    fn events_of_input(&self, reasons: &[Reason]) -> Option<Reason> {
        let told: BTreeSet<&str> = reasons.iter().flat_map(Reason::chains).map(|chain| chain.fact.subject()).collect();
        let commands = reasons.iter().filter_map(Reason::cause).flat_map(|cause| match cause {
            Cause::Configuration { changes, .. } => &changes[..],
            _ => &[],
        });
        let changed: BTreeSet<&str> = commands.filter_map(|command| command.element.strip_prefix("primitive ")).collect();
        let subjects: BTreeSet<&str> = self.planned.iter().map(PlannedChange::subject).collect();
        let is_event = |chain: &&Chain| match &chain.fact {
            Fact::ActiveOnSeveral { .. } => true,
            Fact::Ticket { ticket, standby: true } => {
                self.before.is_some_and(|(before, _)| !before.state.tickets_in_standby.contains(ticket))
            }
            // `pengined` restarts a resource by marking its parameters as outdated.
            Fact::ParametersChanged { resource, .. } | Fact::AgentChanged { resource } => {
                !changed.contains(resource.as_str()) && !self.now.records.is_restart_requested(resource)
            }
            Fact::Node { event: NodeEvent::Standby | NodeEvent::Maintenance, .. } => false,
            Fact::Node { node, .. } => subjects.contains(node.as_str()) && !told.contains(node.as_str()),
            _ => false,
        };
        let told_failures: BTreeSet<_> = reasons.iter().flat_map(Reason::chains).filter_map(place_of_failure).collect();
        let mut failures = self.before.map(|(before, _)| self.facts.failures_since(before)).unwrap_or_default();
        failures.retain(|chain| place_of_failure(chain).is_some_and(|place| !told_failures.contains(&place)));
        let chains: Vec<Chain> = failures.into_iter().chain(self.facts.leading.iter().filter(is_event)).cloned().collect();
        (!chains.is_empty()).then_some(Reason::Facts(chains))
    }

    /// The reason if the input before waited for crashed daemons, and these are back.
    fn probes_after_crash(&self) -> Option<Reason> {
        let nodes = &self.before?.0.marks.crashed_daemons;
        let has_recovered =
            |node: &String| !self.now.marks.crashed_daemons.contains(node) && self.now.node(node).is_some_and(|node| node.online);
        (!nodes.is_empty() && nodes.iter().all(has_recovered)).then(|| Reason::Probed { nodes: nodes.clone() })
    }

    /// What can be said if no change is known that leads to the plan.
    fn without_event(&self) -> Reason {
        // These facts only repeat what the plan says.
        let says_more = |chain: &&Chain| match &chain.fact {
            Fact::PromotionScore { score: None, .. } => !self.planned.iter().all(is_start),
            Fact::NotRunning { .. } | Fact::NoRecord { .. } | Fact::NoPrimary { .. } => false,
            Fact::ParametersChanged { resource, .. } => !self.now.records.is_restart_requested(resource),
            _ => true,
        };
        let chains: Vec<Chain> = self.facts.leading.iter().filter(says_more).cloned().collect();
        if let Some(probed) = self.probes_after_crash().filter(|_| chains.is_empty()) {
            return probed;
        }
        match self.before {
            _ if !chains.is_empty() => Reason::Facts(chains),
            Some((before, _)) if self.now.continues(before) => Cause::Continuation.into(),
            Some(_) => Cause::Unknown.into(),
            None => Cause::Beginning.into(),
        }
    }

    /// Tells a change by its chains. `None` if it is neither a reason nor a selected event.
    fn tell(&self, cause: Cause, is_needed: impl FnOnce(&Cause) -> bool) -> Option<Reason> {
        let mut chains = self.facts.leading_from(&cause);
        // Each of these would have a chain if it led to the plan. No fact is left of other changes, such as the end of a standby.
        let needs_chain = matches!(
            cause,
            Cause::Failure { .. }
                | Cause::Node { change: NodeChange::Standby | NodeChange::Maintenance, .. }
                | Cause::Ticket { granted: false, .. }
        );
        let is_aside = needs_chain && chains.is_empty() && !is_needed(&cause);
        if is_aside && !self.selection.is_all() && !is_selected_event(&cause, self.selection) {
            return None;
        }
        if chains.is_empty() {
            chains.extend(self.facts.aside(&cause));
        }
        if let Cause::Node { node, change: NodeChange::Lost } = &cause
            && chains.is_empty()
            && self.now.is_remote(node)
        {
            return Some(Reason::Disconnected { node: node.clone(), cause });
        }
        let bearing = if is_aside && !self.planned.is_empty() { Bearing::Aside } else { Bearing::Recent };
        Some(Reason::Change { cause, chains, bearing })
    }

    /// The reasons among the changes since the input before.
    fn recent(&self, (before, old): (&Moment, &Document<'_>), causes: &[Cause]) -> Vec<Reason> {
        let trial = Trial { planned: self.planned, now: (self.now, self.new), before: Some((before, old)) };
        let fenced: BTreeSet<&str> = fenced(before, self.now).collect();
        // The request itself says that a person has confirmed it.
        let by_device = fenced.iter().filter(|&&node| self.now.marks.confirmed_off.as_deref() != Some(node));
        let mut reasons: Vec<Reason> = by_device.map(|node| Reason::Fenced((*node).to_owned())).collect();
        // The search for chains doesn't see each way by which a failure changes scores, so a trial decides about the others.
        let are_few = causes.iter().filter(|cause| matches!(cause, Cause::Failure { .. })).count() <= MOST_TRIALS;
        let is_needed = |cause: &Cause| match cause {
            Cause::Failure { operation } if are_few && !self.planned.is_empty() => {
                resource_of(&operation.key).is_some_and(|resource| trial.needs_failure(resource, &operation.node))
            }
            _ => false,
        };
        let is_beside_the_plan =
            || old.configuration().zip(self.new.configuration()).is_some_and(|(old, new)| trial.parts(old, new).is_empty());
        for cause in causes {
            let cause = match cause {
                Cause::Node { node, change: NodeChange::Left } if fenced.contains(node.as_str()) => continue,
                Cause::Forgotten { operation, .. } if operation.ends_with(LAST_ENTRY) => continue,
                Cause::Attribute { .. } | Cause::Continuation | Cause::Unknown | Cause::Beginning => continue,
                // Under `pengined`, each change that a person made is told.
                Cause::Configuration { author, changes } if !self.planned.is_empty() && self.now.marks.request.is_none() => {
                    let tried = old.configuration().zip(self.new.configuration());
                    let changes = tried.map_or_else(
                        || changes.clone(),
                        |(old, new)| commands(old, new, &trial.parts(old, new), &self.timeline.secrets),
                    );
                    if changes.is_empty() {
                        continue;
                    }
                    Cause::Configuration { author: author.clone(), changes }
                }
                Cause::Configuration { .. } if !self.planned.is_empty() && is_beside_the_plan() => {
                    reasons.push(Reason::Change { cause: cause.clone(), chains: Vec::new(), bearing: Bearing::Aside });
                    continue;
                }
                other => other.clone(),
            };
            reasons.extend(self.tell(cause, is_needed));
        }
        reasons.extend(
            before.state.tickets_in_standby.difference(&self.now.state.tickets_in_standby).cloned().map(Reason::TicketActive),
        );
        reasons.extend(erasures(before, self.now));
        if !self.planned.is_empty() {
            reasons.extend(trial.dates().into_iter().map(|(id, holds)| Reason::Date { id, holds }));
            let mut attributes = changed_attributes(before, self.now);
            let told = Told::of(causes);
            attributes.retain(|change| !fenced.contains(change.node) && !told.explains(change));
            reasons.extend(trial.attributes(attributes).iter().filter_map(|change| self.tell(change.to_cause(), |_| true)));
        }
        reasons
    }

    /// The changes that had no effect at first, because the cluster didn't manage one of the planned resources.
    fn changes_while_unmanaged(&self, recent: &[Cause]) -> Vec<Reason> {
        let is_unmanaged = |moment: &Moment, change: &PlannedChange| matches!(&change.action, PlannedAction::Resource(planned) if moment.is_unmanaged(&planned.resource));
        let held = self.planned.iter().filter(|change| self.before.is_some_and(|(before, _)| is_unmanaged(before, change)));
        let held: Vec<PlannedChange> = held.cloned().collect();
        let is_held = |place: &Place| held.iter().any(|change| is_unmanaged(&place.moment, change));
        let delayed = |cause: Cause, place: Option<&Place>| {
            let bearing = Bearing::Delayed { input: place.map(|place| place.name.clone()) };
            Reason::Change { chains: self.facts.leading_from(&cause), cause, bearing }
        };
        // The inputs of that time and the one before them, the oldest first.
        let mut places = Vec::new();
        for (at, place) in self.timeline.earlier(self.at) {
            places.push((at, place));
            if !is_held(place) {
                break;
            }
        }
        places.reverse();
        let [(first_at, first), _, ..] = places[..] else { return Vec::new() };
        let trial = Trial { planned: &held, now: (self.now, self.new), before: None };
        let mut reasons = Vec::new();
        let document = Document::at(first_at, self.read);
        if let Some((old, new)) = document.configuration().zip(self.new.configuration()) {
            for part in trial.parts(old, new) {
                let changed = with_parts(old, new, from_ref(&part));
                let lacks_it = |(at, _): &(usize, &Place)| {
                    Document::at(*at, self.read).configuration().is_none_or(|cib| !has_change(cib, old, &changed))
                };
                let since = places.partition_point(lacks_it);
                if let Some([(_, before), (_, place)]) = since.checked_sub(1).and_then(|before| places.get(before..=since)) {
                    let (author, changes) = (
                        Author::of_change(&before.moment, &place.moment),
                        commands(old, new, from_ref(&part), &self.timeline.secrets),
                    );
                    reasons.push(delayed(Cause::Configuration { author, changes }, Some(place)));
                }
            }
        }
        for change in trial.attributes(changed_attributes(&first.moment, self.now)) {
            let has_it = |(_, place): &&(usize, &Place)| place.moment.attribute(change.node, change.name) == change.new;
            if let Some((_, place)) = places.iter().rev().take_while(has_it).last() {
                reasons.push(delayed(change.to_cause(), Some(place)));
            }
        }
        let is_event = |cause: &Cause| {
            matches!(cause, Cause::Failure { .. } | Cause::Ticket { .. } | Cause::Node { change: NodeChange::Lost, .. })
                && !self.facts.leading_from(cause).is_empty()
        };
        let recent: Vec<&Cause> = recent.iter().filter(|cause| is_event(cause)).collect();
        let events = causes(Some(&first.moment), self.now, Vec::new())
            .into_iter()
            .filter(|cause| is_event(cause) && !recent.contains(&cause));
        reasons.extend(events.map(|cause| delayed(cause, None)));
        reasons
    }
}

/// The nodes and failures that causes tell of. Attributes change with them.
struct Told<'c> {
    nodes: BTreeMap<&'c str, NodeChange>,
    /// Resources with their nodes.
    failures: BTreeSet<(&'c str, &'c str)>,
}

impl<'c> Told<'c> {
    fn of(causes: &'c [Cause]) -> Self {
        let mut told = Self { nodes: BTreeMap::new(), failures: BTreeSet::new() };
        for cause in causes {
            let (operation, node) = match cause {
                Cause::Node { node, change } => {
                    told.nodes.insert(node, *change);
                    continue;
                }
                Cause::Failure { operation } => (&operation.key, &operation.node),
                Cause::Forgotten { operation, node } => (operation, node),
                _ => continue,
            };
            told.failures.extend(resource_of(operation).map(|resource| (resource, node.as_str())));
        }
        told
    }

    fn explains(&self, change: &AttributeChange<'_>) -> bool {
        let is_of_node = self.nodes.get(change.node).is_some_and(|told| match told {
            NodeChange::Joined | NodeChange::Left | NodeChange::Lost => true,
            NodeChange::ShuttingDown => false,
            NodeChange::Standby | NodeChange::Active => change.name == "standby",
            NodeChange::Maintenance | NodeChange::Managed => change.name == "maintenance",
        });
        is_of_node || counted_resource(change.name).is_some_and(|resource| self.failures.contains(&(resource, change.node)))
    }
}

/// The erased records. Nodes that have lost the same ones are named together.
fn erasures(before: &Moment, now: &Moment) -> Vec<Reason> {
    let with_records: BTreeSet<&String> = now.records.places().map(|(_, node)| node).collect();
    let mut groups: BTreeMap<Option<Vec<String>>, Vec<String>> = BTreeMap::new();
    for (node, resources) in erased_records(before, now) {
        let is_all = resources.len() > 1 && !with_records.contains(node);
        groups.entry((!is_all).then(|| resources.into_iter().cloned().collect())).or_default().push(node.clone());
    }
    groups
        .into_iter()
        .map(|(resources, nodes)| Reason::Erased { resources, nodes, may_be_refresh: !now.marks.names_requests })
        .collect()
}
