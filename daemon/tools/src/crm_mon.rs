//! `crm_mon`: the state of the cluster as `pengine crm_mon` shows it, with filters and the history of fencing.

use std::ffi::OsString;

use clap::{ArgAction, Parser};
use pengine::report::monitor::{Form, Section, Selection, View};
use pengine::{Cib, Settings, Snapshot};
use pengine_host::monitor::{CrmMon, Monitor, MonitorError, Source, Way, refusal};
use pengine_host::time_zone::local_zone;

use super::restart;
use super::session::Session;
use super::stonith_admin::history::{self, Entry, Progress};
use super::{Environment, ToolOutput, installed, unparsed, xml};

/// Show the state of the cluster
#[derive(Debug, Parser)]
#[command(name = "crm_mon")]
struct Tool {
    #[command(flatten)]
    usual: CrmMon,
    /// Show only this resource, or the resources of this tag
    #[arg(long, value_name = "ID")]
    resource: Option<String>,
    /// Show only this node, and what is active on it
    #[arg(long, value_name = "NODE")]
    node: Option<String>,
    /// Show the ids of nodes, and each instance of a clone
    #[arg(short = 'R', long)]
    show_detail: bool,
    /// Count the primitives of each agent instead of listing them
    #[arg(short, long)]
    brief: bool,
    /// Show no fencing (0), failed and pending fencing (1, the default), or all (2, 3)
    #[arg(short = 'm', long, value_name = "LEVEL", num_args = 0..=1, default_missing_value = "2", value_parser = 0..=3)]
    fence_history: Option<i64>,
    #[arg(long, aliases = super::HELP_OF_GROUPS, hide = true, action = ArgAction::Help)]
    help_all: (),
    /// Without effect
    #[arg(short = 'N', long, hide = true, aliases = ["text-fancy", "pending", "quiet"], short_aliases = ['j', 'Q'])]
    disable_ncurses: bool,
    #[arg(skip)]
    environment: Environment,
}

struct ToolView {
    usual: View,
    selection: Selection,
    /// The level of --fence-history.
    fencing: i64,
    environment: Environment,
}

pub(super) fn run(words: &[OsString], environment: &Environment) -> ToolOutput {
    let tool = match Tool::try_parse_from(words) {
        Ok(tool) => Tool { environment: environment.clone(), ..tool },
        Err(error) => return unparsed("crm_mon", &error),
    };
    let source = Source { socket: environment.socket.clone(), file: environment.cib_file.clone() };
    let show = || pengine_host::monitor::run(&tool, words, &source);
    let shown = show().or_else(|error| match &error {
        MonitorError::Daemon(cause) if restart::finds_next_daemon(&source.socket, cause) => show(),
        _ => Err(error),
    });
    match shown {
        Ok(out) => ToolOutput { out, ..ToolOutput::default() },
        Err(error) => {
            ToolOutput { status: error.exit_status(), out: refusal(&tool, words, &error), err: format!("crm_mon: {error}\n") }
        }
    }
}

impl Monitor for Tool {
    type View = ToolView;

    fn way(&self) -> Way<'_> {
        self.usual.way()
    }

    fn view(&self, words: &[OsString]) -> Result<ToolView, String> {
        let (usual, mut selection) = (self.usual.view(words)?, Selection::default());
        (selection.resource, selection.node) = (self.resource.clone(), self.node.clone());
        (selection.detail, selection.brief) = (self.show_detail, self.brief);
        let fencing = match self.fence_history.or(self.usual.fencing_level()) {
            _ if self.environment.cib_file.is_some() => 0,
            Some(level) => level,
            // Agents need a quick answer.
            None if self.environment.resource.is_some() || !usual.sections.contains(&Section::Failures) => 0,
            None => 1 + i64::from(CrmMon::is_for_programs(&usual)),
        };
        Ok(ToolView { usual, selection, fencing, environment: self.environment.clone() })
    }

    fn text(view: &ToolView, cib: String, now: i64) -> Result<String, String> {
        let mut cib = Cib::parse(cib).map_err(|error| error.to_string())?;
        cib.set_time_zone(&local_zone());
        let text =
            Snapshot::read(&cib, &Settings { now, ..Settings::default() }).monitor_selected(&view.usual, &view.selection, now);
        let target = view.selection.node.as_deref().unwrap_or("*");
        let read = || history::read(&mut Session::new(&view.environment, "crm_mon"), target).map_err(|error| error.message);
        // Access control lists may hide the history.
        let entries = (view.fencing > 0).then(read).transpose();
        Ok(match (&view.usual.form, entries) {
            (Form::Text, Ok(entries)) => text + &fencing_text(&entries.unwrap_or_default(), view.fencing),
            (Form::Text, Err(reason)) => format!("{text}\nThe history of fencing is not available: {reason}\n"),
            (Form::Html(_), _) => text,
            // Agents know no schemas, and read the newest attributes.
            _ if view.environment.resource.is_some() => text,
            (_, entries) => xml::for_version(&with_fencing(text, &entries.ok().flatten().unwrap_or_default()), installed::api()),
        })
    }

    fn notice(view: &ToolView, reason: &str) -> String {
        CrmMon::notice(&view.usual, reason)
    }

    fn is_for_programs(view: &ToolView) -> bool {
        CrmMon::is_for_programs(&view.usual)
    }
}

fn fencing_text(entries: &[Entry], level: i64) -> String {
    let section = |title: &str, has: &dyn Fn(&Progress) -> bool| {
        let lines: String =
            entries.iter().filter(|entry| has(&entry.progress)).map(|entry| format!("  * {}", entry.line())).collect();
        if lines.is_empty() { lines } else { format!("\n{title}:\n{lines}") }
    };
    let failed = section("Failed Fencing Actions", &|progress| matches!(progress, Progress::Failed { .. }));
    if level > 1 {
        failed + &section("Fencing History", &|progress| !matches!(progress, Progress::Failed { .. }))
    } else {
        failed + &section("Pending Fencing Actions", &|progress| *progress == Progress::Pending)
    }
}

/// Puts the history before the elements that the schema has after it.
fn with_fencing(mut text: String, entries: &[Entry]) -> String {
    let place = ["\n  <tickets", "\n  <bans", "\n  <status ", "\n</crm_mon>"].into_iter().find_map(|later| text.find(later));
    if let Some(place) = place.filter(|_| !entries.is_empty()) {
        text.insert_str(place + 1, &xml::indented(&history::element(entries)));
    }
    text
}
