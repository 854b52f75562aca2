//! Remote, guest and bundle nodes, and the channels to them. Their network is not that of corosync, so each cluster node always
//! reaches them. Their agents call no tools.
//!
//! | node | number | runs while |
//! |---|---|---|
//! | `remote` | [`REMOTE`] | it has power |
//! | `guest` | [`GUEST`] | the resource `guest-vm` is active |
//! | `box-0`, `box-1` | [`REPLICAS`] | their containers of the bundle `box` are active |

use std::collections::{BTreeMap, VecDeque};

use pengine_controller::core::{AgentCall, CallEnd, CallId, CallResult, ChannelEnd, ChannelEvent, Greeting};
use pengine_node::Input;

use super::site::number;
use super::trace::{Call, Event};
use super::world::World;

pub const REMOTE: u32 = 101;
pub const GUEST: u32 = 102;
pub const REPLICAS: [u32; 2] = [103, 104];
/// How long after its timeout a host still waits for the result of a call, in milliseconds.
const LATE_MS: u64 = 60_000;

/// The number, the name and the launcher of each.
pub const REMOTES: [(u32, &str, Option<&str>); 4] = [
    (REMOTE, "remote", None),
    (GUEST, "guest", Some("guest-vm")),
    (REPLICAS[0], "box-0", Some("box-podman-0")),
    (REPLICAS[1], "box-1", Some("box-podman-1")),
];

/// The resource that starts a guest or bundle node.
pub fn launcher_of(node: u32) -> Option<&'static str> {
    REMOTES.iter().find(|(number, ..)| *number == node)?.2
}

/// What a host knows of its channel to a remote daemon.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Link {
    /// With the number of the channel, and the run of that daemon.
    Open(u64, u64),
    Ended(ChannelEnd),
}

/// Where the result of an operation goes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Sender {
    pub(super) host: u32,
    pub(super) channel: u64,
    pub(super) call: CallId,
}

/// A call that a host has sent to a remote node.
#[derive(Debug, Clone, Copy)]
pub(super) struct RemoteCall {
    remote: u32,
    sender: Sender,
    /// When the host stops waiting for its result.
    pub(super) late_ms: u64,
}

/// A `pengine-remoted` that runs.
#[derive(Debug, Clone, Default)]
pub(super) struct RemoteDaemon {
    run: u64,
    /// The operations that wait for another one of their resource (EXEC-1).
    waiting: VecDeque<(Sender, AgentCall)>,
    /// The resources whose last operation was a failed stop, with its channel and its result (REMOTE-30).
    failed_stops: BTreeMap<String, (u64, CallResult)>,
}

fn exited(exit_status: i32) -> CallResult {
    CallResult { end: CallEnd::Exited, exit_status, reason: String::new(), output: String::new(), exec_ms: 0, queue_ms: 0 }
}

impl World {
    pub fn is_remote(&self, node: u32) -> bool {
        node >= REMOTE
    }

    /// Switches a remote machine on, and starts its daemon.
    pub(super) fn boot_remote(&mut self, node: u32) {
        self.switch_on(node);
        self.machine_mut(node).restarts_at = None;
        if !self.has_daemon(node) {
            self.last_number += 1;
            self.machine_mut(node).remote_daemon = Some(RemoteDaemon { run: self.last_number, ..RemoteDaemon::default() });
            self.record(node, Event::DaemonStarted);
        }
    }

    /// Kills a remote daemon. Unlike a power loss, that closes its channel.
    pub(super) fn kill_remote_daemon(&mut self, node: u32) {
        self.machine_mut(node).remote_daemon = None;
        self.record(node, Event::DaemonEnded { is_in_order: false });
        self.nodes().for_each(|host| self.end_channel(host, node, broken()));
    }

    /// Switches the guests on and off with their launchers.
    pub(super) fn follow_launchers(&mut self) {
        for (node, _, launcher) in REMOTES {
            let Some(launcher) = launcher.filter(|_| self.site.has_remotes) else { continue };
            match (self.nodes().chain([REMOTE]).any(|host| self.role(host, launcher).is_some()), self.machine(node).is_on) {
                (true, false) => self.boot_remote(node),
                (false, true) => self.power_off(node),
                _ => {}
            }
        }
    }

    fn link(&self, host: u32, remote: u32) -> Option<&Link> {
        self.daemon(host)?.links.get(&remote)
    }

    fn end_channel(&mut self, host: u32, remote: u32, end: ChannelEnd) {
        if matches!(self.link(host, remote), Some(Link::Open(..))) {
            self.daemon_mut(host).unwrap().links.insert(remote, Link::Ended(end.clone()));
            self.post_channel_event(host, remote, ChannelEvent::Ended(end));
        }
    }

    /// Sends something to a remote machine. Returns the channel if it arrives. A machine that has booted since resets the channel.
    fn reach(&mut self, host: u32, remote: u32) -> Option<u64> {
        let Some(&Link::Open(channel, run)) = self.link(host, remote) else { return None };
        if self.machine(remote).remote_daemon.as_ref()?.run != run {
            self.end_channel(host, remote, broken());
            return None;
        }
        Some(channel)
    }

    /// Whether an operation of a connection waits for a machine that doesn't answer (REMOTE-21, REMOTE-23).
    pub(super) fn waits_for_remote(&self, call: &Call) -> bool {
        let remote = number(&call.resource);
        let is_open = matches!(self.link(call.node, remote), Some(Link::Open(..)));
        let needs_answer = match call.action.as_str() {
            "start" | "migrate_from" => true,
            "monitor" | "probe" => is_open,
            _ => false,
        };
        needs_answer && !self.has_daemon(remote)
    }

    /// The machine has not answered in time.
    pub(super) fn give_up_connection(&mut self, call: &Call) {
        self.end_channel(call.node, number(&call.resource), broken());
    }

    /// Carries out an operation of a connection.
    pub(super) fn use_connection(&mut self, call: &Call) -> CallResult {
        let (host, remote) = (call.node, number(&call.resource));
        let may_reconnect = call.parameter(AgentCall::MAY_RECONNECT).is_some() && self.has_daemon(remote);
        let was_open = matches!(self.link(host, remote), Some(Link::Open(..)));
        match call.action.as_str() {
            "start" | "migrate_from" => self.open_channel(host, remote),
            "probe" if !was_open && may_reconnect => self.open_channel(host, remote),
            "probe" if !was_open => exited(7),
            "monitor" | "probe" if self.reach(host, remote).is_some() => exited(0),
            "monitor" | "probe" => match self.link(host, remote) {
                Some(Link::Ended(end)) => end.result(),
                _ => exited(7),
            },
            "stop" => {
                self.daemon_mut(host).unwrap().links.remove(&remote);
                exited(0)
            }
            _ => exited(0),
        }
    }

    fn open_channel(&mut self, host: u32, remote: u32) -> CallResult {
        for other in self.nodes().filter(|&other| other != host) {
            if self.reach(other, remote).is_some() {
                self.end_channel(other, remote, ChannelEnd::Superseded);
            }
        }
        self.last_number += 1;
        let (channel, run) = (self.last_number, self.machine(remote).remote_daemon.as_ref().unwrap().run);
        self.daemon_mut(host).unwrap().links.insert(remote, Link::Open(channel, run));
        Greeting { run: format!("run-{run}"), start_state: None, is_ours: true, runs_sbd: None }.result()
    }

    /// Sends a call to a remote node. Without an open channel it gets no result.
    pub(super) fn call_remote(&mut self, host: u32, remote: u32, call: AgentCall) {
        let Some(&Link::Open(channel, _)) = self.link(host, remote) else { return };
        let sender = Sender { host, channel, call: call.id };
        let late_ms = self.now + u64::from(call.timeout_ms) + LATE_MS;
        self.daemon_mut(host).unwrap().remote_calls.insert(call.id, RemoteCall { remote, sender, late_ms });
        if self.reach(host, remote).is_some() {
            self.machine_mut(remote).remote_daemon.as_mut().unwrap().waiting.push_back((sender, call));
            self.begin_waiting_calls(remote);
        }
    }

    /// The call of a host whose result is the first to be late.
    pub(super) fn next_late_call(&self, host: u32) -> Option<RemoteCall> {
        self.daemon(host)?.remote_calls.values().min_by_key(|call| call.late_ms).copied()
    }

    pub(super) fn give_up_late_call(&mut self, host: u32) {
        let RemoteCall { remote, sender, .. } = self.next_late_call(host).unwrap();
        self.answer_host(remote, sender, CallResult { end: CallEnd::TimedOut, ..exited(1) });
    }

    fn begin_waiting_calls(&mut self, remote: u32) {
        loop {
            let busy: Vec<String> = self.running_calls(remote).map(|call| call.resource.clone()).collect();
            let Some(daemon) = &mut self.machine_mut(remote).remote_daemon else { return };
            let Some(next) = daemon.waiting.iter().position(|(_, call)| !busy.contains(&call.resource)) else { return };
            let (sender, call) = daemon.waiting.remove(next).unwrap();
            match daemon.failed_stops.remove(&call.resource).filter(|(channel, _)| *channel != sender.channel) {
                Some((_, failure)) if call.action == "stop" => {
                    daemon.failed_stops.insert(call.resource, (sender.channel, failure.clone()));
                    self.answer_host(remote, sender, failure);
                }
                Some(failed_stop) if call.action == "monitor" && call.interval_ms == 0 => {
                    daemon.failed_stops.insert(call.resource, failed_stop);
                    self.answer_host(remote, sender, exited(1));
                }
                _ => self.begin_remote_call(remote, sender, call),
            }
        }
    }

    /// An agent on a remote node has ended.
    pub(super) fn finish_remote_call(&mut self, call: &Call, sender: Sender, result: CallResult) {
        if let Some(daemon) = &mut self.machine_mut(call.node).remote_daemon
            && call.action == "stop"
            && !result.is_success()
        {
            daemon.failed_stops.insert(call.resource.clone(), (sender.channel, result.clone()));
        }
        self.answer_host(call.node, sender, result);
        self.begin_waiting_calls(call.node);
    }

    fn answer_host(&mut self, remote: u32, Sender { host, channel, call }: Sender, result: CallResult) {
        let Some(daemon) = self.daemon_mut(host) else { return };
        // A new daemon uses the same numbers for its calls.
        let is_awaited = daemon.remote_calls.get(&call).is_some_and(|open| open.sender.channel == channel);
        let awaited = if is_awaited { daemon.remote_calls.remove_entry(&call) } else { None };
        if awaited.is_some() && matches!(self.link(host, remote), Some(&Link::Open(open, _)) if open == channel) {
            self.post(host, Input::CallEnded(call, result));
        }
    }
}

fn broken() -> ChannelEnd {
    ChannelEnd::Broken("the connection to the remote daemon is lost".to_owned())
}
