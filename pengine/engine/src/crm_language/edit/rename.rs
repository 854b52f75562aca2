//! Gives an element another id.

use super::{EditError, REFERENCES, find};
use crate::agent::drbd_constraint_stem;
use crate::cib::edit::is_id;
use crate::cib::{EditableCib, ElementId, ElementRef};
use crate::crm_language::command::CommandKind;

/// Gives an element another id, also where other elements name it.
///
/// # Errors
///
/// If there is no element with the old id, or the new one is in use or can't be an id.
pub fn rename(cib: &mut EditableCib, old: &str, new: &str) -> Result<(), EditError> {
    let (kind, element) = find(cib, old)?;
    if !is_id(new) {
        return Err(EditError::InvalidId { id: new.to_owned() });
    }
    if kind == CommandKind::Node {
        return Err(EditError::NodeName);
    }
    if find(cib, new).is_ok() {
        return Err(EditError::Exists { id: new.to_owned() });
    }
    let configuration = cib.section("configuration").into_iter().flat_map(ElementRef::descendants);
    let mut changes: Vec<(ElementId, &str, String)> = vec![(element, "id", new.to_owned())];
    for at in configuration {
        let names = REFERENCES.into_iter().chain(["template", "reference"]).filter(|name| at.attr(name) == Some(old));
        changes.extend(names.map(|name| (at.element_id(), name, new.to_owned())));
        let is_reference = matches!(at.name(), "resource_ref" | "obj_ref") || at.name() == "role" && kind == CommandKind::Role;
        if is_reference && at.id() == Some(old) {
            changes.push((at.element_id(), "id", new.to_owned()));
        }
        if let Some(stem) = at.id().filter(|_| at.attr("rsc") == Some(old)).and_then(|id| drbd_constraint_stem(id, old)) {
            changes.push((at.element_id(), "id", format!("{stem}{new}")));
        }
        if let Some(devices) = at.attr("devices").filter(|devices| devices.split(',').any(|device| device == old)) {
            let devices: Vec<&str> = devices.split(',').map(|device| if device == old { new } else { device }).collect();
            changes.push((at.element_id(), "devices", devices.join(",")));
        }
    }
    changes.into_iter().for_each(|(element, name, value)| cib.tree_mut().set(element, name, &value));
    Ok(())
}
