//! Installs corosync.conf and its key on this machine, and by ssh on others.
//!
//! New files first lie beside the current ones. They replace them when corosync has accepted them on all machines.

use std::fs::{self, File};
use std::io::{ErrorKind, Read as _};
use std::path::{Path, PathBuf};

use pengine_control::exit_status::NOT_ALLOWED;
use pengine_host::files::{Durability, NewFile};

use super::super::{CommandError, status};
use super::corosync_check::{self, quote};
use super::machine::Machine;
use super::{DIRECTORY, print_line, rights};
use crate::corosync_conf::Section;

const CONFIGURATION: &str = "corosync.conf";
const KEY: &str = "authkey";

/// The files that make a machine part of a cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Files {
    pub(super) configuration: String,
    pub(super) key: Vec<u8>,
}

impl Files {
    /// Returns the name of the key's file in corosync's directory, or its whole path if the configuration wants it elsewhere.
    pub(super) fn key_name(&self) -> String {
        key_name(&self.configuration)
    }

    /// Returns each file with its name, permissions and content. A cluster without encryption may have no key.
    fn each(&self) -> impl Iterator<Item = (String, u32, &[u8])> {
        let mode = if Section::parse(&self.configuration).is_ok_and(|all| all.contains_key()) { 0o600 } else { 0o644 };
        let key = (!self.key.is_empty()).then(|| (self.key_name(), 0o400, self.key.as_slice()));
        key.into_iter().chain([(CONFIGURATION.to_owned(), mode, self.configuration.as_bytes())])
    }
}

/// A configuration that can't be parsed names no key. Corosync's check reports it later.
fn key_name(configuration: &str) -> String {
    let all = Section::parse(configuration).ok();
    let path = Path::new(all.as_ref().and_then(Section::key_file).unwrap_or(KEY));
    path.strip_prefix(DIRECTORY).unwrap_or(path).display().to_string()
}

/// Why a file is no configuration at all, although it could be parsed as one without nodes.
fn flaw_of_text(configuration: &str) -> Option<&'static str> {
    let text = configuration.trim();
    if text.is_empty() {
        Some("is empty; copy it from another node, or create it with 'pengine cluster init --force'")
    } else if text.contains('\r') && !text.contains('\n') {
        Some("has carriage returns as line ends, which corosync can't read; convert them with: sed -i 's/\\r/\\n/g' FILE")
    } else {
        None
    }
}

/// Makes a random key.
pub(super) fn new_key() -> Result<Vec<u8>, CommandError> {
    let mut key = vec![0; 256];
    let read = File::open("/dev/urandom").and_then(|mut source| source.read_exact(&mut key));
    read.map_err(|error| CommandError::new(status::SOFTWARE, format_args!("can't create a key: {error}")))?;
    Ok(key)
}

/// Fails unless all of these folders can be reached and changed.
pub(super) fn check_rights(folders: &[Folder<'_>]) -> Result<(), CommandError> {
    rights::on_all(folders.iter().map(Folder::check_rights))?.into_iter().collect()
}

/// Installs files in all folders. If corosync refuses them on one machine, nothing changes on any.
pub(super) fn install(files: &Files, folders: &[Folder<'_>], is_dry_run: bool) -> Result<(), CommandError> {
    check_rights(folders)?;
    if !is_dry_run && let Err(failure) = folders.iter().try_for_each(|folder| folder.stage(files)) {
        for folder in folders {
            folder.discard(files);
        }
        return Err(failure);
    }
    let key = files.key_name();
    for folder in folders {
        let keeps_key = !is_dry_run && folder.address.is_none() && folder.read_if_present(&key)?.unwrap_or_default() == files.key;
        if !is_dry_run {
            folder.activate(files).map_err(|error| {
                let next = "The nodes may now have different files. Fix this, and run 'pengine cluster propagate'";
                CommandError::new(error.status, format_args!("{}. {next}", error.message))
            })?;
        }
        let [path, key_path] = [CONFIGURATION, &key].map(|name| folder.path(name).display().to_string());
        print_line(&match (folder.address, is_dry_run) {
            (None, true) if folder.current_configuration().ok().flatten().as_ref() == Some(&files.configuration) => {
                format!("Would write {key_path}, and keep {path} as it is")
            }
            (None, true) => format!("Would write {key_path}, and {path}:\n{}", files.configuration.trim_end()),
            (None, false) if keeps_key => format!("Wrote {path}"),
            (None, false) => format!("Wrote {path} and {key_path}"),
            (Some(address), true) => format!("Would copy corosync.conf and {key} to {address}"),
            (Some(address), false) => format!("Copied corosync.conf and {key} to {address}"),
        })?;
    }
    Ok(())
}

/// Corosync's folder on a machine.
#[derive(Debug, Clone, Copy)]
pub(super) struct Folder<'a> {
    /// The machine's address for ssh; `None` for this machine.
    pub(super) address: Option<&'a str>,
    pub(super) directory: &'a Path,
}

impl Folder<'_> {
    /// Fails unless the user may change these files. Corosync's own directory takes root, who also has to reload corosync.
    pub(super) fn check_rights(&self) -> Result<(), CommandError> {
        let machine = Machine { address: self.address };
        if self.directory == Path::new(DIRECTORY) {
            return rights::require_root(machine, machine.text(r#"[ "$(id -u)" = 0 ] || echo denied"#)?.is_empty());
        }
        let directory = self.directory.display().to_string();
        let existing = format!(r#"at={}; until [ -e "$at" ]; do at=$(dirname "$at"); done"#, quote(&directory));
        if machine.text(&format!(r#"{existing}; [ -w "$at" ] || echo denied"#))?.is_empty() {
            return Ok(());
        }
        Err(CommandError::new(NOT_ALLOWED, format_args!("{directory} can't be written on {}", self.machine())))
    }

    /// Reads the current configuration, if there is one.
    pub(super) fn current_configuration(&self) -> Result<Option<String>, CommandError> {
        Ok(self.read_if_present(CONFIGURATION)?.map(|bytes| String::from_utf8_lossy(&bytes).into_owned()))
    }

    /// Reads the current files. The key may be missing: corosync's check tells whether the configuration needs it.
    pub(super) fn read(&self) -> Result<Files, CommandError> {
        let configuration = self.current_configuration()?.ok_or_else(|| {
            let path = self.path(CONFIGURATION);
            let problem = format!("{} has no {}; 'pengine cluster init' creates it", self.machine(), path.display());
            CommandError::new(if self.address.is_some() { status::DISCONNECTED } else { status::UNREADABLE }, problem)
        })?;
        if let Some(flaw) = flaw_of_text(&configuration) {
            let problem = format!("{} on {} {flaw}", self.path(CONFIGURATION).display(), self.machine());
            return Err(CommandError::new(status::UNUSABLE, problem));
        }
        let key = self.read_if_present(&key_name(&configuration))?.unwrap_or_default();
        Ok(Files { configuration, key })
    }

    fn read_if_present(&self, name: &str) -> Result<Option<Vec<u8>>, CommandError> {
        if self.address.is_some() {
            let contents = self.run(&format!("[ ! -e {0} ] || cat {0}", self.quoted(name)), b"")?;
            return Ok((!contents.is_empty()).then_some(contents));
        }
        let path = self.path(name);
        match fs::read(&path) {
            Ok(contents) => Ok(Some(contents)),
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            Err(error) => Err(CommandError::new(status::UNREADABLE, format_args!("can't read {}: {error}", path.display()))),
        }
    }

    /// Writes new files beside the current ones, and lets corosync check them.
    pub(super) fn stage(&self, files: &Files) -> Result<(), CommandError> {
        self.stage_unchecked(files)?;
        self.check(&new_name(CONFIGURATION), &new_name(&files.key_name()))
    }

    /// Writes new files beside the current ones.
    pub(super) fn stage_unchecked(&self, files: &Files) -> Result<(), CommandError> {
        for (name, mode, contents) in files.each() {
            let new_path = self.path(&new_name(&name));
            if self.address.is_none() {
                self.write(&new_path, mode, contents)?;
                continue;
            }
            let directory = quote(&new_path.parent().unwrap_or(self.directory).display().to_string());
            let new_path = quote(&new_path.display().to_string());
            // A login script may have consumed a part of the input.
            let is_whole = format!("[ $(wc -c <{new_path}) = {} ] || ! echo the file arrived incomplete >&2", contents.len());
            let write = format!("umask 077 && mkdir -p {directory} && cat >{new_path} && chmod {mode:o} {new_path}");
            self.run(&format!("{write} && {{ {is_whole}; }}"), contents)?;
        }
        Ok(())
    }

    /// Lets corosync check the current files.
    pub(super) fn check_current(&self, files: &Files) -> Result<(), CommandError> {
        self.check(CONFIGURATION, &files.key_name())
    }

    /// Replaces the current files with the staged ones. The replaced files are kept beside them.
    pub(super) fn activate(&self, files: &Files) -> Result<(), CommandError> {
        let replace = |name: &str| {
            let [target, old, new_path] = [name.to_owned(), format!("{name}.old"), new_name(name)].map(|name| self.quoted(&name));
            // Older copies are kept too, with a number.
            let keep = format!("[ ! -e {target} ] || cmp -s {new_path} {target} || cp -p --backup=numbered {target} {old}");
            format!("{{ {keep}; }} && mv {new_path} {target}")
        };
        let key = files.key_name();
        let key = format!("if [ -e {} ]; then {}; fi", self.quoted(&new_name(&key)), replace(&key));
        self.run(&format!("{key} && {} && sync", replace(CONFIGURATION)), b"").map(drop)
    }

    /// Removes staged files.
    pub(super) fn discard(&self, files: &Files) {
        let staged = [files.key_name().as_str(), CONFIGURATION].map(|name| self.quoted(&new_name(name)));
        // A staged file that can't be removed does no harm.
        let _ = self.run(&format!("rm -f {}", staged.join(" ")), b"");
    }

    /// Makes corosync reload its configuration on all nodes.
    pub(super) fn reload(&self) -> Result<(), CommandError> {
        self.run("corosync-cfgtool -R", b"").map(drop)
    }

    /// Returns the name of the machine for messages.
    pub(super) fn machine(&self) -> &str {
        self.address.unwrap_or("this machine")
    }

    fn check(&self, configuration: &str, key: &str) -> Result<(), CommandError> {
        let command = corosync_check::command(&self.path(configuration), &self.path(key));
        let machine = Machine { address: self.address };
        let output = machine.shell(&command, b"")?;
        if output.status.code() != Some(corosync_check::REFUSED) {
            return machine.result(&command, output).map(drop);
        }
        match corosync_check::refusal_reason(&String::from_utf8_lossy(&output.stderr), self.directory) {
            None => Ok(()),
            Some(reason) => {
                let problem =
                    format_args!("corosync refuses this configuration on {}: {reason}. Nothing was changed", self.machine());
                Err(CommandError::new(status::UNUSABLE, problem))
            }
        }
    }

    fn path(&self, name: &str) -> PathBuf {
        self.directory.join(name)
    }

    fn quoted(&self, name: &str) -> String {
        quote(&self.path(name).display().to_string())
    }

    fn write(&self, path: &Path, mode: u32, contents: &[u8]) -> Result<(), CommandError> {
        let write = || {
            fs::create_dir_all(path.parent().unwrap_or(self.directory))?;
            NewFile::with_mode(path, mode)?.write_parts(&[contents], Durability::Durable)
        };
        let problem = |error| format!("can't write {}: {error}", path.display());
        write().map_err(|error| CommandError::new(status::CANNOT_WRITE, problem(error)))
    }

    fn run(&self, command: &str, input: &[u8]) -> Result<Vec<u8>, CommandError> {
        Machine { address: self.address }.run(command, input)
    }
}

/// Returns the name under which a new version of a file is staged.
fn new_name(name: &str) -> String {
    format!("{name}.new")
}
