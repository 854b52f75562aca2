//! Merges equal questions of clients, so that a hundred of them cost the cluster as much as one (EXEC-38).

use std::sync::{Mutex, MutexGuard, PoisonError};

use pengine_control::Response;
use pengine_controller::core::{Ask, Call};
use tokio::sync::oneshot;

type Waiters = Vec<oneshot::Sender<Response>>;

/// The questions that are being answered, each with those who wait for its next answer. They can't share the present answer, because
/// that may be from before a change that they have made.
#[derive(Debug, Default)]
pub(crate) struct SharedReads(Mutex<Vec<(Call, Waiters)>>);

impl SharedReads {
    /// Whether a request reads the whole state, as clients do that poll.
    pub(crate) fn may_share(call: &Call) -> bool {
        matches!(call.what, Ask::Status | Ask::Metrics | Ask::Cib { .. } | Ask::FencingHistory)
    }

    /// Adds a waiter. Returns whether it is the first, so that somebody has to begin to answer.
    pub(crate) fn join(&self, question: &Call, waiter: oneshot::Sender<Response>) -> bool {
        let mut all = self.all();
        if let Some((_, waiters)) = all.iter_mut().find(|(known, _)| known == question) {
            waiters.push(waiter);
            return false;
        }
        all.push((question.clone(), vec![waiter]));
        true
    }

    /// Whether anybody waits for the next answer. If not, the question is forgotten.
    pub(crate) fn goes_on(&self, question: &Call) -> bool {
        let mut all = self.all();
        all.retain(|(known, waiters)| known != question || !waiters.is_empty());
        all.iter().any(|(known, _)| known == question)
    }

    /// Takes those who get the next answer.
    pub(crate) fn take(&self, question: &Call) -> Waiters {
        self.all().iter_mut().find(|(known, _)| known == question).map(|(_, waiters)| std::mem::take(waiters)).unwrap_or_default()
    }

    fn all(&self) -> MutexGuard<'_, Vec<(Call, Waiters)>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
