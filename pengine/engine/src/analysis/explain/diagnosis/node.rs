//! Explains a node: its state with the causes, and what comes and goes.

use super::super::context::{ExplainContext, with_causes};
use super::super::{FORMAT, NodeCondition, Part, Unknown, Verdict};
use super::{Chain, Observation, Tool, Troubles, Wait};
use crate::analysis::careful::{Policy, decide, is_cordoned};
use crate::cib::Cib;
use crate::model::{ResourceId, Role, Settings, Task};
use crate::schedule::Snapshot;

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
    /// Whether it keeps its resources, and gets no new ones.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "std::ops::Not::not"))]
    pub is_cordoned: bool,
    /// Why it is fenced, or can't run resources.
    pub chains: Vec<Chain>,
    /// Whether its fencing is possible, and what keeps its resources from leaving.
    pub waits: Vec<Wait>,
    /// The primitives that run there, or will.
    pub parts: Vec<Part>,
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Vec::is_empty"))]
    pub(crate) observations: Vec<Observation>,
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub(crate) troubles: Troubles,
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
    let settings = with_causes(settings);
    let schedule = decide(cib, &settings, Policy::of(cib));
    let blocked = schedule.blocked_changes();
    let context = ExplainContext::of(&schedule);
    let (run, node) = (context.run, context.node(name)?);
    let name = &run[node].name;
    let all = run.cluster.all_resources().into_iter().filter(|&at| run[at].is_primitive());
    let all = all.map(|leaf| (leaf, context.planned_part(leaf)));
    let (leaves, parts): (Vec<_>, _) =
        all.filter(|(_, part)| part.active_on.contains(name) || part.assigned_to.as_ref() == Some(name)).unzip();
    let mut waits = context.fencing_waits(run[node].unclean.then_some(node).into_iter().collect());
    let leaving = leaves.iter().filter(|&&leaf| run[leaf].active_on.contains(&node) && !run[node].is_available());
    waits.extend(leaving.flat_map(|&leaf| context.obstacles(leaf, blocked.clone())));
    // The plan takes a remote node for online as soon as it has chosen a host for the connection.
    let is_unconnected = run[node].is_remote_kind() && !run[node].unclean && {
        let before = Snapshot::read(cib, &settings).run;
        before.cluster.node_named(name).is_some_and(|node| !before[node].online)
    };
    let chains = context.chains_of_node(node);
    Ok(NodeDiagnosis {
        format: FORMAT,
        node: context.node_name(node),
        condition: if is_unconnected { NodeCondition::Offline } else { context.condition(node) },
        is_member: run[node].online && !is_unconnected,
        is_fenced: context.fencing_of(node).is_some_and(|action| context.verdict_of(action) == Verdict::Planned),
        is_cordoned: Policy::of(cib) == Policy::Careful && is_cordoned(&run.cluster, node),
        observations: context.observations_of_node(node, &chains),
        chains,
        waits,
        parts,
        troubles: context.troubles(&leaves),
        tool: Tool::of(cib),
    })
}

impl ExplainContext<'_, '_> {
    /// A primitive now and after the actions that can run. Its assignment alone says only where it should be.
    fn planned_part(&self, leaf: ResourceId) -> Part {
        let part = self.part(leaf);
        let has = |task: Task| self.run.plan.with_task(leaf, task).iter().any(|&id| self.is_step(id));
        match (has(Task::Start) || has(Task::MigrateFrom), has(Task::Stop)) {
            (true, _) => part,
            (false, true) if part.active_on.len() == 1 => Part { assigned_to: None, next_role: Role::Stopped, ..part },
            (false, true) => part,
            (false, false) => {
                let next_role = if has(Task::Promote) || has(Task::Demote) { part.next_role } else { part.role };
                Part { assigned_to: part.active_on.first().cloned(), next_role, ..part }
            }
        }
    }
}
