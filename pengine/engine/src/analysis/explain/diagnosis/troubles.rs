//! Primitives that have failed, or are blocked.

use std::collections::BTreeSet;

use crate::model::ResourceId;

use super::super::context::ExplainContext;

/// The names of primitives that are not well.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub(crate) struct Troubles {
    pub failed: BTreeSet<String>,
    pub blocked: BTreeSet<String>,
}

impl ExplainContext<'_, '_> {
    pub(super) fn troubles(&self, leaves: &[ResourceId]) -> Troubles {
        let names = |is_meant: &dyn Fn(ResourceId) -> bool| {
            leaves.iter().copied().filter(|&leaf| is_meant(leaf)).map(|leaf| self.resource_name(leaf)).collect()
        };
        Troubles { failed: names(&|leaf| self.run[leaf].failed), blocked: names(&|leaf| self.run[leaf].blocked) }
    }
}
