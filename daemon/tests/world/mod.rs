//! A simulated world for a standalone node. Its agents, its disk and its clock do what a test says.

use std::collections::{BTreeMap, BTreeSet};

use fastrand::Rng;
use pengine::Cib;
use pengine_control::{ClusterStatus, Event, Happening, Health, Reply, Request, Version};
use pengined::core::{AgentCall, Attributes, CallEnd, CallId, CallResult, Member, Membership, Now, RequestId, Settings, Tickets};
use pengined::node::{Node as _, NodeEffect, NodeEvent};
use pengined::standalone::StandaloneNode;
use pengined::worker::{InstanceChange, StartedInstance};

/// How long an agent takes by default, in milliseconds.
const AGENT_MS: u64 = 20;

/// One node with simulated agents.
pub struct World {
    pub node: StandaloneNode,
    now: Now,
    /// The behaviour of agents, by resource.
    services: BTreeMap<String, Service>,
    /// Running calls, by the time of their end.
    running: BTreeMap<(u64, CallId), AgentCall>,
    cancelled: BTreeSet<CallId>,
    replies: BTreeMap<RequestId, Reply>,
    requests: u64,
    log: Vec<String>,
    pub warnings: Vec<String>,
    /// Running saves, by the time of their end.
    saving: BTreeMap<(u64, Version), String>,
    saved: String,
    disk_works: bool,
    /// Active addresses. An instance that was started with one is active there, and can be found only there.
    pub addresses: BTreeSet<String>,
    /// Types of agents that aren't installed.
    pub missing: BTreeSet<String>,
    /// What the daemon keeps of started instances.
    pub started: BTreeMap<String, StartedInstance>,
    /// The tickets that the daemon keeps.
    tickets: Tickets,
    attributes: Attributes,
    /// Agents and the disk take a random time.
    chance: Option<Rng>,
    exited: bool,
}

#[derive(Debug, Clone, Default)]
struct Service {
    active: bool,
    promoted: bool,
    /// It reports success, whatever it does.
    lying: bool,
    /// It has reported something false, so the core can't know the truth.
    distrusted: bool,
    /// The exit status and the reason of failing actions.
    failing: BTreeMap<String, (i32, String)>,
    hanging: BTreeSet<String>,
    /// Actions that never end.
    unheard: BTreeSet<String>,
}

impl World {
    /// A node `alice` with these resources and these cluster options.
    pub fn new(resources: &str, options: &str) -> Self {
        let cib = format!(
            r#"<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
                 <crm_config><cluster_property_set id="options">
                   <nvpair id="fencing" name="fencing-enabled" value="false"/>{options}
                 </cluster_property_set></crm_config>
                 <nodes/><resources>{resources}</resources><constraints/>
               </configuration></cib>"#
        );
        let now = Now { monotonic_ms: 0, epoch_s: 1_700_000_000 };
        let node = alice(&cib, now);
        let mut world = Self {
            node,
            now,
            services: BTreeMap::new(),
            running: BTreeMap::new(),
            cancelled: BTreeSet::new(),
            replies: BTreeMap::new(),
            requests: 0,
            warnings: Vec::new(),
            log: Vec::new(),
            saving: BTreeMap::new(),
            saved: String::new(),
            disk_works: true,
            addresses: BTreeSet::new(),
            missing: BTreeSet::new(),
            started: BTreeMap::new(),
            tickets: Tickets::default(),
            attributes: Attributes::default(),
            chance: None,
            exited: false,
        };
        world.saved = cib;
        world.begin();
        world
    }

    /// The node comes online.
    fn begin(&mut self) {
        let alice = Member { name: "alice".to_owned(), id: "1".to_owned() };
        self.happens(NodeEvent::MembershipChanged(Membership { members: vec![alice], quorum: true }));
    }

    /// Kills the daemon, and starts it again with the saved configuration, or with another one.
    pub fn restart(&mut self, change: impl FnOnce(String) -> String) {
        self.running.clear();
        self.cancelled.clear();
        self.saved = change(std::mem::take(&mut self.saved));
        self.node = alice(&self.saved, self.now);
        self.node.restore_instances(self.started.values().cloned().collect());
        self.node.restore_tickets(self.tickets.clone());
        self.node.restore_attributes(self.attributes.clone());
        self.begin();
    }

    fn service(&mut self, name: &str) -> &mut Service {
        self.services.entry(name.to_owned()).or_default()
    }

    pub fn activate(&mut self, name: &str) {
        self.service(name).active = true;
    }

    pub fn kill(&mut self, name: &str) {
        self.service(name).active = false;
    }

    pub fn fail(&mut self, name: &str, action: &str, status: i32, words: &str) {
        let service = self.service(name);
        service.failing.insert(action.to_owned(), (status, words.to_owned()));
        // An agent without a program or a configuration runs nothing.
        service.distrusted |= action == "monitor" && status != 1;
    }

    pub fn hang(&mut self, name: &str, action: &str) {
        self.service(name).hanging.insert(action.to_owned());
    }

    pub fn lose_word(&mut self, name: &str, action: &str) {
        self.service(name).unheard.insert(action.to_owned());
    }

    pub fn lie(&mut self, name: &str) {
        let service = self.service(name);
        service.lying = true;
        service.distrusted = true;
    }

    pub fn mend(&mut self, name: &str) {
        let service = self.service(name);
        service.failing.clear();
        service.hanging.clear();
        service.unheard.clear();
        service.lying = false;
    }

    pub fn break_disk(&mut self) {
        self.disk_works = false;
    }

    pub fn mend_disk(&mut self) {
        self.disk_works = true;
    }

    /// From now on agents and the disk take a random time.
    pub fn leave_to_chance(&mut self, seed: u64) {
        self.chance = Some(Rng::with_seed(seed));
    }

    /// Running calls.
    pub fn calls(&self) -> impl Iterator<Item = &AgentCall> {
        self.running.values()
    }

    pub fn saved(&self) -> &str {
        &self.saved
    }

    pub fn has_exited(&self) -> bool {
        self.exited
    }

    /// The calls of agents, in the order of their ends.
    pub fn log(&self) -> Vec<String> {
        self.log.clone()
    }

    pub fn forget_log(&mut self) {
        self.log.clear();
    }

    /// The services that are active.
    pub fn active(&self) -> Vec<&str> {
        self.services.iter().filter(|(_, service)| service.active).map(|(name, _)| name.as_str()).collect()
    }

    pub fn stop(&mut self, leave_running: bool) {
        self.happens(NodeEvent::Stop { leave_running });
    }

    pub fn status(&mut self) -> ClusterStatus {
        match self.ask(Request::Status) {
            Reply::Status(status) => *status,
            other => panic!("{other:?}"),
        }
    }

    pub fn health(&mut self) -> Health {
        match self.ask(Request::Health) {
            Reply::Health(health) => *health,
            other => panic!("{other:?}"),
        }
    }

    /// Sends a request, and waits for the answer.
    pub fn ask(&mut self, request: Request) -> Reply {
        let id = self.request(request);
        loop {
            if let Some(reply) = self.reply(id) {
                return reply;
            }
            self.run_for(10);
        }
    }

    /// Sends a request.
    pub fn request(&mut self, request: Request) -> RequestId {
        self.requests += 1;
        let id = RequestId(self.requests);
        self.happens(NodeEvent::Request(id, request));
        id
    }

    /// The answer, if there is one.
    pub fn reply(&mut self, id: RequestId) -> Option<Reply> {
        self.replies.remove(&id)
    }

    /// Sends an event to the node, and carries out all effects that need no time.
    pub fn happens(&mut self, event: NodeEvent) {
        let mut events = vec![event];
        while let Some(event) = events.pop() {
            let effects = self.node.handle(self.now, event);
            for effect in effects {
                events.extend(self.effect(effect));
            }
        }
    }

    fn effect(&mut self, effect: NodeEffect) -> Option<NodeEvent> {
        match effect {
            NodeEffect::Call(call) if self.service(&call.resource).unheard.contains(&call.action) => drop(self.act(&call)),
            NodeEffect::Call(call) => {
                let hangs = self.service(&call.resource).hanging.contains(&call.action);
                let takes = if hangs { u64::from(call.timeout_ms) } else { self.duration(AGENT_MS) };
                self.running.insert((self.now.monotonic_ms + takes, call.id), call);
            }
            NodeEffect::Cancel(id) => {
                self.cancelled.insert(id);
            }
            NodeEffect::Reply(id, reply) => {
                self.replies.insert(id, reply);
            }
            NodeEffect::Save { version, xml } => {
                let takes = self.duration(0);
                if takes == 0 {
                    return Some(self.save(version, xml));
                }
                self.saving.insert((self.now.monotonic_ms + takes, version), xml);
            }
            NodeEffect::KeepTickets(tickets) => self.tickets = tickets,
            NodeEffect::KeepAttributes(attributes) => self.attributes = attributes,
            NodeEffect::Exit | NodeEffect::Abort => self.exited = true,
            NodeEffect::KeepInstance(InstanceChange::Started(instance)) => {
                self.started.insert(instance.resource.clone(), instance);
            }
            NodeEffect::KeepInstance(InstanceChange::Stopped(resource)) => drop(self.started.remove(&resource)),
            NodeEffect::Publish(Event { what: Happening::Warning { text }, .. }) => self.warnings.push(text),
            NodeEffect::Archive { .. } | NodeEffect::Publish(_) | NodeEffect::Alert(_) => {}
            other => panic!("a node alone does not want {other:?}"),
        }
        None
    }

    fn duration(&mut self, usual: u64) -> u64 {
        self.chance.as_mut().map_or(usual, |chance| if chance.u8(..10) == 0 { chance.u64(..5_000) } else { chance.u64(..100) })
    }

    fn save(&mut self, version: Version, xml: String) -> NodeEvent {
        if !self.disk_works {
            return NodeEvent::Saved(version, Err("no space left on device".to_owned()));
        }
        self.saved = xml;
        NodeEvent::Saved(version, Ok(()))
    }

    /// Lets time pass until only recurring operations are left.
    pub fn settle(&mut self) {
        self.run_for(5_000);
        while !self.exited && (!self.running.is_empty() || self.status().transition.state.as_str() != "idle") {
            self.run_for(1_000);
            assert!(self.now.monotonic_ms < 10_000_000, "it never comes to rest");
        }
    }

    /// Lets time pass.
    pub fn run_for(&mut self, milliseconds: u64) {
        let end = self.now.monotonic_ms + milliseconds;
        while !self.exited {
            let call = self.running.keys().next().map(|(at, _)| *at);
            let save = self.saving.keys().next().map(|(at, _)| *at);
            let next = [call, save, self.node.deadline()].into_iter().flatten().min();
            let Some(next) = next.filter(|&next| next <= end) else { break };
            self.pass_until(next.max(self.now.monotonic_ms));
            let is_due = |at: Option<u64>| at.is_some_and(|at| at <= self.now.monotonic_ms);
            if is_due(save) {
                self.end_save();
            } else if is_due(call) {
                self.end_call();
            } else {
                self.happens(NodeEvent::Tick);
            }
            self.check();
        }
        self.pass_until(end);
    }

    /// Conditions that must always hold.
    fn check(&self) {
        let mut busy = BTreeSet::new();
        for call in self.running.values().filter(|call| !self.cancelled.contains(&call.id)) {
            let key = if call.interval_ms > 0 { format!("{}_{}", call.action, call.interval_ms) } else { String::new() };
            assert!(busy.insert((&call.resource, key)), "two calls at once for {}: {:#?}", call.resource, self.running);
        }
    }

    fn end_save(&mut self) {
        let Some(((_, version), xml)) = self.saving.pop_first() else { return };
        let saved = self.save(version, xml);
        self.happens(saved);
    }

    fn pass_until(&mut self, monotonic_ms: u64) {
        let epoch_s = 1_700_000_000 + i64::try_from(monotonic_ms / 1000).unwrap();
        self.now = Now { monotonic_ms, epoch_s };
    }

    fn end_call(&mut self) {
        let Some(((_, id), call)) = self.running.pop_first() else { return };
        let result = if self.cancelled.remove(&id) { ended(CallEnd::Cancelled, 1, "") } else { self.act(&call) };
        self.happens(NodeEvent::CallEnded(id, result));
    }

    fn act(&mut self, call: &AgentCall) -> CallResult {
        self.log.push(format!("{} {}", call.resource, call.action));
        if self.missing.contains(&call.agent.name) {
            return ended(CallEnd::NotInstalled, 5, "there is no such agent");
        }
        let service = self.service(&call.resource);
        if service.lying {
            return ended(CallEnd::Exited, 0, "");
        }
        if service.hanging.contains(&call.action) {
            return ended(CallEnd::TimedOut, 1, "");
        }
        let is_needless = call.action == "start" && service.active && !service.distrusted;
        assert!(!is_needless, "{} is started though it runs", call.resource);
        if let Some((status, words)) = service.failing.get(&call.action) {
            return ended(CallEnd::Exited, *status, words);
        }
        if let Some(address) = call.parameters.get("ip") {
            return self.act_on_address(&call.action, address);
        }
        let service = self.service(&call.resource);
        match call.action.as_str() {
            "start" => service.active = true,
            "stop" => (service.active, service.promoted) = (false, false),
            "promote" => service.promoted = true,
            "demote" => service.promoted = false,
            "monitor" if !service.active => return ended(CallEnd::Exited, 7, ""),
            "monitor" if service.promoted && call.interval_ms == 0 => return ended(CallEnd::Exited, 8, ""),
            _ => {}
        }
        ended(CallEnd::Exited, 0, "")
    }
}

impl World {
    /// The agent of an address knows only the address in its parameters.
    fn act_on_address(&mut self, action: &str, address: &str) -> CallResult {
        match action {
            "start" => drop(self.addresses.insert(address.to_owned())),
            "stop" => drop(self.addresses.remove(address)),
            "monitor" if !self.addresses.contains(address) => return ended(CallEnd::Exited, 7, ""),
            _ => {}
        }
        ended(CallEnd::Exited, 0, "")
    }
}

/// A node with this configuration, before its first event.
fn alice(cib: &str, now: Now) -> StandaloneNode {
    let settings = Settings {
        node: "alice".to_owned(),
        node_id: "1".to_owned(),
        node_limit: 0,
        run_id: format!("00000000-0000-0000-0000-{:012}", now.monotonic_ms),
        has_cluster: false,
    };
    StandaloneNode::new(settings, &Cib::parse(cib.to_owned()).unwrap(), now).unwrap()
}

fn ended(end: CallEnd, exit_status: i32, reason: &str) -> CallResult {
    CallResult { end, exit_status, reason: reason.to_owned(), output: String::new(), exec_ms: AGENT_MS, queue_ms: 0 }
}
