//! Fetches and shows what the nodes have found out about failures.

use std::path::Path;

use pengine::report::passage::{Item, Passage, PassageKind};
use pengine_control::{Client, ClientError, Evidence, Request, RequestOptions, exit_status};
use serde::Serialize;

use super::output::print_warning;
use super::report_files;
use super::socket::{REPLY_TIMEOUT, SocketArg};

/// An answer with the evidence on its failures.
#[derive(Serialize)]
pub(crate) struct WithEvidence<'e, T> {
    #[serde(flatten)]
    pub answer: &'e T,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub evidence: Vec<&'e Evidence>,
}

/// All evidence, the oldest first. There is none under Pacemaker, or for a user who may not read all.
pub(crate) fn of_cluster(socket: &SocketArg) -> Vec<Evidence> {
    let reply = Client::connect(&socket.path()).and_then(|mut client| {
        client.set_patience(Some(REPLY_TIMEOUT))?;
        client.ask_with(&Request::Evidence, &RequestOptions::default())
    });
    match reply {
        Ok((_, details)) => return details.evidence,
        Err(error) if matches!(error, ClientError::Refused(_)) || error.exit_status() == exit_status::DISCONNECTED => {}
        Err(error) => {
            print_warning(format_args!("the evidence on the failure is missing, because the daemon can't be asked: {error}"))
        }
    }
    Vec::new()
}

/// The evidence in a support bundle, or else that of the running cluster.
pub(crate) fn of_cluster_or_report(report: Option<&Path>, socket: &SocketArg) -> Vec<Evidence> {
    report.map_or_else(|| of_cluster(socket), report_files::evidence)
}

/// The clues, each behind its source.
pub(crate) fn lines(evidence: &Evidence) -> impl Iterator<Item = String> {
    evidence.clues.iter().map(|clue| format!("{}: {}", clue.source, clue.text))
}

/// The paragraph about one failure.
pub(crate) fn passage(evidence: &Evidence) -> Passage {
    let mut passage = Passage::new(
        PassageKind::Sentence,
        format!("{}{}", evidence.heading(), if evidence.clues.is_empty() { '.' } else { ':' }),
    );
    passage.items.extend(lines(evidence).map(Item::from));
    passage
}
