//! Shows what the nodes have found out about failures.

use pengine_control::{ClientError, Evidence, ExtendedRequest, RequestOptions, exit_status};

use super::super::output::print_warning;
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

/// Puts evidence after the first paragraph of an explanation, which names the failure.
pub(crate) fn insert_in_text(text: &str, evidence: &[&Evidence]) -> String {
    let paragraph = |evidence: &&Evidence| {
        let lines = evidence.clues.iter().map(|clue| format!("  * {}: {}\n", clue.source, clue.text));
        format!("\n{}{}\n{}", evidence.heading(), if evidence.clues.is_empty() { '.' } else { ':' }, String::from_iter(lines))
    };
    let (first, rest) = text.split_at(text.find("\n\n").map_or(text.len(), |end| end + 1));
    [first, &String::from_iter(evidence.iter().map(paragraph)), rest].concat()
}

/// Adds evidence to an explanation in JSON, as its last field.
pub(crate) fn insert_in_json(text: &str, evidence: &[&Evidence]) -> Result<String, serde_json::Error> {
    let fields = text.trim_end().strip_suffix('}').unwrap_or(text).trim_end();
    Ok(format!("{fields},\n  \"evidence\": {}\n}}\n", serde_json::to_string_pretty(evidence)?.replace('\n', "\n  ")))
}
