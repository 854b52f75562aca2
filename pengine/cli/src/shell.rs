//! Shell completions and manual pages, generated from the definition of the command line.

use std::path::PathBuf;

use clap::{Args, Command};
use clap_complete::Shell;

use super::answer::write;
use super::interactive::candidates;
use super::{CommandError, status};

const COMPLETIONS_EXAMPLES: &str = "\
Examples:
    pengine completions bash > ~/.local/share/bash-completion/completions/pengine
    pengine completions zsh > ~/.zfunc/_pengine
    pengine completions fish > ~/.config/fish/completions/pengine.fish

Exit status: 0 for success, 64 for wrong usage, 74 if the output can't be written.";

const MANUAL_EXAMPLES: &str = "\
Example:
    pengine manual ~/.local/share/man/man1 && man pengine-check

Exit status: 0 for success, 64 for wrong usage, 105 if a page can't be written.";

/// Print a shell completion script
#[derive(Debug, Args)]
#[command(after_help = COMPLETIONS_EXAMPLES)]
pub struct CompletionsArgs {
    /// The shell
    shell: Shell,
}

/// Write the manual pages, one for each command
#[derive(Debug, Args)]
#[command(after_help = MANUAL_EXAMPLES)]
pub struct ManualArgs {
    /// Write the pages to this folder; it is created if necessary
    #[arg(value_name = "FOLDER")]
    folder: PathBuf,
}

/// Prints a completion script. Returns the exit status.
pub(super) fn completions(args: &CompletionsArgs) -> Result<u8, CommandError> {
    write(candidates::script(&args.shell.to_string())?)?;
    Ok(0)
}

/// Writes the manual pages. Returns the exit status.
pub(super) fn manual(args: &ManualArgs, command: Command) -> Result<u8, CommandError> {
    let folder = &args.folder;
    let written = std::fs::create_dir_all(folder).and_then(|()| clap_mangen::generate_to(command, folder));
    written.map_err(|error| {
        let problem = format_args!("could not write manual pages to '{}': {error}", folder.display());
        CommandError::new(status::CANNOT_CREATE, problem)
    })?;
    Ok(0)
}
