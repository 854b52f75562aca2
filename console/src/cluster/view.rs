//! What a user sees of the cluster at one moment.

use std::collections::BTreeSet;
use std::sync::Arc;

use pengine_control::ClusterStatus;
use pengine_controller::verdict::Verdict;

use super::Outline;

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

impl View {
    /// The services that should run, and run nowhere.
    pub(crate) fn down(&self) -> BTreeSet<String> {
        self.verdict.down().into_iter().map(str::to_owned).collect()
    }
}
