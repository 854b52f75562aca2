//! Asks `pengined` where it has its agents and its saved inputs.

use std::os::unix::fs::MetadataExt as _;
use std::path::Path;
use std::time::Duration;

use pengine_control::{Client, Directories, Request, RequestOptions};

use crate::agents::AgentCatalog;

const PATIENCE: Duration = Duration::from_secs(10);

/// None if no daemon tells, as under Pacemaker. The usual directories apply then, and whatever needs the
/// daemon reports why that doesn't answer.
#[must_use]
pub fn directories(socket: &Path) -> Option<Box<Directories>> {
    // We run the agents for their meta-data, so another user's daemon must not choose them.
    let owner = socket.metadata().ok()?.uid();
    if owner != 0 && owner != rustix::process::geteuid().as_raw() {
        return None;
    }
    let mut client = Client::connect(socket).ok()?;
    client.set_patience(Some(PATIENCE)).ok()?;
    client.ask_with(&Request::Directories, &RequestOptions::default()).ok()?.1.directories
}

/// The agents of this machine, and those that only its daemon knows.
#[must_use]
pub fn agents(socket: &Path) -> AgentCatalog {
    AgentCatalog::new().with_roots(&directories(socket).unwrap_or_default().ocf_roots)
}
