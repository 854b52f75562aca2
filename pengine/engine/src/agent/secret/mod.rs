//! Which parameters are secret, and how they are hidden from people and from programs that may only read.
//!
//! The scheduler's digests don't use this rule. They must leave out the same parameters as Pacemaker's.

mod document;
mod embedded;
mod source;
mod values;

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::ops::Range;

use super::AgentMetadata;
use crate::cib::ElementRef;

pub use document::MaskedValue;
pub(crate) use document::{is_parameter, set_all};
pub(crate) use embedded::readings;
pub use source::SourceText;
pub use values::SecretValues;
pub(crate) use values::{SHORTEST_SEARCHED, masked, places_of};

/// What stands in place of a secret in texts for people.
pub const HIDDEN_VALUE: &str = "******";
/// How the mask of a secret begins in a support bundle.
pub(crate) const NUMBERED_MASK: &str = "[masked ";
/// The value in the configuration of a parameter whose real value is in a file on each node.
pub const STORED_SECRET: &str = "lrm://";

/// Many agents don't mark their passwords, so these parts of a name count, too.
const SECRET_WORDS: [&str; 3] = ["passw", "passphrase", "secret"];
/// These apply only at the end of a name, because `token_timeout` is not a secret.
const SECRET_ENDINGS: [&str; 18] = [
    "token",
    "apikey",
    "api_key",
    "access_key",
    "community",
    "cookie",
    "pass",
    "pwd",
    "_pw",
    "rootpw",
    "bindpw",
    "masterauth",
    "cli_auth",
    "hexadecimal_kg",
    "private_key",
    "account_key",
    "auth_key",
    "psk",
];
/// The ends of names such as `passwd_script` and `password_file`.
const SOURCE_ENDINGS: [&str; 3] = ["script", "file", "path"];
/// These parts of a name say that the path of a URL in the value is a secret.
const HOOK_WORDS: [&str; 2] = ["webhook", "recipient"];
/// The attribute in which the history lists the parameters that an agent marks as private.
const RECORDED_MARKS: &str = "op-secure-params";

/// What the value of a parameter gives away.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Secrecy {
    /// Nothing.
    Open,
    /// Where a secret comes from. Views of the configuration hide it, because a script may have the secret in its command line. Logs
    /// keep it, because an error has to name the file.
    Source,
    /// A secret.
    Secret,
}

/// The names of secret parameters. By default these are the usual names of passwords. Agents can mark further ones as private.
#[derive(Debug, Clone, Default)]
pub struct SecretNames {
    marked: BTreeSet<String>,
}

impl SecretNames {
    /// Adds these names.
    #[must_use]
    pub fn with_marked<'n>(mut self, names: impl IntoIterator<Item = &'n str>) -> Self {
        self.marked.extend(names.into_iter().map(str::to_owned));
        self
    }

    /// Adds the names that an agent marks as private.
    #[must_use]
    pub fn with_agent(self, agent: Option<&AgentMetadata>) -> Self {
        let private = agent.into_iter().flat_map(|agent| &agent.parameters).filter(|parameter| parameter.private);
        self.with_marked(private.map(|parameter| parameter.name.as_str()))
    }

    /// Adds the marks that the operation history of a CIB has recorded.
    #[must_use]
    pub fn with_history(self, cib: ElementRef<'_>) -> Self {
        let entries = cib.child("status").into_iter().flat_map(ElementRef::descendants);
        entries.filter_map(|entry| entry.attr(RECORDED_MARKS)).fold(self, Self::with_recorded)
    }

    /// Adds the marks of another list.
    #[cfg(feature = "configure")]
    pub(crate) fn with_marks_of(self, other: &Self) -> Self {
        self.with_marked(other.marked.iter().map(String::as_str))
    }

    fn with_recorded(self, list: &str) -> Self {
        // Pacemaker lists `user` even if the agent marks nothing.
        self.with_marked(list.split_whitespace().filter(|name| *name != "user"))
    }

    /// Whether views of the configuration hide the value of this parameter.
    #[must_use]
    pub fn hides(&self, name: &str) -> bool {
        self.secrecy(name) != Secrecy::Open
    }

    /// The value of a parameter as people see it.
    #[must_use]
    pub fn shown<'v>(&self, name: &str, value: &'v str) -> Cow<'v, str> {
        if self.hides(name) { HIDDEN_VALUE.into() } else { embedded::with_stars(value, self.parts_of(name, value)) }
    }

    /// The secrets inside the value of a parameter.
    fn parts_of(&self, name: &str, value: &str) -> Vec<Range<usize>> {
        let is_hook = || HOOK_WORDS.iter().any(|word| name.to_ascii_lowercase().contains(word));
        let mut places = self.embedded_in(value);
        places.extend(embedded::path_of_url(value).filter(|_| is_hook()));
        places
    }

    /// The names that were added.
    #[doc(hidden)]
    pub fn marked(&self) -> impl Iterator<Item = &str> {
        self.marked.iter().map(String::as_str)
    }

    fn secrecy(&self, name: &str) -> Secrecy {
        if self.marked.contains(name) {
            return Secrecy::Secret;
        }
        let name = name.to_ascii_lowercase().replace('-', "_");
        let (stem, secrecy) = match SOURCE_ENDINGS.iter().find_map(|ending| name.strip_suffix(ending)) {
            Some(stem) => (stem.trim_end_matches('_'), Secrecy::Source),
            None => (name.as_str(), Secrecy::Secret),
        };
        let is_usual =
            SECRET_WORDS.iter().any(|word| stem.contains(word)) || SECRET_ENDINGS.iter().any(|end| stem.ends_with(end));
        if is_usual && !stem.ends_with("bypass") { secrecy } else { Secrecy::Open }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_marks_tell_what_is_secret() {
        let names = SecretNames::default().with_recorded(" user pin ");
        for (secrecy, examples) in [
            (Secrecy::Secret, "password passwd monitor_password secret_key ssh_passphrase PASSWORD2 pin"),
            (
                Secrecy::Secret,
                "token api_token apikey api-key access_key community test_pass erlang_cookie MYSQL_PWD requirepass hexadecimal_kg",
            ),
            (Secrecy::Source, "passwd_script snmp_priv_passwd_script password_file token_file"),
            (Secrecy::Open, "user username bypass pidfile token_timeout key"),
        ] {
            for name in examples.split(' ') {
                assert_eq!(names.secrecy(name), secrecy, "{name}");
            }
        }
    }
}
