//! Shows what the nodes have found out about failures.

use std::path::Path;

use pengine_control::{ClientError, Evidence, ExtendedRequest, RequestOptions, exit_status};

use super::super::output::print_warning;
use super::super::report_files;
use super::super::socket::SocketArg;
use super::node_removal::daemon_at;

/// All evidence, the oldest first. There is none under Pacemaker, from an older daemon, and for a user who may not read all.
pub(crate) fn fetch(socket: &SocketArg) -> Vec<Evidence> {
    let problem = match daemon_at(socket).connect_with_timeout() {
        Err(error) if error.status == exit_status::DISCONNECTED => return Vec::new(),
        Err(error) => error.message,
        Ok(mut client) => match client.ask_with(&ExtendedRequest::Evidence, &RequestOptions::default()) {
            Ok((_, details)) => return details.evidence,
            Err(ClientError::Refused(_)) => return Vec::new(),
            Err(error) => error.to_string(),
        },
    };
    print_warning(format_args!("the evidence on the failure is missing, because the daemon can't be asked: {problem}"));
    Vec::new()
}

/// The evidence in a support bundle, or else that of the running cluster.
pub(crate) fn of_cluster_or_report(report: Option<&Path>, socket: &SocketArg) -> Vec<Evidence> {
    report.map_or_else(|| fetch(socket), report_files::evidence)
}

/// The clues, each behind its source.
pub(crate) fn lines(evidence: &Evidence) -> impl Iterator<Item = String> {
    evidence.clues.iter().map(|clue| format!("{}: {}", clue.source, clue.text))
}

/// A paragraph for each failure, after an empty line.
pub(crate) fn paragraphs(evidence: &[&Evidence]) -> String {
    let paragraph = |evidence: &&Evidence| {
        let lines = lines(evidence).map(|line| format!("  * {line}\n"));
        format!("\n{}{}\n{}", evidence.heading(), if evidence.clues.is_empty() { '.' } else { ':' }, String::from_iter(lines))
    };
    evidence.iter().map(paragraph).collect()
}

/// Puts paragraphs after the first one of an explanation, which names the failure.
pub(crate) fn insert_in_text(text: &str, paragraphs: &str) -> String {
    let (first, rest) = text.split_at(text.find("\n\n").map_or(text.len(), |end| end + 1));
    [first, paragraphs, rest].concat()
}

/// Adds evidence to an explanation in JSON, as its last field, if there is any.
pub(crate) fn insert_in_json(text: &str, evidence: &[&Evidence]) -> Result<String, serde_json::Error> {
    if evidence.is_empty() {
        return Ok(text.to_owned());
    }
    let fields = text.trim_end().strip_suffix('}').unwrap_or(text).trim_end();
    Ok(format!("{fields},\n  \"evidence\": {}\n}}\n", serde_json::to_string_pretty(evidence)?.replace('\n', "\n  ")))
}
