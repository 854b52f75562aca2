//! Shows errors and warnings of a text in the configuration language, each in its line.

use std::ops::Range;

use annotate_snippets::{AnnotationKind, Level, Renderer, Snippet};
use pengine::crm_language::LanguageError;

use super::output::{print_stderr, wants_colour_on_stderr};
use super::{CommandError, status};

/// Prints errors, and returns the error that ends the program. `name` is that of the file.
pub(super) fn report(text: &str, name: &str, errors: &[LanguageError]) -> CommandError {
    errors.iter().for_each(|error| print_stderr(&render(text, name, error, Level::ERROR)));
    let count = if errors.len() == 1 { "an error".to_owned() } else { format!("{} errors", errors.len()) };
    CommandError::new(status::UNREADABLE, format_args!("{name} has {count}"))
}

/// Prints warnings.
pub(super) fn warn(text: &str, name: &str, warnings: &[LanguageError]) {
    warnings.iter().for_each(|warning| print_stderr(&render(text, name, warning, Level::WARNING)));
}

fn render(text: &str, name: &str, error: &LanguageError, level: Level<'_>) -> String {
    let lines = lines_around(text, &error.span);
    let span = error.span.start - lines.start..error.span.end - lines.start;
    let source = text.get(lines).unwrap_or_default();
    let snippet =
        Snippet::source(source).path(name).line_start(error.line as usize).annotation(AnnotationKind::Primary.span(span));
    let mut group = level.primary_title(error.problem.to_string()).element(snippet);
    if error.command_line != error.line {
        group = group.element(Level::NOTE.message(format!("the command begins in line {}", error.command_line)));
    }
    let renderer = if wants_colour_on_stderr() { Renderer::styled() } else { Renderer::plain() };
    renderer.render(&[group])
}

/// Extends a span to whole lines.
pub(super) fn lines_around(text: &str, span: &Range<usize>) -> Range<usize> {
    let start = text.get(..span.start).and_then(|before| before.rfind('\n')).map_or(0, |at| at + 1);
    let end = text.get(span.end..).and_then(|after| after.find('\n')).map_or(text.len(), |at| span.end + at);
    start..end
}
