//! A cluster in memory. Its agents succeed at once, except the monitor that is to fail.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::error::Error;

use pengine::Cib;
use pengine_control::{Reply, Request};
use pengined::cluster::ClusterNode;
use pengined::core::{AgentCall, CallEnd, CallResult, NodeList, Now, RequestId, Settings, Step};
use pengined::disk::{Archive, InstanceStore};
use pengined::node::{Node as _, NodeEffect, NodeEvent};
use pengined::term::{NodeId, View};
use tempfile::TempDir;

use crate::cpu_time::timed;

/// About so many resources have a monitor that runs again during the measurement. So healthy monitors cause the same work in each cluster.
const MONITORED: usize = 50;
/// How long an agent takes, in milliseconds.
const AGENT_MS: u64 = 20;
/// How long a recovery takes at most, in milliseconds.
const RECOVERY_MS: u64 = 1_000;
/// How many inputs are kept.
const INPUTS: usize = 10;

/// CPU time in milliseconds.
#[derive(Debug, Clone, Copy, Default)]
pub struct Spent {
    /// All that the coordinator's daemon does.
    pub coordinator: f64,
    /// The part of it that saves inputs of transitions.
    pub inputs: f64,
    /// The daemons of all other nodes.
    pub others: f64,
}

/// A running cluster.
pub struct Cluster {
    nodes: BTreeMap<NodeId, ClusterNode>,
    now_ms: u64,
    events: VecDeque<(NodeId, NodeEvent)>,
    /// Running calls, by the time of their end.
    calls: BTreeMap<u64, Vec<(NodeId, AgentCall)>>,
    /// The next monitor fails.
    is_failing: bool,
    metrics: String,
    archive: Archive,
    instances: InstanceStore,
    _folder: TempDir,
    pub spent: Spent,
}

impl Cluster {
    /// Starts a cluster, and all its resources.
    pub fn start(count: usize, configuration: &str) -> Result<Self, Box<dyn Error>> {
        let cib = Cib::parse(with_rare_monitors(configuration))?;
        let ids: BTreeSet<NodeId> = (1..=u32::try_from(count)?).map(NodeId).collect();
        let name = |id: NodeId| format!("n{:03}", id.0 - 1);
        let mut nodes = BTreeMap::new();
        for &id in &ids {
            let (node, node_id, run_id) = (name(id), id.to_string(), format!("run-{id}"));
            let settings = Settings { node, node_id, node_limit: 0, run_id, has_cluster: true };
            nodes.insert(id, ClusterNode::new(settings, id, &cib, None, now(0))?);
        }
        let folder = tempfile::tempdir()?;
        let mut cluster = Self {
            nodes,
            now_ms: 0,
            events: VecDeque::new(),
            calls: BTreeMap::new(),
            is_failing: false,
            metrics: String::new(),
            archive: Archive::open(folder.path(), INPUTS)?,
            instances: InstanceStore::open(&folder.path().join("agents"))?.0,
            _folder: folder,
            spent: Spent::default(),
        };
        let list =
            NodeList { nodes: ids.iter().map(|&id| (id.to_string(), Some(name(id)))).collect(), has_majority_quorum: true };
        for &id in &ids {
            cluster.events.push_back((id, NodeEvent::NodeListChanged(list.clone())));
            let view = View { members: ids.clone(), quorum: true };
            cluster.events.push_back((id, NodeEvent::ViewChanged(view)));
        }
        cluster.run_for(60_000);
        Ok(cluster)
    }

    /// Lets the next monitor fail, and the cluster recover its resource.
    pub fn fail_next(&mut self) {
        self.is_failing = true;
        while self.is_failing {
            self.step();
        }
        self.run_for(RECOVERY_MS);
    }

    /// How often the coordinator has decided.
    pub fn decisions(&mut self) -> f64 {
        let Some(id) = self.coordinator() else { return 0.0 };
        self.handle(id, NodeEvent::Request(RequestId(1), Request::Metrics));
        self.run_for(0);
        let mut lines = self.metrics.lines();
        let value = lines.find_map(|line| line.strip_prefix("pengine_decisions_total ")?.parse().ok());
        value.unwrap_or_default()
    }

    /// The CPU time of one plan, in milliseconds.
    pub fn planning_ms(&self) -> f64 {
        const REPETITIONS: u32 = 20;
        let Some(node) = self.coordinator().and_then(|id| self.nodes.get(&id)) else { return 0.0 };
        let cib = node.replica().document().cib();
        let settings = pengine::Settings { now: now(self.now_ms).epoch_s, ..pengine::Settings::default() };
        let ((), spent) = timed(|| (0..REPETITIONS).for_each(|_| drop(pengine::schedule(cib, &settings))));
        spent / f64::from(REPETITIONS)
    }

    fn coordinator(&self) -> Option<NodeId> {
        self.nodes.iter().find(|(_, node)| node.is_coordinator()).map(|(&id, _)| id)
    }

    fn run_for(&mut self, milliseconds: u64) {
        let end = self.now_ms + milliseconds;
        while !self.events.is_empty() || self.next_time().is_some_and(|next| next <= end) {
            self.step();
        }
        self.now_ms = end;
    }

    fn next_time(&self) -> Option<u64> {
        let deadlines = self.nodes.values().filter_map(ClusterNode::deadline);
        deadlines.chain(self.calls.keys().next().copied()).min()
    }

    /// Handles the next event, or lets time pass until something is due.
    fn step(&mut self) {
        if let Some((id, event)) = self.events.pop_front() {
            return self.handle(id, event);
        }
        self.now_ms = self.next_time().unwrap_or_default().max(self.now_ms);
        while let Some(ended) = self.calls.first_entry().filter(|calls| *calls.key() <= self.now_ms) {
            for (id, call) in ended.remove() {
                let result = self.result(&call);
                self.events.push_back((id, NodeEvent::CallEnded(call.id, result)));
            }
        }
        let due = self.nodes.iter().filter(|(_, node)| node.deadline().is_some_and(|at| at <= self.now_ms));
        self.events.extend(due.map(|(&id, _)| (id, NodeEvent::Tick)));
    }

    /// Nothing runs before its start.
    fn result(&mut self, call: &AgentCall) -> CallResult {
        let is_monitor = call.action == "monitor" && call.interval_ms > 0;
        let fails = is_monitor && std::mem::take(&mut self.is_failing);
        let exit_status = if fails || (call.action == "monitor" && call.interval_ms == 0) { 7 } else { 0 };
        let (reason, output) = (String::new(), String::new());
        CallResult { end: CallEnd::Exited, exit_status, reason, output, exec_ms: AGENT_MS, queue_ms: 0 }
    }

    fn handle(&mut self, id: NodeId, event: NodeEvent) {
        let time = now(self.now_ms);
        let Some(node) = self.nodes.get_mut(&id) else { return };
        let (Step { effects, inputs }, mut spent) = timed(|| node.step(time, event));
        let decides = node.is_coordinator();
        for input in inputs {
            let (saved, saving) = timed(|| self.archive.keep_input(&input));
            if let Err(error) = saved {
                eprintln!("an input can't be saved: {error}");
            }
            self.spent.inputs += saving;
            spent += saving;
        }
        for effect in effects {
            spent += self.carry_out(id, effect);
        }
        let total = if decides { &mut self.spent.coordinator } else { &mut self.spent.others };
        *total += spent;
    }

    /// Carries out an effect, and returns the CPU time that the daemon needs for that.
    fn carry_out(&mut self, id: NodeId, effect: NodeEffect) -> f64 {
        match effect {
            NodeEffect::Send(part) => {
                self.events.extend(self.nodes.keys().map(|&to| (to, NodeEvent::MessagePart(id, part.clone()))));
            }
            NodeEffect::Call(call) => self.calls.entry(self.now_ms + AGENT_MS).or_default().push((id, call)),
            NodeEffect::Save { version, .. } => self.events.push_back((id, NodeEvent::Saved(version, Ok(())))),
            NodeEffect::KeepInstance(change) => return timed(|| self.instances.keep(&change)).1,
            NodeEffect::Reply(_, Reply::Metrics { text }) => self.metrics = text,
            _ => {}
        }
        0.0
    }
}

fn with_rare_monitors(configuration: &str) -> String {
    const USUAL: &str = "interval=\"10s\"";
    let step = (configuration.matches(USUAL).count() / MONITORED).max(1);
    let interval = |at: usize| if at.is_multiple_of(step) { "interval=\"600s\"" } else { "interval=\"24h\"" };
    configuration.split_inclusive(USUAL).enumerate().map(|(at, text)| text.replace(USUAL, interval(at))).collect()
}

fn now(milliseconds: u64) -> Now {
    let seconds = i64::try_from(milliseconds / 1000).unwrap_or(i64::MAX);
    Now { monotonic_ms: milliseconds, epoch_s: 1_700_000_000 + seconds }
}
