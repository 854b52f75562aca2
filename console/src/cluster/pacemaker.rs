//! The state of a cluster from its CIB alone, as Pacemaker has it.

use pengine::report::document::{self, PrimitiveStatus};
use pengine::wanted::Circumstances;
use pengine::{Cib, Settings, Snapshot};
use pengine_control::{ClusterStatus, Health, NodeStatus, ResourceStatus, TransitionState, TransitionStatus, Version};
use pengine_controller::verdict::Verdict;
use pengine_controller::verdict::compat::to_reply;

use crate::clock::now;

/// Reads the state of a cluster from a CIB. The console changes nothing there, so it has no remedies.
#[must_use]
pub fn state(cib: &Cib) -> (ClusterStatus, Health) {
    (status(cib), to_reply(&verdict(cib)).0)
}

pub(super) fn verdict(cib: &Cib) -> Verdict {
    let mut verdict = Verdict::of(cib, &Settings { now: now(), ..Settings::default() }, Circumstances::default());
    // The remedies are commands for pengined.
    verdict.retain(|issue| {
        issue.remedy = None;
        true
    });
    verdict
}

pub(super) fn status(cib: &Cib) -> ClusterStatus {
    let settings = Settings { now: now(), ..Settings::default() };
    let status = Snapshot::read(cib, &settings).with_all_failures().status();
    let root = |name: &str| cib.root().attr(name).unwrap_or_default();
    let number = |name: &str| root(name).parse().unwrap_or(0);
    let have_quorum = root("have-quorum") == "1";
    ClusterStatus {
        nodes: status.nodes.iter().map(node).collect(),
        resources: status.primitives().into_iter().flat_map(resource).collect(),
        have_quorum,
        transition: TransitionStatus { state: TransitionState::Idle, ..TransitionStatus::default() },
        version: Version { admin_epoch: number("admin_epoch"), epoch: number("epoch"), num_updates: number("num_updates") },
        ..ClusterStatus::default()
    }
}

fn node(node: &document::NodeStatus) -> NodeStatus {
    NodeStatus {
        name: node.name.clone(),
        online: node.online,
        standby: node.standby || node.standby_on_fail,
        maintenance: node.maintenance,
        dc: node.is_dc,
        unclean: node.unclean,
    }
}

fn resource(primitive: &PrimitiveStatus) -> Vec<ResourceStatus> {
    let at = |node: Option<String>| ResourceStatus {
        id: primitive.name.clone(),
        agent: primitive.agent.clone(),
        role: primitive.role.as_str().to_owned(),
        node,
        managed: primitive.managed,
        failed: primitive.failed,
        blocked: primitive.blocked,
        pending: None,
    };
    if primitive.nodes.is_empty() {
        return vec![at(None)];
    }
    primitive.nodes.iter().map(|node| at(Some(node.name.clone()))).collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_service_that_fits_nowhere_is_a_problem_with_its_cause() {
        let cib = Cib::parse(include_str!("../../../fixtures/utilization-utilization/cib.xml")).unwrap();
        let found = state(&cib).1.problems;
        let told: Vec<(&str, &str)> = found.iter().map(|problem| (problem.subject.as_str(), problem.cause.as_str())).collect();
        let cause = "vm4 can't be on n1: it needs memory=9, but the node has only 0 left ('vm1' uses 2, 'vm3' uses 2); \
                     vm4 can't be on n2: it needs memory=9, but the node has only 8 left ('vm2' uses 2)";
        assert_eq!(told, [("vm4", cause)]);
    }
}
