//! What a user sees of the cluster at one moment.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use pengine::outcome::{Effect, EffectKind, Outcome};
use pengine_control::ClusterStatus;
use pengine_controller::verdict::Verdict;

use super::Outline;
use crate::links::service_id;

/// The state of the cluster, as far as a user may see it.
#[derive(Debug)]
pub(crate) struct View {
    /// The number of the moment.
    pub(crate) moment: u64,
    /// The time at which it was asked for, in seconds since the epoch.
    pub(crate) read_at: i64,
    pub(crate) status: ClusterStatus,
    pub(crate) verdict: Verdict,
    /// Why this is only a node's own copy of the state, if it is.
    pub(crate) local_copy: Option<String>,
    pub(crate) outline: Arc<Outline>,
}

/// What the verdict says about a resource that should run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Outage {
    /// It runs nowhere.
    Certain,
    /// It runs, and has no primary.
    OfPrimary,
    /// It, or its primary, may be on a node that has to be fenced, even if no start is recorded there.
    Possible,
}

/// The outages by primitive.
pub(crate) type Down = BTreeMap<String, Outage>;

impl View {
    /// What is down, and what keeps the cluster from acting.
    pub(crate) fn outage(&self) -> Outcome {
        self.verdict.outage(&self.status, &self.outline.groups)
    }

    /// The ids of the fence devices.
    pub(crate) fn fence_devices(&self) -> BTreeSet<&str> {
        let devices = self.status.resources.iter().filter(|found| found.agent.starts_with("stonith:"));
        devices.map(|found| service_id(&found.id)).collect()
    }

    /// The outages by primitive.
    pub(crate) fn down(&self) -> Down {
        let of_effect = |Effect { kind, resources, .. }| {
            let outage = match kind {
                EffectKind::Down => Outage::Certain,
                EffectKind::NoPrimary => Outage::OfPrimary,
                _ => Outage::Possible,
            };
            resources.into_iter().map(move |id| (id, outage))
        };
        self.outage().effects.into_iter().flat_map(of_effect).collect()
    }
}
