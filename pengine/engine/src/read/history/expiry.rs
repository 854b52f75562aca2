//! Expired failures, and clearing of their fail counts (HIST-70 to HIST-72).

use crate::actions::{clear_fail_count, digest, ensure_fencing_action, order};
use crate::cib::ms_to_seconds;
use crate::model::{DeferredCheck, NodeId, OrderingKinds, Reason, ResourceId, SchedulerState, Side, Task};
use crate::read::history::CountedFailures;
use crate::read::history::digests::{DigestComparison, compare_digests};
use crate::read::history::entry::{HistoryEntry, OperationStatus, exit};
use crate::read::history::fail_count::update_fail_count;
use crate::read::history::outcome::OperationOutcome;
use crate::read::history::reader::HistoryReader;

impl<'c> HistoryReader<'_, 'c> {
    /// Returns whether an entry's result expired. Plans to clear the fail count if its failures expired or the parameters
    /// changed.
    pub fn expire(&mut self, entry: &HistoryEntry<'c>, outcome: &OperationOutcome) -> bool {
        if outcome.status == OperationStatus::NotInstalled {
            return false;
        }
        let expired = self.expire_by_age(entry, outcome);
        let may_have_changed = entry.is_last_failure() && matches!(outcome.task, Task::Start | Task::Monitor);
        if !expired && may_have_changed && self.check_or_defer_parameters(entry) {
            clear_after_fencing(self.run, self.id, self.node, Reason::ParametersChanged);
        }
        // A probe that found out whether the resource runs doesn't expire.
        let shows_state =
            matches!(outcome.raw_rc, exit::OK | exit::NOT_RUNNING | exit::PROMOTED | exit::DEGRADED | exit::DEGRADED_PROMOTED);
        expired && !(outcome.is_probe() && shows_state)
    }

    /// Returns whether the entry is older than the failure timeout. If so, this plans to clear the fail count.
    fn expire_by_age(&mut self, entry: &HistoryEntry<'c>, outcome: &OperationOutcome) -> bool {
        let timeout = ms_to_seconds(self.resource().failure_timeout_ms);
        let Some(changed) = entry.last_rc_change.filter(|_| timeout > 0) else { return false };
        let is_old = self.run.cluster.now >= changed.saturating_add(timeout) && !self.waits_for_fencing(outcome);
        let effective = update_fail_count(self.run, self.id, self.node, CountedFailures::Effective, Some(entry));
        if effective.count > 0 {
            self.run.cluster.recheck_at(effective.last.saturating_add(timeout + 1));
        }
        if !is_old {
            if entry.is_last_failure() || !outcome.is_plain_success() {
                self.run.history.expiring.push(self.id);
            }
            return false;
        }
        let recorded = update_fail_count(self.run, self.id, self.node, CountedFailures::Plain, Some(entry));
        if recorded.count != 0 && effective.count != 0 {
            // A later failure of the same resource still counts.
            return false;
        }
        if recorded.count != 0 || entry.is_last_failure() && self.resource().reconnect_interval_ms > 0 {
            clear_after_fencing(self.run, self.id, self.node, Reason::Expired);
        }
        true
    }

    /// Whether a remote node must be fenced before the failure of its connection may expire (HIST-72).
    fn waits_for_fencing(&self, outcome: &OperationOutcome) -> bool {
        let resource = self.resource();
        let remote = self.run.cluster.node_named(&resource.id);
        resource.reconnect_interval_ms > 0
            && self.run.cluster.options.fencing_enabled
            && outcome.task == Task::Monitor
            && outcome.interval_ms > 0
            && remote.is_some_and(|node| !self.run[node].fenced)
    }

    /// Whether the parameters changed after the entry's failure. If they aren't known yet, the check is done later.
    fn check_or_defer_parameters(&mut self, entry: &HistoryEntry<'c>) -> bool {
        if digest::has_late_address(self.run, self.id) {
            let (resource, node, entry) = (self.id, self.node, entry.element);
            self.run.history.deferred_checks.push(DeferredCheck { resource, node, entry, failure: true });
            return false;
        }
        is_failure_outdated(self.run, self.id, self.node, entry)
    }
}

/// Whether the parameters changed after a failure, so that it may not happen again.
pub fn is_failure_outdated(run: &mut SchedulerState<'_>, id: ResourceId, node: NodeId, entry: &HistoryEntry<'_>) -> bool {
    matches!(compare_digests(run, id, node, entry), DigestComparison::Restart | DigestComparison::Changed)
}

/// Plans to clear a fail count. The connection of a remote node is tried again only after the node was fenced (HIST-71).
fn clear_after_fencing(run: &mut SchedulerState<'_>, id: ResourceId, node: NodeId, reason: Reason) {
    let clear = clear_fail_count(run, id, node, reason);
    if !run.cluster.options.fencing_enabled || run[id].reconnect_interval_ms == 0 {
        return;
    }
    if let Some(remote) = run.cluster.node_named(&run[id].id) {
        let fence = ensure_fencing_action(run, remote, None, true, None, false);
        order(run, Side::Action(fence), Side::Action(clear), OrderingKinds::FIRST_IMPLIES_THEN);
    }
}
