//! Each fencing has a reason and happens once (STON-2). A fenced node ends (STON-3). No watchdog resets a healthy node (STON-7).

use std::collections::{BTreeMap, BTreeSet};

use super::{Rules, failed, is_cut, loses_daemon};
use crate::trace::{Entry, Event};
use crate::world::World;

/// Why nodes may be fenced.
#[derive(Debug, Clone, Default)]
pub struct Reasons {
    /// Nodes that any other may fence.
    suspects: BTreeSet<u32>,
    /// Nodes whose stops have failed, until they lose their power or are fenced as members.
    failed_stops: BTreeSet<u32>,
    /// Pairs of nodes that the network has parted.
    parted: BTreeSet<(u32, u32)>,
    /// How often people have asked to fence each node.
    requests: BTreeMap<u32, u32>,
    /// Nodes that have been without quorum.
    without_quorum: BTreeSet<u32>,
    /// Nodes that are down, with the nodes that know it for sure. Without those a node is lost again, or unseen (NODE-3).
    down: BTreeMap<u32, BTreeSet<u32>>,
    /// Nodes whose daemons must hear of their fencing, with the callers.
    must_end: BTreeMap<u32, u32>,
    /// The node whose power a device is just cutting.
    being_fenced: Option<u32>,
    /// The calls of devices that are under way, and whether the daemon that began each has ended.
    calls: BTreeMap<usize, bool>,
}

impl Reasons {
    /// A node has a new reason to be fenced.
    pub fn suspect(&mut self, node: u32) {
        self.suspects.insert(node);
        self.down.remove(&node);
    }

    /// A person asks to fence a node.
    pub fn request(&mut self, node: u32) {
        *self.requests.entry(node).or_default() += 1;
    }

    pub(super) fn observe(&mut self, world: &World, rules: &Rules, entry: &Entry) {
        let node = entry.node;
        let is_by_device = self.being_fenced.take() == Some(node);
        if loses_daemon(&entry.event) || matches!(entry.event, Event::DaemonEnded { .. }) {
            self.forget_knowledge_of(node);
        }
        self.follow_calls(world, entry);
        if matches!(entry.event, Event::PowerLost) {
            self.failed_stops.remove(&node);
        }
        match &entry.event {
            Event::Fenced(_, caller) => self.fenced(world, rules, node, *caller),
            Event::WatchdogReset => self.check_reset(node),
            Event::PowerLost if is_by_device || (!world.has_daemon(node) && self.down.contains_key(&node)) => {
                self.must_end.remove(&node);
            }
            Event::DaemonEnded { .. } if self.must_end.remove(&node).is_some() => {}
            // Services that a node has left may become managed (NODE-36).
            Event::DaemonEnded { is_in_order: true } if !world.machine(node).services.is_empty() => self.suspect(node),
            Event::DaemonEnded { is_in_order: true } if self.suspects.contains(&node) => {}
            Event::DaemonEnded { is_in_order: true } => {
                let term = world.machine(node).disk.last_term.map(|last| last.term);
                let is_in_term = |other: u32| world.daemon(other).is_some_and(|daemon| daemon.node.term() == term);
                let knows = |other: &u32| is_in_term(*other) && !self.parted.contains(&(node, *other));
                self.down.insert(node, world.nodes().filter(knows).filter(|other| !self.suspects.contains(other)).collect());
            }
            Event::View(_, false) | Event::Quorum(false) => {
                self.without_quorum.insert(node);
                if rules.policy == "fence" {
                    self.suspect(node);
                }
            }
            Event::Reaches(reached) if is_cut(world, &entry.event) => {
                self.parted.extend(world.nodes().filter(|other| !reached.contains(other)).map(|other| (node, other)));
                self.forget_knowledge_of(node);
            }
            Event::Began(call) if world.all_calls[*call].action == "on" => {
                assert!(!self.must_end.contains_key(&node), "STON-3: n{node} was fenced, and unfences a node");
            }
            event if loses_daemon(event) => {
                self.must_end.remove(&node);
                self.suspect(node);
            }
            _ => {}
        }
        if failed(world, entry).is_some_and(|call| call.action == "stop") {
            self.failed_stops.insert(node);
            self.suspect(node);
        }
    }

    fn follow_calls(&mut self, world: &World, entry: &Entry) {
        let is_own = |call: usize| world.all_calls[call].node == entry.node;
        match entry.event {
            Event::Began(call) if world.all_calls[call].target().is_some() => drop(self.calls.insert(call, false)),
            Event::Ended(call) => drop(self.calls.remove(&call)),
            Event::DaemonEnded { .. } => self.calls.iter_mut().for_each(|(&call, is_orphan)| *is_orphan |= is_own(call)),
            Event::PowerLost => self.calls.retain(|&call, _| !is_own(call)),
            _ => {}
        }
    }

    /// Whether an agent has outlived its daemon. Nobody hears its result, so the cluster has to fence the target itself (NODE-54).
    fn has_orphan(&self, world: &World, caller: u32, target: u32) -> bool {
        let mut orphans = self.calls.iter().filter(|(_, is_orphan)| **is_orphan).map(|(&call, _)| &world.all_calls[call]);
        orphans.any(|call| call.node == caller && call.target() == Some(target))
    }

    /// What a node knows may never reach the others.
    fn forget_knowledge_of(&mut self, node: u32) {
        for witnesses in self.down.values_mut() {
            witnesses.remove(&node);
        }
        self.must_end.retain(|_, caller| *caller != node);
    }

    fn fenced(&mut self, world: &World, rules: &Rules, target: u32, caller: u32) {
        let ring = world.corosync.members(caller);
        let is_parted = self.is_parted(target);
        // A caller in another partition could not know of this fencing. If both partitions decide, each has its own (NODE-18).
        let both_decide = rules.policy == "ignore" && (self.is_parted(caller) || self.without_quorum.contains(&caller));
        let has_told = |witness: &u32| ring.contains(witness) && !self.parted.contains(&(*witness, caller)) && !both_decide;
        // A node that was only cut off from its storage brings its failed stop along when it returns.
        let has_failed_stop = ring.contains(&target) && self.failed_stops.remove(&target);
        let objection = match self.down.get(&target) {
            Some(_) if has_failed_stop || self.has_orphan(world, caller, target) => None,
            Some(witnesses) => witnesses.iter().any(has_told).then_some("though it was down"),
            None => (!self.suspects.contains(&target) && !is_parted && !both_decide).then_some("without a reason"),
        };
        if let Some(objection) = objection {
            let requests = self.requests.entry(target).or_default();
            assert!(*requests > 0, "STON-2: n{caller} fences n{target} {objection}");
            *requests -= 1;
        }
        // The others may have given up a caller that is lost for them.
        let is_heard = caller != target && !self.suspects.contains(&caller) && !world.corosync.is_pausing_apart(caller);
        self.down.insert(target, is_heard.then_some(caller).into_iter().collect());
        self.being_fenced = Some(target);
        if is_heard && !is_parted && !self.suspects.contains(&target) && world.daemon(target).is_some() {
            self.must_end.insert(target, caller);
        }
    }

    fn is_parted(&self, node: u32) -> bool {
        self.parted.iter().any(|&(parted, _)| parted == node)
    }

    fn check_reset(&self, node: u32) {
        let is_requested = self.requests.contains_key(&node);
        let has_reason = self.suspects.contains(&node) || self.without_quorum.contains(&node) || is_requested;
        assert!(has_reason || self.is_parted(node), "STON-7: the watchdog resets the healthy n{node}");
    }

    pub(super) fn check_ended(&self) {
        if let Some(node) = self.must_end.keys().next() {
            panic!("STON-3: n{node} was fenced, and its daemon goes on");
        }
    }
}
