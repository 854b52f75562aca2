//! The lines of corosync, sbd, the kernel and the fencer around a fencing, and what they show.

use std::collections::BTreeMap;

use super::PastFencing;
use crate::analysis::explain::Chain;

/// So many lines are shown, and so many of one kind from one node.
const MOST: usize = 12;
const MOST_ALIKE: usize = 3;
/// Both sides of a split notice it within so many seconds of each other.
const REGROUPING: i64 = 8;

/// A line of a node's log. It must be cleaned and masked already.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct LogLine {
    /// In seconds since the epoch.
    pub time: i64,
    /// The node that has written it, or else the host or the file.
    pub node: String,
    /// The program, and its message.
    pub text: String,
}

/// What the logs show of the fenced node. A cause comes before what may be its effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
pub(super) enum Symptom {
    FailedStop,
    OutOfMemory,
    Paused,
    SbdLostDisks,
    CorosyncExited,
    /// Its corosync waited for the quorum device, and sbd meanwhile for corosync.
    SbdAwaitedDevice,
    KernelCrashed,
    /// It was still running, and has lost the others, too.
    CutOff,
    KernelHung,
    /// Sbd has heard nothing from corosync or the cluster manager.
    SbdStarved,
    LinkDown,
}

/// When a line is worth showing.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Topic {
    Always,
    /// Only if the node was lost. Otherwise these lines are an effect of the fencing.
    Membership,
    /// Only if it is from or about the node, and no saved input has the failure.
    Operation,
    /// Only if it is from or about the node. What the node itself has wanted shows a fence race.
    Request,
    /// Never: it only marks a point in the life of the node or of a link.
    Marker,
}

/// A line of a kind has one text of each list, in lower case.
type Kind = (&'static [&'static str], &'static [&'static str], Topic, Option<Symptom>);

const ANY: &[&str] = &[""];
/// How the schedulers of Pacemaker and `pengined` announce a fencing, between the node and the reason.
const ANNOUNCEMENTS: &[&str] = &[" will be fenced", " has to be fenced"];

const BOOT: &str = "kernel: Linux version ";
/// One of these is in the log before each boot that follows an orderly shutdown.
pub(super) const SHUTDOWN: &[&str] = &[
    "system is rebooting",
    "system is powering down",
    "journal stopped",
    "exiting on signal 15",
    "systemd-shutdown",
    "target shutdown",
];
const AWAITS_DEVICE: &str = "waiting for quorum device";

/// The most telling kinds come first.
const KINDS: &[Kind] = &[
    (&["kernel: linux version "], ANY, Topic::Marker, None),
    (ANY, SHUTDOWN, Topic::Marker, None),
    (&["knet"], &[" is down", " is up"], Topic::Marker, None),
    // The limit of one container says nothing about the node.
    (&["kernel"], &["memory cgroup out of memory", "constraint_memcg"], Topic::Always, None),
    (ANY, &["process was not scheduled", "process pause detected"], Topic::Always, Some(Symptom::Paused)),
    (&["kernel"], &["out of memory", "oom-kill"], Topic::Always, Some(Symptom::OutOfMemory)),
    (
        &["sbd"],
        &["majority of devices lost", "unable to read header", "mbox read failed", "servant /dev"],
        Topic::Always,
        Some(Symptom::SbdLostDisks),
    ),
    (
        &["corosync"],
        &["corosync.service: main process exited", "engine exiting", "segfault"],
        Topic::Always,
        Some(Symptom::CorosyncExited),
    ),
    (&["kernel"], &["kernel panic"], Topic::Always, Some(Symptom::KernelCrashed)),
    (&["kernel"], &["soft lockup -", "lockup on cpu", "blocked for more than"], Topic::Always, Some(Symptom::KernelHung)),
    (ANY, ANNOUNCEMENTS, Topic::Request, None),
    (
        &["_stop_0", "stop operation", "op stop", "stop of"],
        &["timed out", "error", "failed"],
        Topic::Operation,
        Some(Symptom::FailedStop),
    ),
    (&[")["], &["error:"], Topic::Operation, None),
    (&[" fence_", "/fence_"], &["stderr", "error", "failed", "unable", "timed out"], Topic::Always, None),
    (
        &["sbd"],
        &["no liveness", "servant cluster is outdated", "servant pcmk is outdated"],
        Topic::Always,
        Some(Symptom::SbdStarved),
    ),
    (&["voteq"], &[AWAITS_DEVICE], Topic::Membership, None),
    (&["sbd"], &["warn", "error", "emerg", "crit", "received command", "rebooting", "messaging delay"], Topic::Always, None),
    (ANY, &["allegedly just fenced", "had fatal failure"], Topic::Always, None),
    (&["fence"], &["wants to fence", "fence request", "giving up"], Topic::Request, None),
    (&["totem"], &["processor failed", "failed to receive the leave message"], Topic::Membership, Some(Symptom::CutOff)),
    (&["totem"], &["token has not been received"], Topic::Membership, Some(Symptom::CutOff)),
    (&["totem", "knet"], &["retransmit list", "faulty", "has no active links"], Topic::Membership, None),
    (&["kernel"], &["link is down", "without any active interface"], Topic::Always, Some(Symptom::LinkDown)),
    (&["kernel"], &["i/o error", "failing path", "reservation conflict"], Topic::Always, None),
    (
        &["pacemaker", "pengined"],
        &["high cpu load", "main process exited", "self-fenc", "no fence device", "delaying '"],
        Topic::Always,
        None,
    ),
];

impl LogLine {
    /// Whether a line with this text may tell something about a fencing.
    #[must_use]
    pub fn is_telling(text: &str) -> bool {
        kind_of(text).is_some()
    }

    /// Whether a line with this text is the first one of a boot.
    #[must_use]
    pub fn is_boot(text: &str) -> bool {
        text.contains(BOOT)
    }

    /// The node and the reason, if a scheduler announces a fencing in it.
    #[must_use]
    pub fn announcement(&self) -> Option<(&str, &str)> {
        let (before, reason) = ANNOUNCEMENTS.iter().find_map(|words| self.text.split_once(words))?;
        Some((before.rsplit(' ').next()?, reason.trim_start_matches([':', ' '])))
    }

    fn is_from_or_about(&self, node: &str) -> bool {
        self.node == node || self.text.split([' ', '\'', ':', ',']).any(|word| word == node)
    }
}

fn kind_of(text: &str) -> Option<usize> {
    let text = format!(" {}", text.to_lowercase());
    KINDS.iter().position(|(one, other, ..)| [one, other].iter().all(|list| list.iter().any(|part| text.contains(part))))
}

/// What the last lines of a node show of why it was reset, and those lines. The newest must come first.
pub(super) fn before_reset<'l>(lines: &[&'l LogLine]) -> (Option<Symptom>, Vec<&'l LogLine>) {
    let kinds = lines.iter().filter_map(|&line| Some((KINDS[kind_of(&line.text)?], line)));
    let telling = Vec::from_iter(kinds.filter(|(kind, _)| matches!(kind.2, Topic::Always | Topic::Membership)).take(MOST));
    let awaited_device = telling.iter().any(|(_, line)| line.text.contains(AWAITS_DEVICE));
    let symptoms = telling.iter().filter_map(|(kind, _)| match kind.3? {
        Symptom::SbdStarved if awaited_device => Some(Symptom::SbdAwaitedDevice),
        // These alone reset no node.
        Symptom::CutOff | Symptom::LinkDown => None,
        symptom => Some(symptom),
    });
    (symptoms.min(), telling.iter().rev().map(|&(_, line)| line).collect())
}

/// Some distinct lines of each kind, the newest first, by whether they are from other nodes. These all say much the same.
type Sorted<'l> = BTreeMap<(usize, bool), Vec<&'l LogLine>>;

impl PastFencing {
    /// Chooses from the lines of all nodes, and reads them.
    pub fn add_lines(&mut self, lines: &[LogLine]) {
        let mut lines = Vec::from_iter(lines.iter().filter(|line| (self.span.0..=self.span.1).contains(&line.time)));
        lines.sort_by_key(|line| std::cmp::Reverse(line.time));
        let is_unexplained = self.chains.is_empty() && self.attempt.requester.is_none();
        let announced =
            lines.iter().filter_map(|line| line.announcement()).rfind(|&(node, _)| is_unexplained && node == self.node);
        self.logged_reason = announced.map(|(_, reason)| reason.to_owned());
        let mut sorted = self.sort(lines);
        self.symptom = self.symptom_in(&sorted).filter(|_| self.was_lost() || is_unexplained);
        let may_be_lost = self.was_lost() || is_unexplained && self.symptom != Some(Symptom::FailedStop);
        sorted.retain(|&(kind, _), _| may_be_lost || KINDS[kind].2 != Topic::Membership);
        self.lines = sorted.into_values().flatten().take(MOST).cloned().collect();
        self.lines.sort_by_key(|line| line.time);
    }

    fn sort<'l>(&self, lines: Vec<&'l LogLine>) -> Sorted<'l> {
        let shape = |line: &LogLine| String::from_iter(line.text.chars().filter(|letter| letter.is_alphabetic()));
        let mut sorted = Sorted::new();
        for line in lines {
            let Some(kind) = kind_of(&line.text) else { continue };
            let is_of_other = match KINDS[kind].2 {
                Topic::Always | Topic::Membership => line.node != self.node,
                Topic::Operation if !Chain::failures(&self.chains).is_empty() => continue,
                Topic::Operation | Topic::Request if line.is_from_or_about(&self.node) => false,
                Topic::Operation | Topic::Request | Topic::Marker => continue,
            };
            let alike = sorted.entry((kind, is_of_other)).or_default();
            if alike.len() < MOST_ALIKE && alike.iter().all(|known| shape(known) != shape(line)) {
                alike.push(line);
            }
        }
        sorted
    }

    fn symptom_in(&self, sorted: &Sorted<'_>) -> Option<Symptom> {
        let own = sorted.iter().filter(|((_, is_of_other), _)| !is_of_other);
        let symptoms = own.filter_map(|(&(kind, _), lines)| {
            KINDS[kind].3.filter(|symptom| match symptom {
                // Earlier, it may have lost a third node together with the others.
                Symptom::CutOff => {
                    let noticed =
                        sorted.get(&(kind, true)).and_then(|others| others.last()).map_or(self.decided, |line| line.time);
                    lines.iter().any(|line| line.time >= noticed.saturating_sub(REGROUPING))
                }
                Symptom::FailedStop => !self.was_lost(),
                Symptom::SbdLostDisks => lines.first().is_some_and(|newest| !newest.text.contains("is healthy")),
                _ => true,
            })
        });
        symptoms.min()
    }
}
