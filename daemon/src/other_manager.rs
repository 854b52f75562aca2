//! Finds a running Pacemaker. Two cluster managers would undo each other's changes.

use std::{fs, io};

use pengine_host::ipc::abstract_name;
use pengine_host::users::User;
use rustix::io::Errno;
use rustix::net::{AddressFamily, SocketAddrUnix, SocketFlags, SocketType, connect, socket_with, sockopt};

use crate::server::OWN_MARK;

const TABLE: &str = "/proc/net/unix";

/// The names of sockets that Pacemaker's daemons listen on. That of its scheduler is left out, because `pengine-schedulerd`
/// has it, too.
const SOCKETS: [&str; 6] = ["pacemakerd", "crmd", "lrmd", "cib_rw", "attrd", "stonith-ng"];

/// The one of them that `pengined` doesn't offer itself.
const EXECUTOR: &str = "lrmd";

/// Pacemaker runs on this machine, or may run.
#[derive(Debug, thiserror::Error)]
pub(crate) enum OtherManagerError {
    #[error(
        "Pacemaker is running on this machine (it listens on the socket '{0}'), and two cluster managers would undo each \
         other's changes; stop it first with 'systemctl disable --now pacemaker'"
    )]
    Runs(&'static str),
    #[error("can't check whether Pacemaker is running: {0}")]
    Unknown(io::Error),
}

/// Fails if Pacemaker runs. Sockets tell that better than processes: those of containers with their own network aren't listed.
pub(crate) fn check() -> Result<(), OtherManagerError> {
    check_table(fs::read(TABLE), is_served_by_cluster)
}

fn check_table(table: io::Result<Vec<u8>>, is_genuine: impl Fn(&str) -> io::Result<bool>) -> Result<(), OtherManagerError> {
    let table = match table {
        Ok(table) => table,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(()),
        Err(error) => return Err(OtherManagerError::Unknown(io::Error::other(format!("{TABLE} can't be read: {error}")))),
    };
    // Names of sockets may have any bytes.
    let table = String::from_utf8_lossy(&table);
    let paths: Vec<&str> = table.lines().filter_map(|line| line.split_whitespace().nth(7)).collect();
    // The table shows the zero bytes of abstract names as '@'. Pacemaker's library can also be told to use files.
    let is_abstract = |name| paths.iter().any(|path| path.strip_prefix('@').map(|path| path.trim_end_matches('@')) == Some(name));
    let is_file = |name| paths.iter().any(|path| path.trim_start_matches("/var").strip_prefix("/run/") == Some(name));
    for socket in SOCKETS.into_iter().filter(|&socket| socket == EXECUTOR || !is_abstract(OWN_MARK)) {
        if is_file(socket) || is_abstract(socket) && is_genuine(socket).map_err(OtherManagerError::Unknown)? {
            return Err(OtherManagerError::Runs(socket));
        }
    }
    Ok(())
}

/// Whether a user listens on an abstract socket who may run a cluster manager. Any other user can take such a name, too.
fn is_served_by_cluster(name: &str) -> io::Result<bool> {
    let socket = socket_with(AddressFamily::UNIX, SocketType::STREAM, SocketFlags::NONBLOCK | SocketFlags::CLOEXEC, None)?;
    match connect(&socket, &SocketAddrUnix::new_abstract_name(&abstract_name(name))?) {
        Ok(()) => {}
        // Its owner accepts no clients.
        Err(Errno::CONNREFUSED | Errno::AGAIN | Errno::PROTOTYPE) => return Ok(false),
        Err(error) => return Err(error.into()),
    }
    let owner = sockopt::socket_peercred(&socket)?.uid;
    if owner.is_root() || owner == rustix::process::geteuid() {
        return Ok(true);
    }
    Ok(User::named("hacluster")?.is_some_and(|user| user.id == owner.as_raw()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unreadable_table_is_not_an_empty_one() {
        assert!(check_table(Err(io::ErrorKind::PermissionDenied.into()), |_| Ok(true)).is_err());
        assert!(check_table(Err(io::ErrorKind::NotFound.into()), |_| Ok(true)).is_ok());
    }

    #[test]
    fn only_sockets_of_pacemaker_count() {
        let found = |path: &str| {
            let table = format!("0000000000000000: 00000002 00000000 00010000 0001 01 4711 {path}\n");
            match check_table(Ok(table.into()), |name| Ok(name != "attrd")) {
                Err(OtherManagerError::Runs(socket)) => Some(socket),
                _ => None,
            }
        };
        assert_eq!(found("@crmd@@@@@@"), Some("crmd"));
        assert_eq!(found("/var/run/lrmd"), Some("lrmd"));
        assert_eq!(found("@crmd@@\n0: 2 0 1 1 1 4712 @pengined@@"), None);
        for other in ["", "@cpg@@@@", "@pengine@@@", "@crmd-like", "@attrd@@", "/home/alice/crmd"] {
            assert_eq!(found(other), None, "{other}");
        }
    }
}
