//! Resource agents, the services that they run, and their faults.
//!
//! An agent first calls its tools, one after the other, and waits for each answer. Then it works for a while. Every agent can
//! promote, notify and migrate. It can reload the parameter `level`, and needs a restart for `path`. A service with the parameter `ip`
//! is known by that address. These agents call tools:
//!
//! | agent | tools |
//! |---|---|
//! | `Asking` | a monitor asks for the nodes, as `crm_node` does, and for an option |
//! | `Stateful` | keeps a promotion score: 1000 if promoted, else 100. With `lifetime=forever` the score is permanent |
//! | `Database` | like both. Before a promotion it sets the private attribute `position`; promotions and monitors query it |
//! | `ping` | sets the attribute `pingd` with a delay of 5 seconds: 1, or 0 with [`Fault::Lies`] |

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use pengine::agent::NOT_RUNNING;
use pengine_control::{AgentRequest, Dampening, Lifetime, Reply, Request};
use pengine_controller::core::{
    AgentAction, AgentCall, AgentMetadata, AgentParameter, CallEnd, CallId, CallResult, ExitKind, ProcessExit, RequestId,
};
use pengine_node::Input;
use pengine_node::recovery::{Memo, MemoEntry};

use super::chance::Span;
use super::remotes::Sender;
use super::site::{name, number};
use super::tools::{attribute_query, attribute_update};
use super::trace::{Call, Ended, Event};
use super::world::{Machine, World};

/// How long an action usually takes, in milliseconds.
const USUAL_MS: u64 = 20;
/// How long it takes to kill an agent, in milliseconds.
const KILL_MS: u64 = 5;
/// How long a connection waits before it tries again, in milliseconds.
const RETRY_MS: u64 = 1_000;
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
    /// It does its work, and reports a failure.
    Denies,
    /// It does its work, and nobody hears of that.
    Unheard,
}

/// The faults, by resource, action and node. None is any node.
pub type Faults = BTreeMap<(String, String, Option<u32>), Fault>;

#[derive(Debug, Clone)]
enum Stage {
    /// It waits for the answer to this request.
    Asking(RequestId, AgentRequest),
    Held,
    /// Its tool waits for the next daemon.
    Disconnected,
    /// It ends at this moment.
    Working(u64),
    /// It was cancelled, and is dead at this moment.
    Dying(u64),
}

#[derive(Debug, Clone)]
struct Running {
    /// Its place in [`World::all_calls`].
    call: usize,
    tools: VecDeque<AgentRequest>,
    stage: Stage,
    times_out_at: u64,
    /// Who has asked for it, if it runs on a remote node.
    sender: Option<Sender>,
}

impl Running {
    fn deadline(&self) -> u64 {
        match self.stage {
            Stage::Working(end) | Stage::Dying(end) => end.min(self.times_out_at),
            Stage::Asking(..) | Stage::Held | Stage::Disconnected => self.times_out_at,
        }
    }
}

/// The agents that one run of a daemon has called.
#[derive(Debug, Clone, Default)]
pub struct Executor {
    running: BTreeMap<CallId, Running>,
    /// The results of the calls that the memo still has as running.
    recorded: BTreeMap<CallId, CallResult>,
    /// The agents whose meta-data the daemon has.
    described: BTreeSet<String>,
    /// The fence devices that the daemon has started.
    pub(super) devices: BTreeSet<String>,
}

/// A number for a call that no daemon of its machine will ask about, from its place in [`World::all_calls`].
fn unclaimed(place: usize) -> CallId {
    CallId(u64::MAX - place as u64)
}

impl Machine {
    fn running(&self) -> impl Iterator<Item = &Running> {
        self.daemon.iter().map(|daemon| &daemon.executor).chain([&self.orphans]).flat_map(|executor| executor.running.values())
    }

    fn running_mut(&mut self) -> impl Iterator<Item = &mut Running> {
        let executors = self.daemon.iter_mut().map(|daemon| &mut daemon.executor).chain([&mut self.orphans]);
        executors.flat_map(|executor| executor.running.values_mut())
    }

    /// When an agent takes its next step, and the place of its call in [`World::all_calls`].
    pub(super) fn next_agent(&self) -> Option<(u64, usize)> {
        self.running().map(|running| (running.deadline(), running.call)).min()
    }

    /// The memo for the next daemon. It lacks the operations whose agents never began.
    pub(super) fn reviewed_memo(&self, now_ms: u64) -> Option<Memo> {
        let mut memo = self.memo.read(now_ms)?;
        let Executor { running, recorded, .. } = &self.orphans;
        memo.state.work.running.retain(|call, _| running.contains_key(call) || recorded.contains_key(call));
        Some(memo)
    }
}

impl World {
    /// Gives an action of a resource a fault, on one node or with `None` on all. `Call::action` has the names of actions.
    pub fn fault(&mut self, node: impl Into<Option<u32>>, resource: &str, action: &str, fault: Fault) {
        let node = node.into();
        self.record(node.unwrap_or(0), Event::Note(format!("gets the fault {fault:?} for {resource} {action}")));
        self.faults.insert((resource.to_owned(), action.to_owned(), node), fault);
    }

    /// Ends all faults. Calls that were held go on.
    pub fn mend(&mut self) {
        self.faults.clear();
        let end = self.now + USUAL_MS;
        for node in self.places() {
            let running = self.machine_mut(node).running_mut();
            running.filter(|running| matches!(running.stage, Stage::Held)).for_each(|held| held.stage = Stage::Working(end));
        }
    }

    /// Lets the operations of fence devices that are under way on a node take so many milliseconds longer.
    pub(super) fn slow_down_devices(&mut self, node: u32, span_ms: u64) {
        let places = self.machine(node).running().map(|running| running.call);
        let places: Vec<usize> = places.filter(|&place| self.all_calls[place].is_of_device).collect();
        for running in self.machine_mut(node).running_mut().filter(|running| places.contains(&running.call)) {
            if let Stage::Working(end) = &mut running.stage {
                *end += span_ms;
            }
        }
    }

    /// Gives a fault to the agent that would end next on a node, and to no other call.
    pub fn spoil_next_call(&mut self, node: u32, fault: Fault) {
        let (_, place) = self.machine(node).next_agent().unwrap();
        self.all_calls[place].fault = Some(fault);
        if fault == Fault::Holds {
            self.machine_mut(node).running_mut().find(|running| running.call == place).unwrap().stage = Stage::Held;
        }
    }

    /// The call that ends next on a node, unless that is by its timeout or because it was cancelled.
    pub fn next_ending_call(&self, node: u32) -> Option<usize> {
        let (due_ms, place) = self.machine(node).next_agent()?;
        let is_done = |running: &Running| running.call == place && matches!(running.stage, Stage::Working(end) if end == due_ms);
        self.machine(node).running().any(is_done).then_some(place)
    }

    pub(super) fn fault_of(&self, call: &Call) -> Option<Fault> {
        let is_meant = |(resource, action, node): &(String, String, Option<u32>)| {
            *resource == call.resource && *action == call.action && node.is_none_or(|node| node == call.node)
        };
        call.fault.or_else(|| self.faults.iter().rfind(|(key, _)| is_meant(key)).map(|(_, fault)| *fault))
    }

    /// A service dies on a node.
    pub fn crash_service(&mut self, node: u32, resource: &str) {
        if self.role(node, resource).is_some() {
            self.record(node, Event::Crashed(resource.to_owned()));
            self.machine_mut(node).services.remove(resource);
        }
    }

    /// The process of a service exits, and the daemon of its node notices that (EXEC-32).
    pub fn exit_process(&mut self, node: u32, resource: &str, kind: ExitKind) {
        self.crash_service(node, resource);
        self.post_exit(node, ProcessExit { resource: resource.to_owned(), kind });
    }

    /// What a service really does on a node.
    pub fn role(&self, node: u32, resource: &str) -> Option<Role> {
        self.machine(node).services.get(resource).copied()
    }

    /// The nodes where a service really runs.
    pub fn active(&self, resource: &str) -> Vec<u32> {
        self.places().filter(|&node| self.role(node, resource).is_some()).collect()
    }

    /// The nodes where a service really is promoted.
    pub fn promoted(&self, resource: &str) -> Vec<u32> {
        self.places().filter(|&node| self.role(node, resource) == Some(Role::Promoted)).collect()
    }

    /// The calls that run on a node.
    pub fn running_calls(&self, node: u32) -> impl Iterator<Item = &Call> {
        let of_remote = self.is_remote(node).then(|| &self.machine(node).orphans);
        let executors = self.daemon(node).map(|daemon| &daemon.executor).into_iter().chain(of_remote);
        executors.flat_map(|executor| executor.running.values()).map(|running| &self.all_calls[running.call])
    }

    /// Whether an action of a resource runs on any node.
    pub fn is_calling(&self, resource: &str, action: &str) -> bool {
        self.places().flat_map(|node| self.running_calls(node)).any(|call| call.resource == resource && call.action == action)
    }

    pub(super) fn executor(&mut self, node: u32) -> &mut Executor {
        &mut self.daemon_mut(node).unwrap().executor
    }

    pub(super) fn begin_call(&mut self, node: u32, call: AgentCall) {
        let (id, times_out_at) = (call.id, self.now + u64::from(call.timeout_ms));
        // The tests of a standalone daemon describe their agents themselves.
        if !self.site.is_standalone && self.executor(node).described.insert(call.agent.name.clone()) {
            let metadata = super::devices::metadata(&call.agent).unwrap_or_else(metadata);
            self.post(node, Input::MetadataRead(call.agent.clone(), metadata));
        }
        if let Some(remote) = call.remote() {
            return self.call_remote(node, number(remote), call);
        }
        if let Some(result) = self.machine(node).orphans.recorded.get(&id).cloned() {
            return self.post(node, Input::CallEnded(id, result));
        }
        if let Some(running) = self.machine_mut(node).orphans.running.remove(&id) {
            let is_disconnected = matches!(running.stage, Stage::Disconnected);
            self.executor(node).running.insert(id, running);
            if is_disconnected {
                self.continue_call(node, id);
            }
            return;
        }
        let (call, place) = (self.new_call(node, node, call), self.all_calls.len());
        let is_in_the_way = |other: &&Call| other.resource == call.resource && !call.is_of_device;
        let overlap = self.running_calls(node).find(is_in_the_way).map(|other| other.action.clone());
        let running = Running { call: place, tools: self.tools_of(&call).into(), stage: Stage::Held, times_out_at, sender: None };
        self.all_calls.push(call);
        self.record(node, Event::Began(place));
        if let Some(other) = overlap {
            let Call { resource, action, .. } = &self.all_calls[place];
            panic!("EXEC-1: {action} of {resource} begins on n{node} while its {other} runs");
        }
        self.executor(node).running.insert(id, running);
        self.continue_call(node, id);
    }

    pub(super) fn begin_remote_call(&mut self, remote: u32, sender: Sender, call: AgentCall) {
        let (place, times_out_at) = (self.all_calls.len(), self.now + u64::from(call.timeout_ms));
        let call = self.new_call(remote, sender.host, call);
        self.all_calls.push(call);
        self.record(remote, Event::Began(place));
        let running =
            Running { call: place, tools: VecDeque::new(), stage: self.work(place), times_out_at, sender: Some(sender) };
        self.machine_mut(remote).orphans.running.insert(unclaimed(place), running);
    }

    fn new_call(&mut self, node: u32, host: u32, call: AgentCall) -> Call {
        let fault = self.next_fault.take_if(|(resource, action, _)| *resource == call.resource && *action == call.action);
        Call { fault: fault.map(|(.., fault)| fault), ..Call::of(node, host, call, self.now) }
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
        let stage = match running.tools.pop_front() {
            Some(tool) => Stage::Asking(self.request(node, Request::Agent(tool.clone())), tool),
            None => self.work(call),
        };
        self.executor(node).running.get_mut(&id).unwrap().stage = stage;
    }

    fn work(&mut self, place: usize) -> Stage {
        match self.fault_of(&self.all_calls[place]) {
            Some(Fault::Holds) => Stage::Held,
            Some(Fault::Takes(span_ms)) => Stage::Working(self.now + span_ms),
            _ => Stage::Working(self.now + self.chance.span_ms(Span::Work(USUAL_MS))),
        }
    }

    /// Passes a reply to the agent that waits for it, or keeps it for the scenario.
    pub(super) fn pass_reply(&mut self, node: u32, request: RequestId, response: pengine_control::Response) {
        let waits = |running: &Running| matches!(running.stage, Stage::Asking(asked, _) if asked == request);
        match self.daemon(node).unwrap().executor.running.iter().find(|(_, running)| waits(running)) {
            Some((&id, running)) => {
                self.judge_answer(running, Some(&response.reply));
                self.continue_call(node, id);
            }
            None => drop(self.daemon_mut(node).unwrap().replies.insert(request, response)),
        }
    }

    fn judge_answer(&self, running: &Running, reply: Option<&Reply>) {
        if let (Some(judge), Stage::Asking(_, request)) = (&self.judge, &running.stage) {
            judge.observe_answer(self.now, &self.all_calls[running.call], request, reply);
        }
    }

    pub(super) fn cancel_call(&mut self, node: u32, id: CallId) {
        let dead_ms = self.now + KILL_MS;
        if let Some(running) = self.executor(node).running.get_mut(&id) {
            running.stage = Stage::Dying(dead_ms);
        }
    }

    /// Ends the call that is due on a node, unless it has to wait for a remote machine.
    pub(super) fn advance_agent(&mut self, node: u32) {
        let (now, (_, place)) = (self.now, self.machine(node).next_agent().unwrap());
        if self.all_calls[place].is_of_connection && self.waits_for_remote(&self.all_calls[place]) {
            let running = self.machine_mut(node).running_mut().find(|running| running.call == place).unwrap();
            if matches!(running.stage, Stage::Working(_)) {
                running.stage = Stage::Working(now + RETRY_MS);
            }
            if running.deadline() > now {
                return;
            }
        }
        let take = |executor: &mut Executor| {
            let key = executor.running.iter().find(|(_, running)| running.call == place).map(|(key, _)| *key)?;
            executor.running.remove_entry(&key)
        };
        if let Some((id, running)) = self.daemon_mut(node).and_then(|daemon| take(&mut daemon.executor)) {
            let result = self.end_call(node, id, running);
            let is_heard = self.fault_of(&self.all_calls[place]) != Some(Fault::Unheard);
            return is_heard.then_some(Input::CallEnded(id, result)).into_iter().for_each(|event| self.post(node, event));
        }
        let (id, running) = take(&mut self.machine_mut(node).orphans).unwrap();
        let sender = running.sender;
        let result = self.end_call(node, id, running);
        if let Some(sender) = sender {
            self.finish_remote_call(&self.all_calls[place].clone(), sender, result);
        }
    }

    fn end_call(&mut self, node: u32, id: CallId, running: Running) -> CallResult {
        let now = self.now;
        self.judge_answer(&running, None);
        let Running { call, stage, .. } = running;
        let connection = self.all_calls[call].is_of_connection.then(|| self.all_calls[call].clone());
        let (how, (status, output)) = match (stage, connection) {
            (Stage::Working(end), Some(connection)) if end <= now => {
                let result = self.use_connection(&connection);
                (result.end, (result.exit_status, result.output))
            }
            (Stage::Working(_), None) if self.missing_agents.contains(&self.all_calls[call].agent) => {
                (CallEnd::NotInstalled, (5, String::new()))
            }
            (Stage::Working(end), None) if end <= now => (CallEnd::Exited, self.act(call)),
            (Stage::Dying(_), _) => (CallEnd::Cancelled, (1, String::new())),
            (_, connection) => {
                connection.iter().for_each(|connection| self.give_up_connection(connection));
                (CallEnd::TimedOut, (1, String::new()))
            }
        };
        self.all_calls[call].ended = Some(Ended { at_ms: now, how, status });
        self.record(node, Event::Ended(call));
        let exec_ms = now - self.all_calls[call].began_ms;
        let Call { resource, action, .. } = &self.all_calls[call];
        let reason =
            self.reasons.get(&(resource.clone(), action.clone())).filter(|_| how == CallEnd::Exited).cloned().unwrap_or_default();
        let result = CallResult { end: how, exit_status: status, reason, output, exec_ms, queue_ms: 0 };
        if self.is_lasting(node, id) {
            self.machine_mut(node).orphans.recorded.insert(id, result.clone());
        }
        result
    }

    fn is_lasting(&self, node: u32, call: CallId) -> bool {
        self.machine(node).memo.has_call(call)
    }

    pub(super) fn keep_memo(&mut self, node: u32, entry: MemoEntry) {
        let machine = self.machine_mut(node);
        machine.memo.add(entry);
        machine.orphans.recorded.retain(|&call, _| machine.memo.has_call(call));
    }

    /// Agents outlive their daemon, and their tools ask the next one again. Only lasting operations keep their results. Of the others,
    /// only those matter that fence.
    pub(super) fn abandon_agents(&mut self, node: u32, executor: Executor) {
        for (id, mut running) in executor.running {
            if let Stage::Asking(_, tool) = &running.stage {
                running.tools.push_front(tool.clone());
                running.stage = Stage::Disconnected;
            }
            if self.is_lasting(node, id) {
                self.machine_mut(node).orphans.running.insert(id, running);
            } else if self.all_calls[running.call].target().is_some() {
                self.machine_mut(node).orphans.running.insert(unclaimed(running.call), running);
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
            Some(Fault::Denies) => {
                self.use_service(&call);
                (1, String::new())
            }
            _ => (self.use_service(&call), String::new()),
        }
    }

    fn use_service(&mut self, call: &Call) -> i32 {
        let (node, resource) = (call.node, call.service());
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
        let resource = call.service();
        let (others, state) = match role {
            Role::Promoted if call.parameter("CRM_meta_promoted_max").is_none_or(|most| most == "1") => {
                (self.promoted(resource), "promoted")
            }
            Role::Started if !call.is_of_clone() => (self.active(resource), "active"),
            _ => (Vec::new(), ""),
        };
        // A pending node keeps the cluster from promoting, but not from starting (NODE-6).
        let is_unprotected = role == Role::Started && self.judge.as_ref().is_some_and(|judge| judge.stops.may_be_twice(resource));
        let is_allowed = self.allows_twice || is_unprotected;
        // With `ignore`, a fenced machine that boots into a lasting split needs no quorum, and the others take it for down (NODE-18).
        let ignores_quorum = self.judge.as_ref().is_some_and(|judge| judge.rules.policy == "ignore");
        let is_back_unseen = |other: u32| ignores_quorum && !self.corosync.reaches(node, other) && self.fenced().contains(&other);
        if let Some(other) = others.into_iter().find(|&other| other != node && !is_allowed && !is_back_unseen(other)) {
            panic!("NODE-1: {resource} is {state} on n{other} and on n{node}");
        }
        self.machine_mut(node).services.insert(resource.to_owned(), role);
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
