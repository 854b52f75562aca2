//! Finds the user whom a tool of Pacemaker works for. It names that user only in its requests for the CIB (IPC-6).

use pengine_control::USER_VARIABLE;
use tracing::debug;

/// The value of `CIB_user` with which a process has started. None if its environment is out of sight, as in another container. Then
/// only the names in its requests count.
pub(super) async fn of_process(pid: i32) -> Option<String> {
    let environment = tokio::fs::read(format!("/proc/{pid}/environ")).await;
    let environment = environment.inspect_err(|error| debug!(%error, pid, "the environment of a client can't be read")).ok()?;
    let mut variables = environment.split(|&byte| byte == 0);
    let user = variables.find_map(|variable| variable.strip_prefix(USER_VARIABLE.as_bytes())?.strip_prefix(b"="))?;
    (!user.is_empty()).then(|| String::from_utf8_lossy(user).into_owned())
}
