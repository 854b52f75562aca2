//! Changes of cluster options.

use super::Editor;

/// Sets or removes a cluster option, in the set with this id or else where it is.
pub fn set_option(editor: &mut Editor<'_>, name: &str, value: Option<&str>, set: Option<&str>) {
    let section = editor.section("crm_config");
    let mut sets = editor.sets(section, "cluster_property_set");
    match set {
        Some(set) => sets.set_in(set, name, value),
        None => sets.set(name, value),
    }
}
