//! One fencing that is under way: what is left to do, and what a result means for that. All nodes have it.

use std::collections::{BTreeSet, VecDeque};

use pengine::fencing::WATCHDOG_DEVICE;
use pengine_control::DeviceFailure;
use serde::{Deserialize, Serialize};

use super::attempt::{Attempt, AttemptKind, Step};
use super::device::lists;
use super::record::FencingRecord;
use crate::core::shared::{ActionKey, Deadline};
use crate::core::{CallEnd, CallId, CallResult, recording};

/// The action with which the coordinator asks for the meta-data of a device's agent.
pub const ASK_AUTOMATIC: &str = "metadata";
/// The output of that call if the agent marks `on` as automatic.
pub const IS_AUTOMATIC: &str = "automatic";
/// The exit status of a device that does something only for the node that calls it.
const ONLY_BY_TARGET: i32 = 3;

/// A fencing that is under way.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fencing {
    pub(crate) record: FencingRecord,
    /// The actions of transitions that wait for it.
    pub(super) actions: Vec<ActionKey>,
    pub(super) options: Options,
    /// The attempts that are left, the present one first.
    pub(super) attempts: VecDeque<Attempt>,
    /// The target's watchdog follows if all attempts fail.
    pub(super) has_last_resort: bool,
    pub(crate) activity: Activity,
    /// The target counts as fenced. Devices may still have to switch it on.
    pub(super) has_struck: bool,
    /// The target has joined with a new daemon and without services after the present call had ended. A machine can boot
    /// within corosync's pause, which holds the result back.
    pub(super) has_rebooted: bool,
    /// The boot of the target that this fencing is about is over: the target has joined from a later one, without services.
    #[serde(default)]
    pub(crate) has_new_boot: bool,
    /// The nodes that have failed to call a device, each after the device's id.
    pub(super) failed_callers: BTreeSet<(String, String)>,
    pub(super) failures: Vec<DeviceFailure>,
}

/// What the one who asked has said beside target and action.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Options {
    /// A person or a program has asked, and not only the scheduler.
    pub(super) is_requested: bool,
    /// The target's attribute `terminate` stands for the request, and ends with it.
    pub(super) owns_terminate: bool,
    /// The timeout of devices without their own, in milliseconds. None means `fencing-timeout`.
    pub(super) timeout_ms: Option<u32>,
    /// How long to wait before the first device, in milliseconds.
    pub(super) delay_ms: u64,
    pub(super) skips_device_delays: bool,
    /// The attributes that the target gets once it is unfenced.
    pub(super) unfencing_attributes: Vec<(String, String)>,
}

/// What a fencing is doing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Activity {
    /// The next step can begin.
    Ready,
    Delay(Deadline),
    /// A node carries out the next step by this command.
    Call {
        command: CallId,
        node: String,
    },
    /// The target's watchdog needs this long. `is_asked`: the target has agreed to the reset, and so may stay online until then.
    Reset {
        until: Deadline,
        is_asked: bool,
    },
    /// The target may have fed its watchdog during that wait, without joining a term. So the wait has to begin anew.
    ResetPostponed,
    /// The target has joined during that wait. `is_clean`: it has a new daemon, and runs nothing.
    Returned {
        is_clean: bool,
    },
}

impl Activity {
    pub(crate) fn deadline(&self) -> Option<&Deadline> {
        match self {
            Self::Delay(until) | Self::Reset { until, .. } => Some(until),
            Self::Ready | Self::Call { .. } | Self::ResetPostponed | Self::Returned { .. } => None,
        }
    }

    pub(crate) fn deadline_mut(&mut self) -> Option<&mut Deadline> {
        match self {
            Self::Delay(until) | Self::Reset { until, .. } => Some(until),
            Self::Ready | Self::Call { .. } | Self::ResetPostponed | Self::Returned { .. } => None,
        }
    }
}

/// Whether a device has done its action.
pub(super) fn has_succeeded(result: &CallResult) -> bool {
    result.end == CallEnd::Exited && result.exit_status == 0
}

/// Why a call failed.
pub(super) fn reason_of(result: &CallResult) -> String {
    Some(recording::reason_of(result))
        .filter(|reason| !reason.is_empty())
        .unwrap_or_else(|| "the agent printed no error".to_owned())
}

impl Fencing {
    pub(super) fn new(record: FencingRecord, options: Options, attempts: VecDeque<Attempt>) -> Self {
        Self {
            record,
            actions: Vec::new(),
            options,
            attempts,
            has_last_resort: false,
            activity: Activity::Ready,
            has_struck: false,
            has_rebooted: false,
            has_new_boot: false,
            failed_callers: BTreeSet::new(),
            failures: Vec::new(),
        }
    }

    /// Whether nothing is lost if it ends here: the scheduler asks again if it still has a reason.
    pub(crate) fn can_be_planned_again(&self) -> bool {
        !self.options.is_requested && !self.has_struck && !matches!(self.activity, Activity::Call { .. })
    }

    /// A target that joins feeds its watchdog again, unless this run of its daemon has agreed not to.
    pub(crate) fn note_join_of_target(&mut self, is_new_run: bool, runs_nothing: bool, ended: &BTreeSet<(CallId, String)>) {
        if let Activity::Call { command, node } = &self.activity {
            self.has_rebooted |= is_new_run && runs_nothing && ended.contains(&(*command, node.clone()));
        }
        let was_waiting = matches!(self.activity, Activity::Reset { is_asked, .. } if is_new_run || !is_asked);
        if was_waiting || self.activity == Activity::ResetPostponed {
            self.activity = Activity::Returned { is_clean: is_new_run && runs_nothing };
        }
    }

    /// The target may have been in contact with the cluster. One that has agreed to its reset feeds no watchdog anyway.
    pub(crate) fn renew_wait_for_watchdog(&mut self) {
        if matches!(self.activity, Activity::Reset { is_asked: false, .. }) {
            self.activity = Activity::ResetPostponed;
        }
    }

    /// The next step. None if it has succeeded, or if no attempt is left.
    pub(super) fn next_step(&mut self) -> Option<Step> {
        // If no device unfences the target, any device may switch it on.
        let is_void =
            |attempt: &Attempt| attempt.steps.is_empty() && attempt.kind == AttemptKind::AllUnfencingDevices { has_acted: false };
        if self.attempts.front().is_some_and(is_void) {
            self.attempts.pop_front();
        }
        if self.attempts.is_empty() && std::mem::take(&mut self.has_last_resort) {
            self.attempts.push_back(Attempt::of([Step::SelfReset]));
        }
        self.step().cloned()
    }

    /// Adds those of these attempts whose devices have not failed yet.
    pub(super) fn add_untried(&mut self, attempts: VecDeque<Attempt>) {
        let has_failed =
            |step: &Step| self.failures.iter().any(|failure| failure.device == step.device().unwrap_or(WATCHDOG_DEVICE));
        self.attempts.extend(attempts.into_iter().filter(|attempt| !attempt.steps.iter().any(has_failed)));
    }

    pub(super) fn step(&self) -> Option<&Step> {
        self.attempts.front()?.steps.front()
    }

    pub(super) fn strikes_with_next_step(&self) -> bool {
        self.attempts.front().is_some_and(Attempt::fences_with_next_step)
    }

    /// The present step has succeeded, or doesn't matter.
    pub(super) fn pass_step(&mut self) {
        let Some(attempt) = self.attempts.front_mut() else { return };
        if let (Some(Step::Act(..)), AttemptKind::AllUnfencingDevices { has_acted }) =
            (attempt.steps.pop_front(), &mut attempt.kind)
        {
            *has_acted = true;
        }
    }

    fn needs_all_devices(&self) -> bool {
        self.attempts.front().is_some_and(|attempt| attempt.kind != AttemptKind::Ordinary)
    }

    /// Goes on without the other steps of a device.
    pub(super) fn leave_out(&mut self, device: &str) {
        if let Some(attempt) = self.attempts.front_mut() {
            attempt.steps.retain(|step| step.device() != Some(device));
        }
    }

    /// No node can do the present step.
    pub(super) fn give_up_attempt(&mut self, device: &str, reason: String) {
        if !self.failures.iter().any(|failure| failure.device == device) {
            self.failures.push(DeviceFailure { device: device.to_owned(), by: String::new(), reason });
        }
        if self.needs_all_devices() {
            self.attempts.clear();
        }
        self.attempts.pop_front();
    }

    /// A node has failed to call a device. Other attempts come first, and then another node (STON-20).
    pub(super) fn fail_caller(&mut self, device: &str, caller: &str, reason: String) {
        self.failed_callers.insert((device.to_owned(), caller.to_owned()));
        self.failures.push(DeviceFailure { device: device.to_owned(), by: caller.to_owned(), reason });
        if !self.needs_all_devices() && !self.attempts.is_empty() {
            self.attempts.rotate_left(1);
        }
    }

    /// Ends a check of a device. `port` is the name that its list must have, if it was asked for that.
    pub(super) fn end_check(&mut self, device: &str, caller: &str, port: Option<&str>, result: &CallResult) {
        let serves = match port {
            Some(port) => has_succeeded(result).then(|| lists(&result.output, port)),
            // A status of `off` is an answer, too.
            None => (result.end == CallEnd::Exited && matches!(result.exit_status, 0 | 2 | 7)).then_some(true),
        };
        match serves {
            Some(true) => self.pass_step(),
            Some(false) if self.needs_all_devices() => self.leave_out(device),
            Some(false) => {
                let reason = format!("it is not configured for {}", self.record.target);
                self.failures.push(DeviceFailure { device: device.to_owned(), by: caller.to_owned(), reason });
                self.attempts.pop_front();
            }
            None => self.fail_caller(device, caller, reason_of(result)),
        }
    }

    /// An action of a device has failed.
    pub(super) fn fail_action(&mut self, device: &str, caller: &str, result: &CallResult) {
        if result.exit_status == ONLY_BY_TARGET {
            // The target comes first as the caller, so it has already failed.
            self.failures.push(DeviceFailure { device: device.to_owned(), by: caller.to_owned(), reason: reason_of(result) });
            return self.give_up_attempt(device, String::new());
        }
        self.fail_caller(device, caller, reason_of(result));
    }
}
