//! What a test needs from the machine. If that is not there, these functions end the test, and the harness shows it as skipped.
//!
//! With `PENGINE_NO_SKIPS=1` in the environment, a test fails instead if it lacks something that can be installed.

use std::env;
use std::panic::{UnwindSafe, catch_unwind, resume_unwind};
use std::path::{Path, PathBuf};
use std::process::Command;

/// Why a test has ended early.
pub(crate) struct Unmet {
    what: String,
    remedy: Remedy,
}

/// What a person can do about it.
enum Remedy {
    Install,
    CorrectVariable,
    None,
}

impl Unmet {
    /// The reason for the skip, or else the message of the failure.
    pub(crate) fn reason_to_skip(&self) -> Result<String, String> {
        let what = &self.what;
        match self.remedy {
            Remedy::Install if env::var_os("PENGINE_NO_SKIPS").is_some_and(|value| value == "1") => {
                Err(format!("This test needs {what}. Install that, or run the tests without PENGINE_NO_SKIPS."))
            }
            Remedy::CorrectVariable => Err(format!("This test needs {what}. Correct that variable, or unset it.")),
            Remedy::Install | Remedy::None => Ok(format!("needs {what}")),
        }
    }
}

/// Runs a function that may have needs. A panic goes on.
pub(crate) fn catch<T>(function: impl FnOnce() -> T + UnwindSafe) -> Result<T, Unmet> {
    catch_unwind(function).map_err(|payload| *payload.downcast().unwrap_or_else(|panic| resume_unwind(panic)))
}

/// Ends the test, because something is not installed.
pub fn not_installed(what: &str) -> ! {
    resume_unwind(Box::new(Unmet { what: what.to_owned(), remedy: Remedy::Install }))
}

/// Ends the test, because it needs what no package gives: a right, a feature of the kernel, or a choice of the user.
pub fn not_offered(what: &str) -> ! {
    resume_unwind(Box::new(Unmet { what: what.to_owned(), remedy: Remedy::None }))
}

/// The test needs to run as root.
pub fn root() {
    if !rustix::process::geteuid().is_root() {
        not_offered("root");
    }
}

/// The test needs these programs.
pub fn programs(names: &[&str]) {
    if let Some(name) = names.iter().find(|name| !has_program(name)) {
        not_installed(&format!("the program {name}"));
    }
    if names.contains(&"crm") && !rustix::process::geteuid().is_root() {
        let output = Command::new("crm").arg("--version").output().unwrap();
        if !output.status.success() {
            not_offered("a working crmsh; it fails to start if this user can't write its log");
        }
    }
}

/// The test needs these OCF agents, such as `heartbeat/Dummy`.
pub fn agents(names: &[&str]) {
    for name in names {
        file(Path::new("/usr/lib/ocf/resource.d").join(name));
    }
}

/// The test needs this file or folder.
pub fn file(path: impl AsRef<Path>) {
    if !path.as_ref().exists() {
        not_installed(&path.as_ref().display().to_string());
    }
}

/// The test needs recorded cases. Returns the folder that this variable names, or else this one of `../shared` beside the workspace.
pub fn recorded(variable: &str, name: &str) -> PathBuf {
    recorded_with(variable, name, "cases.tsv")
}

/// The same for a folder that is known by another file, or by a directory. No package has the recordings, so only a variable that
/// names a wrong folder is a failure.
pub fn recorded_with(variable: &str, name: &str, file: &str) -> PathBuf {
    let beside_workspace = || Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../shared").join(name);
    let named = env::var_os(variable).map(PathBuf::from);
    let folder = named.clone().unwrap_or_else(beside_workspace);
    if !folder.join(file).exists() {
        if named.is_some() {
            let what = format!("{}, because {variable} names the folder of the recordings", folder.join(file).display());
            resume_unwind(Box::new(Unmet { what, remedy: Remedy::CorrectVariable }));
        }
        not_offered(&format!("the recorded cases in ../shared/{name}, or in the folder that {variable} names"));
    }
    folder.canonicalize().unwrap()
}

/// Whether a program is installed.
pub fn has_program(name: &str) -> bool {
    path_of(name).is_some()
}

/// Where a program is installed.
pub(crate) fn path_of(name: &str) -> Option<PathBuf> {
    env::split_paths(&env::var_os("PATH").unwrap_or_default()).map(|folder| folder.join(name)).find(|path| path.is_file())
}
