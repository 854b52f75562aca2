//! The state of a cluster from its CIB alone, as Pacemaker has it.

use std::collections::{BTreeMap, BTreeSet};

use pengine::report::document::{self, PrimitiveStatus};
use pengine::report::exit_text;
use pengine::{Cib, Settings, Snapshot};
use pengine_control::{
    ClusterStatus, Health, NodeStatus, Problem, ProblemKind, ResourceStatus, TransitionState, TransitionStatus, Version,
};

use super::causes;
use crate::clock::{now, time_text};
use crate::links::service_id;

/// Reads the state of a cluster from a CIB. The console changes nothing there, so it has no remedies.
#[must_use]
pub fn state(cib: &Cib) -> (ClusterStatus, Health) {
    let settings = Settings { now: now(), ..Settings::default() };
    let status = Snapshot::read(cib, &settings).status();
    let root = |name: &str| cib.root().attr(name).unwrap_or_default();
    let number = |name: &str| root(name).parse().unwrap_or(0);
    let have_quorum = root("have-quorum") == "1";
    let problems = problems(&status, have_quorum);
    let state = ClusterStatus {
        nodes: status.nodes.iter().map(node).collect(),
        resources: status.primitives().into_iter().flat_map(resource).collect(),
        have_quorum,
        transition: TransitionStatus { state: TransitionState::Idle, ..TransitionStatus::default() },
        version: Version { admin_epoch: number("admin_epoch"), epoch: number("epoch"), num_updates: number("num_updates") },
        ..ClusterStatus::default()
    };
    (state, Health { problems, ..Health::default() })
}

/// The services that should run and can't, although nothing is known to be wrong with them.
pub(super) fn stopped(cib: &Cib, health: &Health) -> Vec<Problem> {
    let status = Snapshot::read(cib, &Settings { now: now(), ..Settings::default() }).status();
    let is_told = |name: &str| health.problems.iter().any(|problem| problem.subject == name);
    let is_meant = |at: &&&PrimitiveStatus| at.nodes.is_empty() && !at.disabled && at.managed && !at.maintenance && !at.orphaned;
    let primitives = status.primitives();
    let running: BTreeSet<&str> = primitives.iter().filter(|at| !at.nodes.is_empty()).map(|at| service_id(&at.name)).collect();
    let names = primitives.iter().filter(is_meant).map(|at| service_id(&at.name));
    causes::stopped(cib, names.filter(|name| !running.contains(name) && !is_told(name)))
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

fn problems(status: &document::ClusterStatus, have_quorum: bool) -> Vec<Problem> {
    let problem = |kind, subject: &str, text: String, cause: String| Problem {
        kind,
        subject: subject.to_owned(),
        text,
        cause,
        remedy: String::new(),
    };
    let mut problems = Vec::new();
    if !have_quorum {
        problems.push(problem(ProblemKind::NoQuorum, "", "the nodes that are here have no quorum".to_owned(), String::new()));
    }
    for node in status.nodes.iter().filter(|node| node.unclean) {
        let text = format!("{} has to be fenced before its services can run elsewhere", node.name);
        problems.push(problem(ProblemKind::UncleanNode, &node.name, text, String::new()));
    }
    // Only the newest failure of each service on each node is shown.
    let mut failures = BTreeMap::new();
    for failure in status.failed_actions.iter().flatten() {
        let suffix = format!("_{}_{}", failure.operation, failure.interval_ms);
        failures.insert((failure.key.strip_suffix(&suffix).unwrap_or(&failure.key), &failure.node), failure);
    }
    for ((service, node), failure) in failures {
        let text = format!("the {} of {service} failed on {node}", pengine::report::operation_name(&failure.operation));
        let at = failure.last_change.map(|at| format!(" at {}", time_text(at))).unwrap_or_default();
        let reason = failure.exit_reason.as_deref().filter(|reason| !reason.is_empty()).map(|reason| format!(": {reason}"));
        let cause = format!("{}{}{at}", exit_text(failure.exit_status), reason.unwrap_or_default());
        problems.push(problem(ProblemKind::FailedResource, service, text, cause));
    }
    problems
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_service_that_fits_nowhere_is_a_problem_with_its_cause() {
        let cib = Cib::parse(include_str!("../../../fixtures/utilization-utilization/cib.xml")).unwrap();
        let found = stopped(&cib, &Health::default());
        let told: Vec<(&str, &str)> = found.iter().map(|problem| (problem.subject.as_str(), problem.cause.as_str())).collect();
        let cause = "vm4 can't be on n1: it needs 9 of memory, and 0 is free; vm1 uses 2, vm3 uses 2; \
                     vm4 can't be on n2: it needs 9 of memory, and 8 is free; vm2 uses 2";
        assert_eq!(told, [("vm4", cause)]);
    }
}
