//! Passwords are hidden when a configuration is shown (LANG-69).

/// What stands in place of a password.
pub(super) const HIDDEN_PASSWORD: &str = "******";

/// Whether a parameter with this name is a password.
pub(super) fn is_password(name: &str) -> bool {
    name.starts_with("passw")
}
