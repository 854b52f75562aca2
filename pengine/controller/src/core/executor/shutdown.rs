//! Lets nodes leave when nothing has to be done on them any more.

use std::collections::BTreeSet;

use pengine::Snapshot;
use pengine::careful::{Plan, PlanStep, Policy, Verb};
use pengine::report::document::PrimitiveStatus;
use pengine_control::Happening;

use super::runner::TransitionRunner;
use super::transitions::Transitions;
use crate::core::context::Context;
use crate::core::fencing::Fencer;
use crate::core::{CoreOutput, Operation, StateChange};

/// Lets the nodes leave that want to, and for which a decision has nothing to do. `whole` also has the steps that must wait for
/// running agents or for a pause (NODE-9).
pub(super) fn allow_shutdowns(context: &mut Context, transitions: &Transitions, whole: &Plan) {
    if !context.members.leaving().is_empty() {
        let planned: BTreeSet<&str> = whole.steps.iter().filter_map(working_node).collect();
        let idle = context.members.leaving().iter().filter(|node| !planned.contains(node.as_str())).cloned().collect();
        allow_shutdowns_among(context, transitions, idle);
    }
}

/// Decides again if a transition did work on a node that is still there. Its shutdown may have waited for something else.
/// Work that could not begin doesn't count, and neither do the notifications about it: the next decision would be the same.
pub(super) fn look_at_leaving_nodes_after(context: &mut Context, fencer: &Fencer, runner: &TransitionRunner) {
    let unfinished: BTreeSet<&str> = runner.open_steps().filter_map(working_node).collect();
    let is_progress = |step: &&PlanStep| step.verb != Verb::Notify || step.node().is_none_or(|node| !unfinished.contains(node));
    let leaving = runner.ended_steps().filter(is_progress).filter_map(working_node).find(|node| context.members.is_leaving(node));
    if let Some(node) = leaving.filter(|node| fencer.failures().all(|failed| failed.node != *node)) {
        context.decide_after(0, &format!("{node} is shutting down"));
    }
}

/// Lets those of these nodes leave that want to, unless an agent or a managed service runs there (NODE-10, NODE-36).
pub(super) fn allow_shutdowns_among(context: &mut Context, transitions: &Transitions, mut nodes: BTreeSet<String>) {
    nodes.retain(|node| context.members.is_leaving(node));
    let working = context.commands.iter().map(|command| command.node.as_str());
    let receiving = context.commands.operations().filter_map(Operation::destination);
    for node in working.chain(receiving).chain(transitions.waiting_notifications().filter_map(working_node)) {
        nodes.remove(node);
    }
    if nodes.is_empty() {
        return;
    }
    let settings = context.engine_settings();
    let mut snapshot = Snapshot::read_under(context.document.cib(), &settings, Policy::Careful);
    // Without a fence device the cluster starts and stops nothing.
    let manages = !snapshot.misses_fence_device();
    let status = snapshot.status();
    let primitives = status.primitives();
    for node in nodes {
        let active = primitives.iter().filter(|primitive| primitive.nodes.iter().any(|active| active.name == node));
        let (held, left): (Vec<_>, Vec<_>) =
            active.partition(|primitive| manages && !primitive.maintenance && (primitive.managed || primitive.blocked));
        let names = |primitives: &[&&PrimitiveStatus]| {
            primitives.iter().map(|primitive| primitive.name.as_str()).collect::<Vec<_>>().join(", ")
        };
        if !held.is_empty() {
            context.warn_once(format!(
                "{node} can't shut down before these resources have stopped: {}; the status shows why",
                names(&held)
            ));
            continue;
        }
        if !left.is_empty() {
            let text = format!("{node} shuts down without stopping these unmanaged resources: {}", names(&left));
            context.publish(Happening::Warning { text });
        }
        context.change_state(StateChange::ShutdownAllowed { node: node.clone() });
        context.members.depart(&node);
        context.emit(CoreOutput::ShutdownAllowed(node));
    }
}

/// The node where a step calls an agent, or that it fences.
fn working_node(step: &PlanStep) -> Option<&str> {
    step.node().filter(|_| step.needs_worker() || step.fencing().is_some())
}
