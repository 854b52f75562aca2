//! Reads nodes and resources (`docs/behaviour/02-cluster-state.md` and `docs/behaviour/03-resources.md`).
//!
//! The order matters: nodes, the nodes of remote connections and guests, resources in document order, links to launchers,
//! sorting by priority.

pub mod bundle;
pub mod bundle_config;
pub mod clone;
pub mod connection_element;
pub mod connections;
pub mod definition;
pub mod meta;
pub mod properties;
pub mod removed;
pub mod requests;

use crate::base::limits::{Limits, UsedLimits};
use crate::cib::{ElementId, ElementRef};
use crate::model::{
    Definition, ElementKind, Group, Kind, NameSet, Problem, Resource, ResourceId, SchedulerState, Template, allow_nodes,
};
use crate::read::nodes;
use crate::read::resources::definition::{DefinitionSource, define};
use std::cmp::Reverse;

/// Returns how many instances or replicas a resource may have within the limits. Records a problem if that is fewer than it
/// wants.
fn limit_instances(
    run: &mut SchedulerState<'_>,
    resource: ResourceId,
    wanted: u32,
    reserve: fn(&mut UsedLimits, Limits, u32) -> u32,
) -> u32 {
    let allowed = reserve(&mut run.used_limits, run.settings.limits, wanted);
    if wanted > allowed {
        let id = run[resource].id.clone();
        run.diagnose(&id, Problem::TooManyInstances { resource: id.clone(), asked: wanted, most: allowed });
    }
    allowed
}

/// Reads nodes, resources and tags (PLACE-1 phases 2 to 6).
pub fn read(run: &mut SchedulerState<'_>) {
    run.cluster.unfencing = properties::unfencing_in_use(run.cib);
    nodes::read_nodes(run);
    let implicit = nodes::create_implicit_nodes(run);
    read_templates(run);
    read_resources(run, &implicit);
    connections::link_all(run);
    let resources = &run.cluster.resources;
    run.cluster.top.sort_by_key(|&top| Reverse(resources[top].priority));
    read_tags(run);
}

/// Reads the templates. If several have the same id, the first one counts.
fn read_templates(run: &mut SchedulerState<'_>) {
    for template in run.cib.resources().into_iter().flat_map(|resources| resources.children_named("template")) {
        if let Some(id) = template.id() {
            let element = template.element_id();
            run.cluster.templates.entry(id.to_owned()).or_insert_with(|| Template { element, users: NameSet::default() });
        }
    }
}

fn read_resources(run: &mut SchedulerState<'_>, implicit: &[ElementId]) {
    let cib = run.cib;
    for element in cib.resources().into_iter().flat_map(ElementRef::children) {
        let Some(id) = element.id() else {
            run.diagnose("", Problem::ResourceWithoutId { kind: element.name().to_owned() });
            continue;
        };
        if element.name() == "template" {
            continue;
        }
        if let Some(resource) = build(run, DefinitionSource::Document(element), None, None) {
            add_top(run, resource);
        } else {
            run.diagnose(id, Problem::InvalidResource { kind: element.name().to_owned(), resource: id.to_owned() });
        }
    }
    for &element in implicit {
        if let Some(resource) = build(run, DefinitionSource::Created(element), None, None) {
            add_top(run, resource);
        }
    }
}

/// Adds a top-level resource, and makes everything in it findable.
fn add_top(run: &mut SchedulerState<'_>, resource: ResourceId) {
    run.cluster.top.push(resource);
    index_tree(run, resource);
}

fn index_tree(run: &mut SchedulerState<'_>, resource: ResourceId) {
    for at in run.cluster.tree_of(resource) {
        run.cluster.index_id(at);
    }
}

fn read_tags(run: &mut SchedulerState<'_>) {
    let cib = run.cib;
    for tag in cib.section("tags").into_iter().flat_map(|tags| tags.children_named("tag")) {
        let Some(id) = tag.id() else { continue };
        let references = run.cluster.tags.entry(id.to_owned()).or_default();
        references.extend(tag.children_named("obj_ref").filter_map(ElementRef::id).map(str::to_owned));
    }
}

/// Builds a resource and everything inside it. Returns `None` if its configuration is invalid (RSC-20).
fn build<'c>(
    run: &mut SchedulerState<'c>,
    source: DefinitionSource<'c>,
    parent: Option<ResourceId>,
    instance: Option<u32>,
) -> Option<ResourceId> {
    let definition = define(run, source, instance)?;
    let resource = allocate(run, &definition, parent, instance);
    run[resource].meta = meta::read(run, resource).into();
    properties::derive_settings(run, resource);
    let built = match definition.kind {
        ElementKind::Primitive => clone::apply_agent_class(run, resource),
        ElementKind::Group => build_group(run, resource, source, instance),
        ElementKind::Clone => clone::build(run, resource, &definition),
        ElementKind::Bundle => bundle::build(run, resource, source),
    };
    built?;
    add_default_nodes(run, resource);
    properties::read_utilization(run, resource);
    if let Some(template) = definition.template.and_then(|name| run.cluster.templates.get_mut(&name)) {
        template.users.insert(definition.id);
    }
    Some(resource)
}

fn allocate(
    run: &mut SchedulerState<'_>,
    definition: &Definition,
    parent: Option<ResourceId>,
    instance: Option<u32>,
) -> ResourceId {
    let id = instance.map_or_else(|| definition.id.clone(), |number| format!("{}:{number}", definition.id));
    let resource = Resource {
        xml_id: definition.id.clone(),
        instance,
        parent,
        ops: definition.ops.clone(),
        sets: definition.sets.clone(),
        managed: !run.cluster.options.maintenance_mode,
        ..Resource::new(id, definition.element)
    };
    run.cluster.resources.alloc(resource)
}

fn build_group<'c>(
    run: &mut SchedulerState<'c>,
    group: ResourceId,
    source: DefinitionSource<'c>,
    instance: Option<u32>,
) -> Option<()> {
    let is_enabled = |name: &str, run: &SchedulerState<'_>| run[group].meta(name).and_then(crate::cib::parse_bool) != Some(false);
    let (collocated, ordered) = (is_enabled("collocated", run), is_enabled("ordered", run));
    run[group].kind = Kind::Group(Group { collocated, ordered });
    let DefinitionSource::Document(element) = source else { return None };
    for member in element.children_named("primitive") {
        if let Some(member) = build(run, DefinitionSource::Document(member), Some(group), instance) {
            run[group].children.push(member);
        }
    }
    (!run[group].children.is_empty()).then_some(())
}

/// Allows a resource on all nodes that exist so far, if the cluster is symmetric. Otherwise only the connections of guests are
/// allowed (RSC-22).
pub fn add_default_nodes(run: &mut SchedulerState<'_>, resource: ResourceId) {
    let is_guest_connection = run[resource].is_connection && run[resource].meta("container").is_some();
    let symmetric = run.cluster.options.symmetric_cluster;
    if !symmetric && !is_guest_connection || symmetric && run[resource].exclusive_discovery {
        return;
    }
    allow_nodes(run, resource, |node| !symmetric || node.discovery != crate::model::Discovery::Never);
}
