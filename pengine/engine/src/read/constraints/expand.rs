//! Finds the resources that a constraint names, directly or through sets, templates and tags.
//!
//! All kinds of constraints use this. A constraint that names a template or tag instead of a resource is read as one with sets
//! (PLACE-31, COLO-8, ORD-8). In a set, the members of the template or tag take its place (COLO-9).

use rustc_hash::FxHashSet;

use crate::cib::{ElementRef, parse_bool};
use crate::model::{NameSet, Problem, ResourceId, SchedulerState};
use crate::read::constraints::Constraint;

/// An optional boolean attribute. It depends on the attribute what a missing or invalid value means.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum OptionalBool {
    /// The attribute is missing.
    #[default]
    Unset,
    /// The value isn't a boolean.
    Invalid,
    /// The value is a boolean.
    Valid(bool),
}

impl OptionalBool {
    /// Parses the value of an attribute.
    pub fn parse(text: Option<&str>) -> Self {
        text.map_or(OptionalBool::Unset, |text| parse_bool(text).map_or(OptionalBool::Invalid, OptionalBool::Valid))
    }

    /// Whether the value is valid and true.
    pub fn is_true(self) -> bool {
        self == OptionalBool::Valid(true)
    }

    /// Whether the value is valid and false.
    pub fn is_false(self) -> bool {
        self == OptionalBool::Valid(false)
    }
}

/// A resource that a set refers to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Member {
    /// The name in the set.
    pub name: String,
    /// The resource with this name, if there is one.
    pub resource: Option<ResourceId>,
}

impl Member {
    fn find(run: &SchedulerState<'_>, name: &str) -> Self {
        Self { name: name.to_owned(), resource: run.cluster.find_for_constraint(name) }
    }
}

/// A `resource_set`, or a template or tag that is treated as one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ResourceSet<'c> {
    /// Its id; empty if it has none.
    pub id: &'c str,
    /// Its resources in order.
    pub members: Vec<Member>,
    /// `sequential`.
    pub sequential: OptionalBool,
    /// `require-all`.
    pub require_all: OptionalBool,
    /// `symmetrical`.
    pub symmetrical: OptionalBool,
    /// `role`.
    pub role: Option<&'c str>,
    /// `action`.
    pub action: Option<&'c str>,
    /// `score`.
    pub score: Option<&'c str>,
    /// `kind`.
    pub kind: Option<&'c str>,
    /// `ordering`, the old form of `sequential`.
    pub ordering: Option<&'c str>,
}

impl<'c> ResourceSet<'c> {
    fn read(run: &SchedulerState<'_>, element: ElementRef<'c>, expand: bool) -> Self {
        let mut members = Vec::new();
        for name in references(element) {
            match expand_name(run, name) {
                Ok(expanded) if expand => members.extend(expanded),
                _ => members.push(Member::find(run, name)),
            }
        }
        Self {
            id: element.id().unwrap_or_default(),
            members,
            sequential: OptionalBool::parse(element.attr("sequential")),
            require_all: OptionalBool::parse(element.attr("require-all")),
            symmetrical: OptionalBool::parse(element.attr("symmetrical")),
            role: element.attr("role"),
            action: element.attr("action"),
            score: element.attr("score"),
            kind: element.attr("kind"),
            ordering: element.attr("ordering"),
        }
    }
}

/// The sets of a constraint.
#[derive(Debug, Clone, Default)]
pub struct Sets<'c> {
    /// The sets in the order in which they apply.
    pub sets: Vec<ResourceSet<'c>>,
    /// A template or tag was replaced by its members.
    pub replaced: bool,
}

/// Reads the sets of a constraint, if it has any. They end at the first `id-ref` to an unknown set (COLO-17, ORD-11).
pub fn read_resource_sets<'c>(run: &mut SchedulerState<'c>, constraint: Constraint<'c>) -> Option<Sets<'c>> {
    let first = constraint.element.child("resource_set")?;
    let expansion = check_expansion(run, constraint);
    let mut expand = expansion == Expansion::Needed;
    let mut followed = FxHashSet::default();
    let mut sets = Vec::new();
    let mut next = Some(first);
    while let Some(element) = next {
        let mut set = element;
        if let Some(reference) = element.attr("id-ref") {
            let Some(target) = find_referenced_set(run, constraint, reference) else { break };
            if !followed.insert(target.element_id()) {
                let problem = Problem::CircularSets { constraint: constraint.id.to_owned(), set: reference.to_owned() };
                run.diagnose(constraint.id, problem);
                break;
            }
            // The referenced set keeps its templates and tags, and its next siblings are read instead of this set's (COLO-17).
            set = target;
            expand = false;
        }
        if set.id().is_none() {
            run.diagnose(constraint.id, Problem::SetWithoutId { constraint: constraint.id.to_owned() });
        }
        sets.push(ResourceSet::read(run, set, expand));
        next = std::iter::successors(set.next_sibling(), |at| at.next_sibling()).find(|at| at.name() == "resource_set");
    }
    Some(Sets { sets, replaced: expansion == Expansion::Needed })
}

fn find_referenced_set<'c>(run: &mut SchedulerState<'c>, constraint: Constraint<'c>, reference: &str) -> Option<ElementRef<'c>> {
    let cib = run.cib;
    let target = cib.find_unique("resource_set", reference);
    if target.is_none() {
        let problem = Problem::DanglingReference { kind: "resource_set", reference: reference.to_owned() };
        run.diagnose(constraint.id, problem);
    }
    target
}

fn references(set: ElementRef<'_>) -> impl Iterator<Item = &str> {
    set.children_named("resource_ref").map(|reference| reference.attr("id").unwrap_or_default())
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Expansion {
    /// All names are resources.
    Unneeded,
    /// Some names are templates or tags.
    Needed,
    /// Some name is unknown. Then no template or tag is replaced at all (COLO-9).
    Impossible,
}

fn check_expansion(run: &mut SchedulerState<'_>, constraint: Constraint<'_>) -> Expansion {
    let mut expansion = Expansion::Unneeded;
    for name in constraint.element.children_named("resource_set").flat_map(references) {
        match expand_name(run, name) {
            Ok(members) if members.iter().map(|member| member.name.as_str()).eq([name]) => {}
            Ok(_) => expansion = Expansion::Needed,
            Err(problem) => {
                run.diagnose(constraint.id, problem);
                let problem = Problem::InvalidSets { constraint: constraint.id.to_owned(), name: name.to_owned() };
                run.diagnose(constraint.id, problem);
                return Expansion::Impossible;
            }
        }
    }
    expansion
}

/// Returns all resources that a name in a set stands for. A template or tag may contain other templates and tags.
fn expand_name(run: &SchedulerState<'_>, name: &str) -> Result<Vec<Member>, Problem> {
    let deepest = run.cluster.templates.len() + run.cluster.tags.len();
    let mut members = Vec::new();
    let mut open = vec![(name, 0)];
    while let Some((name, depth)) = open.pop() {
        match find_name(run, name)? {
            NameTarget::Resource(resource) => members.push(Member { name: name.to_owned(), resource: Some(resource) }),
            NameTarget::Names(names) if depth < deepest && members.len() < run.settings.limits.set_members => {
                let first = open.len();
                open.extend(names.iter().map(|name| (name.as_str(), depth + 1)));
                open[first..].reverse();
            }
            // The tags form a circle, or have too many members.
            NameTarget::Names(_) => return Err(Problem::UnknownName { name: name.to_owned() }),
        }
    }
    Ok(members)
}

/// What a name stands for.
enum NameTarget<'r> {
    Resource(ResourceId),
    Names(&'r NameSet),
}

/// Finds the resource, template or tag with this name, in this order. A template without resources hides a tag with the same
/// name.
fn find_name<'r>(run: &'r SchedulerState<'_>, name: &str) -> Result<NameTarget<'r>, Problem> {
    let cluster = &run.cluster;
    if let Some(resource) = cluster.find_for_constraint(name) {
        return Ok(NameTarget::Resource(resource));
    }
    let (names, problem) = if let Some(template) = cluster.templates.get(name) {
        (&template.users, Problem::UnusedTemplate { name: name.to_owned() })
    } else if let Some(names) = cluster.tags.get(name) {
        (names, Problem::EmptyTag { name: name.to_owned() })
    } else {
        return Err(Problem::UnknownName { name: name.to_owned() });
    };
    if names.is_empty() { Err(problem) } else { Ok(NameTarget::Names(names)) }
}

/// One end of a constraint without sets.
#[derive(Debug, Clone, Copy)]
pub struct ConstraintEnd<'c> {
    /// The name of a resource, template or tag.
    pub name: &'c str,
    /// The role in the constraint for this end.
    pub role: Option<&'c str>,
    /// The action in the constraint for this end.
    pub action: Option<&'c str>,
}

/// What the end of a constraint names.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EndTarget {
    /// A resource.
    Resource(ResourceId),
    /// A template or tag with these members.
    Members(Vec<Member>),
}

impl<'c> ConstraintEnd<'c> {
    /// Finds what the end names. If there is nothing, the constraint has to be ignored, and the problem is recorded.
    pub fn find(&self, run: &mut SchedulerState<'_>, constraint: Constraint<'_>) -> Option<EndTarget> {
        let problem = match find_name(run, self.name) {
            Ok(NameTarget::Resource(resource)) => return Some(EndTarget::Resource(resource)),
            Ok(NameTarget::Names(names)) => {
                return Some(EndTarget::Members(names.iter().map(|name| Member::find(run, name)).collect()));
            }
            Err(problem) => problem,
        };
        run.diagnose(constraint.id, problem);
        let problem = Problem::InvalidName { constraint: constraint.id.to_owned(), name: self.name.to_owned() };
        run.diagnose(constraint.id, problem);
        None
    }

    /// Turns the end into a set, because one of the ends names a template or tag.
    pub fn into_set(self, target: EndTarget) -> ResourceSet<'c> {
        let (members, sequential) = match target {
            EndTarget::Resource(resource) => {
                (vec![Member { name: self.name.to_owned(), resource: Some(resource) }], OptionalBool::Unset)
            }
            EndTarget::Members(members) => (members, OptionalBool::Valid(false)),
        };
        ResourceSet { id: self.name, members, sequential, role: self.role, action: self.action, ..ResourceSet::default() }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn an_invalid_boolean_differs_from_a_missing_one() {
        assert_eq!(OptionalBool::parse(None), OptionalBool::Unset);
        assert_eq!(OptionalBool::parse(Some("perhaps")), OptionalBool::Invalid);
        assert!(OptionalBool::parse(Some("Yes")).is_true());
        assert!(OptionalBool::parse(Some("off")).is_false());
    }

    #[test]
    fn a_tag_becomes_a_set_without_sequence() {
        let end = ConstraintEnd { name: "T", role: Some("Promoted"), action: None };
        let member = Member { name: "a".to_owned(), resource: Some(ResourceId::new(0)) };
        let set = end.into_set(EndTarget::Members(vec![member.clone()]));
        assert!(set.sequential.is_false());
        assert_eq!((set.id, set.role, set.members), ("T", Some("Promoted"), vec![member]));

        let set = end.into_set(EndTarget::Resource(ResourceId::new(1)));
        assert_eq!(set.sequential, OptionalBool::Unset);
        assert_eq!(set.members.len(), 1);
    }
}
