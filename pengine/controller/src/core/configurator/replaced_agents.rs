//! Forgets histories of replaced agents. What one agent found out says nothing about another.

use std::collections::{BTreeMap, BTreeSet};

use pengine::Cib;
use pengine::cib::ElementRef;
use rustc_hash::FxHashMap;

use super::removal::primitives_in;
use crate::core::StateChange;
use crate::core::change::Forget;
use crate::core::context::Context;
use crate::core::document::base_name;

/// The class, provider and type of each primitive.
pub(super) type Agents = BTreeMap<String, [Option<String>; 3]>;

/// If the agent of an inactive resource was replaced, for example after "not installed", its history is forgotten, and it
/// is probed again.
pub(super) fn forget_replaced_agents(context: &mut Context, changed: &Agents) {
    let replaced = with_replaced_agent(context, changed);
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
fn with_replaced_agent(context: &Context, changed: &Agents) -> BTreeSet<(String, String)> {
    let histories = context.document.histories_of(&changed.keys().map(String::as_str).collect());
    let replaced = histories.filter_map(|(node, history)| {
        let primitive = base_name(history.id()?);
        let is_replaced = changed.get(primitive)?.each_ref().map(Option::as_deref) != names(history);
        is_replaced.then(|| (primitive.to_owned(), node.to_owned()))
    });
    replaced.collect()
}

/// The primitives that a configuration adds, or gives another agent.
pub(super) fn new_agents(before: &Cib, after: &Cib) -> Agents {
    let known: FxHashMap<_, _> = configured_agents(before).collect();
    let new = configured_agents(after).filter(|(id, agent)| known.get(id) != Some(agent));
    new.map(|(id, agent)| (id.to_owned(), agent.map(|name| name.map(str::to_owned)))).collect()
}

fn configured_agents(cib: &Cib) -> impl Iterator<Item = (&str, [Option<&str>; 3])> {
    let primitives = cib.section("resources").into_iter().flat_map(ElementRef::children).flat_map(primitives_in);
    primitives
        .filter_map(|primitive| Some((primitive.id()?, names(pengine::cib::ConfiguredResource::of(primitive).agent_element()))))
}

fn names(element: ElementRef<'_>) -> [Option<&str>; 3] {
    ["class", "provider", "type"].map(|name| element.attr(name))
}
