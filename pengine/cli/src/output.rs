//! Writes to the standard streams. It is no error if the reader closes standard output early.

use std::fmt::Display;
use std::io::{self, BufWriter, ErrorKind, IsTerminal, Write};

use clap::builder::styling::{AnsiColor, Style};
use pengine::Severity;
use pengine::report::{Chunk, fold_long_lines};
pub(super) use pengine_host::files::NewFile;

use super::{CommandError, status};

/// Writes an error, a warning or a note to standard error. `code` is that of a finding of `pengine check`.
pub(super) fn print_remark(severity: Severity, code: Option<&str>, text: impl Display) {
    let (word, colour) = match severity {
        Severity::Error => ("error", AnsiColor::BrightRed),
        Severity::Warning => ("warning", AnsiColor::Yellow),
        Severity::Notice | Severity::Info => ("note", AnsiColor::BrightGreen),
    };
    let style = if wants_colour_on_stderr() { colour.on_default().bold() } else { Style::new() };
    let code = code.map(|code| format!("[{code}]")).unwrap_or_default();
    print_stderr(&fold_long_lines(&format!("{style}{word}{code}{style:#}: {text}")));
}

pub(super) fn print_error(error: impl Display) {
    print_remark(Severity::Error, None, error);
}

pub(super) fn print_warning(warning: impl Display) {
    print_remark(Severity::Warning, None, warning);
}

pub(super) fn print_note(note: impl Display) {
    print_remark(Severity::Notice, None, note);
}

/// Writes a line to standard error.
pub(super) fn print_stderr(message: &str) {
    // If this can't be written, there is no way to report it.
    let _ = writeln!(io::stderr(), "{message}");
}

/// Writes each chunk to its stream, in order.
pub(super) fn write_chunks(chunks: &[Chunk]) -> io::Result<()> {
    let mut out = BufWriter::new(io::stdout().lock());
    for chunk in chunks {
        match chunk {
            Chunk::Out(text) => out.write_all(text.as_bytes())?,
            Chunk::Err(text) => {
                out.flush()?;
                io::stderr().write_all(text.as_bytes())?;
            }
        }
    }
    out.flush()
}

/// Writes to standard output. Returns false if the reader has closed it.
pub(super) fn print_stdout(text: String) -> Result<bool, CommandError> {
    match write_chunks(&[Chunk::Out(text)]) {
        Ok(()) => Ok(true),
        Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(false),
        Err(error) => Err(CommandError::new(status::CANNOT_WRITE, format_args!("could not write the output: {error}"))),
    }
}

/// Whether to use colours: standard output is a terminal, and `NO_COLOR` is not set.
pub(super) fn wants_colour() -> bool {
    io::stdout().is_terminal() && allows_colour()
}

/// Whether to use colours on standard error.
pub(super) fn wants_colour_on_stderr() -> bool {
    io::stderr().is_terminal() && allows_colour()
}

fn allows_colour() -> bool {
    std::env::var_os("NO_COLOR").is_none_or(|value| value.is_empty())
}

/// Turns the error that the reader has closed the pipe into success.
pub(super) fn ignore_closed_pipe(result: io::Result<()>) -> io::Result<()> {
    result.or_else(|error| if error.kind() == ErrorKind::BrokenPipe { Ok(()) } else { Err(error) })
}
