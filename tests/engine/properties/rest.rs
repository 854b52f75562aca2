//! A cluster settles: after a few transitions, there is nothing left to do.

use std::collections::BTreeSet;

use pengine::record::StatusSection;
use pengine::report::document::PrimitiveStatus;
use pengine::simulate::{SessionOptions, simulate};
use pengine::transition::{ElementKind, Transition};
use pengine::{Cib, Snapshot};
use pengine_tests::REAL_NOW;
use proptest::prelude::*;

use super::graph::{Action, Graph};
use super::places::is_banned;
use super::plan::Plan;
use super::random_cluster::{Constraint, Fencing, History, Kind, NodeState, Part, PartRole, RandomCluster, Resource, clusters};
use super::{config, parse, settings};

/// The number of transitions after which there must be nothing left to do.
const TRANSITIONS: usize = 4;

/// Plans a transition and simulates it. Returns the transition, and whether all of its actions were done.
fn carry_out(cib: &mut Cib) -> (Transition, bool) {
    let wanted = SessionOptions { process: true, execute: true, transition: true, ..SessionOptions::default() };
    let options = SessionOptions { real_now: REAL_NOW, ..wanted };
    let session = simulate(cib.clone(), &options).expect("the states of all nodes are known");
    let transition = session.transition.expect("the options ask for the transition");
    *cib = session.cib;
    delete_history_of_fenced_guests(cib, &transition);
    (transition, session.complete)
}

/// Deletes the history of fenced guests. A simulation keeps it (SIM-115).
fn delete_history_of_fenced_guests(cib: &mut Cib, transition: &Transition) {
    let mut section = StatusSection::new(cib, false);
    let graph = Graph::of(transition);
    for fencing in graph.fencings().filter(|fencing| fencing.kind == ElementKind::Pseudo) {
        if let Ok(state) = section.node_state(&fencing.resource, None) {
            section.forget(state);
        }
    }
}

/// Returns the name of an action that still has to change something. Some actions come back in each transition and don't count:
/// pseudo-actions, actions without an effect in a simulation (SIM-114), and notifications for an operation that is never done.
fn remaining_change(
    action: &Action,
    plan: &Plan<'_>,
    (transition, remaining): (&Transition, &Graph),
    cib: &Cib,
) -> Option<String> {
    let is_done = |task: &str| remaining.actions.iter().any(|action| action.is_real() && action.task == task);
    let counts = action.kind != ElementKind::Pseudo
        && match action.task.as_str() {
            "do_shutdown" | "cancel" | "clear_failcount" => false,
            "stonith" => !is_fenced_each_time(plan, cib, &action.resource),
            "start" => !is_starting_on_unreachable_node(plan, &action.resource),
            "monitor" => {
                !is_monitored_each_time(plan, cib, &action.resource) && !is_starting_on_unreachable_node(plan, &action.resource)
            }
            "notify" => transition.synapses[action.at].action.detail("CRM_meta_notify_operation").is_some_and(is_done),
            _ => true,
        };
    counts.then(|| action.key())
}

/// Whether a connection failed. The failure stays in the history. Because of it, the cluster restarts the machine or container
/// of a guest in each transition (HIST-56). It also fences a remote node each time (HIST-57), because a simulation doesn't
/// record this fencing.
fn has_failed_connection(cluster: &RandomCluster) -> bool {
    let has_consequence = |part: &&Part| match part.role {
        PartRole::Remote => cluster.options.fencing != Fencing::Disabled,
        role => role.is_connection(),
    };
    let mut connections = cluster.parts().filter(has_consequence);
    connections.any(|part| cluster.nodes().any(|node| cluster.history(part, node).failure(part).is_some()))
}

/// Whether an instance may be unable to start, so that the cluster restarts the resources ordered after it in each transition.
/// There are three reasons: a node is still joining and can't be probed (ORD-60), an action of the instance is blocked, or the
/// instance has no partner in another clone (INST-64).
fn blocked_instance_causes_restarts(plan: &Plan<'_>) -> bool {
    let cluster = plan.cluster;
    let joins = cluster.members.contains(&NodeState::Pending);
    let may_be_blocked = |&number: &usize| {
        let has_blocked_action = cluster.parts_of(number).iter().any(|part| plan.has_blocked_action(part));
        let is_waiting = joins || has_blocked_action || plan.may_lack_partners(number);
        cluster.resources[number].has_instances() && is_waiting
    };
    let mut constraints = cluster.constraints.iter();
    constraints.any(|constraint| match constraint {
        Constraint::Order { pair, .. } => may_be_blocked(&pair.primary),
        Constraint::OrderSet { resources, .. } => resources.iter().any(may_be_blocked),
        _ => false,
    })
}

/// Whether a guest should be fenced and can't be, because its machine or container is left alone (FENCE-37), while there is a
/// clone of a group. The members of such a group never count as probed on the guest. So their starts wait for its fencing
/// forever (FENCE-26), and active members stop.
fn unfenced_guest_blocks_starts(plan: &Plan<'_>) -> bool {
    let is_guest = |node: &usize| plan.cluster.link(*node).is_some_and(|link| link.launcher.is_some());
    let is_unfenced = plan.cluster.nodes().filter(is_guest).any(|node| plan.is_left_unclean(node));
    is_unfenced && plan.cluster.resources.iter().any(Resource::has_groups)
}

/// Whether an instance of an anonymous clone migrates to a remote node or guest. The cluster reads the history of this node
/// later, when other instances already have their numbers. So it takes the migration for that of another instance (HIST-4).
fn migrates_instance_to_remote_node(plan: &Plan<'_>, graph: &Graph) -> bool {
    let is_shared = |name: &str| plan.cluster.parts().any(|part| !part.is_single && part.is_called(name));
    let is_remote = |node: usize| plan.cluster.link(node).is_some();
    let mut arrivals = graph.done().filter(|action| action.task == "migrate_from");
    arrivals.any(|arrival| is_shared(&arrival.resource) && plan.node_of(arrival).is_some_and(is_remote))
}

/// Whether the cluster fences a remote node in each transition, because the connection can neither start again nor stop
/// (FENCE-46). A simulation doesn't record this fencing.
fn is_fenced_each_time(plan: &Plan<'_>, cib: &Cib, node: &str) -> bool {
    let mut remotes = plan.cluster.parts().filter(|part| part.role == PartRole::Remote && part.name == node);
    remotes.any(|part| Plan::at(plan.cluster, cib).has_blocked_action(part))
}

/// Whether a primitive is starting on a node that can't carry out actions. The cluster continues this start in each transition,
/// also on another node (ACT-50).
fn is_starting_on_unreachable_node(plan: &Plan<'_>, name: &str) -> bool {
    let cluster = plan.cluster;
    let is_unreachable =
        |part: &Part, node: usize| !cluster.accepts_actions(node) && cluster.history(part, node) == History::StartPending;
    let mut parts = cluster.parts().filter(|part| part.is_called(name));
    parts.any(|part| cluster.nodes().any(|node| is_unreachable(part, node)))
}

/// Whether the cluster schedules a monitor of a primitive in each transition (ACT-63). It does so if the primitive should
/// restart but is left alone: the primitive failed, is active on several nodes or on an offline node, or has a pending
/// operation. A simulation never ends a pending operation.
fn is_monitored_each_time(plan: &Plan<'_>, cib: &Cib, name: &str) -> bool {
    let settings = settings();
    let status = Snapshot::read(cib, &settings).status();
    let is_left_alone = |part: &&Part| part.is_called(name) && plan.is_partly_left_alone(part);
    let parts: Vec<&Part> = plan.cluster.parts().filter(is_left_alone).collect();
    // Connections to guests are not part of the status.
    if parts.iter().any(|part| plan.is_starting(part)) {
        return true;
    }
    let primitives = status.primitives().into_iter().filter(|primitive| primitive.id == name || primitive.name == name);
    let mut left_alone = primitives.filter(|primitive| !parts.is_empty() || !primitive.managed || primitive.blocked);
    let is_unreachable = |primitive: &PrimitiveStatus| primitive.nodes.iter().any(|node| !node.online);
    left_alone.any(|primitive| {
        primitive.failed || primitive.nodes.len() > 1 || primitive.pending.is_some() || is_unreachable(primitive)
    })
}

/// Returns a managed primitive that is active on several nodes but may run only once. There are two exceptions. Its stop may
/// wait for a resource that is left alone (ORD-66). Or the cluster ignored its history on a guest at first. A simulation keeps
/// this history, and it counts again when the guest starts.
fn active_twice(plan: &Plan<'_>, cib: &Cib) -> Option<String> {
    let settings = settings();
    let status = Snapshot::read(cib, &settings).status();
    let is_known = |part: &Part| plan.cluster.may_be_active_on(part).all(|node| plan.reads_history(node));
    let is_single = |part: &&Part| part.is_single && is_known(part) && !plan.is_partly_left_alone(part);
    let singles: Vec<_> = plan.cluster.parts().filter(is_single).collect();
    let twice = status
        .primitives()
        .into_iter()
        .filter(|primitive| {
            primitive.managed && !primitive.blocked && primitive.nodes.iter().filter(|node| node.online).count() > 1
        })
        .map(|primitive| primitive.id.clone());
    let has_blocked_action = |part: &Part| Plan::at(plan.cluster, cib).has_blocked_action(part);
    twice.into_iter().find(|name| singles.iter().any(|part| part.name == *name && !has_blocked_action(part)))
}

/// Whether a recurring monitor of a primitive runs on a node where the primitive has just stopped. When a connection starts,
/// all recurring monitors on its node start again (FENCE-46). A simulation then finds the primitive active there.
fn is_monitored_after_stop(graph: &Graph, name: &str) -> bool {
    let its_actions = || graph.done().filter(|action| action.resource == name);
    let happens = |task: &str, monitor: &Action| its_actions().any(|action| action.task == task && action.node == monitor.node);
    its_actions().any(|monitor| monitor.interval > 0 && happens("stop", monitor) && !happens("start", monitor))
}

/// Returns a managed primitive that is active where a location constraint bans it. A primitive with a blocked action doesn't
/// count.
fn active_where_banned(plan: &Plan<'_>, cib: &Cib) -> Option<String> {
    let cluster = plan.cluster;
    let settings = settings();
    let status = Snapshot::read(cib, &settings).status();
    let is_banned = |part: &Part, name: &str| {
        let mut reachable = cluster.nodes().filter(|&node| cluster.accepts_actions(node));
        reachable.any(|node| cluster.node_name(node) == name && is_banned(cluster, part.resource, node))
    };
    let found = |part: &Part| {
        let primitives = status.primitives().into_iter().filter(|primitive| primitive.managed && part.is_called(&primitive.id));
        primitives.flat_map(|primitive| &primitive.nodes).any(|node| is_banned(part, &node.name))
    };
    let mut parts = cluster.parts().filter(|part| part.role.is_located() && !plan.is_partly_left_alone(part) && found(part));
    parts.find(|part| !Plan::at(cluster, cib).has_blocked_action(part)).map(|part| part.name.clone())
}

/// Clusters without the constraints that can keep a cluster from settling.
fn settling_clusters() -> impl Strategy<Value = RandomCluster> {
    clusters().prop_map(|mut cluster| {
        let RandomCluster { constraints, resources, .. } = &mut cluster;
        let mut pairs = BTreeSet::new();
        let has_negative_location = constraints.iter().any(|constraint| with_negative_location(constraint).is_some());
        let may_move_back = |constraint: &Constraint| has_negative_location && has_noncritical_dependent(constraint, resources);
        constraints.retain(|constraint| {
            !keeps_instances_away(constraint, resources) && !may_move_back(constraint) && !may_contradict(constraint, &mut pairs)
        });
        cluster
    })
}

/// The resource of a location constraint with a finite negative score.
fn with_negative_location(constraint: &Constraint) -> Option<&usize> {
    match constraint {
        Constraint::Location { resource, score: "-100", .. } | Constraint::LocationElsewhere { resource, score: "-100", .. } => {
            Some(resource)
        }
        _ => None,
    }
}

/// Whether the dependent of a colocation has `critical=false`. The scores of such a dependent affect the primary only until the
/// primary is active (COLO-45).
fn has_noncritical_dependent(constraint: &Constraint, resources: &[Resource]) -> bool {
    matches!(constraint, Constraint::Colocation { pair, .. } if resources[pair.dependent].meta.is_noncritical)
}

/// Whether a constraint keeps a clone or bundle away from a node or from another resource. The cluster assigns each instance
/// before it knows the nodes of the others (COLO-61). An instance with a negative score on its own node may also lose this node
/// to another instance.
fn keeps_instances_away(constraint: &Constraint, resources: &[Resource]) -> bool {
    let has_instances =
        |&number: &usize| !matches!(resources[number].kind, Kind::Primitive | Kind::Remote | Kind::Guest | Kind::Group { .. });
    match constraint {
        Constraint::Location { .. } | Constraint::LocationElsewhere { .. } => {
            with_negative_location(constraint).is_some_and(has_instances)
        }
        Constraint::Colocation { pair, score } => {
            score.starts_with('-') && (has_instances(&pair.dependent) || has_instances(&pair.primary))
        }
        Constraint::ColocationSet { resources, score, .. } => score.starts_with('-') && resources.iter().any(has_instances),
        _ => false,
    }
}

/// Whether a colocation may contradict an earlier one. The cluster accepts both (COLO-24), and the resources may then find no
/// node where they stay.
fn may_contradict(constraint: &Constraint, pairs: &mut BTreeSet<(usize, usize)>) -> bool {
    match constraint {
        Constraint::Colocation { pair, .. } => !pairs.insert((pair.dependent, pair.primary)),
        Constraint::ColocationSet { .. } => true,
        _ => false,
    }
}

proptest! {
    #![proptest_config(config(128))]

    #[test]
    fn a_cluster_settles(cluster in settling_clusters()) {
        let (plan, mut cib) = (Plan::of(&cluster), parse(&cluster.to_xml()));
        if has_failed_connection(&cluster) {
            return Ok(());
        }
        for _ in 0..TRANSITIONS {
            let before = Plan::at(&cluster, &cib);
            if blocked_instance_causes_restarts(&before) || unfenced_guest_blocks_starts(&before) {
                return Ok(());
            }
            let (transition, is_complete) = carry_out(&mut cib);
            let graph = Graph::of(&transition);
            prop_assert_eq!(is_complete, graph.stuck().next().is_none(), "all actions are done unless some can never be done");
            if !is_complete {
                // An action that can't be done comes back in each transition. The module `absent` checks whether this is right.
                return Ok(());
            }
            if migrates_instance_to_remote_node(&plan, &graph) {
                return Ok(());
            }
            let waited = |name: &String| cluster.parts().any(|part| part.is_called(name) && before.has_blocked_action(part));
            let twice = active_twice(&plan, &cib).filter(|name| !is_monitored_after_stop(&graph, name) && !waited(name));
            prop_assert_eq!(twice, None);
        }
        let before = cib.clone();
        let (transition, _) = carry_out(&mut cib);
        let remaining = Graph::of(&transition);
        let change = |action: &Action| remaining_change(action, &plan, (&transition, &remaining), &before);
        let unfinished: Vec<String> = remaining.actions.iter().filter_map(change).collect();
        prop_assert!(unfinished.is_empty(), "still to do after {} transitions: {:?}", TRANSITIONS, unfinished);
        prop_assert_eq!(active_where_banned(&plan, &cib), None);
    }
}
