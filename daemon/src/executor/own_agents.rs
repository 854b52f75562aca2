//! The agents that come with the daemon: two for a first run and for tests, one for the lock manager, and one for PostgreSQL.

use std::path::Path;
use std::{fs, io};

use pengine_host::files::{NewFile, ensure_symlink};

/// Their names and texts, for the provider `pengine`.
const AGENTS: [(&str, &str); 3] = [
    ("Dlm", include_str!("../../agents/resource.d/pengine/Dlm")),
    ("Service", include_str!("../../agents/resource.d/pengine/Service")),
    ("Stateful", include_str!("../../agents/resource.d/pengine/Stateful")),
];

/// Writes the daemon's own agents below a root for OCF agents, as `resource.d/pengine/NAME`.
///
/// # Errors
///
/// They can't be written there.
pub fn write_own_agents(root: &Path) -> io::Result<()> {
    let directory = root.join("resource.d").join("pengine");
    fs::create_dir_all(&directory)?;
    for (name, text) in AGENTS {
        if fs::read_to_string(directory.join(name)).is_ok_and(|present| present == text) {
            continue;
        }
        // The file is replaced, not changed: a running agent keeps its old text.
        let path = directory.join(name);
        match NewFile::with_mode(&path, 0o755).and_then(|file| file.write(text)) {
            // An older version works, too, for example on a full disk.
            Err(error) if path.exists() => tracing::warn!("{} stays as it was: {error}", path.display()),
            result => result?,
        }
    }
    Ok(())
}

/// Adds the agent for PostgreSQL below such a root. It is the program `pengined` under another name.
pub(crate) fn link_postgresql_agent(root: &Path, program: &Path) -> io::Result<()> {
    ensure_symlink(program, &root.join("resource.d").join("pengine").join(pengine_postgresql::NAME))
}
