//! A change that is worth trying.

use crate::analysis::explain::{Change, Condition, Measure, ValueList};
use crate::cib::ElementRef;

/// How much a change asks of an administrator. Among changes with equal effects, the earlier kinds come first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    /// It repairs the state, and leaves the configuration as it is meant.
    Repair,
    /// It puts a setting where it is read, or corrects a name.
    Correction,
    /// It adds a constraint between two resources that says just what is expected.
    Tie,
    /// It takes back or changes something that somebody has configured.
    Revision,
    /// It configures what has had its default.
    Setting,
    /// It forces a place, which rarely is the cause.
    Pin,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Candidate {
    pub kind: Kind,
    pub measure: Measure,
    pub condition: Option<Condition>,
    /// The setting or constraint that it is about. Only the first change of it that helps is offered.
    pub topic: String,
}

impl Candidate {
    pub fn new(kind: Kind, topic: String, measure: Measure) -> Self {
        Self { kind, measure, condition: None, topic }
    }

    pub fn of_change(kind: Kind, topic: String, change: Change) -> Self {
        Self::new(kind, topic, Measure::Change { change })
    }

    pub fn only_if(self, condition: impl Into<Option<Condition>>) -> Self {
        Self { condition: condition.into(), ..self }
    }

    /// Whether it only takes something away. Two obstacles often hide each other, so such changes are also tried in pairs.
    pub fn is_undoing(&self) -> bool {
        self.kind <= Kind::Correction
            || (self.kind == Kind::Revision
                && matches!(
                    self.measure,
                    Measure::Change { .. } | Measure::SetValue { value: None, .. } | Measure::SetOption { .. }
                ))
    }

    /// What it has in common with the same change of other resources.
    pub fn family(&self) -> &str {
        match &self.measure {
            Measure::SetMeta { name, .. } if self.kind == Kind::Setting => name,
            Measure::Add { .. } if self.kind == Kind::Pin => "location",
            _ => &self.topic,
        }
    }

    /// Both changes, one after the other.
    pub fn and(&self, other: &Self) -> Self {
        let measures = self.measure.steps().iter().chain(other.measure.steps()).cloned().collect();
        Self {
            kind: self.kind.max(other.kind),
            measure: Measure::Several { measures },
            condition: self.condition.or(other.condition),
            topic: format!("{} {}", (&self.topic).min(&other.topic), (&self.topic).max(&other.topic)),
        }
    }
}

/// The measure that sets or removes a value of an element.
pub(super) fn set_value(owner: ElementRef<'_>, list: ValueList, name: &str, value: Option<&str>) -> Measure {
    let owner = if owner.name() == "node" { owner.attr("uname") } else { owner.id() };
    Measure::SetValue {
        owner: owner.unwrap_or_default().to_owned(),
        list,
        name: name.to_owned(),
        value: value.map(str::to_owned),
    }
}

/// The measure that sets a meta-attribute of a resource.
pub(super) fn set_meta(resource: ElementRef<'_>, name: &str, value: &str) -> Measure {
    Measure::SetMeta { resource: resource.id().unwrap_or_default().to_owned(), name: name.to_owned(), value: value.to_owned() }
}

/// The names and values of the pairs in the sets of one kind.
pub(super) fn pairs<'c>(owner: ElementRef<'c>, kind: &'c str) -> impl Iterator<Item = (&'c str, &'c str)> {
    owner.children_named(kind).flat_map(pairs_in)
}

pub(super) fn operations(resource: ElementRef<'_>) -> impl Iterator<Item = ElementRef<'_>> {
    resource.children_named("operations").flat_map(|list| list.children_named("op"))
}

pub(super) fn pairs_in(set: ElementRef<'_>) -> impl Iterator<Item = (&str, &str)> {
    set.children_named("nvpair").filter_map(|pair| Some((pair.attr("name")?, pair.attr("value").unwrap_or_default())))
}
