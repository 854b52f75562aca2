//! Rules use the time zone that the caller has set.

use pengine::config::{Config, secs};
use pengine_controller::{Change, Controller, Event, Time};

use pengine_test_world::{Machines, World};

const BERLIN: &str = "CET-1CEST,M3.5.0,M10.5.0/3";
/// 2024-03-31 01:00:00Z, when the clocks in Berlin jump from 2:00 to 3:00.
const SPRING: u64 = 1_711_846_800;

/// A cluster in Berlin that bans `web` while a condition holds. It has no regular rechecks.
fn banned(condition: &str, now: u64) -> World {
    let text = format!(
        "node a\nprimitive web Dummy\nproperty fencing-enabled=false cluster-recheck-interval=0\nlocation ban web rule -inf: {condition}"
    );
    let now = Time::from_secs(now);
    let mut world = World {
        jobs: 0,
        cluster: Controller::new(&Config::from_crm(&text).unwrap(), now).unwrap(),
        now,
        machines: Machines::default(),
    };
    world.tell(Event::TimeZone(BERLIN.parse().unwrap()));
    world.after(Event::members(["a"], true));
    world
}

fn runs(world: &World) -> bool {
    !world.machines.nodes_of("web").is_empty()
}

/// Dates in rules are local times (CIB-65).
#[test]
fn the_zone_outlasts_saving_and_changes_and_a_new_one_applies_at_once() {
    let mut world = banned("date spec hours=1", SPRING - 1800);
    world.cluster = Controller::restore(&world.cluster.save(), world.now).unwrap();
    world.change(Change::attribute("a", "rack", Some("7")));
    assert!(!runs(&world));
    world.after(Event::TimeZone("IST-5:30".parse().unwrap()));
    assert!(runs(&world));
}

/// The time of the next plan allows for daylight saving time (CIB-72).
#[test]
fn a_ban_ends_on_time_after_the_clocks_have_changed() {
    let mut world = banned("date lt 2024-03-31T04:00:00", SPRING - 1800);
    world.run_for(secs(1800 + 3590));
    assert!(!runs(&world));
    world.run_for(secs(20));
    assert!(runs(&world));
}
