//! Reads commands from a person at a terminal.

use std::fs::{self, DirBuilder};
use std::os::unix::fs::DirBuilderExt as _;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use clap::CommandFactory as _;
use pengine::agent::{SecretNames, SourceText};
use rustyline::error::ReadlineError;
use rustyline::history::DefaultHistory;
use rustyline::{CompletionType, Config, Editor};

use super::super::output::{print_error, print_warning};
use super::super::{Cli, CommandError, status};
use super::candidates::Place;
use super::completion::Assistant;
use super::session::Session;
use super::words::join;

type LineEditor = Editor<Assistant, DefaultHistory>;

/// The name of the file that has the history.
const HISTORY: &str = "shell-history";

/// Carries out the commands that a person types. Returns the exit status of the last one.
pub(super) fn run(session: &mut Session) -> Result<u8, CommandError> {
    let failed = |error: ReadlineError| CommandError::new(status::SOFTWARE, format_args!("the terminal can't be used: {error}"));
    // While a command runs, Ctrl-C is for that command. Its handler does nothing here.
    let _ = signal_hook::flag::register(signal_hook::consts::SIGINT, Arc::new(AtomicBool::new(false)));
    let config = Config::builder().completion_type(CompletionType::List).build();
    let mut editor = LineEditor::with_config(config).map_err(failed)?;
    let history = history_file();
    if let Some(file) = &history {
        // There is none at the first start.
        let _ = editor.load_history(file);
    }
    let mut last = 0;
    while !session.has_ended {
        let copy = session.copy.as_ref().map(super::working_copy::WorkingCopy::path);
        let place = Place { file: copy.or_else(|| session.settings.file.clone()), socket: session.settings.named_socket.clone() };
        editor.set_helper(Some(Assistant { program: Cli::command(), level: session.level, place }));
        let result = match read_command(&mut editor, &prompt(session)) {
            Ok(command) => {
                if !command.trim().is_empty() && !has_password(&command) {
                    // A history that can't be kept is no reason to stop.
                    let _ = editor.add_history_entry(&command);
                    let _ = history.as_ref().map(|file| editor.append_history(file));
                }
                session.carry_out_line(&command)
            }
            Err(ReadlineError::Interrupted) => continue,
            Err(ReadlineError::Eof) => session.end(),
            Err(error) => return Err(failed(error)),
        };
        last = result.unwrap_or_else(|error| {
            print_error(&error.message);
            error.status
        });
    }
    Ok(last)
}

/// Reads a command, which can have several lines.
fn read_command(editor: &mut LineEditor, prompt: &str) -> Result<String, ReadlineError> {
    let mut command = String::new();
    let mut is_open = join(&mut command, &editor.readline(prompt)?);
    while is_open {
        is_open = join(&mut command, &editor.readline("   > ")?);
    }
    Ok(command)
}

/// The prompt, such as `crm(live)configure# `.
fn prompt(session: &Session) -> String {
    let file = session.settings.file.as_ref().and_then(|file| file.file_name());
    let place = file.map_or("live".into(), |name| name.to_string_lossy());
    format!("crm({place}){}# ", session.level.word())
}

/// Whether a command sets a password, so that it must not be stored.
fn has_password(command: &str) -> bool {
    let names = SecretNames::default();
    command.split(|letter: char| letter.is_whitespace() || "=\"'".contains(letter)).any(|word| names.hides(word))
        || names.without_embedded(command) != command
        || SourceText::new(command).quote(0..command.len()) != command
}

/// The file of the history in the user's state folder. Only the user can read it.
fn history_file() -> Option<PathBuf> {
    let folder = |name| std::env::var_os(name).map(PathBuf::from).filter(|path| path.is_absolute());
    let state = folder("XDG_STATE_HOME").or_else(|| Some(folder("HOME")?.join(".local/state")))?.join("pengine");
    if let Err(error) = DirBuilder::new().recursive(true).mode(0o700).create(&state) {
        print_warning(format!("commands are not remembered: '{}' can't be created: {error}", state.display()));
        return None;
    }
    fs::canonicalize(state).ok().map(|state| state.join(HISTORY))
}

#[cfg(test)]
mod tests {
    #[test]
    fn commands_with_passwords_are_not_remembered() {
        assert!(super::has_password("primitive off fence_ipmilan Password=x"));
        assert!(super::has_password("set off.passwd x"));
        assert!(super::has_password("primitive off fence_apc_snmp community=x"));
        assert!(!super::has_password("resource stop web"));
    }
}
