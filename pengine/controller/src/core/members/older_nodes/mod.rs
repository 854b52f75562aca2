//! The recovery from a crash beside nodes before version 0.1.3, and from a memo of theirs (NODE-53).
//!
//! Those versions drop the history of the node, probe it, and put back what they have kept aside. Where the CIB keeps the node's state, no
//! restart gets to the stage `Probing`, and nothing here has any effect.

mod kept_state;
mod memo;

use std::collections::BTreeSet;

use pengine::base_name;
use pengine::careful::{Plan, PlanStep};

pub(super) use self::kept_state::kept_state;
pub(in crate::core) use self::kept_state::{follow_state_change, kept_remote, restore_after_probe, restore_attributes};
pub use self::memo::OlderMemo;
use super::restarts::{boot_of, nodes_where, set_stage};
use crate::core::context::Context;
use crate::core::shared::RestartStage;

/// Gives the nodes their attributes back whose daemons have returned. Without its promotion scores, or the attributes that
/// location rules test, a node would lose its services after all.
pub(super) fn welcome_daemons(context: &mut Context) {
    let mut returned = context.members.take_kept_states();
    for (node, restart) in context.shared.restarts.clone() {
        if let RestartStage::Awaited { boot, kept, .. } = restart.stage
            && context.members.online().has(&node)
            && boot == boot_of(context, &node)
        {
            // Unlike the node's own memo, this has the cleanups that came during the wait.
            returned.insert(node, kept);
        }
    }
    for (node, mut kept) in returned {
        restore_attributes(context, &node, &mut kept);
        set_stage(context, &node, RestartStage::Probing { kept });
    }
}

/// The nodes whose daemons have returned, and where the cluster has yet to find out what runs.
pub(in crate::core) fn returned_daemons(context: &Context) -> BTreeSet<String> {
    nodes_where(context, |stage| matches!(stage, RestartStage::Probing { .. }))
}

/// Those of them whose probes are planned or running. The others have recovered.
pub(in crate::core) fn nodes_being_probed(context: &mut Context, plan: &Plan) -> BTreeSet<String> {
    let is_probed = |node: &String| {
        plan.steps.iter().any(|step| step.is_probe() && step.node() == Some(node))
            || context.commands.operations().any(|open| open.is_probe() && open.node == *node)
    };
    let (probed, recovered): (BTreeSet<String>, _) = returned_daemons(context).into_iter().partition(is_probed);
    recovered.iter().for_each(|node| set_stage(context, node, RestartStage::Over));
    probed
}

/// The probes on these nodes of the resources that are merely connected to a busy one. They would count as stopped for as long as its
/// agent works. None if there are no such probes.
pub(in crate::core) fn probes_beside_agents(whole: &Plan, returned: &BTreeSet<String>, busy: &[&str]) -> Option<Plan> {
    if returned.is_empty() || busy.is_empty() {
        return None;
    }
    let is_wanted = |step: &PlanStep| {
        let is_busy = busy.iter().any(|busy| base_name(busy) == step.primitive());
        step.is_probe() && step.node().is_some_and(|node| returned.contains(node)) && !is_busy
    };
    Some(whole.clone().without(|step| !is_wanted(step))).filter(|probes| !probes.steps.is_empty())
}
