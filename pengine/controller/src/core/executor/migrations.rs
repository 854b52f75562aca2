//! Keeps track of guests that may have arrived on the target of a live migration.
//!
//! Until `migrate_from` has ended, only the history of the source says so. That history is dropped when the source is fenced
//! or starts a new daemon. Then the guest could start a second time (EXEC-11).

use pengine::careful::{Plan, PlanStep, REBALANCE, Verb};
use pengine::cib::ElementRef;
use pengine::record::Entry;

use crate::core::attributes::{newest_attribute, set_transient_attribute};
use crate::core::context::Context;
use crate::core::shared::{Migration, SharedChange};
use crate::core::{CallResult, Operation, RecurringKey, StateChange};

/// An operation begins, which may be the first half of a migration.
pub(super) fn note_departure(context: &mut Context, operation: &Operation) {
    let Some(target) = operation.destination() else { return };
    let resource = operation.resource.clone();
    // After an interruption the scheduler would take the arrival of an earlier migration for that of this one.
    let key = RecurringKey { resource: resource.clone(), action: "migrate_from".to_owned(), interval_ms: 0 };
    context.change_state(StateChange::RecurringCancelled { node: target.to_owned(), key });
    let migration = Migration { source: operation.node.clone(), target: target.to_owned() };
    context.share(SharedChange::Migration { resource, migration: Some(migration) });
}

/// An operation has ended. A migration is over when its guest has arrived, or was started anew.
pub(super) fn note_arrival(context: &mut Context, operation: &Operation, result: &CallResult) {
    let Some(migration) = context.shared.migrations.get(&operation.resource).filter(|_| operation.is_expected(result)) else {
        return;
    };
    let resource = operation.resource.clone();
    match operation.action.as_str() {
        "migrate_from" => {}
        "start" => {
            // If the target was stopped within the same second, the scheduler would go on taking the guest for active there.
            let key = RecurringKey { resource: resource.clone(), action: "migrate_to".to_owned(), interval_ms: 0 };
            context.change_state(StateChange::RecurringCancelled { node: migration.source.clone(), key });
        }
        _ => return,
    }
    context.share(SharedChange::Migration { resource, migration: None });
}

/// A probe has ended. If it has found its resource, this drops the records of the finished migrations that led to its node. Without
/// the `migrate_from` that was in the erased history, the scheduler would take them for unfinished, and restart the resource.
pub(super) fn forget_finished_migrations(context: &mut Context, probe: &Operation, result: &CallResult) {
    if !probe.is_probe() || probe.is_expected(result) || context.shared.migrations.contains_key(&probe.resource) {
        return;
    }
    let has_left = |history: ElementRef<'_>| {
        let is_departure =
            |entry: &Entry<'_>| entry.operation() == "migrate_to" && entry.element().attr("migrate_target") == Some(&probe.node);
        let stop = Entry::last_in(history).filter(|last| last.is_successful("stop"));
        Entry::all_in(history).find(is_departure).zip(stop).is_some_and(|(departure, stop)| departure.call() < stop.call())
    };
    let mut sources: Vec<String> = context.online_nodes().map(str::to_owned).collect();
    sources.retain(|node| context.document.indexed_history(node, &probe.resource).is_some_and(has_left));
    for node in sources {
        let key = RecurringKey { resource: probe.resource.clone(), action: "migrate_to".to_owned(), interval_ms: 0 };
        context.change_state(StateChange::RecurringCancelled { node, key });
    }
}

/// Whether a step starts a guest that may run in another partition. With `no-quorum-policy=freeze` the scheduler lets the
/// source start it again, although nobody can fence the target.
pub(super) fn starts_departed_guest(context: &Context, step: &PlanStep) -> bool {
    let migration = step.instance().and_then(|resource| context.shared.migrations.get(resource));
    migration.is_some_and(|migration| !context.is_online(&migration.target))
        && step.verb == Verb::Start
        && !context.acts_as_with_quorum()
}

/// Gives up the moves of connections that were interrupted before the target had connected. The scheduler would take such a
/// connection for failed, and fence its healthy node. Probes show that the source still has it, or connect again (REMOTE-56).
pub(super) fn give_up_moves_of_connections(context: &mut Context) {
    for (node, Migration { source, target }) in context.shared.migrations.clone() {
        let is_under_way = context.commands.operations().any(|operation| operation.resource == node);
        let has_not_arrived = context.remote(&node).and_then(|remote| remote.host()) == Some(&source);
        // If only the source is lost, the scheduler lets the target connect.
        let is_stranded = context.is_online(&source) || !context.is_online(&target);
        if has_not_arrived && is_stranded && !is_under_way {
            for host in [source, target] {
                context.change_state(StateChange::HistoriesRemoved { node: host, names: vec![node.clone()] });
            }
            context.share(SharedChange::Migration { resource: node, migration: None });
        }
    }
}

/// Drops the source's history if a migration to a remote node was interrupted after its first half, so that both ends are probed.
/// The scheduler would not count the guest as active on that node, and might start it elsewhere.
fn give_up_migrations_to_remotes(context: &mut Context) {
    for (resource, Migration { source, target }) in context.shared.migrations.clone() {
        let entries = |node| context.document.history(node, &resource).into_iter().flat_map(Entry::all_in);
        let has_left = entries(&source).max_by_key(|entry| entry.call()).is_some_and(|last| last.is_successful("migrate_to"));
        let goes_on = entries(&target).any(|entry| entry.operation() == "migrate_from")
            || context.commands.operations().any(|operation| operation.resource == resource);
        if has_left && !goes_on && context.host_of(&target).is_some() && context.is_online(&source) {
            context.change_state(StateChange::HistoriesRemoved { node: source, names: vec![resource] });
        }
    }
}

/// Has the targets of those migrations probed that no history tells of any more.
pub(super) fn probe_after_lost_migrations(context: &mut Context) {
    give_up_migrations_to_remotes(context);
    let is_lost = |(resource, migration): &(&String, &Migration)| {
        let mut entries =
            context.document.history(&migration.source, resource).into_iter().flat_map(|history| history.children());
        !entries.any(|entry| entry.attr("operation") == Some("migrate_to"))
    };
    let lost = context.shared.migrations.iter().filter(is_lost);
    let lost: Vec<(String, String)> = lost.map(|(resource, migration)| (resource.clone(), migration.target.clone())).collect();
    for (resource, target) in lost {
        // An operation that runs on the target will tell.
        if context.commands.operations().any(|operation| operation.resource == resource) {
            continue;
        }
        if context.is_online(&target) {
            context.change_state(StateChange::HistoriesRemoved { node: target, names: vec![resource.clone()] });
        }
        context.share(SharedChange::Migration { resource, migration: None });
    }
}

/// Forgets the moves of a rebalance when none of them is under way any more. One that has become impossible must not happen much later (NODE-72).
pub(super) fn end_rebalance(context: &mut Context, plan: &Plan, is_rebalancing: bool) {
    if plan.steps.is_empty() || !is_rebalancing && plan.steps_of(Verb::Migrate).next().is_none() {
        let holders =
            context.members.online().members.iter().filter(|member| newest_attribute(context, &member.name, REBALANCE).is_some());
        for node in Vec::from_iter(holders.map(|member| member.name.clone())) {
            set_transient_attribute(context, &node, REBALANCE, None);
        }
    }
}
