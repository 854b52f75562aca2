//! Passes commands and reports between the core and the workers.
//!
//! `pengined` uses a controller at this level, because it calls agents, saves configurations and replicates the state itself. A
//! node alone gives it its worker. The coordinator of a cluster gives it none, and sends the commands to the other nodes.

use std::collections::{BTreeMap, VecDeque};

use pengine_control::{Event as ClusterEvent, Happening};

use super::{Controller, State};
use crate::core::{CallId, CallResult, ChannelEvent, Core, CoreInput, CoreOutput, Now, StateChange};
use crate::worker::{Concerned, Host, WorkerEffect};

/// Something that has happened.
#[derive(Debug)]
#[doc(hidden)]
pub enum Input {
    Core(CoreInput),
    /// A call of the worker of this node has ended.
    CallEnded(String, CallId, CallResult),
    /// The worker of this node has begun. It may have instances that aren't configured any more.
    WorkerStarted(String),
    /// Something has happened on the channel from a host to a remote node.
    Channel {
        host: String,
        remote: String,
        event: ChannelEvent,
    },
    Tick,
}

/// Something to do or to know.
#[derive(Debug)]
#[doc(hidden)]
pub enum Output {
    Core(CoreOutput),
    /// An effect of the worker of this node.
    Worker(String, WorkerEffect),
}

/// What is left to do for one input.
#[derive(Default)]
struct Traffic {
    events: VecDeque<CoreInput>,
    outputs: Vec<Output>,
}

impl Traffic {
    fn take(&mut self, now: Now, node: &str, worker: &mut Host, act: impl FnOnce(&mut Host) -> Vec<WorkerEffect>) {
        let effects = act(worker);
        let warning = |text| CoreOutput::Publish(ClusterEvent { at: now.epoch_s, what: Happening::Warning { text } });
        self.outputs.extend(worker.take_warnings().into_iter().map(warning).map(Output::Core));
        for effect in effects {
            match effect {
                WorkerEffect::Report(report) => self.events.push_back(CoreInput::WorkerReported(report)),
                effect => self.outputs.push(Output::Worker(node.to_owned(), effect)),
            }
        }
    }
}

#[doc(hidden)]
impl Controller {
    /// A controller with this core, and with the workers of these nodes.
    pub fn around(core: Core, nodes: impl IntoIterator<Item = String>) -> Self {
        let workers = BTreeMap::from_iter(nodes.into_iter().map(|node| (node.clone(), Host::new(node)))).into();
        let (clock, members, jobs, notices, clients) = Default::default();
        Self { state: State { core, workers, clock, members, jobs, notices, clients } }
    }

    /// Handles an input. Returns the outputs in the order in which they must be carried out.
    pub fn step(&mut self, now: Now, input: Input) -> Vec<Output> {
        self.state.step(now, input)
    }

    /// When the next [`Input::Tick`] is needed, in milliseconds.
    #[must_use]
    pub fn deadline(&self) -> Option<u64> {
        self.state.deadline()
    }

    #[must_use]
    pub fn core(&self) -> &Core {
        &self.state.core
    }

    pub fn core_mut(&mut self) -> &mut Core {
        &mut self.state.core
    }

    pub fn core_and_host(&mut self, node: &str) -> Option<(&Core, &mut Host)> {
        Some((&self.state.core, self.state.workers.get_mut(node)?))
    }

    pub fn hosts(&self) -> impl Iterator<Item = &Host> {
        self.state.workers.by_node().values()
    }

    pub fn hosts_mut(&mut self) -> impl Iterator<Item = &mut Host> {
        self.state.workers.iter_mut().map(|(_, worker)| worker)
    }
}

impl State {
    pub(super) fn deadline(&self) -> Option<u64> {
        self.workers.deadline().into_iter().chain(self.core.deadline()).min()
    }

    pub(super) fn step(&mut self, now: Now, input: Input) -> Vec<Output> {
        let mut traffic = Traffic::default();
        match input {
            Input::Core(event) => traffic.events.push_back(event),
            Input::CallEnded(node, call, result) => {
                if let Some(worker) = self.workers.get_mut(&node) {
                    traffic.take(now, &node, worker, |worker| worker.handle_result(now, call, result));
                }
            }
            Input::WorkerStarted(node) => {
                if let Some(worker) = self.workers.get_mut(&node) {
                    traffic.take(now, &node, worker, |worker| look_for_unconfigured(&self.core, now, worker));
                }
            }
            Input::Channel { host, remote, event } => {
                if let Some(worker) = self.workers.get_mut(&host) {
                    traffic.take(now, &host, worker, |worker| worker.handle_channel_event(now, &remote, event));
                }
            }
            Input::Tick => {
                for node in self.workers.due(now.monotonic_ms) {
                    let Some(worker) = self.workers.get_mut(&node) else { continue };
                    traffic.take(now, &node, worker, |worker| worker.tick(now, self.core.document()));
                }
                traffic.events.push_back(CoreInput::Tick);
            }
        }
        while let Some(event) = traffic.events.pop_front() {
            for effect in self.core.react(now, event) {
                self.route(now, effect, &mut traffic);
            }
        }
        self.workers.note_deadlines();
        traffic.outputs
    }

    /// The nodes whose workers a change of the state may concern. Any of them may be the host of a remote node.
    fn workers_for(&self, change: &StateChange) -> Vec<String> {
        let all = self.workers.by_node();
        match Host::concerned_by(change) {
            Concerned::None => Vec::new(),
            Concerned::One(node) if all.contains_key(node) => vec![node.to_owned()],
            Concerned::One(_) | Concerned::All => all.keys().cloned().collect(),
        }
    }

    fn route(&mut self, now: Now, effect: CoreOutput, traffic: &mut Traffic) {
        match effect {
            CoreOutput::Command(command) => match self.workers.get_mut(&command.node) {
                Some(worker) => {
                    let (node, shared) = (command.node.clone(), self.core.shared());
                    traffic.take(now, &node, worker, |worker| worker.handle_command(now, *command, shared));
                }
                None => traffic.outputs.push(Output::Core(CoreOutput::Command(command))),
            },
            CoreOutput::ReportHandled { node, number } => match self.workers.get_mut(&node) {
                Some(worker) => worker.confirm_report(number),
                None => traffic.outputs.push(Output::Core(CoreOutput::ReportHandled { node, number })),
            },
            CoreOutput::StateChanged(change) => {
                let place = traffic.outputs.len();
                for node in &self.workers_for(&change) {
                    let Some(worker) = self.workers.get_mut(node) else { continue };
                    worker.set_time(now);
                    traffic.take(now, node, worker, |worker| worker.handle_state_change(&change));
                    if change.forgets_history_on(node) {
                        traffic.take(now, node, worker, |worker| look_for_unconfigured(&self.core, now, worker));
                    }
                }
                traffic.outputs.insert(place, Output::Core(CoreOutput::StateChanged(change)));
            }
            effect => traffic.outputs.push(Output::Core(effect)),
        }
    }
}

fn look_for_unconfigured(core: &Core, now: Now, worker: &mut Host) -> Vec<WorkerEffect> {
    let primitives = core.document().primitives();
    worker.look_for_unconfigured(now, |instance| primitives.have(instance))
}
