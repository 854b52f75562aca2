//! What somebody has to know before a plan is carried out.

use std::collections::BTreeSet;

use maud::{Markup, html};
use pengine::report::document::{ClusterStatus, PrimitiveStatus};

use super::Plan;
use super::element::FEW;
use crate::links::service_id;

impl Plan {
    /// The nodes that are online now and will be fenced.
    pub(super) fn cut_off(&self) -> Vec<&str> {
        let nodes = self.before().map(|status| &status.nodes[..]).unwrap_or_default();
        let is_there = |name: &str| !self.gone.iter().any(|at| at == name) && nodes.iter().any(|at| at.name == name && at.online);
        self.fenced.iter().map(String::as_str).filter(|name| is_there(name)).collect()
    }

    /// The instances that are active on some nodes. The plan has no action for an instance that only ends with its node.
    pub(super) fn running_on(&self, nodes: &[&str]) -> Vec<&PrimitiveStatus> {
        let services = self.before().into_iter().flat_map(ClusterStatus::primitives);
        services.filter(|service| service.nodes.iter().any(|node| nodes.contains(&node.name.as_str()))).collect()
    }
}

/// The first of some services, and how many more there are.
fn names(services: &[&PrimitiveStatus]) -> String {
    let names: BTreeSet<&str> = services.iter().map(|service| service_id(&service.name)).collect();
    let more = names.len().checked_sub(FEW).filter(|&more| more > 0).map(|more| format!(" and {more} more"));
    names.into_iter().take(FEW).collect::<Vec<_>>().join(", ") + &more.unwrap_or_default()
}

/// The warnings of a plan, the worst first.
pub(super) fn element(plan: &Plan) -> Markup {
    let cut_off = plan.cut_off();
    let ending = plan.running_on(&cut_off);
    let unmanaged: Vec<&PrimitiveStatus> = ending.iter().copied().filter(|service| !service.managed).collect();
    html! {
        @if plan.misses_fence_device {
            p.verdict.bad {
                "With this configuration the cluster does nothing at all: it starts, stops and moves no resource, whatever fails. Fencing is on, and there is no \
                 fence device. " a href="/create/recipe/fencing" { "Create fence devices" } ", or switch fencing off where no data can be lost."
            }
        }
        @if !cut_off.is_empty() {
            p.verdict.bad {
                (cut_off.join(", ")) @if cut_off.len() == 1 { " is" } @else { " are" }
                " cut off at once, as if the power failed. Whatever runs there ends without a proper stop"
                @if !ending.is_empty() { ": " (names(&ending)) }
                "."
                @if !unmanaged.is_empty() { " The cluster doesn't manage " (names(&unmanaged)) " now, so no other node takes over." }
            }
        }
    }
}
