//! Reads single values of a configuration.

use super::{CALLER_DEVICE, Config};
use crate::cib::edit::{is_resource, pairs_named};
use crate::cib::{ConfiguredResource, ElementRef};

/// A resource of a [`Config`], with the values that are written in it or in its template. It shows no defaults, and evaluates no rules.
#[derive(Debug, Clone, Copy)]
pub struct ResourceView<'c>(ElementRef<'c>);

/// A node of a [`Config`].
#[derive(Debug, Clone, Copy)]
pub struct NodeView<'c>(ElementRef<'c>);

/// A constraint of a [`Config`].
#[derive(Debug, Clone, Copy)]
pub struct ConstraintView<'c>(ElementRef<'c>);

impl Config {
    /// All constraints, also those of moves and bans.
    pub fn constraints(&self) -> impl Iterator<Item = ConstraintView<'_>> {
        self.cib.section("constraints").into_iter().flat_map(ElementRef::children).map(ConstraintView)
    }

    /// All single resources, also those in groups and clones.
    pub fn resources(&self) -> impl Iterator<Item = ResourceView<'_>> {
        self.all_resources().filter(|resource| resource.0.name() == "primitive")
    }

    /// The resource, group or clone with this id.
    #[must_use]
    pub fn resource(&self, id: &str) -> Option<ResourceView<'_>> {
        self.all_resources().find(|resource| resource.id() == id)
    }

    fn all_resources(&self) -> impl Iterator<Item = ResourceView<'_>> {
        let elements = self.cib.resources().into_iter().flat_map(ElementRef::descendants);
        elements.filter(|element| is_resource(element.name()) && element.id() != Some(CALLER_DEVICE)).map(ResourceView)
    }

    /// All nodes.
    pub fn nodes(&self) -> impl Iterator<Item = NodeView<'_>> {
        self.cib.section("nodes").into_iter().flat_map(ElementRef::children).map(NodeView)
    }

    /// The node with this name.
    #[must_use]
    pub fn node(&self, name: &str) -> Option<NodeView<'_>> {
        self.nodes().find(|node| node.name().eq_ignore_ascii_case(name))
    }
}

impl<'c> ResourceView<'c> {
    /// Its id.
    #[must_use]
    pub fn id(self) -> &'c str {
        self.0.id().unwrap_or_default()
    }

    /// Its [kind](super::Resource::kind), or the name of its agent. A group has none.
    #[must_use]
    pub fn kind(self) -> Option<&'c str> {
        ConfiguredResource::of(self.0).agent()
    }

    /// One of its parameters.
    #[must_use]
    pub fn parameter(self, name: &str) -> Option<&'c str> {
        ConfiguredResource::of(self.0).value("instance_attributes", name)
    }

    /// How much of a capacity it needs.
    #[must_use]
    pub fn need(self, name: &str) -> Option<u32> {
        ConfiguredResource::of(self.0).value("utilization", name)?.parse().ok()
    }

    /// One of its meta-attributes.
    #[must_use]
    pub fn meta(self, name: &str) -> Option<&'c str> {
        ConfiguredResource::of(self.0).value("meta_attributes", name)
    }
}

impl<'c> ConstraintView<'c> {
    /// Its id, by which it can be removed.
    #[must_use]
    pub fn id(self) -> &'c str {
        self.0.id().unwrap_or_default()
    }

    /// The resources that it names.
    pub fn resources(self) -> impl Iterator<Item = &'c str> {
        crate::cib::names_in(self.0)
    }
}

impl<'c> NodeView<'c> {
    /// Its name.
    #[must_use]
    pub fn name(self) -> &'c str {
        self.0.attr("uname").unwrap_or_default()
    }

    /// One of its attributes.
    #[must_use]
    pub fn attribute(self, name: &str) -> Option<&'c str> {
        self.value("instance_attributes", name)
    }

    /// How much of something it has.
    #[must_use]
    pub fn capacity(self, name: &str) -> Option<u32> {
        self.value("utilization", name)?.parse().ok()
    }

    fn value(self, kind: &str, name: &str) -> Option<&'c str> {
        pairs_named(self.0, kind, name).next()?.attr("value")
    }
}
