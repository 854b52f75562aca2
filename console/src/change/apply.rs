//! Makes the collected changes.

use std::collections::VecDeque;

use pengine::agent::SecretNames;
use pengine_control::{Change, Reply, Version};

use crate::app::App;
use crate::cluster::off_topic;
use crate::problem::Problem;
use crate::session::{Draft, Session};

/// The changes as the daemon gets them, each with the number of its drafts. Those of the configuration that follow each other are one
/// change: all of them are made, or none. The first of these needs the version `base`.
pub(super) fn batches(drafts: &[Draft], mut base: Option<Version>) -> Vec<(Change, usize)> {
    let batch = |drafts: &[Draft]| match drafts {
        [only] if only.change.is_of_state() => (only.change.clone(), 1),
        _ => (
            Change::Several { changes: drafts.iter().map(|draft| draft.change.clone()).collect(), base: base.take() },
            drafts.len(),
        ),
    };
    drafts.chunk_by(|one, next| !one.change.is_of_state() && !next.change.is_of_state()).map(batch).collect()
}

/// Makes changes in their order, and removes those that are made from the list. `version` is that of the plan which the user has seen.
pub(super) async fn apply(app: &App, session: &Session, drafts: &mut VecDeque<Draft>, version: Version) -> Result<(), Problem> {
    for (change, together) in batches(drafts.make_contiguous(), Some(version)) {
        match app.cluster.change(&session.user, change).await? {
            Reply::Changed { .. } => {}
            other => return Err(off_topic(other)),
        }
        for draft in drafts.drain(..together) {
            let change = SecretNames::default().without_embedded(&draft.label);
            tracing::info!(user = session.user.name, change = &*change, "A change was made");
        }
    }
    Ok(())
}
