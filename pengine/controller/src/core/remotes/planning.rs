//! What a coordinator adds to the scheduler's decisions about remote nodes.

use std::collections::BTreeSet;

use pengine::Snapshot;
use pengine::careful::{AgentInput, Idleness, Plan, PlanStep, Verb};
use pengine::cib::is_true;
use pengine::record::is_bundle_node;

use super::state::RemoteState;
use crate::core::attributes::{newest_attribute, number};
use crate::core::context::Context;
use crate::core::executor::failure_counts::clear_fail_counts;
use crate::core::open_commands::Purpose;
use crate::core::shared::{RemotesChange, SharedChange};
use crate::core::{AgentCall, Operation, Work, base_name};

/// How long after its last failed start the connection to a node that has shut down may be tried again, in seconds.
const RETRY_S: i64 = 5 * 60;

/// The transient attribute with which a handover lists the remote nodes that a node had under the last manager.
pub const FORMER_REMOTES: &str = "pengine-former-remotes";

/// Lets the scheduler try again to connect the nodes that have shut down gracefully. They may stay off for any time (REMOTE-42).
/// Returns when the next attempt is due, in seconds since the epoch.
pub(in crate::core) fn retry_left_nodes(context: &mut Context) -> Option<i64> {
    let left = RemoteState::all(context.document.cib()).filter(|remote| remote.idleness() == Some(Idleness::Left));
    let mut later = Vec::new();
    for node in left.map(|remote| remote.name().to_owned()).collect::<Vec<_>>() {
        let attribute = format!("last-failure-{node}#start_0");
        let hosts = context.members.online().members.iter();
        let last_s = hosts.filter_map(|host| number(newest_attribute(context, &host.name, &attribute)?)).max();
        match last_s.map(|last_s| last_s.saturating_add(RETRY_S)) {
            Some(due_s) if due_s <= context.now.epoch_s => clear_fail_counts(context, &node, None),
            due_s => later.extend(due_s),
        }
    }
    later.into_iter().min()
}

/// Leaves out the starts of connections to nodes in maintenance. Their failure would get these nodes fenced (REMOTE-43).
/// A bundle node is connected anyway: its daemon runs as long as its container does, and all replicas would wait for it.
pub(in crate::core) fn without_connecting_in_maintenance(context: &Context, plan: Plan) -> Plan {
    let connects = |step: &PlanStep| {
        step.verb == Verb::Start
            && step.call().is_some_and(AgentInput::is_connection)
            && context.remote(step.primitive()).is_some_and(|remote| remote.is_in_maintenance() && !remote.is_up())
            && !is_bundle_node(context.document.cib(), step.primitive())
    };
    if !plan.steps.iter().any(connects) {
        return plan;
    }
    // The state says so until this plan has run.
    let nodes = Snapshot::read(context.document.cib(), &context.engine_settings()).status().nodes;
    plan.without(|step| connects(step) && nodes.iter().any(|node| node.maintenance && node.name == step.primitive()))
}

/// Leaves out the operations on remote nodes that are not connected, and won't be. Each would fail at once, end its transition,
/// and be planned again (REMOTE-19). A notification that fails ends nothing.
pub(in crate::core) fn without_unreachable_operations(context: &Context, plan: Plan) -> Plan {
    let is_operation = |step: &PlanStep| step.call().is_some() && step.verb != Verb::Notify;
    let mut nodes: BTreeSet<&str> = plan.steps.iter().filter(|step| is_operation(step)).filter_map(PlanStep::node).collect();
    let planned = plan.steps.iter().filter(|step| step.verb == Verb::Start || step.is_probe()).map(PlanStep::primitive);
    let running = context.commands.operations().map(|open| open.resource.as_str());
    for connection in planned.chain(running) {
        nodes.remove(connection);
    }
    let unreachable: BTreeSet<String> =
        nodes.into_iter().filter(|node| context.is_remote(node) && !context.is_online(node)).map(str::to_owned).collect();
    plan.without(|step| is_operation(step) && step.node().is_some_and(|node| unreachable.contains(node)))
}

/// Whether this partition may fence a remote node. Without quorum it can't know that the others don't use it (REMOTE-33).
pub(in crate::core) fn may_fence_remotes(context: &Context) -> bool {
    context.acts_as_with_quorum() || context.document.named_option(&["fence-remote-without-quorum"]).is_some_and(is_true)
}

/// Lets the probe of a connection open it again on the node that had it last. Otherwise a restart of that node's daemon would
/// restart its guests.
pub(in crate::core) fn allow_reconnection(context: &Context, operation: &mut Operation) {
    let was_host = || {
        let listed = newest_attribute(context, &operation.node, FORMER_REMOTES);
        listed.is_some_and(|remotes| remotes.split(' ').any(|remote| remote == operation.resource))
    };
    let is_host = || context.host_of(&operation.resource).map_or_else(was_host, |host| host == operation.node);
    // Two nodes may remember the connection, if one has taken it over from the other before it crashed, too.
    let may_connect = |open: &Operation| !open.is_probe() || open.parameters.contains_key(AgentCall::MAY_RECONNECT);
    let is_wanted_elsewhere =
        || context.commands.operations().any(|open| open.resource == operation.resource && may_connect(open));
    if operation.is_probe() && operation.is_connection() && context.acts_as_with_quorum() && is_host() && !is_wanted_elsewhere() {
        operation.parameters.insert(AgentCall::MAY_RECONNECT.to_owned(), "true".to_owned());
    }
}

/// Probes the instances that were running on a node before it was connected again, where the configuration forbids planned probes.
/// They would otherwise be started a second time (REMOTE-30).
fn probe_forgotten_instances(context: &mut Context, plan: &Plan) {
    let mut probes = Vec::new();
    for node in context.shared.remotes.probing().iter().filter(|node| context.online_nodes().any(|online| online == *node)) {
        let planned = plan.steps.iter().filter(|step| step.is_probe() && step.node() == Some(node)).map(PlanStep::primitive);
        let running = context.commands.operations().filter(|open| open.node == *node).map(|open| base_name(&open.resource));
        let covered: BTreeSet<&str> = planned.chain(running).collect();
        for instance in context.shared.remotes.instances_on(node) {
            if !covered.contains(base_name(&instance.resource)) && context.document.history(node, &instance.resource).is_none() {
                let mut probe = instance.probe(node);
                let last = context.shared.remotes.begun.get(node).and_then(|begun| begun.get(&instance.resource));
                let parameters = last.into_iter().flat_map(|last| last.operation.parameters.clone());
                probe.parameters.extend(parameters.filter(|(name, _)| describes_clone(name)));
                probes.push(probe);
            }
        }
    }
    for probe in probes {
        context.command(probe.node.clone(), Work::Operation(Box::new(probe)), Some(Purpose::Earlier));
    }
}

/// Agents that have to be cloned fail without these parameters.
fn describes_clone(parameter: &str) -> bool {
    parameter.strip_prefix("CRM_meta_").is_some_and(|name| {
        matches!(name, "notify" | "globally_unique") || ["clone", "master", "promot"].iter().any(|word| name.starts_with(word))
    })
}

/// The probes that have to come before all else, because the plan takes running services on remote nodes for stopped: those on nodes
/// that were connected again, and those of the connections and launchers of connected nodes.
pub(in crate::core) fn urgent_probes(context: &mut Context, plan: &mut Plan) -> BTreeSet<u32> {
    probe_forgotten_instances(context, plan);
    let planned = plan.steps.iter().filter(|step| step.is_probe()).filter_map(PlanStep::node);
    let running = context.commands.operations().filter(|open| open.is_probe()).map(|open| open.node.as_str());
    let probed: BTreeSet<&str> = planned.chain(running).collect();
    let recovered = context.shared.remotes.probing().iter().filter(|node| !probed.contains(node.as_str()));
    for node in recovered.cloned().collect::<Vec<_>>() {
        context.share(SharedChange::Remotes(RemotesChange::Probing { node, is_on: false }));
    }
    let mut unknown = BTreeSet::new();
    for (remote, host) in RemoteState::all(context.document.cib()).filter_map(|remote| Some((remote, remote.host()?))) {
        unknown.extend([remote.name()].into_iter().chain(remote.launcher()).map(|resource| (resource, host)));
    }
    let is_urgent = |place: (&str, &str)| unknown.contains(&place) || context.shared.remotes.probing().contains(place.1);
    let (connected, mut urgent) = (BTreeSet::from_iter(context.online_nodes()), BTreeSet::new());
    for step in plan.steps.iter_mut().filter(|step| step.is_probe() && step.place().is_some_and(is_urgent)) {
        // The scheduler would probe a bundle node's connection only after a restart of the container. On a remote node, it would probe
        // only after an unfencing or a move of the connection, and these may wait for stops that wait for the probes.
        if step.place().is_some_and(|place| unknown.contains(&place) || connected.contains(place.1)) {
            step.inputs.clear();
        }
        urgent.insert(step.id);
    }
    urgent
}

/// Cuts a plan down to some of its probes, and the connections that are to start. The rest of it takes services for stopped that these
/// probes may find. Returns false if it has none of them.
pub(in crate::core) fn keep_only_probes(plan: &mut Plan, probes: &BTreeSet<u32>) -> bool {
    let connects = |step: &PlanStep| !step.verb.takes_down() && step.call().is_some_and(AgentInput::is_connection);
    let is_kept = |step: &PlanStep| probes.contains(&step.id) || connects(step);
    let part = (!probes.is_empty()).then(|| plan.clone().without(|step| !is_kept(step)));
    part.filter(|part| part.steps.iter().any(|step| probes.contains(&step.id))).map(|part| *plan = part).is_some()
}
