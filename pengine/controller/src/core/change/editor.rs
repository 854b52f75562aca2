//! Finding and changing elements of a configuration.

use pengine::Cib;
use pengine::cib::edit::{self, Sets, is_resource};
use pengine::cib::{ElementId, ElementRef, Tree};
use pengine::record::is_made_for;
use pengine::record::{configured_remotes, guest_of};
use pengine_control::Refusal;

use crate::verdict::short_list;

/// Edits a document.
#[derive(Debug)]
pub struct Editor<'c> {
    tree: &'c mut Tree,
    root: ElementId,
}

impl<'c> Editor<'c> {
    /// An editor for a document.
    pub fn new(cib: &'c mut Cib) -> Self {
        let root = cib.root().element_id();
        Self { tree: cib.tree_mut(), root }
    }

    /// The tree.
    pub fn tree(&mut self) -> &mut Tree {
        self.tree
    }

    /// An element.
    #[must_use]
    pub fn get(&self, element: ElementId) -> ElementRef<'_> {
        self.tree.get(element)
    }

    /// The `cib` element.
    #[must_use]
    pub fn root(&self) -> ElementRef<'_> {
        self.tree.get(self.root)
    }

    /// A section of the configuration. It is added if it is missing.
    pub fn section(&mut self, name: &str) -> ElementId {
        edit::section(self.tree, self.root, name)
    }

    /// All elements of the configuration.
    pub fn configuration(&self) -> impl Iterator<Item = ElementRef<'_>> {
        self.root().child("configuration").into_iter().flat_map(ElementRef::descendants)
    }

    /// The element of the configuration with this id.
    #[must_use]
    pub fn with_id(&self, id: &str) -> Option<ElementId> {
        self.configuration().find(|element| element.id() == Some(id)).map(ElementRef::element_id)
    }

    /// The resource with this id.
    ///
    /// # Errors
    ///
    /// [`Refusal::Unknown`].
    pub fn resource(&self, id: &str) -> Result<ElementId, Refusal> {
        let found = self.resources().find(|element| element.id() == Some(id));
        found.map(ElementRef::element_id).ok_or_else(|| self.unknown_resource(id))
    }

    /// Says that no resource has this id, and what to name instead.
    #[must_use]
    pub fn unknown_resource(&self, id: &str) -> Refusal {
        let launches = |resource: &ElementRef<'_>| guest_of(*resource).is_some_and(|guest| guest == id);
        let (what, known) = match (self.bundle_that_creates(id), self.resources().find(launches).and_then(ElementRef::id)) {
            (Some(bundle), _) => (
                "separately configured resource",
                format!(
                    "the bundle {bundle}, which creates {id}. Name the bundle instead, or ban it from a node to stop one replica"
                ),
            ),
            (None, Some(launcher)) => {
                ("separately configured resource", format!("{launcher}, which runs the guest node {id}. Name {launcher} instead"))
            }
            (None, None) => ("resource", short_list(self.resources().filter_map(ElementRef::id))),
        };
        Refusal::Unknown { what: what.to_owned(), id: id.to_owned(), known }
    }

    /// The bundle that has a container, a connection or a node of this name.
    pub(super) fn bundle_that_creates(&self, name: &str) -> Option<&str> {
        self.resources().filter(|resource| resource.name() == "bundle" && is_made_for(name, *resource)).find_map(ElementRef::id)
    }

    fn resources(&self) -> impl Iterator<Item = ElementRef<'_>> {
        let section = self.root().child("configuration").and_then(|at| at.child("resources"));
        section.into_iter().flat_map(ElementRef::descendants).filter(|element| is_resource(element.name()))
    }

    /// The `node` element of the node with this name.
    ///
    /// # Errors
    ///
    /// [`Refusal::Unknown`].
    pub fn node(&self, name: &str) -> Result<ElementId, Refusal> {
        let nodes = || self.root().child("configuration").and_then(|at| at.child("nodes")).into_iter();
        let nodes = || nodes().flat_map(|nodes| nodes.children_named("node"));
        let is_meant = |node: &ElementRef<'_>| node.attr("uname").is_some_and(|uname| uname.eq_ignore_ascii_case(name));
        nodes().find(is_meant).map(ElementRef::element_id).ok_or_else(|| {
            let remotes = configured_remotes(self.root());
            let mut known: Vec<&str> = nodes().filter_map(|node| node.attr("uname")).collect();
            let unlisted: Vec<&str> =
                remotes.iter().map(|remote| remote.name.as_str()).filter(|name| !known.contains(name)).collect();
            known.extend(unlisted);
            Refusal::Unknown { what: "node".to_owned(), id: name.to_owned(), known: short_list(known.into_iter()) }
        })
    }

    /// The same for a change. A remote node gets its element with its first attribute.
    ///
    /// # Errors
    ///
    /// [`Refusal::Unknown`].
    pub fn node_entry(&mut self, name: &str) -> Result<ElementId, Refusal> {
        self.node(name).or_else(|unknown| {
            let name = self.remote_name(name).ok_or(unknown)?;
            let nodes = self.section("nodes");
            Ok(self.tree.add_child_with(nodes, "node", &[("id", &name), ("uname", &name), ("type", "remote")]))
        })
    }

    fn remote_name(&self, name: &str) -> Option<String> {
        configured_remotes(self.root()).into_iter().map(|remote| remote.name).find(|known| known.eq_ignore_ascii_case(name))
    }

    /// The name of a node as it is configured, which may differ in case.
    ///
    /// # Errors
    ///
    /// [`Refusal::Unknown`].
    pub fn node_name(&self, name: &str) -> Result<String, Refusal> {
        match self.node(name) {
            Ok(node) => Ok(self.tree.get(node).attr("uname").unwrap_or(name).to_owned()),
            Err(unknown) => self.remote_name(name).ok_or(unknown),
        }
    }

    /// An element's sets of one kind, such as `meta_attributes`.
    pub fn sets<'s>(&'s mut self, owner: ElementId, kind: &'s str) -> Sets<'s> {
        Sets::of(self.tree, owner, kind)
    }
}
