//! Keeps healthy instances promoted that the scheduler would demote. A controller of ours plans with a changed document for that, and
//! never saves it.
//!
//! A node whose promotion has failed may have a better score. The scheduler would demote the primary and try that node again, at each
//! decision. So the node gets a ban, but only if that spares an instance: without a primary every node may try.
//!
//! When a clone gets fewer instances, the scheduler stops those on the last nodes, even the primary. So its node comes first.
//!
//! The third reason to keep a primary is in [`super::held_primaries`].

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::held_primaries::{Hold, holds, leave_alone};
use crate::analysis::record::last_failure_entry;
use crate::cib::edit::{Ids, section};
use crate::cib::{Cib, EditableCib, ElementId, ElementRef};
use crate::model::{Cluster, Role, Settings};
use crate::read::history::matching::base_name;
use crate::schedule::schedule;
use crate::transition::{ElementKind, Transition};

/// How the id of a ban begins.
const BAN_PREFIX: &str = "failed-promotion-on-";
/// How the id of a set begins that leaves a resource alone.
const HOLD_PREFIX: &str = "held-for-a-dependent-";

/// The names of nodes, by primitive.
type Places = BTreeMap<String, BTreeSet<String>>;

/// A document whose plan spares healthy primaries.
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
    /// Whether a transition could give a reason for [`Self::of`]. This is cheap.
    #[must_use]
    pub fn may_concern(transition: &Transition) -> bool {
        !planned(transition, "demote").is_empty()
    }

    /// None if the plan for this document gives up no primary that should stay.
    #[must_use]
    pub fn of(cib: &Cib, settings: &Settings) -> Option<Self> {
        let failed = failed_promotions(cib);
        let is_promotable = |element: ElementRef<'_>| element.name() == "master" || element.attr("name") == Some("promotable");
        if failed.is_empty() && !cib.section("configuration")?.descendants().any(is_promotable) {
            return None;
        }
        let whole = schedule(cib, settings);
        let plan = whole.transition();
        let (promoted, mut demoted) = (planned(&plan, "promote"), planned(&plan, "demote"));
        let passed_over = nodes_to_pass_over(cib, settings, failed, &promoted, &demoted);
        demoted.retain(|primitive, _| !passed_over.contains_key(primitive));
        let mut holds = holds(&whole.run.cluster, &demoted);
        holds.iter_mut().for_each(|hold| hold.note_waiting(&plan));
        let surplus = surplus_primaries(&whole.run.cluster);
        if passed_over.is_empty() && holds.is_empty() && surplus.is_empty() {
            return None;
        }
        let mut kept = with_bans(cib, &passed_over)?;
        read_first(&mut kept, &surplus);
        leave_alone(&mut kept, &holds, HOLD_PREFIX);
        Some(Self { cib: Cib::parse(kept.to_xml()).ok()?, passed_over, holds })
    }

    /// Whether a constraint is such a ban. Users can't see or remove it, so no text may name it.
    #[must_use]
    pub fn is_ban(id: &str) -> bool {
        id.starts_with(BAN_PREFIX)
    }

    /// Removes what [`Self::of`] has added to a document.
    pub fn remove_from(cib: &mut EditableCib) {
        let is_added = |element: &ElementRef<'_>| match (element.name(), element.id()) {
            ("rsc_location", Some(id)) => Self::is_ban(id),
            ("meta_attributes", Some(id)) => id.starts_with(HOLD_PREFIX),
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

/// The nodes with failed promotions whose ban spares a primary.
fn nodes_to_pass_over(cib: &Cib, settings: &Settings, mut failed: Places, promoted: &Places, demoted: &Places) -> Places {
    failed.retain(|primitive, nodes| {
        let (Some(promoted), Some(demoted)) = (promoted.get(primitive), demoted.get(primitive)) else { return false };
        nodes.retain(|node| !demoted.contains(node));
        !nodes.is_disjoint(promoted)
    });
    if failed.is_empty() {
        return failed;
    }
    let Some(banned) = with_bans(cib, &failed).and_then(|banned| Cib::parse(banned.to_xml()).ok()) else { return Places::new() };
    let still_demoted = planned(&schedule(&banned, settings).transition(), "demote");
    let count = |places: &Places, primitive: &str| places.get(primitive).map_or(0, BTreeSet::len);
    failed.retain(|primitive, _| count(&still_demoted, primitive) < count(demoted, primitive));
    failed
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
pub(crate) fn is_of_pengined(cib: &Cib) -> bool {
    node_states(cib).any(|state| state.attr("crm-debug-origin") == Some("pengined"))
}

fn node_states(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.root().children_named("status").flat_map(|status| status.children_named("node_state"))
}

/// Where the promotion of a primitive has failed. A later failure replaces that in the history, but not in the fail counts.
fn failed_promotions(cib: &Cib) -> Places {
    let mut found = Places::new();
    for state in node_states(cib) {
        let promotions = state.descendants().filter(|entry| entry.attr("operation") == Some("promote"));
        for (entry, name) in promotions.filter_map(|entry| Some((entry, entry.parent()?.id()?))) {
            if entry.id() == Some(&last_failure_entry(name)) {
                found.entry(base_name(name).to_owned()).or_default().extend(state.attr("uname").map(str::to_owned));
            }
        }
        let counts = state.children_named("transient_attributes").flat_map(ElementRef::descendants);
        let counts = counts.filter(|pair| pair.attr("value").is_some_and(|count| count != "0"));
        for name in counts.filter_map(|pair| pair.attr("name")?.strip_prefix("fail-count-")?.strip_suffix("#promote_0")) {
            found.entry(base_name(name).to_owned()).or_default().extend(state.attr("uname").map(str::to_owned));
        }
    }
    found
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
fn with_bans(cib: &Cib, places: &Places) -> Option<Cib> {
    let mut banned = cib.clone();
    let constraints = section(banned.tree_mut(), cib.root().element_id(), "constraints");
    let mut ids: Ids = cib.section("constraints").into_iter().flat_map(ElementRef::children).filter_map(ElementRef::id).collect();
    for clone in cib.section("resources")?.children() {
        let primitives = clone.descendants().filter(|part| part.name() == "primitive").filter_map(ElementRef::id);
        for node in primitives.filter_map(|primitive| places.get(primitive)).flatten() {
            let id = ids.take(&crate::cib::xml_id(&format!("{BAN_PREFIX}{node}")));
            let ban = [("id", id.as_str()), ("rsc", clone.id()?), ("role", "Promoted"), ("node", node), ("score", "-INFINITY")];
            banned.tree_mut().add_child_with(constraints, "rsc_location", &ban);
        }
    }
    Some(banned)
}
