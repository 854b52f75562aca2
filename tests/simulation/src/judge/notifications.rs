//! Each instance that goes on running hears of a start or a promotion that has succeeded (NODE-30, NODE-31).

use std::collections::{BTreeMap, BTreeSet};

use super::{begun, ended, is_cut, loses_daemon};
use crate::site::number;
use crate::trace::{Call, Entry, Event};
use crate::world::World;

/// A `post` notification that must still arrive.
#[derive(Debug, Clone)]
struct Debt {
    node: u32,
    resource: String,
    action: String,
    /// The nodes whose results lead to it.
    actors: BTreeSet<u32>,
    since_ms: u64,
}

/// The notifications that the cluster owes.
#[derive(Debug, Clone, Default)]
pub struct Debts {
    open: Vec<Debt>,
    /// Where an action has succeeded so far, by resource, action and all nodes that are to do it.
    done: BTreeMap<(String, String, BTreeSet<u32>), BTreeSet<u32>>,
    /// Nodes that may have been lost for the others, so that their results come too late.
    unreliable: BTreeSet<u32>,
    /// Nodes that may be in maintenance. No agent is called there, not even for a notification.
    pub in_maintenance: BTreeSet<u32>,
}

/// The nodes in one of the lists that tell an agent what the transition does.
fn listed(call: &Call, list: &str) -> BTreeSet<u32> {
    call.parameter(&format!("CRM_meta_notify_{list}_uname")).unwrap_or_default().split_whitespace().map(number).collect()
}

impl Debts {
    pub(super) fn observe(&mut self, world: &World, entry: &Entry) {
        let node = entry.node;
        let is_in_minority = matches!(&entry.event, Event::Reaches(nodes) if nodes.len() * 2 <= world.nodes().count());
        if loses_daemon(&entry.event) || (is_cut(world, &entry.event) && is_in_minority) {
            self.unreliable.insert(node);
            self.open.retain(|debt| debt.node != node && !debt.actors.contains(&node));
        }
        if let Event::Crashed(resource) = &entry.event {
            self.open.retain(|debt| debt.node != node || debt.resource != *resource);
        }
        if let Some(call) = begun(world, entry) {
            let settles = |debt: &Debt| call.action == "stop" || call.action.strip_prefix("post-") == Some(&debt.action);
            self.open.retain(|debt| debt.node != node || debt.resource != call.resource || !settles(debt));
        }
        let is_told = |call: &&Call| matches!(call.action.as_str(), "start" | "promote") && call.has_succeeded();
        if let Some(call) = ended(world, entry).filter(is_told) {
            self.note_success(world, call);
        }
    }

    fn note_success(&mut self, world: &World, call: &Call) {
        let actors = listed(call, &call.action);
        let key = (call.resource.clone(), call.action.clone(), actors.clone());
        // A later transition has taken the place of those that were interrupted.
        self.done.retain(|other, _| *other == key || (&other.0, &other.1) != (&key.0, &key.1));
        let done = self.done.entry(key.clone()).or_default();
        done.insert(call.node);
        if *done != actors || !actors.is_disjoint(&self.unreliable) {
            return;
        }
        self.done.remove(&key);
        for node in &(&listed(call, "active") - &listed(call, "stop")) | &actors {
            let can_hear = !self.unreliable.contains(&node) && !self.in_maintenance.contains(&node);
            if can_hear && world.role(node, &call.resource).is_some() {
                let (resource, action) = (call.resource.clone(), call.action.clone());
                self.open.push(Debt { node, resource, action, actors: actors.clone(), since_ms: world.now });
            }
        }
    }

    pub(super) fn check_paid(&self) {
        if let Some(Debt { node, resource, action, since_ms, .. }) = self.open.first() {
            panic!("NODE-31: {resource} on n{node} never gets the post-{action} that is owed since {since_ms}");
        }
    }
}
