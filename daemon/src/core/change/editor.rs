//! Finding and changing elements of a configuration.

use pengine::Cib;
use pengine::cib::{ElementId, ElementRef, Tree, xml_id};
use pengine_control::Refusal;

/// The names of elements that are resources.
const RESOURCES: [&str; 5] = ["primitive", "group", "clone", "master", "bundle"];

/// Whether an element is a resource.
pub(super) fn is_resource(element: ElementRef<'_>) -> bool {
    RESOURCES.contains(&element.name())
}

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
        ["configuration", name].into_iter().fold(self.root, |parent, name| self.child(parent, name))
    }

    fn child(&mut self, parent: ElementId, name: &str) -> ElementId {
        let found = self.tree.get(parent).child(name).map(ElementRef::element_id);
        found.unwrap_or_else(|| self.tree.add_child(parent, name))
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
        section.into_iter().flat_map(ElementRef::descendants).filter(|element| is_resource(*element))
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

    /// Sets a value in an element's sets of one kind (`meta_attributes`, `instance_attributes`, …). Without a value, removes it
    /// from all of them. A present entry is changed in place. A new one goes to the first set without a rule, or else to a new
    /// set with the id `new_set`.
    pub fn set_value(&mut self, owner: ElementId, kind: &str, new_set: &str, name: &str, value: Option<&str>) {
        let sets = self.tree.get(owner).children_named(kind);
        let sets: Vec<ElementId> = sets.map(ElementRef::element_id).collect();
        // A set with a rule applies only at times.
        let first = sets.iter().copied().find(|&set| self.tree.get(set).child("rule").is_none());
        let set = match first {
            None if value.is_some() => Some(self.tree.add_child_with(owner, kind, &[("id", new_set)])),
            first => first,
        };
        self.set_pair(&sets, set, name, value);
    }

    /// Sets or removes a value in the set with this id.
    pub fn set_value_in(&mut self, owner: ElementId, kind: &str, set: &str, name: &str, value: Option<&str>) {
        let present = self.tree.get(owner).children_named(kind).find(|at| at.id() == Some(set));
        let id = present.map(ElementRef::element_id);
        let id = id.unwrap_or_else(|| self.tree.add_child_with(owner, kind, &[("id", set)]));
        self.set_pair(&[id], Some(id), name, value);
    }

    fn set_pair(&mut self, sets: &[ElementId], new_in: Option<ElementId>, name: &str, value: Option<&str>) {
        let pairs = sets.iter().flat_map(|&set| self.tree.get(set).children_named("nvpair"));
        let pairs: Vec<ElementId> = pairs.filter(|pair| pair.attr("name") == Some(name)).map(ElementRef::element_id).collect();
        match (value, pairs.first(), new_in) {
            (None, ..) => pairs.into_iter().for_each(|pair| self.tree.remove(pair)),
            (Some(value), Some(&pair), _) => self.tree.set(pair, "value", value),
            (Some(value), None, Some(set)) => {
                let id = xml_id(&format!("{}-{name}", self.tree.get(set).id().unwrap_or_default()));
                self.tree.add_child_with(set, "nvpair", &[("id", &id), ("name", name), ("value", value)]);
            }
            (Some(_), None, None) => {}
        }
    }
}

/// The first names of a list, so that messages stay short.
pub(crate) fn short_list<'a>(names: impl Iterator<Item = &'a str>) -> String {
    const MAX_COUNT: usize = 10;
    let names: Vec<&str> = names.collect();
    match names.get(..MAX_COUNT) {
        _ if names.is_empty() => "none".to_owned(),
        Some(first) if names.len() > MAX_COUNT => format!("{}, … ({} in all)", first.join(", "), names.len()),
        _ => names.join(", "),
    }
}
