//! Calls of agents, and their results.

use std::collections::BTreeMap;
use std::time::Duration;

use pengine::agent as engine;
use pengine::cib::MonitorOnExit;
use serde::{Deserialize, Serialize};

/// The number of a call or a command.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct CallId(pub u64);

impl CallId {
    /// The number before the first command of a term.
    #[must_use]
    pub fn before(term: u64) -> Self {
        Self(term << 32)
    }

    /// The term of a command.
    #[must_use]
    pub fn term(self) -> u64 {
        self.0 >> 32
    }
}

/// An agent.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize, PartialOrd, Ord)]
pub struct Agent {
    /// Its class.
    pub class: AgentClass,
    /// Its provider. Only OCF agents have one.
    pub provider: Option<String>,
    /// Its name, for example `IPaddr2`.
    pub name: String,
}

impl Agent {
    /// Whether it stands for the connection to a remote node. No program has this name: the daemon does its work.
    #[must_use]
    pub fn is_connection(&self) -> bool {
        pengine::agent::is_connection_agent(self.class.as_str(), self.provider.as_deref(), &self.name)
    }
}

/// The class of an agent: how it is found and called, and what its exit statuses mean.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, PartialOrd, Ord)]
pub enum AgentClass {
    /// Open Cluster Framework: parameters in `OCF_RESKEY_*`.
    Ocf,
    /// An init script.
    Lsb,
    /// A systemd unit.
    Systemd,
    /// An init script or a systemd unit, whichever exists.
    Service,
    /// A script of Heartbeat 1. Its parameters are positional arguments `1`, `2`, … before the action.
    Heartbeat,
    /// A fence agent: options on standard input.
    Stonith,
}

impl AgentClass {
    /// The class with this name.
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Some(match engine::AgentClass::from_name(name)? {
            engine::AgentClass::Ocf => Self::Ocf,
            engine::AgentClass::Lsb => Self::Lsb,
            engine::AgentClass::Systemd => Self::Systemd,
            engine::AgentClass::Service => Self::Service,
            engine::AgentClass::Heartbeat => Self::Heartbeat,
            engine::AgentClass::Stonith => Self::Stonith,
        })
    }

    /// The name of the class.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.of_engine().as_str()
    }

    /// The same class as the engine has it. This type stays apart, because nodes send it to each other.
    pub fn of_engine(self) -> engine::AgentClass {
        match self {
            Self::Ocf => engine::AgentClass::Ocf,
            Self::Lsb => engine::AgentClass::Lsb,
            Self::Systemd => engine::AgentClass::Systemd,
            Self::Service => engine::AgentClass::Service,
            Self::Heartbeat => engine::AgentClass::Heartbeat,
            Self::Stonith => engine::AgentClass::Stonith,
        }
    }
}

/// One call of an agent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AgentCall {
    /// Its number.
    pub id: CallId,
    /// The name of the resource instance as agents know it. For fencing, the id of the device.
    pub resource: String,
    /// The agent.
    pub agent: Agent,
    /// What to do: `start`, `stop`, `monitor`, `promote`, `demote`, `notify`, `reload`, `reload-agent`, `migrate_to`,
    /// `migrate_from`, `validate-all`; for fence agents also `off`, `on`, `reboot`, `list`, `status`.
    pub action: String,
    /// The interval of a recurring action in milliseconds, which agents are told. 0 if it doesn't recur.
    pub interval_ms: u32,
    /// How long it may take, in milliseconds. Then it is killed with all its processes.
    pub timeout_ms: u32,
    /// The resource's parameters, without prefix, and the action's meta-attributes with the prefix `CRM_meta_`.
    pub parameters: BTreeMap<String, String>,
}

impl AgentCall {
    /// The parameter of a fence action with the name of the target.
    pub const TARGET: &'static str = "CRM_meta_on_node";
    /// The parameter of a fence action with the device's own name for the target.
    pub const TARGET_PORT: &'static str = "CRM_meta_port";
    /// The parameter of a fence action with the name of the node that uses the device.
    pub const USER: &'static str = "CRM_meta_user_node";
    /// The parameter of an `on` action that follows an `off` in the same attempt.
    pub const AFTER_OFF: &'static str = "CRM_meta_after_off";
    /// The parameter of a call that only finds out whether a node is still unfenced.
    pub const INQUIRY: &'static str = "CRM_meta_inquiry";
    /// The caller's own name for a storage device, if the target may have cut the caller off first.
    pub const OWN_PORT: &'static str = "CRM_meta_own_port";
    /// The parameter of a call with [`Self::OWN_PORT`] whose caller has waited, and so has let the target act first.
    pub const HAS_WAITED: &'static str = "CRM_meta_has_waited";
    /// Of the two nodes that may fence each other, the calling one is meant to lose. That holds for at most one of them.
    pub const IS_SECOND: &'static str = "CRM_meta_is_second";
    /// The parameter with the timeout of a fence action in milliseconds, if the device has no timeout of its own.
    pub const TIMEOUT: &'static str = "CRM_meta_timeout";
    /// The parameter of a call whose timeout nobody has configured.
    pub const DEFAULT_TIMEOUT: &'static str = pengine::careful::AgentInput::DEFAULT_TIMEOUT;
    /// The parameter with the name of the remote node on which the agent has to run.
    pub const REMOTE: &'static str = "CRM_meta_on_remote";
    /// The parameter of a probe that may open its connection again, because the cluster has this node as its host (REMOTE-23).
    pub const MAY_RECONNECT: &'static str = "CRM_meta_may_reconnect";
    /// The parameter of such a probe after a pause that was too short for people to start services by hand (NODE-51).
    pub(crate) const AFTER_SHORT_PAUSE: &'static str = "CRM_meta_after_short_pause";

    /// The remote node on which the agent has to run. None if it runs on this machine.
    #[must_use]
    pub fn remote(&self) -> Option<&str> {
        self.parameters.get(Self::REMOTE).map(String::as_str)
    }

    /// Whether nobody has configured its timeout, so that its agent's advice counts (EXEC-14a).
    #[must_use]
    pub fn has_default_timeout(&self) -> bool {
        self.parameters.contains_key(Self::DEFAULT_TIMEOUT)
    }

    /// Changes the timeout. Agents are told it, and many derive their own limits from it.
    pub fn set_timeout(&mut self, timeout_ms: u32) {
        self.timeout_ms = timeout_ms;
        self.parameters.insert(Self::TIMEOUT.to_owned(), timeout_ms.to_string());
    }

    /// How long to wait before the agent is called. For a recurring action the worker delays the first call.
    #[must_use]
    pub fn start_delay(&self) -> Duration {
        Duration::from_millis(if self.interval_ms == 0 { start_delay_ms(&self.parameters) } else { 0 })
    }

    /// Whether it is a recurring monitor that also runs when a process of its resource exits.
    #[must_use]
    pub fn is_repeated_on_exit(&self) -> bool {
        monitor_on_exit(&self.action, self.interval_ms, &self.parameters) != MonitorOnExit::Never
    }
}

/// The attribute of a monitor that says whether it also runs when a process exits.
pub(super) const MONITOR_ON_EXIT: &str = "monitor-on-exit";

pub(super) fn monitor_on_exit(action: &str, interval_ms: u32, parameters: &BTreeMap<String, String>) -> MonitorOnExit {
    if interval_ms == 0 || !matches!(action, "monitor" | "status") {
        return MonitorOnExit::Never;
    }
    // The crm language makes it a parameter of the operation, unless it follows `op_meta`.
    let setting = parameters.get("CRM_meta_monitor_on_exit").or_else(|| parameters.get(MONITOR_ON_EXIT));
    setting.and_then(|text| MonitorOnExit::parse(text)).unwrap_or_default()
}

/// Whether a monitor would take the effect of an operation for a failure.
#[must_use]
pub fn changes_resource(action: &str, interval_ms: u32) -> bool {
    interval_ms == 0 && !matches!(action, "monitor" | "status" | "notify")
}

pub(super) const START_DELAY: &str = "CRM_meta_start_delay";

/// How long to wait before the first run of an operation, in milliseconds (CIB-131).
pub(super) fn start_delay_ms(parameters: &BTreeMap<String, String>) -> u64 {
    parameters.get(START_DELAY).and_then(|text| text.parse().ok()).unwrap_or(0)
}

/// How a call ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum CallEnd {
    /// The agent ended by itself, with an exit status.
    Exited,
    /// It took too long and was killed.
    TimedOut,
    /// It was killed because its result isn't needed any more.
    Cancelled,
    /// The agent doesn't exist, or can't be run.
    NotInstalled,
    /// The agent exists, but did not finish: a signal killed it, or the system refused to run it.
    Error,
}

/// The result of a call.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CallResult {
    /// How it ended.
    pub end: CallEnd,
    /// The exit status in OCF's terms, whatever the agent's class (0 success, 1 failed, 2 wrong arguments, 3 unimplemented, 4
    /// no permission, 5 not installed, 6 not configured, 7 not running, 8 promoted, 9 promoted and failed, 190 and 191
    /// degraded).
    pub exit_status: i32,
    /// Why it failed: the agent's own reason (`ocf-exit-reason:`), or else the daemon's. Empty if it did not fail.
    pub reason: String,
    /// The end of what it wrote to both streams, at most [`CallResult::MAX_OUTPUT`] bytes.
    pub output: String,
    /// How long it ran, in milliseconds.
    pub exec_ms: u64,
    /// How long it waited before it could start, in milliseconds.
    pub queue_ms: u64,
}

impl CallResult {
    /// How much output of a call is kept.
    pub const MAX_OUTPUT: usize = 16 * 1024;

    /// Whether the agent has exited with status 0.
    #[must_use]
    pub fn is_success(&self) -> bool {
        self.end == CallEnd::Exited && self.exit_status == 0
    }
}

/// The action that changes parameters of a running instance. The engine plans it for all agents, though those of OCF 1.0 have
/// `reload` for it.
pub const RELOAD_AGENT: &str = "reload-agent";

/// The meta-data of an agent.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct AgentMetadata {
    /// The version of OCF that it supports, for example `1.1`. Empty if it doesn't say.
    pub standard: String,
    /// Its actions.
    pub actions: Vec<AgentAction>,
    /// Its parameters.
    pub parameters: Vec<AgentParameter>,
}

/// An action of an agent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AgentAction {
    /// Its name.
    pub name: String,
    /// The `on` action of a fence agent must run whenever a node joins.
    pub automatic: bool,
    /// The `on` action of a fence agent must run on the target itself.
    pub on_target: bool,
}

/// A parameter of an agent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AgentParameter {
    /// Its name.
    pub name: String,
    /// It must be set.
    pub required: bool,
    /// Two instances can't have the same value.
    pub unique: bool,
    /// A reload is enough after a change. Otherwise the instance must restart.
    pub reloadable: bool,
    /// Its value is secret.
    pub private: bool,
}

impl AgentMetadata {
    /// Whether the agent has an action.
    #[must_use]
    pub fn offers(&self, action: &str) -> bool {
        self.actions.iter().any(|offered| offered.name == action)
    }

    /// The action that changes parameters of a running instance, if there is one. In OCF 1.0 it is `reload`. In OCF 1.1 it is
    /// `reload-agent`, and `reload` only makes the service read its own files again.
    #[must_use]
    pub fn reload(&self) -> Option<&'static str> {
        if self.offers(RELOAD_AGENT) {
            return Some(RELOAD_AGENT);
        }
        (self.is_old() && self.offers("reload")).then_some("reload")
    }

    /// Whether a reload is enough after a change of a parameter. In OCF 1.0, it is enough for all parameters that need not be
    /// unique.
    #[must_use]
    pub fn takes_by_reload(&self, parameter: &AgentParameter) -> bool {
        match self.reload() {
            Some(RELOAD_AGENT) => parameter.reloadable,
            Some(_) => !parameter.unique,
            None => false,
        }
    }

    /// Whether the agent supports only a version of OCF before 1.1.
    fn is_old(&self) -> bool {
        let mut numbers = self.standard.split('.').map(|number| number.trim().parse::<u32>().unwrap_or(0));
        (numbers.next().unwrap_or(0), numbers.next().unwrap_or(0)) < (1, 1)
    }

    /// The parameter with this name.
    #[must_use]
    pub fn parameter(&self, name: &str) -> Option<&AgentParameter> {
        self.parameters.iter().find(|parameter| parameter.name == name)
    }
}
