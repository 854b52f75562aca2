//! Which resources set a node attribute.

use crate::agent::AgentAttribute;
use crate::cib::{Cib, ConfiguredResource, ElementRef, NameValues};

/// The primitives whose agents set it while they run.
pub(crate) fn sources_of<'c>(cib: &'c Cib, attribute: &str) -> Vec<&'c str> {
    let sets_it = |primitive: &ElementRef<'c>| {
        let resource = ConfiguredResource::of(*primitive);
        let parameters: NameValues =
            resource.pairs("instance_attributes").filter_map(|pair| pair.attr("name").zip(pair.attr("value"))).collect();
        let (agent, id) = (resource.agent().unwrap_or_default(), primitive.id().unwrap_or_default());
        AgentAttribute::of_agent(agent, id, false, &parameters).iter().any(|set| set.name == attribute)
    };
    let primitives =
        cib.resources().into_iter().flat_map(ElementRef::descendants).filter(|element| element.name() == "primitive");
    primitives.filter(sets_it).filter_map(ElementRef::id).collect()
}
