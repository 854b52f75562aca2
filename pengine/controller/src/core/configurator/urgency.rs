//! The changes that Pacemaker's tools may make although another partition could undo them (NODE-20).
//!
//! The daemon can't tell who calls these tools: a person, an agent, or a handler that the kernel has started. So it judges by what changes.

use pengine::check::is_option;
use pengine::cib::ElementRef;
use pengine::{Cib, guards_data};

use crate::core::document::is_status;
use crate::core::{Document, Draft};

/// The options with which a last node gets going, beside those of fencing, and the options that the cluster and its clients write
/// by themselves.
const OPTIONS: [&str; 7] = [
    "no-quorum-policy",
    "startup-fencing",
    "dc-version",
    "cluster-infrastructure",
    "cluster-name",
    "have-watchdog",
    "last-lrm-refresh",
];
/// How the names of the other fencing options begin.
const OF_FENCING: [&str; 3] = ["fencing-", "fence-", "stonith-"];

/// Whether a draft changes only what agents record, or what a last node needs.
pub(super) fn is_urgent(present: &Document, draft: &Draft) -> bool {
    let rest = |cib: &Cib| cib.without(|element| is_status(element) || is_open(element));
    // A higher `admin_epoch` wins against all other partitions.
    draft.version.admin_epoch > present.version().admin_epoch
        || rest(present.cib()).has_configuration_of(&rest(&draft.cib), |_| true)
}

/// Whether an element may be added, changed and removed, with all that is in it.
fn is_open(element: ElementRef<'_>) -> bool {
    let parent = element.parent().map(ElementRef::name).unwrap_or_default();
    match (parent, element.name()) {
        (_, "utilization" | "fencing-topology") => true,
        (_, "primitive") => element.attr("class") == Some("stonith"),
        (_, "rsc_location") => element.id().is_some_and(guards_data),
        // These come and go with their first and last value.
        ("crm_config", _) | ("nodes", "node") | ("node", "instance_attributes") => element.children().all(is_open),
        ("cluster_property_set", "nvpair") => element.attr("name").is_some_and(|name| {
            !is_option(name) || OPTIONS.contains(&name) || OF_FENCING.iter().any(|prefix| name.starts_with(prefix))
        }),
        ("instance_attributes", "nvpair") => {
            let is_of_node = element.parent().and_then(ElementRef::parent).is_some_and(|owner| owner.name() == "node");
            is_of_node && !matches!(element.attr("name"), Some("standby" | "maintenance"))
        }
        _ => false,
    }
}
