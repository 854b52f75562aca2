//! Restarts that a user asks for.

use std::collections::BTreeSet;

use pengine::record::is_bundle_node;
use pengine::wanted::Assessment;
use pengine_control::{Change, ProblemKind, ResourceChange};

use super::changes::state_change_for;
use super::cleanup::failed_primitives;
use crate::core::change::{ActiveResources, Editor, describe};
use crate::core::document::base_name;
use crate::core::executor::ExecutorInput;
use crate::core::executor::demotions::prepare_restart;
use crate::core::journal::{record_request, record_state_before};
use crate::core::remotes::guests_on;
use crate::core::{Answer, Caller, Core, Forget, Rehearsal, StateChange};
use crate::rejection::Rejection;
use crate::verdict::Issue;

/// Restarts the instances of a resource on one node.
pub(super) fn restart_on(core: &mut Core, by: &Caller, resource: &str, node: &str) -> Result<Answer, Rejection> {
    let node = Editor::new(&mut core.context.document.scratch(None)).node_name(node)?;
    let restart = Change::Resource { resource: resource.to_owned(), change: ResourceChange::Restart };
    let Some(StateChange::Forgotten { primitives, what, .. }) = state_change_for(&core.context, &restart)? else {
        return Ok(core.context.changed());
    };
    let active = core.context.active_resources();
    let places = active.nodes_of(&primitives);
    let mut targets = other_halves(core, &active, &primitives, &node);
    if places.contains(&node) {
        targets.push((primitives, node.clone()));
    }
    if targets.is_empty() {
        let is_host = places.iter().any(|place| guests_on(&core.context, &node).contains(place));
        let resource = resource.to_owned();
        return Err(if is_host { Rejection::RunsInGuest { resource, node } } else { Rejection::NotRunning { resource, node } });
    }
    let change = |(primitives, node)| StateChange::Forgotten { primitives, node: Some(node), what };
    let changes: Vec<StateChange> = targets.iter().cloned().map(change).collect();
    check_restarts(core, &changes)?;
    core.context.tell(ExecutorInput::ForgetRepetitions);
    record_state_before(&mut core.context, by);
    targets.iter().for_each(|(primitives, node)| prepare_restart(&mut core.context, primitives, Some(node)));
    record_request(&mut core.context, by, format!("{} on {node}", describe(&restart)));
    changes.into_iter().for_each(|change| core.context.change_state(change));
    core.context.request_decision("somebody changed the state");
    Ok(core.context.changed())
}

/// A replica of a bundle is a container on one node, and a primitive on the node inside it. For the name of either node, this returns
/// the primitives to restart on the other one.
fn other_halves(core: &Core, active: &ActiveResources, primitives: &[String], node: &str) -> Vec<(Vec<String>, String)> {
    let (cib, mut halves) = (core.context.document.cib(), Vec::new());
    let names = core.context.document.remotes().iter().map(|remote| &remote.name).filter(|name| is_bundle_node(cib, name));
    for inside in names.filter_map(|name| core.context.remote(name)) {
        let Some(container) = primitives.iter().find(|id| inside.launcher() == Some(id)) else { continue };
        for host in active.nodes_of(std::slice::from_ref(container)) {
            if inside.name() == node {
                halves.push((vec![container.clone()], host));
            } else if host == node {
                halves.push((primitives.to_vec(), inside.name().to_owned()));
            }
        }
    }
    halves
}

/// Fails if a restart can't be made as it is asked for.
pub(super) fn check_restarts(core: &Core, changes: &[StateChange]) -> Result<(), Rejection> {
    for change in changes {
        let StateChange::Forgotten { primitives, node, what: Forget::Parameters } = change else { continue };
        // Such an instance would restart by surprise, when the cluster manages it again.
        let held =
            Assessment::of(core.context.document.cib(), &core.context.engine_settings(), core.overview().circumstances()).held;
        let mut meant = held.iter().filter(|(resource, ..)| primitives.contains(resource));
        if let Some((resource, place, hindrance)) = meant.find(|(_, place, _)| node.iter().all(|node| node == place)) {
            let has_others = node.is_none() && core.context.active_resources().nodes_of(primitives).len() > 1;
            let hindrance = Box::new(hindrance.clone());
            return Err(Rejection::RestartOfHeld { resource: resource.clone(), node: place.clone(), hindrance, has_others });
        }
    }
    rehearse_restarts(core, changes)
}

/// Fails if a restart would do something else: get stuck below an unmanaged resource or behind a fencing that keeps failing, or
/// become a migration to a node whose failure it ends. A busy cluster can't tell.
fn rehearse_restarts(core: &Core, changes: &[StateChange]) -> Result<(), Rejection> {
    let restarts = || {
        changes.iter().filter_map(|change| match change {
            StateChange::Forgotten { primitives, node, what: Forget::Parameters } => Some((change, primitives, node)),
            _ => None,
        })
    };
    let fencing_fails = core.fencer.has_failures();
    if restarts().next().is_none() || !(core.is_settled() || fencing_fails) {
        return Ok(());
    }
    let active = core.context.active_in(core.context.document.cib());
    let unmanaged: BTreeSet<&str> = active.iter().filter(|at| !at.managed).map(|at| base_name(&at.name)).collect();
    if !fencing_fails && unmanaged.is_empty() && failed_primitives(&core.context).is_empty() {
        return Ok(());
    }
    let mut rehearsal = Rehearsal::of(core).with_failing_fencing();
    for (change, primitives, node) in restarts() {
        prepare_restart(&mut rehearsal.core.context, primitives, node.as_deref());
        rehearsal.core.context.change_state(change.clone());
    }
    rehearsal.core.context.request_decision("a restart is tried");
    rehearsal.core.route();
    rehearsal.settle()?;
    let is_meant = |(primitive, place): &&(String, String)| {
        !unmanaged.contains(primitive.as_str())
            && restarts().any(|(_, primitives, node)| primitives.contains(primitive) && node.iter().all(|node| node == place))
    };
    let Some((primitive, _)) = rehearsal.never_started().find(is_meant) else { return Ok(()) };
    let (after, known) = (rehearsal.core.overview().verdict(), core.overview().verdict());
    let is_in_the_way = |issue: &&Issue| {
        issue.what.category() == ProblemKind::BlockedResource && (issue.subject() == primitive || !known.issues().contains(issue))
    };
    Err(match (after.problems().find(is_in_the_way), rehearsal.work.first()) {
        (Some(issue), _) => Rejection::BlockedRestart(Box::new(issue.clone())),
        (None, Some(work)) => Rejection::ReplacedRestart(primitive.clone(), Box::new(work.clone())),
        (None, None) => Rejection::StuckRestart(primitive.clone()),
    })
}
