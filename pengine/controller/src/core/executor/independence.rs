//! Finds the part of a plan that can start while agents are still running.
//!
//! A decision that is made while a resource starts can't know how that ends. So it leaves out this resource, and everything
//! that the configuration connects to it, directly or through others. The rest of the plan doesn't wait.

use std::collections::BTreeSet;

use pengine::careful::{Connections, Plan, Verb};
use pengine::{Cib, base_name};

/// A resource that an agent is working on, with its node.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct BusyResource<'a> {
    /// The resource's name in histories.
    pub resource: &'a str,
    /// The node's name.
    pub node: &'a str,
}

/// The part of a plan that doesn't depend on running agents.
#[must_use]
pub fn independent_part(plan: Plan, cib: &Cib, busy: &BTreeSet<BusyResource<'_>>) -> Plan {
    if busy.is_empty() {
        return plan;
    }
    let busy_nodes: BTreeSet<&str> = busy.iter().map(|busy| busy.node).collect();
    let connections = Connections::of(cib);
    let connected = (!connections.are_universal()).then(|| connections.reach(busy.iter().map(|busy| base_name(busy.resource))));
    plan.without(|step| match step.instance {
        Some(_) => connected.as_ref().is_none_or(|connected| connected.contains(step.primitive())),
        None => step.verb == Verb::Shutdown && step.node().is_some_and(|node| busy_nodes.contains(node)),
    })
}
