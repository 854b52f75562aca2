//! The sentence for a main cause.

use crate::analysis::explain::{MainCause, NodeCondition};
use crate::cib::Score;
use crate::model::Role;

use super::facts::setting_text;
use super::placement::link_text;

pub(super) fn cause_text(cause: &MainCause) -> String {
    match cause {
        MainCause::NoFenceDevice => {
            "Fencing is enabled, but there is no fence device. So the cluster doesn't start or stop any resource.".to_owned()
        }
        MainCause::MaintenanceMode => {
            "The cluster is in maintenance mode (maintenance-mode=true). So it doesn't start, stop or recover any resource."
                .to_owned()
        }
        MainCause::StopAllResources => "The cluster has to stop all resources (stop-all-resources=true).".to_owned(),
        MainCause::NoQuorum { policy } if policy == "freeze" => {
            "The cluster has no quorum, so it starts nothing (no-quorum-policy=freeze).".to_owned()
        }
        MainCause::NoQuorum { policy } if policy == "demote" => {
            "The cluster has no quorum, so it demotes primaries, stops the rest and starts nothing (no-quorum-policy=demote)."
                .to_owned()
        }
        MainCause::NoQuorum { policy } if matches!(policy.as_str(), "fence" | "suicide") => {
            format!("The cluster has no quorum, so it fences its own nodes (no-quorum-policy={policy}).")
        }
        MainCause::NoQuorum { policy } => {
            format!("The cluster has no quorum, so it stops what runs and starts nothing (no-quorum-policy={policy}).")
        }
        MainCause::Blocked { resource, failure, is_fencing_off } => {
            let is_failed_stop = failure.as_ref().is_some_and(|failure| failure.operation == "stop");
            let fencing = match is_failed_stop && *is_fencing_off {
                true => " A failed stop can only be recovered by fencing, which is disabled.",
                false => "",
            };
            format!("{resource} failed, and is blocked until you clean up the failure.{fencing}")
        }
        MainCause::ActiveOnSeveral { resource, nodes } => format!(
            "{resource} is active on {} at the same time, so the cluster blocks it (multiple-active=block).",
            nodes.join(" and ")
        ),
        MainCause::NodeMaintenance { node } => {
            format!("{node} is in maintenance, so the cluster doesn't manage the resources there.")
        }
        MainCause::NotManaged { resource, setting } => {
            format!(
                "The cluster doesn't manage {resource}, so it doesn't start, stop or move \
                it{}.",
                setting_text(setting.as_ref())
            )
        }
        MainCause::Held { resource, primary, node, dependent, is_blocked } => {
            let (state, remedy) = if *is_blocked { ("blocked", "clean up") } else { ("unmanaged", "let the cluster manage") };
            format!(
                "{dependent} is {state} and needs {primary} to stay promoted on {node}, so the cluster leaves {resource} as \
                 it is on that node. To release {resource}, {remedy} {dependent}."
            )
        }
        MainCause::TargetRole { resource, setting } => {
            let is_stopped = setting.as_ref().is_none_or(|note| note.value.eq_ignore_ascii_case("stopped"));
            let what = if is_stopped { "is disabled" } else { "may not be promoted" };
            format!("{resource} {what}{}.", setting_text(setting.as_ref()))
        }
        MainCause::Removed { resource } => format!("{resource} was removed from the configuration."),
        MainCause::NotAllowed { resource } => format!(
            "No node is allowed for {resource}. This cluster is opt-in (symmetric-cluster=false): a resource runs only where a location \
             constraint allows it, and {resource} has none."
        ),
        MainCause::KeptOff { resource, has_place: true, nodes } => {
            let nodes: Vec<&str> = nodes.iter().map(|at| at.node.as_str()).collect();
            format!("{resource} can't be on {}:", nodes.join(", "))
        }
        MainCause::KeptOff { resource, .. } => format!("{resource} can run on no node:"),
        MainCause::FailedWhereForbidden { resource, node, constraint, .. } => format!(
            "The constraint {constraint} bans {resource} from {node}. A ban doesn't prevent probes, so the cluster still probed the resource on that node, and the probe \
             failed:"
        ),
        MainCause::NotPromoted { resource, .. } => format!("No instance of {resource} is promoted:"),
        MainCause::Promoted { resource, nodes } => {
            let promoted = nodes.iter().filter(|note| note.next_role == Some(Role::Promoted));
            let verb = if promoted.clone().all(|note| note.is_promoted) { "is" } else { "is to be" };
            let promoted: Vec<&str> = promoted.map(|note| note.node.as_str()).collect();
            let online = nodes.iter().filter(|note| note.condition == NodeCondition::Online);
            let best = online.map(|note| note.agent_score).max().flatten();
            let (with_best, others): (Vec<_>, Vec<_>) =
                nodes.iter().filter(|note| note.agent_score == best).partition(|note| note.next_role == Some(Role::Promoted));
            let reason = match (with_best.is_empty(), others.is_empty()) {
                (true, _) => "",
                // Something has outweighed the constraints, so the agent's scores alone don't decide.
                _ if nodes.iter().any(|note| {
                    note.next_role != Some(Role::Promoted) && note.locations.iter().any(|by| by.score > Score::ZERO)
                }) =>
                {
                    ""
                }
                (false, true) => ", because its promotion score is the highest there",
                (false, false) => ", because no node has a higher promotion score",
            };
            format!("{resource} {verb} promoted on {}{reason}:", promoted.join(", "))
        }
        MainCause::Scores { link } => format!("{}.", link_text(link)),
    }
}
