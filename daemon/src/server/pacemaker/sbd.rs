//! Tells sbd whether the node is healthy (IPC-20 to IPC-23).

use std::time::Duration;

use pengine_tools::Fitness;
use tokio::sync::watch;
use tokio::time::{Instant, timeout};
use tracing::warn;

use crate::inbox::Inbox;
use crate::node::NodeEvent;

/// The name with which sbd introduces itself.
pub(super) const CLIENT_NAME: &str = "sbd:pcmk";

/// How long the event loop's word holds. After that the loop counts as hung.
const VALIDITY: Duration = Duration::from_secs(10);
/// How long sbd is kept waiting for a good answer. After two minutes it would go on with its last one.
const LONGEST_WAIT: Duration = Duration::from_secs(60);
/// How long sbd may take to fetch the news of a graceful end.
pub(super) const PARTING_TIME: Duration = Duration::from_secs(30);

/// What the daemon and its connections to sbd know of each other.
#[derive(Debug, Clone, Default)]
pub(crate) struct SbdLink {
    /// When the event loop last found the node fit. None if it is unfit.
    fit_at: watch::Sender<Option<Instant>>,
    has_asked: watch::Sender<bool>,
    /// Each connection of sbd to the CIB has a receiver.
    is_leaving: watch::Sender<bool>,
    /// Each connection of sbd to the launcher has a receiver.
    has_left: watch::Sender<bool>,
}

impl SbdLink {
    /// Notes the event loop's present judgement.
    pub(crate) fn note(&self, is_fit: bool) {
        self.fit_at.send_replace(is_fit.then(Instant::now));
    }

    /// Waits until sbd has asked about the node.
    pub(crate) async fn first_question(&self) {
        // This link is a sender, so the channel stays open.
        let _ = self.has_asked.subscribe().wait_for(|&has_asked| has_asked).await;
    }

    /// The answer to sbd's question. No answer is as bad as a bad one, so sbd waits, and has a good one at the first moment.
    pub(super) async fn fitness(&self, inbox: &Inbox) -> Fitness {
        self.has_asked.send_replace(true);
        let (mut fit_at, inbox) = (self.fit_at.subscribe(), inbox.clone());
        // An idle loop judges the node again only when something wakes it.
        tokio::spawn(async move { timeout(LONGEST_WAIT, inbox.send(NodeEvent::Tick)).await });
        let is_fit = timeout(LONGEST_WAIT, fit_at.wait_for(|at| at.is_some_and(|at| at.elapsed() < VALIDITY))).await.is_ok();
        match is_fit {
            _ if *self.is_leaving.borrow() => Fitness::Leaving,
            true => Fitness::Fit,
            false => Fitness::Unfit,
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
