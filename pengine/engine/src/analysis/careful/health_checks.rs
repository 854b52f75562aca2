//! Gives the health checks of a resource to its monitors, and to the operations that are complete only when these pass (EXEC-40).
//!
//! They travel as meta-attributes, which no digest includes. Probes get none, so a service that is ill is never taken for stopped.

use super::{Plan, StepWork};
use crate::cib::HealthCheck;
use crate::model::{Op, Resource, ResourceId, Role, SchedulerState, Task, op_element};
use crate::plan::recurring::{is_for_role, recurs, role_of};
use crate::schedule::Schedule;

impl Schedule<'_> {
    /// `plan` has all steps, which are in the order of the chosen actions.
    pub(super) fn with_health_checks(&self, mut plan: Plan) -> Plan {
        for (step, &action) in plan.steps.iter_mut().zip(&self.selection.chosen) {
            let (StepWork::Call(call), Some(resource)) = (&mut step.work, self.run[action].resource) else { continue };
            // Any meta-attribute reaches the call. Somebody who may only set those must not get a command run as root.
            call.parameters.retain(|(name, _)| HealthCheck::ALL.iter().all(|kind| **name != *kind.parameter()));
            let monitors = monitors_for(&self.run, resource, &call.action, call.interval_ms);
            for kind in HealthCheck::ALL {
                if let Some(value) = monitors.iter().find_map(|monitor| setting_of(&self.run, monitor, kind)) {
                    call.parameters.push((kind.parameter().into(), value.into()));
                }
            }
        }
        plan
    }
}

/// The monitors whose checks an operation has to pass.
fn monitors_for<'r>(run: &'r SchedulerState<'_>, resource: ResourceId, action: &str, interval_ms: u32) -> Vec<&'r Op> {
    let Resource { ops, fencing_device, is_connection, .. } = &run[resource];
    let started = if run.cluster.is_promotable(resource) { Role::Unpromoted } else { Role::Started };
    let is_meant = |op: &&Op| match action {
        "monitor" => op.interval_ms == interval_ms && role_of(op) != Some(Role::Stopped),
        "start" | "migrate_from" => is_for_role(op, started),
        "promote" => is_for_role(op, Role::Promoted),
        _ => false,
    };
    let monitors = ops.iter().filter(|op| !fencing_device && !is_connection && op.task == Task::Monitor && recurs(op));
    monitors.filter(is_meant).collect()
}

/// The crm language makes it a parameter of the operation, unless it follows `op_meta`.
fn setting_of<'r>(run: &'r SchedulerState<'_>, monitor: &Op, kind: HealthCheck) -> Option<&'r str> {
    let mut pairs = op_element(run, monitor.element).children().flat_map(|set| set.children_named("nvpair"));
    pairs.find(|pair| pair.attr("name") == Some(kind.setting()))?.attr("value")
}
