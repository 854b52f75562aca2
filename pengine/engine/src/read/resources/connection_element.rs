//! Creates the elements of connections that aren't configured: those of guest and bundle nodes.

use crate::cib::{ElementId, Tree};
use crate::model::SchedulerState;

/// The settings of a connection that the cluster creates (RSC-12).
pub(in crate::read) struct Connection<'a> {
    pub name: &'a str,
    pub launcher: &'a str,
    pub migratable: Option<&'a str>,
    pub managed: Option<&'a str>,
    pub address: Option<&'a str>,
    pub port: Option<&'a str>,
    pub start_timeout: Option<&'a str>,
}

impl Connection<'_> {
    /// Creates the connection's element.
    pub fn create_element(&self, run: &mut SchedulerState<'_>) -> ElementId {
        let tree = &mut run.cluster.definitions;
        let element = tree.add_root("primitive");
        for (name, value) in [("id", self.name), ("class", "ocf"), ("provider", "pacemaker"), ("type", "remote")] {
            tree.set(element, name, value);
        }
        let meta = [
            ("internal_rsc", Some("true")),
            ("container", Some(self.launcher)),
            ("allow-migrate", self.migratable),
            ("is-managed", self.managed),
        ];
        add_name_value_set(tree, element, "meta_attributes", &meta);
        add_name_value_set(tree, element, "instance_attributes", &[("addr", self.address), ("port", self.port)]);
        let operations = tree.add_child(element, "operations");
        let monitor = format!("{}-monitor-30s", self.name);
        let attributes = [("id", monitor.as_str()), ("name", "monitor"), ("interval", "30s"), ("timeout", "30s")];
        tree.add_child_with(operations, "op", &attributes);
        if let Some(timeout) = self.start_timeout {
            let start = format!("{}-start-0", self.name);
            let attributes = [("id", start.as_str()), ("name", "start"), ("interval", "0"), ("timeout", timeout)];
            tree.add_child_with(operations, "op", &attributes);
        }
        element
    }
}

/// Adds a name-value set with all values that are set. Without any, it adds no set.
pub(in crate::read) fn add_name_value_set(tree: &mut Tree, parent: ElementId, kind: &str, values: &[(&str, Option<&str>)]) {
    if values.iter().all(|(_, value)| value.is_none()) {
        return;
    }
    let set = tree.add_child(parent, kind);
    for (name, value) in values {
        if let Some(value) = value {
            tree.add_child_with(set, "nvpair", &[("name", name), ("value", value)]);
        }
    }
}
