//! Explains a node: its state with the causes, and what comes and goes.

use crate::analysis::kept_primaries::KeptPrimaries;
use crate::cib::Cib;
use crate::model::{ResourceId, Settings};
use crate::schedule;

use super::super::context::{ExplainContext, with_causes};
use super::super::{FORMAT, NodeCondition, Part, Unknown, Verdict};
use super::{Chain, Tool, Wait};

/// Why a node is in its state, and what happens on it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct NodeDiagnosis {
    /// [`FORMAT`].
    pub format: u32,
    /// The node.
    pub node: String,
    /// Whether it can run resources.
    pub condition: NodeCondition,
    /// Whether the other nodes are in contact with it.
    pub is_member: bool,
    /// Whether the plan fences it.
    pub is_fenced: bool,
    /// Why it is fenced, or can't run resources.
    pub chains: Vec<Chain>,
    /// Whether its fencing is possible.
    pub waits: Vec<Wait>,
    /// The primitives that run there, or will.
    pub parts: Vec<Part>,
    /// The program that commands in the text are for.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub tool: Tool,
}

/// Explains a node.
///
/// # Errors
///
/// If there is no such node.
pub fn diagnose_node(cib: &Cib, settings: &Settings, name: &str) -> Result<NodeDiagnosis, Unknown> {
    let kept = KeptPrimaries::of_own_cluster(cib, settings);
    let settings = with_causes(settings);
    let schedule = schedule(kept.as_ref().map_or(cib, |kept| &kept.cib), &settings);
    let context = ExplainContext { holds: kept.as_ref().map_or(&[], |kept| &kept.holds), ..ExplainContext::of(&schedule) };
    let (run, node) = (context.run, context.node(name)?);
    let is_there =
        |&at: &ResourceId| run[at].is_primitive() && (run[at].active_on.contains(&node) || run[at].assigned == Some(node));
    Ok(NodeDiagnosis {
        format: FORMAT,
        node: context.node_name(node),
        condition: context.condition(node),
        is_member: run[node].online,
        is_fenced: context.fencing_of(node).is_some_and(|action| context.verdict_of(action) == Verdict::Planned),
        chains: context.chains_of_node(node),
        waits: context.fencing_waits(run[node].unclean.then_some(node).into_iter().collect()),
        parts: run.cluster.all_resources().into_iter().filter(is_there).map(|leaf| context.part(leaf)).collect(),
        tool: Tool::of(cib),
    })
}
