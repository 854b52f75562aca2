//! Limits the clients that stay connected to follow the cluster, so that they never take the last place from a command (EXEC-38).

use std::collections::VecDeque;
use std::sync::{Mutex, PoisonError};

use tokio::sync::oneshot;

/// The clients that follow the cluster, the oldest first.
#[derive(Debug)]
pub(super) struct Watchers {
    most: usize,
    open: Mutex<VecDeque<oneshot::Sender<()>>>,
}

impl Watchers {
    pub(super) fn new(most: usize) -> Self {
        Self { most, open: Mutex::default() }
    }

    /// Adds a watcher, which counts until it drops the receiver, and has to leave when that fires. The oldest one makes room, because
    /// it is the most likely to have been forgotten.
    pub(super) fn admit(&self) -> oneshot::Receiver<()> {
        let mut open = self.open.lock().unwrap_or_else(PoisonError::into_inner);
        open.retain(|watcher| !watcher.is_closed());
        if open.len() >= self.most {
            tracing::warn!("more than {} programs follow the cluster on this node, so the oldest is disconnected", self.most);
            open.pop_front();
        }
        let (sender, displaced) = oneshot::channel();
        open.push_back(sender);
        displaced
    }
}

#[cfg(test)]
mod tests {
    use oneshot::error::TryRecvError::{Closed, Empty};

    use super::*;

    #[test]
    fn only_a_watcher_beyond_the_limit_displaces_the_oldest() {
        let watchers = Watchers::new(2);
        let mut oldest = watchers.admit();
        drop(watchers.admit());
        let mut second = watchers.admit();
        assert_eq!(oldest.try_recv(), Err(Empty));
        let _third = watchers.admit();
        assert_eq!((oldest.try_recv(), second.try_recv()), (Err(Closed), Err(Empty)));
    }
}
