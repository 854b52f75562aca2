//! Forgets histories of replaced agents. What one agent found out says nothing about another.

use std::collections::{BTreeMap, BTreeSet};

use pengine::Cib;
use pengine::cib::ElementRef;

use crate::core::StateChange;
use crate::core::change::Forget;
use crate::core::context::Context;
use crate::core::document::base_name;

/// The class, provider and type of each primitive.
pub(super) type Agents = BTreeMap<String, [Option<String>; 3]>;

/// If the agent of an inactive resource was replaced, for example after "not installed", its history is forgotten, and it
/// is probed again.
pub(super) fn forget_replaced_agents(context: &mut Context, before: &Agents) {
    let replaced = with_replaced_agent(context, before);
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

/// Primitives with a new agent whose history comes from another one, with the nodes.
fn with_replaced_agent(context: &Context, before: &Agents) -> BTreeSet<(String, String)> {
    let mut changed = configured_agents(context.document.cib());
    changed.retain(|primitive, agent| before.get(primitive) != Some(agent));
    if changed.is_empty() {
        return BTreeSet::new();
    }
    let replaced = context.document.histories().filter_map(|(node, history)| {
        let primitive = base_name(history.id()?);
        let is_replaced = *changed.get(primitive)? != names(history);
        is_replaced.then(|| (primitive.to_owned(), node.to_owned()))
    });
    replaced.collect()
}

pub(super) fn configured_agents(cib: &Cib) -> Agents {
    let resources = || cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    let templates = resources().filter(|element| element.name() == "template");
    let templates: BTreeMap<&str, ElementRef<'_>> = templates.filter_map(|at| Some((at.id()?, at))).collect();
    let primitives = resources().filter(|element| element.name() == "primitive");
    let template = |primitive: ElementRef<'_>| primitive.attr("template").and_then(|id| templates.get(id)).copied();
    primitives.filter_map(|at| Some((at.id()?.into(), names(template(at).unwrap_or(at))))).collect()
}

fn names(element: ElementRef<'_>) -> [Option<String>; 3] {
    ["class", "provider", "type"].map(|name| element.attr(name).map(String::from))
}
