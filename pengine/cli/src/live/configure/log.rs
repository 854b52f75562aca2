//! `pengine configure log`, `diff` and `undo`: the changes between the configurations that the node has saved, and those
//! in its record.

use std::collections::BTreeMap;
use std::path::Path;

use clap::Args;
use pengine::cib::{ElementRef, format_utc};
use pengine::crm_language::{CommandChange, difference_hiding, difference_in_settings};
use pengine_control::{RecordEntry, Recorded, RecordedAuthor, Request, RequestOptions, exit_status};
use pengine_controller::configuration_log::{self, Entry};
use pengine_host::agents::AgentCatalog;
use serde::Serialize;

use super::super::super::input::Source;
use super::super::super::output::{print_note, print_stderr, print_warning};
use super::super::super::{CommandError, status};
use super::super::Daemon;
use super::super::change::confirm;
use super::super::table::{plain, table};
use super::EditArgs;
use super::document::{Base, Document};
use crate::live::format_time;
use crate::live::palette::Palette;
use crate::output::wants_colour_on_stderr;

#[derive(Debug, Args)]
pub(super) struct UndoArgs {
    /// The number of the change in 'pengine configure log' [default: the last one that a user has made]
    number: Option<u32>,
    /// Don't ask for confirmation
    #[arg(long)]
    yes: bool,
    #[command(flatten)]
    edit: EditArgs,
}

/// The changes that the node knows, the oldest first.
fn entries(daemon: &Daemon) -> Result<Vec<Entry>, CommandError> {
    let (_, details) = daemon.send(&Request::Configurations, &RequestOptions::default(), None)?;
    let (present, _) = daemon.configuration()?;
    let secrets = |saved: Vec<ElementRef<'_>>| AgentCatalog::new().secret_names(saved).with_history(present.root());
    configuration_log::entries(&details.configurations, secrets).map_err(|error| CommandError::new(status::UNREADABLE, error))
}

/// A change that only the record has. It is too old for the saved configurations, or this node was away.
#[derive(Serialize)]
struct RecordedChange {
    number: u32,
    time: String,
    #[serde(skip)]
    seconds: i64,
    #[serde(flatten)]
    author: RecordedAuthor,
    summary: String,
    /// The record has no values.
    changes: [CommandChange; 0],
}

#[derive(Serialize)]
#[serde(untagged)]
enum Row<'r> {
    Saved(&'r Entry),
    Recorded(&'r RecordedChange),
}

fn position(entry: &Entry) -> (Option<i64>, u32) {
    (entry.seconds, entry.number)
}

impl RecordedChange {
    fn position(&self) -> (Option<i64>, u32) {
        (Some(self.seconds), self.number)
    }
}

/// The changes in the record that a log lacks, the oldest first.
fn only_recorded(daemon: &Daemon, log: &[Entry]) -> Vec<RecordedChange> {
    let record = daemon.record().unwrap_or_else(|error| {
        print_warning(format_args!("older changes are left out, because the record can't be read: {}", error.message));
        Vec::new()
    });
    let mut found = Vec::new();
    for RecordEntry { time: seconds, what } in record {
        // A node that was away has saved many changes as one, with the number of the last. That concerns more elements.
        if let Recorded::Change { number, author, summary, subjects } = what
            && !log.iter().any(|entry| position(entry) == (Some(seconds), number) && entry.subjects().len() <= subjects.len())
        {
            found.push(RecordedChange { number, time: format_utc(seconds), seconds, author, summary, changes: [] });
        }
    }
    found
}

fn find<'e>(daemon: &Daemon, entries: &'e [Entry], number: Option<u32>) -> Result<&'e Entry, CommandError> {
    let is_meant =
        |entry: &&Entry| number.map_or(entry.user.is_some() && !entry.may_be_of_agent(), |number| entry.number == number);
    let found = entries.iter().rfind(is_meant);
    // The last change may be one that this node has missed, and then no earlier one must be taken for it.
    let recorded = only_recorded(daemon, entries).into_iter().rfind(|change| number.is_none_or(|number| change.number == number));
    if let Some(change) = recorded.filter(|change| found.is_none_or(|entry| position(entry) <= change.position())) {
        let reason = format_args!(
            "this node doesn't have the configurations before and after change {}, which {}. The change is too old, or the node was \
             not a member then. Try another node, or reverse the change by hand",
            change.number, change.summary
        );
        return Err(CommandError::new(exit_status::NO_SUCH, reason));
    }
    found.ok_or_else(|| {
        let which = number.map_or_else(|| "by a user".to_owned(), |number| format!("with the number {number}"));
        CommandError::new(
            exit_status::NO_SUCH,
            format_args!("this node's configuration log has no change {which}; see 'pengine configure log'"),
        )
    })
}

impl Row<'_> {
    fn cells(&self) -> [String; 5] {
        let or_dash = |text: &Option<String>| text.as_deref().unwrap_or("-").to_owned();
        match self {
            Self::Saved(entry) => [
                entry.number.to_string(),
                or_dash(&entry.seconds.map(format_time).or_else(|| entry.time.clone())),
                or_dash(&entry.user),
                or_dash(&entry.program),
                entry.summary(),
            ],
            Self::Recorded(RecordedChange { number, seconds, author, summary, .. }) => {
                [number.to_string(), format_time(*seconds), author.user.clone(), author.program.clone(), summary.clone()]
            }
        }
    }
}

/// Lists the changes. The text has the routine ones of agents only with `all`.
pub(super) fn log(daemon: &Daemon, all: bool) -> Result<(), CommandError> {
    let saved = entries(daemon)?;
    let recorded = only_recorded(daemon, &saved);
    let (mut rows, mut waiting) = (Vec::new(), recorded.iter().peekable());
    for entry in &saved {
        while let Some(earlier) = waiting.next_if(|change| change.position() < position(entry)) {
            rows.push(Row::Recorded(earlier));
        }
        rows.push(waiting.next_if(|change| change.position() == position(entry)).map_or(Row::Saved(entry), Row::Recorded));
    }
    rows.extend(waiting.map(Row::Recorded));
    let is_shown = |row: &&Row<'_>| all || !matches!(row, Row::Saved(entry) if entry.is_routine());
    let shown: Vec<_> = rows.iter().filter(is_shown).map(|row| row.cells().map(plain)).collect();
    let text = |palette| {
        let list = match shown.len() {
            0 if rows.is_empty() => "This node has recorded no configuration changes\n".to_owned(),
            _ => table(palette, ["NUMBER", "TIME", "USER", "PROGRAM", "CHANGE"], &shown),
        };
        list + if shown.len() < rows.len() {
            "What was written with crm_attribute or crm_master is left out; --all lists it\n"
        } else {
            ""
        }
    };
    daemon.show(text, &BTreeMap::from([("changes", &rows)]))
}

pub(super) fn diff(daemon: &Daemon, number: Option<u32>) -> Result<(), CommandError> {
    let log = entries(daemon)?;
    let entry = find(daemon, &log, number)?;
    daemon.show(|_| if entry.changes.is_empty() { format!("This {}\n", entry.summary()) } else { lines(&entry.changes) }, entry)
}

/// Shows what would change if the cluster had the configuration in a file.
pub(super) fn diff_with_file(daemon: &Daemon, file: &Path) -> Result<(), CommandError> {
    let source = Source::of(file);
    let mut saved = source.parse_editable(&source.read_text()?)?;
    let (present, _) = daemon.configuration()?;
    Document::Cluster(daemon).keep_records_and_holds(&present, &mut saved).into_iter().for_each(print_note);
    let changes = difference_in_settings(&present, &saved, &AgentCatalog::new().secret_names([present.root(), saved.root()]));
    let text =
        |_| if changes.is_empty() { "The file has the same configuration as the cluster\n".to_owned() } else { lines(&changes) };
    daemon.show(text, &BTreeMap::from([("changes", &changes)]))
}

pub(in crate::live) fn lines(changes: &[CommandChange]) -> String {
    let of_element = |CommandChange { element, removed, added, .. }: &CommandChange| {
        let lines = removed.iter().map(|line| format!("- {line}\n")).chain(added.iter().map(|line| format!("+ {line}\n")));
        let secret = (removed.is_empty() && added.is_empty()).then(|| "  a secret value differs\n".to_owned());
        format!("{element}:\n{}", lines.chain(secret).collect::<String>())
    };
    changes.iter().map(of_element).collect()
}

impl UndoArgs {
    pub(super) fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        let log = entries(daemon)?;
        let entry = find(daemon, &log, self.number)?;
        if entry.may_be_of_agent() && !self.edit.change.is_forced() {
            let reason = format_args!(
                "nothing was changed, because a resource agent may have made change {} to record which node has the current data. \
                 If you made that change yourself, use --force",
                entry.number
            );
            return Err(CommandError::new(exit_status::FAILED, reason));
        }
        if entry.may_be_of_agent() {
            print_warning("if a resource agent made this change, undoing it can get outdated data promoted");
        }
        let document = Document::Cluster(daemon);
        let (present, version) = document.read()?;
        if let Err(later) = entry.check_undo(&log, &present)
            && !self.edit.change.is_forced()
        {
            let reason = format_args!(
                "change {} can't be undone, because {later}.\n{}\nTo preview the result of undoing it anyway, use --force --dry-run",
                entry.number,
                later.advice()
            );
            return Err(CommandError::new(exit_status::FAILED, reason));
        }
        let (undone, base) = (entry.undone(&present), Base::of(&present, version, Vec::new()));
        print_stderr(&format!(
            "This reverts change {}, which {}:\n{}",
            entry.number,
            entry.summary(),
            lines(&difference_hiding(&present, &undone, &AgentCatalog::new().secret_names([present.root(), undone.root()])))
        ));
        if !self.edit.change.is_dry_run() {
            let plan = self.edit.change.plan(daemon, &base.replacement(&undone))?;
            print_stderr(&plan.text(Palette { coloured: wants_colour_on_stderr() }));
            confirm("Take it back?", self.yes)?;
        }
        document.save(&undone, &base, &self.edit, &[])
    }
}
