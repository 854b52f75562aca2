//! Lets drains, restarts and new parameters take only as many replicas as `min-available` allows (NODE-93).
//!
//! The replicas that are not due yet are held, so that the scheduler plans nothing for them. Leaving steps out of its plan would not
//! work, because the starts of a clone wait for all of its stops.

use std::collections::BTreeSet;

use super::assignments::Claim;
use super::fleet::{Home, UnitKind};
use super::ledger::Ledger;
use super::trials::{awaits_trial, note_waiting};
use crate::analysis::record::Entry;
use crate::cib::Score;
use crate::model::{BanReason, Cluster, Deferred, NodeId, Precautions, ResourceId, Role, SchedulerState, Task};
use crate::place::promotion_score::agent_score;

/// Adds the holds of all clones that have a minimum.
pub(super) fn hold_replicas(ledger: &Ledger<'_>, run: &SchedulerState<'_>, precautions: &mut Precautions) {
    let cluster = &run.cluster;
    for (at, unit) in ledger.fleet.units.iter().enumerate().filter(|(_, unit)| unit.min_available > 0) {
        let UnitKind::Clone(clone) = unit.kind else { continue };
        let mut running = Vec::from_iter(unit.homes.iter().filter(|home| runs(home)));
        let is_proven = |home: &&Home| is_proven(run, clone, home);
        let is_waiting = |home: &Home| {
            let mut outdated = leaves_on(cluster, clone, home.node).filter(|leaf| run.history.outdated.contains_key(leaf));
            home.is_outdated && outdated.all(|leaf| awaits_trial(run, leaf, home.node))
        };
        // Those at the front are held longest.
        running.sort_by_cached_key(|home| {
            (!is_proven(home), !home.is_primary, !is_waiting(home), std::cmp::Reverse(&cluster[home.node].name))
        });
        let (staying, mut leaving): (Vec<&Home>, Vec<&Home>) =
            running.into_iter().partition(|home| ledger.instance_on(at, home.node).is_some());
        // After a refresh or a maintenance, a replica serves although its history has no monitor. It neither counts nor restarts until it has.
        let (staying, unproven): (Vec<&Home>, Vec<&Home>) = staying.into_iter().partition(is_proven);
        let unproven = Vec::from_iter(unproven.into_iter().filter(|home| home.is_outdated));
        for home in &unproven {
            hold(cluster, clone, home.node, Deferred::Restart, precautions);
        }
        leaving.retain(|home| ledger.retiring.contains(&(at, home.node)) || may_outstay_standby(run, clone, home.node));
        let coming = ledger.nodes_of(at).count() - staying.len();
        leaving.truncate(coming.max(unit.min_available.saturating_sub(staying.len())));
        for home in &leaving {
            let supports = if cluster[home.node].standby { supports(cluster, clone) } else { BTreeSet::new() };
            for held in supports.into_iter().chain([clone]) {
                hold(cluster, held, home.node, Deferred::Departure, precautions);
            }
            if home.is_primary
                && cluster[home.node].standby
                && !staying.iter().any(|other| may_be_promoted(run, clone, other.node))
            {
                keep_primary(run, clone, home.node, precautions);
            }
        }

        // The scheduler doesn't compare the parameters of an instance beyond `clone-max`, so such a one waits until there is none.
        let is_unchecked = |home: &&Home| leaves_on(cluster, clone, home.node).any(|leaf| cluster[leaf].removed);
        let outdated = Vec::from_iter(staying.iter().copied().filter(|home| home.is_outdated));
        let unchecked = Vec::from_iter(staying.iter().copied().filter(is_unchecked));
        let mut due = (staying.len() + leaving.into_iter().filter(is_proven).count()).saturating_sub(unit.min_available);
        // Until one replica has proved the new version, no second one is risked for it.
        let is_untried = outdated.len() + unchecked.len() == staying.len();
        let has_failed = is_untried && staying.len() < wanted_count(cluster, clone) && has_failures(cluster, clone);
        if is_untried {
            due = due.min(usize::from(coming == 0 && !has_failed && !outdated.last().is_some_and(|home| is_waiting(home))));
        }
        if outdated.first().is_some_and(|home| home.is_primary) && (outdated.len() > 1 || coming > 0) {
            due = due.min(outdated.len() - 1);
        }
        let held = &outdated[..outdated.len().saturating_sub(due)];
        for home in held.iter().chain(&unchecked) {
            hold(cluster, clone, home.node, Deferred::Restart, precautions);
        }

        let has_trial = due > 0 || coming > unproven.len() || has_failed;
        let waiting = held.iter().chain(&unproven).filter(|home| is_untried && (has_trial || is_waiting(home)));
        let waiting = Vec::from_iter(waiting.map(|home| home.node));
        note_waiting(run, clone, &waiting, precautions);
    }
}

fn may_be_promoted(run: &SchedulerState<'_>, clone: ResourceId, node: NodeId) -> bool {
    let scores = leaves_on(&run.cluster, clone, node).filter_map(|leaf| agent_score(run, leaf, node));
    scores.fold(run.cluster.location_score(clone, node, Some(Role::Promoted)), |sum, score| sum + score) > Score::ZERO
}

/// Lets a primary on a node in standby go on serving, with the resources that follow it, such as its address.
fn keep_primary(run: &SchedulerState<'_>, clone: ResourceId, node: NodeId, precautions: &mut Precautions) {
    let cluster = &run.cluster;
    precautions.outstaying_primaries.entry(cluster[clone].id.clone()).or_default().insert(cluster[node].name.clone());
    let (mut held, mut open) = (&supports(cluster, clone) | &BTreeSet::from([clone]), vec![clone]);
    while let Some(next) = open.pop() {
        for colocation in cluster.tree_of(next).into_iter().flat_map(|part| &cluster[part].with_this).map(|&id| &cluster[id]) {
            let follower = cluster.top_of(colocation.dependent);
            let may_stay = |leaf: ResourceId| {
                cluster.is_single(leaf)
                    && cluster.healthy_node(leaf) == Some(node)
                    && run.score_if_available(leaf, node).is_some()
            };
            if colocation.score == Score::INFINITY
                && cluster.leaves(follower).into_iter().all(may_stay)
                && supports(cluster, follower).is_subset(&held)
                && held.insert(follower)
            {
                hold(cluster, follower, node, Deferred::Departure, precautions);
                open.push(follower);
            }
        }
    }
}

/// Holds the restarts that wait for a promotion. A primary among them hands its role over (NODE-96).
pub(super) fn hold_for_promotions(ledger: &Ledger<'_>, precautions: &mut Precautions) {
    let cluster = ledger.fleet.cluster;
    for (&at, restarting) in &ledger.promoting {
        let unit = &ledger.fleet.units[at];
        let UnitKind::Clone(clone) = unit.kind else { continue };
        for &node in restarting {
            hold(cluster, clone, node, Deferred::Restart, precautions);
            for leaf in leaves_on(cluster, clone, node).filter(|&leaf| cluster[leaf].role == Role::Promoted) {
                let bans = precautions.bans.entry(BanReason::DueRestart).or_default();
                bans.entry(cluster[leaf].xml_id.clone()).or_default().insert(cluster[node].name.clone());
            }
        }
    }
}

fn hold(cluster: &Cluster, clone: ResourceId, node: NodeId, what: Deferred, precautions: &mut Precautions) {
    for leaf in leaves_on(cluster, clone, node) {
        precautions.held_replicas.entry(cluster[leaf].xml_id.clone()).or_default().insert(cluster[node].name.clone(), what);
    }
}

fn leaves_on(cluster: &Cluster, clone: ResourceId, node: NodeId) -> impl Iterator<Item = ResourceId> {
    cluster.leaves(clone).into_iter().filter(move |&leaf| cluster[leaf].active_on.contains(&node))
}

fn wanted_count(cluster: &Cluster, clone: ResourceId) -> usize {
    cluster[clone].clone_config().map_or(0, |config| config.max as usize)
}

fn has_failures(cluster: &Cluster, clone: ResourceId) -> bool {
    let names = BTreeSet::from_iter(cluster.leaves(clone).into_iter().map(|leaf| cluster[leaf].xml_id.as_str()));
    let attributes = cluster.nodes.iter().flat_map(|(_, node)| node.attributes.iter());
    attributes.filter_map(|(name, _)| name.strip_prefix("fail-count-")?.split('#').next()).any(|name| names.contains(name))
}

/// Only a standby by a person waits. A failure, a ban, a shutdown and a fencing don't.
fn may_outstay_standby(run: &SchedulerState<'_>, clone: ResourceId, node: NodeId) -> bool {
    let cluster = &run.cluster;
    let is_allowed = |resource: ResourceId| {
        let mut leaves = cluster.leaves(resource).into_iter().filter(|&leaf| !cluster[leaf].removed);
        leaves_on(cluster, resource, node).next().is_some()
            && leaves_on(cluster, resource, node).all(|leaf| !cluster[leaf].failed)
            && leaves.any(|leaf| run.score_if_available(leaf, node).is_some())
    };
    cluster[node].standby
        && !cluster[node].standby_on_fail
        && !cluster[node].shutting_down
        && is_allowed(clone)
        && supports(cluster, clone).into_iter().all(|support| cluster[support].is_clone() && is_allowed(support))
}

/// The resources that the replicas of a clone need on their nodes, directly or through others.
fn supports(cluster: &Cluster, clone: ResourceId) -> BTreeSet<ResourceId> {
    let (mut found, mut open) = (BTreeSet::new(), vec![clone]);
    while let Some(next) = open.pop() {
        for colocation in cluster[next].this_with.iter().map(|&id| &cluster[id]).filter(|at| at.keeps_together()) {
            let support = cluster.top_of(colocation.primary);
            if support != clone && found.insert(support) {
                open.push(support);
            }
        }
    }
    found
}

fn runs(home: &Home) -> bool {
    home.is_healthy && !home.is_starting && home.has_part.iter().all(|&is_there| is_there)
}

/// A replica counts as available once each of its monitors has succeeded. One that is retiring goes on counting, although its demotion
/// ends its monitor.
fn is_proven(run: &SchedulerState<'_>, clone: ResourceId, home: &Home) -> bool {
    let has_passed = |leaf| !has_monitor(run, leaf) || has_passed_monitor(run, leaf, home.node);
    home.is_fixed || home.claim == Claim::Retiring || leaves_on(&run.cluster, clone, home.node).all(has_passed)
}

/// Whether an instance has a monitor for its present role.
pub(in crate::analysis::careful) fn has_monitor(run: &SchedulerState<'_>, leaf: ResourceId) -> bool {
    let is_promoted = run[leaf].role == Role::Promoted;
    let is_for_primary = |role: &str| ["Promoted", "Master"].iter().any(|word| word.eq_ignore_ascii_case(role));
    let mut monitors = run[leaf].ops.iter().filter(|op| op.task == Task::Monitor && op.enabled && op.interval_ms > 0);
    monitors.any(|op| match op.role.as_deref() {
        Some(role) => !role.eq_ignore_ascii_case("Stopped") && is_for_primary(role) == is_promoted,
        None => !is_promoted,
    })
}

fn has_passed_monitor(run: &SchedulerState<'_>, leaf: ResourceId, node: NodeId) -> bool {
    let Some(history) = run.history_on(leaf, node) else { return false };
    // A promotion ends the monitor of the old role, but the replica goes on serving.
    let has_changed_role = Entry::last_in(history).is_some_and(|last| last.is_successful("promote"));
    let changes = Entry::all_in(history).filter(|entry| entry.interval_ms() == 0 && entry.operation() != "notify");
    let last_call = changes.map(|entry| entry.call()).max();
    has_changed_role
        || Entry::all_in(history).any(|entry| entry.interval_ms() > 0 && entry.has_succeeded() && Some(entry.call()) > last_call)
}
