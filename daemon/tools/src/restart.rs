//! Lets tools get past a crash of the daemon. Otherwise the crash would make their agents fail (NODE-54).

use std::path::Path;
use std::thread::sleep;
use std::time::{Duration, Instant};

use pengine_control::{AgentRequest, Change, CibChange, Client, ClientError, Lifetime, NodeChange, Request, ResourceChange};
use pengine_controller::core::increment_in;

/// The variable with the path of the daemon's record of an agent. The file exists while the agent runs.
pub const CALL_VARIABLE: &str = "PENGINE_CALL";
/// As long as the cluster waits for the next daemon by default.
const WAIT: Duration = Duration::from_secs(10);
const PAUSE: Duration = Duration::from_millis(100);

/// Whether this process belongs to an agent that is still running. Services inherit the variable, too.
#[must_use]
pub fn is_part_of_operation() -> bool {
    std::env::var_os(CALL_VARIABLE).is_some_and(|record| Path::new(&record).exists())
}

/// Connects to the daemon. An agent's tool waits for one as long as the agent may take. Other tools wait only if they have lost theirs.
pub(crate) fn connect(socket: &Path, has_lost_daemon: bool) -> Result<Client, ClientError> {
    let timeout_ms = || std::env::var("OCF_RESKEY_CRM_meta_timeout").ok()?.parse().ok();
    let wait = match () {
        () if is_part_of_operation() => timeout_ms().map_or(WAIT, Duration::from_millis),
        () if has_lost_daemon => WAIT,
        () => Duration::ZERO,
    };
    let begin = Instant::now();
    if has_lost_daemon {
        // The socket of a process that is dying may still accept a connection.
        sleep(2 * PAUSE);
    }
    loop {
        match Client::connect(socket) {
            Err(ClientError::Unreachable { .. }) if begin.elapsed() < wait => sleep(PAUSE),
            result => return result,
        }
    }
}

/// Waits in the same way after an error of a connection that was opened elsewhere. Returns whether it is worth another attempt.
pub(crate) fn finds_next_daemon(socket: &Path, error: &ClientError) -> bool {
    let has_lost_daemon = matches!(error, ClientError::Broken { .. });
    (has_lost_daemon || matches!(error, ClientError::Unreachable { .. })) && connect(socket, has_lost_daemon).is_ok()
}

/// Whether a request may be sent again if nobody knows whether it has taken effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Repetition {
    Harmless,
    /// The cluster recognizes it by a key.
    WithKey,
    Forbidden,
}

impl Repetition {
    pub(crate) fn of(request: &Request) -> Self {
        match request {
            Request::Agent(AgentRequest::SetAttribute { value: Some(value), lifetime, .. }) if increment_in(value).is_some() => {
                if *lifetime == Lifetime::Reboot {
                    Self::WithKey
                } else {
                    Self::Forbidden
                }
            }
            Request::Change { change, .. } if is_idempotent(change) => Self::Harmless,
            Request::Agent(_) => Self::Harmless,
            _ if request.needs_write() => Self::Forbidden,
            _ => Self::Harmless,
        }
    }
}

fn is_idempotent(change: &Change) -> bool {
    use ResourceChange::{Ban, Cleanup, Clear, Manage, Move, Start, Stop, Unmanage};
    match change {
        Change::Node { change: NodeChange::Attribute { value, .. }, .. } => value.as_deref().and_then(increment_in).is_none(),
        Change::Node { change, .. } => matches!(change, NodeChange::Standby { .. } | NodeChange::Maintenance { .. }),
        Change::Resource { change, .. } => {
            matches!(
                change,
                Start | Stop | Manage | Unmanage | Clear { .. } | Cleanup { .. } | Move { node: Some(_) } | Ban { node: Some(_) }
            )
        }
        // These name the version that they apply to.
        Change::Cib(CibChange::Replace { base: Some(_), .. }) | Change::Several { base: Some(_), .. } => true,
        _ => false,
    }
}
