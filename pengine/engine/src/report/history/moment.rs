//! What one saved input says about the cluster and its plan.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;

use super::Requested;
use super::cause::new_failures;
use super::marks::Marks;
use super::outcome::{Outcome, Progress, progress};
use super::records::Records;
use super::state::State;
use super::steps::{Operation, Step, steps_of};
use crate::agent::SecretNames;
use crate::analysis::careful::Policy;
use crate::analysis::outcome;
use crate::analysis::reason::REQUESTED_RESTART;
use crate::cib::{Cib, TimeZone};
use crate::model::{Cluster, PrintedKey, Resource, ResourceId, Settings, Task};
use crate::read::history::matching::base_name;
use crate::report::document::{NodeStatus, NodeType, NodeVerb, PlannedAction, ReasonNote, Verb};
use crate::schedule::{Schedule, Snapshot};

/// The state of a cluster at the time of a decision, and the decision.
#[derive(Debug, Clone)]
pub struct Moment {
    /// When the cluster decided, in seconds since the epoch.
    pub time: i64,
    /// The planned changes of nodes and resources.
    pub changes: Vec<PlannedChange>,
    /// The version of the CIB: `admin_epoch`, `epoch` and `num_updates`. It grows with each change.
    pub version: [i64; 3],
    pub(super) state: State,
    /// Where the resources work.
    pub(super) layout: outcome::State,
    pub(super) marks: Marks,
    pub(super) records: Records,
    /// The parameters that its history marks as private.
    pub(super) secrets: SecretNames,
    pub(super) settings: Settings,
    /// The zone of the plan. The text of the input may lack it.
    pub(super) zone: TimeZone,
    /// The configured primitives, by their names in records.
    primitives: BTreeMap<String, Primitive>,
    /// What is planned for each primitive on each node.
    operations: BTreeMap<String, BTreeMap<String, PlannedOperations>>,
    /// The nodes that are fenced or shut down.
    leaving: BTreeMap<String, NodeVerb>,
}

#[derive(Debug, Clone)]
struct Primitive {
    /// The groups, clones and bundles that it belongs to.
    parts_of: Vec<String>,
    /// The type of its agent.
    agent: Option<String>,
    is_managed: bool,
    is_anonymous_instance: bool,
    waits_for_fencing: bool,
}

#[derive(Debug, Clone, Default)]
struct PlannedOperations {
    /// In their order.
    possible: Vec<Operation>,
    blocked: Vec<Operation>,
}

/// A planned change of a node or resource.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct PlannedChange {
    /// What happens.
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub action: PlannedAction,
    /// The groups, clones and bundles that the resource belongs to.
    pub parts_of: Vec<String>,
}

/// The instances whose planned actions all wait for one that will never run.
fn stuck_resources<'s>(schedule: &'s Schedule<'_>) -> BTreeSet<&'s str> {
    let (run, stuck) = (&schedule.run, schedule.actions_that_never_run());
    let changes_role = |task| matches!(task, Task::Start | Task::Stop | Task::Promote | Task::Demote);
    let owners = |is_stuck: bool| -> BTreeSet<&str> {
        let actions = schedule.selection.chosen.iter().filter(|action| stuck.contains_key(action) == is_stuck);
        actions
            .filter(|&&action| changes_role(run[action].task))
            .filter_map(|&action| Some(run[run[action].resource?].id.as_str()))
            .collect()
    };
    &owners(true) - &owners(false)
}

fn wholes(cluster: &Cluster, resource: &Resource) -> Vec<String> {
    std::iter::successors(resource.parent, |&parent| cluster[parent].parent)
        .map(|parent| cluster[parent].xml_id.clone())
        .collect()
}

fn configured_primitives(cluster: &Cluster) -> BTreeMap<String, Primitive> {
    let all = cluster.all_resources().into_iter().map(|id| &cluster[id]);
    let entry = |resource: &Resource| {
        let name = resource.printed_name();
        let is_anonymous_instance = name != resource.id;
        (
            name.to_owned(),
            Primitive {
                parts_of: wholes(cluster, resource),
                agent: resource.meta("type").map(str::to_owned),
                is_managed: resource.managed,
                is_anonymous_instance,
                waits_for_fencing: resource.needs_fencing(),
            },
        )
    };
    all.filter(|resource| resource.is_primitive() && !resource.removed).map(entry).collect()
}

/// The summary of a plan, in which all that never runs is marked as blocked.
fn awaited_actions(schedule: &mut Schedule<'_>, state: &State) -> Vec<PlannedAction> {
    let mut actions = schedule.summary();
    let (stuck, mut stopping) = (stuck_resources(schedule), BTreeSet::new());
    for action in &mut actions {
        if let PlannedAction::Resource(planned) = action {
            planned.blocked |= stuck.contains(planned.resource.as_str());
            stopping.extend((planned.action == Verb::Stop).then(|| planned.resource.clone()));
        }
    }
    // While a guest is stopped or stopping, each plan has blocked starts of its connection and its contents, which nobody waits for.
    let is_off = |name: &String| {
        state.nodes.get(name).is_some_and(|node| node.kind == NodeType::Guest && (!node.online || stopping.contains(name)))
    };
    actions.retain(|action| match action {
        PlannedAction::Resource(planned) if planned.blocked && planned.action == Verb::Start => {
            !is_off(&planned.resource) && !planned.destination.as_ref().is_some_and(is_off)
        }
        _ => true,
    });
    actions
}

impl Moment {
    /// Keeps the states of the remote nodes that only look offline.
    pub(super) fn follow(&mut self, before: &Self) {
        let looks_offline =
            |node: &&mut NodeStatus| self.marks.is_probing_remotes && !node.online && node.kind != NodeType::Member;
        for node in self.state.nodes.values_mut().filter(looks_offline) {
            before.state.nodes.get(&node.name).into_iter().for_each(|earlier| node.clone_from(earlier));
        }
    }

    /// Plans for a saved input.
    #[must_use]
    pub fn of(cib: &Cib, settings: &Settings) -> Self {
        let mut snapshot = Snapshot::read(cib, settings);
        let (status, marks) = (snapshot.status(), Marks::of(cib));
        let layout = outcome::State::in_cluster(cib, &snapshot.run.cluster);
        let mut schedule = snapshot.schedule().under(Policy::named_in(cib));
        let state = State::of(cib, status, &schedule.run.cluster);
        let primitives = configured_primitives(&schedule.run.cluster);
        let records = Records::of(cib, |name| record_name(&primitives, name));
        let actions = if marks.plans_only_probes() { Vec::new() } else { awaited_actions(&mut schedule, &state) };
        let actions = actions.into_iter().map(|action| with_requested_restart(action, &records, &primitives));
        let number = |name| cib.root().attr(name).and_then(|text| text.parse().ok()).unwrap_or(0);
        let mut moment = Self {
            time: settings.now,
            changes: PlannedChange::all(&schedule.run.cluster, actions),
            version: ["admin_epoch", "epoch", "num_updates"].map(number),
            state,
            layout,
            marks,
            records,
            secrets: SecretNames::default().with_history(cib.root()),
            zone: cib.zone_or_utc(),
            settings: settings.clone(),
            primitives,
            operations: BTreeMap::new(),
            leaving: BTreeMap::new(),
        };
        moment.index_changes();
        moment
    }

    fn index_changes(&mut self) {
        for change in &self.changes {
            match &change.action {
                PlannedAction::Node(planned) => {
                    self.leaving.insert(planned.node.clone(), planned.action);
                }
                PlannedAction::Resource(planned) => {
                    let nodes = self.operations.entry(record_name(&self.primitives, &planned.resource).to_owned()).or_default();
                    for (operation, node) in steps_of(planned) {
                        let there = nodes.entry(node.to_owned()).or_default();
                        if planned.blocked { &mut there.blocked } else { &mut there.possible }.push(operation);
                    }
                }
            }
        }
    }

    /// The node that decided, if the input names it.
    #[must_use]
    pub fn coordinator(&self) -> Option<&str> {
        self.state.nodes.values().find(|node| node.is_dc).map(|node| node.name.as_str())
    }

    /// The names of all nodes.
    pub fn node_names(&self) -> impl Iterator<Item = &str> {
        self.state.nodes.keys().map(String::as_str)
    }

    /// Whether both inputs have the same configuration, as far as its version says.
    #[must_use]
    pub fn has_configuration_of(&self, other: &Self) -> bool {
        self.version[..2] == other.version[..2]
    }

    /// The changes that the moment before didn't plan yet. What has failed or was carried out since then counts as new.
    #[must_use]
    pub fn new_changes(&self, before: Option<&Self>) -> Vec<PlannedChange> {
        // What had waited for a fencing is set off by the confirmation.
        let Some(before) = before.filter(|_| self.marks.confirmed_off.is_none()) else { return self.changes.clone() };
        let failed: BTreeSet<&str> =
            new_failures(before, self).filter_map(|at| Some(base_name(PrintedKey::parse(&at.key)?.resource))).collect();
        let is_new = |change: &&PlannedChange| failed.contains(change.subject()) || !self.has_inherited(change, before);
        self.changes.iter().filter(is_new).cloned().collect()
    }

    /// Whether this plan goes on with what the one before began. A blocked change stays in each plan, so it doesn't count.
    pub(super) fn continues(&self, before: &Self) -> bool {
        self.changes.iter().any(|change| !change.is_blocked() && self.has_inherited(change, before))
    }

    /// Whether a step belongs to a change that the plan before didn't have.
    pub(super) fn plans_anew(&self, name: &str, step: Step<'_>, before: &Self) -> bool {
        self.changes.iter().any(|change| {
            let PlannedAction::Resource(planned) = &change.action else { return false };
            self.record_name(&planned.resource) == name
                && steps_of(planned).contains(&step)
                && !self.has_inherited(change, before)
        })
    }

    /// Whether a change is what is left of one in the plan before.
    fn has_inherited(&self, change: &PlannedChange, before: &Self) -> bool {
        let PlannedAction::Resource(planned) = &change.action else { return before.has_planned(change) };
        let name = self.record_name(&planned.resource);
        let steps = steps_of(planned);
        let has_ended =
            |step: &Step<'_>| matches!(progress(before, self, name, *step), Progress::Ended(Outcome::Done | Outcome::Failed));
        // A move or restart that has become a stop is news.
        let was_to_start =
            || before.operations.get(name).into_iter().flatten().any(|(_, there)| there.possible.contains(&Operation::Start));
        let has_lost_its_goal = planned.action == Verb::Stop && !self.is_anonymous_instance(name) && was_to_start();
        before.has_planned(change) && !steps.last().is_some_and(has_ended) && !has_lost_its_goal
    }

    /// Whether this plan has all steps of a change, which may come from another plan.
    pub(super) fn has_planned(&self, change: &PlannedChange) -> bool {
        match &change.action {
            PlannedAction::Node(planned) => self.plans_for_node(&planned.node, planned.action),
            PlannedAction::Resource(planned) => steps_of(planned).into_iter().all(|(operation, node)| {
                let there = self.operations.get(self.record_name(&planned.resource)).and_then(|nodes| nodes.get(node));
                there.is_some_and(|there| if planned.blocked { &there.blocked } else { &there.possible }.contains(&operation))
            }),
        }
    }

    /// The planned operations of a primitive on a node that are not blocked, in their order.
    pub(super) fn operations(&self, name: &str, node: &str) -> &[Operation] {
        self.operations.get(name).and_then(|nodes| nodes.get(node)).map_or(&[], |there| &there.possible)
    }

    pub(super) fn plans(&self, name: &str, (operation, node): Step<'_>) -> bool {
        self.operations(name, node).contains(&operation)
    }

    pub(super) fn plans_for_node(&self, node: &str, verb: NodeVerb) -> bool {
        self.leaving.get(node) == Some(&verb)
    }

    /// The nodes whose last fencing has failed.
    #[doc(hidden)]
    #[must_use]
    pub fn unfenced(&self) -> &BTreeSet<String> {
        &self.marks.unfenced
    }

    /// The request of a user that led to this input, such as a restart or a cleanup.
    #[doc(hidden)]
    #[must_use]
    pub fn request(&self) -> Option<&Requested> {
        self.marks.request.as_ref()
    }

    /// Whether a node is a remote, guest or bundle node. The cluster knows of such a node only through its connection.
    #[must_use]
    pub fn is_remote(&self, name: &str) -> bool {
        self.node(name).is_some_and(|node| node.kind != NodeType::Member)
    }

    pub(super) fn node(&self, name: &str) -> Option<&NodeStatus> {
        self.state.nodes.get(name)
    }

    pub(super) fn attribute(&self, node: &str, name: &str) -> Option<&str> {
        self.state.attributes.get(&(node.to_owned(), name.to_owned())).map(String::as_str)
    }

    pub(super) fn record_name<'n>(&self, resource: &'n str) -> &'n str {
        record_name(&self.primitives, resource)
    }

    /// The primitives in a group, clone or bundle.
    pub(super) fn primitives_of<'m>(&'m self, whole: &'m str) -> impl Iterator<Item = &'m str> {
        self.primitives.iter().filter(move |(_, one)| one.parts_of.iter().any(|id| id == whole)).map(|(name, _)| name.as_str())
    }

    pub(super) fn agent_of(&self, resource: &str) -> Option<&str> {
        self.primitives.get(self.record_name(resource))?.agent.as_deref()
    }

    pub(super) fn is_configured(&self, name: &str) -> bool {
        self.primitives.contains_key(name)
    }

    pub(super) fn is_anonymous_instance(&self, name: &str) -> bool {
        self.primitives.get(name).is_some_and(|primitive| primitive.is_anonymous_instance)
    }

    pub(super) fn waits_for_fencing(&self, name: &str) -> bool {
        self.primitives.get(name).is_some_and(|primitive| primitive.waits_for_fencing)
    }

    /// Whether the cluster doesn't manage this resource, as during maintenance.
    pub(super) fn is_unmanaged(&self, resource: &str) -> bool {
        self.primitives.get(self.record_name(resource)).is_some_and(|primitive| !primitive.is_managed)
    }

    /// Whether two coordinators have decided, each without the other.
    pub(super) fn is_apart_from(&self, other: &Self) -> bool {
        let misses =
            |one: &Self, other: &Self| other.coordinator().and_then(|name| one.node(name)).is_some_and(|node| !node.online);
        self.coordinator() != other.coordinator() && misses(self, other) && misses(other, self)
    }
}

/// The name of a resource in records. The instances of an anonymous clone have no numbers there.
fn record_name<'n>(primitives: &BTreeMap<String, Primitive>, resource: &'n str) -> &'n str {
    if primitives.contains_key(resource) { resource } else { base_name(resource) }
}

impl PlannedChange {
    fn all(cluster: &Cluster, actions: impl Iterator<Item = PlannedAction>) -> Vec<Self> {
        let ids: FxHashMap<&str, ResourceId> =
            cluster.all_resources().into_iter().map(|id| (cluster[id].id.as_str(), id)).collect();
        actions.map(|action| Self::of(cluster, &ids, action)).collect()
    }

    fn of(cluster: &Cluster, ids: &FxHashMap<&str, ResourceId>, action: PlannedAction) -> Self {
        let resource = if let PlannedAction::Resource(planned) = &action { ids.get(planned.resource.as_str()) } else { None };
        let parts_of = resource.map(|&id| wholes(cluster, &cluster[id])).unwrap_or_default();
        Self { action, parts_of }
    }

    /// The node, or the resource without the number of its instance.
    pub(super) fn subject(&self) -> &str {
        match &self.action {
            PlannedAction::Resource(planned) => base_name(&planned.resource),
            PlannedAction::Node(planned) => &planned.node,
        }
    }

    /// The reason that the plan gives.
    pub(super) fn reason(&self) -> Option<&ReasonNote> {
        match &self.action {
            PlannedAction::Node(planned) => Some(&planned.reason),
            PlannedAction::Resource(planned) => planned.reason.as_ref(),
        }
    }

    fn is_blocked(&self) -> bool {
        matches!(&self.action, PlannedAction::Resource(planned) if planned.blocked)
    }

    /// Whether the change is about a resource, one of its instances or one of its members.
    #[must_use]
    pub fn is_about_resource(&self, name: &str) -> bool {
        match &self.action {
            PlannedAction::Resource(planned) => {
                crate::cib::is_instance(&planned.resource, name) || self.parts_of.iter().any(|whole| whole == name)
            }
            PlannedAction::Node(_) => false,
        }
    }

    /// Whether something happens on a node, or to it.
    #[must_use]
    pub fn is_about_node(&self, name: &str) -> bool {
        match &self.action {
            PlannedAction::Resource(planned) => {
                [&planned.origin, &planned.destination].into_iter().flatten().any(|at| at == name)
            }
            PlannedAction::Node(planned) => planned.node == name,
        }
    }
}

/// `pengined` restarts a resource by marking its parameters as outdated, although they have not changed.
fn with_requested_restart(
    mut action: PlannedAction,
    records: &Records,
    primitives: &BTreeMap<String, Primitive>,
) -> PlannedAction {
    if let PlannedAction::Resource(planned) = &mut action
        && planned.action == Verb::Restart
        && records.is_restart_requested(record_name(primitives, &planned.resource))
        && let Some(reason) = &mut planned.reason
    {
        REQUESTED_RESTART.clone_into(&mut reason.text);
    }
    action
}
