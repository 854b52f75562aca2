//! Clones that are ordered, notified or interleaved go on beside the slow start of a replica, too (NODE-96).

use pengine::config::{ConfigBuilder, Resource, Score, secs, start};
use pengine::transition::Work;
use pengine_controller::{Change, Controller, Job, Outcome};
use pengine_test_world::yard::hosts::{Phase, Sim};
use pengine_test_world::yard::services::base;

use super::replicas::{database, web, with_address};

/// The fourth replica of `db` is some seconds into a start of 400. Returns its host, too.
fn scaled(config: ConfigBuilder) -> (Sim, String) {
    let mut sim = Sim::new(config);
    assert_eq!(sim.places("db"), ["a00", "b00", "c00"]);
    sim.delay =
        |work| matches!(work, Work::Start { resource, node, .. } if resource == "db" && node.ends_with('1')).then_some(secs(400));
    sim.run(secs(5), false, &mut |_, _| {});
    sim.apply(Change::scale("db", 4)).unwrap();
    sim.run(secs(10), false, &mut |_, _| {});
    let starting = sim.hosts.iter().find(|(_, host)| host.procs.get("db") == Some(&Phase::Starting)).unwrap().0.clone();
    sim.story();
    sim.notifications = Some(Vec::new());
    (sim, starting)
}

fn slow_database() -> Resource {
    database("db").timeout(secs(900)).spread_over("zone")
}

fn subject(job: &Job) -> String {
    format!("{}-{}", job.meta("notify_type").unwrap(), job.meta("notify_operation").unwrap())
}

#[test]
fn a_failover_waits_for_no_start() {
    let ordered = || slow_database().clone_meta("ordered", true);
    for (index, db) in [slow_database().notified(), ordered(), ordered().notified()].into_iter().enumerate() {
        for case in 0..6 {
            let (mut sim, starting) = scaled(with_address(base(6).resource(db.clone())));
            let primary = sim.primary("db").unwrap();
            if case >= 3 {
                sim.apply(Change::standby(&starting, true)).unwrap();
                sim.delay = |_| None;
                sim.run(secs(20), false, &mut |_, _| {});
            }
            match case % 3 {
                0 => sim.crash("db", &primary),
                1 => sim.set_member(&primary, false),
                _ => sim.apply(Change::move_to("db", if primary == "a00" { "b00" } else { "a00" })).unwrap(),
            }
            sim.run(secs(40), false, &mut |_, _| {});
            let (new, story) = (sim.primary("db"), sim.story());
            assert!(
                new.as_ref().is_some_and(|new| *new != primary && sim.places("ip") == [new.clone()]),
                "{index} {case}: {story}"
            );
            assert!(index == 0 || !story.split(", ").any(|step| step.starts_with("start db")), "{index} {case}: {story}");
            for job in sim.notifications.iter().flatten() {
                let lists = ["active", "start", "stop"].map(|list| job.meta(&format!("notify_{list}_uname")).unwrap_or_default());
                assert!(job.work().node() != starting && !lists.concat().contains(&starting), "{index} {case}: {job} {lists:?}");
            }
            sim.run(secs(3000), true, &mut |_, _| {});
            let story = sim.settled();
            assert_eq!((sim.primary("db"), sim.places("db").len()), (new, 4), "{index} {case}: {story}");
        }
    }
}

#[test]
fn the_slow_replica_hears_of_a_switchover_after_its_start() {
    let (mut sim, starting) = scaled(base(6).resource(slow_database().notified()));
    let new = if sim.primary("db").unwrap() == "a00" { "b00" } else { "a00" };
    sim.apply(Change::move_to("db", new)).unwrap();
    sim.run(secs(40), false, &mut |_, _| {});
    sim.controller = Controller::restore(&sim.controller.save(), sim.now).unwrap();
    sim.notifications = Some(Vec::new());
    sim.settled();
    let sent = sim.notifications.unwrap();
    let heard = Vec::from_iter(sent.iter().filter(|job| job.work().node() == starting).map(subject));
    assert_eq!(heard, ["post-start", "post-demote", "post-promote"]);
    let about_start = Vec::from_iter(sent.iter().filter(|job| subject(job) == "post-start"));
    assert_eq!(about_start.len(), 4);
    for job in about_start {
        assert_eq!((job.meta("notify_promoted_uname"), job.meta("notify_start_uname")), (Some(new), Some(&*starting)));
    }
}

#[test]
fn the_slow_replica_hears_of_no_promotion_that_has_failed() {
    let (mut sim, starting) = scaled(base(6).resource(slow_database().notified()));
    let new = if sim.primary("db").unwrap() == "a00" { "b00" } else { "a00" };
    sim.fault = Box::new(move |work| matches!(work, Work::Promote { node, .. } if node == new).then(|| Outcome::failed("no")));
    sim.apply(Change::move_to("db", new)).unwrap();
    sim.run(secs(3000), true, &mut |_, _| {});
    let (sent, primary) = (sim.notifications.take().unwrap(), sim.primary("db").unwrap());
    let promotions = sent.iter().filter(|job| job.work().node() == starting && subject(job) == "post-promote");
    assert_eq!(Vec::from_iter(promotions.flat_map(Job::notified_of)), [primary], "{}", sim.story());
}

#[test]
fn an_interleaved_dependent_is_recovered_with_its_replica() {
    for (is_notified, victim) in [(false, "db"), (true, "db"), (false, "web"), (true, "proxy")] {
        let db = Resource::new("db").monitor(secs(10)).instances(3).timeout(secs(900)).spread_over("zone");
        let resources = [db, web(4), Resource::new("proxy").monitor(secs(10)).instances(4)];
        let mut config = base(6).resources(resources.map(|resource| if is_notified { resource.notified() } else { resource }));
        for (first, then) in [("db", "web"), ("web", "proxy")] {
            config = config.colocate(then, first, Score::MUST).order(start(first), start(then));
        }
        let (mut sim, starting) = scaled(config);
        sim.crash(victim, "a00");
        sim.run(secs(60), false, &mut |_, _| {});
        let story = sim.story();
        assert!(sim.places("proxy") == ["a00", "b00", "c00"] && !story.contains(&starting), "{is_notified} {victim}: {story}");
        assert_eq!(sim.hosts["a00"].procs.len(), 3, "{is_notified} {victim}: {story}");
        sim.settled();
        assert_eq!(sim.places("proxy").len(), 4);
    }
}
