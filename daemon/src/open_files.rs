//! The limit of open files. Each running agent and each connection takes several, so the usual 1024 would make agents fail on a busy node.

use std::sync::OnceLock;

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

/// The variable by which a runner learns the limit for agents.
pub(crate) const VARIABLE: &str = "PENGINE_OPEN_FILES";
/// The program of util-linux that runs another one with a limit.
pub(crate) const PRLIMIT: &str = "/usr/bin/prlimit";
/// No part of the daemon has use for more.
const ENOUGH: u64 = 16_384;

/// The limit that the daemon was started with.
static ORIGINAL: OnceLock<u64> = OnceLock::new();

fn present() -> u64 {
    getrlimit(Resource::Nofile).current.unwrap_or(u64::MAX)
}

/// Raises the limit of this process, if agents can be given the original one. A service that uses `select` fails with a higher one.
pub(crate) fn raise() {
    let (original, maximum) = (of_agents(), getrlimit(Resource::Nofile).maximum);
    let wanted = ENOUGH.min(maximum.unwrap_or(ENOUGH));
    if original < wanted
        && std::path::Path::new(PRLIMIT).exists()
        && let Err(error) = setrlimit(Resource::Nofile, Rlimit { current: Some(wanted), maximum })
    {
        tracing::warn!("the limit of open files stays at {original}, so fewer monitors and clients can work at once: {error}");
    }
}

/// The limit that agents get.
pub(crate) fn of_agents() -> u64 {
    *ORIGINAL.get_or_init(|| std::env::var(VARIABLE).ok().and_then(|limit| limit.parse().ok()).unwrap_or_else(present))
}

/// The limit of open files, divided by `files`. Each kind of connection or call gets its own limit that way.
pub(crate) fn one_in(files: u64) -> usize {
    usize::try_from(present().min(ENOUGH) / files).unwrap_or(usize::MAX).max(1)
}
