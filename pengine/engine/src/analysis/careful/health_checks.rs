//! Gives the health checks of a resource to its monitors, and to the operations that are complete only when these pass (EXEC-40).
//!
//! They travel as meta-attributes, which no digest includes. Probes get none, so a service that is ill is never taken for stopped.

use std::collections::BTreeSet;

use super::{Plan, StepWork};
use crate::actions::known_operation_settings;
use crate::cib::{HealthCheck, parse_timeout_ms};
use crate::model::{ActionKey, Op, Resource, ResourceId, Role, SchedulerState, Task, op_element};
use crate::plan::recurring::{is_for_role, recurs, role_of};
use crate::schedule::Schedule;

impl Schedule<'_> {
    /// `plan` has all steps, which are in the order of the chosen actions.
    pub(super) fn with_health_checks(&self, mut plan: Plan) -> Plan {
        for (step, &action) in plan.steps.iter_mut().zip(&self.selection.chosen) {
            let (StepWork::Call(call), Some(resource)) = (&mut step.work, self.run[action].resource) else { continue };
            // Any meta-attribute reaches the call. Somebody who may only set those must not get a command run as root.
            call.parameters.retain(|(name, _)| !is_of_check(name));
            let monitors = monitors_for(&self.run, resource, &call.action, call.interval_ms);
            for kind in HealthCheck::ALL {
                let values: BTreeSet<&str> = monitors.iter().filter_map(|monitor| setting_of(&self.run, monitor, kind)).collect();
                for (at, value) in values.into_iter().enumerate() {
                    let suffix = if at == 0 { String::new() } else { format!("_{at}") };
                    call.parameters.push((format!("{}{suffix}", kind.parameter()).into(), value.into()));
                }
            }
            if let Some(timeout_ms) = monitors.iter().filter_map(|monitor| timeout_of(&self.run, resource, monitor)).max() {
                call.parameters.push((HealthCheck::TIMEOUT.into(), timeout_ms.to_string().into()));
            }
        }
        plan
    }
}

fn is_of_check(parameter: &str) -> bool {
    [HealthCheck::TIMEOUT, HealthCheck::UNPROVEN].contains(&parameter)
        || HealthCheck::ALL.iter().any(|kind| parameter.starts_with(kind.parameter()))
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
    let has_check = |op: &&Op| HealthCheck::ALL.into_iter().any(|kind| setting_of(run, op, kind).is_some());
    monitors.filter(is_meant).filter(has_check).collect()
}

/// The timeout of a monitor in milliseconds, if somebody has configured it.
fn timeout_of(run: &SchedulerState<'_>, resource: ResourceId, monitor: &Op) -> Option<u32> {
    let key = ActionKey::recurring(Task::Monitor, monitor.interval_ms);
    match known_operation_settings(run, resource, key, Task::Monitor).map(|id| &run.plan.operations[id]) {
        Some(settings) => (!settings.has_default_timeout).then_some(settings.timeout_ms),
        // The monitor of a replica is not planned for an instance that is promoted right after its start.
        None => op_element(run, monitor.element).attr("timeout").map(parse_timeout_ms),
    }
}

/// The crm language makes it a parameter of the operation, unless it follows `op_meta`.
fn setting_of<'r>(run: &'r SchedulerState<'_>, monitor: &Op, kind: HealthCheck) -> Option<&'r str> {
    let mut pairs = op_element(run, monitor.element).children().flat_map(|set| set.children_named("nvpair"));
    pairs.find(|pair| pair.attr("name") == Some(kind.setting()))?.attr("value")
}
