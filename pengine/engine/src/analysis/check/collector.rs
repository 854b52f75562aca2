//! The document that is checked, with the findings so far.

use roxmltree::{Attribute, Document, Node};
use rustc_hash::{FxHashMap, FxHashSet};

use super::{Code, Finding, Findings, Place};
use crate::base::spelling::{nearest, nearest_of_few, suggestion};
use crate::model::Severity;

/// The maximum number of suggestions for unknown names. It limits the time for documents with many of them.
const MAX_SUGGESTIONS: u32 = 100;

/// Collects findings, and finds their places in the text.
pub(super) struct FindingCollector<'d> {
    text: &'d str,
    root: Node<'d, 'd>,
    /// The offset at which each line begins.
    lines: Vec<usize>,
    by_id: FxHashMap<&'d str, Node<'d, 'd>>,
    findings: Vec<Finding>,
    /// The elements of the warnings that are typos, by the beginnings of their places.
    typos: FxHashMap<(usize, Code), Node<'d, 'd>>,
    /// How many more suggestions are made.
    suggestions_left: u32,
}

impl<'d> FindingCollector<'d> {
    pub(super) fn new(document: &'d Document<'d>) -> Self {
        let text = document.input_text();
        let lines = std::iter::once(0).chain(text.match_indices('\n').map(|(at, _)| at + 1)).collect();
        let root = document.root_element();
        let (by_id, findings) = (FxHashMap::default(), Vec::new());
        let mut collector =
            Self { text, root, lines, by_id, findings, typos: FxHashMap::default(), suggestions_left: MAX_SUGGESTIONS };
        for element in collector.configuration().filter(|&element| defines_id(element)) {
            if let Some(id) = element.attribute("id") {
                collector.by_id.entry(id).or_insert(element);
            }
        }
        collector
    }

    /// The `cib` element.
    pub(super) fn root(&self) -> Node<'d, 'd> {
        self.root
    }

    /// The elements of the configuration.
    pub(super) fn configuration(&self) -> impl Iterator<Item = Node<'d, 'd>> + use<'d> {
        let sections = self.root.children().filter(|child| child.has_tag_name("configuration"));
        sections.flat_map(|section| section.descendants()).filter(Node::is_element)
    }

    /// The elements with a name.
    pub(super) fn named(&self, name: &'d str) -> impl Iterator<Item = Node<'d, 'd>> + use<'d> {
        self.configuration().filter(move |element| element.has_tag_name(name))
    }

    /// The first element that defines an id.
    pub(super) fn element(&self, id: &str) -> Option<Node<'d, 'd>> {
        self.by_id.get(id).copied()
    }

    /// Whether the document says that it follows no schema.
    pub(super) fn follows_no_schema(&self) -> bool {
        self.root.attribute("validate-with") == Some("none")
    }

    /// Whether the document follows a schema since Pacemaker 1.1.12. Older ones have other elements and values.
    pub(super) fn follows_modern_schema(&self) -> bool {
        let version = self.root.attribute("validate-with").and_then(|schema| schema.strip_prefix("pacemaker-"));
        version.is_some_and(|version| !version.starts_with(['0', '1']))
    }

    /// Whether the document follows a schema before 3.0, whose upgrade moves old settings to their present places.
    pub(super) fn is_upgraded(&self) -> bool {
        let version = self.root.attribute("validate-with").and_then(|schema| schema.strip_prefix("pacemaker-"));
        version.is_some_and(|version| version.starts_with(['0', '1', '2']))
    }

    /// Where the errors begin that were found so far.
    pub(super) fn places_of_errors(&self) -> FxHashSet<usize> {
        self.findings
            .iter()
            .filter(|finding| finding.severity == Severity::Error)
            .map(|finding| finding.place.span.start)
            .collect()
    }

    /// Suggests a name for an unknown one, as the end of a message.
    pub(super) fn suggest<'n>(&mut self, name: &str, known: impl Iterator<Item = &'n str>) -> String {
        suggestion(self.may_suggest().then(|| nearest(name, known)).flatten())
    }

    /// The name that an unknown one probably stands for, among the few that the cluster has.
    pub(super) fn meant_among<'n>(&mut self, name: &str, known: impl Iterator<Item = &'n str>) -> Option<&'n str> {
        self.may_suggest().then(|| nearest_of_few(name, known)).flatten()
    }

    fn may_suggest(&mut self) -> bool {
        let is_allowed = self.suggestions_left > 0;
        self.suggestions_left = self.suggestions_left.saturating_sub(1);
        is_allowed
    }

    /// Adds a finding about an attribute's value, or about the element if it has no such attribute.
    pub(super) fn note(&mut self, code: Code, element: Node<'d, 'd>, attribute: &str, message: String) {
        let place = self.value_place(element, attribute);
        self.push(code, element, place, message, None);
    }

    /// Like [`Self::note`], for a mild case of an error.
    pub(super) fn warn(&mut self, code: Code, element: Node<'d, 'd>, attribute: &str, message: String) {
        self.note(code, element, attribute, message);
        self.findings.last_mut().into_iter().for_each(|finding| finding.severity = Severity::Warning);
    }

    /// Like [`Self::warn`], for what nobody writes on purpose. A change that writes it is refused.
    pub(super) fn typo(&mut self, code: Code, element: Node<'d, 'd>, attribute: &str, message: String) {
        self.warn(code, element, attribute, message);
        self.typos.insert((self.value_place(element, attribute).span.start, code), element);
    }

    /// Warns of an unknown name. It is a typo if a known one is similar.
    pub(super) fn unknown(&mut self, code: Code, (element, attribute): (Node<'d, 'd>, &str), message: &str, meant: Option<&str>) {
        let add = if meant.is_some() { Self::typo } else { Self::warn };
        add(self, code, element, attribute, format!("{message}{}", suggestion(meant)));
    }

    /// Adds a finding about the name of an attribute.
    pub(super) fn note_attribute(&mut self, code: Code, element: Node<'d, 'd>, attribute: &Attribute<'d, 'd>, message: String) {
        let place = self.place(attribute.range_qname());
        self.push(code, element, place, message, None);
    }

    /// Adds a finding about an element and a related one.
    pub(super) fn note_pair(&mut self, code: Code, element: Node<'d, 'd>, (other, label): (Node<'d, 'd>, &str), message: String) {
        let related = (self.element_place(other), label.to_owned());
        let place = self.element_place(element);
        self.push(code, element, place, message, Some(related));
    }

    fn push(&mut self, code: Code, element: Node<'d, 'd>, place: Place, message: String, related: Option<(Place, String)>) {
        let owner = element.ancestors().find_map(|at| at.attribute("id"));
        let id = owner.map(str::to_owned);
        // Without a schema, no cluster refuses an unknown attribute.
        let severity =
            if code == Code::UnknownAttribute && self.follows_no_schema() { Severity::Warning } else { code.severity() };
        self.findings.push(Finding { code, severity, message, id, place, related });
    }

    pub(super) fn value_place(&self, element: Node<'d, 'd>, attribute: &str) -> Place {
        match element.attribute_node(attribute) {
            Some(attribute) => self.place(attribute.range_value()),
            None => self.element_place(element),
        }
    }

    /// The place of an element's start tag.
    fn element_place(&self, element: Node<'d, 'd>) -> Place {
        let start = element.range().start;
        let name_end = start + 1 + element.tag_name().name().len();
        let end = element.attributes().next_back().map_or(name_end, |last| last.range().end);
        self.place(start..end)
    }

    fn place(&self, span: std::ops::Range<usize>) -> Place {
        let line = self.lines.partition_point(|&start| start <= span.start);
        let start = self.lines.get(line.saturating_sub(1)).copied().unwrap_or_default();
        let before = self.text.get(start..span.start).unwrap_or_default();
        let number = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
        Place { line: number(line), column: number(before.chars().count() + 1), span }
    }

    /// Like [`Self::finish`]. Each typo comes with its element.
    pub(super) fn finish_with_typos(mut self) -> Vec<(Finding, Option<Node<'d, 'd>>)> {
        let typos = std::mem::take(&mut self.typos);
        let with_typo = |finding: Finding| {
            let element = typos.get(&(finding.place.span.start, finding.code)).copied();
            (finding, element)
        };
        self.finish().findings.into_iter().map(with_typo).collect()
    }

    /// The findings in the order of the text.
    pub(super) fn finish(mut self) -> Findings {
        self.findings.sort_by(|a, b| (a.place.span.start, a.code, &a.message).cmp(&(b.place.span.start, b.code, &b.message)));
        self.findings.dedup();
        Findings { findings: self.findings }
    }
}

/// Whether an element's `id` defines an id that has to be unique, and isn't a reference.
pub(super) fn defines_id(element: Node<'_, '_>) -> bool {
    let is_reference = match element.tag_name().name() {
        "resource_ref" | "obj_ref" | "role_ref" => true,
        "role" => element.parent_element().is_some_and(|parent| parent.tag_name().name().starts_with("acl_")),
        _ => false,
    };
    // The id of a node comes from the cluster's communication layer.
    !is_reference && !element.has_tag_name("node")
}
