//! `pengine configure rename` in a running cluster.

use crate::practice::Cluster;

const CONFIGURATION: &str = "\
node 1: alice
node 2: bob
primitive address Dummy
primitive server Dummy
group web address server
rsc_defaults resource-stickiness=100
property fencing-enabled=false
";

#[test]
fn a_renamed_member_and_its_group_stay_on_their_node() {
    let cluster = Cluster::running(CONFIGURATION);
    cluster.text("resource move web bob --once");
    assert!(cluster.text("configure rename address vip --dry-run").contains("vip"));
    assert!(!cluster.text("configure show").contains("vip"));

    cluster.text("configure rename address vip");
    cluster.wait_until_idle();
    let list = cluster.text("resource list");
    assert!(list.contains("vip") && list.matches("bob").count() == 2, "{list}");
    assert!(!cluster.text("configure show").contains("location"));
}
