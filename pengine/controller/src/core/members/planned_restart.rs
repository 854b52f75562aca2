//! A restart of a daemon on purpose. It is the same pause as a crash, which an administrator announces and checks first (NODE-53).

use pengine::Cib;
use pengine::record::FAILED_FENCING;

use super::memo::NodeMemo;
use super::restarts::{MOST_CRASHES, RECENT_S, expected_nodes, recent_crashes, wait_ms};
use crate::core::attributes::{newest_attribute, transient_attribute};
use crate::core::context::Context;
use crate::core::{Document, configured_nodes};
use crate::rejection::PauseObstacle;

/// The transient attribute that announces a restart. Its value is the time of the announcement, in seconds since the epoch.
pub const PLANNED_RESTART: &str = "pengine-planned-restart";

/// How long the cluster waits for a daemon that is restarted on purpose. If it doesn't start, a person can still correct that.
pub(super) const PLANNED_WAIT_MS: u32 = 5 * 60 * 1000;

/// An announcement counts only so long, because one that was left behind must not delay the fencing after a later crash.
const VALID_S: u64 = 30;

/// A daemon needs about two seconds to come back. A coordinator of 0.1.3 ignores the announcement, so the usual wait must be enough.
const SHORTEST_WAIT_MS: u32 = 5000;

/// Whether somebody has just announced a restart of the node's daemon.
pub(super) fn is_planned(context: &Context, node: &str) -> bool {
    // With any other value, or with clocks that differ a lot, the exit counts as a crash. That is the safe side.
    let announced_s = newest_attribute(context, node, PLANNED_RESTART).and_then(|value| value.parse::<i64>().ok());
    announced_s.is_some_and(|announced_s| announced_s.abs_diff(context.now.epoch_s) <= VALID_S)
}

impl NodeMemo {
    /// What speaks against a restart of the daemon that writes this memo. `cib` is that of the running cluster.
    #[must_use]
    pub fn pause_obstacles(&self, node: &str, cib: &Cib, now_s: i64) -> Vec<PauseObstacle> {
        let mut document = Document::of(cib.clone());
        document.set_time(now_s);
        let online = document.online_members();
        // The next coordinator could not tell whether the device has done its work, and would repeat it.
        let mut found = Vec::from_iter(self.shared.fencing.is_active().then_some(PauseObstacle::Fencing));
        if matches!(&online[..], [only] if only.name == node) {
            // Nobody could lose patience. But nobody could tell the next daemon that the absent nodes are down, either.
            let has_others = configured_nodes(cib).filter(|other| other.attr("type") != Some("remote")).count() > 1;
            found.extend(has_others.then_some(PauseObstacle::Alone));
            return found;
        }
        if !self.shared.reports.contains_key(node) {
            found.push(PauseObstacle::OlderNodes);
        }
        if cib.root().attr("have-quorum") != Some("1") {
            found.push(PauseObstacle::NoQuorum);
        }
        for other in expected_nodes(cib) {
            let is_lost = online.iter().all(|member| member.name != other);
            if is_lost && transient_attribute(cib, other, FAILED_FENCING).is_none() {
                found.push(PauseObstacle::LostNode(other.to_owned()));
            }
        }
        if wait_ms(&document) < SHORTEST_WAIT_MS {
            found.push(PauseObstacle::ShortTimeout { needed_s: SHORTEST_WAIT_MS / 1000 });
        }
        let crashes = recent_crashes(&self.shared, node, now_s);
        if let Some(oldest_s) = crashes.iter().rev().nth(MOST_CRASHES - 1) {
            let remaining_s = oldest_s.saturating_add(RECENT_S).saturating_sub(now_s);
            found.push(PauseObstacle::RecentCrashes { count: crashes.len(), remaining_s });
        }
        found
    }
}
