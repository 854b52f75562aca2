//! A CIB that can be changed and saved.

use super::document::{check_root, parse_tree};
use super::write::{write_comments, write_without};
use super::{CibError, ElementId, ElementRef, Tree, write_xml};

/// A CIB as it is written. It keeps its schema, unlike a [`Cib`](super::Cib), so that the program that wrote it can read it again.
#[derive(Debug, Clone)]
pub struct EditableCib {
    tree: Tree,
    root: ElementId,
}

impl EditableCib {
    /// Parses a document.
    ///
    /// # Errors
    ///
    /// See [`CibError`].
    pub fn parse(text: &str) -> Result<Self, CibError> {
        let (tree, root) = parse_tree(text.to_owned())?;
        check_root(tree.get(root))?;
        Ok(Self { tree, root })
    }

    /// Makes a CIB without nodes and resources.
    #[must_use]
    pub fn empty(schema: &str) -> Self {
        let mut tree = Tree::default();
        let root = tree.add_root("cib");
        let versions = [
            ("validate-with", schema),
            ("crm_feature_set", super::FEATURE_SET),
            ("epoch", "1"),
            ("num_updates", "0"),
            ("admin_epoch", "0"),
        ];
        versions.iter().for_each(|(name, value)| tree.set(root, name, value));
        let configuration = tree.add_child(root, "configuration");
        for section in ["crm_config", "nodes", "resources", "constraints"] {
            tree.add_child(configuration, section);
        }
        tree.add_child(root, "status");
        Self { tree, root }
    }

    /// The same document, with the newest schema.
    #[cfg(feature = "configure")]
    pub(crate) fn of(cib: super::Cib) -> Self {
        let (tree, root) = cib.into_tree();
        Self { tree, root }
    }

    /// The reverse of [`Self::of`].
    #[cfg(feature = "configure")]
    pub(crate) fn into_cib(self) -> super::Cib {
        super::Cib::of_tree(self.tree, self.root)
    }

    /// Returns the `cib` element.
    #[must_use]
    pub fn root(&self) -> ElementRef<'_> {
        self.tree.get(self.root)
    }

    /// Returns the element with this id in the tree.
    #[must_use]
    pub fn element(&self, id: ElementId) -> ElementRef<'_> {
        self.tree.get(id)
    }

    /// Returns the schema that the document follows.
    #[must_use]
    pub fn schema(&self) -> &str {
        self.root().attr("validate-with").unwrap_or_default()
    }

    /// Returns a section of the configuration, such as `resources`. `configuration` is the configuration itself.
    #[must_use]
    pub fn section(&self, name: &str) -> Option<ElementRef<'_>> {
        let configuration = self.root().child("configuration")?;
        if name == "configuration" { Some(configuration) } else { configuration.child(name) }
    }

    /// Returns the elements of the document for changes.
    pub fn tree_mut(&mut self) -> &mut Tree {
        &mut self.tree
    }

    /// Returns a section of the configuration. Adds it if it is missing.
    pub fn section_mut(&mut self, name: &str) -> ElementId {
        super::edit::section(&mut self.tree, self.root, name)
    }

    /// Writes the document as text, with its comments.
    #[must_use]
    pub fn to_xml(&self) -> String {
        let mut text = String::new();
        write_comments(&mut text, self.root().comments_before(), 0);
        text.push_str(&write_xml(self.root()));
        text
    }

    /// Writes the document without its status section, which a cluster ignores in a new configuration. That section grows with
    /// nodes times resources.
    #[must_use]
    pub fn to_xml_without_status(&self) -> String {
        let mut text = String::new();
        write_comments(&mut text, self.root().comments_before(), 0);
        let is_status = |element: ElementRef<'_>| {
            element.name() == "status" && element.parent().is_some_and(|above| above.element_id() == self.root)
        };
        write_without(&mut text, self.root(), &is_status);
        text
    }
}
