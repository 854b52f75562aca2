//! Who may use the console: accounts, sessions and the one-time link.

mod accounts;
mod accounts_file;
mod attempts;
mod cookie;
mod pages;
mod password;
mod sessions;
#[cfg(feature = "pam")]
mod system;
mod target;
mod user_command;
mod visitor;

use std::net::IpAddr;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::{Duration, Instant};

pub(crate) use accounts::Accounts;
use accounts::LoggedIn;
use attempts::Attempts;
pub(crate) use attempts::origin;
use axum::http::HeaderMap;
pub(crate) use cookie::{PlainHttp, cookie_name};
pub(crate) use pages::routes;
use rustix::process::geteuid;
use sessions::{Sessions, Use};
#[cfg(feature = "pam")]
pub(crate) use system::Groups;
pub(crate) use user_command::UserCommand;
pub(crate) use visitor::{HasAccess, Posted, Visitor, WithToken};

use crate::cluster_name::ClusterName;
use crate::session::{Rights, Secret, Session, User};

/// How long the one-time link works. It stays in the scrollback of a terminal for much longer.
pub(crate) const LINK_TIME: Duration = Duration::from_secs(10 * 60);

/// Decides who gets in.
#[derive(Debug, Default)]
pub(crate) struct Access {
    sessions: Sessions,
    attempts: Attempts,
    /// The secret of the one-time link and when it expires, until somebody has used it.
    link: Mutex<Option<(Secret, Instant)>>,
    entrance: OnceLock<Entrance>,
    /// Nobody can change the cluster with this console.
    only_shows: bool,
}

/// What is known only when the console listens.
#[derive(Debug)]
struct Entrance {
    port: u16,
    accounts: Accounts,
}

/// Why somebody can't log in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
enum Denial {
    /// This doesn't say which of the two is wrong, so nobody learns which names exist.
    #[error("The name or the password is wrong.")]
    Wrong,
    #[error("Too many attempts to log in have failed. Try again in {} s.", .0.as_secs())]
    Wait(Duration),
}

impl Access {
    /// Sessions for a console that changes the cluster, or only shows it.
    pub(crate) fn new(only_shows: bool, cluster: ClusterName) -> Self {
        Self { only_shows, sessions: Sessions::new(cluster), ..Self::default() }
    }

    fn begin(&self, mut logged_in: LoggedIn) -> Secret {
        if self.only_shows {
            logged_in.user.rights = Rights::Look;
        }
        self.sessions.begin(logged_in, Instant::now())
    }

    /// Lets the users of these accounts log in. Until then nobody can.
    pub(crate) fn open(&self, port: u16, accounts: Accounts) {
        // The console listens once, so there is no second entrance.
        let _ = self.entrance.set(Entrance { port, accounts });
    }

    /// The name of the cookie with the secret of a session.
    fn cookie_name(&self) -> String {
        cookie_name(self.entrance.get().map_or(0, |entrance| entrance.port))
    }

    /// Makes the secret of a new one-time link.
    pub(crate) fn new_link(&self) -> Secret {
        let secret = Secret::random();
        *self.link.lock().unwrap_or_else(PoisonError::into_inner) = Some((secret.clone(), Instant::now() + LINK_TIME));
        secret
    }

    /// Begins a session for the user of the one-time link. The link doesn't work again.
    pub(crate) fn enter_by_link(&self, secret: &Secret, now: Instant) -> Option<Secret> {
        self.link.lock().unwrap_or_else(PoisonError::into_inner).take_if(|(link, end)| link == secret && now < *end)?;
        let user = User { name: process_user(), rights: Rights::OfProcess };
        Some(self.begin(LoggedIn { user, account: None }))
    }

    /// Begins a session for a user with a name and a password.
    async fn log_in(&self, name: &str, password: Secret, address: IpAddr) -> Result<Secret, Denial> {
        let attempt = self.attempts.begin(name, address, Instant::now()).map_err(Denial::Wait)?;
        let accounts = self.entrance.get().map(|entrance| &entrance.accounts).ok_or(Denial::Wrong)?;
        let logged_in = accounts.check(name, password, address).await.ok_or(Denial::Wrong)?;
        self.attempts.succeeded(&attempt);
        Ok(self.begin(logged_in))
    }

    /// The session of a request, without using it: it ends as if the request had not come.
    pub(crate) fn session(&self, headers: &HeaderMap) -> Option<Arc<Session>> {
        self.find(headers, Use::Background)
    }

    fn find(&self, headers: &HeaderMap, kind: Use) -> Option<Arc<Session>> {
        if let Some(accounts) = self.entrance.get().and_then(|entrance| entrance.accounts.changed()) {
            self.sessions.end_of_changed(&accounts);
        }
        self.sessions.find(&cookie::secret(headers, &self.cookie_name())?, kind, Instant::now())
    }

    /// Ends the session of a request.
    pub(crate) fn log_out(&self, headers: &HeaderMap) {
        if let Some(secret) = cookie::secret(headers, &self.cookie_name()) {
            self.sessions.end(&secret);
        }
    }

    /// Removes each session when its time is over. This never returns.
    pub(crate) async fn remove_ended_sessions(&self) {
        self.sessions.remove_ended().await;
    }
}

/// The name of the system user that the console's own process belongs to.
fn process_user() -> String {
    let id = geteuid().as_raw();
    match pengine_host::users::User::with_id(id) {
        Ok(Some(user)) => user.name,
        // The name is only shown, so the number will do.
        Ok(None) | Err(_) => id.to_string(),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn the_link_works_once_and_expires() {
        let access = Access::default();
        let link = access.new_link();
        assert!(access.enter_by_link(&Secret::of("another"), Instant::now()).is_none());
        assert!(access.enter_by_link(&link, Instant::now() + LINK_TIME).is_none());
        assert!(access.enter_by_link(&link, Instant::now()).is_some());
        assert!(access.enter_by_link(&link, Instant::now()).is_none());
    }

    #[test]
    fn only_the_cookie_of_this_port_counts() {
        let access = Access::default();
        let secret = access.enter_by_link(&access.new_link(), Instant::now()).unwrap();
        access.open(7630, Accounts::new("/nowhere".into()));
        let session = |name: &str| {
            let cookie = format!("a=b; {name}={}", secret.text()).parse().unwrap();
            access.session(&HeaderMap::from_iter([(axum::http::header::COOKIE, cookie)]))
        };
        assert_eq!(session("pengine-console-7630").unwrap().user.rights, Rights::OfProcess);
        assert!(session("pengine-console-7631").is_none());
        assert!(session("pengine-console-76300").is_none());
    }
}
