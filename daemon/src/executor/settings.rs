//! Where agents are, and how they run.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::Duration;

use nix::unistd::{Uid, User};

/// Where programs are, whatever the daemon's own `PATH` is.
const SEARCH_PATH: [&str; 6] = ["/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin"];

/// Where agents are, and how they run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExecutorSettings {
    /// How many agents run at once. Running fence agents don't count.
    pub most_at_once: usize,
    /// How long an agent may take to end after its timeout.
    pub grace: Duration,
    /// The roots of OCF agents, with `resource.d/PROVIDER/NAME` below each. The first match wins.
    pub ocf_roots: Vec<PathBuf>,
    /// Where init scripts are.
    pub init_directory: PathBuf,
    /// Where scripts of Heartbeat 1 are.
    pub legacy_directory: PathBuf,
    /// The search path for programs, including fence agents.
    pub search_path: Vec<PathBuf>,
    /// The folder of the tools that agents call, such as `crm_attribute`. It comes before the search path.
    pub tools: Option<PathBuf>,
    /// The agents' state folder. Only this daemon uses it. It is emptied after a reboot.
    pub state: PathBuf,
    /// Agents keep all their state there. Otherwise they keep most of it in the system's folders.
    pub private: bool,
    /// The daemon's socket, for the tools.
    pub socket: PathBuf,
    /// The home directory of agents.
    pub home: PathBuf,
    /// The address of the bus that systemd is on. None for the system's bus.
    pub bus: Option<String>,
    /// Systemd's folder of units that last until the next boot.
    pub unit_additions: PathBuf,
    /// The folder of secret parameters, with `RESOURCE/PARAMETER` below it.
    pub secrets: PathBuf,
    /// Agents log more than usual.
    pub debug: bool,
}

impl ExecutorSettings {
    /// Settings for this machine, and for the user of this process.
    #[must_use]
    pub fn new(state: PathBuf, socket: PathBuf) -> Self {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        Self {
            most_at_once: (2 * cores).max(4),
            grace: Duration::from_secs(2),
            ocf_roots: ["/usr/lib/ocf", "/usr/libexec/ocf", "/usr/local/lib/ocf"].map(PathBuf::from).into(),
            init_directory: PathBuf::from("/etc/init.d"),
            legacy_directory: PathBuf::from("/etc/ha.d/resource.d"),
            search_path: search_path(),
            tools: None,
            state,
            private: !Uid::effective().is_root(),
            socket,
            home: home(),
            bus: None,
            unit_additions: PathBuf::from("/run/systemd/system"),
            secrets: PathBuf::from("/var/lib/pacemaker/lrm/secrets"),
            debug: false,
        }
    }

    /// The `PATH` of agents.
    pub(super) fn path(&self) -> OsString {
        let directories = self.tools.iter().chain(&self.search_path);
        // A directory with a colon in its name can't be in a search path.
        std::env::join_paths(directories.filter(|directory| !directory.as_os_str().as_encoded_bytes().contains(&b':')))
            .unwrap_or_default()
    }

    /// Finds a program in the search path.
    pub(super) fn program(&self, name: &str) -> Option<PathBuf> {
        let name = file_name(name)?;
        self.search_path.iter().map(|directory| directory.join(name)).find(|path| path.is_file())
    }
}

/// The daemon's own `PATH`, and then the usual folders. Agents run in another folder, so relative ones are left out.
fn search_path() -> Vec<PathBuf> {
    let own = std::env::var_os("PATH").unwrap_or_default();
    let mut folders: Vec<PathBuf> = std::env::split_paths(&own).filter(|folder| folder.is_absolute()).collect();
    let missing: Vec<PathBuf> = SEARCH_PATH.into_iter().map(PathBuf::from).filter(|usual| !folders.contains(usual)).collect();
    folders.extend(missing);
    folders
}

/// The home directory of the user that this process runs as.
fn home() -> PathBuf {
    let said = std::env::var_os("HOME").map(PathBuf::from);
    let known = || User::from_uid(Uid::effective()).ok().flatten().map(|user| user.dir);
    said.or_else(known).unwrap_or_else(|| PathBuf::from("/"))
}

/// The same name, if it is the name of a file without any folder.
pub(super) fn file_name(name: &str) -> Option<&str> {
    let path = Path::new(name);
    (path.file_name() == Some(path.as_os_str())).then_some(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_of_agents_lead_nowhere_else() {
        assert_eq!(file_name("IPaddr2"), Some("IPaddr2"));
        for wrong in ["", ".", "..", "../x", "a/b", "/etc/passwd", "a/"] {
            assert_eq!(file_name(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn tools_come_first() {
        let mut settings = ExecutorSettings::new("/state".into(), "/socket".into());
        settings.search_path = vec!["/one".into(), "/two:three".into()];
        assert_eq!(settings.path(), "/one");
        settings.tools = Some("/tools".into());
        assert_eq!(settings.path(), "/tools:/one");
    }
}
