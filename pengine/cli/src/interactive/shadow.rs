//! The command `cib` of the shell. Its shadow copies are the same files as those of `crm_shadow`.

use std::fs;
use std::path::PathBuf;

use pengine::cib::EditableCib;
use pengine_host::pacemaker::{shadow_file, shadow_names, write_shadow};

use super::super::input::Source;
use super::super::output::print_stdout;
use super::super::{CommandError, status};
use super::cluster;
use super::own::words;
use super::session::Session;
use super::working_copy::WorkingCopy;

/// The commands for copies. They have no options.
pub(super) const SHADOW_COMMANDS: [&str; 7] = ["new", "reset", "use", "list", "delete", "diff", "commit"];

/// The file of a copy.
fn file_of(name: &str) -> Result<PathBuf, CommandError> {
    shadow_file(name).ok_or_else(|| CommandError::new(status::USAGE, format_args!("'{name}' can't be the name of a file")))
}

/// The file of a copy that exists. `live` is the cluster, which has none.
pub(super) fn existing(name: &str) -> Result<Option<PathBuf>, CommandError> {
    let unknown =
        || CommandError::new(status::CANNOT_CREATE, format_args!("there is no shadow copy '{name}'; 'cib new {name}' makes it"));
    if name == "live" { Ok(None) } else { Some(file_of(name)?).filter(|file| file.exists()).map(Some).ok_or_else(unknown) }
}

impl Session {
    pub(super) fn shadow(&mut self, arguments: &[String]) -> Result<u8, CommandError> {
        let failed = |error| CommandError::new(status::CANNOT_CREATE, format_args!("the shadow copy can't be changed: {error}"));
        let is_forced = self.settings.added_options.contains(&"--force");
        match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
            [verb @ ("new" | "reset"), name] if name != "live" => {
                let file = file_of(name)?;
                if verb == "new" && file.exists() && !is_forced {
                    return Err(CommandError::new(
                        status::CANNOT_CREATE,
                        format_args!("the copy '{name}' already exists; 'cib reset {name}' replaces it"),
                    ));
                }
                write_shadow(&file, &cluster::cib(&self.settings.socket, None)?).map_err(failed)?;
                self.use_file(Some(file))
            }
            ["use"] => self.use_file(None),
            ["use", name] => self.use_file(existing(name)?),
            ["list"] => print_stdout(shadow_names().into_iter().map(|name| name + "\n").collect::<String>()).map(|_| 0),
            ["delete", name] => existing(name)?.map_or(Ok(()), fs::remove_file).map(|()| 0).map_err(failed),
            ["diff"] => {
                let live = WorkingCopy::new(cluster::cib(&self.settings.socket, None)?, "the configuration of the cluster")?;
                let text = Source::of(&self.file_in_use()?).read_text()?;
                live.replace(&EditableCib::parse(&text).map_err(|error| CommandError::new(status::UNREADABLE, error))?)?;
                print_stdout(live.difference()?).map(|_| 0)
            }
            ["commit"] => self.commit_file(self.file_in_use()?, is_forced),
            ["commit", name] => existing(name)?.map_or(Ok(0), |file| self.commit_file(file, is_forced)),
            _ => self.run(&[&words(["cib"]), arguments].concat()),
        }
    }

    fn file_in_use(&self) -> Result<PathBuf, CommandError> {
        self.settings
            .file
            .clone()
            .ok_or_else(|| CommandError::new(status::USAGE, "no shadow copy is in use; 'cib use NAME' chooses one"))
    }

    fn use_file(&mut self, file: Option<PathBuf>) -> Result<u8, CommandError> {
        let status = self.leave_copy()?;
        if status == 0 {
            self.settings.file = file;
        }
        Ok(status)
    }

    /// Fails if the cluster's configuration has changed since the copy was made, unless the shell has --force.
    fn commit_file(&mut self, file: PathBuf, is_forced: bool) -> Result<u8, CommandError> {
        match self.leave_copy()? {
            0 => Ok(self.execute(&words([
                "cib",
                "replace",
                &file.display().to_string(),
                if is_forced { "--force" } else { "--stop-first" },
            ]))),
            status => Ok(status),
        }
    }
}
