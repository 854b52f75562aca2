//! Shows errors and warnings of a text in the configuration language, each in its line.

use std::ops::Range;

use annotate_snippets::{AnnotationKind, Group, Level, Renderer, Snippet};
use pengine::agent::SourceText;
use pengine::crm_language::LanguageError;

use super::output::{print_error, print_warning, wants_colour_on_stderr};
use super::{CommandError, status};

/// Prints errors, and returns the error that ends the program. `name` is that of the file.
pub(super) fn report(text: &str, name: &str, errors: &[LanguageError]) -> CommandError {
    let text = &SourceText::new(text);
    errors.iter().for_each(|error| print_error(render(text, name, error, Level::ERROR)));
    let count = if errors.len() == 1 { "an error".to_owned() } else { format!("{} errors", errors.len()) };
    CommandError::new(status::UNREADABLE, format_args!("{name} has {count}"))
}

/// Prints warnings.
pub(super) fn warn(text: &str, name: &str, warnings: &[LanguageError]) {
    let text = &SourceText::new(text);
    warnings.iter().for_each(|warning| print_warning(render(text, name, warning, Level::WARNING)));
}

fn render(text: &SourceText<'_>, name: &str, error: &LanguageError, level: Level<'_>) -> String {
    let (source, span) = lines_around(text, &error.span);
    let snippet =
        Snippet::source(source).path(name).line_start(error.line as usize).annotation(AnnotationKind::Primary.span(span));
    let mut group = Group::with_level(level).element(snippet);
    if error.command_line != error.line {
        group = group.element(Level::NOTE.message(format!("the command begins in line {}", error.command_line)));
    }
    let renderer = if wants_colour_on_stderr() { Renderer::styled() } else { Renderer::plain() };
    format!("{}\n{}", error.problem, renderer.render(&[group]))
}

/// The whole lines around a span without their secrets, and where the span is in them.
pub(super) fn lines_around(source: &SourceText<'_>, span: &Range<usize>) -> (String, Range<usize>) {
    let text = source.original();
    let start = text.get(..span.start).and_then(|before| before.rfind('\n')).map_or(0, |at| at + 1);
    let end = text.get(span.end..).and_then(|after| after.find('\n')).map_or(text.len(), |at| span.end + at);
    (source.quote(start..end), source.quote(start..span.start).len()..source.quote(start..span.end).len())
}
