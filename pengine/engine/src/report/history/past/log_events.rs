//! What only the logs show of a node, because it leaves no failure in the CIB: a reset, and a link that stays down.

use std::collections::BTreeMap;

use super::PastFencing;
use super::symptoms::{LogLine, SHUTDOWN, Symptom, before_reset};

/// How many seconds before its last line a node's log may show a shutdown, or the cause of a reset.
const BEFORE: i64 = 300;

/// A boot that neither a shutdown nor a fencing came before.
#[derive(Debug, Clone)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Reset {
    /// The time of the node's last line.
    pub(super) after: i64,
    pub(super) booted: i64,
    pub(super) lines: Vec<LogLine>,
    pub(super) symptom: Option<Symptom>,
}

/// A link of corosync that went down, while the other node stayed a member.
#[derive(Debug, Clone)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct DownLink {
    pub(super) since: i64,
    pub(super) link: u32,
    /// The id of the node at its other end.
    pub(super) peer: u32,
}

fn lines_of<'l>(node: &str, lines: &'l [LogLine]) -> Vec<&'l LogLine> {
    let mut own = Vec::from_iter(lines.iter().filter(|line| line.node == node));
    own.sort_by_key(|line| line.time);
    own
}

impl Reset {
    /// The last boot of a node, if it was a reset. The lines must include whichever one comes before each boot.
    #[must_use]
    pub fn last(node: &str, lines: &[LogLine], fencings: &[PastFencing]) -> Option<Self> {
        let own = lines_of(node, lines);
        let booted = own.iter().rfind(|line| LogLine::is_boot(&line.text))?.time;
        // Several logs may have the same boot. Without an earlier line, the shutdown may be in a log that is missing.
        let earlier = own.iter().rev().copied().filter(|line| line.time < booted && !LogLine::is_boot(&line.text));
        let after = earlier.clone().next()?.time;
        let recent = Vec::from_iter(earlier.take_while(|line| line.time >= after.saturating_sub(BEFORE)));
        let was_shut_down = recent.iter().any(|line| SHUTDOWN.iter().any(|words| line.text.to_lowercase().contains(words)));
        // A node that was reset is usually fenced, too, and the answer on that fencing reads the same lines.
        if was_shut_down || fencings.iter().any(|fencing| fencing.time >= after.saturating_sub(BEFORE)) {
            return None;
        }
        let (symptom, lines) = before_reset(&recent);
        Some(Self { after, booted, lines: lines.into_iter().cloned().collect(), symptom })
    }
}

impl DownLink {
    /// The links of a node that are down at the end of its log.
    #[must_use]
    pub fn all(node: &str, lines: &[LogLine]) -> Vec<Self> {
        let mut down: BTreeMap<(u32, u32), i64> = BTreeMap::new();
        for line in lines_of(node, lines) {
            let words = Vec::from_iter(line.text.rfind("host: ").into_iter().flat_map(|at| line.text[at..].split_whitespace()));
            let number = |at: usize| words.get(at)?.parse::<u32>().ok();
            match (&words[..], number(1), number(3)) {
                ([_, _, "link:", _, "is", "down"], Some(peer), Some(link)) => drop(down.entry((peer, link)).or_insert(line.time)),
                ([_, _, "link:", _, "is", "up"], Some(peer), Some(link)) => drop(down.remove(&(peer, link))),
                // The loss of a node takes all links to it, and is an event of its own.
                ([_, _, "has", "no", "active", ..], Some(peer), _) => down.retain(|&(other, _), _| other != peer),
                _ if LogLine::is_boot(&line.text) || line.text.to_lowercase().contains("processor failed") => down.clear(),
                _ => {}
            }
        }
        down.into_iter().map(|((peer, link), since)| Self { since, link, peer }).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(texts: &[&str]) -> Vec<LogLine> {
        (0..).zip(texts).map(|(time, text)| LogLine { time, node: "oak".to_owned(), text: (*text).to_owned() }).collect()
    }

    #[test]
    fn only_a_boot_without_a_shutdown_is_a_reset() {
        let symptom = |before: &[&str]| {
            Reset::last("oak", &log(&[before, &["kernel: Linux version 6.12"]].concat()), &[]).map(|reset| reset.symptom)
        };
        assert_eq!([symptom(&[]), symptom(&["systemd-logind[1]: System is rebooting."])], [None; 2]);
        assert_eq!(symptom(&["cron[1]: a job"]), Some(None));
        let lines = ["corosync[1]: [VOTEQ ] waiting for quorum device Qdevice poll", "sbd[2]: Latency: No liveness for 4 s"];
        assert_eq!(symptom(&lines), Some(Some(Symptom::SbdAwaitedDevice)));
    }

    #[test]
    fn a_link_is_down_until_it_is_up_or_its_node_is_lost() {
        let down = "corosync[1]: [KNET  ] link: host: 2 link: 1 is down";
        let count = |then: &str| DownLink::all("oak", &log(&[down, then])).len();
        assert_eq!(count("corosync[1]: [KNET  ] rx: host: 2 link: 0 is up"), 1);
        assert_eq!(count("corosync[1]: [KNET  ] rx: host: 2 link: 1 is up"), 0);
        assert_eq!(count("corosync[1]: [KNET  ] host: 2 has no active links"), 0);
    }
}
