//! Whether a node would read the message that `fence_sbd` writes for it (STON-52).

use crate::cib::{Cib, ElementRef};

/// The fence agent that only writes a message to a disk.
pub const SBD_AGENT: &str = "fence_sbd";
/// The attribute of a remote node's state that says what its daemon has found.
pub const FOUND_SBD: &str = "runs_sbd";
/// The transient attribute that a cluster node has if a device uses that agent, and its daemon has found no sbd with disks.
pub const LACKS_SBD: &str = "lacks-sbd";
/// The node attribute by which a person vouches for the sbd of a remote node whose daemon doesn't tell.
pub const RUNS_SBD: &str = "runs-sbd";

/// Whether a remote node runs an sbd with disks. None if its daemon has not told, and nobody has vouched for it.
#[must_use]
pub fn remote_runs_sbd(cib: &Cib, node: &str) -> Option<bool> {
    let named = |section: &str| cib.section(section)?.children().find(|element| element.attr("uname") == Some(node));
    if let Some(found) = named("status").and_then(|state| state.attr(FOUND_SBD)) {
        return Some(found == "true");
    }
    let mut pairs = named("nodes")?.children_named("instance_attributes").flat_map(ElementRef::children);
    pairs.any(|pair| pair.attr("name") == Some(RUNS_SBD) && pair.attr("value") == Some("true")).then_some(true)
}
