//! The results of scenarios as text, as JSON and for JUnit.

use annotate_snippets::renderer::{AnsiColor, Style};
use annotate_snippets::{AnnotationKind, Level, Renderer, Snippet};
use pengine::agent::SourceText;
use pengine::cib::Escaped;
use pengine::cib::storable::is_unprintable;
use pengine_controller::scenario::{Objection, Verdict};
use serde_json::json;

use super::super::language_errors::lines_around;
use super::{Grade, Run};

impl Run {
    fn objections(&self) -> &[Objection] {
        match &self.verdict {
            Ok(Verdict::Failed(objection)) => std::slice::from_ref(objection),
            Ok(Verdict::Invalid(objections)) => objections,
            Ok(Verdict::Passed) | Err(_) => &[],
        }
    }

    fn line_of(&self, objection: &Objection) -> usize {
        self.text.get(..objection.span.start).unwrap_or_default().matches('\n').count() + 1
    }

    /// Why it has not passed: each objection in its line, and the causes.
    fn details(&self, renderer: &Renderer) -> String {
        let level = if self.grade() == Grade::Failed { Level::ERROR.with_name("failed") } else { Level::ERROR };
        let unreadable = self.verdict.as_ref().err().map(|message| format!("error: {message}"));
        let text = SourceText::new(&self.text);
        let paragraphs = self.objections().iter().flat_map(|objection| {
            let (lines, span) = lines_around(&text, &objection.span);
            let source = Snippet::source(lines).path(&self.name);
            let snippet = source.line_start(self.line_of(objection)).annotation(AnnotationKind::Primary.span(span));
            let place = renderer.render(&[level.clone().primary_title(&objection.message).element(snippet)]);
            [place].into_iter().chain(objection.causes.iter().cloned())
        });
        paragraphs.chain(unreadable).collect::<Vec<_>>().join("\n\n")
    }
}

fn count(runs: &[Run], grade: Grade) -> usize {
    runs.iter().filter(|run| run.grade() == grade).count()
}

/// A line for each scenario, then the details of those that have not passed.
pub(super) fn text(runs: &[Run], has_colour: bool) -> String {
    let line = |run: &Run| {
        let (word, colour) = match run.grade() {
            Grade::Passed => ("ok", AnsiColor::Green),
            Grade::Failed => ("FAILED", AnsiColor::Red),
            Grade::Invalid => ("ERROR", AnsiColor::Red),
        };
        let style = if has_colour { colour.on_default() } else { Style::new() };
        format!("{style}{word:6}{style:#} {}\n", run.name)
    };
    let renderer = if has_colour { Renderer::styled() } else { Renderer::plain() };
    let details = runs.iter().filter(|run| run.grade() != Grade::Passed).map(|run| format!("\n{}\n", run.details(&renderer)));
    let counts = [(Grade::Passed, "passed"), (Grade::Failed, "failed"), (Grade::Invalid, "with errors")];
    let counts = counts.into_iter().map(|(grade, word)| (count(runs, grade), word)).filter(|(count, _)| *count > 0);
    let counts: Vec<String> = counts.map(|(count, word)| format!("{count} {word}")).collect();
    let total = format!("\n{} scenario{}: {}\n", runs.len(), if runs.len() == 1 { "" } else { "s" }, counts.join(", "));
    runs.iter().map(line).chain(details).chain([total]).collect()
}

pub(super) fn json(runs: &[Run]) -> String {
    let scenario = |run: &Run| {
        let problem = |at: &Objection| json!({ "line": run.line_of(at), "message": at.message, "causes": at.causes });
        let unreadable = run.verdict.as_ref().err().map(|message| json!({ "line": null, "message": message, "causes": [] }));
        let result = match run.grade() {
            Grade::Passed => "passed",
            Grade::Failed => "failed",
            Grade::Invalid => "error",
        };
        let problems: Vec<_> = run.objections().iter().map(problem).chain(unreadable).collect();
        json!({ "file": run.name, "result": result, "problems": problems })
    };
    let report = json!({
        "passed": count(runs, Grade::Passed),
        "failed": count(runs, Grade::Failed),
        "errors": count(runs, Grade::Invalid),
        "scenarios": runs.iter().map(scenario).collect::<Vec<_>>(),
    });
    format!("{report:#}\n")
}

/// Each scenario is a test case.
pub(super) fn junit(runs: &[Run]) -> String {
    let case = |run: &Run| {
        let (name, seconds) = (xml_text(&run.name), run.took.as_secs_f64());
        let begin = format!(r#"    <testcase classname="pengine" name="{name}" file="{name}" time="{seconds:.3}""#);
        let element = match run.grade() {
            Grade::Passed => return format!("{begin}/>\n"),
            Grade::Failed => "failure",
            Grade::Invalid => "error",
        };
        let first = run.objections().first().map(|first| format!("line {}: {}", run.line_of(first), first.message));
        let message = xml_text(&first.or_else(|| run.verdict.clone().err()).unwrap_or_default());
        let details: Vec<String> = run.details(&Renderer::plain()).lines().map(xml_text).collect();
        format!("{begin}>\n      <{element} message=\"{message}\">{}</{element}>\n    </testcase>\n", details.join("\n"))
    };
    let (failures, errors) = (count(runs, Grade::Failed), count(runs, Grade::Invalid));
    let seconds: f64 = runs.iter().map(|run| run.took.as_secs_f64()).sum();
    let sums =
        format!(r#"name="pengine test" tests="{}" failures="{failures}" errors="{errors}" time="{seconds:.3}""#, runs.len());
    let cases: String = runs.iter().map(case).collect();
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites {sums}>\n  <testsuite {sums}>\n{cases}  </testsuite>\n</testsuites>\n"
    )
}

/// XML can't hold most control characters, not even escaped.
fn xml_text(line: &str) -> String {
    Escaped(&line.replace(is_unprintable, " ")).to_string()
}
