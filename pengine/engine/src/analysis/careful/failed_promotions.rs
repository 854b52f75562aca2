//! Keeps a healthy primary after a promotion has failed on another node.
//!
//! That node may have a better score. The scheduler would demote the primary and try the node again, at each decision. So the node gets
//! a ban, but only if that keeps a primary on its node: without a primary every node may try.

use std::collections::BTreeMap;

use super::{Plan, Verb, node_states};
use crate::analysis::record::last_failure_entry;
use crate::cib::{Cib, ElementRef, ms_to_seconds};
use crate::model::{BanReason, Cluster, Places, Settings};
use crate::read::history::matching::base_name;
use crate::schedule::{Schedule, Snapshot};

/// The nodes where promotions have failed, by primitive.
#[must_use]
pub fn failed_promotions(cib: &Cib, settings: &Settings) -> Places {
    in_cluster(cib, &Snapshot::read(cib, settings).run.cluster)
}

/// Whether an attribute remembers a failed promotion. That is much quicker to find out than whether it still counts.
#[must_use]
pub fn remembers_failed_promotion(cib: &Cib) -> bool {
    node_states(cib).flat_map(promotion_failure_times).next().is_some()
}

/// The attribute with the time of a failed promotion, unless that has expired. It must stay when the scheduler clears the
/// failures for other parameters or a restart: neither shows that the node can be promoted now.
#[must_use]
pub fn lasting_failure(cib: &Cib, settings: &Settings, resource: &str, node: &str) -> Option<(String, String)> {
    let state = node_states(cib).find(|state| state.attr("uname") == Some(node))?;
    let (pair, primitive, at) = promotion_failure_times(state).find(|(_, name, _)| *name == base_name(resource))?;
    let lasts = failure_ends(&Snapshot::read(cib, settings).run.cluster).get(primitive).is_some_and(|&end| at > end);
    lasts.then(|| (pair.attr("name").unwrap_or_default().to_owned(), at.to_string()))
}

/// The nodes with failed promotions whose ban keeps a primary on its node, and the demotions that remain with these bans.
pub(super) fn nodes_to_pass_over(schedule: &Schedule<'_>, plan: &Plan) -> (Places, Places) {
    let (promoted, demoted) = (plan.places_of(Verb::Promote), plan.places_of(Verb::Demote));
    let mut failed = in_cluster(schedule.run.cib, &schedule.run.cluster);
    failed.retain(|primitive, nodes| {
        let (Some(promoted), Some(demoted)) = (promoted.get(primitive), demoted.get(primitive)) else { return false };
        nodes.retain(|node| !demoted.contains(node));
        !nodes.is_disjoint(promoted)
    });
    if failed.is_empty() {
        return Default::default();
    }
    let banned =
        schedule.again_with(schedule.run.precautions.clone().banning(BanReason::FailedPromotion, failed.clone())).all_steps();
    let (still_promoted, still_demoted) = (banned.places_of(Verb::Promote), banned.places_of(Verb::Demote));
    // A primary that restarts is demoted and promoted on the same node.
    let given_up = |demoted: &Places, promoted: &Places, primitive: &str| {
        let returns = |node: &&String| promoted.get(primitive).is_some_and(|nodes| nodes.contains(*node));
        demoted.get(primitive).into_iter().flatten().filter(|node| !returns(node)).count()
    };
    failed.retain(|primitive, _| given_up(&still_demoted, &still_promoted, primitive) < given_up(&demoted, &promoted, primitive));
    (failed, still_demoted)
}

/// Where the promotion of a primitive has failed. A later failure replaces that in the history, but not in the attributes.
pub(super) fn in_cluster(cib: &Cib, cluster: &Cluster) -> Places {
    let (mut found, ends) = (Places::new(), failure_ends(cluster));
    for state in node_states(cib) {
        let promotions = state.descendants().filter(|entry| entry.attr("operation") == Some("promote"));
        for (entry, name) in promotions.filter_map(|entry| Some((entry, entry.parent()?.id()?))) {
            if entry.id() == Some(&last_failure_entry(name)) {
                found.entry(base_name(name).to_owned()).or_default().extend(state.attr("uname").map(str::to_owned));
            }
        }
        for (_, primitive, _) in promotion_failure_times(state).filter(|(_, name, at)| ends.get(name).is_some_and(|end| at > end))
        {
            found.entry(primitive.to_owned()).or_default().extend(state.attr("uname").map(str::to_owned));
        }
    }
    found
}

/// The attributes of a node that say when a promotion failed, each with the primitive and the time.
fn promotion_failure_times(state: ElementRef<'_>) -> impl Iterator<Item = (ElementRef<'_>, &str, i64)> {
    state.children_named("transient_attributes").flat_map(ElementRef::descendants).filter_map(|pair| {
        let name = pair.attr("name")?.strip_prefix("last-failure-")?.strip_suffix("#promote_0")?;
        Some((pair, base_name(name), pair.attr("value")?.parse().ok()?))
    })
}

/// For each configured primitive, the time up to which its failures have expired.
fn failure_ends(cluster: &Cluster) -> BTreeMap<&str, i64> {
    let primitives = cluster.resources.iter().map(|(_, resource)| resource).filter(|at| at.is_primitive() && !at.removed);
    let end = |timeout_ms| if timeout_ms > 0 { cluster.now.saturating_sub(ms_to_seconds(timeout_ms)) } else { i64::MIN };
    primitives.map(|primitive| (primitive.xml_id.as_str(), end(primitive.failure_timeout_ms))).collect()
}
