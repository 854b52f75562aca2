//! Finds a running Pacemaker. Two cluster managers would undo each other's changes.

use std::{fs, io};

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
    #[error("can't check whether Pacemaker is running, because {TABLE} can't be read: {0}")]
    Unknown(io::Error),
}

/// Fails if Pacemaker runs. Sockets tell that better than processes: those of containers with their own network aren't listed.
pub(crate) fn check() -> Result<(), OtherManagerError> {
    check_table(fs::read(TABLE))
}

fn check_table(table: io::Result<Vec<u8>>) -> Result<(), OtherManagerError> {
    match table {
        // Names of sockets may have any bytes.
        Ok(table) => find(&String::from_utf8_lossy(&table)).map_or(Ok(()), |socket| Err(OtherManagerError::Runs(socket))),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        Err(error) => Err(OtherManagerError::Unknown(error)),
    }
}

fn find(table: &str) -> Option<&'static str> {
    let names = table.lines().filter_map(|line| {
        let path = line.split_whitespace().nth(7)?;
        // The table shows the zero bytes of abstract names as '@'. Pacemaker's library can also be told to use files.
        ["@", "/run/", "/var/run/"]
            .into_iter()
            .find_map(|prefix| path.strip_prefix(prefix))
            .map(|name| name.trim_end_matches('@'))
    });
    let names: Vec<&str> = names.collect();
    let may_be_ours = |socket: &str| socket != EXECUTOR && names.contains(&OWN_MARK);
    SOCKETS.into_iter().find(|socket| names.contains(socket) && !may_be_ours(socket))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unreadable_table_is_not_an_empty_one() {
        assert!(check_table(Err(io::ErrorKind::PermissionDenied.into())).is_err());
        assert!(check_table(Err(io::ErrorKind::NotFound.into())).is_ok());
    }

    #[test]
    fn only_sockets_of_pacemaker_count() {
        let found = |path: &str| find(&format!("0000000000000000: 00000002 00000000 00010000 0001 01 4711 {path}\n"));
        assert_eq!(found("@crmd@@@@@@"), Some("crmd"));
        assert_eq!(found("/var/run/lrmd"), Some("lrmd"));
        assert_eq!(found("@crmd@@\n0: 2 0 1 1 1 4712 @pengined@@"), None);
        for other in ["", "@cpg@@@@", "@pengine@@@", "@crmd-like", "/home/alice/crmd"] {
            assert_eq!(found(other), None, "{other}");
        }
    }
}
