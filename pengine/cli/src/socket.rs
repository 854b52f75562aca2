//! Finds the socket of the daemon.

use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::Args;
use pengine_control::{DEFAULT_SOCKET, SOCKET_VARIABLE};

/// How long to wait for an answer to a simple request.
pub(super) const REPLY_TIMEOUT: Duration = Duration::from_secs(10);

pub(super) const SOCKET_HELP: &str = "Socket of the daemon [default: $PENGINE_SOCKET; else the socket of a pengined that runs as your user; else /run/pengine/socket]";

/// The option `--socket`, in any position.
#[derive(Debug, Args)]
pub(super) struct SocketArg {
    #[arg(long, value_name = "PATH", help = SOCKET_HELP, global = true)]
    socket: Option<PathBuf>,
}

impl SocketArg {
    /// An option with this value.
    pub(super) fn of(socket: Option<PathBuf>) -> Self {
        Self { socket }
    }

    /// The socket that the command line names, if any.
    pub(super) fn named(&self) -> Option<&Path> {
        self.socket.as_deref()
    }

    /// The socket of the daemon.
    pub(super) fn path(&self) -> PathBuf {
        daemon_socket(self.named())
    }
}

/// Returns the daemon's socket: from the command line, from the environment, or the default.
pub(super) fn daemon_socket(given: Option<&Path>) -> PathBuf {
    named_socket(given).unwrap_or_else(default_socket)
}

/// Returns the socket that the command line or the environment names.
pub(super) fn named_socket(given: Option<&Path>) -> Option<PathBuf> {
    let variable = || std::env::var_os(SOCKET_VARIABLE).filter(|path| !path.is_empty()).map(PathBuf::from);
    given.map(Path::to_owned).or_else(variable)
}

/// Returns the socket of the user's own daemon if there is one, or else that of the system's daemon.
fn default_socket() -> PathBuf {
    let folders = [user_folder("XDG_RUNTIME_DIR"), user_state_folder()];
    let user_sockets = folders.into_iter().flatten().map(|folder| folder.join("pengine/socket"));
    user_sockets.into_iter().find(|path| path.exists()).unwrap_or_else(|| DEFAULT_SOCKET.into())
}

/// Returns the folder where the user's own programs keep their state.
pub(super) fn user_state_folder() -> Option<PathBuf> {
    user_folder("XDG_STATE_HOME").or_else(|| Some(user_folder("HOME")?.join(".local/state")))
}

/// Returns the folder that a variable names. The XDG specification says to ignore relative paths.
fn user_folder(variable: &str) -> Option<PathBuf> {
    std::env::var_os(variable).map(PathBuf::from).filter(|path| path.is_absolute())
}
