//! Input and output of the commands that answer a question about a CIB.

use clap::ValueEnum;
use pengine::report::Chunk;
use pengine::simulate::EffectiveTime;
use pengine::{Cib, Settings};

use super::input::Source;
use super::output::{ignore_closed_pipe, write_chunks};
use super::{CommandError, real_now, status};

/// An output format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(super) enum Format {
    /// Text for people
    Text,
    /// JSON for programs
    Json,
}

/// Formats an answer as text or JSON.
macro_rules! answer_text {
    ($format:expr, $answer:expr) => {
        match $format {
            Format::Text => $answer.to_text(),
            Format::Json => $answer.to_json().map_err(|error| CommandError::new(status::SOFTWARE, error))?,
        }
    };
}
pub(super) use answer_text;

/// The settings for a CIB from this source, with the effective time.
pub(super) fn settings(source: &Source, cib: &mut Cib, datetime: Option<&str>) -> Settings {
    cib.note_given_time(datetime);
    let now = EffectiveTime::of(cib, datetime, real_now()).now;
    Settings { now, sanitized: source.may_be_sanitized(), ..Settings::default() }
}

/// Writes an answer to standard output.
pub(super) fn write(text: String) -> Result<(), CommandError> {
    let written = ignore_closed_pipe(write_chunks(&[Chunk::Out(text)]));
    written.map_err(|error| CommandError::new(status::CANNOT_WRITE, format_args!("could not write the output: {error}")))
}
