//! Reads the operation histories: from `lrm_rsc_op` entries to roles, failures and bans
//! (`docs/behaviour/04-operation-history.md`).
//!
//! A [`reader::HistoryReader`] reads the entries of one resource on one node. Each entry becomes an
//! [`outcome::OperationOutcome`], which changes the resource's role and the response to failures. At the end,
//! `HistoryReader::apply` turns role and response into bans, actions and active nodes.

pub mod active;
pub mod apply;
pub mod digests;
pub mod entry;
pub mod expiry;
pub mod fail_count;
pub mod failure_attributes;
pub mod index;
pub mod known;
pub mod matching;
pub mod migration;
pub mod order;
pub mod outcome;
pub mod pending;
pub mod plain_history;
pub mod quiet_probe;
pub mod reader;
pub mod result;
mod stray;

use crate::cib::ElementRef;
use crate::model::{NodeId, ResourceId, SchedulerState};

/// Reads the histories of all resources on a node (HIST-6, HIST-7).
pub fn read_node<'c>(run: &mut SchedulerState<'c>, node: NodeId, node_state: ElementRef<'c>) {
    let Some(list) = node_state.child("lrm").and_then(|lrm| lrm.child("lrm_resources")) else { return };
    let mut any_launched = false;
    for history in list.children_named("lrm_resource") {
        let resource = reader::read_resource(run, node, history);
        any_launched |= resource.is_some_and(|resource| run[resource].removed_launched);
    }
    if any_launched {
        matching::link_removed(run, list);
    }
}

/// A resource's failures on one node (HIST-65).
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct FailCount {
    /// The number of failures, up to one million.
    pub count: i32,
    /// The time of the last failure in seconds since the epoch; 0 if it isn't known.
    pub last: i64,
}

/// Which failures a fail count includes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CountedFailures {
    /// All recorded failures.
    Plain,
    /// Failures that didn't expire (HIST-68).
    Effective,
    /// Failures that didn't expire, including those of launched resources (HIST-69).
    WithLaunched,
}

/// Returns a resource's fail count on a node. If the failures block the resource, its failure timeout is turned off (HIST-66).
pub fn update_fail_count(
    run: &mut SchedulerState<'_>,
    resource: ResourceId,
    node: NodeId,
    counting: CountedFailures,
) -> FailCount {
    fail_count::update_fail_count(run, resource, node, counting, None)
}
