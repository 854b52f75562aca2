//! Writes the result of `pengine simulate` in the requested format, to standard output or a file.

use std::io;
use std::path::Path;

use pengine::report::Chunk;
use pengine::report::document::SimulationReport;
use pengine_host::time_zone::local_zone;

use super::super::output::NewFile;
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
            NewFile::create_for_cib(path).map_err(|error| {
                CommandError::new(status::CANNOT_CREATE, format_args!("could not create '{}': {error}", path.display()))
            })
        };
        Ok(Self { format, destination: destination.map(create).transpose()?, request })
    }

    /// Whether the output is one JSON or XML document.
    pub(super) fn is_document(&self) -> bool {
        matches!(self.format, Format::Json | Format::Xml)
    }

    /// Writes the output file, if there is one. Returns the text for the streams.
    pub(super) fn finish(
        self,
        SimulationOutput { mut chunks, report, .. }: SimulationOutput,
    ) -> Result<Vec<Chunk>, CommandError> {
        if self.format == Format::Nothing {
            chunks.retain(|chunk| matches!(chunk, Chunk::Err(_)));
        }
        if let Some(report) = report {
            chunks.push(Chunk::Out(self.document(&report)?));
        }
        let Some(destination) = self.destination else { return Ok(chunks) };
        let (out, err) = texts(chunks);
        destination.write(&out).map_err(unwritable)?;
        Ok(vec![Chunk::Err(err)])
    }

    /// The same for a run that has failed. A program that reads JSON or XML gets a document even then.
    pub(super) fn finish_failure(self, failure: &CommandError) -> Result<Vec<Chunk>, CommandError> {
        if !self.is_document() {
            return Ok(Vec::new());
        }
        let report = Some(SimulationReport::ended(failure.status, failure.message.clone()));
        self.finish(SimulationOutput { chunks: Vec::new(), report, status: failure.status })
    }

    fn document(&self, report: &SimulationReport) -> Result<String, CommandError> {
        match self.format {
            Format::Json => report.to_json().map_err(|error| CommandError::new(status::SOFTWARE, error)),
            _ => Ok(report.to_xml_in(self.request, &local_zone())),
        }
    }
}

/// The texts for standard output and for standard error.
pub(super) fn texts(chunks: Vec<Chunk>) -> (String, String) {
    let (mut out, mut err) = (String::new(), String::new());
    for chunk in chunks {
        match chunk {
            Chunk::Out(part) => out.push_str(&part),
            Chunk::Err(part) => err.push_str(&part),
        }
    }
    (out, err)
}

pub(super) fn unwritable(error: io::Error) -> CommandError {
    CommandError::new(status::CANNOT_WRITE, format_args!("could not write the output: {error}"))
}
