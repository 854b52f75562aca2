//! Finds out what a rehearsal has taken for granted.

use std::collections::{BTreeMap, BTreeSet};

use pengine::report::document::Role;
use pengine::wanted::PrimitiveView;
use pengine_control::{Change, FailedFencing, NodeChange, Step, StepKind};

use super::agents::permanent_attribute;
use super::cleanup::failed_primitives;
use super::forecast::{Rehearsed, is_left_running};
use crate::core::attributes::newest_attribute;
use crate::core::document::base_name;
use crate::core::fencing::fence_setup;
use crate::core::restarted_primaries::restarted_primaries;
use crate::forecast::Assumption;

/// All assumptions. Those about the remote nodes that are awaited can cost a node, so they come first.
pub(super) fn of(tried: &Rehearsed<'_>, awaited_remotes: &[String]) -> Vec<Assumption> {
    let Rehearsed { rehearsal, old, .. } = tried;
    let connection =
        |node: &String| Assumption::Connection { node: node.clone(), was_left_running: is_left_running(node, &old.status) };
    let mut all: Vec<Assumption> = awaited_remotes.iter().map(connection).collect();
    all.extend(tried.changes.iter().filter_map(|change| match change {
        Change::Node { node, change: NodeChange::Fence } if fence_setup(&tried.core.context).is_unfenceable(node) => {
            Some(Assumption::FencingWithoutDevice(node.clone()))
        }
        _ => None,
    }));
    all.extend(tried.returning.iter().cloned().map(Assumption::DaemonReturns));
    all.extend((!tried.actions.is_empty()).then_some(Assumption::ActionsSucceed));
    all.extend((!rehearsal.has_come_to_rest() && !rehearsal.core.fencer.has_failures()).then_some(Assumption::EndlessActions));
    all.extend([of_probes, of_scores, of_fencing].into_iter().flat_map(|find| find(tried)));
    all.extend(of_monitors(tried).into_iter().chain(of_maintenance(tried)));
    all
}

fn unless_empty<'n>(names: impl IntoIterator<Item = &'n String>) -> Option<Vec<String>> {
    Some(Vec::from_iter(names.into_iter().cloned())).filter(|names| !names.is_empty())
}

/// What the probes are taken to find, where the cluster can't know.
fn of_probes(Rehearsed { core, rehearsal, views: [before, _], .. }: &Rehearsed<'_>) -> Vec<Assumption> {
    if rehearsal.probed.is_empty() {
        return Vec::new();
    }
    let failed = failed_primitives(&core.context);
    let is_unmonitored = |id: &str| before.primitives().get(id).is_some_and(|primitive| primitive.instances_in_maintenance > 0);
    let doubtful = rehearsal.probed.iter().filter(|&(place, &runs)| failed.contains(place) || (runs && is_unmonitored(&place.0)));
    let found = doubtful.map(|((primitive, node), &finds_running)| Assumption::Probe {
        primitive: primitive.clone(),
        node: node.clone(),
        finds_running,
    });
    let known: BTreeSet<&str> = core.document().histories().filter_map(|(_, history)| history.id()).map(base_name).collect();
    let running = rehearsal.running();
    let probed = rehearsal.probed.keys().map(|(primitive, _)| primitive);
    let new: BTreeSet<&String> = probed.filter(|id| !known.contains(id.as_str()) && running.contains(id.as_str())).collect();
    found.chain(unless_empty(new).map(Assumption::NotStartedOutside)).collect()
}

/// The promotion scores of the primitives that the actions concern. Their agents may change these at any time.
fn of_scores(Rehearsed { core, rehearsal, actions, .. }: &Rehearsed<'_>) -> Vec<Assumption> {
    let (before, after) = (&core.context, &rehearsal.core.context);
    let concerned: BTreeSet<&str> = actions.iter().filter_map(|step| step.resource.as_deref()).collect();
    let (mut scores, mut guessed) = (BTreeMap::<&str, Vec<_>>::new(), BTreeSet::new());
    for instance in after.present_instances_of(&concerned).into_iter().filter(|instance| instance.role > Role::Started) {
        let Some(&primitive) = concerned.get(base_name(&instance.name)) else { continue };
        let name = format!("master-{}", instance.name);
        for node in instance.nodes.into_iter().map(|node| node.name) {
            let transient = newest_attribute(after, &node, &name);
            guessed.extend((newest_attribute(before, &node, &name) != transient).then_some(primitive));
            let score = permanent_attribute(after.document.cib(), &node, &name).or(transient).map(str::to_owned);
            scores.entry(primitive).or_default().push((node, score));
        }
    }
    let assumption = |(primitive, scores): (&str, _)| Assumption::Scores {
        primitive: primitive.to_owned(),
        scores,
        are_guessed: guessed.contains(primitive),
        restarts_primary: restarted_primaries(actions).any(|restarted| restarted == primitive),
    };
    scores.into_iter().map(assumption).collect()
}

/// Which fencing is taken to succeed, and which to keep failing.
fn of_fencing(Rehearsed { core, rehearsal, actions, .. }: &Rehearsed<'_>) -> Vec<Assumption> {
    let failures = |node: &str| core.fencer.failures().find(|failed| failed.node == node).map(|failed| failed.attempts);
    // During maintenance nothing waits for a fencing, so only the history still has its failures.
    let recorded_failure = |node: &str| {
        let last = core.context.shared.fencing.history().iter().rfind(|record| record.is_for(node) && !record.unfences())?;
        (last.end.is_some() && last.succeeded_at().is_none()).then_some(1)
    };
    let succeeding = actions.iter().filter(|step| step.action == StepKind::Fence).map(|Step { node, .. }| {
        Assumption::FencingSucceeds { node: node.clone(), failed_attempts: failures(node).or_else(|| recorded_failure(node)) }
    });
    let failing = rehearsal.core.fencer.failures().filter_map(|FailedFencing { node, .. }| {
        Some(Assumption::FencingKeepsFailing { node: node.clone(), attempts: failures(node)? })
    });
    succeeding.chain(failing).collect()
}

/// The running primitives that have had no monitor for a reason other than maintenance.
fn of_monitors(Rehearsed { rehearsal, actions, views: [before, _], .. }: &Rehearsed<'_>) -> Option<Assumption> {
    let is_untouched = |id: &&String| actions.iter().all(|step| step.resource.as_ref() != Some(id));
    let is_outside_maintenance = |id: &&String| before.primitives().get(*id).is_some_and(|old| old.instances_in_maintenance == 0);
    unless_empty(rehearsal.monitored.iter().filter(is_untouched).filter(is_outside_maintenance))
        .map(Assumption::UnchangedWithoutMonitor)
}

/// Nothing monitors a resource in maintenance, so the records may be out of date when that ends.
fn of_maintenance(Rehearsed { views: [before, after], .. }: &Rehearsed<'_>) -> Option<Assumption> {
    let is_monitored_again = |(name, old): &(&String, &PrimitiveView)| {
        after.primitives().get(*name).is_some_and(|new| new.instances_in_maintenance < old.instances_in_maintenance)
    };
    unless_empty(before.primitives().iter().filter(is_monitored_again).map(|(name, _)| name))
        .map(Assumption::UnchangedInMaintenance)
}
