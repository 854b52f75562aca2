//! Names the setting behind a move, a restart or a wait, and says how to change the outcome.

use super::facts::setting_text;
use crate::analysis::explain::Lever;
use crate::report::operation_name;

impl Lever {
    pub(super) fn text(&self) -> String {
        match self {
            Self::BelowThreshold { resource, node, count, threshold } => format!(
                "{resource} doesn't fail over, because its fail count of {count} on {node} is below the threshold{}. With \
                 migration-threshold=1, it leaves a node at the first failure.",
                setting_text(Some(threshold))
            ),
            Self::ExpiredFailure { resource, node, timeout } => format!(
                "{resource} may run on {node} again, because its failure there has expired{}.",
                setting_text(Some(timeout))
            ),
            Self::WeakStickiness { resource, node, stickiness, needed } => format!(
                "{resource} could stay on {node}, but its stickiness is too low{}. A resource-stickiness above {needed} prevents such a move.",
                setting_text(Some(stickiness))
            ),
            Self::MandatoryOrder { resource, first, constraint } => format!(
                "{resource} has not failed itself. The order constraint '{constraint}' is mandatory, so it stops whenever {first} does. If it can \
                 keep running without {first}, give that constraint kind=Optional."
            ),
            Self::AwaitsOperation { resource, node, operation, is_unrelated } => {
                let why =
                    if *is_unrelated { ", because Pacemaker begins no new transition while any action is running" } else { "" };
                let may = if *is_unrelated { "may be waiting" } else { "waits" };
                format!(
                    "The cluster {may} for the {} of {resource} on {node}{why}. The timeout of that operation ends the wait at the latest.",
                    operation_name(operation)
                )
            }
            Self::AwaitsFencing { node, delays } => {
                let delays = Vec::from_iter(delays.iter().map(|delay| setting_text(Some(delay)))).join(",");
                format!("The configuration can delay the fencing of {node}{delays}.")
            }
            Self::AwaitsRace { node } => format!(
                "Unless there is a quorum device, the cluster waits {} seconds before it fences {node}, so that the two nodes don't \
                 fence each other after a network split. To choose the delay and the survivor yourself, set pcmk_delay_base.",
                crate::analysis::fencing::RACE_DELAY_MS / 1000
            ),
            Self::AwaitsJoin { node, limit } => format!(
                "The cluster waits for the cluster manager on {node}: corosync runs there, but the manager has not joined. Until then, \
                 nothing can be probed there, and what may be running there is not started elsewhere. The cluster fences the node only if node-pending-timeout is above 0, and \
                 has passed{}.",
                setting_text(Some(limit))
            ),
            Self::AwaitsReturn { resource, limit } => format!(
                "The lock of {resource} ends when its node is back, when you refresh the resource for that node, or after \
                 shutdown-lock-limit if that is above 0{}.",
                setting_text(Some(limit))
            ),
        }
    }
}
