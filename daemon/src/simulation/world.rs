//! Machines, the network between them, and time.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use fastrand::Rng;

use super::agents::{Executor, Faults, Role};
use super::corosync::Corosync;
use super::daemons::Daemon;
use super::disk::Disk;
use super::judge::Judge;
use super::site::Site;
use super::trace::{Call, Entry, Event};
use crate::core::StartState;
use crate::node::Memo;
use crate::term::Term;
use crate::worker::StartedInstance;

/// So many steps within one millisecond mean that the daemons never come to rest.
const MOST_STEPS: u32 = 20_000;

/// A machine.
#[derive(Debug, Default)]
pub struct Machine {
    pub is_on: bool,
    pub(super) power_losses: u32,
    pub disk: Disk,
    pub daemon: Option<Daemon>,
    /// The state in which its next daemon joins.
    pub start_state: Option<StartState>,
    /// The versions of the protocol that it claims to support, like another version of the daemon.
    pub speaks: Option<(u32, u32)>,
    /// A device has cut it off from its storage.
    pub is_cut_off: bool,
    /// The services that really run.
    pub(super) services: BTreeMap<String, Role>,
    /// What its daemons keep of started instances until a reboot.
    pub(super) started: BTreeMap<String, StartedInstance>,
    /// The memo of its last daemon, until a reboot.
    pub(super) memo: Option<Memo>,
    /// The agents that a crashed daemon has left.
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

impl Machine {
    fn deadline(&self) -> Option<u64> {
        let daemon = self.daemon.as_ref().and_then(Daemon::deadline);
        [daemon, self.orphans.deadline(), self.disk.deadline(), self.boots_at, self.restarts_at, self.resets_at]
            .into_iter()
            .flatten()
            .min()
    }
}

/// A simulated cluster.
#[derive(Debug)]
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
    /// The first line of the trace.
    pub title: String,
    pub(super) judge: Option<Judge>,
    pub(super) chance: Rng,
    pub(super) faults: Faults,
    /// The last number that a request or the run of a daemon has got.
    pub(super) last_number: u64,
    /// The digest of the document at some positions of each term.
    pub(super) documents: BTreeMap<(Term, u64), u64>,
    machines: Vec<Machine>,
}

impl World {
    pub(super) fn new(site: Site, configuration: String) -> Self {
        let mut chance = Rng::with_seed(site.seed.unwrap_or(1));
        let machine = |_| Machine { disk: Disk::with(configuration.clone()), ..Machine::default() };
        Self {
            site,
            now: 0,
            trace: Vec::new(),
            all_calls: Vec::new(),
            corosync: Corosync::new(site, chance.fork()),
            allows_twice: false,
            title: format!("{site:?}"),
            judge: None,
            chance,
            faults: Faults::default(),
            last_number: 0,
            documents: BTreeMap::new(),
            machines: (1..=site.nodes).map(machine).collect(),
        }
    }

    pub fn nodes(&self) -> RangeInclusive<u32> {
        1..=self.site.nodes
    }

    pub fn machine(&self, node: u32) -> &Machine {
        &self.machines[node as usize - 1]
    }

    pub fn machine_mut(&mut self, node: u32) -> &mut Machine {
        &mut self.machines[node as usize - 1]
    }

    /// Starts what doesn't run yet of a machine, its corosync and its daemon.
    pub fn boot(&mut self, node: u32) {
        self.start_corosync(node);
        self.start_daemon(node);
    }

    /// Switches a machine on and starts its corosync, but no daemon.
    pub fn start_corosync(&mut self, node: u32) {
        let machine = self.machine_mut(node);
        machine.boots_at = None;
        if !std::mem::replace(&mut machine.is_on, true) {
            machine.dead_supplies.clear();
            self.record(node, Event::Booted);
        }
        self.corosync.start(self.now, node);
    }

    /// Cuts a machine's power. The others notice it after corosync's pause.
    pub fn power_off(&mut self, node: u32) {
        self.record(node, Event::PowerLost);
        let machine = self.machine_mut(node);
        machine.is_on = false;
        machine.power_losses += 1;
        machine.daemon = None;
        machine.disk.close();
        machine.services.clear();
        machine.started.clear();
        (machine.memo, machine.orphans) = (None, Executor::default());
        machine.terms.clear();
        (machine.boots_at, machine.restarts_at, machine.resets_at) = (None, None, None);
        self.corosync.end(self.now, node);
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
        self.corosync.set_links(self.now, links.clone());
        for part in links {
            part.iter().for_each(|&node| self.record(node, Event::Reaches(part.iter().copied().collect())));
        }
    }

    /// How long something takes this time, in milliseconds.
    pub(super) fn duration(&mut self, usual_ms: u64) -> u64 {
        match self.site.seed {
            None => usual_ms,
            Some(_) if self.chance.u8(..10) == 0 => self.chance.u64(..usual_ms * 200),
            Some(_) => self.chance.u64(..usual_ms * 3),
        }
    }

    /// Lets time pass.
    pub fn run_for(&mut self, span_ms: u64) {
        self.run_while(span_ms, |_| true);
    }

    /// Lets time pass until something is true. Fails if that takes longer than the limit.
    #[track_caller]
    pub fn run_until(&mut self, limit_ms: u64, mut is_reached: impl FnMut(&Self) -> bool) {
        assert!(self.run_while(limit_ms, |world| !is_reached(world)), "it has not happened within {limit_ms} ms");
    }

    /// Lets time pass while something is true, but no longer than the limit. Returns whether it has become false.
    pub fn run_while(&mut self, limit_ms: u64, mut goes_on: impl FnMut(&Self) -> bool) -> bool {
        let (end, mut steps) = (self.now + limit_ms, 0);
        while goes_on(self) {
            let next = self.machines.iter().filter_map(Machine::deadline).chain(self.corosync.deadline()).min();
            let Some(next) = next.filter(|&next| next <= end) else {
                self.now = end;
                return !goes_on(self);
            };
            steps = if next > self.now { 0 } else { steps + 1 };
            assert!(steps < MOST_STEPS, "the daemons never come to rest");
            self.now = self.now.max(next);
            for (group, heard) in self.corosync.advance(self.now) {
                self.tell(&group, &heard);
            }
            self.nodes().for_each(|node| self.turn(node));
        }
        true
    }

    /// Lets a machine do what is due.
    fn turn(&mut self, node: u32) {
        let now = self.now;
        let is_due = |moment: Option<u64>| moment.is_some_and(|moment| moment <= now);
        let machine = self.machine(node);
        if is_due(machine.resets_at) {
            self.record(node, Event::WatchdogReset);
            self.reset(node);
        } else if is_due(machine.boots_at) || is_due(machine.restarts_at) {
            self.boot(node);
        } else if is_due(machine.disk.deadline()) {
            let has_some_room = self.chance.bool();
            if let Some(event) = self.machine_mut(node).disk.finish(has_some_room) {
                self.post(node, event);
            }
        } else if is_due(machine.orphans.deadline()) {
            self.advance_orphans(node);
        } else if is_due(machine.daemon.as_ref().and_then(Daemon::deadline)) {
            self.advance_agents(node);
            self.advance_daemon(node);
        }
    }
}
