//! The end of an episode: people repair machines and agents, and the cluster must recover.

use std::collections::{BTreeMap, BTreeSet};

use pengine::record::ticket_states;
use pengine_control::{ClusterStatus, Reply, TransitionState};
use pengine_testing::unclean::VALUE;

use super::Life;
use super::setup::TICKET;
use crate::core::base_name;
use crate::simulation::agents::Role;
use crate::simulation::site::{Quorum, name};
use crate::simulation::tools::ticket_change;
use crate::simulation::trace::Event;

/// How long a recovery may take, in milliseconds. It is too short for the cluster's own recheck to hide a fault.
const RECOVERY_MS: u64 = 800_000;
/// How often people look at the cluster, in milliseconds. Each monitor runs in this time, and each delay of an attribute ends.
const LOOK_MS: u64 = 40_000;

impl Life {
    pub(super) fn recover(&mut self) {
        self.world.record(0, Event::Note("all is repaired".to_owned()));
        self.world.mend();
        self.world.connect();
        self.world.corosync.set_device_reachable(self.world.now, true);
        for node in self.world.nodes() {
            self.world.machine_mut(node).disk.is_full = false;
        }
        let end = self.world.now + RECOVERY_MS;
        loop {
            for node in self.world.nodes().filter(|&node| self.is_fenced_unnoticed(node)).collect::<Vec<_>>() {
                self.world.reset(node);
            }
            let stopped: Vec<u32> = self.world.nodes().filter(|&node| self.world.daemon(node).is_none()).collect();
            stopped.into_iter().for_each(|node| self.world.boot(node));
            let first_call = self.world.all_calls.len();
            self.world.run_for(LOOK_MS);
            let rest = self.is_whole().and_then(|()| self.undo_changes()).and_then(|()| self.is_at_rest(first_call));
            match rest {
                Ok(()) => break,
                Err(reason) => assert!(self.world.now < end, "the cluster doesn't recover: {reason}"),
            }
        }
        self.world.judge_rest();
        self.world.record(0, Event::Note("the cluster is at rest".to_owned()));
        self.episode = Default::default();
    }

    /// Whether a node has lost its storage, and the caller of the device has ended before the node heard of it. Only running
    /// daemons remember a fencing (STON-41), so a person may have to reboot the node.
    fn is_fenced_unnoticed(&self, node: u32) -> bool {
        let mut ended = BTreeSet::new();
        for entry in self.world.trace.iter().rev().filter(|_| self.world.machine(node).is_cut_off) {
            match entry.event {
                Event::PowerLost | Event::DaemonEnded { .. } => ended.extend([entry.node]),
                Event::Fenced(_, caller) if entry.node == node => return ended.contains(&caller) && !ended.contains(&node),
                _ => {}
            }
        }
        false
    }

    /// Whether all nodes are in one term, and stay.
    fn is_whole(&self) -> Result<(), String> {
        let stays = |node| self.world.daemon(node).filter(|daemon| !self.episode.leaving.contains(&daemon.run));
        let terms: BTreeSet<_> = self.world.nodes().map(|node| stays(node)?.node.term()).collect();
        let is_calm = self.world.nodes().all(|node| self.world.is_responsive(node));
        require(terms.len() == 1 && !terms.contains(&None) && is_calm, || format!("the terms are {terms:?}"))
    }

    /// Allows all services to run again. It fails if there was something to do.
    fn undo_changes(&mut self) -> Result<(), String> {
        self.check_marks();
        let is_granted = |state: &BTreeMap<String, String>| state.get("granted").is_some_and(|value| value == "true");
        if self.setup.has("mail") && !ticket_states(self.world.document(1)).get(TICKET).is_some_and(is_granted) {
            // The ticket may have ended with the daemons that knew it (NODE-22).
            self.world.request_change(1, ticket_change(TICKET, true), false);
            return Err("the ticket isn't granted".to_owned());
        }
        if self.episode.is_reconfigured {
            self.setup.is_in_maintenance = false;
            let change = self.replacement();
            let request = self.world.request_change(1, change, false);
            self.world.record(1, Event::Note("is asked for the usual configuration".to_owned()));
            self.world.run_while(LOOK_MS, |world| world.reply(1, request).is_none());
            self.episode.is_reconfigured = !matches!(self.world.reply(1, request), Some(Reply::Changed { .. }));
            self.episode.may_lose_changes = true;
            return Err("the configuration can't be replaced".to_owned());
        }
        Ok(())
    }

    /// A refused change never takes effect. An acknowledged one lasts, unless a minority can have quorum (NODE-20, NODE-26).
    fn check_marks(&mut self) {
        self.read_replies();
        let both_can = self.setup.site.quorum != Quorum::Majority || self.setup.policy == "ignore";
        for mark in std::mem::take(&mut self.episode.refused_marks) {
            assert!(self.world.permanent_attribute(1, &mark).is_none(), "{mark} was refused and is in effect");
        }
        for mark in std::mem::take(&mut self.episode.marks).iter().filter(|_| !both_can && !self.episode.may_lose_changes) {
            assert!(self.world.permanent_attribute(1, mark) == Some(VALUE), "{mark} was acknowledged and is lost");
        }
    }

    /// Whether all services run and are watched, the cluster has done nothing else since a call, and its status is true.
    fn is_at_rest(&mut self, first_call: usize) -> Result<(), String> {
        let world = &self.world;
        let calls = &world.all_calls[first_call..];
        for &service in &self.setup.services {
            let (active, promoted) = (world.active(service), world.promoted(service));
            let copies = if matches!(service, "db" | "ping") { world.nodes().count() } else { 1 };
            let runs = active.len() == copies && promoted.len() == usize::from(service == "db");
            require(runs, || format!("{service} is active on {active:?}, and promoted on {promoted:?}"))?;
            for node in active {
                let watches = calls.iter().any(|call| call.node == node && call.resource == service && call.action == "monitor");
                require(watches, || format!("EXEC-4: no monitor watches {service} on n{node}"))?;
            }
        }
        let lately = |began_ms: u64| began_ms + LOOK_MS / 2 > world.now;
        let last = calls.iter().rfind(|call| call.action != "monitor" && lately(call.began_ms));
        require(last.is_none(), || format!("it still works: {last:?}"))?;
        let node = self.chance.u32(world.nodes());
        let request = self.world.request(node, pengine_control::Request::Status);
        self.world.run_while(LOOK_MS, |world| world.reply(node, request).is_none());
        let Some(Reply::Status(status)) = self.world.reply(node, request) else { return Err("there is no status".to_owned()) };
        self.is_true(status).map_err(|reason| format!("{reason}\n{}", status.text))?;
        self.is_whole()
    }

    /// Whether a status shows a cluster without failures, and each service where it really runs.
    fn is_true(&self, status: &ClusterStatus) -> Result<(), String> {
        require(status.transition.state == TransitionState::Idle, || format!("{:?}", status.transition))?;
        require(status.have_quorum && status.nodes.iter().all(|node| node.online && !node.unclean), || {
            "a node is missing".to_owned()
        })?;
        require(status.failures.is_empty(), || "failures don't expire".to_owned())?;
        let services = status.resources.iter().filter(|resource| self.setup.has(base_name(&resource.id)));
        let told = services.filter_map(|found| Some((base_name(&found.id), found.node.clone()?, found.role == "Promoted")));
        let real = self.world.nodes().flat_map(|node| {
            self.world.machine(node).services.iter().map(move |(id, role)| (id.as_str(), name(node), *role == Role::Promoted))
        });
        let (told, real): (BTreeSet<_>, BTreeSet<_>) = (told.collect(), real.collect());
        require(told == real, || format!("the status has {told:?}, but the truth is {real:?}"))
    }
}

fn require(holds: bool, reason: impl FnOnce() -> String) -> Result<(), String> {
    if holds { Ok(()) } else { Err(reason()) }
}
