//! The words for refusals that name a command or an option, which an embedding program doesn't have.

use super::{Aftermath, Rejection, Trouble, UNCHANGED, Unstoppable, names};
use crate::verdict::hindrance_text;

impl Rejection {
    /// The text for a program that embeds the controller, if it differs from the one for the command line. Refusals
    /// that only the command line's own checks make need none.
    pub(crate) fn text_for_programs(&self) -> Option<String> {
        Some(match self {
            Self::NotAdmitted(shortage) => format!("{UNCHANGED} {shortage}"),
            Self::Findings(errors) => format!("{UNCHANGED} the change has errors: {}", errors.join(". ")),
            Self::MaintenanceOfBundleNode { node, bundle } => {
                format!("{node} is a node of the bundle {bundle}; put the bundle into maintenance instead")
            }
            Self::MoveFromSeveral { resource, nodes } => {
                format!("'{resource}' runs on several nodes ({}); to take it off one of them, ban it there", nodes.join(", "))
            }
            Self::Unstoppable(Unstoppable { primitives, are_blocked }) => {
                let (state, remedy) = match are_blocked {
                    true => ("blocked", "stop them by hand, and clean them up"),
                    false => ("not managed", "end the maintenance, or manage them again"),
                };
                format!("nothing was removed, because these resources still run and are {state}: {}; {remedy}", names(primitives))
            }
            Self::Stuck(stuck) => {
                let trouble = match stuck.trouble {
                    Trouble::StillRunning => "did not stop",
                    Trouble::StopFailed => "failed to stop",
                    Trouble::TimeIsUp => "did not stop in time",
                };
                let rest = if stuck.aftermath == Aftermath::Restored { "as it was" } else { "as stopped" };
                format!("nothing was removed, because {} {trouble}; all is still configured {rest}", names(&stuck.primitives))
            }
            Self::WouldNotStop { primitives, cause } => {
                let cause = cause.as_ref().map(|cause| format!(", because {}", hindrance_text(&cause.0, &cause.1)));
                format!("{} would not stop{}. Nothing was changed", names(primitives), cause.unwrap_or_default())
            }
            Self::RemovalFences { primitive, node } => format!(
                "{primitive} has failed on {node} and is blocked, so its removal would have {node} fenced. Stop {primitive} by \
                 hand, clean it up, and then remove it"
            ),
            Self::RemovalOfBusyRemote { node, primitives } => format!(
                "{UNCHANGED} {} may be running on {node}, and nothing can be stopped there now. First end any maintenance, have \
                 {node} fenced, or confirm that it is off",
                names(primitives)
            ),
            _ => return None,
        })
    }
}
