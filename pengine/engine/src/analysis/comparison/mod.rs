//! Compares our transition with the graph that another scheduler made from the same CIB.
//!
//! The graphs are the same if they have the same actions, with the same instructions and the same order. Numbers don't count, and nor
//! does the version of the feature set. Older versions of Pacemaker write some parts in another way. Such differences are
//! [`KnownDifference`]s.

mod graph;
#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;

use std::collections::BTreeSet;
use std::fmt;

pub use graph::GraphError;

use crate::transition::Transition;
use graph::{ComparedGraph, Content};

/// The differences between two graphs.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Comparison {
    /// The differences that matter. Empty if both schedulers decide the same.
    pub differences: Vec<Difference>,
    /// What older versions of Pacemaker are known to write in another way, and that has no effect.
    pub known: Vec<KnownDifference>,
}

impl Comparison {
    /// Whether both schedulers decide the same.
    #[must_use]
    pub fn agrees(&self) -> bool {
        self.differences.is_empty()
    }
}

/// An action of a graph.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Step {
    /// Its key, such as `web_start_0`.
    pub action: String,
    /// Its node, if it has one.
    pub node: Option<String>,
}

impl fmt::Display for Step {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.node {
            Some(node) => write!(out, "{} on {node}", self.action),
            None => out.write_str(&self.action),
        }
    }
}

/// A difference between two graphs.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
pub enum Difference {
    /// Only our graph has this action.
    OnlyOurs {
        /// The action.
        step: Step,
    },
    /// Only the other graph has this action.
    OnlyTheirs {
        /// The action.
        step: Step,
    },
    /// The action waits for other actions.
    Order {
        /// The action.
        step: Step,
        /// It waits for these only in our graph.
        only_ours: Vec<Step>,
        /// It waits for these only in the other graph.
        only_theirs: Vec<Step>,
    },
    /// The action has another parameter or setting.
    Value {
        /// The action. `None` is the transition itself.
        step: Option<Step>,
        /// The name of the parameter or setting.
        name: String,
        /// Its value in our graph.
        ours: Option<String>,
        /// Its value in the other graph.
        theirs: Option<String>,
    },
}

/// What older versions of Pacemaker write in another way than 3.0.2.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
pub enum KnownDifference {
    /// Fencing actions also have the attributes of their node.
    FencingHasNodeAttributes,
}

impl fmt::Display for KnownDifference {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(match self {
            Self::FencingHasNodeAttributes => "an older Pacemaker also adds the attributes of the node to fencing actions",
        })
    }
}

/// Compares our transition with another scheduler's graph, which is XML.
///
/// # Errors
///
/// [`GraphError`]: the text is no transition graph.
pub fn compare(ours: &Transition, theirs: &str) -> Result<Comparison, GraphError> {
    let theirs = ComparedGraph::parse(theirs)?;
    let ours = ComparedGraph::of(ours);
    let mut found = Comparison::default();
    found.add_values(None, &ours.settings, &theirs.settings);
    let steps: BTreeSet<&Step> = ours.actions.keys().chain(theirs.actions.keys()).collect();
    for step in steps {
        match (ours.actions.get(step), theirs.actions.get(step)) {
            (Some(one), Some(other)) => found.add_action(step, one, other),
            (Some(_), None) => found.differences.push(Difference::OnlyOurs { step: step.clone() }),
            (None, _) => found.differences.push(Difference::OnlyTheirs { step: step.clone() }),
        }
    }
    Ok(found)
}

impl Comparison {
    fn add_action(&mut self, step: &Step, ours: &Content, theirs: &Content) {
        let missing = |these: &BTreeSet<Step>, those: &BTreeSet<Step>| these.difference(those).cloned().collect::<Vec<_>>();
        let (only_ours, only_theirs) = (missing(&ours.inputs, &theirs.inputs), missing(&theirs.inputs, &ours.inputs));
        if !only_ours.is_empty() || !only_theirs.is_empty() {
            self.differences.push(Difference::Order { step: step.clone(), only_ours, only_theirs });
        }
        self.add_values(Some(step), &ours.values, &theirs.values);
    }

    fn add_values(&mut self, step: Option<&Step>, ours: &graph::Values, theirs: &graph::Values) {
        let names: BTreeSet<&String> = ours.keys().chain(theirs.keys()).collect();
        for name in names {
            let (one, other) = (ours.get(name), theirs.get(name));
            if one == other {
                continue;
            }
            let is_fencing = step.is_some_and(|step| step.action.starts_with("stonith-"));
            if is_fencing && one.is_none() && name.starts_with("CRM_meta_") {
                self.add_known(KnownDifference::FencingHasNodeAttributes);
                continue;
            }
            let (step, name) = (step.cloned(), name.clone());
            self.differences.push(Difference::Value { step, name, ours: one.cloned(), theirs: other.cloned() });
        }
    }

    fn add_known(&mut self, known: KnownDifference) {
        if !self.known.contains(&known) {
            self.known.push(known);
        }
    }
}
