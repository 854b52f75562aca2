//! Interprets one history entry: its result, and what that means for the resource's role (HIST sections 6 and 7).

use crate::actions::{can_fence, operation_settings, role_after_failure};
use crate::model::{ActionKey, Cause, FailedProbe, OnFail, Role, Task};
use crate::read::history::entry::{HistoryEntry, OperationStatus, exit, follows_failed_probe, is_still_promoted};
use crate::read::history::reader::{HistoryReader, ban_everywhere};
use crate::read::history::result::{EntryResult, without_degradation};

/// The result of an operation, in a form that doesn't depend on the agent.
#[derive(Debug, Clone)]
pub(super) struct OperationOutcome {
    pub task: Task,
    pub interval_ms: u32,
    pub status: OperationStatus,
    pub rc: i64,
    /// The exit code that was expected; -1 if it isn't known.
    pub target_rc: i64,
    /// The exit code in the entry.
    pub raw_rc: i64,
    pub expired: bool,
    /// This probe failed because the agent isn't installed or configured on the node. It counts as "not running".
    pub maskable: bool,
}

impl OperationOutcome {
    /// Creates the outcome of an entry. Returns `None` for entries without any effect (HIST-30).
    fn of(reader: &mut HistoryReader<'_, '_>, entry: &HistoryEntry<'_>) -> Option<Self> {
        entry.id.filter(|id| !id.is_empty())?;
        let operation = entry.operation?;
        let task = reader.run.cluster.tasks.task(operation);
        let is_known = match task {
            Task::Monitor | Task::Start | Task::Stop | Task::Promote | Task::Demote => true,
            Task::MigrateTo | Task::MigrateFrom => true,
            _ => operation == "asyncmon",
        };
        if !is_known {
            return None;
        }
        let status = entry.status()?;
        let rc = entry.rc().filter(|rc| (0..=255).contains(rc))?;
        let interval_ms = entry.interval_ms();
        Some(Self {
            maskable: entry.is_masked_probe() && reader.run.cluster.bundle_of(reader.id).is_none(),
            task,
            interval_ms,
            status,
            rc,
            target_rc: entry.target_rc(),
            raw_rc: rc,
            expired: false,
        })
    }

    pub fn is_probe(&self) -> bool {
        self.task == Task::Monitor && self.interval_ms == 0
    }

    /// Whether the result means the same after it has expired.
    pub fn is_plain_success(&self) -> bool {
        self.is_expected() && matches!(self.rc, exit::OK | exit::NOT_RUNNING | exit::PROMOTED)
    }

    fn is_expected(&self) -> bool {
        self.rc == self.target_rc
    }
}

impl<'c> HistoryReader<'_, 'c> {
    /// Applies one entry.
    pub fn read_entry(&mut self, entry: &HistoryEntry<'c>) {
        let Some(mut outcome) = OperationOutcome::of(self, entry) else { return };
        outcome.expired = self.expire(entry, &outcome);
        self.interpret(entry, &mut outcome);
        self.follow_probe(entry, &outcome);
        if outcome.expired && self.finish_expired(entry, &outcome) {
            return;
        }
        if outcome.maskable {
            self.succeed(entry, &outcome, outcome.target_rc);
            self.record_failure(entry);
            self.ban(Some(self.node), Cause::MaskedProbe);
            return;
        }
        match outcome.status {
            OperationStatus::Pending => self.read_pending(entry, &outcome),
            OperationStatus::Done => self.succeed(entry, &outcome, outcome.rc),
            OperationStatus::NotInstalled => self.fail_without_agent(entry, &outcome),
            OperationStatus::NotConnected => {
                self.fail_connection();
                self.fail(entry, &outcome);
            }
            _ => self.fail(entry, &outcome),
        }
    }

    /// Follows whether a failed probe is all that is known about the resource on this node. A failed stop adds nothing to that.
    fn follow_probe(&mut self, entry: &HistoryEntry<'c>, outcome: &OperationOutcome) {
        let has_failed = !matches!(outcome.status, OperationStatus::Done | OperationStatus::Pending);
        let is_probe = outcome.is_probe() && !outcome.expired;
        if has_failed && (is_probe || follows_failed_probe(self.run.cib.element(entry.element))) {
            let bans_everywhere =
                outcome.status == OperationStatus::FatalError || self.configured_response(outcome) == OnFail::Stop;
            self.failed_probe = Some(FailedProbe { resource: self.id, node: self.node, is_unsettled: true, bans_everywhere });
        } else if let Some(probe) = &mut self.failed_probe {
            probe.is_unsettled &= outcome.status == OperationStatus::Pending && outcome.task == Task::Stop;
        }
    }

    /// Whether the entry that is being read belongs to a failed probe, and a precaution keeps its consequences on this node.
    fn is_contained(&self) -> bool {
        let nodes = self.run.precautions.contained_probes.get(&self.resource().xml_id);
        self.failed_probe.is_some_and(|probe| probe.is_unsettled) && nodes.is_some_and(|nodes| nodes.contains(&self.node().name))
    }

    /// Interprets the exit code and the status (HIST-32).
    fn interpret(&mut self, entry: &HistoryEntry<'c>, outcome: &mut OperationOutcome) {
        let rc = without_degradation(outcome.rc);
        if rc != outcome.rc {
            outcome.rc = rc;
            if !outcome.expired && (!self.node().shutting_down || self.node().online) {
                self.record_failure(entry);
            }
        }
        if outcome.maskable {
            outcome.status = OperationStatus::Done;
            outcome.rc = exit::NOT_RUNNING;
        }
        match outcome.status {
            OperationStatus::Done | OperationStatus::Error => self.interpret_exit_code(outcome),
            OperationStatus::NoFenceDevice | OperationStatus::NoSecrets => outcome.status = OperationStatus::HardError,
            // The agent didn't return a result, so its exit code has no meaning.
            _ => {}
        }
    }

    fn interpret_exit_code(&mut self, outcome: &mut OperationOutcome) {
        let (probe, target, is_current) = (outcome.is_probe(), outcome.target_rc, !outcome.expired);
        let has_failed = EntryResult::of_exit(probe, outcome.rc, target) == EntryResult::Failed;
        outcome.status = if has_failed { OperationStatus::Error } else { OperationStatus::Done };
        match outcome.rc {
            exit::OK => {}
            exit::NOT_RUNNING => {
                if !has_failed || !self.resource().managed {
                    outcome.status = OperationStatus::Done;
                    self.resource_mut().role = Role::Stopped;
                    self.reset_response();
                }
            }
            exit::PROMOTED => {
                if is_current || target == exit::PROMOTED {
                    self.resource_mut().role = Role::Promoted;
                }
            }
            exit::FAILED_PROMOTED => {
                if is_current {
                    self.resource_mut().role = Role::Promoted;
                }
                outcome.status = OperationStatus::Error;
            }
            exit::NOT_CONFIGURED => outcome.status = OperationStatus::FatalError,
            exit::UNIMPLEMENTED if outcome.interval_ms > 0 => outcome.status = OperationStatus::Unsupported,
            exit::UNIMPLEMENTED | exit::NOT_INSTALLED | exit::INVALID_PARAMETER | exit::NO_PRIVILEGE => {
                if is_current {
                    self.block_failed_stop(outcome);
                }
                outcome.status = OperationStatus::HardError;
            }
            _ => outcome.status = OperationStatus::Error,
        }
    }

    /// Blocks a resource that can't be stopped, if its node can't be fenced either (HIST-34).
    fn block_failed_stop(&mut self, outcome: &OperationOutcome) {
        if outcome.task == Task::Stop && !can_fence(self.run, self.node) {
            self.resource_mut().managed = false;
            self.resource_mut().blocked = true;
        }
    }

    /// Applies an expired result. Returns true if the entry has no other effect (HIST-36).
    fn finish_expired(&mut self, entry: &HistoryEntry<'c>, outcome: &OperationOutcome) -> bool {
        if outcome.maskable && outcome.raw_rc != outcome.target_rc {
            if self.resource().role <= Role::Stopped {
                self.resource_mut().role = Role::Unknown;
            }
            return true;
        }
        if outcome.is_expected() {
            return false;
        }
        if outcome.task == Task::Stop && outcome.status != OperationStatus::Pending && !entry.is_last_failure() {
            self.expire_failed_stop(entry, outcome);
        }
        if outcome.interval_ms == 0 {
            return true;
        }
        let reschedules = self.node().is_online_clean();
        if reschedules {
            self.run.history.forced_restart_digest.insert(entry.element);
        }
        reschedules
    }

    /// Applies an expired failed stop that is the last result. Pacemaker forgets it. With the precaution, the resource is still
    /// active and has to stop (NODE-62).
    fn expire_failed_stop(&mut self, entry: &HistoryEntry<'c>, outcome: &OperationOutcome) {
        if !self.run.precautions.repeats_failed_stops {
            self.run.history.has_forgotten_stop = true;
            // No later excerpt may leave it out.
            self.run.history.expiring.push(self.id);
        } else if self.configured_response(outcome) != OnFail::Ignore {
            self.record_failure(entry);
            self.response = self.response.max(OnFail::Restart);
            let is_promoted = is_still_promoted(self.run.cib.element(entry.element));
            self.resource_mut().role = if is_promoted { Role::Promoted } else { self.active_role() };
        }
    }

    /// Applies a success, or a result that counts as one (HIST-40).
    pub fn succeed(&mut self, entry: &HistoryEntry<'c>, outcome: &OperationOutcome, rc: i64) {
        if rc == exit::NOT_INSTALLED || outcome.maskable {
            self.resource_mut().role = Role::Stopped;
            return;
        }
        let (role, clears) = match outcome.task {
            _ if rc == exit::NOT_RUNNING => (None, true),
            Task::Start | Task::MigrateFrom => (Some(Role::Started), true),
            Task::Stop => (Some(Role::Stopped), true),
            Task::Promote => (Some(Role::Promoted), true),
            Task::Demote => (Some(Role::Unpromoted), self.response == OnFail::Demote),
            Task::MigrateTo => {
                self.apply_migrate_to(entry);
                return;
            }
            ref other => {
                self.activate();
                let same = self.last_failure.is_some_and(|failure| failure.key() == entry.key());
                (None, same && *other == Task::Monitor)
            }
        };
        if let Some(role) = role {
            self.resource_mut().role = role;
        }
        if clears {
            self.clear_failure();
        }
    }

    /// A success clears the failure before it, unless the response to that is more than a restart.
    fn clear_failure(&mut self) {
        match self.response {
            OnFail::Stop | OnFail::Ban | OnFail::Standby | OnFail::FenceNode => {}
            OnFail::ResetRemote if self.resource().reconnect_interval_ms > 0 => {}
            _ => self.reset_response(),
        }
    }

    fn reset_response(&mut self) {
        self.response = OnFail::Ignore;
        self.resource_mut().next_role = Role::Unknown;
    }

    /// Marks the connection of a remote node as failed, because its resources can't be reached (HIST-35).
    fn fail_connection(&mut self) {
        if let Some(connection) = self.node().connection.filter(|&connection| self.run[connection].managed) {
            self.run[connection].failed = true;
            self.run[connection].must_stop = true;
        }
    }

    /// Applies a failure because the agent isn't installed. The resource is banned from the node even if failures are ignored
    /// (HIST-38).
    fn fail_without_agent(&mut self, entry: &HistoryEntry<'c>, outcome: &OperationOutcome) {
        let configured = self.configured_response(outcome);
        if configured == OnFail::Ignore {
            self.response = OnFail::Ban;
        }
        self.ban(Some(self.node), Cause::HardError);
        self.apply_failure(entry, outcome, configured);
    }

    /// Applies a failed operation (HIST-39).
    fn fail(&mut self, entry: &HistoryEntry<'c>, outcome: &OperationOutcome) {
        let configured = self.configured_response(outcome);
        let restarts_container = configured == OnFail::RestartContainer && outcome.task == Task::Stop;
        if configured == OnFail::Ignore || restarts_container {
            self.succeed(entry, outcome, outcome.target_rc);
            self.resource_mut().failure_ignored = true;
            self.record_failure(entry);
            if restarts_container && self.response <= OnFail::Restart {
                self.response = OnFail::RestartContainer;
            }
            return;
        }
        let is_contained = self.is_contained();
        self.apply_failure(entry, outcome, if is_contained && configured == OnFail::Stop { OnFail::Restart } else { configured });
        match outcome.status {
            OperationStatus::HardError => self.ban(Some(self.node), Cause::HardError),
            _ if is_contained && self.failed_probe.is_some_and(|probe| probe.bans_everywhere) => {
                self.ban(Some(self.node), Cause::HardError);
            }
            OperationStatus::FatalError => self.ban(None, Cause::FatalError),
            _ => {}
        }
    }

    fn configured_response(&mut self, outcome: &OperationOutcome) -> OnFail {
        let key = ActionKey::recurring(outcome.task, outcome.interval_ms);
        let settings = operation_settings(self.run, self.id, key, outcome.task);
        self.run.plan.operations[settings].on_fail
    }

    /// Applies the effects that all failures have unless they are ignored (HIST-41).
    fn apply_failure(&mut self, entry: &HistoryEntry<'c>, outcome: &OperationOutcome, configured: OnFail) {
        self.last_failure = Some(*entry);
        // In an asymmetric cluster, an agent need not be installed on all nodes.
        if self.run.cluster.options.symmetric_cluster || outcome.rc != exit::NOT_INSTALLED {
            self.record_failure(entry);
        }
        self.response = self.response.max(configured);
        self.fail_task(entry, outcome, configured);
        if outcome.is_probe() && outcome.rc == exit::NOT_INSTALLED {
            self.resource_mut().role = Role::Stopped;
        } else {
            self.activate();
        }
        let highest_role = role_after_failure(self.run, self.id, outcome.task, configured);
        if highest_role != Role::Started && self.resource().next_role < highest_role {
            self.resource_mut().next_role = highest_role;
        }
        if highest_role == Role::Stopped {
            let top = self.run.cluster.top_of(self.id);
            let banned = if self.run.cluster.is_anonymous_clone(top) { top } else { self.id };
            ban_everywhere(self.run, banned, Cause::Failure);
        }
    }

    /// Applies the effects of a failure that depend on the task (HIST-41).
    fn fail_task(&mut self, entry: &HistoryEntry<'c>, outcome: &OperationOutcome, configured: OnFail) {
        match outcome.task {
            Task::Stop => {
                self.ban_self(Cause::FailedStop);
                if is_still_promoted(self.run.cib.element(entry.element)) {
                    self.resource_mut().role = Role::Promoted;
                }
            }
            Task::MigrateTo => self.apply_failed_migrate_to(entry),
            Task::MigrateFrom => self.apply_failed_migrate_from(entry),
            Task::Promote => self.resource_mut().role = Role::Promoted,
            Task::Demote if configured == OnFail::Block => {
                self.resource_mut().role = Role::Promoted;
                self.resource_mut().next_role = Role::Stopped;
            }
            Task::Demote => {
                let stopped = outcome.rc == exit::NOT_RUNNING;
                self.resource_mut().role = if stopped { Role::Stopped } else { Role::Unpromoted };
            }
            _ => {}
        }
    }
}
