//! Thousands of simulated runs of a standalone daemon: agents fail, hang and lie, the disk fails, and people change their
//! minds.

use fastrand::Rng;
use pengine_control::{AgentRequest, Change, Dampening, Lifetime, NodeChange, Refusal, Reply, Request, ResourceChange, Version};
use pengine_controller::core::RequestId;
use pengine_testing::lives;

use super::Alone;

/// How many runs there are by default.
const LIVES: u64 = 200;
/// How many random events a run has.
const STEPS: usize = 40;

const RESOURCES: [&str; 4] = ["ip", "web", "db", "queue"];

/// A group of two, and two resources with orders and different ways to fail.
const CONFIGURATION: &str = r#"
    <group id="site">
      <primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <operations><op id="ip-m" name="monitor" interval="10s"/></operations>
      </primitive>
      <primitive id="web" class="ocf" provider="heartbeat" type="apache">
        <meta_attributes id="web-meta"><nvpair id="web-threshold" name="migration-threshold" value="3"/></meta_attributes>
        <operations><op id="web-m" name="monitor" interval="7s"/></operations>
      </primitive>
    </group>
    <primitive id="db" class="ocf" provider="heartbeat" type="pgsql">
      <operations>
        <op id="db-m" name="monitor" interval="5s" on-fail="restart"/><op id="db-stop" name="stop" interval="0" timeout="30s"/>
      </operations>
    </primitive>
    <primitive id="queue" class="lsb" type="queue">
      <operations><op id="queue-m" name="monitor" interval="11s" on-fail="ignore"/></operations>
    </primitive>"#;

/// A run, and what the test remembers of it.
struct Life {
    world: Alone,
    chance: Rng,
    waiting: Vec<RequestId>,
    /// The requests that change the configuration.
    saves: Vec<RequestId>,
    acknowledged: Version,
}

impl Life {
    fn new(seed: u64) -> Self {
        let mut chance = Rng::with_seed(seed);
        let options = r#"<nvpair id="fatal" name="start-failure-is-fatal" value="false"/>"#;
        let mut world = Alone::with_seed(CONFIGURATION, if chance.bool() { options } else { "" }, Some(seed ^ 0x5eed));
        // The daemon adds its node to the configuration.
        world.run_for(2_000);
        Self { world, chance, waiting: Vec::new(), saves: Vec::new(), acknowledged: Version::default() }
    }

    fn live(&mut self) {
        for _ in 0..STEPS {
            self.step();
            let pause = self.chance.u64(..8_000);
            self.world.run_for(pause);
            self.read_replies();
        }
        self.recover();
    }

    fn resource(&mut self) -> &'static str {
        RESOURCES[self.chance.usize(..RESOURCES.len())]
    }

    fn step(&mut self) {
        let name = self.resource();
        let action = ["start", "stop", "monitor"][self.chance.usize(..3)];
        match self.chance.u8(..12) {
            0 | 1 => self.world.kill(name),
            2 => self.world.fail(name, action, [1, 2, 5, 6][self.chance.usize(..4)], "it does not want to"),
            3 => self.world.hang(name, action),
            4 => self.world.lie(name),
            5..=6 => self.world.mend(name),
            7 => self.world.break_disk(),
            8 => self.world.mend_disk(),
            _ => self.ask(),
        }
    }

    fn ask(&mut self) {
        let resource = [self.resource(), "site"][self.chance.usize(..2)].to_owned();
        let node = Some("n1".to_owned());
        let change = match self.chance.u8(..10) {
            0 => ResourceChange::Start,
            1 => ResourceChange::Stop,
            2 => ResourceChange::Restart,
            3 => ResourceChange::Ban { node },
            4 => ResourceChange::Clear { node: None },
            5 => ResourceChange::Manage,
            6 => ResourceChange::Unmanage,
            7 => ResourceChange::Cleanup { node },
            number => return self.ask_about_node(number),
        };
        let change = Change::Resource { resource, change };
        let dry_run = self.chance.u8(..4) == 0;
        let is_saved = !change.is_of_state();
        let request = self.world.request(Request::Change { change, dry_run });
        self.saves.extend(is_saved.then_some(request));
        self.waiting.push(request);
    }

    fn ask_about_node(&mut self, number: u8) {
        let on = self.chance.bool();
        let change = if number == 8 { NodeChange::Standby { on } } else { NodeChange::Maintenance { on } };
        let change = Change::Node { node: "n1".to_owned(), change };
        let attribute = AgentRequest::SetAttribute {
            name: "load".to_owned(),
            value: Some(self.chance.u8(..3).to_string()),
            node: None,
            lifetime: if on { Lifetime::Forever } else { Lifetime::Reboot },
            private: false,
            dampening: self.chance.bool().then_some(Dampening { delay_ms: 3_000, anew: false }),
        };
        for request in [Request::Change { change, dry_run: false }, Request::Agent(attribute)] {
            let request = self.world.request(request);
            self.saves.push(request);
            self.waiting.push(request);
        }
    }

    /// Acknowledged changes are saved.
    fn read_replies(&mut self) {
        let waiting = std::mem::take(&mut self.waiting);
        for request in waiting {
            match self.world.reply(request) {
                None => self.waiting.push(request),
                // A change of the state names the present version, which an agent may have made with a full disk (NODE-20).
                Some(Reply::Changed { version }) if self.saves.contains(&request) => {
                    self.acknowledged = self.acknowledged.max(version);
                }
                Some(Reply::Changed { .. } | Reply::Plan { .. } | Reply::Agent(_)) => {}
                Some(Reply::Refused(Refusal::NotSaved { .. } | Refusal::Invalid { .. })) => {}
                Some(other) => panic!("{other:?}"),
            }
        }
        if self.acknowledged.epoch > 1 {
            let saved = pengine::Cib::parse(self.world.saved()).unwrap();
            let epoch: u32 = saved.root().attr("epoch").unwrap().parse().unwrap();
            assert!(epoch >= self.acknowledged.epoch, "{} was acknowledged, but {epoch} is saved", self.acknowledged);
        }
    }

    /// When agents work again and everything is allowed, everything runs, and nothing is left to do.
    fn recover(&mut self) {
        self.world.mend_disk();
        for name in RESOURCES {
            self.world.mend(name);
        }
        let node = |change| Change::Node { node: "n1".to_owned(), change };
        let mut changes = vec![node(NodeChange::Standby { on: false }), node(NodeChange::Maintenance { on: false })];
        for name in RESOURCES.iter().chain(&["site"]) {
            for change in [ResourceChange::Manage, ResourceChange::Start, ResourceChange::Clear { node: None }] {
                changes.push(Change::Resource { resource: (*name).to_owned(), change });
            }
        }
        for change in changes {
            self.change(change);
        }
        // A cleanup keeps a history without failures, even if an agent has lied. Monitors and a restart find that out.
        for change in [ResourceChange::Cleanup { node: None }, ResourceChange::Restart, ResourceChange::Cleanup { node: None }] {
            self.world.run_for(1200);
            self.world.settle();
            for name in RESOURCES {
                self.change(Change::Resource { resource: name.to_owned(), change: change.clone() });
            }
        }
        self.world.settle();
        self.world.run_for(1200);
        self.world.settle();
        let status = self.world.status();
        assert_eq!(self.world.active(), ["db", "ip", "queue", "web"], "{}{:?}", status.text, self.world.log());
        assert!(status.failures.is_empty(), "{:?}", status.failures);
        assert!(status.resources.iter().all(|resource| resource.role == "Started" && resource.managed && !resource.blocked));
    }

    fn change(&mut self, change: Change) {
        let reply = self.world.ask(Request::Change { change, dry_run: false });
        assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
    }
}

fn live(seed: u64) -> Vec<String> {
    let mut life = Life::new(seed);
    life.live();
    life.world.log()
}

#[test]
fn every_life_ends_well() {
    lives::all_end_well(LIVES, live);
}

#[test]
fn a_life_can_be_lived_again() {
    for seed in [1, 2, 3] {
        assert_eq!(live(seed), live(seed));
    }
}
