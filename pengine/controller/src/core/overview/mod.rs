//! Reports on the cluster. They read the parts of the core, and change nothing.

pub(super) mod health;
mod labelled_metrics;
pub(super) mod metric_family;
pub(super) mod metrics;
mod rediscovery;
mod replication;
mod status;
pub(super) mod survey;
pub(super) mod troubles;

use super::context::Context;
use super::executor::Executor;
use super::fencing::Fencer;

/// A look at a core.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Overview<'c> {
    context: &'c Context,
    executor: &'c Executor,
    fencer: &'c Fencer,
}

impl<'c> Overview<'c> {
    pub(super) fn of(context: &'c Context, executor: &'c Executor, fencer: &'c Fencer) -> Self {
        Self { context, executor, fencer }
    }
}
