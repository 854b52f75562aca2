//! `cluster.conf` of cman and rgmanager.

mod domains;
mod fencing;
mod kinds;
mod resources;
mod services;

use super::corosync::{Corosync, CorosyncNode, Logging};
use super::draft::Draft;
use super::notes::Advice;
use super::xml::XmlFile;
use pengine::cib::ElementRef;
use pengine::spelling::nearest;

/// Elements that say how the old programs work. Nothing of it is needed today.
const NOT_NEEDED: &[&str] = &["dlm", "fence_daemon", "fence_xvmd", "gfs_controld", "group", "multicast", "rrp", "uidgid"];

const KNOWN: &[&str] = &["clusternodes", "cman", "fencedevices", "logging", "quorumd", "rm", "totem"];

/// Parts of the file, with what notes need.
#[derive(Clone, Copy)]
struct Source<'f> {
    file: &'f XmlFile<'f>,
}

impl<'f> Source<'f> {
    fn note(self, draft: &mut Draft<'_>, element: ElementRef<'_>, advice: Advice) {
        draft.note(self.file.name, self.file.line(element.element_id()), advice);
    }

    /// Returns the elements at a path below the root.
    fn at(self, path: [&'f str; 2]) -> impl Iterator<Item = ElementRef<'f>> {
        self.file.root().children_named(path[0]).flat_map(move |section| section.children_named(path[1]))
    }
}

fn text(element: ElementRef<'_>, name: &str) -> String {
    element.attr(name).unwrap_or_default().trim().to_owned()
}

/// Whether an attribute switches something on.
fn is_on(element: ElementRef<'_>, name: &str) -> bool {
    element.attr(name).is_some_and(|value| matches!(value.to_ascii_lowercase().as_str(), "1" | "yes" | "on" | "true"))
}

/// Converts the file. Returns the settings of corosync.
pub(super) fn convert_cluster_conf(file: &XmlFile<'_>, draft: &mut Draft<'_>) -> Corosync {
    let source = Source { file };
    for element in file.root().children() {
        let name = element.name();
        if NOT_NEEDED.contains(&name) {
            source.note(draft, element, Advice::NotNeeded { name: name.to_owned() });
        } else if name == "quorumd" {
            source.note(draft, element, Advice::QuorumDisk);
        } else if !KNOWN.contains(&name) {
            let similar = nearest(name, KNOWN.iter().copied()).map(str::to_owned);
            source.note(draft, element, Advice::UnknownElement { name: name.to_owned(), similar });
        }
    }
    let corosync = corosync(source, draft);
    fencing::convert_fencing(source, draft);
    services::convert_services(source, &corosync.nodes, draft);
    corosync
}

fn corosync(source: Source<'_>, draft: &mut Draft<'_>) -> Corosync {
    let root = source.file.root();
    let nodes = source.at(["clusternodes", "clusternode"]).map(|node| {
        let second = node.children_named("altname").map(|other| text(other, "name"));
        CorosyncNode {
            name: text(node, "name"),
            addresses: std::iter::once(text(node, "name")).chain(second).collect(),
            id: node.attr("nodeid").and_then(|id| id.parse().ok()),
            votes: node.attr("votes").and_then(|votes| votes.parse().ok()).filter(|&votes| votes != 1),
        }
    });
    let nodes = nodes.collect();
    let token = root.child("totem").and_then(|totem| totem.attr("token"));
    if let (Some(totem), Some(token), None) = (root.child("totem"), token, token.and_then(|token| token.parse::<u32>().ok())) {
        source.note(draft, totem, Advice::NoTime { name: "token".to_owned(), text: token.to_owned() });
    }
    for multicast in root.children_named("cman").flat_map(|cman| cman.children_named("multicast")) {
        source.note(draft, multicast, Advice::MulticastGroup { group: text(multicast, "addr") });
    }
    let mut logging = Logging::default();
    if let Some(old) = root.child("logging") {
        logging.file = old.attr("logfile").map(str::to_owned);
        logging.is_without_syslog = old.attr("to_syslog").is_some() && !is_on(old, "to_syslog");
        logging.is_debug = is_on(old, "debug");
        if let Some(advice) = old.attr("syslog_facility").and_then(|facility| logging.set_facility(facility)) {
            source.note(draft, old, advice);
        }
    }
    Corosync {
        cluster_name: root.attr("name").map(str::to_owned),
        nodes,
        token_ms: token.and_then(|token| token.parse().ok()),
        port: None,
        logging,
    }
}
