//! Configurations that were set aside when nodes met (NODE-55).

use pengine::Cib;
use pengine::cib::ElementRef;

use super::{Issue, IssueKind};

/// The permanent attribute of a node with the path of the configuration that was set aside there. As a part of the configuration, it
/// reaches all nodes, and lasts until somebody deletes it.
pub const SET_ASIDE: &str = "configuration-set-aside";

/// A note for each node that has the attribute.
pub(super) fn notes(cib: &Cib) -> impl Iterator<Item = Issue> {
    cib.section("nodes").into_iter().flat_map(ElementRef::children).filter_map(|element| {
        let pair = element.descendants().find(|pair| pair.name() == "nvpair" && pair.attr("name") == Some(SET_ASIDE))?;
        let (node, file) = (element.attr("uname")?.to_owned(), pair.attr("value")?.to_owned());
        Some(Issue::note(IssueKind::ConfigurationSetAside { node, file }, None))
    })
}
