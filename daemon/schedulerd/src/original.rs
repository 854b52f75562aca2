//! Pacemaker's own scheduler: where it is, and how it takes over.

use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The folders that Pacemaker's daemons can be in (SVC-1).
const DAEMON_FOLDERS: [&str; 3] = ["/usr/lib/pacemaker", "/usr/libexec/pacemaker", "/usr/lib64/pacemaker"];

/// The program that `pacemakerd` starts.
pub const SCHEDULER: &str = "pacemaker-schedulerd";

/// What the name of the original program ends in while another one is in its place.
pub const KEPT: &str = ".distrib";

/// Returns the place of the scheduler below a root folder. None if Pacemaker is not installed there.
pub fn scheduler_path(root: &Path) -> Option<PathBuf> {
    let paths = DAEMON_FOLDERS.iter().map(|folder| root.join(folder.trim_start_matches('/')).join(SCHEDULER));
    paths.into_iter().find(|path| path.exists() || kept_path(path).exists())
}

/// Returns where the original program is kept while another one is in its place.
pub fn kept_path(scheduler: &Path) -> PathBuf {
    let mut name = scheduler.as_os_str().to_owned();
    name.push(KEPT);
    name.into()
}

/// Returns the original program, if another one is in its place.
pub fn find() -> Option<PathBuf> {
    let kept = kept_path(&scheduler_path(Path::new("/"))?);
    kept.exists().then_some(kept)
}

/// Runs the original program in the place of this one. Returns only if that fails, and says why.
pub fn take_over(program: &Path) -> String {
    // It writes its name into the log, where tools look for the usual one.
    let error = Command::new(program).arg0(SCHEDULER).exec();
    format!("can't run {}: {error}", program.display())
}
