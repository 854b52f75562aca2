//! Restarts instances that were starting or reloading when somebody asked for a restart (EXEC-37). Their results record parameters
//! that are up to date, so the restart is requested again after that.

use std::collections::BTreeSet;

use pengine::record::is_instance;

use crate::core::context::Context;
use crate::core::members::restarts::paused_nodes;
use crate::core::remotes::reconnection::expects_reconnections;
use crate::core::shared::{DueRestart, SharedChange};
use crate::core::{Forget, Operation, RemoteState, StateChange};

/// Notes a restart of these primitives, on all nodes or on one, wherever they may be starting.
pub(super) fn restart_after_start(context: &mut Context, primitives: &[String], only: Option<&str>) {
    // Only the next daemon of a paused node can tell what is under way there.
    let reconnecting = RemoteState::all(context.document.cib()).filter(|_| expects_reconnections(context));
    let unknown = paused_nodes(context).into_iter().chain(reconnecting.map(RemoteState::name));
    let possible = unknown.flat_map(|node| primitives.iter().map(move |primitive| DueRestart::new(node, primitive)));
    let known = starts(context).filter(|start| primitives.iter().any(|primitive| is_instance(&start.resource, primitive)));
    let further = possible.chain(known.map(restart_of)).filter(|due| only.is_none_or(|only| only == due.node));
    let all = context.shared.due_restarts.iter().cloned().chain(further).collect();
    share(context, all);
}

/// Keeps the restarts whose starts are really under way. Those that a plan begins from now on need none.
pub(super) fn review_due_restarts(context: &mut Context) {
    if !context.shared.due_restarts.is_empty() {
        let real = starts(context).filter(|start| is_due(context, start)).map(restart_of).collect();
        share(context, real);
    }
}

/// The restart that has to follow the result of an operation.
pub(super) fn due_after(context: &Context, operation: &Operation) -> Option<DueRestart> {
    (is_start(operation) && is_due(context, operation)).then(|| restart_of(operation))
}

/// Requests a restart, now that the result is recorded.
pub(super) fn restart(context: &mut Context, due: DueRestart) {
    let others = context.shared.due_restarts.iter().filter(|other| **other != due).cloned().collect();
    share(context, others);
    context.change_state(StateChange::Forgotten {
        primitives: vec![due.resource],
        node: Some(due.node),
        what: Forget::Parameters,
    });
    context.request_decision("somebody requested a restart");
}

fn is_start(operation: &Operation) -> bool {
    operation.is_reload() || operation.action == "start"
}

fn starts(context: &Context) -> impl Iterator<Item = &Operation> {
    context.commands.operations().filter(|operation| is_start(operation))
}

fn is_due(context: &Context, start: &Operation) -> bool {
    context.shared.due_restarts.iter().any(|due| due.node == start.node && is_instance(&start.resource, &due.resource))
}

fn restart_of(start: &Operation) -> DueRestart {
    DueRestart::new(&start.node, &start.resource)
}

fn share(context: &mut Context, all: BTreeSet<DueRestart>) {
    if all != context.shared.due_restarts {
        context.share(SharedChange::DueRestarts(all));
    }
}
