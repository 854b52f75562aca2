//! The end of a disturbance: people repair machines and agents, and the cluster must recover by itself.

use std::collections::BTreeSet;

use pengine_control::{ClusterStatus, Reply, Request, TransitionState};
use pengine_controller::core::base_name;

use super::agents::Role;
use super::remotes::REMOTE;
use super::site::name;
use super::trace::Event;
use super::world::World;

/// How long a recovery may take, in milliseconds. It is too short for the cluster's own recheck to hide a fault.
pub const RECOVERY_MS: u64 = 800_000;
/// How often people look at the cluster, in milliseconds. Each monitor runs in this time, and each delay of an attribute ends.
pub const LOOK_MS: u64 = 40_000;

/// A service that must run.
#[derive(Debug, Clone, Copy)]
pub enum Service {
    Single(&'static str),
    /// It runs on each cluster node.
    Cloned(&'static str),
    /// The same, and one instance is promoted.
    Promotable(&'static str),
    /// It runs so many times.
    Replicated(&'static str, usize),
}

impl Service {
    pub fn id(self) -> &'static str {
        let (Self::Single(id) | Self::Cloned(id) | Self::Promotable(id) | Self::Replicated(id, _)) = self;
        id
    }
}

impl World {
    /// Ends the faults of agents, networks and disks.
    pub fn repair(&mut self) {
        self.record(0, Event::Note("all is repaired".to_owned()));
        self.mend();
        for node in self.nodes().filter(|&node| self.machine(node).has_hung_corosync).collect::<Vec<_>>() {
            self.reset(node);
        }
        self.connect();
        self.corosync.set_device_reachable(self.now, true, self.chance.as_mut());
        self.nodes().for_each(|node| self.machine_mut(node).disk.repair());
    }

    /// Starts the machines and daemons that don't run, and waits for a while. Returns the place of the first call in that time.
    pub fn look_after(&mut self) -> usize {
        self.start_what_is_down();
        let first_call = self.all_calls.len();
        self.run_for(LOOK_MS);
        first_call
    }

    pub fn start_what_is_down(&mut self) {
        let stopped: Vec<u32> = self.places().filter(|&node| node <= REMOTE && !self.has_daemon(node)).collect();
        stopped.into_iter().for_each(|node| self.boot(node));
    }

    /// Whether all nodes are in one term, and stay.
    pub fn is_whole(&self) -> Result<(), String> {
        let stays = |node| self.daemon(node).filter(|daemon| !daemon.is_asked_to_leave);
        let terms: BTreeSet<_> = self.nodes().map(|node| stays(node)?.node.term()).collect();
        let is_calm = self.nodes().all(|node| self.is_responsive(node));
        require(terms.len() == 1 && !terms.contains(&None) && is_calm, || format!("the terms are {terms:?}"))
    }

    /// Whether these services run and are watched, the cluster has done nothing else since a call, and the status on a node is true.
    pub fn is_at_rest(&mut self, services: &[Service], first_call: usize, node: u32) -> Result<(), String> {
        let calls = &self.all_calls[first_call..];
        for &service in services {
            let (id, nodes) = (service.id(), self.nodes().count());
            let (active, promoted) = (self.active(id), self.promoted(id));
            let wanted = match service {
                Service::Single(_) => (1, 0),
                Service::Cloned(_) => (nodes, 0),
                Service::Promotable(_) => (nodes, 1),
                Service::Replicated(_, copies) => (copies, 0),
            };
            require((active.len(), promoted.len()) == wanted, || {
                format!("{id} is active on {active:?}, and promoted on {promoted:?}")
            })?;
            for node in active {
                let is_watched = calls.iter().any(|call| call.node == node && call.resource == id && call.action == "monitor");
                // A bundle monitors its containers only once a minute.
                require(is_watched || id.starts_with("box-podman"), || format!("EXEC-4: no monitor watches {id} on n{node}"))?;
            }
        }
        let last = calls.iter().rfind(|call| call.action != "monitor" && call.began_ms + LOOK_MS / 2 > self.now);
        require(last.is_none(), || format!("it still works: {last:?}"))?;
        self.nodes().try_for_each(|node| self.has_saved(node))?;
        let request = self.request(node, Request::Status);
        self.run_while(LOOK_MS, |world| world.reply(node, request).is_none());
        let Some(Reply::Status(status)) = self.reply(node, request) else { return Err("there is no status".to_owned()) };
        self.is_true(services, status).map_err(|reason| format!("{reason}\n{}", status.text))?;
        self.is_whole()
    }

    /// Whether a node would have the present configuration after a reboot.
    fn has_saved(&self, node: u32) -> Result<(), String> {
        let saved = pengine::Cib::parse(self.machine(node).disk.configuration.as_str()).unwrap();
        let text = |cib: &pengine::Cib| cib.root().child("configuration").map(pengine::cib::write_xml);
        require(text(&saved) == text(self.document(node)), || format!("the disk of n{node} has another configuration"))
    }

    /// Whether a status shows a cluster without failures, and each service where it really runs.
    fn is_true(&self, services: &[Service], status: &ClusterStatus) -> Result<(), String> {
        require(status.transition.state == TransitionState::Idle, || format!("{:?}", status.transition))?;
        require(status.have_quorum && status.nodes.iter().all(|node| node.online && !node.unclean), || {
            "a node is missing".to_owned()
        })?;
        require(status.failures.is_empty(), || "failures don't expire".to_owned())?;
        let listed = status.resources.iter().filter(|found| services.iter().any(|service| service.id() == base_name(&found.id)));
        let told = listed.filter_map(|found| Some((base_name(&found.id), found.node.clone()?, found.role == "Promoted")));
        let real = self.places().flat_map(|node| {
            self.machine(node).services.iter().map(move |(id, role)| (id.as_str(), name(node), *role == Role::Promoted))
        });
        let (told, real): (BTreeSet<_>, BTreeSet<_>) = (told.collect(), real.collect());
        require(told == real, || format!("the status has {told:?}, but the truth is {real:?}"))
    }
}

pub fn require(holds: bool, reason: impl FnOnce() -> String) -> Result<(), String> {
    if holds { Ok(()) } else { Err(reason()) }
}
