//! Carries out the commands of `pengine configure`.

use std::path::Path;

use pengine::agent::SecretNames;
use pengine::cib::edit::{is_resource, keep_first_stickiness};
use pengine::cib::{EditableCib, write_xml};
use pengine::crm_language::{
    LoadMode, LoadOptions, WriteOptions, add_advised_monitors, element, load, remove, write, write_hiding,
};
use pengine::record::configured_remotes;
use serde_json::json;

use super::super::super::input::Source;
use super::super::super::output::{NewFile, print_error, print_note, print_stdout, print_warning};
use super::super::super::{CommandError, language_errors, status};
use super::super::change::{repeat_if_stale, words_of};
use super::super::preview::{Refuses, check_texts};
use super::super::{Daemon, selection};
use super::document::{Base, Document};
use super::new_resource::advice;
use super::{DeleteArgs, EditArgs, LoadArgs, LoadModeArg, ShowArgs};
use crate::pasted::{ForeignText, is_xml};

impl DeleteArgs {
    pub(super) fn run(&self, daemon: &Daemon, document: &Document<'_>) -> Result<(), CommandError> {
        if matches!(document, Document::Cluster(_)) && !self.edit.change.is_forced() {
            let online = daemon.status()?.nodes.into_iter().filter(|node| node.online).map(|node| node.name);
            // The name of a remote node also stands for its connection, which the cluster stops.
            let remotes = configured_remotes(document.read()?.0.root());
            let mut members = online.filter(|node| remotes.iter().all(|remote| remote.name != *node));
            if let Some(node) = members.find(|node| self.ids.contains(node)) {
                let reason = format_args!(
                    "{node} is online, so the cluster would add it again without its attributes; stop pengined on that node first"
                );
                return Err(CommandError::new(status::INCOMPLETE, reason));
            }
        }
        self.remove(document, &self.ids)
    }

    /// Removes resources from the running cluster, with their members.
    pub(in super::super) fn remove_resources(&self, daemon: &Daemon) -> Result<(), CommandError> {
        let (cib, _) = daemon.configuration()?;
        let ids = selection::resources(daemon, &self.ids);
        if let Some(id) = ids.iter().find(|id| !element(&cib, id).is_some_and(|found| is_resource(found.name()))) {
            return Err(CommandError::new(status::CANNOT_CREATE, format_args!("there is no resource '{id}'")));
        }
        self.remove(&Document::Cluster(daemon), &selection::with_members(cib.section("resources"), &ids))
    }

    fn remove(&self, document: &Document<'_>, ids: &[String]) -> Result<(), CommandError> {
        let mut removed = Vec::new();
        change(document, &self.edit, ids, |cib| remove(cib, ids).map(|ids| removed = ids))?;
        let others: Vec<&str> = removed.iter().filter(|id| !self.ids.contains(id)).map(String::as_str).collect();
        if !others.is_empty() {
            let verb = if self.edit.change.is_dry_run() { "would also remove" } else { "also removed" };
            print_note(format!("this {verb} {}", others.join(", ")));
        }
        Ok(())
    }
}

/// Saves the configuration as a text that can be loaded again.
pub(super) fn save(document: &Document<'_>, file: &Path, force: bool) -> Result<(), CommandError> {
    let (cib, _) = document.read()?;
    let text = write(&cib, &WriteOptions::default());
    if SecretNames::check_unmasked(cib.root()).is_err() {
        print_warning(
            "the passwords are masked, so this text is no complete backup. Only users who may change the cluster get them",
        );
    }
    if file == Path::new("-") {
        return print_stdout(text).map(|_| ());
    }
    let failed = |error| CommandError::new(status::CANNOT_CREATE, format_args!("could not write '{}': {error}", file.display()));
    if file.exists() && !force {
        return Err(CommandError::new(status::CANNOT_CREATE, format_args!("{} exists; --force replaces it", file.display())));
    }
    // The text has passwords.
    NewFile::create_private(file).and_then(|new| new.write(&text)).map_err(failed)
}

/// Makes a small change, and saves the configuration. `named` are the resources that the command names.
pub(super) fn change<E: std::fmt::Display>(
    document: &Document<'_>,
    edit: &EditArgs,
    named: &[String],
    mut change: impl FnMut(&mut EditableCib) -> Result<(), E>,
) -> Result<(), CommandError> {
    repeat_if_stale(|| {
        let (before, version) = document.read()?;
        let mut cib = before.clone();
        change(&mut cib).map_err(|error| CommandError::new(status::CANNOT_CREATE, error))?;
        document.check_agents(&before, &cib, edit)?;
        check_file(document, &before, &cib, edit.refuses())?;
        document.save(&cib, &Base::of(&before, version, Vec::new()), edit, named)
    })
}

impl ShowArgs {
    pub(super) fn run(&self, daemon: &Daemon, document: &Document<'_>) -> Result<(), CommandError> {
        let (mut cib, _) = document.read()?;
        let (is_xml, ids) = match self.ids.split_first() {
            Some((first, ids)) if first == "xml" => (true, ids),
            _ => (false, self.ids.as_slice()),
        };
        let ids = &super::selectors::expand(&cib, ids)[..];
        let options = |ids| WriteOptions { ids, ..WriteOptions::default() };
        let secrets = document.agents().secret_names([cib.root()]);
        let unknown: Vec<&str> = ids
            .iter()
            .filter(|id| write(&cib, &options(Some(std::slice::from_ref(*id)))).is_empty())
            .map(String::as_str)
            .collect();
        if is_xml {
            let root = cib.root().element_id();
            secrets.mask(cib.tree_mut(), root);
            let xml = match ids {
                [] => cib.section("configuration").map(write_xml).unwrap_or_default(),
                ids => ids.iter().filter_map(|id| element(&cib, id)).map(write_xml).collect(),
            };
            daemon.show(|_| xml.clone(), &json!({ "xml": xml }))?;
        } else {
            let text = write_hiding(&cib, &options(Some(ids).filter(|ids| !ids.is_empty())), Some(&secrets));
            daemon.show(|_| text.clone(), &json!({ "text": text }))?;
        }
        if unknown.is_empty() {
            return Ok(());
        }
        Err(CommandError::new(status::CANNOT_CREATE, super::selectors::describe_unknown(&unknown)))
    }
}

impl LoadArgs {
    pub(super) fn run(&self, document: &Document<'_>) -> Result<(), CommandError> {
        let source = Source::of(&self.file);
        let mode = match self.mode {
            LoadModeArg::Update => LoadMode::Update,
            LoadModeArg::Replace => LoadMode::Replace,
            LoadModeArg::Push => LoadMode::Push,
        };
        let monitors = if self.bare { Monitors::AsWritten } else { Monitors::Advised };
        load_with(document, (&read_commands(&source, mode)?, &source.name()), (mode, monitors), &self.edit)
    }
}

/// Reads a file that must be in the crm language.
pub(super) fn read_commands(source: &Source, mode: LoadMode) -> Result<String, CommandError> {
    let text = source.read_text()?;
    if is_xml(&text) {
        let reason = format_args!(
            "{} is XML, but this command expects crm shell syntax; use 'pengine cib replace' to load XML",
            source.name()
        );
        return Err(CommandError::new(status::UNREADABLE, reason));
    }
    if let Some(foreign) = ForeignText::of(&text) {
        let reason = format!("{}: {foreign}", source.name());
        // Without commands, the other modes would remove the whole configuration.
        if foreign != ForeignText::NoCommands || mode != LoadMode::Update {
            return Err(CommandError::new(status::UNREADABLE, reason));
        }
        print_error(&reason);
    }
    Ok(text)
}

/// What a loaded resource without a monitor gets.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Monitors {
    Advised,
    AsWritten,
}

/// A configuration after a text with this name is loaded into it.
pub(super) fn loaded(
    document: &Document<'_>,
    before: &EditableCib,
    (text, name): (&str, &str),
    (mode, monitors): (LoadMode, Monitors),
    warns: bool,
) -> Result<EditableCib, CommandError> {
    let catalog = document.agents();
    let find_provider = |agent: &str| catalog.usual_provider(agent);
    let options = LoadOptions { provider: &find_provider, ..LoadOptions::new(mode) };
    let mut cib = before.clone();
    let warnings = load(&mut cib, text, &options).map_err(|errors| {
        let error = language_errors::report(text, name, &errors);
        CommandError { message: format!("{}; nothing was changed", error.message), ..error }
    })?;
    if warns {
        language_errors::warn(text, name, &warnings);
    }
    // A file may be for machines with other agents.
    let is_live = matches!(document, Document::Cluster(_));
    if is_live && mode != LoadMode::Add {
        keep_first_stickiness(before, &mut cib);
    }
    if is_live && monitors == Monitors::Advised {
        let monitored = add_advised_monitors(before, &mut cib, |primitive| advice(primitive, &catalog)).join(", ");
        if warns && !monitored.is_empty() {
            print_note(format!("{name} has no monitor for {monitored}, so the one that the agent advises is used"));
        }
    }
    Ok(cib)
}

/// Adds the text of a typed command to the configuration, and saves that.
pub(super) fn load_command(document: &Document<'_>, text: &str, edit: &EditArgs) -> Result<(), CommandError> {
    load_with(document, (text, super::COMMAND), (LoadMode::Add, Monitors::AsWritten), edit)
}

/// Loads a text with this name into the configuration, and saves that.
fn load_with(
    document: &Document<'_>,
    (text, name): (&str, &str),
    (mode, monitors): (LoadMode, Monitors),
    edit: &EditArgs,
) -> Result<(), CommandError> {
    let mut is_first = true;
    repeat_if_stale(|| {
        let (before, version) = document.read()?;
        let mut cib = loaded(document, &before, (text, name), (mode, monitors), is_first)?;
        // A command that is typed names only what it is meant to change.
        let notes = if mode == LoadMode::Add { Vec::new() } else { document.keep_records_and_holds(&before, &mut cib) };
        if std::mem::take(&mut is_first) {
            notes.into_iter().for_each(print_note);
        }
        document.check_agents(&before, &cib, edit)?;
        check_file(
            document,
            &before,
            &cib,
            if mode == LoadMode::Add { edit.refuses() } else { Refuses::of_strict(edit.strict) },
        )?;
        let base = match mode {
            LoadMode::Add => Base::of(&before, version, Vec::new()),
            LoadMode::Update => Base::of(&before, version, words_of(text)),
            _ => Base::exactly(version),
        };
        document.save(&cib, &base, &EditArgs { change: edit.change.loading(text), ..*edit }, &[])
    })
}

/// Looks for new problems in a file. Those of a running cluster are found when the change is saved.
fn check_file(document: &Document<'_>, before: &EditableCib, after: &EditableCib, refuses: Refuses) -> Result<(), CommandError> {
    match document {
        Document::File(_) => check_texts(before.to_xml(), after.to_xml(), refuses),
        Document::Cluster(_) => Ok(()),
    }
}
