//! What is no problem, but good to know: somebody has chosen it, or it is over.

use std::collections::BTreeSet;

use jiff::Timestamp;
use pengine::report::document::ClusterStatus;
use pengine::{Blocker, Snapshot, pengine_command};
use pengine_control::{Problem, ProblemKind};

use super::change::short_list;
use super::document::base_name;
use super::problems::without_ticket;
use super::unfulfilled::blocked_change;
use super::{ClusterOption, Core};

/// For how long a fencing is recent, in seconds.
const RECENT_S: i64 = 24 * 3600;

impl Core {
    pub(crate) fn notes(&self) -> Vec<Problem> {
        let settings = self.engine_settings();
        let status = Snapshot::read(self.document.cib(), &settings).status();
        let mut notes = left_alone(&status);
        if self.settings.has_cluster && self.document.is_off(ClusterOption::FencingEnabled) {
            notes.push(note("", "fencing is off, so a service may run twice after a node is lost".to_owned(), String::new()));
        }
        notes.extend(self.recent_fencing());
        let without_ticket: BTreeSet<&str> = without_ticket(self.document.cib()).collect();
        notes.extend(without_ticket.into_iter().map(|id| {
            note(id, format!("{id} needs a ticket that this site lacks, or has in standby"), pengine_command(&["ticket", "list"]))
        }));
        if self.is_settled() {
            let waiting = self.unfulfilled(&status).blocked.into_iter().filter(|change| change.obstacle == Blocker::Stopped);
            notes.extend(waiting.map(|change| blocked_change(self.document.cib(), &change)));
        }
        notes
    }

    /// The last fencing of each node, if it is recent.
    fn recent_fencing(&self) -> impl Iterator<Item = Problem> {
        let mut named = BTreeSet::new();
        let fenced = self.shared.fencing.history().iter().rev().filter(|record| !record.unfences());
        fenced.filter_map(move |record| {
            let at = record.succeeded_at().filter(|at| self.now.epoch_s - at < RECENT_S && named.insert(&record.target))?;
            let text =
                format!("{} was fenced at {}", record.target, Timestamp::from_second(at).ok()?.strftime("%Y-%m-%d %H:%M:%SZ"));
            Some(note(&record.target, text, pengine_command(&["history", "--node", &record.target])))
        })
    }
}

/// What is in maintenance or unmanaged.
fn left_alone(status: &ClusterStatus) -> Vec<Problem> {
    if status.maintenance_mode {
        let text = "the cluster is in maintenance, so it starts, stops and recovers nothing".to_owned();
        return vec![note("", text, pengine_command(&["property", "maintenance-mode=false"]))];
    }
    let nodes: BTreeSet<&String> = status.nodes.iter().filter(|node| node.maintenance).map(|node| &node.name).collect();
    let of_node = |node: &&String| {
        let text = format!("{node} is in maintenance, so the cluster leaves its services alone");
        note(node, text, pengine_command(&["node", "maintenance", node, "off"]))
    };
    let mut notes: Vec<Problem> = nodes.iter().map(of_node).collect();
    let mut primitives = status.primitives();
    primitives.retain(|at| {
        !at.managed && !at.blocked && !at.agent.starts_with("stonith:") && at.nodes.iter().all(|node| !nodes.contains(&node.name))
    });
    for (in_maintenance, state) in [(true, "in maintenance"), (false, "unmanaged")] {
        let names: BTreeSet<&str> =
            primitives.iter().filter(|at| at.maintenance == in_maintenance).map(|at| base_name(&at.name)).collect();
        if let Some(&first) = names.first() {
            let (subject, verb) = if names.len() == 1 { (first, "is") } else { ("", "are") };
            notes.push(note(
                subject,
                format!("{} {verb} {state}, and not recovered after a failure", short_list(names.into_iter())),
                String::new(),
            ));
        }
    }
    notes
}

fn note(subject: &str, text: String, remedy: String) -> Problem {
    Problem { kind: ProblemKind::Other, subject: subject.to_owned(), text, cause: String::new(), remedy }
}
