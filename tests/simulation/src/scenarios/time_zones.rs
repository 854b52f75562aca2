//! Time zones in a cluster.

use pengine_node::Input;

use crate::site::Site;

/// CIB-65: a node keeps its zone through new terms, and decides in it when it becomes the coordinator.
#[test]
fn each_coordinator_uses_its_zone() {
    let mut world = Site { boot_ms: None, ..Site::of(3) }.running("primitive power stonith:fence_power");
    let start = pengine::cib::TimeZone::default().format(world.clock(1).epoch_s + 7200, "%FT%T");
    let configuration =
        format!("primitive power stonith:fence_power\nprimitive web Dummy\nlocation ban web rule -inf: date gt {start}");
    world.change(1, crate::tools::replacement(&configuration));
    world.run_for(10_000);
    assert_eq!(world.active("web").len(), 1);
    for node in world.nodes() {
        let now = world.clock(node);
        world
            .machine_mut(node)
            .daemon
            .as_mut()
            .unwrap()
            .node
            .handle(now, pengine_node::Input::TimeZoneChanged("IST-5:30".parse().unwrap()));
        world.post(node, Input::Tick);
    }
    world.run_for(10_000);
    assert!(world.active("web").is_empty());
    world.power_off(1);
    world.run_for(120_000);
    assert!(world.active("web").is_empty() && world.document(2).time_zone().is_some());
}
