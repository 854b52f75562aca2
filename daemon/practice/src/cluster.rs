//! The cluster: one coordinator that decides, and a worker for each node.

use std::collections::{BTreeMap, VecDeque};

use pengine::Cib;
use pengine_control::{Event as ClusterEvent, Reply, Request, Version};
use pengined::core::{
    AgentCall, CallEnd, CallId, Core, CoreEffect, CoreEvent, Member, Membership, Now, RequestId, RequestSource, Settings,
};
use pengined::worker::{Worker, WorkerEffect};

use crate::agents::{self, Agents};

/// How long a node takes to come back after it was switched off.
const BOOT_MS: u64 = 5000;

/// Why a CIB can't be practised with.
#[derive(Debug, thiserror::Error)]
pub enum PracticeError {
    /// It can't be read.
    #[error(transparent)]
    Cib(#[from] pengine::CibError),
    /// It names no nodes.
    #[error("the configuration has no nodes, so nothing can run; add some, such as <node id=\"1\" uname=\"alice\"/>")]
    NoNodes,
}

/// Something for the world around the cluster.
#[derive(Debug)]
pub(crate) enum Outcome {
    Reply(RequestId, Reply),
    Published(ClusterEvent),
}

/// A running call of an agent: its node and its number there.
#[derive(Debug)]
struct RunningCall {
    node: String,
    call: AgentCall,
    is_cancelled: bool,
}

/// A cluster in memory.
#[derive(Debug)]
pub struct PracticeCluster {
    core: Core,
    workers: BTreeMap<String, Worker>,
    agents: Agents,
    /// Running calls by the time of their end.
    running: BTreeMap<(u64, u64), RunningCall>,
    calls: u64,
    membership: Membership,
    /// Nodes that were switched off, by the time when they come back.
    returning: BTreeMap<u64, Member>,
    now: Now,
    outcomes: Vec<Outcome>,
}

impl PracticeCluster {
    /// A cluster with the configuration of a CIB. All of its nodes come online, and nothing runs yet.
    ///
    /// # Errors
    ///
    /// [`PracticeError`].
    pub fn new(cib: &Cib, now: Now) -> Result<Self, PracticeError> {
        let nodes = cib.section("nodes").into_iter().flat_map(|nodes| nodes.children_named("node"));
        let member = |name: &str, id: &str| Member { name: name.to_owned(), id: id.to_owned() };
        let members: Vec<Member> = nodes.filter_map(|node| Some(member(node.attr("uname")?, node.id()?))).collect();
        let first = members.first().ok_or(PracticeError::NoNodes)?;
        let settings = Settings {
            node: first.name.clone(),
            node_id: first.id.clone(),
            node_limit: 0,
            run_id: "00000000-0000-0000-0000-000000000000".to_owned(),
            has_cluster: true,
        };
        let mut cluster = Self {
            core: Core::new(settings, cib, now)?,
            workers: members.iter().map(|member| (member.name.clone(), Worker::new(member.name.clone()))).collect(),
            agents: Agents::new(members.iter().map(|member| member.name.as_str())),
            running: BTreeMap::new(),
            calls: 0,
            membership: Membership { members, quorum: true },
            returning: BTreeMap::new(),
            now,
            outcomes: Vec::new(),
        };
        cluster.happens(CoreEvent::MembershipChanged(cluster.membership.clone()));
        Ok(cluster)
    }

    /// Asks the cluster something. The answer is among the outcomes, perhaps later.
    pub(crate) fn request(&mut self, now: Now, by: Option<RequestSource>, id: RequestId, request: Request) {
        self.now = now;
        self.happens(match by {
            Some(by) => CoreEvent::UserRequest(by, id, request),
            None => CoreEvent::Request(id, request),
        });
    }

    /// Takes what happened since the last call.
    pub(crate) fn take_outcomes(&mut self) -> Vec<Outcome> {
        std::mem::take(&mut self.outcomes)
    }

    /// When [`Self::tick`] must be called, in milliseconds of the clock of [`Now::monotonic_ms`].
    pub(crate) fn deadline(&self) -> Option<u64> {
        let call = self.running.keys().next().map(|(at, _)| *at);
        let workers = self.workers.values().filter_map(Worker::deadline);
        let return_at = self.returning.keys().next().copied();
        workers.chain(call).chain(return_at).chain(self.core.deadline()).min()
    }

    /// Ends the calls whose time is over, and does what is due.
    pub(crate) fn tick(&mut self, now: Now) {
        self.now = now;
        while let Some(entry) = self.running.first_entry().filter(|entry| entry.key().0 <= now.monotonic_ms) {
            let RunningCall { node, call, is_cancelled } = entry.remove();
            let mut result = self.agents.act(&node, &call);
            if is_cancelled {
                result.end = CallEnd::Cancelled;
            }
            if let Some(target) = agents::switched_off(&call, &result) {
                self.switch_off(target);
            }
            if let Some(request) = agents::promotion_score(&node, &call, &result) {
                // Nobody waits for the answer.
                self.happens(CoreEvent::Request(RequestId(0), Request::Agent(request)));
            }
            let effects =
                self.workers.get_mut(&node).map(|worker| worker.handle_result(now, call.id, result)).unwrap_or_default();
            self.follow(&node, effects);
        }
        while let Some(entry) = self.returning.first_entry().filter(|entry| *entry.key() <= now.monotonic_ms) {
            self.membership.members.push(entry.remove());
            self.happens(CoreEvent::MembershipChanged(self.membership.clone()));
        }
        let names: Vec<String> = self.workers.keys().cloned().collect();
        for node in names {
            let is_due = |worker: &&mut Worker| worker.deadline().is_some_and(|at| at <= now.monotonic_ms);
            let effects = self.workers.get_mut(&node).filter(is_due).map(|worker| worker.tick(now)).unwrap_or_default();
            self.follow(&node, effects);
        }
        if self.core.deadline().is_some_and(|at| at <= now.monotonic_ms) {
            self.happens(CoreEvent::Tick);
        }
    }

    /// A node loses power, and comes back after a while with nothing running.
    fn switch_off(&mut self, node: &str) {
        let Some(at) = self.membership.members.iter().position(|member| member.name == node) else { return };
        let member = self.membership.members.remove(at);
        self.agents.cut_off(node);
        self.running.retain(|_, running| running.node != node);
        self.workers.insert(node.to_owned(), Worker::new(node.to_owned()));
        self.happens(CoreEvent::MembershipChanged(self.membership.clone()));
        // Two nodes can't come back at the same moment, because the time is the key.
        let mut time = self.now.monotonic_ms + BOOT_MS;
        while self.returning.contains_key(&time) {
            time += 1;
        }
        self.returning.insert(time, member);
    }

    /// Carries out what a worker wants.
    fn follow(&mut self, node: &str, effects: Vec<WorkerEffect>) {
        for report in self.carry_out(node, effects) {
            self.happens(report);
        }
    }

    fn carry_out(&mut self, node: &str, effects: Vec<WorkerEffect>) -> Vec<CoreEvent> {
        let mut reports = Vec::new();
        for effect in effects {
            match effect {
                WorkerEffect::Call(call) => self.call(node, call),
                WorkerEffect::Cancel(id) => self.cancel(node, id),
                WorkerEffect::Report(report) => reports.push(CoreEvent::WorkerReported(report)),
                WorkerEffect::KeepInstance(_) => {}
            }
        }
        reports
    }

    fn call(&mut self, node: &str, call: AgentCall) {
        self.calls += 1;
        let end = self.now.monotonic_ms + Agents::duration(&call);
        self.running.insert((end, self.calls), RunningCall { node: node.to_owned(), call, is_cancelled: false });
    }

    fn cancel(&mut self, node: &str, id: CallId) {
        if let Some(running) = self.running.values_mut().find(|running| running.node == node && running.call.id == id) {
            running.is_cancelled = true;
        }
    }

    /// Passes an event to the coordinator, and carries out everything that follows from it at once.
    fn happens(&mut self, event: CoreEvent) {
        let mut events = VecDeque::from([event]);
        while let Some(event) = events.pop_front() {
            for effect in self.core.handle(self.now, event) {
                self.effect(effect, &mut events);
            }
        }
    }

    fn effect(&mut self, effect: CoreEffect, events: &mut VecDeque<CoreEvent>) {
        match effect {
            CoreEffect::Command(command) => {
                let node = command.node.clone();
                if let Some(worker) = self.workers.get_mut(&node) {
                    let effects = worker.handle_command(self.now, *command);
                    events.extend(self.carry_out(&node, effects));
                }
            }
            CoreEffect::StateChanged(change) => {
                let names: Vec<String> = self.workers.keys().cloned().collect();
                for node in names {
                    let effects =
                        self.workers.get_mut(&node).map(|worker| worker.handle_state_change(&change)).unwrap_or_default();
                    events.extend(self.carry_out(&node, effects));
                }
            }
            CoreEffect::ReportHandled { node, number } => {
                if let Some(worker) = self.workers.get_mut(&node) {
                    worker.confirm_report(number);
                }
            }
            CoreEffect::Save { version, .. } => events.push_back(saved(version)),
            CoreEffect::Reply(id, reply) => self.outcomes.push(Outcome::Reply(id, reply)),
            CoreEffect::Publish(event) => self.outcomes.push(Outcome::Published(event)),
            CoreEffect::Archive { .. } | CoreEffect::Adopted(_) | CoreEffect::Abandoned(_) | CoreEffect::ShutdownAllowed(_) => {}
        }
    }
}

/// Nothing is written to a disk, so everything is saved at once.
fn saved(version: Version) -> CoreEvent {
    CoreEvent::Saved(version, Ok(()))
}
