//! Gaps in the configuration that may do harm even if no scenario shows it.

use super::monitors::Unnoticed;
use crate::analysis::fencing::FenceSetup;

/// A gap in the configuration. The scenarios take it into account, but it may do more harm when services run elsewhere.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Caveat {
    /// No device can fence these nodes.
    Unfenceable(Vec<String>),
    /// These services have no monitor for a role that they have.
    Unmonitored(Vec<String>),
    /// Why no device can fence the first of the nodes in [`Caveat::Unfenceable`].
    #[non_exhaustive]
    Obstacles {
        /// The node.
        node: String,
        /// The devices, each with the reason why it doesn't help.
        devices: Vec<(String, String)>,
    },
}

pub(super) fn all(setup: Option<&FenceSetup>, unnoticed: &Unnoticed) -> Vec<Caveat> {
    let nodes: Vec<String> = setup.into_iter().flat_map(FenceSetup::unfenceable_nodes).map(str::to_owned).collect();
    let services: Vec<String> = unnoticed.services().into_iter().cloned().collect();
    let obstacles = setup.zip(nodes.first()).and_then(|(setup, node)| {
        let devices = setup.lasting_obstacles(node);
        (!devices.is_empty()).then(|| Caveat::Obstacles { node: node.clone(), devices })
    });
    let unfenceable = (!nodes.is_empty()).then_some(Caveat::Unfenceable(nodes));
    let unmonitored = (!services.is_empty()).then_some(Caveat::Unmonitored(services));
    unfenceable.into_iter().chain(obstacles).chain(unmonitored).collect()
}
