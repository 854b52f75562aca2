//! Random lives of clusters. A seed determines the site, the configuration, and all that happens.
//!
//! A life has one or two episodes. Each begins with a cluster at rest, disturbs it, and then repairs machines and agents. The cluster
//! must recover by itself: nobody cleans up. The [`Judge`] watches every step.

mod disturbances;
mod recovery;
mod setup;

use fastrand::Rng;
use pengine_control::Reply;
use pengine_controller::core::RequestId;
use setup::{Setup, pick};

use super::judge::Judge;
use super::site::with_real_names;
use super::tools::is_certain_refusal;
use super::world::World;

/// How many lives there are by default.
const LIVES: u64 = 24;

/// What a life remembers until the cluster is at rest again.
#[derive(Debug, Default)]
struct Episode {
    /// A daemon was asked to leave.
    has_leaving: bool,
    has_maintenance: bool,
    /// Somebody has asked for a change of the configuration, which may keep services from running.
    is_reconfigured: bool,
    /// Somebody has replaced the configuration.
    may_lose_changes: bool,
    /// Attributes whose change has no reply yet, with the node that was asked.
    open_marks: Vec<(u32, RequestId, String)>,
    /// Attributes whose change was acknowledged.
    marks: Vec<String>,
    /// Attributes whose change was refused as not made.
    refused_marks: Vec<String>,
}

struct Life {
    setup: Setup,
    world: World,
    chance: Rng,
    episode: Episode,
}

impl Life {
    fn new(seed: u64) -> Self {
        let mut chance = Rng::with_seed(seed);
        let setup = Setup::random(&mut chance);
        let mut world = setup.site.off(&setup.configuration());
        world.judge = Some(Judge::new(setup.rules()));
        Self { setup, world, chance, episode: Episode::default() }
    }

    /// Boots the machines. One may be so late that the others fence it (NODE-3), unless its corosync runs (NODE-6).
    fn begin(&mut self) {
        let late = self.chance.u32(1..=4 * self.setup.site.nodes);
        let is_late = self.world.nodes().contains(&late);
        if is_late && self.chance.bool() {
            self.world.start_corosync(late);
        } else if is_late {
            self.world.judge().fencing.suspect(late);
        }
        for node in self.world.nodes().filter(|&node| node != late) {
            self.world.boot(node);
            self.world.run_for(self.chance.u64(..2_000));
        }
        if is_late {
            self.world.run_for(self.chance.u64(..60_000));
        }
        self.recover();
    }

    fn play_episode(&mut self) {
        for _ in 0..self.chance.u8(1..=6) {
            self.disturb();
            let longest_ms = pick(&mut self.chance, &[100, 5_000, 2 * self.setup.site.pause_ms(), 40_000]);
            self.world.run_for(self.chance.u64(..longest_ms));
            // Faults hide where one disturbance meets the cluster's reaction to another.
            if self.chance.u8(..3) == 0 {
                let calls = self.world.all_calls.len() + self.chance.usize(..8);
                self.world.run_while(2 * self.setup.site.pause_ms(), |world| world.all_calls.len() <= calls);
            }
            self.read_replies();
        }
        self.world.run_for(self.chance.u64(..40_000 + 2 * self.setup.site.pause_ms()));
        self.recover();
    }

    fn read_replies(&mut self) {
        for (node, request, mark) in std::mem::take(&mut self.episode.open_marks) {
            match self.world.reply(node, request) {
                None => self.episode.open_marks.push((node, request, mark)),
                Some(Reply::Changed { .. }) => self.episode.marks.push(mark),
                Some(reply) if is_certain_refusal(reply) => self.episode.refused_marks.push(mark),
                Some(_) => {}
            }
        }
    }
}

/// Plays a life, and returns its world.
fn live(seed: u64) -> World {
    with_real_names(|| {
        let mut life = Life::new(seed);
        life.world.title = format!("PENGINE_SEED={seed}: {:?}", life.setup);
        life.begin();
        life.play_episode();
        // Some faults show only in a cluster with a past. Short lives are cheaper, so most have none.
        if seed.is_multiple_of(5) {
            life.play_episode();
        }
        life.world
    })
}

/// NODE-1: nothing is active or promoted twice. NODE-24: no healthy service restarts without a cause. NODE-31: each owed
/// notification arrives. STON-2: one reason leads to one fencing. EXEC-1: operations of a resource never overlap. EXEC-16: agents
/// get their answers during corosync's pause. ATTR-1: private and dampened attributes last while their node is online.
#[test]
fn every_life_ends_well() {
    pengine_testing::lives::all_end_well(LIVES, live);
}

#[test]
fn a_life_can_be_lived_again() {
    for seed in [1, 2] {
        assert_eq!(live(seed).lines(), live(seed).lines());
    }
}
