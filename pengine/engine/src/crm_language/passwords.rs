//! Passwords are hidden when a configuration is shown (LANG-69).

pub(super) use crate::agent::HIDDEN_VALUE as HIDDEN_PASSWORD;
use crate::agent::Secrecy;

/// Whether a parameter with this name is a password.
pub(super) fn is_password(name: &str) -> bool {
    Secrecy::of(name, false).is_hidden()
}
