//! What the shell itself asks the running cluster.

use std::path::Path;
use std::time::Duration;

use pengine_control::{Client, ClientError, ClusterStatus, Reply, Request};

use super::super::CommandError;

/// How long to wait for an answer.
const PATIENCE: Duration = Duration::from_secs(10);

fn ask(socket: &Path, request: &Request, patience: Duration) -> Result<Reply, CommandError> {
    let mut client = Client::connect(socket)?;
    client.set_patience(Some(patience))?;
    Ok(client.ask(request)?)
}

/// The daemon's answer to a request.
pub(super) fn answer(socket: &Path, request: &Request) -> Result<Reply, CommandError> {
    ask(socket, request, PATIENCE)
}

/// The CIB of the cluster.
pub(super) fn cib(socket: &Path, patience: Option<Duration>) -> Result<String, CommandError> {
    match ask(socket, &Request::Cib { section: None }, patience.unwrap_or(PATIENCE))? {
        Reply::Cib { xml, .. } => Ok(xml),
        other => Err(ClientError::OffTopic(Box::new(other)).into()),
    }
}

/// The state of the cluster.
pub(super) fn status(socket: &Path) -> Result<ClusterStatus, CommandError> {
    match ask(socket, &Request::Status, PATIENCE)? {
        Reply::Status(status) => Ok(*status),
        other => Err(ClientError::OffTopic(Box::new(other)).into()),
    }
}
