//! `pengine resource failcount`: how often resources have failed.

use std::collections::BTreeMap;

use pengine::record::Parts;
use pengine::{Settings, Snapshot};
use pengine_control::exit_status;
use serde::Serialize;

use super::super::{CommandError, real_now};
use super::Daemon;
use super::status::failed_operation;
use super::table::{plain, table};

/// The failures of a primitive on a node since the last cleanup.
#[derive(Debug, Serialize)]
struct FailCount {
    resource: String,
    node: String,
    /// A number, or INFINITY after a failure that bans the resource from the node.
    count: String,
}

/// Shows the fail counts of all resources, or of one, on all nodes or on one.
pub(super) fn show(daemon: &Daemon, resource: Option<&String>, node: Option<&String>) -> Result<(), CommandError> {
    let cib = daemon.cib()?;
    let status = Snapshot::read(&cib, &Settings { now: real_now(), ..Settings::default() }).status();
    let unknown = |what, name| Err(CommandError::new(exit_status::NO_SUCH, format_args!("there is no {what} '{name}'")));
    let is_configured = |id: &str| Parts::of(cib.root(), id).is_some();
    // In pcs the command is 'failcount show RESOURCE'.
    let (resource, node) =
        if resource.is_some_and(|word| word == "show" && !is_configured(word)) { (node, None) } else { (resource, node) };
    if let Some(id) = resource.filter(|id| !is_configured(id)) {
        return unknown("resource", id);
    }
    if let Some(name) = node.filter(|name| status.nodes.iter().all(|known| known.name != **name)) {
        return unknown("node", name);
    }
    let meant = resource.and_then(|id| Parts::of(cib.root(), id));
    let nodes = status.fail_counts.iter().flatten().filter(|at| node.is_none_or(|node| at.node == *node));
    let entries = nodes.flat_map(|at| at.failures.iter().map(move |entry| (&at.node, entry)));
    let counts: Vec<FailCount> = entries
        .filter(|(_, entry)| meant.as_ref().is_none_or(|meant| meant.have(&entry.resource)))
        .map(|(node, entry)| FailCount {
            resource: entry.resource.clone(),
            node: node.clone(),
            count: entry.fail_count.to_string(),
        })
        .collect();
    let rows: Vec<_> = counts.iter().map(|count| [plain(&count.resource), plain(&count.node), plain(&count.count)]).collect();
    // A failed probe has no fail count, but `status` shows it.
    let mut uncounted = daemon.status()?.failures;
    uncounted.retain(|failure| {
        failure.count == Some(0)
            && node.is_none_or(|node| failure.node == *node)
            && meant.as_ref().is_none_or(|meant| meant.have(&failure.resource))
    });
    let notes =
        String::from_iter(uncounted.iter().map(|failure| format!("Without a fail count: {}\n", failed_operation(failure))));
    let text = |palette| match (&rows[..], &*notes) {
        ([], "") => "No failures\n".to_owned(),
        ([], _) => notes,
        _ => table(palette, ["RESOURCE", "NODE", "FAILURES"], &rows) + &notes,
    };
    daemon.show(text, &BTreeMap::from([("fail_counts", &counts)]))
}
