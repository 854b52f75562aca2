//! What led to a decision. Not all that has changed since the input before did, and some causes are older than that input.

use std::collections::{BTreeMap, BTreeSet};
use std::slice::from_ref;

use super::cause::{Author, Cause, NodeChange, causes, changed_attributes, erased_records};
use super::decision::{FollowedChange, Selection};
use super::moment::{Moment, PlannedChange};
use super::outcome::Outcome;
use super::request::Requested;
use super::timeline::{Place, Timeline};
use super::trial::{AttributeChange, Document, Trial, commands, has_change, with_parts};
use crate::analysis::record::LAST_ENTRY;
use crate::cib::is_instance;
use crate::model::PrintedKey;
use crate::report::document::{NodeVerb, PlannedAction};

/// How the names of attributes begin that count failures.
const FAIL_COUNT: &str = "fail-count-";

/// A reason for a decision.
#[derive(Debug, Clone, PartialEq)]
pub(super) enum Reason {
    /// A user asked for something.
    Request(Requested),
    /// Something has changed since the input before.
    Change(Cause),
    /// Something has changed while the cluster didn't manage a resource. `input` is the first one that shows it.
    ChangeWhileUnmanaged { input: String, cause: Cause },
    /// A node that had to be fenced is known to be down.
    Fenced(String),
    /// The records of resources are gone. `resources` is `None` for all that these nodes had.
    Erased { resources: Option<Vec<String>>, nodes: Vec<String> },
    /// The planned starts of these resources were not needed.
    FoundRunning(Vec<String>),
    /// What the plan itself says.
    OfPlan(String),
}

/// Whether something has happened that is worth telling even if nothing was planned.
pub(super) fn is_event(before: &Moment, now: &Moment, selection: Selection<'_>) -> bool {
    let is_selected = |resource: Option<&str>, node: &str| {
        selection.resource.is_none_or(|name| resource.is_some_and(|resource| is_instance(resource, name)))
            && selection.node.is_none_or(|name| name == node)
    };
    let is_wanted = |cause: &Cause| match cause {
        Cause::Failure { operation } => is_selected(resource_of(&operation.key), &operation.node),
        Cause::Node { node, .. } => is_selected(None, node),
        Cause::Forgotten { operation, node } => {
            operation.strip_suffix(LAST_ENTRY).is_some_and(|name| is_selected(Some(name), node))
        }
        _ => false,
    };
    causes(Some(before), now, Vec::new()).iter().any(is_wanted) || fenced(before, now).any(|node| is_selected(None, node))
}

fn resource_of(operation: &str) -> Option<&str> {
    PrintedKey::parse(operation).map(|key| key.resource)
}

fn fenced<'m>(before: &'m Moment, now: &'m Moment) -> impl Iterator<Item = &'m str> {
    let down = now.nodes.values().filter(|node| !node.online && !node.unclean).map(|node| node.name.as_str());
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
    pub read: &'i dyn Fn(usize) -> Option<String>,
}

impl Inquiry<'_> {
    /// `causes` has all that has changed since the input before.
    pub(super) fn reasons(&self, causes: &[Cause], called_off: &[FollowedChange]) -> Vec<Reason> {
        let mut reasons = self.changes_while_unmanaged();
        if let Some(before) = self.before {
            reasons.extend(self.recent(before, causes));
        }
        let is_told = reasons.iter().any(|reason| matches!(reason, Reason::Change(Cause::Configuration { .. })));
        if let Some(request) = self.now.request.clone().filter(|_| !is_told) {
            reasons.insert(0, Reason::Request(request));
        }
        if reasons.is_empty() {
            reasons = self.without_event();
        }
        let found = called_off.iter().filter(|followed| followed.outcome == Some(Outcome::FoundRunning));
        let mut found: Vec<String> = found.map(|followed| followed.change.subject().to_owned()).collect();
        let mut seen = BTreeSet::new();
        found.retain(|name| seen.insert(name.clone()));
        reasons.extend((!found.is_empty()).then_some(Reason::FoundRunning(found)));
        reasons
    }

    fn without_event(&self) -> Vec<Reason> {
        let Some((before, _)) = self.before else { return vec![Reason::Change(Cause::Beginning)] };
        if self.now.continues(before) {
            return vec![Reason::Change(Cause::Continuation)];
        }
        let of_plan: BTreeSet<&String> = self.planned.iter().filter_map(|change| Some(&change.reason()?.text)).collect();
        if of_plan.is_empty() {
            vec![Reason::Change(Cause::Unknown)]
        } else {
            of_plan.into_iter().cloned().map(Reason::OfPlan).collect()
        }
    }

    /// The reasons among the changes since the input before.
    fn recent(&self, (before, old): (&Moment, &Document<'_>), causes: &[Cause]) -> Vec<Reason> {
        let trial = Trial { planned: self.planned, now: (self.now, self.new), before: Some((before, old)) };
        let fenced: BTreeSet<&str> = fenced(before, self.now).collect();
        let mut reasons: Vec<Reason> = fenced.iter().map(|node| Reason::Fenced((*node).to_owned())).collect();
        for cause in causes {
            let cause = match cause {
                Cause::Node { node, change: NodeChange::Left } if fenced.contains(node.as_str()) => continue,
                Cause::Forgotten { operation, .. } if operation.ends_with(LAST_ENTRY) => continue,
                Cause::Attribute { .. } | Cause::Continuation | Cause::Unknown | Cause::Beginning => continue,
                // Under `pengined`, each change that a person made is told.
                Cause::Configuration { author, changes } if !self.planned.is_empty() && self.now.request.is_none() => {
                    let tried = old.configuration().zip(self.new.configuration());
                    let changes = tried.map_or_else(|| changes.clone(), |(old, new)| commands(old, new, &trial.parts(old, new)));
                    if changes.is_empty() {
                        continue;
                    }
                    Cause::Configuration { author: author.clone(), changes }
                }
                other => other.clone(),
            };
            reasons.push(Reason::Change(cause));
        }
        reasons.extend(erasures(before, self.now));
        if !self.planned.is_empty() {
            let mut attributes = changed_attributes(before, self.now);
            let told = Told::of(causes);
            attributes.retain(|change| !fenced.contains(change.node) && !told.explains(change));
            reasons.extend(trial.attributes(attributes).iter().map(|change| Reason::Change(change.to_cause())));
        }
        reasons
    }

    /// The changes that had no effect at first, because the cluster didn't manage one of the planned resources.
    fn changes_while_unmanaged(&self) -> Vec<Reason> {
        let is_held = |place: &Place| {
            self.planned.iter().any(|change| matches!(&change.action, PlannedAction::Resource(planned) if place.moment.is_unmanaged(&planned.resource)))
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
        let trial = Trial { planned: self.planned, now: (self.now, self.new), before: None };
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
                    let (author, changes) =
                        (Author::of_change(&before.moment, &place.moment), commands(old, new, from_ref(&part)));
                    reasons.push(Reason::ChangeWhileUnmanaged {
                        input: place.name.clone(),
                        cause: Cause::Configuration { author, changes },
                    });
                }
            }
        }
        for change in trial.attributes(changed_attributes(&first.moment, self.now)) {
            let has_it = |(_, place): &&(usize, &Place)| place.moment.attribute(change.node, change.name) == change.new;
            if let Some((_, place)) = places.iter().rev().take_while(has_it).last() {
                reasons.push(Reason::ChangeWhileUnmanaged { input: place.name.clone(), cause: change.to_cause() });
            }
        }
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

/// The resource whose failures an attribute counts.
pub(super) fn counted_resource(attribute: &str) -> Option<&str> {
    attribute.strip_prefix(FAIL_COUNT)?.split('#').next()
}

/// The erased records. Nodes that have lost the same ones are named together.
fn erasures(before: &Moment, now: &Moment) -> Vec<Reason> {
    let with_records: BTreeSet<&String> = now.records.places().map(|(_, node)| node).collect();
    let mut groups: BTreeMap<Option<Vec<String>>, Vec<String>> = BTreeMap::new();
    for (node, resources) in erased_records(before, now) {
        let is_all = resources.len() > 1 && !with_records.contains(node);
        groups.entry((!is_all).then(|| resources.into_iter().cloned().collect())).or_default().push(node.clone());
    }
    groups.into_iter().map(|(resources, nodes)| Reason::Erased { resources, nodes }).collect()
}
