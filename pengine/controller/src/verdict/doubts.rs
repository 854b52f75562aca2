//! Why the configuration may not be the one that the administrators expect, after a daemon has read it from its disk (NODE-77, NODE-78).

use pengine::Cib;
use pengine::cib::edit::pairs_named;
use pengine::cib::{ElementRef, is_true};

use super::{Issue, IssueKind, Remedy};

/// The permanent attribute of a node with the number of a change that its last daemon has saved, and has not acknowledged.
pub const UNACKNOWLEDGED: &str = "unacknowledged-change";
/// The id of a `maintenance-mode` that a daemon has set because its newest saved configuration was damaged.
pub const AFTER_DAMAGE: &str = "pengine-damaged-configuration";

/// The option with that id.
pub(crate) fn maintenance_after_damage(cib: &Cib) -> Option<ElementRef<'_>> {
    let options = cib.root().child("configuration")?.child("crm_config")?;
    pairs_named(options, "cluster_property_set", "maintenance-mode").find(|pair| pair.id() == Some(AFTER_DAMAGE))
}

/// Whether that maintenance lasts.
#[must_use]
pub fn is_after_damage(cib: &Cib) -> bool {
    maintenance_after_damage(cib).and_then(|pair| pair.attr("value")).is_some_and(is_true)
}

pub(super) fn problems(cib: &Cib) -> Vec<Issue> {
    let mut found = Vec::new();
    if is_after_damage(cib) {
        found.push(Issue::problem(IssueKind::DamagedConfiguration, Remedy::end_of_cluster_maintenance()));
    }
    for element in cib.section("nodes").into_iter().flat_map(ElementRef::children) {
        let change = pairs_named(element, "instance_attributes", UNACKNOWLEDGED).find_map(|pair| pair.attr("value"));
        if let (Some(node), Some(change)) = (element.attr("uname"), change) {
            found
                .push(Issue::problem(IssueKind::UnacknowledgedChange { node: node.to_owned(), change: change.to_owned() }, None));
        }
    }
    found
}
