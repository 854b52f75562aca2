//! Finds the denials of SELinux and AppArmor in auditd's log. Where auditd runs, the kernel doesn't print them, and the journal may
//! not get them.

use std::fs;

use super::super::service_files::{Finding, Task, Visit, Wanted};
use super::journal::Scope;

const SETTINGS: &str = "/etc/audit/auditd.conf";
const USUAL_LOG: &str = "/var/log/audit/audit.log";

/// The denials that concern the processes of a service.
pub(super) fn read(visit: &Visit, scope: &Scope<'_>) -> Vec<String> {
    // Most machines have no auditd.
    let settings = fs::read_to_string(SETTINGS).unwrap_or_default();
    let log = log_in(&settings).unwrap_or(USUAL_LOG);
    let task = |path: String| Task { path: path.into(), wanted: Wanted::Denials { since: scope.since, until: scope.until } };
    let mut denials = Vec::new();
    // It may just have been rotated.
    for (_, finding) in visit.read([format!("{log}.1"), log.to_owned()].map(task).into()) {
        if let Finding::Text(text) = finding {
            denials.extend(text.lines().filter(|line| scope.is_verdict_on_service(line)).map(str::to_owned));
        }
    }
    denials
}

fn log_in(settings: &str) -> Option<&str> {
    let pairs = settings.lines().filter_map(|line| line.split_once('='));
    pairs.filter(|(name, _)| name.trim() == "log_file").map(|(_, path)| path.trim()).next_back()
}
