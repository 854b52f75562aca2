//! Shows the resource list: primitives, groups and bundles (RSC section 16). [`super::clones`] shows clones.

use std::collections::BTreeMap;

use rustc_hash::FxHashSet;

use crate::cib::is_true;
use crate::model::{Cluster, Kind, NodeId, Resource, ResourceId, Role, SchedulerState, Task};

use super::Page;
use super::failed_probes::FailedProbes;
use super::monitor::Selection;
use super::nodes::marked_line;

/// The data and options of a resource list.
pub(super) struct ResourceList<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) failed_probes: FailedProbes<'a>,
    /// Whether unfinished actions are shown.
    pub(super) pending: bool,
    /// Whether resources on a lost node are shown as unknown.
    pub(super) doubts_lost_nodes: bool,
    /// Whether inactive resources are shown.
    pub(super) inactive: bool,
    pub(super) selection: Selection,
    /// The resources of the selection, unless that has all.
    selected: Option<FxHashSet<ResourceId>>,
}

/// Writes the list of all resources.
pub fn resource_list(page: &mut Page, run: &SchedulerState<'_>, pending: bool) {
    let list = ResourceList { doubts_lost_nodes: page.doubts_lost_nodes, ..ResourceList::new(run, pending) };
    page.begin("Full List of Resources");
    let mut any = false;
    for top in listed(&run.cluster) {
        any |= list.resource(page, top);
    }
    if !any {
        page.item("No resources");
    }
    page.end();
}

/// Writes the resource list of `crm_mon`. With `by_node`, the node list already has the active resources, so only those that
/// aren't fully active follow here.
pub(super) fn monitored_resources(
    page: &mut Page,
    run: &SchedulerState<'_>,
    selection: &Selection,
    by_node: bool,
    inactive: bool,
) {
    let list = ResourceList { inactive, ..ResourceList::selected(run, selection) };
    let (title, none) = match (by_node, inactive) {
        (true, _) => ("Inactive Resources", "No inactive resources"),
        (false, true) => ("Full List of Resources", "No resources"),
        (false, false) => ("Active Resources", "No active resources"),
    };
    page.begin(title);
    let tops = listed(&run.cluster).filter(|&top| !by_node || !run.cluster.is_fully_active(top));
    let (counted, others): (Vec<ResourceId>, Vec<ResourceId>) = tops.partition(|&top| selection.brief && run[top].is_primitive());
    let mut any = list.counts(page, &counted);
    for top in others {
        any |= list.resource(page, top);
    }
    if !any {
        page.item(none);
    }
    page.end();
}

/// The top-level resources that a list shows. Removed ones are shown only while they are active (RSC-130).
pub(super) fn listed(cluster: &Cluster) -> impl Iterator<Item = ResourceId> {
    cluster.top.iter().copied().filter(|&top| !cluster[top].removed || cluster.is_fully_active(top))
}

/// Whether the cluster uses a resource internally and doesn't show it (RSC-131).
pub(super) fn is_hidden(cluster: &Cluster, id: ResourceId) -> bool {
    cluster[id].is_primitive() && cluster[id].meta("internal_rsc").is_some_and(is_true)
}

/// An unfinished action as the status shows it (RSC-133).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
#[allow(missing_docs)]
pub enum PendingState {
    Starting,
    Stopping,
    Migrating,
    Promoting,
    Demoting,
    Monitoring,
}

impl PendingState {
    fn of(task: Task) -> Option<Self> {
        Some(match task {
            Task::Start => Self::Starting,
            Task::Stop => Self::Stopping,
            Task::MigrateTo | Task::MigrateFrom => Self::Migrating,
            Task::Promote => Self::Promoting,
            Task::Demote => Self::Demoting,
            Task::Monitor => Self::Monitoring,
            _ => return None,
        })
    }

    /// The text that the status shows.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Starting => "Starting",
            Self::Stopping => "Stopping",
            Self::Migrating => "Migrating",
            Self::Promoting => "Promoting",
            Self::Demoting => "Demoting",
            Self::Monitoring => "Monitoring",
        }
    }
}

/// How many primitives there are, how many of them are disabled, and how many blocked (RSC-127).
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[allow(missing_docs)]
pub struct InstanceCounts {
    pub all: usize,
    pub disabled: usize,
    pub blocked: usize,
}

/// Counts the instances of all resources.
#[must_use]
pub fn count_instances(cluster: &Cluster) -> InstanceCounts {
    let mut counts = InstanceCounts::default();
    for leaf in cluster.top.iter().flat_map(|&top| cluster.leaves(top)) {
        let resource = &cluster[leaf];
        if resource.removed && resource.role <= Role::Stopped {
            continue;
        }
        counts.all += 1;
        counts.disabled += usize::from(is_disabled(cluster, leaf));
        counts.blocked += usize::from(resource.blocked);
    }
    counts
}

/// The configured `target-role`.
pub(super) fn target_role(cluster: &Cluster, resource: ResourceId) -> Option<Role> {
    cluster[resource].meta("target-role").and_then(Role::parse)
}

/// Whether the target role keeps a resource from starting or being promoted (RSC-44).
pub(super) fn is_disabled(cluster: &Cluster, resource: ResourceId) -> bool {
    match target_role(cluster, resource) {
        Some(Role::Stopped) => true,
        Some(Role::Unpromoted) => cluster.is_promotable(resource),
        _ => false,
    }
}

/// `CLASS:PROVIDER:TYPE`; only OCF agents have a provider.
pub(super) fn agent_text(resource: &Resource) -> String {
    let meta = |name| resource.meta(name).unwrap_or_default();
    let provider = if meta("class") == "ocf" { format!("{}:", meta("provider")) } else { String::new() };
    format!("{}:{provider}{}", meta("class"), meta("type"))
}

/// Formats flags as ` (a, b)`; an empty text if there are none.
pub(super) fn in_parentheses(flags: &[impl AsRef<str>]) -> String {
    if flags.is_empty() {
        return String::new();
    }
    let flags: Vec<&str> = flags.iter().map(AsRef::as_ref).collect();
    format!(" ({})", flags.join(", "))
}

impl<'a> ResourceList<'a> {
    /// A list with all resources.
    pub(super) fn new(run: &'a SchedulerState<'_>, pending: bool) -> Self {
        let (cluster, failed_probes) = (&run.cluster, FailedProbes::collect(run));
        Self {
            cluster,
            failed_probes,
            pending,
            doubts_lost_nodes: false,
            inactive: true,
            selection: Selection::default(),
            selected: None,
        }
    }

    /// A list with the selected resources and their unfinished actions.
    pub(super) fn selected(run: &'a SchedulerState<'_>, selection: &Selection) -> Self {
        Self { selection: selection.clone(), selected: selection.resources(run), ..Self::new(run, true) }
    }
}

impl ResourceList<'_> {
    /// Writes each node with the resources that it runs.
    pub(super) fn nodes_with_resources(&self, page: &mut Page) {
        page.begin("Node List");
        for &node in self.cluster.node_order.iter().filter(|&&node| self.selection.has_node(&self.cluster[node].name)) {
            page.begin(marked_line(self.cluster, node, self.selection.detail));
            page.begin("Resources");
            for &resource in
                self.cluster[node].running.iter().filter(|&&resource| !is_hidden(self.cluster, resource) && self.has(resource))
            {
                page.item(self.primitive_state(resource, self.cluster[resource].printed_name(), None));
            }
            page.end();
            page.end();
        }
        page.end();
    }

    pub(super) fn has(&self, id: ResourceId) -> bool {
        self.selected.as_ref().is_none_or(|selected| selected.contains(&id))
    }

    /// Writes how many of these primitives are active, by agent and node. Returns whether it wrote anything.
    fn counts(&self, page: &mut Page, primitives: &[ResourceId]) -> bool {
        let mut agents: BTreeMap<String, (usize, BTreeMap<&str, usize>)> = BTreeMap::new();
        for primitive in primitives.iter().filter(|&&id| self.has(id)).map(|&id| &self.cluster[id]) {
            let (all, active) = agents.entry(agent_text(primitive)).or_default();
            *all += 1;
            primitive.active_on.iter().for_each(|&node| *active.entry(&self.cluster[node].name).or_default() += 1);
        }
        agents.retain(|_, (_, active)| self.inactive || !active.is_empty());
        for (agent, (all, active)) in &agents {
            let of = if self.inactive { format!("/{all}") } else { String::new() };
            active.iter().for_each(|(node, count)| page.item(format_args!("{count}{of}\t({agent}):\tActive {node}")));
            if active.is_empty() {
                page.item(format_args!("0{of}\t({agent}):\tActive"));
            }
        }
        !agents.is_empty()
    }

    /// Writes a resource with its parts, and returns whether it wrote anything.
    pub(super) fn resource(&self, page: &mut Page, id: ResourceId) -> bool {
        match self.cluster[id].kind {
            Kind::Primitive if is_hidden(self.cluster, id) => return false,
            _ if !self.has(id) || !self.inactive && !self.cluster.is_active(id) => return false,
            Kind::Primitive => {
                let name = self.cluster[id].printed_name();
                page.item(self.primitive_line(id, name, self.shown_node(id)));
            }
            Kind::Group(_) => self.group(page, id),
            Kind::Clone(_) => self.clone_set(page, id),
            Kind::Bundle(_) => self.bundle(page, id),
        }
        true
    }

    fn group(&self, page: &mut Page, id: ResourceId) {
        let mut flags = Vec::new();
        if is_disabled(self.cluster, id) {
            flags.push("disabled");
        }
        flags.extend(self.management_flag(id));
        page.begin(format_args!("Resource Group: {}{}", self.cluster[id].id, in_parentheses(&flags)));
        for &member in &self.cluster[id].children {
            self.resource(page, member);
        }
        page.end();
    }

    /// The flag for a resource that the cluster doesn't manage.
    pub(super) fn management_flag(&self, id: ResourceId) -> Option<&'static str> {
        let resource = &self.cluster[id];
        if resource.maintenance { Some("maintenance") } else { (!resource.managed).then_some("unmanaged") }
    }

    fn bundle(&self, page: &mut Page, id: ResourceId) {
        let Some(bundle) = self.cluster[id].bundle() else { return };
        let set = if bundle.replicas.len() == 1 { "" } else { " set" };
        let unique = if self.cluster[id].unique { " (unique)" } else { "" };
        let managed = self.management_flag(id).map_or_else(String::new, |flag| format!(" ({flag})"));
        page.begin(format_args!("Container bundle{set}: {} [{}]{unique}{managed}", self.cluster[id].id, bundle.image));
        for replica in &bundle.replicas {
            let Some(container) = replica.container else { continue };
            let mut name = self.cluster[replica.connection.unwrap_or(container)].printed_name().to_owned();
            if let Some(address) = &replica.address {
                name = format!("{name} ({address})");
            }
            // The line shows the state of the resource inside, and the node of the container (RSC-143).
            let shown = self.cluster.current_node(container);
            page.item(self.primitive_line(replica.child.unwrap_or(container), &name, shown));
        }
        page.end();
    }

    /// The node to show: where a primitive is active, where an action is unfinished, or the node that it is locked to (RSC-134).
    pub(super) fn shown_node(&self, id: ResourceId) -> Option<NodeId> {
        let resource = &self.cluster[id];
        if resource.active_on.len() > 1 {
            return None;
        }
        let pending = || resource.pending.as_ref().map(|pending| pending.node);
        self.cluster.current_node(id).or_else(pending).or_else(|| resource.lock.map(|lock| lock.node))
    }

    fn primitive_line(&self, id: ResourceId, name: &str, node: Option<NodeId>) -> String {
        let resource = &self.cluster[id];
        let mut line = self.primitive_state(id, name, node.filter(|_| resource.active_on.len() <= 1));
        if resource.active_on.len() > 1 {
            if let Some(description) = self.cluster.definitions.get(resource.xml).attr("description") {
                line.push_str(&format!(" ({description})"));
            }
            let doubt = |node: NodeId| if self.is_in_doubt(node) { " (lost)" } else { "" };
            let names: Vec<String> =
                resource.active_on.iter().map(|&node| format!("{}{}", self.cluster[node].name, doubt(node))).collect();
            line.push_str(&format!(" [ {} ]", names.join(" ")));
        }
        line
    }

    fn is_in_doubt(&self, node: NodeId) -> bool {
        self.doubts_lost_nodes && self.cluster[node].unclean && !self.cluster[node].online
    }

    /// The line without the list of nodes for a primitive that is active on several.
    fn primitive_state(&self, id: ResourceId, name: &str, node: Option<NodeId>) -> String {
        let resource = &self.cluster[id];
        let mut line = format!("{name}\t({}):\t", agent_text(resource));
        if resource.removed {
            line.push_str(" ORPHANED");
        }
        let role = self.shown_role(id);
        let is_in_doubt = node.is_some_and(|node| self.is_in_doubt(node));
        for word in if is_in_doubt { vec![Role::Unknown.as_str()] } else { self.state_words(id, role) } {
            line.push(' ');
            line.push_str(word);
        }
        if let Some(node) = node {
            line.push(' ');
            line.push_str(&self.cluster[node].name);
        }
        if let Some(reason) = self.failed_probe(id, node) {
            line.push_str(&format!(" ({reason}) "));
        }
        line.push_str(&in_parentheses(&self.primitive_flags(id, node)));
        line
    }

    /// Why a stopped resource can't run on a node, according to its failed probes.
    pub(super) fn failed_probe(&self, id: ResourceId, node: Option<NodeId>) -> Option<&'static str> {
        let node = node.map(|node| &self.cluster[node]);
        let reason = self.failed_probes.reason(self.probe_name(id), node);
        reason.filter(|_| self.shown_role(id) == Role::Stopped)
    }

    pub(super) fn shown_role(&self, id: ResourceId) -> Role {
        match self.cluster[id].role {
            Role::Started if self.cluster.is_promotable(id) => Role::Unpromoted,
            role => role,
        }
    }

    /// The words for the state: the role, the failure or the unfinished action (RSC-133.2).
    fn state_words(&self, id: ResourceId, role: Role) -> Vec<&'static str> {
        if self.cluster[id].failed {
            let role = (role > Role::Unpromoted).then_some(role.as_str());
            return std::iter::once("FAILED").chain(role).collect();
        }
        // A monitor doesn't change the role, so the line shows it as a flag.
        let pending = self.pending_state(id).filter(|&pending| pending != PendingState::Monitoring);
        vec![pending.map_or(role.as_str(), PendingState::as_str)]
    }

    /// The unfinished action of a resource, if the list shows them. Probes never count (HIST-46).
    pub(super) fn pending_task(&self, id: ResourceId) -> Option<Task> {
        self.cluster[id].pending.as_ref().filter(|_| self.pending).map(|pending| pending.task)
    }

    pub(super) fn pending_state(&self, id: ResourceId) -> Option<PendingState> {
        self.pending_task(id).and_then(PendingState::of)
    }

    fn primitive_flags(&self, id: ResourceId, node: Option<NodeId>) -> Vec<String> {
        let resource = &self.cluster[id];
        let mut flags = Vec::new();
        if node.is_some_and(|node| !self.cluster[node].online && self.cluster[node].unclean) {
            flags.push("UNCLEAN".to_owned());
        }
        if node.is_some() && node == resource.lock.map(|lock| lock.node) {
            flags.push("LOCKED".to_owned());
        }
        if self.pending_state(id) == Some(PendingState::Monitoring) {
            flags.push(PendingState::Monitoring.as_str().to_owned());
        }
        match target_role(self.cluster, id) {
            Some(Role::Stopped) => flags.push("disabled".to_owned()),
            Some(Role::Unpromoted) if self.cluster.is_promotable(id) => {
                flags.push(format!("target-role:{}", resource.meta("target-role").unwrap_or_default()));
            }
            _ => {}
        }
        if resource.blocked {
            flags.push("blocked".to_owned());
        } else {
            flags.extend(self.management_flag(id).map(str::to_owned));
        }
        if resource.failure_ignored {
            flags.push("failure ignored".to_owned());
        }
        flags
    }

    /// The resource name in the keys of failed probes. Below a clone, it is the id of the cloned element (RSC-135).
    fn probe_name(&self, id: ResourceId) -> &str {
        let clone = self.cluster.ancestry(id).find(|&at| self.cluster[at].is_clone());
        clone.and_then(|clone| self.cloned_id(clone)).unwrap_or(&self.cluster[id].id)
    }

    /// The id of the element that is cloned.
    pub(super) fn cloned_id(&self, clone: ResourceId) -> Option<&str> {
        self.cluster[clone].children.first().map(|&child| self.cluster[child].xml_id.as_str())
    }
}
