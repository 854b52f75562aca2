//! A cluster with drawn settings, and what people and services do to it.

use fastrand::Rng;
use pengine::record::has_failed_stop;
use pengine_control::{AgentRequest, Change, Dampening, Lifetime, NodeChange, Request, ResourceChange};
use pengine_controller::core::{Checks, RequestId, Terms};

use super::configuration::{Configuration, MARK, SERVICES, TICKET};
use super::settings::{self, Setting};
use crate::agents::Fault;
use crate::chance::Enumerated;
use crate::site::{Site, name};
use crate::tools::{node_change, replacement, resource_change, ticket_change};
use crate::trace::Event;
use crate::world::World;

/// In this time each monitor runs twice, and each drawn wait ends, in milliseconds.
pub const QUIET_MS: u64 = 45_000;
/// Some settings make the scheduler repeat actions for ever, so a cluster gets only this long to come to rest.
const RESTLESS_MS: u64 = 400_000;
/// A private attribute.
pub const NOTE: &str = "note";

/// What a person or an agent asks for.
#[derive(Debug, Clone)]
pub enum Wish {
    Change(Change),
    Tool(AgentRequest),
    Refresh(&'static str),
}

pub struct Life {
    pub world: World,
    pub chance: Rng,
    /// All that were drawn. The cluster starts with some of them, and gets the others while it runs.
    settings: Vec<Setting>,
    configuration: Configuration,
}

impl Life {
    /// A cluster with a past, which is about to react to one more event.
    pub fn new(seed: u64) -> Self {
        let mut chance = Rng::with_seed(seed);
        let settings = settings::draw(seed, &mut chance);
        // These rename the instances of a clone, which the simulated agents would take for other services.
        let is_fixed = |setting: &Setting| matches!(setting.name, "globally-unique" | "clone-node-max");
        let configuration = Configuration::new(
            settings.iter().copied().filter(|setting| chance.bool() || is_fixed(setting)).collect(),
            &mut chance,
        );
        let site = Site { has_remotes: configuration.has_remote, ..Site::of(chance.u32(2..=3)) };
        let mut world = site.off(&configuration.xml());
        world.title = format!("PENGINE_SEED={seed}: {settings:?}\nat first {configuration:?}");
        (world.chance, world.compares_documents) = (Box::new(Enumerated::default()), false);
        let mut life = Self { world, chance, settings, configuration };
        life.world.allows_twice = life.has_any(&[("on-fail", "ignore"), ("requires", "nothing"), ("requires", "quorum")]);
        life.begin();
        let events = life.chance.u8(1..=3);
        let completion = life.chance.u8(..events);
        for event in 0..events {
            life.world.come_to_rest();
            life.world.next_fault = None;
            life.disturb(event == completion);
        }
        life
    }

    pub fn has_any(&self, values: &[(&str, &str)]) -> bool {
        self.settings.iter().any(|setting| values.contains(&(setting.name, setting.value)))
    }

    fn begin(&mut self) {
        self.world.nodes().for_each(|node| self.world.boot(node));
        self.world.run_for(1_000);
        self.world.change(1, ticket_change(TICKET, true));
        for (node, attribute) in self.world.nodes().flat_map(|node| [(node, MARK), (node, NOTE)]) {
            self.world.tool(node, update(node, attribute, Some("1")));
        }
    }

    fn service(&mut self) -> &'static str {
        if self.chance.bool() { self.configuration.subject } else { self.chance.choice(SERVICES).unwrap() }
    }

    fn disturb(&mut self, completes_settings: bool) {
        let service = self.service();
        let action = self.chance.choice(["start", "stop", "promote", "demote", "start", "stop", "migrate_to"]).unwrap();
        let faults = [Fault::Takes(700), Fault::Takes(8_000), Fault::Takes(8_000), Fault::Exits(1), Fault::Holds];
        self.world.next_fault = Some((service, action, self.chance.choice(faults).unwrap()));
        let place = self.chance.choice(self.world.active(service)).filter(|_| self.chance.u8(..3) == 0);
        let wish = match place {
            _ if completes_settings => {
                self.configuration.settings.clone_from(&self.settings);
                Wish::Change(replacement(&self.configuration.xml()))
            }
            Some(node) => return self.world.lose_service(node, service),
            None => {
                let node = self.chance.u32(self.world.nodes());
                self.wish_about(node)
            }
        };
        if let Some(node) = self.chance.choice(self.world.online()) {
            // Without probes, the cleanup of a failed stop makes the cluster forget a running service.
            let is_cleanup = matches!(wish, Wish::Change(Change::Resource { change: ResourceChange::Cleanup { .. }, .. }));
            self.world.allows_twice |=
                is_cleanup && self.forbids_probes() && self.world.document(node).root().descendants().any(has_failed_stop);
            let request = self.world.send_wish(node, wish);
            self.world.run_while(QUIET_MS, |world| world.reply(node, request).is_none());
        }
    }

    /// A wish, most often one that concerns a node.
    pub fn wish_about(&mut self, node: u32) -> Wish {
        let (service, named) = (self.service(), Some(name(node)));
        let whole = if service == "db" { "dbs" } else { service };
        Wish::Change(match self.chance.u8(..13) {
            0 => node_change(node, NodeChange::Standby { on: true }),
            1 => node_change(node, NodeChange::Maintenance { on: true }),
            2 => resource_change(whole, ResourceChange::Move { node: named }),
            3 => resource_change(whole, ResourceChange::Ban { node: named }),
            4 => resource_change(whole, ResourceChange::Stop),
            5 => resource_change(whole, ResourceChange::Restart),
            6 | 7 => resource_change(whole, ResourceChange::Cleanup { node: named.filter(|_| self.chance.bool()) }),
            8 => {
                *(if self.chance.bool() { &mut self.configuration.level } else { &mut self.configuration.path }) += 1;
                replacement(&self.configuration.xml())
            }
            // Where probes are forbidden, a refresh makes the cluster forget a running service, as it does under Pacemaker.
            9 if !self.forbids_probes() => return Wish::Refresh(if self.chance.u8(..4) == 0 { "power" } else { whole }),
            _ => {
                let attribute = self.chance.choice([MARK, MARK, NOTE, "load"]).unwrap();
                return Wish::Tool(update(node, attribute, self.chance.choice([None, Some("2"), Some("value++")]).unwrap()));
            }
        })
    }

    pub fn forbids_probes(&self) -> bool {
        self.has_any(&[("resource-discovery", "never"), ("resource-discovery", "exclusive"), ("enable-startup-probes", "false")])
    }
}

fn update(node: u32, attribute: &str, value: Option<&str>) -> AgentRequest {
    AgentRequest::SetAttribute {
        name: attribute.to_owned(),
        value: value.map(str::to_owned),
        node: Some(name(node)),
        lifetime: Lifetime::Reboot,
        private: attribute == NOTE,
        dampening: (attribute == "load").then_some(Dampening { delay_ms: 5_000, anew: false }),
    }
}

impl World {
    /// Sends a wish to a node. Drawn settings may contradict each other, so no check refuses it.
    pub(super) fn send_wish(&mut self, node: u32, wish: Wish) -> RequestId {
        let text = if let Wish::Change(Change::Cib(_)) = wish { "another configuration".to_owned() } else { format!("{wish:?}") };
        self.record(node, Event::Note(format!("is asked for {text}")));
        match wish {
            Wish::Change(change) => {
                let details = Terms { checks: Checks::Nothing, ..Terms::default() };
                self.request_with(node, Request::Change { change, dry_run: false }, details)
            }
            Wish::Tool(request) => self.request(node, Request::Agent(request)),
            Wish::Refresh(resource) => self.request(node, Request::Refresh { resource: resource.to_owned(), node: None }),
        }
    }

    /// Lets a service die, and waits until a monitor begins to look for it.
    fn lose_service(&mut self, node: u32, service: &str) {
        self.crash_service(node, service);
        self.run_while(QUIET_MS, |world| !world.running_calls(node).any(|call| call.resource == service));
    }

    /// Waits until only monitors have run for a while. Returns whether that has happened.
    pub(super) fn come_to_rest(&mut self) -> bool {
        let (begin_ms, end_ms) = (self.now, self.now + RESTLESS_MS);
        while self.now < end_ms {
            let is_work = |event: &Event| match event {
                Event::Began(call) | Event::Ended(call) => self.all_calls[*call].action != "monitor",
                event => !matches!(event, Event::Published(_)),
            };
            let last_ms = self.trace.iter().rfind(|entry| is_work(&entry.event)).map_or(0, |entry| entry.at_ms).max(begin_ms);
            let is_busy = self.places().flat_map(|node| self.running_calls(node)).any(|call| call.action != "monitor");
            if !is_busy && last_ms + QUIET_MS <= self.now {
                return true;
            }
            self.run_for((last_ms + QUIET_MS).saturating_sub(self.now).max(1_000));
        }
        false
    }
}
