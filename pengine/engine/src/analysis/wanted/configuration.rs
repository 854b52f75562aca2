//! What a configuration asks of each primitive, with templates, defaults, rules and references applied.

use std::collections::{BTreeMap, BTreeSet};

use crate::agent::{Need, has_need};
use crate::analysis::blocked::ticket_uses;
use crate::analysis::explain::Condition;
use crate::analysis::record::Entry;
use crate::cib::{Cib, ElementRef, is_instance};
use crate::model::{Cluster, Kind, LossPolicy, ResourceId, Role, Settings, TicketUse, parameters};
use crate::read::constraints;
use crate::read::resources::properties::requested_role;
use crate::schedule::Snapshot;

/// A read-only view of the configured resources.
#[derive(Debug, Clone, Default)]
pub struct ConfigurationView {
    primitives: BTreeMap<String, PrimitiveView>,
    /// The primitives of each resource, in the order of the configuration.
    members: BTreeMap<String, Vec<String>>,
    /// The containers, addresses and connections of each bundle.
    made: BTreeMap<String, Vec<String>>,
    /// The resources that each location constraint is for.
    locations: BTreeMap<String, BTreeSet<String>>,
    repaired_by_hand: BTreeSet<String>,
}

/// A primitive. The instances of a clone share one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PrimitiveView {
    /// Its target role is `Stopped`.
    pub is_told_to_stop: bool,
    /// How many instances are in maintenance, and so are not monitored.
    pub instances_in_maintenance: usize,
    /// The cluster neither starts nor stops one of its instances.
    pub is_unmanaged: bool,
    /// The meta-attributes by which its agent knows its clone, such as `clone_max`.
    pub clone_meta: BTreeMap<&'static str, String>,
    /// Its parameters, on the nodes where it is active.
    pub parameters: BTreeSet<(String, String)>,
    /// The tickets that it needs.
    pub tickets: BTreeSet<TicketNeed>,
}

/// A ticket that a primitive needs.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct TicketNeed {
    /// The name of the ticket.
    pub ticket: String,
    /// Only the promoted role needs it.
    pub is_for_primary: bool,
    /// The primitive keeps running when the ticket is revoked.
    pub freezes: bool,
}

impl ConfigurationView {
    /// Reads a CIB. It needs no status section.
    #[must_use]
    pub fn of(cib: &Cib, settings: &Settings) -> Self {
        Self::of_snapshot(Snapshot::read(cib, settings))
    }

    /// The same for a caller that has read the CIB.
    #[doc(hidden)]
    #[must_use]
    pub fn of_snapshot(snapshot: Snapshot<'_>) -> Self {
        let (cib, mut run) = (snapshot.run.cib, snapshot.run);
        constraints::read(&mut run);
        let mut view = Self::default();
        for id in run.cluster.all_resources() {
            if !run[id].is_primitive() || run[id].removed {
                continue;
            }
            let node = run.cluster.current_node(id);
            let values = parameters(&mut run, id, node);
            let need = |usage: &TicketUse| {
                Some(TicketNeed {
                    ticket: run.cluster.tickets.get(usage.ticket)?.id.clone(),
                    is_for_primary: usage.role == Some(Role::Promoted),
                    freezes: usage.loss_policy == LossPolicy::Freeze,
                })
            };
            let primitive = view.primitives.entry(run[id].xml_id.clone()).or_default();
            primitive.is_told_to_stop = requested_role(&run, id) == Some(Role::Stopped);
            primitive.instances_in_maintenance += usize::from(run[id].maintenance);
            primitive.is_unmanaged |= !run[id].managed && !run[id].blocked;
            if primitive.clone_meta.is_empty() {
                let meta = run.cluster.ancestry(id).flat_map(|part| crate::transition::clone_meta(&run[part]));
                primitive.clone_meta.extend(meta.map(|(name, value)| (name, value.to_string())));
            }
            primitive.parameters.extend(values.iter().map(|(name, value)| (name.to_string(), value.to_string())));
            primitive.tickets.extend(ticket_uses(&run.cluster, id).filter_map(need));
            if let Some(bundle) = run[id].parent.filter(|&parent| matches!(run[parent].kind, Kind::Bundle(_))) {
                view.made.entry(run[bundle].xml_id.clone()).or_default().push(run[id].xml_id.clone());
            }
            if is_repaired_by_hand(&run.cluster, id) {
                view.repaired_by_hand.insert(run[id].xml_id.clone());
            }
        }
        for (_, location) in run.cluster.locations.iter() {
            view.locations.entry(location.id.clone()).or_default().insert(run[location.resource].xml_id.clone());
        }
        // The model lacks the primitives of a clone without instances.
        let elements = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
        for primitive in elements.filter(|element| element.name() == "primitive") {
            for owner in std::iter::successors(Some(primitive), |element| element.parent()).filter_map(ElementRef::id) {
                view.members.entry(owner.to_owned()).or_default().extend(primitive.id().map(str::to_owned));
            }
        }
        view
    }

    /// All primitives, by id.
    #[must_use]
    pub fn primitives(&self) -> &BTreeMap<String, PrimitiveView> {
        &self.primitives
    }

    /// The ids of the primitives in a resource. A primitive has only its own.
    #[must_use]
    pub fn primitives_of(&self, resource: &str) -> &[String] {
        self.members.get(resource).map_or(&[], Vec::as_slice)
    }

    /// The same, with the containers, addresses and connections of a bundle.
    pub fn all_primitives_of(&self, resource: &str) -> impl Iterator<Item = &String> + use<'_> {
        self.primitives_of(resource).iter().chain(self.made.get(resource).into_iter().flatten())
    }

    /// The primitives of a resource, or of the resources that a location constraint is for.
    pub fn primitives_named(&self, id: &str) -> impl Iterator<Item = &String> {
        let placed = self.locations.get(id).into_iter().flatten().flat_map(|resource| self.all_primitives_of(resource));
        self.all_primitives_of(id).chain(placed)
    }

    /// Whether the agent of a primitive refuses to start a former primary until somebody has repaired its data.
    #[must_use]
    pub fn needs_repair_after_switchover(&self, primitive: &str) -> bool {
        self.repaired_by_hand.contains(primitive)
    }

    /// Whether a primitive of a resource has the target role `Stopped`.
    #[must_use]
    pub fn is_told_to_stop(&self, resource: &str) -> bool {
        self.all_primitives_of(resource).filter_map(|id| self.primitives.get(id)).any(|primitive| primitive.is_told_to_stop)
    }
}

/// Whether the agent of an instance refuses to start a former primary until somebody has repaired its data.
fn is_repaired_by_hand(cluster: &Cluster, instance: ResourceId) -> bool {
    cluster.is_promotable(instance)
        && cluster[instance].meta("type").is_some_and(|agent| has_need(agent, Need::RepairAfterSwitchover))
}

/// What has to be done before a cleanup lets a primitive start again.
pub(crate) fn condition_of_cleanup(cluster: &Cluster, primitive: &str) -> Condition {
    let mut instances = cluster.resources.iter().filter(|(_, instance)| instance.xml_id == primitive);
    if instances.any(|(id, _)| is_repaired_by_hand(cluster, id)) { Condition::DataRepaired } else { Condition::Mended }
}

/// The constraint that forbids a node, if the primitive has failed there only because the cluster looked for it. After any other
/// failure it may still run there.
pub(crate) fn ban_before_failure(cib: &Cib, cluster: &Cluster, primitive: &str, node: &str) -> Option<String> {
    let (leaf, _) = cluster.resources.iter().find(|(_, instance)| instance.xml_id == primitive)?;
    let id = cluster.node_named(node)?;
    let mut locations = cluster.ancestry(leaf).flat_map(|part| &cluster[part].locations).map(|&location| &cluster[location]);
    let ban = locations.find(|location| {
        location.role.is_none() && location.nodes.iter().any(|&(banned, score)| banned == id && score.is_minus_infinite())
    })?;
    let state = cib.section("status")?.children().find(|state| state.attr("uname") == Some(node))?;
    let is_own =
        |entry: &Entry<'_>| entry.element().parent().and_then(ElementRef::id).is_some_and(|id| is_instance(id, primitive));
    let last = Entry::all_below(state).filter(is_own).filter(Entry::has_failed).max_by_key(Entry::call)?;
    let has_it = |constraint: &ElementRef<'_>| constraint.descendants().any(|part| part.id() == Some(&ban.id));
    let constraint = cib.section("constraints")?.children().find(has_it)?.id()?;
    (last.operation() == "monitor" || last.is_not_installed()).then(|| constraint.to_owned())
}
