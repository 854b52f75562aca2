//! Finds the file that replaces the cluster's CIB: a shadow copy of `crm_shadow`, or any other.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::{fs, io};

use rustix::process::geteuid;

use crate::files::{NewFile, folder_of, plain_name};
use crate::users::User;

/// Where root and the cluster's user have their shadow copies.
const SHARED_FOLDER: &str = "/var/lib/pacemaker/cib";
/// The cluster's user.
const CLUSTER_USER: &str = "hacluster";

/// The file that the variables of this process name. `CIB_shadow` comes before `CIB_file`.
#[must_use]
pub fn cib_file() -> Option<PathBuf> {
    let Some(name) = variable("CIB_shadow") else { return variable("CIB_file").map(PathBuf::from) };
    let mut file = OsString::from("shadow.");
    file.push(name);
    Some(folder().join(file))
}

/// The file of the shadow copy with this name. None if a file can't have the name.
#[must_use]
pub fn shadow_file(name: &str) -> Option<PathBuf> {
    plain_name(name).map(|name| folder().join(format!("shadow.{name}")))
}

/// The names of the shadow copies, sorted.
#[must_use]
pub fn shadow_names() -> Vec<String> {
    let files = fs::read_dir(folder()).into_iter().flatten().flatten().map(|entry| entry.file_name());
    let mut names: Vec<String> = files.filter_map(|file| Some(file.to_str()?.strip_prefix("shadow.")?.to_owned())).collect();
    names.sort_unstable();
    names
}

/// Writes a new shadow copy. Only the user can read it, because it may have passwords.
///
/// # Errors
///
/// The system's error.
pub fn write_shadow(file: &Path, xml: &str) -> io::Result<()> {
    fs::create_dir_all(folder_of(file))?;
    NewFile::create_private(file)?.write(xml)
}

fn folder() -> PathBuf {
    if let Some(folder) = variable("CIB_shadow_dir") {
        return folder.into();
    }
    let user = geteuid();
    let is_cluster_user = || User::with_id(user.as_raw()).is_ok_and(|user| user.is_some_and(|user| user.name == CLUSTER_USER));
    match variable("HOME") {
        Some(home) if !user.is_root() && !is_cluster_user() => PathBuf::from(home).join(".cib"),
        _ => SHARED_FOLDER.into(),
    }
}

fn variable(name: &str) -> Option<OsString> {
    std::env::var_os(name).filter(|value| !value.is_empty())
}
