//! Writes the result of `pengine simulate` in the requested format, to standard output or a file.

use std::io;
use std::path::Path;

use pengine::report::Chunk;
use pengine::report::document::SimulationReport;

use super::super::output::{self, NewFile, ignore_closed_pipe};
use super::super::{CommandError, status};

/// An output format.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Format {
    Text,
    Json,
    Xml,
    Nothing,
}

impl Format {
    fn parse(name: &str) -> Result<Self, CommandError> {
        match name {
            "text" => Ok(Self::Text),
            "json" => Ok(Self::Json),
            "xml" => Ok(Self::Xml),
            "none" => Ok(Self::Nothing),
            _ => {
                let problem = format_args!("there is no output format '{name}'; use --output-as=text, json, xml or none");
                Err(CommandError::new(status::CANNOT_CREATE, problem))
            }
        }
    }
}

/// The result of a run.
pub(super) struct SimulationOutput {
    /// Text for the streams.
    pub(super) chunks: Vec<Chunk>,
    /// The report for the formats JSON and XML.
    pub(super) report: Option<SimulationReport>,
    /// The exit status.
    pub(super) status: u8,
}

/// Writes the result of a run.
pub(super) struct OutputWriter<'a> {
    format: Format,
    /// The file to write to; `None` for standard output.
    destination: Option<NewFile>,
    /// The command line, which the XML output repeats.
    request: &'a str,
}

impl<'a> OutputWriter<'a> {
    /// Creates the output file before the run, so that an error shows early.
    pub(super) fn create(format: &str, destination: Option<&Path>, request: &'a str) -> Result<Self, CommandError> {
        let format = Format::parse(format)?;
        let destination = destination.filter(|path| *path != Path::new("-"));
        let create = |path: &Path| {
            NewFile::create(path).map_err(|error| {
                CommandError::new(status::CANNOT_CREATE, format_args!("could not create '{}': {error}", path.display()))
            })
        };
        Ok(Self { format, destination: destination.map(create).transpose()?, request })
    }

    /// Whether the output is one JSON or XML document.
    pub(super) fn is_document(&self) -> bool {
        matches!(self.format, Format::Json | Format::Xml)
    }

    /// Writes the result of a run. Returns its exit status.
    pub(super) fn write(self, outcome: SimulationOutput) -> Result<u8, CommandError> {
        let SimulationOutput { mut chunks, report, status } = outcome;
        if self.format == Format::Nothing {
            chunks.retain(|chunk| matches!(chunk, Chunk::Err(_)));
        }
        if let Some(report) = report {
            chunks.push(Chunk::Out(self.document(&report)?));
        }
        write_to(self.destination, chunks)?;
        Ok(status)
    }

    /// Writes a JSON or XML document that reports the failure, if that is the format. Returns the failure.
    pub(super) fn write_failure(self, failure: CommandError) -> Result<u8, CommandError> {
        if self.is_document() {
            let report = SimulationReport::ended(failure.status, failure.message.clone());
            let document = self.document(&report)?;
            write_to(self.destination, vec![Chunk::Out(document)])?;
        }
        Err(failure)
    }

    fn document(&self, report: &SimulationReport) -> Result<String, CommandError> {
        match self.format {
            Format::Json => report.to_json().map_err(|error| CommandError::new(status::SOFTWARE, error)),
            _ => Ok(report.to_xml(self.request)),
        }
    }
}

/// Writes standard output to a file if there is one. Errors always go to standard error.
fn write_to(destination: Option<NewFile>, chunks: Vec<Chunk>) -> Result<(), CommandError> {
    let failure = |error: io::Error| CommandError::new(status::CANNOT_WRITE, format_args!("could not write the output: {error}"));
    let Some(destination) = destination else {
        return ignore_closed_pipe(output::write_chunks(&chunks)).map_err(failure);
    };
    let mut text = String::new();
    let mut errors = Vec::new();
    for chunk in chunks {
        match chunk {
            Chunk::Out(part) => text.push_str(&part),
            error => errors.push(error),
        }
    }
    output::write_chunks(&errors).and_then(|()| destination.write(&text)).map_err(failure)
}
