//! `pengine test`: runs scenario files against a cluster's configuration.

mod files;
mod formats;

use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use clap::{Args, ValueEnum};
use pengine_controller::scenario::{self, Verdict};

use super::output::{NewFile, wants_colour};
use super::{CommandError, answer, parallel, status};

const EXAMPLES: &str = "\
A scenario, for example failover.scenario:
    cluster web.crm
    expect web on alice
    fail node alice
    expect fenced alice before start web
    expect web on bob
    join alice
    expect no actions

Before the cluster starts:
  cluster FILE, nodes NODE..., date 2026-12-24 18:00
Events:
  fail node NODE..., leave NODE..., join NODE..., lose|regain|keep quorum
  fail RESOURCE [on NODE], fail fencing NODE [by DEVICE], repair RESOURCE|NODE
  fail start|stop|monitor|probe|promote|demote|migrate RESOURCE [on NODE] [with exit 5|with timeout] [once|3 times|always]
  attribute NAME=VALUE on NODE..., promotion score RESOURCE SCORE on NODE..., grant|revoke|standby|activate ticket TICKET
  standby|online|maintenance|ready|fence|confirm NODE...
  start|stop|restart|cleanup|refresh|clear|manage|unmanage RESOURCE, move RESOURCE to NODE, ban RESOURCE from NODE
  configure COMMAND, wait 10min, wait until 18:00
Expectations:
  expect RESOURCE [not] on NODE..., expect RESOURCE stopped|running|promoted|unpromoted [on NODE...]
  expect RESOURCE [not] with RESOURCE, expect NODE online|standby|offline, expect [no] quorum
  expect ACTION [before ACTION]..., expect no ACTION, expect no actions [for RESOURCE], expect no fencing
  An ACTION is start|stop|promote|demote RESOURCE [on NODE], migrate RESOURCE [to NODE], or fenced|unfenced NODE.

Examples:
  Run all files that end in .scenario, in a folder and below it:
    pengine test clusters/
  The same, with a report for CI:
    pengine test clusters/ --junit report.xml

Exit status: 0 if all scenarios pass, 1 if one fails, 64 for wrong usage, 65 if a scenario has a mistake or a file can't be read,
74 if the output can't be written, 105 if a directory has no scenarios or the report can't be created.";

/// Test a configuration with scenarios: let things fail, and say what you expect
///
/// The scenarios run on the controller of pengined, with simulated agents and simulated time. No real cluster is touched.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub struct TestArgs {
    /// Scenario files, or folders with files that end in .scenario
    #[arg(value_name = "FILE|FOLDER", required = true)]
    paths: Vec<PathBuf>,
    /// Also write a report in the XML of JUnit to this file
    #[arg(long, value_name = "FILE")]
    junit: Option<PathBuf>,
    /// Number of scenarios to run in parallel [default: the number of processor cores]
    #[arg(short, long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..))]
    jobs: Option<u16>,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    output_as: Format,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    /// Text for people
    Text,
    /// JSON for programs
    Json,
    /// The XML of JUnit, for CI
    Junit,
}

/// One scenario that has run.
#[derive(Debug)]
struct Run {
    name: String,
    text: String,
    /// An error says why the file can't be read.
    verdict: Result<Verdict, String>,
    took: Duration,
}

/// How a scenario has ended, the worst last.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Grade {
    Passed,
    Failed,
    Invalid,
}

impl Run {
    fn of(path: &Path) -> Self {
        let begin = Instant::now();
        let text = files::scenario_text(path);
        let verdict = text.as_ref().map(|text| scenario::run(text, &files::Beside(path))).map_err(Clone::clone);
        Self { name: path.display().to_string(), text: text.unwrap_or_default(), verdict, took: begin.elapsed() }
    }

    fn grade(&self) -> Grade {
        match self.verdict {
            Ok(Verdict::Passed) => Grade::Passed,
            Ok(Verdict::Failed(_)) => Grade::Failed,
            Ok(Verdict::Invalid(_)) | Err(_) => Grade::Invalid,
        }
    }
}

/// Runs scenarios. Returns the exit status.
pub(super) fn run(args: &TestArgs) -> Result<u8, CommandError> {
    let paths = files::scenarios(&args.paths)?;
    if let Some(report) = &args.junit {
        files::refuse_as_report(report, &paths)?;
    }
    let runs = parallel::map(&paths, args.jobs, "scenarios", |path| Run::of(path))?;
    answer::write(match args.output_as {
        Format::Text => formats::text(&runs, wants_colour()),
        Format::Json => formats::json(&runs),
        Format::Junit => formats::junit(&runs),
    })?;
    if let Some(path) = &args.junit {
        NewFile::create(path).and_then(|file| file.write(&formats::junit(&runs))).map_err(|error| {
            CommandError::new(status::CANNOT_CREATE, format_args!("could not write '{}': {error}", path.display()))
        })?;
    }
    Ok(match runs.iter().map(Run::grade).max() {
        Some(Grade::Invalid) => status::UNREADABLE,
        Some(Grade::Failed) => status::INCOMPLETE,
        Some(Grade::Passed) | None => 0,
    })
}
