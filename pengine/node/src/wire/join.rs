//! A join as the two parts that 0.1.3 sends.

use std::collections::{BTreeMap, BTreeSet};

use pengine_control::Version;
use pengine_controller::core::{
    CallId, Command, FencedRemote, NodeDetails, NodeMemo, ReportCount, SharedState, StartState, Tickets,
};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::lineage::Claim;
use crate::message::{Join, RecoveredState, Recovery};
use crate::recovery::KnownTickets;
use crate::term::{NodeId, Term};

/// The value of `release` for 0.1.3, and for all that can run beside it. Earlier releases announce the same protocol, but no release.
/// A node of 0.1.3 that misses the field takes the sender for one of those, and no longer lets crashed daemons continue.
const RELEASE: u32 = 3;

/// The first part. [`Join`] explains the fields of both.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct JoinBasics {
    protocol: (u32, u32),
    name: String,
    run: (String, u64),
    term: Option<Term>,
    #[serde(rename = "fellows")]
    members: BTreeMap<NodeId, String>,
    #[serde(rename = "position")]
    applied_index: Option<u64>,
    #[serde(rename = "configured")]
    configuration_term: Option<u64>,
    #[serde(rename = "quorate")]
    state_term: Option<u64>,
    #[serde(rename = "since")]
    present_since: u64,
    version: Version,
    digest: String,
    state: Option<String>,
    #[serde(rename = "open")]
    open_commands: Vec<Command>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    watchdog_ms: Option<u64>,
    #[serde(default)]
    tickets: Tickets,
}

/// The second part. All fields have defaults, so that the join of any release can be read, and refused.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct JoinDetails {
    node: NodeDetails,
    shared: SharedState,
    runs_nothing: bool,
    ended_fencing: BTreeSet<CallId>,
    former_tickets: Option<Tickets>,
    claim: Option<Claim>,
    boot: Option<String>,
    inheritance: Option<Inheritance>,
    release: Option<u32>,
    reports: ReportCount,
    remote_states: BTreeMap<String, String>,
    fenced_remotes: BTreeMap<String, FencedRemote>,
    paused_ms: u64,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    was_at_rest: bool,
}

/// A [`Recovery`].
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
struct Inheritance {
    state: Option<Box<NodeMemo>>,
    /// With `node` and without `state`, the daemon has given up its state. Only releases before 0.1.3 need what is in it.
    node: Option<Value>,
    start_state: Option<StartState>,
    tickets: Option<KnownTickets>,
}

pub(super) fn split(join: Join) -> (JoinBasics, JoinDetails) {
    let Recovery { state, start_state, tickets } = join.recovery;
    let (state, node) = match state {
        RecoveredState::Nothing => (None, None),
        RecoveredState::Memo(memo) => (Some(memo), None),
        RecoveredState::GivenUp => (None, Some(json!({}))),
    };
    let basics = JoinBasics {
        protocol: join.protocol,
        name: join.name,
        run: join.run,
        term: join.term,
        members: join.members,
        applied_index: join.applied_index,
        configuration_term: join.configuration_term,
        state_term: join.state_term,
        present_since: join.present_since,
        version: join.version,
        digest: join.digest,
        state: join.state,
        open_commands: join.open_commands,
        watchdog_ms: join.watchdog_ms,
        tickets: join.tickets,
    };
    let details = JoinDetails {
        node: join.details,
        shared: join.shared,
        runs_nothing: join.runs_nothing,
        ended_fencing: join.ended_fencing,
        former_tickets: join.former_tickets,
        claim: Some(join.claim),
        boot: join.boot,
        inheritance: Some(Inheritance { state, node, start_state, tickets }),
        release: (!join.is_too_old).then_some(RELEASE),
        reports: join.reports,
        remote_states: join.remote_states,
        fenced_remotes: join.fenced_remotes,
        paused_ms: join.paused_ms,
        was_at_rest: join.was_at_rest,
    };
    (basics, details)
}

pub(super) fn unite(basics: JoinBasics, details: JoinDetails) -> Join {
    let Inheritance { state, node, start_state, tickets } = details.inheritance.unwrap_or_default();
    let state = match (state, node) {
        (Some(memo), _) => RecoveredState::Memo(memo),
        (None, Some(_)) => RecoveredState::GivenUp,
        (None, None) => RecoveredState::Nothing,
    };
    Join {
        protocol: basics.protocol,
        is_too_old: details.release.is_none_or(|release| release < RELEASE),
        name: basics.name,
        run: basics.run,
        boot: details.boot,
        details: details.node,
        watchdog_ms: basics.watchdog_ms,
        term: basics.term,
        members: basics.members,
        applied_index: basics.applied_index,
        present_since: basics.present_since,
        paused_ms: details.paused_ms,
        was_at_rest: details.was_at_rest,
        version: basics.version,
        digest: basics.digest,
        configuration_term: basics.configuration_term,
        claim: details.claim.unwrap_or_default(),
        state_term: basics.state_term,
        state: basics.state,
        reports: details.reports,
        shared: details.shared,
        remote_states: details.remote_states,
        fenced_remotes: details.fenced_remotes,
        tickets: basics.tickets,
        former_tickets: details.former_tickets,
        recovery: Recovery { state, start_state, tickets },
        open_commands: basics.open_commands,
        ended_fencing: details.ended_fencing,
        runs_nothing: details.runs_nothing,
    }
}
