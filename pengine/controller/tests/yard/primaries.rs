//! A serving primary, and what follows it, stay where they are unless there is a reason that holds.

use pengine::config::{ConfigBuilder, Promotion, Resource, Score, promoted, secs};
use pengine::transition::Work;
use pengine_controller::{Change, Event};
use pengine_test_world::yard::hosts::{Phase, Sim};

use super::replicas::{database, with_address};
use super::room::{hosts, job};

/// NODE-101: the simulated agent gives both primaries the same score, and each host in turn is the one that returns.
#[test]
fn a_leftover_primary_is_demoted() {
    let plain = || Resource::new("db").kind("db").monitor(secs(10)).promotable(Promotion::ByScore);
    for (index, db) in
        [database("db"), database("db").instances(2), plain().instances(3), plain().instances(2)].into_iter().enumerate()
    {
        for returning in ["a", "b", "c"] {
            let mut sim = Sim::new(with_address(hosts(&["a", "b", "c"], 8).resource(db.clone())));
            sim.set_member(returning, false);
            sim.settled();
            let serving = sim.primary("db").unwrap();
            sim.hosts.get_mut(returning).unwrap().procs.insert("db".to_owned(), Phase::Primary);
            sim.set_member(returning, true);
            let story = sim.settled();
            let is_left_alone = story.split(", ").all(|step| !step.ends_with(&format!(" on {serving}")));
            assert!(is_left_alone && story.contains(&format!("demote db on {returning}")), "{index} {returning}: {story}");
        }
    }
}

/// NODE-101: the host returns after a failover, before the first monitor of the new primary has ended.
#[test]
fn a_primary_needs_no_monitor_to_outrank_a_leftover() {
    for first in ["a", "b", "c"] {
        let db = Resource::new("db").kind("db").monitor(secs(10)).promotable(Promotion::ByScore).instances(3);
        let mut sim = Sim::new(hosts(&["a", "b", "c"], 8).resource(db));
        sim.event(Event::promotion_score("db", first, Some(1000))).unwrap();
        sim.settled();
        let former = sim.primary("db").unwrap();
        sim.delay = |work| matches!(work, Work::Monitor { .. }).then_some(secs(15));
        sim.set_member(&former, false);
        // The fencing and the promotion take up to five seconds.
        sim.run(secs(8), false, &mut |_, _| {});
        let serving = sim.primary("db").unwrap();
        sim.delay = |_| None;
        sim.hosts.get_mut(&former).unwrap().procs.insert("db".to_owned(), Phase::Primary);
        sim.set_member(&former, true);
        let story = sim.settled();
        assert!(story.contains(&format!("demote db on {former}")), "{first}: {story}");
        assert!(!story.contains(&format!("demote db on {serving}")), "{first}: {story}");
    }
}

/// NODE-101: the host returns at the moment of a refresh, so that probes find both primaries.
#[test]
fn a_refresh_does_not_make_the_serving_primary_a_leftover() {
    let plain = Resource::new("db").kind("db").monitor(secs(10)).promotable(Promotion::ByScore).instances(3);
    let unmonitored = Resource::new("db").kind("db").promotable(Promotion::ByScore).instances(3);
    for (index, db) in [database("db"), plain, unmonitored].into_iter().enumerate() {
        for returning in ["a", "b", "c"] {
            let mut sim = Sim::new(with_address(hosts(&["a", "b", "c"], 8).resource(db.clone())));
            sim.set_member(returning, false);
            sim.settled();
            let serving = sim.primary("db").unwrap();
            sim.hosts.get_mut(returning).unwrap().procs.insert("db".to_owned(), Phase::Primary);
            sim.set_member(returning, true);
            let story = sim.change(Change::refresh("db"));
            assert!(!story.contains(&format!("demote db on {serving}")), "{index} {returning}: {story}");
            assert_eq!(sim.primary("db"), Some(serving), "{index} {returning}: {story}");
        }
    }
}

/// The host `b` is full, and `mail` runs on `a`.
fn full_host_with_primary(rule: impl Fn(ConfigBuilder) -> ConfigBuilder, primary: &str) -> Sim {
    let db = database("db").instances(2).clone_meta("resource-stickiness", 1);
    let config = hosts(&["a", "b"], 4).resources([db, job("filler", 3), job("mail", 1)]).prefer("filler", "b", Score::MUST);
    let mut sim = Sim::with(rule(config), &[("filler", "b"), ("db", "a"), ("db", "b"), ("mail", "a")]);
    sim.event(Event::promotion_score("db", primary, Some(100))).unwrap();
    sim.settled();
    assert_eq!((sim.primary("db").as_deref(), sim.places("mail")), (Some(primary), vec!["a".to_owned()]));
    sim
}

#[test]
fn a_preference_for_a_full_host_stops_nothing_that_follows_a_primary() {
    for (score, primary) in [(Score::NEVER, "b"), (Score::MUST, "a")] {
        let mut sim = full_host_with_primary(|config| config.colocate("mail", promoted("db"), score), primary);
        assert_eq!(sim.change(Change::move_to("mail", "b")), "", "{score:?}");
    }
}

/// NODE-30: they come after the fencing, because the clone has to wait for the slow stop.
#[test]
fn a_fencing_during_a_stop_is_notified_before_and_after() {
    let mut sim = Sim::new(hosts(&["a", "b", "c"], 8).resource(database("db").timeout(secs(900)).notified()));
    let primary = sim.primary("db").unwrap();
    let others = Vec::from_iter(["a", "b", "c"].into_iter().filter(|host| *host != primary));
    sim.delay = |work| matches!(work, Work::Stop { .. }).then_some(secs(400));
    sim.crash("db", others[0]);
    sim.run(secs(20), false, &mut |_, _| {});
    sim.delay = |_| None;
    sim.notifications = Some(Vec::new());
    sim.set_member(&primary, false);
    sim.settled();
    let mut heard = Vec::new();
    for job in sim.notifications.iter().flatten().filter(|job| job.work().node() == others[1]) {
        if job.notified_of().any(|host| host == primary) {
            heard.push(format!("{}-{}", job.meta("notify_type").unwrap(), job.meta("notify_operation").unwrap()));
        }
    }
    assert_eq!(heard, ["pre-demote", "post-demote", "pre-stop", "post-stop"]);
}
