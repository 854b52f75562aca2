//! Makes the collected changes.

use std::collections::VecDeque;

use pengine_control::{Change, Reply, Request, Version};

use crate::app::App;
use crate::cluster::off_topic;
use crate::problem::Problem;
use crate::session::{Draft, Session};

/// Makes changes in their order, and removes those that are made from the list. Those of the configuration that follow each other are one
/// change: all of them are made, or none. `version` is that of the plan which the user has seen.
pub(super) async fn apply(app: &App, session: &Session, drafts: &mut VecDeque<Draft>, version: Version) -> Result<(), Problem> {
    let mut base = Some(version);
    while let Some(first) = drafts.front() {
        let together =
            if first.change.is_of_state() { 1 } else { drafts.iter().take_while(|draft| !draft.change.is_of_state()).count() };
        let change = if first.change.is_of_state() {
            first.change.clone()
        } else {
            Change::Several {
                changes: drafts.iter().take(together).map(|draft| draft.change.clone()).collect(),
                base: base.take(),
            }
        };
        match app.cluster.ask(&session.user, Request::Change { change, dry_run: false }).await? {
            Reply::Changed { .. } => {}
            other => return Err(off_topic(other)),
        }
        for draft in drafts.drain(..together) {
            tracing::info!(user = session.user.name, change = draft.label, "A change was made");
        }
    }
    Ok(())
}
