//! Reads what logs say about fencing. Pacemaker records only there who has fenced a node, and at whose request.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use pengine::Cib;
use pengine::cib::storable::plain;
use pengine::history::{Ending, LogEntry, LogEvent, LogLine, LoggedFencing};

use super::line::Line;
use super::{MOST_QUARTERS, QUARTER, masks_of, node_names, writer_among};

/// The controller asks for what the scheduler wants, and a fencer passes on the request to fence its own node.
const OWN_CLIENTS: [&str; 4] = ["pacemaker-controld", "crmd", "pacemaker-fenced", "stonith-ng"];
/// How much of a line is shown, in characters.
const LONGEST: usize = 240;
/// All nodes log a result within so many seconds.
const ECHO: u64 = 3;
/// A fencing ends within so many seconds of a decision.
const NEAR: u64 = 180;

/// What some logs have on the fencing of all nodes.
pub(crate) struct FencingLogs {
    pub fencings: Vec<LogEntry>,
    pub lines: Vec<LogLine>,
    /// Some times are local ones that were taken for UTC.
    pub lacks_zone: bool,
}

impl FencingLogs {
    /// `inputs` are the saved inputs with their times, and `end` is about when the logs end.
    pub(crate) fn read(logs: &[(PathBuf, String)], cib: &Cib, inputs: &[(&Path, i64)], end: i64) -> Self {
        let is_wanted = |line: &&str| line.contains("Operation ") || line.contains("/pe-") || LogLine::is_telling(line);
        let mut all = Vec::new();
        for (path, text) in logs {
            let mut skipped = None;
            for line in text.lines() {
                if !is_wanted(&line) {
                    skipped = Some(line);
                    continue;
                }
                // Whatever comes before a boot tells until when the node was running.
                let last_sign = skipped.take().filter(|_| LogLine::is_boot(line));
                let parsed = |(line, is_sign)| Some((path, Line::parse_before(line, end)?, is_sign));
                all.extend(last_sign.map(|sign| (sign, true)).into_iter().chain([(line, false)]).filter_map(parsed));
            }
        }
        let shift = zone(all.iter().map(|(_, line, _)| line).filter(|line| !line.has_zone), inputs);
        let (masks, nodes) = (masks_of(cib), node_names(cib));
        let mut found = Self { fencings: Vec::new(), lines: Vec::new(), lacks_zone: false };
        for (path, line, is_last_sign) in &all {
            let time = line.time - shift.filter(|_| !line.has_zone).unwrap_or(0);
            let text = Vec::from_iter(masks.hide(&plain(line.text)).split_whitespace()).join(" ");
            found.lacks_zone |= shift.is_none() && !line.has_zone;
            if let Some((node, fencing)) = result_in(&text) {
                found.add(LogEntry { time, node: node.to_owned(), event: LogEvent::Fencing(fencing) });
            } else if *is_last_sign || LogLine::is_telling(&text) {
                let file =
                    || path.iter().rev().take(2).collect::<Vec<_>>().into_iter().rev().collect::<PathBuf>().display().to_string();
                let node = writer_among(&nodes, path, line).or(line.host).map_or_else(file, str::to_owned);
                let line = LogLine { time, node: plain(&node), text: text.chars().take(LONGEST).collect() };
                if let Some((node, _)) = line.announcement() {
                    let event = LogEvent::Fencing(LoggedFencing { result: Ending::Unknown, ..LoggedFencing::default() });
                    found.fencings.push(LogEntry { time, node: node.to_owned(), event });
                }
                found.lines.push(line);
            }
        }
        found
    }

    fn add(&mut self, entry: LogEntry) {
        let is_copy =
            |known: &LogEntry| known.time.abs_diff(entry.time) <= ECHO && known.node == entry.node && known.event == entry.event;
        if !self.fencings.iter().any(is_copy) {
            self.fencings.push(entry);
        }
    }
}

/// By how many seconds the local time is ahead of UTC. A line that names a saved input tells that best; else the end of a fencing is
/// near a decision.
fn zone<'l>(lines: impl Iterator<Item = &'l Line<'l>>, inputs: &[(&Path, i64)]) -> Option<i64> {
    let stem = |path: &Path| Some(path.file_name()?.to_str()?.split('.').next()?.to_owned());
    let inputs = Vec::from_iter(inputs.iter().map(|&(path, time)| (stem(path), time)));
    let mut votes: BTreeMap<i64, (usize, u64)> = BTreeMap::new();
    for line in lines {
        let named = line.text.split_whitespace().find(|word| word.contains("/pe-")).and_then(|word| stem(Path::new(word)));
        let is_result = named.is_none() && result_in(line.text).is_some();
        for (_, time) in inputs.iter().filter(|(name, _)| is_result || named.is_some() && *name == named) {
            let ahead = line.time.saturating_sub(*time);
            let quarters = ahead.saturating_add(QUARTER / 2).div_euclid(QUARTER);
            if quarters.abs() <= MOST_QUARTERS
                && let Some(closeness) = NEAR.checked_sub(ahead.abs_diff(quarters * QUARTER))
            {
                let (sure, closest) = votes.entry(quarters * QUARTER).or_default();
                (*sure, *closest) = (*sure + usize::from(!is_result), closeness.max(*closest));
            }
        }
    }
    votes.into_iter().max_by_key(|&(shift, vote)| (vote, -shift.abs())).map(|(shift, _)| shift)
}

/// The target and the result in a line such as `Operation 'reboot' targeting elm by oak for stonith_admin.19@oak: OK (complete)`.
fn result_in(text: &str) -> Option<(&str, LoggedFencing)> {
    let (operation, result) = text.split_once("Operation ")?.1.split_once(": ")?;
    let (action, target, caller, client) = match Vec::from_iter(operation.split_whitespace())[..] {
        [action, "targeting" | "of", target, "by" | "on", caller, "for", client, ..] => (action, target, Some(caller), client),
        [action, "targeting" | "of", target, "by", "unknown", "node", "for", client, ..]
        | [action, "targeting" | "of", target, "for", client, ..] => (action, target, None, client),
        _ => return None,
    };
    let (program, origin) = client.split_once('@')?;
    let program = program.split('.').next()?;
    // Older versions end the node with the id of the operation.
    let is_id = |(_, id): &(&str, &str)| id.len() == 8 && id.bytes().all(|digit| digit.is_ascii_hexdigit());
    let origin = origin.rsplit_once('.').filter(is_id).map_or(origin, |(node, _)| node);
    let result = result.split(" | ").next()?;
    // That line follows the real result.
    if result.contains("too late") {
        return None;
    }
    let is_done = result.starts_with("OK");
    let has_timed_out = ["timer expired", "timed out"].iter().any(|words| result.to_lowercase().contains(words));
    let failure = if has_timed_out { Ending::TimedOut } else { Ending::Failed };
    let fencing = LoggedFencing {
        action: action.trim_matches('\'').to_owned(),
        caller: caller.filter(|caller| !caller.starts_with('<')).map(str::to_owned),
        result: if is_done { Ending::Done } else { failure },
        reason: (!is_done).then(|| result.to_owned()),
        requester: (!OWN_CLIENTS.contains(&program)).then(|| (program.to_owned(), origin.to_owned())),
        ..LoggedFencing::default()
    };
    Some((target, fencing))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fencing_that_nobody_could_do_has_failed_and_a_late_result_is_none() {
        let ending = |middle: &str, result: &str| {
            let line = format!("Operation 'reboot' targeting elm {middle} for pacemaker-controld.7@oak: {result}");
            result_in(&line).map(|(_, fencing)| (fencing.caller, fencing.result))
        };
        assert_eq!(ending("by unknown node", "No such device"), Some((None, Ending::Failed)));
        assert_eq!(ending("by oak", "Result arrived too late"), None);
    }
}
