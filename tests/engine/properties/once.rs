//! No primitive starts while it may be active on another node.

use proptest::prelude::*;

use super::config;
use super::graph::Action;
use super::plan::Plan;
use super::random_cluster::{Fencing, History, Link, Part, clusters};

/// The reason why a primitive may start without a stop or fencing on a node where it may be active, if there is one.
fn excuse(plan: &Plan<'_>, part: &Part, node: usize, start: &Action) -> Option<&'static str> {
    let meta = plan.meta(part);
    match plan.cluster.options.fencing {
        _ if plan.is_starting(part) => Some("it is starting already (ACT-50)"),
        _ if meta.multiple_active == Some("stop_unexpected") && start.node == Some(plan.cluster.node_name(node)) => {
            Some("it doesn't stop on its expected node (ACT-54)")
        }
        Fencing::Disabled if plan.is_lost_or_fenced(node) => Some("without fencing, the node counts as off (STATE-45)"),
        _ if meta.requires.is_some() && plan.is_lost_or_fenced(node) => Some("it doesn't require fencing (FENCE-26, FENCE-29)"),
        _ if start.task == "migrate_from" && connection_should_stop(plan, start) => {
            Some("it may migrate to a node before the connection of the node stops (FENCE-46)")
        }
        _ if plan.allows_another_instance(part, node) => {
            Some("another instance of the promotable clone is blocked there (INST-21)")
        }
        _ if start.task == "migrate_from" && !part.is_single => {
            Some("an instance may migrate to a node before another one stops there (ORD-15)")
        }
        _ => None,
    }
}

/// Whether the connection to the node of an action should stop, even if it can't.
fn connection_should_stop(plan: &Plan<'_>, action: &Action) -> bool {
    let link = plan.node_of(action).and_then(|node| plan.cluster.link(node));
    let ends = |connection: &Part| {
        let is_end = |end: &Action| end.task == "stop" && connection.is_called(&end.resource);
        plan.has_blocked_action(connection) || plan.graph.actions.iter().any(is_end)
    };
    link.is_some_and(|link| ends(plan.cluster.connection(link)))
}

/// Whether a primitive always stops on a node, or the node is fenced, before another action begins.
fn stops_before(plan: &Plan<'_>, part: &Part, node: usize, then: &Action) -> bool {
    let name = plan.cluster.node_name(node);
    let leaves = ["stop", "migrate_to"].iter().filter_map(|task| plan.graph.at_node(part, task, &name));
    // A connection stops with its remote node.
    let required = part.role.required_part().map(|number| &plan.cluster.parts_of(part.resource)[number]);
    let required = required.and_then(|required| plan.graph.at_node(required, "stop", &name));
    leaves.chain(plan.graph.fencing_of(&name)).chain(required).any(|action| plan.graph.precedes(action, then))
}

/// Whether the probes on a node can't be done. The node should be fenced and can't be (ACT-43), or its connection has a blocked
/// action (FENCE-48). The cluster may also plan probes first and stop the connection later. It does so without quorum (ACT-11),
/// if a resource that the connection needs can't start, if the machine or container of the node is left alone (FENCE-37), or if
/// another guest can't be fenced (FENCE-26).
fn cannot_be_probed(plan: &Plan<'_>, node: usize) -> bool {
    let cluster = plan.cluster;
    let stops = |connection: &Part| plan.graph.of_part(connection).any(|end| end.task == "stop");
    // A container starts after its address.
    let depends = |link: &Link| {
        cluster.resources[link.resource].is_bundle() || cluster.constraints.iter().any(|at| at.depends(link.resource))
    };
    let lacks_connection = |link: &Link| {
        let connection = cluster.connection(link);
        let is_left_alone = |launcher: &Part| plan.is_partly_left_alone(launcher);
        let lacks_fencing =
            cluster.launcher(link).is_some_and(is_left_alone) || cluster.nodes().any(|node| plan.is_left_unclean(node));
        let may_stop_late = !cluster.options.has_quorum || depends(link) || lacks_fencing;
        let stops_late = may_stop_late && (stops(connection) || plan.is_partly_left_alone(connection));
        stops_late || plan.has_blocked_action(connection) || plan.is_frozen(connection)
    };
    plan.is_left_unclean(node) || cluster.link(node).is_some_and(lacks_connection)
}

proptest! {
    #![proptest_config(config(160))]

    #[test]
    fn a_primitive_stops_on_other_nodes_before_it_starts(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        for (part, start) in plan.activations().filter(|(part, _)| part.is_single) {
            for node in cluster.may_be_active_on(part) {
                let is_safe = stops_before(&plan, part, node, start) || excuse(&plan, part, node, start).is_some();
                prop_assert!(is_safe, "{} while it may be active on {}", start.key(), cluster.node_name(node));
            }
        }
    }

    #[test]
    fn an_instance_stops_before_it_starts_again_on_its_node(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        for (part, start) in plan.activations() {
            for node in cluster.may_be_active_on(part).filter(|&node| Some(cluster.node_name(node)) == start.node) {
                let is_safe = stops_before(&plan, part, node, start) || excuse(&plan, part, node, start).is_some();
                prop_assert!(is_safe, "{} while it may be active there", start.key());
            }
        }
    }

    #[test]
    fn a_primitive_is_probed_before_it_starts(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        for (part, start) in plan.activations() {
            let unknown = |&node: &usize| {
                let is_known = cluster.history(part, node) != History::Unknown;
                !is_known && cluster.can_run(part, node) && (cluster.accepts_actions(node) || plan.is_being_connected(node))
            };
            for node in cluster.nodes().filter(unknown) {
                let name = cluster.node_name(node);
                let known = plan.graph.at_node(part, "monitor", &name).into_iter().chain(plan.graph.fencing_of(&name));
                // A resource on a guest is stopped when the machine of the guest has stopped (ACT-44).
                let launcher = cluster.link(node).and_then(|link| cluster.launcher(link));
                let ends: Vec<&Action> = launcher.into_iter().flat_map(|launcher| plan.graph.of_part(launcher)).collect();
                let known = known.chain(ends.iter().copied().filter(|end| end.task == "stop"));
                // No action waits for the stop of a machine that migrates (GRAPH-21). A resource that migrates doesn't wait for
                // the stop of any machine (ORD-15).
                let ignores_stop = start.task == "migrate_from" && !ends.is_empty();
                let migrates = ends.iter().any(|end| end.task == "migrate_to");
                let is_exempt = migrates || ignores_stop || cannot_be_probed(&plan, node);
                let is_known = is_exempt || known.into_iter().any(|known| plan.graph.precedes(known, start));
                let holds = is_known || excuse(&plan, part, node, start).is_some();
                prop_assert!(holds, "{} without a probe on {}", start.key(), cluster.node_name(node));
            }
        }
    }
}
