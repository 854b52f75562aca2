//! A session: what the console knows about a browser that has logged in.

mod basket;
mod secret;
mod user;

use std::sync::Mutex;

use tokio::sync::watch;

use crate::cluster_name::ClusterName;
use basket::Basket;

pub(crate) use basket::{Draft, Edited};
pub(crate) use secret::Secret;
pub(crate) use user::{Rights, User};

/// A browser that has logged in.
#[derive(Debug)]
pub(crate) struct Session {
    pub(crate) user: User,
    /// Each changing request must carry this token, so that no other website can send one.
    pub(crate) token: Secret,
    /// The changes that the user has collected.
    pub(crate) basket: Mutex<Basket>,
    /// The name of the cluster, for the top of all pages.
    pub(crate) cluster: ClusterName,
    has_ended: watch::Sender<bool>,
}

impl Session {
    pub(crate) fn new(user: User, cluster: ClusterName) -> Self {
        Self { user, token: Secret::random(), basket: Mutex::default(), cluster, has_ended: watch::Sender::new(false) }
    }

    pub(crate) fn end(&self) {
        self.has_ended.send_replace(true);
    }

    /// Waits until the session has ended.
    pub(crate) async fn ended(&self) {
        // An error would mean that the session is gone, and then it has ended too.
        let _ = self.has_ended.subscribe().wait_for(|has_ended| *has_ended).await;
    }
}
