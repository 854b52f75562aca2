//! What a change does to resources that nobody has asked about.

use std::collections::{BTreeMap, BTreeSet};

use super::ties::Ties;
use super::{Act, Course, Step};
use crate::analysis::explain::Part;
use crate::model::Role;

/// Something that happens to another primitive only because of a change.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum SideEffect {
    /// It stops on these nodes, or doesn't start there.
    Stop {
        resource: String,
        nodes: Vec<String>,
    },
    Start {
        resource: String,
        nodes: Vec<String>,
    },
    /// It moves to these nodes.
    Move {
        resource: String,
        nodes: Vec<String>,
    },
    Restart {
        resource: String,
        nodes: Vec<String>,
    },
    Promote {
        resource: String,
        nodes: Vec<String>,
    },
    Demote {
        resource: String,
        nodes: Vec<String>,
    },
}

impl SideEffect {
    /// Where it leaves its primitive, or the first instance that it changes.
    pub(crate) fn to_part(&self) -> Part {
        let (resource, nodes, role, next_role) = match self {
            Self::Stop { resource, nodes } => (resource, nodes, Role::Started, Role::Stopped),
            Self::Start { resource, nodes } => (resource, nodes, Role::Stopped, Role::Started),
            Self::Move { resource, nodes } | Self::Restart { resource, nodes } => (resource, nodes, Role::Started, Role::Started),
            Self::Promote { resource, nodes } => (resource, nodes, Role::Unpromoted, Role::Promoted),
            Self::Demote { resource, nodes } => (resource, nodes, Role::Promoted, Role::Unpromoted),
        };
        let node = nodes.first().cloned();
        let is_there = !matches!(self, Self::Start { .. } | Self::Move { .. });
        let active_on = node.iter().filter(|_| is_there).cloned().collect();
        Part { resource: resource.clone(), active_on, assigned_to: node.filter(|_| next_role != Role::Stopped), role, next_role }
    }

    /// Whether a service or its primary is lost.
    pub(crate) fn is_loss(&self) -> bool {
        matches!(self, Self::Stop { .. } | Self::Demote { .. })
    }
}

/// Compares the course after a change with that without it. An action that a change only prevents is no side effect, unless it would
/// have brought a service up.
pub(super) fn side_effects(without: &Course, with: &Course, subjects: &BTreeSet<&str>) -> Vec<SideEffect> {
    let (old_steps, new_steps) = (steps_by_primitive(without), steps_by_primitive(with));
    let is_device = |name: &str| without.devices.contains(name) || with.devices.contains(name);
    let names = old_steps.keys().chain(new_steps.keys()).copied();
    let mut changed: BTreeSet<&str> = names.filter(|name| old_steps.get(name) != new_steps.get(name)).collect();
    // A service that goes down with a fenced node has no step of its own.
    let runs = |course: &Course, name: &str| course.places.get(name).is_some_and(|places| !places.is_empty());
    changed.extend(without.places.keys().map(String::as_str).filter(|name| runs(without, name) && !runs(with, name)));
    let effect = |name: &str| {
        let [first, old, new] =
            [&with.first_places, &without.places, &with.places].map(|places| places.get(name).cloned().unwrap_or_default());
        let nodes = |places: &BTreeMap<String, Role>, least: Role| -> BTreeSet<String> {
            places.iter().filter(|(_, role)| **role >= least).map(|(node, _)| node.clone()).collect()
        };
        let only = |one: &BTreeMap<String, Role>, other: &BTreeMap<String, Role>, least| {
            Vec::from_iter(&nodes(one, least) - &nodes(other, least))
        };
        let steps = new_steps.get(name).into_iter().flatten();
        let stopped: Vec<String> = steps
            .filter(|step| step.act == Act::Stop)
            .map(|step| step.node.clone())
            .filter(|node| new.contains_key(node))
            .collect();
        let (resource, come, gone) = (name.to_owned(), only(&new, &first, Role::Started), only(&first, &new, Role::Started));
        let promoted = only(&new, &first, Role::Promoted);
        Some(match () {
            () if new.len() < old.len() => SideEffect::Stop { resource, nodes: only(&old, &new, Role::Started) },
            () if nodes(&new, Role::Promoted).len() < nodes(&old, Role::Promoted).len() => {
                SideEffect::Demote { resource, nodes: only(&old, &new, Role::Promoted) }
            }
            () if !come.is_empty() && !gone.is_empty() => SideEffect::Move { resource, nodes: come },
            () if !promoted.is_empty() => SideEffect::Promote { resource, nodes: promoted },
            () if new.len() > old.len() && !come.is_empty() => {
                SideEffect::Start { resource, nodes: only(&new, &old, Role::Started) }
            }
            () if !come.is_empty() => SideEffect::Start { resource, nodes: come },
            () if !stopped.is_empty() => SideEffect::Restart { resource, nodes: stopped },
            () => return None,
        })
    };
    changed.into_iter().filter(|name| !subjects.contains(name) && !is_device(name)).filter_map(effect).collect()
}

/// Whether a change meets the expectations only by taking away one of their resources, or its primary. "No stop" also holds for a
/// resource that never starts, and nobody means that.
pub(super) fn loses_subject(without: &Course, with: &Course, ties: &Ties<'_>) -> bool {
    let highest = |course: &Course, name: &str| course.places.get(name).and_then(|places| places.values().max().copied());
    let is_lost = |name: &&&str| match (highest(without, name), highest(with, name)) {
        (Some(Role::Promoted), new) => new != Some(Role::Promoted),
        (old, new) => old.is_some() && new.is_none(),
    };
    ties.subjects.iter().filter(is_lost).any(|name| !ties.may_go_down(name))
}

fn steps_by_primitive(course: &Course) -> BTreeMap<&str, BTreeSet<&Step>> {
    let mut steps: BTreeMap<&str, BTreeSet<&Step>> = BTreeMap::new();
    for step in course.steps.iter().filter(|step| !matches!(step.act, Act::Fence | Act::Unfence)) {
        steps.entry(&step.subject).or_default().insert(step);
    }
    steps
}
