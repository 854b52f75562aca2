//! Asks the daemon where it has its agents and its saved inputs.

use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use pengine_control::{Client, Directories, ExtendedRequest, RequestOptions};
use pengine_host::agents::AgentCatalog;

use super::socket::REPLY_TIMEOUT;

/// None if no daemon tells, as under Pacemaker or with an older one. The usual directories apply then, and a command that needs
/// the daemon reports why that doesn't answer.
pub(super) fn of_daemon(socket: &Path) -> Option<Box<Directories>> {
    // We run the agents for their meta-data, so another user's daemon must not choose them.
    let owner = socket.metadata().ok()?.uid();
    if owner != 0 && owner != rustix::process::geteuid().as_raw() {
        return None;
    }
    let mut client = Client::connect(socket).ok()?;
    client.set_patience(Some(REPLY_TIMEOUT)).ok()?;
    client.ask_with(&ExtendedRequest::Directories, &RequestOptions::default()).ok()?.1.directories
}

/// The agents of this machine, and those that only its daemon knows.
pub(super) fn agents(socket: &Path) -> AgentCatalog {
    AgentCatalog::new().with_roots(&of_daemon(socket).unwrap_or_default().ocf_roots)
}
