//! `configure edit`: changes the configuration in an editor.

use std::io::{self, IsTerminal, Write};
use std::path::Path;
use std::process::Command;
use std::{env, fs};

use pengine::cib::EditableCib;
use pengine::crm_language::{LoadMode, LoadOptions, WriteOptions, load, remove, write};
use tempfile::{Builder, TempPath};

use super::super::super::output::print_note;
use super::super::super::question::ask;
use super::super::super::{CommandError, language_errors, status};
use super::EditArgs;
use super::document::{Base, Document};

/// What messages call the edited text.
const TEXT: &str = "the text";

/// Makes a file for the editor. Only its owner can read it, because it has passwords.
fn new_draft(text: &str) -> io::Result<TempPath> {
    let mut file = Builder::new().prefix("pengine-").suffix(".crm").tempfile()?;
    file.write_all(text.as_bytes())?;
    Ok(file.into_temp_path())
}

/// Opens the configuration in an editor, until it has no errors or the user gives up. Then shows the plan, and saves it.
pub(super) fn edit(document: &Document<'_>, ids: &[String], args: &EditArgs) -> Result<(), CommandError> {
    let failed = |error: io::Error| CommandError::new(status::CANNOT_CREATE, format_args!("the editor can't be used: {error}"));
    let unchanged = || CommandError::new(status::INCOMPLETE, "nothing was changed");
    let (cib, version) = document.read()?;
    let base = Base::of(&cib, version, Vec::new());
    let ids_or_all = Some(ids).filter(|ids| !ids.is_empty());
    let before = write(&cib, &WriteOptions { ids: ids_or_all, ..WriteOptions::default() });
    if before.is_empty() && !ids.is_empty() {
        return Err(CommandError::new(status::CANNOT_CREATE, format_args!("there is no element with the id {}", ids.join(", "))));
    }
    let draft = new_draft(&before).map_err(failed)?;
    let mode = if ids.is_empty() { LoadMode::Push } else { LoadMode::Update };
    // The text has whole sets of options, so one that is missing was removed.
    let catalog = document.agents();
    let find_provider = |agent: &str| catalog.usual_provider(agent);
    let options = LoadOptions { replaces_options: true, provider: &find_provider, ..LoadOptions::new(mode) };
    loop {
        run_editor(&draft).map_err(failed)?;
        let text = fs::read_to_string(&draft).map_err(failed)?;
        if text == before || text.trim().is_empty() {
            print_note("nothing was changed");
            return Ok(());
        }
        let mut changed = cib.clone();
        match load(&mut changed, &text, &options) {
            Ok(warnings) => {
                language_errors::warn(&text, TEXT, &warnings);
                document.keep_records(&cib, &mut changed).notes().into_iter().for_each(print_note);
                let result = remove_missing(&mut changed, ids, &text)
                    .and_then(|()| document.check_agents(&cib, &changed, args))
                    .and_then(|()| document.show_plan(&changed, &base, args))
                    .and_then(|()| {
                        let is_wanted = !args.change.is_dry_run() && ask_or(true, "Save this configuration?")?;
                        if is_wanted { document.save(&changed, &base, args, ids) } else { Err(unchanged()) }
                    });
                return result.map_err(|error| {
                    let place =
                        draft.keep().map(|path| format!("; your edits are saved in {}", path.display())).unwrap_or_default();
                    CommandError { message: format!("{}{place}", error.message), ..error }
                });
            }
            Err(errors) => {
                let error = language_errors::report(&text, TEXT, &errors);
                if !ask_or(false, "Edit the text again?")? {
                    return Err(CommandError { message: format!("{}; nothing was changed", error.message), ..error });
                }
            }
        }
    }
}

/// Removes elements that the user has taken out of a partial text.
fn remove_missing(cib: &mut EditableCib, ids: &[String], text: &str) -> Result<(), CommandError> {
    let is_named = |id: &&String| text.split_whitespace().any(|word| word.trim_end_matches(':') == id.as_str());
    let missing: Vec<String> = ids.iter().filter(|id| !is_named(id)).cloned().collect();
    remove(cib, &missing).map(|_| ()).map_err(|error| CommandError::new(status::CANNOT_CREATE, error))
}

/// Runs the user's editor. It may have options, as in `code --wait`.
fn run_editor(path: &Path) -> io::Result<()> {
    let set = ["VISUAL", "EDITOR"].iter().filter_map(|name| env::var(name).ok());
    let editor = set.into_iter().find(|editor| !editor.trim().is_empty()).unwrap_or_else(|| "vi".to_owned());
    let status = Command::new("sh").args(["-c", &format!("{editor} \"$1\""), "editor"]).arg(path).status()?;
    if status.success() {
        Ok(())
    } else {
        Err(io::Error::other(format!("'{editor}' failed with {status}; set EDITOR to a different editor")))
    }
}

/// Asks a question. A script can't answer, so it gets `for_scripts`.
fn ask_or(for_scripts: bool, question: &str) -> Result<bool, CommandError> {
    if io::stdin().is_terminal() { ask(question, true) } else { Ok(for_scripts) }
}
