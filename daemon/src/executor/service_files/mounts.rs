//! The table of mounts. Reading it touches none of them.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{fs, io};

/// The system itself keeps these busy, so no cluster can unmount them.
const OF_SYSTEM: [&str; 11] =
    ["/", "/dev", "/proc", "/run", "/sys", "/tmp", "/usr", "/var", "/var/lib", "/var/log", "/var/log/audit"];
/// How the table writes the characters that would end a field. The backslash must come last.
const ESCAPES: [(&str, &str); 4] = [("\\040", " "), ("\\011", "\t"), ("\\012", "\n"), ("\\134", "\\")];

/// Where something is mounted.
pub(in super::super) fn mount_points() -> io::Result<BTreeSet<PathBuf>> {
    let table = fs::read("/proc/self/mountinfo")?;
    let unescaped = |field: &str| ESCAPES.iter().fold(field.to_owned(), |path, (escape, letter)| path.replace(escape, letter));
    Ok(String::from_utf8_lossy(&table).lines().filter_map(|line| Some(unescaped(line.split(' ').nth(4)?).into())).collect())
}

/// The mount points that an agent may unmount.
pub(super) fn of_services() -> io::Result<BTreeSet<PathBuf>> {
    let mut mounts = mount_points()?;
    mounts.retain(|mount| OF_SYSTEM.iter().all(|own| mount != Path::new(own)));
    Ok(mounts)
}
