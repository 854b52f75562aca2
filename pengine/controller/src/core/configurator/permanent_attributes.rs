//! Writes the records that have to outlast a restart of the whole cluster.

use pengine_control::{Change, Lifetime, NodeChange};

use super::{ConfigurationChange, ConfiguratorInput, PendingChange};
use crate::core::context::Context;
use crate::core::{Caller, Terms};

/// Sets or removes one attribute on some nodes, in one change of the configuration.
pub(in crate::core) fn set_permanent_attributes(
    context: &mut Context,
    name: &str,
    values: impl Iterator<Item = (String, Option<String>)>,
) {
    let mut changes = Vec::new();
    for (node, value) in values {
        let change = NodeChange::Attribute { name: name.to_owned(), value, lifetime: Lifetime::Forever };
        changes.push(Change::Node { node, change });
    }
    if !changes.is_empty() {
        let change = ConfigurationChange::AgentCommand(Change::Several { changes, base: None });
        context.tell(ConfiguratorInput::Change(Box::new(PendingChange::new(None, Caller::default(), Terms::default(), change))));
    }
}
