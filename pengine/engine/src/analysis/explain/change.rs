//! Single changes of a cluster that may move a resource to another node.

use crate::analysis::record::{Entry, Outcome, StatusSection, remembers_failures};
use crate::analysis::simulate::ORIGIN;
use crate::analysis::simulate::{Injections, TicketChange, inject};
use crate::cib::edit::{self, Sets, pairs_named};
use crate::cib::{Cib, ElementId, ElementRef, Score, is_instance, parse_integer};
use crate::model::Cluster;

/// A change that an administrator could make.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
pub enum Change {
    /// Add a location constraint.
    Prefer {
        /// The resource.
        resource: String,
        /// The node that it prefers.
        node: String,
        /// The score of the constraint.
        score: Score,
    },
    /// Clean up the failures of a resource on a node.
    Cleanup {
        /// The resource.
        resource: String,
        /// The node.
        node: String,
    },
    /// Take a node out of standby.
    LeaveStandby {
        /// The node.
        node: String,
    },
    /// Take a node out of maintenance.
    LeaveMaintenance {
        /// The node.
        node: String,
    },
    /// Make the health of a node green.
    Recover {
        /// The node.
        node: String,
    },
    /// Give a node more capacity.
    Enlarge {
        /// The node.
        node: String,
        /// The utilization attribute.
        attribute: String,
        /// How much more of it.
        by: i64,
    },
    /// Bring a node online.
    Online {
        /// The node.
        node: String,
    },
    /// Let the cluster manage a resource.
    Manage {
        /// The resource.
        resource: String,
    },
    /// Set the target role of a resource to started.
    Start {
        /// The resource.
        resource: String,
    },
    /// Grant a ticket.
    Grant {
        /// The ticket.
        ticket: String,
    },
    /// Gain quorum.
    Quorum,
    /// Delete a constraint.
    Remove {
        /// The constraint.
        constraint: String,
    },
}

/// A change with its effect.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ChangeNote {
    /// The change.
    pub change: Change,
    /// The node that would run the resource, or one more instance of it.
    pub assigned_to: String,
}

impl Change {
    /// Makes the change in a CIB. Does nothing if the element to change is missing.
    pub(super) fn apply(&self, cib: &mut Cib, cluster: &Cluster) {
        match self {
            Change::Prefer { resource, node, score } => prefer(cib, resource, node, *score),
            Change::Cleanup { resource, node } => clean_up(cib, resource, node),
            Change::LeaveStandby { node } => drop_attributes(cib, node, |name| name == "standby"),
            Change::LeaveMaintenance { node } => drop_attributes(cib, node, |name| name == "maintenance"),
            Change::Recover { node } => drop_attributes(cib, node, |name| name.starts_with("#health")),
            Change::Enlarge { node, attribute, by } => enlarge(cib, node, attribute, *by),
            Change::Online { node } => {
                inject_all(cib, cluster, Injections { node_up: vec![node.clone()], ..Injections::default() });
            }
            Change::Grant { ticket } => {
                let tickets = [TicketChange::Grant, TicketChange::Activate].map(|change| (change, ticket.clone())).to_vec();
                inject_all(cib, cluster, Injections { tickets, ..Injections::default() });
            }
            Change::Quorum => StatusSection::new(cib, false).set_quorum("true"),
            Change::Manage { resource } => {
                set_meta_attribute(cib, resource, "is-managed", "true");
                set_meta_attribute(cib, resource, "maintenance", "false");
            }
            Change::Start { resource } => set_meta_attribute(cib, resource, "target-role", "Started"),
            Change::Remove { constraint } => remove_constraint(cib, constraint),
        }
    }
}

fn inject_all(cib: &mut Cib, cluster: &Cluster, injections: Injections) {
    // If the state of a node is ambiguous, the node stays as it is and the change doesn't help.
    let _ = inject(cib, cluster, &injections, 0);
}

fn prefer(cib: &mut Cib, resource: &str, node: &str, score: Score) {
    let constraints = section(cib, "constraints");
    let attributes = [("id", "pengine-trial"), ("rsc", resource), ("node", node), ("score", &score.to_string())];
    cib.tree_mut().add_child_with(constraints, "rsc_location", &attributes);
}

/// Finds or adds a section of the configuration.
pub(super) fn section(cib: &mut Cib, name: &str) -> ElementId {
    // A section counts wherever it is (CIB-24).
    let (root, found) = (cib.root().element_id(), cib.section(name).map(ElementRef::element_id));
    found.unwrap_or_else(|| {
        let added = edit::section(cib.tree_mut(), root, name);
        cib.index_sections();
        added
    })
}

fn elements(cib: &Cib, matches: impl Fn(ElementRef<'_>) -> bool) -> Vec<ElementId> {
    cib.root().descendants().filter(|&at| matches(at)).map(ElementRef::element_id).collect()
}

fn remove_all(cib: &mut Cib, elements: Vec<ElementId>) {
    elements.into_iter().for_each(|element| cib.tree_mut().remove(element));
}

fn remove_constraint(cib: &mut Cib, id: &str) {
    let found = cib.section("constraints").map(|section| {
        // The id of a rule or a set inside means the constraint, too.
        let holds = |at: &ElementRef<'_>| at.id() == Some(id) || at.descendants().any(|inner| inner.id() == Some(id));
        section.children().filter(holds).map(ElementRef::element_id).collect()
    });
    remove_all(cib, found.unwrap_or_default());
}

fn is_node(at: ElementRef<'_>, name: &str) -> bool {
    matches!(at.name(), "node" | "node_state") && at.attr("uname").is_some_and(|uname| uname.eq_ignore_ascii_case(name))
}

fn drop_attributes(cib: &mut Cib, node: &str, matches: impl Fn(&str) -> bool) {
    let belongs = |pair: ElementRef<'_>| std::iter::successors(pair.parent(), |at| at.parent()).any(|at| is_node(at, node));
    let found = elements(cib, |at| at.name() == "nvpair" && at.attr("name").is_some_and(&matches) && belongs(at));
    remove_all(cib, found);
}

fn enlarge(cib: &mut Cib, node: &str, attribute: &str, by: i64) {
    let nodes = cib.section("nodes").into_iter().flat_map(ElementRef::children);
    let Some(node) = nodes.into_iter().find(|&at| is_node(at, node)) else { return };
    let known = pairs_named(node, "utilization", attribute).map(|pair| {
        let amount = pair.attr("value").and_then(parse_integer).unwrap_or(0);
        (pair.element_id(), amount.saturating_add(by).to_string())
    });
    let (node, known) = (node.element_id(), known.collect::<Vec<_>>());
    let tree = cib.tree_mut();
    if known.is_empty() {
        Sets::of(tree, node, "utilization").with_new_id("pengine-trial-utilization").add(&[(attribute, by.to_string())]);
    }
    known.iter().for_each(|(pair, amount)| tree.set(*pair, "value", amount));
}

fn clean_up(cib: &mut Cib, resource: &str, node: &str) {
    let mut section = StatusSection::new(cib, false);
    let Ok(state) = section.node_state(node, None) else { return };
    section.remove_transient_attributes(state, |name| remembers_failures(name, resource));
    section.finish();
    let histories = cib.element(state).descendants().filter(|at| at.name() == "lrm_resource");
    let histories = histories.filter(|at| at.id().is_some_and(|id| is_instance(id, resource)));
    let entries: Vec<Entry<'_>> = histories.flat_map(Entry::all_in).filter(Entry::has_failed).collect();
    let stop = entries.iter().find(|entry| entry.operation() == "stop").and_then(|stop| {
        let history = stop.element().parent()?;
        Some((history.id()?.to_owned(), stop.element().attr("op-digest").map(str::to_owned), stop.changed_at()))
    });
    let entries = entries.iter().map(|entry| entry.element().element_id()).collect();
    remove_all(cib, entries);
    // Nobody has stopped what has failed to stop, so the probe after the cleanup finds it running. A dry run assumes the same.
    if let Some((resource, digest, at)) = stop {
        let (digest, real_now) = (digest.as_deref(), at.unwrap_or_default());
        let mut section = StatusSection::new(cib, false);
        let history = section.node_state(node, None).ok().and_then(|state| section.find_history(state, &resource, None));
        let probe =
            Outcome { resource: &resource, operation: "monitor", node, digest, real_now, origin: ORIGIN, ..Outcome::default() };
        history.into_iter().for_each(|history| probe.record(&mut section, history));
        section.finish();
    }
}

/// Sets a meta-attribute of a resource, in each set that has it.
pub(super) fn set_meta_attribute(cib: &mut Cib, resource: &str, name: &str, value: &str) {
    let Some(resources) = cib.resources() else { return };
    let Some(element) = resources.descendants().find(|at| at.id() == Some(resource)) else { return };
    let id = element.element_id();
    let tree = cib.tree_mut();
    Sets::of(tree, id, "meta_attributes").copy_references(name);
    let pairs: Vec<ElementId> = pairs_named(tree.get(id), "meta_attributes", name).map(ElementRef::element_id).collect();
    if pairs.is_empty() {
        Sets::of(tree, id, "meta_attributes").with_new_id("pengine-trial-meta").add(&[(name, value)]);
    }
    pairs.into_iter().for_each(|pair| tree.set(pair, "value", value));
}
