//! Finds the files of agents. They may be on a share that hangs, so the daemon's own thread never looks at them (EXEC-39).

use std::collections::HashMap;
use std::io;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::SystemTime;

use pengine_controller::core::{Agent, AgentClass};
use tokio::task::spawn_blocking;

use super::ExecutorSettings;

/// One version of an agent's program.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct AgentFile {
    pub(super) path: PathBuf,
    /// The root that an OCF agent needs in its environment.
    pub(super) ocf_root: Option<PathBuf>,
    /// When it was changed, and its length. None if that can't be read.
    stamp: Option<(SystemTime, u64)>,
    /// It is neither a script nor a program, for example because a crash has left it empty.
    pub(super) is_damaged: bool,
}

/// A lock for each agent, so that a share which hangs takes only one thread for each.
#[derive(Debug, Default)]
pub(super) struct AgentFiles(Mutex<HashMap<Agent, Arc<tokio::sync::Mutex<()>>>>);

impl AgentFiles {
    /// The file of an agent. None if it is not installed, or is a systemd unit.
    pub(super) async fn find(&self, settings: &Arc<ExecutorSettings>, agent: &Agent) -> io::Result<Option<AgentFile>> {
        if agent.class == AgentClass::Systemd {
            return Ok(None);
        }
        let lock = Arc::clone(self.0.lock().unwrap_or_else(PoisonError::into_inner).entry(agent.clone()).or_default());
        let (turn, settings, agent) = (lock.lock_owned().await, Arc::clone(settings), agent.clone());
        let found = spawn_blocking(move || {
            let _turn = turn;
            find(&settings, &agent)
        });
        Ok(found.await?)
    }
}

fn find(settings: &ExecutorSettings, agent: &Agent) -> Option<AgentFile> {
    let path = settings.program(agent)?;
    let ocf_root = if agent.class == AgentClass::Ocf { settings.ocf_folders().ocf_root_for(&path).map(Into::into) } else { None };
    // If the file can't be read, its call says why.
    let stamp = std::fs::metadata(&path).and_then(|file| Ok((file.modified()?, file.len()))).ok();
    let is_damaged = super::launch::has_known_format(&path).is_ok_and(|is_known| !is_known);
    Some(AgentFile { path, ocf_root, stamp, is_damaged })
}
