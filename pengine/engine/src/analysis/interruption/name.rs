//! Reads the resource and the operation from the key of an action. Actions that call no agent name them only there.

use crate::transition::GraphAction;

/// What an action does to which resource.
#[derive(Debug, Clone, Copy)]
pub(super) struct ActionName<'t> {
    /// The resource, or its instance, such as `db:1`.
    pub(super) resource: &'t str,
    pub(super) operation: &'t str,
}

impl<'t> ActionName<'t> {
    /// Returns `None` for actions without a resource, and for notifications.
    pub(super) fn of(action: &'t GraphAction) -> Option<Self> {
        let operation = action.attribute("operation")?;
        // Only this key has the number of the instance.
        let key = action.attribute("internal_operation_key").or_else(|| action.attribute("operation_key"))?;
        let resource = key.strip_suffix("_0")?.strip_suffix(operation)?.strip_suffix('_')?;
        Some(Self { resource, operation })
    }
}

/// The resource of a notification, and the name that the action log has for it, such as `pre-promote`.
pub(super) fn notification_of(action: &GraphAction) -> Option<(&str, String)> {
    let key = action.attribute("internal_operation_key").or_else(|| action.attribute("operation_key"))?;
    let (first, about) = key.strip_suffix("_0")?.rsplit_once("_notify_")?;
    let (resource, phase) = first.rsplit_once('_')?;
    Some((resource, format!("{phase}-{about}")))
}
