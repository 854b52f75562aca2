//! Which parameters are secret.
//!
//! The scheduler's digests don't use this rule. They must leave out the same parameters as Pacemaker's.

/// What stands in place of a secret in texts for people.
pub const HIDDEN_VALUE: &str = "******";
/// The value in the configuration of a parameter whose real value is in a file on each node.
pub const STORED_SECRET: &str = "lrm://";

/// Many agents don't mark their passwords, so these parts of a name count, too.
const SECRET_WORDS: [&str; 3] = ["passw", "passphrase", "secret"];
/// The ends of names such as `passwd_script` and `password_file`.
const SOURCE_ENDINGS: [&str; 3] = ["script", "file", "path"];

/// What the value of a parameter gives away.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Secrecy {
    /// Nothing.
    Open,
    /// Where a secret comes from. Views of the configuration hide it, because a script may have the secret in its command line. Logs
    /// keep it, because an error has to name the file.
    Source,
    /// A secret.
    Secret,
}

impl Secrecy {
    /// The secrecy of a parameter. `is_marked`: its agent is known to mark it as private.
    #[must_use]
    pub fn of(name: &str, is_marked: bool) -> Self {
        let name = name.to_ascii_lowercase();
        if is_marked {
            Self::Secret
        } else if !SECRET_WORDS.iter().any(|word| name.contains(word)) {
            Self::Open
        } else if SOURCE_ENDINGS.iter().any(|ending| name.ends_with(ending)) {
            Self::Source
        } else {
            Self::Secret
        }
    }

    /// Whether views of the configuration hide the value.
    #[must_use]
    pub fn is_hidden(self) -> bool {
        self != Self::Open
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_marks_tell_what_is_secret() {
        for name in ["password", "passwd", "monitor_password", "snmp_priv_passwd", "secret_key", "ssh_passphrase", "PASSWORD2"] {
            assert_eq!(Secrecy::of(name, false), Secrecy::Secret, "{name}");
        }
        for name in ["passwd_script", "snmp_priv_passwd_script", "password_file"] {
            assert_eq!(Secrecy::of(name, false), Secrecy::Source, "{name}");
        }
        for name in ["username", "bypass", "pidfile"] {
            assert_eq!([Secrecy::of(name, false), Secrecy::of(name, true)], [Secrecy::Open, Secrecy::Secret], "{name}");
        }
    }
}
