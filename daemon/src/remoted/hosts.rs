//! The cluster nodes that are connected, and the requests of tools that wait for one of them (REMOTE-9, REMOTE-46).

use std::collections::{BTreeMap, HashMap};
use std::net::SocketAddr;
use std::task::Poll;
use std::time::Duration;

use pengine_control::{Refusal, Reply, Response};
use pengine_controller::core::{Call, ProcessExit};
use pengine_node::wire::{PackedCall, unpack_response};
use tokio::sync::oneshot;
use tokio::time::Instant;
use tracing::info;

use crate::remote::framing::ReadError;
use crate::remote::message::Element;
use crate::remote::protocol::{self, OWN_SERVICE, ipc, name, op};
use crate::remote::stream::MessageStream;

/// How long a host stays connected after the next one has come. It may be dead, and would never close its channel.
const SUPERSEDED_TIME: Duration = Duration::from_secs(10);
/// All tools share one session with each host.
const SESSION: &str = "tools";
/// A session with a service that doesn't exist. Each host refuses it at once, and so shows that it is alive (REMOTE-46).
const PING: &str = "pengine-ping";
const PING_INTERVAL: Duration = Duration::from_secs(2);

/// The number of a channel. Later ones have higher numbers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct HostId(u64);

struct Host {
    stream: MessageStream,
    peer: SocketAddr,
    is_registered: bool,
    /// It is a `pengined`.
    is_ours: bool,
    closes_at: Option<Instant>,
    /// Set while this daemon waits for the host to stop its resources.
    watch: Option<Watch>,
    has_session: bool,
    /// The tools that wait for it, by the ids of their requests.
    waiting: HashMap<u64, oneshot::Sender<Response>>,
}

/// Finds out whether a host is dead. A machine that loses power closes no channel.
struct Watch {
    /// How long the host may be silent.
    patience: Duration,
    /// The time of the pings that it has not answered. A pause of this daemon itself doesn't count.
    silence: Duration,
    pings_at: Instant,
}

/// All hosts.
#[derive(Default)]
pub(super) struct Hosts {
    hosts: BTreeMap<HostId, Host>,
    /// The one that has registered last.
    newest: Option<HostId>,
    last_number: u64,
}

fn refusal(reason: &str) -> Response {
    Reply::Refused(Refusal::Invalid { reason: reason.to_owned() }).into()
}

impl Host {
    fn notify(&mut self, notice: Element) {
        self.stream.send(notice.with(name::TYPE, "notify").with(name::ID, 0));
    }

    /// Ends the session of the tools. From these words agents know that it may work later.
    fn fail_tools(&mut self) {
        self.has_session = false;
        self.waiting
            .drain()
            .for_each(|(_, tool)| drop(tool.send(refusal("not connected: the cluster node has closed the connection"))));
    }
}

impl Hosts {
    pub(super) fn add(&mut self, stream: MessageStream, peer: SocketAddr) {
        self.last_number += 1;
        // A peer that never registers must not count as a host for ever.
        let closes_at = Some(Instant::now() + SUPERSEDED_TIME);
        let host = Host {
            stream,
            peer,
            is_registered: false,
            is_ours: false,
            closes_at,
            watch: None,
            has_session: false,
            waiting: HashMap::new(),
        };
        self.hosts.insert(HostId(self.last_number), host);
    }

    /// Makes a host the newest one, and tells the others to go. A handshake alone doesn't do that, so it can't get this node fenced.
    pub(super) fn register(&mut self, id: HostId, request: &Element) {
        for (_, other) in self.hosts.iter_mut().filter(|(other, host)| **other != id && host.is_registered) {
            other.notify(Element::new("lrmd_notify").with(name::OP, op::NEW_HOST));
            other.closes_at.get_or_insert(Instant::now() + SUPERSEDED_TIME);
            other.fail_tools();
        }
        if let Some(host) = self.hosts.get_mut(&id) {
            info!("{} has connected", host.peer.ip());
            (host.is_registered, host.is_ours, host.closes_at) = (true, request.attr(protocol::TAKES_EXITS).is_some(), None);
            self.newest = Some(id);
        }
    }

    pub(super) fn remove(&mut self, id: HostId, reason: &dyn std::fmt::Display) {
        if let Some(mut host) = self.hosts.remove(&id) {
            info!("{} is no longer connected: {reason}", host.peer.ip());
            host.fail_tools();
        }
        self.newest.take_if(|newest| *newest == id);
    }

    /// Whether a host is connected that no other one has superseded.
    pub(super) fn has_current(&self) -> bool {
        self.newest.is_some()
    }

    /// When the next host has to go, or to be asked whether it is alive.
    pub(super) fn deadline(&self) -> Option<Instant> {
        let of_watch = self.newest.and_then(|id| self.hosts.get(&id)?.watch.as_ref()).map(|watch| watch.pings_at);
        self.hosts.values().filter_map(|host| host.closes_at).chain(of_watch).min()
    }

    /// Notes that a host has sent something.
    pub(super) fn note_message(&mut self, id: HostId) {
        if let Some(watch) = self.hosts.get_mut(&id).and_then(|host| host.watch.as_mut()) {
            watch.silence = Duration::ZERO;
        }
    }

    fn watch_current(&mut self) {
        let Some((id, host)) = self.newest.and_then(|id| Some((id, self.hosts.get_mut(&id)?))) else { return };
        let Some(watch) = host.watch.as_mut().filter(|watch| watch.pings_at <= Instant::now()) else { return };
        if watch.silence >= watch.patience {
            self.remove(id, &"it doesn't answer");
        } else {
            (watch.silence, watch.pings_at) = (watch.silence + PING_INTERVAL, Instant::now() + PING_INTERVAL);
            host.notify(ipc("new", Some(PING)).with(name::SERVICE, PING));
        }
    }

    pub(super) fn close_overdue(&mut self) {
        self.watch_current();
        let overdue = self.hosts.iter().filter(|(_, host)| host.closes_at.is_some_and(|at| at <= Instant::now()));
        for id in overdue.map(|(&id, _)| id).collect::<Vec<_>>() {
            self.remove(id, &"it is not the current host");
        }
    }

    /// The next message of any host. Waiting for it can be cancelled without a loss.
    pub(super) async fn receive(&mut self) -> (HostId, Result<Element, ReadError>) {
        let mut receiving: Vec<_> = self.hosts.iter_mut().map(|(&id, host)| (id, Box::pin(host.stream.receive()))).collect();
        std::future::poll_fn(|context| {
            let mut results = receiving.iter_mut().map(|(id, next)| next.as_mut().poll(context).map(|message| (*id, message)));
            results.find(Poll::is_ready).unwrap_or(Poll::Pending)
        })
        .await
    }

    pub(super) fn reply(&mut self, id: HostId, request: &Element, reply: Element) {
        if let Some(host) = self.hosts.get_mut(&id) {
            host.stream.send(reply.with(name::TYPE, "reply").with_optional(name::ID, request.attr(name::ID)));
        }
    }

    /// Sends a notice to all hosts.
    pub(super) fn notify_all(&mut self, notice: &Element) {
        self.hosts.values_mut().filter(|host| host.is_registered).for_each(|host| host.notify(notice.clone()));
    }

    fn current(&mut self) -> Option<&mut Host> {
        self.hosts.get_mut(&self.newest?)
    }

    /// Tells a host of ours that a process of a resource has exited.
    pub(super) fn note_exit(&mut self, exit: &ProcessExit) {
        if let Some(host) = self.current().filter(|host| host.is_ours) {
            let notice = Element::new("lrmd_notify").with(name::OP, op::EXIT).with(name::RESOURCE, &exit.resource);
            host.notify(notice.with(name::EXIT_KIND, exit.kind.name()));
        }
    }

    /// Asks the current host to stop the resources. From now on it counts as gone if it is silent for the time of `patience`.
    pub(super) fn request_shutdown(&mut self, patience: Duration) {
        let Some(host) = self.current() else { return };
        host.notify(ipc("shutdown_req", Some("0")));
        host.watch.get_or_insert(Watch { patience, silence: Duration::ZERO, pings_at: Instant::now() + PING_INTERVAL });
    }

    /// Passes the request of a tool to the current host.
    pub(super) fn forward(&mut self, call: &Call, tool: oneshot::Sender<Response>) {
        self.last_number += 1;
        let number = self.last_number;
        let host = match self.current() {
            Some(host) if host.is_ours => host,
            Some(_) => {
                return drop(
                    tool.send(refusal("the tools of pengine-remoted need a cluster of pengined, but this one is Pacemaker's")),
                );
            }
            None => return drop(tool.send(refusal("not connected: no cluster node has a connection to this node"))),
        };
        if !std::mem::replace(&mut host.has_session, true) {
            host.notify(ipc("new", Some(SESSION)).with(name::SERVICE, OWN_SERVICE));
        }
        let message = ipc("request", Some(SESSION)).with(name::IPC_ID, number).with(name::IPC_FLAGS, protocol::WAITS);
        host.notify(protocol::with_payload(message, protocol::own_payload(&PackedCall::for_host(call))));
        host.waiting.insert(number, tool);
    }

    /// Handles a host's message of the session of the tools.
    pub(super) fn handle_session(&mut self, id: HostId, message: &Element) {
        let Some(host) = self.hosts.get_mut(&id) else { return };
        if message.attr(name::IPC_OP) == Some("destroy") && message.attr(name::SESSION) != Some(PING) {
            return host.fail_tools();
        }
        if let Some(tool) = message.number(name::IPC_ID).and_then(|number| host.waiting.remove(&number)) {
            let unreadable = |error| refusal(&format!("the cluster's answer is not understood: {error}; update pengine-remoted"));
            // The tool may have been killed.
            let _ = tool.send(protocol::in_own_payload(message).and_then(unpack_response).unwrap_or_else(unreadable));
        }
    }
}
