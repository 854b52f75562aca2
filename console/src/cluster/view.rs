//! What a user sees of the cluster at one moment.

use std::sync::Arc;

use pengine_control::{ClusterStatus, Health, Problem};

use super::Outline;

/// The state of the cluster, as far as a user may see it.
#[derive(Debug)]
pub(crate) struct View {
    /// The number of the moment.
    pub(crate) moment: u64,
    /// The time at which it was asked for, in seconds since the epoch.
    pub(crate) read_at: i64,
    pub(crate) status: ClusterStatus,
    pub(crate) health: Health,
    /// What is no problem, but good to know.
    pub(crate) notes: Vec<Problem>,
    pub(crate) outline: Arc<Outline>,
}
