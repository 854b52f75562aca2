//! `pengine console user`: changes the accounts in the file.

use std::path::Path;

use clap::Subcommand;

use super::accounts_file::{Account, FileError, change, is_name, read, word};
use super::password::{self, PasswordError};
use crate::session::Rights;

/// What to do with the accounts.
#[derive(Debug, Subcommand)]
pub(crate) enum UserCommand {
    /// Add a user, or give a user another password and other rights
    ///
    /// Asks for the password at a terminal. Otherwise it reads a line of standard input.
    Add {
        /// Name of the user
        name: String,
        /// The user can look, but change nothing
        #[arg(long)]
        read_only: bool,
    },
    /// Remove a user
    Remove {
        /// Name of the user
        name: String,
    },
    /// List the users and their rights
    List,
}

/// Why the accounts can't be changed.
#[derive(Debug, thiserror::Error)]
pub(crate) enum UserError {
    #[error(transparent)]
    File(#[from] FileError),
    #[error(transparent)]
    Password(#[from] PasswordError),
    #[error(
        "'{0}' can't be the name of a user. A name has letters, digits and the characters _ - . @ +, and is not root or hacluster"
    )]
    Name(String),
    #[error("There is no user {name} in {file}")]
    Unknown { name: String, file: String },
}

impl UserCommand {
    /// Carries out the command. Returns what to print.
    pub(crate) fn run(self, file: &Path) -> Result<String, UserError> {
        match self {
            Self::Add { name, .. } if !is_name(&name) => Err(UserError::Name(name)),
            Self::Add { name, read_only } => {
                let hash = password::hash(&password::ask(&name)?)?;
                let rights = if read_only { Rights::Look } else { Rights::Change };
                let account = Account { name: name.clone(), rights, hash };
                let is_new = change(file, |accounts| match accounts.iter_mut().find(|known| known.name == account.name) {
                    Some(known) => {
                        *known = account;
                        false
                    }
                    None => {
                        accounts.push(account);
                        true
                    }
                })?;
                let done = if is_new { "Added" } else { "Changed" };
                Ok(format!("{done} {name}, who can {}.\n", meaning(rights)))
            }
            Self::Remove { name } => {
                if !read(file)?.iter().any(|account| account.name == name) {
                    return Err(UserError::Unknown { name, file: file.display().to_string() });
                }
                change(file, |accounts| accounts.retain(|account| account.name != name))?;
                Ok(format!("Removed {name}.\n"))
            }
            Self::List => {
                let accounts = read(file)?;
                if accounts.is_empty() {
                    return Ok(format!("{} has no users.\n", file.display()));
                }
                let width = accounts.iter().map(|account| account.name.len()).max().unwrap_or_default();
                Ok(accounts.iter().map(|Account { name, rights, .. }| format!("{name:width$}  {}\n", word(*rights))).collect())
            }
        }
    }
}

fn meaning(rights: Rights) -> &'static str {
    match rights {
        Rights::OfProcess | Rights::Change => "look and change",
        Rights::Look => "only look",
    }
}
