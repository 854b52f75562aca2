//! The resource's parameter `settings`: PostgreSQL's settings that are the same on all nodes.

use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

/// The settings on which the election and the replication rely. Only the agent sets them.
pub(crate) const OWN_KEYS: [&str; 17] = [
    "data_directory",
    "full_page_writes",
    "hot_standby",
    "primary_conninfo",
    "primary_slot_name",
    "recovery_min_apply_delay",
    "recovery_target",
    "recovery_target_action",
    "recovery_target_lsn",
    "recovery_target_name",
    "recovery_target_time",
    "recovery_target_timeline",
    "recovery_target_xid",
    "restart_after_crash",
    "restore_command",
    "synchronous_standby_names",
    "wal_log_hints",
];

/// Names with their values. As a text it is `NAME=VALUE NAME='A VALUE'`, with a quote in a value written twice.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Settings(BTreeMap<String, String>);

/// Why settings are refused.
#[derive(Debug, thiserror::Error)]
#[allow(missing_docs)]
pub enum InvalidSettings {
    #[error("'{0}' is not a setting; write NAME=VALUE")]
    Syntax(String),
    #[error("the value of {0} has a line break, or lacks its closing quote")]
    Value(String),
    #[error("{0} can't be set, because the agent needs its own value for it")]
    Reserved(String),
}

impl Settings {
    /// Sets a value, or removes it.
    ///
    /// # Errors
    ///
    /// The name or the value can't be in a configuration file, or the agent sets it.
    pub fn set(&mut self, name: &str, value: Option<&str>) -> Result<(), InvalidSettings> {
        let name = name.to_ascii_lowercase();
        let is_name = name.starts_with(|first: char| first.is_ascii_alphabetic())
            && name.chars().all(|letter| letter.is_ascii_alphanumeric() || "_.".contains(letter));
        if !is_name || ["include", "include_dir", "include_if_exists"].contains(&name.as_str()) {
            return Err(InvalidSettings::Syntax(name));
        }
        if OWN_KEYS.contains(&name.as_str()) {
            return Err(InvalidSettings::Reserved(name));
        }
        match value {
            Some(value) if value.contains(char::is_control) => return Err(InvalidSettings::Value(name)),
            Some(value) => self.0.insert(name, value.to_owned()),
            None => self.0.remove(&name),
        };
        Ok(())
    }

    /// The names and values.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|(name, value)| (name.as_str(), value.as_str()))
    }
}

/// The value at the beginning of a text, and the rest.
fn split_value(text: &str) -> Option<(String, &str)> {
    let Some(mut rest) = text.strip_prefix('\'') else {
        let (value, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
        return Some((value.to_owned(), rest));
    };
    let mut value = String::new();
    loop {
        let (part, after) = rest.split_once('\'')?;
        value.push_str(part);
        let Some(after) = after.strip_prefix('\'') else { return Some((value, after)) };
        value.push('\'');
        rest = after;
    }
}

impl FromStr for Settings {
    type Err = InvalidSettings;

    fn from_str(text: &str) -> Result<Self, InvalidSettings> {
        let (mut settings, mut rest) = (Self::default(), text.trim());
        while !rest.is_empty() {
            let (name, after) = rest.split_once('=').ok_or_else(|| InvalidSettings::Syntax(rest.to_owned()))?;
            let (value, after) = split_value(after.trim_start()).ok_or_else(|| InvalidSettings::Value(name.to_owned()))?;
            settings.set(name.trim(), Some(&value))?;
            rest = after.trim_start();
        }
        Ok(settings)
    }
}

impl fmt::Display for Settings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (place, (name, value)) in self.iter().enumerate() {
            f.write_str(if place == 0 { "" } else { " " })?;
            if value.is_empty() || value.contains(|letter: char| letter.is_whitespace() || letter == '\'') {
                write!(f, "{name}='{}'", value.replace('\'', "''"))?;
            } else {
                write!(f, "{name}={value}")?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn values_with_blanks_and_quotes_are_read_back() {
        let settings: Settings = " Work_Mem = 8MB archive_command='cp ''%p'' /a; true' x.y='' ".parse().unwrap();
        let pairs = [("archive_command", "cp '%p' /a; true"), ("work_mem", "8MB"), ("x.y", "")];
        assert_eq!(Vec::from_iter(settings.iter()), pairs);
        assert_eq!(settings.to_string().parse::<Settings>().unwrap(), settings);
    }

    #[test]
    fn a_text_can_not_become_a_further_line_or_an_own_setting() {
        for text in ["a", "a='b", "a='b\nc=d'", "a b=c", "include=/x", "Synchronous_Standby_Names=''", "#a=b"] {
            assert!(text.parse::<Settings>().is_err(), "{text}");
        }
    }
}
