//! A host that lists what it runs gets no probes for anything else (NODE-97).

use pengine::config::{ConfigBuilder, Resource, secs};
use pengine::transition::Work;
use pengine_controller::{Change, Controller, Error, Event, Outcome};
use pengine_test_world::yard::hosts::{Phase, Sim};

use super::room::{add, hosts, job};

fn config() -> ConfigBuilder {
    hosts(&["a", "b", "c"], 8).inventories().resources([job("x", 2), job("y", 2), job("web", 2).instances(2)])
}

#[test]
fn only_what_is_listed_is_probed_and_adopted() {
    let mut sim = Sim::cold(config(), &[("x", "c"), ("web", "c"), ("stranger", "a")]);
    let story = sim.settled();
    assert_eq!((sim.probes, story.matches("start").count(), story.contains("stop")), (2, 2, false), "{story}");
    sim.change(add(job("new", 2)));
    assert_eq!((sim.probes, sim.places("new").len()), (2, 1));
    assert_eq!((sim.change(add(job("stranger", 2))), sim.probes), (String::new(), 3));
}

/// A missing history never means that the resource is stopped.
#[test]
fn a_cleanup_and_a_refresh_probe_again() {
    let mut sim = Sim::with(config(), &[]);
    let home = sim.places("x").remove(0);
    sim.crash("x", &home);
    sim.settled();
    assert_eq!((sim.change(Change::cleanup("x")), sim.probes), (String::new(), 1));
    let other = sim.hosts.keys().find(|host| **host != home).unwrap().clone();
    sim.hosts.get_mut(&other).unwrap().procs.insert("x".to_owned(), Phase::Running);
    sim.change(Change::refresh("x"));
    assert_eq!((sim.places("x").len(), sim.probes), (1, 4));
}

#[test]
fn a_corrected_inventory_finds_the_second_copy() {
    let mut sim = Sim::with(config(), &[("x", "a")]);
    sim.hosts.get_mut("b").unwrap().procs.insert("x".to_owned(), Phase::Running);
    sim.event(Event::inventory("b", ["x"])).unwrap();
    sim.settled();
    assert_eq!((sim.places("x").len(), sim.probes), (1, 2));
}

#[test]
fn a_host_without_an_inventory_holds_up_nothing_and_is_probed_later() {
    let mut sim = Sim::with(config(), &[("x", "a"), ("y", "a"), ("web", "a"), ("web", "b")]);
    sim.set_member("c", false);
    sim.settled();
    (sim.sends_inventories, sim.probes) = (false, 0);
    sim.set_member("c", true);
    sim.apply(add(job("large", 8))).unwrap();
    sim.crash("x", "a");
    sim.run(secs(9), false, &mut |_, _| {});
    assert_eq!((sim.story(), sim.probes), ("stop x on a, start x on a".to_owned(), 0));
    assert_eq!((sim.settled(), sim.probes), ("start large on c".to_owned(), 4));

    // The late list would say that nothing runs there.
    sim.event(Event::inventory("c", [""; 0])).unwrap();
    assert_eq!(sim.change(Change::refresh("large")), "");
}

#[test]
fn an_inventory_counts_for_one_join_and_survives_a_restart() {
    let mut sim = Sim::cold(config(), &[("x", "c")]);
    sim.controller = Controller::resume(&sim.controller.save(), sim.now).unwrap();
    sim.settled();
    assert_eq!((sim.probes, sim.places("x")), (1, vec!["c".to_owned()]));
    sim.sends_inventories = false;
    sim.set_member("c", false);
    sim.settled();
    sim.set_member("c", true);
    sim.settled();
    assert_eq!(sim.probes, 4);
}

/// STON-51: the inventory of the lost host says what can't be active there.
#[test]
fn recovery_goes_on_beside_a_host_that_cannot_be_fenced() {
    let mut sim = Sim::with(config(), &[("x", "a"), ("y", "c"), ("web", "a"), ("web", "b")]);
    sim.fault = Box::new(|work| matches!(work, Work::Fence { .. }).then(|| Outcome::failed("no answer")));
    sim.set_member("c", false);
    sim.run(secs(60), false, &mut |_, _| {});
    sim.crash("x", "a");
    sim.run(secs(60), false, &mut |_, _| {});
    assert_eq!((sim.places("x").len(), sim.places("y").len()), (1, 0));
}

/// STON-51: without a majority, the other side may have started something.
#[test]
fn the_record_of_a_loss_ends_with_the_majority() {
    let has_record = |sim: &Sim| sim.controller.cib().to_xml().contains(pengine::record::LossRecord::ATTRIBUTE);
    let mut sim = Sim::with(config(), &[("x", "a"), ("y", "c")]);
    sim.fault = Box::new(|work| matches!(work, Work::Fence { .. }).then(|| Outcome::failed("no answer")));
    sim.set_member("c", false);
    sim.run(secs(60), false, &mut |_, _| {});
    assert!(has_record(&sim));
    sim.set_member("b", false);
    assert!(!has_record(&sim));
}

#[test]
fn a_cloned_group_needs_no_probe_when_it_grows() {
    let group = Resource::group("pair", [job("first", 1), job("second", 1)]).instances(2);
    let mut sim = Sim::with(hosts(&["a", "b", "c"], 8).inventories().resource(group), &[("first", "a"), ("first", "c")]);
    sim.change(Change::scale("pair", 3));
    assert_eq!((sim.probes, sim.places("second").len()), (2, 3));
}

#[test]
fn an_inventory_out_of_place_is_refused() {
    let mut sim = Sim::with(config(), &[]);
    sim.set_member("c", false);
    assert_eq!(sim.event(Event::inventory("c", ["x"])), Err(Error::Offline("c".to_owned())));
    assert_eq!(sim.event(Event::inventory("d", ["x"])), Err(Error::UnknownNode("d".to_owned())));
    let error = Sim::new(hosts(&["a"], 8)).event(Event::inventory("a", ["x"])).unwrap_err();
    assert!(error.to_string().contains("add inventories()"), "{error}");
}
