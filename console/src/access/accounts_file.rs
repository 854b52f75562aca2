//! The file with the accounts of the console: a line for each user, with the name, the rights and the hash of the password.

use std::fmt::Write as _;
use std::fs::{self, File};
use std::io;
use std::os::unix::fs::MetadataExt as _;
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};

use pengine_host::files::{Durability, NewFile, folder_of};
use rustix::fs::{FlockOperation, flock};

use super::password;
use crate::session::Rights;

/// The first line of the file.
const HEADER: &str = "# Users of pengine's console. Change them with `pengine console user`.\n";

/// An account of the console.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Account {
    pub(super) name: String,
    pub(super) rights: Rights,
    pub(super) hash: String,
}

/// Why the file can't be used.
#[derive(Debug, thiserror::Error)]
pub(crate) enum FileError {
    #[error("The accounts in {} can't be read: {error}", path.display())]
    Unreadable { path: PathBuf, error: io::Error },
    #[error("The accounts in {} can't be written: {error}", path.display())]
    Unwritable { path: PathBuf, error: io::Error },
    #[error("Others can read the accounts in {0}, so they are not used. Make it private: chmod 600 {0}", path.display())]
    Open { path: PathBuf },
    #[error("Line {number} of {} is not a valid account", path.display())]
    Line { path: PathBuf, number: usize },
}

/// Access control lists don't limit these users of the system. So no other password may lead to their names.
const UNLIMITED: [&str; 2] = ["root", "hacluster"];

/// Whether a name can be that of an account.
pub(super) fn is_name(text: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "_-.@+".contains(c);
    !UNLIMITED.contains(&text) && (1..=64).contains(&text.len()) && !text.starts_with('-') && text.chars().all(is_plain)
}

/// The word for rights in the file and in lists.
pub(super) fn word(rights: Rights) -> &'static str {
    match rights {
        Rights::OfProcess | Rights::Change => "change",
        Rights::Look => "look",
    }
}

/// Reads all accounts. A missing file has none.
pub(super) fn read(path: &Path) -> Result<Vec<Account>, FileError> {
    let unreadable = |error| FileError::Unreadable { path: path.to_owned(), error };
    let file = match File::open(path) {
        Ok(file) => file,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        Err(error) => return Err(unreadable(error)),
    };
    if file.metadata().map_err(unreadable)?.mode() & 0o077 != 0 {
        return Err(FileError::Open { path: path.to_owned() });
    }
    let text = io::read_to_string(file).map_err(unreadable)?;
    let lines = text.lines().zip(1..).filter(|(line, _)| !line.trim().is_empty() && !line.starts_with('#'));
    lines.map(|(line, number)| parse(line).ok_or(FileError::Line { path: path.to_owned(), number })).collect()
}

fn parse(line: &str) -> Option<Account> {
    let mut words = line.split_whitespace();
    let (name, rights, hash) = (words.next()?, words.next()?, words.next()?);
    let rights = [Rights::Change, Rights::Look].into_iter().find(|known| word(*known) == rights)?;
    let is_account = is_name(name) && password::is_hash(hash) && words.next().is_none();
    is_account.then(|| Account { name: name.to_owned(), rights, hash: hash.to_owned() })
}

/// Changes the accounts. Readers see all of the change or nothing, and two changes at once wait for each other.
pub(super) fn change<T>(path: &Path, change: impl FnOnce(&mut Vec<Account>) -> T) -> Result<T, FileError> {
    let unwritable = |error| FileError::Unwritable { path: path.to_owned(), error };
    let folder = folder_of(path);
    fs::create_dir_all(folder).map_err(unwritable)?;
    // The lock ends when this file is closed. Whoever could read the file could hold it.
    let mut name = path.as_os_str().to_owned();
    name.push(".lock");
    let lock = File::options().append(true).create(true).mode(0o600).open(name).map_err(unwritable)?;
    flock(&lock, FlockOperation::LockExclusive).map_err(|error| unwritable(error.into()))?;
    let mut accounts = read(path)?;
    let result = change(&mut accounts);
    write(path, &accounts).map_err(unwritable)?;
    Ok(result)
}

fn write(path: &Path, accounts: &[Account]) -> io::Result<()> {
    let mut text = HEADER.to_owned();
    for Account { name, rights, hash } in accounts {
        // Writing to a string can't fail.
        let _ = writeln!(text, "{name} {} {hash}", word(*rights));
    }
    let file = NewFile::with_mode(path, 0o600)?;
    // The console may run as another user than root, who changes its accounts.
    file.keep_owner()?;
    file.write_parts(&[text.as_bytes()], Durability::Durable)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::os::unix::fs::PermissionsExt as _;

    use super::*;

    const HASH: &str = "$argon2id$v=19$m=19456,t=2,p=1$bm9ib2R5IGhhcyBpdA$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";

    fn account(name: &str, rights: Rights) -> Account {
        Account { name: name.to_owned(), rights, hash: HASH.to_owned() }
    }

    #[test]
    fn accounts_are_kept_in_a_private_file() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("new/users");
        assert_eq!(read(&path).unwrap(), []);
        let accounts = [account("alice", Rights::Change), account("bob", Rights::Look)];
        change(&path, |all| all.extend(accounts.clone())).unwrap();
        assert_eq!(read(&path).unwrap(), accounts);
        assert_eq!(fs::metadata(&path).unwrap().mode() & 0o777, 0o600);
        let mut names: Vec<_> =
            fs::read_dir(folder.path().join("new")).unwrap().map(|entry| entry.unwrap().file_name()).collect();
        names.sort();
        assert_eq!(names, ["users", "users.lock"], "no temporary file stays");
    }

    #[test]
    fn changes_at_once_lose_nothing() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("users");
        // Each user who can read the directory can lock it.
        let directory = File::open(folder.path()).unwrap();
        flock(&directory, FlockOperation::LockExclusive).unwrap();
        std::thread::scope(|scope| {
            for number in 0..8 {
                let path = &path;
                scope.spawn(move || change(path, |all| all.push(account(&format!("user{number}"), Rights::Look))).unwrap());
            }
        });
        assert_eq!(read(&path).unwrap().len(), 8);
    }

    #[test]
    fn a_file_that_others_can_read_is_refused() {
        let file = tempfile::NamedTempFile::new().unwrap();
        fs::set_permissions(file.path(), fs::Permissions::from_mode(0o640)).unwrap();
        assert!(matches!(read(file.path()), Err(FileError::Open { .. })));
    }

    #[test]
    fn damaged_lines_are_named() {
        let file = tempfile::NamedTempFile::new().unwrap();
        let cases = ["alice", "alice change", "alice change x", "alice all HASH", "alice change HASH x", "al:ice look HASH"];
        for line in cases {
            fs::write(file.path(), format!("# comment\n\n{}\n", line.replace("HASH", HASH))).unwrap();
            assert!(matches!(read(file.path()), Err(FileError::Line { number: 3, .. })), "{line}");
        }
    }

    #[test]
    fn users_without_limits_have_no_account() {
        assert_eq!(["root", "hacluster", "roots"].map(is_name), [false, false, true]);
    }
}
