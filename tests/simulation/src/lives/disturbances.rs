//! What happens to a cluster in a life.

use pengine_control::{Change, Dampening, Lifetime, NodeChange, Request, ResourceChange};
use pengine_controller::core::ExitKind;
use pengine_testing::unclean::{OUTPUT, VALUE};

use super::Life;
use super::setup::{Fencing, TICKET, pick};
use crate::agents::Fault;
use crate::site::name;
use crate::tools::{attribute_update, node_change, replacement, resource_change, ticket_change};
use crate::trace::Event;

impl Life {
    fn node(&mut self) -> u32 {
        self.chance.u32(self.world.nodes())
    }

    /// A node, most often one that matters.
    fn victim(&mut self) -> u32 {
        let service = self.service();
        let busy = self.world.promoted(service).into_iter().chain(self.world.active(service)).next();
        let coordinator = self.world.coordinators().first().copied();
        let any = self.node();
        pick(&mut self.chance, &[busy, coordinator, None]).unwrap_or(any)
    }

    fn service(&mut self) -> &'static str {
        pick(&mut self.chance, &self.setup.services)
    }

    pub(super) fn disturb(&mut self) {
        match self.chance.u8(..10) {
            0..4 => self.disturb_node(),
            4..6 => self.disturb_service(),
            6..9 => self.administer(),
            _ => self.disturb_surroundings(),
        }
    }

    fn disturb_node(&mut self) {
        let node = self.victim();
        // Without fencing the cluster takes the services of a lost node for stopped (NODE-8), so only its power may fail.
        let kinds = if self.setup.fencing == Fencing::Off { 6 } else { 13 };
        // A node that leaves its services running isn't reset by its watchdog (STON-8), and needs fencing when they become
        // managed (NODE-36). So without a device, no node leaves while there may be maintenance.
        let may_leave = self.has_device() || !self.episode.has_maintenance;
        match self.chance.u8(..kinds) {
            0 => self.world.power_off(node),
            1 => self.world.reset(node),
            2 if may_leave => {
                self.episode.has_leaving = true;
                self.world.stop_daemon(node);
            }
            2 | 3 => self.world.hang_daemon(node, self.chance.u64(1_000..6_000)),
            4 if self.chance.bool() => self.world.nodes().for_each(|node| self.world.start_corosync(node)),
            4 => self.world.nodes().for_each(|node| self.world.boot(node)),
            5 if self.chance.u8(..4) == 0 => self.world.nodes().for_each(|node| self.world.reset(node)),
            5 => self.world.reset(node),
            6 => self.world.kill_daemon(node),
            7 => self.world.crash_daemon(node),
            8 => self.world.hang_daemon(node, self.chance.u64(15_000..120_000)),
            9 | 10 => {
                let other = if self.chance.bool() { self.node() } else { node };
                self.world.cut(&[node, other]);
            }
            11 => {
                self.world.cut(&[node]);
                self.world.run_for(self.chance.u64(..2 * self.setup.site.pause_ms()));
                self.world.connect();
            }
            _ => {
                self.world.judge().fencing.request(node);
                self.world.judge().stops.allow_node(node);
                self.send(node_change(node, NodeChange::Fence));
            }
        }
    }

    fn has_device(&self) -> bool {
        !matches!(self.setup.fencing, Fencing::Off | Fencing::Watchdog)
    }

    fn disturb_service(&mut self) {
        let (service, any) = (self.service(), self.node());
        let node = self.world.promoted(service).into_iter().chain(self.world.active(service)).next().unwrap_or(any);
        let place = pick(&mut self.chance, &[Some(node), Some(node), Some(any), None]);
        let slow = Fault::Takes(self.chance.u64(1_000..9_000));
        let failing = pick(&mut self.chance, &[Fault::Exits(1), Fault::Exits(1), Fault::Holds]);
        let (action, fault) = match (self.chance.u8(..10), service) {
            (0, _) if self.chance.bool() => return self.world.crash_service(node, service),
            (0, _) => {
                let kind = pick(&mut self.chance, &[ExitKind::Crash, ExitKind::Clean, ExitKind::Unknown]);
                return self.world.exit_process(node, service, kind);
            }
            (1, _) => return self.world.fault(place, service, "monitor", failing),
            (2..6, "ping") => return self.world.fault(place, service, "monitor", Fault::Lies),
            (2, _) => ("start", pick(&mut self.chance, &[failing, Fault::Exits(7), Fault::Lies])),
            (3, "db") => ("promote", pick(&mut self.chance, &[failing, Fault::Exits(7)])),
            (3, "vm") => (pick(&mut self.chance, &["migrate_to", "migrate_from", "reload-agent"]), failing),
            (4, "db") => (pick(&mut self.chance, &["demote", "pre-promote", "post-start"]), failing),
            // Without fencing a failed stop blocks the service until a person repairs it (NODE-10).
            (5, _) if self.setup.fencing != Fencing::Off => ("stop", failing),
            (_, "db") => (pick(&mut self.chance, &["start", "promote", "pre-promote", "monitor", "stop"]), slow),
            (_, "vm") => (pick(&mut self.chance, &["migrate_to", "migrate_from", "monitor"]), slow),
            _ => (pick(&mut self.chance, &["start", "stop", "monitor"]), slow),
        };
        self.world.fault(place, service, action, fault);
        // The fault shows only if something makes the cluster call the action.
        match action {
            "migrate_to" | "migrate_from" => self.move_service(service, any),
            "reload-agent" => self.change_parameters(|life| life.setup.level += 1),
            _ => self.world.crash_service(node, service),
        }
        if self.chance.bool() {
            self.world.run_while(40_000, |world| !world.is_calling(service, action));
            self.disturb_node();
        }
    }

    fn disturb_surroundings(&mut self) {
        let node = self.node();
        match self.chance.u8(..4) {
            0 => self.world.machine_mut(node).disk.is_full = true,
            1 => self.world.corosync.set_device_reachable(self.world.now, false, self.world.chance.as_mut()),
            2 => self.world.fault(self.chance.bool().then_some(node), "power", "reboot", Fault::Exits(1)),
            _ => self.world.fault(None, "power", "reboot", Fault::Takes(self.chance.u64(1_000..30_000))),
        }
        self.disturb_node();
    }

    fn administer(&mut self) {
        let (node, service) = (self.victim(), self.service());
        let is_primitive = !matches!(service, "db" | "ping");
        match self.chance.u8(..13) {
            0 => {
                self.world.judge().stops.allow_node(node);
                self.send(node_change(node, NodeChange::Standby { on: true }));
            }
            1 if is_primitive => self.move_service(service, node),
            2 if is_primitive => {
                self.world.judge().stops.allow_resource(service);
                let change = pick(&mut self.chance, &[&ResourceChange::Restart, &ResourceChange::Stop]).clone();
                // A restart counts as a change of the parameters, after which the scheduler forgets failures.
                self.world.judge().failures.are_cleaned |= change == ResourceChange::Restart;
                self.send(resource_change(service, change));
            }
            3 => {
                self.world.judge().failures.are_cleaned = true;
                self.send(resource_change(service, ResourceChange::Cleanup { node: None }));
            }
            4 => {
                self.world.judge().failures.are_cleaned = true;
                self.world.record(node, Event::Note(format!("is asked to refresh {service}")));
                self.world.request(node, Request::Refresh { resource: service.to_owned(), node: None });
            }
            5 if self.setup.has("mail") => {
                self.world.judge().stops.allow_resource("mail");
                self.send(ticket_change(TICKET, false));
            }
            6 if self.has_device() || !self.episode.has_leaving => {
                self.episode.has_maintenance = true;
                if self.chance.bool() {
                    self.reconfigure(|life| life.setup.is_in_maintenance ^= true);
                } else {
                    self.world.judge().notifications.in_maintenance.insert(node);
                    self.send(node_change(node, NodeChange::Maintenance { on: true }));
                }
            }
            7 => self.change_parameters(|life| life.setup.level += 1),
            8 => {
                self.world.judge().stops.allow_resource("vm");
                self.change_parameters(|life| life.setup.path += 1);
            }
            9 => self.mark(node),
            _ => self.set_attribute(node),
        }
    }

    fn move_service(&mut self, service: &str, node: u32) {
        self.world.judge().stops.allow_resource(service);
        self.send(resource_change(service, ResourceChange::Move { node: Some(name(node)) }));
    }

    /// Replaces the configuration by a changed one.
    fn reconfigure(&mut self, change: impl FnOnce(&mut Self)) {
        change(self);
        self.episode.may_lose_changes = true;
        let change = self.replacement();
        self.send(change);
    }

    /// The scheduler then clears the failures of `vm`, even if the parameter only needs a reload (HIST-70).
    fn change_parameters(&mut self, change: impl FnOnce(&mut Self)) {
        self.world.judge().failures.changed.insert("vm".to_owned());
        self.reconfigure(change);
    }

    /// The change that replaces the configuration. It has no nodes, so permanent promotion scores get lost.
    pub(super) fn replacement(&mut self) -> Change {
        if self.setup.has_permanent_scores {
            self.world.judge().stops.allow_resource("db");
        }
        replacement(&self.setup.configuration())
    }

    /// Sends a change to any node, and doesn't wait for the reply.
    fn send(&mut self, change: Change) {
        let (node, is_forced) = (self.node(), !change.is_of_state() && self.chance.u8(..4) == 0);
        self.episode.is_reconfigured |= !change.is_of_state();
        let text = if let Change::Cib(_) = change { format!("{:?}", self.setup) } else { format!("{change:?}") };
        self.world.record(node, Event::Note(format!("is asked for {text}, forced: {is_forced}")));
        self.world.request_change(node, change, is_forced);
    }

    /// Makes a change that must last if the cluster acknowledges it.
    fn mark(&mut self, node: u32) {
        let mark = format!("mark-{}", self.world.now);
        let change = NodeChange::Attribute { name: mark.clone(), value: Some(VALUE.to_owned()), lifetime: Lifetime::Forever };
        let request = self.world.request_change(node, node_change(1, change), false);
        self.episode.open_marks.push((node, request, mark));
    }

    /// Sets a private or a dampened attribute, as an agent does.
    fn set_attribute(&mut self, node: u32) {
        let value = format!("{}{VALUE}{OUTPUT}", self.world.now);
        let (name, dampening) =
            pick(&mut self.chance, &[("note", None), ("load", Some(Dampening { delay_ms: 15_000, anew: false }))]);
        self.world.record(node, Event::Note(format!("sets {name}={value:?}")));
        let update = attribute_update(name, Some(&value), Lifetime::Reboot, dampening.is_none(), dampening);
        self.world.request(node, Request::Agent(update));
    }
}
