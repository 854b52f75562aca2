//! Lets the tools of a running agent wait for a daemon that has crashed. Otherwise the crash would make the operation fail (NODE-54).

use std::path::Path;
use std::thread::sleep;
use std::time::{Duration, Instant};

use pengine_control::{Client, ClientError};

/// The variable with the path of the daemon's record of an agent. The file exists while the agent runs.
pub const CALL_VARIABLE: &str = "PENGINE_CALL";
/// As long as the cluster waits for the next daemon by default.
const WAIT: Duration = Duration::from_secs(10);
const PAUSE: Duration = Duration::from_millis(100);

/// Connects to the daemon.
pub(crate) fn connect(socket: &Path) -> Result<Client, ClientError> {
    let until = Instant::now() + WAIT;
    let is_for_agent = std::env::var_os(CALL_VARIABLE).is_some_and(|record| Path::new(&record).exists());
    loop {
        match Client::connect(socket) {
            Err(ClientError::Unreachable { .. }) if is_for_agent && Instant::now() < until => sleep(PAUSE),
            result => return result,
        }
    }
}
