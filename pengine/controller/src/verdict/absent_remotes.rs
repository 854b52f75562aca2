//! Says why a remote node is not connected.

use pengine::Cib;
use pengine::careful::Idleness;
use pengine::report::document::{ClusterStatus, NodeType};
use pengine::wanted::{Hindrance, Restraint, Shortfall, Wanted};
use pengine_control::Failure;

use super::failures::reason_of;
use super::{Issue, IssueKind, Remedy};

/// The connection to a node in maintenance is planned, and not started before that ends (REMOTE-43). Neither is what would run there.
pub(super) fn name_maintenance(status: &ClusterStatus, shortfalls: &mut [Shortfall]) {
    let is_held = |name: &&String| status.nodes.iter().any(|node| node.name == **name && node.maintenance && !node.online);
    for Shortfall { resource, wanted, hindrance } in shortfalls.iter_mut().filter(|found| found.hindrance == Hindrance::Postponed)
    {
        let destination = if let Wanted::Start(node) = &*wanted { Some(node) } else { None };
        if let Some(node) = [&*resource].into_iter().chain(destination).find(is_held) {
            *hindrance = Hindrance::Held(resource.clone(), Restraint::NodeMaintenance(node.clone()));
        }
    }
}

/// Ending the maintenance of a node that is not connected gets it fenced, unless its daemon runs again.
pub(super) fn advise(status: &ClusterStatus, unconnected: &[String], issues: &mut [Issue]) {
    let is_at_risk = |name: &str| {
        status
            .nodes
            .iter()
            .any(|node| node.name == name && !node.online && (node.kind == NodeType::Remote || node.resources_running > 0))
    };
    for issue in issues.iter_mut().filter(|issue| !matches!(issue.what, IssueKind::BundleNodeMaintenance { .. })) {
        if let Some(Remedy::EndNodeMaintenance { node }) = &issue.remedy
            && is_at_risk(node)
        {
            issue.remedy = Some(Remedy::StartBeforeManaging { node: node.clone() });
        }
        issue.remedy.take_if(|remedy| !unconnected.is_empty() && *remedy == Remedy::end_of_cluster_maintenance());
    }
}

/// Names a node that is off once, in place of the failures of all cluster nodes that have tried to connect to it.
pub(super) fn issues(cib: &Cib, found: &[Issue]) -> Vec<Issue> {
    let states = cib.root().children_named("status").flat_map(|status| status.children_named("node_state"));
    let of_state = |state| {
        let idleness = Idleness::of(state).filter(|idleness| matches!(idleness, Idleness::Left | Idleness::Fenced))?;
        let node = state.attr("uname")?;
        let newest =
            found.iter().filter(|issue| issue.subject() == node).filter_map(failed_start).max_by_key(|failure| failure.at)?;
        let (was_fenced, reason) = (idleness == Idleness::Fenced, reason_of(newest).to_owned());
        Some(Issue::problem(IssueKind::AbsentRemote { node: node.to_owned(), was_fenced, reason }, Remedy::cleanup(node)))
    };
    states.filter_map(of_state).collect()
}

pub(super) fn failed_start(issue: &Issue) -> Option<&Failure> {
    match &issue.what {
        IssueKind::Failed { failure, .. } if failure.operation == "start" => Some(failure),
        _ => None,
    }
}
