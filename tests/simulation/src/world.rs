//! Machines, the network between them, and time.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::rc::Rc;

use pengine_controller::core::{SharedState, StartState};
use pengine_node::term::Term;

use super::agents::{Executor, Fault, Faults, Role};
use super::chance::{Chance, Random};
use super::corosync::Corosync;
use super::daemons::Daemon;
use super::disk::Disk;
use super::judge::Judge;
use super::memo_file::MemoFile;
use super::remotes::{REMOTE, REMOTES, RemoteDaemon};
use super::site::Site;
use super::trace::{Call, Entry, Event};

/// A machine.
#[derive(Debug, Clone, Default)]
pub struct Machine {
    pub is_on: bool,
    pub(super) power_losses: u32,
    pub disk: Disk,
    pub daemon: Option<Daemon>,
    pub(super) remote_daemon: Option<RemoteDaemon>,
    /// The state in which its next daemon joins.
    pub start_state: Option<StartState>,
    /// The version that its daemon claims to have.
    pub pretends: Option<super::daemons::OtherVersion>,
    /// A device has cut it off from its storage.
    pub is_cut_off: bool,
    pub(super) has_hung_corosync: bool,
    /// The services that really run.
    pub services: BTreeMap<String, Role>,
    /// The memo of its last daemon, until a reboot.
    pub memo: MemoFile,
    /// The agents that a crashed daemon has left, and all agents of a remote node.
    pub(super) orphans: Executor,
    /// The power supplies that are switched off.
    pub(super) dead_supplies: BTreeSet<String>,
    /// The terms that its daemons were in since it booted.
    pub(super) terms: BTreeSet<Term>,
    pub(super) boots_at: Option<u64>,
    /// When systemd starts its daemon again.
    pub(super) restarts_at: Option<u64>,
    /// When its watchdog resets it, unless it is fed.
    pub(super) resets_at: Option<u64>,
}

/// A simulated cluster.
#[derive(Debug, Clone)]
pub struct World {
    pub site: Site,
    /// The time in milliseconds.
    pub now: u64,
    pub trace: Vec<Entry>,
    /// All calls of agents, the oldest first.
    pub all_calls: Vec<Call>,
    pub corosync: Corosync,
    /// A service may be active or promoted twice, because the scenario does something that the rules don't protect from.
    pub allows_twice: bool,
    /// The nodes' documents are compared after each message. In a large cluster that would take most of a test's time.
    pub compares_documents: bool,
    /// The agents that are not installed.
    pub missing_agents: BTreeSet<String>,
    /// The exit reasons of failing agents, by resource and action.
    pub reasons: BTreeMap<(String, String), String>,
    /// The first line of the trace.
    pub title: String,
    pub(super) judge: Option<Judge>,
    pub(super) chance: Box<dyn Chance>,
    /// How many steps there were since time has last passed.
    pub(super) steps_at_once: u32,
    pub(super) faults: Faults,
    /// A fault for only the next call of this resource and action.
    pub(super) next_fault: Option<(&'static str, &'static str, Fault)>,
    /// The last number that a request or the run of a daemon has got.
    pub(super) last_number: u64,
    /// The document and the shared state at each position of each term.
    pub(super) documents: BTreeMap<(Term, u64), Rc<(String, SharedState)>>,
    machines: Vec<Machine>,
}

impl World {
    pub(super) fn new(site: Site, configuration: String) -> Self {
        let machine = |_| Machine { disk: Disk::with(configuration.clone()), ..Machine::default() };
        let remotes = REMOTES.iter().filter(|_| site.has_remotes).map(|_| Machine::default());
        let mut world = Self {
            site,
            now: 0,
            trace: Vec::new(),
            all_calls: Vec::new(),
            corosync: Corosync::new(site),
            allows_twice: false,
            compares_documents: site.nodes <= 7,
            missing_agents: BTreeSet::new(),
            reasons: BTreeMap::new(),
            title: format!("{site:?}"),
            judge: None,
            chance: Box::new(Random::new(site.seed)),
            steps_at_once: 0,
            faults: Faults::default(),
            next_fault: None,
            last_number: 0,
            documents: BTreeMap::new(),
            machines: (1..=site.nodes).map(machine).chain(remotes).collect(),
        };
        if site.has_remotes {
            world.boot(REMOTE);
        }
        world
    }

    pub fn nodes(&self) -> RangeInclusive<u32> {
        1..=self.site.nodes
    }

    /// The nodes of any kind.
    pub fn places(&self) -> impl Iterator<Item = u32> + use<> {
        let remotes = if self.site.has_remotes { &REMOTES[..] } else { &[] };
        self.nodes().chain(remotes.iter().map(|(number, ..)| *number))
    }

    fn index_of(&self, node: u32) -> usize {
        (if self.is_remote(node) { self.site.nodes + node - REMOTE } else { node - 1 }) as usize
    }

    pub fn machine(&self, node: u32) -> &Machine {
        &self.machines[self.index_of(node)]
    }

    pub(super) fn disk_and_chance(&mut self, node: u32) -> (&mut Disk, &mut dyn Chance) {
        let index = self.index_of(node);
        (&mut self.machines[index].disk, self.chance.as_mut())
    }

    pub fn machine_mut(&mut self, node: u32) -> &mut Machine {
        let index = self.index_of(node);
        &mut self.machines[index]
    }

    /// Starts what doesn't run yet of a machine, its corosync and its daemon.
    pub fn boot(&mut self, node: u32) {
        if self.is_remote(node) {
            return self.boot_remote(node);
        }
        self.start_corosync(node);
        self.start_daemon(node);
    }

    /// Switches a machine on and starts its corosync, but no daemon.
    pub fn start_corosync(&mut self, node: u32) {
        self.switch_on(node);
        self.corosync.start(self.now, node, self.chance.as_mut());
    }

    /// Ends a node's corosync without a word to the others.
    pub fn end_corosync(&mut self, node: u32) {
        self.corosync.end(self.now, node, self.chance.as_mut());
    }

    pub(super) fn switch_on(&mut self, node: u32) {
        let machine = self.machine_mut(node);
        machine.boots_at = None;
        if !std::mem::replace(&mut machine.is_on, true) {
            machine.dead_supplies.clear();
            self.record(node, Event::Booted);
        }
    }

    /// Cuts a machine's power. The others notice it after corosync's pause.
    pub fn power_off(&mut self, node: u32) {
        self.record(node, Event::PowerLost);
        let machine = self.machine_mut(node);
        (machine.is_on, machine.has_hung_corosync) = (false, false);
        machine.power_losses += 1;
        (machine.daemon, machine.remote_daemon) = (None, None);
        machine.services.clear();
        (machine.memo, machine.orphans) = Default::default();
        machine.terms.clear();
        (machine.boots_at, machine.restarts_at, machine.resets_at) = (None, None, None);
        let now = self.now;
        let (disk, chance) = self.disk_and_chance(node);
        disk.lose_power(now, chance);
        if !self.is_remote(node) {
            self.end_corosync(node);
        }
    }

    /// Cuts a machine's power, and lets it boot again.
    pub fn reset(&mut self, node: u32) {
        self.power_off(node);
        self.boot_soon(node);
    }

    pub(super) fn boot_soon(&mut self, node: u32) {
        self.machine_mut(node).boots_at = self.site.boot_ms.map(|boot_ms| self.now + boot_ms);
    }

    /// Cuts the network between these machines and all others.
    pub fn cut(&mut self, nodes: &[u32]) {
        let part_of = |node: u32| {
            let is_on_its_side = |other: &u32| nodes.contains(other) == nodes.contains(&node);
            self.nodes().filter(|&other| self.corosync.reaches(node, other)).filter(is_on_its_side).collect()
        };
        let parts: BTreeSet<BTreeSet<u32>> = self.nodes().map(part_of).collect();
        self.set_links(parts.into_iter().collect());
    }

    /// Repairs the network.
    pub fn connect(&mut self) {
        self.set_links(vec![self.nodes().collect()]);
    }

    fn set_links(&mut self, links: Vec<BTreeSet<u32>>) {
        self.corosync.set_links(self.now, links.clone(), self.chance.as_mut());
        for part in links {
            part.iter().for_each(|&node| self.record(node, Event::Reaches(part.iter().copied().collect())));
        }
    }
}
