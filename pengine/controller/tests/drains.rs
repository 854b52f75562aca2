//! Drains a host while jobs end in any order, and unrelated things happen. `PENGINE_DRAINS` is their number, and `PENGINE_SEED` the first.

use std::collections::{BTreeMap, BTreeSet};

use fastrand::Rng;
use pengine::config::{Config, Fencing, Node, secs};
use pengine::transition::Work;
use pengine_controller::{Change, Event, Job};
use pengine_test_world::World;
use pengine_testing::sample;

use crate::fleet::guest;

const MEMORY: u32 = 64;
const SIZES: [u32; 5] = [2, 4, 4, 8, 16];
/// The host that is drained.
const DRAINED: &str = "h0";

struct Drain {
    seed: u64,
    chance: Rng,
    world: World,
    hosts: Vec<String>,
    sizes: BTreeMap<String, u32>,
    partners: BTreeMap<String, String>,
    counts_capacities: bool,
    open: Vec<Job>,
    /// The guests that were told to stop, or have crashed.
    excused: BTreeSet<String>,
    /// The guests whose swaps a preview has named.
    swapping: BTreeSet<String>,
}

impl Drain {
    fn of(seed: u64) -> Self {
        let mut chance = Rng::with_seed(seed);
        let count = chance.u32(4..7);
        let hosts = Vec::from_iter((0..count).map(|number| format!("h{number}")));
        let (mut sizes, mut partners, counts_capacities) = (BTreeMap::new(), BTreeMap::new(), !seed.is_multiple_of(5));
        // All guests still fit if a further host fails.
        while sizes.values().sum::<u32>() < (count - 2) * MEMORY * 2 / 3 {
            sizes.insert(format!("v{}", sizes.len()), chance.choice(SIZES).unwrap());
        }
        let mut config = Config::builder().fencing(Fencing::ByCaller).make_room(true).max_migrations(chance.u32(0..4));
        config = config.option("placement-strategy", if counts_capacities { "balanced" } else { "default" });
        config = hosts.iter().fold(config, |config, host| config.node(Node::new(host).capacity("memory", MEMORY)));
        config = config.resources(sizes.iter().map(|(name, &size)| guest(name, size)));
        for pair in Vec::from_iter(sizes.keys().cloned()).as_chunks::<2>().0.iter().filter(|_| chance.u8(..4) == 0) {
            config = config.apart(pair);
            partners.extend([(pair[0].clone(), pair[1].clone()), (pair[1].clone(), pair[0].clone())]);
        }
        let mut world = World::new(&config.build().unwrap());
        world.after(Event::members(&hosts, true));
        let (open, excused, swapping) = Default::default();
        Self { seed, chance, world, hosts, sizes, partners, counts_capacities, open, excused, swapping }
    }

    #[track_caller]
    fn require(&self, holds: bool, complaint: impl FnOnce() -> String) {
        assert!(
            holds,
            "PENGINE_SEED={}: {}\n{:?}\n{:?}\n{}",
            self.seed,
            complaint(),
            self.sizes,
            self.partners,
            self.world.machines.log.join("; ")
        );
    }

    fn apply(&mut self, label: String, change: Change) {
        if let Ok(preview) = self.world.cluster.preview(&change) {
            self.world.machines.log.push(label);
            self.swapping.extend(preview.swapping);
            self.world.cluster.apply(self.world.now, change).unwrap();
        }
    }

    /// The guests that have memory on a host.
    fn guests_on(&self, host: &str) -> BTreeSet<&String> {
        let running = self.world.machines.active.keys().filter(|(_, node)| node == host).map(|(name, _)| name);
        let arriving = self.open.iter().filter_map(|job| match job.work() {
            Work::Start { resource, node, .. } | Work::MigrateTo { resource, target: node, .. } => {
                (node == host).then_some(resource)
            }
            _ => None,
        });
        running.chain(arriving).collect()
    }

    fn take_jobs(&mut self) {
        while let Some(job) = self.world.cluster.poll_job() {
            match job.work() {
                Work::Monitor { .. } => self.world.finish(&job),
                Work::Stop { resource, node, .. }
                    if !self.excused.contains(resource) && self.world.machines.nodes_of(resource) == [node] =>
                {
                    self.require(false, || format!("the healthy {resource} is stopped on {node}"));
                }
                _ => {
                    self.world.machines.log.push(format!("({job})"));
                    self.open.push(job);
                }
            }
        }
        for (host, guests) in self.hosts.iter().map(|host| (host, self.guests_on(host))) {
            let fits = !self.counts_capacities || guests.iter().map(|&name| self.sizes[name]).sum::<u32>() <= MEMORY;
            let meet = guests.iter().any(|&name| self.partners.get(name).is_some_and(|partner| guests.contains(partner)));
            self.require(fits && !meet || guests.iter().any(|&name| self.swapping.contains(name)), || {
                format!("{host} has {guests:?}")
            });
        }
    }

    fn disturb(&mut self, may_lose_host: &mut bool) {
        let (name, host) =
            (self.chance.choice(self.sizes.keys()).unwrap().clone(), self.chance.choice(&self.hosts[1..]).unwrap().clone());
        let status = self.world.cluster.status();
        let mut migrations = status.resources.iter().filter_map(|resource| resource.migration.as_ref());
        match self.chance.u8(..8) {
            0 | 1 => {
                self.excused.insert(name.clone());
                self.apply(format!("STOP {name}"), Change::stop(&name));
            }
            2 => {
                let new = format!("v{}", self.sizes.len());
                self.sizes.insert(new.clone(), 2);
                self.apply(format!("CREATE {new}"), Change::create(Config::builder().resource(guest(&new, 2))));
            }
            3 => {
                self.world.machines.active.retain(|(own, _), _| *own != name);
                self.world.machines.log.push(format!("CRASH {name}"));
                self.excused.insert(name);
            }
            4 => self.apply(format!("MOVE {name} {host}"), Change::move_to(&name, &host).unless_others_stop()),
            5 => self.apply("ONLINE".to_owned(), Change::standby(DRAINED, false)),
            _ if *may_lose_host && migrations.all(|migration| migration.source != host && migration.target != host) => {
                *may_lose_host = false;
                self.hosts.retain(|other| *other != host);
                self.open.retain(|job| job.work().node() != host);
                self.world.machines.active.retain(|(_, node), _| *node != host);
                self.world.machines.log.push(format!("LOSE {host}"));
                self.world.tell(Event::members(&self.hosts, true));
                // A preview of no change has the work that is still to come.
                self.swapping.extend(self.world.cluster.preview(&Change::update(Config::builder())).unwrap().swapping);
            }
            _ => {}
        }
    }

    fn run(mut self) {
        self.apply("DRAIN".to_owned(), Change::standby(DRAINED, true));
        let (mut events, mut may_lose_host) = (4, true);
        for _ in 0..2000 {
            self.take_jobs();
            if self.open.is_empty() && self.world.cluster.is_settled() {
                let mut wanted = self.sizes.keys().filter(|name| !self.excused.contains(*name));
                self.require(wanted.all(|name| self.world.machines.nodes_of(name).len() == 1), || {
                    "something stays down".to_owned()
                });
                let is_drained = !self.world.cluster.status().nodes[0].standby || self.guests_on(DRAINED).is_empty();
                return self.require(is_drained, || "the host is not empty".to_owned());
            }
            match self.chance.u8(..5) {
                0 if events > 0 => {
                    events -= 1;
                    self.disturb(&mut may_lose_host);
                }
                2.. if !self.open.is_empty() => {
                    let job = self.open.swap_remove(self.chance.usize(..self.open.len()));
                    self.world.finish(&job);
                }
                _ => self.world.wait_until(self.world.now + secs(self.chance.u64(1..6))),
            }
        }
        self.require(false, || "the drain doesn't end".to_owned());
    }
}

#[test]
fn no_healthy_guest_reboots_no_host_is_overcommitted_and_no_partners_meet() {
    let first = sample::number_in("PENGINE_SEED").unwrap_or(0);
    let seeds = first..first + sample::count("PENGINE_DRAINS", 60);
    let failed = Vec::from_iter(seeds.filter(|&seed| std::panic::catch_unwind(|| Drain::of(seed).run()).is_err()));
    assert!(failed.is_empty(), "{failed:?}");
}
