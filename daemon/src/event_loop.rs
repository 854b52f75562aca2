//! The event loop. It passes events to the node, and carries out the node's effects.

use std::collections::HashMap;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use pengine::cib::TimeZone;
use pengine::history::LogEntry;
use pengine_control::{Event as ClusterEvent, Reply, Version};
use tokio::sync::{mpsc, oneshot};
use tokio::time::{Instant, sleep_until};

use crate::alerts::Alert;
use crate::core::{
    ActionLogger, AgentCall, Attributes, CallId, ChannelEvent, Core, Now, ProcessExit, RequestId, Step, Successions, Tickets,
    TransitionInput, metric,
};
use crate::inbox::{InboxReceiver, Input};
use crate::node::{Glance, MemoEntry, Node, NodeEffect, NodeEvent, Reliability};
use crate::observability::{Durations, Notifier, Reloader, Signal, Signals, Watchdog, event_log};
use crate::term::LastTerm;
use crate::worker::InstanceChange;

/// How many inputs are handled before the timers.
const BATCH: usize = 64;

/// The clock for the node.
#[derive(Debug, Clone, Copy)]
pub struct Clock {
    start: Instant,
}

impl Clock {
    /// A clock that begins now.
    #[must_use]
    pub fn start() -> Self {
        Self { start: Instant::now() }
    }

    /// What time it is.
    #[must_use]
    pub fn now(&self) -> Now {
        let since_epoch = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        Now {
            monotonic_ms: u64::try_from(self.start.elapsed().as_millis()).unwrap_or(u64::MAX),
            epoch_s: i64::try_from(since_epoch.as_secs()).unwrap_or(i64::MAX),
        }
    }

    fn at(&self, monotonic_ms: u64) -> Instant {
        self.start + Duration::from_millis(monotonic_ms)
    }
}

/// Carries out the effects of a node.
pub trait EffectHandler {
    /// Keeps what is known of an instance for the next run of the daemon.
    fn keep_instance(&mut self, change: &InstanceChange);
    /// Keeps the tickets for the next run of the daemon.
    fn keep_tickets(&mut self, tickets: &Tickets);
    /// Keeps the attributes of this node for the next run of the daemon.
    fn keep_attributes(&mut self, attributes: &Attributes);
    /// Adds to the memo for the next run of the daemon, before it returns.
    #[doc(hidden)]
    fn keep_memo(&mut self, _entry: &MemoEntry) {}
    /// Keeps the successions of daemons, also over a reboot.
    #[doc(hidden)]
    fn keep_successions(&mut self, _successions: Successions) {}
    /// Whether the memo has grown so long, or has missed so much, that it should be written anew.
    #[doc(hidden)]
    fn wants_snapshot(&self) -> bool {
        false
    }
    /// Adds entries to the action log.
    #[doc(hidden)]
    fn log_actions(&mut self, _entries: Vec<LogEntry>) {}
    /// Notes for how long sbd may keep the machine running. Returns when it needs to hear that again.
    #[doc(hidden)]
    fn note_fitness(&mut self, _fit_for: Duration) -> Option<Instant> {
        None
    }
    /// Calls an agent.
    fn call(&mut self, call: AgentCall);
    /// Cancels a call.
    fn cancel(&mut self, call: CallId);
    /// Takes the receiver of the exits of the processes of resources, if it watches them.
    fn take_exits(&mut self) -> Option<mpsc::UnboundedReceiver<ProcessExit>> {
        None
    }
    /// Takes the receiver of what happens on the channels to remote nodes, if it has any.
    fn take_channel_events(&mut self) -> Option<mpsc::UnboundedReceiver<(String, ChannelEvent)>> {
        None
    }
    /// Takes the receiver of the functions that want to read the node, if there are any.
    #[doc(hidden)]
    fn take_glances(&mut self) -> Option<mpsc::Receiver<Glance>> {
        None
    }
    /// Saves a configuration.
    fn save(&mut self, version: Version, xml: String);
    /// Keeps the input of a transition.
    fn archive(&mut self, transition: u32, xml: String);
    /// Keeps an input that is split into parts.
    fn archive_input(&mut self, input: TransitionInput) {
        self.archive(input.transition, input.xml());
    }
    /// Keeps the number of a term.
    fn keep_term(&mut self, last: LastTerm);
    /// Keeps a replaced configuration.
    fn keep_aside(&mut self, version: Version, xml: String);
    /// Sends a part of a message to the cluster.
    fn send(&mut self, part: Vec<u8>);
    /// Calls an alert agent, and doesn't wait for it.
    fn alert(&mut self, alert: Alert);
}

/// Why the loop ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Exit {
    /// Everything is done.
    Finished,
    /// The daemon must not wait for that.
    Immediate,
}

/// A node, and what is around it.
#[derive(Debug)]
pub struct EventLoop<N, H> {
    /// The state machine of the node.
    pub node: N,
    /// Its clock.
    pub clock: Clock,
    /// Carries out its effects.
    pub effect_handler: H,
    /// Its events and requests, and where its own events go.
    pub receiver: InboxReceiver,
    /// Tells the service manager the state of the daemon.
    pub notifier: Notifier,
    /// What is read again at SIGHUP.
    pub reloader: Reloader,
    /// The daemon leaves its services running when it ends.
    pub leave_running: bool,
    /// Resets the machine if the event loop hangs, or if other nodes can't rely on this one.
    pub watchdog: Option<Watchdog>,
}

impl<N: Node, H: EffectHandler> EventLoop<N, H> {
    /// Runs until everything is done, or until the daemon must end at once.
    pub async fn run(self, signals: Signals) -> (Exit, H) {
        let (ended, parts) = self.run_to_end(signals).await;
        (ended, parts.effect_handler)
    }

    /// Like [`Self::run`], but returns all parts.
    pub(crate) async fn run_to_end(self, mut signals: Signals) -> (Exit, Self) {
        let mut running = RunningLoop {
            next_keep_alive: self.notifier.keep_alive().map(|_| Instant::now()),
            next_fitness: Some(Instant::now()),
            parts: self,
            open_requests: HashMap::new(),
            last_request: 0,
            durations: Durations::default(),
            is_stopping: false,
            ended: None,
        };
        // This switches the logger on before the first event.
        running.parts.node.action_logger();
        let mut zone = crate::time_zone::follow();
        running.set_time_zone(&zone.borrow_and_update());
        let mut exits = running.parts.effect_handler.take_exits();
        let mut channels = running.parts.effect_handler.take_channel_events();
        let mut glances = running.parts.effect_handler.take_glances();
        let mut waiting = Vec::with_capacity(BATCH);
        loop {
            let due = running.next_due();
            // Inputs come before timers, because a result that has arrived may change what is due.
            tokio::select! {
                biased;
                signal = signals.next() => running.handle_signal(signal),
                Ok(()) = zone.changed() => running.set_time_zone(&zone.borrow_and_update()),
                1.. = running.parts.receiver.inputs.recv_many(&mut waiting, BATCH) => waiting.drain(..).for_each(|input| running.handle_input(input)),
                Some((remote, event)) = async { channels.as_mut()?.recv().await } => running.handle_channel_event(&remote, event),
                Some(exit) = async { exits.as_mut()?.recv().await } => running.parts.node.note_exit(running.parts.clock.now(), exit),
                Some(glance) = async { glances.as_mut()?.recv().await } => running.handle_glance(glance),
                () = until(due) => {}
            }
            running.handle_timers();
            // A node that is never idle must still answer its health checks, or it would lose its clients.
            if let Some(glances) = &mut glances {
                for _ in 0..glances.len() {
                    glances.try_recv().into_iter().for_each(|glance| running.handle_glance(glance));
                }
            }
            if let Some(ended) = running.ended {
                running.stop_watchdog();
                return (ended, running.parts);
            }
        }
    }
}

async fn until(moment: Option<Instant>) {
    match moment {
        Some(moment) => sleep_until(moment).await,
        None => std::future::pending().await,
    }
}

/// The state of a running event loop.
struct RunningLoop<N, H> {
    parts: EventLoop<N, H>,
    /// Requests without an answer.
    open_requests: HashMap<RequestId, oneshot::Sender<Reply>>,
    last_request: u64,
    durations: Durations,
    is_stopping: bool,
    /// When the service manager must hear again that the loop is running.
    next_keep_alive: Option<Instant>,
    /// When sbd must hear again whether the node is fit.
    next_fitness: Option<Instant>,
    ended: Option<Exit>,
}

impl<N: Node, H: EffectHandler> RunningLoop<N, H> {
    fn next_due(&self) -> Option<Instant> {
        let deadline = self.parts.node.deadline().map(|deadline| self.parts.clock.at(deadline));
        [deadline, self.next_keep_alive, self.next_fitness, self.parts.watchdog.as_ref().map(Watchdog::due)]
            .into_iter()
            .flatten()
            .min()
    }

    fn set_time_zone(&mut self, zone: &TimeZone) {
        self.parts.node.set_time_zone(self.parts.clock.now(), zone);
    }

    /// Stops the watchdog. If the others may be waiting for a reset, it goes on.
    fn stop_watchdog(&mut self) {
        if self.parts.node.reliability(self.parts.clock.now()) == Reliability::NothingRuns
            && let Some(mut watchdog) = self.parts.watchdog.take()
            && watchdog.open().is_ok()
        {
            watchdog.stop();
        }
    }

    fn serve_watchdog(&mut self, now: Instant) {
        let Some(watchdog) = &mut self.parts.watchdog else { return };
        let is_fed = self.parts.node.reliability(self.parts.clock.now()) != Reliability::Unreliable;
        if is_fed && let Err(failure) = watchdog.open() {
            tracing::error!("{failure}");
            self.ended = Some(Exit::Immediate);
        }
        if watchdog.due() <= now {
            watchdog.serve(now, is_fed);
        }
    }

    fn handle_timers(&mut self) {
        let now = Instant::now();
        self.serve_watchdog(now);
        if self.next_keep_alive.is_some_and(|due| due <= now) {
            self.parts.notifier.alive();
            self.next_keep_alive = self.parts.notifier.keep_alive().map(|interval| now + interval);
        }
        if self.parts.node.deadline().is_some_and(|deadline| deadline <= self.parts.clock.now().monotonic_ms) {
            self.handle(NodeEvent::Tick);
        }
        self.next_fitness = self.parts.effect_handler.note_fitness(self.parts.node.fitness_for_sbd(self.parts.clock.now()));
    }

    fn handle_glance(&mut self, glance: Glance) {
        // A node that ends has given up its lease.
        if self.ended.is_none() {
            glance(&mut self.parts.node, self.parts.clock.now());
        }
    }

    fn handle_signal(&mut self, signal: Signal) {
        match signal {
            Signal::Reload => self.parts.reloader.begin(),
            Signal::Stop if self.is_stopping => self.ended = Some(Exit::Immediate),
            Signal::Stop => {
                self.is_stopping = true;
                self.parts.notifier.stopping();
                self.handle(NodeEvent::Stop { leave_running: self.parts.leave_running });
            }
        }
    }

    fn handle_input(&mut self, input: Input) {
        match input {
            Input::Event(event) => self.handle(event),
            Input::Request(request, answer) => {
                let id = self.add_request(answer);
                self.handle(NodeEvent::Request(id, request));
            }
            Input::UserRequest(source, request, answer) => {
                let id = self.add_request(answer);
                self.handle(NodeEvent::UserRequest(source, id, request));
            }
        }
    }

    /// Adds a request, and returns its number.
    fn add_request(&mut self, answer: oneshot::Sender<Reply>) -> RequestId {
        self.last_request += 1;
        let id = RequestId(self.last_request);
        self.open_requests.insert(id, answer);
        id
    }

    /// The metrics that only this node serves. The coordinator's grow with the cluster, and would burden corosync.
    fn own_metrics(&mut self) -> String {
        let of_cluster = self.parts.node.coordinating_core().map(Core::labelled_metrics);
        let role = metric("gauge", "coordinator", "Whether this node is the coordinator (DC).", of_cluster.is_some().into());
        role + &self.durations.metrics(self.parts.clock.now().monotonic_ms) + &of_cluster.unwrap_or_default()
    }

    fn handle(&mut self, event: NodeEvent) {
        if let NodeEvent::CallEnded(call, result) = &event {
            self.durations.note_result(self.parts.clock.now().monotonic_ms, *call, result);
        }
        // After the end nothing is handled any more.
        if self.ended.is_none() {
            let Step { effects, inputs } = self.parts.node.step(self.parts.clock.now(), event);
            inputs.into_iter().for_each(|input| self.parts.effect_handler.archive_input(input));
            self.handle_effects(effects);
        }
    }

    fn handle_channel_event(&mut self, remote: &str, event: ChannelEvent) {
        let effects = self.parts.node.handle_channel_event(self.parts.clock.now(), remote, event);
        self.handle_effects(effects);
    }

    fn handle_effects(&mut self, effects: Vec<NodeEffect>) {
        if let Some(memo) = self.parts.node.take_memo(self.parts.effect_handler.wants_snapshot()) {
            self.parts.effect_handler.keep_memo(&memo);
        }
        if let Some(entries) = self.parts.node.action_logger().map(ActionLogger::take).filter(|entries| !entries.is_empty()) {
            self.parts.effect_handler.log_actions(entries);
        }
        effects.into_iter().for_each(|effect| self.handle_effect(effect));
        if let Some(successions) = self.parts.node.take_successions() {
            self.parts.effect_handler.keep_successions(successions);
        }
    }

    fn handle_effect(&mut self, effect: NodeEffect) {
        match effect {
            NodeEffect::KeepInstance(change) => self.parts.effect_handler.keep_instance(&change),
            NodeEffect::KeepTickets(tickets) => self.parts.effect_handler.keep_tickets(&tickets),
            NodeEffect::KeepAttributes(attributes) => self.parts.effect_handler.keep_attributes(&attributes),
            NodeEffect::Call(call) => {
                self.durations.note_call(&call);
                self.parts.effect_handler.call(call);
            }
            NodeEffect::Cancel(call) => self.parts.effect_handler.cancel(call),
            NodeEffect::Save { version, xml } => self.parts.effect_handler.save(version, xml),
            NodeEffect::Archive { transition, xml } => self.parts.effect_handler.archive(transition, xml),
            NodeEffect::KeepTerm(last) => self.parts.effect_handler.keep_term(last),
            NodeEffect::KeepAside { version, xml } => self.parts.effect_handler.keep_aside(version, xml),
            NodeEffect::Send(part) => self.parts.effect_handler.send(part),
            NodeEffect::Reply(request, mut reply) => {
                if let Some(answer) = self.open_requests.remove(&request) {
                    if let Reply::Metrics { text } = &mut reply {
                        *text += &self.own_metrics();
                    }
                    // The one who asked may have disconnected.
                    let _ = answer.send(reply);
                }
            }
            NodeEffect::Publish(event) => self.publish(event),
            NodeEffect::Alert(alert) => self.parts.effect_handler.alert(*alert),
            NodeEffect::Exit => self.ended = Some(Exit::Finished),
            NodeEffect::Abort => self.ended = Some(Exit::Immediate),
        }
    }

    /// Publishes an event to the log, to the service manager and to followers.
    fn publish(&self, event: ClusterEvent) {
        match self.parts.node.coordinating_core() {
            Some(_) => event_log::log(&event.what),
            None => event_log::log_as_member(&event.what),
        }
        if let Some(line) = event_log::status(&event.what) {
            self.parts.notifier.status(&line);
        }
        // There may be no followers.
        let _ = self.parts.receiver.events.send(event);
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::os::unix::net::UnixDatagram;

    use pengine::Cib;
    use pengine_control::{Change, CibChange, Happening, Refusal, Request};

    use super::*;
    use crate::core::{Member, Membership, Settings};
    use crate::inbox::Inbox;
    use crate::observability::Logging;
    use crate::standalone::StandaloneNode;

    const CIB: &str = r#"<cib validate-with="pacemaker-4.0"><configuration>
        <crm_config/><nodes/><resources/><constraints/>
      </configuration></cib>"#;

    /// An effect handler that saves everything at once, and has no agents.
    struct Quick(Inbox);

    impl EffectHandler for Quick {
        fn keep_instance(&mut self, _: &InstanceChange) {}
        fn keep_tickets(&mut self, _: &Tickets) {}
        fn keep_attributes(&mut self, _: &Attributes) {}
        fn call(&mut self, call: AgentCall) {
            unreachable!("{call:?}");
        }

        fn cancel(&mut self, call: CallId) {
            unreachable!("{call:?}");
        }

        fn save(&mut self, version: Version, _: String) {
            let inbox = self.0.clone();
            tokio::spawn(async move { inbox.send(NodeEvent::Saved(version, Ok(()))).await });
        }

        fn archive(&mut self, _: u32, _: String) {}

        fn keep_term(&mut self, _: LastTerm) {}

        fn keep_aside(&mut self, _: Version, _: String) {}

        fn send(&mut self, _: Vec<u8>) {}

        fn alert(&mut self, _: Alert) {}
    }

    fn event_loop(notifier: Notifier) -> (EventLoop<StandaloneNode, Quick>, Inbox) {
        let (inbox, receiver) = Inbox::new();
        let clock = Clock::start();
        let settings = Settings {
            node: "alice".to_owned(),
            node_id: "1".to_owned(),
            node_limit: 0,
            run_id: "this".to_owned(),
            has_cluster: false,
        };
        let node = StandaloneNode::new(settings, &Cib::parse(CIB).unwrap(), clock.now()).unwrap();
        let reloader = Reloader { inbox: inbox.clone(), file: None, logging: Logging::none() };
        let effect_handler = Quick(inbox.clone());
        (EventLoop { node, clock, effect_handler, receiver, notifier, reloader, leave_running: false, watchdog: None }, inbox)
    }

    #[tokio::test]
    async fn requests_and_events_are_served_until_the_end() {
        let (event_loop, inbox) = event_loop(Notifier::from_environment());
        let mut events = inbox.follow();
        let end = tokio::spawn(event_loop.run(Signals::listen().unwrap()));
        let alice = Member { name: "alice".to_owned(), id: "1".to_owned() };
        inbox.send(NodeEvent::MembershipChanged(Membership { members: vec![alice], quorum: true })).await;
        let change = Change::Cib(CibChange::Replace { xml: CIB.replace("<cib ", "<cib epoch=\"7\" "), base: None });
        let reply = inbox.request(Request::Change { change, dry_run: false }).await;
        assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
        assert!(matches!(events.recv().await.unwrap().what, Happening::Configured { .. }));
        let Reply::Status(status) = inbox.request(Request::Status).await else { unreachable!() };
        assert!(status.have_quorum && status.nodes[0].name == "alice");
        inbox.send(NodeEvent::Stop { leave_running: false }).await;
        assert_eq!(end.await.unwrap().0, Exit::Finished);
        assert_eq!(inbox.request(Request::Status).await, Reply::Refused(Refusal::ShuttingDown));
    }

    #[tokio::test]
    async fn the_service_manager_hears_that_the_loop_turns() {
        let folder = tempfile::tempdir().unwrap();
        let manager = UnixDatagram::bind(folder.path().join("notify")).unwrap();
        let notifier = Notifier::to(&folder.path().join("notify"), Duration::from_millis(1)).unwrap();
        let (event_loop, inbox) = event_loop(notifier);
        let end = tokio::spawn(event_loop.run(Signals::listen().unwrap()));
        let heard = tokio::task::spawn_blocking(move || {
            let mut words = [0; 16];
            (0..3).map(|_| manager.recv(&mut words).map(|length| words[..length].to_vec())).collect::<Result<Vec<_>, _>>()
        });
        assert_eq!(heard.await.unwrap().unwrap(), [b"WATCHDOG=1"; 3]);
        inbox.send(NodeEvent::Stop { leave_running: true }).await;
        assert_eq!(end.await.unwrap().0, Exit::Finished);
    }
}
