//! Jobs: their limits, their results, and their timeouts.

use pengine::config::{Config, Monitor, OnFail, Promotion, Resource, secs};
use pengine::transition::Work;
use pengine_controller::{Change, Controller, Error, Event, Outcome, Time};

use pengine_test_world::{NODES, NOTHING, World, three, vm};

#[test]
fn a_wrong_result_is_an_error_and_changes_nothing() {
    let config = three().resource(vm("vm")).build().unwrap();
    let mut other = Controller::new(&config, Time::from_secs(5)).unwrap();
    other.handle(Time::from_secs(5), Event::members(NODES, true)).unwrap();
    let foreign = other.poll_job().unwrap().id();

    let mut world = World::new(&config);
    world.tell(Event::members(NODES, true));
    let (done, open) = (world.cluster.poll_job().unwrap(), world.cluster.poll_job().unwrap().id());
    world.finish(&done);
    let before = world.cluster.save();
    let mut finish = |job, outcome| world.cluster.finish(world.now + secs(1), job, outcome);
    assert_eq!(finish(done.id(), Outcome::Running), Err(Error::ClosedJob(done.id())));
    assert_eq!(finish(foreign, Outcome::Running), Err(Error::UnknownJob(foreign)));
    assert_eq!(finish(open, Outcome::Done), Err(Error::WrongOutcome(open)));
    assert_eq!(world.cluster.save(), before);
}

#[test]
fn a_job_without_a_result_times_out() {
    let mut world = World::new(&three().resource(vm("vm").timeout(secs(5))).build().unwrap());
    world.tell(Event::members(NODES, true));
    let start = world.until("start vm on a");
    assert_eq!((start.timeout(), world.run_for(secs(14))), (secs(5), vec![]));
    assert_eq!(world.run_for(secs(2)), ["stop vm on a", "start vm on b"]);
    assert_eq!(
        world.notices(),
        ["the controller has stopped waiting for this job: start vm on a", "start vm on a failed: it has timed out"]
    );
    assert_eq!(world.cluster.finish(world.now, start.id(), Outcome::Done), Err(Error::ClosedJob(start.id())));
}

#[test]
fn a_stop_waits_for_a_running_monitor() {
    let mut world = World::running(three().resource(vm("vm")));
    let monitor = world.until("monitor vm on a");
    world.cluster.apply(world.now, Change::stop("vm")).unwrap();
    assert_eq!(world.run_for(secs(5)), NOTHING);
    world.finish(&monitor);
    assert_eq!(world.settle(), ["stop vm on a"]);
}

#[test]
fn the_limits_hold() {
    let taken = |config: pengine::config::ConfigBuilder| {
        let mut world = World::new(&config.resources((0..5).map(|number| vm(&format!("vm{number}")))).build().unwrap());
        world.tell(Event::members(NODES, true));
        std::iter::from_fn(|| world.cluster.poll_job()).count()
    };
    assert_eq!([three(), three().max_jobs(4), three().max_jobs_per_node(2)].map(taken), [15, 4, 6]);
}

#[test]
fn running_resources_are_taken_over() {
    let config = three().resource(vm("vm")).prefer("vm", "c", 1).stickiness(10).build().unwrap();
    let mut world = World::new(&config);
    world.machines.active.insert(("vm".to_owned(), "b".to_owned()), Outcome::Running);
    assert_eq!(world.after(Event::members(NODES, true)), NOTHING);
    assert_eq!(world.cluster.status().running_on("vm"), ["b"]);
}

#[test]
fn the_best_of_the_scores_that_come_together_wins() {
    let mut world = World::running(three().resource(vm("disk").promotable(Promotion::ByScore).notified()));
    for (node, score) in [("a", 1), ("b", 30), ("c", 20)] {
        world.tell(Event::promotion_score("disk", node, Some(score)));
    }
    let notification = world.until("notify disk on a after promote");
    assert_eq!(notification.notified_of().collect::<Vec<_>>(), ["b"]);
    world.finish(&notification);
    world.settle();
    world.after(Event::promotion_score("disk", "b", None));
    assert_eq!(world.machines.primaries("disk"), ["c"]);
}

#[test]
fn a_dependent_gets_no_replica_promoted_that_has_no_score() {
    let disk = Resource::new("disk").promotable(Promotion::ByScore);
    let config = three().resource(disk).resource(vm("vm")).prefer("vm", "a", 1000);
    let world = World::running(config.colocate("vm", pengine::config::promoted("disk"), pengine::config::Score::MUST));
    assert_eq!((world.machines.primaries("disk"), world.machines.nodes_of("vm")), (vec![], vec![]));
}

/// Answers the next monitors of `vm`, and returns the other work that follows.
fn answer(world: &mut World, outcomes: &[Outcome]) -> Vec<String> {
    for outcome in outcomes {
        let job = world.until("monitor vm on a");
        world.cluster.finish(world.now, job.id(), outcome.clone()).unwrap();
    }
    world.settle()
}

/// EXEC-31: a monitor with a threshold.
#[test]
fn failures_count_only_when_enough_come_in_a_row() {
    let tolerant = three().resource(Resource::new("vm").monitor(Monitor::every(secs(10)).failure_threshold(3))).build().unwrap();
    let language = "node a\nnode b\nnode c\nproperty stonith-enabled=false\nprimitive vm ocf:my:vm op monitor interval=10s failure-threshold=3";
    for config in [tolerant, Config::from_crm(language).unwrap()] {
        let mut world = World::new(&config);
        world.tell(Event::members(NODES, true));
        // The first one is the run that follows the start.
        let failures = [Outcome::TimedOut, Outcome::Stopped, Outcome::Running, Outcome::failed("slow"), Outcome::Stopped];
        assert_eq!(answer(&mut world, &failures), ["start vm on a"]);
        assert_eq!(world.cluster.status().problems, []);
        let notices = world.notices();
        assert_eq!(notices.iter().filter(|notice| notice.contains("until there are 3 in a row")).count(), 4, "{notices:?}");
        assert_eq!(answer(&mut world, &[Outcome::Stopped]), ["stop vm on a", "start vm on a"]);
        assert_eq!(answer(&mut world, &[Outcome::Stopped]), NOTHING);
        assert_eq!(answer(&mut world, &[Outcome::Promoted])[0], "demote vm on a", "a wrong role counts at once");
    }
}

/// EXEC-34: the service needs longer than its first monitor allows, and is well by itself while its next restart is put off.
#[test]
fn a_monitor_whose_first_run_has_failed_goes_on_during_a_pause() {
    let mut world = World::new(&three().resource(Resource::new("vm").monitor(secs(1))).build().unwrap());
    world.tell(Event::members(NODES, true));
    while world.machines.log.iter().filter(|work| *work == "start vm on a").count() < 6 {
        let job = world.until("monitor vm on a");
        world.cluster.finish(world.now, job.id(), Outcome::failed("not ready")).unwrap();
    }
    world.machines.log.clear();
    assert_eq!(world.run_for(secs(100)), NOTHING);
    assert_eq!(answer(&mut world, &[Outcome::Stopped]), ["stop vm on a", "start vm on a"]);
}

/// EXEC-4: its last failure stays in the history, and must not pass for a running monitor.
#[test]
fn a_failed_monitor_returns_after_maintenance() {
    let mut world =
        World::running(three().resource(Resource::new("vm").monitor(Monitor::every(secs(10)).on_fail(OnFail::Ignore))));
    assert_eq!(answer(&mut world, &[Outcome::failed("no answer")]), NOTHING);
    assert_eq!(world.change(Change::maintenance("a", true)), NOTHING);
    world.cluster.apply(world.now, Change::maintenance("a", false)).unwrap();
    assert_eq!(world.until("monitor vm on a").work().node(), "a");
}

#[test]
fn a_new_threshold_holds_at_once() {
    let with = |threshold| Resource::new("vm").monitor(Monitor::every(secs(10)).failure_threshold(threshold));
    let mut world = World::running(three().resource(vm("vm")));
    assert_eq!(world.change(Change::update(Config::builder().resource(with(2)))), NOTHING);
    assert_eq!(answer(&mut world, &[Outcome::Stopped, Outcome::Running]), NOTHING);
    assert_eq!(world.change(Change::update(Config::builder().resource(with(1)))), NOTHING);
    assert_eq!(answer(&mut world, &[Outcome::Stopped]), ["stop vm on a", "start vm on a"]);
}

#[test]
fn a_device_of_a_configuration_fences_without_further_questions() {
    let text =
        "node 1: a\nnode 2: b\nnode 3: c\nprimitive power stonith:mine params key=k\nprimitive vm ocf:my:vm\nlocation l vm 5: b";
    let mut world = World::new(&Config::from_crm(text).unwrap());
    world.after(Event::members(NODES, true));
    world.tell(Event::members(["a", "c"], true));
    let job = world.cluster.poll_job().unwrap();
    assert!(matches!(job.work(), Work::Fence { node, reboot: true, .. } if node == "b"));
    assert_eq!((job.kind(), job.parameters().collect::<Vec<_>>()), ("mine", vec![("key", "k")]));
}

#[test]
fn damaged_bytes_are_refused() {
    let world = World::running(three().resource(vm("vm")));
    let saved = world.cluster.save();
    for place in (0..saved.len()).step_by(97) {
        let mut damaged = saved.clone();
        damaged[place] ^= 1;
        assert_eq!(Controller::restore(&damaged, world.now).unwrap_err(), Error::Damaged);
        assert_eq!(Controller::restore(&saved[..place], world.now).unwrap_err(), Error::Damaged);
    }
}

#[test]
fn a_restored_controller_keeps_its_timers_by_another_clock() {
    let mut world = World::running(three().resource(vm("vm")));
    world.change(Change::standby("c", true));
    world.run_for(secs(4));
    let (saved, elsewhere) = (world.cluster.save(), Time::from_secs(7));
    assert_eq!(Controller::restore(&saved, elsewhere).unwrap().poll_timeout(), Some(elsewhere + secs(6)));

    world.cluster = Controller::new(&Controller::saved_config(&saved).unwrap(), world.now).unwrap();
    assert_eq!(world.after(Event::members(NODES, true)), NOTHING);
    assert!(world.cluster.status().nodes[2].standby);
}

/// The release saved these bytes with `vm` running on `a`, and `c` in standby.
#[test]
fn the_bytes_of_a_release_give_their_configuration() {
    let saved = include_bytes!("saved-by-684e2a44.bin");
    let mut world = World::running(three().resource(vm("vm")));
    world.cluster = Controller::new(&Controller::saved_config(saved).unwrap(), world.now).unwrap();
    assert_eq!(world.after(Event::members(NODES, true)), NOTHING);
    assert!(world.cluster.status().nodes[2].standby);
    world.change(Change::standby("a", true));
    assert_eq!(world.machines.nodes_of("vm"), ["b"]);
}
