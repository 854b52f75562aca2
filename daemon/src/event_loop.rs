//! The event loop. It passes inputs to the node, and has its outputs carried out.

use std::collections::HashMap;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use pengine_control::{Event as ClusterEvent, Reply, Response};
use pengine_controller::core::{ChannelEvent, Core, Now, ProcessExit, RequestId, metric};
use pengine_node::{Input, Node, Output, Reliability};
use tokio::sync::{mpsc, oneshot};
use tokio::time::{Instant, sleep_until};

use crate::inbox::{InboxReceiver, Incoming};
use crate::inspection::Inspection;
use crate::observability::{Durations, Notifier, Reloader, Signal, Signals, Watchdog, event_log};
use crate::server::SbdLink;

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

/// Carries out the outputs of a node that don't concern the loop itself.
pub(crate) trait EffectHandler {
    /// Returns an input if the node has to get it as soon as all its outputs are carried out.
    fn carry_out(&mut self, output: Output) -> Option<Input>;
}

/// What reaches the node beside its inbox. These come later, so that a result that has arrived is never overtaken.
#[derive(Default)]
pub(crate) struct Sources {
    /// What happens on the channels to remote nodes.
    pub(crate) channels: Option<mpsc::UnboundedReceiver<(String, ChannelEvent)>>,
    /// The exits of the processes of resources.
    pub(crate) exits: Option<mpsc::UnboundedReceiver<ProcessExit>>,
    pub(crate) inspections: Option<mpsc::Receiver<Inspection>>,
}

/// Why the loop ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Exit {
    /// Everything is done.
    Finished,
    /// The daemon must not wait for that.
    Immediate,
}

/// A node, and what is around it.
pub(crate) struct EventLoop<H> {
    /// The state machine of the node.
    pub node: Node,
    /// Its clock.
    pub clock: Clock,
    /// Carries out its effects.
    pub effect_handler: H,
    /// Its inputs and calls, and where its events go.
    pub receiver: InboxReceiver,
    /// Tells the service manager the state of the daemon.
    pub notifier: Notifier,
    /// What is read again at SIGHUP.
    pub reloader: Reloader,
    /// The daemon leaves its services running when it ends.
    pub leave_running: bool,
    /// Resets the machine if the event loop hangs, or if other nodes can't rely on this one.
    pub watchdog: Option<Watchdog>,
    /// Tells sbd for how long it may keep the machine running.
    pub sbd: Option<SbdLink>,
}

impl<H: EffectHandler> EventLoop<H> {
    /// Runs until everything is done, or until the daemon must end at once.
    pub(crate) async fn run(self, mut signals: Signals, sources: Sources) -> (Exit, Self) {
        let Sources { mut channels, mut exits, mut inspections } = sources;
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
        let mut zone = crate::time_zone::follow();
        running.handle(Input::TimeZoneChanged(zone.borrow_and_update().clone()));
        let mut waiting = Vec::with_capacity(BATCH);
        loop {
            let due = running.next_due();
            // Inputs come before timers, because a result that has arrived may change what is due.
            tokio::select! {
                biased;
                signal = signals.next() => running.handle_signal(signal),
                Ok(()) = zone.changed() => running.handle(Input::TimeZoneChanged(zone.borrow_and_update().clone())),
                1.. = running.parts.receiver.inputs.recv_many(&mut waiting, BATCH) => {
                    for incoming in waiting.drain(..) {
                        running.handle_incoming(incoming);
                    }
                }
                Some((remote, event)) = async { channels.as_mut()?.recv().await } => running.handle(Input::Channel(remote, event)),
                Some(exit) = async { exits.as_mut()?.recv().await } => running.handle(Input::ProcessExited(exit)),
                Some(inspection) = async { inspections.as_mut()?.recv().await } => running.inspect(inspection),
                () = until(due) => {}
            }
            running.handle_timers();
            // A node that is never idle must still answer its health checks, or it would lose its clients.
            if let Some(inspections) = &mut inspections {
                for _ in 0..inspections.len() {
                    let Ok(inspection) = inspections.try_recv() else { break };
                    running.inspect(inspection);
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
struct RunningLoop<H> {
    parts: EventLoop<H>,
    /// Requests without an answer.
    open_requests: HashMap<RequestId, oneshot::Sender<Response>>,
    last_request: u64,
    durations: Durations,
    is_stopping: bool,
    /// When the service manager must hear again that the loop is running.
    next_keep_alive: Option<Instant>,
    /// When sbd must hear again whether the node is fit.
    next_fitness: Option<Instant>,
    ended: Option<Exit>,
}

impl<H: EffectHandler> RunningLoop<H> {
    fn next_due(&self) -> Option<Instant> {
        let deadline = self.parts.node.deadline().map(|deadline| self.parts.clock.at(deadline));
        [deadline, self.next_keep_alive, self.next_fitness, self.parts.watchdog.as_ref().map(Watchdog::due)]
            .into_iter()
            .flatten()
            .min()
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
            self.handle(Input::Tick);
        }
        self.next_fitness =
            self.parts.sbd.as_ref().and_then(|sbd| sbd.note(self.parts.node.fitness_for_sbd(self.parts.clock.now())));
    }

    fn inspect(&mut self, inspection: Inspection) {
        // A node that ends has given up its lease.
        if self.ended.is_none() {
            inspection(&mut self.parts.node, self.parts.clock.now());
        }
    }

    fn handle_signal(&mut self, signal: Signal) {
        match signal {
            Signal::Reload => self.parts.reloader.begin(),
            Signal::Stop if self.is_stopping => self.ended = Some(Exit::Immediate),
            Signal::Stop => {
                self.is_stopping = true;
                self.parts.notifier.stopping();
                self.handle(Input::Stop { leave_running: self.parts.leave_running });
            }
        }
    }

    fn handle_incoming(&mut self, incoming: Incoming) {
        match incoming {
            Incoming::Input(input) => self.handle(input),
            Incoming::Call(call, answer) => {
                self.last_request += 1;
                let request = RequestId(self.last_request);
                self.open_requests.insert(request, answer);
                self.handle(Input::Call(request, call));
            }
        }
    }

    /// The metrics that only this node serves. The coordinator's grow with the cluster, and would burden corosync.
    fn own_metrics(&mut self) -> String {
        let of_cluster = self.parts.node.coordinating_core().map(Core::labelled_metrics);
        let role = metric("gauge", "coordinator", "Whether this node is the coordinator (DC).", of_cluster.is_some().into());
        role + &self.durations.metrics(self.parts.clock.now().monotonic_ms) + &of_cluster.unwrap_or_default()
    }

    fn handle(&mut self, input: Input) {
        if let Input::CallEnded(call, result) = &input {
            self.durations.note_result(self.parts.clock.now().monotonic_ms, *call, result);
        }
        // Only one input follows at once, so a memo that can't be written doesn't keep the loop busy.
        if let Some(next) = self.pass_to_node(input) {
            self.pass_to_node(next);
        }
    }

    /// Returns the input that has to follow, if there is one.
    fn pass_to_node(&mut self, input: Input) -> Option<Input> {
        // After the end nothing is handled any more.
        if self.ended.is_some() {
            return None;
        }
        let mut next = None;
        for output in self.parts.node.handle(self.parts.clock.now(), input) {
            match output {
                Output::Answer(request, response) => self.answer(request, *response),
                Output::Publish(event) => self.publish(event),
                Output::Exit => self.ended = Some(Exit::Finished),
                Output::Abort => self.ended = Some(Exit::Immediate),
                output => {
                    if let Output::Call(call) = &output {
                        self.durations.note_call(call);
                    }
                    next = self.parts.effect_handler.carry_out(output);
                }
            }
        }
        next
    }

    fn answer(&mut self, request: RequestId, mut response: Response) {
        let Some(client) = self.open_requests.remove(&request) else { return };
        if let Reply::Metrics { text } = &mut response.reply {
            *text += &self.own_metrics();
        }
        // The one who asked may have disconnected.
        let _ = client.send(response);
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
    use pengine_controller::core::{Member, Membership};
    use pengine_node::{Mode, SbdDisks, Settings, Stored};

    use super::*;
    use crate::inbox::Inbox;
    use crate::observability::Logging;

    const CIB: &str = r#"<cib validate-with="pacemaker-4.0"><configuration>
        <crm_config/><nodes/><resources/><constraints/>
      </configuration></cib>"#;

    /// An effect handler that saves everything at once, and has no agents.
    struct Quick(Inbox);

    impl EffectHandler for Quick {
        fn carry_out(&mut self, output: Output) -> Option<Input> {
            assert!(!matches!(output, Output::Call(_) | Output::Cancel(_)), "{output:?}");
            if let Output::Save { version, .. } = output {
                let inbox = self.0.clone();
                tokio::spawn(async move { inbox.send(Input::Saved(version, Ok(()))).await });
            }
            None
        }
    }

    fn event_loop(notifier: Notifier) -> (EventLoop<Quick>, Inbox) {
        let (inbox, receiver) = Inbox::new();
        let clock = Clock::start();
        let settings = Settings {
            name: "alice".to_owned(),
            mode: Mode::Standalone { id: "1".to_owned() },
            run_id: "this".to_owned(),
            boot: "boot".to_owned(),
            action_limit: 0,
            start_state: None,
            watchdog_ms: None,
            sbd_disks: SbdDisks::Unknown,
            runs_remotes: true,
        };
        let node = Node::new(settings, Stored::only(&Cib::parse(CIB).unwrap()), clock.now()).unwrap();
        let reloader = Reloader { inbox: inbox.clone(), file: None, logging: Logging::none() };
        let effect_handler = Quick(inbox.clone());
        (
            EventLoop {
                node,
                clock,
                effect_handler,
                receiver,
                notifier,
                reloader,
                leave_running: false,
                watchdog: None,
                sbd: None,
            },
            inbox,
        )
    }

    #[tokio::test]
    async fn requests_and_events_are_served_until_the_end() {
        let (event_loop, inbox) = event_loop(Notifier::from_environment());
        let mut events = inbox.follow();
        let end = tokio::spawn(event_loop.run(Signals::listen().unwrap(), Sources::default()));
        let alice = Member { name: "alice".to_owned(), id: "1".to_owned() };
        inbox.send(Input::MembershipChanged(Membership { members: vec![alice], quorum: true })).await;
        let change = Change::Cib(CibChange::Replace { xml: CIB.replace("<cib ", "<cib epoch=\"7\" "), base: None });
        let reply = inbox.request(Request::Change { change, dry_run: false }).await;
        assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
        assert!(matches!(events.recv().await.unwrap().what, Happening::Configured { .. }));
        let Reply::Status(status) = inbox.request(Request::Status).await else { unreachable!() };
        assert!(status.have_quorum && status.nodes[0].name == "alice");
        inbox.send(Input::Stop { leave_running: false }).await;
        assert_eq!(end.await.unwrap().0, Exit::Finished);
        assert_eq!(inbox.request(Request::Status).await, Reply::Refused(Refusal::ShuttingDown));
    }

    #[tokio::test]
    async fn the_service_manager_hears_that_the_loop_turns() {
        let folder = tempfile::tempdir().unwrap();
        let manager = UnixDatagram::bind(folder.path().join("notify")).unwrap();
        let notifier = Notifier::to(&folder.path().join("notify"), Duration::from_millis(1)).unwrap();
        let (event_loop, inbox) = event_loop(notifier);
        let end = tokio::spawn(event_loop.run(Signals::listen().unwrap(), Sources::default()));
        let heard = tokio::task::spawn_blocking(move || {
            let mut words = [0; 16];
            (0..3).map(|_| manager.recv(&mut words).map(|length| words[..length].to_vec())).collect::<Result<Vec<_>, _>>()
        });
        assert_eq!(heard.await.unwrap().unwrap(), [b"WATCHDOG=1"; 3]);
        inbox.send(Input::Stop { leave_running: true }).await;
        assert_eq!(end.await.unwrap().0, Exit::Finished);
    }
}
