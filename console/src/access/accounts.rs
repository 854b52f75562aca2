//! Checks names and passwords.

use std::fs;
use std::net::IpAddr;
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use tokio::sync::Semaphore;
use tokio::time::Instant;

use super::accounts_file::{self, Account};
use super::password;
#[cfg(feature = "pam")]
use super::system::{self, Groups};
use crate::session::{Secret, User};

/// So many passwords are checked at once: each hash needs 19 MB and a processor.
const MOST_CHECKS: usize = 2;
/// PAM mostly waits. It has its own queue, so that the accounts of the file work while a directory service hangs.
#[cfg(feature = "pam")]
const MOST_SYSTEM_CHECKS: usize = 32;

/// A failure is answered after this time, so the time doesn't tell its cause. PAM takes up to three seconds.
const TIME_OF_FAILURE: Duration = Duration::from_millis(if cfg!(feature = "pam") { 4000 } else { 500 });

/// The accounts that can log in.
#[derive(Debug)]
pub(crate) struct Accounts {
    file: PathBuf,
    #[cfg(feature = "pam")]
    groups: Option<Groups>,
    #[cfg(feature = "pam")]
    system_checks: Arc<Semaphore>,
    checks: Arc<Semaphore>,
    /// Tells the version of the file that was read last.
    version: Mutex<Option<Version>>,
}

/// The number of a file and the time of its last change.
type Version = (u64, i64, i64);

/// Somebody who has given the right password.
#[derive(Debug)]
pub(super) struct LoggedIn {
    pub(super) user: User,
    /// The account, if it is one of the file.
    pub(super) account: Option<Account>,
}

impl Accounts {
    /// The accounts in a file.
    pub(crate) fn new(file: PathBuf) -> Self {
        Self {
            file,
            #[cfg(feature = "pam")]
            groups: None,
            #[cfg(feature = "pam")]
            system_checks: Arc::new(Semaphore::new(MOST_SYSTEM_CHECKS)),
            checks: Arc::new(Semaphore::new(MOST_CHECKS)),
            version: Mutex::default(),
        }
    }

    /// Adds the accounts of the system in these groups.
    #[cfg(feature = "pam")]
    pub(crate) fn with_groups(self, groups: Groups) -> Self {
        Self { groups: Some(groups), ..self }
    }

    /// Says in the log where accounts come from, and what is wrong with them.
    pub(crate) fn log_source(&self) {
        let file = self.file.display();
        #[cfg(feature = "pam")]
        if let Some(groups) = &self.groups {
            tracing::info!("Accounts come from {file}, and from the system for {groups}");
        }
        #[cfg(not(feature = "pam"))]
        tracing::info!("Accounts come only from {file}: this program was built without PAM");
        match accounts_file::read(&self.file) {
            Ok(accounts) if accounts.is_empty() => tracing::info!("{file} has no users yet: pengine console user add NAME"),
            Ok(_) => {}
            Err(error) => tracing::error!("{error}"),
        }
    }

    /// The user with this name and password.
    #[cfg_attr(not(feature = "pam"), expect(unused_variables, reason = "only PAM needs the address"))]
    pub(super) async fn check(&self, name: &str, password: Secret, address: IpAddr) -> Option<LoggedIn> {
        let failure = Instant::now() + TIME_OF_FAILURE;
        let (file, given_name, given_password) = (self.file.clone(), name.to_owned(), password.clone());
        let user = in_turn(&self.checks, move || in_file(&file, &given_name, &given_password)).await;
        #[cfg(feature = "pam")]
        let user = match (user, self.groups.clone(), name.to_owned()) {
            (None, Some(groups), name) => {
                let user = in_turn(&self.system_checks, move || system::check(&name, &password, address, &groups)).await;
                user.map(|user| LoggedIn { user, account: None })
            }
            (user, ..) => user,
        };
        if user.is_none() {
            tokio::time::sleep_until(failure).await;
        }
        user
    }

    /// The accounts in the file, if it has changed since the last call.
    pub(super) fn changed(&self) -> Option<Vec<Account>> {
        let version = fs::metadata(&self.file).ok().map(|file| (file.ino(), file.mtime(), file.mtime_nsec()));
        let mut known = self.version.lock().unwrap_or_else(PoisonError::into_inner);
        if *known == version {
            return None;
        }
        *known = version;
        Some(read(&self.file))
    }
}

/// Runs a check as soon as it gets a place. It keeps the place even if its client has gone.
async fn in_turn<T: Send + 'static>(places: &Arc<Semaphore>, check: impl FnOnce() -> Option<T> + Send + 'static) -> Option<T> {
    // The semaphore is never closed.
    let place = Arc::clone(places).acquire_owned().await.ok()?;
    let check = tokio::task::spawn_blocking(move || {
        let _place = place;
        check()
    });
    check.await.ok().flatten()
}

/// Reads the file. Without a usable one, nobody has an account there.
fn read(file: &Path) -> Vec<Account> {
    accounts_file::read(file).unwrap_or_else(|error| {
        tracing::error!("{error}");
        Vec::new()
    })
}

/// The user of the file with this name and password.
fn in_file(file: &Path, name: &str, password: &Secret) -> Option<LoggedIn> {
    let account = read(file).into_iter().find(|account| account.name == name);
    let is_right = password::is_right(password, account.as_ref().map(|account| account.hash.as_str()));
    let account = account.filter(|_| is_right)?;
    Some(LoggedIn { user: User { name: account.name.clone(), rights: account.rights }, account: Some(account) })
}
