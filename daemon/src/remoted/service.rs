//! The event loop of the remote daemon: it answers the requests of hosts (REMOTE-10), and leaves when it is told to (REMOTE-41).

use std::time::Duration;

use pengine_node::Input;
use tokio::time::{Instant, sleep_until};
use tracing::{info, warn};

use super::hosts::{HostId, Hosts};
use super::listener::Listener;
use super::operations::{Effect, Operations};
use crate::executor::Executor;
use crate::inbox::{InboxReceiver, Incoming};
use crate::observability::{Notifier, Signal, Signals};
use crate::remote::message::Element;
use crate::remote::protocol::{self, name, op};
use crate::sbd::Sbd;

/// The results of requests that fail, which are error numbers of Linux.
const UNKNOWN_RESOURCE: i64 = -19;
const INVALID: i64 = -22;
const UNSUPPORTED: i64 = -95;
const IN_PROGRESS: i64 = -115;

/// How long the host may be silent while the daemon leaves. If the daemon gives up, its machine is fenced.
const PATIENCE: Duration = Duration::from_secs(20);
/// The same in a container. That is being stopped anyway, and its replacement waits.
const CONTAINER_PATIENCE: Duration = Duration::from_secs(4);

/// An sbd that can't be examined is nothing to rely on.
fn runs_sbd() -> bool {
    let sbd = Sbd::find().inspect_err(|error| warn!("can't examine sbd, so fence_sbd can't fence this node: {error}"));
    matches!(sbd, Ok(Some(Sbd::WithDisks(_))))
}

/// How far the daemon has come with its shutdown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Stage {
    Serving,
    /// It waits until the cluster has stopped the resources, and has closed the channel.
    Leaving,
    /// The cluster has refused to stop them, because the node is in maintenance.
    Dismissed,
}

pub(super) struct Service {
    executor: Executor,
    hosts: Hosts,
    operations: Operations,
    /// How many requests there were.
    requests: u64,
    started: Instant,
    start_state: Option<String>,
    stage: Stage,
    patience: Duration,
}

impl Service {
    pub(super) fn new(executor: Executor, start_state: Option<String>, is_in_container: bool) -> Self {
        let patience = if is_in_container { CONTAINER_PATIENCE } else { PATIENCE };
        let (hosts, operations) = (Hosts::default(), Operations::default());
        Self { executor, hosts, operations, requests: 0, started: Instant::now(), start_state, stage: Stage::Serving, patience }
    }

    /// Runs until the daemon may exit.
    pub(super) async fn run(mut self, listener: Listener, mut inbox: InboxReceiver, mut signals: Signals, notifier: &Notifier) {
        let (mut listener, mut exits) = (Some(listener), self.executor.take_exits());
        while !self.may_exit() {
            let due = self.operations.deadline().into_iter().chain(self.hosts.deadline()).min();
            tokio::select! {
                signal = signals.next() => if signal == Signal::Stop {
                    listener = None;
                    notifier.stopping();
                    self.leave();
                },
                Some((stream, peer)) = async { Some(listener.as_mut()?.accept().await) } => self.hosts.add(stream, peer),
                (host, message) = self.hosts.receive() => match message {
                    Ok(request) => self.answer(host, &request),
                    Err(error) => self.hosts.remove(host, &error),
                },
                Some(input) = inbox.inputs.recv() => self.handle_input(input),
                Some(exit) = async { exits.as_mut()?.recv().await } => self.hosts.note_exit(&exit),
                Some(()) = async { sleep_until(due?).await; Some(()) } => {
                    self.hosts.close_overdue();
                    self.operations.tick(Instant::now());
                }
            }
            if !self.hosts.has_current() {
                self.operations.cancel_recurring();
            }
            self.carry_out_effects();
        }
    }

    /// An operation that is interrupted would leave its resource half started or half stopped.
    fn may_exit(&self) -> bool {
        self.stage == Stage::Dismissed
            || (self.stage == Stage::Leaving && !self.hosts.has_current() && !self.operations.is_busy())
    }

    fn leave(&mut self) {
        if self.hosts.has_current() {
            info!("asking the cluster to stop the resources of this node");
        }
        self.stage = Stage::Leaving;
        self.hosts.request_shutdown(self.patience);
    }

    fn carry_out_effects(&mut self) {
        for effect in self.operations.take_effects() {
            match effect {
                Effect::Call(call) => {
                    if call.action != "monitor" {
                        info!(resource = call.resource, action = call.action, "{} of {} begins", call.action, call.resource);
                    }
                    self.executor.call(call);
                }
                Effect::Cancel(call) => self.executor.cancel(call),
                Effect::Notify(notice) => self.hosts.notify_all(&notice),
            }
        }
    }

    fn handle_input(&mut self, input: Incoming) {
        match input {
            Incoming::Input(Input::CallEnded(call, result)) => self.operations.finish(call, &result, Instant::now()),
            Incoming::Input(Input::CallExtended(call, timeout_ms)) => self.operations.note_extension(call, timeout_ms),
            Incoming::Call(call, tool) => self.hosts.forward(&call, tool),
            // The host reads the meta-data of agents itself.
            Incoming::Input(_) => {}
        }
    }

    fn answer(&mut self, host: HostId, request: &Element) {
        self.hosts.note_message(host);
        self.requests += 1;
        let reply = Element::new("lrmd_reply").with(name::RESULT, 0).with("lrmd_callid", self.requests);
        let (what, nothing) = (request.attr(name::OP).unwrap_or_default(), Element::default());
        let arguments = protocol::arguments(request).unwrap_or(&nothing);
        let resource = arguments.attr(name::RESOURCE).unwrap_or_default();
        let notice = Element::new("lrmd_notify").with(name::OP, what).with(name::RESULT, 0).with("lrmd_callid", self.requests);
        let reply = match what {
            op::REGISTER => {
                self.hosts.register(host, request);
                self.operations.note_new_host(self.requests);
                let reply = reply.with(name::OP, op::REGISTER).with("lrmd_clientid", self.requests);
                let reply =
                    reply.with("lrmd_protocol_version", protocol::VERSION).with("uptime", self.started.elapsed().as_secs());
                let reply = reply.with(protocol::RUNS_SBD, runs_sbd());
                reply.with(protocol::TAKES_EXITS, true).with_optional(name::START_STATE, self.start_state.as_ref())
            }
            op::ADD_RESOURCE => match protocol::agent_in(arguments) {
                Some(agent) => {
                    self.operations.register(resource, agent);
                    reply
                }
                None => reply.with(name::RESULT, INVALID),
            },
            op::REMOVE_RESOURCE if self.operations.unregister(resource) => reply,
            op::REMOVE_RESOURCE => reply.with(name::RESULT, IN_PROGRESS),
            op::RESOURCE_INFO => match self.operations.agent_of(resource) {
                Some(agent) => protocol::with_agent(reply.with(name::RESOURCE, resource), agent),
                None => reply.with(name::RESULT, UNKNOWN_RESOURCE),
            },
            op::EXEC if self.operations.add(self.requests, arguments.clone(), Instant::now()) => {
                reply.with(name::RESULT, self.requests)
            }
            op::EXEC => reply.with(name::RESULT, UNKNOWN_RESOURCE),
            op::CANCEL if self.operations.cancel_named(arguments) => reply,
            op::LIST_RECURRING => self.operations.recurring().into_iter().fold(reply, Element::with_child),
            op::POKE => reply,
            op::FORWARD => {
                self.handle_forwarded(host, request);
                reply
            }
            op::CHECK => return,
            _ => reply.with(name::RESULT, UNSUPPORTED),
        };
        self.hosts.reply(host, request, reply);
        if matches!(what, op::POKE | op::ADD_RESOURCE | op::REMOVE_RESOURCE) {
            self.hosts.notify_all(&notice.with_optional(name::RESOURCE, arguments.attr(name::RESOURCE)));
        }
    }

    fn handle_forwarded(&mut self, host: HostId, message: &Element) {
        match message.attr(name::IPC_OP) {
            Some("shutdown_nack") if self.stage == Stage::Leaving => {
                warn!("this node is in maintenance, so its resources keep running");
                self.stage = Stage::Dismissed;
            }
            _ => self.hosts.handle_session(host, message),
        }
    }
}
