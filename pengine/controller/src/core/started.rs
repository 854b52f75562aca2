//! The parameters that running instances were started with. Agents get the same ones when they probe or stop an instance,
//! whatever is configured by then. A recurring monitor gets those of its plan (EXEC-19).
//!
//! They are kept when the daemon ends, but not after a reboot, when nothing runs any more.

use std::collections::{BTreeMap, BTreeSet};

use pengine::record::parameter_digest;
use serde::{Deserialize, Serialize};

use crate::core::{AgentCall, AgentClass, AgentMetadata, CallEnd, CallResult, Operation};

/// A parameter of single operations, not of resources.
const CHECK_LEVEL: &str = "OCF_CHECK_LEVEL";
/// The owner of operations that no transition requested.
const NO_OWNER: &str = "00000000-0000-0000-0000-000000000000";
/// The timeout of a probe for an instance that isn't configured any more.
const PROBE_TIMEOUT_MS: u32 = 20_000;

/// An instance of a resource that was started here, and not stopped since.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StartedInstance {
    /// Its name in histories and for agents.
    pub resource: String,
    /// The class of its agent, as configured then.
    pub class: String,
    /// The agent's provider.
    pub provider: Option<String>,
    /// The agent's type.
    pub kind: String,
    /// Its parameters, without meta-attributes.
    pub parameters: BTreeMap<String, String>,
}

impl StartedInstance {
    pub(super) fn of(operation: &Operation) -> Self {
        let parameters = operation.parameters.iter().filter(|(name, _)| is_parameter(name));
        Self {
            resource: operation.resource.clone(),
            class: operation.class.clone(),
            provider: operation.provider.clone(),
            kind: operation.kind.clone(),
            parameters: parameters.map(|(name, value)| (name.clone(), value.clone())).collect(),
        }
    }

    /// An operation with the parameters of this instance.
    fn adapt(&self, operation: &Operation) -> Operation {
        let mut adapted = operation.clone();
        adapted.class.clone_from(&self.class);
        adapted.provider.clone_from(&self.provider);
        adapted.kind.clone_from(&self.kind);
        // An operation keeps additional parameters of its own. For a stop and the like they are dropped, because a parameter
        // that was configured after the start must not make it fail.
        let keeps_more = !operation.is_probe() && !matches!(operation.action.as_str(), "stop" | "demote" | "notify");
        adapted.parameters.retain(|name, _| !is_parameter(name) || name == CHECK_LEVEL || keeps_more);
        adapted.parameters.extend(self.parameters.clone());
        adapted
    }

    /// The probe that finds out whether the instance still runs.
    #[must_use]
    pub fn probe(&self, node: &str) -> Operation {
        let mut operation = Operation {
            resource: self.resource.clone(),
            class: self.class.clone(),
            provider: self.provider.clone(),
            kind: self.kind.clone(),
            action: "monitor".to_owned(),
            interval_ms: 0,
            timeout_ms: PROBE_TIMEOUT_MS,
            node: node.to_owned(),
            expected: 7,
            digest: String::new(),
            parameters: self.parameters.clone(),
            number: 0,
            transition: 0,
            owner: NO_OWNER.to_owned(),
            is_fatal: false,
        };
        operation.digest = digest(&operation);
        operation.parameters.insert(AgentCall::DEFAULT_TIMEOUT.to_owned(), true.to_string());
        operation
    }
}

fn is_parameter(name: &str) -> bool {
    !name.starts_with("CRM_meta_") && name != "crm_feature_set"
}

fn digest(operation: &Operation) -> String {
    let parameters = operation.parameters.iter().map(|(name, value)| (name.as_str(), value.as_str()));
    parameter_digest(parameters, operation.interval_ms)
}

/// A change to keep for the next run of the daemon.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum InstanceChange {
    /// An instance runs, or may run, with these parameters.
    Started(StartedInstance),
    /// The instance with this name doesn't run any more.
    Stopped(String),
}

/// All instances that were started on this node, and not stopped since.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct StartedInstances {
    instances: BTreeMap<String, StartedInstance>,
    /// The transition that started each instance, if this run of the daemon did.
    transitions: BTreeMap<String, (u32, String)>,
    /// The instances whose stop has failed with these parameters.
    unstoppable: BTreeSet<String>,
}

impl StartedInstances {
    /// The instances of an earlier run of the daemon.
    #[must_use]
    pub fn new(instances: Vec<StartedInstance>) -> Self {
        let instances = instances.into_iter().map(|instance| (instance.resource.clone(), instance)).collect();
        Self { instances, ..Self::default() }
    }

    /// All of them.
    pub fn iter(&self) -> impl Iterator<Item = &StartedInstance> {
        self.instances.values()
    }

    fn keep(&mut self, instance: StartedInstance) -> Option<InstanceChange> {
        if self.instances.get(&instance.resource) == Some(&instance) {
            return None;
        }
        self.instances.insert(instance.resource.clone(), instance.clone());
        Some(InstanceChange::Started(instance))
    }

    /// Forgets an instance that doesn't run any more.
    pub fn forget(&mut self, resource: &str) -> Option<InstanceChange> {
        self.transitions.remove(resource);
        self.unstoppable.remove(resource);
        self.instances.remove(resource).map(|_| InstanceChange::Stopped(resource.to_owned()))
    }

    /// An operation with the parameters that its instance was started with.
    #[must_use]
    pub fn adapt(&self, operation: &Operation) -> Operation {
        let known = self.instances.get(&operation.resource).filter(|_| needs_started(operation));
        match known {
            Some(instance) if operation.is_probe() => {
                let adapted = instance.adapt(operation);
                // The digest tells the scheduler that the instance doesn't have the configured parameters.
                if adapted == *operation { adapted } else { Operation { digest: digest(&adapted), ..adapted } }
            }
            Some(instance) => instance.adapt(operation),
            None => operation.clone(),
        }
    }

    /// Whether a stop failed only because there is no agent, and nothing has to stop: without an agent the instance could not
    /// start either.
    #[must_use]
    pub fn is_needless_stop(&self, operation: &Operation, result: &CallResult) -> bool {
        operation.action == "stop" && result.end == CallEnd::NotInstalled && !self.instances.contains_key(&operation.resource)
    }

    /// A parameter that a reload was to change, although the agent can't reload it. The agent was upgraded since the start.
    pub(crate) fn missed_by_reload<'m>(&self, operation: &Operation, metadata: &'m AgentMetadata) -> Option<&'m str> {
        let started = &self.instances.get(&operation.resource)?.parameters;
        let fixed = metadata.parameters.iter().filter(|parameter| !metadata.takes_by_reload(parameter));
        fixed.map(|parameter| parameter.name.as_str()).find(|&name| started.get(name) != operation.parameters.get(name))
    }

    /// Whether the agent can neither stop nor probe an instance with the parameters of its start. A probe follows a failed stop only
    /// after a cleanup, so an administrator has dealt with the instance, and the corrected parameters must get their turn.
    pub(crate) fn has_useless_parameters(&self, probe: &Operation, result: &CallResult) -> bool {
        self.unstoppable.contains(&probe.resource) && probe.is_failure(result)
    }

    /// An operation is about to start. A start may leave something running even if its result is lost.
    pub fn operation_started(&mut self, operation: &Operation) -> Option<InstanceChange> {
        if operation.class.eq_ignore_ascii_case(AgentClass::Stonith.as_str()) {
            return None;
        }
        let transition = (operation.transition, operation.owner.clone());
        if matches!(operation.action.as_str(), "start" | "migrate_from") {
            self.transitions.insert(operation.resource.clone(), transition);
            return self.keep(StartedInstance::of(operation));
        }
        // Parameters that other operations of the same transition lack are only for the start.
        let known = self.instances.get(&operation.resource)?;
        if !operation.is_probe() && self.transitions.get(&operation.resource) == Some(&transition) {
            let mut instance = known.clone();
            instance.parameters.retain(|name, _| operation.parameters.contains_key(name));
            return self.keep(instance);
        }
        None
    }

    /// An operation has ended.
    pub fn operation_ended(&mut self, operation: &Operation, result: &CallResult) -> Option<InstanceChange> {
        if operation.class.eq_ignore_ascii_case(AgentClass::Stonith.as_str()) {
            return None;
        }
        let exited = (result.end == CallEnd::Exited).then_some(result.exit_status);
        match (operation.action.as_str(), exited) {
            // The agent did not run.
            ("start" | "migrate_from", None) if result.end == CallEnd::NotInstalled => self.forget(&operation.resource),
            ("stop", Some(0)) => self.forget(&operation.resource),
            ("stop", _) => {
                self.unstoppable.insert(operation.resource.clone());
                None
            }
            ("reload" | "reload-agent", Some(0)) => self.keep(StartedInstance::of(operation)),
            ("monitor", Some(7)) if operation.is_probe() => self.forget(&operation.resource),
            // Somebody else has started it, or a daemon that kept no record.
            ("monitor", Some(0 | 8 | 190 | 191)) if operation.is_probe() && !self.instances.contains_key(&operation.resource) => {
                self.keep(StartedInstance::of(operation))
            }
            _ => None,
        }
    }
}

/// Whether an operation needs the parameters of the running instance.
fn needs_started(operation: &Operation) -> bool {
    operation.is_probe() || matches!(operation.action.as_str(), "stop" | "demote" | "promote" | "notify" | "migrate_to")
}
