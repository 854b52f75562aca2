//! Asks the daemon for what this node has not saved: the inputs of the other nodes, and the present state.

use std::path::PathBuf;
use std::time::{Duration, UNIX_EPOCH};

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use pengine::Cib;
use pengine::record::configured_remotes;
use pengine_control::{NodeStatus, Reply, Request, RequestOptions, exit_status};
use pengine_host::pacemaker::Report;

use super::super::socket::SocketArg;
use super::super::{CommandError, status};
use super::node_removal::daemon_at;
use super::unexpected_reply;

/// The inputs of the other cluster nodes.
#[derive(Debug, Default)]
pub(crate) struct OtherInputs {
    /// Their paths begin with the name of the node.
    pub(crate) report: Report,
    /// The nodes that have sent none.
    pub(crate) missing: Vec<NodeStatus>,
    /// The daemon has sent its own, because it stands for all nodes. Those on this machine's disk belong to another cluster then.
    pub(crate) are_all: bool,
    /// The nodes that have sent only their newest.
    pub(crate) shortened: Vec<String>,
}

/// The CIB with its state. None if no daemon runs here.
pub(crate) fn present_cib(socket: &SocketArg) -> Result<Option<Cib>, CommandError> {
    match daemon_at(socket).cib_text(None) {
        Err(error) if error.status == exit_status::DISCONNECTED => Ok(None),
        text => Cib::parse(text?.0).map(Some).map_err(|error| CommandError::new(status::UNREADABLE, error)),
    }
}

/// The inputs near a span of time. None if no daemon runs here.
pub(crate) fn other_inputs(
    socket: &SocketArg,
    since: Option<i64>,
    until: Option<i64>,
) -> Result<Option<OtherInputs>, CommandError> {
    let daemon = daemon_at(socket);
    let state = match daemon.status() {
        Err(error) if error.status == exit_status::DISCONNECTED => return Ok(None),
        state => state?,
    };
    let mut found = OtherInputs::default();
    found.missing.extend(state.nodes.into_iter().filter(|node| node.name != state.local_node));
    if found.missing.is_empty() {
        return Ok(Some(found));
    }
    // The daemon limits the time for each node, so this needs no timeout.
    let (reply, details) = daemon.connect()?.ask_with(&Request::InputsOfOthers { since, until }, &RequestOptions::default())?;
    let Reply::Cib { xml, .. } = reply else { return Err(unexpected_reply(reply)) };
    let remotes = configured_remotes(Cib::parse(xml).map_err(|error| CommandError::new(status::UNREADABLE, error))?.root());
    let is_covered =
        |name: &String| details.inputs.iter().any(|sent| sent.node == *name) || remotes.iter().any(|remote| remote.name == *name);
    found.are_all = details.inputs.iter().any(|sent| sent.node == state.local_node);
    found.missing.retain(|node| !found.are_all && !is_covered(&node.name));
    for sent in details.inputs {
        for file in sent.files.into_iter().rev() {
            let bytes = BASE64_STANDARD.decode(file.content).map_err(|error| CommandError::new(status::UNREADABLE, error))?;
            let modified = u64::try_from(file.modified).ok().and_then(|time| UNIX_EPOCH.checked_add(Duration::from_secs(time)));
            found.report.add_copy(&PathBuf::from_iter([&sent.node, "inputs", &file.name]), modified, bytes);
        }
        found.shortened.extend(sent.has_more.then_some(sent.node));
    }
    Ok(Some(found))
}
