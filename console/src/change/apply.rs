//! Makes the collected changes.

use std::collections::VecDeque;
use std::sync::Arc;

use axum::http::StatusCode;
use pengine::agent::SecretNames;
use pengine_control::{Change, ClientError, Refusal, Reply, Version};

use super::preview::{batches, has_outdated_rebalance, preview};
use crate::app::App;
use crate::cluster::off_topic;
use crate::document::renew;
use crate::problem::Problem;
use crate::session::{Draft, Session};

/// How often the plan is checked again if somebody else changes the configuration at the very moment of applying.
const MOST_ATTEMPTS: u32 = 10;

/// Why changes are left after Apply.
#[derive(Debug)]
pub(super) enum Setback {
    /// Something else would happen than the user has seen.
    OtherPlan,
    /// Somebody else has changed the configuration first.
    Overtaken,
    /// The next change is not made.
    Failed(Problem),
    /// The next change was sent, and may have been made.
    Unconfirmed(Problem),
}

impl Setback {
    /// For the error of a change that was handed to the daemon's client.
    fn of_change(problem: Problem) -> Self {
        match &problem {
            Problem::Daemon(ClientError::Refused(Refusal::Stale { .. })) => Self::Overtaken,
            Problem::Daemon(ClientError::Refused(refusal)) if refusal.is_uncertain() => Self::Unconfirmed(problem),
            Problem::Daemon(ClientError::Refused(_) | ClientError::Unreachable { .. } | ClientError::NotAllowed { .. }) => {
                Self::Failed(problem)
            }
            Problem::Daemon(_) | Problem::Internal(_) => Self::Unconfirmed(problem),
            _ => Self::Failed(problem),
        }
    }

    /// A new plan is no error: the page has what the user needs next.
    pub(super) fn status(&self) -> StatusCode {
        match self {
            Self::OtherPlan | Self::Overtaken => StatusCode::OK,
            Self::Failed(problem) | Self::Unconfirmed(problem) => problem.status(),
        }
    }

    /// What the user is told. `made` are the labels of the changes that were made before it.
    pub(super) fn text(&self, made: &[String]) -> String {
        let (done, result) = match made {
            [] => (String::new(), "nothing was done"),
            _ => (format!("These changes were made: {}. ", made.join("; ")), "the others were not made"),
        };
        match self {
            Self::OtherPlan => {
                format!("{done}The cluster has changed since you saw the plan, so {result}. This is the new plan.")
            }
            Self::Overtaken => {
                format!("{done}Somebody else has changed the configuration meanwhile, so {result}. This is the new plan.")
            }
            Self::Failed(problem) => format!("{done}Apply has failed, and {result}: {problem}"),
            Self::Unconfirmed(problem) => format!(
                "{done}It is unknown whether the changes below were made. Look at the overview and the history before you apply \
                 them again. The cause: {problem}"
            ),
        }
    }
}

/// Makes the changes, unless something else would happen than the user has seen. Changes of others that leave the plan as it is don't
/// count. Those that are made leave the list.
pub(super) async fn apply_if_unchanged(
    app: &App,
    session: &Arc<Session>,
    drafts: &mut VecDeque<Draft>,
    seen: Version,
    fingerprint: u64,
) -> Result<(), Setback> {
    let (count, mut attempts) = (drafts.len(), 1..MOST_ATTEMPTS);
    loop {
        let (document, present) = app.cluster.document(&session.user).await.map_err(Setback::Failed)?;
        if has_outdated_rebalance(app, &session.user, drafts.make_contiguous()).await.map_err(Setback::Failed)? {
            return Err(Setback::OtherPlan);
        }
        if present != seen {
            // After a failure, the page with the new plan says what is wrong.
            let is_renewed = renew(app, &session.user, drafts.make_contiguous(), &document, present).await.is_ok();
            let is_same = match preview(app, session, drafts.make_contiguous(), (document, present)).await {
                Ok(preview) => preview.fingerprint == fingerprint,
                // Without a plan, only the same configuration is safe. The daemon says what is wrong with the change.
                Err(_) => (present.admin_epoch, present.epoch) == (seen.admin_epoch, seen.epoch),
            };
            if !(is_renewed && is_same) {
                return Err(Setback::OtherPlan);
            }
        }
        match apply(app, session, drafts, present).await {
            Err(Setback::Overtaken) if drafts.len() == count && attempts.next().is_some() => {}
            result => return result,
        }
    }
}

/// Makes changes in their order. `version` is that of the plan which the user has seen.
async fn apply(app: &App, session: &Session, drafts: &mut VecDeque<Draft>, mut version: Version) -> Result<(), Setback> {
    let mut is_first = true;
    for (mut change, together) in batches(drafts.make_contiguous()) {
        // A whole configuration would take back what others have changed while an earlier batch was made.
        if let Change::Several { base, .. } = &mut change {
            *base = (std::mem::take(&mut is_first) || drafts.iter().take(together).any(Draft::is_whole)).then_some(version);
        }
        let is_of_state = change.is_of_state();
        match app.cluster.change(&session.user, change).await.map_err(Setback::of_change)? {
            Reply::Changed { .. } if is_of_state => {}
            Reply::Changed { version: new } => version = new,
            other => return Err(Setback::Unconfirmed(off_topic(other))),
        }
        for draft in drafts.drain(..together) {
            let change = SecretNames::default().without_embedded(&draft.label);
            tracing::info!(user = session.user.name, change = &*change, "A change was made");
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_refusal_means_that_a_change_was_not_made() {
        let text = |error, made: &[String]| Setback::of_change(Problem::Daemon(error)).text(made);
        let broken = ClientError::Broken { path: "socket".into(), source: std::io::ErrorKind::UnexpectedEof.into() };
        for error in [broken, ClientError::Refused(Refusal::CoordinatorLost)] {
            assert!(text(error, &[]).starts_with("It is unknown whether"));
        }
        let refused = text(ClientError::Refused(Refusal::NoQuorum), &["Fence bob".to_owned()]);
        assert!(
            refused.starts_with("These changes were made: Fence bob. Apply has failed, and the others were not"),
            "{refused}"
        );
    }
}
