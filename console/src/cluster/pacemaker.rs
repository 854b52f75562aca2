//! The state of a cluster from its CIB alone, as Pacemaker has it.

use pengine::wanted::Circumstances;
use pengine::{Cib, Settings, Snapshot};
use pengine_control::{ClusterStatus, Health};
use pengine_controller::verdict::reply::to_reply;
use pengine_controller::verdict::{Verdict, status_of};

use crate::clock::now;

/// Reads the state of a cluster from a CIB. The console changes nothing there, so it has no remedies.
#[must_use]
pub fn state(cib: &Cib) -> (ClusterStatus, Health) {
    (status(cib), to_reply(&verdict(cib)).0)
}

pub(super) fn verdict(cib: &Cib) -> Verdict {
    let mut verdict = Verdict::of(cib, &Settings { now: now(), ..Settings::default() }, Circumstances::default());
    // The remedies are commands for pengined.
    verdict.drop_remedies();
    verdict
}

pub(super) fn status(cib: &Cib) -> ClusterStatus {
    let settings = Settings { now: now(), ..Settings::default() };
    status_of(cib, &Snapshot::read(cib, &settings).with_all_failures().status())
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
