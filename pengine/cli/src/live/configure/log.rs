//! `pengine configure log`, `diff` and `undo`: the changes between the configurations that the node has saved.

use std::collections::{BTreeMap, BTreeSet};

use clap::Args;
use pengine::cib::EditableCib;
use pengine::crm_language::{ChangeKind, CommandChange, difference};
use pengine_control::{ExtendedRequest, RequestOptions, exit_status};
use pengine_controller::core::REMOVAL_STEP;
use serde::Serialize;

use super::super::super::output::print_stderr;
use super::super::super::{CommandError, status};
use super::super::Daemon;
use super::super::change::confirm;
use super::super::table::{plain, table};
use super::EditArgs;
use super::document::Document;

/// How many changed elements a line of the log names.
const NAMED: usize = 3;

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

/// A change of the configuration.
#[derive(Debug, Serialize)]
struct Entry {
    /// The epoch after it.
    number: u32,
    /// When it was made, in UTC.
    time: Option<String>,
    /// None if the cluster itself has made it.
    user: Option<String>,
    program: Option<String>,
    node: Option<String>,
    changes: Vec<CommandChange>,
    #[serde(skip)]
    before: EditableCib,
    #[serde(skip)]
    after: EditableCib,
}

impl Entry {
    fn between(before: EditableCib, after: EditableCib, number: u32) -> Self {
        let [time, user, program, node] = ["cib-last-written", "update-user", "update-client", "update-origin"]
            .map(|name| after.root().attr(name).map(str::to_owned));
        let as_date = |text: String| {
            let time = jiff::fmt::strtime::parse("%a %b %e %H:%M:%S %Y", &text).and_then(|time| time.to_datetime());
            time.map_or(text, |time| time.strftime("%Y-%m-%d %H:%M:%SZ").to_string())
        };
        Self { number, time: time.map(as_date), user, program, node, changes: difference(&before, &after), before, after }
    }

    fn summary(&self) -> String {
        let verb = |kind| match kind {
            ChangeKind::Added => "added",
            ChangeKind::Removed => "removed",
            ChangeKind::Changed => "changed",
        };
        let named = self.changes.iter().take(NAMED).map(|change| format!("{} {}", verb(change.kind), change.element));
        let more = self.changes.len().checked_sub(NAMED).filter(|&more| more > 0).map(|more| format!("and {more} more"));
        let parts: Vec<String> = named.chain(more).collect();
        if parts.is_empty() { "changed only secrets, or what the language doesn't show".to_owned() } else { parts.join(", ") }
    }
}

/// The changes that the node knows, the oldest first. The stops before a removal are part of it.
fn entries(daemon: &Daemon) -> Result<Vec<Entry>, CommandError> {
    let (_, details) = daemon.send_extended(&ExtendedRequest::Configurations, &RequestOptions::default())?;
    let parse = |xml: &str| EditableCib::parse(xml).map_err(|error| CommandError::new(status::UNREADABLE, error));
    let mut saved = Vec::new();
    for configuration in &details.configurations {
        saved.push((configuration.version.epoch, parse(&configuration.xml)?));
    }
    let client = |cib: &EditableCib| cib.root().attr("update-client").unwrap_or_default().to_owned();
    let mut entries = Vec::new();
    let mut saved = saved.into_iter().peekable();
    let Some((_, mut before)) = saved.next() else { return Ok(entries) };
    while let Some((number, after)) = saved.next() {
        let user = after.root().attr("update-user");
        let goes_on =
            |(_, next): &(u32, EditableCib)| next.root().attr("update-user") == user && is_part_of_removal(&after, next);
        if !(client(&after).ends_with(REMOVAL_STEP) && saved.peek().is_some_and(goes_on)) {
            entries.push(Entry::between(std::mem::replace(&mut before, after.clone()), after, number));
        }
    }
    Ok(entries)
}

/// Whether a change stops a resource before a removal, or is that removal.
fn is_part_of_removal(before: &EditableCib, after: &EditableCib) -> bool {
    after.root().attr("update-client").is_some_and(|client| client.ends_with(REMOVAL_STEP))
        || difference(before, after).iter().any(|change| change.kind == ChangeKind::Removed)
}

fn find(entries: Vec<Entry>, number: Option<u32>) -> Result<Entry, CommandError> {
    let is_meant = |entry: &Entry| number.map_or(entry.user.is_some(), |number| entry.number == number);
    entries.into_iter().rfind(is_meant).ok_or_else(|| {
        let which = number.map_or_else(|| "by a user".to_owned(), |number| format!("with the number {number}"));
        CommandError::new(
            exit_status::NO_SUCH,
            format_args!("this node has saved no change {which}; see 'pengine configure log'"),
        )
    })
}

pub(super) fn log(daemon: &Daemon) -> Result<(), CommandError> {
    let entries = entries(daemon)?;
    let or_dash = |text: &Option<String>| plain(text.as_deref().unwrap_or("-"));
    let row = |entry: &Entry| {
        [
            plain(entry.number.to_string()),
            or_dash(&entry.time),
            or_dash(&entry.user),
            or_dash(&entry.program),
            plain(entry.summary()),
        ]
    };
    let rows: Vec<_> = entries.iter().map(row).collect();
    let text = |palette| match rows.len() {
        0 => "This node has saved no changes\n".to_owned(),
        _ => table(palette, ["NUMBER", "TIME", "USER", "PROGRAM", "CHANGE"], &rows),
    };
    daemon.show(text, &BTreeMap::from([("changes", &entries)]))
}

pub(super) fn diff(daemon: &Daemon, number: Option<u32>) -> Result<(), CommandError> {
    let entry = find(entries(daemon)?, number)?;
    daemon.show(|_| if entry.changes.is_empty() { format!("This {}\n", entry.summary()) } else { lines(&entry.changes) }, &entry)
}

fn lines(changes: &[CommandChange]) -> String {
    let of_element = |CommandChange { element, removed, added, .. }: &CommandChange| {
        let lines = removed.iter().map(|line| format!("- {line}\n")).chain(added.iter().map(|line| format!("+ {line}\n")));
        format!("{element}:\n{}", lines.collect::<String>())
    };
    changes.iter().map(of_element).collect()
}

impl UndoArgs {
    pub(super) fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        let entry = find(entries(daemon)?, self.number)?;
        let document = Document::Cluster(daemon);
        let (present, version) = document.read()?;
        let later: BTreeSet<String> = difference(&entry.after, &present).into_iter().map(|change| change.element).collect();
        let conflicts: Vec<&str> =
            entry.changes.iter().map(|change| change.element.as_str()).filter(|name| later.contains(*name)).collect();
        if !conflicts.is_empty() && !self.edit.change.is_forced() {
            let reason = format_args!(
                "nothing was changed, because a later change concerns {}, too; undo that one first, or see with --force --dry-run what \
                 would come of it",
                conflicts.join(", ")
            );
            return Err(CommandError::new(exit_status::FAILED, reason));
        }
        let mut undone = present.clone();
        undone.merge(&entry.after, &entry.before);
        print_stderr(&format!(
            "This takes back change {}, which {}:\n{}",
            entry.number,
            entry.summary(),
            lines(&difference(&present, &undone))
        ));
        if !self.edit.change.is_dry_run() {
            let plan = self.edit.change.plan(daemon, &super::document::replacement(&undone, version).into())?;
            print_stderr(&plan.forecast.as_ref().map_or(plan.plan, pengine_controller::core::forecast_text));
            confirm("Take it back?", self.yes)?;
        }
        document.save(&undone, version, &self.edit, &[])
    }
}
