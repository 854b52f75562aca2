//! Breaks a cycle in the scheduler's plan for a node that needs unfencing while it runs some resources and has not probed others.
//!
//! Its probes wait for the unfencing, which waits for its stops, which may wait for those probes. Each later plan has the same cycle.

use pengine::careful::{Plan, PlanStep};

/// Lets the probes that an unfencing waits for run without it (STON-36).
pub(super) fn without_unfencing_cycles(mut plan: Plan) -> Plan {
    let can_be_in_cycle = |step: &&PlanStep| !step.inputs.is_empty() && step.fencing().is_some_and(|order| order.unfences());
    for unfencing in plan.steps.iter().filter(can_be_in_cycle).map(|step| step.id).collect::<Vec<_>>() {
        let earlier = plan.inputs().reach(&[unfencing]);
        for probe in plan.steps.iter_mut().filter(|step| step.is_probe() && earlier.contains(&step.id)) {
            probe.inputs.retain(|&input| input != unfencing);
        }
    }
    plan
}
