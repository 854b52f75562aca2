//! Why the cluster made a new plan: what changed since the moment before.

use std::collections::{BTreeMap, BTreeSet};

use super::moment::Moment;
use super::state::FailureId;
use super::trial::AttributeChange;
use crate::analysis::record::LAST_ENTRY;
use crate::crm_language::CommandChange;
use crate::model::PrintedKey;
use crate::report::document::{FailedAction, NodeStatus, NodeType, NodeVerb};

/// A cause of a transition.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
pub enum Cause {
    /// An operation failed.
    Failure {
        /// The operation.
        operation: FailedAction,
    },
    /// The state of a node changed.
    Node {
        /// The node.
        node: String,
        /// How it changed.
        change: NodeChange,
    },
    /// The partition gained or lost quorum.
    Quorum {
        /// It has quorum now.
        has_quorum: bool,
    },
    /// A ticket was granted or revoked.
    Ticket {
        /// The ticket.
        ticket: String,
        /// It is granted now.
        granted: bool,
    },
    /// Somebody changed the configuration.
    Configuration {
        /// Who made the change. Empty if there were several changes.
        author: Author,
        /// What changed.
        changes: Vec<CommandChange>,
    },
    /// A failure is no longer in the history: somebody cleaned it up, or it expired. Or the whole history of a resource is gone.
    Forgotten {
        /// The failed operation, or `RESOURCE_last_0` for a whole history.
        operation: String,
        /// Its node.
        node: String,
    },
    /// A transient attribute of a node changed, such as a promotion score.
    Attribute {
        /// The node.
        node: String,
        /// The attribute.
        name: String,
        /// Its value before, if it had one.
        before: Option<String>,
        /// Its value now, if it has one.
        now: Option<String>,
    },
    /// Nothing else changed. The transition goes on with what the one before began.
    Continuation,
    /// Nothing in the inputs shows a cause. A time limit may have passed.
    Unknown,
    /// There is no earlier input to compare with.
    Beginning,
}

/// How the state of a node changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
pub enum NodeChange {
    /// It came online.
    Joined,
    /// It has left in order, or was fenced.
    Left,
    /// It was lost.
    Lost,
    /// It is shutting down.
    ShuttingDown,
    /// It went into standby.
    Standby,
    /// It left standby.
    Active,
    /// It went into maintenance.
    Maintenance,
    /// It left maintenance.
    Managed,
}

/// Who changed the configuration last, as far as the CIB says.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Author {
    /// The user.
    pub user: Option<String>,
    /// The program.
    pub client: Option<String>,
    /// The node where the program ran.
    pub node: Option<String>,
}

impl Author {
    /// Who changed the configuration between two moments. The CIB only says who made the last change.
    pub(super) fn of_change(before: &Moment, now: &Moment) -> Self {
        let is_one_change = now.version[0] == before.version[0] && before.version[1].checked_add(1) == Some(now.version[1]);
        if is_one_change { now.marks.author.clone() } else { Self::default() }
    }
}

/// Finds all that may have caused a transition, the most important first. [`Timeline`](super::Timeline) tells what did.
/// `configuration` has the changes of the configuration since the moment
/// before.
#[must_use]
pub fn causes(before: Option<&Moment>, now: &Moment, configuration: Vec<CommandChange>) -> Vec<Cause> {
    let Some(before) = before else { return vec![Cause::Beginning] };
    let mut found: Vec<Cause> =
        new_failures(before, now).map(|operation| Cause::Failure { operation: operation.clone() }).collect();
    for node in now.state.nodes.values().filter(|node| !now.state.unseen.contains(&node.name)) {
        let change = node_change(before.node(&node.name), node)
            .or_else(|| has_rejoined(before, now, &node.name).then_some(NodeChange::Joined));
        // The scheduler shuts a remote or guest node down when its resource is disabled. That is an effect of the change.
        let is_effect = |change: &NodeChange| {
            *change == NodeChange::ShuttingDown && node.kind != NodeType::Member && !configuration.is_empty()
        };
        found.extend(change.filter(|change| !is_effect(change)).map(|change| Cause::Node { node: node.name.clone(), change }));
    }
    if before.state.has_quorum != now.state.has_quorum {
        found.push(Cause::Quorum { has_quorum: now.state.has_quorum });
    }
    for (ticket, &granted) in &now.state.tickets {
        if before.state.tickets.get(ticket).copied().unwrap_or(false) != granted {
            found.push(Cause::Ticket { ticket: ticket.clone(), granted });
        }
    }
    if !configuration.is_empty() {
        found.push(Cause::Configuration { author: Author::of_change(before, now), changes: configuration });
    }
    found.extend(
        forgotten_failures(before, now).map(|old| Cause::Forgotten { operation: old.key.clone(), node: old.node.clone() }),
    );
    for (node, resources) in erased_records(before, now) {
        let cause = |resource| Cause::Forgotten { operation: format!("{resource}{LAST_ENTRY}"), node: node.clone() };
        found.extend(resources.into_iter().map(cause));
    }
    found.extend(changed_attributes(before, now).iter().map(AttributeChange::to_cause));
    if found.is_empty() {
        found.push(if now.continues(before) { Cause::Continuation } else { Cause::Unknown });
    }
    found
}

/// Whether a node has left and come back between two inputs. It has then lost all its records.
fn has_rejoined(before: &Moment, now: &Moment, node: &str) -> bool {
    // The restart of a crashed daemon has its own reason.
    let has_crashed = [before, now].iter().any(|moment| moment.marks.crashed_daemons.iter().any(|crashed| crashed == node));
    let is_online = [before, now].iter().all(|moment| moment.node(node).is_some_and(|node| node.online));
    if now.marks.joined.contains(node) && is_online && !has_crashed {
        return true;
    }
    let since = before.state.member_since.get(node).zip(now.state.member_since.get(node));
    (since.is_some_and(|(old, new)| *old > 0 && new > old) || was_fenced_and_is_back(before, now, node))
        && !now.records.places().any(|(_, other)| other == node)
}

/// Whether a member that was to be fenced has lost its records and its attributes, and is a member again. A refresh would leave the
/// attributes that don't count failures.
pub(super) fn was_fenced_and_is_back(before: &Moment, now: &Moment, node: &str) -> bool {
    let has_attributes = |moment: &Moment| {
        let names = moment.state.attributes.keys().filter(|(own, _)| own == node).map(|(_, name)| name);
        names.into_iter().any(|name| !name.starts_with("fail-count-") && !name.starts_with("last-failure-"))
    };
    // Another coordinator, or a new daemon of the node, begins without both, too.
    before.plans_for_node(node, NodeVerb::Fence)
        && before.coordinator() == now.coordinator()
        && now.coordinator() != Some(node)
        && !now.marks.crashed_daemons.iter().any(|crashed| crashed == node)
        && [before, now].iter().all(|moment| moment.node(node).is_some_and(|node| node.online))
        && !now.records.places().any(|(_, other)| other == node)
        && has_attributes(before)
        && !has_attributes(now)
}

/// The nodes that were members all the time, with the same daemon. Others lose their records without a cleanup.
fn steady_nodes<'m>(before: &Moment, now: &'m Moment) -> BTreeSet<&'m String> {
    let is_member = |moment: &Moment, name: &str| moment.node(name).is_some_and(|node| node.online && !node.pending);
    let is_back = |name: &String| now.marks.crashed_daemons.contains(name) || has_rejoined(before, now, name);
    now.state.nodes.keys().filter(|name| is_member(before, name) && is_member(now, name) && !is_back(name)).collect()
}

fn place_of(failed: &FailedAction) -> Option<(&str, &str)> {
    Some((PrintedKey::parse(&failed.key)?.resource, &failed.node))
}

/// The failures that were cleaned up or have expired. A newer failure replaces an older one, and maintenance hides some.
fn forgotten_failures<'m>(before: &'m Moment, now: &'m Moment) -> impl Iterator<Item = &'m FailedAction> {
    let (steady, failed): (_, BTreeSet<_>) =
        (steady_nodes(before, now), now.state.failures.iter().filter_map(place_of).collect());
    before.state.failures.iter().filter(move |old| {
        let is_gone = |place: (&str, &str)| !failed.contains(&place) && now.is_configured(now.record_name(place.0));
        let is_hidden =
            |place: (&str, &str)| now.is_unmanaged(place.0) && now.state.recorded_failures.contains(&FailureId::of(old));
        steady.contains(&old.node) && place_of(old).is_some_and(|place| is_gone(place) && !is_hidden(place))
    })
}

/// The resources whose records each node has lost, as by a refresh. The cleanup of a failure does that too, but is a cause of its own.
pub(super) fn erased_records<'m>(before: &'m Moment, now: &'m Moment) -> BTreeMap<&'m String, Vec<&'m String>> {
    let (steady, cleaned): (_, BTreeSet<_>) =
        (steady_nodes(before, now), forgotten_failures(before, now).filter_map(place_of).collect());
    let mut erased: BTreeMap<&String, Vec<&String>> = BTreeMap::new();
    for (resource, node) in before.records.places() {
        let is_gone = now.records.get(resource, node).is_none() && now.is_configured(resource) && before.is_configured(resource);
        if is_gone && steady.contains(node) && !cleaned.contains(&(resource.as_str(), node.as_str())) {
            erased.entry(node).or_default().push(resource);
        }
    }
    erased
}

pub(super) fn new_failures<'m>(before: &'m Moment, now: &'m Moment) -> impl Iterator<Item = &'m FailedAction> {
    let old: BTreeSet<FailureId> =
        before.state.failures.iter().map(FailureId::of).chain(before.state.recorded_failures.iter().cloned()).collect();
    // After the restart of a daemon, the probes bring back the old failures of its node.
    let is_restored = |new: &FailedAction| {
        before.marks.crashed_daemons.contains(&new.node) && new.last_change.is_some_and(|time| time < before.time)
    };
    now.state.failures.iter().filter(move |new| !old.contains(&FailureId::of(new)) && !is_restored(new))
}

fn node_change(old: Option<&NodeStatus>, new: &NodeStatus) -> Option<NodeChange> {
    let was = |state: fn(&NodeStatus) -> bool| old.is_some_and(state);
    let is_there = |node: &NodeStatus| node.online && !node.pending;
    // Without fencing, no node is unclean. A lost one is then known by not having said that it leaves.
    let is_member = new.kind == NodeType::Member && !was(|old| old.shutting_down);
    let changes = [
        // A node that is online, or has left before, is fenced because of a failure, a request or a change.
        (!new.online && (new.unclean || new.expected_up && is_member) && was(|old| old.online && !old.unclean), NodeChange::Lost),
        // The daemon of a node ends before its corosync does, and starts after it.
        (!is_there(new) && was(is_there), NodeChange::Left),
        (is_there(new) && !was(is_there), NodeChange::Joined),
        (new.shutting_down && !was(|old| old.shutting_down), NodeChange::ShuttingDown),
        // A standby after a failure is no event of its own.
        // Nor is that of a node without a daemon, which only the scheduler takes for one.
        (new.standby && !new.standby_on_fail && !new.pending && !was(|old| old.standby && !old.pending), NodeChange::Standby),
        (!new.standby && was(|old| old.standby && !old.pending), NodeChange::Active),
        (new.maintenance && !was(|old| old.maintenance), NodeChange::Maintenance),
        (!new.maintenance && was(|old| old.maintenance), NodeChange::Managed),
    ];
    changes.into_iter().find_map(|(applies, change)| applies.then_some(change))
}

/// The resource whose failures an attribute counts.
pub(super) fn counted_resource(attribute: &str) -> Option<&str> {
    attribute.strip_prefix("fail-count-")?.split('#').next()
}

pub(super) fn changed_attributes<'m>(before: &'m Moment, now: &'m Moment) -> Vec<AttributeChange<'m>> {
    let names: BTreeSet<&(String, String)> = before.state.attributes.keys().chain(now.state.attributes.keys()).collect();
    let change = |key: &'m (String, String)| {
        let [old, new] = [before, now].map(|moment| moment.state.attributes.get(key).map(String::as_str));
        // Fail counts end with their node, without a cleanup.
        let went_with_node =
            new.is_none() && counted_resource(&key.1).is_some() && now.node(&key.0).is_some_and(|node| !node.online);
        (old != new && !went_with_node).then_some(AttributeChange { node: &key.0, name: &key.1, old, new })
    };
    names.into_iter().filter_map(change).collect()
}

impl AttributeChange<'_> {
    pub(super) fn to_cause(&self) -> Cause {
        let [before, now] = [self.old, self.new].map(|value| value.map(str::to_owned));
        Cause::Attribute { node: self.node.to_owned(), name: self.name.to_owned(), before, now }
    }
}
