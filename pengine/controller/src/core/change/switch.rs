//! Turns a meta-attribute on or off for a resource with all its parts.

use pengine::cib::edit::{is_resource, pairs_named};
use pengine::cib::{ElementId, ElementRef, is_true};

use super::Editor;

/// A meta-attribute that is on by default, and that the parts of a resource inherit.
pub(super) struct Switch {
    name: &'static str,
    on: &'static str,
    off: &'static str,
    means_off: fn(&str) -> bool,
    /// Whether a part can be on in a resource that is off. A managed member of an unmanaged group could not stop.
    parts_override: bool,
}

pub(super) const TARGET_ROLE: Switch = Switch {
    name: "target-role",
    on: "Started",
    off: "Stopped",
    means_off: |role| role.eq_ignore_ascii_case("stopped"),
    parts_override: true,
};
pub(super) const IS_MANAGED: Switch =
    Switch { name: "is-managed", on: "true", off: "false", means_off: |value| !is_true(value), parts_override: false };

impl Switch {
    /// Removes the values that turn it off, and overrides an inherited one.
    pub fn turn_on(&self, editor: &mut Editor<'_>, resource: ElementId) {
        let mut above = std::iter::successors(editor.tree().get(resource).parent(), |at| at.parent());
        let inherits = above.any(|at| at.name() != "resources" && self.is_off_in(at));
        let defaults = editor.root().child("configuration").and_then(|at| at.child("rsc_defaults"));
        let inherits = inherits || defaults.is_some_and(|at| self.is_off_in(at));
        let may_override =
            self.parts_override || !editor.tree().get(resource).parent().is_some_and(|parent| is_resource(parent.name()));
        self.set(editor, resource, (inherits && may_override).then_some(self.on));
        self.remove_below(editor, resource, |part| self.is_off_in(part));
        self.override_templates(editor, resource, self.on);
    }

    pub fn turn_off(&self, editor: &mut Editor<'_>, resource: ElementId) {
        self.set(editor, resource, Some(self.off));
        self.remove_below(editor, resource, |part| !self.is_off_in(part));
        self.override_templates(editor, resource, self.off);
    }

    /// Sets a value in the primitives whose template says the opposite, because a template takes precedence over their parents.
    fn override_templates(&self, editor: &mut Editor<'_>, resource: ElementId, value: &str) {
        let resource = editor.tree().get(resource);
        let section = std::iter::successors(Some(resource), |part| part.parent()).find(|part| part.name() == "resources");
        let templates = section.into_iter().flat_map(|section| section.children_named("template"));
        let differs = |template: &ElementRef<'_>| {
            pairs_named(*template, "meta_attributes", self.name).next().is_some()
                && self.is_off_in(*template) != (value == self.off)
        };
        let opposed: Vec<&str> = templates.filter(differs).filter_map(ElementRef::id).collect();
        let users = resource.descendants().filter(|part| part.attr("template").is_some_and(|id| opposed.contains(&id)));
        for user in users.map(ElementRef::element_id).collect::<Vec<_>>() {
            self.set(editor, user, Some(value));
        }
    }

    /// Removes it from the parts of a resource that match.
    fn remove_below(&self, editor: &mut Editor<'_>, resource: ElementId, is_meant: impl Fn(ElementRef<'_>) -> bool) {
        let parts =
            editor.tree().get(resource).descendants().filter(|part| is_resource(part.name()) && part.element_id() != resource);
        let parts: Vec<ElementId> = parts.filter(|part| is_meant(*part)).map(ElementRef::element_id).collect();
        parts.into_iter().for_each(|part| self.set(editor, part, None));
    }

    /// Whether an element's own meta-attributes turn it off.
    fn is_off_in(&self, owner: ElementRef<'_>) -> bool {
        pairs_named(owner, "meta_attributes", self.name).filter_map(|pair| pair.attr("value")).any(self.means_off)
    }

    fn set(&self, editor: &mut Editor<'_>, resource: ElementId, value: Option<&str>) {
        editor.sets(resource, "meta_attributes").set(self.name, value);
    }
}
