//! Tells sbd whether the node is healthy (IPC-20 to IPC-23).

use std::time::Duration;

use pengine_tools::Fitness;
use tokio::sync::watch;
use tokio::time::{Instant, timeout, timeout_at};
use tracing::warn;

/// The name with which sbd introduces itself.
pub(super) const CLIENT_NAME: &str = "sbd:pcmk";

/// How long the event loop's word holds at most. After that the loop counts as hung.
const VALIDITY: Duration = Duration::from_secs(12);
/// How often an idle event loop judges the node for sbd.
const JUDGEMENT_INTERVAL: Duration = Duration::from_secs(2);
/// How long sbd is kept waiting for the first good answer. After two minutes it would go on with its last one.
const LONGEST_WAIT: Duration = Duration::from_secs(60);
/// How long sbd may take to fetch the news of a graceful end.
pub(super) const PARTING_TIME: Duration = Duration::from_secs(30);

/// What the daemon and its connections to sbd know of each other.
#[derive(Debug, Clone, Default)]
pub(crate) struct SbdLink {
    /// Until when the node is fit, unless the event loop extends that. None until this daemon has found it fit for the first time.
    fit_until: watch::Sender<Option<Instant>>,
    has_asked: watch::Sender<bool>,
    /// Each connection of sbd to the CIB has a receiver.
    is_leaving: watch::Sender<bool>,
    /// Each connection of sbd to the launcher has a receiver.
    has_left: watch::Sender<bool>,
}

fn is_fit(fit_until: Option<Instant>) -> bool {
    fit_until.is_some_and(|until| Instant::now() < until)
}

impl SbdLink {
    /// Notes for how long the node stays fit if nothing else happens. Returns when the event loop has to say that again.
    pub(crate) fn note(&self, fit_for: Duration) -> Option<Instant> {
        let now = Instant::now();
        self.fit_until.send_if_modified(|fit_until| {
            let (before, until) = (*fit_until, now + fit_for.min(VALIDITY));
            if before.is_some() || !fit_for.is_zero() {
                *fit_until = Some(until);
            }
            // A mere extension wakes nobody: whoever waits for the end looks again then.
            *fit_until != before && before.is_none_or(|before| before <= now || until < before)
        });
        self.has_asked.borrow().then(|| now + JUDGEMENT_INTERVAL)
    }

    /// Waits until sbd has asked about the node.
    pub(crate) async fn first_question(&self) {
        // This link is a sender, so the channel stays open.
        let _ = self.has_asked.subscribe().wait_for(|&has_asked| has_asked).await;
    }

    /// The answer to sbd's question. A daemon that has just started lets sbd wait for a good one, because sbd tolerates a few
    /// seconds of silence, and the node needs them to join again after a crash.
    pub(super) async fn fitness(&self) -> Fitness {
        self.has_asked.send_replace(true);
        let (mut fit_until, mut is_leaving) = (self.fit_until.subscribe(), self.is_leaving.subscribe());
        tokio::select! {
            _ = timeout(LONGEST_WAIT, fit_until.wait_for(Option::is_some)) => {}
            _ = is_leaving.wait_for(|&is_leaving| is_leaving) => {}
        }
        self.present_fitness()
    }

    fn present_fitness(&self) -> Fitness {
        match is_fit(*self.fit_until.borrow()) {
            _ if *self.is_leaving.borrow() => Fitness::Leaving,
            true => Fitness::Fit,
            false => Fitness::Unfit,
        }
    }

    /// Waits until an answer is no longer true. That needs no help from the event loop, which may hang.
    pub(super) async fn outdated(&self, told: Fitness) {
        let (mut fit_until, mut is_leaving) = (self.fit_until.subscribe(), self.is_leaving.subscribe());
        loop {
            let end = fit_until.borrow_and_update().filter(|_| told == Fitness::Fit);
            if self.present_fitness() != told {
                return;
            }
            let change = async {
                tokio::select! {
                    _ = fit_until.changed() => {}
                    _ = is_leaving.changed() => {}
                }
            };
            match end {
                Some(end) => drop(timeout_at(end, change).await),
                None => change.await,
            }
        }
    }

    /// The daemon doesn't say that the node has left as long as the result exists.
    pub(super) fn hold_departure(&self) -> watch::Receiver<bool> {
        self.is_leaving.subscribe()
    }

    /// Says whether the node has left gracefully. The daemon doesn't end as long as a receiver exists.
    pub(super) fn follow_departure(&self) -> watch::Receiver<bool> {
        self.has_left.subscribe()
    }

    /// Lets sbd know that the node has left gracefully, and waits until it has closed its connections. sbd accepts only this order.
    pub(super) async fn part(&self) {
        let steps = async {
            for news in [&self.is_leaving, &self.has_left] {
                news.send_replace(true);
                news.closed().await;
            }
        };
        if timeout(PARTING_TIME, steps).await.is_err() {
            warn!("sbd has not taken note of the graceful shutdown, and may reset this node");
        }
    }
}

#[cfg(test)]
mod tests {
    use futures_lite::future::poll_once;

    use super::*;

    /// IPC-21: sbd hears of each change, and of the end of a judgement that nobody has extended.
    #[tokio::test]
    async fn an_answer_is_outdated_as_soon_as_the_fitness_changes() {
        let link = SbdLink::default();
        link.note(Duration::ZERO);
        assert_eq!(poll_once(link.fitness()).await, None, "a daemon that has yet to join says nothing");
        for (told, first, then) in
            [(Fitness::Fit, Duration::MAX, Duration::ZERO), (Fitness::Unfit, Duration::ZERO, Duration::MAX)]
        {
            link.note(first);
            assert_eq!(poll_once(link.fitness()).await, Some(told));
            let mut outdated = std::pin::pin!(link.outdated(told));
            link.note(first);
            assert_eq!(poll_once(outdated.as_mut()).await, None);
            link.note(then);
            assert_eq!(poll_once(outdated).await, Some(()));
        }
        link.note(Duration::from_millis(5));
        link.outdated(Fitness::Fit).await;
        assert_eq!(link.fitness().await, Fitness::Unfit);
    }
}
