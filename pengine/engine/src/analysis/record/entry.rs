//! The entries of histories as values. All code above the scheduler reads them in this way.

use crate::cib::{ElementRef, parse_integer};
use crate::model::Role;
use crate::read::history::entry::{HistoryEntry, TransitionKey, exit};
use crate::read::history::result::{EntryResult, without_degradation};

/// How the id of the entry with the last result ends. Recurring operations have entries of their own.
pub(crate) const LAST_ENTRY: &str = "_last_0";

/// One operation in the history of a resource.
#[derive(Debug, Clone, Copy)]
pub struct Entry<'c> {
    element: ElementRef<'c>,
    decoded: HistoryEntry<'c>,
}

impl<'c> Entry<'c> {
    /// Reads an `lrm_rsc_op`.
    #[must_use]
    pub fn read(element: ElementRef<'c>) -> Self {
        Self { element, decoded: HistoryEntry::read(element) }
    }

    /// The entries of a history.
    pub fn all_in(history: ElementRef<'c>) -> impl Iterator<Item = Self> {
        history.children_named("lrm_rsc_op").map(Self::read)
    }

    /// All entries below an element, such as the state of a node.
    pub fn all_below(element: ElementRef<'c>) -> impl Iterator<Item = Self> {
        element.descendants().filter(|entry| entry.name() == "lrm_rsc_op").map(Self::read)
    }

    /// The entry with the last result in a history.
    #[must_use]
    pub fn last_in(history: ElementRef<'c>) -> Option<Self> {
        last_entry(history).map(Self::read)
    }

    /// The entry in which a history keeps its last failure.
    #[must_use]
    pub fn last_failure_in(history: ElementRef<'c>) -> Option<Self> {
        let id = super::last_failure_entry(history.id()?);
        history.children().find(|entry| entry.id() == Some(&id)).map(Self::read)
    }

    /// Its element.
    #[must_use]
    pub fn element(&self) -> ElementRef<'c> {
        self.element
    }

    /// The name of the operation.
    #[must_use]
    pub fn operation(&self) -> &'c str {
        self.decoded.operation.unwrap_or_default()
    }

    /// The key of the operation, such as `web_monitor_10000`.
    #[must_use]
    pub fn key(&self) -> &'c str {
        self.decoded.key().unwrap_or_default()
    }

    /// 0 for an operation that doesn't recur.
    #[must_use]
    pub fn interval_ms(&self) -> u32 {
        self.decoded.interval_ms()
    }

    /// The number of the call on its node; -1 if it has none.
    #[must_use]
    pub fn call(&self) -> i64 {
        self.decoded.call()
    }

    /// How the operation has ended. None if the entry says nothing, such as that of a cancelled operation.
    #[must_use]
    pub fn result(&self) -> Option<EntryResult> {
        self.decoded.result()
    }

    /// Whether the operation has no result yet.
    #[must_use]
    pub fn is_pending(&self) -> bool {
        self.result() == Some(EntryResult::Pending)
    }

    /// Whether it is the failure of a monitor that no longer runs.
    #[must_use]
    pub fn is_cancelled(&self) -> bool {
        self.decoded.is_cancelled()
    }

    /// Whether the operation has failed.
    #[must_use]
    pub fn has_failed(&self) -> bool {
        self.result() == Some(EntryResult::Failed)
    }

    /// Whether the operation has ended without a failure.
    #[must_use]
    pub fn has_succeeded(&self) -> bool {
        matches!(self.result(), Some(EntryResult::AsExpected | EntryResult::Found))
    }

    /// Whether this is a success of the named operation.
    #[must_use]
    pub fn is_successful(&self, operation: &str) -> bool {
        self.operation() == operation && self.has_succeeded()
    }

    /// Whether it is a monitor that runs only once.
    #[must_use]
    pub fn is_probe(&self) -> bool {
        self.decoded.is_probe()
    }

    /// Whether it is a probe which shows that the node can't run the resource (HIST-31).
    #[must_use]
    pub fn is_masked_probe(&self) -> bool {
        self.decoded.is_masked_probe()
    }

    /// Whether the agent, or something that it needs, is missing on the node.
    #[must_use]
    pub fn is_not_installed(&self) -> bool {
        self.decoded.is_not_installed()
    }

    /// Whether the agent has said that its service runs, but might fail soon.
    #[must_use]
    pub fn is_degraded(&self) -> bool {
        self.exit_status() != without_degradation(self.exit_status())
    }

    /// The role that the agent has reported, whether that was expected or not. An unpromoted instance counts as started.
    #[must_use]
    pub fn reported_role(&self) -> Option<Role> {
        match without_degradation(self.decoded.rc()?) {
            exit::NOT_RUNNING => Some(Role::Stopped),
            exit::PROMOTED => Some(Role::Promoted),
            exit::OK => match self.operation() {
                "monitor" | "start" | "demote" | "migrate_from" => Some(Role::Started),
                "promote" => Some(Role::Promoted),
                "stop" | "migrate_to" => Some(Role::Stopped),
                _ => None,
            },
            _ => None,
        }
    }

    /// Whether the agent has ended by itself, so that the exit status is its answer.
    #[must_use]
    pub fn has_exit_status(&self) -> bool {
        self.execution() == 0
    }

    /// The exit status of the agent, to show it.
    #[must_use]
    pub fn exit_status(&self) -> i64 {
        self.decoded.rc().unwrap_or(0)
    }

    /// The execution status (HIST-6), to show it.
    #[must_use]
    pub fn execution(&self) -> i64 {
        self.decoded.op_status.and_then(parse_integer).unwrap_or(0)
    }

    /// What the agent gave as the reason of a failure.
    #[must_use]
    pub fn reason(&self) -> Option<&'c str> {
        self.element.attr("exit-reason").filter(|reason| !reason.is_empty())
    }

    /// When the result last changed, in seconds since the epoch.
    #[must_use]
    pub fn changed_at(&self) -> Option<i64> {
        self.decoded.last_rc_change
    }

    /// How long the agent ran.
    #[must_use]
    pub fn took_ms(&self) -> Option<u64> {
        self.element.attr("exec-time")?.parse().ok()
    }

    /// The numbers of the transition and of the action that asked for the operation.
    #[must_use]
    pub fn planned_as(&self) -> Option<(i64, i64)> {
        self.transition_key().map(|key| (key.transition, key.action))
    }

    fn transition_key(&self) -> Option<TransitionKey<'c>> {
        TransitionKey::parse(self.decoded.transition_key?)
    }
}

/// The newest result that says which parameters an instance has.
#[must_use]
pub fn entry_with_parameters(history: ElementRef<'_>) -> Option<ElementRef<'_>> {
    let tells = |entry: &Entry<'_>| {
        matches!(entry.operation(), "monitor" | "start" | "promote" | "demote" | "migrate_from")
            && entry.interval_ms() == 0
            && entry.has_exit_status()
    };
    Entry::all_in(history).filter(tells).max_by_key(Entry::call).map(|entry| entry.element())
}

/// The element with the last result in a history.
#[must_use]
pub fn last_entry(history: ElementRef<'_>) -> Option<ElementRef<'_>> {
    history.children().find(|entry| entry.id().is_some_and(|id| id.ends_with(LAST_ENTRY)))
}

/// Whether the last result in a history is that of a failed stop.
#[must_use]
pub fn has_failed_stop(history: ElementRef<'_>) -> bool {
    Entry::last_in(history).is_some_and(|last| last.operation() == "stop" && last.has_failed())
}

/// Whether a history has a failure that the scheduler takes for over only because a start or promotion is the last result.
#[must_use]
pub fn has_healed_failure(history: ElementRef<'_>) -> bool {
    let recovery = Entry::last_in(history).filter(|last| last.is_successful("start") || last.is_successful("promote"));
    Entry::last_failure_in(history).zip(recovery).is_some_and(|(failure, recovery)| failure.call() < recovery.call())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::cib::Cib;
    use crate::model::Settings;
    use crate::schedule::Snapshot;

    fn cib_with(operation: &str, interval: u32, execution: i32, rc: i32, expected: i32) -> Cib {
        Cib::parse(format!(
            r#"<cib validate-with="pacemaker-4.0" have-quorum="1" dc-uuid="1"><configuration><crm_config/>
            <nodes><node id="1" uname="n1"/></nodes>
            <resources><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></resources><constraints/></configuration>
            <status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1">
            <lrm_resources><lrm_resource id="web" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="web_last_0" operation="{operation}" operation_key="web_{operation}_{interval}" interval="{interval}"
              call-id="1" op-status="{execution}" rc-code="{rc}" transition-key="1:2:{expected}:owner" on_node="n1"/>
            </lrm_resource></lrm_resources></lrm></node_state></status></cib>"#
        ))
        .unwrap()
    }

    /// The scheduler also lists a degraded service among its failures, but doesn't recover it.
    #[test]
    fn an_entry_has_failed_if_the_scheduler_says_so() {
        let operations = [("monitor", 0), ("monitor", 10), ("start", 0), ("stop", 0), ("promote", 0), ("demote", 0)];
        for (operation, interval) in operations {
            let expectations = if operation == "monitor" { &[0, 7, 8][..] } else { &[0] };
            for (execution, rc) in [-1, 0, 1, 2, 4, 7].into_iter().flat_map(|end| [0, 1, 2, 5, 7, 8, 9].map(|rc| (end, rc))) {
                for &expected in expectations {
                    let cib = cib_with(operation, interval, execution, if execution == -1 { 193 } else { rc }, expected);
                    let is_listed = !Snapshot::read(&cib, &Settings::default()).run.history.failed.is_empty();
                    let entry = Entry::all_below(cib.root()).next().unwrap();
                    assert_eq!(entry.has_failed(), is_listed, "{entry:?}");
                }
            }
        }
    }

    #[test]
    fn a_probe_that_finds_its_resource_has_not_failed() {
        for (rc, role) in [(0, Role::Started), (8, Role::Promoted), (190, Role::Started), (191, Role::Promoted)] {
            let cib = cib_with("monitor", 0, 0, rc, 7);
            let entry = Entry::all_below(cib.root()).next().unwrap();
            assert_eq!((entry.result(), entry.reported_role()), (Some(EntryResult::Found), Some(role)));
        }
    }
}
