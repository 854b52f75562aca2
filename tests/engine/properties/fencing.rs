//! The resources of a lost node count as stopped when the node is fenced, and not before.

use proptest::prelude::*;

use super::config;
use super::graph::Action;
use super::plan::Plan;
use super::random_cluster::{Fencing, History, Management, NodeState, RandomCluster, clusters};

/// Whether a lost node can be fenced (STATE-60).
fn can_be_fenced(cluster: &RandomCluster, node: usize) -> bool {
    let is_online = cluster.members[node] == NodeState::ControllerLost;
    cluster.options.fencing == Fencing::Enabled && (cluster.options.has_quorum || cluster.options.policy == "ignore" || is_online)
}

/// Whether an action waits for the fencing of all nodes (FENCE-26).
fn waits_for_fencings(plan: &Plan<'_>, action: &Action) -> bool {
    let requires = plan.cluster.parts().find(|part| part.is_called(&action.resource)).map(|part| plan.meta(part).requires);
    let is_wanted = plan.cluster.options.fencing != Fencing::Disabled;
    is_wanted && matches!(action.task.as_str(), "start" | "promote") && action.is_real() && requires == Some(None)
}

proptest! {
    #![proptest_config(config(160))]

    #[test]
    fn a_lost_node_gets_no_actions(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        for (number, state) in cluster.members.iter().enumerate().filter(|(_, state)| !state.accepts_actions()) {
            let name = cluster.node_name(number);
            let action = plan.graph.done().find(|action| action.is_real() && action.node.as_ref() == Some(&name));
            prop_assert!(action.is_none(), "{} on a node that is {state:?}", action.map(Action::key).unwrap_or_default());
        }
    }

    #[test]
    fn a_lost_node_is_fenced_if_that_is_possible(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        let has_managed = cluster.resources.iter().any(|resource| resource.meta.management == Management::Managed);
        let is_managed = has_managed && !cluster.options.maintenance;
        for (number, state) in cluster.members.iter().enumerate().filter(|(_, state)| state.is_lost()) {
            let is_fenced = plan.graph.fencing_of(&cluster.node_name(number)).is_some();
            let expected = can_be_fenced(&cluster, number);
            prop_assert!(!is_fenced || expected, "{} is fenced", cluster.node_name(number));
            prop_assert!(is_fenced || !expected || !is_managed, "{} is {state:?} and not fenced", cluster.node_name(number));
        }
    }

    #[test]
    fn a_guest_is_fenced_if_its_machine_or_container_failed(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        for link in &cluster.links {
            let Some(launcher) = cluster.launcher(link).filter(|part| plan.meta(part).on_fail.is_none()) else { continue };
            let active: Vec<usize> = cluster.may_be_active_on(launcher).collect();
            let &[host] = active.as_slice() else { continue };
            // A failure on a node that will be fenced has no effect of its own (HIST-53).
            let counts = cluster.accepts_actions(host) && !plan.is_lost_or_fenced(host);
            let failed = counts && cluster.history(launcher, host) == History::MonitorFailed;
            // The module `absent` checks actions that wait for a missing one.
            let is_fencing = |action: &Action| action.task == "stonith" && action.resource == cluster.connection(link).name;
            let is_fenced = plan.graph.actions.iter().any(is_fencing);
            // The machine can't stop if another resource must stop first and can't (ORD-66).
            let cannot_stop = plan.is_partly_left_alone(launcher) || plan.has_blocked_action(launcher);
            let holds = is_fenced || !failed || cannot_stop;
            prop_assert!(holds, "{} stays active without {}", cluster.connection(link).name, launcher.name);
        }
    }

    #[test]
    fn starts_and_promotions_wait_for_all_fencings(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        for action in plan.graph.done().filter(|action| waits_for_fencings(&plan, action)) {
            for fencing in plan.graph.fencings() {
                prop_assert!(plan.graph.precedes(fencing, action), "{} does not wait for {}", action.key(), fencing.key());
            }
        }
    }

    #[test]
    fn resources_on_a_fenced_node_stop_only_by_fencing(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        for part in cluster.parts().filter(|part| part.is_single) {
            let active: Vec<usize> = cluster.may_be_active_on(part).collect();
            let &[node] = active.as_slice() else { continue };
            let needs_fencing = plan.meta(part).requires.is_none() && plan.left_alone(part, node).is_none();
            let Some(fencing) = plan.graph.fencing_of(&cluster.node_name(node)).filter(|_| needs_fencing) else { continue };
            for stop in plan.graph.of_part(part).filter(|action| action.task == "stop") {
                prop_assert!(!stop.is_real(), "{} is done on a node that is fenced", stop.key());
                prop_assert!(plan.graph.precedes(fencing, stop), "{} counts as done before {}", stop.key(), fencing.key());
            }
        }
    }
}
