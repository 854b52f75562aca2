//! A daemon without corosync, in a world of one machine.

mod changes;
mod documented_json;
mod life;
mod lives;
mod options;
mod parameters;
mod problems;
mod recovery;
mod texts;

use std::collections::BTreeSet;

use pengine_control::{ClusterStatus, Happening, Health, Reply, Request, TransitionState};
use pengine_controller::core::RequestId;
use pengine_node::Input;

use super::agents::Fault;
use super::disk::Disk;
use super::site::Site;
use super::trace::{Call, Event};
use super::world::World;

const NODE: u32 = 1;

/// The world, seen from its only node.
pub struct Alone {
    world: World,
    /// How much of the trace is no longer in the log.
    forgotten: usize,
    /// The resources whose agents have reported something false, so that the daemon can't know whether they run.
    distrusted: BTreeSet<String>,
}

impl Alone {
    /// A node `n1` with these resources and these cluster options.
    pub fn new(resources: &str, options: &str) -> Self {
        Self::with_seed(resources, options, None)
    }

    /// With a seed, agents and the disk take a random time.
    pub fn with_seed(resources: &str, options: &str, seed: Option<u64>) -> Self {
        let mut world = Site { is_standalone: true, seed, ..Site::of(1) }.off(&format!(
            r#"<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
                 <crm_config><cluster_property_set id="options">
                   <nvpair id="fencing" name="fencing-enabled" value="false"/>{options}
                 </cluster_property_set></crm_config>
                 <nodes/><resources>{resources}</resources><constraints/>
               </configuration></cib>"#
        ));
        world.switch_on(NODE);
        world.start_daemon(NODE);
        Self { world, forgotten: 0, distrusted: BTreeSet::new() }
    }

    /// Ends the daemon and its agents, and starts it again with the saved configuration, or with another one.
    pub fn restart(&mut self, change: impl FnOnce(String) -> String) {
        self.world.machine_mut(NODE).disk.close(&mut super::chance::Random::new(None));
        self.world.kill_daemon(NODE);
        let machine = self.world.machine_mut(NODE);
        (machine.memo, machine.orphans) = Default::default();
        machine.disk.configuration = change(std::mem::take(&mut machine.disk.configuration));
        self.world.start_daemon(NODE);
    }

    pub fn activate(&mut self, name: &str) {
        self.world.machine_mut(NODE).services.insert(name.to_owned(), super::agents::Role::Started);
    }

    pub fn kill(&mut self, name: &str) {
        self.world.crash_service(NODE, name);
    }

    /// A fault of the monitor is one of the probe, too.
    fn fault(&mut self, name: &str, action: &str, fault: Fault, words: &str) {
        for action in [action].into_iter().chain((action == "monitor").then_some("probe")) {
            self.world.fault(NODE, name, action, fault);
            self.world.reasons.insert((name.to_owned(), action.to_owned()), words.to_owned());
        }
    }

    pub fn fail(&mut self, name: &str, action: &str, status: i32, words: &str) {
        self.fault(name, action, Fault::Exits(status), words);
        // An agent without a program or a configuration runs nothing.
        self.distrusted.extend((action == "monitor" && status != 1).then(|| name.to_owned()));
    }

    pub fn hang(&mut self, name: &str, action: &str) {
        self.fault(name, action, Fault::Holds, "");
    }

    pub fn lose_word(&mut self, name: &str, action: &str) {
        self.fault(name, action, Fault::Unheard, "");
    }

    pub fn lie(&mut self, name: &str) {
        ["start", "stop", "monitor"].into_iter().for_each(|action| self.fault(name, action, Fault::Lies, ""));
        self.distrusted.insert(name.to_owned());
    }

    pub fn uninstall(&mut self, agent: String) {
        self.world.missing_agents.insert(agent);
    }

    /// Ends the faults of a resource. A call that hangs already runs into its timeout.
    pub fn mend(&mut self, name: &str) {
        self.world.faults.retain(|(resource, ..), _| resource != name);
        self.world.reasons.retain(|(resource, _), _| resource != name);
    }

    pub fn break_disk(&mut self) {
        self.world.machine_mut(NODE).disk.is_full = true;
    }

    pub fn mend_disk(&mut self) {
        self.world.machine_mut(NODE).disk.is_full = false;
    }

    pub fn disk(&self) -> &Disk {
        &self.world.machine(NODE).disk
    }

    pub fn saved(&self) -> &str {
        &self.disk().configuration
    }

    /// The calls that run.
    pub fn calls(&self) -> impl Iterator<Item = &Call> {
        self.world.running_calls(NODE)
    }

    pub fn has_exited(&self) -> bool {
        !self.world.has_daemon(NODE)
    }

    /// The calls of agents, in the order of their ends.
    pub fn log(&self) -> Vec<String> {
        let ended = self.world.trace[self.forgotten..].iter().filter_map(|entry| match entry.event {
            Event::Ended(place) => Some(&self.world.all_calls[place]),
            _ => None,
        });
        let action =
            |call: &Call| if call.is_notification() { "notify".to_owned() } else { call.action.replace("probe", "monitor") };
        let done = ended.filter(|call| call.ended.is_some_and(|ended| ended.how != pengine_controller::core::CallEnd::Cancelled));
        done.map(|call| format!("{} {}", call.resource, action(call))).collect()
    }

    pub fn forget_log(&mut self) {
        self.forgotten = self.world.trace.len();
    }

    pub fn warnings(&self) -> impl Iterator<Item = &String> {
        self.world.trace.iter().filter_map(|entry| match &entry.event {
            Event::Published(Happening::Warning { text }) => Some(text),
            _ => None,
        })
    }

    /// The services that are active.
    pub fn active(&self) -> Vec<&str> {
        self.world.machine(NODE).services.keys().map(String::as_str).collect()
    }

    pub fn stop(&mut self, leave_running: bool) {
        self.happens(Input::Stop { leave_running });
    }

    pub fn status(&mut self) -> ClusterStatus {
        self.world.status(NODE)
    }

    pub fn health(&mut self) -> Health {
        self.world.health(NODE)
    }

    /// Sends a request, and waits for the answer.
    pub fn ask(&mut self, request: Request) -> Reply {
        let id = self.request(request);
        self.world.wait_for_reply(NODE, id)
    }

    /// Sends a request in nobody's name.
    pub fn request(&mut self, request: Request) -> RequestId {
        self.world.last_number += 1;
        let id = RequestId(self.world.last_number);
        self.happens(Input::Call(id, Box::new(request.into())));
        id
    }

    /// Takes the answer, if there is one.
    pub fn reply(&mut self, id: RequestId) -> Option<Reply> {
        self.world.daemon_mut(NODE)?.replies.remove(&id).map(|response| response.reply)
    }

    pub fn happens(&mut self, event: Input) {
        self.world.post(NODE, event);
        self.run_for(0);
    }

    /// Lets time pass until only recurring operations are left.
    pub fn settle(&mut self) {
        self.run_for(5_000);
        while !self.has_exited() && (self.calls().next().is_some() || self.status().transition.state != TransitionState::Idle) {
            self.run_for(1_000);
            assert!(self.world.now < 10_000_000, "it never comes to rest");
        }
    }

    /// Lets time pass, until the daemon ends.
    pub fn run_for(&mut self, span_ms: u64) {
        self.world.run_while(span_ms, |world| {
            if let Some(call) = world.next_ending_call(NODE).map(|place| &world.all_calls[place]) {
                let is_needless = call.action == "start" && world.role(NODE, &call.resource).is_some();
                assert!(!is_needless || self.distrusted.contains(&call.resource), "{} is started though it runs", call.resource);
            }
            world.has_daemon(NODE)
        });
    }
}
