//! Which node attributes a decision depends on. Agents record many others, for themselves or for people.

use pengine::Cib;
use pengine::cib::ElementRef;

use super::document::FAILURES;

/// The attributes with which the cluster controls a node.
const SWITCHES: [&str; 7] =
    ["standby", "maintenance", "terminate", "shutdown", "resource-discovery-enabled", "probe_complete", "site-name"];
pub(super) const PROMOTION_SCORE: &str = "master-";
/// The beginning of the attributes and options that only the daemon writes.
pub(super) const OF_THE_DAEMON: &str = "pengine-";

/// Whether an attribute is a mode of its node, or counts failures there.
pub(super) fn controls_node(name: &str) -> bool {
    SWITCHES.iter().any(|switch| name.eq_ignore_ascii_case(switch)) || FAILURES.iter().any(|prefix| name.starts_with(prefix))
}

/// Whether an element of the configuration reads an attribute.
pub(super) fn reads(element: ElementRef<'_>, name: &str) -> bool {
    let read = match element.name() {
        "expression" => element.attr("attribute"),
        "rule" => element.attr("score-attribute"),
        "rsc_colocation" => element.attr("node-attribute"),
        _ => None,
    };
    read.is_some_and(|read| may_stand_for(read, name))
}

/// In a rule, `%0` to `%9` stand for parts of a resource's name (CIB-47).
fn may_stand_for(read: &str, name: &str) -> bool {
    match read.split_once('%').zip(read.rsplit_once('%')) {
        Some(((begin, _), (_, end))) => name.starts_with(begin) && name.ends_with(end.get(1..).unwrap_or_default()),
        None => read == name,
    }
}

/// Whether a change of an attribute may change what has to be done.
pub(super) fn steers_decisions(cib: &Cib, name: &str) -> bool {
    let mut elements = cib.section("configuration").into_iter().flat_map(ElementRef::descendants);
    controls_node(name)
        || ["#", PROMOTION_SCORE, OF_THE_DAEMON].iter().any(|prefix| name.starts_with(prefix))
        || elements.any(|element| reads(element, name))
}
