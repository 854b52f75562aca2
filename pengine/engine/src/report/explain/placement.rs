//! Shows why a resource is assigned to its node.

use crate::analysis::explain::{PlacementLink, PlacementReason};

use super::words::{condition_text, contribution_text, source_text};

/// Describes one link of the chain of causes.
pub(super) fn link_text(link: &PlacementLink) -> String {
    let resource = &link.resource;
    let here = link.assigned_to.as_deref().unwrap_or_default();
    match &link.reason {
        PlacementReason::Unmanaged => format!("{resource} is not managed, so it stays as it is"),
        PlacementReason::Blocked => {
            format!("{resource} is blocked until an administrator cleans up its failure, so it stays as it is")
        }
        PlacementReason::Removed => format!("{resource} was removed from the configuration"),
        PlacementReason::NoNodes => format!("{resource} is allowed on no node"),
        PlacementReason::OnlyNode => format!("{resource} is allowed on no other node"),
        PlacementReason::NoPartner { others, node: Some(node) } => {
            format!("{resource} can't run on {node}, because no instance of {others} runs there")
        }
        PlacementReason::NoPartner { others, node: None } => {
            format!("{resource} can't run anywhere without an instance of {others}")
        }
        PlacementReason::Condition { node, condition } => {
            format!("{resource} can't be on {node}, which is {}", condition_text(*condition))
        }
        PlacementReason::Banned { node, by } => format!("{resource} is banned from {node}: {}", contribution_text(by)),
        PlacementReason::Unwanted { node, score, by } => {
            let mostly = by
                .as_ref()
                .map_or_else(String::new, |by| format!(". The largest single factor is {} ({})", source_text(by), by.score));
            format!("{resource} has a score of {score} on {node}{mostly}")
        }
        PlacementReason::Outscored { node, score, own, by } => {
            let scores = format!("{resource} has a total score of {own} on node {here}, and of {score} on node {node}");
            by.as_ref().map_or(scores.clone(), |(on, by)| {
                let is_all = i64::from(own.value()) - i64::from(score.value()) == i64::from(by.score.value()).abs();
                let lead = if is_all { "The difference comes from" } else { "The biggest of several factors is" };
                format!("{scores}. {lead} {} ({} on node {on})", source_text(by), by.score)
            })
        }
        PlacementReason::Stays { node, score } => {
            format!(
                "{resource} has the same score ({score}) on {here} and {node}, so it stays on {here}, where it is already running. \
                 After a stop, it would go to the node with less load, which by default is the one with fewer resources"
            )
        }
        PlacementReason::Tie { node, score } => {
            let ties = "the tie is broken by the load of the nodes and by their names";
            format!("{resource} has a score of {score} on {node} as well as on {here}: {ties}")
        }
    }
}
