//! Primitives that have failed, or are blocked.

use std::collections::BTreeSet;

use crate::analysis::record::{AWAITED_DAEMON, FAILED_FENCING};
use crate::cib::ElementRef;
use crate::model::ResourceId;

use super::super::context::ExplainContext;

/// The names of primitives and nodes that are not well.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub(crate) struct Troubles {
    pub failed: BTreeSet<String>,
    pub blocked: BTreeSet<String>,
    /// The nodes whose last fencing has failed.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub unfenced: BTreeSet<String>,
    /// The nodes whose crashed daemons the cluster waits for.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub awaited: BTreeSet<String>,
}

impl ExplainContext<'_, '_> {
    pub(super) fn troubles(&self, leaves: &[ResourceId]) -> Troubles {
        let names = |is_meant: &dyn Fn(ResourceId) -> bool| {
            leaves.iter().copied().filter(|&leaf| is_meant(leaf)).map(|leaf| self.resource_name(leaf)).collect()
        };
        let nodes_with = |attribute: &str| {
            let states = self.run.cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
            let states = states.filter(|state| {
                let mut pairs = state.children_named("transient_attributes").flat_map(ElementRef::descendants);
                pairs.any(|pair| pair.attr("name") == Some(attribute))
            });
            states.filter_map(|state| state.attr("uname")).map(str::to_owned).collect()
        };
        Troubles {
            failed: names(&|leaf| self.run[leaf].failed),
            blocked: names(&|leaf| self.run[leaf].blocked),
            unfenced: nodes_with(FAILED_FENCING),
            awaited: nodes_with(AWAITED_DAEMON),
        }
    }
}
