//! The table of mounts. Reading it touches none of them.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{fs, io};

/// The system itself keeps these busy, so no cluster can unmount them.
const OF_SYSTEM: [&str; 11] =
    ["/", "/dev", "/proc", "/run", "/sys", "/tmp", "/usr", "/var", "/var/lib", "/var/log", "/var/log/audit"];
/// How the table writes the characters that would end a field. The backslash must come last.
const ESCAPES: [(&str, &str); 4] = [("\\040", " "), ("\\011", "\t"), ("\\012", "\n"), ("\\134", "\\")];

/// The types of file systems that may hang, or that a look would mount. Those of FUSE have a dot and a name after these letters.
const SLOW: [&str; 9] = ["autofs", "nfs", "nfs4", "cifs", "smb3", "ceph", "gfs2", "ocfs2", "fuse"];

fn unescaped(field: &str) -> String {
    ESCAPES.iter().fold(field.to_owned(), |path, (escape, letter)| path.replace(escape, letter))
}

/// Each mount point, with the type of its file system.
fn mounts() -> io::Result<Vec<(String, String)>> {
    let table = fs::read("/proc/self/mountinfo")?;
    let mount =
        |line: &str| Some((unescaped(line.split(' ').nth(4)?), line.split_once(" - ")?.1.split([' ', '.']).next()?.to_owned()));
    Ok(String::from_utf8_lossy(&table).lines().filter_map(mount).collect())
}

/// Where something is mounted.
pub(in super::super) fn mount_points() -> io::Result<BTreeSet<PathBuf>> {
    Ok(mounts()?.into_iter().map(|(point, _)| point.into()).collect())
}

/// The directories that a routine check must not judge: slow file systems, and those among some wanted ones and in `/etc/fstab` that
/// are not mounted now.
pub(in super::super) fn out_of_sight(wanted: Vec<String>) -> io::Result<Vec<String>> {
    let table = match fs::read("/etc/fstab") {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
        table => table?,
    };
    let table = String::from_utf8_lossy(&table);
    let listed =
        table.lines().filter(|line| !line.trim_start().starts_with('#')).filter_map(|line| line.split_whitespace().nth(1));
    let (mounts, mut found) = (mounts()?, Vec::from_iter(listed.map(unescaped).chain(wanted)));
    found.retain(|directory| mounts.iter().all(|(point, _)| Path::new(point) != Path::new(directory)));
    found
        .extend(mounts.into_iter().filter(|(point, kind)| point != "/" && SLOW.contains(&kind.as_str())).map(|(point, _)| point));
    Ok(found)
}

/// The mount points that an agent may unmount.
pub(super) fn of_services() -> io::Result<BTreeSet<PathBuf>> {
    let mut mounts = mount_points()?;
    mounts.retain(|mount| OF_SYSTEM.iter().all(|own| mount != Path::new(own)));
    Ok(mounts)
}
