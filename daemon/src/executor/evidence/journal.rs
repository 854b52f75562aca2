//! Finds the entries of the system's journal that are about a service, and the kernel's word on its processes.

use std::collections::{BTreeSet, HashSet};
use std::io::{BufRead as _, BufReader, Read as _};
use std::process::{Command, Stdio};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use pengine_control::ClueSource;
use serde_json::Value;

use super::lines::{is_alarming, shape};
use super::service_processes::unit_of;

/// How much of a service's newest messages is kept. As much again is kept of older ones that say something new is wrong.
const MOST_BYTES: usize = 2 * 1024 * 1024;
/// What a message counts at least.
const SHORTEST: usize = 512;
/// The longest entry that is read, as JSON.
const LONGEST_ENTRY: u64 = 8 * 1024 * 1024;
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
    /// Whether a message of the kernel says that it has hindered or killed a process of the service.
    pub fn is_verdict_on_service(&self, message: &str) -> bool {
        VERDICTS.iter().any(|words| message.contains(words))
            && process_in(message).is_some_and(|process| self.is_new(process) || self.processes.contains(&process))
    }

    /// Whether a process began during the call. The numbers start again when they run out.
    fn is_new(&self, process: i32) -> bool {
        self.numbers.is_some_and(|(first, last)| {
            if first <= last { first < process && process <= last } else { first < process || process <= last }
        })
    }
}

/// Passes on each line that a program prints. There are none on a machine that lacks it.
fn each_line_of(words: &[&str], mut take: impl FnMut(&str)) {
    let mut command = Command::new("timeout");
    command.args(["--signal=KILL", PATIENCE_S]).args(words).current_dir("/");
    let Ok(mut child) = command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn() else { return };
    if let Some(mut output) = child.stdout.take().map(BufReader::new) {
        let mut line = Vec::new();
        while let Ok(1..) = output.by_ref().take(LONGEST_ENTRY).read_until(b'\n', &mut line) {
            take(&String::from_utf8_lossy(&line));
            line.clear();
        }
    }
    // What it has printed counts, however it ends.
    let _ = child.wait();
}

fn bound(option: &str, time: SystemTime) -> String {
    let time = time.duration_since(UNIX_EPOCH).unwrap_or(Duration::ZERO);
    format!("--{option}=@{}.{:06}", time.as_secs(), time.subsec_micros())
}

/// Passes on the entries of a period. The newest come first, because the time may not suffice for all.
fn each_entry(scope: &Scope<'_>, matches: &[&str], mut take: impl FnMut(Value)) {
    let (since, until) = (bound("since", scope.since), bound("until", scope.until));
    // Without `--all`, a long message is null.
    let words = ["journalctl", "--quiet", "--no-pager", "--output=json", "--all", "--reverse", FIELDS, &since, &until];
    each_line_of(&[&words, matches].concat(), |line| serde_json::from_str(line).into_iter().for_each(&mut take));
}

/// The messages, each with its source, the oldest first.
pub(super) fn read(scope: &Scope<'_>) -> Vec<(ClueSource, String)> {
    let mut jobs = Vec::new();
    if scope.unit.is_some() {
        each_entry(scope, &["_PID=1"], |entry| jobs.extend(entry["JOB_RESULT"].is_string().then_some(entry)));
    }
    let units = units_of(scope, &jobs, |unit| {
        let (words, mut needed) = (["systemctl", "list-dependencies", "--plain", "--all", "--no-pager", "--", unit], Vec::new());
        each_line_of(&words, |line| needed.extend(line.split_whitespace().map(str::to_owned)));
        needed
    });
    let own_unit = unit_of(std::process::id().cast_signed());
    let (mut kept, mut bytes, mut shapes) = (Vec::new(), 0, HashSet::new());
    each_entry(scope, &[], |entry| {
        if let Some((source, message)) = chosen(&entry, scope, &units, own_unit.as_deref())
            && (bytes < MOST_BYTES || bytes < 2 * MOST_BYTES && is_alarming(&message) && shapes.insert(shape(&message)))
        {
            bytes += message.len().max(SHORTEST);
            kept.push((source, message));
        }
    });
    kept.reverse();
    kept
}

/// The service's unit, and the failed ones that have kept it from starting. `needed` lists the units that one depends on.
fn units_of(scope: &Scope<'_>, jobs: &[Value], needed: impl Fn(&str) -> Vec<String>) -> BTreeSet<String> {
    let has_ended = |unit: &str, results: &[&str]| {
        jobs.iter().any(|entry| entry["UNIT"] == unit && results.iter().any(|result| entry["JOB_RESULT"] == *result))
    };
    let list = scope.unit.filter(|unit| has_ended(unit, &["dependency"])).map(needed).unwrap_or_default();
    list.into_iter().filter(|unit| has_ended(unit, &["failed", "timeout"])).chain(scope.unit.map(str::to_owned)).collect()
}

/// The text of a field. One with control characters is an array of bytes, and one that is repeated is an array of its values.
fn text_of(field: &Value) -> Option<String> {
    match field {
        Value::String(text) => Some(text.clone()),
        Value::Array(bytes) if bytes.iter().all(Value::is_number) => {
            let bytes: Option<Vec<u8>> = bytes.iter().map(|byte| u8::try_from(byte.as_u64()?).ok()).collect();
            Some(String::from_utf8_lossy(&bytes?).into_owned())
        }
        Value::Array(values) => Some(Vec::from_iter(values.iter().filter_map(text_of)).join("\n")),
        _ => None,
    }
}

/// The source and the message of an entry, if it is about the service.
fn chosen(entry: &Value, scope: &Scope<'_>, units: &BTreeSet<String>, own_unit: Option<&str>) -> Option<(ClueSource, String)> {
    let (field, message) = (|name: &str| entry[name].as_str(), text_of(&entry["MESSAGE"])?);
    if matches!(field("_TRANSPORT"), Some("kernel" | "audit")) {
        let is_wanted = scope.is_verdict_on_service(&message) || STORAGE_ERRORS.iter().any(|words| message.contains(words));
        return is_wanted.then_some((ClueSource::Kernel, message));
    }
    if field("SYSLOG_FACILITY") == Some(SESSIONS) && !is_alarming(&message) {
        return None;
    }
    let (unit, process) = (field("_SYSTEMD_UNIT"), field("_PID")?.parse().ok()?);
    let writer = match [field("UNIT").filter(|_| process == 1), unit].into_iter().flatten().find(|unit| units.contains(*unit)) {
        Some(unit) => unit.to_owned(),
        // The journal can't tell the unit of a process that has exited already.
        None if scope.processes.contains(&process)
            || scope.is_new(process) && (unit.is_none() || scope.unit.is_none() && unit == own_unit) =>
        {
            text_of(&entry["SYSLOG_IDENTIFIER"])
                .or_else(|| text_of(&entry["_COMM"]))
                .unwrap_or_else(|| format!("process {process}"))
        }
        None => return None,
    };
    Some((ClueSource::Journal { writer }, message))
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
        let units = units_of(&scope, &entries, |_| ["shop.service", "keys.service", "printer.service"].map(str::to_owned).into());
        let found = Vec::from_iter(entries.iter().filter_map(|entry| chosen(entry, &scope, &units, None)));
        let last_words = found.iter().filter_map(|(_, text)| text.split(' ').next_back());
        assert_eq!(Vec::from_iter(last_words), ["expired", "keys", "shop", "(shop)", "pid=160"]);
    }
}
