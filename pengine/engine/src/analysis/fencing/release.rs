//! What the configuration says about the stops on a node that still runs after it was fenced (STON-50).

use crate::agent::{Need, has_need};
use crate::cib::{Cib, ConfiguredResource, ElementRef, parse_interval_ms};

/// When such a node stops a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReleaseStage {
    /// At once, because its twin on another node is already taking clients.
    Address,
    /// At the same time as the addresses, which never wait for it.
    Service,
    /// After the services that may use it.
    Storage,
}

impl ReleaseStage {
    /// The stage of the agent with this type.
    #[must_use]
    pub fn of(agent: &str) -> Self {
        if has_need(agent, Need::Address) {
            Self::Address
        } else if has_need(agent, Need::Storage) {
            Self::Storage
        } else {
            Self::Service
        }
    }
}

/// The timeout that a person has given the stop of a primitive, in milliseconds.
#[must_use]
pub fn stop_timeout_ms(cib: &Cib, primitive: &str) -> Option<u32> {
    let mut resources = cib.resources().into_iter().flat_map(ElementRef::descendants);
    let element = resources.find(|at| at.name() == "primitive" && at.id() == Some(primitive));
    let definitions = element.into_iter().flat_map(|at| [Some(at), ConfiguredResource::of(at).template()]).flatten();
    let mut operations = definitions.filter_map(|at| at.child("operations")).flat_map(ElementRef::children);
    let own = operations.find(|at| at.attr("name") == Some("stop")).and_then(|stop| stop.attr("timeout"));
    let default = || ConfiguredResource::of(cib.section("op_defaults")?).value("meta_attributes", "timeout");
    own.or_else(default).and_then(parse_interval_ms).filter(|&ms| ms > 0)
}
