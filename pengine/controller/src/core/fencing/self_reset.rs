//! Nodes that reset themselves by a watchdog. The daemon feeds it only while the node runs nothing, or is connected to a
//! partition with quorum (see `node::Reliability`). So a lost node is off after a known time, if no other partition can have
//! quorum.
//!
//! Each node tells its watchdog's timeout when a term is agreed on. The others remember it after they have lost the node.

use std::collections::{BTreeMap, BTreeSet};

use pengine::fencing::{FenceSetup, UselessWatchdogs, WATCHDOG_AGENT, WATCHDOG_DEVICE, WatchdogObstacle, watchdog_timeout_ms};
use pengine::{Cib, Settings};
use pengine_control::Happening;

use super::attempt::Step;
use super::procedure::{Activity, Fencing};
use super::reset_times::{ShortMessageWait, after_last_contact_ms, after_report_ms};
use super::steps::{command_step, fencing_timeout_ms};
use super::{Fencer, fence_setup};
use crate::core::change::records::WATCHDOG;
use crate::core::context::Context;
use crate::core::shared::{Deadline, FencingChange, SharedChange};
use crate::core::status_change::node_states;
use crate::core::{Agent, AgentCall, AgentClass, CallId, StateChange};
use crate::rejection::Rejection;

/// Whether a node may be fenced by its watchdog.
fn is_covered(cib: &Cib, epoch_s: i64, node: &str) -> bool {
    FenceSetup::read(cib, &Settings { now: epoch_s, ..Settings::default() }).watchdog_covers(node)
}

/// Why a node with this watchdog can't be part of a cluster with this configuration, and what to do (STON-9).
pub fn watchdog_problem(cib: &Cib, epoch_s: i64, node: &str, watchdog_ms: Option<u64>) -> Option<String> {
    let problem = match (watchdog_timeout_ms(cib, epoch_s)?, watchdog_ms) {
        (_, None) => format!(
            "fencing-watchdog-timeout relies on a watchdog that {node} lacks: run sbd without disks there, or start pengined \
             with --watchdog, or remove the option"
        ),
        (configured @ 1.., Some(own)) if configured < own => {
            format!(
                "fencing-watchdog-timeout is shorter than the {} s timeout of the watchdog of {node}: set it to -1 to \
                 have it calculated automatically",
                own / 1000
            )
        }
        _ => return None,
    };
    is_covered(cib, epoch_s, node).then_some(problem)
}

/// After how many milliseconds the nodes' watchdogs reset them, as far as they have told.
fn watchdog_timeouts(context: &Context) -> BTreeMap<String, u64> {
    if !context.document.may_have_attribute(WATCHDOG) {
        return BTreeMap::new();
    }
    let states = node_states(context.document.cib());
    let timeout = |state: pengine::cib::ElementRef<'_>| {
        let mut attributes = state.children_named("transient_attributes").flat_map(|at| at.descendants());
        let timeout = attributes.find(|at| at.attr("name") == Some(WATCHDOG))?.attr("value")?;
        Some((state.attr("uname")?.to_owned(), timeout.parse().ok()?))
    };
    states.filter_map(timeout).collect()
}

impl Fencer {
    /// The wait is over. A target that ran nothing was not reset, so its daemon may join again later.
    pub(super) fn end_reset_wait(&mut self, context: &mut Context, fencing: &mut Fencing) {
        debug_assert_eq!(fencing.step(), Some(&Step::SelfReset), "the wait belongs to the present step");
        let target = fencing.record.target.clone();
        if context.members.online().has(&target) {
            return fencing.give_up_attempt(WATCHDOG_DEVICE, format!("it has not reset {target}"));
        }
        if fencing.strikes_with_next_step() {
            fencing.has_struck = true;
            context.share(SharedChange::Fencing(FencingChange::WatchdogExpired(target.clone())));
            self.mark_fenced(context, &target);
        }
        fencing.pass_step();
    }
}

/// Changes the membership, and keeps the watchdogs' timeouts. Online nodes have just told theirs. For others the last one
/// counts.
pub(in crate::core) fn change_membership(context: &mut Context, change: StateChange) {
    let before = watchdog_timeouts(context);
    context.change_state(change);
    let after = watchdog_timeouts(context);
    let (there, told) = (context.members.online(), context.members.watchdogs());
    let is_wanted = |node: &String| if there.has(node) { told.get(node) } else { before.get(node) };
    let nodes = before.keys().chain(told.keys());
    let changes = nodes.filter(|node| is_wanted(node) != after.get(*node));
    let changes: BTreeMap<String, Option<u64>> = changes.map(|node| (node.clone(), is_wanted(node).copied())).collect();
    for (node, timeout) in changes {
        let value = timeout.map(|ms| ms.to_string());
        context.change_state(StateChange::Attribute { node, name: WATCHDOG.to_owned(), value });
    }
}

/// Why corosync's way of counting votes makes a watchdog with this timeout useless (STON-12).
fn obstacle_in_corosync(context: &Context, watchdog_ms: u64) -> Option<WatchdogObstacle> {
    let has_majority = context.members.node_list().has_majority_quorum && context.members.node_list().nodes.len() > 2;
    match context.members.corosync() {
        Some(corosync) => corosync.watchdog_obstacle(watchdog_ms),
        None => (!has_majority).then_some(WatchdogObstacle::SharedQuorum),
    }
}

/// Records these obstacles in the state, where all programs can see them before a node is lost.
pub(in crate::core) fn note_watchdog_obstacles(context: &mut Context) {
    for (node, watchdog_ms) in watchdog_timeouts(context) {
        let value = obstacle_in_corosync(context, watchdog_ms).map(|obstacle| obstacle.name().to_owned());
        if context.document.attributes(&node).get(WatchdogObstacle::ATTRIBUTE) != value.as_ref() {
            context.change_state(StateChange::Attribute { node, name: WatchdogObstacle::ATTRIBUTE.to_owned(), value });
        }
    }
}

/// The watchdogs that the configuration relies on in vain.
pub(in crate::core) fn useless_watchdogs(context: &Context) -> Vec<UselessWatchdogs> {
    if context.members.has_watchdog() { fence_setup(context).useless_watchdogs() } else { Vec::new() }
}

/// What is wrong with the `msgwait` of the online nodes' sbd (STON-14).
pub(in crate::core) fn short_message_waits(context: &Context) -> BTreeSet<ShortMessageWait> {
    context.members.details().values().filter_map(|details| details.sbd_times?.short_message_wait()).collect()
}

/// Fails if a change of the configuration would make the daemon of an online node end.
pub(in crate::core) fn check_watchdogs(context: &Context, changed: &Cib) -> Result<(), Rejection> {
    let problem =
        |cib: &Cib, node: &str| watchdog_problem(cib, context.now.epoch_s, node, context.members.watchdogs().get(node).copied());
    // Only nodes that have said who they are have also said whether they have a watchdog.
    let is_fit = |node: &&String| problem(context.document.cib(), node).is_none();
    let mut problems = context.members.details().keys().filter_map(|node| Some((node, problem(changed, node)?)));
    problems.find(|(node, _)| is_fit(node)).map_or(Ok(()), |(_, reason)| Err(Rejection::Mistake(reason)))
}

/// Asks an online target to let its watchdog reset it, or waits for that of a lost one.
pub(super) fn begin_self_reset(context: &mut Context, fencing: &mut Fencing) {
    let target = fencing.record.target.clone();
    let watchdog = match &fencing.record {
        record if record.unfences() => Err("it can't unfence".to_owned()),
        // A request that is bound to fail must not strike. A node that asks for its own end waits for no result.
        record if fencing.options.is_requested && record.origin != target => reset_time_ms(context, &target),
        _ => watchdog_ms(context, &target),
    };
    match watchdog {
        Err(reason) => fencing.give_up_attempt(WATCHDOG_DEVICE, reason),
        Ok(_) if context.members.online().has(&target) => {
            let call = AgentCall {
                id: CallId(0),
                resource: WATCHDOG_AGENT.to_owned(),
                agent: Agent { class: AgentClass::Stonith, provider: None, name: WATCHDOG_AGENT.to_owned() },
                action: "reboot".to_owned(),
                interval_ms: 0,
                timeout_ms: fencing_timeout_ms(context, fencing),
                parameters: [(AgentCall::TARGET.to_owned(), target.clone())].into(),
            };
            command_step(context, fencing, target, call, false);
        }
        Ok(_) => wait_for_reset(context, fencing, false),
    }
}

pub(super) fn wait_for_reset(context: &mut Context, fencing: &mut Fencing, is_asked: bool) {
    match reset_time_ms(context, &fencing.record.target) {
        Err(reason) => fencing.give_up_attempt(WATCHDOG_DEVICE, reason),
        Ok(wait_ms) => {
            debug_assert!(
                watchdog_ms(context, &fencing.record.target).is_ok_and(|watchdog_ms| watchdog_ms < wait_ms),
                "the wait outlasts the watchdog (STON-5)"
            );
            let text = format!(
                "{} will be treated as fenced in {} s: its watchdog resets it",
                fencing.record.target,
                wait_ms.div_ceil(1000)
            );
            context.publish(Happening::Warning { text });
            fencing.activity =
                Activity::Reset { until: Deadline::after(wait_ms, &context.settings.run_id, context.now), is_asked };
        }
    }
}

/// The timeout of a node's watchdog in milliseconds, or why nobody can rely on one.
fn watchdog_ms(context: &Context, target: &str) -> Result<u64, String> {
    let (cib, epoch_s) = (context.document.cib(), context.now.epoch_s);
    let configured_ms = watchdog_timeout_ms(cib, epoch_s).ok_or("fencing-watchdog-timeout is not set")?;
    if context.is_remote(target) {
        return Err(format!("{target} is a remote node, and watchdog fencing doesn't work for remote nodes"));
    }
    if !is_covered(cib, epoch_s, target) {
        return Err(format!("no {WATCHDOG_AGENT} device covers {target}"));
    }
    let timeouts = watchdog_timeouts(context);
    // A daemon doesn't run without its watchdog, so that of an unseen node counts, too. It is like those of the others, or
    // at most as slow as the option says (STON-9).
    let may_have_one = context.shared.fencing.daemon(target).is_none_or(|daemon| daemon.has_watchdog);
    let assumed = timeouts.values().max().filter(|_| may_have_one).map(|&longest| longest.max(configured_ms / 2));
    let known = timeouts.get(target).copied().or(assumed);
    known.ok_or_else(|| format!("{target} has not reported that it has a watchdog (sbd without disks, or pengined --watchdog)"))
}

/// After how many milliseconds a lost node is off, or why it may go on (STON-5, STON-12).
pub(super) fn reset_time_ms(context: &Context, target: &str) -> Result<u64, String> {
    let watchdog_ms = watchdog_ms(context, target)?;
    let ignored = context.document.has_quorum_policy(&["ignore"]).then_some(WatchdogObstacle::IgnoredQuorum);
    if let Some(obstacle) = ignored.or_else(|| obstacle_in_corosync(context, watchdog_ms)) {
        return Err(format!("{obstacle}; {}", obstacle.remedy()));
    }
    if !context.members.online().quorum {
        return Err("this partition has no quorum, so a lost node might be in a partition that has quorum".to_owned());
    }
    let corosync = context.members.corosync().cloned().unwrap_or_default();
    let configured_ms = watchdog_timeout_ms(context.document.cib(), context.now.epoch_s).filter(|&ms| ms > 0);
    let mut nodes = context.members.online().members.iter().map(|member| member.name.as_str()).chain([target]);
    let needed_ms = if nodes.all(|node| context.shared.fencing.daemon(node).is_some_and(|daemon| daemon.tells_sbd_at_once)) {
        let passed_ms = context.members.last_contact_ms(target).map_or(0, |at_ms| context.now.monotonic_ms.saturating_sub(at_ms));
        // Only corosync's pause is taken off, so a mistake about the last contact can't cost more than that.
        after_last_contact_ms(&corosync, watchdog_ms) - passed_ms.min(corosync.pause_ms())
    } else {
        after_report_ms(&corosync, watchdog_ms)
    };
    Ok(needed_ms.max(configured_ms.unwrap_or(2 * watchdog_ms)))
}
