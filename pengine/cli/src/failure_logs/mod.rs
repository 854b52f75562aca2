//! Finds the lines of a failure's time in logs. That is the evidence where Pacemaker runs, which collects none.

mod changes;
pub(super) mod fencing;
mod line;

use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use pengine::agent::SecretNames;
use pengine::cib::storable::plain;
use pengine::cib::{ConfiguredResource, ElementRef};
use pengine::explain::Chain;
use pengine::{Cib, Masks};
use pengine_control::{Clue, ClueSource, Evidence};
use pengine_controller::verdict::lines::{LONGEST, clues, is_alarming};
use pengine_host::pacemaker::{Report, find_program, output_for};

use self::line::Line;
use super::corosync_conf::node::host_name;
use super::output::print_note;

const PACEMAKER_LOG: &str = "/var/log/pacemaker/pacemaker.log";
/// How many seconds before and after an operation count, because times are rounded.
const MARGIN: i64 = 1;
/// Time zones differ from UTC by multiples of this, in seconds, and by at most so many of them.
const QUARTER: i64 = 900;
const MOST_QUARTERS: i64 = 56;
/// The programs that only tell what the cluster made of a failure.
const CLUSTER: [&str; 10] = ["pacemaker", "pengine", "corosync", "crm", "cib", "attrd", "stonith", "lrmd", "pcs", "sbd"];
/// How Pacemaker introduces what an agent has printed.
const AGENT_OUTPUT: [&str; 3] = ["stderr", "error output", "output ["];
/// Routine events that may take away what a monitor looks for.
const DISTURBANCES: [&str; 4] = ["state change: activated", "Link is Down", "Starting logrotate", "Starting apt-daily-upgrade"];

/// A failure with the time that matters for it.
struct Failure<'f> {
    resource: &'f str,
    node: &'f str,
    operation: &'f str,
    span: (i64, i64),
    /// The lines about a fence device name its agent, and not the resource.
    fence_agent: Option<&'f str>,
}

fn failures<'f>(chains: &'f [Chain], cib: &'f Cib) -> impl Iterator<Item = Failure<'f>> {
    Chain::failures(chains).into_iter().map(|((resource, node, operation, _), (began, ended))| {
        let element =
            cib.resources().into_iter().flat_map(ElementRef::descendants).find(|element| element.id() == Some(resource));
        let fence_agent =
            element.map(ConfiguredResource::of).filter(|found| found.is_fence_device()).and_then(ConfiguredResource::agent);
        Failure { resource, node, operation, span: (began.saturating_sub(MARGIN), ended.saturating_add(MARGIN)), fence_agent }
    })
}

fn is_same_host(one: &str, other: &str) -> bool {
    one.split('.').next().zip(other.split('.').next()).is_some_and(|(one, other)| one.eq_ignore_ascii_case(other))
}

/// The logs of this machine, if one of the failures has happened here.
pub(super) fn of_this_machine(chains: &[Chain], cib: &Cib) -> Vec<(PathBuf, String)> {
    let failure = host_name().ok().and_then(|host| failures(chains, cib).find(|failure| is_same_host(failure.node, &host)));
    failure.map(|failure| pacemaker_log().into_iter().chain(journal(failure.with_lead())).collect()).unwrap_or_default()
}

pub(super) fn pacemaker_log() -> Option<(PathBuf, String)> {
    match Report::end_of_log(Path::new(PACEMAKER_LOG)) {
        Ok(text) => return Some((PathBuf::from(PACEMAKER_LOG), text)),
        Err(error) if error.kind() == ErrorKind::NotFound => {}
        Err(error) => print_note(format_args!("{PACEMAKER_LOG} may show the cause, but can't be read: {error}")),
    }
    None
}

pub(super) fn journal((since, until): (i64, i64)) -> Option<(PathBuf, String)> {
    let mut command = Command::new(find_program("journalctl")?);
    command.args(["--quiet", "--no-pager", "--output=short-iso", "--lines=5000"]);
    command.args([format!("--since=@{since}"), format!("--until=@{}", until.saturating_add(1))]);
    let output = output_for(&mut command, &[], Duration::from_secs(10));
    let output =
        output.inspect_err(|error| print_note(format_args!("the journal may show the cause, but can't be read: {error}")));
    Some((PathBuf::from("journal"), String::from_utf8_lossy(&output.ok()?.stdout).into_owned()))
}

/// The node that has written a line. Its host name may be another one, but reports name their directories after the nodes.
fn writer_among<'n>(nodes: &[&'n str], path: &Path, line: &Line<'_>) -> Option<&'n str> {
    let named = |name: &str| nodes.iter().copied().find(|node| is_same_host(node, name));
    line.host.and_then(named).or_else(|| path.iter().rev().find_map(|name| named(&name.to_string_lossy())))
}

fn node_names(cib: &Cib) -> Vec<&str> {
    let lists = ["nodes", "status"].into_iter().filter_map(|name| cib.section(name));
    lists.flat_map(ElementRef::children).filter_map(|node| node.attr("uname")).collect()
}

fn masks_of(cib: &Cib) -> Masks {
    Masks::of(SecretNames::default(), || [cib.clone()].into_iter())
}

/// The evidence that some logs have on the failures among some causes, with the secrets of the CIB masked.
pub(super) fn evidence(chains: &[Chain], cib: &Cib, logs: &[(PathBuf, String)]) -> Vec<Evidence> {
    let (masks, nodes) = (masks_of(cib), node_names(cib));
    let mut without_zone = None;
    let of_failure = |failure: Failure<'_>| {
        let mut evidence = Evidence::default();
        (evidence.node, evidence.resource, evidence.operation) =
            (failure.node.into(), failure.resource.into(), failure.operation.into());
        ((evidence.began, evidence.ended), evidence.from_logs) = (failure.span, true);
        let mut earlier: Vec<Clue> = Vec::new();
        for FailureLines { path, own: lines, changes, lacks_zone } in failure.lines_in(logs, &nodes) {
            without_zone = without_zone.or(lacks_zone.then_some(path));
            // One log is enough, because the others repeat its lines.
            if earlier.is_empty() {
                let clue = |line: &&str| Clue::new(ClueSource::Earlier, masks.hide(&plain(line)).chars().take(LONGEST).collect());
                earlier = changes.iter().map(clue).collect();
            }
            let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
            let mut found =
                clues(&ClueSource::File { path: plain(&name) }, lines.iter().map(|line| masks.hide(&plain(line))).collect());
            // Reports have the same line in several logs.
            found.retain(|clue| {
                !evidence.clues.iter().any(|known| known.text.split_whitespace().eq(clue.text.split_whitespace()))
            });
            evidence.clues.extend(found);
        }
        earlier.retain(|clue| evidence.clues.iter().all(|known| known.text != clue.text));
        evidence.clues.splice(..0, earlier);
        (!evidence.clues.is_empty()).then_some(evidence)
    };
    let found = Vec::from_iter(failures(chains, cib).filter_map(of_failure));
    if let Some(path) = without_zone.filter(|_| found.is_empty()) {
        print_note(format_args!(
            "{} may show the cause, but its times have no zone; 'journalctl --output=short-iso' writes a log that has one",
            path.display()
        ));
    }
    found
}

/// What one log has on a failure.
struct FailureLines<'l> {
    path: &'l Path,
    /// The lines that may tell its cause.
    own: Vec<&'l str>,
    /// Those about other changes shortly before.
    changes: Vec<&'l str>,
    /// It has lines whose times can't be compared with that of the failure.
    lacks_zone: bool,
}

impl Failure<'_> {
    /// The time in which a change may have led to it.
    fn with_lead(&self) -> (i64, i64) {
        (self.span.0.saturating_sub(changes::LEAD_S), self.span.1)
    }

    fn lines_in<'l>(&self, logs: &'l [(PathBuf, String)], nodes: &[&str]) -> Vec<FailureLines<'l>> {
        let near = |(path, text): &'l (PathBuf, String)| {
            let is_own = |line: &Line<'_>| {
                writer_among(nodes, path, line).map_or(path == Path::new(PACEMAKER_LOG), |node| node == self.node)
            };
            let is_near = |line: &Line<'_>| line.time.abs_diff(self.span.0) <= (QUARTER * (MOST_QUARTERS + 8)).unsigned_abs();
            (
                path.as_path(),
                text.lines()
                    .filter_map(|line| Line::parse_before(line, self.span.1))
                    .filter(is_near)
                    .filter(is_own)
                    .collect::<Vec<_>>(),
            )
        };
        let logs: Vec<_> = logs.iter().map(near).collect();
        let shift = self.zone_of(logs.iter().flat_map(|(_, lines)| lines));
        let is_within = |line: &Line<'_>, (since, until): (i64, i64)| {
            let time = if line.has_zone { Some(line.time) } else { shift.map(|shift| line.time - shift) };
            time.is_some_and(|time| (since..=until).contains(&time))
        };
        let mut found = Vec::new();
        for (path, lines) in &logs {
            let own =
                lines.iter().filter(|line| is_within(line, self.span) && self.is_telling(line)).map(|line| line.text).collect();
            let recent = Vec::from_iter(lines.iter().filter(|line| is_within(line, self.with_lead())));
            let lacks_zone = shift.is_none() && lines.iter().any(|line| !line.has_zone);
            found.push(FailureLines { path, own, lacks_zone, changes: changes::chosen(&recent, |text| self.is_named_in(text)) });
        }
        found
    }

    fn covers(&self, time: i64) -> bool {
        (self.span.0..=self.span.1).contains(&time)
    }

    fn is_named_in(&self, text: &str) -> bool {
        let words = text.split(|letter: char| !letter.is_alphanumeric() && !"-_.".contains(letter));
        words
            .filter_map(|word| word.strip_prefix(self.resource))
            .any(|rest| rest.is_empty() || rest.strip_prefix('_').is_some_and(|rest| rest.starts_with(self.operation)))
    }

    /// By how many seconds the local time of the node is ahead of UTC. The lines in which the cluster reports the failure show that.
    fn zone_of<'l>(&self, lines: impl Iterator<Item = &'l Line<'l>>) -> Option<i64> {
        let mut votes: BTreeMap<i64, usize> = BTreeMap::new();
        for line in lines.filter(|line| !line.has_zone && self.is_named_in(line.text) && is_alarming(line.text)) {
            for shift in
                (-MOST_QUARTERS..=MOST_QUARTERS).map(|quarters| quarters * QUARTER).filter(|shift| self.covers(line.time - shift))
            {
                *votes.entry(shift).or_default() += 1;
            }
        }
        votes.into_iter().max_by_key(|&(shift, count)| (count, -shift.abs())).map(|(shift, _)| shift)
    }

    fn is_telling(&self, line: &Line<'_>) -> bool {
        match line.writer().split_once('(') {
            Some((_, resource)) => self.is_named_in(resource),
            None if CLUSTER.iter().any(|name| line.writer().starts_with(name)) => {
                let is_named = self.is_named_in(line.text) || self.fence_agent.is_some_and(|agent| line.text.contains(agent));
                is_named && AGENT_OUTPUT.iter().any(|mark| line.text.contains(mark))
            }
            None => {
                is_alarming(line.text) || self.operation == "monitor" && DISTURBANCES.iter().any(|mark| line.text.contains(mark))
            }
        }
    }
}
