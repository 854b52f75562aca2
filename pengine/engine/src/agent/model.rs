//! What an agent answers if nothing is broken. Audits, dry runs, scenarios and the practice cluster all go by this.

use super::attributes::AgentAttribute;
use super::needs::{Need, has_need};
use crate::cib::NameValues;

/// The exit status with which an agent says that its resource doesn't run.
pub const NOT_RUNNING: i32 = 7;

/// The facts about the agent of one instance, from the tables of attributes and needs.
#[derive(Debug, Clone)]
pub struct AgentModel {
    /// The node attributes that it keeps.
    pub attributes: Vec<AgentAttribute>,
    /// It refuses to start a former primary.
    pub(crate) locks_data: bool,
}

/// What a service does on a node.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Activity {
    #[default]
    Stopped,
    Running,
    Promoted,
}

/// The lock with which an agent protects data that may have diverged from that of the other instances. It is on the disk.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum DataLock {
    /// There is none.
    #[default]
    Free,
    /// The instance is the primary, or has been.
    Held,
    /// A start was refused. The probe after a cleanup is taken to mean that somebody has repaired the data.
    Noticed,
}

/// The state of an instance on a node.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct Instance {
    pub activity: Activity,
    pub lock: DataLock,
}

/// The answer of an agent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reply {
    /// It has done what it was asked.
    Done,
    /// A monitor has found this.
    Found(Activity),
    /// It has failed, because the service doesn't run.
    NotRunning,
    /// It has failed, because the instance is a former primary.
    Locked,
}

impl Reply {
    /// The exit status.
    #[must_use]
    pub fn exit_status(self) -> i32 {
        match self {
            Self::Done | Self::Found(Activity::Running) => 0,
            Self::NotRunning | Self::Locked => 1,
            Self::Found(Activity::Stopped) => NOT_RUNNING,
            Self::Found(Activity::Promoted) => 8,
        }
    }

    /// The reason of a failure.
    #[must_use]
    pub fn reason(self) -> Option<&'static str> {
        match self {
            Self::Done | Self::Found(_) => None,
            Self::NotRunning => Some("it is not running"),
            Self::Locked => Some("the agent refuses to start a former primary"),
        }
    }
}

impl Activity {
    /// What an operation leads to if it succeeds. None if it changes nothing.
    #[must_use]
    pub fn after(operation: &str) -> Option<Self> {
        match operation {
            "start" | "migrate_from" | "demote" => Some(Self::Running),
            "promote" => Some(Self::Promoted),
            "stop" | "migrate_to" => Some(Self::Stopped),
            _ => None,
        }
    }
}

impl Instance {
    /// An instance of which only the activity is known.
    #[must_use]
    pub fn found(activity: Activity) -> Self {
        Self { activity, lock: if activity == Activity::Promoted { DataLock::Held } else { DataLock::Free } }
    }
}

impl DataLock {
    /// The same after its node has been off. The probes of a node that boots show no repair.
    #[must_use]
    pub fn after_reboot(self) -> Self {
        if self == Self::Noticed { Self::Held } else { self }
    }
}

impl AgentModel {
    /// The model of an agent, by its type, for an instance with these parameters.
    #[must_use]
    pub fn of(agent: &str, instance: &str, is_promotable: bool, parameters: &NameValues) -> Self {
        let primitive = instance.split(':').next().unwrap_or(instance);
        let mut attributes = AgentAttribute::of_agent(agent, primitive, is_promotable, parameters);
        attributes.extend(is_promotable.then(|| AgentAttribute::promotion_score(instance)));
        Self { attributes, locks_data: is_promotable && has_need(agent, Need::RepairAfterSwitchover) }
    }

    /// Carries out an operation, which may be a probe. `has_peers` says whether another instance of the resource is active.
    pub fn answer(&self, operation: &str, is_probe: bool, instance: &mut Instance, has_peers: bool) -> Reply {
        let is_stopped = instance.activity == Activity::Stopped;
        match operation {
            "monitor" => {
                if is_probe && instance.lock == DataLock::Noticed {
                    instance.lock = DataLock::Free;
                }
                return Reply::Found(instance.activity);
            }
            "start" if self.locks_data && instance.lock != DataLock::Free => {
                instance.lock = DataLock::Noticed;
                return Reply::Locked;
            }
            "promote" | "migrate_to" if is_stopped => return Reply::NotRunning,
            "promote" => instance.lock = DataLock::Held,
            // Without another instance, no newer data can exist.
            "demote" if !has_peers => instance.lock = DataLock::Free,
            _ => {}
        }
        if !(is_stopped && operation == "demote") {
            instance.activity = Activity::after(operation).unwrap_or(instance.activity);
        }
        Reply::Done
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn replies(agent: &str, has_peers: bool, operations: &[&str]) -> Vec<Reply> {
        let (model, mut instance) =
            (AgentModel::of(agent, "db", true, &NameValues::default()), Instance::found(Activity::Promoted));
        operations.iter().map(|operation| model.answer(operation, true, &mut instance, has_peers)).collect()
    }

    #[test]
    fn pgsql_starts_a_former_primary_only_if_it_was_alone_or_is_repaired() {
        let restart = ["demote", "stop", "monitor", "start"];
        assert_eq!(replies("pgsql", true, &restart).last(), Some(&Reply::Locked));
        assert_eq!(replies("pgsql", false, &restart).last(), Some(&Reply::Done));
        assert_eq!(replies("Stateful", true, &restart).last(), Some(&Reply::Done));
        assert_eq!(replies("pgsql", true, &["demote", "stop", "start", "stop", "monitor", "start"]).last(), Some(&Reply::Done));
    }
}
