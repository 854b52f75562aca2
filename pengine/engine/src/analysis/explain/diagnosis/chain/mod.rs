//! Chains of causes: from what happens to a resource or a node back to facts of the input.
//!
//! The engine records why each score and each action changes. A search follows these records backwards, from question to
//! question (`search.rs`). The other files each answer one kind of question.

mod actions;
mod colocations;
mod fact;
mod failures;
mod nodes;
mod places;
mod resources;
mod roles;
mod search;
mod settings;

pub use fact::{Chain, Effect, Fact, NodeEvent, Reach, Rule};

use super::super::Unknown;
use super::super::context::{ExplainContext, with_causes};
use crate::analysis::careful::{Policy, decide};
use crate::cib::Cib;
use crate::model::{NodeId, ResourceId, Settings};
use search::{Contest, Question, Search};

/// The greatest number of chains for one resource or node.
const MAX_CHAINS: usize = 256;

/// What to find the causes for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Subject<'n> {
    /// All changes and all fencing that the plan has, or wants and can't make. Each fact is named once.
    Plan,
    /// What happens to a resource, or why it doesn't run.
    Resource(&'n str),
    /// Why a node is fenced, or can't run resources.
    Node(&'n str),
}

/// Finds the chains of causes for each subject, with one plan.
///
/// # Errors
///
/// If there is no such resource or node.
pub fn chains(cib: &Cib, settings: &Settings, subjects: &[Subject<'_>]) -> Result<Vec<Vec<Chain>>, Unknown> {
    let settings = with_causes(settings);
    let schedule = decide(cib, &settings, Policy::of(cib));
    let context = ExplainContext::of(&schedule);
    let of_subject = |subject: &Subject<'_>| match *subject {
        Subject::Plan => Ok(context.chains_of_plan()),
        Subject::Resource(name) => Ok(context.chains_of_resource(context.resource(name)?)),
        Subject::Node(name) => Ok(context.chains_of_node(context.node(name)?)),
    };
    subjects.iter().map(of_subject).collect()
}

/// Why some resources are not on some nodes, with one plan. Unknown names have no causes.
#[cfg(feature = "check")]
pub(crate) fn chains_against(cib: &Cib, settings: &Settings, places: &[(&str, &str)]) -> Vec<Chain> {
    let settings = with_causes(settings);
    let schedule = decide(cib, &settings, Policy::of(cib));
    let context = ExplainContext::of(&schedule);
    let known = places.iter().filter_map(|(resource, node)| context.resource(resource).ok().zip(context.node(node).ok()));
    known.flat_map(|(resource, node)| context.chains_against(resource, &[node])).collect()
}

impl ExplainContext<'_, '_> {
    fn chains_of_plan(&self) -> Vec<Chain> {
        let cluster = &self.run.cluster;
        let nodes = cluster.node_order.iter().copied().filter(|&node| cluster[node].unclean).map(Question::Node);
        let changed = cluster.all_resources().into_iter().filter(|&at| cluster[at].is_primitive() && self.is_affected(at));
        Search::new(self, usize::MAX).answer(nodes.chain(changed.map(Question::Change)).collect())
    }

    /// The chains for a resource. Failures that the cluster has recovered from come last.
    pub(super) fn chains_of_resource(&self, resource: ResourceId) -> Vec<Chain> {
        let leaves = self.run.cluster.leaves(resource);
        let mut questions: Vec<Question> = leaves.iter().copied().map(Question::Change).collect();
        questions.extend(self.missing_primary(resource));
        questions.push(Question::Stays(resource));
        let mut chains = Search::new(self, MAX_CHAINS).answer(questions);
        for chain in self.recorded_failures(&leaves) {
            if chains.len() < MAX_CHAINS && !chains.iter().any(|known| known.fact == chain.fact) {
                chains.push(chain);
            }
        }
        chains
    }

    /// Why a resource is not on some nodes.
    pub(super) fn chains_against(&self, resource: ResourceId, nodes: &[NodeId]) -> Vec<Chain> {
        let rather = self.assigned(resource);
        Search::new(self, MAX_CHAINS)
            .answer(nodes.iter().map(|&node| Question::Off(Contest { resource, node, rather })).collect())
    }

    pub(super) fn chains_of_node(&self, node: NodeId) -> Vec<Chain> {
        Search::new(self, MAX_CHAINS).answer(vec![Question::Node(node), Question::Health(node)])
    }
}
