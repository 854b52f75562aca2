//! Gives a crashed daemon time to come back, so that its node isn't fenced and its services aren't interrupted (NODE-50 to NODE-53).

use std::collections::{BTreeMap, BTreeSet};

use pengine::careful::{AgentInput, Plan, PlanStep};
use pengine::cib::parse_interval_ms;
use pengine::record::{AWAITED_DAEMON, FAILED_FENCING};
use pengine_control::Happening;

use super::changes::has_unseen_pending_node;
use super::kept_state::{kept_state, restore_attributes};
use crate::core::attributes::{newest_attribute, set_transient_attribute};
use crate::core::context::Context;
use crate::core::shared::{DaemonRestart, Deadline, KeptState, RestartStage, SharedChange};
use crate::core::status_change::{is_down, node_state, node_states};
use crate::verdict::TERMINATE;

/// How long to wait, unless `daemon-restart-timeout` is set.
const WAIT_MS: u32 = 10_000;
/// The cluster waits after so many crashes of one node's daemon within [`RECENT_S`].
const MOST_CRASHES: usize = 2;
const RECENT_S: i64 = 10 * 60;

/// A member has gone, and the document still has its attributes. Waits for it if only its daemon is missing.
pub(super) fn await_daemon(context: &mut Context, node: &str) {
    let wait_ms = context.document.named_option(&["daemon-restart-timeout"]).and_then(parse_interval_ms).unwrap_or(WAIT_MS);
    if wait_ms == 0 || !context.members.awaits_daemons() || !may_return(context, node) {
        return;
    }
    let now_s = context.now.epoch_s;
    let earlier = context.shared.restarts.get(node).into_iter().flat_map(|restart| &restart.crashes);
    let crashes: Vec<i64> = earlier.copied().filter(|crash_s| now_s.saturating_sub(*crash_s) < RECENT_S).chain([now_s]).collect();
    let (text, stage) = if crashes.len() > MOST_CRASHES {
        let (count, minutes) = (crashes.len(), RECENT_S / 60);
        let text =
            format!("the daemon of {node} has exited {count} times in {minutes} minutes, so the cluster doesn't wait for it");
        (text, RestartStage::Over)
    } else {
        let text = format!("the daemon of {node} has exited; the cluster waits {} s for its restart", wait_ms.div_ceil(1000));
        let until = Deadline::after(wait_ms.into(), &context.settings.run_id, context.now);
        (
            text,
            RestartStage::Awaited {
                until,
                boot: boot_of(context, node),
                kept: kept_state(&context.document, &context.shared, node),
            },
        )
    };
    context.publish(Happening::Warning { text });
    context.share(SharedChange::Restart { node: node.to_owned(), restart: DaemonRestart { crashes, stage } });
}

/// Gives the nodes their attributes back whose daemons have returned. Without its promotion scores, or the attributes that
/// location rules test, a node would lose its services after all.
pub(super) fn welcome_daemons(context: &mut Context) {
    let mut returned = context.members.take_kept_states();
    for (node, restart) in context.shared.restarts.clone() {
        let RestartStage::Awaited { boot, kept, .. } = restart.stage else { continue };
        if !context.members.online().has(&node) {
            // This tells the readers of the CIB that the node may not be fenced after all.
            set_transient_attribute(context, &node, AWAITED_DAEMON, Some("true"));
            continue;
        }
        // Unlike the node's own memo, this has the cleanups that came during the wait.
        let kept = if boot == boot_of(context, &node) { kept } else { KeptState::default() };
        returned.insert(node, kept);
    }
    for (node, mut kept) in returned {
        restore_attributes(context, &node, &mut kept);
        set_stage(context, &node, RestartStage::Probing { kept });
    }
}

/// Whether a daemon may yet join that continues the work of a crashed one.
pub(in crate::core) fn expects_daemons(context: &Context) -> bool {
    !awaited_daemons(context).is_empty() || (!context.shared.has_decided() && has_unseen_pending_node(context))
}

/// The nodes that the cluster waits for, and until when, in milliseconds. It decides nothing meanwhile, because each plan would stop what
/// depends on their services. So it can't wait without quorum, or while another node is lost, unless the fencing of that one fails anyway.
pub(in crate::core) fn awaited_daemons(context: &Context) -> BTreeMap<&str, u64> {
    let awaited = context.shared.restarts.iter().filter_map(|(node, restart)| match &restart.stage {
        RestartStage::Awaited { until, .. } if may_return(context, node) => Some((node.as_str(), until.at_ms())),
        _ => None,
    });
    let awaited: BTreeMap<&str, u64> = awaited.collect();
    let is_stuck = |node: &str| newest_attribute(context, node, FAILED_FENCING).is_some();
    let can_wait =
        || context.members.online().quorum && lost_nodes(context).all(|node| awaited.contains_key(node) || is_stuck(node));
    if !awaited.is_empty() && can_wait() { awaited } else { BTreeMap::new() }
}

/// The nodes whose daemons have returned, and where the cluster has yet to find out what runs. Until then the scheduler takes the
/// containers and virtual machines there for failed, and the remote nodes that were connected to them for lost.
pub(in crate::core) fn returned_daemons(context: &Context) -> BTreeSet<String> {
    nodes_where(context, |stage| matches!(stage, RestartStage::Probing { .. }))
}

/// Waits for no daemon any longer.
pub(in crate::core) fn end_waits(context: &mut Context) {
    for node in nodes_where(context, |stage| matches!(stage, RestartStage::Awaited { .. })) {
        set_stage(context, &node, RestartStage::Over);
    }
}

/// The nodes whose daemons have returned, and whose probes are planned or running. The others have recovered.
pub(in crate::core) fn nodes_being_probed(context: &mut Context, plan: &Plan) -> BTreeSet<String> {
    let is_probed = |node: &String| {
        plan.steps.iter().any(|step| step.is_probe() && step.node() == Some(node))
            || context.commands.operations().any(|open| open.is_probe() && open.node == *node)
    };
    let (probed, recovered): (BTreeSet<String>, _) = returned_daemons(context).into_iter().partition(is_probed);
    recovered.iter().for_each(|node| set_stage(context, node, RestartStage::Over));
    probed
}

/// Cuts a plan down to some of its probes, and the connections that are to start. The rest of it takes services for stopped that these
/// probes may find. Returns false if it has none of them.
pub(in crate::core) fn keep_only_probes(plan: &mut Plan, probes: &BTreeSet<u32>) -> bool {
    let connects = |step: &PlanStep| !step.verb.takes_down() && step.call().is_some_and(AgentInput::is_connection);
    let is_kept = |step: &PlanStep| probes.contains(&step.id) || connects(step);
    let part = (!probes.is_empty()).then(|| plan.clone().without(|step| !is_kept(step)));
    part.filter(|part| part.steps.iter().any(|step| probes.contains(&step.id))).map(|part| *plan = part).is_some()
}

/// Whether a node is lost although corosync still counts it, and nobody wants it to go.
fn may_return(context: &Context, node: &str) -> bool {
    // If its next daemon has crashed while it was joining, its state no longer says that it is a member.
    let state = node_state(context.document.cib(), node).filter(|&state| !is_down(state));
    let id = state.and_then(|state| state.id());
    let is_counted = context.members.corosync().zip(id).is_some_and(|(corosync, id)| corosync.members.contains(id));
    let is_set = |name| newest_attribute(context, node, name).is_some_and(|value| value != "0");
    let has_to_go = is_set("shutdown") || is_set(TERMINATE) || context.shared.fencing.is_fencing(node);
    is_counted && !has_to_go && !context.members.online().has(node)
}

/// The nodes that are missing, and neither down nor fenced.
fn lost_nodes(context: &Context) -> impl Iterator<Item = &str> {
    let expected = node_states(context.document.cib()).filter(|state| state.attr("expected") == Some("member"));
    expected.filter_map(|state| state.attr("uname")).filter(|name| !context.members.online().has(name))
}

fn boot_of(context: &Context, node: &str) -> Option<String> {
    context.shared.fencing.daemon(node)?.boot.clone()
}

fn nodes_where(context: &Context, is_meant: impl Fn(&RestartStage) -> bool) -> BTreeSet<String> {
    context.shared.restarts.iter().filter(|(_, restart)| is_meant(&restart.stage)).map(|(node, _)| node.clone()).collect()
}

pub(super) fn set_stage(context: &mut Context, node: &str, stage: RestartStage) {
    if !matches!(stage, RestartStage::Awaited { .. }) && newest_attribute(context, node, AWAITED_DAEMON).is_some() {
        set_transient_attribute(context, node, AWAITED_DAEMON, None);
    }
    let crashes = context.shared.restarts.get(node).map(|restart| restart.crashes.clone()).unwrap_or_default();
    context.share(SharedChange::Restart { node: node.to_owned(), restart: DaemonRestart { crashes, stage } });
}
