//! The CIB of the cluster that runs on this machine: from pengine's daemon, or from Pacemaker.

use std::env;
use std::ffi::OsString;
use std::path::{Path, PathBuf};

use pengine_control::{Client, ClientError, Reply, Request, copy_variable};
use pengine_host::pacemaker::{LiveCibError, find_program, live_cib};

use super::socket::{REPLY_TIMEOUT, daemon_socket, named_socket};
use super::{CommandError, status};

/// The variables by which Pacemaker's tools are sent to another CIB. `cibadmin` understands them.
const OTHER_CIBS: [&str; 2] = ["CIB_shadow", "CIB_port"];

/// Returns the file that Pacemaker's variable `CIB_file` names.
pub(super) fn named_by_environment(socket: Option<&Path>) -> Option<PathBuf> {
    let file = variable("CIB_file").map(PathBuf::from);
    file.filter(|_| socket.is_none() && OTHER_CIBS.into_iter().all(|name| variable(name).is_none()))
}

/// Fails if `CIB_shadow` is set: the user then means a copy, and not the running cluster. `instead` says how to work on the copy.
pub(super) fn refuse_shadow(instead: &str) -> Result<(), CommandError> {
    let Some(name) = variable("CIB_shadow") else { return Ok(()) };
    let reason = format_args!(
        "CIB_shadow is set, but this command can't work on a shadow copy; unset CIB_shadow to work on the running cluster, or \
         {instead}, where FILE is the copy's file shadow.{}",
        name.to_string_lossy()
    );
    Err(CommandError::new(status::USAGE, reason))
}

/// Fails if the environment names a copy of the CIB. A socket on the command line comes before `CIB_file`.
pub(super) fn refuse_change_of_copy(socket: Option<&Path>) -> Result<(), CommandError> {
    let instead = "change the copy with 'pengine configure --xml-file FILE'";
    refuse_shadow(instead)?;
    let Some(name) = copy_variable().filter(|_| socket.is_none()) else { return Ok(()) };
    let reason = format_args!(
        "{name} is set, but this command can't work on a file; unset {name} to work on the running cluster, or {instead}"
    );
    Err(CommandError::new(status::USAGE, reason))
}

/// Reads the CIB of the running cluster.
pub(super) fn read_text(socket: Option<&Path>) -> Result<String, CommandError> {
    if named_socket(socket).is_none() && OTHER_CIBS.into_iter().any(|name| variable(name).is_some()) {
        return live_cib().map_err(|error| CommandError::new(status::DISCONNECTED, error));
    }
    let is_named = named_socket(socket).is_some();
    let socket = daemon_socket(socket);
    match from_daemon(&socket) {
        Err(ClientError::Unreachable { .. }) if !is_named => {}
        answer => return Ok(answer?),
    }
    live_cib().map_err(|error| {
        let without_pacemaker = match error {
            LiveCibError::NotInstalled => String::new(),
            error => format!(" {error}."),
        };
        let reason = format_args!(
            "no cluster runs on this machine: pengined doesn't listen at {}.{without_pacemaker} To read a file, name it on the command line",
            socket.display()
        );
        CommandError::new(status::DISCONNECTED, reason)
    })
}

fn from_daemon(socket: &Path) -> Result<String, ClientError> {
    let mut client = Client::connect(socket)?;
    client.set_patience(Some(REPLY_TIMEOUT))?;
    match client.ask(&Request::Cib { section: None })? {
        Reply::Cib { xml, .. } => Ok(xml),
        other => Err(ClientError::OffTopic(Box::new(other))),
    }
}

/// Whether there may be a CIB to read although no daemon of ours runs.
pub(super) fn may_be_pacemaker() -> bool {
    variable("CIB_file").is_some() || find_program("cibadmin").is_some()
}

fn variable(name: &str) -> Option<OsString> {
    env::var_os(name).filter(|value| !value.is_empty())
}
