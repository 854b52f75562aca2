//! Counts failures in the transient attributes of the node (SIM-80).

use std::collections::BTreeSet;

use super::StatusSection;
use crate::cib::{Cib, ElementId, ElementRef, is_instance, parse_integer};

/// A failure to count.
#[derive(Debug, Clone, Copy)]
pub struct Failure<'a> {
    /// The resource's name in attributes.
    pub resource: &'a str,
    /// The operation that failed.
    pub operation: &'a str,
    /// Its interval in milliseconds.
    pub interval: u32,
    /// The exit status that it failed with.
    pub status: i32,
    /// Whether this single failure sets the fail count to infinity.
    pub fatal: bool,
    /// The real time, in seconds since the epoch.
    pub real_now: i64,
}

impl Failure<'_> {
    /// The names of the attributes with the fail count and with the time of the last failure.
    #[must_use]
    pub fn attribute_names(&self) -> [String; 2] {
        ["fail-count", "last-failure"].map(|kind| format!("{kind}-{}#{}_{}", self.resource, self.operation, self.interval))
    }

    /// Raises the fail count of a resource on a node, and returns the changed attributes with their values (SIM-80). The change counts
    /// as one update of the CIB together with the result that is recorded.
    pub fn count(&self, section: &mut StatusSection<'_>, state: ElementId) -> Vec<(String, String)> {
        if self.status == 0 || (self.status == 7 && self.interval == 0) {
            return Vec::new();
        }
        let [name, time_name] = self.attribute_names();
        let value = if self.fatal {
            "INFINITY".to_owned()
        } else {
            // INFINITY doesn't parse as a number, so counting starts again at 0.
            let present = section.transient_attribute(state, &name).and_then(parse_integer).unwrap_or(0);
            present.saturating_add(1).to_string()
        };
        let changes = vec![(name, value), (time_name, self.real_now.to_string())];
        for (name, value) in &changes {
            section.put_transient_attribute(state, name, value);
        }
        changes
    }
}

/// The id of the history entry that holds the last failure of a resource (SIM-92).
#[must_use]
pub fn last_failure_entry(history: &str) -> String {
    [history, "_last_failure_0"].concat()
}

/// The transient attribute in which our controller notes that a node could not be fenced.
pub const FAILED_FENCING: &str = "#failed-fencing";
/// The transient attribute that a lost node has while `pengined` waits for its crashed daemon (NODE-50).
pub const AWAITED_DAEMON: &str = "#awaited-daemon";

/// The nodes that have a transient attribute, such as [`FAILED_FENCING`].
#[must_use]
pub fn nodes_with_attribute(cib: &Cib, attribute: &str) -> BTreeSet<String> {
    let states = cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
    let states = states.filter(|state| {
        let mut pairs = state.children_named("transient_attributes").flat_map(ElementRef::descendants);
        pairs.any(|pair| pair.attr("name") == Some(attribute))
    });
    states.filter_map(|state| state.attr("uname")).map(str::to_owned).collect()
}

/// Whether a transient attribute holds the fail count or the last failure of a resource or one of its instances.
#[must_use]
pub fn remembers_failures(attribute: &str, resource: &str) -> bool {
    let rest = attribute.strip_prefix("fail-count-").or_else(|| attribute.strip_prefix("last-failure-"));
    let name = rest.map(|rest| rest.split_once('#').map_or(rest, |(name, _)| name));
    name.or_else(|| attribute.strip_prefix(REFUSED_MIGRATION)).is_some_and(|name| is_instance(name, resource))
}

/// How the attribute of a source begins that lists the targets to which a live migration was refused, with blanks between them. The
/// resource's id follows.
pub const REFUSED_MIGRATION: &str = "#migration-refused-";

/// How the transient attribute begins that says that a start has failed on a node. It outlasts `failure-timeout`. The primitive follows.
pub const FAILED_START: &str = "#failed-start-";

/// How the transient attribute begins that says that a database has had no primary since the cluster started. Its primitive follows.
pub const COLD_START: &str = "#cold-start-";

/// How the permanent attribute of the node with the last primary of a database ends. It begins with the primitive, as the records of
/// agents do, so a loaded configuration doesn't change it.
pub const LAST_PRIMARY: &str = "-last-primary";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failures_of_instances_are_the_resources_own() {
        for yes in ["fail-count-web#start_0", "last-failure-web#monitor_10000", "fail-count-web:1#stop_0", "fail-count-web"] {
            assert!(remembers_failures(yes, "web"), "{yes}");
        }
        for no in ["fail-count-webserver#start_0", "fail-count-web:x#start_0", "web", "master-web"] {
            assert!(!remembers_failures(no, "web"), "{no}");
        }
    }
}
