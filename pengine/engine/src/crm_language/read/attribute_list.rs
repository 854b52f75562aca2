//! Lists of attributes, such as `params ip=192.0.2.10 nic=eth0` (LANG section 3).

use super::reader::{CommandReader, Parsed};
use crate::cib::ElementId;
use crate::crm_language::error::{Failure, Problem};
use crate::crm_language::nearest;
use crate::crm_language::words::Word;

/// Words that end a list (LANG-17).
pub(super) const KEYWORDS: [&str; 9] =
    ["params", "meta", "utilization", "operations", "op", "op_params", "op_meta", "rule", "attributes"];

/// Meta-attributes that people write among the parameters of groups and clones (LANG-76).
const META_ATTRIBUTES: [&str; 9] = [
    "target-role",
    "is-managed",
    "clone-max",
    "clone-node-max",
    "interleave",
    "promotable",
    "globally-unique",
    "notify",
    "resource-stickiness",
];

/// A kind of list: its keyword and its XML element.
#[derive(Debug, Clone, Copy)]
pub(super) struct ListKind {
    pub keyword: &'static str,
    pub element: &'static str,
}

const fn kind(keyword: &'static str, element: &'static str) -> ListKind {
    ListKind { keyword, element }
}

pub(super) const META: ListKind = kind("meta", "meta_attributes");
const PARAMETERS: ListKind = kind("params", "instance_attributes");
const ATTRIBUTES: ListKind = kind("attributes", "instance_attributes");
const UTILIZATION: ListKind = kind("utilization", "utilization");

/// The lists of each command (LANG-16). The first one needs no keyword if it comes first (LANG-18).
pub(super) const OF_PRIMITIVES: &[ListKind] = &[PARAMETERS, META, UTILIZATION];
pub(super) const OF_CONTAINERS: &[ListKind] = &[PARAMETERS, META];
pub(super) const OF_NODES: &[ListKind] = &[ATTRIBUTES, UTILIZATION];
pub(super) const OF_ALERTS: &[ListKind] = &[ATTRIBUTES, META];
pub(super) const OF_OPERATIONS: &[ListKind] = &[kind("op_params", "instance_attributes"), kind("op_meta", "meta_attributes")];

impl CommandReader<'_> {
    /// Reads a list, if the next word begins one. Without keyword only the first list of a command can begin.
    pub fn next_list(&mut self, parent: ElementId, kinds: &[ListKind], is_first: bool, ends: &[&str]) -> Parsed<bool> {
        let Some(word) = self.peek() else { return Ok(false) };
        if let Some(kind) = kinds.iter().find(|kind| kind.keyword.eq_ignore_ascii_case(&word.text)) {
            self.next_keyword(kind.keyword);
            self.list(parent, kind.element, word, ends)?;
            return Ok(true);
        }
        let begins_list = word.text.eq_ignore_ascii_case("rule") || is_score(&word.text) || is_pair(&word.text, ends);
        match kinds.first().filter(|_| is_first && begins_list) {
            Some(kind) => self.list(parent, kind.element, word, ends).map(|_| true),
            None => Ok(false),
        }
    }

    /// Reads the content of a list.
    pub fn list(&mut self, parent: ElementId, element: &str, start: &Word, ends: &[&str]) -> Parsed<ElementId> {
        let list = self.add(parent, element, start);
        if let Some(id) = self.next_after("$id-ref=") {
            self.tree.set(list, "id-ref", id);
            return Ok(list);
        }
        if let Some(id) = self.next_after("$id=") {
            self.tree.set(list, "id", id);
        }
        if let Some(score) = self.next_if(is_score) {
            self.tree.set(list, "score", score.text.trim_end_matches(':'));
        }
        self.rules_and_pairs(list, ends)?;
        Ok(list)
    }

    /// Reads the rules of a list, then its pairs.
    pub fn rules_and_pairs(&mut self, list: ElementId, ends: &[&str]) -> Parsed<()> {
        while let Some(word) = self.next_keyword("rule") {
            self.rule(list, word)?;
        }
        while let Some(word) = self.next_if(|word| is_pair(word, ends)) {
            if word.text.starts_with('#') && !word.text.contains('=') {
                return Err(Failure::new(Problem::CommentBehindCommand, word.span.clone()));
            }
            self.pair(list, word);
        }
        Ok(())
    }

    /// Adds a pair (LANG-21).
    fn pair(&mut self, list: ElementId, word: &Word) {
        let pair = self.add(list, "nvpair", word);
        if let Some(reference) = word.text.strip_prefix('@') {
            let (id, name) = reference.split_once(':').map_or((reference, None), |(id, name)| (id, Some(name)));
            self.tree.set(pair, "id-ref", id);
            if let Some(name) = name {
                self.tree.set(pair, "name", name);
            }
            return;
        }
        let (name, value) = word.text.split_once('=').map_or((word.text.as_str(), None), |(name, value)| (name, Some(value)));
        let name = match name.strip_prefix('$') {
            Some(shared) => {
                let (id, name) = shared.split_once(':').unwrap_or((shared, shared));
                self.tree.set(pair, "id", id);
                name
            }
            None => name,
        };
        self.tree.set(pair, "name", name);
        match value {
            Some(value) if name == "target-role" => self.tree.set(pair, "value", self.language.dialect.role(value)),
            Some(value) => self.tree.set(pair, "value", value),
            None => {
                if let Some(keyword) = nearest(name, KEYWORDS.into_iter()) {
                    self.warn(Problem::SuspiciousName { word: name.to_owned(), keyword }, word);
                }
            }
        }
        if value.is_some_and(crate::base::spelling::has_typographic_quotes) {
            self.warn(Problem::TypographicQuotes, word);
        }
        self.warn_about_name(list, name, word);
    }

    fn warn_about_name(&mut self, list: ElementId, name: &str, word: &Word) {
        let list = self.tree.get(list);
        if list.name() != "instance_attributes" {
            return;
        }
        let owner = list.parent().map(|owner| owner.name()).unwrap_or_default();
        if name == "description" && matches!(owner, "primitive" | "template" | "group" | "clone" | "master") {
            self.warn(Problem::LateDescription, word);
        } else if META_ATTRIBUTES.contains(&name) && matches!(owner, "group" | "clone" | "master") {
            self.warn(Problem::MetaAmongParameters { name: name.to_owned() }, word);
        }
    }
}

/// Whether a word is a score: it ends in a colon (LANG-14).
pub(super) fn is_score(word: &str) -> bool {
    word.len() > 1 && word.ends_with(':') && !word.contains(['=', '@'])
}

/// Whether a word is a pair of a list (LANG-17).
fn is_pair(word: &str, ends: &[&str]) -> bool {
    let is_end = |end: &&str| end.eq_ignore_ascii_case(word);
    match word.split_once('=') {
        Some((name, _)) => !name.is_empty() && !matches!(name, "$id" | "$id-ref"),
        None if word.starts_with('@') => word.len() > 1,
        None => !word.is_empty() && !word.contains(':') && !KEYWORDS.iter().any(is_end) && !ends.iter().any(is_end),
    }
}
