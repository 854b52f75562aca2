//! The names that a scenario may use. A misspelt one would make many expectations true.

use std::collections::{BTreeMap, BTreeSet};

use pengine::Cib;
use pengine::cib::edit::{is_resource, pairs_named};
use pengine::cib::{ElementRef, is_true};
use pengine::record::{configured_remotes, is_made_for};

use super::objection::{Mistake, Objection, name_hint};
use super::step::Word;
use crate::core::configured_nodes;

/// The attributes that the scheduler reads without a rule.
const BUILT_IN: [&str; 4] = ["standby", "maintenance", "terminate", "site-name"];

#[derive(Debug, Clone, Default)]
pub(super) struct Names {
    /// The nodes that have a vote.
    pub nodes: BTreeSet<String>,
    /// The remote, guest and bundle nodes, and whether a resource launches them.
    pub remotes: BTreeMap<String, bool>,
    /// The container of each bundle node.
    pub containers: BTreeMap<String, String>,
    /// Removed resources stay here, so that a scenario can expect their stop.
    resources: BTreeMap<String, Resource>,
    tickets: BTreeSet<String>,
    attributes: BTreeSet<String>,
}

#[derive(Debug, Clone)]
struct Resource {
    primitives: Vec<String>,
    /// The containers of its nodes, if it is a bundle.
    containers: Vec<String>,
    is_promotable: bool,
}

impl Names {
    /// Takes the names of a new configuration.
    pub fn learn(&mut self, cib: &Cib) {
        let elements = || cib.root().child("configuration").into_iter().flat_map(ElementRef::descendants);
        let values = |name| elements().filter_map(move |element| element.attr(name)).map(str::to_owned);
        self.nodes = configured_nodes(cib).filter_map(|node| node.attr("uname")).map(str::to_owned).collect();
        let remotes = configured_remotes(cib.root());
        self.remotes = remotes.iter().map(|remote| (remote.name.clone(), remote.is_guest)).collect();
        self.nodes.retain(|node| !self.remotes.contains_key(node));
        self.containers.extend(remotes.into_iter().filter_map(|remote| Some((remote.name, remote.container?))));
        self.tickets.extend(values("ticket"));
        self.attributes.extend(["attribute", "score-attribute", "node-attribute"].into_iter().flat_map(values));
        let resources = elements().filter(|element| is_resource(element.name()));
        self.resources
            .extend(resources.filter_map(|element| Some((element.id()?.to_owned(), Resource::of(element, &self.containers)))));
    }

    /// Adds what only a question may name: the roles of any clone. It may just lack `promotable`.
    pub fn learn_possible(&mut self, cib: &Cib) {
        let all = cib.resources().into_iter().flat_map(ElementRef::descendants);
        let cloned =
            all.filter(|at| std::iter::successors(Some(*at), |at| at.parent()).any(|at| matches!(at.name(), "clone" | "bundle")));
        for id in cloned.filter_map(ElementRef::id) {
            self.resources.entry(id.to_owned()).and_modify(|resource| resource.is_promotable = true);
        }
    }

    pub fn node<'t>(&self, word: Word<'t>) -> Result<&'t str, Objection> {
        let is_known = self.nodes.contains(word.text) || self.remotes.contains_key(word.text);
        if is_known { Ok(word.text) } else { Err(unknown("node", word, self.nodes.iter().chain(self.remotes.keys()))) }
    }

    pub fn all_nodes<'t>(&self, words: &[Word<'t>]) -> Result<BTreeSet<&'t str>, Objection> {
        words.iter().map(|&word| self.node(word)).collect()
    }

    pub fn optional_node<'t>(&self, word: Option<Word<'t>>) -> Result<Option<&'t str>, Objection> {
        word.map(|word| self.node(word)).transpose()
    }

    /// Whether a word that may name a resource or a node names a node.
    pub fn is_node(&self, word: Word<'_>) -> Result<bool, Objection> {
        match (self.resources.contains_key(word.text), self.nodes.contains(word.text)) {
            // A connection has the name of its node.
            _ if self.remotes.contains_key(word.text) => Ok(true),
            (false, false) => Err(unknown("resource or node", word, self.resources.keys().chain(&self.nodes))),
            (is_resource, _) => Ok(!is_resource),
        }
    }

    /// The primitives that a resource consists of.
    pub fn primitives(&self, word: Word<'_>) -> Result<&[String], Objection> {
        let resource = self.resources.get(word.text).filter(|resource| !resource.primitives.is_empty());
        resource.map(|resource| &resource.primitives[..]).ok_or_else(|| unknown("resource", word, self.resources.keys()))
    }

    /// The same for a resource that must have roles.
    pub fn promotable_primitives(&self, word: Word<'_>) -> Result<&[String], Objection> {
        let primitives = self.primitives(word)?;
        let is_promotable = self.resources.get(word.text).is_some_and(|resource| resource.is_promotable);
        if is_promotable { Ok(primitives) } else { Err(Mistake::NotPromotable(word.to_string()).at(word.span())) }
    }

    /// The containers of a bundle. Other resources have none.
    pub fn containers_of(&self, word: Word<'_>) -> &[String] {
        self.resources.get(word.text).map_or(&[], |resource| &resource.containers)
    }

    pub fn ticket<'t>(&self, word: Word<'t>) -> Result<&'t str, Objection> {
        if self.tickets.contains(word.text) { Ok(word.text) } else { Err(unknown("ticket", word, self.tickets.iter())) }
    }

    pub fn attribute<'t>(&self, word: Word<'t>) -> Result<&'t str, Objection> {
        let name = word.text;
        let is_score = name.strip_prefix("master-").is_some_and(|resource| self.resources.contains_key(resource));
        if self.attributes.contains(name) || BUILT_IN.contains(&name) || name.starts_with("#health") || is_score {
            return Ok(name);
        }
        let hint = name_hint(name, self.attributes.iter().map(String::as_str));
        Err(Mistake::UnusedAttribute { name: name.to_owned(), hint }.at(word.span()))
    }
}

impl Resource {
    fn of(element: ElementRef<'_>, containers: &BTreeMap<String, String>) -> Self {
        let primitives = element.descendants().filter(|below| below.name() == "primitive").filter_map(ElementRef::id);
        let is_promotable = std::iter::successors(Some(element), |at| at.parent()).any(|at| {
            let mut settings = pairs_named(at, "meta_attributes", "promotable").filter_map(|pair| pair.attr("value"));
            let has_primaries = |runtime: ElementRef<'_>| {
                runtime.attr("promoted-max").or(runtime.attr("masters")).is_some_and(|count| count != "0")
            };
            match at.name() {
                "clone" => settings.any(is_true),
                "bundle" => at.children().any(has_primaries),
                name => name == "master",
            }
        });
        let containers = containers.values().filter(|container| element.name() == "bundle" && is_made_for(container, element));
        Self { primitives: primitives.map(str::to_owned).collect(), containers: containers.cloned().collect(), is_promotable }
    }
}

fn unknown<'n>(what: &'static str, word: Word<'_>, known: impl Iterator<Item = &'n String> + Clone) -> Objection {
    Mistake::Unknown { what, name: word.to_string(), hint: name_hint(word.text, known.map(String::as_str)) }.at(word.span())
}
