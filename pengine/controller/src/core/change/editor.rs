//! Finding and changing elements of a configuration.

use pengine::Cib;
use pengine::cib::edit::{self, Sets, is_resource};
use pengine::cib::{ElementId, ElementRef, Tree};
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
        found.map(ElementRef::element_id).ok_or_else(|| {
            let known = self.resources().filter_map(ElementRef::id);
            Refusal::Unknown { what: "resource".to_owned(), id: id.to_owned(), known: short_list(known) }
        })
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
            let known = nodes().filter_map(|node| node.attr("uname"));
            Refusal::Unknown { what: "node".to_owned(), id: name.to_owned(), known: short_list(known) }
        })
    }

    /// The name of a node as it is configured, which may differ in case.
    ///
    /// # Errors
    ///
    /// [`Refusal::Unknown`].
    pub fn node_name(&self, name: &str) -> Result<String, Refusal> {
        let node = self.node(name)?;
        Ok(self.tree.get(node).attr("uname").unwrap_or(name).to_owned())
    }

    /// An element's sets of one kind, such as `meta_attributes`.
    pub fn sets<'s>(&'s mut self, owner: ElementId, kind: &'s str) -> Sets<'s> {
        Sets::of(self.tree, owner, kind)
    }
}
