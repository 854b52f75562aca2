//! A session: what the console knows about a browser that has logged in.

mod basket;
mod secret;
mod user;

use std::sync::Mutex;

use tokio::sync::watch;

use crate::cluster_name::ClusterName;

pub(crate) use basket::{Basket, Draft, Edited};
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
    /// What has come of the last Apply. The lock is held while changes are made, so a second Apply waits for the result of the first.
    pub(crate) last_apply: tokio::sync::Mutex<Option<Receipt>>,
    /// The name of the cluster, for the top of all pages.
    pub(crate) cluster: ClusterName,
    has_ended: watch::Sender<bool>,
}

/// What a browser is told if it still shows a plan for which Apply was pressed.
#[derive(Debug)]
pub(crate) struct Receipt {
    /// The revision of the collected changes that the plan has.
    pub(crate) revision: u64,
    pub(crate) text: String,
}

impl Session {
    pub(crate) fn new(user: User, cluster: ClusterName) -> Self {
        Self {
            user,
            token: Secret::random(),
            basket: Mutex::default(),
            last_apply: tokio::sync::Mutex::default(),
            cluster,
            has_ended: watch::Sender::new(false),
        }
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
