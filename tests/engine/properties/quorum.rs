//! Without quorum, the cluster does only what `no-quorum-policy` allows.

use proptest::prelude::*;

use super::config;
use super::plan::Plan;
use super::random_cluster::{Fencing, History, Management, NodeState, Options, Part, RandomCluster, clusters};

/// Clusters without quorum.
fn partitions(policy: &'static str) -> impl Strategy<Value = RandomCluster> {
    clusters().prop_map(move |mut cluster| {
        cluster.options = Options { has_quorum: false, policy, ..cluster.options };
        cluster
    })
}

fn needs_quorum(plan: &Plan<'_>, part: &Part) -> bool {
    plan.meta(part).requires != Some("nothing")
}

proptest! {
    #![proptest_config(config(64))]

    #[test]
    fn stop_stops_all_resources(cluster in partitions("stop")) {
        let plan = Plan::of(&cluster);
        for part in cluster.parts().filter(|part| needs_quorum(&plan, part) && !plan.is_partly_left_alone(part)) {
            let begun = plan.graph.of_part(part).find(|action| action.activates() || action.task == "promote");
            prop_assert!(begun.is_none(), "{:?}", begun);
            // A resource can't stop if another one must stop first and can't (ORD-66). The module `absent` checks other stops
            // that can't be done. With `stop_unexpected`, a resource that is active on several nodes doesn't stop on its
            // expected node (ACT-54).
            let waits = plan.graph.stuck().any(|action| action.task == "stop" && part.is_called(&action.resource));
            let may_wait = waits || plan.leaves_something_alone() || plan.loses_a_node();
            let may_wait = may_wait || plan.meta(part).multiple_active == Some("stop_unexpected");
            for node in cluster.may_be_active_on(part).filter(|&node| cluster.accepts_actions(node) && !may_wait) {
                prop_assert!(!plan.will_be_active_on(part, node), "{} is left running on {}", part.name, cluster.node_name(node));
            }
        }
    }

    #[test]
    fn freeze_starts_no_resources(cluster in partitions("freeze")) {
        let plan = Plan::of(&cluster);
        for part in cluster.parts().filter(|part| needs_quorum(&plan, part)) {
            let is_active = cluster.may_be_active_on(part).next().is_some();
            let is_promoted = cluster.nodes().any(|node| cluster.history(part, node) == History::Promoted);
            let begun = plan.graph.of_part(part).find(|action| {
                (action.activates() && !is_active) || (action.task == "promote" && !is_promoted)
            });
            prop_assert!(begun.is_none(), "{:?}", begun);
        }
    }

    #[test]
    fn demote_promotes_no_instances(cluster in partitions("demote")) {
        let plan = Plan::of(&cluster);
        for part in cluster.parts().filter(|part| needs_quorum(&plan, part)) {
            let is_promotable = plan.resource(part).is_promotable();
            let begun = plan.graph.of_part(part).find(|action| {
                action.task == "promote" || (action.activates() && !is_promotable)
            });
            prop_assert!(begun.is_none(), "{:?}", begun);
        }
    }

    #[test]
    fn ignore_plans_as_with_quorum(cluster in partitions("ignore")) {
        let mut quorate = cluster.clone();
        quorate.options.has_quorum = true;
        prop_assert_eq!(Plan::of(&cluster).transition.to_xml(), Plan::of(&quorate).transition.to_xml());
    }

    #[test]
    fn fence_fences_all_nodes_of_the_partition(mut cluster in partitions("fence")) {
        cluster.options.fencing = Fencing::Enabled;
        let plan = Plan::of(&cluster);
        // Remote nodes are not fenced with the node that connects them, and may start resources before (STATE-40).
        let begun = plan.activations().find(|(_, start)| plan.node_of(start).is_some_and(|node| plan.member(node).is_some()));
        prop_assert!(begun.is_none(), "{:?}", begun);
        let has_managed = cluster.resources.iter().any(|resource| resource.meta.management == Management::Managed);
        let is_managed = has_managed && !cluster.options.maintenance;
        for (number, _) in cluster.members.iter().enumerate().filter(|(_, state)| **state == NodeState::Online) {
            let is_fenced = plan.graph.fencing_of(&cluster.node_name(number)).is_some();
            prop_assert!(is_fenced || !is_managed, "{} is not fenced", cluster.node_name(number));
        }
    }
}
