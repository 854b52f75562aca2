//! Marks the calls whose timeout nobody has configured, so that a node can give them the time that their agent advises (EXEC-14a).
//!
//! The timeout in the plan stays as it is, because it is part of the digest of a monitor. The mark is a meta-attribute, which no
//! digest includes.

use super::{AgentInput, Plan, StepWork};
use crate::schedule::Schedule;

impl AgentInput {
    /// The parameter of a call whose timeout nobody has configured.
    pub const DEFAULT_TIMEOUT: &str = "CRM_meta_timeout_is_default";
}

impl Schedule<'_> {
    /// `plan` has all steps, which are in the order of the chosen actions.
    pub(super) fn with_default_timeouts_marked(&self, mut plan: Plan) -> Plan {
        debug_assert_eq!(plan.steps.len(), self.selection.chosen.len());
        for (step, &action) in plan.steps.iter_mut().zip(&self.selection.chosen) {
            let is_default = self.run[action].operation.is_some_and(|id| self.run.plan.operations[id].has_default_timeout);
            // No program stands behind a connection, so there is no advice for it.
            if let StepWork::Call(call) = &mut step.work
                && is_default
                && !call.is_connection()
            {
                call.parameters.push((AgentInput::DEFAULT_TIMEOUT.into(), "true".into()));
            }
        }
        plan
    }
}
