//! The daemons of the machines: their starts and ends, their inputs and their effects.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::hash::{DefaultHasher, Hash, Hasher};

use pengine::Cib;
use pengine_control::Reply;
use serde_json::{Value, json};

use super::agents::Executor;
use super::corosync::{Group, Heard, Sent};
use super::disk::Write;
use super::site::{Quorum, name, node_id};
use super::trace::Event;
use super::world::World;
use crate::cluster::{ClusterNode, Lineage};
use crate::core::{Banishment, CorosyncState, NodeList, Now, RequestId, Settings};
use crate::node::{Node as _, NodeEffect, NodeEvent, Reliability};
use crate::term::{Term, View};
use crate::worker::InstanceChange;

/// Documents are compared after so many decisions of a term. Those that differ once will always differ.
const COMPARED: u64 = 32;
/// After how many milliseconds systemd restarts a daemon that has failed.
const RESTART_MS: u64 = 1_000;

#[derive(Debug)]
#[expect(clippy::large_enum_variant, reason = "nearly all inputs are events")]
enum Input {
    Corosync(CorosyncState),
    Event(NodeEvent),
}

/// A daemon that runs.
#[derive(Debug)]
pub struct Daemon {
    pub node: ClusterNode,
    /// No other run of any daemon has this number.
    pub run: u64,
    /// The terms that it was in.
    pub(super) terms: BTreeSet<Term>,
    /// The nodes that its corosync has counted.
    pub(super) counted: BTreeSet<u32>,
    pub(super) executor: Executor,
    pub(super) replies: BTreeMap<RequestId, Reply>,
    inbox: VecDeque<Input>,
    /// The quorum that corosync has told last.
    has_quorum: Option<bool>,
    /// It does nothing before this moment.
    wakes_at: u64,
    ticks_at: Option<u64>,
    feeds_at: Option<u64>,
}

impl Daemon {
    pub(super) fn deadline(&self) -> Option<u64> {
        let reads_at = self.inbox.front().map(|_| 0);
        let own = [reads_at, self.ticks_at, self.feeds_at].into_iter().flatten().min();
        own.map(|due| due.max(self.wakes_at)).into_iter().chain(self.executor.deadline()).min()
    }
}

/// How far the monotonic clock of a machine is ahead, in milliseconds. No daemon may rely on the clock of another.
fn skew_ms(node: u32) -> u64 {
    u64::from(node * 7 % 5) * 1_000_000
}

impl World {
    pub fn daemon(&self, node: u32) -> Option<&Daemon> {
        self.machine(node).daemon.as_ref()
    }

    pub(super) fn daemon_mut(&mut self, node: u32) -> Option<&mut Daemon> {
        self.machine_mut(node).daemon.as_mut()
    }

    /// The nodes whose daemons are in a term.
    pub fn online(&self) -> Vec<u32> {
        self.nodes().filter(|&node| self.daemon(node).is_some_and(|daemon| daemon.node.term().is_some())).collect()
    }

    /// The nodes that consider themselves the coordinator.
    pub fn coordinators(&self) -> Vec<u32> {
        self.nodes().filter(|&node| self.daemon(node).is_some_and(|daemon| daemon.node.is_coordinator())).collect()
    }

    /// Whether a node has a daemon that doesn't hang, and a corosync that doesn't pause.
    pub fn is_responsive(&self, node: u32) -> bool {
        self.daemon(node).is_some_and(|daemon| daemon.wakes_at <= self.now) && !self.corosync.is_pausing(node)
    }

    /// A node's own copy of the document.
    pub fn document(&self, node: u32) -> &Cib {
        self.daemon(node).unwrap().node.replica().document().cib()
    }

    /// The time in seconds since the epoch.
    pub fn epoch_s(&self) -> i64 {
        1_700_000_000 + i64::try_from(self.now / 1000).unwrap()
    }

    pub(super) fn clock(&self, node: u32) -> Now {
        Now { monotonic_ms: self.now + skew_ms(node), epoch_s: self.epoch_s() }
    }

    /// Starts the daemon of a machine whose corosync runs, unless it has one.
    pub(super) fn start_daemon(&mut self, node: u32) {
        self.machine_mut(node).restarts_at = None;
        if self.daemon(node).is_some() {
            return;
        }
        self.last_number += 1;
        let (run, machine) = (self.last_number, self.machine(node));
        let run_id = format!("run-{run}");
        let settings =
            Settings { node: name(node), node_id: node_id(node).to_string(), node_limit: 0, run_id, has_cluster: true };
        let cib = Cib::parse(machine.disk.configuration.clone()).unwrap();
        let mut state = ClusterNode::new(settings, node_id(node), &cib, machine.disk.last_term, self.clock(node)).unwrap();
        state.set_origin(Lineage::of_saved(&machine.disk.configuration), machine.power_losses.to_string());
        state.restore_instances(machine.started.values().cloned().collect());
        state.restore_tickets(machine.disk.tickets.clone());
        machine.start_state.into_iter().for_each(|start_state| state.set_start_state(start_state));
        self.site.watchdog_ms.into_iter().for_each(|watchdog_ms| state.set_watchdog_timeout(watchdog_ms));
        machine.memo.iter().for_each(|memo| state.restore_memo(memo.clone()));
        let daemon = Daemon {
            node: state,
            run,
            terms: BTreeSet::new(),
            counted: self.corosync.members(node),
            executor: Executor::default(),
            replies: BTreeMap::new(),
            inbox: [Input::Corosync(self.corosync_state(&self.corosync.members(node)))].into(),
            has_quorum: None,
            wakes_at: 0,
            ticks_at: None,
            feeds_at: self.site.watchdog_ms.map(|_| self.now),
        };
        self.machine_mut(node).resets_at = self.site.watchdog_ms.map(|watchdog_ms| self.now + watchdog_ms);
        self.machine_mut(node).daemon = Some(daemon);
        self.record(node, Event::DaemonStarted);
        self.corosync.send(self.now, node, Sent::Join(run));
    }

    /// Asks a daemon to leave, as SIGTERM does. Its corosync goes on, and [`World::boot`] starts the next daemon.
    pub fn stop_daemon(&mut self, node: u32) {
        self.record(node, Event::AskedToLeave);
        self.post(node, NodeEvent::Stop { leave_running: false });
    }

    /// Kills a daemon for good. Its corosync and its services go on.
    pub fn kill_daemon(&mut self, node: u32) {
        self.end_daemon(node, false);
    }

    /// Kills a daemon. Systemd starts the next one after a second.
    pub fn crash_daemon(&mut self, node: u32) {
        if self.daemon(node).is_some() {
            self.end_daemon(node, false);
            self.machine_mut(node).restarts_at = Some(self.now + RESTART_MS);
        }
    }

    /// A daemon does nothing for a while. Its corosync and its agents go on.
    pub fn hang_daemon(&mut self, node: u32, span_ms: u64) {
        let until = self.now + span_ms;
        let Some(daemon) = self.daemon_mut(node) else { return };
        daemon.wakes_at = daemon.wakes_at.max(until);
        self.record(node, Event::Hangs(span_ms));
    }

    fn end_daemon(&mut self, node: u32, is_in_order: bool) {
        let Some(daemon) = self.machine_mut(node).daemon.take() else { return };
        self.record(node, Event::DaemonEnded { is_in_order });
        self.machine_mut(node).disk.close();
        self.abandon_agents(node, daemon.executor);
        self.corosync.send(self.now, node, Sent::Leave);
    }

    /// The daemon itself ends.
    fn exit(&mut self, node: u32, is_in_order: bool) {
        let clock = self.clock(node);
        if self.daemon(node).is_some_and(|daemon| daemon.node.reliability(clock) == Reliability::NothingRuns) {
            self.machine_mut(node).resets_at = None;
        }
        match self.daemon(node).and_then(|daemon| daemon.node.banishment()) {
            Some(Banishment::Panic) => self.reset(node),
            Some(Banishment::Fenced) => {
                self.kill_daemon(node);
                self.corosync.end(self.now, node);
            }
            None if !is_in_order => self.crash_daemon(node),
            _ => self.end_daemon(node, is_in_order),
        }
    }

    /// Puts an event into the inbox of a daemon.
    pub fn post(&mut self, node: u32, event: NodeEvent) {
        if let Some(daemon) = self.daemon_mut(node) {
            daemon.inbox.push_back(Input::Event(event));
        }
    }

    fn corosync_state(&self, members: &BTreeSet<u32>) -> CorosyncState {
        CorosyncState {
            members: members.iter().map(|&member| node_id(member).to_string()).collect(),
            token_ms: self.site.token_ms,
            consensus_ms: self.site.consensus_ms(),
            device_sync_ms: if let Quorum::Device(sync_ms) = self.site.quorum { Some(sync_ms) } else { None },
            has_exclusive_quorum: self.site.quorum != Quorum::TwoNode,
            cluster_name: Some("simulated".to_owned()),
        }
    }

    /// Passes on what corosync tells some daemons.
    pub(super) fn tell(&mut self, group: &Group, heard: &Heard) {
        for (&node, &run) in group {
            let Some(daemon) = self.daemon_mut(node).filter(|daemon| daemon.run == run) else { continue };
            match heard {
                Heard::Message(from, part) => self.post(node, NodeEvent::MessagePart(node_id(*from), part.clone())),
                Heard::Members(members) => self.tell_members(node, members),
                Heard::Quorum(quorum) if daemon.has_quorum == Some(*quorum) => {}
                Heard::Quorum(quorum) => {
                    daemon.has_quorum = Some(*quorum);
                    self.record(node, Event::Quorum(*quorum));
                    self.post(node, NodeEvent::QuorumChanged(*quorum));
                }
                Heard::View(members, quorum) => {
                    // Corosync's members may have changed while the daemon was joining the group.
                    if daemon.has_quorum.replace(*quorum).is_none() {
                        self.tell_members(node, &self.corosync.members(node));
                    }
                    self.record(node, Event::View(members.iter().copied().collect(), *quorum));
                    let members = members.iter().copied().map(node_id).collect();
                    self.post(node, NodeEvent::ViewChanged(View { members, quorum: *quorum }));
                }
            }
        }
    }

    fn tell_members(&mut self, node: u32, members: &BTreeSet<u32>) {
        let state = self.corosync_state(members);
        let daemon = self.daemon_mut(node).unwrap();
        daemon.counted.extend(members);
        daemon.inbox.push_back(Input::Corosync(state));
    }

    fn node_list(&self) -> NodeList {
        let nodes = self.nodes().map(|node| (node_id(node).to_string(), Some(name(node)))).collect();
        NodeList { nodes, has_majority_quorum: self.site.quorum == Quorum::Majority }
    }

    /// Lets a daemon feed its watchdog, and handle one input or its timers.
    pub(super) fn advance_daemon(&mut self, node: u32) {
        let (now, clock, watchdog_ms) = (self.now, self.clock(node), self.site.watchdog_ms.unwrap_or_default());
        let is_slow = self.site.seed.is_some() && self.chance.u16(..300) == 0;
        let pause_ms = if is_slow { self.chance.u64(..1_000) } else { 0 };
        let machine = self.machine_mut(node);
        let Some(daemon) = machine.daemon.as_mut().filter(|daemon| daemon.wakes_at <= now) else { return };
        daemon.wakes_at = now + pause_ms;
        if let Some(feeds_at) = daemon.feeds_at.as_mut().filter(|due| **due <= now) {
            *feeds_at = now + watchdog_ms / 8;
            if daemon.node.reliability(clock) != Reliability::Unreliable {
                machine.resets_at = Some(now + watchdog_ms);
            }
        }
        match daemon.inbox.pop_front() {
            Some(Input::Corosync(state)) => {
                daemon.node.set_corosync(state);
                self.handle(node, NodeEvent::NodeListChanged(self.node_list()));
            }
            Some(Input::Event(event)) => self.handle(node, event),
            None => {}
        }
        if self.daemon(node).and_then(|daemon| daemon.ticks_at).is_some_and(|due| due <= now) {
            self.handle(node, NodeEvent::Tick);
        }
    }

    fn handle(&mut self, node: u32, event: NodeEvent) {
        let clock = self.clock(node);
        let state = &mut self.daemon_mut(node).unwrap().node;
        let position = state.replica().position();
        let effects = state.step(clock, event).effects;
        let (deadline, has_advanced) = (state.deadline(), state.replica().position() != position);
        if let Some(memo) = state.take_memo() {
            self.keep_memo(node, memo);
        }
        self.daemon_mut(node).unwrap().ticks_at = deadline.map(|due| due.saturating_sub(skew_ms(node)));
        if has_advanced {
            let machine = self.machine_mut(node);
            let daemon = machine.daemon.as_mut().unwrap();
            daemon.terms.extend(daemon.node.term());
            machine.terms.extend(daemon.node.term());
            self.compare_document(node);
        }
        for effect in effects {
            if self.daemon(node).is_some() {
                self.carry_out(node, effect);
            }
        }
    }

    /// After the same messages all nodes must have the same document.
    fn compare_document(&mut self, node: u32) {
        let state = &self.daemon(node).unwrap().node;
        let (Some(term), Some(position)) = (state.term(), state.replica().position()) else { return };
        assert_eq!(state.is_coordinator(), term.coordinator == node_id(node), "who decides in {term:?}");
        // Writing the documents of a large cluster would take most of a test's time.
        if position % COMPARED == COMPARED / 4 && self.site.nodes <= 7 {
            let mut hasher = DefaultHasher::new();
            self.document(node).to_xml().hash(&mut hasher);
            let known = *self.documents.entry((term, position)).or_insert(hasher.finish());
            assert_eq!(known, hasher.finish(), "n{node} has another document at {position} of {term:?}");
        }
    }

    fn carry_out(&mut self, node: u32, effect: NodeEffect) {
        match effect {
            NodeEffect::Call(call) => self.begin_call(node, call),
            NodeEffect::Cancel(call) => self.cancel_call(node, call),
            NodeEffect::Reply(request, reply) => self.pass_reply(node, request, reply),
            NodeEffect::Save { version, xml } => self.write(node, Write::Configuration(version, xml)),
            NodeEffect::KeepTerm(last) => self.write(node, Write::Term(last)),
            NodeEffect::KeepTickets(tickets) => self.write(node, Write::Tickets(tickets)),
            NodeEffect::Send(part) => self.send(node, part),
            // All nodes publish what the coordinator says.
            NodeEffect::Publish(event) if self.is_repeated_by(node, &event.what) => {}
            NodeEffect::Publish(event) => self.record(node, Event::Published(event.what)),
            NodeEffect::Exit => self.exit(node, true),
            NodeEffect::Abort => self.exit(node, false),
            NodeEffect::KeepInstance(InstanceChange::Started(instance)) => {
                self.machine_mut(node).started.insert(instance.resource.clone(), instance);
            }
            NodeEffect::KeepInstance(InstanceChange::Stopped(resource)) => {
                self.machine_mut(node).started.remove(&resource);
            }
            NodeEffect::KeepAside { version, .. } => self.record(node, Event::Note(format!("keeps {version} aside"))),
            NodeEffect::Archive { .. } | NodeEffect::Alert(_) | NodeEffect::KeepAttributes(_) => {}
        }
    }

    fn is_repeated_by(&self, node: u32, what: &pengine_control::Happening) -> bool {
        let follows = self.daemon(node).is_some_and(|daemon| daemon.node.term().is_some() && !daemon.node.is_coordinator());
        follows && !matches!(what, pengine_control::Happening::Warning { .. })
    }

    fn write(&mut self, node: u32, what: Write) {
        let done_ms = self.now + self.duration(2);
        self.machine_mut(node).disk.write(done_ms, what);
    }

    fn send(&mut self, node: u32, part: Vec<u8>) {
        let part = match self.machine(node).speaks {
            Some(versions) => speaking(&part, versions),
            None => part,
        };
        // The first version could not understand a message with anything unknown in it.
        if self.nodes().any(|other| self.machine(other).speaks == Some((1, 1))) {
            let text = String::from_utf8_lossy(&part);
            let new = [r#""health""#, r#""preview""#, r#""confirm-off""#].into_iter().find(|word| text.contains(word));
            assert_eq!(new, None, "{text}");
        }
        self.corosync.send(self.now, node, Sent::Message(part));
    }
}

/// A message as a node with these versions of the protocol would send it.
fn speaking(part: &[u8], versions: (u32, u32)) -> Vec<u8> {
    let mut batch: Value = serde_json::from_slice(&part[1..]).unwrap();
    for join in batch["messages"].as_array_mut().unwrap().iter_mut().filter_map(|message| message.get_mut("Join")) {
        join["protocol"] = json!(versions);
    }
    // Supplements came with version 5.
    if versions.1 < 5 {
        batch.as_object_mut().unwrap().remove("supplements");
    }
    [&part[..1], &serde_json::to_vec(&batch).unwrap()].concat()
}
