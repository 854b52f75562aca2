//! Reads the list of nodes in corosync's map.

use std::collections::BTreeMap;
use std::net::IpAddr;

use pengine::Cib;
use pengine_node::term::NodeId;
use rust_corosync::{CsError, cmap};

use super::{RELOADING, map};

/// The largest number of nodes that corosync supports.
const MAX_COUNT: u32 = 384;
/// How many links corosync supports.
const MAX_LINKS: u32 = 8;
const PREFIX: &str = "nodelist.node.";

/// A node of corosync's list.
#[derive(Debug)]
pub(super) struct ListedNode {
    /// The old transports can make it from the address instead.
    pub(super) id: Option<NodeId>,
    pub(super) name: Option<String>,
    /// The name of its host, if the list has that as the first address.
    pub(super) host: Option<String>,
    pub(super) votes: u32,
    /// Those of its links that the list gives as IP addresses.
    pub(super) addresses: Vec<IpAddr>,
}

fn is_name(address: &str) -> bool {
    address.parse::<IpAddr>().is_err()
}

/// The name of the node with this id in a configuration.
pub fn configured_name(cib: &Cib, id: NodeId) -> Option<String> {
    let nodes = cib.section("nodes").into_iter().flat_map(|nodes| nodes.children_named("node"));
    let node = nodes.into_iter().find(|node| node.id() == Some(id.to_string().as_str()))?;
    node.attr("uname").map(str::to_owned)
}

/// All nodes of the list. Its indexes may have gaps.
pub(super) fn read(map: &cmap::Handle) -> Result<Vec<ListedNode>, CsError> {
    check_no_reload(map)?;
    let mut nodes = Vec::new();
    // Asking for each possible index is slow, and a listing ends silently after an error. So the listing only tells of gaps.
    let index_in = |key: &String| key.strip_prefix(PREFIX)?.split('.').next()?.parse::<u32>().ok();
    let last = map::keys(map, PREFIX)?.iter().filter_map(index_in).max().unwrap_or(MAX_COUNT);
    for index in 0..MAX_COUNT {
        let key = |name: &str| format!("{PREFIX}{index}.{name}");
        let (id, address) = (map::number(map, &key("nodeid"))?.map(NodeId), map::text(map, &key("ring0_addr"))?);
        if id.is_some() || address.is_some() {
            let (name, votes) = (map::text(map, &key("name"))?, map::number(map, &key("quorum_votes"))?.unwrap_or(1));
            let mut addresses = Vec::new();
            for link in 0..MAX_LINKS {
                addresses.extend(map::text(map, &key(&format!("ring{link}_addr")))?.and_then(|text| text.parse::<IpAddr>().ok()));
            }
            nodes.push(ListedNode { id, name, host: address.filter(|address| is_name(address)), votes, addresses });
        } else if index > last {
            break;
        }
    }
    check_no_reload(map)?;
    Ok(nodes)
}

/// During a reload the list may lack nodes.
fn check_no_reload(map: &cmap::Handle) -> Result<(), CsError> {
    if map::number::<u8>(map, RELOADING)? == Some(1) { Err(CsError::CsErrTryAgain) } else { Ok(()) }
}

/// The names of the nodes. Empty if one has no id, because the cluster would treat a node that the list lacks as powered off.
pub(super) fn names_by_id(nodes: &[ListedNode]) -> BTreeMap<String, Option<String>> {
    let entry = |node: &ListedNode| Some((node.id?.to_string(), node.name.clone().or_else(|| node.host.clone())));
    nodes.iter().map(entry).collect::<Option<_>>().unwrap_or_default()
}

/// The addresses of all links, each with the name of its node. If the list has a host name for a link, its address is known only once
/// that node has been a member.
pub(super) fn names_by_address(map: &cmap::Handle, nodes: &[ListedNode]) -> Result<BTreeMap<String, String>, CsError> {
    let mut found = BTreeMap::new();
    for node in nodes {
        let of_member = match node.id {
            Some(id) => map::text(map, &format!("runtime.members.{id}.ip"))?.unwrap_or_default(),
            None => String::new(),
        };
        // That text looks like `r(0) ip(192.0.2.1) r(1) ip(198.51.100.1)`.
        let resolved = of_member.split(['(', ')']).filter_map(|word| word.parse::<IpAddr>().ok());
        for address in resolved.chain(node.addresses.iter().copied()) {
            let name = node.name.clone().or_else(|| node.host.clone()).unwrap_or_else(|| address.to_string());
            found.insert(address.to_string(), name);
        }
    }
    Ok(found)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn an_address_is_no_name() {
        assert!(is_name("alice") && is_name("alice.example.org"));
        assert!(!is_name("192.0.2.1") && !is_name("2001:db8::1"));
    }

    #[test]
    fn a_node_keeps_the_name_that_it_is_configured_with() {
        let cib = r#"<cib validate-with="none"><configuration><nodes><node id="2" uname="bob"/></nodes></configuration></cib>"#;
        let cib = Cib::parse(cib).unwrap();
        assert_eq!([1, 2].map(|id| configured_name(&cib, NodeId(id))), [None, Some("bob".to_owned())]);
    }
}
