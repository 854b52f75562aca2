//! Says why a remote node is not connected.

use pengine::Cib;
use pengine::careful::Idleness;
use pengine::report::document::{ClusterStatus, NodeType};
use pengine::wanted::{Hindrance, Restraint, Shortfall, Wanted};
use pengine_control::Failure;

use super::failures::reason_of;
use super::{Issue, IssueKind, Level, Remedy};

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
pub(super) fn advise_starting(status: &ClusterStatus, issues: &mut [Issue]) {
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
    }
}

/// Such a node is probably alive. So neither confirming that it is off, nor just ending the maintenance, is safe advice.
pub(super) fn name_unconnected(nodes: &[String], issues: &mut [Issue]) {
    for issue in issues.iter_mut().filter(|_| !nodes.is_empty()) {
        match &issue.what {
            IssueKind::UncleanNode { node, .. } if nodes.contains(node) => {
                let remedy = Remedy::ReachBeforeManaging { node: node.clone() };
                *issue = Issue::problem(IssueKind::UnconnectedRemote { node: node.clone() }, remedy);
            }
            IssueKind::Unmet(shortfall) if nodes.contains(&shortfall.resource) => issue.level = Level::Implied,
            _ => {}
        }
        issue.remedy.take_if(|remedy| *remedy == Remedy::end_of_cluster_maintenance());
    }
}

/// Names a node that is off once, and not for each cluster node that has failed to connect to it.
pub(super) fn summarize(cib: &Cib, issues: &mut Vec<Issue>) {
    for state in cib.root().children_named("status").flat_map(|status| status.children_named("node_state")) {
        let (Some(node), Some(idleness @ (Idleness::Left | Idleness::Fenced))) = (state.attr("uname"), Idleness::of(state))
        else {
            continue;
        };
        let own = issues.iter().filter(|issue| issue.subject() == node);
        let Some(newest) = own.filter_map(failed_start).max_by_key(|failure| failure.at) else { continue };
        let what = IssueKind::AbsentRemote {
            node: node.to_owned(),
            was_fenced: idleness == Idleness::Fenced,
            reason: reason_of(newest).to_owned(),
        };
        for issue in issues.iter_mut().filter(|issue| issue.subject() == node && failed_start(issue).is_some()) {
            issue.level = Level::Implied;
        }
        issues.push(Issue::problem(what, Remedy::cleanup(node)));
    }
}

fn failed_start(issue: &Issue) -> Option<&Failure> {
    match &issue.what {
        IssueKind::Failed { failure, .. } if failure.operation == "start" => Some(failure),
        _ => None,
    }
}
