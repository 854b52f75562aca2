//! Forgets histories of replaced agents. What one agent found out says nothing about another.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::ElementRef;

use crate::core::StateChange;
use crate::core::change::Forget;
use crate::core::context::Context;
use crate::core::document::base_name;

/// Class, provider and type.
type AgentNames<'d> = [Option<&'d str>; 3];

/// If the agent of an inactive resource was replaced, for example after "not installed", its history is forgotten, and it
/// is probed again.
pub(super) fn forget_replaced_agents(context: &mut Context) {
    let replaced = with_replaced_agent(context);
    if replaced.is_empty() {
        return;
    }
    let active = context.active_resources().active;
    let is_active =
        |(primitive, node): &(String, String)| active.iter().any(|(instance, at)| base_name(instance) == primitive && at == node);
    for (primitive, node) in replaced.into_iter().filter(|at| !is_active(at)) {
        context.change_state(StateChange::Forgotten { primitives: vec![primitive], node: Some(node), what: Forget::History });
    }
}

/// Primitives whose history comes from another agent than the configured one, with the nodes.
fn with_replaced_agent(context: &Context) -> BTreeSet<(String, String)> {
    let resources = || context.document.cib().section("resources").into_iter().flat_map(ElementRef::descendants);
    let templates = resources().filter(|element| element.name() == "template");
    let templates: BTreeMap<&str, AgentNames<'_>> = templates.filter_map(|at| Some((at.id()?, names(at)))).collect();
    let primitives = resources().filter(|element| element.name() == "primitive");
    let agent = |primitive: ElementRef<'_>| primitive.attr("template").and_then(|id| templates.get(id)).copied();
    let configured: BTreeMap<&str, AgentNames<'_>> =
        primitives.filter_map(|at| Some((at.id()?, agent(at).unwrap_or_else(|| names(at))))).collect();
    let replaced = context.document.histories().filter_map(|(node, history)| {
        let primitive = base_name(history.id()?);
        let is_replaced = *configured.get(primitive)? != names(history);
        is_replaced.then(|| (primitive.to_owned(), node.to_owned()))
    });
    replaced.collect()
}

fn names(element: ElementRef<'_>) -> AgentNames<'_> {
    ["class", "provider", "type"].map(|name| element.attr(name))
}
