//! Other processes on this machine.

use std::{fs, io};

/// The parent of a process. The first process has the parent 0, which doesn't exist.
///
/// # Errors
///
/// If the process has ended, or is hidden from this user.
pub fn parent_of(process: i32) -> io::Result<i32> {
    // The name of a process, which is in the same file, can have any bytes.
    let status = fs::read(format!("/proc/{process}/status"))?;
    let status = String::from_utf8_lossy(&status);
    let parent = status.lines().find_map(|line| line.strip_prefix("PPid:")?.trim().parse().ok());
    parent.ok_or_else(|| io::Error::new(io::ErrorKind::InvalidData, format!("the status of process {process} names no parent")))
}
