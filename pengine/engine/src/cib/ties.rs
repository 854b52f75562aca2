//! Which resources depend on which, as groups, colocations and orders are written.

use super::{ElementRef, HealthWords, Score, parse_bool};

/// A group or a constraint.
#[derive(Debug)]
#[non_exhaustive]
pub struct Tie<'c> {
    /// What it asks for.
    pub kind: TieKind,
    /// The ids that it names. Those of each stage depend on those of the stage before.
    pub stages: Vec<Vec<&'c str>>,
}

/// What a tie asks for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TieKind {
    /// The resources are members of one group.
    Group,
    /// They run on the same node.
    Together {
        /// Otherwise it is a wish.
        must: bool,
    },
    /// They run on different nodes.
    Apart {
        /// Otherwise it is a wish.
        must: bool,
    },
    /// They start in order.
    Order {
        /// Otherwise it is a wish.
        must: bool,
    },
}

impl TieKind {
    /// Whether the cluster has to keep to it.
    #[must_use]
    pub fn is_mandatory(self) -> bool {
        matches!(self, Self::Group | Self::Together { must: true } | Self::Apart { must: true } | Self::Order { must: true })
    }
}

/// Reads a group, a colocation or an order. `None` for other elements, and for those that tie nothing.
#[must_use]
pub fn tie(element: ElementRef<'_>) -> Option<Tie<'_>> {
    let score = element.attr("score").and_then(|text| Score::parse(text, HealthWords::default()));
    let pair = |needed, dependent| [needed, dependent].into_iter().filter_map(move |name| Some(vec![element.attr(name)?]));
    let sets = || element.children_named("resource_set");
    let (kind, stages) = match element.name() {
        "group" if !is_loose(element) => {
            (TieKind::Group, element.children_named("primitive").filter_map(ElementRef::id).map(|id| vec![id]).collect())
        }
        "rsc_order" => {
            let must = element.attr("kind").map_or(score != Some(Score::ZERO), |kind| kind == "Mandatory");
            (TieKind::Order { must }, pair("first", "then").chain(sets().flat_map(stages_of_set)).collect())
        }
        "rsc_colocation" => {
            let score = score.or_else(|| Score::parse(sets().find_map(|set| set.attr("score"))?, HealthWords::default()));
            let score = score.filter(|score| *score != Score::ZERO)?;
            let kind = if score.is_negative() {
                TieKind::Apart { must: score.is_minus_infinite() }
            } else {
                TieKind::Together { must: score == Score::INFINITY }
            };
            // Each set follows the one after it.
            let sets: Vec<ElementRef<'_>> = sets().collect();
            (kind, pair("with-rsc", "rsc").chain(sets.into_iter().rev().flat_map(stages_of_set)).collect())
        }
        _ => return None,
    };
    Some(Tie { kind, stages })
}

/// Whether the members of a group have neither an order nor a common node.
fn is_loose(group: ElementRef<'_>) -> bool {
    let is_off = |name| {
        let mut pairs = group.children_named("meta_attributes").flat_map(ElementRef::children);
        pairs.any(|pair| pair.attr("name") == Some(name) && pair.attr("value").and_then(parse_bool) == Some(false))
    };
    is_off("ordered") && is_off("collocated")
}

fn stages_of_set(set: ElementRef<'_>) -> Vec<Vec<&str>> {
    let members = set.children_named("resource_ref").filter_map(ElementRef::id);
    if set.attr("sequential").and_then(parse_bool) == Some(false) {
        vec![members.collect()]
    } else {
        members.map(|id| vec![id]).collect()
    }
}
