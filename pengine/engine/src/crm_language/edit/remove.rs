//! Removes elements, with everything that can't be without them.

use rustc_hash::FxHashSet;

use super::{EditError, REFERENCES, find};
use crate::agent::is_connection_agent;
use crate::cib::edit::is_resource;
use crate::cib::{EditableCib, ElementId, ElementRef};
use crate::crm_language::command::CommandKind;

/// Removes elements, and what can't be without them: constraints, and groups and clones that would be empty. Members of a removed group
/// or clone stay, unless they are named too. Returns the ids of everything that was removed.
///
/// # Errors
///
/// If there is no element with an id. Then nothing is removed.
pub fn remove(cib: &mut EditableCib, ids: &[String]) -> Result<Vec<String>, EditError> {
    let named: Vec<(CommandKind, ElementId)> = ids.iter().map(|id| find(cib, id)).collect::<Result<_, _>>()?;
    let mut removed = Vec::new();
    let mut open: Vec<ElementId> = named.into_iter().map(|(_, element)| element).collect();
    open.extend(ids.iter().flat_map(|id| of_remote_node(cib, id)));
    open.reverse();
    while let Some(element) = open.pop() {
        let at = cib.element(element);
        let Some(parent) = at.parent().map(ElementRef::element_id) else { continue };
        removed.extend(at.attr("uname").or(at.id()).map(str::to_owned));
        let members: Vec<ElementId> =
            at.children().filter(|child| is_resource(child.name())).map(ElementRef::element_id).collect();
        let resources = cib.section_mut("resources");
        members.into_iter().for_each(|member| cib.tree_mut().move_to(member, resources));
        cib.tree_mut().remove(element);
        let container = cib.element(parent);
        if is_resource(container.name()) && !container.children().any(|child| is_resource(child.name())) {
            open.push(parent);
        }
    }
    removed.dedup();
    let gone: FxHashSet<String> = removed.iter().cloned().collect();
    removed.extend(remove_references(cib, &gone));
    Ok(removed)
}

/// If a name is that of a remote node: its connection, its entry among the nodes, and the constraints and fencing levels about it.
fn of_remote_node(cib: &EditableCib, name: &str) -> Vec<ElementId> {
    let in_section = |section| cib.section(section).into_iter().flat_map(ElementRef::children);
    let is_connection = |at: &ElementRef<'_>| {
        at.id() == Some(name)
            && is_connection_agent(at.attr("class").unwrap_or_default(), at.attr("provider"), at.attr("type").unwrap_or_default())
    };
    let Some(connection) = in_section("resources").find(is_connection) else { return Vec::new() };
    let others = ["nodes", "constraints", "fencing-topology"].into_iter().flat_map(in_section);
    let about_it = others.filter(|at| ["uname", "node", "target"].into_iter().any(|attribute| at.attr(attribute) == Some(name)));
    std::iter::once(connection).chain(about_it).map(ElementRef::element_id).collect()
}

/// Removes constraints and tags that name removed elements. Sets lose only the members that are gone.
fn remove_references(cib: &mut EditableCib, gone: &FxHashSet<String>) -> Vec<String> {
    let is_gone = |id: Option<&str>| id.is_some_and(|id| gone.contains(id));
    let mut removed = Vec::new();
    let owners: Vec<ElementId> = ["constraints", "tags"]
        .into_iter()
        .filter_map(|section| cib.section(section))
        .flat_map(|section| section.children().map(ElementRef::element_id).collect::<Vec<_>>())
        .collect();
    for owner in owners {
        let at = cib.element(owner);
        let names_gone = REFERENCES.iter().any(|name| is_gone(at.attr(name)));
        let lost =
            at.descendants().filter(|element| matches!(element.name(), "resource_ref" | "obj_ref") && is_gone(element.id()));
        let lost: Vec<ElementId> = lost.map(ElementRef::element_id).collect();
        let has_lost = !lost.is_empty();
        lost.into_iter().for_each(|reference| cib.tree_mut().remove(reference));
        let empty = cib.element(owner).children_named("resource_set").filter(|set| set.children().next().is_none());
        let empty: Vec<ElementId> = empty.map(ElementRef::element_id).collect();
        empty.into_iter().for_each(|set| cib.tree_mut().remove(set));
        let left =
            cib.element(owner).descendants().filter(|element| matches!(element.name(), "resource_ref" | "obj_ref")).count();
        let needed = if matches!(cib.element(owner).name(), "rsc_colocation" | "rsc_order") { 2 } else { 1 };
        if names_gone || has_lost && left < needed {
            removed.extend(cib.element(owner).id().map(str::to_owned));
            cib.tree_mut().remove(owner);
        }
    }
    removed
}
