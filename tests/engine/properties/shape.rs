//! All actions of a transition can be done. None of them waits for itself or for a missing action.

use std::collections::BTreeSet;

use proptest::prelude::*;

use super::absent::Absent;
use super::config;
use super::graph::Action;
use super::plan::Plan;
use super::random_cluster::{PartRole, clusters};

proptest! {
    #![proptest_config(config(192))]

    #[test]
    fn no_action_waits_for_itself(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        let looped: Vec<&Action> = plan.graph.stuck().filter(|action| plan.graph.waits_for(action, action)).collect();
        // A migration has the orders of a start and those of a stop (ORD-15), which can contradict each other.
        let migrates = looped.iter().any(|action| action.task == "migrate_to");
        let is_excused = migrates || loops_with_a_connection(&plan) || loops_with_a_machine(&plan);
        prop_assert!(looped.is_empty() || is_excused, "these actions wait for each other: {:?}", looped);
    }

    #[test]
    fn every_input_is_an_action_of_the_graph(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        let actions: BTreeSet<u32> = plan.transition.synapses.iter().map(|synapse| synapse.action.id).collect();
        prop_assert_eq!(actions.len(), plan.transition.synapses.len(), "two actions have the same number");
        let absent: BTreeSet<u32> = plan.absent().iter().map(|action| action.id).collect();
        for input in plan.transition.synapses.iter().flat_map(|synapse| &synapse.inputs) {
            prop_assert!(actions.contains(input) != absent.contains(input), "there is no action {input}");
        }
        for action in plan.absent() {
            let excuse = Absent::of(&plan, action).and_then(|absent| absent.excuse());
            prop_assert!(excuse.is_some(), "an action waits for one that is never done: {:?}", action);
        }
    }
}

/// Whether the start of a remote connection and another action wait for each other. The other action is a probe on the remote
/// node (FENCE-46), or the stop of a resource that moves there (FENCE-44). It must also come before the connection because of a
/// constraint (ORD-60), or because the guest of the connection stops (FENCE-26, ACT-29).
fn loops_with_a_connection(plan: &Plan<'_>) -> bool {
    let is_connection = |start: &&Action| {
        let mut connections = plan.cluster.parts().filter(|part| part.role.is_connection());
        start.task == "start" && connections.any(|part| part.is_called(&start.resource))
    };
    let is_stop_or_probe = |action: &&Action| action.interval == 0 && matches!(action.task.as_str(), "stop" | "monitor");
    let is_loop = |start: &Action, then: &Action| plan.graph.has_input(then, start) && plan.graph.waits_for(start, then);
    plan.graph
        .stuck()
        .filter(is_connection)
        .any(|start| plan.graph.stuck().filter(is_stop_or_probe).any(|then| is_loop(start, then)))
}

/// Whether the stop of a virtual machine and the fencing of its guest wait for each other. The instances of a clone must stop
/// before the machine, but one of them runs on the guest. It counts as stopped only when the machine stops. An order between
/// the machine and this instance alone has no such effect (FENCE-49).
fn loops_with_a_machine(plan: &Plan<'_>) -> bool {
    let is_machine = |stop: &&Action| {
        let mut machines = plan.cluster.parts().filter(|part| part.role == PartRole::Machine);
        stop.task == "stop" && machines.any(|part| part.is_called(&stop.resource))
    };
    let fencings = || plan.graph.stuck().filter(|action| action.task == "stonith");
    let is_loop = |stop: &Action, fencing: &Action| plan.graph.waits_for(fencing, stop) && plan.graph.waits_for(stop, fencing);
    plan.graph.stuck().filter(is_machine).any(|stop| fencings().any(|fencing| is_loop(stop, fencing)))
}
