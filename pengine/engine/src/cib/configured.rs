//! A resource as the configuration defines it, with its template, its references and the defaults resolved.
//!
//! The scheduler has a reader of its own, which also evaluates rules. All other code asks this one, so that two spellings of a
//! configuration get the same answer.

use std::cmp::Reverse;

use super::edit::is_resource;
use super::{ElementRef, HealthWords, Score};

/// A primitive, template, group, clone or bundle.
#[derive(Debug, Clone, Copy)]
pub struct ConfiguredResource<'c> {
    element: ElementRef<'c>,
    template: Option<ElementRef<'c>>,
}

impl<'c> ConfiguredResource<'c> {
    /// The resource that an element defines.
    #[must_use]
    pub fn of(element: ElementRef<'c>) -> Self {
        let template = element.attr("template").and_then(|id| {
            let resources = element.ancestry().find(|at| at.name() == "resources")?;
            resources.children_named("template").find(|template| template.id() == Some(id))
        });
        Self { element, template }
    }

    /// The template that it uses.
    #[must_use]
    pub fn template(self) -> Option<ElementRef<'c>> {
        self.template
    }

    /// The element that names its agent.
    #[must_use]
    pub fn agent_element(self) -> ElementRef<'c> {
        self.template.unwrap_or(self.element)
    }

    /// The class of its agent, such as `ocf`.
    #[must_use]
    pub fn class(self) -> Option<&'c str> {
        self.agent_element().attr("class")
    }

    /// The type of its agent, such as `IPaddr2`.
    #[must_use]
    pub fn agent(self) -> Option<&'c str> {
        self.agent_element().attr("type")
    }

    /// Whether it is a fence device. A template is none.
    #[must_use]
    pub fn is_fence_device(self) -> bool {
        self.element.name() == "primitive" && self.class().is_some_and(|class| class.eq_ignore_ascii_case("stonith"))
    }

    /// The pairs in its sets of one kind and in those of its template. Of several with one name, the first counts.
    pub fn pairs(self, kind: &str) -> impl Iterator<Item = ElementRef<'c>> + use<'c> {
        pairs_by_precedence(&Vec::from_iter(self.template.into_iter().chain([self.element])), kind)
    }

    /// The value that it or its template has in the sets of one kind.
    #[must_use]
    pub fn value(self, kind: &str, name: &str) -> Option<&'c str> {
        value_among(self.pairs(kind), name)
    }

    /// One of its parameters. It may be that of a group or clone around it.
    #[must_use]
    pub fn parameter(self, name: &str) -> Option<&'c str> {
        self.value("instance_attributes", name).or_else(|| self.around("instance_attributes", name))
    }

    /// The meta-attribute that it would have without a value of its own: that of its template, of what it is in, or the default.
    #[must_use]
    pub fn inherited_meta(self, name: &str) -> Option<&'c str> {
        const KIND: &str = "meta_attributes";
        let of = |owner: Option<ElementRef<'c>>| value_among(pairs_by_precedence(owner.as_slice(), KIND), name);
        of(self.template)
            .or_else(|| self.around(KIND, name))
            .or_else(|| of(configuration_of(self.element)?.child("rsc_defaults")))
    }

    fn around(self, kind: &str, name: &str) -> Option<&'c str> {
        let mut parents = self.element.ancestry().skip(1).take_while(|at| is_resource(at.name()));
        parents.find_map(|parent| Self::of(parent).value(kind, name))
    }
}

fn configuration_of(element: ElementRef<'_>) -> Option<ElementRef<'_>> {
    element.ancestry().find(|at| at.name() == "configuration")
}

/// The element itself, or the one among some that its `id-ref` names.
fn resolved<'c>(element: ElementRef<'c>, scope: impl IntoIterator<Item = ElementRef<'c>>) -> Option<ElementRef<'c>> {
    let Some(id) = element.attr("id-ref") else { return Some(element) };
    scope.into_iter().flat_map(ElementRef::descendants).find(|at| at.name() == element.name() && at.id() == Some(id))
}

/// The order is that of CIB-34. A set with a rule may not apply, so it comes last.
fn pairs_by_precedence<'c>(owners: &[ElementRef<'c>], kind: &str) -> impl Iterator<Item = ElementRef<'c>> + use<'c> {
    let written = owners.iter().flat_map(|owner| owner.children_named(kind));
    // A reference to a set finds only those of the same resource (CIB-42).
    let mut sets: Vec<ElementRef<'c>> = written.filter_map(|set| resolved(set, owners.iter().copied())).collect();
    sets.reverse();
    sets.sort_by_key(|set| {
        let score = set.attr("score").and_then(|text| Score::parse(text, HealthWords::default()));
        (set.child("rule").is_some(), Reverse(score.unwrap_or_default()))
    });
    let pairs = sets.into_iter().flat_map(|set| set.child("attributes").unwrap_or(set).children_named("nvpair"));
    pairs.filter_map(resolved_pair)
}

/// The pair itself, or the one that it refers to.
pub(super) fn resolved_pair(pair: ElementRef<'_>) -> Option<ElementRef<'_>> {
    resolved(pair, configuration_of(pair))
}

fn value_among<'c>(pairs: impl Iterator<Item = ElementRef<'c>>, name: &str) -> Option<&'c str> {
    let values = pairs.filter(|pair| pair.attr("name") == Some(name)).filter_map(|pair| pair.attr("value"));
    // `#default` removes what came before it (CIB-36).
    values.fold(None, |found, value| found.or(Some(value)).filter(|_| !value.eq_ignore_ascii_case("#default")))
}
