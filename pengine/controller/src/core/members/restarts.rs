//! Gives a crashed daemon time to come back, so that its node isn't fenced and its services aren't interrupted (NODE-50 to NODE-52).

use std::collections::{BTreeMap, BTreeSet};

use pengine::Cib;
use pengine::cib::parse_interval_ms;
use pengine::record::{AWAITED_DAEMON, FAILED_FENCING, LossRecord};
use pengine_control::Happening;

use super::changes::has_unseen_pending_node;
use super::planned_restart::{PLANNED_RESTART, PLANNED_WAIT_MS, is_planned};
use crate::core::attributes::{drop_hidden_attributes, newest_attribute, set_transient_attribute, transient_attributes};
use crate::core::change::records::WATCHDOG;
use crate::core::context::Context;
use crate::core::journal::record_crash;
use crate::core::shared::{DaemonRestart, Deadline, RestartStage, SharedChange};
use crate::core::status_change::{StatusChange, is_down, node_state, node_states};
use crate::core::{Document, RemoteState, SharedState, StateChange};
use crate::verdict::TERMINATE;

/// How long to wait, unless `daemon-restart-timeout` is set.
const WAIT_MS: u32 = 10_000;
/// The cluster waits after so many crashes of one node's daemon within [`RECENT_S`].
pub(super) const MOST_CRASHES: usize = 2;
pub(super) const RECENT_S: i64 = 10 * 60;

/// How long the cluster waits for a daemon that has crashed.
pub(super) fn wait_ms(document: &Document) -> u32 {
    document.named_option(&["daemon-restart-timeout"]).and_then(parse_interval_ms).unwrap_or(WAIT_MS)
}

/// When a node's daemon has crashed lately, oldest first.
pub(super) fn recent_crashes(shared: &SharedState, node: &str, now_s: i64) -> Vec<i64> {
    let all = shared.restarts.get(node).into_iter().flat_map(|restart| &restart.crashes);
    all.copied().filter(|crash_s| now_s.saturating_sub(*crash_s) < RECENT_S).collect()
}

/// A member has gone, and the document still has its attributes. If only its daemon is missing, they stay, and the cluster waits for it.
pub(super) fn lose_member(context: &mut Context, node: &str) {
    let wait_ms = wait_ms(&context.document);
    let may_return = wait_ms > 0 && may_return(context, node);
    let has_state = context.shared.reports.contains_key(node);
    debug_assert!(
        has_state || !may_return || context.shared.reports.is_empty(),
        "the cluster has the whole state of each member"
    );
    if may_return && has_state {
        if is_planned(context, node) {
            await_restart(context, node, wait_ms.max(PLANNED_WAIT_MS));
        } else {
            await_after_crash(context, node, wait_ms);
        }
        return context.share(SharedChange::Status(StatusChange::DaemonLost { node: node.to_owned() }));
    }
    drop_hidden_attributes(context, node);
}

fn await_restart(context: &mut Context, node: &str, wait_ms: u32) {
    let text = format!("the daemon of {node} is being restarted; the cluster waits up to {} s for it", wait_ms.div_ceil(1000));
    context.publish(Happening::Warning { text });
    let until = Deadline::after(wait_ms.into(), &context.settings.run_id, context.now);
    set_stage(context, node, RestartStage::awaited(until));
}

fn await_after_crash(context: &mut Context, node: &str, wait_ms: u32) {
    let mut crashes = recent_crashes(&context.shared, node, context.now.epoch_s);
    crashes.push(context.now.epoch_s);
    let (text, stage) = if crashes.len() > MOST_CRASHES {
        let (count, minutes) = (crashes.len(), RECENT_S / 60);
        let text =
            format!("the daemon of {node} has exited {count} times in {minutes} minutes, so the cluster doesn't wait for it");
        (text, RestartStage::Over)
    } else {
        let text = format!("the daemon of {node} has exited; the cluster waits {} s for its restart", wait_ms.div_ceil(1000));
        let until = Deadline::after(wait_ms.into(), &context.settings.run_id, context.now);
        (text, RestartStage::awaited(until))
    };
    context.publish(Happening::Warning { text });
    change_restart(context, node, |restart| (restart.crashes, restart.stage) = (crashes, stage));
}

/// Follows a change of the members in the waits for daemons.
pub(super) fn review_waits(context: &mut Context) {
    make_postponed_changes(context);
    for node in nodes_where(context, |stage| matches!(stage, RestartStage::Awaited { .. })) {
        if context.members.online().has(&node) {
            set_stage(context, &node, RestartStage::Over);
            // An announcement covers one exit. A new version is most likely to crash right after its start.
            if newest_attribute(context, &node, PLANNED_RESTART).is_some() {
                set_transient_attribute(context, &node, PLANNED_RESTART, None);
            }
        } else if newest_attribute(context, &node, AWAITED_DAEMON).is_none() {
            // This tells the readers of the CIB that the node may not be fenced after all.
            set_transient_attribute(context, &node, AWAITED_DAEMON, Some("true"));
            if !is_planned(context, &node) {
                record_crash(context);
            }
        }
    }
}

/// Makes a change of a cleanup or a refresh. A paused node loses a history only when it is back and can be probed. If it stays away,
/// that history is the only evidence of what it runs.
pub(in crate::core) fn clean_or_postpone(context: &mut Context, change: StateChange) {
    match &change {
        StateChange::Forgotten { primitives, node: Some(node), .. } if paused_nodes(context).contains(node.as_str()) => {
            for resource in primitives.iter().cloned() {
                context.change_state(StateChange::FailuresForgotten { resource, node: Some(node.clone()) });
            }
            let host = context.remote(node).and_then(RemoteState::host).unwrap_or(node).to_owned();
            change_restart(context, &host, |restart| restart.postponed.push(change));
        }
        _ => context.change_state(change),
    }
}

/// Lets a cleanup of all nodes reach those whose daemons are away for longer than the cluster waits. Their next daemons would bring the
/// failures back. Until then nothing changes, because a failure may be the reason to fence the node.
pub(in crate::core) fn postpone_cleanup(context: &mut Context, primitives: &[String]) {
    let paused = paused_nodes(context);
    let away = lost_nodes(context).filter(|node| is_counted(context, node) && !paused.contains(node));
    for node in Vec::from_iter(away.map(str::to_owned)) {
        change_restart(context, &node, |restart| {
            for resource in primitives.iter().cloned() {
                let change = StateChange::FailuresForgotten { resource, node: Some(node.clone()) };
                if !restart.postponed.contains(&change) {
                    restart.postponed.push(change);
                }
            }
        });
    }
}

fn make_postponed_changes(context: &mut Context) {
    for (host, restart) in context.shared.restarts.clone() {
        if restart.postponed.is_empty() || !context.members.online().has(&host) {
            continue;
        }
        for change in restart.postponed {
            // A remote node that has got another host meanwhile was probed by that one.
            let is_here = |node: &str| node == host || context.host_of(node) == Some(&host);
            if matches!(&change, StateChange::Forgotten { node: Some(node), .. } | StateChange::FailuresForgotten { node: Some(node), .. } if is_here(node))
            {
                context.change_state(change);
            }
        }
        change_restart(context, &host, |restart| restart.postponed.clear());
    }
}

/// A node that corosync has lost, too, is lost like any other, and its attributes end (ATTR-2).
pub(super) fn end_pauses_of_lost_nodes(context: &mut Context) {
    let online = context.document.online_members();
    let is_lost = |node: &&String| online.iter().all(|member| member.name != **node) && !is_counted(context, node);
    for node in context.shared.reports.keys().filter(is_lost).cloned().collect::<Vec<_>>() {
        let is_for_fencing = |name: &str| name.starts_with(WATCHDOG) || [FAILED_FENCING, LossRecord::ATTRIBUTE].contains(&name);
        let names = transient_attributes(context.document.cib(), &node).map(|(name, _)| name.to_owned());
        for name in names.filter(|name| !is_for_fencing(name)).collect::<Vec<_>>() {
            set_transient_attribute(context, &node, &name, None);
        }
        drop_hidden_attributes(context, &node);
    }
}

/// The nodes that the cluster waits for with their whole states, and the remote nodes that these were connected to.
pub(in crate::core) fn paused_nodes(context: &Context) -> BTreeSet<&str> {
    let hosts: BTreeSet<&str> =
        awaited_daemons(context).into_keys().filter(|node| context.shared.reports.contains_key(*node)).collect();
    let remotes =
        RemoteState::all(context.document.cib()).filter(|remote| remote.host().is_some_and(|host| hosts.contains(host)));
    remotes.map(RemoteState::name).chain(hosts.iter().copied()).collect()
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

/// Waits for no daemon any longer.
pub(in crate::core) fn end_waits(context: &mut Context) {
    for node in nodes_where(context, |stage| matches!(stage, RestartStage::Awaited { .. })) {
        set_stage(context, &node, RestartStage::Over);
    }
}

/// Whether a node is lost although corosync still counts it, and nobody wants it to go.
fn may_return(context: &Context, node: &str) -> bool {
    let is_set = |name| newest_attribute(context, node, name).is_some_and(|value| value != "0");
    let has_to_go = is_set("shutdown") || is_set(TERMINATE) || context.shared.fencing.is_fencing(node);
    is_counted(context, node) && !has_to_go && !context.members.online().has(node)
}

/// Whether corosync counts a node that is neither down nor fenced.
fn is_counted(context: &Context, node: &str) -> bool {
    // If its next daemon has crashed while it was joining, its state no longer says that it is a member.
    let state = node_state(context.document.cib(), node).filter(|&state| !is_down(state));
    let id = state.and_then(|state| state.id());
    context.members.corosync().zip(id).is_some_and(|(corosync, id)| corosync.members.contains(id))
}

/// The nodes that are missing, and neither down nor fenced.
pub(in crate::core) fn lost_nodes(context: &Context) -> impl Iterator<Item = &str> {
    expected_nodes(context.document.cib()).filter(|name| !context.members.online().has(name))
}

/// The nodes that should be members.
pub(super) fn expected_nodes(cib: &Cib) -> impl Iterator<Item = &str> {
    node_states(cib).filter(|state| state.attr("expected") == Some("member")).filter_map(|state| state.attr("uname"))
}

fn nodes_where(context: &Context, is_meant: impl Fn(&RestartStage) -> bool) -> BTreeSet<String> {
    context.shared.restarts.iter().filter(|(_, restart)| is_meant(&restart.stage)).map(|(node, _)| node.clone()).collect()
}

fn set_stage(context: &mut Context, node: &str, stage: RestartStage) {
    if !matches!(stage, RestartStage::Awaited { .. }) && newest_attribute(context, node, AWAITED_DAEMON).is_some() {
        set_transient_attribute(context, node, AWAITED_DAEMON, None);
    }
    change_restart(context, node, |restart| restart.stage = stage);
}

fn change_restart(context: &mut Context, node: &str, change: impl FnOnce(&mut DaemonRestart)) {
    let first = || DaemonRestart { crashes: Vec::new(), stage: RestartStage::Over, postponed: Vec::new() };
    let mut restart = context.shared.restarts.get(node).cloned().unwrap_or_else(first);
    change(&mut restart);
    context.share(SharedChange::Restart { node: node.to_owned(), restart });
}
