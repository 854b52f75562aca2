//! An entry of the operation history (`lrm_rsc_op`).

use crate::cib::{ElementId, ElementRef, leading_integer, parse_integer};
use crate::model::{ActionKey, SchedulerState, parse_key_interval};

/// The exit codes that have a meaning for the cluster.
pub(crate) mod exit {
    pub const OK: i64 = 0;
    pub const INVALID_PARAMETER: i64 = 2;
    pub const UNIMPLEMENTED: i64 = 3;
    pub const NO_PRIVILEGE: i64 = 4;
    pub const NOT_INSTALLED: i64 = 5;
    pub const NOT_CONFIGURED: i64 = 6;
    pub const NOT_RUNNING: i64 = crate::agent::NOT_RUNNING as i64;
    pub const PROMOTED: i64 = 8;
    pub const FAILED_PROMOTED: i64 = 9;
    pub const DEGRADED: i64 = 190;
    pub const DEGRADED_PROMOTED: i64 = 191;
    pub const NONE: i64 = 193;
}

/// How the execution of an operation ended (HIST-31).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum OperationStatus {
    Pending,
    Done,
    TimedOut,
    Unsupported,
    Error,
    HardError,
    FatalError,
    NotInstalled,
    NotConnected,
    CannotExecute,
    NoFenceDevice,
    NoSecrets,
}

impl OperationStatus {
    /// Returns the status for an `op-status`. Entries with any other value, like that of a cancelled operation, are ignored.
    pub fn from_code(code: i64) -> Option<Self> {
        Some(match code {
            -1 => Self::Pending,
            0 => Self::Done,
            2 => Self::TimedOut,
            3 => Self::Unsupported,
            4 => Self::Error,
            5 => Self::HardError,
            6 => Self::FatalError,
            7 => Self::NotInstalled,
            8 => Self::NotConnected,
            9 => Self::CannotExecute,
            10 => Self::NoFenceDevice,
            11 => Self::NoSecrets,
            _ => return None,
        })
    }
}

/// The attributes of an `lrm_rsc_op` that decisions depend on.
#[derive(Debug, Clone, Copy)]
pub(crate) struct HistoryEntry<'c> {
    /// The element.
    pub element: ElementId,
    pub id: Option<&'c str>,
    pub operation: Option<&'c str>,
    pub operation_key: Option<&'c str>,
    pub interval: Option<&'c str>,
    pub call_id: Option<&'c str>,
    pub op_status: Option<&'c str>,
    pub rc_code: Option<&'c str>,
    pub last_rc_change: Option<i64>,
    pub on_node: Option<&'c str>,
    pub transition_key: Option<&'c str>,
    pub transition_magic: Option<&'c str>,
    pub migrate_source: Option<&'c str>,
    pub migrate_target: Option<&'c str>,
    pub feature_set: Option<&'c str>,
    pub digest: Option<&'c str>,
    pub restart_digest: Option<&'c str>,
    pub secure_digest: Option<&'c str>,
    /// The names of the parameters that need a restart.
    pub restart_names: Option<&'c str>,
    /// The names of the private parameters.
    pub secure_names: Option<&'c str>,
    cancelled_call: Option<&'c str>,
}

/// The attribute by which our controller marks a failed stop after a failed demotion. Its value is the entry's `call-id`, because a later
/// result keeps the attribute.
pub(crate) const STILL_PROMOTED: &str = "pengine-still-promoted";

/// Whether an entry has that mark.
pub(crate) fn is_still_promoted(entry: ElementRef<'_>) -> bool {
    entry.attr(STILL_PROMOTED).is_some_and(|call| entry.attr("call-id") == Some(call))
}

/// The same kind of mark for a failed stop that has replaced a failed probe in the history.
pub(crate) const AFTER_FAILED_PROBE: &str = "pengine-after-failed-probe";

/// Whether an entry has that mark.
pub(crate) fn follows_failed_probe(entry: ElementRef<'_>) -> bool {
    entry.attr(AFTER_FAILED_PROBE).is_some_and(|call| entry.attr("call-id") == Some(call))
}

/// The same kind of mark for the last failure of a monitor that was cancelled since. That entry has to stay, and would otherwise say that
/// the monitor still runs (EXEC-4).
pub(crate) const CANCELLED: &str = "pengine-cancelled";

impl<'c> HistoryEntry<'c> {
    /// Reads an `lrm_rsc_op`.
    pub fn read(element: ElementRef<'c>) -> Self {
        let mut entry = Self::empty(element.element_id());
        for (name, value) in element.attributes_by_bytes() {
            let field = match name {
                b"id" => &mut entry.id,
                b"operation" => &mut entry.operation,
                b"operation_key" => &mut entry.operation_key,
                b"interval" => &mut entry.interval,
                b"call-id" => &mut entry.call_id,
                b"op-status" => &mut entry.op_status,
                b"rc-code" => &mut entry.rc_code,
                b"on_node" => &mut entry.on_node,
                b"transition-key" => &mut entry.transition_key,
                b"transition-magic" => &mut entry.transition_magic,
                b"migrate_source" => &mut entry.migrate_source,
                b"migrate_target" => &mut entry.migrate_target,
                b"crm_feature_set" => &mut entry.feature_set,
                b"op-digest" => &mut entry.digest,
                b"op-restart-digest" => &mut entry.restart_digest,
                b"op-secure-digest" => &mut entry.secure_digest,
                b"op-force-restart" => &mut entry.restart_names,
                b"op-secure-params" => &mut entry.secure_names,
                b"pengine-cancelled" => &mut entry.cancelled_call,
                b"last-rc-change" => {
                    entry.last_rc_change = parse_integer(value);
                    continue;
                }
                _ => continue,
            };
            *field = Some(value);
        }
        entry
    }

    /// Returns the key of the action that the entry is about.
    pub fn action_key(&self, run: &mut SchedulerState<'_>) -> ActionKey {
        ActionKey::recurring(run.cluster.tasks.task(self.operation.unwrap_or_default()), self.interval_ms())
    }

    fn empty(element: ElementId) -> Self {
        Self {
            element,
            id: None,
            operation: None,
            operation_key: None,
            interval: None,
            call_id: None,
            op_status: None,
            rc_code: None,
            last_rc_change: None,
            on_node: None,
            transition_key: None,
            transition_magic: None,
            migrate_source: None,
            migrate_target: None,
            feature_set: None,
            digest: None,
            restart_digest: None,
            secure_digest: None,
            restart_names: None,
            secure_names: None,
            cancelled_call: None,
        }
    }

    /// Whether it has the mark [`CANCELLED`].
    pub fn is_cancelled(&self) -> bool {
        self.cancelled_call.is_some() && self.cancelled_call == self.call_id
    }

    /// Returns the operation's key: `operation_key`, or the id if that is missing.
    pub fn key(&self) -> Option<&'c str> {
        self.operation_key.filter(|key| !key.is_empty()).or(self.id)
    }

    /// Returns the interval in milliseconds; 0 if it is missing or invalid.
    pub fn interval_ms(&self) -> u32 {
        self.interval.map_or(0, parse_key_interval)
    }

    /// Returns the call id from the executor; -1 if there is none.
    pub fn call(&self) -> i64 {
        self.call_id.and_then(parse_integer).unwrap_or(-1)
    }

    /// Whether this is the entry's operation (exact case).
    pub fn is_operation(&self, name: &str) -> bool {
        self.operation == Some(name)
    }

    /// Whether this is the extra entry that is kept for the last failure.
    pub fn is_last_failure(&self) -> bool {
        self.id.is_some_and(|id| id.ends_with("_last_failure_0"))
    }

    /// Returns the recorded exit code.
    pub fn rc(&self) -> Option<i64> {
        self.rc_code.and_then(parse_integer)
    }

    /// Returns the recorded status.
    pub(super) fn status(&self) -> Option<OperationStatus> {
        self.op_status.and_then(parse_integer).and_then(OperationStatus::from_code)
    }

    /// Whether the operation was completed with this exit code.
    pub fn is_done_with(&self, rc: i64) -> bool {
        self.rc() == Some(rc) && self.status() == Some(OperationStatus::Done)
    }

    /// Returns the exit code that the scheduler expected; -1 if it isn't known.
    pub fn target_rc(&self) -> i64 {
        self.transition_key.and_then(TransitionKey::parse).map_or(-1, |key| key.target_rc)
    }

    /// Returns the transition that the operation belonged to, from its result.
    pub(super) fn transition(&self) -> Option<TransitionKey<'c>> {
        let (status, rest) = self.transition_magic?.split_once(':')?;
        let (rc, key) = rest.split_once(';')?;
        parse_whole(status)?;
        parse_whole(rc)?;
        TransitionKey::parse(key)
    }
}

/// The key of an action in a transition: `ACTION:TRANSITION:TARGET-RC:UUID`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct TransitionKey<'c> {
    pub action: i64,
    pub transition: i64,
    pub target_rc: i64,
    /// The UUID and what follows it.
    rest: &'c str,
}

impl<'c> TransitionKey<'c> {
    /// Parses a key. The UUID may have any length.
    pub fn parse(text: &'c str) -> Option<Self> {
        let (action, rest) = number_before_colon(text)?;
        let (transition, rest) = number_before_colon(rest)?;
        let (target_rc, rest) = number_before_colon(rest)?;
        let rest = rest.trim_start();
        (!rest.is_empty()).then_some(Self { action, transition, target_rc, rest })
    }

    pub fn uuid(&self) -> &'c str {
        self.rest.split_whitespace().next().unwrap_or_default()
    }
}

/// Parses an integer that a colon ends. Returns it with the text behind the colon.
fn number_before_colon(text: &str) -> Option<(i64, &str)> {
    let number = leading_integer(text)?;
    Some((number.value, number.rest.strip_prefix(':')?))
}

/// Parses a text that is an integer and nothing else.
fn parse_whole(text: &str) -> Option<i64> {
    leading_integer(text).filter(|number| number.rest.is_empty()).map(|number| number.value)
}
