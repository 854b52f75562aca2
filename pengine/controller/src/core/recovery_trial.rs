//! Finds out what the cluster would do if some monitors failed now (EXEC-33).

use std::collections::BTreeSet;

use pengine::agent::NOT_RUNNING;
use pengine::careful::{Plan, PlanStep, Policy, Verb, decide};
use pengine::{NodeMembership, NodeState};

use super::{CallEnd, CallResult, Digests, Document, Now, Operation, RecordedResult, StateChange, base_name};

/// The exit status for an error without a known cause.
const GENERIC_ERROR: i32 = 1;

/// Whether the cluster would only restart resources in place, if these monitors found theirs stopped.
pub(crate) fn would_only_restart(document: &Document, now: Now, monitors: &[&Operation]) -> bool {
    let mut document = document.clone();
    for &monitor in monitors {
        let mut operation = monitor.clone();
        operation.count_any_failure();
        let (reason, output) = Default::default();
        let result = CallResult { end: CallEnd::Exited, exit_status: NOT_RUNNING, reason, output, exec_ms: 0, queue_ms: 0 };
        let recorded = RecordedResult { operation, result, digests: Digests::default(), at: now.epoch_s };
        document.apply(&StateChange::Result(Box::new(recorded)));
    }
    let members = document.online_members();
    let membership = members.iter().map(|member| NodeMembership::new(&member.name, NodeState::Online)).collect();
    let settings = pengine::Settings { now: now.epoch_s, membership, ..pengine::Settings::default() };
    let plan = decide(document.cib(), &settings, Policy::Careful).to_plan();
    let (stops, starts) = (places(&plan, Verb::Stop), places(&plan, Verb::Start));
    // A blocked or unmanaged resource has no steps at all.
    let is_restarted = |monitor: &&Operation| starts.contains(&(base_name(&monitor.resource), monitor.node.as_str()));
    plan.steps.iter().all(may_belong_to_restart) && stops.is_subset(&starts) && monitors.iter().all(is_restarted)
}

/// Whether the scheduler reacts to a failed monitor as it did in the trial. Other results may ban or stop the resource.
pub(crate) fn is_like_trial(result: &CallResult) -> bool {
    result.end == CallEnd::Exited && matches!(result.exit_status, NOT_RUNNING | GENERIC_ERROR)
}

fn may_belong_to_restart(step: &PlanStep) -> bool {
    match step.verb {
        Verb::Start | Verb::Stop | Verb::Monitor | Verb::Notify | Verb::Other => true,
        // The agent of a primary that restarts withdraws its promotion score, so another node takes over whatever the plan says.
        Verb::Promote | Verb::Demote => false,
        Verb::Migrate | Verb::Shutdown | Verb::Fence => false,
    }
}

/// The primitives and nodes for which agents are called with a verb.
fn places(plan: &Plan, verb: Verb) -> BTreeSet<(&str, &str)> {
    plan.calls_of(verb).filter_map(|step| Some((step.primitive(), step.node()?))).collect()
}
