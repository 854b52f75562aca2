//! Input and output of the commands that answer a question about a CIB.

use clap::ValueEnum;
use pengine::report::{Chunk, fold_long_lines};
use pengine::simulate::EffectiveTime;
use pengine::{Cib, Settings};
use serde::Serialize;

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

impl Format {
    /// Writes an answer to standard output. `text` makes its words for people.
    pub(super) fn write<T: Serialize>(self, answer: &T, text: impl FnOnce(&T) -> String) -> Result<(), CommandError> {
        write(match self {
            Self::Text => fold_long_lines(&text(answer)),
            Self::Json => {
                serde_json::to_string_pretty(answer).map_err(|error| CommandError::new(status::SOFTWARE, error))? + "\n"
            }
        })
    }
}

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
