//! Finds a running Pacemaker. Two cluster managers would undo each other's changes.

use std::fs;

/// The names of sockets that Pacemaker's daemons listen on. That of its scheduler is left out, because `pengine-schedulerd`
/// has it, too.
const SOCKETS: [&str; 6] = ["pacemakerd", "crmd", "lrmd", "cib_rw", "attrd", "stonith-ng"];

/// Pacemaker runs on this machine.
#[derive(Debug, thiserror::Error)]
#[error(
    "Pacemaker is running on this machine (it listens on the socket '{socket}'), and two cluster managers would undo each \
     other's changes; stop it first with 'systemctl disable --now pacemaker'"
)]
pub(crate) struct PacemakerRuns {
    socket: &'static str,
}

/// Fails if Pacemaker runs. Sockets tell that better than processes: those of containers with their own network aren't listed.
pub(crate) fn check() -> Result<(), PacemakerRuns> {
    // Names of sockets may have any bytes.
    let table = fs::read("/proc/net/unix").unwrap_or_default();
    find(&String::from_utf8_lossy(&table)).map_or(Ok(()), |socket| Err(PacemakerRuns { socket }))
}

fn find(table: &str) -> Option<&'static str> {
    table.lines().filter_map(|line| line.split_whitespace().nth(7)).find_map(|path| {
        // The table shows the zero bytes of abstract names as '@'. Pacemaker's library can also be told to use files.
        let name = ["@", "/run/", "/var/run/"].into_iter().find_map(|prefix| path.strip_prefix(prefix))?;
        SOCKETS.into_iter().find(|socket| *socket == name.trim_end_matches('@'))
    })
}

#[cfg(test)]
mod tests {
    use super::find;

    #[test]
    fn only_sockets_of_pacemaker_count() {
        let found = |path: &str| find(&format!("0000000000000000: 00000002 00000000 00010000 0001 01 4711 {path}\n"));
        assert_eq!(found("@crmd@@@@@@"), Some("crmd"));
        assert_eq!(found("/var/run/lrmd"), Some("lrmd"));
        for other in ["", "@cpg@@@@", "@pengine@@@", "@crmd-like", "/home/alice/crmd"] {
            assert_eq!(found(other), None, "{other}");
        }
    }
}
