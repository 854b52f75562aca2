//! Changes that running instances have to follow.

use pengine_control::{Reply, ResourceChange};

use super::POWER;
use crate::agents::Fault;
use crate::site::Site;
use crate::tools::{replacement, resource_change};
use crate::world::World;

/// The nodes where a resource has had an action since a call.
fn nodes_with(world: &World, first: usize, resource: &str, action: &str) -> Vec<u32> {
    let calls = world.all_calls[first..].iter().filter(|call| call.resource == resource && call.action == action);
    let mut nodes: Vec<u32> = calls.map(|call| call.node).collect();
    nodes.sort_unstable();
    nodes
}

/// EXEC-24: the agent changes its score when it demotes, which interrupts the transition.
#[test]
fn each_instance_of_a_database_restarts_once_for_a_new_parameter() {
    for operations in ["", "op start interval=0 op_params mode=slow"] {
        let configuration =
            |path| format!("{POWER}primitive db Stateful params path={path} {operations}\nclone dbs db meta promotable=true");
        let mut world = Site::of(3).running(&configuration("old"));
        assert_eq!(nodes_with(&world, 0, "db", "start"), [1, 2, 3]);
        let first = world.all_calls.len();
        world.change(1, replacement(&configuration("new")));
        world.run_for(60_000);
        assert_eq!((nodes_with(&world, first, "db", "start"), world.promoted("db").len()), (vec![1, 2, 3], 1));
    }
}

/// EXEC-24: a guest takes its old parameters along.
#[test]
fn a_parameter_that_changes_during_a_migration_reaches_the_guest() {
    for (parameter, action) in [("path", "start"), ("level", "reload-agent")] {
        let configuration = |value, home| {
            format!("{POWER}primitive vm Dummy params {parameter}={value} meta allow-migrate=true\nlocation home vm 100: {home}")
        };
        let mut world = Site::of(3).running(&configuration(1, "n1"));
        let first = world.all_calls.len();
        world.fault(1, "vm", "migrate_to", Fault::Takes(5_000));
        world.change(1, replacement(&configuration(1, "n2")));
        world.run_until(1_000, |world| world.is_calling("vm", "migrate_to"));
        world.change(1, replacement(&configuration(2, "n2")));
        world.run_for(60_000);
        assert_eq!((nodes_with(&world, first, "vm", action), world.active("vm")), (vec![2], vec![2]), "{parameter}");
    }
}

#[test]
fn instances_that_a_change_takes_away_stop_after_their_dependents() {
    let both = format!("{POWER}primitive gfs Dummy\nprimitive vm Dummy\nlocation home vm 100: n3\n");
    let ties = "order first Mandatory: storages vm\ncolocation with inf: vm storages";
    let fewer = format!("clone storages gfs meta clone-max=1\n{ties}");
    for changed in ["", "clone storages gfs meta globally-unique=true", &fewer] {
        let mut world = Site::of(3).running(&format!("{both}clone storages gfs\n{ties}"));
        let first = world.all_calls.len();
        world.change(1, replacement(&format!("{both}{changed}")));
        world.run_for(20_000);
        let stop =
            world.all_calls[first..].iter().find(|call| call.node == 3 && call.action == "stop" && call.resource != "power");
        assert!(stop.is_none_or(|stop| stop.resource == "vm"), "{changed}: {stop:?}");
        assert_eq!(world.active("vm").len(), 1, "{changed}");
    }
}

/// EXEC-18: the parameters of a start must not outlive their correction if the agent can do nothing with them.
#[test]
fn corrected_parameters_reach_the_agent_after_a_failed_stop_and_a_cleanup() {
    let configuration = |path| format!("primitive web Dummy params path={path}\nproperty stonith-enabled=false");
    let mut world = Site::of(1).running(&configuration("typo"));
    ["stop", "probe"].into_iter().for_each(|action| world.fault(1, "web", action, Fault::Exits(1)));
    world.change(1, replacement(&configuration("good")));
    world.run_for(5_000);
    world.change(1, resource_change("web", ResourceChange::Cleanup { node: None }));
    world.run_for(5_000);
    assert_eq!(world.all_calls.iter().rfind(|call| call.action == "probe").unwrap().parameter("path"), Some("good"));
}

#[test]
fn a_parameter_that_fits_in_no_environment_is_refused() {
    let mut world = Site::of(1).running(POWER);
    let change = replacement(&format!("{POWER}primitive web Dummy params path={}", "x".repeat(200_000)));
    assert!(matches!(world.try_change(1, change), Reply::Refused(refusal) if refusal.to_string().contains("127 KiB")));
}

#[test]
fn a_replica_is_monitored_while_its_promotion_waits_for_fencing() {
    let monitors = "op monitor interval=2s role=Promoted op monitor interval=3s";
    let home = "location home dbs role=Promoted 100: n3";
    let mut world =
        Site::of(3).running(&format!("{POWER}primitive db Stateful {monitors}\nclone dbs db meta promotable=true\n{home}"));
    world.fault(None, "power", "reboot", Fault::Exits(1));
    world.power_off(3);
    world.run_for(20_000);
    let first = world.all_calls.len();
    world.run_for(10_000);
    let mut monitored = nodes_with(&world, first, "db", "monitor");
    monitored.dedup();
    assert_eq!(monitored, [1, 2]);
    world.mend();
    world.run_for(90_000);
    assert_eq!(world.promoted("db").len(), 1);
}
