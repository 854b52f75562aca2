//! Upgrades operations from 2.10 to 3.0 (CIB section 2.2). Settings move from the parameters of an operation to its meta-attributes, and
//! `requires` moves to the resource.

use super::Upgrade;
use super::to_3_0::NEW_ID_PREFIX;
use crate::cib::{ElementId, ElementRef};

/// Settings of an operation, which 3.0 doesn't accept among its parameters.
const SETTINGS: [&str; 7] = ["interval-origin", "start-delay", "enabled", "on-fail", "record-pending", "role", "timeout"];

/// A `requires` that moves from an operation to its resource. If there are several, the highest origin wins, and then the last one.
#[derive(Clone, Copy)]
struct Requirement {
    origin: Origin,
    /// The new set of the resource that holds it.
    set: ElementId,
}

/// The place in the operation where `requires` was set. The last place wins.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Origin {
    Parameters,
    Meta,
    Attribute,
}

/// Whether 3.0 wants a pair in another place than this operation.
pub(super) fn is_misplaced(pair: ElementRef<'_>) -> bool {
    let Some(set) = pair.parent() else { return false };
    let is_in_operation = set.parent().is_some_and(|owner| owner.name() == "op");
    let name = pair.attr("name").unwrap_or_default();
    is_in_operation
        && match set.name() {
            "meta_attributes" => name == "requires",
            "instance_attributes" => name == "requires" || SETTINGS.contains(&name),
            _ => false,
        }
}

impl Upgrade<'_> {
    /// Upgrades the sets and operations of a resource.
    pub(super) fn upgrade_resource(&mut self, resource: ElementId) {
        let children: Vec<_> = self.tree.get(resource).children().map(ElementRef::element_id).collect();
        let mut requirement = None;
        for &child in &children {
            match self.tree.get(child).name() {
                "instance_attributes" | "meta_attributes" => self.upgrade_set(child),
                "operations" => self.upgrade_operation_sets(resource, child, &mut requirement),
                _ => {}
            }
        }
        let ops: Vec<_> = children.into_iter().flat_map(|child| self.children(child, "op")).collect();
        for op in ops {
            self.move_requires_attribute(resource, op, &mut requirement);
        }
    }

    fn upgrade_operation_sets(&mut self, resource: ElementId, operations: ElementId, requirement: &mut Option<Requirement>) {
        for op in self.children(operations, "op") {
            for kind in ["instance_attributes", "meta_attributes"] {
                for set in self.children(op, kind) {
                    self.upgrade_operation_set(resource, op, set, requirement);
                }
            }
        }
    }

    fn upgrade_operation_set(
        &mut self,
        resource: ElementId,
        op: ElementId,
        set: ElementId,
        requirement: &mut Option<Requirement>,
    ) {
        let in_parameters = self.tree.get(set).name() == "instance_attributes";
        let pairs = self.children(set, "nvpair");
        let misplaced: Vec<_> = pairs.into_iter().filter(|&pair| is_misplaced(self.tree.get(pair))).collect();
        if misplaced.is_empty() {
            return;
        }
        let subject = if in_parameters { "Resources-operation instance_attributes" } else { "Resources-operation" };
        let (op_id, resource_id, set_id) = (self.id_text(op), self.id_text(resource), self.id_text(set));
        let context = format!("{op_id} (rsc={resource_id}, meta={set_id})");
        let place = if in_parameters { "per-resource-meta_attributes" } else { "meta_attributes" };
        for pair in misplaced {
            let name = self.attr(pair, "name").unwrap_or_default().to_owned();
            if name != "requires" {
                let text = format!("moving {name} under meta_attributes as {name} unless already defined there");
                self.report("DEBUG", subject, &context, &text, None);
                self.move_setting(pair, op, set);
            } else if self.report_requires(op, subject, &context, place) {
                let origin = if in_parameters { Origin::Parameters } else { Origin::Meta };
                let new_set = self.add_similar_set(resource, set);
                self.edit().move_to(pair, new_set);
                self.add_requirement(resource, Requirement { origin, set: new_set }, requirement);
            } else {
                self.discard(pair);
            }
        }
        self.remove_if_empty(set);
    }

    /// Reports what happens to a `requires`. Returns whether it is kept: only a start or a promotion needs it.
    fn report_requires(&mut self, op: ElementId, subject: &str, context: &str, place: &str) -> bool {
        let starts = matches!(self.attr(op, "name"), Some("start" | "promote"));
        if starts {
            let text =
                format!("moving requires under {place} as requires unless already defined there for matching start|promote");
            self.report("DEBUG", subject, context, &text, None);
        } else {
            let why = Some("only start/promote operation taken into account");
            self.report("INFO", subject, context, "dropping requires", why);
        }
        starts
    }

    /// Moves a pair from the parameters of an operation to its meta-attributes. An existing pair with the same name takes precedence.
    fn move_setting(&mut self, pair: ElementId, op: ElementId, from: ElementId) {
        let target = if self.tree.get(from).child("rule").is_some() {
            self.add_similar_set(op, from)
        } else if let Some(set) = self.unconditional_meta(op) {
            set
        } else {
            let set_id = format!("{NEW_ID_PREFIX}{}-meta", self.id_text(op));
            self.edit().add_child_with(op, "meta_attributes", &[("id", &set_id)])
        };
        self.edit().move_to(pair, target);
    }

    /// Moves the attribute `requires` of an operation to a set of the resource.
    fn move_requires_attribute(&mut self, resource: ElementId, op: ElementId, requirement: &mut Option<Requirement>) {
        let Some(value) = self.attr(op, "requires").map(str::to_owned) else { return };
        let (op_id, resource_id) = (self.id_text(op), self.id_text(resource));
        let context = format!("{op_id} (rsc={resource_id})");
        self.edit().unset(op, "requires");
        if self.report_requires(op, "Resources-operation", &context, "meta_attributes") {
            let tree = self.edit();
            let set = tree.add_child_with(resource, "meta_attributes", &[("id", &format!("{NEW_ID_PREFIX}{resource_id}-meta"))]);
            let pair = [("id", &*format!("{NEW_ID_PREFIX}{op_id}-meta-requires")), ("name", "requires"), ("value", &value)];
            tree.add_child_with(set, "nvpair", &pair);
            self.add_requirement(resource, Requirement { origin: Origin::Attribute, set }, requirement);
        }
    }

    /// Replaces the known requirement, unless that one has a higher origin. A `requires` of the resource itself overrides both.
    fn add_requirement(&mut self, resource: ElementId, new: Requirement, known: &mut Option<Requirement>) {
        // Without the new sets, only the original sets of the resource are left to look at.
        self.edit().remove(new.set);
        if let Some(known) = known {
            self.edit().remove(known.set);
        }
        let best = known.filter(|known| known.origin > new.origin).unwrap_or(new);
        let kept = (!self.has_meta(resource, "requires")).then_some(best);
        for candidate in known.iter().copied().chain([new]).collect::<Vec<_>>() {
            self.edit().move_to(candidate.set, resource);
            if kept.is_none_or(|kept| kept.set != candidate.set) {
                self.discard(candidate.set);
            }
        }
        *known = kept;
    }

    /// Adds an empty set of meta-attributes with the same rules and score as another set.
    fn add_similar_set(&mut self, owner: ElementId, set: ElementId) -> ElementId {
        let id = format!("{NEW_ID_PREFIX}{}", self.id_text(set));
        let score = self.attr(set, "score").map(str::to_owned);
        let rules = self.children(set, "rule");
        let tree = self.edit();
        let new_set = tree.add_child_with(owner, "meta_attributes", &[("id", &id)]);
        if let Some(score) = score {
            tree.set(new_set, "score", &score);
        }
        for rule in rules {
            tree.duplicate(rule, new_set);
        }
        new_set
    }
}
