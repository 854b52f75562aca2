//! The files that `pengine simulate` saves.

use std::path::{Path, PathBuf};

use pengine::simulate::Session;

use super::super::output::NewFile;
use super::super::{CommandError, status};
use super::args::SimulateArgs;

/// All files to save. They are created before the run, so that an error shows early.
pub(super) struct OutputFiles {
    graph: Option<OutputFile>,
    dot: Option<OutputFile>,
    input: Option<OutputFile>,
    cib: Option<OutputFile>,
}

/// A file to save, with the exit status for errors.
struct OutputFile {
    path: PathBuf,
    status: u8,
    file: NewFile,
}

impl OutputFile {
    fn create(path: Option<&Path>, status: u8) -> Result<Option<Self>, CommandError> {
        let Some(path) = path else { return Ok(None) };
        let file = NewFile::create(path);
        let file =
            file.map_err(|error| CommandError::new(status, format_args!("could not create '{}': {error}", path.display())))?;
        Ok(Some(Self { path: path.to_owned(), status, file }))
    }

    fn write(self, text: &str) -> Result<(), CommandError> {
        let Self { path, status, file } = self;
        file.write(text).map_err(|error| CommandError::new(status, format_args!("could not write '{}': {error}", path.display())))
    }
}

impl OutputFiles {
    pub(super) fn create(args: &SimulateArgs) -> Result<Self, CommandError> {
        let output = &args.output;
        // --in-place takes precedence over --save-output (SIM-14).
        let cib = if args.in_place { args.named_file() } else { output.save_output.as_deref() };
        Ok(Self {
            graph: OutputFile::create(output.save_graph.as_deref(), status::CANNOT_WRITE)?,
            dot: OutputFile::create(output.save_dotfile.as_deref(), status::CANNOT_WRITE)?,
            input: OutputFile::create(output.save_input.as_deref(), status::CANNOT_CREATE)?,
            cib: OutputFile::create(cib, status::CANNOT_CREATE)?,
        })
    }

    pub(super) fn save(self, session: &Session) -> Result<(), CommandError> {
        let Self { graph, dot, input, cib } = self;
        if let (Some(file), Some(input)) = (input, &session.input) {
            file.write(&input.to_xml())?;
        }
        if let (Some(file), Some(graph)) = (graph, &session.graph) {
            file.write(graph)?;
        }
        if let (Some(file), Some(dot)) = (dot, &session.dot) {
            file.write(dot)?;
        }
        if let Some(file) = cib {
            file.write(&session.cib.to_xml())?;
        }
        Ok(())
    }
}
