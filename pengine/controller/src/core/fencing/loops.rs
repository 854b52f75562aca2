//! Notices a node that is fenced again and again for the same failed stop, and ends that (STON-47).

use std::collections::BTreeSet;

use pengine::base_name;
use pengine::cib::edit::is_resource;
use pengine::cib::{ElementRef, parse_bool};
use pengine::record::{Entry, has_failed_stop};

use super::{FencingRecord, fence_setup};
use crate::core::attributes::{newest_attribute, set_transient_attribute};
use crate::core::change::records::LOOP_REPAIRED;
use crate::core::context::Context;
use crate::verdict::{Issue, IssueKind, Remedy};

const OFF: &str = "off";
/// So many fencings in a row are a loop.
const LOOP: usize = 2;
/// Fencings that are further apart are not in a row, in seconds. Large servers take a quarter of an hour to boot.
const MOST_APART_S: i64 = 3600;
/// A node that is back has left its loop if it was not fenced for so long, in seconds.
const OVER_S: i64 = 15 * 60;

/// The primitive whose stop has failed on a node.
pub(super) fn failed_stop(context: &Context, target: &str) -> Option<String> {
    let failed = context.document.histories_on(target).filter(|&history| has_failed_stop(history));
    failed.filter_map(ElementRef::id).map(base_name).min().map(str::to_owned)
}

/// The action for a node on which this stop has failed.
pub(super) fn action<'a>(context: &Context, target: &str, resource: &str, usual: &'a str) -> &'a str {
    let is_enabled = context.document.named_option(&["fencing-loop-off"]).and_then(parse_bool).unwrap_or(true);
    if usual != "reboot" || !is_enabled || times(context, target, resource, context.now.epoch_s) < LOOP {
        return usual;
    }
    // With a node that stays off, all services would stay down. A reboot at least has a chance to end the outage.
    if context.members.loses_quorum_without(&[target.to_owned()]) {
        return usual;
    }
    // A device that can only reboot must not hold up the recovery.
    let has_failed = newest_first(context, target).take_while(|at| at.succeeded_at().is_none()).any(|at| at.action == OFF);
    let setup = fence_setup(context);
    let has_device = setup.ways(target).iter().flatten().any(|device| !setup.is_watchdog(device));
    if has_device && !has_failed { OFF } else { usual }
}

/// A problem for each node that is in a loop.
pub(in crate::core) fn issues(context: &Context) -> impl Iterator<Item = Issue> {
    let records = context.shared.fencing.history().iter().filter(|record| record.failed_stop.is_some());
    BTreeSet::from_iter(records.map(|record| &record.target)).into_iter().filter_map(|node| {
        let (last, at) = newest_first(context, node).find_map(|record| Some((record, record.succeeded_at()?)))?;
        let resource = last.failed_stop.clone()?;
        let is_away = context.shared.fencing.away().any(|away| away == node);
        let times = times(context, node, &resource, at);
        if times < LOOP || !is_away && (context.now.epoch_s.saturating_sub(at) > OVER_S || is_repaired(context, node, &resource))
        {
            return None;
        }
        let has_it =
            |top: &ElementRef<'_>| top.descendants().any(|part| is_resource(part.name()) && part.id() == Some(&resource));
        let top = context.document.cib().resources()?.children().find(has_it)?.id()?.to_owned();
        let what = IssueKind::FencingLoop { node: node.clone(), resource, times, is_switched_off: is_away && last.action == OFF };
        Some(Issue::problem(what, Remedy::RepairUnprobed { resource: top, node: node.clone() }))
    })
}

/// Whether a resource has been cleaned up on a node since that is back, or has worked there. A probe that finds it stopped shows nothing.
fn is_repaired(context: &Context, node: &str, resource: &str) -> bool {
    let histories = Vec::from_iter(context.document.histories_of(&[resource].into()).filter(|&(at, _)| at == node));
    let entries = || histories.iter().flat_map(|&(_, history)| Entry::all_in(history));
    let has_worked = entries().any(|entry| entry.is_successful("stop") || entry.interval_ms() > 0 && entry.has_succeeded());
    let is_cleaned_up = newest_attribute(context, node, LOOP_REPAIRED).is_some();
    (has_worked || is_cleaned_up) && !histories.iter().any(|&(_, history)| has_failed_stop(history))
}

/// Ends the problems of the nodes that are back, if a person has cleaned up their resources. The mark ends with the next fencing.
pub(in crate::core) fn note_cleanup(context: &mut Context, primitives: &[String], cleaned_node: Option<&str>) {
    let mut repaired = Vec::new();
    for issue in issues(context) {
        if let IssueKind::FencingLoop { node, resource, .. } = issue.what
            && primitives.contains(&resource)
            && context.is_online(&node)
            && cleaned_node.is_none_or(|cleaned| cleaned.eq_ignore_ascii_case(&node))
        {
            repaired.push(node);
        }
    }
    for node in repaired {
        set_transient_attribute(context, &node, LOOP_REPAIRED, Some("true"));
    }
}

fn newest_first<'c>(context: &'c Context, target: &str) -> impl Iterator<Item = &'c FencingRecord> {
    context.shared.fencing.history().iter().rev().filter(move |record| record.is_for(target) && !record.unfences())
}

/// How many fencings in a row were for this stop, up to some time.
fn times(context: &Context, target: &str, resource: &str, mut until: i64) -> usize {
    let mut count = 0;
    for record in newest_first(context, target) {
        let Some(at) = record.succeeded_at() else { continue };
        if record.failed_stop.as_deref() != Some(resource) || until.saturating_sub(at) > MOST_APART_S {
            break;
        }
        (count, until) = (count + 1, at);
    }
    count
}
