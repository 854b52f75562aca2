//! The host's side of an open channel: operations on the remote node, and pings (REMOTE-8 to REMOTE-15).

use std::collections::{HashMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use pengine::agent::SecretValues;
use pengine_controller::core::{
    Agent, AgentCall, AgentClass, CallEnd, CallId, CallResult, ChannelEnd, ChannelEvent, ExitKind, Greeting, ProcessExit,
    StartState,
};
use pengine_node::Input;
use tokio::sync::{Semaphore, mpsc, watch};
use tokio::time::{Instant, sleep_until};

use super::framing::ReadError;
use super::message::Element;
use super::protocol::{self, about, command, name, op};
use super::stream::MessageStream;
use super::tools::{Answer, Tools};
use crate::executor::tidy;
use crate::inbox::Inbox;

/// The node repeats monitors itself. But only a recurring operation can be killed, so each run is requested with this interval, and
/// cancelled after its result (REMOTE-14).
const NEVER_MS: u32 = 7 * 24 * 3600 * 1000;
/// How long after its timeout the result of an operation may still come. It may have waited behind one of an earlier host.
const LATE_TIME: Duration = Duration::from_secs(60);
/// The resource that is registered only to find out later whether the remote daemon has restarted (REMOTE-32).
const MARKER: &str = "pengine-marker";
/// The flags with which a resource is registered, and those of an operation (REMOTE-11, REMOTE-12).
const DROPS_RECURRING: u32 = 3;
const ONLY_CHANGES: u32 = 4;

/// What the task of a remote node can reach.
#[derive(Debug, Clone)]
pub(super) struct Surroundings {
    /// The name of the remote node.
    pub(super) remote: String,
    pub(super) inbox: Inbox,
    pub(super) agents: crate::executor::LocalAgents,
    pub(super) key: super::tls::KeyFiles,
    pub(super) events: mpsc::UnboundedSender<(String, ChannelEvent)>,
    /// The permits for requests of tools, which all remote nodes share.
    pub(super) tools: Arc<Semaphore>,
}

impl Surroundings {
    pub(super) async fn finish(&self, call: CallId, result: CallResult) {
        self.inbox.send(Input::CallEnded(call, result)).await;
    }

    pub(super) fn tell(&self, event: ChannelEvent) {
        // Nobody receives events while the daemon shuts down.
        let _ = self.events.send((self.remote.clone(), event));
    }
}

/// A call of an agent on the remote node.
#[derive(Debug)]
pub(super) struct RemoteCall {
    pub(super) call: AgentCall,
    pub(super) secrets: SecretValues,
    pub(super) cancelled: watch::Receiver<bool>,
}

/// A call without a result.
struct Running {
    call: RemoteCall,
    /// The id of its request.
    request: u64,
    deadline: Instant,
}

/// The ping that a monitor of the connection waits for.
struct Poke {
    call: CallId,
    time: Duration,
    deadline: Instant,
}

/// What a channel has to handle next.
pub(super) enum Happened {
    Received(Result<Element, ReadError>),
    Answered(Answer),
    Deadline,
}

/// An open channel.
pub(super) struct Channel {
    stream: MessageStream,
    surroundings: Surroundings,
    /// Marks the operations of this channel, because the results of other hosts come here, too (REMOTE-9).
    mark: String,
    last_request: u64,
    /// The notices that came before the channel was ready.
    early: VecDeque<Element>,
    /// The agents of the resources that the remote daemon knows.
    registered: HashMap<String, Agent>,
    running: HashMap<CallId, Running>,
    poke: Option<Poke>,
    tools: Tools,
}

/// The result of a call that no agent has answered.
pub(super) fn ended(end: CallEnd, exit_status: i32, reason: &str) -> CallResult {
    CallResult { end, exit_status, reason: reason.to_owned(), output: String::new(), exec_ms: 0, queue_ms: 0 }
}

fn cancellation(resource: &str, action: &str, interval_ms: impl ToString) -> Element {
    command(op::CANCEL, 0, about(resource).with(name::ACTION, action).with(name::INTERVAL, interval_ms))
}

impl Channel {
    /// Greets the remote daemon, and ends the monitors of earlier hosts (REMOTE-31).
    pub(super) async fn open(stream: MessageStream, surroundings: Surroundings) -> Result<(Self, Greeting), ReadError> {
        let mut channel = Self {
            stream,
            tools: Tools::new(surroundings.remote.clone(), surroundings.inbox.clone(), Arc::clone(&surroundings.tools)),
            surroundings,
            mark: uuid::Uuid::new_v4().to_string(),
            last_request: 0,
            early: VecDeque::new(),
            registered: HashMap::new(),
            running: HashMap::new(),
            poke: None,
        };
        let register =
            Element::new("lrmd_command").with("t", "lrmd").with(name::OP, op::REGISTER).with("lrmd_clientname", "pengined");
        let register = register.with("lrmd_protocol_version", protocol::VERSION).with("lrmd_is_ipc_provider", true);
        let welcome = channel.ask(register.with(protocol::TAKES_EXITS, true)).await?;
        if let Some(code) = welcome.number::<i32>(name::RESULT).filter(|code| *code < 0) {
            return Err(ReadError::Io(std::io::Error::from_raw_os_error(code.saturating_neg())));
        }
        let start_state = match welcome.attr(name::START_STATE) {
            Some("standby") => Some(StartState::Standby),
            Some("online") => Some(StartState::Online),
            _ => None,
        };
        let run = channel.identify_run().await?;
        for resource in channel.ask(command(op::LIST_RECURRING, 0, Element::new("lrmd_rsc"))).await?.children {
            for monitor in &resource.children {
                let text = |element: &Element, name| element.attr(name).unwrap_or_default().to_owned();
                channel.request(cancellation(
                    &text(&resource, name::RESOURCE),
                    &text(monitor, name::ACTION),
                    text(monitor, name::INTERVAL),
                ));
            }
        }
        let is_ours = welcome.attr(protocol::TAKES_EXITS).is_some();
        let runs_sbd = welcome.attr(protocol::RUNS_SBD).map(|answer| answer == "true");
        Ok((channel, Greeting { run, start_state, is_ours, runs_sbd }))
    }

    /// A text that the first host has left with this run of the remote daemon.
    async fn identify_run(&mut self) -> Result<String, ReadError> {
        let known = self.ask(command(op::RESOURCE_INFO, 0, about(MARKER))).await?;
        if let Some(run) = known.attr(name::KIND).and_then(|run| uuid::Uuid::parse_str(run).ok()) {
            return Ok(run.to_string());
        }
        let marker = Agent { class: AgentClass::Ocf, provider: Some("pengine".to_owned()), name: self.mark.clone() };
        self.ask(command(op::ADD_RESOURCE, DROPS_RECURRING, protocol::with_agent(about(MARKER), &marker))).await?;
        Ok(marker.name)
    }

    fn numbered(&mut self, request: Element) -> Element {
        self.last_request += 1;
        request.with(name::TYPE, "request").with(name::ID, self.last_request)
    }

    fn request(&mut self, request: Element) {
        let request = self.numbered(request);
        self.stream.send(request);
    }

    /// Sends a request, and waits for its reply.
    async fn ask(&mut self, request: Element) -> Result<Element, ReadError> {
        self.request(request);
        loop {
            let message = self.stream.receive().await?;
            if message.attr(name::TYPE) == Some("reply") && message.number(name::ID) == Some(self.last_request) {
                return Ok(message);
            }
            // The results of an earlier host mean nothing here: the probes will find the real state (REMOTE-18).
            if message.attr(name::OP) != Some(op::EXEC) {
                self.early.push_back(message);
            }
            if self.early.len() > Tools::MAX_SESSIONS {
                return Err(ReadError::Io(std::io::Error::other("the remote daemon sends messages, but no reply")));
            }
        }
    }

    pub(super) async fn call(&mut self, remote_call: RemoteCall) {
        let call = &remote_call.call;
        if *remote_call.cancelled.borrow() {
            return self.surroundings.finish(call.id, tidy(call, ended(CallEnd::Cancelled, 1, ""), &remote_call.secrets)).await;
        }
        if self.registered.get(&call.resource) != Some(&call.agent) {
            self.registered.insert(call.resource.clone(), call.agent.clone());
            self.request(command(op::ADD_RESOURCE, DROPS_RECURRING, protocol::with_agent(about(&call.resource), &call.agent)));
        }
        let arguments = about(&call.resource)
            .with(name::ACTION, &call.action)
            .with(name::INTERVAL, if call.interval_ms > 0 { NEVER_MS } else { 0 })
            .with(name::TIMEOUT, call.timeout_ms)
            .with(name::START_DELAY, 0)
            .with(name::USER_DATA, format!("{}:{}", self.mark, call.id.0))
            .with_child(protocol::parameters_element(&call.parameters));
        self.request(command(op::EXEC, ONLY_CHANGES, arguments).with(name::TIMEOUT, call.timeout_ms));
        let deadline = Instant::now() + Duration::from_millis(call.timeout_ms.into()) + LATE_TIME;
        self.running.insert(call.id, Running { call: remote_call, request: self.last_request, deadline });
    }

    /// Cancels a monitor. Other operations can't be cancelled, and end with their own results (REMOTE-15).
    pub(super) async fn cancel(&mut self, id: CallId) {
        // The stop of the connection waits for its monitor, and a machine that was fenced never answers.
        if self.poke.take_if(|poke| poke.call == id).is_some() {
            self.surroundings.finish(id, ended(CallEnd::Cancelled, 1, "")).await;
        } else if self.running.get(&id).is_some_and(|running| running.call.call.interval_ms > 0) {
            self.finish(id, ended(CallEnd::Cancelled, 1, "")).await;
        }
    }

    async fn finish(&mut self, id: CallId, result: CallResult) {
        let Some(Running { call: RemoteCall { call, secrets, .. }, .. }) = self.running.remove(&id) else { return };
        if call.interval_ms > 0 {
            self.request(cancellation(&call.resource, &call.action, NEVER_MS));
        }
        let result = tidy(&call, result, &secrets);
        self.surroundings.agents.note_result(&call, &result);
        self.surroundings.finish(id, result).await;
    }

    /// Begins a monitor of the connection.
    pub(super) fn poke(&mut self, call: &AgentCall) {
        let time = Duration::from_millis(call.timeout_ms.into());
        self.poke = Some(Poke { call: call.id, time, deadline: Instant::now() + time });
        self.request(command(op::POKE, 0, Element::new("lrmd_rsc")));
    }

    /// The monitor of the connection that has no result yet.
    pub(super) fn open_poke(&self) -> Option<CallId> {
        self.poke.as_ref().map(|poke| poke.call)
    }

    /// Waits until something has to be handled. This can be cancelled without a loss.
    pub(super) async fn next(&mut self) -> Happened {
        if let Some(message) = self.early.pop_front() {
            return Happened::Received(Ok(message));
        }
        let deadline =
            self.running.values().map(|running| running.deadline).chain(self.poke.as_ref().map(|poke| poke.deadline)).min();
        // An answer that has arrived counts, even if this daemon was too busy to read it in time.
        tokio::select! {
            biased;
            Some(answer) = self.tools.next_answer() => Happened::Answered(answer),
            message = self.stream.receive() => Happened::Received(message),
            Some(()) = async { sleep_until(deadline?).await; tokio::task::yield_now().await; Some(()) } => Happened::Deadline,
        }
    }

    /// Handles it. An error means that the channel has to be closed.
    pub(super) async fn handle(&mut self, happened: Happened) -> Result<(), ChannelEnd> {
        match happened {
            Happened::Received(Err(error)) => {
                return Err(ChannelEnd::Broken(format!("the connection to the remote daemon is lost: {error}")));
            }
            Happened::Received(Ok(message)) => self.receive(&message).await?,
            Happened::Answered(Answer { messages, mut permit }) => {
                for message in messages {
                    let message = self.numbered(message.with(name::OP, op::FORWARD));
                    self.stream.send_holding(message, permit.take());
                }
            }
            Happened::Deadline => self.give_up_late_calls().await?,
        }
        Ok(())
    }

    async fn receive(&mut self, message: &Element) -> Result<(), ChannelEnd> {
        match (message.attr(name::TYPE), message.attr(name::OP)) {
            _ if message.attr(name::IPC_OP).is_some() => self.tools.receive(message),
            (Some("reply"), _) => self.note_reply(message).await,
            (_, Some(op::NEW_HOST)) => return Err(ChannelEnd::Superseded),
            (_, Some(op::EXEC)) => self.note_result(message).await,
            (_, Some(op::EXTENDED)) => self.note_extension(message).await,
            (_, Some(op::POKE)) => {
                if let Some(poke) = self.poke.take() {
                    self.surroundings.finish(poke.call, ended(CallEnd::Exited, 0, "")).await;
                }
            }
            (_, Some(op::EXIT)) => {
                if let Some(resource) = message.attr(name::RESOURCE).filter(|resource| self.registered.contains_key(*resource)) {
                    let kind = ExitKind::from_name(message.attr(name::EXIT_KIND));
                    self.surroundings.tell(ChannelEvent::ProcessExited(ProcessExit { resource: resource.to_owned(), kind }));
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Ends a call that the remote daemon has refused.
    async fn note_reply(&mut self, reply: &Element) {
        let Some(code) = reply.number::<i32>(name::RESULT).filter(|code| *code < 0) else { return };
        let refused = self.running.iter().find(|(_, running)| Some(running.request) == reply.number(name::ID));
        if let Some(id) = refused.map(|(&id, _)| id) {
            let reason =
                format!("the remote daemon has refused it: {}", std::io::Error::from_raw_os_error(code.saturating_neg()));
            self.finish(id, ended(CallEnd::Error, 1, &reason)).await;
        }
    }

    /// The call that a notice is about, if this channel has made it.
    fn own_call(&self, notice: &Element) -> Option<CallId> {
        notice.attr(name::USER_DATA)?.strip_prefix(&self.mark)?.strip_prefix(':')?.parse().ok().map(CallId)
    }

    /// Waits longer for a call (EXEC-14a). A remote node can't extend a configured timeout, or any call twice.
    async fn note_extension(&mut self, notice: &Element) {
        let Some(running) = self.own_call(notice).and_then(|id| self.running.get_mut(&id)) else { return };
        let call = &mut running.call.call;
        let Some(timeout_ms) = notice.number::<u32>(name::TIMEOUT).filter(|&longer| longer > call.timeout_ms) else { return };
        if call.parameters.remove(AgentCall::DEFAULT_TIMEOUT).is_some() {
            call.set_timeout(timeout_ms);
            running.deadline = Instant::now() + Duration::from_millis(timeout_ms.into()) + LATE_TIME;
            self.surroundings.inbox.send(Input::CallExtended(call.id, timeout_ms)).await;
        }
    }

    async fn note_result(&mut self, notice: &Element) {
        let Some((id, running)) = self.own_call(notice).and_then(|id| Some((id, self.running.get(&id)?))) else { return };
        if notice.number(name::STATUS) != Some(protocol::PENDING) {
            self.finish(id, protocol::result_in(notice)).await;
        } else if running.call.call.action == "monitor" {
            // No further result would come, and a unit that is starting or stopping is still active.
            self.finish(id, ended(CallEnd::Exited, 0, "")).await;
        }
    }

    async fn give_up_late_calls(&mut self) -> Result<(), ChannelEnd> {
        let now = Instant::now();
        if let Some(poke) = self.poke.take_if(|poke| poke.deadline <= now) {
            let reason =
                format!("the remote daemon has not answered for {:?}. It hangs, or its machine or network is down", poke.time);
            self.surroundings.finish(poke.call, ended(CallEnd::TimedOut, 1, &reason)).await;
            return Err(ChannelEnd::Broken(reason));
        }
        let late: Vec<CallId> = self.running.iter().filter(|(_, running)| running.deadline <= now).map(|(&id, _)| id).collect();
        for id in late {
            self.finish(id, ended(CallEnd::TimedOut, 1, "")).await;
        }
        Ok(())
    }
}
