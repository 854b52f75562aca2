//! `pengine report`: writes an HTML page about a cluster and its planned actions.

mod page;

use std::path::{Path, PathBuf};

use clap::Args;
use pengine::audit::{self, Audit};
use pengine::careful::{Policy, decide};
use pengine::check::{check, check_language};
use pengine::crm_language::is_language;
use pengine::explain::ScoreSheet;
use pengine::interruption::interruptions;
use pengine::report::fencing_caveats;
use pengine::report::web::{
    failures_section, findings_section, plan_section, scores_section, summary_with_problems, transition_section,
};
use pengine::simulate::{SessionOptions, simulate_report};
use pengine::{Cib, Rebalancing, Settings};
use pengine_controller::verdict::{Issue, IssueKind, Verdict, short_list};

use super::answer;
use super::input::InputArgs;
use super::output::NewFile;
use super::pasted::{is_lone_configuration, whole_cib};
use super::situation::Situation;
use super::socket::SocketArg;
use super::{CommandError, language_errors, parallel, status};
use page::Page;

const EXAMPLES: &str = "\
Examples:
  Write a page about the running cluster and its planned actions:
    pengine report -o report.html
  Use a recorded input, and write to standard output:
    pengine report pe-input-42.bz2 > report.html

Exit status: 0 for success, 64 for wrong usage, 65 if the file can't be read, 74 or 105 if the page can't be written, 78 if the file is
not a usable CIB.";

/// Write an HTML page with the state, the audit, the findings, the plan and the scores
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
    /// Leave out the audit, which can take minutes in a large cluster
    #[arg(long)]
    no_audit: bool,
}

/// Writes the page. Returns the exit status.
pub(super) fn run(args: &ReportArgs, socket: &SocketArg) -> Result<u8, CommandError> {
    let source = args.input.source(socket)?;
    let text = source.read_text_or_bundle()?;
    let situation = Situation::of_text(source.clone(), &text, args.set_datetime.as_deref())?;
    let text = if is_lone_configuration(&text) { whole_cib(&text) } else { text };
    let page = page(&situation, &text, args)?.to_html();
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
fn page(situation: &Situation, text: &str, args: &ReportArgs) -> Result<Page, CommandError> {
    let datetime = args.set_datetime.as_deref();
    let internal_error = |error: &dyn std::fmt::Display| CommandError::new(status::SOFTWARE, error);
    let (source, mut cib, plain) = (&situation.source, situation.cluster.cib.clone(), &situation.cluster.settings);
    let Settings { now, sanitized, .. } = *plain;
    let settings = Settings { keep_causes: true, ..plain.clone() };
    let audit = (!args.no_audit).then(|| audited(situation)).transpose()?;
    Policy::name_in(&mut cib);
    let sheets: Vec<ScoreSheet> = decide(&cib, &settings, Policy::named_in(&cib)).score_sheets().collect();
    let findings = if is_language(text) {
        check_language(text, now).map_err(|errors| language_errors::report(text, &source.name(), &errors))?
    } else {
        check(text, now).map_err(|error| internal_error(&error))?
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
    Ok(Page {
        cluster: input.cluster_name().map(str::to_owned),
        source: source.name(),
        time: input.zone_or_utc().format(now, "%F %T %Z"),
        summary: summary_with_problems(
            &situation.prediction()?.outcome,
            &report,
            &findings,
            &problems_of_resources(&input, &settings),
        ),
        rebalancing: Rebalancing::of(&input, plain),
        failures: failures_section(&report),
        audit,
        findings: findings_section(text, &findings),
        plan: plan_section(&report, &interruptions),
        transition: transition_section(transition),
        scores: scores_section(&report, &sheets),
    })
}

/// Tries each single failure. A cluster that can't be audited still gets its report, so the inner error is for the page.
fn audited(situation: &Situation) -> Result<Result<audit::Verdict, String>, CommandError> {
    let audit = match Audit::begin_with(situation.as_given(), &situation.cluster.settings, &situation.cluster.premises) {
        Ok(audit) => audit,
        Err(error) => return Ok(Err(error.to_string())),
    };
    let reports = parallel::map(&audit.scenarios(1), None, "scenarios", |scenario| audit.carry_out(scenario))?;
    Ok(Ok(audit.verdict(audit.report(reports))))
}

/// The first problems of resources, as `status` names them. Failures and nodes have sections of their own.
fn problems_of_resources(cib: &Cib, settings: &Settings) -> Vec<String> {
    const SHOWN: usize = 10;
    let (_, verdict) = Verdict::with_status(cib, settings);
    let problems = verdict.problems().filter(|issue| {
        matches!(
            issue.what,
            IssueKind::Unmet(_)
                | IssueKind::Duplicate(_)
                | IssueKind::Unfenceable { .. }
                | IssueKind::DisabledFenceDevices { .. }
        )
    });
    let groups = Issue::grouped(problems);
    let (shown, others) = groups.split_at(groups.len().min(SHOWN));
    let line = |alike: &Vec<&Issue>| match &alike[1..] {
        [] => alike[0].to_string(),
        rest => format!("{}. The same applies to {}", alike[0], short_list(rest.iter().map(|issue| issue.subject()))),
    };
    let mut lines: Vec<String> = shown.iter().map(line).collect();
    lines.extend((!others.is_empty()).then(|| format!("And {} more", others.concat().len())));
    lines.extend(fencing_caveats(cib, settings).iter().map(|text| text.trim_end_matches('.').to_owned()));
    lines
}
