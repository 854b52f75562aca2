//! Keeps the serving primary when a probe finds a further one, as on a node that returns after a failover (NODE-101).
//!
//! The scheduler would choose between the two by their scores, and the one that was found lacks all writes since that failover.

use super::placement::has_monitor;
use crate::analysis::record::Entry;
use crate::cib::ElementRef;
use crate::model::{NodeId, Places, ResourceId, Role, SERVING_PRIMARY, SchedulerState};

/// How strong a primary's claim to its role is, by its history. The weakest comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Standing {
    /// Only a probe has seen it.
    Found,
    /// A probe has found it, and its monitor has succeeded. An unmanaged leftover primary gets a monitor, too.
    Monitored,
    /// The cluster has promoted it, and it is serving. Or it was serving when a refresh dropped its history.
    Promoted,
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

/// None if it has failed, or if it was promoted and its monitor has not confirmed that. Maintenance ends the monitors, and somebody may
/// have changed the roles by hand meanwhile.
fn standing(run: &SchedulerState<'_>, instance: ResourceId) -> Option<Standing> {
    let mut least = Standing::Promoted;
    for leaf in run.cluster.leaves(instance) {
        let node = promoted_on(run, leaf)?;
        if run[node].attribute(&format!("{SERVING_PRIMARY}{}", run[leaf].xml_id)).is_some() {
            continue;
        }
        let history = run.history_on(leaf, node)?;
        let own = Standing::of(history);
        if own == Standing::Promoted && !is_monitored(history) && has_monitor(run, leaf) {
            return None;
        }
        least = least.min(own);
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
    /// That of a primary with this history.
    fn of(history: ElementRef<'_>) -> Self {
        let is_own_work = |entry: Entry<'_>| {
            entry.interval_ms() == 0 && !entry.is_probe() && !entry.is_pending() && entry.operation() != "notify"
        };
        if Entry::all_in(history).any(is_own_work) {
            Self::Promoted
        } else if is_monitored(history) {
            Self::Monitored
        } else {
            Self::Found
        }
    }
}

/// The nodes of the primaries that a running monitor confirms, and that no other one outranks. It gets the histories of one primitive,
/// each with its node. Without that monitor, as in maintenance, somebody may have changed the roles by hand.
#[must_use]
pub fn serving_primaries<'c>(histories: &[(&'c str, ElementRef<'c>)], is_marked: impl Fn(&str) -> bool) -> Vec<&'c str> {
    let (mut best, mut confirmed) = (None, Vec::new());
    for &(node, history) in histories {
        let newest = Entry::all_in(history).filter(|entry| entry.operation() != "notify").max_by_key(Entry::call);
        let Some(newest) = newest.filter(reports_primary) else { continue };
        let standing = if is_marked(node) { Standing::Promoted } else { Standing::of(history) };
        best = best.max(Some(standing));
        confirmed.extend((newest.interval_ms() > 0).then_some((node, standing)));
    }
    confirmed.into_iter().filter(|&(_, standing)| Some(standing) == best).map(|(node, _)| node).collect()
}
