//! The copy of the configuration that the level `configure` changes. It is a file, so that all commands of `pengine configure` can work on
//! it. Nobody else can read the file, because it has passwords.

use std::fs::{self, Permissions};
use std::io;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};

use pengine::cib::EditableCib;
use pengine::crm_language::{WriteOptions, write_hiding};
use pengine_host::agents::AgentCatalog;
use tempfile::{Builder, TempDir};

use super::super::output::NewFile;
use super::super::{CommandError, status};

/// A working copy. Its file goes when the copy is dropped.
#[derive(Debug)]
pub(super) struct WorkingCopy {
    folder: TempDir,
    /// The text that the copy was made from.
    origin: String,
    before: EditableCib,
}

impl WorkingCopy {
    /// Makes a copy of a CIB. `name` is that of its source, for messages.
    pub fn new(origin: String, name: &str) -> Result<Self, CommandError> {
        let invalid = |error| CommandError::new(status::UNREADABLE, format_args!("{name}: {error}"));
        let before = EditableCib::parse(&origin).map_err(invalid)?;
        let failed = |error| CommandError::new(status::CANNOT_CREATE, format_args!("could not make a working copy: {error}"));
        let copy = Self { folder: private_folder().map_err(failed)?, origin, before };
        write_file(&copy.path(), &copy.before.to_xml())?;
        Ok(copy)
    }

    /// The file with the present state.
    pub fn path(&self) -> PathBuf {
        self.folder.path().join("configuration.xml")
    }

    /// The present state as XML.
    pub fn text(&self) -> Result<String, CommandError> {
        let failed = |error| CommandError::new(status::UNREADABLE, format_args!("could not read the working copy: {error}"));
        fs::read_to_string(self.path()).map_err(failed)
    }

    /// Gives the copy another content.
    pub fn replace(&self, cib: &EditableCib) -> Result<(), CommandError> {
        write_file(&self.path(), &cib.to_xml())
    }

    /// Whether the copy differs from its source.
    pub fn is_changed(&self) -> Result<bool, CommandError> {
        Ok(self.text()? != self.before.to_xml())
    }

    /// The commands of the language that were removed, with a minus, and those that are new, with a plus.
    pub fn difference(&self) -> Result<String, CommandError> {
        let now = EditableCib::parse(&self.text()?).map_err(|error| CommandError::new(status::SOFTWARE, error))?;
        let (old, new) = (commands(&self.before), commands(&now));
        let only_in = |these: &[Shown], others: &[Shown], mark: char| {
            let others: std::collections::HashSet<&str> = others.iter().map(|command| command.text.as_str()).collect();
            let changed = these.iter().filter(|command| !others.contains(command.text.as_str()));
            changed.flat_map(|command| command.safe.lines()).map(|line| format!("{mark} {line}\n")).collect::<String>()
        };
        Ok(only_in(&old, &new, '-') + &only_in(&new, &old, '+'))
    }

    /// Writes the copy to the file that it was made from. Fails if somebody else has changed that.
    pub fn save_to(&self, file: &Path, present: &str, is_forced: bool) -> Result<(), CommandError> {
        if present != self.origin && !is_forced {
            let problem = format_args!(
                "'{}' has changed in the meantime; 'refresh' discards your changes, and 'commit force' overwrites the other \
                 changes",
                file.display()
            );
            return Err(CommandError::new(status::INCOMPLETE, problem));
        }
        write_file(file, &self.text()?)
    }
}

fn write_file(path: &Path, text: &str) -> Result<(), CommandError> {
    let failed = |error| CommandError::new(status::CANNOT_CREATE, format_args!("could not write '{}': {error}", path.display()));
    NewFile::create_for_cib(path).and_then(|file| file.write(text)).map_err(failed)
}

/// Makes a folder that only the user can read, if possible in the folder that the system empties when the user leaves.
fn private_folder() -> io::Result<TempDir> {
    let runtime = std::env::var_os("XDG_RUNTIME_DIR").map(PathBuf::from).filter(|path| path.is_absolute() && path.is_dir());
    let parent = runtime.unwrap_or_else(std::env::temp_dir);
    Builder::new().prefix("pengine-shell-").permissions(Permissions::from_mode(0o700)).tempdir_in(parent)
}

/// A command of the language.
struct Shown {
    text: String,
    /// The same without passwords.
    safe: String,
}

/// The commands that make a configuration.
fn commands(cib: &EditableCib) -> Vec<Shown> {
    let secrets = AgentCatalog::new().secret_names([cib.root()]);
    let texts = |secrets| {
        let text = write_hiding(cib, &WriteOptions::default(), secrets);
        let mut commands = vec![String::new()];
        for line in text.lines() {
            if let Some(command) = commands.last_mut() {
                command.push_str(line);
                command.push('\n');
            }
            if !line.ends_with('\\') {
                commands.push(String::new());
            }
        }
        commands
    };
    texts(None).into_iter().zip(texts(Some(&secrets))).map(|(text, safe)| Shown { text, safe }).collect()
}
