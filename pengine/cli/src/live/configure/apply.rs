//! `pengine configure apply`: makes the cluster's configuration match a file, apart from what belongs to the running cluster.

use std::io::{IsTerminal as _, stderr, stdin};
use std::path::PathBuf;

use clap::Args;
use pengine::cib::EditableCib;
use pengine::crm_language::{LoadMode, difference_in_settings};
use pengine::{AgentRecords, KeptHolds, dissolved_with_live_settings, keep_live_settings, removed_elements};
use pengine_control::exit_status;
use pengine_controller::verdict::short_list;
use serde_json::{Map, json};

use super::super::change::{confirm, repeat_if_stale};
use super::super::{Daemon, OutputFormat};
use super::EditArgs;
use super::changes::{Monitors, loaded, read_commands};
use super::document::{Base, Document};
use super::log::lines;
use crate::input::Source;
use crate::output::{print_note, print_stdout};
use crate::{CommandError, status};

#[derive(Debug, Args)]
pub(super) struct ApplyArgs {
    /// The whole configuration as text; `-` is standard input
    file: PathBuf,
    /// Only show the differences; the exit status is 1 if there are any
    #[arg(long, conflicts_with_all = ["dry_run", "wait"])]
    check: bool,
    /// Don't ask for confirmation; without a terminal, this is needed to remove anything
    #[arg(long)]
    yes: bool,
    #[command(flatten)]
    edit: EditArgs,
}

impl ApplyArgs {
    pub(super) fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        let source = Source::of(&self.file);
        let text = read_commands(&source, LoadMode::Replace)?;
        repeat_if_stale(|| self.apply(daemon, &text, &source.name()))
    }

    fn apply(&self, daemon: &Daemon, text: &str, name: &str) -> Result<(), CommandError> {
        let document = Document::Cluster(daemon);
        let (live, version) = document.read()?;
        let mut wanted = loaded(&document, &live, (text, name), (LoadMode::Replace, Monitors::Advised), true)?;
        AgentRecords::between(&live, &wanted).stated_in(&wanted).notes().into_iter().for_each(print_note);
        document.keep_records(&live, &mut wanted);
        let overruled = Vec::from_iter(keep_live_settings(&live, &mut wanted)).join(", ");
        if !overruled.is_empty() {
            print_note(format!("the running cluster decides about these, so the file's values are ignored: {overruled}"));
        }
        KeptHolds::keep(&live, &mut wanted).note().into_iter().for_each(print_note);
        let changes = difference_in_settings(&live, &wanted, &document.agents().secret_names([live.root(), wanted.root()]));
        let is_changed = !changes.is_empty() && !self.check && !self.edit.change.is_dry_run();
        let fields = Map::from_iter([("changed".to_owned(), json!(is_changed)), ("changes".to_owned(), json!(changes))]);
        if changes.is_empty() {
            return daemon.show(|_| format!("Nothing to do: the cluster matches {name}\n"), &fields);
        }
        if self.check {
            daemon.show(|_| lines(&changes), &fields)?;
            let error =
                CommandError::new(status::INCOMPLETE, format_args!("the cluster differs from {name}; nothing was changed"));
            return Err(CommandError { has_result: true, ..error });
        }
        let dissolved = dissolved_with_live_settings(&live, &wanted).join(", ");
        if !dissolved.is_empty() && !self.edit.change.is_forced() {
            let problem = format_args!(
                "nothing was changed, because the file has the members of {dissolved} under another name or none, so they would lose \
                 its maintenance, move or ban. End that first, or add --force"
            );
            return Err(CommandError::new(status::INCOMPLETE, problem));
        }
        document.check_agents(&live, &wanted, &self.edit)?;
        let base = Base::exactly(version);
        let is_text = matches!(daemon.format, OutputFormat::Text);
        if is_text {
            print_stdout(lines(&changes) + "\n")?;
        }
        if is_changed && !self.yes {
            if is_text && stdin().is_terminal() && stderr().is_terminal() {
                document.show_plan(&wanted, &base, &self.edit)?;
                confirm("Apply it?", false)?;
            } else {
                refuse_removals(&live, &wanted, name)?;
            }
        }
        Document::Cluster(&Daemon { fields, ..daemon.clone() }).save(&wanted, &base, &self.edit, &[])
    }
}

/// Nobody can be asked, and the wrong file would remove all services.
fn refuse_removals(live: &EditableCib, wanted: &EditableCib, name: &str) -> Result<(), CommandError> {
    let removed = removed_elements(live, wanted);
    if removed.is_empty() {
        return Ok(());
    }
    let problem = format_args!(
        "nothing was changed, because applying {name} would remove {}, and there is no terminal to ask on. Add --yes if you mean that",
        short_list(removed.iter().map(String::as_str))
    );
    Err(CommandError::new(exit_status::USAGE, problem))
}
