//! One step of a plan. This is the only place that reads the strings of a transition's action for a controller.

use std::sync::Arc;

use smol_str::SmolStr;

use crate::agent::is_connection_agent;
use crate::read::history::matching::base_name;
use crate::transition::{ElementKind, GraphAction, Synapse, Transition};

/// One step of a plan.
#[derive(Debug, Clone)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct PlanStep {
    /// The number of its action.
    pub id: u32,
    /// Steps with a higher priority begin first.
    pub priority: i32,
    /// The numbers of the steps that it waits for.
    pub inputs: Vec<u32>,
    /// What it is about. A milestone has the verb of what it stands for.
    pub verb: Verb,
    /// Its name, for example `web_start_0`.
    pub key: SmolStr,
    /// The name of the resource in histories.
    pub instance: Option<SmolStr>,
    /// Where it happens. For fencing it is the target.
    pub node: Option<SmolStr>,
    /// What the controller does for it.
    pub work: StepWork,
}

/// What a step is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[allow(missing_docs)]
pub enum Verb {
    Start,
    Stop,
    Promote,
    Demote,
    Monitor,
    Notify,
    /// Either half of a live migration.
    Migrate,
    Shutdown,
    /// Fencing or unfencing. For a guest node it is a milestone, which follows the stop of its launcher.
    Fence,
    Other,
}

/// What a controller does for a step.
#[derive(Debug, Clone)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum StepWork {
    /// Nothing. The step marks a point in the order.
    Milestone,
    /// Calls the agent of the resource.
    Call(Box<AgentInput>),
    /// Fences or unfences the node.
    Fence(Box<FenceOrder>),
    /// Lets the node leave.
    Shutdown,
    /// Records which remote nodes are in maintenance, by their names (REMOTE-43).
    Maintenance(Vec<(String, bool)>),
    /// Clears the failures of the resource on the node.
    ClearFailures,
    /// Drops the history of the resource on the node.
    DropHistory {
        /// Another name that the history may have.
        alias: Option<SmolStr>,
        /// The history may lock the resource to the node (NODE-15).
        may_end_lock: bool,
    },
    /// Stops repeating an operation of the resource on the node.
    CancelRecurring {
        /// The name of the operation.
        action: SmolStr,
        /// Its interval in milliseconds.
        interval_ms: u32,
    },
}

/// What a call of an agent needs.
#[derive(Debug, Clone, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct AgentInput {
    /// The class of the agent.
    pub class: SmolStr,
    /// Its provider.
    pub provider: Option<SmolStr>,
    /// Its type.
    pub kind: SmolStr,
    /// The action, for example `start`.
    pub action: SmolStr,
    /// The interval in milliseconds; 0 if it doesn't recur.
    pub interval_ms: u32,
    /// The exit status that the agent should return.
    pub expected: i32,
    /// After one failure the resource may never run on the node again.
    pub is_fatal: bool,
    /// Since when a stop locks its resource to the node (FENCE-87).
    pub lock_since: Option<SmolStr>,
    /// The parameters and meta-attributes as the agent gets them.
    pub parameters: Vec<(Arc<str>, SmolStr)>,
    /// Parameters with names that agents can't get. They count for the digest.
    pub other_parameters: Vec<(String, String)>,
}

/// What a fencing needs.
#[derive(Debug, Clone, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct FenceOrder {
    /// `reboot`, `off` or `on`.
    pub action: String,
    /// How long to wait first, in seconds (`priority-fencing-delay`).
    pub delay_s: u64,
    /// The node attributes that tell the scheduler later how the devices were configured for an unfencing (HIST-91).
    pub digests: Vec<(String, String)>,
}

impl Verb {
    /// Whether it is a stop or a demotion.
    #[must_use]
    pub fn takes_down(self) -> bool {
        matches!(self, Self::Stop | Self::Demote)
    }

    /// Whether it is a start or a promotion.
    #[must_use]
    pub fn brings_up(self) -> bool {
        matches!(self, Self::Start | Self::Promote)
    }

    fn of(operation: &str) -> Self {
        match operation {
            "start" => Self::Start,
            "stop" => Self::Stop,
            "promote" => Self::Promote,
            "demote" => Self::Demote,
            "monitor" => Self::Monitor,
            "notify" => Self::Notify,
            "migrate_to" | "migrate_from" => Self::Migrate,
            "do_shutdown" => Self::Shutdown,
            "stonith" => Self::Fence,
            _ => Self::Other,
        }
    }
}

impl PlanStep {
    /// The step for a synapse. Only the options of the transition are used.
    #[must_use]
    pub fn of(Synapse { priority, action, inputs }: Synapse, transition: &Transition) -> Self {
        let operation = SmolStr::new(action.attribute("operation").unwrap_or_default());
        Self {
            id: action.id,
            priority,
            inputs,
            verb: Verb::of(&operation),
            key: action.attribute("operation_key").map_or_else(|| operation.clone(), SmolStr::new),
            instance: action.resource("id").map(SmolStr::new),
            node: action.attribute("on_node").map(SmolStr::new),
            work: StepWork::of(action, operation, transition),
        }
    }

    /// The name of the node.
    #[must_use]
    pub fn node(&self) -> Option<&str> {
        self.node.as_deref()
    }

    /// The name of the resource in histories.
    #[must_use]
    pub fn instance(&self) -> Option<&str> {
        self.instance.as_deref()
    }

    /// The same without the number of the instance. It is empty if the step is for no resource.
    #[must_use]
    pub fn primitive(&self) -> &str {
        base_name(self.instance().unwrap_or_default())
    }

    /// The instance and the node.
    #[must_use]
    pub fn place(&self) -> Option<(&str, &str)> {
        self.instance().zip(self.node())
    }

    /// What the agent needs, if the step calls one.
    #[must_use]
    pub fn call(&self) -> Option<&AgentInput> {
        if let StepWork::Call(call) = &self.work { Some(call) } else { None }
    }

    /// The node on which it begins to take room, if it is a start or the first half of a live migration.
    #[must_use]
    pub fn destination(&self) -> Option<&str> {
        match self.call()? {
            call if call.action == "migrate_to" => call.migration_ends()[1],
            _ => self.node().filter(|_| self.verb == Verb::Start),
        }
    }

    /// What the fencing needs, if the step is one.
    #[must_use]
    pub fn fencing(&self) -> Option<&FenceOrder> {
        if let StepWork::Fence(order) = &self.work { Some(order) } else { None }
    }

    /// Whether it is work for the worker of its node, and not for the coordinator alone.
    #[must_use]
    pub fn needs_worker(&self) -> bool {
        use StepWork::{Call, CancelRecurring, DropHistory};
        matches!(self.work, Call(_) | CancelRecurring { .. } | DropHistory { may_end_lock: false, .. })
    }

    /// Whether it is a single monitor that finds out whether the resource is active.
    #[must_use]
    pub fn is_probe(&self) -> bool {
        self.verb == Verb::Monitor && self.call().is_some_and(|call| call.interval_ms == 0)
    }
}

impl StepWork {
    fn of(action: GraphAction, operation: SmolStr, transition: &Transition) -> Self {
        let drop_history = |may_end_lock| Self::DropHistory { alias: action.resource("long-id").map(SmolStr::new), may_end_lock };
        match (action.kind, operation.as_str()) {
            (ElementKind::Cluster, "stonith") => Self::Fence(Box::new(FenceOrder::of(&action))),
            (ElementKind::Cluster, "do_shutdown") => Self::Shutdown,
            (ElementKind::Cluster, "clear_failcount") => Self::ClearFailures,
            (ElementKind::Cluster, "lrm_delete") => drop_history(true),
            (ElementKind::Pseudo, "maintenance_nodes") => {
                Self::Maintenance(action.details.and_then(|details| details.maintenance).unwrap_or_default())
            }
            (ElementKind::Cluster | ElementKind::Pseudo, _) => Self::Milestone,
            (ElementKind::Resource, "delete") => drop_history(false),
            (ElementKind::Resource, "cancel") => Self::CancelRecurring {
                action: action.detail("CRM_meta_operation").unwrap_or("monitor").into(),
                interval_ms: action.interval_ms(),
            },
            (ElementKind::Resource, name) => {
                let is_fatal = transition.is_fatal(name);
                Self::Call(Box::new(AgentInput { is_fatal, ..AgentInput::of(action, operation) }))
            }
        }
    }
}

impl AgentInput {
    fn of(action: GraphAction, operation: SmolStr) -> Self {
        let agent = |name| action.resource(name).map(SmolStr::new);
        let input = Self {
            class: agent("class").unwrap_or_default(),
            provider: agent("provider"),
            kind: agent("type").unwrap_or_default(),
            interval_ms: action.interval_ms(),
            expected: action.expected_status(),
            lock_since: action.attribute("shutdown-lock").filter(|_| operation == "stop").map(SmolStr::new),
            action: operation,
            ..Self::default()
        };
        let details = action.details.unwrap_or_default();
        Self { parameters: details.attributes, other_parameters: details.params, ..input }
    }

    /// The digest of the parameters, as the history keeps it (SIM-94).
    #[must_use]
    pub fn digest(&self) -> String {
        let parameters = self.parameters.iter().map(|(name, value)| (&**name, value.as_str()));
        let others = self.other_parameters.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        crate::actions::digest::parameter_digest(parameters.chain(others), self.interval_ms)
    }

    /// Whether it is for the connection to a remote, guest or bundle node.
    #[must_use]
    pub fn is_connection(&self) -> bool {
        is_connection_agent(&self.class, self.provider.as_deref(), &self.kind)
    }

    /// Whether it tells an instance about something that has happened.
    #[must_use]
    pub fn is_post_notification(&self) -> bool {
        self.action == "notify" && self.parameter("CRM_meta_notify_type") == Some("post")
    }

    /// Whether it recurs, and waits before its first run.
    #[must_use]
    pub fn is_delayed(&self) -> bool {
        self.interval_ms > 0 && self.parameter("CRM_meta_start_delay").is_some_and(|delay| delay != "0")
    }

    /// The source and the target of a live migration.
    #[must_use]
    pub fn migration_ends(&self) -> [Option<&str>; 2] {
        ["CRM_meta_migrate_source", "CRM_meta_migrate_target"].map(|name| self.parameter(name))
    }

    /// Gives the agent at least this many milliseconds.
    pub fn extend_timeout(&mut self, least_ms: u32) {
        for (name, value) in &mut self.parameters {
            if &**name == "CRM_meta_timeout" && value.parse().is_ok_and(|timeout_ms: u32| timeout_ms < least_ms) {
                *value = least_ms.to_string().into();
            }
        }
    }

    pub(super) fn parameter(&self, name: &str) -> Option<&str> {
        self.parameters.iter().find(|(known, _)| **known == *name).map(|(_, value)| value.as_str())
    }
}

impl FenceOrder {
    fn of(action: &GraphAction) -> Self {
        let digests = [("#digests-all", "CRM_meta_digests_all"), ("#digests-secure", "CRM_meta_digests_secure")];
        let digests = digests.into_iter().filter_map(|(name, detail)| Some((name.to_owned(), action.detail(detail)?.to_owned())));
        Self {
            action: action.detail("CRM_meta_stonith_action").unwrap_or("reboot").to_ascii_lowercase(),
            delay_s: action.detail("CRM_meta_priority_fencing_delay").and_then(|seconds| seconds.parse().ok()).unwrap_or(0),
            digests: digests.collect(),
        }
    }

    /// Whether it switches the node on, or gives its storage back.
    #[must_use]
    pub fn unfences(&self) -> bool {
        self.action == "on"
    }
}
