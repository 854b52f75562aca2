//! Finds the part of a cluster that may matter for some expectations.

use std::collections::{BTreeMap, BTreeSet};

use super::ballast::add_ballast;
use super::{Act, Aim, Course, Miss};
use crate::analysis::attribute_sources::sources_of;
use crate::analysis::record::Entry;
use crate::cib::edit::is_resource;
use crate::cib::{Cib, ConfiguredResource, ElementRef, TieGraph, TieKind, makes_node, names_in};
use crate::model::{Cluster, SchedulerState, Settings};
use crate::read::history::matching::base_name;

/// A cluster with fewer resources is always tried as a whole.
const FEW: usize = 30;

/// The cluster that doesn't do what is expected, and what is tied to the subjects of the expectations.
pub(super) struct Ties<'c> {
    pub cib: &'c Cib,
    pub settings: &'c Settings,
    pub cluster: &'c Cluster,
    pub course: &'c Course,
    pub aims: Vec<Aim>,
    /// The resources of the expectations, with all that is in them.
    pub subjects: BTreeSet<&'c str>,
    /// The resources for which also new settings are tried: the subjects, what they are in, their partners, and what has failed.
    pub near: Vec<ElementRef<'c>>,
    /// All tied resources and their templates, the near ones first.
    pub resources: Vec<ElementRef<'c>>,
    /// The constraints on them.
    pub constraints: Vec<ElementRef<'c>>,
    by_id: BTreeMap<&'c str, ElementRef<'c>>,
    /// The ids of the resources that constraints and groups tie to the subjects.
    tied: BTreeSet<&'c str>,
}

impl<'c> Ties<'c> {
    pub fn of(read: &'c SchedulerState<'c>, course: &'c Course, aims: Vec<Aim>, misses: &[Miss]) -> Self {
        let (cib, settings, cluster) = (read.cib, read.settings, &read.cluster);
        let all: Vec<ElementRef<'c>> =
            below(cib, "resources").filter(|at| is_resource(at.name()) || at.name() == "template").collect();
        let by_id: BTreeMap<&str, ElementRef<'c>> = all.iter().filter_map(|&at| Some((at.id()?, at))).collect();
        let asked = aims.iter().flat_map(Aim::resources).chain(misses.iter().filter_map(|miss| miss.subject.as_deref()));
        let mut named: Vec<ElementRef<'c>> = asked.filter_map(|name| by_id.get(name).copied()).collect();
        let subjects: BTreeSet<&str> = named.iter().flat_map(|at| ids_in(*at)).collect();
        let failed = failed_primitives(cib);
        let fences = !course.unfenced.is_empty() || course.steps.iter().any(|step| matches!(step.act, Act::Fence | Act::Unfence));
        // A node is fenced or put into standby for the failure of any resource. Any device may fence it.
        if fences || cluster.nodes.iter().any(|(_, node)| node.standby_on_fail) || named.is_empty() {
            named.extend(all.iter().filter(|at| is_device(**at) || at.id().is_some_and(|id| failed.contains(id))));
        }
        let graph = TieGraph::of(cib.root(), TieKind::affects_plans);
        let mut tied = graph.reach(named.iter().filter_map(|at| at.id()));
        let templates: Vec<&str> =
            tied.iter().filter_map(|id| ConfiguredResource::of(*by_id.get(id)?).template()?.id()).collect();
        tied.extend(templates);
        let is_on = |constraint: ElementRef<'_>, names: &BTreeSet<&str>| names_in(constraint).any(|name| names.contains(name));
        // A pattern, a tag or a misspelt name may mean any resource.
        let is_open = |constraint: ElementRef<'_>| {
            constraint.attr("rsc-pattern").is_some() || names_in(constraint).any(|name| !by_id.contains_key(name))
        };
        let may_fence = |constraint: ElementRef<'_>| fences && constraint.attr("loss-policy") == Some("fence");
        let constraints = cib.section("constraints").into_iter().flat_map(ElementRef::children);
        let mut constraints: Vec<ElementRef<'c>> =
            constraints.filter(|&at| is_on(at, &tied) || is_open(at) || may_fence(at)).collect();

        let family = named.iter().flat_map(|at| at.ancestry()).filter(|at| is_resource(at.name())).filter_map(ElementRef::id);
        let family: BTreeSet<&str> = family.chain(subjects.iter().copied()).collect();
        constraints.sort_by_key(|&at| !is_on(at, &family));
        let partners: BTreeSet<&str> =
            constraints.iter().filter(|&&at| is_on(at, &family)).flat_map(|&at| names_in(at)).collect();
        let distance = |at: &ElementRef<'_>| match at.id().unwrap_or_default() {
            id if family.contains(id) => 0,
            id if partners.contains(id) || (failed.contains(id) && tied.contains(id)) => 1,
            id if tied.contains(id) => 2,
            _ => 3,
        };
        // Whatever has needs may take room from the subjects. In a large cluster, only the room that it takes is kept.
        let users = Vec::from_iter(
            cluster.top.iter().filter(|&&top| cluster.leaves(top).into_iter().any(|leaf| cluster.needs(leaf).next().is_some())),
        );
        let users = users.iter().filter(|_| users.len() < FEW).map(|&&top| cluster[top].xml_id.as_str());
        let parts = constraints.iter().flat_map(|constraint| constraint.descendants());
        let tested = BTreeSet::from_iter(parts.filter_map(|part| part.attr("attribute")).filter(|name| !name.starts_with('#')));
        let further = graph.reach(users.chain(tested.into_iter().flat_map(|name| sources_of(cib, name))));
        let is_further = |at: &ElementRef<'_>| at.id().is_some_and(|id| further.contains(id));
        let mut resources: Vec<ElementRef<'c>> = all.into_iter().filter(|at| is_further(at) || distance(at) < 3).collect();
        resources.sort_by_key(distance);
        let near = resources.iter().copied().filter(|at| distance(at) < 2 && at.name() != "template").collect();
        Self { cib, settings, cluster, course, aims, subjects, near, resources, constraints, by_id, tied }
    }

    pub fn resource(&self, id: &str) -> Option<ElementRef<'c>> {
        self.by_id.get(id).copied()
    }

    /// The resource that a constraint should name for one. What is in a clone or bundle can't be placed by itself.
    pub fn placeable(&self, id: &str) -> Option<ElementRef<'c>> {
        let resource = self.resource(id)?;
        Some(resource.ancestry().find(|at| matches!(at.name(), "clone" | "master" | "bundle")).unwrap_or(resource))
    }

    /// Whether the expectations want a primitive to be stopped or demoted anywhere.
    pub fn may_go_down(&self, primitive: &str) -> bool {
        let mut named = self.aims.iter().filter_map(|aim| match aim {
            Aim::Down(resource) | Aim::Place { resource, is_wanted: false, .. } => self.resource(resource),
            _ => None,
        });
        named.any(|resource| ids_in(resource).any(|id| id == primitive))
    }

    /// Whether a resource has nothing to do with the subjects, apart from the room that it takes.
    pub fn is_bystander(&self, id: &str) -> bool {
        !self.tied.contains(id)
    }

    pub fn is_promotable(&self, id: &str) -> bool {
        let id = self.placeable(id).and_then(ElementRef::id).unwrap_or(id);
        self.cluster.find_for_constraint(id).is_some_and(|resource| self.cluster.is_promotable(resource))
    }

    /// The entries of the nodes in the configuration.
    pub fn nodes(&self) -> impl Iterator<Item = ElementRef<'c>> + use<'c> {
        self.cib.section("nodes").into_iter().flat_map(|nodes| nodes.children_named("node"))
    }

    /// The node attributes that the rules of the constraints read, each with a value that it is compared with.
    pub fn tested_attributes(&self) -> BTreeSet<(&'c str, Option<&'c str>)> {
        let parts = self.constraints.iter().flat_map(|constraint| constraint.descendants());
        let tests = parts.filter_map(|at| Some((at.attr("attribute").or_else(|| at.attr("score-attribute"))?, at.attr("value"))));
        tests.filter(|(name, _)| !name.starts_with('#')).collect()
    }

    /// A copy of a large CIB without the resources that don't matter, if there are such. It is much faster to try.
    pub fn excerpt(&self, cib: &Cib) -> Option<Cib> {
        if self.by_id.len() < FEW || self.resources.len() * 2 > self.by_id.len() {
            return None;
        }
        let tied: BTreeSet<&str> = self.resources.iter().filter_map(|at| at.id()).collect();
        let is_needed = |top: &ElementRef<'c>| {
            top.name() == "template"
                || top.descendants().any(|at| is_device(at) || makes_node(at) || at.id().is_some_and(|id| tied.contains(id)))
        };
        let tops = self.cib.resources().into_iter().flat_map(ElementRef::children);
        let dropped: BTreeSet<&str> = tops.filter(|top| !is_needed(top)).flat_map(ids_in).collect();
        let mut excerpt = cib.without(|at| match at.name() {
            "lrm_resource" => at.id().is_some_and(|name| dropped.contains(base_name(name))),
            name if name.starts_with("rsc_") => names_in(at).any(|name| dropped.contains(name)),
            name => is_resource(name) && at.id().is_some_and(|id| dropped.contains(id)),
        });
        add_ballast(&mut excerpt, self.cluster, self.course, &dropped);
        Some(excerpt)
    }
}

impl Aim {
    fn resources(&self) -> Vec<&str> {
        match self {
            Self::Place { resource, .. } | Self::Down(resource) | Self::Resource(resource) => vec![resource],
            Self::Together { resource, other, .. } | Self::Order { first: (_, resource), then: (_, other) } => {
                vec![resource, other]
            }
            Self::Standby(_) | Self::Fenced(_) => Vec::new(),
        }
    }
}

pub(super) fn below<'c>(cib: &'c Cib, section: &str) -> impl Iterator<Item = ElementRef<'c>> + use<'c> {
    cib.section(section).into_iter().flat_map(ElementRef::descendants)
}

/// The ids of a resource and of the resources in it.
pub(super) fn ids_in(resource: ElementRef<'_>) -> impl Iterator<Item = &str> {
    resource.descendants().filter(|at| is_resource(at.name())).filter_map(ElementRef::id)
}

pub(super) fn is_device(resource: ElementRef<'_>) -> bool {
    ConfiguredResource::of(resource).is_fence_device()
}

/// The primitives that have a failure or a fail count, each with the node.
pub(super) fn failures(cib: &Cib) -> BTreeSet<(&str, &str)> {
    let states = cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
    let of_state = |state| {
        let name = |at| match ElementRef::name(at) {
            "nvpair" => at.attr("name")?.strip_prefix("fail-count-")?.split('#').next(),
            "lrm_rsc_op" if Entry::read(at).has_failed() => at.parent()?.id(),
            _ => None,
        };
        ElementRef::descendants(state).filter_map(name).filter_map(move |name| Some((base_name(name), state.attr("uname")?)))
    };
    states.flat_map(of_state).collect()
}

fn failed_primitives(cib: &Cib) -> BTreeSet<&str> {
    failures(cib).into_iter().map(|(primitive, _)| primitive).collect()
}
