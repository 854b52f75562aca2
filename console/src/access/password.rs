//! Passwords: their hashes, and asking for a new one.

use std::io::{self, IsTerminal as _};

use argon2::{Argon2, PasswordHash, PasswordHasher as _, PasswordVerifier as _};

use crate::session::Secret;

const SHORTEST: usize = 8;
const LONGEST: usize = 1024;

/// The hash of no password, made in the same way as all others. It is checked for unknown names, which takes the same time.
const OF_NOBODY: &str = "$argon2id$v=19$m=19456,t=2,p=1$bm9ib2R5IGhhcyBpdA$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";

/// Why a password can't be used.
#[derive(Debug, thiserror::Error)]
pub(crate) enum PasswordError {
    #[error("The password could not be read: {0}")]
    Unreadable(#[from] io::Error),
    #[error("The two passwords differ. Nothing was changed.")]
    Different,
    #[error("A password needs {SHORTEST} to {LONGEST} characters. Nothing was changed.")]
    Length,
    #[error("The password could not be hashed: {0}")]
    Hash(argon2::password_hash::Error),
}

/// Makes the Argon2id hash of a password.
pub(super) fn hash(password: &Secret) -> Result<String, PasswordError> {
    if !(SHORTEST..=LONGEST).contains(&password.text().chars().count()) {
        return Err(PasswordError::Length);
    }
    Ok(Argon2::default().hash_password(password.text().as_bytes()).map_err(PasswordError::Hash)?.to_string())
}

/// Whether a text is a hash that [`is_right`] can check.
pub(super) fn is_hash(text: &str) -> bool {
    PasswordHash::new(text).is_ok_and(|hash| hash.hash.is_some())
}

/// Whether a password has this hash. This takes the same time if there is no hash.
pub(super) fn is_right(password: &Secret, hash: Option<&str>) -> bool {
    let parsed = PasswordHash::new(hash.unwrap_or(OF_NOBODY));
    let fits = parsed.is_ok_and(|parsed| Argon2::default().verify_password(password.text().as_bytes(), &parsed).is_ok());
    fits && hash.is_some()
}

/// Asks twice for a new password at a terminal, or reads a line of standard input.
pub(super) fn ask(name: &str) -> Result<Secret, PasswordError> {
    if !io::stdin().is_terminal() {
        let mut line = String::new();
        io::stdin().read_line(&mut line)?;
        return Ok(Secret::of(line.trim_end_matches(['\r', '\n'])));
    }
    let password = rpassword::prompt_password(format!("New password of {name}: "))?;
    if rpassword::prompt_password("The same again: ")? != password {
        return Err(PasswordError::Different);
    }
    Ok(Secret::of(&password))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn only_the_right_password_fits() {
        let hash = hash(&Secret::of("correct horse")).unwrap();
        assert!(hash.starts_with("$argon2id$") && is_hash(&hash), "{hash}");
        assert!(is_right(&Secret::of("correct horse"), Some(&hash)));
        assert!(!is_right(&Secret::of("correct horsf"), Some(&hash)));
        assert!(!is_right(&Secret::of("correct horse"), None));
        assert!(!is_right(&Secret::of("correct horse"), Some("damaged")));
    }

    #[test]
    fn unknown_names_take_as_long_as_known_ones() {
        let parameters = |hash: &str| hash.split('$').take(4).map(str::to_owned).collect::<Vec<_>>();
        assert!(is_hash(OF_NOBODY));
        assert_eq!(parameters(OF_NOBODY), parameters(&hash(&Secret::of("correct horse")).unwrap()));
    }

    #[test]
    fn short_and_endless_passwords_are_refused() {
        assert!(matches!(hash(&Secret::of("1234567")), Err(PasswordError::Length)));
        assert!(matches!(hash(&Secret::of(&"x".repeat(LONGEST + 1))), Err(PasswordError::Length)));
    }
}
