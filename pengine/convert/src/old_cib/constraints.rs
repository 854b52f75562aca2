//! Constraints of heartbeat 2: `from` and `to` have new names.

use super::super::xml::XmlFile;
use super::resources::role;
use pengine::cib::ElementId;

pub(super) fn normalize_colocation(file: &mut XmlFile<'_>, id: ElementId) {
    for (old, new) in [("from", "rsc"), ("to", "with-rsc"), ("from_role", "rsc-role"), ("to_role", "with-rsc-role")] {
        file.tree.rename_attribute(id, old, new);
    }
    for name in ["rsc-role", "with-rsc-role"] {
        if let Some(old) = file.tree.get(id).attr(name).map(role) {
            file.tree.set(id, name, &old);
        }
    }
}

/// `from A type=before to B` starts A first. With `after`, which is the default, B is first. Each action stays with its resource.
pub(super) fn normalize_order(file: &mut XmlFile<'_>, id: ElementId) {
    let is_before = file.tree.get(id).attr("type") == Some("before");
    let (from, to) = if is_before { ("first", "then") } else { ("then", "first") };
    for (old, new) in [("from", from), ("to", to)] {
        file.tree.rename_attribute(id, old, new);
    }
    for (old, new) in [("action", from), ("to_action", to)] {
        file.tree.rename_attribute(id, old, &format!("{new}-action"));
    }
    file.tree.unset(id, "type");
}
