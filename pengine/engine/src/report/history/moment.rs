//! What one saved input says about the cluster and its plan.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;

use super::Requested;
use super::cause::{Author, new_failures};
use super::outcome::{Outcome, Progress, progress};
use super::records::Records;
use super::steps::{Operation, Step, steps_of};
use crate::agent::SecretNames;
use crate::analysis::careful::Policy;
use crate::analysis::reason::REQUESTED_RESTART;
use crate::analysis::record::{FAILED_FENCING, nodes_with_attribute};
use crate::cib::{Cib, ElementRef, TimeZone, parse_integer};
use crate::model::{Cluster, PrintedKey, ResourceId, Settings, Task};
use crate::read::history::matching::base_name;
use crate::report::document::{FailedAction, NodeStatus, NodeType, NodeVerb, PlannedAction, ReasonNote, Verb};
use crate::schedule::{Schedule, Snapshot};

/// The state of a cluster at the time of a decision, and the decision.
#[derive(Debug, Clone)]
pub struct Moment {
    /// When the cluster decided, in seconds since the epoch.
    pub time: i64,
    /// The planned changes of nodes and resources.
    pub changes: Vec<PlannedChange>,
    pub(super) has_quorum: bool,
    pub(super) nodes: BTreeMap<String, NodeStatus>,
    /// When each node became a member, if the input says it.
    pub(super) member_since: BTreeMap<String, i64>,
    pub(super) failures: Vec<FailedAction>,
    /// The last failure in each history. During maintenance, the status leaves some of them out.
    pub(super) recorded_failures: BTreeSet<FailureId>,
    /// The values of transient node attributes by node and name.
    pub(super) attributes: BTreeMap<(String, String), String>,
    pub(super) tickets: BTreeMap<String, bool>,
    pub(super) tickets_in_standby: BTreeSet<String>,
    /// The version of the CIB: `admin_epoch`, `epoch` and `num_updates`. It grows with each change.
    pub version: [i64; 3],
    pub(super) author: Author,
    /// What a user had just asked for. Only `pengined` records that.
    pub(super) request: Option<Requested>,
    /// The node that this request has confirmed to be off.
    pub(super) confirmed_off: Option<String>,
    /// The nodes whose last fencing has failed.
    pub(super) unfenced: BTreeSet<String>,
    /// It is the present state, and no saved input.
    pub(super) is_present: bool,
    /// The nodes whose daemons have crashed. Nothing is planned until they are back and probed.
    pub(super) crashed_daemons: Vec<String>,
    /// The input lacks the records of connections, so it doesn't show the true states of remote nodes.
    is_probing_remotes: bool,
    /// The nodes that a new coordinator has not seen yet. Nothing need have happened to them.
    pub(super) unseen: BTreeSet<String>,
    /// `pengined` has saved the input, so it names each request.
    pub(super) names_requests: bool,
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

#[derive(Debug, Clone, Copy)]
struct Primitive {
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

/// Tells one failure of an operation from another.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct FailureId {
    node: String,
    key: String,
    call: Option<i64>,
    last_change: Option<i64>,
}

impl FailureId {
    pub(super) fn of(failed: &FailedAction) -> Self {
        Self { node: failed.node.clone(), key: failed.key.clone(), call: failed.call, last_change: failed.last_change }
    }

    /// The resource, the node and the time.
    pub(super) fn occasion(&self) -> Option<(&str, &str, Option<i64>)> {
        Some((base_name(PrintedKey::parse(&self.key)?.resource), &self.node, self.last_change))
    }

    fn read(state: ElementRef<'_>, entry: ElementRef<'_>) -> Option<Self> {
        let [call, last_change] = ["call-id", "last-rc-change"].map(|name| entry.attr(name).and_then(parse_integer));
        Some(Self { node: state.attr("uname")?.to_owned(), key: entry.attr("operation_key")?.to_owned(), call, last_change })
    }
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

impl Moment {
    /// Keeps the states of the remote nodes that only look offline.
    pub(super) fn follow(&mut self, before: &Self) {
        let looks_offline = |node: &&mut NodeStatus| self.is_probing_remotes && !node.online && node.kind != NodeType::Member;
        for node in self.nodes.values_mut().filter(looks_offline) {
            before.nodes.get(&node.name).into_iter().for_each(|earlier| node.clone_from(earlier));
        }
    }

    /// Plans for a saved input.
    #[must_use]
    pub fn of(cib: &Cib, settings: &Settings) -> Self {
        let mut snapshot = Snapshot::read(cib, settings);
        let status = snapshot.status();
        let mut schedule = snapshot.schedule().under(Policy::named_in(cib));
        let crashed_daemons = Requested::crashed_daemons(cib);
        let is_probing_remotes = Requested::is_probing_remotes(cib);
        let actions = if crashed_daemons.is_empty() && !is_probing_remotes { schedule.summary() } else { Vec::new() };
        let cluster = &schedule.run.cluster;
        let ids: FxHashMap<&str, ResourceId> =
            cluster.all_resources().into_iter().map(|id| (cluster[id].id.as_str(), id)).collect();
        let configured = ids.values().map(|&id| &cluster[id]).filter(|resource| resource.is_primitive() && !resource.removed);
        let primitives: BTreeMap<String, Primitive> = configured
            .map(|resource| {
                let name = resource.printed_name();
                (
                    name.to_owned(),
                    Primitive {
                        is_managed: resource.managed,
                        is_anonymous_instance: name != resource.id,
                        waits_for_fencing: resource.needs_fencing(),
                    },
                )
            })
            .collect();
        let records = Records::of(cib, |name| record_name(&primitives, name));
        let stuck = stuck_resources(&schedule);
        let stopping = actions.iter().filter_map(|action| match action {
            PlannedAction::Resource(planned) if planned.action == Verb::Stop => Some(planned.resource.clone()),
            _ => None,
        });
        let stopping: BTreeSet<String> = stopping.collect();
        let actions = actions.into_iter().map(|mut action| {
            if let PlannedAction::Resource(planned) = &mut action {
                planned.blocked |= stuck.contains(planned.resource.as_str());
            }
            with_requested_restart(action, &records, &primitives)
        });
        // While a guest is stopped or stopping, each plan has blocked starts of its connection and its contents, which nobody waits for.
        let is_off = |name: &String| {
            status
                .nodes
                .iter()
                .any(|node| node.name == *name && node.kind == NodeType::Guest && (!node.online || stopping.contains(name)))
        };
        let actions = actions.filter(|action| match action {
            PlannedAction::Resource(planned) if planned.blocked && planned.action == Verb::Start => {
                !is_off(&planned.resource) && !planned.destination.as_ref().is_some_and(is_off)
            }
            _ => true,
        });
        let changes = actions.map(|action| PlannedChange::of(cluster, &ids, action)).collect();
        let root = |name: &str| cib.root().attr(name);
        let number = |name| root(name).and_then(|text| text.parse().ok()).unwrap_or(0);
        let text = |name| root(name).filter(|text| !text.is_empty()).map(str::to_owned);
        let states = cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
        let seen: BTreeSet<&str> = states.filter_map(|state| state.attr("uname")).collect();
        let unseen = status.nodes.iter().filter(|node| node.unclean && !seen.contains(node.name.as_str()));
        let unseen = unseen.map(|node| node.name.clone()).collect();
        let mut moment = Self {
            time: settings.now,
            changes,
            has_quorum: cluster.has_quorum,
            nodes: status.nodes.into_iter().map(|node| (node.name.clone(), node)).collect(),
            member_since: member_since(cib),
            failures: status.failed_actions.unwrap_or_default(),
            recorded_failures: recorded_failures(cib),
            attributes: transient_attributes(cib),
            tickets: cluster.tickets.iter().map(|ticket| (ticket.id.clone(), ticket.granted)).collect(),
            tickets_in_standby: cluster.tickets.iter().filter(|ticket| ticket.standby).map(|ticket| ticket.id.clone()).collect(),
            version: ["admin_epoch", "epoch", "num_updates"].map(number),
            author: Author { user: text("update-user"), client: text("update-client"), node: text("update-origin") },
            request: Requested::of(cib),
            confirmed_off: Requested::confirmed_off(cib),
            unfenced: nodes_with_attribute(cib, FAILED_FENCING),
            is_present: false,
            crashed_daemons,
            is_probing_remotes,
            unseen,
            names_requests: Policy::named_in(cib) == Policy::Careful,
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
        self.nodes.values().find(|node| node.is_dc).map(|node| node.name.as_str())
    }

    /// The names of all nodes.
    pub fn node_names(&self) -> impl Iterator<Item = &str> {
        self.nodes.keys().map(String::as_str)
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
        let Some(before) = before.filter(|_| self.confirmed_off.is_none()) else { return self.changes.clone() };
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

    /// The request of a user that led to this input, such as a restart or a cleanup.
    #[doc(hidden)]
    #[must_use]
    pub fn request(&self) -> Option<&Requested> {
        self.request.as_ref()
    }

    /// Whether a node is a remote, guest or bundle node. The cluster knows of such a node only through its connection.
    #[must_use]
    pub fn is_remote(&self, name: &str) -> bool {
        self.node(name).is_some_and(|node| node.kind != NodeType::Member)
    }

    pub(super) fn node(&self, name: &str) -> Option<&NodeStatus> {
        self.nodes.get(name)
    }

    pub(super) fn attribute(&self, node: &str, name: &str) -> Option<&str> {
        self.attributes.get(&(node.to_owned(), name.to_owned())).map(String::as_str)
    }

    pub(super) fn record_name<'n>(&self, resource: &'n str) -> &'n str {
        record_name(&self.primitives, resource)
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
    fn of(cluster: &Cluster, ids: &FxHashMap<&str, ResourceId>, action: PlannedAction) -> Self {
        let mut parts_of = Vec::new();
        if let PlannedAction::Resource(planned) = &action {
            let mut next = ids.get(planned.resource.as_str()).copied();
            while let Some(parent) = next.and_then(|id| cluster[id].parent) {
                parts_of.push(cluster[parent].xml_id.clone());
                next = Some(parent);
            }
        }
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

fn member_since(cib: &Cib) -> BTreeMap<String, i64> {
    let states = cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
    let since = |state: ElementRef<'_>| Some((state.attr("uname")?.to_owned(), parse_integer(state.attr("in_ccm")?)?));
    states.filter_map(since).collect()
}

fn recorded_failures(cib: &Cib) -> BTreeSet<FailureId> {
    let states = cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
    let is_failure = |entry: &ElementRef<'_>| entry.id().is_some_and(|id| id.ends_with("_last_failure_0"));
    states
        .flat_map(|state| state.descendants().filter(is_failure).filter_map(move |entry| FailureId::read(state, entry)))
        .collect()
}

fn transient_attributes(cib: &Cib) -> BTreeMap<(String, String), String> {
    let states = cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
    let mut found = BTreeMap::new();
    for state in states {
        let node = state.attr("uname").or_else(|| state.id()).unwrap_or_default();
        let attributes = state.child("transient_attributes").into_iter().flat_map(|all| all.descendants());
        for pair in attributes.filter(|element| element.name() == "nvpair") {
            let (Some(name), Some(value)) = (pair.attr("name"), pair.attr("value")) else { continue };
            let is_internal = name.starts_with('#') && !name.starts_with("#health") && !name.starts_with("#node-unfenced");
            if !is_internal && !name.starts_with("last-failure-") && !matches!(name, "probe_complete" | "shutdown") {
                found.insert((node.to_owned(), name.to_owned()), value.to_owned());
            }
        }
    }
    found
}
