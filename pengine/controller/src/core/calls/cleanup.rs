//! Cleanups and refreshes (EXEC-12), and what they will find if they are only tried.

use std::collections::{BTreeMap, BTreeSet};

use pengine::Snapshot;
use pengine::careful::AWAITS_TRIAL;
use pengine::cib::{ElementRef, is_true};
use pengine::record::{
    AgentName, Entry, Outcome, StatusSection, TransitionKey, has_failed_stop, has_healed_failure, last_entry,
    nodes_with_attribute,
};
use pengine::report::document::Role;
use pengine_control::{Change, ResourceChange};

use super::changes::state_change_for;
use crate::core::attributes::{newest_attribute, set_transient_attribute};
use crate::core::change::Forget;
use crate::core::context::Context;
use crate::core::document::base_name;
use crate::core::executor::ExecutorInput;
use crate::core::executor::failed_starts::forget_failed_starts;
use crate::core::fencing::FencerInput;
use crate::core::fencing::failures::failed_fencing;
use crate::core::fencing::loops;
use crate::core::fencing::permission::is_lost;
use crate::core::journal::{record_outcome, record_request, record_state_before};
use crate::core::members::restarts::postpone_cleanup;
use crate::core::members::restarts::{clean_or_postpone, paused_nodes};
use crate::core::recording::ORIGIN;
use crate::core::{Answer, Caller, Document, Operation, StateChange, serving_primaries};
use crate::rejection::Rejection;
use crate::verdict::TERMINATE;

/// The exit status of an agent whose instance is promoted.
const RUNNING_PROMOTED: i32 = 8;

/// The changes that a cleanup makes. It forgets all failures, and the histories where a primitive has failed.
pub(super) fn cleanup_changes(context: &Context, primitives: &[String], node: Option<&str>) -> Vec<StateChange> {
    let failed = failed_primitives(context);
    let (mut changes, unprobed) = (Vec::new(), recovered_on_unclean_nodes(context));
    for node in nodes_to_clean(context, node) {
        let may_drop = (context.is_online(&node) || !is_gone(context, &node)) && !is_to_be_fenced(context, &node);
        let (dropped, kept): (Vec<String>, Vec<String>) = primitives.iter().cloned().partition(|primitive| {
            let place = (primitive.clone(), node.clone());
            may_drop && failed.contains(&place) && !unprobed.contains(&place)
        });
        let node = Some(node);
        changes.extend(kept.into_iter().map(|resource| StateChange::FailuresForgotten { resource, node: node.clone() }));
        if !dropped.is_empty() {
            changes.push(StateChange::Forgotten { primitives: dropped, node, what: Forget::History });
        }
    }
    changes
}

/// Ends what the cluster remembers of these primitives beside their histories, because a person takes them for repaired.
pub(super) fn note_cleanup(context: &mut Context, primitives: &[String], node: Option<&str>) {
    context.tell(FencerInput::DevicesCleanedUp(primitives.to_vec()));
    forget_failed_starts(context, node, |primitive| primitives.iter().any(|known| known == primitive));
    loops::note_cleanup(context, primitives, node);
    if node.is_none() {
        postpone_cleanup(context, primitives);
    }
}

/// Lets the next replica try a version that has failed. The records are on the other nodes, so a cleanup of one node ends them all (NODE-93).
pub(super) fn end_failed_trials(context: &mut Context, primitives: &[String]) {
    for name in primitives.iter().map(|primitive| format!("{AWAITS_TRIAL}{primitive}")) {
        for waiting in nodes_with_attribute(context.document.cib(), &name) {
            set_transient_attribute(context, &waiting, &name, None);
        }
    }
}

/// Whether a node is lost. One whose daemon is only restarting does not count.
fn is_gone(context: &Context, node: &str) -> bool {
    is_lost(context, node) && !paused_nodes(context).iter().any(|paused| paused.eq_ignore_ascii_case(node))
}

/// Whether somebody has asked to fence a node. No cleanup ends that, and no probe runs there meanwhile.
fn is_to_be_fenced(context: &Context, node: &str) -> bool {
    newest_attribute(context, node, TERMINATE).is_some_and(is_true)
}

/// The recovered primitives on nodes whose fencing fails. No probe runs there, so without their histories they would look stopped.
fn recovered_on_unclean_nodes(context: &Context) -> BTreeSet<(String, String)> {
    let unfenced = failed_fencing(&context.document);
    let there = context.document.histories().filter(|(node, _)| unfenced.iter().any(|failure| failure.node == *node));
    let healed = there.filter(|&(_, history)| has_healed_failure(history));
    healed.filter_map(|(node, history)| Some((base_name(history.id()?).to_owned(), node.to_owned()))).collect()
}

/// Drops the history of a resource, whether it has failed or not.
pub(super) fn refresh(context: &mut Context, by: &Caller, resource: &str, node: Option<&str>) -> Result<Answer, Rejection> {
    let primitives = primitives_to_refresh(context, resource, node)?;
    // The probes may wait for a lost node. Until then the resource looks stopped, so its dependents would be stopped, too.
    if !context.members.online().quorum && context.document.has_quorum_policy(&["freeze"]) {
        return Err(Rejection::RefreshWithoutQuorum(resource.to_owned()));
    }
    context.tell(ExecutorInput::ForgetRepetitions);
    record_state_before(context, by);
    record_outcome(context);
    record_request(context, by, format!("refresh of resource {resource}"));
    note_cleanup(context, &primitives, node);
    serving_primaries::remember(context, &primitives);
    let mut nodes = nodes_to_clean(context, node);
    nodes.retain(|node| !is_to_be_fenced(context, node));
    for node in nodes {
        clean_or_postpone(
            context,
            StateChange::Forgotten { primitives: primitives.clone(), node: Some(node), what: Forget::History },
        );
    }
    context.request_decision(&format!("somebody refreshed {resource}"));
    Ok(context.changed())
}

/// The primitives of a resource, if they may be refreshed now.
fn primitives_to_refresh(context: &Context, resource: &str, node: Option<&str>) -> Result<Vec<String>, Rejection> {
    let cleanup = ResourceChange::Cleanup { node: node.map(str::to_owned) };
    let change = state_change_for(context, &Change::Resource { resource: resource.to_owned(), change: cleanup })?;
    let Some(StateChange::Forgotten { primitives, .. }) = change else { return Ok(Vec::new()) };
    if let Some(lost) = node.filter(|node| is_gone(context, node)) {
        return Err(Rejection::RefreshOnLostNode(lost.to_owned()));
    }
    if let Some(node) = node.filter(|node| is_to_be_fenced(context, &context.node_name(Some(node)))) {
        return Err(Rejection::RefreshBeforeFencing(node.to_owned()));
    }
    let is_meant = |operation: &&Operation| primitives.iter().any(|primitive| primitive == base_name(&operation.resource));
    if let Some(migration) = context.commands.operations().filter(is_meant).find(|operation| operation.is_migration()) {
        // Only the history tells the scheduler how far a migration has come.
        return Err(Rejection::RefreshInMigration(migration.resource.clone()));
    }
    Ok(primitives)
}

/// The named node, or else those that are online or paused. The history of a lost node is the only evidence of what it runs.
fn nodes_to_clean(context: &Context, node: Option<&str>) -> Vec<String> {
    match node {
        Some(_) => vec![context.node_name(node)],
        None => context.online_nodes().chain(paused_nodes(context)).map(str::to_owned).collect(),
    }
}

/// The primitives that need a new probe, with the nodes: those that have failed, are blocked, or aren't configured.
pub(super) fn failed_primitives(context: &Context) -> BTreeSet<(String, String)> {
    let configured = context.document.primitives();
    let histories = context.document.histories().filter_map(|(node, history)| Some((node, history, history.id()?)));
    let failed = histories.filter(|&(_, history, name)| {
        !configured.have(name) || Entry::all_in(history).any(|entry| entry.has_failed() || entry.is_degraded())
    });
    let mut failed: BTreeSet<(String, String)> =
        failed.map(|(node, _, name)| (base_name(name).to_owned(), node.to_owned())).collect();
    let settings = context.engine_settings();
    let status = Snapshot::read(context.document.cib(), &settings).status();
    for primitive in status.primitives().into_iter().filter(|primitive| primitive.blocked || primitive.nodes.len() > 1) {
        failed.extend(primitive.nodes.iter().map(|node| (base_name(&primitive.name).to_owned(), node.name.clone())));
    }
    failed
}

/// Changes a document as a cleanup does, and as the probes that follow. A probe finds a primitive that has recovered. It also
/// finds one whose stop has failed, because nobody has stopped it.
pub(super) fn clean_up(context: &Context, document: &mut Document, primitives: &[String], node: Option<&str>) {
    cleanup_changes(context, primitives, node).iter().for_each(|change| document.apply(change));
    let status = Snapshot::read(context.document.cib(), &context.engine_settings()).status();
    let healthy = status.primitives().into_iter().filter(|primitive| !primitive.failed);
    let roles: BTreeMap<_, _> = healthy
        .flat_map(|primitive| {
            primitive.nodes.iter().map(|node| ((node.name.as_str(), base_name(&primitive.name)), primitive.role))
        })
        .collect();
    let dropped = context.document.histories().filter_map(|(node, history)| Some((node, history, history.id()?)));
    let dropped: Vec<_> = dropped.filter(|(node, _, name)| document.history(node, name).is_none()).collect();
    document.change_state(|section| {
        for (node, history, name) in dropped {
            let role = roles.get(&(node, base_name(name))).copied();
            if let Some(last) = last_entry(history).filter(|_| role.is_some() || has_failed_stop(history)) {
                find(section, node, history, last, role == Some(Role::Promoted), context.now.epoch_s);
            }
        }
    });
}

/// Records a probe that finds a primitive running, with the parameters of its last operation.
fn find(section: &mut StatusSection<'_>, node: &str, history: ElementRef<'_>, last: ElementRef<'_>, is_promoted: bool, now: i64) {
    let (Ok(state), Some(resource)) = (section.node_state(node, None), history.id()) else { return };
    let text = |name| history.attr(name).unwrap_or_default();
    let agent = AgentName { class: text("class"), provider: history.attr("provider"), kind: text("type") };
    let found = section.add_history(state, resource, agent);
    let digest = last.attr("op-digest");
    let status = if is_promoted { RUNNING_PROMOTED } else { 0 };
    let key = TransitionKey { expected: status, ..TransitionKey::default() };
    let probe = Outcome {
        resource,
        operation: "monitor",
        node,
        status,
        digest,
        key,
        real_now: now,
        origin: ORIGIN,
        ..Outcome::default()
    };
    probe.record(section, found);
}
