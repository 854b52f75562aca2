//! Turns a meta-attribute on or off for a resource with all its parts.

use super::{Sets, is_resource};
use crate::cib::configured::resolved_pair;
use crate::cib::{ElementId, ElementRef, Tree, is_true};

/// A meta-attribute that is on by default, and that the parts of a resource inherit.
#[derive(Debug)]
pub struct Switch {
    name: &'static str,
    on: &'static str,
    off: &'static str,
    means_off: fn(&str) -> bool,
    /// Whether a part can be on in a resource that is off. A managed member of an unmanaged group could not stop.
    parts_override: bool,
}

/// Whether a resource may run.
pub const TARGET_ROLE: Switch = Switch {
    name: "target-role",
    on: "Started",
    off: "Stopped",
    means_off: |role| role.eq_ignore_ascii_case("stopped"),
    parts_override: true,
};
/// Whether the cluster starts and stops a resource.
pub const IS_MANAGED: Switch =
    Switch { name: "is-managed", on: "true", off: "false", means_off: |value| !is_true(value), parts_override: false };

impl Switch {
    /// Removes the values that turn it off, and overrides an inherited one.
    pub fn turn_on(&self, tree: &mut Tree, resource: ElementId) {
        let mut above = std::iter::successors(tree.get(resource).parent(), |at| at.parent());
        let inherits = above.any(|at| at.name() != "resources" && self.is_off_in(at));
        let defaults = std::iter::successors(Some(tree.get(resource)), |at| at.parent()).find_map(|at| at.child("rsc_defaults"));
        let inherits = inherits || defaults.is_some_and(|at| self.is_off_in(at));
        let may_override = self.parts_override || !tree.get(resource).parent().is_some_and(|parent| is_resource(parent.name()));
        self.set(tree, resource, (inherits && may_override).then_some(self.on));
        self.remove_below(tree, resource, |part| self.is_off_in(part));
        self.override_templates(tree, resource, self.on);
    }

    /// Sets the value that turns it off, and removes those of the parts that would override it.
    pub fn turn_off(&self, tree: &mut Tree, resource: ElementId) {
        self.set(tree, resource, Some(self.off));
        self.remove_below(tree, resource, |part| !self.is_off_in(part));
        self.override_templates(tree, resource, self.off);
    }

    /// Sets a value in the primitives whose template says the opposite, because a template takes precedence over their parents.
    fn override_templates(&self, tree: &mut Tree, resource: ElementId, value: &str) {
        let resource = tree.get(resource);
        let differs = |template: ElementRef<'_>| {
            own_values(template, self.name).next().is_some() && self.is_off_in(template) != (value == self.off)
        };
        let users =
            resource.descendants().filter(|&part| crate::cib::ConfiguredResource::of(part).template().is_some_and(differs));
        for user in users.map(ElementRef::element_id).collect::<Vec<_>>() {
            self.set(tree, user, Some(value));
        }
    }

    /// Removes it from the parts of a resource that match.
    fn remove_below(&self, tree: &mut Tree, resource: ElementId, is_meant: impl Fn(ElementRef<'_>) -> bool) {
        let parts = tree.get(resource).descendants().filter(|part| is_resource(part.name()) && part.element_id() != resource);
        let parts: Vec<ElementId> = parts.filter(|part| is_meant(*part)).map(ElementRef::element_id).collect();
        parts.into_iter().for_each(|part| self.set(tree, part, None));
    }

    /// Whether an element's own meta-attributes turn it off.
    fn is_off_in(&self, owner: ElementRef<'_>) -> bool {
        own_values(owner, self.name).any(self.means_off)
    }

    fn set(&self, tree: &mut Tree, resource: ElementId, value: Option<&str>) {
        Sets::of(tree, resource, "meta_attributes").set(self.name, value);
    }
}

/// The values of a meta-attribute in an element's own sets, also those of pairs that are references.
fn own_values<'t>(owner: ElementRef<'t>, name: &str) -> impl Iterator<Item = &'t str> {
    let pairs = owner.children_named("meta_attributes").flat_map(|set| set.children_named("nvpair")).filter_map(resolved_pair);
    pairs.filter(move |pair| pair.attr("name") == Some(name)).filter_map(|pair| pair.attr("value"))
}

/// Lets a member that leaves a stopped or unmanaged group or clone stay stopped or unmanaged.
pub fn keep_switches(tree: &mut Tree, whole: ElementId, member: ElementId) {
    let maintenance: (&str, fn(&str) -> bool) = ("maintenance", is_true);
    for (name, holds_back) in [(TARGET_ROLE.name, TARGET_ROLE.means_off), (IS_MANAGED.name, IS_MANAGED.means_off), maintenance] {
        let around = std::iter::successors(Some(tree.get(whole)), |owner| owner.parent());
        let value = around.flat_map(|owner| own_values(owner, name)).find(|value| holds_back(value)).map(str::to_owned);
        if let Some(value) = value {
            Sets::of(tree, member, "meta_attributes").set(name, Some(&value));
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::cib::Cib;

    #[test]
    fn a_group_starts_with_a_member_that_is_stopped_by_a_reference() {
        let primitive = |id: &str, pair: &str| {
            format!("<primitive id='{id}'><meta_attributes id='{id}-meta'>{pair}</meta_attributes></primitive>")
        };
        let spare = primitive("spare", "<nvpair id='off' name='target-role' value='Stopped'/>");
        let member = primitive("web", "<nvpair id-ref='off'/>");
        let resources = format!("<resources>{spare}<group id='site'>{member}</group></resources>");
        let mut cib = Cib::parse(format!("<cib validate-with='none'><configuration>{resources}</configuration></cib>")).unwrap();
        let find = |cib: &Cib, id| cib.root().descendants().find(|at| at.id() == Some(id)).unwrap().element_id();
        let [site, web, spare] = ["site", "web", "spare"].map(|id| find(&cib, id));
        assert!(TARGET_ROLE.is_off_in(cib.element(web)));

        TARGET_ROLE.turn_on(cib.tree_mut(), site);
        assert_eq!([web, spare].map(|id| TARGET_ROLE.is_off_in(cib.element(id))), [false, true]);
    }
}
