//! Asks the devices that unfence whether a node has lost its storage to a fencing that nobody remembers (STON-36).
//!
//! All who knew of a fencing may have been lost before any disk had it, or its agent may have outlived the daemon. The target then keeps
//! `#node-unfenced`, and each start there fails. Unfencing restarts the node's services, so a suspicion is not enough: only a device that
//! answers "off" counts.

use std::collections::{BTreeMap, VecDeque};

use pengine::fencing::FenceSetup;
use pengine_control::Happening;
use serde::{Deserialize, Serialize};

use super::attempt::{Step, unfencing_steps};
use super::procedure::{ASK_AUTOMATIC, IS_AUTOMATIC, has_succeeded, reason_of};
use super::steps::best_caller;
use super::{UNFENCED, device, fence_setup};
use crate::core::attributes::{newest_attribute, set_transient_attribute};
use crate::core::context::Context;
use crate::core::open_commands::Purpose;
use crate::core::shared::{FencingChange, SharedChange};
use crate::core::{AgentCall, CallEnd, CallId, CallResult, ClusterOption, Command, Work, configured_nodes};

/// For how long decisions wait for the answers, in milliseconds. A later answer still counts.
const WAIT_MS: u64 = 10_000;
/// The timeout of a call if the device has none of its own, in milliseconds.
const TIMEOUT_MS: u32 = 20_000;
/// The exit status of `status` for a target that is cut off.
const OFF: i32 = 7;

/// The inquiries that this coordinator has under way, by the names of their targets.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Inquiries(BTreeMap<String, Inquiry>);

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Inquiry {
    /// The steps that would unfence the target, the present one first. The status is asked in place of each `on`.
    steps: VecDeque<Step>,
    /// The command for the present step.
    command: Option<CallId>,
    began_ms: u64,
}

impl Inquiries {
    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Until when decisions wait, in milliseconds. Otherwise a service would leave a healthy node, and fail to start on the target.
    pub(super) fn wait_until_ms(&self) -> Option<u64> {
        self.0.values().map(|inquiry| inquiry.began_ms.saturating_add(WAIT_MS)).min()
    }

    /// Begins the inquiries that are due, drops those that have lost their reason, and takes the next steps.
    pub(super) fn advance(&mut self, context: &mut Context) {
        let due: Vec<String> = context.shared.fencing.doubted().filter(|node| is_due(context, node)).cloned().collect();
        self.0.retain(|node, _| due.contains(node));
        let mut setup = None;
        for node in due {
            if self.0.get(&node).is_some_and(|inquiry| inquiry.command.is_some()) {
                continue;
            }
            let devices = setup.get_or_insert_with(|| fence_setup(context));
            let inquiry = self.0.entry(node.clone()).or_insert_with(|| Inquiry {
                steps: unfencing_steps(devices, &node).collect(),
                command: None,
                began_ms: context.now.monotonic_ms,
            });
            inquiry.ask(context, &node, devices);
            if inquiry.command.is_none() {
                self.0.remove(&node);
                context.share(SharedChange::Fencing(FencingChange::Inquired { node, is_cut_off: false }));
            }
        }
    }

    /// Handles the answer of a device. Answers to an earlier coordinator are ignored, because they may be out of date.
    pub(super) fn handle_answer(&mut self, context: &mut Context, command: &Command, result: &CallResult) {
        let Work::Fencing { call, .. } = &command.work else { return };
        let Some((node, inquiry)) = self.0.iter_mut().find(|(_, inquiry)| inquiry.command == Some(command.id)) else { return };
        inquiry.command = None;
        let (id, is_off) = (&call.resource, result.end == CallEnd::Exited && result.exit_status == OFF);
        let goes_on = match inquiry.steps.pop_front() {
            Some(Step::CheckAutomatic(_)) => has_succeeded(result) && result.output == IS_AUTOMATIC,
            Some(Step::Act(..)) if is_off => return note_cut_off(context, node, id),
            _ if !has_succeeded(result) => {
                let text =
                    format!("the fence device {id} can't tell whether {node} has access to its storage: {}", reason_of(result));
                context.publish(Happening::Warning { text });
                false
            }
            Some(Step::Check(_)) => {
                call.parameters.get(AgentCall::TARGET_PORT).is_some_and(|port| device::lists(&result.output, port))
            }
            _ => true,
        };
        if !goes_on {
            inquiry.steps.retain(|step| step.device() != Some(id));
        }
    }
}

impl Inquiry {
    /// Commands the next step that needs a call, if any is left.
    fn ask(&mut self, context: &mut Context, target: &str, devices: &FenceSetup) {
        while let Some(step) = self.steps.front() {
            let members = context.members.online().members.iter().map(|member| &member.name);
            let question = step.device().and_then(|id| best_caller(context, members, id, target, true, devices)).and_then(
                |(caller, used)| match step {
                    Step::CheckAutomatic(_) => Some((caller, used, ASK_AUTOMATIC)),
                    Step::Check(_) => (used.check == Some("list")).then_some((caller, used, "list")),
                    _ => Some((caller, used, "status")),
                },
            );
            if let Some((caller, used, action)) = question {
                let mut call = Box::new(device::call(&used, target, &caller, action, TIMEOUT_MS));
                call.parameters.insert(AgentCall::INQUIRY.to_owned(), "true".to_owned());
                context.command(caller, Work::Fencing { call, is_enough: false }, Some(Purpose::Fencing));
                self.command = Some(context.commands.last());
                return;
            }
            self.steps.pop_front();
        }
    }
}

/// Marks a node for an inquiry, if it counts as unfenced.
pub(in crate::core) fn doubt_unfencing(context: &mut Context, node: &str) {
    // Nodes before version 0.1.3 can't read this change. While one of them is online, `reports` is empty.
    if !context.shared.reports.is_empty() && newest_attribute(context, node, UNFENCED).is_some() {
        context.share(SharedChange::Fencing(FencingChange::Doubted(node.to_owned())));
    }
}

/// Whether the devices may be asked about a doubted node now.
fn is_due(context: &Context, node: &str) -> bool {
    (context.members.online().has(node) || context.is_remote(node))
        && newest_attribute(context, node, UNFENCED).is_some()
        && !context.shared.fencing.is_fencing(node)
        && !context.document.is_off(ClusterOption::FencingEnabled)
        && !context.members.leaves_services()
        && has_majority(context)
}

/// Whether this partition has quorum and more than half of the nodes. Quorum alone is not enough: the loser of a fence race
/// between two nodes has it, too, and must not unfence itself.
fn has_majority(context: &Context) -> bool {
    let all = configured_nodes(context.document.cib()).count().max(context.members.node_list().nodes.len());
    context.members.online().quorum && 2 * context.members.online().members.len() > all
}

fn note_cut_off(context: &mut Context, node: &str, device: &str) {
    let text =
        format!("the fence device {device} reports that {node} is cut off from its storage, so {node} has to be unfenced again");
    context.publish(Happening::Warning { text });
    set_transient_attribute(context, node, UNFENCED, None);
    context.share(SharedChange::Fencing(FencingChange::Inquired { node: node.to_owned(), is_cut_off: true }));
    context.request_decision(&format!("{node} is cut off from its storage"));
}
