//! All sessions, and when they end.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use tokio::sync::Notify;

use super::accounts::LoggedIn;
use super::accounts_file::Account;
use crate::cluster_name::ClusterName;
use crate::session::{Secret, Session};

/// A session ends when nobody has used it for this time.
const LONGEST_REST: Duration = Duration::from_secs(30 * 60);
/// A session ends after this time, however much it is used.
const LONGEST: Duration = Duration::from_secs(12 * 60 * 60);

/// What a request says about the user.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Use {
    /// The user has done something.
    ByUser,
    /// An open page has sent the request by itself.
    Background,
}

/// All sessions.
#[derive(Debug, Default)]
pub(super) struct Sessions {
    entries: Mutex<HashMap<Secret, Entry>>,
    has_new: Notify,
    cluster: ClusterName,
}

#[derive(Debug)]
struct Entry {
    session: Arc<Session>,
    /// The account of the file that the user has logged in with, if any.
    account: Option<Account>,
    begun: Instant,
    used: Instant,
}

impl Entry {
    fn end(&self) -> Instant {
        (self.begun + LONGEST).min(self.used + LONGEST_REST)
    }
}

impl Sessions {
    /// Sessions that show the cluster of this name.
    pub(super) fn new(cluster: ClusterName) -> Self {
        Self { cluster, ..Self::default() }
    }

    fn entries(&self) -> MutexGuard<'_, HashMap<Secret, Entry>> {
        self.entries.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Begins a session. Returns its secret.
    pub(super) fn begin(&self, LoggedIn { user, account }: LoggedIn, now: Instant) -> Secret {
        let secret = Secret::random();
        self.entries().insert(
            secret.clone(),
            Entry { session: Arc::new(Session::new(user, self.cluster.clone())), account, begun: now, used: now },
        );
        self.has_new.notify_one();
        secret
    }

    /// The session with this secret, unless it has ended.
    pub(super) fn find(&self, secret: &Secret, kind: Use, now: Instant) -> Option<Arc<Session>> {
        let mut entries = self.entries();
        let entry = entries.get_mut(secret).filter(|entry| now < entry.end())?;
        if kind == Use::ByUser {
            entry.used = now;
        }
        Some(entry.session.clone())
    }

    /// Ends a session.
    pub(super) fn end(&self, secret: &Secret) {
        if let Some(entry) = self.entries().remove(secret) {
            entry.session.end();
        }
    }

    /// Ends the sessions of accounts that were removed, or that have another password or other rights now.
    pub(super) fn end_of_changed(&self, accounts: &[Account]) {
        let has_changed = |entry: &Entry| entry.account.as_ref().is_some_and(|account| !accounts.contains(account));
        self.entries().extract_if(|_, entry| has_changed(entry)).for_each(|(_, entry)| entry.session.end());
    }

    /// Removes each session when its time is over. Without sessions this only waits for one. It never returns.
    pub(super) async fn remove_ended(&self) {
        loop {
            match self.remove_ended_at(Instant::now()) {
                Some(next) => tokio::time::sleep_until(next.into()).await,
                None => self.has_new.notified().await,
            }
        }
    }

    /// Removes the sessions whose time is over. Returns when the next one may end.
    fn remove_ended_at(&self, now: Instant) -> Option<Instant> {
        let mut entries = self.entries();
        entries.extract_if(|_, entry| entry.end() <= now).for_each(|(_, entry)| entry.session.end());
        entries.values().map(Entry::end).min()
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::session::{Rights, User};

    const MINUTE: Duration = Duration::from_secs(60);

    fn begun(sessions: &Sessions, now: Instant) -> Secret {
        let account = Account { name: "alice".to_owned(), rights: Rights::Look, hash: "hash".to_owned() };
        sessions.begin(LoggedIn { user: User { name: "alice".to_owned(), rights: Rights::Look }, account: Some(account) }, now)
    }

    #[test]
    fn a_session_ends_when_nobody_uses_it() {
        let (sessions, start) = (Sessions::default(), Instant::now());
        let secret = begun(&sessions, start);
        let is_there = |minute: u32, kind| sessions.find(&secret, kind, start + MINUTE * minute).is_some();
        assert!(is_there(29, Use::ByUser));
        assert!(is_there(58, Use::Background));
        assert!(!is_there(59, Use::ByUser), "an open page doesn't keep the session");
    }

    #[test]
    fn a_session_ends_after_twelve_hours() {
        let (sessions, start) = (Sessions::default(), Instant::now());
        let secret = begun(&sessions, start);
        for minute in (0..12 * 60).step_by(20) {
            assert!(sessions.find(&secret, Use::ByUser, start + MINUTE * minute).is_some());
        }
        assert!(sessions.find(&secret, Use::ByUser, start + MINUTE * 12 * 60).is_none());
    }

    #[test]
    fn a_session_ends_when_its_account_changes() {
        let (sessions, start) = (Sessions::default(), Instant::now());
        let secret = begun(&sessions, start);
        let same = Account { name: "alice".to_owned(), rights: Rights::Look, hash: "hash".to_owned() };
        sessions.end_of_changed(std::slice::from_ref(&same));
        assert!(sessions.find(&secret, Use::ByUser, start).is_some());
        sessions.end_of_changed(&[Account { hash: "another".to_owned(), ..same }]);
        assert!(sessions.find(&secret, Use::ByUser, start).is_none());
    }

    #[tokio::test]
    async fn ended_sessions_are_removed() {
        let (sessions, start) = (Sessions::default(), Instant::now());
        let secret = begun(&sessions, start);
        let session = sessions.find(&secret, Use::Background, start).unwrap();
        assert_eq!(sessions.remove_ended_at(start + MINUTE), Some(start + LONGEST_REST));
        assert_eq!(sessions.remove_ended_at(start + LONGEST_REST), None);
        assert!(sessions.entries().is_empty());
        session.ended().await;
    }

    #[tokio::test]
    async fn logging_out_ends_a_session() {
        let (sessions, start) = (Sessions::default(), Instant::now());
        let secret = begun(&sessions, start);
        let session = sessions.find(&secret, Use::ByUser, start).unwrap();
        sessions.end(&secret);
        assert!(sessions.find(&secret, Use::ByUser, start).is_none());
        session.ended().await;
    }
}
