//! The result of a call without its times.

use pengine::agent::SecretValues;
use pengine_controller::core::{CallEnd, CallResult};

use super::process::{Output, ProgramResult};
use super::process_tree::Unfinished;
use super::reason;
use super::secrets::hide_in_process;

/// Exit statuses in OCF's terms.
pub(super) mod ocf_status {
    pub(in super::super) const FINE: i32 = 0;
    pub(in super::super) const FAILED: i32 = 1;
    pub(in super::super) const WRONG_ARGUMENTS: i32 = 2;
    pub(in super::super) const UNIMPLEMENTED: i32 = 3;
    pub(in super::super) const NO_PERMISSION: i32 = 4;
    pub(in super::super) const NOT_INSTALLED: i32 = 5;
    pub(in super::super) use pengine::agent::NOT_RUNNING;
    pub(in super::super) const PROMOTED: i32 = 8;
    pub(in super::super) const FAILED_PROMOTED: i32 = 9;
    pub(in super::super) const DEGRADED: i32 = 190;
    pub(in super::super) const DEGRADED_PROMOTED: i32 = 191;
}

/// The result of a call without its times.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct CallOutcome {
    pub(super) end: CallEnd,
    pub(super) exit_status: i32,
    pub(super) reason: String,
    pub(super) output: String,
    /// The processes that were still running when the call was ended.
    pub(super) unfinished: Vec<Unfinished>,
}

impl CallOutcome {
    /// The agent ended by itself.
    pub(super) fn exited(exit_status: i32, reason: impl Into<String>) -> Self {
        Self { end: CallEnd::Exited, exit_status, reason: reason.into(), output: String::new(), unfinished: Vec::new() }
    }

    /// The call was ended, or never started.
    pub(super) fn ended(end: CallEnd) -> Self {
        Self { end, ..Self::exited(ocf_status::FAILED, "") }
    }

    /// There is no such agent.
    pub(super) fn not_installed(reason: impl Into<String>) -> Self {
        Self { end: CallEnd::NotInstalled, ..Self::exited(ocf_status::NOT_INSTALLED, reason) }
    }

    /// The agent does not know the action.
    pub(super) fn unimplemented(action: &str) -> Self {
        Self::exited(ocf_status::UNIMPLEMENTED, format!("there is no action {action} for agents of this class"))
    }

    /// The system refused.
    pub(super) fn error(reason: impl Into<String>) -> Self {
        Self { end: CallEnd::Error, ..Self::exited(ocf_status::FAILED, reason) }
    }

    /// The outcome of a program. `meaning` translates its exit status, and sees the output as it is. The texts of the outcome
    /// are for people, so they have no secrets.
    pub(super) fn of_program(result: ProgramResult, secrets: &SecretValues, meaning: impl FnOnce(i32, &Output) -> i32) -> Self {
        match result {
            ProgramResult::Exited(status, output) => {
                let exit_status = meaning(status, &output);
                let reason = reason::of_exit(exit_status, &output, secrets);
                Self { output: output.end(CallResult::MAX_OUTPUT, secrets), ..Self::exited(exit_status, reason) }
            }
            ProgramResult::Killed(signal, output) => Self {
                output: output.end(CallResult::MAX_OUTPUT, secrets),
                ..Self::error(format!("the agent died of signal {signal}"))
            },
            ProgramResult::Ended(end, output, unfinished) => Self {
                unfinished: unfinished.into_iter().map(|process| hide_in_process(secrets, process)).collect(),
                output: output.end(CallResult::MAX_OUTPUT, secrets),
                reason: reason::of_agent(&output.stderr, secrets).unwrap_or_default(),
                ..Self::ended(end)
            },
            ProgramResult::NotFound(reason) => Self::not_installed(reason),
            ProgramResult::Forbidden(reason) => Self { exit_status: ocf_status::NO_PERMISSION, ..Self::not_installed(reason) },
            ProgramResult::Refused(reason) => Self::error(reason),
        }
    }
}
