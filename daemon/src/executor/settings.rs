//! Where agents are, and how they run.

use std::ffi::OsString;
use std::io;
use std::path::{Path, PathBuf, absolute};
use std::sync::OnceLock;
use std::time::Duration;

use pengine_control::DEFAULT_SOCKET;
use pengine_controller::core::{Agent, AgentClass};
use pengine_host::agents::{self, AgentFolders};
use rustix::process::geteuid;

/// Where agents are, and how they run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExecutorSettings {
    /// How many monitors run at once, and how many other agents. Fence agents don't count.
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
    /// The root among [`Self::ocf_roots`] that has our own agents, and the copy of it that calls use.
    pub own_agents: Option<(PathBuf, PathBuf)>,
    /// The agents' state folder. Only this daemon uses it. It is emptied after a reboot.
    pub state: PathBuf,
    /// Agents keep all their state there. Otherwise they keep most of it in the system's folders.
    pub private: bool,
    /// The daemon's socket, for the tools.
    pub socket: PathBuf,
    /// The `HOME` of agents. If it is empty, they get none.
    pub home: PathBuf,
    /// The address of the bus that systemd is on. None for the system's bus.
    pub bus: Option<String>,
    /// Systemd's folder of units that last until the next boot.
    pub unit_additions: PathBuf,
    /// The folder of secret parameters, with `RESOURCE/PARAMETER` below it.
    pub secrets: PathBuf,
    /// Agents log more than usual.
    pub debug: bool,
    /// The file that the tools of agents work on, once the node has ended.
    pub cib_file: OnceLock<PathBuf>,
}

impl ExecutorSettings {
    /// Settings for this machine, and for the user of this process.
    #[must_use]
    pub fn new(state: PathBuf, socket: PathBuf) -> Self {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let mut usual = AgentFolders::usual();
        Self {
            most_at_once: (2 * cores).max(4),
            grace: Duration::from_secs(2),
            ocf_roots: usual.ocf_roots,
            init_directory: usual.init_scripts.pop().unwrap_or_default(),
            legacy_directory: usual.heartbeat.pop().unwrap_or_default(),
            search_path: search_path(usual.programs),
            tools: None,
            own_agents: None,
            state,
            private: !geteuid().is_root(),
            socket,
            // Systemd sets none, so agents have none under Pacemaker. A service that only changes its user id would keep root's, and
            // libpq drops TLS without a word if it may not look for a certificate there.
            home: std::env::var_os("HOME").unwrap_or_default().into(),
            bus: None,
            unit_additions: PathBuf::from("/run/systemd/system"),
            secrets: PathBuf::from(pengine_host::agents::SECRETS_FOLDER),
            debug: false,
            cib_file: OnceLock::new(),
        }
    }

    /// The usual settings of a daemon with this state folder.
    pub(crate) fn of_daemon(state: &Path, socket: PathBuf) -> Self {
        Self::new(state.join("agents"), socket)
    }

    /// The same for a daemon that starts. It gets the tools and our own agents. `first_roots` have further agents.
    pub(crate) fn prepare(state: &Path, socket: &Path, first_roots: &[PathBuf]) -> io::Result<Self> {
        // Agents run in another folder, so they need absolute paths.
        let state = absolute(state)?;
        let usual = Self::of_daemon(&state, absolute(socket)?);
        // People use those in the state folder. Calls must outlast its disk, so they get copies in the machine's run directory. Any other
        // folder of a socket may be open to other users.
        let for_calls = Path::new(DEFAULT_SOCKET).parent().filter(|_| socket == Path::new(DEFAULT_SOCKET)).unwrap_or(&state);
        for folder in [&state, for_calls] {
            pengine_tools::install(&folder.join("tools"))?;
            super::write_own_agents(&folder.join("ocf"))?;
        }
        let first_roots: Vec<PathBuf> = first_roots.iter().map(absolute).collect::<Result<_, _>>()?;
        Ok(Self {
            ocf_roots: [first_roots, usual.ocf_roots.clone(), vec![state.join("ocf")]].concat(),
            tools: Some(for_calls.join("tools")),
            own_agents: Some((state.join("ocf"), for_calls.join("ocf"))),
            ..usual
        })
    }

    /// Adds the agents that are part of this program, which must be `pengined`.
    pub(crate) fn with_compiled_agents(self) -> io::Result<Self> {
        for root in self.own_agents.iter().flat_map(|(original, copy)| [original, copy]) {
            super::own_agents::link_postgresql_agent(root, &std::env::current_exe()?)?;
        }
        Ok(self)
    }

    /// Whether a file is the copy of one of our own scripts.
    pub(super) fn is_own_script(&self, file: &Path) -> bool {
        self.own_agents.as_ref().is_some_and(|(_, copy)| file.starts_with(copy)) && !file.ends_with(pengine_postgresql::NAME)
    }

    /// The `PATH` of agents.
    pub(super) fn path(&self) -> OsString {
        let directories = self.tools.iter().chain(&self.search_path);
        // A directory with a colon in its name can't be in a search path.
        std::env::join_paths(directories.filter(|directory| !directory.as_os_str().as_encoded_bytes().contains(&b':')))
            .unwrap_or_default()
    }

    /// The folders in which agents are searched. Systemd finds its units itself.
    pub(super) fn folders(&self) -> AgentFolders {
        let mut folders = self.ocf_folders();
        folders.programs.clone_from(&self.search_path);
        folders.init_scripts.push(self.init_directory.clone());
        folders.heartbeat.push(self.legacy_directory.clone());
        folders
    }

    /// The program of an agent.
    pub(super) fn program(&self, agent: &Agent) -> Option<PathBuf> {
        let folders = if agent.class == AgentClass::Ocf { self.ocf_folders() } else { self.folders() };
        folders.locate(agents::Agent::new(agent.class.of_engine().into(), agent.provider.as_deref(), &agent.name))
    }

    /// The folders of OCF agents alone. Each call needs them several times.
    pub(super) fn ocf_folders(&self) -> AgentFolders {
        let mut folders = AgentFolders::default();
        for root in &self.ocf_roots {
            let copy = self.own_agents.as_ref().filter(|(stored, _)| stored == root).map(|(_, copy)| copy);
            folders.ocf_roots.push(copy.unwrap_or(root).clone());
        }
        folders
    }
}

/// The daemon's own `PATH`, and then the usual folders. Agents run in another folder, so relative ones are left out.
fn search_path(usual: Vec<PathBuf>) -> Vec<PathBuf> {
    let own = std::env::var_os("PATH").unwrap_or_default();
    let mut folders: Vec<PathBuf> = std::env::split_paths(&own).filter(|folder| folder.is_absolute()).collect();
    let missing: Vec<PathBuf> = usual.into_iter().filter(|folder| !folders.contains(folder)).collect();
    folders.extend(missing);
    folders
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tools_come_first() {
        let mut settings = ExecutorSettings::new("/state".into(), "/socket".into());
        settings.search_path = vec!["/one".into(), "/two:three".into()];
        assert_eq!(settings.path(), "/one");
        settings.tools = Some("/tools".into());
        assert_eq!(settings.path(), "/tools:/one");
    }
}
