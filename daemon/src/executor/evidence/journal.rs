//! Finds the entries of the system's journal that are about a service, and the kernel's word on its processes.

use std::collections::BTreeSet;
use std::io::Read as _;
use std::process::{Command, Stdio};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use pengine_control::ClueSource;
use serde_json::Value;

use super::lines::is_alarming;
use super::service_processes::unit_of;

/// How many entries are read, and how many bytes.
const MOST_ENTRIES: &str = "--lines=3000";
const MOST_BYTES: u64 = 8 * 1024 * 1024;
/// After so many seconds a program is ended.
const PATIENCE_S: &str = "5";
const FIELDS: &str =
    "--output-fields=MESSAGE,_PID,SYSLOG_PID,_SYSTEMD_UNIT,UNIT,JOB_RESULT,SYSLOG_IDENTIFIER,SYSLOG_FACILITY,_COMM,_TRANSPORT";
/// The facility `authpriv`, under which `su` and `runuser` log each session.
const SESSIONS: &str = "10";
/// What the kernel and its audit log say about a process that they have hindered or killed.
const VERDICTS: [&str; 6] =
    ["Killed process", "apparmor=\"DENIED\"", "avc:  denied", "segfault at", "general protection", "blocked for more than"];
/// What the kernel says about storage. It names no process.
const STORAGE_ERRORS: [&str; 4] = ["I/O error", "-fs error", "Remounting filesystem read-only", "Corruption detected"];

/// Whose entries are wanted.
pub(super) struct Scope<'s> {
    pub since: SystemTime,
    pub until: SystemTime,
    pub unit: Option<&'s str>,
    pub processes: &'s BTreeSet<i32>,
    /// The numbers of the newest process when the call began, and when it ended.
    pub numbers: Option<(i32, i32)>,
}

impl Scope<'_> {
    /// Whether a process began during the call. The numbers start again when they run out.
    fn is_new(&self, process: i32) -> bool {
        self.numbers.is_some_and(|(first, last)| {
            if first <= last { first < process && process <= last } else { first < process || process <= last }
        })
    }
}

/// The output of a program. None on a machine that lacks it.
fn output_of(words: &[&str]) -> Option<String> {
    let mut command = Command::new("timeout");
    let mut child = command
        .args(["--signal=KILL", PATIENCE_S])
        .args(words)
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .ok()?;
    let mut bytes = Vec::new();
    let read = child.stdout.take()?.take(MOST_BYTES).read_to_end(&mut bytes);
    child.wait().and(read).ok().map(|_| String::from_utf8_lossy(&bytes).into_owned())
}

fn bound(option: &str, time: SystemTime) -> String {
    let time = time.duration_since(UNIX_EPOCH).unwrap_or(Duration::ZERO);
    format!("--{option}=@{}.{:06}", time.as_secs(), time.subsec_micros())
}

/// The messages, each with its source.
pub(super) fn read(scope: &Scope<'_>) -> Vec<(ClueSource, String)> {
    let (since, until) = (bound("since", scope.since), bound("until", scope.until));
    let Some(text) = output_of(&["journalctl", "--quiet", "--no-pager", "--output=json", FIELDS, MOST_ENTRIES, &since, &until])
    else {
        return Vec::new();
    };
    let entries: Vec<Value> = text.lines().filter_map(|line| serde_json::from_str(line).ok()).collect();
    let needed = |unit: &str| output_of(&["systemctl", "list-dependencies", "--plain", "--all", "--no-pager", "--", unit]);
    choose(&entries, scope, unit_of(std::process::id().cast_signed()).as_deref(), needed)
}

/// `needed` lists the units that one depends on.
fn choose(
    entries: &[Value],
    scope: &Scope<'_>,
    own_unit: Option<&str>,
    needed: impl Fn(&str) -> Option<String>,
) -> Vec<(ClueSource, String)> {
    let has_ended = |unit: &str, results: &[&str]| {
        entries.iter().any(|entry| entry["UNIT"] == unit && results.iter().any(|result| entry["JOB_RESULT"] == *result))
    };
    let list = scope.unit.filter(|unit| has_ended(unit, &["dependency"])).and_then(needed).unwrap_or_default();
    let failed = list.split_whitespace().filter(|unit| has_ended(unit, &["failed", "timeout"]));
    let units: BTreeSet<&str> = failed.chain(scope.unit).collect();
    let of_entry = |entry: &Value| {
        let (field, message) = (|name: &str| entry[name].as_str(), entry["MESSAGE"].as_str()?);
        if matches!(field("_TRANSPORT"), Some("kernel" | "audit")) {
            let is_own =
                || process_in(message).is_some_and(|process| scope.is_new(process) || scope.processes.contains(&process));
            let has = |words: &[&str]| words.iter().any(|word| message.contains(word));
            return (has(&VERDICTS) && is_own() || has(&STORAGE_ERRORS)).then(|| (ClueSource::Kernel, message.to_owned()));
        }
        if field("SYSLOG_FACILITY") == Some(SESSIONS) && !is_alarming(message) {
            return None;
        }
        let (unit, process) = (field("_SYSTEMD_UNIT"), field("_PID")?.parse().ok()?);
        let writer = match [field("UNIT").filter(|_| process == 1), unit].into_iter().flatten().find(|unit| units.contains(unit))
        {
            Some(unit) => unit,
            // The journal can't tell the unit of a process that has exited already.
            None if scope.processes.contains(&process)
                || scope.is_new(process) && (unit.is_none() || scope.unit.is_none() && unit == own_unit) =>
            {
                field("SYSLOG_IDENTIFIER").or(field("_COMM"))?
            }
            None => return None,
        };
        Some((ClueSource::Journal { writer: writer.to_owned() }, message.to_owned()))
    };
    entries.iter().filter_map(of_entry).collect()
}

/// The process that a message of the kernel is about.
fn process_in(message: &str) -> Option<i32> {
    let after = |mark: &str| message.split_once(mark)?.1.split(|letter: char| !letter.is_ascii_digit()).next()?.parse().ok();
    let task = || message.split_once(" blocked for")?.0.rsplit_once(':')?.1.parse().ok();
    ["Killed process ", " pid=", "["].into_iter().find_map(after).or_else(task)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_the_entries_of_the_service_and_of_what_it_needs_are_chosen() {
        let kernel = |text: &str| json!({"_TRANSPORT": "kernel", "MESSAGE": text});
        let entries = [
            json!({"_PID": "150", "_SYSTEMD_UNIT": "printer.service", "MESSAGE": "out of paper"}),
            json!({"_PID": "151", "_SYSTEMD_UNIT": "keys.service", "MESSAGE": "expired"}),
            json!({"_PID": "1", "UNIT": "keys.service", "JOB_RESULT": "failed", "MESSAGE": "no keys"}),
            json!({"_PID": "1", "UNIT": "shop.service", "JOB_RESULT": "dependency", "MESSAGE": "no shop"}),
            kernel("Out of memory: Killed process 7 (shop)"),
            kernel("Out of memory: Killed process 8 (editor)"),
            kernel("audit: apparmor=\"DENIED\" name=\"/srv\" pid=160"),
        ];
        let (now, processes) = (SystemTime::now(), [7].into());
        let scope =
            Scope { since: now, until: now, unit: Some("shop.service"), processes: &processes, numbers: Some((100, 200)) };
        let found = choose(&entries, &scope, None, |_| Some("shop.service\n  keys.service\n  printer.service".to_owned()));
        let last_words = found.iter().filter_map(|(_, text)| text.split(' ').next_back());
        assert_eq!(Vec::from_iter(last_words), ["expired", "keys", "shop", "(shop)", "pid=160"]);
    }
}
