//! Keeps the serving primary when a probe finds a further one, as on a node that returns after a failover (NODE-101).
//!
//! The scheduler would choose between the two by their scores, and the one that was found lacks all writes since that failover.

use super::AssignmentChange;
use super::placement::has_monitor;
use crate::analysis::record::Entry;
use crate::cib::{ElementRef, parse_integer};
use crate::model::{NodeId, Places, ResourceId, Role, SERVING_PRIMARY, SchedulerState};

/// How strong a primary's claim to its role is, by its history. The weakest comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Standing {
    /// Only a probe has seen it.
    Found,
    /// A probe has found it, and its monitor has succeeded. An unmanaged leftover primary gets a monitor, too.
    Monitored,
    /// The cluster has promoted it at this time, in seconds since the epoch. The later promotion wins, even if the earlier
    /// primary returns with its history. The time is 0 for a monitored primary that was marked at a refresh.
    Promoted(i64),
}

/// The nodes of the primaries that have to give up their role, by primitive.
pub(super) fn nodes(run: &SchedulerState<'_>) -> Places {
    let (cluster, mut found) = (&run.cluster, Places::new());
    for (_, clone) in cluster.resources.iter().filter(|(_, resource)| resource.promotable) {
        let Some(most) = clone.clone_config().map(|config| config.promoted_max as usize) else { continue };
        let primaries = || clone.children.iter().copied().filter(|&instance| cluster.role_of(instance) == Role::Promoted);
        if primaries().count() <= most {
            continue;
        }
        let standings = Vec::from_iter(primaries().filter_map(|instance| Some((instance, standing(run, instance)?))));
        let is_outranked = |own: Standing| standings.iter().filter(|&&(_, other)| other > own).count() >= most;
        let leftovers =
            standings.iter().filter(|&&(_, own)| is_outranked(own)).flat_map(|&(instance, _)| cluster.leaves(instance));
        for leaf in leftovers.filter(|&leaf| cluster[leaf].managed) {
            let node = promoted_on(run, leaf).map(|node| cluster[node].name.clone());
            found.entry(cluster[leaf].xml_id.clone()).or_default().extend(node);
        }
    }
    found
}

/// The node of a primary that has not failed.
fn promoted_on(run: &SchedulerState<'_>, leaf: ResourceId) -> Option<NodeId> {
    let &[node] = &run[leaf].active_on[..] else { return None };
    (run[leaf].role == Role::Promoted && !run[leaf].failed && run[node].is_online_clean()).then_some(node)
}

/// The least standing of the primitives in an instance.
fn standing(run: &SchedulerState<'_>, instance: ResourceId) -> Option<Standing> {
    let mut least = Standing::Promoted(i64::MAX);
    for leaf in run.cluster.leaves(instance) {
        let node = promoted_on(run, leaf)?;
        let mark = run[node].attribute(&format!("{SERVING_PRIMARY}{}", run[leaf].xml_id));
        least = least.min(Standing::of(run.history_on(leaf, node)?, mark)?);
    }
    Some(least)
}

fn is_monitored(history: ElementRef<'_>) -> bool {
    Entry::all_in(history).any(|entry| entry.interval_ms() > 0 && reports_primary(&entry))
}

fn reports_primary(entry: &Entry<'_>) -> bool {
    entry.has_succeeded() && entry.reported_role() == Some(Role::Promoted)
}

impl Standing {
    /// That of a primary with this history and this mark. None if only an old promotion speaks for it: maintenance ends the marks and
    /// the monitors, and somebody may have changed the roles by hand meanwhile.
    fn of(history: ElementRef<'_>, mark: Option<&str>) -> Option<Self> {
        if let Some(mark) = mark {
            return Some(Self::Promoted(parse_integer(mark).unwrap_or(0)));
        }
        let is_own_work = |entry: &Entry<'_>| {
            entry.interval_ms() == 0 && !entry.is_probe() && !entry.is_pending() && entry.operation() != "notify"
        };
        let own_work = Entry::all_in(history).filter(is_own_work).max_by_key(Entry::call);
        match (own_work, is_monitored(history)) {
            (Some(entry), true) => Some(Self::Promoted(entry.changed_at().unwrap_or(0))),
            (Some(_), false) => None,
            (None, true) => Some(Self::Monitored),
            (None, false) => Some(Self::Found),
        }
    }
}

/// The nodes of the primaries that keep their standing through a refresh, each with the time for its mark. These are the ones that the
/// cluster has promoted, or else the monitored ones. It gets the histories of one primitive, each with its node.
#[must_use]
pub fn serving_primaries<'c>(
    histories: &[(&'c str, ElementRef<'c>)],
    mark_on: impl Fn(&str) -> Option<&'c str>,
) -> Vec<(&'c str, i64)> {
    let (mut promoted, mut monitored, mut has_unconfirmed) = (Vec::new(), Vec::new(), false);
    for &(node, history) in histories {
        let newest = Entry::all_in(history).filter(|entry| entry.operation() != "notify").max_by_key(Entry::call);
        if !newest.is_some_and(|newest| reports_primary(&newest)) {
            continue;
        }
        match Standing::of(history, mark_on(node)) {
            Some(Standing::Promoted(time)) => promoted.push((node, time)),
            Some(Standing::Monitored) => monitored.push((node, 0)),
            Some(Standing::Found) => {}
            None => has_unconfirmed = true,
        }
    }
    if promoted.is_empty() && !has_unconfirmed { monitored } else { promoted }
}

/// Removes the marks of the primaries that the cluster neither manages nor monitors. It would not notice a change of roles by hand.
pub(super) fn ended_marks(run: &SchedulerState<'_>) -> Vec<AssignmentChange> {
    let mut changes = Vec::new();
    for (leaf, resource) in run.cluster.resources.iter().filter(|(_, resource)| resource.is_primitive() && !resource.managed) {
        let Some(node) = promoted_on(run, leaf) else { continue };
        let name = format!("{SERVING_PRIMARY}{}", resource.xml_id);
        if run[node].attribute(&name).is_some() && (resource.maintenance || !has_monitor(run, leaf)) {
            changes.push(AssignmentChange { node: run[node].name.clone(), name, value: None });
        }
    }
    changes
}
