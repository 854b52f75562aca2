//! Why a resource leaves its node, if the plan itself gives no reason: the state of the node, a failure, or a constraint.

use crate::analysis::reason::ReasonNote;
use crate::model::{Cluster, NodeId, ResourceId};

/// Finds the reason why a resource can't stay on a node.
#[must_use]
pub fn why_it_leaves(cluster: &Cluster, resource: ResourceId, node: NodeId) -> Option<ReasonNote> {
    let note = |kind: &'static str, text: String| Some(ReasonNote { kind, text });
    let name = &cluster[node].name;
    let state = &cluster[node];
    match () {
        () if state.unclean && state.online => return note("node_lost", format!("{name} has to be fenced")),
        () if !state.online => return note("node_lost", format!("{name} is not online")),
        () if state.shutting_down => return note("node_shutdown", format!("{name} shuts down")),
        () if state.standby => return note("node_standby", format!("{name} is in standby")),
        () if state.maintenance => return note("node_maintenance", format!("{name} is in maintenance")),
        () => {}
    }
    let mut around = cluster.ancestry(resource);
    if around.any(|at| cluster[at].meta("target-role").is_some_and(|role| role.eq_ignore_ascii_case("stopped"))) {
        return note("target_role", "it has to be stopped (target-role)".to_owned());
    }
    if cluster[resource].failed {
        return note("failed", format!("it failed on {name}"));
    }
    let locations = cluster.ancestry(resource).flat_map(|at| &cluster[at].locations).map(|&id| &cluster[id]);
    let bans = |nodes: &[(NodeId, crate::cib::Score)]| nodes.iter().any(|&(at, score)| at == node && score.is_minus_infinite());
    if let Some(ban) = locations.into_iter().find(|location| location.role.is_none() && bans(&location.nodes)) {
        return match ban.is_health {
            true => note("node_health", format!("the health of {name} is bad")),
            // The cluster has made this ban itself, so nobody would find it in the configuration.
            false if ban.precaution.is_some() => {
                note("location", format!("the cluster has chosen another node than {name} for it"))
            }
            false => note("location", format!("the constraint {} keeps it off {name}", ban.id)),
        };
    }
    let leads = |other: ResourceId| !cluster.assigned_nodes(other).contains(&node);
    let mut tied = cluster.ancestry(resource).flat_map(|at| &cluster[at].this_with).map(|&id| &cluster[id]);
    let with = tied.find(|tie| tie.score.is_infinite() && leads(tie.primary))?;
    note("colocation", format!("it has to be with {}", cluster[with.primary].id))
}
