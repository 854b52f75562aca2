//! Where the daemon has its agents and its saved inputs. A console shows one cluster, so this holds for the whole process.

use std::path::{Path, PathBuf};
use std::sync::{PoisonError, RwLock};

use pengine_control::Directories;
use pengine_host::pacemaker::DAEMON_INPUTS;

static KNOWN: RwLock<Option<Box<Directories>>> = RwLock::new(None);

/// Asks the daemon. After a restart it may have other options.
pub(crate) fn learn(socket: &Path) {
    let told = pengine_host::daemon::directories(socket);
    *KNOWN.write().unwrap_or_else(PoisonError::into_inner) = told;
}

fn known() -> Option<Box<Directories>> {
    KNOWN.read().unwrap_or_else(PoisonError::into_inner).clone()
}

pub(crate) fn ocf_roots() -> Vec<PathBuf> {
    known().unwrap_or_default().ocf_roots
}

/// The directory of the saved inputs, if it is not the usual one.
pub(crate) fn inputs() -> Option<PathBuf> {
    known().map(|known| known.inputs).filter(|inputs| inputs != Path::new(DAEMON_INPUTS))
}
