//! What `crm_resource` says about resources: their states, places, constraints and reasons.

use std::collections::BTreeSet;

use pengine::cib::{ElementRef, write_xml};
use pengine::explain::diagnose;
use pengine::report::monitor::{Section, Selection, View};
use pengine::{Cib, Settings, Snapshot};
use pengine_control::{AgentAnswer, AgentRequest, Reply, Request};
use pengine_controller::core::base_name;

use super::parameters::{element, parts};
use crate::session::{Session, ToolError, real_now, unexpected_reply};
use crate::xml;

/// For how many stopped resources `--why` gives the reasons at once. Each takes a plan.
const MOST_REASONS: usize = 20;

fn settings() -> Settings {
    Settings { now: real_now(), ..Settings::default() }
}

/// The resources that are part of no other one.
pub(crate) fn top_resources(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.section("resources").into_iter().flat_map(ElementRef::children).filter(|element| element.name() != "template")
}

/// All resources, or one, with their states.
pub(super) fn list(cib: &Cib, resource: Option<String>) -> String {
    let (view, mut selection) =
        (View { sections: [Section::Resources].into(), inactive: true, ..View::default() }, Selection::default());
    selection.resource = resource;
    Snapshot::read(cib, &settings()).monitor_selected(&view, &selection, real_now())
}

/// The ids of all primitives and their instances.
pub(super) fn instances(cib: &Cib) -> String {
    Snapshot::read(cib, &settings()).status().primitives().iter().flat_map(|primitive| [&primitive.id, "\n"]).collect()
}

pub(super) fn definition(mut cib: Cib, resource: &str) -> Result<String, ToolError> {
    element(&mut cib, resource).map(|element| write_xml(cib.element(element)))
}

/// The nodes where a resource is active, and whether it is promoted there.
pub(super) fn active_nodes(session: &mut Session<'_>, resource: &str) -> Result<Vec<(String, bool)>, ToolError> {
    match session.ask(&Request::Agent(AgentRequest::Locate { resource: resource.to_owned() }))? {
        Reply::Agent(AgentAnswer::Active { nodes }) => Ok(nodes),
        other => Err(unexpected_reply(other)),
    }
}

pub(super) fn locate(session: &mut Session<'_>, resource: &str, quiet: bool) -> Result<String, ToolError> {
    let nodes = active_nodes(session, resource)?;
    if nodes.is_empty() && !quiet && !session.is_xml {
        session.warnings += &format!("resource {resource} is NOT running\n");
    }
    let line = |(node, promoted): &(String, bool)| match (session.is_xml, quiet, promoted) {
        (true, _, true) => xml::text("node", &[("state", "promoted")], node),
        (true, _, false) => xml::text("node", &[], node),
        (false, true, _) => format!("{node}\n"),
        (false, false, true) => format!("resource {resource} is running on: {node} Promoted\n"),
        (false, false, false) => format!("resource {resource} is running on: {node}\n"),
    };
    let lines: String = nodes.iter().map(line).collect();
    Ok(if session.is_xml { xml::element("nodes", &[("resource", resource)], &lines) } else { lines })
}

/// The primitives that are active and have not failed, anywhere or on one node.
pub(super) fn active_primitives(cib: &Cib, node: Option<&str>) -> BTreeSet<String> {
    let status = Snapshot::read(cib, &settings()).status();
    let is_there = |name: &str| node.is_none_or(|node| name.eq_ignore_ascii_case(node));
    let active = status.primitives().into_iter().filter(|at| !at.failed && at.nodes.iter().any(|own| is_there(&own.name)));
    active.map(|primitive| base_name(&primitive.name).to_owned()).collect()
}

/// Says whether resources run, and explains one that is named, or those that don't.
pub(super) fn why(cib: &Cib, resource: Option<&str>, node: Option<&str>) -> Result<String, ToolError> {
    let (active, status) = (active_primitives(cib, node), Snapshot::read(cib, &settings()).status());
    let (mut out, mut explained, primitives) = (String::new(), 0, status.primitives());
    for id in resource.map_or_else(|| top_resources(cib).filter_map(ElementRef::id).collect(), |id| vec![base_name(id)]) {
        let parts = parts(cib, id)?;
        let own = primitives.iter().filter(|primitive| parts.is_located_by(&primitive.id));
        let own: Vec<bool> = own.map(|primitive| active.contains(base_name(&primitive.id))).collect();
        // One replica of a bundle is enough, like one instance of a clone.
        let runs = own.contains(&true) && (parts.bundle().is_some() || !own.contains(&false));
        let place = node.map(|node| format!(" on host {node}")).unwrap_or_default();
        out += &format!("Resource {id} is {}running{place}\n", if runs { "" } else { "not " });
        if resource.is_some() || !runs && explained < MOST_REASONS {
            explained += 1;
            out += &xml::indented(&diagnose(cib, &settings(), id, node).map_err(ToolError::no_such)?.to_text());
        }
    }
    Ok(out)
}

/// The locations and colocations of a resource and of what contains it. With `follows`, also those of the resources that they name.
pub(super) fn constraints(mut cib: Cib, resource: &str, follows: bool) -> Result<String, ToolError> {
    let own = element(&mut cib, resource)?;
    let top = std::iter::successors(Some(cib.element(own)), |at| at.parent()).take_while(|at| at.name() != "resources").last();
    let mut open: Vec<&str> = top.into_iter().flat_map(ElementRef::descendants).filter_map(ElementRef::id).collect();
    let mut seen: BTreeSet<&str> = open.iter().copied().collect();
    let mut left: Vec<ElementRef<'_>> = cib.section("constraints").into_iter().flat_map(ElementRef::children).collect();
    let (mut locations, mut colocations) = (String::new(), String::new());
    while !open.is_empty() {
        let names: BTreeSet<&str> = std::mem::take(&mut open).into_iter().collect();
        for constraint in left.extract_if(.., |constraint| resources_of(*constraint).any(|name| names.contains(name))) {
            let (text, named) = (|name| constraint.attr(name).unwrap_or("rule"), resources_of(constraint).collect::<Vec<_>>());
            let (id, score) = (text("id"), text("score"));
            match constraint.name() {
                "rsc_location" => {
                    locations += &format!("  * Node {} (score={score}, id={id}, rsc={})\n", text("node"), named.join(" "))
                }
                "rsc_colocation" => {
                    colocations += &format!("  * {} (score={score}, id={id})\n", named.join(" with "));
                    open.extend(named.into_iter().filter(|name| follows && seen.insert(name)));
                }
                _ => {}
            }
        }
    }
    let sections = [("Locations", locations), ("Colocations", colocations)].into_iter().filter(|(_, lines)| !lines.is_empty());
    Ok(sections.flat_map(|(title, lines)| [format!("{title}:\n"), lines]).collect())
}

fn resources_of(constraint: ElementRef<'_>) -> impl Iterator<Item = &str> {
    let in_sets = constraint.descendants().filter(|part| part.name() == "resource_ref").filter_map(ElementRef::id);
    ["rsc", "with-rsc"].into_iter().filter_map(move |name| constraint.attr(name)).chain(in_sets)
}
