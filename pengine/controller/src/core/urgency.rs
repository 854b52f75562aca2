//! The one order in which work gets a place, wherever places are few (EXEC-38).

use serde::{Deserialize, Serialize};

use super::{AgentCall, AgentClass};

/// How much depends on a piece of work. The greater one goes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Urgency {
    /// Monitors, inquiries and bookkeeping. It yields or is merged, and never takes the last place.
    Routine,
    /// What brings a service back, and what a person has asked for.
    Recovery,
    /// Every recovery from a lost node waits for it.
    Fencing,
}

impl Urgency {
    /// The urgency of an operation on a resource.
    #[must_use]
    pub fn of_operation(action: &str) -> Self {
        if matches!(action, "monitor" | "status") { Self::Routine } else { Self::Recovery }
    }

    /// The urgency of a call of any agent.
    #[must_use]
    pub fn of_call(call: &AgentCall) -> Self {
        if call.parameters.contains_key(AgentCall::INQUIRY) {
            Self::Routine
        } else if call.agent.class == AgentClass::Stonith && !matches!(call.action.as_str(), "start" | "stop" | "monitor") {
            Self::Fencing
        } else {
            Self::of_operation(&call.action)
        }
    }
}
