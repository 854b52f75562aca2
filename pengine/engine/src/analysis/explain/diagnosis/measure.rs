//! What an administrator can do. All remedies of the project have this type, and their commands and buttons are made from it.

use super::super::Change;
use super::super::change::{section, set_meta_attribute};
use super::edits::{NewConstraint, ValueList, set_transient, set_value};
use crate::analysis::record::StatusSection;
use crate::analysis::simulate::ORIGIN;
use crate::cib::edit::{Sets, moves};
use crate::cib::{Cib, ElementId, ElementRef, Score};
use crate::model::{Cluster, Settings};
use crate::schedule::schedule_stored;

/// What has to be done or known before a remedy.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
#[non_exhaustive]
pub enum Condition {
    /// The cause of the failure has to be mended.
    Mended,
    /// The cluster is only for tests.
    TestCluster,
    /// The data on the node have to be good.
    GoodData,
    /// No other site may have the ticket.
    TicketIsFree,
    /// The constraint isn't needed any more.
    NotNeeded,
    /// The node doesn't come back soon.
    NodeStaysAway,
    /// The agent has to support live migration.
    AgentMigrates,
    /// The node really has so much capacity.
    NodeHasRoom,
    /// The watchdogs reset a node in half of the time.
    WatchdogIsFaster,
    /// The resources work without a dependency between them.
    Independent,
    /// The nodes may get more than their capacities.
    MayOverload,
    /// The rule doesn't say what was meant.
    RuleIsWrong,
    /// The value of the attribute is true of the node.
    TrueOfNode,
    /// The cause of the failure has to be fixed, and the data has to be repaired if the instance was the primary.
    DataRepaired,
    /// The daemon of the node has to run again, or else the node is fenced.
    DaemonIsBack,
    /// The data of a stopped instance has to be repaired if that was the primary.
    FormerPrimaryRepaired,
}

/// A change of the cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
#[non_exhaustive]
pub enum Measure {
    /// One that [`Explanation::change`](super::super::Explanation::change) can name, too.
    Change {
        /// The change.
        change: Change,
    },
    /// Set a cluster option.
    SetOption {
        /// The option.
        name: String,
        /// Its new value.
        value: String,
    },
    /// Set a default of all resources (`rsc_defaults`).
    SetDefault {
        /// The meta-attribute.
        name: String,
        /// Its new value.
        value: String,
    },
    /// Set a meta-attribute of a resource.
    SetMeta {
        /// The resource.
        resource: String,
        /// The meta-attribute.
        name: String,
        /// Its new value.
        value: String,
    },
    /// End the standby of a ticket.
    ActivateTicket {
        /// The ticket.
        ticket: String,
    },
    /// Set the priorities of several resources, so that the one with the highest gets its place first.
    SetPriorities {
        /// The resources with their priorities.
        priorities: Vec<(String, i32)>,
    },
    /// Don't look for the resource on the nodes that a location constraint forbids, and clean up its failure there.
    StopChecks {
        /// The constraint.
        constraint: String,
        /// The clean-up.
        cleanup: Change,
    },
    /// Set the promotion score of a resource on a node.
    SetPromotionScore {
        /// The resource.
        resource: String,
        /// The node.
        node: String,
        /// The score.
        score: Score,
    },
    /// Set or remove a value of any element of the configuration.
    #[non_exhaustive]
    SetValue {
        /// The id of the element, or the name of a node.
        owner: String,
        /// Where the element has the value.
        list: ValueList,
        /// The name of the value.
        name: String,
        /// The new value. `None` removes it.
        value: Option<String>,
    },
    /// Set or remove a node attribute that lasts until the next boot.
    #[non_exhaustive]
    SetTransient {
        /// The node.
        node: String,
        /// The attribute.
        name: String,
        /// Its new value. `None` removes it.
        value: Option<String>,
    },
    /// Add a constraint.
    #[non_exhaustive]
    Add {
        /// Its id.
        id: String,
        /// What it says.
        constraint: NewConstraint,
    },
    /// Clean up the failures of a resource on all nodes.
    CleanupEverywhere {
        /// The resource.
        resource: String,
    },
    /// End all moves and bans of a resource.
    ClearMoves {
        /// The resource.
        resource: String,
    },
    /// Count a lost node as fenced.
    ConfirmOff {
        /// The node.
        node: String,
    },
    /// Make several changes that help only together.
    Several {
        /// The changes, in their order.
        measures: Vec<Measure>,
    },
}

impl Measure {
    /// Returns the CIB after the change. Nothing changes if the element to change is missing.
    #[must_use]
    pub fn carry_out(&self, cib: &Cib, settings: &Settings) -> Cib {
        let mut changed = cib.clone();
        self.apply(&mut changed, &schedule_stored(cib, settings).run.cluster);
        changed
    }

    /// The single changes that it consists of.
    pub(crate) fn steps(&self) -> &[Self] {
        match self {
            Self::Several { measures } => measures,
            single => std::slice::from_ref(single),
        }
    }

    /// Sets a meta-attribute of a template.
    #[doc(hidden)]
    #[must_use]
    pub fn in_template(template: &str, name: &str, value: &str) -> Self {
        Self::SetValue { owner: template.to_owned(), list: ValueList::Meta, name: name.to_owned(), value: Some(value.to_owned()) }
    }

    /// Removes a node attribute that lasts until the next boot.
    #[doc(hidden)]
    #[must_use]
    pub fn without_transient(node: &str, name: &str) -> Self {
        Self::SetTransient { node: node.to_owned(), name: name.to_owned(), value: None }
    }

    pub(crate) fn apply(&self, changed: &mut Cib, cluster: &Cluster) {
        match self {
            Measure::SetValue { owner, list, name, value } => set_value(changed, owner, *list, name, value.as_deref()),
            Measure::SetTransient { node, name, value } => set_transient(changed, node, name, value.as_deref()),
            Measure::Add { id, constraint } => constraint.add_to(changed, id),
            Measure::Several { measures } => measures.iter().for_each(|step| step.apply(changed, cluster)),
            Measure::Change { change } => change.apply(changed, cluster),
            Measure::CleanupEverywhere { resource } => {
                for (_, node) in cluster.nodes.iter() {
                    Change::Cleanup { resource: resource.clone(), node: node.name.clone() }.apply(changed, cluster);
                }
            }
            Measure::ClearMoves { resource } => {
                let own = moves(changed.root()).filter(|found| found.resource == resource);
                for constraint in own.map(|found| found.element.element_id()).collect::<Vec<_>>() {
                    changed.tree_mut().remove(constraint);
                }
            }
            Measure::ConfirmOff { node } => {
                let mut section = StatusSection::new(changed, false);
                if let Ok(state) = section.node_state(node, None) {
                    section.set_membership(state, false, ORIGIN);
                    section.forget(state);
                }
                section.finish();
            }
            Measure::ActivateTicket { ticket } => {
                Change::Grant { ticket: ticket.clone() }.apply(changed, cluster);
            }
            Measure::SetOption { name, value } => set_option(changed, name, value),
            Measure::SetDefault { name, value } => set_default(changed, name, value),
            Measure::SetMeta { resource, name, value } => set_meta_attribute(changed, resource, name, value),
            Measure::StopChecks { constraint, cleanup } => {
                let found =
                    changed.section("constraints").and_then(|section| section.children().find(|at| at.id() == Some(constraint)));
                if let Some(id) = found.map(ElementRef::element_id) {
                    changed.tree_mut().set(id, "resource-discovery", "never");
                }
                cleanup.apply(changed, cluster);
            }
            Measure::SetPriorities { priorities } => {
                for (resource, priority) in priorities {
                    set_meta_attribute(changed, resource, "priority", &priority.to_string());
                }
            }
            Measure::SetPromotionScore { resource, node, score } => {
                let mut section = StatusSection::new(changed, false);
                if let Ok(state) = section.node_state(node, None) {
                    section.put_transient_attribute(state, &format!("master-{resource}"), &score.to_string());
                }
                section.finish();
            }
        }
    }
}

fn set_option(cib: &mut Cib, name: &str, value: &str) {
    set_in(cib, "crm_config", "cluster_property_set", name, value);
}

fn set_default(cib: &mut Cib, name: &str, value: &str) {
    set_in(cib, "rsc_defaults", "meta_attributes", name, value);
}

/// Sets a value wherever a section has it, or else in a new set.
fn set_in(cib: &mut Cib, section_name: &str, set: &str, name: &str, value: &str) {
    let section = section(cib, section_name);
    let is_it = |at: &ElementRef<'_>| at.name() == "nvpair" && at.attr("name") == Some(name);
    let pairs: Vec<ElementId> = cib.element(section).descendants().filter(is_it).map(ElementRef::element_id).collect();
    let tree = cib.tree_mut();
    if pairs.is_empty() {
        Sets::of(tree, section, set).with_new_id("pengine-trial-options").add(&[(name, value)]);
    }
    pairs.into_iter().for_each(|pair| tree.set(pair, "value", value));
}
