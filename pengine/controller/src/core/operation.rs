//! An operation of a resource as the transition graph describes it.

use std::collections::BTreeMap;

use pengine::careful::PlanStep;
use pengine::cib::{ElementRef, MonitorOnExit, parse_bool};
use serde::{Deserialize, Serialize};

use super::agent::{monitor_on_exit, start_delay_ms};
use super::fencing::action_timeout_ms;
use super::{Agent, AgentCall, AgentClass, CallEnd, CallId, CallResult};

/// The timeout of an operation if the configuration has none.
const DEFAULT_TIMEOUT_MS: u32 = 20_000;

/// The meta-attribute that says what follows a failure.
const ON_FAIL: &str = "CRM_meta_on_fail";

/// The meta-attribute of a stop that locks its resource to the node, with the time. It travels with the command, so that any
/// coordinator can record the lock with the result.
const LOCK: &str = "CRM_meta_shutdown_lock";

const LAUNCHER: &str = "CRM_meta_container";

/// The attribute of a monitor that says how many failures in a row count as one.
pub(super) const FAILURE_THRESHOLD: &str = "failure-threshold";

/// The action in a history for a failure that no monitor has found.
pub(super) const REPORTED_FAILURE: &str = "asyncmon";

/// An operation of a resource on a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Operation {
    /// The resource's name in histories and for agents.
    pub resource: String,
    /// The class of its agent, as configured.
    pub class: String,
    /// The agent's provider.
    pub provider: Option<String>,
    /// The agent's type.
    pub kind: String,
    /// The action, for example `start`.
    pub action: String,
    /// The interval in milliseconds; 0 if it doesn't recur.
    pub interval_ms: u32,
    /// How long it may take, in milliseconds.
    pub timeout_ms: u32,
    /// The name of the node.
    pub node: String,
    /// The expected exit status.
    pub expected: i32,
    /// The digest of the parameters.
    pub digest: String,
    /// Parameters and meta-attributes.
    pub parameters: BTreeMap<String, String>,
    /// The action's number in its transition.
    pub number: u32,
    /// The number of the transition that requested it first.
    pub transition: u32,
    /// The run of the daemon that requested it.
    pub owner: String,
    /// If it fails, the resource may never run on the node again.
    pub is_fatal: bool,
}

/// Identifies a recurring operation.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct RecurringKey {
    /// The resource.
    pub resource: String,
    /// The action.
    pub action: String,
    /// The interval in milliseconds.
    pub interval_ms: u32,
}

impl RecurringKey {
    /// Its name in histories, as in [`Operation::key`].
    pub(crate) fn name(&self) -> String {
        format!("{}_{}_{}", self.resource, self.action, self.interval_ms)
    }

    /// Whether the history of its resource says that it runs.
    pub(super) fn is_listed_in(&self, history: ElementRef<'_>) -> bool {
        let name = self.name();
        history.children().any(|entry| entry.id() == Some(&name))
    }

    /// The recurring operations that the history of a resource has.
    pub(super) fn all_in<'c>(history: ElementRef<'c>, resource: &'c str) -> impl Iterator<Item = Self> + 'c {
        history.children().filter_map(move |entry| {
            let interval_ms = entry.attr("interval")?.parse().ok().filter(|&interval_ms: &u32| interval_ms > 0)?;
            Some(Self { resource: resource.to_owned(), action: entry.attr("operation")?.to_owned(), interval_ms })
        })
    }
}

impl Operation {
    /// The digest of the parameters that count.
    pub(crate) fn digest_of(&self, counts: impl Fn(&str) -> bool) -> String {
        let given = self.parameters.iter().filter(|(name, _)| counts(name));
        pengine::record::parameter_digest(given.map(|(name, value)| (name.as_str(), value.as_str())), 0)
    }

    /// After how many such results in a row a failure counts. A resource in the wrong role may do harm, so that counts at once.
    pub(crate) fn failure_threshold(&self, result: &CallResult) -> u32 {
        let has_other_role =
            result.end == CallEnd::Exited && matches!((result.exit_status, self.expected), (0 | 8 | 190 | 191, _) | (9, 0));
        // A failed monitor of a connection has closed its channel.
        if self.interval_ms == 0 || self.expected == 7 || has_other_role || self.is_connection() {
            return 1;
        }
        // The crm language makes it a parameter of the operation, unless it follows `op_meta`.
        let threshold = self.meta("CRM_meta_failure_threshold").or_else(|| self.meta(FAILURE_THRESHOLD));
        threshold.and_then(|text| text.parse().ok()).unwrap_or(1)
    }

    /// Whether it also runs when a process of its resource exits. Only a recurring monitor of an active role does.
    pub(crate) fn on_exit(&self) -> MonitorOnExit {
        if self.expected == 7 { MonitorOnExit::Never } else { monitor_on_exit(&self.action, self.interval_ms, &self.parameters) }
    }

    /// Whether it changes the parameters of a running instance.
    #[must_use]
    pub fn is_reload(&self) -> bool {
        matches!(self.action.as_str(), "reload" | "reload-agent")
    }

    /// Whether the monitors of its instance end before it, because they would take it for a failure (EXEC-2).
    pub(crate) fn cancels_recurring(&self) -> bool {
        self.changes_role() || self.is_reload()
    }

    /// Whether it is for the connection to a remote node, which has the name of the resource.
    pub(crate) fn is_connection(&self) -> bool {
        pengine::agent::is_connection_agent(&self.class, self.provider.as_deref(), &self.kind)
    }

    /// The resource that runs the guest or bundle node which this operation connects or runs on.
    pub(super) fn launcher(&self) -> Option<&str> {
        self.meta(LAUNCHER)
    }

    pub(super) fn set_launcher(&mut self, launcher: &str) {
        self.parameters.insert(LAUNCHER.to_owned(), launcher.to_owned());
    }

    /// An operation that no transition has planned, for a resource with this history.
    pub(super) fn unplanned(history: ElementRef<'_>, node: &str, action: &str, owner: &str) -> Self {
        let text = |name| history.attr(name).unwrap_or_default().to_owned();
        Self {
            resource: text("id"),
            class: text("class"),
            provider: history.attr("provider").map(str::to_owned),
            kind: text("type"),
            action: action.to_owned(),
            interval_ms: 0,
            timeout_ms: DEFAULT_TIMEOUT_MS,
            node: node.to_owned(),
            expected: 0,
            digest: String::new(),
            parameters: BTreeMap::new(),
            number: 0,
            transition: 0,
            owner: owner.to_owned(),
            is_fatal: false,
        }
    }

    /// What stands in the history for a failure of the same resource that no monitor has found (EXEC-13).
    pub(crate) fn as_reported_failure(&self) -> Self {
        Self { action: REPORTED_FAILURE.to_owned(), interval_ms: 0, expected: 0, is_fatal: false, ..self.clone() }
    }

    /// Whether it is one of the two halves of a live migration.
    pub(crate) fn is_migration(&self) -> bool {
        matches!(self.action.as_str(), "migrate_to" | "migrate_from")
    }

    /// Whether it starts or stops an instance, or changes its role.
    pub(super) fn changes_role(&self) -> bool {
        self.is_migration() || matches!(self.action.as_str(), "start" | "stop" | "promote" | "demote")
    }

    /// Whether the cluster goes on after its failure as after a success.
    pub(super) fn ignores_failure(&self) -> bool {
        self.meta(ON_FAIL) == Some("ignore")
    }

    /// Makes its failure count although the configuration ignores that.
    pub(super) fn count_any_failure(&mut self) {
        self.parameters.remove(ON_FAIL);
    }

    /// Since when it locks its resource to the node.
    pub(super) fn lock(&self) -> Option<&str> {
        self.meta(LOCK)
    }

    pub(super) fn set_lock(&mut self, since: &str) {
        self.parameters.insert(LOCK.to_owned(), since.to_owned());
    }

    /// Whether the history shows it while it runs. A pending start of a connection would show its node as online.
    pub(super) fn is_recorded_as_pending(&self) -> bool {
        let connects = self.is_connection() && self.action == "start";
        !connects && self.meta("CRM_meta_record_pending").and_then(parse_bool) != Some(false)
    }

    /// The node where its live migration begins.
    pub(super) fn migration_source(&self) -> Option<&str> {
        self.meta("CRM_meta_migrate_source")
    }

    /// The node where its live migration ends.
    pub(super) fn migration_target(&self) -> Option<&str> {
        self.meta("CRM_meta_migrate_target")
    }

    /// The node that it sends its guest to.
    pub(super) fn destination(&self) -> Option<&str> {
        self.migration_target().filter(|_| self.action == "migrate_to")
    }

    /// For a notification: `pre` or `post`, and the operation that it tells of.
    pub(super) fn notification(&self) -> Option<(&str, &str)> {
        self.meta("CRM_meta_notify_type").zip(self.meta("CRM_meta_notify_operation"))
    }

    /// How many primaries its clone may have. None unless its instance belongs to a promotable clone.
    pub(super) fn promoted_max(&self) -> Option<usize> {
        self.meta("CRM_meta_promoted_max")?.parse().ok()
    }

    /// The role that a monitor is configured for.
    pub(super) fn role(&self) -> Option<&str> {
        self.meta("CRM_meta_role")
    }

    /// The operation for an action that a test has written down.
    #[cfg(test)]
    pub(super) fn of(action: &pengine::transition::GraphAction, transition: u32, owner: &str) -> Option<Self> {
        let synapse = pengine::transition::Synapse { priority: 0, action: action.clone(), inputs: Vec::new() };
        Self::of_step(&PlanStep::of(synapse, &pengine::transition::Transition::default()), transition, owner)
    }

    /// The operation for a step of a transition. None if the step calls no agent.
    pub(crate) fn of_step(step: &PlanStep, transition: u32, owner: &str) -> Option<Self> {
        let (call, (resource, node)) = (step.call().filter(|call| !call.class.is_empty())?, step.place()?);
        let mut parameters: BTreeMap<String, String> =
            call.parameters.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect();
        // Start and monitor of a fence device call the monitor of its agent, which may have its own timeout.
        let of_device = (call.class == "stonith").then(|| action_timeout_ms(&parameters, "monitor")).flatten();
        if of_device.is_some() {
            parameters.remove(AgentCall::DEFAULT_TIMEOUT);
        }
        let configured = || parameters.get(AgentCall::TIMEOUT)?.parse().ok();
        Some(Self {
            resource: resource.to_owned(),
            class: call.class.to_string(),
            provider: call.provider.as_deref().map(str::to_owned),
            kind: call.kind.to_string(),
            action: call.action.to_string(),
            interval_ms: call.interval_ms,
            timeout_ms: of_device.or_else(configured).unwrap_or(DEFAULT_TIMEOUT_MS),
            node: node.to_owned(),
            expected: call.expected,
            digest: call.digest(),
            parameters,
            number: step.id,
            transition,
            owner: owner.to_owned(),
            is_fatal: false,
        })
    }

    /// The name in reports and histories, for example `web_monitor_10000`.
    #[must_use]
    pub fn key(&self) -> String {
        format!("{}_{}_{}", self.resource, self.action, self.interval_ms)
    }

    /// Identifies it among recurring operations. None if it doesn't recur.
    #[must_use]
    pub fn recurring_key(&self) -> Option<RecurringKey> {
        let Self { resource, action, interval_ms, .. } = self;
        (*interval_ms > 0).then(|| RecurringKey { resource: resource.clone(), action: action.clone(), interval_ms: *interval_ms })
    }

    /// The agent. None if its class is unknown.
    #[must_use]
    pub fn agent(&self) -> Option<Agent> {
        let class = AgentClass::from_name(&self.class)?;
        Some(Agent { class, provider: self.provider.clone(), name: self.kind.clone() })
    }

    /// The agent call. None if the class of the agent is unknown.
    #[must_use]
    pub fn call(&self, id: CallId) -> Option<AgentCall> {
        Some(AgentCall {
            id,
            resource: self.resource.clone(),
            agent: self.agent()?,
            action: self.action.clone(),
            interval_ms: self.interval_ms,
            timeout_ms: self.timeout_ms,
            parameters: self.parameters.clone(),
        })
    }

    /// How long to wait before the first run, in milliseconds (CIB-131).
    #[must_use]
    pub fn start_delay_ms(&self) -> u64 {
        start_delay_ms(&self.parameters)
    }

    /// Whether it is a probe: a single monitor that finds out whether the resource is active.
    #[must_use]
    pub fn is_probe(&self) -> bool {
        self.action == "monitor" && self.interval_ms == 0
    }

    /// Whether a result is as expected. A notification can't fail.
    #[must_use]
    pub fn is_expected(&self, result: &CallResult) -> bool {
        self.action == "notify" || (result.end == CallEnd::Exited && self.agrees(result.exit_status))
    }

    /// Whether an exit status means that the resource runs, but might fail soon.
    #[must_use]
    pub fn is_degraded(status: i32) -> bool {
        crate::verdict::is_degraded(status)
    }

    /// A degraded resource counts as running.
    fn agrees(&self, status: i32) -> bool {
        let plain = match status {
            190 => 0,
            191 => 8,
            other => other,
        };
        plain == self.expected
    }

    /// Whether a result is a failure. A probe may find the resource in any state.
    #[must_use]
    pub fn is_failure(&self, result: &CallResult) -> bool {
        if self.is_probe() && result.end == CallEnd::Exited {
            return !matches!(result.exit_status, 0 | 7 | 8 | 190 | 191);
        }
        !self.is_expected(result)
    }

    /// The value of a meta-attribute.
    #[must_use]
    pub fn meta(&self, name: &str) -> Option<&str> {
        self.parameters.get(name).map(String::as_str)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use pengine::transition::{Details, ElementKind, GraphAction};

    use super::*;

    #[test]
    fn a_fence_device_may_have_a_time_of_its_own() {
        let timeout = |class: &'static str| {
            let attributes = [("CRM_meta_timeout", "20000"), ("pcmk_monitor_timeout", "5min")];
            let details = Details {
                resource: Some(vec![("id", "power".into()), ("class", class.into()), ("type", "fence_apc".into())]),
                attributes: attributes.map(|(name, value)| (name.into(), value.into())).into(),
                ..Details::default()
            };
            let attributes = vec![("operation", "monitor".into()), ("on_node", "alice".into())];
            let action = GraphAction { kind: ElementKind::Resource, id: 1, attributes, details: Some(Box::new(details)) };
            Operation::of(&action, 1, "").unwrap().timeout_ms
        };
        assert_eq!((timeout("stonith"), timeout("ocf")), (300_000, 20_000));
    }
}
