//! The file with which the server starts. It has our defaults, the site's file, the resource's settings, and our own, in this order.

use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::control::{LIMITS, Limits};
use crate::error::{AtPath, Error, Result};
use crate::files;
use crate::instance::Instance;
use crate::program::{Running, SHORT_TIME};
use crate::rule::members::{Members, copies};
use crate::settings::OWN_KEYS;

/// There are no slots: a copy would lack them, whereas `wal_keep_size` also works on a replica that becomes the primary.
const DEFAULTS: [(&str, &str); 5] = [
    ("listen_addresses", "*"),
    ("wal_keep_size", "1GB"),
    ("wal_receiver_timeout", "10s"),
    ("wal_retrieve_retry_interval", "500ms"),
    ("wal_sender_timeout", "10s"),
];

/// An archive could raise the number of the next timeline, so there is no `restore_command`. A crash ends the whole server, so that a
/// replica takes over instead of a loop of recoveries.
const FIXED: [(&str, &str); 8] = [
    ("full_page_writes", "on"),
    ("hot_standby", "on"),
    ("primary_slot_name", ""),
    ("recovery_min_apply_delay", "0"),
    ("recovery_target_timeline", "latest"),
    ("restart_after_crash", "off"),
    ("restore_command", ""),
    ("wal_log_hints", "on"),
];

/// A standby waits for this name, which no replica has. So no commit is acknowledged before a new primary has read its members.
const NOBODY: &str = "ANY 1 (\"no member\")";

/// `ALTER SYSTEM` writes this file in the data directory, and repairs copy it from another node. The server reads it last.
pub(crate) const AUTO_FILE: &str = "postgresql.auto.conf";

/// The [`AUTO_FILE`], divided by whether a line would override the cluster's settings.
#[derive(Debug, Default)]
pub(crate) struct AutoFile {
    pub(crate) kept: Vec<u8>,
    overriding_keys: Vec<String>,
}

/// What depends on the role.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Role<'a> {
    /// With the connection string of its primary, or an empty one.
    Standby(&'a str),
    /// With its node, and the members for which commits wait.
    Primary(&'a str, &'a Members),
}

/// The name under which a node's replica connects. PostgreSQL cuts longer ones.
pub(crate) fn application_name(node: &str) -> String {
    node.chars().take(63).map(|letter| if letter.is_ascii_graphic() && letter != '"' { letter } else { '_' }).collect()
}

impl Role<'_> {
    pub(crate) fn connection(&self) -> &str {
        if let Self::Standby(connection) = self { connection } else { "" }
    }

    /// The value of `synchronous_standby_names`.
    pub(crate) fn standby_names(&self) -> String {
        let Self::Primary(node, counted) = self else { return NOBODY.to_owned() };
        let others = counted.iter().filter(|other| other != node);
        let names: Vec<String> = others.map(|other| format!("\"{}\"", application_name(other))).collect();
        match copies(counted).checked_sub(usize::from(counted.contains(*node))) {
            Some(0) if !counted.is_empty() => String::new(),
            Some(needed @ 1..) => format!("ANY {needed} ({})", names.join(", ")),
            _ => NOBODY.to_owned(),
        }
    }
}

fn text(instance: &Instance, role: Role<'_>) -> String {
    let (config, datadir, names) = (instance.config.to_string_lossy(), instance.datadir.to_string_lossy(), role.standby_names());
    let mut pairs = Vec::from(DEFAULTS);
    pairs.push(("include", &config));
    pairs.extend(instance.settings.iter());
    pairs.extend(FIXED);
    pairs.extend([("data_directory", &*datadir), ("primary_conninfo", role.connection()), ("synchronous_standby_names", &names)]);
    if matches!(role, Role::Standby(_)) {
        // Nobody advances the slots that other programs have left on a former primary. They keep no more than `wal_keep_size`.
        pairs.push(("max_slot_wal_keep_size", "0"));
    }
    let mut text = String::new();
    for (name, value) in pairs {
        // Writing to a string can't fail.
        let _ = writeln!(text, "{name} = '{}'", value.replace('\\', "\\\\").replace('\'', "''"));
    }
    text
}

/// A configuration file of an instance.
#[derive(Debug)]
pub(crate) struct Configuration<'a> {
    instance: &'a Instance,
    path: PathBuf,
}

impl<'a> Configuration<'a> {
    /// The one with which the server runs.
    pub(crate) fn of(instance: &'a Instance) -> Self {
        Self { instance, path: instance.run_path("postgresql.conf") }
    }

    /// One to try settings with.
    pub(crate) fn draft(instance: &'a Instance) -> Result<Self> {
        let draft = Self { instance, path: instance.run_path("trial.conf") };
        draft.write(Role::Standby(""))?;
        Ok(draft)
    }

    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    pub(crate) fn is_for(&self, role: Role<'_>) -> Result<bool> {
        Ok(fs::read_to_string(&self.path).if_present(&self.path)? == Some(text(self.instance, role)))
    }

    pub(crate) fn write(&self, role: Role<'_>) -> Result<()> {
        files::replace(&self.path, text(self.instance, role))
    }

    pub(crate) fn read_auto_file(&self) -> Result<AutoFile> {
        let (path, mut file) = (self.instance.datadir.join(AUTO_FILE), AutoFile::default());
        for line in fs::read(&path).if_present(&path)?.unwrap_or_default().split_inclusive(|&byte| byte == b'\n') {
            let text = String::from_utf8_lossy(line).to_ascii_lowercase();
            let key = text.trim_start().split(['=', ' ', '\t']).next().unwrap_or_default();
            if OWN_KEYS.contains(&key) || self.instance.settings.iter().any(|(name, _)| name == key) {
                file.overriding_keys.push(key.to_owned());
            } else {
                file.kept.extend_from_slice(line);
            }
        }
        Ok(file)
    }

    /// Removes what would override this file from the [`AUTO_FILE`]. Returns whether there was anything.
    pub(crate) fn remove_overrides(&self) -> Result<bool> {
        let (path, file) = (self.instance.datadir.join(AUTO_FILE), self.read_auto_file()?);
        if file.overriding_keys.is_empty() {
            return Ok(false);
        }
        eprintln!("Removing the cluster's settings from {}: {}", path.display(), file.overriding_keys.join(", "));
        files::replace(&path, file.kept).map(|()| true)
    }

    /// The server's command line.
    pub(crate) fn server(&self) -> Command {
        let mut command = self.instance.command("postgres");
        // The files for the authentication are in this directory by default.
        command.arg("-D").arg(self.instance.config.parent().unwrap_or(Path::new("/")));
        command.arg("-c").arg(format!("config_file={}", self.path.display()));
        command
    }

    /// The values that a server would have after a start.
    pub(crate) fn values<const COUNT: usize>(&self, names: [&str; COUNT]) -> Result<[String; COUNT]> {
        let programs = names.map(|name| Running::start(self.server().args(["-C", name]), None));
        let mut values = [const { String::new() }; COUNT];
        for (value, program) in values.iter_mut().zip(programs) {
            program?.finish(SHORT_TIME)?.trim().clone_into(value);
        }
        Ok(values)
    }

    pub(crate) fn limits(&self) -> Result<Limits> {
        let mut limits = Limits::default();
        for (limit, value) in limits.iter_mut().zip(self.values(LIMITS.map(|(name, _)| name))?) {
            *limit = value.parse().map_err(|_| Error::Program { program: "postgres".to_owned(), message: value })?;
        }
        Ok(limits)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commits_wait_for_enough_of_the_other_members() {
        let names = |members: &str| Role::Primary("a", &members.split_whitespace().map(str::to_owned).collect()).standby_names();
        assert_eq!(names("a"), "");
        assert_eq!(names("b"), r#"ANY 1 ("b")"#);
        assert_eq!(names("a b"), r#"ANY 1 ("b")"#);
        assert_eq!(names("a b c d"), r#"ANY 1 ("b", "c", "d")"#);
        assert_eq!(names("a b c d e"), r#"ANY 2 ("b", "c", "d", "e")"#);
        assert_eq!(names(""), NOBODY);
    }
}
