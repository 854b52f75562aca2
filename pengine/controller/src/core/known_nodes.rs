//! Compares the configured nodes with the nodes of the cluster. With a wrong name or id the configuration would have a node
//! that never comes online, or would mix up two nodes.

use std::collections::{BTreeMap, BTreeSet};

use pengine::Cib;
use pengine::cib::{ElementId, ElementRef};

use rustc_hash::{FxHashMap, FxHashSet};
use serde::{Deserialize, Serialize};

use super::Membership;
use super::change::Editor;
use crate::rejection::Rejection;

/// The attribute of a node that is to leave the configuration as soon as corosync's list no longer has it (NODE-4).
pub const TO_BE_REMOVED: &str = "pengine-to-be-removed";

/// The list of nodes that corosync has.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct NodeList {
    /// The nodes' names by their ids. A node may have no name there. Empty if there is no list.
    pub nodes: BTreeMap<String, Option<String>>,
    /// Whether quorum always takes more than half of the nodes.
    pub has_majority_quorum: bool,
}

/// The nodes that can be part of the cluster.
#[derive(Debug)]
pub(super) struct KnownNodes<'a> {
    nodes: Vec<KnownNode<'a>>,
    /// The index of the first node with each name in lower case, and with each id.
    by_name: FxHashMap<String, usize>,
    by_id: FxHashMap<&'a str, usize>,
    kind: Kind,
}

/// A node that can be part of the cluster.
#[derive(Debug)]
struct KnownNode<'a> {
    id: &'a str,
    name: Option<&'a str>,
    /// It is online, and told its name itself.
    is_online: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// Only this node, which is standalone and chose its own id.
    Alone,
    /// The nodes that are online. There may be others.
    Present,
    /// All nodes that there can be.
    All,
}

/// Why a configuration is compared.
#[derive(Debug, Clone, Copy)]
pub(super) enum Reconciliation<'a> {
    /// It is in effect. Impossible nodes are removed.
    Present,
    /// Somebody changes it from this one. Impossible nodes are refused.
    Change(&'a Cib),
}

/// A `node` element of the configuration.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Entry {
    element: ElementId,
    id: String,
    name: String,
}

impl<'a> KnownNodes<'a> {
    /// The nodes of the list, and those that are online. The name that a node tells itself overrides the one in the list.
    pub(super) fn new(node_list: &'a NodeList, membership: &'a Membership, is_alone: bool) -> Self {
        let there = || membership.members.iter();
        let online = FxHashSet::from_iter(there().map(|member| member.id.as_str()));
        let listed = node_list.nodes.iter().filter(|(id, _)| !online.contains(id.as_str()));
        let listed = listed.map(|(id, name)| KnownNode { id, name: name.as_deref(), is_online: false });
        let kind = match node_list.nodes.is_empty() {
            _ if is_alone => Kind::Alone,
            true => Kind::Present,
            false => Kind::All,
        };
        let there = there().map(|member| KnownNode { id: &member.id, name: Some(&member.name), is_online: true });
        let nodes = Vec::from_iter(there.chain(listed));
        let numbered = || nodes.iter().enumerate().rev();
        let by_name = numbered().filter_map(|(index, node)| Some((node.name?.to_ascii_lowercase(), index))).collect();
        Self { by_name, by_id: numbered().map(|(index, node)| (node.id, index)).collect(), nodes, kind }
    }

    fn of_name(&self, name: &str) -> Option<&KnownNode<'a>> {
        self.nodes.get(*self.by_name.get(&name.to_ascii_lowercase())?)
    }

    fn of_id(&self, id: &str) -> Option<&KnownNode<'a>> {
        self.nodes.get(*self.by_id.get(id)?)
    }

    /// The names of configured nodes that can't be part of the cluster.
    pub(super) fn unlisted(&self, cib: &Cib) -> Vec<String> {
        let is_strange = |entry: &Entry| self.of_name(&entry.name).is_none() && self.of_id(&entry.id).is_none();
        let entries = if self.kind == Kind::All { entries(cib) } else { Vec::new() };
        entries.into_iter().filter(is_strange).map(|entry| entry.name).collect()
    }

    /// Whether corosync's list has no node with this name and id. One that has only one of them is another node.
    pub(super) fn excludes(&self, name: &str, id: &str) -> bool {
        self.kind == Kind::All
            && self.of_id(id).is_none_or(|node| node.name.is_some_and(|known| !known.eq_ignore_ascii_case(name)))
    }

    /// Corrects names and ids if the right ones are clear, and adds missing nodes. Returns the corrections as text.
    ///
    /// # Errors
    ///
    /// A change has nodes that can't be part of the cluster.
    pub(super) fn reconcile(&self, cib: &mut Cib, reconciliation: Reconciliation<'_>) -> Result<Vec<String>, Rejection> {
        let mut corrections = Vec::new();
        if let Reconciliation::Change(before) = reconciliation {
            keep_marked(before, cib);
        }
        self.remove_marked(cib);
        self.reconcile_known(cib, reconciliation, &mut corrections)?;
        self.reconcile_unknown(cib, reconciliation, &mut corrections)?;
        let before = match reconciliation {
            Reconciliation::Present => Vec::new(),
            Reconciliation::Change(before) => entries(before),
        };
        let present = entries(cib);
        let (mut editor, ids) = (Editor::new(cib), BTreeSet::from_iter(present.iter().map(|entry| entry.id.as_str())));
        // The cluster fences only nodes that are configured, so none may be missing (NODE-2, NODE-4).
        for node in self.nodes.iter().filter(|node| !ids.contains(node.id)) {
            let earlier = before.iter().find(|entry| entry.id == node.id).map(|entry| entry.name.as_str());
            let Some(name) = earlier.filter(|_| !node.is_online).or(node.name) else { continue };
            if editor.node(name).is_err() {
                // A configuration without any node leaves them to the daemon on purpose.
                if earlier.is_some() && !present.is_empty() {
                    corrections.push(format!(
                        "node {name} stays in the configuration: to remove it, first stop pengined there and remove the node \
                         from corosync's node list"
                    ));
                }
                let nodes = editor.section("nodes");
                editor.tree().add_child_with(nodes, "node", &[("id", node.id), ("uname", name)]);
            }
        }
        Ok(corrections)
    }

    /// Removes the marked nodes that can't come back. A node that has come back loses its mark.
    fn remove_marked(&self, cib: &mut Cib) {
        let needless = configured_nodes(cib).filter_map(|node| {
            let mark = mark_of(node)?;
            match self.of_id(node.id()?) {
                None => Some(node.element_id()),
                Some(known) => known.is_online.then(|| mark.element_id()),
            }
        });
        for element in needless.collect::<Vec<_>>() {
            cib.tree_mut().remove(element);
        }
    }

    /// Corrects nodes with known names. People think of nodes by their names, so the name decides, and the id follows.
    fn reconcile_known(
        &self,
        cib: &mut Cib,
        reconciliation: Reconciliation<'_>,
        corrections: &mut Vec<String>,
    ) -> Result<(), Rejection> {
        // A correction changes only the entries with one name, so the others stay valid.
        let mut by_name = entries_by_name(cib);
        for node in &self.nodes {
            let Some(name) = node.name else { continue };
            let mut same = by_name.remove(&name.to_ascii_lowercase()).unwrap_or_default();
            // The entry with the right id is the one that was in effect.
            same.sort_by_key(|entry| entry.id != node.id);
            let mut same = same.into_iter();
            let Some(first) = same.next() else { continue };
            for other in same {
                if let Reconciliation::Change(_) = reconciliation {
                    return Err(Rejection::DuplicateNode { name: name.to_owned(), ids: [first.id, other.id] });
                }
                corrections.push(format!("the configuration lists node {name} twice, so the two entries are merged"));
                merge(cib, first.element, other.element);
            }
            if first.id != node.id {
                corrections.push(format!(
                    "the id of node {name} is {}, not '{}' as in the configuration, so the configuration is corrected",
                    node.id, first.id
                ));
                change_id(cib, &first, node.id);
            }
        }
        Ok(())
    }

    /// Corrects nodes with unknown names.
    fn reconcile_unknown(
        &self,
        cib: &mut Cib,
        reconciliation: Reconciliation<'_>,
        corrections: &mut Vec<String>,
    ) -> Result<(), Rejection> {
        let all = entries(cib);
        let mut taken: BTreeSet<&str> = BTreeSet::new();
        taken.extend(all.iter().filter_map(|entry| self.of_name(&entry.name)).map(|node| node.id));
        for entry in all.iter().filter(|entry| self.of_name(&entry.name).is_none()) {
            let was_there = match reconciliation {
                Reconciliation::Present => true,
                Reconciliation::Change(before) => {
                    entries(before).iter().any(|known| (&known.id, &known.name) == (&entry.id, &entry.name))
                }
            };
            let Entry { element, id, name } = entry;
            match self.of_id(id) {
                Some(_) if self.kind == Kind::Alone => {
                    let free = free_id(cib);
                    corrections.push(format!(
                        "node {name} in the configuration has the id '{id}', which belongs to the \
                             local node. Ids must be unique, so the id of {name} is changed to {free}"
                    ));
                    change_id(cib, entry, &free);
                }
                Some(node) if taken.insert(node.id) => {
                    // A node that is offline may call itself by another name than the list.
                    let right = node.name.filter(|_| node.is_online || !was_there);
                    if let Some(right) = right {
                        corrections.push(format!(
                            "node {id} is called {right}, not '{name}' as in the configuration, so the configuration \
                             is corrected"
                        ));
                        cib.tree_mut().set(*element, "uname", right);
                    }
                }
                Some(node) => {
                    let right = node.name.unwrap_or_default();
                    if let Reconciliation::Change(_) = reconciliation {
                        return Err(Rejection::ForeignNodeId { name: name.clone(), id: id.clone(), owner: right.to_owned() });
                    }
                    corrections
                        .push(format!("node '{name}' is removed from the CIB, because its id {id} belongs to the node {right}"));
                    cib.tree_mut().remove(*element);
                }
                None if self.kind == Kind::All && !was_there => {
                    let listed = self.nodes.iter().map(|node| node.name.unwrap_or(node.id).to_owned()).collect();
                    return Err(Rejection::UnlistedNode { name: name.clone(), listed });
                }
                None => {}
            }
        }
        Ok(())
    }
}

fn entries_by_name(cib: &Cib) -> BTreeMap<String, Vec<Entry>> {
    let mut by_name = BTreeMap::<_, Vec<_>>::new();
    for entry in entries(cib) {
        by_name.entry(entry.name.to_ascii_lowercase()).or_default().push(entry);
    }
    by_name
}

fn mark_of(node: ElementRef<'_>) -> Option<ElementRef<'_>> {
    node.descendants().find(|pair| pair.attr("name") == Some(TO_BE_REMOVED))
}

/// A marked node leaves by itself, so a change that removes it once more is no mistake.
fn keep_marked(before: &Cib, cib: &mut Cib) {
    for node in configured_nodes(before).filter(|&node| mark_of(node).is_some()) {
        if configured_nodes(cib).all(|present| present.id() != node.id()) {
            let nodes = Editor::new(cib).section("nodes");
            cib.tree_mut().add_copy(Some(nodes), node);
        }
    }
}

/// The configured nodes that are cluster nodes, not remote nodes.
pub(crate) fn configured_nodes(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    let nodes = cib.section("nodes").into_iter().flat_map(|nodes| nodes.children_named("node"));
    nodes.filter(|node| node.attr("type").is_none_or(|kind| kind == "member"))
}

fn entries(cib: &Cib) -> Vec<Entry> {
    let text = |text: Option<&str>| text.unwrap_or_default().to_owned();
    let entry = |node: ElementRef<'_>| Entry { element: node.element_id(), id: text(node.id()), name: text(node.attr("uname")) };
    configured_nodes(cib).map(entry).collect()
}

/// Moves all children of one entry to another one, and removes the empty entry.
fn merge(cib: &mut Cib, into: ElementId, from: ElementId) {
    let tree = cib.tree_mut();
    let parts: Vec<ElementId> = tree.get(from).children().map(ElementRef::element_id).collect();
    for part in parts {
        tree.move_to(part, into);
    }
    tree.remove(from);
}

/// Changes the id of a node, and the ids of its sets that begin with it.
fn change_id(cib: &mut Cib, entry: &Entry, id: &str) {
    let (old, new) = (format!("nodes-{}", entry.id), format!("nodes-{id}"));
    let tree = cib.tree_mut();
    let below = tree.get(entry.element).descendants().filter_map(|element| {
        let rest = element.id()?.strip_prefix(&old)?;
        (rest.is_empty() || rest.starts_with('-')).then(|| (element.element_id(), format!("{new}{rest}")))
    });
    for (element, id) in below.collect::<Vec<_>>() {
        tree.set(element, "id", &id);
    }
    tree.set(entry.element, "id", id);
}

/// The first number that isn't the id of a node.
fn free_id(cib: &Cib) -> String {
    let taken: BTreeSet<String> = entries(cib).into_iter().map(|entry| entry.id).collect();
    (1_u32..).map(|number| number.to_string()).find(|id| !taken.contains(id)).unwrap_or_default()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::super::Member;
    use super::*;

    fn cib(nodes: &str) -> Cib {
        Cib::parse(format!(r#"<cib validate-with="none"><configuration><nodes>{nodes}</nodes></configuration></cib>"#)).unwrap()
    }

    fn member(id: u32, name: &str) -> Member {
        Member { name: name.to_owned(), id: id.to_string() }
    }

    /// Alice and Bob are online, and Carol can be.
    fn node_list() -> (NodeList, Membership) {
        let names = [("1", "alice"), ("2", "bob"), ("3", "carol")];
        let nodes = names.map(|(id, name)| (id.to_owned(), Some(name.to_owned())));
        let members = vec![member(1, "alice"), member(2, "bob")];
        (NodeList { nodes: nodes.into(), has_majority_quorum: true }, Membership { members, quorum: true })
    }

    /// The resulting nodes, as `ID NAME`, and the number of corrections.
    fn settled(nodes: &str, reconciliation: Reconciliation<'_>) -> Result<(Vec<String>, usize), String> {
        let (node_list, membership) = node_list();
        settled_of(&KnownNodes::new(&node_list, &membership, false), nodes, reconciliation)
    }

    fn settled_of(
        known: &KnownNodes<'_>,
        nodes: &str,
        reconciliation: Reconciliation<'_>,
    ) -> Result<(Vec<String>, usize), String> {
        let mut cib = cib(nodes);
        let corrections = known.reconcile(&mut cib, reconciliation).map_err(|refusal| refusal.to_string())?;
        let again = known.reconcile(&mut cib, Reconciliation::Present).unwrap();
        assert!(again.is_empty(), "what is right is corrected: {again:?}");
        let mut names: Vec<String> = entries(&cib).iter().map(|entry| format!("{} {}", entry.id, entry.name)).collect();
        names.sort();
        Ok((names, corrections.len()))
    }

    fn expect(nodes: &[&str], corrected: usize) -> Result<(Vec<String>, usize), String> {
        Ok((nodes.iter().map(ToString::to_string).collect(), corrected))
    }

    /// NODE-2: the cluster knows every node of corosync's list.
    #[test]
    fn listed_nodes_are_added_and_correct_entries_stay() {
        let before = cib("");
        for reconciliation in [Reconciliation::Present, Reconciliation::Change(&before)] {
            assert_eq!(settled("", reconciliation), expect(&["1 alice", "2 bob", "3 carol"], 0));
            let right = r#"<node id="1" uname="alice"/><node id="3" uname="Carol"/><node id="far" uname="far" type="remote"/>"#;
            assert_eq!(settled(right, reconciliation), expect(&["1 alice", "2 bob", "3 Carol"], 0));
        }
    }

    #[test]
    fn exchanged_ids_are_corrected_and_attributes_stay_with_the_name() {
        let set = |id: u32, value: &str| {
            format!(
                r#"<instance_attributes id="nodes-{id}"><nvpair id="nodes-{id}-rack" name="rack" value="{value}"/></instance_attributes>"#
            )
        };
        let text = format!(r#"<node id="1" uname="bob">{}</node><node id="2" uname="alice">{}</node>"#, set(1, "b"), set(2, "a"));
        assert_eq!(settled(&text, Reconciliation::Present), expect(&["1 alice", "2 bob", "3 carol"], 2));
        let (node_list, membership) = node_list();
        let mut cib = cib(&text);
        KnownNodes::new(&node_list, &membership, false).reconcile(&mut cib, Reconciliation::Present).unwrap();
        let racks = configured_nodes(&cib).take(2).map(|node| {
            let pair = node.descendants().find(|at| at.name() == "nvpair").unwrap();
            format!("{} {} {}", node.attr("uname").unwrap(), pair.id().unwrap(), pair.attr("value").unwrap())
        });
        assert_eq!(racks.collect::<Vec<_>>(), ["bob nodes-2-rack b", "alice nodes-1-rack a"]);
    }

    #[test]
    fn a_node_that_is_called_otherwise_gets_its_name() {
        let text = r#"<node id="2" uname="eve"/><node id="3" uname="dave"/>"#;
        // Dave may be what Carol calls herself.
        assert_eq!(settled(text, Reconciliation::Present), expect(&["1 alice", "2 bob", "3 dave"], 1));
        assert_eq!(settled(text, Reconciliation::Change(&cib(""))), expect(&["1 alice", "2 bob", "3 carol"], 2));
    }

    #[test]
    fn impossible_nodes_are_refused_in_changes_only() {
        let clash = r#"<node id="2" uname="bob"/><node id="2" uname="eve"/>"#;
        assert_eq!(settled(clash, Reconciliation::Present), expect(&["1 alice", "2 bob", "3 carol"], 1));
        assert!(settled(clash, Reconciliation::Change(&cib(""))).unwrap_err().contains("which belongs to bob"));
        let stranger = r#"<node id="9" uname="eve"/>"#;
        assert_eq!(settled(stranger, Reconciliation::Present), expect(&["1 alice", "2 bob", "3 carol", "9 eve"], 0));
        assert!(settled(stranger, Reconciliation::Change(&cib(""))).unwrap_err().contains("alice, bob, carol"));
        // A node that was configured before does not block other changes.
        assert_eq!(
            settled(stranger, Reconciliation::Change(&cib(stranger))),
            expect(&["1 alice", "2 bob", "3 carol", "9 eve"], 0)
        );
        let (node_list, membership) = node_list();
        assert_eq!(KnownNodes::new(&node_list, &membership, false).unlisted(&cib(stranger)), ["eve"]);
    }

    #[test]
    fn a_node_that_is_there_twice_is_put_together() {
        let twice = r#"<node id="7" uname="bob"><utilization id="u"/></node><node id="2" uname="bob"><instance_attributes id="a"/></node>"#;
        assert_eq!(settled(twice, Reconciliation::Present), expect(&["1 alice", "2 bob", "3 carol"], 1));
        assert!(settled(twice, Reconciliation::Change(&cib(""))).unwrap_err().contains("two nodes are called bob"));
        let (node_list, membership) = node_list();
        let mut cib = cib(twice);
        KnownNodes::new(&node_list, &membership, false).reconcile(&mut cib, Reconciliation::Present).unwrap();
        let bob = configured_nodes(&cib).find(|node| node.attr("uname") == Some("bob")).unwrap();
        assert_eq!(bob.children().count(), 2);
    }

    #[test]
    fn a_node_alone_has_its_id_for_itself() {
        let (node_list, membership) = (NodeList::default(), Membership { members: vec![member(1, "alice")], quorum: true });
        let known = KnownNodes::new(&node_list, &membership, true);
        let before = cib("");
        for reconciliation in [Reconciliation::Present, Reconciliation::Change(&before)] {
            let clash = r#"<node id="1" uname="bob"/><node id="2" uname="carol"/>"#;
            assert_eq!(settled_of(&known, clash, reconciliation), expect(&["1 alice", "2 carol", "3 bob"], 1));
            assert_eq!(settled_of(&known, r#"<node id="4" uname="alice"/>"#, reconciliation), expect(&["1 alice"], 1));
        }
    }

    #[test]
    fn without_a_list_there_may_be_others() {
        let (_, membership) = node_list();
        let node_list = NodeList::default();
        let known = KnownNodes::new(&node_list, &membership, false);
        let others = r#"<node id="2" uname="alice"/><node id="9" uname="eve"/>"#;
        assert_eq!(settled_of(&known, others, Reconciliation::Change(&cib(""))), expect(&["1 alice", "2 bob", "9 eve"], 1));
    }
}
