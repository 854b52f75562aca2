//! Finds what else has changed on a node shortly before a failure. The failure's own lines seldom name its trigger.

use super::line::Line;

/// How many seconds before an operation count.
pub(super) const LEAD_S: i64 = 60;
/// How many lines are shown.
const MOST: usize = 5;
/// The units that come and go all the time, and those of the cluster itself.
const ROUTINE_UNITS: [&str; 11] = [
    "Session ",
    "session-",
    "User Manager",
    "user@",
    "User Runtime",
    "User Slice",
    "Stopped target",
    "Cluster Controlled",
    "Pacemaker",
    "Corosync",
    "pengine",
];

/// What a line tells of. The kinds that explain the most come first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Change {
    Shutdown,
    Storage,
    Command,
    Link,
    Unit,
}

fn change_in(line: &Line<'_>) -> Option<Change> {
    let has = |marks: &[&str]| marks.iter().any(|mark| line.text.contains(mark));
    Some(match line.writer() {
        "systemd-logind" | "shutdown" if has(&["is rebooting", "is powering down", "will reboot now", "will power off now"]) => {
            Change::Shutdown
        }
        "iscsiadm" | "iscsid" if has(&["Logging out", "Logout of"]) => Change::Storage,
        "sudo" if has(&["COMMAND="]) => Change::Command,
        "kernel" if has(&["Link is Down", "link down"]) => Change::Link,
        "systemd" if has(&[": Stopping ", ": Reloading "]) && !has(&ROUTINE_UNITS) => Change::Unit,
        _ => return None,
    })
}

/// The most telling of some lines, in their order. Of one kind, the latest count. `is_own` says which are about the failed resource.
pub(super) fn chosen<'t>(lines: &[&Line<'t>], is_own: impl Fn(&str) -> bool) -> Vec<&'t str> {
    let mut found: Vec<(Change, usize)> = Vec::new();
    for (at, line) in lines.iter().enumerate() {
        found.extend(change_in(line).filter(|&change| change != Change::Unit || !is_own(line.text)).map(|change| (change, at)));
    }
    found.sort_by_key(|&(change, at)| (change, std::cmp::Reverse(at)));
    found.truncate(MOST);
    found.sort_by_key(|&(_, at)| at);
    found.into_iter().map(|(_, at)| lines[at].text).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn routine_lines_are_no_changes() {
        let texts = [
            "systemd[1]: Stopping Session 4 of User root...",
            "sudo[7]: ann : TTY=pts/0 ; USER=root ; COMMAND=/usr/bin/systemctl restart nfs-server",
            "systemd[1]: Stopping Pacemaker High Availability Cluster Manager...",
            "systemd[1]: Stopping web...",
            "systemd[1]: Stopping NFS server and services...",
        ];
        let lines = texts.map(|text| Line { time: 0, has_zone: true, host: None, text });
        assert_eq!(chosen(&Vec::from_iter(&lines), |text| text.contains("web")), [texts[1], texts[4]]);
    }
}
