//! The settings of operations. Each is worked out once, and actions refer to it.

use std::ops::Index;
use std::sync::Arc;

use rustc_hash::FxHashMap;

use crate::base::arena::{Arena, Id};
use crate::cib::{ElementId, NameValues};
use crate::model::{ActionKey, OnFail, ResourceId, Task};

/// The index of an operation's settings.
pub type OperationId = Id<Arc<Operation>>;

/// The settings of a resource's operation, from the `op` element, its meta-attributes and the defaults (ACT-15).
#[derive(Debug, Clone)]
pub struct Operation {
    /// The `op` element, if one is configured.
    pub op: Option<OpElement>,
    /// The meta-attributes for the graph, without the prefix `CRM_meta_`.
    pub meta: NameValues,
    /// What happens when the operation fails.
    pub on_fail: OnFail,
    /// The timeout in milliseconds.
    pub timeout_ms: u32,
    /// Nobody has configured the timeout.
    pub has_default_timeout: bool,
}

/// Where to find an `op` element.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum OpElement {
    /// In the CIB, because the resource refers to an `operations` element by `id-ref`.
    Cib(ElementId),
    /// In the resource's own definition.
    Definition(ElementId),
}

/// What settings are for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct OperationKey {
    /// The resource's definition.
    pub definition: ElementId,
    /// The resource, if its settings depend on more than its definition.
    pub resource: Option<ResourceId>,
    /// The action's key.
    pub key: ActionKey,
    /// The action's task.
    pub task: Task,
}

/// The settings of all operations that were needed.
#[derive(Debug, Clone, Default)]
pub struct Operations {
    all: Arena<Arc<Operation>>,
    by_key: FxHashMap<OperationKey, OperationId>,
}

impl Operations {
    /// Returns the settings for this key, if they are known.
    #[must_use]
    pub fn find(&self, key: &OperationKey) -> Option<OperationId> {
        self.by_key.get(key).copied()
    }

    /// Adds settings.
    pub fn add(&mut self, key: OperationKey, operation: Operation) -> OperationId {
        self.add_shared(key, Arc::new(operation))
    }

    fn add_shared(&mut self, key: OperationKey, operation: Arc<Operation>) -> OperationId {
        let id = self.all.alloc(operation);
        self.by_key.insert(key, id);
        id
    }

    /// Returns the settings that are the same for each state of the cluster: those of predefined tasks and of the first so many
    /// definitions, which are the configured ones.
    #[must_use]
    pub fn of_configuration(&self, definitions: usize) -> Self {
        let mut shared = Self::default();
        let is_named = |task: Task| !matches!(task, Task::Other(_));
        for (&key, &id) in &self.by_key {
            let is_configured = key.definition.index() < definitions && key.resource.is_none();
            // The start delay depends on the time then.
            let has_origin = self.all[id].meta.get("interval-origin").is_some();
            if is_configured && !has_origin && is_named(key.task) && is_named(key.key.task) {
                shared.add_shared(key, Arc::clone(&self.all[id]));
            }
        }
        shared
    }
}

impl Index<OperationId> for Operations {
    type Output = Operation;
    fn index(&self, id: OperationId) -> &Operation {
        &self.all[id]
    }
}
