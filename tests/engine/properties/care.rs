//! The cluster doesn't start or stop resources that it must leave alone, for example unmanaged ones.

use proptest::prelude::*;

use super::config;
use super::graph::Action;
use super::plan::Plan;
use super::random_cluster::clusters;

proptest! {
    #![proptest_config(config(160))]

    #[test]
    fn unmanaged_resources_are_not_started_or_stopped(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        let touches = |action: &&Action| !matches!(action.task.as_str(), "monitor" | "cancel" | "clear_failcount" | "lrm_delete");
        for part in cluster.parts() {
            for node in cluster.nodes() {
                let why = plan.left_alone(part, node).filter(|_| !plan.allows_another_instance(part, node));
                let Some(why) = why else { continue };
                let here = |action: &&Action| part.is_single || action.node == Some(cluster.node_name(node));
                let touched = plan.graph.of_part(part).filter(here).find(touches);
                prop_assert!(touched.is_none(), "{}: {why}", touched.map(Action::key).unwrap_or_default());
            }
        }
    }
}
