//! Replicas are spread over zones, and changed without an outage.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use pengine::audit::Scenario;
use pengine::config::{Config, ConfigBuilder, Promotion, Resource, Score, promote, promoted, secs, start};
use pengine::transition::Work;
use pengine_controller::{Change, Controller, Error, Event, Loss, Outcome};

use super::room::{hosts, job, problems};
use pengine_test_world::yard::hosts::{Phase, Sim, places};
use pengine_test_world::yard::services::{base, zone_of};

pub(super) fn web(replicas: u32) -> Resource {
    Resource::new("web").parameter("version", 1).monitor(secs(10)).instances(replicas)
}

pub(super) fn database(name: &str) -> Resource {
    Resource::new(name).kind("db").monitor(secs(10)).needs("mem", 1).promotable(Promotion::ByScore).instances(3)
}

fn zones(sim: &Sim, resource: &str) -> String {
    sim.places(resource).iter().map(|host| zone_of(host)).collect()
}

/// Makes changes, and returns the fewest replicas that have served meanwhile, with the story.
fn fewest(sim: &mut Sim, resource: &str, changes: impl IntoIterator<Item = Change>) -> (usize, String) {
    let mut fewest = sim.places(resource).len();
    for change in changes {
        sim.apply(change).unwrap();
    }
    sim.run(secs(600), true, &mut |hosts, work| {
        let serving = places(hosts, resource);
        let stops = matches!(work, Work::Stop { .. })
            && work.resource() == Some(resource)
            && serving.iter().any(|host| host == work.node());
        fewest = fewest.min(serving.len() - usize::from(stops));
    });
    (fewest, sim.settled())
}

/// A new replica goes to the zone with the fewest, and scaling down keeps the spread (NODE-91).
#[test]
fn replicas_are_spread_over_zones() {
    let names = Vec::from_iter((0..30).map(|at| format!("db{at}")));
    let sim = Sim::new(base(9).resources(names.iter().map(|name| database(name).spread_over("zone"))));
    assert!(names.iter().all(|name| zones(&sim, name) == "abc"));

    let mut sim = Sim::new(base(9).resource(web(5).spread_over("zone")));
    assert_eq!(zones(&sim, "web"), "aabbc");
    assert_eq!(sim.change(Change::scale("web", 3)).matches(',').count(), 1);
    assert_eq!(zones(&sim, "web"), "abc");
    sim.change(Change::scale("web", 6));
    assert_eq!(zones(&sim, "web"), "aabbcc");
    assert_eq!(sim.controller.status().resources[0].wanted_instances, Some(6));
}

#[test]
fn only_a_limit_leaves_a_replica_down_and_only_a_rebalance_moves_one() {
    let lose_zone = |resource| {
        let mut sim = Sim::new(base(6).resource(resource));
        sim.set_member("a00", false);
        sim.set_member("a01", false);
        sim.settled();
        sim
    };
    let sim = lose_zone(web(3).spread_over("zone").at_most_per_domain(1));
    assert_eq!(zones(&sim, "web"), "bc");
    assert!(problems(&sim).concat().contains("web has only 2 of 3 replicas"), "{:?}", problems(&sim));
    let answer = sim.controller.explain("web").unwrap().to_text();
    assert!(answer.contains("spread-max=1"), "{answer}");

    let mut sim = lose_zone(web(3).spread_over("zone"));
    assert_eq!(zones(&sim, "web"), "bbc");
    sim.set_member("a00", true);
    assert_eq!(sim.settled(), "");
    assert!(sim.controller.status().notes.iter().any(|note| note.to_string().contains("web has 2 replicas in zone b")));
    assert_eq!(fewest(&mut sim, "web", [Change::rebalance(5)]), (3, "start web on a00, stop web on b00".to_owned()));
}

#[test]
fn the_audit_tries_the_loss_of_each_zone() {
    let config = base(3).resource(web(3).spread_over("zone"));
    assert!(Sim::new(config.clone()).controller.audit().sound);
    let nodes = ["a01", "a02"].map(|name| pengine_test_world::yard::services::node(name, 1, 1));
    let verdict = Sim::new(config.nodes(nodes)).controller.audit();
    assert!(!verdict.sound && verdict.to_text().contains("zone a fails"), "{}", verdict.to_text());
    let is_of_zone = |scenario: &Scenario| matches!(scenario, Scenario::DomainFailure { .. });
    assert_eq!(verdict.report.scenarios.iter().filter(|report| is_of_zone(&report.scenario)).count(), 3);
}

/// Planned restarts take only the replicas above the minimum (NODE-93).
#[test]
fn a_new_version_and_a_restart_keep_the_minimum() {
    for minimum in [2, 4] {
        let mut sim = Sim::new(base(6).resource(web(5).min_available(minimum)));
        for change in [Change::parameter("web", "version", 2), Change::restart("web")] {
            let (fewest, story) = fewest(&mut sim, "web", [change]);
            assert_eq!((fewest, story.matches("start").count()), (minimum as usize, 5), "{story}");
        }
        let host = sim.places("web").remove(0);
        assert_eq!(sim.change(Change::restart_on("web", &host)), format!("stop web on {host}, start web on {host}"));
    }
}

#[test]
fn a_bad_version_stops_after_one_replica() {
    let mut sim = Sim::new(base(6).resource(web(5).min_available(2)));
    let before = sim.places("web");
    sim.fault = Box::new(|work| matches!(work, Work::Start { .. }).then(|| Outcome::failed("bad image")));
    let (fewest, story) = fewest(&mut sim, "web", [Change::parameter("web", "version", 2)]);
    assert_eq!((fewest, sim.places("web")), (4, before[1..].to_vec()), "{story}");
    assert!(problems(&sim).concat().contains("web waits to restart on"), "{:?}", problems(&sim));
    assert!(sim.controller.explain("web").unwrap().to_text().contains("because the first restart has failed"));
    sim.fault = Box::new(|_| None);
    let story = sim.change(Change::parameter("web", "version", 1));
    assert_eq!((sim.places("web").len(), story.matches("stop").count()), (5, 0), "{story}");
}

/// The node that has tried a version takes the record of its failure with it (NODE-93).
#[test]
fn a_bad_version_stays_halted_when_its_node_leaves() {
    for has_failed in [true, false] {
        let mut sim = Sim::new(hosts(&["a", "b", "c"], 8).resource(web(3).min_available(1)));
        sim.fault = Box::new(|work| matches!(work, Work::Start { .. }).then(|| Outcome::failed("bad image")));
        sim.apply(Change::parameter("web", "version", 2)).unwrap();
        sim.run(if has_failed { secs(60) } else { Duration::from_millis(50) }, false, &mut |_, _| {});
        sim.story();
        sim.set_member("a", false);
        assert_eq!(sim.settled(), "fence a");
        assert!(problems(&sim).concat().contains("web waits to restart on b and c"), "{:?}", problems(&sim));
        assert_eq!(sim.change(Change::refresh("web")), "");
        sim.fault = Box::new(|_| None);
        let retry = if has_failed { Change::parameter("web", "version", 3) } else { Change::cleanup("web") };
        assert_eq!(sim.change(retry), "stop web on b, start web on b, stop web on c, start web on c");
        assert!(!sim.controller.cib().to_xml().contains("awaits-trial"));
    }
}

#[test]
fn a_version_that_has_served_goes_on_when_its_node_leaves() {
    let mut sim = Sim::new(hosts(&["a", "b", "c", "d"], 8).resource(web(4).min_available(2)));
    sim.delay = |work| matches!(work, Work::Stop { node, .. } if node != "a").then_some(secs(15));
    sim.apply(Change::parameter("web", "version", 2)).unwrap();
    sim.run(secs(8), false, &mut |_, _| {});
    sim.set_member("a", false);
    let story = sim.settled();
    assert_eq!(story.matches("start").count(), 4, "{story}");
}

/// No probe tells which version a replica has, so the configuration does (NODE-93).
#[test]
fn a_new_controller_finishes_a_rollout() {
    let saved = |controller: &Controller| Controller::saved_config(&controller.save()).unwrap();
    for config_of in [Controller::config, saved] {
        let mut sim = Sim::new(hosts(&["a", "b", "c"], 8).resource(web(3).min_available(2)));
        sim.apply(Change::parameter("web", "version", 2)).unwrap();
        // The old controller ends when the first replica has started, and no job is running.
        for count in [2, 3] {
            while sim.places("web").len() != count {
                sim.run(Duration::from_millis(1), false, &mut |_, _| {});
            }
        }
        sim.story();
        sim.drop_jobs();
        for _ in 0..2 {
            sim.controller = Controller::new(&config_of(&sim.controller), sim.now).unwrap();
        }
        sim.report_members();
        let (fewest, story) = fewest(&mut sim, "web", []);
        assert_eq!((fewest, &*story), (2, "stop web on b, start web on b, stop web on c, start web on c"));
        sim.controller = Controller::new(&config_of(&sim.controller), sim.now).unwrap();
        sim.report_members();
        assert_eq!(sim.settled(), "");
    }
}

/// Both remove the monitors from the histories (NODE-93).
#[test]
fn a_refresh_and_a_maintenance_release_no_held_replica() {
    let pauses = || [vec![Change::refresh("web")], vec![Change::maintenance("b", true), Change::maintenance("b", false)]];
    let config = |minimum| hosts(&["a", "b", "c"], 8).resource(web(3).min_available(minimum));
    for changes in pauses() {
        let mut sim = Sim::new(config(2));
        sim.fault = Box::new(|work| matches!(work, Work::Start { .. }).then(|| Outcome::failed("bad image")));
        sim.change(Change::parameter("web", "version", 2));
        let story = Vec::from_iter(changes.into_iter().map(|change| sim.change(change)));
        assert_eq!(sim.places("web"), ["b", "c"], "{story:?}");
    }
    for changes in pauses() {
        let mut sim = Sim::new(config(3));
        sim.change(Change::standby("b", true));
        let story = Vec::from_iter(changes.into_iter().map(|change| sim.change(change)));
        assert_eq!(sim.places("web"), ["a", "b", "c"], "{story:?}");
    }
}

#[test]
fn the_primary_restarts_last() {
    let mut sim = Sim::new(base(3).resource(database("db").min_available(1)));
    let primary = sim.primary("db").unwrap();
    let story = sim.change(Change::parameter("db", "version", 2));
    assert_eq!(
        story.split(", ").filter(|step| step.starts_with("stop")).last(),
        Some(format!("stop db on {primary}").as_str()),
        "{story}"
    );
    assert_eq!(story.matches("demote").count(), 1, "{story}");
}

/// The steps of a story without their resources.
fn verbs(story: &str) -> Vec<&str> {
    story.split(", ").filter_map(|step| step.split(' ').next()).collect()
}

/// A healthy replica is promoted before any other starts (NODE-96).
#[test]
fn a_new_primary_does_not_wait_for_a_start() {
    let mut sim = Sim::new(base(6).resource(database("db").parameter("version", 1).spread_over("zone").min_available(2)));
    sim.delay = |work| matches!(work, Work::Start { .. }).then_some(secs(15));
    let drain = Change::standby(&sim.primary("db").unwrap(), true);
    let (fewest, story) = fewest(&mut sim, "db", [drain]);
    assert_eq!((fewest, verbs(&story)), (3, vec!["demote", "promote", "start", "stop"]), "{story}");

    for change in [Change::parameter("db", "version", 2), Change::restart("db")] {
        let story = sim.change(change);
        assert_eq!(verbs(&story), ["stop", "start", "stop", "start", "demote", "promote", "stop", "start"], "{story}");
    }
    sim.set_member(&sim.primary("db").unwrap(), false);
    let story = sim.settled();
    assert_eq!(verbs(&story), ["fence", "promote", "start"], "{story}");
}

/// NODE-96: the start of a further replica may copy a whole database.
#[test]
fn a_failover_does_not_wait_for_a_start_that_is_under_way() {
    for is_host_lost in [false, true] {
        let mut sim = Sim::new(base(6).resource(database("db").timeout(secs(900)).spread_over("zone")));
        let primary = sim.primary("db").unwrap();
        sim.delay = |work| matches!(work, Work::Start { .. }).then_some(secs(400));
        sim.run(secs(5), false, &mut |_, _| {});
        sim.apply(Change::scale("db", 4)).unwrap();
        sim.run(secs(5), false, &mut |_, _| {});
        if is_host_lost {
            sim.set_member(&primary, false)
        } else {
            sim.crash("db", &primary)
        }
        sim.run(secs(20), false, &mut |_, _| {});
        assert!(sim.primary("db").is_some_and(|new| new != primary), "{}", sim.story());
        let story = sim.settled();
        assert_eq!((sim.places("db").len(), story.matches("start").count()), (4, 2), "{story}");
    }
}

/// A database with an address at its primary, and a fourth replica that is 5 seconds into a start of 400.
fn with_slow_start(more: impl FnOnce(ConfigBuilder) -> ConfigBuilder) -> (Sim, String) {
    let config = with_address(base(6).resource(database("db").timeout(secs(900)).spread_over("zone")));
    let mut sim = Sim::new(more(config));
    sim.delay = |work| matches!(work, Work::Start { resource, .. } if resource == "db").then_some(secs(400));
    sim.run(secs(5), false, &mut |_, _| {});
    sim.apply(Change::scale("db", 4)).unwrap();
    sim.run(secs(5), false, &mut |_, _| {});
    let starting = sim.hosts.iter().find(|(_, host)| host.procs.get("db") == Some(&Phase::Starting)).unwrap().0.clone();
    (sim, starting)
}

pub(super) fn with_address(config: ConfigBuilder) -> ConfigBuilder {
    config.resource(Resource::new("ip")).colocate("ip", promoted("db"), Score::MUST).order(promote("db"), start("ip"))
}

/// NODE-96: whatever else happens to the starting replica or to the histories, the address follows each switchover.
#[test]
fn switchovers_go_on_beside_a_slow_start() {
    let disturbances: [fn(&mut Sim, &str); 4] = [
        |_, _| {},
        |sim, starting| sim.event(Event::promotion_score("db", starting, Some(500))).unwrap(),
        |sim, starting| sim.apply(Change::standby(starting, true)).unwrap(),
        |sim, _| sim.apply(Change::refresh("ip")).unwrap(),
    ];
    for (index, disturb) in disturbances.into_iter().enumerate() {
        let (mut sim, starting) = with_slow_start(|config| config);
        disturb(&mut sim, &starting);
        for host in sim.places("db").into_iter().cycle().skip(1).take(4) {
            sim.apply(Change::move_to("db", &host)).unwrap();
            sim.run(secs(20), false, &mut |_, _| {});
            assert_eq!((sim.primary("db"), sim.places("ip")), (Some(host.clone()), vec![host]), "{index}: {}", sim.story());
        }
        sim.settled();
    }
}

#[test]
fn what_is_ordered_after_the_replicas_waits_for_a_slow_start() {
    let backup = Resource::new("backup").stopped();
    let (mut sim, _) = with_slow_start(|config| config.resource(backup).order(start("db"), start("backup")));
    sim.apply(Change::start("backup")).unwrap();
    sim.set_member(&sim.primary("db").unwrap(), false);
    sim.run(secs(60), false, &mut |_, _| {});
    assert_eq!((sim.places("ip").len(), sim.places("backup").len()), (1, 0), "{}", sim.story());
    sim.settled();
    assert_eq!(sim.places("backup").len(), 1);
}

/// New parameters clear a failure, but not before the stop (EXEC-24).
#[test]
fn an_old_replica_that_fails_during_a_rollout_is_recovered_at_once() {
    for is_primary in [true, false] {
        let mut sim = Sim::new(base(3).resource(database("db").timeout(secs(900)).parameter("version", 1).min_available(2)));
        sim.delay = |work| matches!(work, Work::Start { .. }).then_some(secs(200));
        sim.run(secs(5), false, &mut |_, _| {});
        sim.apply(Change::parameter("db", "version", 2)).unwrap();
        sim.run(secs(10), false, &mut |_, _| {});
        let victim = sim.places("db").into_iter().find(|host| (sim.primary("db").as_ref() == Some(host)) == is_primary).unwrap();
        sim.story();
        sim.crash("db", &victim);
        sim.run(secs(20), false, &mut |_, _| {});
        let story = sim.story();
        assert!(story.contains(&format!("stop db on {victim}")) && story.matches("stop").count() == 1, "{story}");
        assert!(sim.primary("db").is_some_and(|primary| primary != victim), "{story}");
        sim.settled();
        assert_eq!(sim.places("db").len(), 3);
    }
}

/// NODE-93: the replacements may need a long time to copy the data.
#[test]
fn a_drained_primary_serves_until_it_has_a_successor() {
    for count in [1, 3] {
        let mut sim =
            Sim::new(with_address(base(6).resource(database("db").instances(count).timeout(secs(900)).min_available(1))));
        sim.delay = |work| matches!(work, Work::Start { resource, .. } if resource == "db").then_some(secs(200));
        let (drained, primary) = (sim.places("db"), sim.primary("db").unwrap());
        for host in &drained {
            sim.apply(Change::standby(host, true)).unwrap();
        }
        sim.run(secs(190), false, &mut |_, _| {});
        assert_eq!((sim.primary("db"), sim.places("ip")), (Some(primary.clone()), vec![primary]), "{}", sim.story());
        let story = sim.settled();
        assert!(sim.places("ip").len() == 1 && sim.places("db").iter().all(|host| !drained.contains(host)), "{story}");
    }
}

#[test]
fn a_new_controller_restarts_a_primary_that_has_only_handed_its_role_over() {
    let mut sim = Sim::new(base(3).resource(database("db").parameter("version", 1).min_available(2)));
    let primary = sim.primary("db").unwrap();
    sim.apply(Change::parameter("db", "version", 2)).unwrap();
    while sim.primary("db").is_some() {
        sim.run(Duration::from_millis(1), false, &mut |_, _| {});
    }
    sim.drop_jobs();
    sim.story();
    sim.controller = Controller::new(&sim.controller.config(), sim.now).unwrap();
    sim.report_members();
    let story = sim.settled();
    assert!(story.contains(&format!("stop db on {primary}")) && story.matches("stop").count() == 1, "{story}");
}

/// The slowest replica may have the newest data (NODE-96).
#[test]
fn the_first_promotion_waits_for_the_starts_that_began_together() {
    let mut sim = Sim::new(base(3).resource(database("db").timeout(secs(900)).spread_over("zone").stopped()));
    sim.delay = |work| matches!(work, Work::Start { node, .. } if node == "c00").then_some(secs(400));
    sim.apply(Change::start("db")).unwrap();
    sim.run(secs(300), false, &mut |_, _| {});
    assert_eq!(sim.primary("db"), None);
    sim.settled();
    assert!(sim.primary("db").is_some());
}

#[test]
fn lost_replicas_and_cordons_are_reported_and_a_guard_sees_evictions() {
    let mut sim = Sim::new(base(3).resource(web(3)));
    sim.set_member("a00", false);
    sim.change(Change::cordon("b00", true));
    assert!(problems(&sim).concat().contains("web has only 2 of 3 replicas"), "{:?}", problems(&sim));
    assert!(sim.controller.status().notes.iter().any(|note| note.to_string().contains("b00 is cordoned")));

    let mut sim = Sim::new(hosts(&["a", "b", "c"], 8).resource(job("web", 8).instances(3).min_available(2)));
    let create = Change::create(Config::builder().resource(job("big", 8).priority(10)));
    assert_eq!(sim.apply(create.unless_others_stop()), Err(Error::WouldStop(vec!["web".to_owned()])));
    assert_eq!(sim.apply(Change::standby("a", true).unless_others_stop()), Ok(()));
    assert_eq!(sim.apply(Change::scale("web", 1).unless_others_stop()), Ok(()));
}

#[test]
fn the_loss_of_a_zone_can_be_tried_without_spread_replicas() {
    let bound = ["b00", "c00", "b01", "c01"]
        .into_iter()
        .fold(base(6).resource(Resource::new("x")), |config, host| config.prefer("x", host, Score::NEVER));
    let controller = Sim::new(bound).controller;
    assert_eq!(controller.shortages(Loss::Host), Ok(Vec::new()));
    let texts = Vec::from_iter(controller.shortages(Loss::Domain("zone")).unwrap().iter().map(ToString::to_string));
    assert_eq!(texts, ["if zone a fails, the cluster could not keep x running"]);
    assert!(controller.shortages(Loss::Domain("zoen")).is_err());
}

#[test]
fn a_drain_starts_the_replacement_first() {
    for count in [1, 3] {
        let mut sim = Sim::new(base(6).resource(web(count).min_available(1)));
        let drained = sim.places("web");
        let (fewest, story) = fewest(&mut sim, "web", drained.iter().map(|host| Change::standby(host, true)));
        assert_eq!((fewest, story.matches("start").count()), (count as usize, count as usize), "{story}");
        assert!(sim.places("web").iter().all(|host| !drained.contains(host)), "{story}");
    }
}

#[test]
fn a_drain_without_room_keeps_the_minimum_and_a_failure_does_not_wait() {
    let mut sim = Sim::new(hosts(&["a", "b", "c"], 8).resource(job("web", 8).instances(3).min_available(2)));
    assert_eq!(sim.change(Change::standby("a", true)), "stop web on a");
    assert_eq!(sim.change(Change::standby("b", true)), "");
    assert!(problems(&sim).concat().contains("web has to leave b"), "{:?}", problems(&sim));
    assert_eq!(sim.change(Change::standby("a", false)), "start web on a, stop web on b");
    assert_eq!(sim.change(Change::standby("c", true)), "");
    sim.crash("web", "c");
    assert_eq!(sim.settled(), "stop web on c");
    assert_eq!(sim.change(Change::stop("web")), "stop web on a");
}

/// Among equal scores, the node with the fewest primaries wins (NODE-94).
#[test]
fn primaries_are_balanced() {
    let names = Vec::from_iter((0..12).map(|at| format!("db{at}")));
    let counts = |sim: &Sim| {
        let mut counts: BTreeMap<Option<String>, usize> = BTreeMap::new();
        names.iter().for_each(|name| *counts.entry(sim.primary(name)).or_default() += 1);
        Vec::from_iter(counts.into_values())
    };
    let mut sim = Sim::new(base(3).resources(names.iter().map(|name| database(name))));
    assert_eq!(counts(&sim), [4, 4, 4]);
    sim.change(Change::standby("a00", true));
    assert_eq!(counts(&sim), [6, 6]);
    assert!(!sim.change(Change::standby("a00", false)).contains("demote"));
    let story = sim.change(Change::rebalance(20));
    assert_eq!((counts(&sim), story.matches("demote").count(), story.contains("stop")), (vec![4, 4, 4], 4, false), "{story}");
}

#[test]
fn a_smaller_database_keeps_its_primary_and_a_new_host_gets_load() {
    for host in ["a00", "b00", "c00"] {
        let mut sim = Sim::new(base(3).resource(database("db")));
        sim.change(Change::move_to("db", host));
        sim.change(Change::clear_moves("db"));
        let story = sim.change(Change::scale("db", 1));
        assert_eq!((sim.places("db"), story.matches(',').count()), (vec![host.to_owned()], 1), "{story}");
    }
    let services = (0..6).map(|at| job(&format!("web{at}"), 2).instances(2).min_available(1));
    let mut sim = Sim::new(hosts(&["a", "b"], 16).resources(services));
    sim.apply(Change::update(Config::builder().node(pengine::config::Node::new("c").capacity("mem", 16)))).unwrap();
    sim.set_member("c", true);
    assert_eq!(sim.settled(), "");
    sim.change(Change::rebalance(20));
    assert_eq!(BTreeSet::from_iter(sim.hosts.values().map(|host| host.procs.len())), [4].into());
}

/// NODE-93: the failure of the old primary says nothing against the new version.
#[test]
fn a_rollout_ends_although_the_primary_has_failed_meanwhile() {
    for (db, is_host_lost) in [(database("db"), false), (database("db").notified(), false), (database("db").notified(), true)] {
        let mut sim =
            Sim::new(base(6).resource(db.timeout(secs(900)).parameter("version", 1).spread_over("zone").min_available(2)));
        sim.delay = |work| matches!(work, Work::Start { .. }).then_some(secs(200));
        sim.run(secs(5), false, &mut |_, _| {});
        sim.apply(Change::parameter("db", "version", 2)).unwrap();
        sim.run(secs(10), false, &mut |_, _| {});
        let primary = sim.primary("db").unwrap();
        if is_host_lost {
            sim.set_member(&primary, false)
        } else {
            sim.crash("db", &primary)
        }
        sim.run(secs(3000), true, &mut |_, _| {});
        let story = sim.settled();
        assert!(!problems(&sim).concat().contains("waits"), "{story} {:?} {}", problems(&sim), sim.controller.cib().to_xml());
        assert_eq!(verbs(&story).iter().filter(|&&verb| verb == "start").count(), 3, "{story}");
    }
}

/// NODE-96: a clone without a primary need not wait either.
#[test]
fn a_failed_replica_is_recovered_beside_a_slow_start() {
    let mut sim = Sim::new(base(6).resource(web(3).timeout(secs(900)).min_available(2)));
    let victim = sim.places("web").remove(0);
    sim.delay = |work| matches!(work, Work::Start { node, .. } if node != "a00").then_some(secs(400));
    sim.run(secs(5), false, &mut |_, _| {});
    sim.apply(Change::scale("web", 4)).unwrap();
    sim.run(secs(5), false, &mut |_, _| {});
    sim.story();
    sim.crash("web", &victim);
    sim.run(secs(20), false, &mut |_, _| {});
    assert_eq!(sim.story(), "stop web on a00, start web on a00");
    sim.settled();
    assert_eq!(sim.places("web").len(), 4);
}

/// NODE-96: a restart of all replicas includes the starting one, so it can't be finished before that start.
#[test]
fn no_healthy_replica_stops_for_the_rest_of_a_slow_start() {
    for (resource, changed) in [(web(2).spread_over("zone"), "web"), (web(2).min_available(2), "base")] {
        let config = base(6).resources([resource.timeout(secs(900)), Resource::new("base")]).order(start("base"), start("web"));
        let mut sim = Sim::new(config);
        sim.delay = |work| matches!(work, Work::Start { resource, .. } if resource == "web").then_some(secs(400));
        sim.run(secs(5), false, &mut |_, _| {});
        sim.apply(Change::scale("web", 3)).unwrap();
        sim.run(secs(5), false, &mut |_, _| {});
        sim.story();
        sim.apply(Change::parameter(changed, "version", 2)).unwrap();
        sim.run(secs(60), false, &mut |_, _| {});
        assert_eq!(sim.story(), "");
        sim.delay = |_| None;
        sim.settled();
        assert_eq!(sim.places("web").len(), 3);
    }
}
