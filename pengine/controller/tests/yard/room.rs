//! Who gets the room of a host: failovers, preemption, cordons and admission.

use pengine::config::{Config, ConfigBuilder, Fencing, Node, Preemption, Promotion, Resource, Score, secs};
use pengine::transition::Work;
use pengine_controller::{Change, Controller, Error, Loss, Outcome, ProblemKind};

use pengine_test_world::yard::hosts::Sim;
use pengine_test_world::yard::services::{Service, Shape, base};

/// Hosts with this much memory each.
pub fn hosts(names: &[&str], memory: u32) -> ConfigBuilder {
    Config::builder().nodes(names.iter().map(|&name| Node::new(name).capacity("mem", memory))).fencing(Fencing::ByCaller)
}

pub fn job(name: &str, memory: u32) -> Resource {
    Resource::new(name).needs("mem", memory).monitor(secs(10))
}

pub fn add(resource: Resource) -> Change {
    Change::create(Config::builder().resource(resource))
}

pub fn problems(sim: &Sim) -> Vec<String> {
    sim.controller.status().problems.iter().map(ToString::to_string).collect()
}

fn lose(sim: &mut Sim, host: &str) -> String {
    sim.set_member(host, false);
    sim.settled()
}

/// An assignment holds the room while the history is gone (NODE-90).
#[test]
fn a_cleanup_keeps_the_room_of_a_healthy_service() {
    let mut sim = Sim::with(hosts(&["a"], 8).resources([job("batch", 8).stopped(), job("web", 8)]), &[("web", "a")]);
    sim.crash("web", "a");
    sim.settled();
    assert_eq!(sim.change(Change::start("batch")), "");
    assert_eq!(sim.change(Change::cleanup("web")), "");
}

/// An arrival waits for the probes of what may hold its room (NODE-68).
#[test]
fn a_new_controller_starts_nothing_in_room_that_is_not_probed() {
    let mut sim = Sim::with(hosts(&["a"], 8).resources([job("batch", 8).stopped(), job("web", 8)]), &[("web", "a")]);
    sim.change(Change::start("batch"));
    sim.controller = Controller::new(&sim.controller.config(), sim.now).unwrap();
    sim.delay = |work| (work.resource() == Some("web") && matches!(work, Work::Monitor { .. })).then_some(secs(3));
    sim.report_members();
    assert_eq!(sim.settled(), "");
}

#[test]
fn a_failover_leaves_healthy_replicas_alone() {
    let running = [("x", "a"), ("web", "b"), ("web", "c")];
    let services = || [job("x", 8), job("web", 8).instances(2)];
    assert_eq!(
        lose(&mut Sim::with(hosts(&["a", "b", "c", "d"], 8).resources(services()), &running), "a"),
        "fence a, start x on d"
    );
    assert_eq!(lose(&mut Sim::with(hosts(&["a", "b", "c"], 8).resources(services()), &running), "a"), "fence a");
    for (lost, member, next) in [("a00", "z-2", "a01"), ("c00", "z-0", "c01")] {
        let config = Service::new("z", Shape::Zoned(3), 2, 8).add_to(base(9));
        let mut sim = Sim::with(config, &[("z-0", "c00"), ("z-1", "b00"), ("z-2", "a00")]);
        assert_eq!(lose(&mut sim, lost), format!("fence {lost}, start {member} on {next}"));
    }
}

/// One victim is enough, so no stops cascade through the fleet (NODE-92).
#[test]
fn preemption_stops_only_the_least_important() {
    let names = Vec::from_iter((0..20).map(|at| format!("h{at:02}")));
    let config = hosts(&Vec::from_iter(names.iter().map(String::as_str)), 16)
        .resources((0..20).map(|at| job(&format!("s{at}"), 16).priority(at)));
    let mut sim = Sim::new(config.clone());
    let [lost, other] = ["s19", "s0"].map(|service| sim.places(service).remove(0));
    assert_eq!(lose(&mut sim, &lost), format!("fence {lost}, stop s0 on {other}, start s19 on {other}"));
    assert_eq!(lose(&mut Sim::new(config.preemption(Preemption::Never)), &lost), format!("fence {lost}"));
}

#[test]
fn nothing_is_preempted_while_the_fencing_fails() {
    let config = hosts(&["a", "b"], 8).resources([job("high", 8).priority(10), job("low", 8)]);
    let mut sim = Sim::with(config, &[("high", "a"), ("low", "b")]);
    sim.fault = Box::new(|work| matches!(work, Work::Fence { .. }).then(|| Outcome::failed("no answer")));
    sim.set_member("a", false);
    sim.run(secs(300), false, &mut |_, _| {});
    assert_eq!(sim.places("low"), ["b"]);
}

#[test]
fn nothing_is_preempted_for_a_resource_that_cannot_start() {
    let mut sim = Sim::new(hosts(&["a"], 8).resources([job("low", 8), Resource::new("first").stopped()]));
    let parts = Config::builder().resource(job("high", 8).priority(10));
    let order = parts.order(pengine::config::start("first"), pengine::config::start("high"));
    assert_eq!(sim.change(Change::create(order)), "");
}

#[test]
fn only_the_dependent_of_a_colocation_yields_its_node() {
    let config = hosts(&["a", "b"], 8).resources([job("prod", 1), job("test", 1)]);
    let running = [("prod", "a"), ("test", "b")];
    let directed = || Sim::with(config.clone().colocate("test", "prod", Score::NEVER), &running);
    assert_eq!(lose(&mut directed(), "a"), "fence a, stop test on b, start prod on b");
    assert_eq!(lose(&mut directed(), "b"), "fence b");
    for lost in ["a", "b"] {
        assert_eq!(lose(&mut Sim::with(config.clone().apart(["prod", "test"]), &running), lost), format!("fence {lost}"));
    }
}

#[test]
fn the_resource_that_has_grown_moves() {
    let mut sim = Sim::with(hosts(&["a", "b"], 8).resources([job("x", 4), job("y", 4)]), &[("x", "a"), ("y", "a")]);
    assert_eq!(sim.change(Change::need("x", "mem", 6)), "stop x on a, start x on b");
}

/// NODE-68: the two are planned apart, but the host is short of room until the grown one has left.
#[test]
fn a_restart_waits_for_a_neighbour_that_has_outgrown_the_host() {
    let config = hosts(&["a", "b"], 8).resources([job("x", 4).timeout(secs(60)), job("y", 4)]);
    let mut sim = Sim::with(config, &[("x", "a"), ("y", "a")]);
    sim.delay = |work| matches!(work, Work::Stop { resource, .. } if resource == "x").then_some(secs(30));
    sim.apply(Change::need("x", "mem", 6)).unwrap();
    sim.run(secs(2), false, &mut |_, _| {});
    sim.crash("y", "a");
    sim.run(secs(15), false, &mut |_, _| {});
    assert_eq!(sim.story(), "stop x on a, stop y on a");
    sim.settled();
    assert_eq!((sim.places("x"), sim.places("y")), (vec!["b".to_owned()], vec!["a".to_owned()]));
}

/// A cordon refuses only new resources (NODE-91).
#[test]
fn a_cordoned_node_keeps_and_restarts_what_it_has() {
    for config in [
        hosts(&["a", "b"], 8).resource(job("old", 1)),
        Config::builder().nodes(["a", "b"]).fencing(Fencing::ByCaller).resource(Resource::new("old")),
    ] {
        let mut sim = Sim::with(config, &[("old", "a")]);
        assert_eq!(sim.change(Change::cordon("a", true)), "");
        for name in ["one", "two", "three"] {
            assert_eq!(sim.change(add(Resource::new(name))), format!("start {name} on b"));
        }
        assert_eq!(sim.change(Change::restart("old")), "stop old on a, start old on a");
        sim.change(Change::standby("b", true));
        assert!(sim.controller.explain("one").unwrap().to_text().contains("cordoned"));
        assert_eq!(sim.change(Change::cordon("a", false)).matches("start").count(), 3);
    }
}

/// A change is refused if more instances would lack room than before (NODE-95).
#[test]
fn admission_refuses_what_does_not_fit() {
    let mut sim = Sim::new(hosts(&["a", "b", "c"], 16).resources([job("x", 12), job("y", 12)]));
    let refusal = sim.apply(add(job("z", 8).instances(3)).if_it_fits()).unwrap_err();
    assert_eq!(refusal.to_string(), "nothing was changed, because there would be no room for 2 replicas of z");
    assert!(sim.apply(add(job("z", 16).instances(2).priority(10)).if_it_fits()).is_err());
    sim.change(add(job("z", 8).instances(3)));
    assert!(problems(&sim).concat().contains("z has only 1 of 3 replicas"), "{:?}", problems(&sim));
    sim.change(add(job("small", 4)).if_it_fits());
}

#[test]
fn admission_keeps_room_for_a_loss() {
    let mut sim = Sim::new(hosts(&["a", "b", "c"], 16));
    for name in ["s1", "s2", "s3", "s4"] {
        sim.change(add(job(name, 8)).if_it_survives(Loss::Host));
    }
    let Err(Error::NotAdmitted(shortage)) = sim.apply(add(job("s5", 8)).if_it_survives(Loss::Host)) else { panic!() };
    assert!(shortage.to_string().starts_with("if a fails, the cluster could not keep s"), "{shortage}");
    sim.change(Change::update(Config::builder().option("admission", "host")));
    assert!(sim.apply(add(job("s5", 8))).unwrap_err().to_string().contains("if a fails"));
    sim.change(Change::standby("a", true));
    sim.change(Change::remove("s1"));

    let mut sim = Sim::new(base(6));
    let large = |name: &str| Change::create(Service::new(name, Shape::Single, 64, 8).parts());
    for name in ["s1", "s2", "s3", "s4"] {
        sim.change(large(name).if_it_survives(Loss::Domain("zone")));
    }
    assert!(sim.apply(large("s5").if_it_survives(Loss::Domain("zone"))).unwrap_err().to_string().contains("if zone a fails"));
    assert!(sim.apply(large("s5").if_it_survives(Loss::Domain("znoe"))).is_err());
    sim.change(large("s5").if_it_survives(Loss::Host));
}

#[test]
fn answers_name_no_shell_commands_and_no_options() {
    let mut sim =
        Sim::new(hosts(&["a", "b", "c"], 8).resources([job("x", 8), job("y", 8), job("z", 8), job("late", 8).stopped()]));
    sim.change(Change::start("late"));
    sim.fault = Box::new(|work| matches!(work, Work::Start { .. }).then(|| Outcome::failed("no image")));
    sim.change(Change::restart("x"));
    sim.change(Change::move_to("z", &sim.places("z")[0]));
    let controller = &sim.controller;
    let mut texts = vec![controller.audit().to_text(), controller.why_not("y", "a").unwrap().to_text()];
    let status = controller.status();
    texts.extend(status.problems.iter().chain(&status.notes).map(ToString::to_string));
    texts.extend(["x", "late"].map(|name| controller.explain(name).unwrap().to_text()));
    for text in texts {
        assert!(!text.contains(" --") && !text.contains("pengine ") && !text.contains("crm_"), "{text}");
    }
}

#[test]
fn a_refusal_names_no_command_line() {
    let mut sim = Sim::new(hosts(&["a"], 8).resource(job("old", 8)).option("admission", "fits"));
    let refusal = sim.apply(Change::create(Config::builder().resource(job("big", 8)))).unwrap_err().to_string();
    assert!(refusal.starts_with("nothing was changed") && refusal.contains("big") && !refusal.contains("--"), "{refusal}");
}

/// NODE-95: with many hosts, the placer's model is enough to admit a change. Debug builds compare that with the simulations.
#[test]
fn a_roomy_fleet_admits_changes_without_simulations() {
    let names = Vec::from_iter((0..12).map(|at| format!("h{at}")));
    let services = (0..12).map(|at| job(&format!("web{at}"), 2).instances(2));
    let mut sim = Sim::new(hosts(&Vec::from_iter(names.iter().map(String::as_str)), 8).inventories().resources(services));
    let create = |name: &str, need| Change::create(Config::builder().resource(job(name, need))).if_it_survives(Loss::Host);
    for change in [create("small", 2), Change::scale("web0", 3).if_it_survives(Loss::Host), Change::scale("web1", 3).if_it_fits()]
    {
        pengine::Passes::take();
        sim.apply(change).unwrap();
        assert!(pengine::Passes::take().read_histories < 100);
        sim.settled();
    }
    let pinned = Config::builder().resource(job("pinned", 1));
    let pinned = names[1..].iter().fold(pinned, |config, host| config.prefer("pinned", host, pengine::config::Score::NEVER));
    for change in [create("large", 8), Change::create(pinned).if_it_survives(Loss::Host)] {
        assert!(matches!(sim.apply(change), Err(Error::NotAdmitted(_))));
    }
}

/// The changes that `why_not` offers, each with the places of the resource after it.
fn places_after_advice(sim: &Sim, resource: &str, host: &str) -> Vec<Vec<String>> {
    let mut places = Vec::new();
    for solution in sim.controller.why_not(resource, host).unwrap().solutions {
        let status = sim.controller.preview(&Change::of_measure(&solution.measure).unwrap()).unwrap().status;
        places.push(status.running_on(resource).into_iter().map(str::to_owned).collect());
    }
    places
}

#[test]
fn advice_adds_one_replica_at_most() {
    let sim = Sim::new(hosts(&["a", "b", "c", "d", "e"], 8).resource(job("web", 1).instances(2)));
    let idle = sim.hosts.iter().rfind(|(_, host)| host.procs.is_empty()).unwrap().0;
    let places = places_after_advice(&sim, "web", idle);
    assert!(!places.is_empty() && places.iter().all(|hosts| hosts.len() <= 3 && hosts.contains(idle)), "{places:?}");
}

#[test]
fn advice_ends_a_cordon() {
    let mut sim = Sim::with(hosts(&["a", "b"], 8).resource(job("x", 6)), &[("x", "a")]);
    sim.change(Change::cordon("b", true));
    assert_eq!(places_after_advice(&sim, "x", "b")[0], ["b"]);
    sim.change(add(job("y", 6)));
    let remedies = sim.controller.explain("y").unwrap().answer.unwrap().remedies;
    assert_eq!(sim.change(Change::of_measure(&remedies[0].measure).unwrap()), "start y on b");
}

#[test]
fn an_outage_is_one_problem_however_often_the_service_has_failed() {
    let mut sim = Sim::new(hosts(&["a", "b", "c"], 8));
    sim.fault = Box::new(|work| {
        let is_doomed = matches!(work, Work::Start { resource, .. } if resource == "x") || matches!(work, Work::Promote { .. });
        is_doomed.then(|| Outcome::failed("broken"))
    });
    sim.apply(add(job("x", 1))).unwrap();
    sim.apply(add(job("db", 1).promotable(Promotion::Anywhere).instances(2))).unwrap();
    sim.run(secs(300), false, &mut |_, _| {});
    let problems = sim.controller.status().problems;
    let count = |kind| problems.iter().filter(|problem| problem.kind == kind).count();
    assert!(count(ProblemKind::Down) == 1 && count(ProblemKind::NoPrimary) > 0, "{problems:#?}");
}
