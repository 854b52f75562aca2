//! Changes of nodes.

use pengine::cib::is_true;
use pengine_control::{Lifetime, NodeChange};

use super::Editor;
use crate::rejection::Rejection;

/// Makes a change of a node's configuration.
pub(super) fn configure(editor: &mut Editor<'_>, node: &str, change: &NodeChange) -> Result<(), Rejection> {
    let on = |on: bool| on.then_some("on");
    match change {
        NodeChange::Standby { on: standby } => set_permanent_attribute(editor, node, "standby", on(*standby)),
        NodeChange::Maintenance { on: maintenance } => {
            set_permanent_attribute(editor, node, "maintenance", maintenance.then_some("true"))
        }
        NodeChange::Attribute { name, value, lifetime: Lifetime::Forever } => {
            set_permanent_attribute(editor, node, name, value.as_deref())
        }
        NodeChange::Fence | NodeChange::ConfirmOff | NodeChange::Attribute { lifetime: Lifetime::Reboot, .. } => {
            Ok(editor.node_name(node).map(drop)?)
        }
    }
}

/// Sets a node's attribute in the configuration, or removes it.
///
/// # Errors
///
/// If there is no such node or no name, or if that would put a bundle node into maintenance.
pub fn set_permanent_attribute(editor: &mut Editor<'_>, node: &str, name: &str, value: Option<&str>) -> Result<(), Rejection> {
    if name.is_empty() {
        return Err(Rejection::NamelessAttribute);
    }
    refuse_bundle_maintenance(editor, node, name, value)?;
    if value.is_none() && editor.node(node).is_err() {
        return Ok(editor.node_name(node).map(drop)?);
    }
    let element = editor.node_entry(node)?;
    let id = format!("nodes-{}", editor.tree().get(element).id().unwrap_or(node));
    editor.sets(element, "instance_attributes").with_new_id(&id).set(name, value);
    Ok(())
}

/// Fails for a node attribute that would put a bundle node into maintenance.
pub(in crate::core) fn refuse_bundle_maintenance(
    editor: &Editor<'_>,
    node: &str,
    name: &str,
    value: Option<&str>,
) -> Result<(), Rejection> {
    if name == "maintenance"
        && value.is_some_and(is_true)
        && let Some(bundle) = editor.bundle_that_creates(node)
    {
        return Err(Rejection::MaintenanceOfBundleNode { node: node.to_owned(), bundle: bundle.to_owned() });
    }
    Ok(())
}
