//! Writes results of operations into the history of a resource (SIM section 10).

use crate::base::number_text::digits;
use crate::cib::FEATURE_SET;
use crate::model::Role;
use crate::read::history::entry::{AFTER_FAILED_PROBE, STILL_PROMOTED, follows_failed_probe, is_still_promoted};

use super::{Entry, HistoryId, LAST_ENTRY, OUTDATED, StatusSection, last_failure_entry};

/// How our controller signs what it records.
pub(crate) const OWN_ORIGIN: &str = "pengined";

/// The result of one operation. A failure also has to be counted: see [`Failure`](super::Failure).
#[derive(Debug, Clone, Default)]
pub struct Outcome<'a> {
    /// The resource's name in keys.
    pub resource: &'a str,
    /// The name of the operation.
    pub operation: &'a str,
    /// Its interval in milliseconds; 0 for a single call.
    pub interval: u32,
    /// The name of the node.
    pub node: &'a str,
    /// The exit status of the agent.
    pub status: i32,
    /// Whether it failed. The history keeps the last failure next to later results.
    pub failed: bool,
    /// The execution status: 0 done, 2 timed out, 4 error, 7 not installed (HIST-6).
    pub execution: i32,
    /// Why it failed, if it did.
    pub reason: &'a str,
    /// The phase and the operation that a notification is about.
    pub notify: Option<(&'a str, &'a str)>,
    /// The source node of a migration.
    pub migrate_source: Option<&'a str>,
    /// The target node of a migration.
    pub migrate_target: Option<&'a str>,
    /// The digest of the parameters that the agent got.
    pub digest: Option<&'a str>,
    /// The parameters whose change needs a restart; `None` if any change needs one.
    pub restart: Option<ParameterDigest>,
    /// The names of the private parameters, with the digest of all others.
    pub secure: Option<ParameterDigest>,
    /// The real time, in seconds since the epoch (SIM-95).
    pub real_now: i64,
    /// How long it ran, in milliseconds.
    pub exec_ms: u64,
    /// How long it waited in the queue, in milliseconds.
    pub queue_ms: u64,
    /// The program that records the result.
    pub origin: &'a str,
    /// The action of a transition that asked for the operation.
    pub key: TransitionKey<'a>,
}

/// A digest of some of the parameters that an operation was done with (HIST-84).
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ParameterDigest {
    /// The names of these parameters.
    pub names: Vec<String>,
    /// The digest.
    pub digest: String,
}

/// Identifies an action of a transition.
#[derive(Debug, Clone, Copy)]
pub struct TransitionKey<'a> {
    /// The action's number. Without one, the number of the call is used.
    pub action: Option<u32>,
    /// The transition's number; -1 if the operation belonged to none.
    pub transition: i64,
    /// The exit status that was expected.
    pub expected: i32,
    /// The id of the coordinator's process that made the transition.
    pub owner: &'a str,
}

impl Default for TransitionKey<'_> {
    fn default() -> Self {
        Self { action: None, transition: -1, expected: 0, owner: "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" }
    }
}

impl TransitionKey<'_> {
    fn text(&self, call: i64) -> String {
        let Self { action, transition, expected, owner } = self;
        let action = action.map_or(call, i64::from);
        [&*digits(action), &digits(*transition), &digits(*expected), owner].join(":")
    }
}

impl Outcome<'_> {
    /// The ids of the history entries that get the result (SIM-92, SIM-93).
    fn entry_ids(&self) -> impl Iterator<Item = String> {
        let Self { resource, operation, .. } = *self;
        let last = || [resource, LAST_ENTRY].concat();
        let (first, second) = match operation {
            "notify" => {
                let (phase, about) = self.notify.unwrap_or_default();
                (format!("{resource}_{phase}_notify_{about}_0"), None)
            }
            "migrate_to" | "migrate_from" => ([resource, "_", operation, "_0"].concat(), None),
            _ if self.failed && self.interval == 0 => (last_failure_entry(resource), Some(last())),
            _ if self.failed => (last_failure_entry(resource), None),
            _ if self.interval > 0 => (format!("{resource}_{operation}_{}", self.interval), None),
            _ => (last(), None),
        };
        std::iter::once(first).chain(second)
    }

    /// Whether this is a failed stop of a primary that could not be demoted either. It replaces the failed demotion in the history, and
    /// Pacemaker then takes the instance for unpromoted.
    fn leaves_primary(&self, section: &StatusSection<'_>, history: HistoryId) -> bool {
        let is_failed_demotion = |entry: Entry<'_>| {
            entry.operation() == "demote" && entry.has_failed() && entry.reported_role() != Some(Role::Stopped)
        };
        self.failed
            && self.operation == "stop"
            && self.origin == OWN_ORIGIN
            && Entry::last_in(section.history_element(history))
                .is_some_and(|last| is_failed_demotion(last) || is_still_promoted(last.element()))
    }

    /// Whether this is a failed stop on a node where nothing but a failed probe suggests that the resource runs (NODE-81).
    fn replaces_failed_probe(&self, section: &StatusSection<'_>, history: HistoryId) -> bool {
        self.failed
            && self.operation == "stop"
            && self.origin == OWN_ORIGIN
            && Entry::last_in(section.history_element(history))
                .is_some_and(|last| last.is_probe() && last.has_failed() || follows_failed_probe(last.element()))
    }

    /// Records that the operation has begun. The entry has the operation's key as its id, so the last result stays beside it, and
    /// tells what runs until this one comes.
    #[doc(hidden)]
    pub fn record_pending(&self, section: &mut StatusSection<'_>, history: HistoryId) {
        let call = section.next_call(history);
        let (id, key) = ([self.resource, self.operation, "0"].join("_"), self.key.text(call));
        let (magic, call, changed) = (format!("-1:193;{key}"), digits(call), digits(self.real_now));
        let is_migration = self.operation.starts_with("migrate_");
        let values = [
            ("operation_key", Some(id.as_str())),
            ("operation", Some(self.operation)),
            ("crm-debug-origin", Some(self.origin)),
            ("crm_feature_set", Some(FEATURE_SET)),
            ("transition-key", Some(&*key)),
            ("transition-magic", Some(&*magic)),
            ("on_node", Some(self.node)),
            ("call-id", Some(&*call)),
            ("rc-code", Some("193")),
            ("op-status", Some("-1")),
            ("interval", Some("0")),
            ("last-rc-change", Some(&*changed)),
            ("op-digest", self.digest),
            ("migrate_source", self.migrate_source.filter(|_| is_migration)),
            ("migrate_target", self.migrate_target.filter(|_| is_migration)),
        ];
        section.write_entry(history, &id, values.into_iter().filter_map(|(name, value)| Some((name, value?))));
        section.status_changed();
    }

    /// Writes a simulated result. The scheduler ignores the parameters of a demotion, so it would forget a requested restart. Our
    /// controller records such a demotion as a start (EXEC-24).
    pub(crate) fn record_keeping_restart(&self, section: &mut StatusSection<'_>, history: HistoryId) {
        if self.operation == "demote" && !self.failed && section.has_outdated_parameters(history) {
            return Self { operation: "start", digest: Some(OUTDATED), ..self.clone() }.record(section, history);
        }
        self.record(section, history);
    }

    /// Writes the result into a resource history.
    pub fn record(&self, section: &mut StatusSection<'_>, history: HistoryId) {
        // A notification can't fail.
        let status = if self.operation == "notify" { 0 } else { self.status };
        let is_failure = self.failed && !matches!(self.operation, "notify" | "migrate_to" | "migrate_from");
        let is_degraded = matches!(status, 190 | 191);
        let call = section.next_call(history);
        let key = self.key.text(call);
        let magic = [&*digits(self.execution), ":", &digits(status), ";", &key].concat();
        let (call, status, execution) = (digits(call), digits(status), digits(self.execution));
        let (interval, changed) = (digits(self.interval), digits(self.real_now));
        let [exec_ms, queue_ms] = [self.exec_ms, self.queue_ms].map(digits);
        let operation_key = [self.resource, self.operation, &interval].join("_");
        let list = |parameters: &ParameterDigest| format!(" {} ", parameters.names.join(" "));
        let (restart_list, secure_list) = (self.restart.as_ref().map(list), self.secure.as_ref().map(list));
        let is_migration = self.operation.starts_with("migrate_");
        let stays_promoted = self.leaves_primary(section, history);
        let values = [
            ("operation_key", Some(operation_key.as_str())),
            ("operation", Some(self.operation)),
            ("crm-debug-origin", Some(self.origin)),
            ("crm_feature_set", Some(FEATURE_SET)),
            ("transition-key", Some(&*key)),
            ("transition-magic", Some(&*magic)),
            ("exit-reason", Some(if is_failure || is_degraded { self.reason } else { "" })),
            ("on_node", Some(self.node)),
            ("call-id", Some(&*call)),
            ("rc-code", Some(&*status)),
            ("op-status", Some(&*execution)),
            ("interval", Some(&*interval)),
            ("last-rc-change", Some(&*changed)),
            ("exec-time", Some(&*exec_ms)),
            ("queue-time", Some(&*queue_ms)),
            ("migrate_source", self.migrate_source.filter(|_| is_migration)),
            ("migrate_target", self.migrate_target.filter(|_| is_migration)),
            ("op-digest", self.digest),
            ("op-force-restart", restart_list.as_deref()),
            ("op-restart-digest", self.restart.as_ref().map(|restart| restart.digest.as_str())),
            ("op-secure-params", secure_list.as_deref()),
            ("op-secure-digest", self.secure.as_ref().map(|secure| secure.digest.as_str())),
            (STILL_PROMOTED, stays_promoted.then_some(&*call)),
            (AFTER_FAILED_PROBE, self.replaces_failed_probe(section, history).then_some(&*call)),
        ];
        for id in self.entry_ids() {
            section.write_entry(history, &id, values.iter().filter_map(|&(name, value)| Some((name, value?))));
        }
        section.status_changed();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_are_named_after_what_happened() {
        let ids = |outcome: &Outcome<'_>| outcome.entry_ids().collect::<Vec<_>>();
        let base = Outcome { resource: "P", operation: "start", ..Outcome::default() };
        assert_eq!(ids(&base), ["P_last_0"]);
        assert_eq!(ids(&Outcome { failed: true, ..base.clone() }), ["P_last_failure_0", "P_last_0"]);
        let monitor = Outcome { operation: "monitor", interval: 10, ..base.clone() };
        assert_eq!(ids(&monitor), ["P_monitor_10"]);
        assert_eq!(ids(&Outcome { failed: true, ..monitor }), ["P_last_failure_0"]);
        let notify = Outcome { operation: "notify", notify: Some(("pre", "stop")), failed: true, ..base };
        assert_eq!(ids(&notify), ["P_pre_notify_stop_0"]);
    }
}
