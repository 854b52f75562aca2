//! The daemons of the machines: their starts and ends, their inputs and their effects.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

use pengine::Cib;
use pengine_control::Response;
use pengine_controller::core::{
    Banishment, CallId, ChannelEvent, CorosyncState, Member, Membership, NodeList, Now, ProcessExit, RequestId, TransitionInput,
};
use pengine_node::cluster::ClusterNode;
use pengine_node::lineage::Lineage;
use pengine_node::term::{Term, View};
use pengine_node::{Input, Mode, Node, Output, Reliability, SbdDisks, Settings, Stored};
use serde_json::{Value, json};

use super::agents::Executor;
use super::chance::Span;
use super::corosync::{Group, Heard, Sent, is_heartbeat};
use super::disk::Write;
use super::remotes::{Link, RemoteCall};
use super::site::{Quorum, Site, name, node_id};
use super::trace::Event;
use super::world::World;

/// After how many milliseconds systemd restarts a daemon that has failed.
const RESTART_MS: u64 = 1_000;

/// A daemon that runs.
#[derive(Debug, Clone)]
pub struct Daemon {
    pub node: Node,
    /// No other run of any daemon has this number.
    pub run: u64,
    /// The terms that it was in.
    pub(super) terms: BTreeSet<Term>,
    /// The nodes that its corosync has counted.
    pub(super) counted: BTreeSet<u32>,
    pub(super) executor: Executor,
    pub(super) replies: BTreeMap<RequestId, Response>,
    /// Its channels to remote nodes.
    pub(super) links: BTreeMap<u32, Link>,
    /// Its calls on remote nodes that have no result yet.
    pub(super) remote_calls: BTreeMap<CallId, RemoteCall>,
    pub(super) is_asked_to_leave: bool,
    /// The inputs of decisions that its last event has led to.
    pub inputs: Vec<TransitionInput>,
    inbox: VecDeque<Input>,
    /// What is left to do for the last input.
    effects: VecDeque<Output>,
    /// The quorum that corosync has told last.
    has_quorum: Option<bool>,
    /// It does nothing before this moment.
    wakes_at: u64,
    ticks_at: Option<u64>,
    /// Its timers stand still until this moment.
    ticks_from: u64,
    pub(super) feeds_at: Option<u64>,
}

impl Daemon {
    fn is_coordinator(&self) -> bool {
        self.node.coordinating_core().is_some()
    }

    pub(super) fn deadline(&self) -> Option<u64> {
        let reads_at = self.inbox.front().map(|_| 0);
        let own = [reads_at, self.ticks_at, self.feeds_at].into_iter().flatten().min();
        own.map(|due| due.max(self.wakes_at))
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

    pub fn daemon_mut(&mut self, node: u32) -> Option<&mut Daemon> {
        self.machine_mut(node).daemon.as_mut()
    }

    /// Whether a node of any kind has a daemon.
    pub fn has_daemon(&self, node: u32) -> bool {
        self.daemon(node).is_some() || self.machine(node).remote_daemon.is_some()
    }

    /// The nodes whose daemons are in a term.
    pub fn online(&self) -> Vec<u32> {
        self.nodes().filter(|&node| self.daemon(node).is_some_and(|daemon| daemon.node.term().is_some())).collect()
    }

    /// The nodes that consider themselves the coordinator.
    pub fn coordinators(&self) -> Vec<u32> {
        self.nodes().filter(|&node| self.daemon(node).is_some_and(Daemon::is_coordinator)).collect()
    }

    /// Whether a node has a daemon that doesn't hang, and a corosync that doesn't pause.
    pub fn is_responsive(&self, node: u32) -> bool {
        self.daemon(node).is_some_and(|daemon| daemon.wakes_at <= self.now) && !self.corosync.is_pausing(node)
    }

    /// A node's own copy of the document.
    pub fn document(&self, node: u32) -> &Cib {
        self.daemon(node).unwrap().node.clustered().unwrap().replica().document().cib()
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
        let id = node_id(node);
        let (mode, first_input) = if self.site.is_standalone {
            let members = vec![Member { name: name(node), id: id.to_string() }];
            (Mode::Standalone { id: id.to_string() }, Input::MembershipChanged(Membership { members, quorum: true }))
        } else {
            (Mode::Cluster { id }, self.corosync_input(&self.corosync.members(node)))
        };
        let settings = Settings {
            name: name(node),
            mode,
            run_id: format!("run-{run}"),
            boot: machine.power_losses.to_string(),
            action_limit: 0,
            start_state: machine.start_state,
            watchdog_ms: self.site.watchdog_ms,
            sbd_disks: SbdDisks::Unknown,
            runs_remotes: true,
        };
        let stored = Stored {
            cib: &Cib::parse(machine.disk.configuration.clone()).unwrap(),
            lineage: Lineage::of_saved(&machine.disk.configuration),
            last_term: machine.disk.last_term,
            tickets: machine.disk.tickets.clone(),
            successions: machine.disk.successions.clone(),
            instances: machine.disk.instances.values().cloned().collect(),
            attributes: machine.disk.attributes.clone(),
            memo: machine.reviewed_memo(self.now),
        };
        let mut executor = Executor::default();
        if let Some(memo) = &stored.memo {
            executor.devices.extend(memo.started_devices().unwrap());
        }
        let state = Node::new(settings, stored, self.clock(node)).unwrap();
        let daemon = Daemon {
            node: state,
            run,
            terms: BTreeSet::new(),
            counted: self.corosync.members(node),
            executor,
            replies: BTreeMap::new(),
            links: BTreeMap::new(),
            remote_calls: BTreeMap::new(),
            is_asked_to_leave: false,
            inputs: Vec::new(),
            effects: VecDeque::new(),
            inbox: [first_input].into(),
            has_quorum: None,
            wakes_at: 0,
            ticks_at: None,
            ticks_from: 0,
            feeds_at: self.site.watchdog_ms.map(|_| self.now),
        };
        self.machine_mut(node).daemon = Some(daemon);
        self.record(node, Event::DaemonStarted);
        if !self.site.is_standalone {
            self.corosync.send(self.now, node, Sent::Join(run), self.chance.as_mut());
        }
    }

    /// Asks a daemon to leave, as SIGTERM does. Its corosync goes on, and [`World::boot`] starts the next daemon.
    pub fn stop_daemon(&mut self, node: u32) {
        self.record(node, Event::AskedToLeave);
        self.daemon_mut(node).into_iter().for_each(|daemon| daemon.is_asked_to_leave = true);
        self.post(node, Input::Stop { leave_running: false });
    }

    /// Kills a daemon for good. Its corosync and its services go on.
    pub fn kill_daemon(&mut self, node: u32) {
        if self.is_remote(node) { self.kill_remote_daemon(node) } else { self.end_daemon(node, false) }
    }

    /// Kills a daemon. Systemd starts the next one after a second.
    pub fn crash_daemon(&mut self, node: u32) {
        if self.has_daemon(node) {
            self.kill_daemon(node);
            self.machine_mut(node).restarts_at = Some(self.now + RESTART_MS);
        }
    }

    /// A node's corosync does nothing any more, and its daemon isn't told. Only a reset of the machine ends that.
    pub fn hang_corosync(&mut self, node: u32) {
        self.record(node, Event::CorosyncHangs);
        self.end_corosync(node);
        self.machine_mut(node).has_hung_corosync = true;
    }

    /// A daemon does nothing for a while. Its corosync and its agents go on.
    pub fn hang_daemon(&mut self, node: u32, span_ms: u64) {
        let until = self.now + span_ms;
        let Some(daemon) = self.daemon_mut(node) else { return };
        daemon.wakes_at = daemon.wakes_at.max(until);
        self.record(node, Event::Hangs(span_ms));
        self.note_frozen_daemon(node);
    }

    /// All daemons begin a new term, which ends their transition, and decide nothing for a while.
    pub(super) fn interrupt_cluster(&mut self, span_ms: u64) {
        let view = View { members: self.nodes().map(node_id).collect(), quorum: true };
        self.record(0, Event::Note(format!("the cluster waits for {span_ms} ms")));
        for node in self.nodes() {
            self.daemon_mut(node).unwrap().ticks_from = self.now + span_ms;
            self.post(node, Input::ViewChanged(view.clone()));
        }
    }

    /// Lets time pass, in which some daemons miss the last messages of their term. A new term must follow.
    pub(super) fn run_without(&mut self, nodes: &[u32], span_ms: u64) {
        for &node in nodes {
            self.daemon_mut(node).unwrap().wakes_at = self.now + span_ms + 1;
        }
        self.run_for(span_ms);
        for &node in nodes {
            self.daemon_mut(node).unwrap().inbox.retain(|input| !matches!(input, Input::MessagePart(..)));
        }
    }

    fn end_daemon(&mut self, node: u32, is_in_order: bool) {
        let Some(daemon) = self.machine_mut(node).daemon.take() else { return };
        self.record(node, Event::DaemonEnded { is_in_order });
        self.note_ended_daemon(node);
        self.machine_mut(node).memo.left_ms = self.now;
        self.compare_memo(node, &daemon);
        let now = self.now;
        let (disk, chance) = self.disk_and_chance(node);
        if is_in_order {
            disk.close(chance)
        } else {
            disk.abandon(now, chance)
        }
        self.abandon_agents(node, daemon.executor);
        self.corosync.send(self.now, node, Sent::Leave, self.chance.as_mut());
    }

    /// EXEC-16: the next daemon would tell tools the same about all resources as the one that has ended.
    fn compare_memo(&self, node: u32, daemon: &Daemon) {
        let is_sound = self.compares_documents && !daemon.effects.contains(&Output::Abort);
        let Some(replica) = daemon.node.clustered().filter(|_| is_sound).map(ClusterNode::replica) else { return };
        let Some(memo) = self.machine(node).memo.read(self.now).filter(|_| replica.applied_index().is_some()) else { return };
        let Some(copy) = memo.last_copy(replica.document(), self.epoch_s()).unwrap() else { return };
        let settings = pengine::Settings { now: self.epoch_s(), ..pengine::Settings::default() };
        // The memo lacks the target of a live migration until an operation has begun there.
        let migrations =
            replica.document().cib().root().descendants().filter(|entry| entry.attr("operation") == Some("migrate_to"));
        let migrating: BTreeSet<&str> = migrations.filter_map(|entry| entry.parent()?.id()).collect();
        let places = |cib: &Cib| -> BTreeSet<String> {
            let status = pengine::Snapshot::read(cib, &settings).status();
            let settled = status.primitives().into_iter().filter(|found| !migrating.contains(found.id.as_str()));
            let places = settled.flat_map(|found| found.nodes.iter().map(move |node| (found, &node.name)));
            places.map(|(found, node)| format!("{} {:?} on {node}", found.id.split(':').next().unwrap(), found.role)).collect()
        };
        assert_eq!(places(copy.document.cib()), places(replica.document().cib()), "EXEC-16: the memo of n{node} differs");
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
                self.end_corosync(node);
            }
            None if !is_in_order => self.crash_daemon(node),
            _ => self.end_daemon(node, is_in_order),
        }
    }

    /// Puts an input into the inbox of a daemon.
    pub fn post(&mut self, node: u32, input: Input) {
        if let Some(daemon) = self.daemon_mut(node) {
            daemon.inbox.push_back(input);
        }
    }

    pub(super) fn post_channel_event(&mut self, host: u32, remote: u32, event: ChannelEvent) {
        self.post(host, Input::Channel(name(remote), event));
    }

    pub(super) fn post_exit(&mut self, node: u32, exit: ProcessExit) {
        self.post(node, Input::ProcessExited(exit));
    }

    fn corosync_input(&self, members: &BTreeSet<u32>) -> Input {
        Input::CorosyncChanged(node_list(self.site), Box::new(self.corosync_state(members)))
    }

    fn corosync_state(&self, members: &BTreeSet<u32>) -> CorosyncState {
        CorosyncState {
            members: members.iter().map(|&member| node_id(member).to_string()).collect(),
            token_ms: self.site.token_ms,
            consensus_ms: self.site.consensus_ms(),
            device_sync_ms: if let Quorum::Device(sync_ms) = self.site.quorum { Some(sync_ms) } else { None },
            has_exclusive_quorum: self.site.quorum != Quorum::TwoNode,
            cluster_name: Some("simulated".to_owned()),
            ..CorosyncState::default()
        }
    }

    /// Passes on what corosync tells the daemons.
    pub(super) fn pass_on_heard(&mut self) {
        for (group, heard) in self.corosync.take_heard() {
            self.tell(&group, &heard);
        }
    }

    fn tell(&mut self, group: &Group, heard: &Heard) {
        for (&node, &run) in group {
            let Some(daemon) = self.daemon_mut(node).filter(|daemon| daemon.run == run) else { continue };
            match heard {
                Heard::Message(from, part) => self.post(node, Input::MessagePart(node_id(*from), part.clone())),
                Heard::Members(members) => self.tell_members(node, members),
                Heard::Quorum(quorum) if daemon.has_quorum == Some(*quorum) => {}
                Heard::Quorum(quorum) => {
                    daemon.has_quorum = Some(*quorum);
                    self.record(node, Event::Quorum(*quorum));
                    self.post(node, Input::QuorumChanged(*quorum));
                }
                Heard::View(members, quorum) => {
                    // Corosync's members may have changed while the daemon was joining the group.
                    if daemon.has_quorum.replace(*quorum).is_none() {
                        self.tell_members(node, &self.corosync.members(node));
                    }
                    self.record(node, Event::View(members.iter().copied().collect(), *quorum));
                    let members = members.iter().copied().map(node_id).collect();
                    self.post(node, Input::ViewChanged(View { members, quorum: *quorum }));
                }
            }
        }
    }

    fn tell_members(&mut self, node: u32, members: &BTreeSet<u32>) {
        let input = self.corosync_input(members);
        let daemon = self.daemon_mut(node).unwrap();
        daemon.counted.extend(members);
        daemon.inbox.push_back(input);
    }

    /// Lets a daemon feed its watchdog, and handle one input or its timers.
    pub(super) fn advance_daemon(&mut self, node: u32) {
        let (now, clock) = (self.now, self.clock(node));
        let pause_ms = self.chance.span_ms(Span::Stall);
        let machine = self.machine_mut(node);
        let daemon = machine.daemon.as_mut().unwrap();
        daemon.wakes_at = now + pause_ms;
        // As in the event loop, inputs come before timers.
        let input = daemon.inbox.pop_front().or_else(|| daemon.ticks_at.is_some_and(|due| due <= now).then_some(Input::Tick));
        let is_message = matches!(&input, Some(Input::MessagePart(_, part)) if !is_heartbeat(part));
        let mut outputs = input.map(|input| daemon.node.handle(clock, input)).unwrap_or_default();
        if machine.memo.wants_snapshot() && !outputs.iter().any(|output| matches!(output, Output::Exit | Output::Abort)) {
            outputs.extend(daemon.node.handle(clock, Input::SnapshotWanted));
        }
        daemon.ticks_at = daemon.node.deadline().map(|due| due.saturating_sub(skew_ms(node)).max(daemon.ticks_from));
        // The records are written in this step. All other outputs are steps of their own, before which a daemon can crash.
        let (mut memos, mut successions) = (Vec::new(), Vec::new());
        daemon.inputs.clear();
        for output in outputs {
            match output {
                Output::KeepMemo(entry) => memos.push(entry),
                Output::KeepSuccessions(new) => successions.push(new),
                Output::Archive(input) => daemon.inputs.push(input),
                Output::LogActions(_) => {}
                output => daemon.effects.push_back(output),
            }
        }
        if let Some((term, position)) = daemon.node.clustered().and_then(|node| node.term().zip(node.replica().applied_index())) {
            daemon.terms.insert(term);
            machine.terms.insert(term);
            // A daemon that aborts leaves its work unfinished.
            if is_message && !daemon.effects.contains(&Output::Abort) {
                self.compare_document(node, term, position);
            }
        }
        for entry in memos {
            self.keep_memo(node, entry);
        }
        for new in successions {
            self.write(node, Write::Successions(new));
        }
        self.serve_watchdog(node);
    }

    /// After the same messages all nodes must have the same document and the same shared state.
    fn compare_document(&mut self, node: u32, term: Term, position: u64) {
        if !self.compares_documents {
            return;
        }
        let replica = self.daemon(node).unwrap().node.clustered().unwrap().replica();
        let (xml, shared) = (replica.document().cib().to_xml(), replica.shared());
        if let Some(known) = self.documents.get(&(term, position)) {
            assert!(known.0 == xml, "n{node} has another document at {position} of {term:?}:\n{xml}\nand not\n{}", known.0);
            assert_eq!(known.1, *shared, "n{node} has another shared state at {position} of {term:?}");
        } else {
            self.documents.insert((term, position), Rc::new((xml, shared.clone())));
        }
    }

    /// The effect that a daemon is about to carry out.
    pub fn next_effect(&self, node: u32) -> Option<&Output> {
        self.daemon(node)?.effects.front()
    }

    pub(super) fn carry_out_next(&mut self, node: u32) {
        let effect = self.daemon_mut(node).unwrap().effects.pop_front().unwrap();
        match effect {
            Output::Call(call) => self.begin_call(node, call),
            Output::Cancel(call) => self.cancel_call(node, call),
            Output::Answer(request, response) => self.pass_reply(node, request, *response),
            Output::Save { version, xml } => self.write(node, Write::Configuration(version, xml)),
            Output::KeepTerm(last) => self.write(node, Write::Term(last)),
            Output::KeepTickets(tickets) => self.write(node, Write::Tickets(tickets)),
            Output::Send(part) => self.send(node, part),
            // All nodes publish what the coordinator says.
            Output::Publish(event) if self.is_repeated_by(node, &event.what) => {}
            Output::Publish(event) => self.record(node, Event::Published(event.what)),
            Output::Exit => self.exit(node, true),
            Output::Abort => self.exit(node, false),
            Output::KeepInstance(change) => self.write(node, Write::Instance(change)),
            Output::KeepAside { version, .. } => self.record(node, Event::Note(format!("keeps {version} aside"))),
            Output::KeepAttributes(attributes) => self.machine_mut(node).disk.attributes = attributes,
            Output::Alert(_) => {}
            record @ (Output::KeepMemo(_) | Output::KeepSuccessions(_) | Output::Archive(_) | Output::LogActions(_)) => {
                panic!("{record:?} is written with its input")
            }
        }
    }

    fn is_repeated_by(&self, node: u32, what: &pengine_control::Happening) -> bool {
        let follows = self.daemon(node).is_some_and(|daemon| daemon.node.term().is_some() && !daemon.is_coordinator());
        follows && !matches!(what, pengine_control::Happening::Warning { .. })
    }

    fn send(&mut self, node: u32, part: Vec<u8>) {
        let part = match self.machine(node).pretends {
            Some(other) => other.rewrite(&part),
            None => part,
        };
        self.corosync.send(self.now, node, Sent::Message(part), self.chance.as_mut());
    }
}

fn node_list(site: Site) -> NodeList {
    let nodes = (1..=site.nodes).map(|node| (node_id(node).to_string(), Some(name(node)))).collect();
    NodeList { nodes, has_majority_quorum: site.quorum == Quorum::Majority }
}

/// Another version of the daemon, as far as its joins show it.
#[derive(Debug, Clone, Copy)]
pub enum OtherVersion {
    /// It supports these versions of the protocol.
    Protocol(u32, u32),
    /// It is of a release before 0.1.3.
    TooOld,
}

impl OtherVersion {
    fn rewrite(self, part: &[u8]) -> Vec<u8> {
        let mut batch: Value = serde_json::from_slice(&part[1..]).unwrap();
        let (place, value) = match self {
            Self::Protocol(oldest, newest) => ("/messages/0/Join/protocol", json!([oldest, newest])),
            Self::TooOld => ("/supplements/0/1/Join/release", Value::Null),
        };
        if let Some(field) = batch.pointer_mut(place) {
            *field = value;
        }
        [&part[..1], &serde_json::to_vec(&batch).unwrap()].concat()
    }
}
