//! Remote nodes and guests are online while their connection is active, and their resources depend on it.

use proptest::prelude::*;

use super::config;
use super::graph::Action;
use super::plan::Plan;
use super::random_cluster::{NodeState, Part, PartRole, clusters};

/// The actions of a primitive that call its agent with one of these tasks.
fn agent_calls<'p>(plan: &'p Plan<'_>, part: &Part, tasks: &[&str]) -> Vec<&'p Action> {
    plan.graph.of_part(part).filter(|action| action.is_real() && tasks.contains(&action.task.as_str())).collect()
}

/// The tasks that make a primitive active on a node.
const BEGINS: [&str; 2] = ["start", "migrate_from"];

/// The tasks that end this.
const ENDS: [&str; 2] = ["stop", "migrate_to"];

/// Whether a connection counts as active, even if it failed. Normally, its host must accept actions. A guest also counts as
/// connected if its host is in the membership without a controller, or if there are several hosts. The same applies to a remote
/// node whose connection is left alone (STATE-53).
fn is_active(plan: &Plan<'_>, connection: &Part) -> bool {
    let hosts: Vec<usize> = plan.cluster.may_be_active_on(connection).collect();
    let needs_no_proof = connection.role != PartRole::Remote || plan.is_partly_left_alone(connection);
    let counts_anyway = |host: usize| needs_no_proof && (hosts.len() > 1 || plan.member(host) == Some(NodeState::ControllerLost));
    hosts.iter().any(|&host| plan.cluster.accepts_actions(host) || counts_anyway(host))
}

/// Whether the resource of an action migrates away from the node of the action.
fn migrates_away(plan: &Plan<'_>, action: &Action) -> bool {
    let is_of_same = |other: &Action| (&other.resource, &other.node) == (&action.resource, &action.node);
    plan.graph.done().any(|other| other.task == "migrate_to" && is_of_same(other))
}

/// Whether a resource starts on a node to which it could also migrate. The migration then waits for the actions that the start
/// would wait for, even if the cluster gives up the migration (ORD-15).
fn could_migrate(plan: &Plan<'_>, action: &Action) -> bool {
    let migrates = |part: &&Part| part.is_called(&action.resource) && plan.meta(part).allow_migrate;
    let mut parts = plan.cluster.parts().filter(migrates);
    action.task == "start" && parts.any(|part| plan.cluster.may_be_active_on(part).next().is_some())
}

proptest! {
    #![proptest_config(config(160))]

    #[test]
    fn remote_nodes_get_actions_only_while_they_are_connected(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        // The target part of a migration may come before the start of the connection. It only comes before the stop (FENCE-46,
        // FENCE-52). Notifications have no order with the connection (FENCE-50).
        let waits_for_connection =
            |action: &&Action| action.is_real() && !matches!(action.task.as_str(), "migrate_from" | "notify");
        for action in plan.graph.done().filter(waits_for_connection) {
            let Some(link) = plan.node_of(action).and_then(|node| cluster.link(node)) else { continue };
            let connection = cluster.connection(link);
            // The cancellation of a recurring monitor on a guest has no order with the connection (FENCE-52).
            let cancels_monitor = action.task == "cancel" && link.launcher.is_some();
            // On a guest, stops and demotions only come before the stop of the connection (FENCE-52).
            let ends_on_guest = matches!(action.task.as_str(), "stop" | "demote") && link.launcher.is_some();
            // The cluster also demotes a resource on a guest that failed (FENCE-32), and on a remote node before its failed
            // connection starts again (FENCE-46).
            let failed = cluster.nodes().any(|host| cluster.history(connection, host).failure(connection).is_some());
            let demotes = action.task == "demote" && (failed || plan.graph.fencing_of(&connection.name).is_some());
            if cancels_monitor || demotes || could_migrate(&plan, action) {
                continue;
            }
            // If a connection is active on several nodes, its start on the expected node is a pseudo-action (ACT-55).
            let mut begins = plan.graph.of_part(connection).filter(|start| BEGINS.contains(&start.task.as_str()));
            let is_new = begins.any(|start| plan.graph.precedes(start, action));
            let is_still_there = || {
                // A resource may migrate while the connection of its node migrates (ORD-15).
                let ends = if migrates_away(&plan, action) { &ENDS[..1] } else { &ENDS };
                let mut ends = agent_calls(&plan, connection, ends).into_iter();
                (ends_on_guest || is_active(&plan, connection)) && ends.all(|end| plan.graph.precedes(action, end))
            };
            prop_assert!(is_new || is_still_there(), "{} while {} is not connected", action.key(), connection.name);
        }
    }

    #[test]
    fn connections_start_after_their_machine_or_container_and_stop_before(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        for part in cluster.parts() {
            let Some(required) = part.role.required_part() else { continue };
            let required = &cluster.parts_of(part.resource)[required];
            // A container needs its address before it starts.
            let (first, then) = if matches!(part.role, PartRole::Address { .. }) { (part, required) } else { (required, part) };
            for start in agent_calls(&plan, first, &["start"]) {
                for dependent in agent_calls(&plan, then, &["start"]) {
                    prop_assert!(plan.graph.precedes(start, dependent), "{} before {}", dependent.key(), start.key());
                }
            }
            for stop in agent_calls(&plan, first, &["stop"]) {
                for dependent in agent_calls(&plan, then, &["stop"]) {
                    prop_assert!(plan.graph.precedes(dependent, stop), "{} before {}", stop.key(), dependent.key());
                }
            }
        }
    }

    #[test]
    fn resources_on_a_guest_stop_with_its_machine_or_container(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        for node in cluster.nodes() {
            let Some(launcher) = cluster.link(node).and_then(|link| cluster.launcher(link)) else { continue };
            let Some(fencing) = plan.graph.fencing_of(&cluster.node_name(node)) else { continue };
            prop_assert!(!fencing.is_real(), "{} is done by a fence device", fencing.key());
            let has_stopped = |host: &usize| {
                let name = cluster.node_name(*host);
                let mut ends = plan.graph.at_node(launcher, "stop", &name).into_iter().chain(plan.graph.fencing_of(&name));
                ends.any(|end| plan.graph.precedes(end, fencing))
            };
            let hosts: Vec<usize> = cluster.may_be_active_on(launcher).filter(|&host| plan.reads_history(host)).collect();
            // A machine or container that doesn't require fencing counts as stopped earlier (FENCE-29). If it is active on
            // several nodes, the fencing of the guest waits for only one stop (FENCE-35).
            let needs_no_fencing = plan.meta(launcher).requires.is_some();
            let holds = hosts.is_empty() || needs_no_fencing || hosts.iter().any(has_stopped);
            prop_assert!(holds, "{} while {} may be active", fencing.key(), launcher.name);
        }
    }
}
