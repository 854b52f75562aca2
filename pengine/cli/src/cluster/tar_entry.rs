//! The entries of backups and support bundles.

use std::io::{self, Write};
use std::path::Path;

/// Adds a file that only root can read once it is unpacked.
pub(super) fn append_private(
    archive: &mut tar::Builder<impl Write>,
    path: impl AsRef<Path>,
    modified: u64,
    bytes: &[u8],
) -> io::Result<()> {
    let mut header = tar::Header::new_gnu();
    header.set_size(bytes.len() as u64);
    header.set_mode(0o600);
    header.set_uid(0);
    header.set_gid(0);
    header.set_mtime(modified);
    archive.append_data(&mut header, path, bytes)
}
