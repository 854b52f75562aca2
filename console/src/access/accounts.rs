//! Checks names and passwords.

use std::fs;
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

/// So many passwords are checked at once: each hash needs 19 MB and a processor. PAM mostly waits.
const MOST_CHECKS: usize = if cfg!(feature = "pam") { 8 } else { 2 };

/// A failure is answered after this time, so the time doesn't tell its cause. PAM takes up to three seconds.
const TIME_OF_FAILURE: Duration = Duration::from_millis(if cfg!(feature = "pam") { 4000 } else { 500 });

/// The accounts that can log in.
#[derive(Debug)]
pub(crate) struct Accounts {
    file: PathBuf,
    #[cfg(feature = "pam")]
    groups: Option<Groups>,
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
    pub(super) async fn check(&self, name: &str, password: Secret) -> Option<LoggedIn> {
        let failure = Instant::now() + TIME_OF_FAILURE;
        // The semaphore is never closed.
        let permit = self.checks.clone().acquire_owned().await.ok()?;
        let (file, name) = (self.file.clone(), name.to_owned());
        #[cfg(feature = "pam")]
        let groups = self.groups.clone();
        let check = tokio::task::spawn_blocking(move || {
            let _permit = permit;
            let user = in_file(&file, &name, &password);
            #[cfg(feature = "pam")]
            let user =
                user.or_else(|| Some(LoggedIn { user: system::check(&name, &password, groups.as_ref()?)?, account: None }));
            user
        });
        let user = check.await.ok().flatten();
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
