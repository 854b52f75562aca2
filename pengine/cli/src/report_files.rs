//! Reads what a report has beside its CIB and its inputs: evidence, logs and corosync's configuration.

use std::path::{Path, PathBuf};

use pengine_control::Evidence;
use pengine_host::pacemaker::Report;

use super::output::print_warning;

/// Parts of the names of logs in the reports of `crm_report`, `hb_report`, sos and `pengine cluster report`.
const LOGS: [&str; 9] =
    ["kernel.txt", "pacemaker.log", "corosync.log", "cluster-log", "ha-log", "journal", "messages", "syslog", "daemon.log"];

fn name_of(path: &Path) -> &str {
    path.file_name().and_then(|name| name.to_str()).unwrap_or_default()
}

/// These files only add to an answer, so a problem with them is a warning.
fn texts(report: &Path, what: &str, is_wanted: fn(&Path) -> bool) -> Vec<(PathBuf, String)> {
    let is_report = report.is_dir() || Report::is_archive(report);
    let found = if is_report { Report::texts_in(report, is_wanted) } else { Ok(Vec::new()) };
    found.unwrap_or_else(|error| {
        print_warning(format_args!("{what} in {} can't be read: {error}", report.display()));
        Vec::new()
    })
}

/// The evidence in a support bundle or in a copy of a state directory, the oldest first.
pub(super) fn evidence(report: &Path) -> Vec<Evidence> {
    let files = texts(report, "the evidence", |path| {
        name_of(path) == "evidence.txt" || path.parent().is_some_and(|folder| folder.ends_with("evidence"))
    });
    // Masking a secret may have damaged a line.
    let lists =
        files.iter().flat_map(|(_, text)| text.lines()).filter_map(|line| serde_json::from_str::<Vec<Evidence>>(line).ok());
    let mut all: Vec<Evidence> = lists.flatten().collect();
    all.sort_by_key(|evidence| evidence.ended);
    all
}

pub(super) fn logs(report: &Path) -> Vec<(PathBuf, String)> {
    texts(report, "the logs", |path| {
        let name = name_of(path);
        // People name the logs that they collect as they like. A copy of /var/log has too many of other programs.
        let is_collected =
            [".log", "log.txt"].iter().any(|end| name.ends_with(end)) && !path.ancestors().any(|at| at.ends_with("var/log"));
        (is_collected || LOGS.iter().any(|part| name.contains(part))) && !name.contains(".journal")
    })
}

pub(super) fn corosync_conf(report: &Path) -> Option<(PathBuf, String)> {
    texts(report, "corosync.conf", |path| name_of(path) == "corosync.conf").into_iter().find(|(_, text)| !text.trim().is_empty())
}

/// The outputs of `corosync-quorumtool -s`.
pub(super) fn quorum_states(report: &Path) -> Vec<(PathBuf, String)> {
    texts(report, "corosync's votes", |path| ["corosync.quorum", "quorumtool"].iter().any(|part| name_of(path).contains(part)))
}

/// The copies of `/etc/sysconfig/sbd` or `/etc/default/sbd`.
pub(super) fn sbd_settings(report: &Path) -> Vec<(PathBuf, String)> {
    let mut found = texts(report, "the settings of sbd", |path| name_of(path) == "sbd");
    found.retain(|(_, text)| text.contains("SBD_"));
    found
}
