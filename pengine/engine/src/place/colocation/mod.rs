//! Colocations: how they change the scores and roles of resources (chapter 06).

pub mod apply;
pub mod attribute_view;
pub mod cacheable;
pub mod clamped_offset;
pub mod effect;
pub mod merge;
pub mod merge_cache;
pub mod merge_effect;
pub mod own_scores;

use crate::cib::Score;
use crate::model::{Colocation, ColocationId, ResourceId, SchedulerState, add_colocation};

/// Colocates a bundle's connection with the connection of the remote node that its container runs on (COLO-33).
pub(super) fn colocate_with_host_connection(
    run: &mut SchedulerState<'_>,
    connection: ResourceId,
    host: ResourceId,
) -> Option<ColocationId> {
    add_colocation(
        run,
        Colocation {
            id: "#replica-remote-with-host-remote".to_owned(),
            attribute: "#uname".to_owned(),
            dependent: connection,
            primary: host,
            dependent_role: None,
            primary_role: None,
            score: Score::INFINITY,
            influence: true,
            explicit: false,
        },
    )
}
