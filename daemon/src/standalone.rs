//! A node without a cluster. It makes the decisions, and carries them out itself.

use std::collections::VecDeque;

use pengine::record::ticket_states;
use pengine::{Cib, CibError};
use pengine_control::{Event as ClusterEvent, Happening, Reply};

use crate::alerts::{self, Alerts};
use crate::core::{self, Attributes, Banishment, Core, Now, Settings, StateChange, Step, Tickets, metric};
use crate::node::{Node, NodeEffect, NodeEvent, Reliability, ShutdownTimeout};
use crate::worker::{StartedInstance, Worker, WorkerEffect};

/// A node without a cluster.
#[derive(Debug)]
pub struct StandaloneNode {
    name: String,
    core: Core,
    worker: Worker,
    alerts: Alerts,
    shutdown_timeout: ShutdownTimeout,
    /// The daemon ends and leaves its services running. Nothing new starts.
    leaves_services: bool,
    banishment: Option<Banishment>,
}

impl StandaloneNode {
    /// Creates a node from a configuration. It doesn't know yet what runs.
    ///
    /// # Errors
    ///
    /// The configuration can't be parsed again. This doesn't happen with one that was parsed before.
    pub fn new(settings: Settings, cib: &Cib, now: Now) -> Result<Self, CibError> {
        let (name, worker) = (settings.node.clone(), Worker::new(settings.node.clone()));
        Ok(Self {
            name,
            core: Core::new(settings, cib, now)?,
            worker,
            alerts: Alerts::default(),
            shutdown_timeout: ShutdownTimeout::default(),
            leaves_services: false,
            banishment: None,
        })
    }

    fn stop(&mut self, now: Now, leave_running: bool) -> core::CoreEvent {
        if leave_running {
            self.leaves_services = true;
            self.worker.stop_starting();
            return core::CoreEvent::LeaveServices;
        }
        self.shutdown_timeout.start(now, self.core.document());
        core::CoreEvent::ShutdownRequested(self.name.clone())
    }

    /// Lets the core handle events, and further events that follow from its effects.
    fn decide(&mut self, now: Now, mut events: VecDeque<core::CoreEvent>, effects: &mut Vec<NodeEffect>) {
        while let Some(event) = events.pop_front() {
            for effect in self.core.react(now, event).into_iter().filter_map(core::AnyEffect::released) {
                let worker_effects = self.handle_effect(now, effect, effects);
                dispatch(worker_effects, &mut events, effects);
            }
        }
    }

    fn handle_effect(&mut self, now: Now, effect: core::CoreEffect, effects: &mut Vec<NodeEffect>) -> Vec<WorkerEffect> {
        match effect {
            core::CoreEffect::Command(command) => return self.worker.handle_command(now, *command),
            core::CoreEffect::StateChanged(change) => {
                let alerts = self.alerts.of_state_change(&self.name, self.core.document().cib(), now, &change);
                effects.extend(alerts.into_iter().map(Box::new).map(NodeEffect::Alert));
                if matches!(&*change, StateChange::Attribute { node, .. } if *node == self.name) {
                    effects.push(NodeEffect::KeepAttributes(self.core.document().attributes(&self.name)));
                }
                if let StateChange::Ticket { .. } = *change {
                    let states = ticket_states(self.core.document().cib());
                    effects.push(NodeEffect::KeepTickets(Tickets { states, ..Tickets::default() }));
                }
                if matches!(&*change, StateChange::Fenced { node } if *node == self.name) {
                    self.banishment = Some(Banishment::after_fencing(self.core.document()));
                    effects.push(NodeEffect::Abort);
                }
                let mut worker_effects = self.worker.handle_state_change(&change);
                if change.forgets_history_on(&self.name) {
                    worker_effects.extend(self.look_for_unconfigured(now));
                }
                return worker_effects;
            }
            core::CoreEffect::ReportHandled { number, .. } => self.worker.confirm_report(number),
            core::CoreEffect::Reply(request, Reply::Metrics { text }) => {
                let text = text + &self.worker_metrics();
                effects.push(NodeEffect::Reply(request, Reply::Metrics { text }));
            }
            core::CoreEffect::Reply(request, reply) => effects.push(NodeEffect::Reply(request, reply)),
            core::CoreEffect::Save { version, xml } => effects.push(NodeEffect::Save { version, xml }),
            core::CoreEffect::Archive { transition, xml } => effects.push(NodeEffect::Archive { transition, xml }),
            core::CoreEffect::Publish(event) => {
                let alerts = alerts::of_event(&self.name, self.core.document().cib(), now, &event);
                effects.extend(alerts.into_iter().map(Box::new).map(NodeEffect::Alert));
                effects.push(NodeEffect::Publish(event));
            }
            // Nothing runs any more that needs the attributes.
            core::CoreEffect::ShutdownAllowed(_) => {
                effects.extend([NodeEffect::KeepAttributes(Attributes::default()), NodeEffect::Exit])
            }
            core::CoreEffect::Adopted(_) | core::CoreEffect::Abandoned(_) => {}
        }
        Vec::new()
    }

    fn look_for_unconfigured(&mut self, now: Now) -> Vec<WorkerEffect> {
        let primitives = self.core.document().primitives();
        self.worker.look_for_unconfigured(now, |instance| primitives.have(instance))
    }

    fn worker_metrics(&self) -> String {
        metric("counter", "repetitions_total", "Repetitions of recurring operations.", self.worker.repetitions())
    }
}

fn dispatch(worker_effects: Vec<WorkerEffect>, events: &mut VecDeque<core::CoreEvent>, effects: &mut Vec<NodeEffect>) {
    for effect in worker_effects {
        match effect {
            WorkerEffect::KeepInstance(change) => effects.push(NodeEffect::KeepInstance(change)),
            WorkerEffect::Call(call) => effects.push(NodeEffect::Call(call)),
            WorkerEffect::Cancel(call) => effects.push(NodeEffect::Cancel(call)),
            WorkerEffect::Report(report) => events.push_back(core::CoreEvent::WorkerReported(report)),
        }
    }
}

impl Node for StandaloneNode {
    fn restore_instances(&mut self, instances: Vec<StartedInstance>) {
        self.worker.restore_instances(instances);
    }

    /// No other node needs to know it.
    fn set_watchdog_timeout(&mut self, _: u64) {}

    fn reliability(&self, _: Now) -> Reliability {
        if self.worker.runs_nothing() { Reliability::NothingRuns } else { Reliability::Connected }
    }

    fn banishment(&self) -> Option<Banishment> {
        self.banishment
    }

    fn restore_tickets(&mut self, tickets: Tickets) {
        self.core.restore_tickets(&tickets.states);
    }

    fn restore_attributes(&mut self, attributes: Attributes) {
        self.core.restore_attributes(&self.name, &attributes);
    }

    fn handle(&mut self, now: Now, event: NodeEvent) -> Vec<NodeEffect> {
        self.step(now, event).into_effects(|transition, xml| NodeEffect::Archive { transition, xml })
    }

    fn step(&mut self, now: Now, event: NodeEvent) -> Step<NodeEffect> {
        let (mut events, mut effects) = (VecDeque::new(), Vec::new());
        match event {
            NodeEvent::MembershipChanged(membership) => {
                let worker_effects = self.look_for_unconfigured(now);
                dispatch(worker_effects, &mut events, &mut effects);
                events.push_back(core::CoreEvent::MembershipChanged(membership));
            }
            NodeEvent::Request(request, what) => events.push_back(core::CoreEvent::Request(request, what)),
            NodeEvent::UserRequest(source, request, what) => {
                events.push_back(core::CoreEvent::UserRequest(source, request, what))
            }
            NodeEvent::Saved(version, result) => events.push_back(core::CoreEvent::Saved(version, result)),
            NodeEvent::CallEnded(call, result) => {
                let worker_effects = self.worker.handle_result(now, call, result);
                dispatch(worker_effects, &mut events, &mut effects);
            }
            NodeEvent::MetadataRead(agent, metadata) => self.worker.set_metadata(agent, metadata),
            NodeEvent::Tick if self.shutdown_timeout.is_due(now) => {
                let what = Happening::Warning { text: ShutdownTimeout::REASON.to_owned() };
                effects.extend([NodeEffect::Publish(ClusterEvent { at: now.epoch_s, what }), NodeEffect::Abort]);
                return Step { effects, inputs: Vec::new() };
            }
            NodeEvent::Tick => {
                let worker_effects = self.worker.tick(now);
                dispatch(worker_effects, &mut events, &mut effects);
                events.push_back(core::CoreEvent::Tick);
            }
            // These events are about other nodes.
            NodeEvent::ViewChanged(_)
            | NodeEvent::QuorumChanged(_)
            | NodeEvent::NodeListChanged(_)
            | NodeEvent::MessagePart(..)
            | NodeEvent::ConnectionLost(_) => {}
            NodeEvent::Stop { leave_running } => {
                let event = ClusterEvent { at: now.epoch_s, what: Happening::Stopping { leave_running } };
                effects.push(NodeEffect::Publish(event));
                events.push_back(self.stop(now, leave_running));
            }
        }
        self.decide(now, events, &mut effects);
        if self.leaves_services && self.worker.is_idle() {
            effects.push(NodeEffect::Exit);
        }
        Step { effects, inputs: self.core.take_inputs() }
    }

    fn deadline(&self) -> Option<u64> {
        [self.core.deadline(), self.worker.deadline(), self.shutdown_timeout.deadline()].into_iter().flatten().min()
    }
}
