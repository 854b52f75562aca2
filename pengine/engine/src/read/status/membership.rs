//! Determines from a node's membership whether it is online (STATE sections 7 and 8).

use crate::cib::{ElementRef, leading_integer, ms_to_seconds, parse_bool};
use crate::model::{FenceReason, NodeId, NodeMembership, SchedulerState};

/// A node's membership, from its `node_state` or from the settings of the run.
#[derive(Debug, Clone, Copy)]
pub(super) struct Membership<'c> {
    /// When the node became a member. It is 0 for a node that isn't one, and `None` if that is unknown.
    member_since: Option<i64>,
    /// The node's controller is running.
    controller: bool,
    join: Option<&'c str>,
    expected: Option<&'c str>,
}

impl<'c> Membership<'c> {
    /// Reads the attributes of a `node_state` (STATE-43).
    pub fn of_state(state: ElementRef<'c>, now: i64) -> Self {
        let since = |text: &str| leading_integer(text).map(|number| number.value).filter(|&time| time >= 0);
        let member_since = state.attr("in_ccm").and_then(|text| match parse_bool(text) {
            Some(member) => Some(member_since(member, now)),
            None => since(text),
        });
        let controller = state
            .attr("crmd")
            .is_some_and(|text| text.eq_ignore_ascii_case("online") || since(text).is_some_and(|time| time > 0));
        Self { member_since, controller, join: state.attr("join"), expected: state.attr("expected") }
    }

    /// Takes the membership from the settings of the run.
    pub fn of_settings(settings: &'c NodeMembership, now: i64) -> Self {
        Self {
            member_since: Some(member_since(settings.member, now)),
            controller: settings.controller,
            join: Some(&settings.join),
            expected: Some(&settings.expected),
        }
    }

    fn is_member(&self) -> bool {
        self.member_since.is_some_and(|since| since > 0)
    }

    /// Whether the node should be down. That is also so if `expected` is missing.
    fn is_expected_down(&self) -> bool {
        self.expected.is_none_or(|expected| expected == "down")
    }

    /// Whether the node should be a member: that is expected, and nobody requested a shutdown (STATE-42).
    pub fn is_expected_up(&self, shutdown_requested: bool) -> bool {
        !shutdown_requested && self.expected.is_some_and(|expected| expected.eq_ignore_ascii_case("member"))
    }
}

/// The time for a node of which only its membership is known. 0 means that it is no member, so a member gets a later time even if
/// the caller has not set the clock.
fn member_since(is_member: bool, now: i64) -> i64 {
    if is_member { now.max(1) } else { 0 }
}

/// What a node's membership means for its state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) struct NodeStatus {
    pub online: bool,
    pub pending: bool,
    pub fence: Option<FenceReason>,
}

impl NodeStatus {
    fn of(online: bool) -> Self {
        Self { online, ..Self::default() }
    }

    fn fence(online: bool, reason: FenceReason) -> Self {
        Self { online, fence: Some(reason), ..Self::default() }
    }

    fn pending(online: bool) -> Self {
        Self { online, pending: true, ..Self::default() }
    }
}

/// Determines the state of a cluster node from its membership.
pub(super) fn determine_status(run: &mut SchedulerState<'_>, node: NodeId, membership: &Membership<'_>) -> NodeStatus {
    if run.cluster.options.fencing_enabled {
        status_with_fencing(run, node, membership)
    } else {
        status_without_fencing(run, node, membership)
    }
}

/// Determines the state if fencing is enabled. The first case that applies counts (STATE-44).
fn status_with_fencing(run: &mut SchedulerState<'_>, node: NodeId, membership: &Membership<'_>) -> NodeStatus {
    let (member, controller) = (membership.is_member(), membership.controller);
    if run[node].shutting_down {
        return NodeStatus::of(controller);
    }
    if membership.member_since.is_none() {
        return NodeStatus::fence(false, FenceReason::PeerNotSeen);
    }
    if membership.join == Some("banned") {
        return NodeStatus::fence(member, FenceReason::PeerBanned);
    }
    if is_termination_requested(run, node) {
        let was_fenced = !member && !controller && membership.join == Some("down");
        return if was_fenced { NodeStatus::of(false) } else { NodeStatus::fence(member, FenceReason::FencingRequested) };
    }
    if membership.is_expected_down() {
        return if check_pending_timeout(run, membership) {
            NodeStatus::fence(true, FenceReason::PendingTimeout)
        } else if member || controller {
            NodeStatus::pending(member)
        } else {
            NodeStatus::of(false)
        };
    }
    match membership.join {
        _ if !member => NodeStatus::fence(false, FenceReason::NoLongerMember),
        _ if !controller => NodeStatus::fence(true, FenceReason::ProcessGone),
        Some("member") => NodeStatus::of(true),
        Some("pending" | "down") => NodeStatus::pending(true),
        _ => NodeStatus::fence(true, FenceReason::UnknownState),
    }
}

/// Determines the state if fencing is disabled (STATE-45).
fn status_without_fencing(run: &SchedulerState<'_>, node: NodeId, membership: &Membership<'_>) -> NodeStatus {
    if !membership.is_member() {
        NodeStatus::of(false)
    } else if membership.controller {
        NodeStatus::of(membership.join.is_some_and(|join| join.eq_ignore_ascii_case("member")))
    } else if run[node].expected_up {
        NodeStatus::fence(false, FenceReason::UnexpectedlyDown)
    } else {
        NodeStatus::of(false)
    }
}

/// Whether the node attribute `terminate` requests fencing (STATE-39).
pub fn is_termination_requested(run: &SchedulerState<'_>, node: NodeId) -> bool {
    run[node]
        .attribute("terminate")
        .is_some_and(|text| parse_bool(text).unwrap_or_else(|| leading_integer(text).is_some_and(|number| number.value > 0)))
}

/// Returns whether a member has been without controller for too long. If it still has time, decisions are checked again when
/// that is over (STATE-38).
fn check_pending_timeout(run: &mut SchedulerState<'_>, membership: &Membership<'_>) -> bool {
    let timeout = ms_to_seconds(run.cluster.options.node_pending_timeout_ms);
    let Some(since) = membership.member_since.filter(|&since| timeout > 0 && since > 0 && !membership.controller) else {
        return false;
    };
    let until = since.saturating_add(timeout);
    run.cluster.recheck_at(until);
    run.cluster.now >= until
}
