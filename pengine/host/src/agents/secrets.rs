//! The files with secret parameters. Each has a second file with its hash.

use std::fs::{self, DirBuilder, File};
use std::io::{self, Read as _};
use std::os::unix::fs::{DirBuilderExt as _, MetadataExt as _};
use std::path::{Path, PathBuf};

use rustix::process::geteuid;

use crate::files::{Durability, NewFile, folder_of, plain_name};

/// Where `cibsecret` saves secrets.
pub const SECRETS_FOLDER: &str = "/var/lib/pacemaker/lrm/secrets";

/// Why a secret can't be used.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
#[allow(missing_docs)] // The messages say it.
pub enum SecretError {
    #[error("'{0}' can't be the name of a file")]
    Name(String),
    #[error("{0} can't be read on this node: {1}; 'cibsecret sync' copies secrets from another one")]
    Unreadable(PathBuf, io::Error),
    #[error("{0} can be read by others: it must belong to root or to the daemon's user, and have the mode 600")]
    Exposed(PathBuf),
    #[error("{0} does not match its hash in {1}: it was changed, or damaged")]
    Changed(PathBuf, PathBuf),
}

/// The files of one secret parameter.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct SecretFiles {
    /// The file with the value.
    pub value: PathBuf,
    /// The file with its hash.
    pub hash: PathBuf,
}

impl SecretFiles {
    /// The files for a parameter of a resource, below the folder of all secrets.
    ///
    /// # Errors
    ///
    /// A name can't be that of a file.
    pub fn of(folder: &Path, resource: &str, name: &str) -> Result<Self, SecretError> {
        let plain = |name: &str| plain_name(name).map(str::to_owned).ok_or_else(|| SecretError::Name(name.to_owned()));
        let value = folder.join(plain(resource)?).join(plain(name)?);
        Ok(Self { hash: value.with_file_name(format!("{name}.sign")), value })
    }

    /// Reads the value.
    ///
    /// # Errors
    ///
    /// [`SecretError`].
    pub fn read(&self) -> Result<String, SecretError> {
        let (value, hash) = (read_protected(&self.value)?, read_protected(&self.hash)?);
        // The newline at the end isn't part of the value.
        let value = value.trim_end_matches('\n');
        if !hash_of(value).eq_ignore_ascii_case(hash.trim()) {
            return Err(SecretError::Changed(self.value.clone(), self.hash.clone()));
        }
        Ok(value.to_owned())
    }

    /// Each file with the text that it has for a value.
    #[must_use]
    pub fn texts(&self, value: &str) -> [(&Path, String); 2] {
        let value = value.trim_end_matches('\n');
        [(&self.value, format!("{value}\n")), (&self.hash, hash_of(value) + "\n")]
    }

    /// Saves a value.
    ///
    /// # Errors
    ///
    /// The system's error.
    pub fn write(&self, value: &str) -> io::Result<()> {
        let own = folder_of(&self.value);
        // Other users need the folders above the secrets.
        own.ancestors().nth(3).map_or(Ok(()), fs::create_dir_all)?;
        DirBuilder::new().recursive(true).mode(0o700).create(own)?;
        let write =
            |(path, text): (&Path, String)| NewFile::with_mode(path, 0o600)?.write_parts(&[text.as_bytes()], Durability::Durable);
        self.texts(value).into_iter().try_for_each(write)
    }
}

fn hash_of(value: &str) -> String {
    format!("{:x}", md5::compute(value))
}

/// Reads a file that nobody else can read.
fn read_protected(path: &Path) -> Result<String, SecretError> {
    let unreadable = |error| SecretError::Unreadable(path.to_owned(), error);
    let mut file = File::open(path).map_err(unreadable)?;
    let metadata = file.metadata().map_err(unreadable)?;
    let is_ours = metadata.uid() == 0 || metadata.uid() == geteuid().as_raw();
    if !is_ours || metadata.mode() & 0o077 != 0 {
        return Err(SecretError::Exposed(path.to_owned()));
    }
    let mut text = String::new();
    file.read_to_string(&mut text).map_err(unreadable)?;
    Ok(text)
}
