//! The section with the plan: each node and service before and after the transition, and what is planned for it.
//!
//! The search of the page finds the names of nodes in `<i>`, and actions and states in `<b>`.

use std::collections::{BTreeMap, HashMap};

use maud::{Markup, html};

use crate::analysis::interruption::Interruption;
use crate::report::document::{NodeAction, NodeStatus, NodeVerb, ResourceAction};

use super::nodes::{Node, SWITCH_ON, condition};
use super::services::{FAILED, Places, Service};

/// For how long each resource is away.
type Absences<'r> = HashMap<&'r str, Vec<String>>;

pub(super) fn section(nodes: &[Node<'_>], services: &[Service<'_>], interruptions: &[Interruption]) -> Markup {
    let mut absences = Absences::new();
    for interruption in interruptions {
        absences.entry(&interruption.resource).or_default().extend(interruption.to_text());
    }
    html! {
        section #plan {
            h2 { "Plan" }
            (table("Nodes", "Node", nodes, node_row))
            (table("Resources", "Resource", services, |service| service_row(service, &absences)))
        }
    }
}

fn table<T>(title: &str, kind: &str, entries: &[T], row: impl Fn(&T) -> Markup) -> Markup {
    html! {
        h3 { (title) }
        @if entries.is_empty() { p { "There are none." } } @else {
            table.plan.list {
                thead { tr { @for heading in [kind, "Before", "After", "Planned action and reason"] { th scope="col" { (heading) } } } }
                tbody { @for entry in entries { (row(entry)) } }
            }
        }
    }
}

/// Rows without a change have a class, so that the page can hide them.
fn row(changes: bool, name: &Markup, states: [Markup; 2], actions: impl Iterator<Item = Markup>) -> Markup {
    html! {
        tr class=[(!changes).then_some("same")] {
            th scope="row" { (name) }
            @for state in states { td { (state) } }
            td { @for (index, action) in actions.enumerate() { @if index > 0 { br; } (action) } }
        }
    }
}

fn node_row(node: &Node<'_>) -> Markup {
    let states = [node.before, node.after].map(|status| status.map(node_state).unwrap_or_default());
    row(node.changes(), &html! { i { (node.name) } }, states, node.actions.iter().copied().map(node_action))
}

fn node_state(node: &NodeStatus) -> Markup {
    let condition = condition(node);
    let class = match condition {
        "online" => "good",
        "unclean" | "offline" => "bad",
        _ => "notable",
    };
    html! {
        b class=(class) { (condition) } " "
        small { @match node.resources_running { 0 => "no resources", 1 => "1 resource", count => { (count) " resources" } } }
    }
}

fn node_action(action: &NodeAction) -> Markup {
    html! {
        @match (action.action, action.fencing.as_deref().unwrap_or_default()) {
            (NodeVerb::Fence, SWITCH_ON) => { b { "Unfence" } }
            (NodeVerb::Fence, how) => { b.fence { "Fence" } " (" (how) ")" }
            (NodeVerb::Shutdown, _) => { b { "Shut down" } }
        }
        ": " (action.reason.text)
    }
}

fn service_row(service: &Service<'_>, absences: &Absences<'_>) -> Markup {
    let name = html! {
        (service.name)
        @if let Some(collective) = service.collective { " " small { "in " (collective) } }
        @if let Some(restriction) = service.restriction { " " small { b { (restriction) } } }
    };
    let states = [service_states(&service.before, &service.after), service_states(&service.after, &service.before)];
    row(service.changes(), &name, states, service.actions.iter().map(|action| service_action(action, absences)))
}

/// Lists the nodes for each state. Those that differ from the other moment come first, and are marked.
fn service_states(places: &Places<'_>, others: &Places<'_>) -> Markup {
    let mut states: BTreeMap<&str, Vec<(&str, bool)>> = BTreeMap::new();
    for (node, state) in places {
        states.entry(state).or_default().push((node, others.get(node) != Some(state)));
    }
    states.values_mut().for_each(|nodes| nodes.sort_by_key(|&(_, is_new)| !is_new));
    html! {
        @if states.is_empty() { b { "Stopped" } }
        @for (line, (state, nodes)) in states.into_iter().enumerate() {
            @if line > 0 { br; }
            b class=(if state == FAILED { "bad" } else { "good" }) { (state) } " "
            @for (index, (node, is_new)) in nodes.into_iter().enumerate() {
                @if index > 0 { ", " }
                i class=[is_new.then_some("new")] { (node) }
            }
        }
    }
}

fn service_action(action: &ResourceAction, absences: &Absences<'_>) -> Markup {
    html! {
        b { (action.action.as_str()) }
        @if action.promotes_besides() { " and " b { "Promote" } }
        @match (&action.origin, &action.destination) {
            (Some(from), Some(to)) if from != to => { " from " i { (from) } " to " i { (to) } }
            (_, Some(node)) | (Some(node), None) => { " on " i { (node) } }
            (None, None) => {}
        }
        @for absence in absences.get(action.resource.as_str()).into_iter().flatten() { ", " (absence) }
        @if action.blocked { " " strong { "(can't be done)" } }
        @if let Some(reason) = &action.reason { ": " (reason.text) }
    }
}
