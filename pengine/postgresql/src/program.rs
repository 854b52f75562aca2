//! Runs PostgreSQL's programs.

use std::fs::File;
use std::io::{self, Read as _, Seek as _, Write as _};
use std::path::Path;
use std::process::{Child, Command};
use std::thread::sleep;
use std::time::Duration;

use rustix::fs::{MemfdFlags, memfd_create};

use crate::clock::Moment;
use crate::error::{AtPath, Error, Result};

/// The time for a program that only reads a few files.
pub(crate) const SHORT_TIME: Duration = Duration::from_secs(10);

/// A program that runs. Its streams are files in memory, so it never waits for the agent, and needs no disk.
#[derive(Debug)]
pub(crate) struct Running {
    name: String,
    child: Child,
    output: File,
    errors: File,
}

fn memory_file(content: &str) -> io::Result<File> {
    let mut file = File::from(memfd_create("stream", MemfdFlags::CLOEXEC)?);
    file.write_all(content.as_bytes())?;
    file.rewind()?;
    Ok(file)
}

fn text_of(mut file: &File) -> io::Result<String> {
    let mut bytes = Vec::new();
    file.rewind()?;
    file.read_to_end(&mut bytes)?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

impl Running {
    /// Without `input`, the program shares the standard input of this process.
    pub(crate) fn start(command: &mut Command, input: Option<&str>) -> Result<Self> {
        let path = Path::new(command.get_program()).to_owned();
        let (output, errors) = (memory_file("").at(&path)?, memory_file("").at(&path)?);
        if let Some(input) = input {
            command.stdin(memory_file(input).at(&path)?);
        }
        let child = command.stdout(output.try_clone().at(&path)?).stderr(errors.try_clone().at(&path)?).spawn().at(&path)?;
        Ok(Self { name: path.file_name().unwrap_or_default().to_string_lossy().into_owned(), child, output, errors })
    }

    /// The output of a program that must succeed. It is killed when the time is over.
    pub(crate) fn finish(mut self, patience: Duration) -> Result<String> {
        let (path, begin) = (Path::new(&self.name), Moment::now());
        let status = loop {
            if let Some(status) = self.child.try_wait().at(path)? {
                break status;
            }
            if begin.elapsed() >= patience {
                self.child.kill().at(path)?;
                return Err(Error::Timeout(self.name));
            }
            sleep((begin.elapsed() / 10).clamp(Duration::from_millis(1), Duration::from_millis(100)));
        };
        if status.success() {
            return text_of(&self.output).at(path);
        }
        let errors = text_of(&self.errors).at(path)?;
        let words: Vec<&str> = errors.split_whitespace().collect();
        let message = if words.is_empty() { status.to_string() } else { words.join(" ") };
        Err(Error::Program { program: self.name, message })
    }
}

/// The output of a program that must succeed.
pub(crate) fn output(command: &mut Command, patience: Duration) -> Result<String> {
    Running::start(command, None)?.finish(patience)
}
