//! What the controller does after a failed stop, in cases that random clusters rarely have.

use pengine::Settings;
use pengine::audit::Scenario;
use pengine::config::Config;
use pengine::fencing::FenceSetup;
use pengine_controller::Time;
use pengine_testing::plots::Plot;

use super::world::World;
use super::{BEGIN, audit_of};

/// A cluster of the nodes a and b.
pub fn at_rest(configuration: &str) -> World {
    let text = format!("node a\nnode b\n{configuration}\n");
    let config = Config::from_crm(&text).unwrap();
    let plot = Plot { text, nodes: vec!["a", "b"], absent: None, behind: None };
    World::at_rest(&plot, &config, Time::from_secs(BEGIN.into()))
}

/// Such a cluster without fencing, after the stop of a service has failed on a.
fn after_failed_stop(service: &str, configuration: &str) -> World {
    let world = at_rest(&format!("property fencing-enabled=false\n{configuration}"));
    assert!(world.nodes_of(service).contains("a"));
    world.after(&Scenario::StopFailure { resource: service.to_owned(), service: service.to_owned(), node: "a".to_owned() })
}

#[test]
fn a_spare_instance_does_not_start_where_a_stop_has_failed() {
    let clone = "primitive disk ocf:x:service op monitor interval=10s\nclone disks disk meta clone-max=3 migration-threshold=0";
    assert_eq!(after_failed_stop("disk", clone).base.machines.log, ["stop disk on a"]);
}

/// The blocked resource pushes the group away, but may still need it (NODE-82).
#[test]
fn a_group_stays_under_a_resource_whose_stop_has_failed() {
    let world = after_failed_stop(
        "web",
        "primitive address ocf:x:service\nprimitive server ocf:x:service\ngroup site address server\nprimitive web ocf:x:service\n\
         colocation with-site 500: web site\norder after-site Mandatory: site web",
    );
    assert_eq!(world.base.machines.log, ["stop web on a"]);
    assert_eq!(world.nodes_of("server"), ["a"].into());
}

/// The primary is demoted before its stop fails, so the group has stopped by then. Without a device, nothing starts it again.
#[test]
fn what_needs_a_primary_is_lost_if_nobody_can_fence_after_its_failed_stop() {
    let world = at_rest(
        "primitive db ocf:x:database op monitor interval=10s role=Unpromoted op monitor interval=11s role=Promoted\n\
         clone dbs db meta promotable=true\nlocation primary dbs role=Promoted 50: a\n\
         primitive address ocf:x:service\nprimitive server ocf:x:service\ngroup site address server\n\
         colocation with-primary inf: site dbs:Promoted\norder after-primary Mandatory: dbs:promote site:start\n\
         primitive fence stonith:fence_x meta target-role=Stopped",
    );
    let audit = audit_of(&world);
    let is_meant = |at: &Scenario| matches!(at, Scenario::StopFailure { service, node, .. } if service == "db" && node == "a");
    let scenario = audit.scenarios(1).into_iter().find(is_meant).unwrap();
    assert!(world.after(&scenario).nodes_of("address").is_empty());
    assert_eq!(audit.carry_out(&scenario).lost, ["address", "server"]);
}

/// STON-15: only location constraints keep a node from calling a device.
#[test]
fn a_device_can_fence_after_its_stop_has_failed() {
    let devices = "primitive power stonith:fence_x pcmk_host_list=a,b\nlocation not-on-b power -inf: b";
    let setup = FenceSetup::read(after_failed_stop("power", devices).base.cluster.cib(), &Settings::default());
    assert!(setup.as_called_by("power", "a", "b").is_some());
    assert!(setup.as_called_by("power", "b", "a").is_none());
}
