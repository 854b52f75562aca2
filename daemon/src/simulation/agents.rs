//! Resource agents, the services that they run, and their faults.
//!
//! An agent first calls its tools, one after the other, and waits for each answer. Then it works for a while. Every agent can
//! promote, notify and migrate. It can reload the parameter `level`, and needs a restart for `path`. These agents call tools:
//!
//! | agent | tools |
//! |---|---|
//! | `Asking` | a monitor asks for the nodes, as `crm_node` does, and for an option |
//! | `Stateful` | keeps a promotion score: 1000 if promoted, else 100. With `lifetime=forever` the score is permanent |
//! | `Database` | like both. Before a promotion it sets the private attribute `position`; promotions and monitors query it |
//! | `ping` | sets the attribute `pingd` with a delay of 5 seconds: 1, or 0 with [`Fault::Lies`] |

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use pengine_control::{AgentRequest, Dampening, Lifetime, Reply, Request};

use super::site::{name, number};
use super::tools::{attribute_query, attribute_update};
use super::trace::{Call, Ended, Event};
use super::world::{Machine, World};
use crate::core::{AgentAction, AgentCall, AgentMetadata, AgentParameter, CallEnd, CallId, CallResult, RequestId};
use crate::node::{Memo, NodeEvent};

/// How long an action usually takes, in milliseconds.
const USUAL_MS: u64 = 20;
/// How long it takes to kill an agent, in milliseconds.
const KILL_MS: u64 = 5;
const NOT_RUNNING: i32 = 7;
const PROMOTED: i32 = 8;

/// What a service does on a machine.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Started,
    Promoted,
}

/// What is wrong with an action of an agent or of a fence device.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    /// It does nothing, and exits with this status.
    Exits(i32),
    /// It goes on only after [`World::mend`]. Its timeout may come first.
    Holds,
    /// It takes so many milliseconds.
    Takes(u64),
    /// It does nothing, and reports a success.
    Lies,
}

/// The faults, by resource, action and node. None is any node.
pub type Faults = BTreeMap<(String, String, Option<u32>), Fault>;

#[derive(Debug)]
enum Stage {
    /// It waits for the answer to this request.
    Asking(RequestId, AgentRequest),
    Held,
    /// It ends at this moment.
    Working(u64),
    /// It was cancelled, and is dead at this moment.
    Dying(u64),
}

#[derive(Debug)]
struct Running {
    /// Its place in [`World::all_calls`].
    call: usize,
    tools: VecDeque<AgentRequest>,
    stage: Stage,
    times_out_at: u64,
}

impl Running {
    fn deadline(&self) -> u64 {
        match self.stage {
            Stage::Working(end) | Stage::Dying(end) => end.min(self.times_out_at),
            Stage::Asking(..) | Stage::Held => self.times_out_at,
        }
    }
}

/// The agents that one run of a daemon has called.
#[derive(Debug, Default)]
pub struct Executor {
    running: BTreeMap<CallId, Running>,
    /// The results of the calls that the memo still has as running.
    recorded: BTreeMap<CallId, CallResult>,
    /// The agents whose meta-data the daemon has.
    described: BTreeSet<String>,
    /// The fence devices that the daemon has started.
    pub(super) devices: BTreeSet<String>,
}

impl Executor {
    pub(super) fn deadline(&self) -> Option<u64> {
        self.running.values().map(Running::deadline).min()
    }
}

impl World {
    /// Gives an action of a resource a fault, on one node or with `None` on all. [`Call::action`] has the names of actions.
    pub fn fault(&mut self, node: impl Into<Option<u32>>, resource: &str, action: &str, fault: Fault) {
        let node = node.into();
        self.record(node.unwrap_or(0), Event::Note(format!("gets the fault {fault:?} for {resource} {action}")));
        self.faults.insert((resource.to_owned(), action.to_owned(), node), fault);
    }

    /// Ends all faults. Calls that were held go on.
    pub fn mend(&mut self) {
        self.faults.clear();
        let end = self.now + USUAL_MS;
        for node in self.nodes() {
            let Machine { daemon, orphans, .. } = self.machine_mut(node);
            let executors = daemon.iter_mut().map(|daemon| &mut daemon.executor).chain([orphans]);
            let running = executors.flat_map(|executor| executor.running.values_mut());
            running.filter(|running| matches!(running.stage, Stage::Held)).for_each(|held| held.stage = Stage::Working(end));
        }
    }

    pub(super) fn fault_of(&self, call: &Call) -> Option<Fault> {
        let is_meant = |(resource, action, node): &(String, String, Option<u32>)| {
            *resource == call.resource && *action == call.action && node.is_none_or(|node| node == call.node)
        };
        self.faults.iter().rfind(|(key, _)| is_meant(key)).map(|(_, fault)| *fault)
    }

    /// A service dies on a node.
    pub fn crash_service(&mut self, node: u32, resource: &str) {
        if self.role(node, resource).is_some() {
            self.record(node, Event::Crashed(resource.to_owned()));
            self.machine_mut(node).services.remove(resource);
        }
    }

    /// What a service really does on a node.
    pub fn role(&self, node: u32, resource: &str) -> Option<Role> {
        self.machine(node).services.get(resource).copied()
    }

    /// The nodes where a service really runs.
    pub fn active(&self, resource: &str) -> Vec<u32> {
        self.nodes().filter(|&node| self.role(node, resource).is_some()).collect()
    }

    /// The nodes where a service really is promoted.
    pub fn promoted(&self, resource: &str) -> Vec<u32> {
        self.nodes().filter(|&node| self.role(node, resource) == Some(Role::Promoted)).collect()
    }

    /// The calls that run on a node.
    pub fn running_calls(&self, node: u32) -> impl Iterator<Item = &Call> {
        let running = self.daemon(node).into_iter().flat_map(|daemon| daemon.executor.running.values());
        running.map(|running| &self.all_calls[running.call])
    }

    /// Whether an action of a resource runs on any node.
    pub fn is_calling(&self, resource: &str, action: &str) -> bool {
        self.nodes().flat_map(|node| self.running_calls(node)).any(|call| call.resource == resource && call.action == action)
    }

    fn executor(&mut self, node: u32) -> &mut Executor {
        &mut self.daemon_mut(node).unwrap().executor
    }

    pub(super) fn begin_call(&mut self, node: u32, call: AgentCall) {
        let (id, times_out_at) = (call.id, self.now + u64::from(call.timeout_ms));
        if self.executor(node).described.insert(call.agent.name.clone()) {
            let metadata = super::devices::metadata(&call.agent).unwrap_or_else(metadata);
            self.post(node, NodeEvent::MetadataRead(call.agent.clone(), metadata));
        }
        if let Some(result) = self.machine(node).orphans.recorded.get(&id).cloned() {
            return self.post(node, NodeEvent::CallEnded(id, result));
        }
        if let Some(running) = self.machine_mut(node).orphans.running.remove(&id) {
            return drop(self.executor(node).running.insert(id, running));
        }
        let (call, place) = (Call::of(node, call, self.now), self.all_calls.len());
        let is_in_the_way = |other: &&Call| other.resource == call.resource && !call.is_of_device;
        let overlap = self.running_calls(node).find(is_in_the_way).map(|other| other.action.clone());
        let running = Running { call: place, tools: self.tools_of(&call).into(), stage: Stage::Held, times_out_at };
        self.all_calls.push(call);
        self.record(node, Event::Began(place));
        if let Some(other) = overlap {
            let Call { resource, action, .. } = &self.all_calls[place];
            panic!("EXEC-1: {action} of {resource} begins on n{node} while its {other} runs");
        }
        self.executor(node).running.insert(id, running);
        self.continue_call(node, id);
    }

    /// The requests that an agent makes in a call.
    fn tools_of(&self, call: &Call) -> Vec<AgentRequest> {
        let (agent, action, fault) = (call.agent.as_str(), call.action.as_str(), self.fault_of(call));
        let role = self.role(call.node, &call.resource);
        let watches = matches!(action, "monitor" | "probe") && role.is_some();
        let mut tools = Vec::new();
        if matches!(fault, Some(Fault::Exits(_))) {
            return tools;
        }
        if matches!(agent, "Asking" | "Database") && watches {
            tools.extend([AgentRequest::Nodes, AgentRequest::GetOption { name: "maintenance-mode".to_owned(), set: None }]);
        }
        if agent == "Database" && action == "pre-promote" {
            tools.push(attribute_update("position", Some(&self.now.to_string()), Lifetime::Reboot, true, None));
        }
        if agent == "Database" && (watches || action == "promote") {
            tools.push(attribute_query("position", Some(&name(call.node))));
        }
        if matches!(agent, "Stateful" | "Database") {
            tools.extend(self.score_update(call, role));
        }
        if agent == "ping" && (watches || action == "start") {
            let value = if fault == Some(Fault::Lies) { "0" } else { "1" };
            let dampening = Some(Dampening { delay_ms: 5_000, anew: false });
            tools.push(attribute_update("pingd", Some(value), Lifetime::Reboot, false, dampening));
        }
        tools
    }

    fn score_update(&self, call: &Call, role: Option<Role>) -> Option<AgentRequest> {
        let score = match (call.action.as_str(), role) {
            ("promote", _) | ("monitor" | "probe", Some(Role::Promoted)) => Some("1000"),
            ("start" | "demote", _) | ("monitor" | "probe", Some(Role::Started)) => Some("100"),
            ("stop", _) => None,
            _ => return None,
        };
        let name = format!("master-{}", call.resource);
        if call.parameter("lifetime") != Some("forever") {
            return Some(attribute_update(&name, score, Lifetime::Reboot, false, None));
        }
        // A permanent change has to wait for the cluster, so agents make only those that they need, and none in a stop.
        let is_needed = score.is_some() && self.permanent_attribute(call.node, &name) != score;
        is_needed.then(|| attribute_update(&name, score, Lifetime::Forever, false, None))
    }

    /// Lets an agent call its next tool, or else begin its work.
    fn continue_call(&mut self, node: u32, id: CallId) {
        let running = self.executor(node).running.get_mut(&id).unwrap();
        let call = running.call;
        let stage = match (running.tools.pop_front(), self.fault_of(&self.all_calls[call])) {
            (Some(tool), _) => Stage::Asking(self.request(node, Request::Agent(tool.clone())), tool),
            (None, Some(Fault::Holds)) => Stage::Held,
            (None, Some(Fault::Takes(span_ms))) => Stage::Working(self.now + span_ms),
            (None, _) => Stage::Working(self.now + self.duration(USUAL_MS)),
        };
        self.executor(node).running.get_mut(&id).unwrap().stage = stage;
    }

    /// Passes a reply to the agent that waits for it, or keeps it for the scenario.
    pub(super) fn pass_reply(&mut self, node: u32, request: RequestId, reply: Reply) {
        let waits = |running: &Running| matches!(running.stage, Stage::Asking(asked, _) if asked == request);
        match self.daemon(node).unwrap().executor.running.iter().find(|(_, running)| waits(running)) {
            Some((&id, running)) => {
                self.judge_answer(running, Some(&reply));
                self.continue_call(node, id);
            }
            None => drop(self.daemon_mut(node).unwrap().replies.insert(request, reply)),
        }
    }

    fn judge_answer(&self, running: &Running, reply: Option<&Reply>) {
        if let (Some(judge), Stage::Asking(_, request)) = (&self.judge, &running.stage) {
            judge.observe_answer(&self.all_calls[running.call], request, reply);
        }
    }

    pub(super) fn cancel_call(&mut self, node: u32, id: CallId) {
        let dead_ms = self.now + KILL_MS;
        if let Some(running) = self.executor(node).running.get_mut(&id) {
            running.stage = Stage::Dying(dead_ms);
        }
    }

    /// Ends a call that is due, if there is one.
    pub(super) fn advance_agents(&mut self, node: u32) {
        let now = self.now;
        let due = self.executor(node).running.extract_if(.., |_, running| running.deadline() <= now).next();
        let Some((id, running)) = due else { return };
        let result = self.end_call(node, id, running);
        self.post(node, NodeEvent::CallEnded(id, result));
    }

    /// Ends a call of a crashed daemon that is due.
    pub(super) fn advance_orphans(&mut self, node: u32) {
        let now = self.now;
        let due = self.machine_mut(node).orphans.running.extract_if(.., |_, running| running.deadline() <= now).next();
        due.into_iter().for_each(|(id, running)| drop(self.end_call(node, id, running)));
    }

    fn end_call(&mut self, node: u32, id: CallId, running: Running) -> CallResult {
        let now = self.now;
        self.judge_answer(&running, None);
        let Running { call, stage, .. } = running;
        let (how, (status, output)) = match stage {
            Stage::Working(end) if end <= now => (CallEnd::Exited, self.act(call)),
            Stage::Dying(_) => (CallEnd::Cancelled, (1, String::new())),
            _ => (CallEnd::TimedOut, (1, String::new())),
        };
        self.all_calls[call].ended = Some(Ended { at_ms: now, how, status });
        self.record(node, Event::Ended(call));
        let exec_ms = now - self.all_calls[call].began_ms;
        let result = CallResult { end: how, exit_status: status, reason: String::new(), output, exec_ms, queue_ms: 0 };
        if self.has_keeper(node, id) {
            self.machine_mut(node).orphans.recorded.insert(id, result.clone());
        }
        result
    }

    fn has_keeper(&self, node: u32, call: CallId) -> bool {
        self.machine(node).memo.as_ref().is_some_and(|memo| memo.node.operations.running.contains_key(&call))
    }

    pub(super) fn keep_memo(&mut self, node: u32, memo: Memo) {
        let machine = self.machine_mut(node);
        machine.orphans.recorded.retain(|call, _| memo.node.operations.running.contains_key(call));
        machine.memo = Some(memo);
    }

    /// The agents with keepers outlive their daemon. They go on without the answers of their tools.
    pub(super) fn abandon_agents(&mut self, node: u32, executor: Executor) {
        for (id, mut running) in executor.running {
            if matches!(running.stage, Stage::Asking(..)) {
                running.stage = Stage::Working(self.now + USUAL_MS);
            }
            if self.has_keeper(node, id) {
                self.machine_mut(node).orphans.running.insert(id, running);
            }
        }
    }

    /// Carries out an action. Returns the exit status and the output.
    fn act(&mut self, place: usize) -> (i32, String) {
        let call = self.all_calls[place].clone();
        match self.fault_of(&call) {
            Some(Fault::Exits(status)) => (status, format!("it fails on {}", name(call.node))),
            Some(Fault::Lies) => (0, String::new()),
            _ if call.is_of_device => self.use_device(&call),
            _ => (self.use_service(&call), String::new()),
        }
    }

    fn use_service(&mut self, call: &Call) -> i32 {
        let (node, resource) = (call.node, call.resource.as_str());
        match (call.action.as_str(), self.role(node, resource)) {
            ("start", _) if self.machine(node).is_cut_off => return 1,
            ("start", None) | ("demote", Some(_)) => self.set_role(call, node, Role::Started),
            ("promote", Some(_)) => self.set_role(call, node, Role::Promoted),
            ("stop", _) => drop(self.machine_mut(node).services.remove(resource)),
            ("migrate_to", Some(_)) => {
                let target = number(&call.parameters["CRM_meta_migrate_target"]);
                if !self.machine(target).is_on || self.machine(target).is_cut_off || !self.corosync.reaches(node, target) {
                    return 1;
                }
                self.machine_mut(node).services.remove(resource);
                self.set_role(call, target, Role::Started);
            }
            ("monitor" | "probe", Some(Role::Promoted)) => return PROMOTED,
            ("monitor" | "probe" | "promote" | "demote" | "reload-agent", None) => return NOT_RUNNING,
            ("migrate_to" | "migrate_from", None) => return 1,
            _ => {}
        }
        0
    }

    fn set_role(&mut self, call: &Call, node: u32, role: Role) {
        let resource = &call.resource;
        let (others, state) = match role {
            Role::Promoted if call.parameter("CRM_meta_promoted_max").is_none_or(|most| most == "1") => {
                (self.promoted(resource), "promoted")
            }
            Role::Started if !call.is_of_clone() => (self.active(resource), "active"),
            _ => (Vec::new(), ""),
        };
        let is_allowed = self.allows_twice || self.judge.as_ref().is_some_and(|judge| judge.stops.may_be_twice(resource));
        // With `ignore`, a fenced machine that boots into a lasting split needs no quorum, and the others take it for down (NODE-18).
        let ignores_quorum = self.judge.as_ref().is_some_and(|judge| judge.rules.policy == "ignore");
        let is_back_unseen = |other: u32| ignores_quorum && !self.corosync.reaches(node, other) && self.fenced().contains(&other);
        if let Some(other) = others.into_iter().find(|&other| other != node && !is_allowed && !is_back_unseen(other)) {
            panic!("NODE-1: {resource} is {state} on n{other} and on n{node}");
        }
        self.machine_mut(node).services.insert(resource.clone(), role);
    }
}

/// The meta-data of each resource agent.
fn metadata() -> AgentMetadata {
    let action = |name: &str| AgentAction { name: name.to_owned(), automatic: false, on_target: false };
    let parameter = |name: &str| AgentParameter {
        name: name.to_owned(),
        required: false,
        unique: false,
        reloadable: name == "level",
        private: false,
    };
    let actions = ["start", "stop", "monitor", "promote", "demote", "notify", "migrate_to", "migrate_from", "reload-agent"];
    AgentMetadata {
        standard: "1.1".to_owned(),
        actions: actions.map(action).into(),
        parameters: ["level", "path", "lifetime"].map(parameter).into(),
    }
}
