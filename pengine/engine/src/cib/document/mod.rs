//! The type [`Cib`]: a parsed document and an index of its sections and ids.

mod catalog;
mod error;
mod open_element;
mod parts;
#[cfg(feature = "check")]
mod patch;
#[cfg(feature = "check")]
mod piece_index;
mod time_zone;
mod unique_ids;

use std::cmp::Ordering;
use std::hash::BuildHasher;
use std::sync::{Arc, OnceLock};

use roxmltree::{Document, ParsingOptions};
use rustc_hash::{FxBuildHasher, FxHashMap};
use smol_str::SmolStr;

use super::storable::with_repaired_status;
use super::upgrade::{Schema, upgrade};
use super::{ElementId, ElementRef, FEATURE_SET, Tree, compare_versions};
use crate::base::passes;
use catalog::HistoryCatalog;
pub use error::CibError;
use open_element::line_and_column;
#[cfg(feature = "check")]
pub use patch::Patch;
#[cfg(feature = "check")]
pub use piece_index::{PieceIndex, Reach};
pub use time_zone::TIME_ZONE;

/// Far more than any real document has, so that a hostile one can't fill the memory.
const MAX_NODES: u32 = 20_000_000;

/// A cluster information base: the XML document with the configuration and the state of a cluster.
#[derive(Debug, Clone)]
pub struct Cib {
    tree: Tree,
    root: ElementId,
    notes: Vec<String>,
    upgraded_from: Option<String>,
    sections: Sections,
    /// Built on first use, because few documents refer to elements by id.
    ids: OnceLock<IdIndex>,
    catalog: HistoryCatalog,
    /// The offset from UTC of the time that a user asks about, in seconds.
    pub(super) given_offset: Option<i64>,
    /// In an excerpt whose nodes offer only the room that other resources leave: these resources, by the names of the nodes.
    pub(crate) occupants: Option<Arc<FxHashMap<String, Vec<Occupant>>>>,
}

/// A primitive that takes some of a capacity.
#[derive(Debug, Clone)]
pub(crate) struct Occupant {
    pub primitive: SmolStr,
    pub capacity: SmolStr,
    pub amount: u64,
}

/// Parses an XML text that has no document type declaration.
pub(crate) fn parse_document(text: &str) -> Result<Document<'_>, CibError> {
    let options = ParsingOptions { allow_dtd: false, nodes_limit: MAX_NODES, ..ParsingOptions::default() };
    Document::parse_with_options(text, options).map_err(|error| CibError::of_parser(&error, text))
}

/// Parses an XML text that has no document type declaration.
pub(crate) fn parse_tree(text: String) -> Result<(Tree, ElementId), CibError> {
    passes::count(|passes| passes.parsed_bytes += text.len());
    if has_too_many_tags(&text) {
        return Err(CibError::TooManyNodes);
    }
    let (mut tree, root) = match Tree::from_ordinary_text(&text) {
        Some(read) => read,
        None => match parse_document(&text) {
            Ok(document) => Tree::from_document(&document),
            // A repaired text needs no second repair, so this ends.
            Err(error) => return parse_tree(with_repaired_status(&text).ok_or(error)?),
        },
    };
    tree.adopt_text(text);
    Ok((tree, root))
}

/// The parser would find that out only after it has built all those nodes. A text of a usual size isn't even looked at.
fn has_too_many_tags(text: &str) -> bool {
    let most = MAX_NODES as usize;
    text.len() > most * "<a/>".len() && text.split('<').skip(1).filter(|tag| !tag.starts_with('/')).nth(most).is_some()
}

/// Makes sure that a parsed document is a CIB. Returns its schema.
pub(super) fn check_root(root: ElementRef<'_>) -> Result<Schema, CibError> {
    let schema = root.attr("validate-with");
    if root.name() == "cib"
        && let Some(schema) = schema.and_then(Schema::parse)
    {
        return Ok(schema);
    }
    let before = root.text_before();
    let (line, column) = line_and_column(before, before.len());
    Err(if root.name() == "cib" {
        CibError::UnknownSchema { schema: schema.map(str::to_owned), line, column }
    } else {
        CibError::NoCibElement { name: root.name().to_owned(), line, column }
    })
}

impl Cib {
    /// Makes this a copy of another CIB. The memory is used again, which is much faster than new memory.
    pub(crate) fn copy_from(&mut self, source: &Self) {
        let Self { tree, root, notes, upgraded_from, sections, ids, catalog, given_offset, occupants } = source;
        self.catalog.clone_from(catalog);
        (self.given_offset, self.occupants) = (*given_offset, occupants.clone());
        self.upgraded_from.clone_from(upgraded_from);
        self.tree.clone_from(tree);
        self.root = *root;
        self.notes.clone_from(notes);
        self.sections.clone_from(sections);
        self.ids.clone_from(ids);
    }

    /// Parses a document of at most 20 million XML nodes, and upgrades it to the newest schema.
    ///
    /// # Errors
    ///
    /// See [`CibError`].
    pub fn parse(text: impl Into<String>) -> Result<Self, CibError> {
        let (mut tree, root) = parse_tree(text.into())?;
        let schema = check_root(tree.get(root))?;
        let is_old = matches!(schema, Schema::Before3 | Schema::Before4);
        let upgraded_from = tree.get(root).attr("validate-with").filter(|_| is_old).map(str::to_owned);
        let mut notes = Vec::new();
        upgrade(&mut tree, root, schema, &mut notes);
        // A document without status section gets an empty one: nothing is known about the state of the cluster (CIB-3).
        if tree.get(root).child("status").is_none() {
            tree.add_child(root, "status");
        }
        Ok(Self { notes, upgraded_from, ..Self::of_tree(tree, root) })
    }

    /// Makes a CIB of a tree that has the newest schema.
    pub(crate) fn of_tree(tree: Tree, root: ElementId) -> Self {
        let sections = Sections::of(tree.get(root));
        let (notes, ids, catalog) = Default::default();
        Self { tree, root, notes, upgraded_from: None, sections, ids, catalog, given_offset: None, occupants: None }
    }

    /// The tree, and its root.
    #[cfg(feature = "configure")]
    pub(super) fn into_tree(self) -> (Tree, ElementId) {
        (self.tree, self.root)
    }

    /// Returns the schema of the text that was parsed, if that was an older one.
    #[must_use]
    pub fn upgraded_from(&self) -> Option<&str> {
        self.upgraded_from.as_deref()
    }

    /// Returns the `cib` element.
    #[must_use]
    pub fn root(&self) -> ElementRef<'_> {
        self.tree.get(self.root)
    }

    /// Returns the element with this id. An id of another document gives an unrelated element, or one without name and content.
    #[must_use]
    pub fn element(&self, id: ElementId) -> ElementRef<'_> {
        self.tree.get(id)
    }

    /// Returns the document for changes. Only change attributes and the status section: the index of sections and ids stays as it is.
    pub fn tree_mut(&mut self) -> &mut Tree {
        &mut self.tree
    }

    /// Returns the section with this name: a child of `cib` or of `configuration`. Returns `None` if there are several (CIB-24, CIB-26).
    #[must_use]
    pub fn section(&self, name: &str) -> Option<ElementRef<'_>> {
        let section = self.sections.by_name.get(name).copied().flatten().map(|id| self.tree.get(id))?;
        // A program may have replaced the whole status section.
        let is_replaced = name == "status" && section.parent().is_none();
        if is_replaced { self.root().child(name) } else { Some(section) }
    }

    /// Makes [`section`](Self::section) find the sections that were added since the document was read.
    pub(crate) fn index_sections(&mut self) {
        self.sections = Sections::of(self.root());
    }

    /// Returns the element `configuration/resources`.
    #[must_use]
    pub fn resources(&self) -> Option<ElementRef<'_>> {
        self.root().child("configuration")?.child("resources")
    }

    /// Returns the option `cluster-name`, if it is set.
    #[doc(hidden)]
    #[must_use]
    pub fn cluster_name(&self) -> Option<&str> {
        let options = self.section("crm_config")?.descendants();
        let mut names =
            options.filter(|option| option.attr("name") == Some("cluster-name")).filter_map(|option| option.attr("value"));
        names.next().filter(|name| !name.is_empty())
    }

    /// Returns the element with this name and id, if the document has exactly one (CIB-41).
    #[must_use]
    pub fn find_unique(&self, name: &str, id: &str) -> Option<ElementRef<'_>> {
        self.ids.get_or_init(|| IdIndex::of(self.root())).find(&self.tree, name, id)
    }

    /// Whether the document has a newer feature set than this library. The scheduler ignores the content of such a document (CIB-7).
    #[must_use]
    pub fn is_too_new(&self) -> bool {
        let feature_set = self.root().attr("crm_feature_set");
        feature_set.is_some_and(|feature_set| compare_versions(feature_set, FEATURE_SET) == Ordering::Greater)
    }

    /// Returns the messages from the upgrade for the user, one line each (CIB-11, CIB-16, CIB-18).
    #[must_use]
    pub fn notes(&self) -> &[String] {
        &self.notes
    }

    /// Writes the document as text, indented by two spaces per level (GRAPH-33, GRAPH-34). Comments are kept.
    #[must_use]
    pub fn to_xml(&self) -> String {
        self.to_xml_without(|_| false)
    }
}

/// Returns the `cib` element and all elements below it, but not the content of the status section. That is by far the largest part of a
/// CIB, and holds no targets of references.
pub(super) fn configuration(root: ElementRef<'_>) -> impl Iterator<Item = ElementRef<'_>> {
    let below = root.children().flat_map(|child| {
        let inside = (child.name() != "status").then(|| child.descendants().skip(1));
        std::iter::once(child).chain(inside.into_iter().flatten())
    });
    std::iter::once(root).chain(below)
}

/// Maps the name of each section to its element, or to `None` if there are several sections with this name.
#[derive(Debug, Clone, Default)]
struct Sections {
    by_name: FxHashMap<String, Option<ElementId>>,
}

impl Sections {
    fn of(root: ElementRef<'_>) -> Self {
        let mut sections = Self::default();
        // A deeper element is no section, or whoever may write any part of a document could add alerts to it.
        let inner = root.children_named("configuration").flat_map(ElementRef::children);
        for element in std::iter::once(root).chain(root.children()).chain(inner) {
            match sections.by_name.get_mut(element.name()) {
                Some(known) => *known = None,
                None => {
                    sections.by_name.insert(element.name().to_owned(), Some(element.element_id()));
                }
            }
        }
        sections
    }
}

/// Finds elements by name and id. The entries are sorted by a hash of both.
#[derive(Debug, Clone)]
pub(super) struct IdIndex {
    by_hash: Vec<(u64, ElementId)>,
}

impl IdIndex {
    pub(super) fn of(root: ElementRef<'_>) -> Self {
        let with_id = configuration(root).filter_map(|element| Some((element, element.id()?)));
        let mut by_hash: Vec<_> = with_id.map(|(element, id)| (hash(element.name(), id), element.element_id())).collect();
        by_hash.sort_unstable();
        Self { by_hash }
    }

    pub(super) fn find<'t>(&self, tree: &'t Tree, name: &str, id: &str) -> Option<ElementRef<'t>> {
        let wanted = hash(name, id);
        let start = self.by_hash.partition_point(|(hash, _)| *hash < wanted);
        let candidates = self.by_hash.iter().skip(start).take_while(|(hash, _)| *hash == wanted);
        let mut found = candidates
            .map(|&(_, element)| tree.get(element))
            .filter(|element| element.name() == name && element.id() == Some(id));
        found.next().filter(|_| found.next().is_none())
    }
}

fn hash(name: &str, id: &str) -> u64 {
    FxBuildHasher.hash_one((name, id))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn cib(inside: &str) -> Cib {
        Cib::parse(format!("<cib validate-with='pacemaker-4.0'>{inside}</cib>")).unwrap()
    }

    #[test]
    fn errors_say_where_and_what() {
        let message = |text: &str| Cib::parse(text).unwrap_err().to_string();
        assert!(message("<cib>\n  <a></b>\n</cib>").starts_with("line 2, column "));
        assert!(message("\n<!DOCTYPE cib [<!ENTITY a 'b'>]><cib/>").starts_with("line 2, column 1: a document type"));
        assert!(message("\n <crm/>").starts_with("line 2, column 2: a CIB begins with a <cib> element"));
        assert!(message("<cib/>").contains("no validate-with attribute"));
        for page in ["<!doctype HTML>\n<p>", "<html><br></html>", "<html/>"] {
            assert!(message(page).ends_with("it is a web page; download the file itself"), "{}", message(page));
        }
        for unknown in ["pacemaker-1.1", "pacemaker-3.11", "pacemaker-3.010", "pacemaker-5.0", "Pacemaker-3.0", ""] {
            let error = Cib::parse(format!("<cib validate-with='{unknown}'/>")).unwrap_err();
            let (line, column) = (1, 1);
            assert_eq!(error, CibError::UnknownSchema { schema: Some(unknown.to_owned()), line, column });
        }
    }

    #[test]
    fn a_missing_status_is_added() {
        let cib = cib("<configuration/>");
        assert!(cib.section("status").is_some());
        assert_eq!(cib.to_xml().lines().nth(2), Some("  <status/>"));
    }

    #[test]
    fn a_section_is_used_only_if_it_is_unique() {
        let cib = cib("<configuration><op_defaults/><op_defaults/><tags/></configuration><status><nodes/></status>");
        assert!(cib.section("op_defaults").is_none());
        assert!(cib.section("tags").is_some());
        assert!(cib.section("nodes").is_none());
        assert!(cib.resources().is_none());
    }

    #[test]
    fn a_nested_element_neither_is_a_section_nor_hides_one() {
        let cib = cib("<configuration><crm_config><x><alerts/><constraints/></x></crm_config><constraints/></configuration>");
        assert!(cib.section("alerts").is_none());
        assert_eq!(cib.section("constraints").and_then(ElementRef::parent).map(ElementRef::name), Some("configuration"));
    }

    #[test]
    fn ids_are_found_if_they_are_unique_for_their_element() {
        let cib = cib("<a id='1'/><b id='1'/><b id='2'/><b id='2'/><b id=''/><status><c id='3'/></status>");
        assert_eq!(cib.find_unique("b", "1").map(ElementRef::name), Some("b"));
        for (name, id) in [("b", "2"), ("b", ""), ("c", "1"), ("c", "3")] {
            assert!(cib.find_unique(name, id).is_none(), "{name} {id}");
        }
    }

    #[test]
    fn newer_feature_sets_are_detected() {
        let is_too_new = |version: &str| {
            let text = format!("<cib validate-with='none' crm_feature_set='{version}'/>");
            Cib::parse(&text).unwrap().is_too_new()
        };
        assert!(is_too_new("4.0.0") && is_too_new("3.20.6"));
        assert!(!is_too_new("3.20.5") && !is_too_new("3.9") && !is_too_new("") && !cib("").is_too_new());
    }
}
