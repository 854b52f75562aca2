//! A session: what the console knows about a browser that has logged in.

use std::sync::Mutex;

use tokio::sync::watch;

use super::User;
use crate::change::Basket;
use crate::cluster::ClusterName;

/// A random text or a password, which only its owner knows. The default is empty, as in a form without it, and fits nothing.
#[derive(Clone, Default, PartialEq, Eq, Hash, serde::Deserialize)]
#[serde(transparent)]
pub(crate) struct Secret(String);

impl Secret {
    pub(crate) fn random() -> Self {
        let mut bytes = [0_u8; 24];
        // Without random numbers nothing here is safe, so the console ends.
        #[allow(clippy::expect_used)]
        getrandom::fill(&mut bytes).expect("the system has no random numbers");
        Self(bytes.iter().map(|byte| format!("{byte:02x}")).collect())
    }

    pub(crate) fn of(text: &str) -> Self {
        Self(text.to_owned())
    }

    pub(crate) fn text(&self) -> &str {
        &self.0
    }
}

impl std::fmt::Debug for Secret {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Secret")
    }
}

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

    pub(super) fn end(&self) {
        self.has_ended.send_replace(true);
    }

    /// Waits until the session has ended.
    pub(crate) async fn ended(&self) {
        // An error would mean that the session is gone, and then it has ended too.
        let _ = self.has_ended.subscribe().wait_for(|has_ended| *has_ended).await;
    }
}
