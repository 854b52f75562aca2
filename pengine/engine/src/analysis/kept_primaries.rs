//! Keeps healthy instances promoted that the scheduler would demote. A controller of ours plans with a changed document for that, and
//! never saves it.
//!
//! A node whose promotion has failed may have a better score. The scheduler would demote the primary and try that node again, at each
//! decision. So the node gets a ban, but only if that keeps a primary on its node: without a primary every node may try.
//!
//! When a clone gets fewer instances, the scheduler stops those on the last nodes, even the primary. So its node comes first.
//!
//! The third reason to keep a primary is in [`super::held_primaries`]. The same document has the bans for
//! [`super::blocked_instances`].

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::blocked_instances::started_again;
use crate::analysis::held_primaries::{Hold, holds, leave_alone};
use crate::analysis::record::{has_failed_stop, last_failure_entry};
use crate::cib::edit::{Ids, section};
use crate::cib::{Cib, EditableCib, ElementId, ElementRef, ms_to_seconds};
use crate::model::{Cluster, Role, Settings};
use crate::read::history::matching::base_name;
use crate::schedule::{Schedule, Snapshot, schedule};
use crate::transition::{ElementKind, Transition};

/// How the id of a ban for a failed promotion begins.
const BAN_PREFIX: &str = "failed-promotion-on-";
/// How the id of a set or a ban for a [`Hold`] begins.
const HOLD_PREFIX: &str = "held-for-a-dependent-";
/// How the id of a ban for a failed stop begins.
const STOP_PREFIX: &str = "failed-stop-blocks-";

/// The names of nodes, by primitive.
type Places = BTreeMap<String, BTreeSet<String>>;

/// A document whose plan spares healthy primaries, and starts no instance on top of a blocked one.
#[derive(Debug)]
pub struct KeptPrimaries {
    /// The document to plan with.
    pub cib: Cib,
    /// The nodes that are not tried, by primitive.
    pub passed_over: Places,
    /// The primaries that stay for a resource that the cluster can't stop.
    pub holds: Vec<Hold>,
}

impl KeptPrimaries {
    /// Whether a plan with its transition could give a reason for [`Self::of`]. This is cheap.
    #[must_use]
    pub fn may_concern(plan: &Schedule<'_>, transition: &Transition) -> bool {
        !planned(transition, "demote").is_empty() || !started_again(&plan.run.cluster).is_empty()
    }

    /// None if the plan for this document gives up no primary that should stay, and starts nothing where it is blocked.
    #[must_use]
    pub fn of(cib: &Cib, settings: &Settings) -> Option<Self> {
        let banned = with_bans_for_failed_stops(cib, settings);
        Self::for_primaries(banned.as_ref().unwrap_or(cib), settings)
            .or_else(|| Some(Self { cib: banned?, passed_over: Places::new(), holds: Vec::new() }))
    }

    /// Whether [`Self::of`] could keep a primary that a plan demotes. This needs no other plan, so it also works for an excerpt.
    pub(crate) fn may_keep(cib: &Cib, planned: &Cluster) -> bool {
        planned.resources.iter().any(|(_, resource)| !resource.managed)
            || !failed_promotions(cib, planned).is_empty()
            || !surplus_primaries(planned).is_empty()
    }

    fn for_primaries(cib: &Cib, settings: &Settings) -> Option<Self> {
        let is_promotable = |element: ElementRef<'_>| element.name() == "master" || element.attr("name") == Some("promotable");
        if !cib.section("configuration")?.descendants().any(is_promotable) {
            return None;
        }
        let whole = schedule(cib, settings);
        let plan = whole.transition();
        let (promoted, mut demoted) = (planned(&plan, "promote"), planned(&plan, "demote"));
        let failed = failed_promotions(cib, &whole.run.cluster);
        let (passed_over, still_demoted) = nodes_to_pass_over(cib, settings, failed, &promoted, &demoted);
        demoted.retain(|primitive, _| !passed_over.contains_key(primitive) || still_demoted.contains_key(primitive));
        let holds = holds(&whole.run.cluster, &demoted);
        let surplus = surplus_primaries(&whole.run.cluster);
        if passed_over.is_empty() && holds.is_empty() && surplus.is_empty() {
            return None;
        }
        let mut rivals = Places::new();
        for (primitive, node) in holds.iter().flat_map(|hold| &hold.rivals) {
            rivals.entry(primitive.clone()).or_default().insert(node.clone());
        }
        let mut kept = with_bans(&with_bans(cib, &passed_over, BAN_PREFIX)?, &rivals, HOLD_PREFIX)?;
        read_first(&mut kept, &surplus);
        leave_alone(&mut kept, &holds, HOLD_PREFIX);
        Some(Self { cib: Cib::parse(kept.to_xml()).ok()?.with_given_time_of(cib), passed_over, holds })
    }

    /// The nodes where promotions have failed, by primitive.
    #[must_use]
    pub fn failed_promotions(cib: &Cib, settings: &Settings) -> Places {
        failed_promotions(cib, &Snapshot::read(cib, settings).run.cluster)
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

    /// Whether a constraint is such a ban. Users can't see or remove it, so no text may name it.
    #[must_use]
    pub fn is_ban(id: &str) -> bool {
        id.starts_with(BAN_PREFIX)
    }

    /// The same for the bans that belong to a [`Hold`].
    pub(crate) fn is_of_hold(id: &str) -> bool {
        id.starts_with(HOLD_PREFIX)
    }

    /// The same for the bans of clones whose instance can't be stopped.
    pub(crate) fn is_of_failed_stop(id: &str) -> bool {
        id.starts_with(STOP_PREFIX)
    }

    /// Removes what [`Self::of`] has added to a document.
    pub fn remove_from(cib: &mut EditableCib) {
        let is_added = |element: &ElementRef<'_>| match (element.name(), element.id()) {
            ("rsc_location", Some(id)) => Self::is_ban(id) || Self::is_of_hold(id) || Self::is_of_failed_stop(id),
            ("meta_attributes", Some(id)) => Self::is_of_hold(id),
            _ => false,
        };
        let added: Vec<ElementId> = cib.root().descendants().filter(is_added).map(ElementRef::element_id).collect();
        added.into_iter().for_each(|element| cib.tree_mut().remove(element));
    }

    /// The same as [`Self::of`], but only for a document that a controller of ours has written.
    pub(crate) fn of_own_cluster(cib: &Cib, settings: &Settings) -> Option<Self> {
        is_of_pengined(cib).then(|| Self::of(cib, settings)).flatten()
    }
}

/// A copy in which no clone starts where its instance is blocked. None if the plan has no such start.
fn with_bans_for_failed_stops(cib: &Cib, settings: &Settings) -> Option<Cib> {
    let mut histories = node_states(cib).flat_map(ElementRef::descendants).filter(|at| at.name() == "lrm_resource");
    let places = histories.any(has_failed_stop).then(|| started_again(&schedule(cib, settings).run.cluster));
    let places = places.filter(|places| !places.is_empty())?;
    Cib::parse(with_bans_of_role(cib, &places, STOP_PREFIX, "Started")?.to_xml())
        .ok()
        .map(|banned| banned.with_given_time_of(cib))
}

/// The nodes with failed promotions whose ban keeps a primary on its node, and the demotions that remain with these bans.
fn nodes_to_pass_over(
    cib: &Cib,
    settings: &Settings,
    mut failed: Places,
    promoted: &Places,
    demoted: &Places,
) -> (Places, Places) {
    failed.retain(|primitive, nodes| {
        let (Some(promoted), Some(demoted)) = (promoted.get(primitive), demoted.get(primitive)) else { return false };
        nodes.retain(|node| !demoted.contains(node));
        !nodes.is_disjoint(promoted)
    });
    let banned = (!failed.is_empty())
        .then(|| Cib::parse(with_bans(cib, &failed, BAN_PREFIX)?.to_xml()).ok().map(|banned| banned.with_given_time_of(cib)));
    let Some(banned) = banned.flatten() else { return Default::default() };
    let plan = schedule(&banned, settings).transition();
    let (still_promoted, still_demoted) = (planned(&plan, "promote"), planned(&plan, "demote"));
    // A primary that restarts is demoted and promoted on the same node.
    let given_up = |demoted: &Places, promoted: &Places, primitive: &str| {
        let returns = |node: &&String| promoted.get(primitive).is_some_and(|nodes| nodes.contains(*node));
        demoted.get(primitive).into_iter().flatten().filter(|node| !returns(node)).count()
    };
    failed.retain(|primitive, _| given_up(&still_demoted, &still_promoted, primitive) < given_up(demoted, promoted, primitive));
    (failed, still_demoted)
}

/// The nodes of primaries that count as too many, because their anonymous clone runs on more nodes than it has instances.
fn surplus_primaries(cluster: &Cluster) -> BTreeSet<&str> {
    let resources = cluster.resources.iter().map(|(_, resource)| resource);
    let surplus = resources.filter(|resource| resource.removed && resource.parent.is_some() && !resource.unique);
    surplus
        .filter(|instance| instance.role == Role::Promoted)
        .flat_map(|instance| &instance.active_on)
        .map(|&node| cluster[node].name.as_str())
        .collect()
}

/// Puts the states of these nodes before the others. The scheduler gives out the instances in that order.
fn read_first(cib: &mut Cib, nodes: &BTreeSet<&str>) {
    let (early, late): (Vec<_>, Vec<_>) =
        node_states(cib).partition(|state| state.attr("uname").is_some_and(|name| nodes.contains(name)));
    let Some(first) = late.first().map(|state| state.element_id()) else { return };
    let early: Vec<ElementId> = early.into_iter().map(ElementRef::element_id).collect();
    early.into_iter().for_each(|state| cib.tree_mut().move_before(state, first));
}

/// Whether the document comes from a cluster of pengined. The daemon signs the node states that it writes.
#[must_use]
pub fn is_of_pengined(cib: &Cib) -> bool {
    node_states(cib).any(|state| state.attr("crm-debug-origin") == Some("pengined"))
}

fn node_states(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.root().children_named("status").flat_map(|status| status.children_named("node_state"))
}

/// Where the promotion of a primitive has failed. A later failure replaces that in the history, but not in the attributes.
fn failed_promotions(cib: &Cib, cluster: &Cluster) -> Places {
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

/// Where agents do an operation in a transition.
fn planned(transition: &Transition, operation: &str) -> Places {
    let mut found = Places::new();
    let actions = transition.synapses.iter().map(|synapse| &synapse.action);
    for action in
        actions.filter(|action| action.kind == ElementKind::Resource && action.attribute("operation") == Some(operation))
    {
        if let Some((name, node)) = action.resource("id").zip(action.attribute("on_node")) {
            found.entry(base_name(name).to_owned()).or_default().insert(node.to_owned());
        }
    }
    found
}

/// A copy in which the clones of these primitives can't be promoted there. It must be parsed again.
fn with_bans(cib: &Cib, places: &Places, prefix: &str) -> Option<Cib> {
    with_bans_of_role(cib, places, prefix, "Promoted")
}

/// The same for any role.
fn with_bans_of_role(cib: &Cib, places: &Places, prefix: &str, role: &str) -> Option<Cib> {
    let mut banned = cib.clone();
    let constraints = section(banned.tree_mut(), cib.root().element_id(), "constraints");
    let mut ids: Ids = cib.section("constraints").into_iter().flat_map(ElementRef::children).filter_map(ElementRef::id).collect();
    for clone in cib.section("resources")?.children() {
        let primitives = clone.descendants().filter(|part| part.name() == "primitive").filter_map(ElementRef::id);
        for node in primitives.filter_map(|primitive| places.get(primitive)).flatten() {
            let id = ids.take(&crate::cib::xml_id(&format!("{prefix}{node}")));
            let ban = [("id", id.as_str()), ("rsc", clone.id()?), ("role", role), ("node", node), ("score", "-INFINITY")];
            banned.tree_mut().add_child_with(constraints, "rsc_location", &ban);
        }
    }
    Some(banned)
}
