//! Finds the file that replaces the cluster's CIB: a shadow copy of `crm_shadow`, or any other.

use std::ffi::OsString;
use std::path::PathBuf;

use pengine_host::users::User;
use rustix::process::geteuid;

/// Where root and the cluster's user have their shadow copies.
const SHARED_FOLDER: &str = "/var/lib/pacemaker/cib";
/// The cluster's user.
const CLUSTER_USER: &str = "hacluster";

/// The file that the variables of this process name. `CIB_shadow` comes before `CIB_file`.
pub(super) fn cib_file() -> Option<PathBuf> {
    let Some(name) = variable("CIB_shadow") else { return variable("CIB_file").map(PathBuf::from) };
    let mut file = OsString::from("shadow.");
    file.push(name);
    Some(folder().join(file))
}

fn folder() -> PathBuf {
    if let Some(folder) = variable("CIB_shadow_dir") {
        return folder.into();
    }
    let user = geteuid();
    let is_cluster_user = || User::with_id(user.as_raw()).is_some_and(|user| user.name == CLUSTER_USER);
    match variable("HOME") {
        Some(home) if !user.is_root() && !is_cluster_user() => PathBuf::from(home).join(".cib"),
        _ => SHARED_FOLDER.into(),
    }
}

fn variable(name: &str) -> Option<OsString> {
    std::env::var_os(name).filter(|value| !value.is_empty())
}
