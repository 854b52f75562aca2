//! The primitives that a command means by the name of a resource. A bundle has more than its element shows (RSC-106).

use super::remotes::{is_container_of, is_made_for};
use crate::cib::ElementRef;
use crate::cib::edit::is_resource;
use crate::read::history::matching::base_name;

/// The primitives of a resource.
#[derive(Debug, Clone)]
pub struct Parts<'c> {
    /// Those that are named or configured.
    primitives: Vec<&'c str>,
    /// The bundle that the resource is, or belongs to.
    bundle: Option<ElementRef<'c>>,
    is_bundle: bool,
}

impl<'c> Parts<'c> {
    /// Those of a configured resource.
    #[must_use]
    pub fn below(resource: ElementRef<'c>) -> Self {
        let primitives = resource.descendants().filter(|element| element.name() == "primitive").filter_map(ElementRef::id);
        let bundle = resource.ancestry().find(|element| element.name() == "bundle");
        Self { primitives: primitives.collect(), bundle, is_bundle: resource.name() == "bundle" }
    }

    /// Those of the resource with this id below the root of a CIB. It may also be a container, an address or a connection of a bundle.
    #[must_use]
    pub fn of(root: ElementRef<'c>, id: &'c str) -> Option<Self> {
        let section = root.child("configuration")?.child("resources")?;
        let configured = section.descendants().find(|element| is_resource(element.name()) && element.id() == Some(id));
        configured.map(Self::below).or_else(|| {
            let bundle = section.children_named("bundle").find(|bundle| is_made_for(id, *bundle))?;
            Some(Self { primitives: vec![id], bundle: Some(bundle), is_bundle: false })
        })
    }

    /// The bundle that the resource is, or belongs to.
    #[must_use]
    pub fn bundle(&self) -> Option<ElementRef<'c>> {
        self.bundle
    }

    /// Whether an instance is one of them.
    #[must_use]
    pub fn have(&self, instance: &str) -> bool {
        self.primitives.contains(&base_name(instance))
            || self.is_bundle && self.bundle.is_some_and(|bundle| is_made_for(instance, bundle))
    }

    /// Whether an instance is a container of [`Self::bundle`].
    #[must_use]
    pub fn is_container(&self, instance: &str) -> bool {
        self.bundle.is_some_and(|bundle| is_container_of(instance, bundle))
    }

    /// Whether the resource runs where this instance does. A bundle runs where its containers do.
    #[must_use]
    pub fn is_located_by(&self, instance: &str) -> bool {
        if self.is_bundle { self.is_container(instance) } else { self.have(instance) }
    }
}
