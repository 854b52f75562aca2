//! The folder with links to the tools, for agents.

use std::path::Path;
use std::{env, fs, io};

use pengine_host::files::ensure_symlink;

use super::{DLM_HELPER, TOOLS};

/// System programs that agents also look for in `HA_SBIN_DIR`.
const SYSTEM_PROGRAMS: &[&str] = &["clvmd", "cmirrord", "lvmconf", "sm-notify"];

/// Where the system programs are.
const SYSTEM_FOLDER: &str = "/usr/sbin";

/// Creates the folder with the agents' tools. They are links to this program, with the names of the tools.
///
/// # Errors
///
/// If the folder or a link can't be made.
pub fn install(folder: &Path) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    let program = env::current_exe()?;
    for name in TOOLS.iter().map(|(name, _)| *name).chain([DLM_HELPER]) {
        ensure_symlink(&program, &folder.join(name))?;
    }
    for name in SYSTEM_PROGRAMS {
        ensure_symlink(&Path::new(SYSTEM_FOLDER).join(name), &folder.join(name))?;
    }
    Ok(())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::os::unix::fs::symlink;

    use super::*;

    #[test]
    fn links_are_made_and_made_anew() {
        let folder = tempfile::tempdir().unwrap();
        let tools = folder.path().join("run/tools");
        install(&tools).unwrap();
        let old = tools.join("crm_node");
        fs::remove_file(&old).unwrap();
        symlink("/gone", &old).unwrap();
        fs::write(tools.join("crm_master.new"), "left over").unwrap();
        fs::remove_file(tools.join("crm_master")).unwrap();
        install(&tools).unwrap();
        let mut names: Vec<_> = fs::read_dir(&tools).unwrap().map(|entry| entry.unwrap().file_name()).collect();
        names.sort();
        let mut expected: Vec<&str> = TOOLS.iter().map(|(name, _)| *name).chain(SYSTEM_PROGRAMS.iter().copied()).collect();
        expected.push(DLM_HELPER);
        expected.sort_unstable();
        assert_eq!(names, expected);
        for (name, _) in TOOLS {
            assert_eq!(fs::read_link(tools.join(name)).unwrap(), env::current_exe().unwrap());
        }
        assert_eq!(fs::read_link(tools.join("sm-notify")).unwrap(), Path::new("/usr/sbin/sm-notify"));
    }
}
