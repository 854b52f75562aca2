//! Finds out which differences between two inputs have led to a plan, by planning without them.
//!
//! Agents and tools change attributes and options all the time. That such a change came before a plan doesn't make it the cause.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::slice::from_ref;

use super::cause::{changed_attributes, counted_resource};
use super::moment::{Moment, PlannedChange};
use crate::agent::SecretNames;
use crate::cib::{Cib, EditableCib, ElementId, ElementRef, date_passes, is_instance, write_xml};
use crate::crm_language::{CommandChange, difference, difference_hiding};
use crate::model::BanReason;

/// How many differences are tried one by one. Each needs a plan of its own.
pub(super) const MOST_TRIALS: usize = 16;

/// The text of an input. It is read when it is needed.
pub(super) struct Document<'r> {
    at: usize,
    read: &'r dyn Fn(usize) -> Option<String>,
    whole: OnceCell<Option<EditableCib>>,
    configuration: OnceCell<Option<EditableCib>>,
}

impl<'r> Document<'r> {
    pub(super) fn at(at: usize, read: &'r dyn Fn(usize) -> Option<String>) -> Self {
        Self { at, read, whole: OnceCell::new(), configuration: OnceCell::new() }
    }

    fn whole(&self) -> Option<&EditableCib> {
        self.whole.get_or_init(|| EditableCib::parse(&(self.read)(self.at)?).ok()).as_ref()
    }

    /// The input with the time zone of a moment.
    pub(super) fn for_planning(&self, moment: &Moment) -> Option<Cib> {
        parse_for((self.read)(self.at)?, moment)
    }

    /// The input without what an earlier version of `pengined` has added only for planning.
    pub(super) fn configuration(&self) -> Option<&EditableCib> {
        let cleaned = || {
            let mut cib = self.whole()?.clone();
            let is_added = |element: &ElementRef<'_>| {
                matches!(element.name(), "rsc_location" | "meta_attributes")
                    && element.id().and_then(BanReason::of_old_id).is_some()
            };
            for element in cib.root().descendants().filter(is_added).map(ElementRef::element_id).collect::<Vec<_>>() {
                cib.tree_mut().remove(element);
            }
            Some(cib)
        };
        self.configuration.get_or_init(cleaned).as_ref()
    }
}

fn parse_for(text: String, moment: &Moment) -> Option<Cib> {
    let mut cib = Cib::parse(text).ok()?;
    cib.set_time_zone(&moment.zone);
    Some(cib)
}

/// A plan whose causes are wanted.
pub(super) struct Trial<'t> {
    pub planned: &'t [PlannedChange],
    pub now: (&'t Moment, &'t Document<'t>),
    /// The input before, if the differences have come since then.
    pub before: Option<(&'t Moment, &'t Document<'t>)>,
}

/// A transient attribute that has changed.
#[derive(Debug, Clone)]
pub(super) struct AttributeChange<'a> {
    pub node: &'a str,
    pub name: &'a str,
    pub old: Option<&'a str>,
    pub new: Option<&'a str>,
}

impl Trial<'_> {
    /// The attributes that have led to the plan.
    pub(super) fn attributes<'a>(&self, changes: Vec<AttributeChange<'a>>) -> Vec<AttributeChange<'a>> {
        culprits(changes, |some| {
            let undo = |cib: &mut EditableCib| some.iter().for_each(|change| set_attribute(cib, change, change.old));
            self.matters(undo, |cib| some.iter().for_each(|change| set_attribute(cib, change, change.new)))
        })
    }

    /// The date conditions that have led to the plan. Each has the id of its constraint or resource, and whether it holds now.
    pub(super) fn dates(&self) -> BTreeSet<(String, bool)> {
        let ((now, document), Some((before, _))) = (self.now, self.before) else { return BTreeSet::new() };
        let sections =
            document.configuration().and_then(|cib| cib.section("configuration")).into_iter().flat_map(ElementRef::children);
        let turned = sections.flat_map(ElementRef::children).flat_map(|part| {
            part.descendants().filter(|at| at.name() == "date_expression").filter_map(move |date| {
                let [held, holds] = [before, now].map(|moment| date_passes(date, moment.zone.clone(), moment.time));
                (held != holds).then_some((part.id()?.to_owned(), holds))
            })
        });
        let turned: BTreeSet<(String, bool)> = turned.collect();
        let matters = || {
            let earlier = document.for_planning(before).map(|cib| Moment::of(&cib, &before.settings));
            earlier.is_some_and(|earlier| !self.planned.iter().all(|change| earlier.has_planned(change)))
        };
        if !turned.is_empty() && matters() { turned } else { BTreeSet::new() }
    }

    /// Whether the plan would differ if a resource still had its earlier records and fail counts on a node.
    pub(super) fn needs_failure(&self, resource: &str, node: &str) -> bool {
        let Some((before, old)) = self.before else { return false };
        let mut counts = changed_attributes(before, self.now.0);
        counts.retain(|change| change.node == node && counted_resource(change.name) == Some(resource));
        let undo = |cib: &mut EditableCib| {
            counts.iter().for_each(|change| set_attribute(cib, change, change.old));
            let Some(failed) = history_of(cib, resource, node) else { return };
            let (failed, list) = (failed.element_id(), failed.parent().map(ElementRef::element_id));
            cib.tree_mut().remove(failed);
            if let Some(earlier) = old.whole().and_then(|old| history_of(old, resource, node)) {
                cib.tree_mut().add_copy(list, earlier);
            }
        };
        plan_after(self.now, undo).is_some_and(|without| !self.planned.iter().all(|change| without.has_planned(change)))
    }

    /// The parts of the configuration that differ from an older one and have led to the plan.
    pub(super) fn parts(&self, old: &EditableCib, new: &EditableCib) -> Vec<Part> {
        let (old_parts, new_parts) = (parts(old), parts(new));
        let text = |parts: &BTreeMap<Part, ElementRef<'_>>, part| parts.get(part).copied().map(write_xml);
        let all: BTreeSet<&Part> = old_parts.keys().chain(new_parts.keys()).collect();
        let changed = all.into_iter().filter(|part| text(&old_parts, part) != text(&new_parts, part));
        culprits(changed.cloned().collect(), |some| {
            let changed = with_parts(old, new, some);
            self.matters(|cib| cib.merge(&changed, old), |cib| cib.merge(old, &changed))
        })
    }

    /// A difference matters if the plan needs it. But two events may each be enough for a plan, so it also matters if it alone would
    /// have changed one of the plan's resources.
    fn matters(&self, undo: impl Fn(&mut EditableCib), redo: impl Fn(&mut EditableCib)) -> bool {
        let Some(without) = plan_after(self.now, undo) else { return true };
        if !self.planned.iter().all(|change| without.has_planned(change)) {
            return true;
        }
        self.before.is_some_and(|before| {
            let subjects: BTreeSet<&str> = self.planned.iter().map(PlannedChange::subject).collect();
            let is_new = |change: &PlannedChange| subjects.contains(change.subject()) && !before.0.has_planned(change);
            plan_after(before, redo).is_some_and(|alone| alone.changes.iter().any(is_new))
        })
    }
}

fn plan_after((moment, document): (&Moment, &Document<'_>), change: impl Fn(&mut EditableCib)) -> Option<Moment> {
    let mut cib = document.whole()?.clone();
    change(&mut cib);
    Some(Moment::of(&parse_for(cib.to_xml(), moment)?, &moment.settings))
}

/// The candidates that matter alone. If they only matter together, all of them.
fn culprits<T: Clone>(candidates: Vec<T>, matter: impl Fn(&[T]) -> bool) -> Vec<T> {
    if candidates.is_empty() || !matter(&candidates) {
        return Vec::new();
    }
    let tried = candidates.iter().filter(|one| (2..=MOST_TRIALS).contains(&candidates.len()) && matter(from_ref(one)));
    let single: Vec<T> = tried.cloned().collect();
    if single.is_empty() { candidates } else { single }
}

fn history_of<'c>(cib: &'c EditableCib, resource: &str, node: &str) -> Option<ElementRef<'c>> {
    let state = cib.root().child("status")?.children().find(|state| state.attr("uname") == Some(node))?;
    state.descendants().find(|at| at.name() == "lrm_resource" && at.id().is_some_and(|id| is_instance(id, resource)))
}

fn set_attribute(cib: &mut EditableCib, change: &AttributeChange<'_>, value: Option<&str>) {
    let mut states = cib.root().child("status").into_iter().flat_map(|status| status.children_named("node_state"));
    let Some(state) = states.find(|state| state.attr("uname").or_else(|| state.id()) == Some(change.node)) else { return };
    let all = state.child("transient_attributes");
    let pairs = all.into_iter().flat_map(ElementRef::descendants).filter(|pair| pair.attr("name") == Some(change.name));
    let pairs: Vec<ElementId> = pairs.map(ElementRef::element_id).collect();
    let (state, all) = (state.element_id(), all.map(ElementRef::element_id));
    drop(states);
    let tree = cib.tree_mut();
    pairs.into_iter().for_each(|pair| tree.remove(pair));
    if let Some(value) = value {
        let id = format!("trial-{}-{}", change.node, change.name);
        let all = all.unwrap_or_else(|| tree.add_child(state, "transient_attributes"));
        let set = tree.add_child_with(all, "instance_attributes", &[("id", &format!("{id}-set"))]);
        tree.add_child_with(set, "nvpair", &[("id", &id), ("name", change.name), ("value", value)]);
    }
}

/// A part of a configuration that can change by itself: an element of a section, or a cluster option. It is known by the names and ids
/// on the way to it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Part(Vec<(String, Option<String>)>);

fn parts(cib: &EditableCib) -> BTreeMap<Part, ElementRef<'_>> {
    let part = |way: &[ElementRef<'_>]| Part(way.iter().map(|at| (at.name().to_owned(), at.id().map(str::to_owned))).collect());
    let mut found = BTreeMap::new();
    for section in cib.section("configuration").into_iter().flat_map(ElementRef::children) {
        for element in section.children() {
            if section.name() == "crm_config" {
                found.extend(element.children().map(|option| (part(&[section, element, option]), option)));
            } else {
                found.insert(part(&[section, element]), element);
            }
        }
    }
    found
}

/// The old configuration with some parts of the new one.
pub(super) fn with_parts(old: &EditableCib, new: &EditableCib, wanted: &[Part]) -> EditableCib {
    let (mut result, old_parts, new_parts) = (old.clone(), parts(old), parts(new));
    let Some(configuration) = old.section("configuration").map(ElementRef::element_id) else { return result };
    let tree = result.tree_mut();
    for part in wanted {
        let replaced = old_parts.get(part).map(|element| element.element_id());
        if let (Some(element), Some((_, way))) = (new_parts.get(part), part.0.split_last()) {
            let parent = way.iter().fold(configuration, |parent, (name, id)| {
                let known = tree.get(parent).children().find(|child| child.name() == name && child.id() == id.as_deref());
                let id: Vec<(&str, &str)> = id.iter().map(|id| ("id", id.as_str())).collect();
                known.map(ElementRef::element_id).unwrap_or_else(|| tree.add_child_with(parent, name, &id))
            });
            let copy = tree.add_copy(Some(parent), *element);
            replaced.into_iter().for_each(|replaced| tree.move_before(copy, replaced));
        }
        replaced.into_iter().for_each(|replaced| tree.remove(replaced));
    }
    result
}

/// What these parts have changed, as commands.
pub(super) fn commands(old: &EditableCib, new: &EditableCib, parts: &[Part], secrets: &SecretNames) -> Vec<CommandChange> {
    if parts.is_empty() { Vec::new() } else { difference_hiding(old, &with_parts(old, new, parts), secrets) }
}

/// Whether a configuration has the change from `old` to `changed` already.
pub(super) fn has_change(cib: &EditableCib, old: &EditableCib, changed: &EditableCib) -> bool {
    let mut merged = cib.clone();
    merged.merge(old, changed);
    difference(cib, &merged).is_empty()
}
