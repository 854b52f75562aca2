//! The remote node that has sent a request, and the resources that are its own.

use std::cell::OnceCell;
use std::collections::BTreeSet;

use pengine::agent::AgentAttribute;
use pengine::cib::edit::is_resource;
use pengine::cib::{ElementRef, NameValues};
use pengine::record::{is_bundle_node, is_made_for};

use crate::core::base_name;
use crate::core::context::Context;
use crate::core::remotes::guests_on;

pub(super) struct Sender<'c> {
    pub(super) context: &'c Context,
    pub(super) name: &'c str,
    /// Finding these may read all histories, and most requests don't need them.
    primitives: OnceCell<Vec<ElementRef<'c>>>,
}

impl<'c> Sender<'c> {
    pub(super) fn new(context: &'c Context, name: &'c str) -> Self {
        Self { context, name, primitives: OnceCell::new() }
    }

    pub(super) fn is(&self, node: &str) -> bool {
        node.eq_ignore_ascii_case(self.name)
    }

    /// Whether its container or virtual machine runs on a node.
    pub(super) fn is_guest_of(&self, node: &str) -> bool {
        guests_on(self.context, &self.context.node_name(Some(node))).iter().any(|guest| self.is(guest))
    }

    /// All primitives of the configuration.
    pub(super) fn configured_primitives(&self) -> impl Iterator<Item = ElementRef<'c>> + use<'c> {
        let resources = self.context.document.cib().resources().into_iter().flat_map(ElementRef::descendants);
        resources.filter(|element| element.name() == "primitive")
    }

    /// The primitive of its bundle, or else the primitives that are active on it or whose agents it is calling.
    fn primitives(&self) -> &[ElementRef<'c>] {
        self.primitives.get_or_init(|| {
            if self.is_in_bundle() {
                let is_in_own_bundle =
                    |primitive: &ElementRef<'_>| primitive.parent().is_some_and(|bundle| is_made_for(self.name, bundle));
                return self.configured_primitives().filter(is_in_own_bundle).collect();
            }
            let active = self.context.active_resources().active;
            let called = self.context.commands.operations().map(|open| (&open.resource, &open.node));
            let places = active.iter().map(|(instance, node)| (instance, node)).chain(called);
            let there: BTreeSet<&str> =
                places.filter(|(_, node)| self.is(node)).map(|(instance, _)| base_name(instance)).collect();
            self.configured_primitives().filter(|primitive| primitive.id().is_some_and(|id| there.contains(id))).collect()
        })
    }

    fn is_in_bundle(&self) -> bool {
        is_bundle_node(self.context.document.cib(), self.name)
            && self.context.document.remotes().iter().all(|remote| remote.is_guest || !self.is(&remote.name))
    }

    /// Whether it runs a primitive, or a part of a group, clone or bundle.
    pub(super) fn runs(&self, resource: &str) -> bool {
        let mut around =
            self.primitives().iter().flat_map(|&primitive| std::iter::successors(Some(primitive), |inner| inner.parent()));
        around.any(|element| is_resource(element.name()) && element.id() == Some(base_name(resource)))
    }

    /// Whether it may say how much a primitive needs, as the agents of virtual machines do. What a bundle needs counts on the machine
    /// around the container.
    pub(super) fn may_measure(&self, primitive: &str) -> bool {
        !self.is_in_bundle() && self.primitives().iter().any(|own| own.id() == Some(base_name(primitive)))
    }

    /// Whether the agent of one of its resources is known to keep a node attribute.
    pub(super) fn keeps(&self, attribute: &str) -> bool {
        self.primitives().iter().any(|primitive| {
            let pairs = primitive.children_named("instance_attributes").flat_map(ElementRef::children);
            let parameters: NameValues = pairs.filter_map(|pair| pair.attr("name").zip(pair.attr("value"))).collect();
            let [id, agent] = ["id", "type"].map(|name| primitive.attr(name).unwrap_or_default());
            AgentAttribute::of_agent(agent, id, true, &parameters).iter().any(|kept| kept.name == attribute)
        })
    }
}
