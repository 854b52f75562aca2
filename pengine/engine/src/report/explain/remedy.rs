//! The texts for what an administrator can do, with the commands.

use crate::analysis::explain::{
    Answer, Bond, Change, Condition, LocationNote, MainCause, Measure, NodeCondition, NodeObstacle, Obstacle, Part,
    PromotionNote, Remedy,
};
use crate::base::shell::pengine_command;
use crate::cib::Score;
use crate::report::passage::Item;

use super::words::{change_text, place_text};

/// How the ids of constraints begin that DRBD's handler makes when it loses the other node.
pub(super) const DRBD_CONSTRAINT: &str = "drbd-fence-by-handler";

/// Advice that can't be tried.
pub(super) fn general_advice(answer: &Answer) -> Option<String> {
    match &answer.cause {
        MainCause::TargetRole { .. } => answer.path.iter().find_map(|at| match &at.by {
            Bond::Group { id } => Some(format!(
                "if the members of {id} needn't start in order: replace the group by a colocation of a set with sequential=false, which \
                 only keeps them together"
            )),
            _ => None,
        }),
        MainCause::ActiveOnSeveral { resource, nodes } => Some(format!(
            "stop {resource} by hand on all but one of {}, then: pengine resource refresh {resource}",
            nodes.join(", ")
        )),
        MainCause::NoFenceDevice => Some("add a fence device; 'pengine agent list' shows the agents".to_owned()),
        MainCause::NotPromoted { nodes, .. } => promotion_advice(nodes),
        MainCause::KeptOff { nodes, .. } => nodes.iter().find_map(obstacle_advice),
        _ => None,
    }
}

fn promotion_advice(nodes: &[PromotionNote]) -> Option<String> {
    let is_made_by_drbd = |by: &LocationNote| by.id.starts_with(DRBD_CONSTRAINT);
    let away = nodes.iter().find(|note| note.condition != NodeCondition::Online);
    if let Some(away) = away.filter(|_| nodes.iter().any(|note| note.locations.iter().any(is_made_by_drbd))) {
        let node = &away.node;
        return Some(format!(
            "bring {node} back: DRBD then copies the data, and removes the constraint when both nodes have the same"
        ));
    }
    let lacks_score =
        |note: &PromotionNote| note.condition == NodeCondition::Online && note.agent_score.is_none_or(Score::is_negative);
    nodes.iter().all(lacks_score).then(|| {
        "find out from the agent's log why it offers no node: it sets a promotion score where the data are good".to_owned()
    })
}

fn obstacle_advice(at: &NodeObstacle) -> Option<String> {
    match &at.obstacle {
        Obstacle::Failed { failure: Some(failure), .. } if failure.is_fatal => Some(
            "for the next time: with the meta-attribute failure-timeout the cluster forgets failures by itself, and with \
             start-failure-is-fatal=false migration-threshold counts for starts, too"
                .to_owned(),
        ),
        Obstacle::Location { by } => {
            let missing = &by.tests.iter().find(|test| test.actual.is_none())?.attribute;
            let (node, id) = (&at.node, &by.id);
            Some(match missing.contains("ping") {
                true => format!(
                    "find out why nothing sets the node attribute {missing}: a resource such as ocf:pacemaker:ping has to do that, or \
                     {id} has the wrong name"
                ),
                false => format!("set the node attribute where it is right: pengine node attribute set {node} {missing} VALUE"),
            })
        }
        _ => None,
    }
}

/// What a remedy does that neither starts nor moves the resource.
const KEEPS_PLACE: &str = "the cluster looks after it again";

/// Describes a remedy: its condition, the command, and what it does.
pub(super) fn remedy_item(remedy: &Remedy) -> Item {
    let condition = remedy.condition.map_or("", condition_text);
    let instruction = command(&remedy.measure).unwrap_or_else(|| measure_text(&remedy.measure));
    let also = match &remedy.also[..] {
        [] => String::new(),
        [only] => format!("; also {}", next_text(only)),
        [first, second] => format!("; also {} and {}", next_text(first), next_text(second)),
        [first, others @ ..] => format!("; also {} and {} other resources", next_text(first), others.len()),
    };
    let effect = remedy.effect.as_ref().map_or_else(|| KEEPS_PLACE.to_owned(), next_text);
    Item::Remedy { condition, measure: remedy.measure.clone(), instruction, effect: effect + &also }
}

/// Describes what a primitive will be.
fn next_text(part: &Part) -> String {
    format!("{} {}", part.resource, place_text(part.next_role, part.assigned_to.as_slice()))
}

fn condition_text(condition: Condition) -> &'static str {
    match condition {
        Condition::Mended => "after mending the cause: ",
        Condition::TestCluster => "only in a test cluster: ",
        Condition::GoodData => "only if the data there are good: ",
        Condition::TicketIsFree => "if no other site has the ticket: ",
        Condition::NodeStaysAway => "if the node doesn't come back soon: ",
        Condition::NotNeeded => "if the constraint isn't needed any more: ",
    }
}

fn measure_text(measure: &Measure) -> String {
    match measure {
        Measure::Change { change: Change::Quorum } => "starting more nodes, until there is quorum".to_owned(),
        Measure::Change { change } => change_text(change),
        Measure::SetOption { name, value } | Measure::SetDefault { name, value } => format!("setting {name} to {value}"),
        Measure::SetMeta { resource, name, value } => format!("setting {name} of {resource} to {value}"),
        Measure::ActivateTicket { ticket } => format!("ending the standby of the ticket {ticket}"),
        Measure::StopChecks { constraint, .. } => format!("resource-discovery=never in the constraint {constraint}"),
        Measure::SetPriorities { priorities } => {
            let settings: Vec<String> = priorities.iter().map(|(resource, priority)| format!("{resource} {priority}")).collect();
            format!("these priorities, so that the resources with the greatest needs are placed first: {}", settings.join(", "))
        }
        Measure::SetPromotionScore { resource, node, score } => {
            format!("setting the promotion score of {resource} on {node} to {score}")
        }
    }
}

/// The command that does it, if there is one.
fn command(measure: &Measure) -> Option<String> {
    Some(match measure {
        Measure::SetOption { name, value } => pengine_command(&["property", &format!("{name}={value}")]),
        Measure::SetDefault { name, value } => pengine_command(&["configure", "rsc_defaults", &format!("{name}={value}")]),
        Measure::SetMeta { resource, name, value } => pengine_command(&["resource", "meta", resource, name, value]),
        Measure::ActivateTicket { ticket } => pengine_command(&["ticket", "activate", ticket]),
        Measure::SetPriorities { .. } => return None,
        Measure::StopChecks { constraint, cleanup: Change::Cleanup { resource, node } } => {
            let first = pengine_command(&["configure", "set", &format!("{constraint}.resource-discovery"), "never"]);
            format!("{first}, then {}", pengine_command(&["resource", "cleanup", resource, node]))
        }
        Measure::StopChecks { .. } => return None,
        Measure::SetPromotionScore { resource, node, score } => {
            let (name, score) = (format!("master-{resource}"), score.to_string());
            pengine_command(&["node", "attribute", "set", node, &name, &score, "--lifetime", "reboot"])
        }
        Measure::Change { change } => match change {
            Change::Cleanup { resource, node } => pengine_command(&["resource", "cleanup", resource, node]),
            Change::LeaveStandby { node } => pengine_command(&["node", "online", node]),
            Change::LeaveMaintenance { node } => pengine_command(&["node", "maintenance", node, "off"]),
            Change::Manage { resource } => pengine_command(&["resource", "manage", resource]),
            Change::Start { resource } => pengine_command(&["resource", "start", resource]),
            Change::Grant { ticket } => pengine_command(&["ticket", "grant", ticket]),
            Change::Remove { constraint } => pengine_command(&["configure", "delete", constraint]),
            Change::Prefer { resource, node, score } => pengine_command(&[
                "configure",
                "location",
                &format!("{resource}-on-{node}"),
                resource,
                &format!("{score}:"),
                node,
            ]),
            Change::Online { .. } | Change::Quorum | Change::Recover { .. } | Change::Enlarge { .. } => return None,
        },
    })
}
