//! Forgets failures of resources, and records those that other programs report.

use std::collections::BTreeSet;

use pengine::careful::{Plan, PlanStep, StepWork, Verb, lasting_failure};
use pengine::record::{has_failed_stop, is_instance, remembers_failures};

use super::Executor;
use crate::core::attributes::{INFINITY, number, transient_attribute, transient_attributes};
use crate::core::context::Context;
use crate::core::document::base_name;
use crate::core::operation::REPORTED_FAILURE;
use crate::core::{CallEnd, CallResult, Digests, Operation, StateChange};
use crate::rejection::Rejection;

/// The reason of a failure that another program has reported.
const REPORTED: &str = "somebody has reported a failure";

/// How the transient attribute begins that keeps a reported failure until an operation has ended, also for the next coordinator.
const WAITING_FAILURE: &str = "pengine-reported-failure-";

/// Whether the scheduler takes the success of an operation as proof that the instance is healthy.
pub(super) fn hides_earlier_failure(operation: &Operation) -> bool {
    operation.is_reload() || matches!(operation.action.as_str(), "start" | "migrate_from" | "promote" | "demote")
}

impl Executor {
    /// Records a failure that no monitor has found (EXEC-13).
    pub fn fail_resource(&mut self, context: &mut Context, resource: &str, node: &str) -> Result<(), Rejection> {
        // The success of an operation that is under way would count as the recovery, so the failure is recorded after its result.
        let is_meant = |operation: &&Operation| {
            operation.node == node && is_instance(&operation.resource, resource) && hides_earlier_failure(operation)
        };
        let name =
            context.commands.operations().find(is_meant).map(|operation| format!("{WAITING_FAILURE}{}", operation.resource));
        if let Some(name) = name {
            context.change_state(StateChange::Attribute { node: node.to_owned(), name, value: Some("true".to_owned()) });
            return Ok(());
        }
        if !self.fail_active_instance(context, resource, node, REPORTED.to_owned()) {
            return Err(Rejection::NothingToFail { resource: resource.to_owned(), node: node.to_owned() });
        }
        context.request_decision(&format!("a client reported that {resource} has failed on {node}"));
        Ok(())
    }

    /// Records the failure that was reported for an instance during the operation whose result was just recorded. After a stop or
    /// a failed operation, no further recovery is needed.
    pub(super) fn record_waiting_failure(&mut self, context: &mut Context, resource: &str, node: &str, is_needed: bool) {
        let name = format!("{WAITING_FAILURE}{resource}");
        if transient_attribute(context.document.cib(), node, &name).is_none() {
            return;
        }
        context.change_state(StateChange::Attribute { node: node.to_owned(), name, value: None });
        if is_needed && self.fail_active_instance(context, resource, node, REPORTED.to_owned()) {
            context.request_decision(&format!("a client reported that {resource} has failed on {node}"));
        }
    }

    /// Forgets failures because a transition requests it. If there were any, it requests a new decision, because the resource
    /// may be allowed to run again.
    pub(super) fn clear_failures_of_action(&mut self, context: &mut Context, resource: &str, node: &str) {
        let had_failures = fail_count(context, resource, node) > 0;
        let lasting = lasting_failure(context.document.cib(), &context.engine_settings(), resource, node);
        clear_fail_counts(context, resource, Some(node));
        if let Some((name, time)) = lasting {
            context.change_state(StateChange::Attribute { node: node.to_owned(), name, value: Some(time) });
        }
        if !had_failures {
            return;
        }
        // A failed stop is repeated now (NODE-62). The failure timeout was its pause, and a longer one would put off the fencing, too.
        if has_failed_stop_on(context, resource, node) {
            self.backoff.reset();
        }
        context.request_decision(&format!("the failures of {resource} on {node} were cleared"));
    }

    /// Records a failure of a primitive if it runs on a node. Returns whether it does.
    pub(super) fn fail_active_instance(&mut self, context: &mut Context, resource: &str, node: &str, reason: String) -> bool {
        let active = context.present_instances_of(&[base_name(resource)].into());
        let mut names =
            active.iter().filter(|instance| instance.nodes.iter().any(|on| on.name == node)).map(|instance| &instance.name);
        let name = names.find(|&name| name == resource || base_name(name) == resource);
        let history = name.and_then(|name| context.document.history(node, name));
        let Some(history) = history.filter(|_| context.is_online(node)) else { return false };
        let operation = Operation::unplanned(history, node, REPORTED_FAILURE, &context.settings.run_id);
        let result = CallResult { end: CallEnd::Exited, exit_status: 1, reason, output: String::new(), exec_ms: 0, queue_ms: 0 };
        self.publish_result(context, &operation, &result, false);
        self.record(context, operation, result, Digests::default());
        true
    }
}

/// Forgets the failure of an active instance only when that has stopped. The scheduler clears it for new parameters. If the stop is then
/// left out or interrupted, the instance would look healthy, because its monitor reports only a changed result (EXEC-24).
pub(super) fn clearing_after_stops(context: &Context, mut plan: Plan) -> Plan {
    let is_clear = |step: &PlanStep| matches!(step.work, StepWork::ClearFailures);
    if !plan.steps.iter().any(is_clear) {
        return plan;
    }
    let active =
        context.present_instances_of(&plan.steps.iter().filter(|step| is_clear(step)).map(PlanStep::primitive).collect());
    let failed = active.iter().filter(|instance| instance.failed && !instance.blocked);
    let failed: BTreeSet<(&str, &str)> =
        failed.flat_map(|instance| instance.nodes.iter().map(|node| (base_name(&instance.name), node.name.as_str()))).collect();
    let has_fencing = plan.steps.iter().any(|step| step.fencing().is_some());
    let mut left_out = BTreeSet::new();
    for index in 0..plan.steps.len() {
        let clear = &plan.steps[index];
        let Some(place) = place_of(clear).filter(|place| is_clear(clear) && failed.contains(place)) else { continue };
        // The record of a failed stop outlasts the clearing, which is what makes the cluster repeat that stop.
        if has_failed_stop_on(context, place.0, place.1) {
            continue;
        }
        let stop = plan.steps_of(Verb::Stop).find(|stop| place_of(stop) == Some(place) && !has_fencing).map(|stop| stop.id);
        match stop {
            // Waiting for a stop that waits for this step would never end.
            Some(stop) if plan.inputs().reach(&[stop]).contains(&clear.id) => {}
            Some(stop) => plan.steps[index].inputs.push(stop),
            None => _ = left_out.insert(clear.id),
        }
    }
    plan.without(|step| left_out.contains(&step.id))
}

/// Whether the last result of an instance of a resource on a node is a failed stop.
fn has_failed_stop_on(context: &Context, resource: &str, node: &str) -> bool {
    context.document.histories_of(&[base_name(resource)].into()).any(|(on, history)| on == node && has_failed_stop(history))
}

/// How often operations of a resource failed on a node.
pub(in crate::core) fn fail_count(context: &Context, resource: &str, node: &str) -> i64 {
    let counts = transient_attributes(context.document.cib(), node)
        .filter(|(name, _)| name.starts_with("fail-count-") && remembers_failures(name, resource));
    counts.fold(0, |sum: i64, (_, value)| sum.saturating_add(number(value).unwrap_or(0)).min(INFINITY))
}

/// Forgets the failures of a resource, on one node or on all.
pub(in crate::core) fn clear_fail_counts(context: &mut Context, resource: &str, node: Option<&str>) {
    context.change_state(StateChange::FailuresForgotten { resource: resource.to_owned(), node: node.map(str::to_owned) });
}

/// The primitive and the node of a step.
fn place_of(step: &PlanStep) -> Option<(&str, &str)> {
    step.place().map(|(instance, node)| (base_name(instance), node))
}
