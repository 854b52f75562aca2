//! Keeps the daemon alive and quick when memory is short, if the service manager protects it from the OOM killer.

use std::fs;
use std::sync::LazyLock;

use rustix::mm::{MlockAllFlags, mlockall};
use tracing::{debug, warn};

const ADJUSTMENT: &str = "/proc/self/oom_score_adj";

/// The daemon's value of `oom_score_adj`, if it protects.
static PROTECTION: LazyLock<Option<String>> =
    LazyLock::new(|| fs::read_to_string(ADJUSTMENT).ok().filter(|value| value.starts_with('-')));

/// Keeps the kernel from dropping the daemon's code, which it would have to read from a busy disk again. Later memory isn't locked,
/// because a limit could then make allocations fail.
pub(crate) fn lock_if_protected() {
    if PROTECTION.is_some()
        && let Err(error) = mlockall(MlockAllFlags::CURRENT | MlockAllFlags::ONFAULT)
    {
        debug!("the daemon can't lock its memory: {error}");
    }
}

/// Does something without the protection, so that a process which it starts doesn't inherit that.
pub(crate) fn unprotected<T>(action: impl FnOnce() -> T) -> T {
    let own = PROTECTION.as_ref().filter(|_| fs::write(ADJUSTMENT, "0").is_ok());
    let result = action();
    if let Some(Err(error)) = own.map(|value| fs::write(ADJUSTMENT, value)) {
        warn!("the daemon can't get its protection from the OOM killer back: {error}");
    }
    result
}
