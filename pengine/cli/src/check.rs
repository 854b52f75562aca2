//! `pengine check`: finds mistakes in a configuration.

use std::collections::{BTreeMap, BTreeSet};

use annotate_snippets::{Annotation, AnnotationKind, Level, Renderer, Snippet};
use clap::Args;
use pengine::Severity;
use pengine::agent::SourceText;
use pengine::audit::Premises;
use pengine::check::{Code, Finding, Findings, Place, check_language, check_parsed, is_part_without_fencing, unmonitored};
use pengine::cib::{EditableCib, ElementRef};
use pengine::crm_language::is_language;
use pengine::report::fold_long_lines;
use pengine::simulate::EffectiveTime;
use pengine_host::agents::{AgentCatalog, Remark, RemarkKind};

use super::answer::{Format, write};
use super::input::{InputArgs, Source};
use super::language_errors::lines_around;
use super::output::{print_note, print_remark, wants_colour};
use super::pasted::{is_lone_configuration, whole_cib};
use super::socket::SocketArg;
use super::votes::note_votes;
use super::{CommandError, real_now, status};

const EXAMPLES: &str = "\
Examples:
  Is anything wrong with this configuration?
    pengine check cib.xml
  Is anything wrong with the configuration of the running cluster?
    pengine check
  What are all the findings, if there are many of one kind?
    pengine check --all cib.xml
  What does a finding mean?
    pengine check --explain ordering-loop

Exit status: 0 if nothing was found, 1 if there are findings, 2 if the file can't be read or is not a CIB, 64 for wrong usage,
74 if the output can't be written, 105 if there is no such code.";

/// Exit statuses that only this command has.
const FOUND: u8 = 1;
const UNREADABLE: u8 = 2;

/// How many findings of one kind the text shows, unless all are wanted.
const SHOWN_OF_A_KIND: usize = 10;

/// Find mistakes and likely mistakes in a configuration
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub struct CheckArgs {
    #[command(flatten)]
    input: InputArgs,
    /// Explain findings with this code; `all` lists the codes
    #[arg(long, value_name = "CODE", conflicts_with_all = ["file", "xml_file"])]
    explain: Option<String>,
    /// Show all findings, even if there are many of one kind
    #[arg(long)]
    all: bool,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    output_as: Format,
}

/// Checks a configuration. Returns the exit status.
pub(super) fn run(args: &CheckArgs, socket: &SocketArg) -> Result<u8, CommandError> {
    if let Some(name) = &args.explain {
        write(fold_long_lines(&explanation(name)?))?;
        return Ok(0);
    }
    let source = args.input.source(socket)?;
    let unreadable = |failure: CommandError| CommandError { status: UNREADABLE, ..failure };
    let text = source.read_text_or_bundle().map_err(unreadable)?;
    let text = if is_lone_configuration(&text) { whole_cib(&text) } else { text };
    let refused = |errors: Vec<_>| unreadable(source.language_failure(&text, &errors));
    let in_language = is_language(&text).then(|| check_language(&text, real_now())).transpose().map_err(refused)?;
    let reported: Vec<usize> = in_language.iter().flat_map(|found| &found.findings).map(|at| at.place.span.start).collect();
    let mut cib = source.parse_checked(text.clone(), &reported).map_err(unreadable)?;
    note_votes(&source, &mut cib, Premises::default());
    let now = EffectiveTime::of(&cib, None, real_now()).now;
    let mut found = match in_language {
        Some(found) => found,
        None => check_parsed(&text, &cib, now).map_err(|error| CommandError::new(status::SOFTWARE, error))?,
    };
    let (mistakes, mut notes) = compare_with_agents(&source, &text, socket).map_err(unreadable)?;
    found.findings.extend(mistakes);
    if is_language(&text) && is_part_without_fencing(&cib, now) {
        found.findings.retain(|finding| finding.code != Code::NoFencing);
        notes.insert(
            0,
            "this text has neither nodes nor a fence device, so it counts as a part of a configuration. The whole needs fencing"
                .to_owned(),
        );
    }
    let most = if args.all { usize::MAX } else { SHOWN_OF_A_KIND };
    found.findings.sort_by_key(|finding| finding.place.span.start);
    write(match args.output_as {
        Format::Text => text_report(&text, &source.name(), &found, most),
        Format::Json => found.to_json().map_err(|error| CommandError::new(status::SOFTWARE, error))?,
    })?;
    notes.iter().take(most).for_each(print_note);
    if notes.len() > most {
        print_note(format_args!("--all shows {} more notes", notes.len() - most));
    }
    note_unmonitored(&unmonitored(&cib, now), most);
    Ok(if found.findings.is_empty() { 0 } else { FOUND })
}

/// What `configure load` finds with the agents of this machine. The cluster may have other agents, so mere doubts are notes.
fn compare_with_agents(source: &Source, text: &str, socket: &SocketArg) -> Result<(Vec<Finding>, Vec<String>), CommandError> {
    let cib = source.parse_editable(text)?;
    let catalog = if matches!(source, Source::RunningCluster { .. }) {
        pengine_host::daemon::agents(&socket.path())
    } else {
        AgentCatalog::new()
    };
    let resources = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    let places: BTreeMap<&str, usize> = resources.filter_map(|element| element.id().zip(element.position())).collect();
    let remarks = catalog.remarks(EditableCib::empty(cib.schema()).root(), cib.root());
    let is_live = matches!(source, Source::RunningCluster { .. });
    let (mistakes, doubts): (Vec<_>, Vec<_>) =
        remarks.into_iter().filter(|remark| is_live || remark.kind != RemarkKind::Absent).partition(Remark::is_mistake);
    let finding = |Remark { id, text: message, .. }| Finding {
        code: Code::InvalidValue,
        severity: Severity::Warning,
        message,
        place: Place::of_word(text, places.get(id.as_str()).copied().unwrap_or_default()),
        id: Some(id),
        related: None,
    };
    Ok((mistakes.into_iter().map(finding).collect(), doubts.into_iter().map(|doubt| doubt.text).collect()))
}

/// Names at most `most` resources without a monitor.
fn note_unmonitored(resources: &BTreeSet<String>, most: usize) {
    let more = (resources.len() > most).then(|| format!("and {} more", resources.len() - most));
    let names: Vec<String> = resources.iter().take(most).cloned().chain(more).collect();
    if !names.is_empty() {
        print_note(format!(
            "there is no recurring monitor for {}, so the cluster would not notice a failure; add one, such as 'op monitor interval=30s'",
            names.join(", ")
        ));
    }
}

fn explanation(name: &str) -> Result<String, CommandError> {
    if name == "all" {
        return Ok(Code::ALL.iter().map(|code| format!("{}\n", code.name())).collect());
    }
    let code = Code::parse(name).ok_or_else(|| {
        let problem = format_args!("there is no code '{name}'; to list all codes, run 'pengine check --explain all'");
        CommandError::new(status::CANNOT_CREATE, problem)
    })?;
    Ok(format!("{}[{}]\n\n{}\n", severity_name(code.severity()), code.name(), code.explanation()))
}

/// Returns the word that a finding begins with.
fn severity_name(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Notice => "notice",
        Severity::Info => "info",
    }
}

/// Shows findings in the text of the configuration, then the number of errors and warnings. Of each kind, it shows `most` findings and
/// counts the others.
fn text_report(text: &str, name: &str, found: &Findings, most: usize) -> String {
    if found.findings.is_empty() {
        return format!("{name}: nothing found\n");
    }
    let renderer = if wants_colour() { Renderer::styled() } else { Renderer::plain() };
    let text = &SourceText::new(text);
    let mut report = String::new();
    let mut counts: BTreeMap<Code, usize> = BTreeMap::new();
    for finding in &found.findings {
        let count = counts.entry(finding.code).or_default();
        *count += 1;
        if *count <= most {
            report.push_str(&render(&renderer, text, name, finding));
            report.push_str("\n\n");
        }
    }
    for (code, count) in counts.into_iter().filter(|&(_, count)| count > most) {
        let severity = severity_name(code.severity());
        report.push_str(&format!("{severity}[{}]: {} more of this kind; --all shows them\n\n", code.name(), count - most));
    }
    let errors = found.findings.iter().filter(|finding| finding.severity == Severity::Error).count();
    let warnings = found.findings.len() - errors;
    let count = |number: usize, what: &str| format!("{number} {what}{}", if number == 1 { "" } else { "s" });
    report.push_str(&format!("{name}: {}, {}\n", count(errors, "error"), count(warnings, "warning")));
    report
}

fn render(renderer: &Renderer, text: &SourceText<'_>, name: &str, finding: &Finding) -> String {
    let level = if finding.severity == Severity::Error { Level::ERROR } else { Level::WARNING };
    let snippet = |place: &Place, kind: AnnotationKind, label: Option<&str>| {
        let (source, span) = lines_around(text, &place.span);
        let annotation: Annotation<'_> = kind.span(span).label(label.map(str::to_owned));
        Snippet::source(source).path(name.to_owned()).line_start(place.line as usize).annotation(annotation)
    };
    let title = level.primary_title(finding.message.as_str()).id(finding.code.name());
    let mut group = title.element(snippet(&finding.place, AnnotationKind::Primary, None));
    if let Some((place, label)) = &finding.related {
        group = group.element(snippet(place, AnnotationKind::Context, Some(label)));
    }
    fold_long_lines(&renderer.render(&[group]))
}

/// Names the element of a finding. The number of a node would tell nothing.
pub(super) fn place(finding: &Finding) -> String {
    let id = finding.id.as_ref().filter(|id| !id.bytes().all(|letter| letter.is_ascii_digit()));
    id.map(|id| format!(" (in '{id}')")).unwrap_or_default()
}

/// Prints a finding in one line, for users who don't see the XML.
pub(super) fn print_finding(finding: &Finding) {
    print_remark(finding.severity, Some(finding.code.name()), format_args!("{}{}", finding.message, place(finding)));
}
