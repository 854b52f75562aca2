//! The options of `crm_mon`.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::{ArgAction, Parser, ValueEnum};

use crate::monitor::{Monitor, Repetition, Way};
use crate::time_zone::local_zone;

use super::sections::{Choices, apply_choices};
use pengine::Settings;
use pengine::Snapshot;
use pengine::cib::Cib;
use pengine::report::monitor::{Form, Section, View};

const EXAMPLES: &str = "\
Examples:
  Show the state again whenever something happens:
    crm_mon
  Show it once, with inactive resources and fail counts:
    crm_mon -1 -r -f
  Write XML for a program:
    crm_mon --output-as=xml
  Show the state in a saved CIB:
    CIB_file=cib.xml crm_mon -1";

/// Show the state of the cluster as Pacemaker's crm_mon does
///
/// On a terminal, the output is updated until you stop it, unless you give -1.
#[derive(Debug, Clone, Parser)]
#[command(name = "crm_mon", version, disable_version_flag = true, disable_help_flag = true)]
#[command(args_override_self = true, after_help = EXAMPLES)]
pub struct CrmMon {
    /// Show the state once and exit
    #[arg(short = '1', long)]
    one_shot: bool,
    /// The output format
    #[arg(long, value_name = "FORMAT")]
    output_as: Option<Format>,
    /// Print XML with the root element `crm_mon`, for older programs
    #[arg(short = 'X', long, conflicts_with = "output_as")]
    as_xml: bool,
    /// Write the output to a file
    #[arg(long, value_name = "FILE")]
    output_to: Option<PathBuf>,
    /// The same as --output-as=html --output-to=FILE
    #[arg(short = 'h', long, value_name = "FILE", conflicts_with_all = ["output_as", "as_xml", "output_to"])]
    as_html: Option<PathBuf>,
    /// How often to update the output if nothing happens
    #[arg(short, long, value_name = "TIME", default_value = "5s", value_parser = time)]
    interval: Duration,
    /// Run in the background and keep the output file up to date
    #[arg(short, long)]
    daemonize: bool,
    /// Write the id of the background process to this file
    #[arg(short, long, value_name = "FILE")]
    pid_file: Option<PathBuf>,
    #[arg(long, hide = true, overrides_with = "daemonize")]
    in_background: bool,

    /// Also show inactive resources
    #[arg(short = 'r', long)]
    inactive: bool,
    /// List resources below their nodes
    #[arg(short = 'n', long)]
    group_by_node: bool,
    /// Show fail counts
    #[arg(short = 'f', long)]
    failcounts: bool,
    /// Show the operations on each node
    #[arg(short = 'o', long)]
    operations: bool,
    /// Show the operations with times and results
    #[arg(short = 't', long)]
    timing_details: bool,
    /// Show node attributes
    #[arg(short = 'A', long)]
    show_node_attributes: bool,
    /// Show tickets
    #[arg(short = 'c', long)]
    tickets: bool,
    /// Show negative location constraints, or only those whose ids start with PREFIX
    #[arg(short = 'L', long, value_name = "PREFIX", num_args = 0..=1, default_missing_value = "")]
    neg_locations: Option<String>,
    /// Leave out the summary of the cluster
    #[arg(short = 'D', long)]
    hide_headers: bool,
    #[command(flatten)]
    choices: Choices,

    /// Print help
    #[arg(long, action = ArgAction::Help)]
    help: (),
    /// Print the version
    #[arg(short = '$', long, action = ArgAction::Version)]
    version: (),
    /// Without effect
    #[arg(short = 'V', long, hide = true, action = ArgAction::Count)]
    verbose: u8,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    Console,
    Text,
    Xml,
    Html,
}

fn time(text: &str) -> Result<Duration, String> {
    let time = crate::duration::parse_duration(text)?;
    if time.is_zero() { Err("write a duration above 0, for example 5s".to_owned()) } else { Ok(time) }
}

impl CrmMon {
    /// How much of the history of fencing `--include` and `--exclude` ask for: none (0), failed and pending fencing (1), or all (2).
    #[doc(hidden)]
    #[must_use]
    pub fn fencing_level(&self) -> Option<i64> {
        self.choices.fencing_level()
    }

    fn format(&self) -> Format {
        match self.output_as {
            Some(format) => format,
            None if self.as_xml => Format::Xml,
            None if self.as_html.is_some() => Format::Html,
            None => Format::Text,
        }
    }

    /// The file to write to; `None` for standard output.
    fn output(&self) -> Option<&Path> {
        let path = self.output_to.as_deref().or(self.as_html.as_deref());
        path.filter(|path| *path != Path::new("-"))
    }
}

impl Monitor for CrmMon {
    type View = View;

    fn way(&self) -> Way<'_> {
        let is_for_people = matches!(self.output_as, None | Some(Format::Console)) && self.format() != Format::Xml;
        let repetition = match (self.in_background, self.daemonize) {
            (true, _) => Repetition::Always,
            (false, true) => Repetition::InBackground(self.pid_file.as_deref()),
            (false, false) if is_for_people && !self.one_shot => Repetition::OnTerminal,
            (false, false) => Repetition::Never,
        };
        Way { output: self.output(), interval: self.interval, repetition }
    }

    fn text(view: &View, cib: String, now: i64) -> Result<String, String> {
        let mut cib = Cib::parse(cib).map_err(|error| error.to_string())?;
        cib.set_time_zone(&local_zone());
        let settings = Settings { now, ..Settings::default() };
        Ok(Snapshot::read(&cib, &settings).monitor(view, now))
    }

    fn notice(view: &View, reason: &str) -> String {
        view.notice(reason)
    }

    fn is_for_programs(view: &View) -> bool {
        matches!(view.form, Form::Xml(_) | Form::OldXml)
    }

    fn view(&self, words: &[OsString]) -> Result<View, String> {
        let form = match self.format() {
            Format::Console | Format::Text => Form::Text,
            Format::Html => Form::Html(self.in_background.then_some(self.interval.as_secs().max(1))),
            Format::Xml if self.as_xml => Form::OldXml,
            Format::Xml => Form::Xml(words.iter().map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")),
        };
        let is_xml = matches!(form, Form::Xml(_) | Form::OldXml);
        let usual = if is_xml { &Section::ALL[..] } else { &Section::USUAL[..] };
        let mut view = View {
            form,
            sections: usual.iter().copied().collect(),
            ban_prefix: self.neg_locations.clone().unwrap_or_default(),
            inactive: self.inactive,
            by_node: self.group_by_node,
            timing: self.timing_details,
        };
        let requested = [
            (self.failcounts, Section::Failcounts),
            (self.operations || self.timing_details, Section::Operations),
            (self.show_node_attributes, Section::Attributes),
            (self.tickets, Section::Tickets),
            (self.neg_locations.is_some(), Section::Bans),
        ];
        view.sections.extend(requested.iter().filter_map(|(is_requested, section)| is_requested.then_some(*section)));
        if self.hide_headers {
            Section::SUMMARY.iter().for_each(|section| {
                view.sections.remove(section);
            });
        }
        apply_choices(&self.choices, usual, &mut view)?;
        Ok(view)
    }
}
