//! Asks the daemon for its record of incidents and of people's changes.

use pengine_control::{ClientError, RecordEntry, Refusal, Request, RequestOptions, exit_status};

use super::super::CommandError;
use super::super::socket::SocketArg;
use super::Daemon;
use super::node_removal::daemon_at;

impl Daemon {
    /// The entries, the oldest first. A practice cluster has none, nor has a daemon that doesn't know the request.
    pub(super) fn record(&self) -> Result<Vec<RecordEntry>, CommandError> {
        match self.connect_with_timeout()?.ask_with(&Request::Record, &RequestOptions::default()) {
            Ok((_, details)) => Ok(details.record.unwrap_or_default().into_vec()),
            Err(ClientError::Refused(Refusal::Malformed { .. })) => Ok(Vec::new()),
            Err(error) => Err(error.into()),
        }
    }
}

/// The entries, the oldest first. There are none if no daemon runs here.
pub(crate) fn entries(socket: &SocketArg) -> Result<Vec<RecordEntry>, CommandError> {
    match daemon_at(socket).record() {
        Err(error) if error.status == exit_status::DISCONNECTED => Ok(Vec::new()),
        entries => entries,
    }
}
