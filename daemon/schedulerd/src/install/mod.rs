//! `install` and `uninstall`: who decides after the next start (SVC-40).
//!
//! The original is linked to its new name first. Then the script replaces it in one step. So there is a scheduler at any time.

mod launcher;

use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;
use std::{fs, io};

use pengine_host::files::{Durability, NewFile, replace_by_link};
use pengine_host::pacemaker::{find_program, output};
use pengine_host::users::User;

pub use self::launcher::{Mode, installed_mode};
use crate::original::{kept_path, scheduler_path};

/// Debian's list of files that stand in the place of others.
const DIVERSIONS: &str = "var/lib/dpkg/diversions";

/// Why nothing was installed.
#[derive(Debug, thiserror::Error)]
pub enum InstallError {
    /// There is nothing to replace.
    #[error("Pacemaker's scheduler is not installed below {}; install Pacemaker first", .0.display())]
    NoPacemaker(PathBuf),
    /// Pacemaker's user can't use this program.
    #[error("user hacluster can't run {}; copy the program to /usr/local/sbin and install it from there ({reason})", program.display())]
    NotUsable {
        /// This program.
        program: PathBuf,
        /// What went wrong.
        reason: String,
    },
    /// `dpkg-divert` failed.
    #[error("dpkg-divert failed: {0}")]
    Divert(String),
    /// The system's error.
    #[error("can't change {}: {source}; only root can do this", path.display())]
    Io {
        /// The file.
        path: PathBuf,
        /// What the system said.
        source: io::Error,
    },
}

/// Where to install, and whether to do it at all.
#[derive(Debug, Clone, clap::Args)]
pub struct Place {
    /// Only say what would be done.
    #[arg(long)]
    pub dry_run: bool,
    /// Use the system below this folder, which is not running.
    #[arg(long, value_name = "FOLDER", default_value = "/")]
    pub root: PathBuf,
}

impl Place {
    /// Changes who decides after the next start. Returns the steps in words. There are none if everything is as it should be.
    pub fn change(&self, mode: Mode) -> Result<Vec<String>, InstallError> {
        let scheduler = scheduler_path(&self.root).ok_or_else(|| InstallError::NoPacemaker(self.root.clone()))?;
        let original = kept_path(&scheduler);
        let failure = |path: &Path| {
            let path = path.to_owned();
            move |source| InstallError::Io { path, source }
        };
        let program = std::env::current_exe().map_err(failure(Path::new("/proc/self/exe")))?;
        let script = launcher::script(mode, &program, &self.inside(&original));
        let present = installed_mode(&scheduler);
        let mut steps = Vec::new();
        if let Some(script) = script {
            if present == Mode::Original {
                steps.push(format!("keep Pacemaker's own scheduler as {}", original.display()));
                if !self.dry_run {
                    self.divert(&scheduler, &["--add"])?;
                    keep(&scheduler, &original).map_err(failure(&original))?;
                }
            }
            if fs::read_to_string(&scheduler).ok().as_ref() != Some(&script) {
                steps.push(format!("write a script to {} that starts {}", scheduler.display(), program.display()));
                if !self.dry_run {
                    replace(&scheduler, &script).map_err(failure(&scheduler))?;
                }
            }
        } else if present != Mode::Original {
            steps.push(format!("put Pacemaker's own scheduler back to {}", scheduler.display()));
            if !self.dry_run {
                fs::rename(&original, &scheduler).map_err(failure(&scheduler))?;
                self.divert(&scheduler, &["--remove"])?;
            }
        }
        Ok(steps)
    }

    /// Whether this is the running system.
    pub fn is_running_system(&self) -> bool {
        self.root == Path::new("/")
    }

    /// Returns the path that a file has when the system below the root folder runs.
    fn inside(&self, path: &Path) -> PathBuf {
        path.strip_prefix(&self.root).map_or_else(|_| path.to_owned(), |rest| Path::new("/").join(rest))
    }

    /// Tells Debian's package manager where an upgrade has to put the original. Other systems need nothing.
    fn divert(&self, scheduler: &Path, action: &[&str]) -> Result<(), InstallError> {
        let Some(program) = find_program("dpkg-divert").filter(|_| self.root.join(DIVERSIONS).exists()) else { return Ok(()) };
        let scheduler = self.inside(scheduler);
        let mut command = Command::new(program);
        command.arg("--root").arg(&self.root).args(["--local", "--no-rename", "--divert"]).arg(kept_path(&scheduler));
        command.args(action).arg(scheduler);
        match output(&mut command, Duration::from_secs(60)) {
            Ok(output) if output.status.success() => Ok(()),
            Ok(output) => Err(InstallError::Divert(String::from_utf8_lossy(&output.stderr).trim().to_owned())),
            Err(error) => Err(InstallError::Divert(error.to_string())),
        }
    }
}

/// Makes sure that Pacemaker's user can run this program.
pub fn check_program() -> Result<(), InstallError> {
    let program = std::env::current_exe().unwrap_or_default();
    let failure = |reason: String| InstallError::NotUsable { program: program.clone(), reason };
    let user = User::named("hacluster").map_err(|error| failure(format!("the user can't be looked up: {error}")))?;
    let user = user.ok_or_else(|| failure("there is no such user".to_owned()))?;
    let mut command = Command::new(&program);
    command.uid(user.id).gid(user.group);
    let output =
        output(command.arg("self-test").current_dir("/"), Duration::from_secs(60)).map_err(|error| failure(error.to_string()))?;
    if output.status.success() { Ok(()) } else { Err(failure(String::from_utf8_lossy(&output.stderr).trim().to_owned())) }
}

/// Gives the original its second name. An older one with this name is from before an upgrade.
fn keep(scheduler: &Path, original: &Path) -> io::Result<()> {
    replace_by_link(original, |draft| fs::hard_link(scheduler, draft).or_else(|_| fs::copy(scheduler, draft).map(drop)))
}

/// Replaces a program in one step.
fn replace(path: &Path, script: &str) -> io::Result<()> {
    NewFile::with_mode(path, 0o755)?.write_parts(&[script.as_bytes()], Durability::Durable)
}
