//! What the controller does when a database restarts.

use pengine::audit::Scenario;

use super::failed_stops::at_rest;

/// The scheduler plans no promotion for this restart, but the monitor for the promoted role.
#[test]
fn a_primary_that_restarts_for_an_ordering_does_not_fail() {
    for monitor in ["op monitor interval=11s role=Promoted", ""] {
        let mut world = at_rest(&format!(
            "property fencing-enabled=false\nprimitive disk ocf:x:service op monitor interval=10s\nclone disks disk meta interleave=true\n\
             primitive store ocf:x:database {monitor}\nclone stores store meta promotable=true\norder after Mandatory: disks stores:start"
        ));
        world.set_score("store", "a");
        let after = world.after(&Scenario::ResourceFailure { resource: "disk".into(), service: "disk".into(), node: "a".into() });
        let steps: Vec<&str> = after.base.machines.log.iter().filter_map(|line| line.strip_suffix(" store on a")).collect();
        assert_eq!(steps, ["demote", "stop", "start", "promote"]);
    }
}
