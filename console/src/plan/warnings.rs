//! What somebody has to know before a plan is carried out.

use std::collections::BTreeSet;

use maud::{Markup, html};
use pengine::report::document::{ClusterStatus, PrimitiveStatus};

use super::Plan;
use super::element::FEW;
use crate::links::service_id;

/// Whether some of all nodes normally have the quorum. In a cluster of two, one node usually keeps it.
pub(crate) fn has_majority(left: usize, all: usize) -> bool {
    all <= 2 || 2 * left > all
}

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

    /// How many nodes are left after fencing, of how many, if that is too few for the quorum.
    fn minority(&self, cut_off: usize) -> Option<(usize, usize)> {
        let nodes = self.before().map(|status| &status.nodes[..]).unwrap_or_default();
        let online = nodes.iter().filter(|node| node.online).count();
        let left = online.saturating_sub(cut_off);
        (cut_off > 0 && has_majority(online, nodes.len()) && !has_majority(left, nodes.len())).then_some((left, nodes.len()))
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
    let lost: Vec<&str> = plan.losses.lost.iter().map(String::as_str).collect();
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
                @if let Some((left, all)) = plan.minority(cut_off.len()) {
                    " That leaves " (left) " of " (all) " nodes, normally too few for the quorum. Without it, all resources stop."
                }
            }
        }
        @for service in plan.losses.demoted.iter().take(FEW) { p.verdict.bad { (service) " loses its primary, and this plan promotes no other." } }
        @if !lost.is_empty() {
            p.verdict.bad {
                (if lost.len() == 1 { "This resource stops running, and no node takes it: " } else { "These resources stop running, and no node takes them: " })
                (lost.join(", "))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn more_than_half_of_the_nodes_are_a_majority() {
        assert_eq!(
            [(1, 2), (2, 3), (1, 3), (2, 4), (3, 5)].map(|(left, all)| has_majority(left, all)),
            [true, true, false, false, true]
        );
    }
}
