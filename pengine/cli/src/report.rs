//! `pengine report`: writes an HTML page about a cluster and its planned actions.

use std::path::{Path, PathBuf};

use clap::Args;
use pengine::careful::{Policy, decide};
use pengine::check::{check_language, check_parsed};
use pengine::cib::Escaped;
use pengine::crm_language::is_language;
use pengine::explain::ScoreSheet;
use pengine::interruption::interruptions;
use pengine::record::{FAILED_FENCING, nodes_with_attribute};
use pengine::report::fencing_caveats;
use pengine::report::web::{
    FILTER, SCRIPT, STYLE, failures_section, findings_section, plan_section, scores_section, summary_with_problems,
    transition_section,
};
use pengine::simulate::{EffectiveTime, SessionOptions, simulate_report};
use pengine::wanted::Circumstances;
use pengine::{Cib, Settings, is_of_pengined};
use pengine_controller::verdict::{IssueKind, Verdict};

use super::answer;
use super::input::{InputArgs, Source};
use super::output::NewFile;
use super::pasted::{is_lone_configuration, whole_cib};
use super::socket::SocketArg;
use super::{CommandError, language_errors, real_now, status};

const EXAMPLES: &str = "\
Examples:
  Write a page about the running cluster and its planned actions:
    pengine report -o report.html
  Use a recorded input, and write to standard output:
    pengine report pe-input-42.bz2 > report.html

Exit status: 0 for success, 64 for wrong usage, 65 if the file can't be read, 74 or 105 if the page can't be written, 78 if the file is
not a usable CIB.";

/// Write an HTML page with the state, the plan, the scores and the findings
///
/// The page is one file and works offline. It supports the keyboard and the dark mode of the browser.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub struct ReportArgs {
    #[command(flatten)]
    input: InputArgs,
    /// Write the page to this file; `-` is standard output
    #[arg(short, long, value_name = "FILE", default_value = "-")]
    output: PathBuf,
    /// Use this time instead of the CIB's time or the clock
    #[arg(short = 't', long, value_name = "DATETIME", allow_hyphen_values = true)]
    set_datetime: Option<String>,
}

/// Writes the page. Returns the exit status.
pub(super) fn run(args: &ReportArgs, socket: &SocketArg) -> Result<u8, CommandError> {
    let source = args.input.source(socket);
    let text = source.read_text_or_bundle()?;
    let cib = source.parse(&text)?;
    let text = if is_lone_configuration(&text) { whole_cib(&text) } else { text };
    let page = page(&source, &text, cib, args.set_datetime.as_deref())?;
    let path = &args.output;
    if path == Path::new("-") {
        answer::write(page)?;
        return Ok(0);
    }
    source.refuse_as_output(path)?;
    let new = NewFile::create(path).map_err(|error| {
        CommandError::new(status::CANNOT_CREATE, format_args!("could not create '{}': {error}", path.display()))
    })?;
    new.write(&page).map_err(|error| {
        CommandError::new(status::CANNOT_WRITE, format_args!("could not write '{}': {error}", path.display()))
    })?;
    Ok(0)
}

/// Schedules and simulates a CIB, and makes the page.
fn page(source: &Source, text: &str, mut cib: Cib, datetime: Option<&str>) -> Result<String, CommandError> {
    let internal_error = |error: &dyn std::fmt::Display| CommandError::new(status::SOFTWARE, error);
    cib.note_given_time(datetime);
    let now = EffectiveTime::of(&cib, datetime, real_now()).now;
    let sanitized = source.may_be_sanitized();
    let settings = Settings { now, sanitized, keep_causes: true, ..Settings::default() };
    Policy::name_in(&mut cib);
    let sheets: Vec<ScoreSheet> = decide(&cib, &settings, Policy::named_in(&cib)).score_sheets().collect();
    let findings = if is_language(text) {
        check_language(text, now).map_err(|errors| language_errors::report(text, &source.name(), &errors))?
    } else {
        check_parsed(text, &cib, now).map_err(|error| internal_error(&error))?
    };
    let input = cib.clone();
    let options = SessionOptions {
        process: true,
        execute: true,
        transition: true,
        show_failcounts: true,
        sanitized,
        datetime: datetime.map(str::to_owned),
        real_now: now,
        ..SessionOptions::default()
    };
    let (session, report) = simulate_report(cib, &options).map_err(|error| internal_error(&error))?;
    let transition = session.transition.as_ref();
    let interruptions = transition.map(|transition| interruptions(&input, transition)).unwrap_or_default();
    // In the order in which a reader needs them.
    let sections = [
        &summary_with_problems(&report, &findings, &problems_of_resources(&input, &settings)),
        &failures_section(&report),
        FILTER,
        &plan_section(&report, &interruptions),
        &findings_section(text, &findings),
        &transition_section(transition),
        &scores_section(&report, &sheets),
    ];
    Ok(assemble(&source.name(), &sections.concat()))
}

/// The first problems of resources, as `status` names them. Failures and nodes have sections of their own.
fn problems_of_resources(cib: &Cib, settings: &Settings) -> Vec<String> {
    const SHOWN: usize = 10;
    let fencing_fails = !nodes_with_attribute(cib, FAILED_FENCING).is_empty();
    let verdict =
        Verdict::of(cib, settings, Circumstances { is_careful: is_of_pengined(cib), fencing_fails, ..Circumstances::default() });
    let mut problems = verdict.problems().filter(|issue| matches!(issue.what, IssueKind::Unmet(_) | IssueKind::Duplicate(_)));
    let mut lines: Vec<String> = problems.by_ref().take(SHOWN).map(ToString::to_string).collect();
    lines.extend(Some(problems.count()).filter(|&more| more > 0).map(|more| format!("And {more} more")));
    lines.extend(fencing_caveats(cib, settings).iter().map(|text| text.trim_end_matches('.').to_owned()));
    lines
}

/// Puts the page together.
fn assemble(name: &str, sections: &str) -> String {
    let name = Escaped(name);
    format!(
        r##"<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'">
<title>Cluster report: {name}</title>
<style>
{STYLE}</style>
<script>
{SCRIPT}</script>
</head>
<body>
<header>
<h1>Cluster report</h1>
<p>{name}</p>
<nav aria-label="Sections">
<a href="#plan">Plan</a> <a href="#findings">Findings</a> <a href="#transition">Transition</a> <a href="#scores">Scores</a>
</nav>
</header>
<main>
{sections}</main>
</body>
</html>
"##
    )
}
