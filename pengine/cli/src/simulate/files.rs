//! The files that `pengine simulate` saves.

use std::fmt;
use std::io;
use std::path::{Path, PathBuf};

use pengine::simulate::{Session, Shortcuts};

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
    /// The result of writing, if the file has got its text during the run.
    written: Option<io::Result<()>>,
}

impl OutputFile {
    fn create(args: &SimulateArgs, path: Option<&Path>, status: u8) -> Result<Option<Self>, CommandError> {
        let Some(path) = path else { return Ok(None) };
        let file = if args.tool_source.is_some() { NewFile::in_place(path) } else { NewFile::create_for_cib(path) };
        let file =
            file.map_err(|error| CommandError::new(status, format_args!("could not create '{}': {error}", path.display())))?;
        Ok(Some(Self { path: path.to_owned(), status, file, written: None }))
    }

    /// Returns a writer if the file can take its text during the run. A pipe can't: it must get nothing if the run fails.
    fn as_writer(&mut self) -> Option<&mut dyn fmt::Write> {
        if self.file.has_draft() { Some(self) } else { None }
    }

    /// Completes the file with this text, or with what it has got during the run. Without either, an old file stays.
    fn save(self, text: Option<&str>) -> Result<(), CommandError> {
        let Self { path, status, file, written } = self;
        if text.is_none() && written.is_none() {
            return Ok(());
        }
        let result = written.unwrap_or(Ok(())).and_then(|()| file.write(text.unwrap_or_default()));
        result.map_err(|error| CommandError::new(status, format_args!("could not write '{}': {error}", path.display())))
    }
}

impl fmt::Write for OutputFile {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        let result = self.file.append(text.as_bytes());
        self.written.insert(result).as_ref().copied().map_err(|_| fmt::Error)
    }
}

impl OutputFiles {
    pub(super) fn create(args: &SimulateArgs) -> Result<Self, CommandError> {
        let output = &args.output;
        // --in-place takes precedence over --save-output (SIM-14).
        let cib = if args.in_place { args.named_file() } else { output.save_output.as_deref() };
        Ok(Self {
            graph: OutputFile::create(args, output.save_graph.as_deref(), status::CANNOT_WRITE)?,
            dot: OutputFile::create(args, output.save_dotfile.as_deref(), status::CANNOT_WRITE)?,
            input: OutputFile::create(args, output.save_input.as_deref(), status::CANNOT_CREATE)?,
            cib: OutputFile::create(args, cib, status::CANNOT_CREATE)?,
        })
    }

    /// Returns the shortcuts with the files that can take their graphs during the run.
    pub(super) fn shortcuts(&mut self, exits_next: bool) -> Shortcuts<'_> {
        let [graph, dot] = [&mut self.graph, &mut self.dot].map(|file| file.as_mut().and_then(OutputFile::as_writer));
        Shortcuts { graph, dot, exits_next }
    }

    pub(super) fn save(self, session: &Session) -> Result<(), CommandError> {
        let Self { graph, dot, input, cib } = self;
        if let (Some(file), Some(input)) = (input, &session.input) {
            file.save(Some(&input.to_xml()))?;
        }
        for (file, text) in [(graph, &session.graph), (dot, &session.dot)] {
            file.map_or(Ok(()), |file| file.save(text.as_deref()))?;
        }
        if let Some(file) = cib {
            file.save(Some(&session.cib.to_xml()))?;
        }
        Ok(())
    }
}
