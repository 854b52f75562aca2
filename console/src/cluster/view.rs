//! What a user sees of the cluster at one moment.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use pengine::wanted::{Shortfall, Wanted};
use pengine_control::ClusterStatus;
use pengine_controller::verdict::{Issue, Verdict};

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
    /// It may be on a node that has to be fenced, even if no start is recorded there.
    Possible,
}

/// The outages by primitive.
pub(crate) type Down = BTreeMap<String, Outage>;

impl View {
    /// The resources that should have a primary, and have none.
    pub(crate) fn without_primary(&self) -> BTreeSet<&str> {
        let lacks_primary = |issue: &&Issue| matches!(issue.shortfall(), Some(Shortfall { wanted: Wanted::Primary, .. }));
        self.verdict.issues().iter().filter(lacks_primary).map(Issue::subject).collect()
    }

    /// The ids of the fence devices.
    pub(crate) fn fence_devices(&self) -> BTreeSet<&str> {
        let devices = self.status.resources.iter().filter(|found| found.agent.starts_with("stonith:"));
        devices.map(|found| service_id(&found.id)).collect()
    }

    /// The resources that should run, and are recorded on no node.
    pub(crate) fn down(&self) -> Down {
        let placed: BTreeSet<&str> =
            self.status.resources.iter().filter(|found| found.node.is_some()).map(|found| service_id(&found.id)).collect();
        let shortfalls = self.verdict.issues().iter().filter_map(Issue::shortfall);
        let doubtful =
            shortfalls.filter(|found| matches!(found.wanted, Wanted::Recovery(_)) && !placed.contains(found.resource.as_str()));
        let possible = doubtful.map(|found| (found.resource.clone(), Outage::Possible));
        possible.chain(self.verdict.down().into_iter().map(|id| (id.to_owned(), Outage::Certain))).collect()
    }
}
