//! Running instances are probed and stopped with the parameters that they were started with, whatever is configured by then.

use pengine_control::{Change, CibChange, Reply, Request, ResourceChange};

use super::Alone;

const ADDRESS: &str = r#"
    <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
      <instance_attributes id="vip-parameters"><nvpair id="vip-ip" name="ip" value="192.0.2.8"/></instance_attributes>
      <operations><op id="vip-monitor" name="monitor" interval="10s"/></operations>
    </primitive>"#;

/// A node with the address 192.0.2.8.
fn with_address() -> Alone {
    let mut world = Alone::new(ADDRESS, "");
    world.settle();
    assert_up(&world, &["192.0.2.8"]);
    world
}

fn assert_up(world: &Alone, addresses: &[&str]) {
    assert_eq!(world.active(), addresses, "{:?}", world.log());
}

fn patch(world: &mut Alone, xml: &str) {
    let change = Change::Cib(CibChange::Patch { xml: xml.to_owned(), base: None });
    let reply = world.ask(Request::Change { change, dry_run: false });
    assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
}

fn change(world: &mut Alone, change: ResourceChange) {
    let change = Change::Resource { resource: "vip".to_owned(), change };
    let reply = world.ask(Request::Change { change, dry_run: false });
    assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
}

const OTHER_ADDRESS: &str = r#"<modify><nvpair id="vip-ip" value="192.0.2.9"/></modify>"#;
const REMOVED: &str = r#"<delete><primitive id="vip"/></delete>"#;

/// EXEC-18: a stop gets the parameters with which the service was started.
#[test]
fn a_changed_address_leaves_the_old_one() {
    let mut world = with_address();
    patch(&mut world, OTHER_ADDRESS);
    world.settle();
    assert_up(&world, &["192.0.2.9"]);
    change(&mut world, ResourceChange::Stop);
    world.settle();
    assert_up(&world, &[]);
    assert!(world.disk().instances.is_empty());
}

#[test]
fn a_parameter_that_is_new_is_not_told_to_a_stop() {
    let mut world = with_address();
    let xml = r#"<create parent="vip-parameters"><nvpair id="vip-nic" name="nic" value="eth1"/></create>"#;
    patch(&mut world, xml);
    let stop = (0..).find_map(|_| {
        world.run_for(1);
        world.calls().find(|call| call.action == "stop").cloned()
    });
    assert!(!stop.unwrap().parameters.contains_key("nic"));
}

/// EXEC-19: a monitor gets the parameters that its plan names, also while the service is unmanaged.
#[test]
fn an_unmanaged_address_is_watched_as_configured_and_stopped_as_started() {
    let mut world = with_address();
    change(&mut world, ResourceChange::Unmanage);
    patch(&mut world, OTHER_ADDRESS);
    let monitor = (0..60_000).find_map(|_| {
        world.run_for(1);
        world.calls().find(|call| call.action == "monitor").cloned()
    });
    assert_eq!(monitor.unwrap().parameters["ip"], "192.0.2.9");
    world.run_for(60_000);
    assert_up(&world, &["192.0.2.8"]);
    change(&mut world, ResourceChange::Manage);
    world.settle();
    assert_up(&world, &["192.0.2.9"]);
}

#[test]
fn a_removed_address_is_stopped_as_it_was_started() {
    let mut world = with_address();
    patch(&mut world, REMOVED);
    world.settle();
    assert_up(&world, &[]);
    assert_eq!(world.status().resources, []);
}

#[test]
fn changes_while_the_daemon_is_away_are_noticed() {
    let mut world = with_address();
    world.restart(|cib| cib.replace("192.0.2.8", "192.0.2.9"));
    world.settle();
    assert_up(&world, &["192.0.2.9"]);
    world.forget_log();
    world.restart(|cib| cib);
    world.settle();
    assert!(!world.log().iter().any(|line| line.ends_with("start")), "nothing has changed: {:?}", world.log());
    world.restart(|cib| {
        let (before, rest) = cib.split_once("<primitive id=\"vip\"").unwrap();
        format!("{before}{}", rest.split_once("</primitive>").unwrap().1)
    });
    world.settle();
    assert_up(&world, &[]);
}

#[test]
fn another_agent_takes_over_from_the_one_that_started() {
    let mut world = with_address();
    world.restart(|cib| cib.replace("IPaddr2", "anything").replace("name=\"ip\"", "name=\"binfile\""));
    world.settle();
    assert_eq!(world.active(), ["vip"], "the address is down, and the new agent runs");
}

#[test]
fn deleted_resources_can_be_cleaned_up() {
    let mut world = with_address();
    world.fail("vip", "stop", 1, "device busy");
    // Only the second try removes a resource that doesn't stop.
    let removal = Change::Cib(CibChange::Patch { xml: REMOVED.to_owned(), base: None });
    assert!(matches!(world.ask(Request::Change { change: removal, dry_run: false }), Reply::Refused(_)));
    patch(&mut world, REMOVED);
    world.settle();
    assert_up(&world, &["192.0.2.8"]);
    world.mend("vip");
    change(&mut world, ResourceChange::Cleanup { node: None });
    world.settle();
    assert_up(&world, &[]);
    assert_eq!(world.status().resources, []);
}

/// The effect of a wrong parameter or agent ends when it is corrected, without a cleanup.
#[test]
fn a_corrected_parameter_is_tried_at_once() {
    for status in [1, 2, 5, 6] {
        let mut world = with_address();
        world.fail("vip", "start", status, "no such interface");
        patch(&mut world, OTHER_ADDRESS);
        world.settle();
        assert_up(&world, &[]);
        world.mend("vip");
        patch(&mut world, r#"<modify><nvpair id="vip-ip" value="192.0.2.10"/></modify>"#);
        world.run_for(5_000);
        assert_up(&world, &["192.0.2.10"]);
    }
}

#[test]
fn a_corrected_agent_is_tried_at_once() {
    let mut world = with_address();
    world.uninstall("IPaddr".to_owned());
    patch(&mut world, r#"<modify><primitive id="vip" type="IPaddr"/></modify>"#);
    world.settle();
    assert_up(&world, &[]);
    let status = world.status();
    assert!(status.resources.iter().all(|at| at.role == "Stopped" && !at.blocked), "{status:?}");
    patch(&mut world, r#"<modify><primitive id="vip" type="IPaddr2"/></modify>"#);
    world.run_for(5_000);
    assert_up(&world, &["192.0.2.8"]);
}

/// The same agent under another name must not mistake an instance that is about to stop for its own.
#[test]
fn a_renamed_address_stays_up() {
    let mut world = Alone::new(&ADDRESS.replace("<op id=\"vip-monitor\" name=\"monitor\" interval=\"10s\"/>", ""), "");
    world.settle();
    let renamed = ADDRESS.replace("vip", "web-ip").replace("interval=\"10s\"", "interval=\"0\"");
    patch(&mut world, &format!(r#"{REMOVED}<create parent="resources">{renamed}</create>"#));
    world.run_for(5_000);
    assert_up(&world, &["192.0.2.8"]);
    assert!(world.log().iter().any(|line| line == "web-ip start"), "{:?}", world.log());
}
