//! Recorded cases: each has an input and the expected outputs.

use std::path::{Path, PathBuf};
use std::{fs, io};

use pengine::Cib;
use pengine::report::Chunk;
use pengine::simulate::{Session, SessionOptions, simulate};
use pengine::transition::DotOptions;

use crate::compare::{Difference, Outputs, PARTS, Part, compare};

/// The time for inputs without a recorded time. It is later than all recorded times.
pub const REAL_NOW: i64 = 1_750_000_000;

/// A recorded case.
#[derive(Debug, Clone)]
pub struct Case {
    /// The name of the case.
    pub name: String,
    datetime: Option<String>,
    /// `cases.tsv` has it, and so its arguments are known.
    is_listed: bool,
}

/// The folder of the recorded cases. The test is skipped if there is none.
#[must_use]
pub fn recorded_cases() -> PathBuf {
    pengine_testing::needs::recorded_with("PENGINE_CONFORMANCE", "conformance", "xml")
}

/// Reads the list of the cases in a folder. Without a list, as in Pacemaker's `cts/scheduler`, each input with an expected graph is a case.
///
/// # Errors
///
/// If the list can't be read, or has options that are not supported.
pub fn cases(folder: &Path) -> io::Result<Vec<Case>> {
    let list = match fs::read_to_string(folder.join("cases.tsv")) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return unlisted_cases(folder),
        list => list?,
    };
    let read = |line| Case::parse(line).ok_or_else(|| io::Error::other(format!("cases.tsv: can't read the line '{line}'")));
    list.lines().map(read).collect()
}

fn unlisted_cases(folder: &Path) -> io::Result<Vec<Case>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder.join("xml"))? {
        names.extend(entry?.file_name().to_str().and_then(|file| file.strip_suffix(".xml")).map(str::to_owned));
    }
    names.retain(|name| folder.join(format!("exp/{name}.exp")).exists());
    names.sort_unstable();
    Ok(names.into_iter().map(|name| Case { name, datetime: None, is_listed: false }).collect())
}

impl Case {
    /// Whether the input depends on the time, and neither it nor a list says at which time the outputs were recorded.
    ///
    /// # Errors
    ///
    /// If the input can't be read.
    pub fn lacks_time(&self, folder: &Path) -> io::Result<bool> {
        let text = fs::read_to_string(folder.join(format!("xml/{}.xml", self.name)))?;
        let depends_on_time = text.contains("<date_expression") || text.contains("interval-origin");
        Ok(!self.is_listed && depends_on_time && !text.contains("execution-date="))
    }

    /// Reads a line of the list: group, name, options, description.
    fn parse(line: &str) -> Option<Self> {
        let mut fields = line.split('\t').skip(1);
        let (name, options) = (fields.next()?.to_owned(), fields.next()?);
        let datetime = match options.split_once(' ') {
            None if options.is_empty() => None,
            Some(("-t", datetime)) => Some(datetime.trim_matches('\'').to_owned()),
            _ => return None,
        };
        Some(Self { name, datetime, is_listed: true })
    }

    /// Runs the case and returns the outputs that differ from the expected ones.
    ///
    /// # Errors
    ///
    /// A message if the case can't be run.
    pub fn run(&self, folder: &Path) -> Result<Vec<Difference>, String> {
        let path = folder.join("xml").join(format!("{}.xml", self.name));
        let text = fs::read_to_string(&path).map_err(|error| format!("{}: {error}", path.display()))?;
        let outputs = self.outputs(&text)?;
        let differences = PARTS.into_iter().filter_map(|part| compare(part, &outputs, &self.expected(folder, part)));
        Ok(differences.collect())
    }

    fn expected(&self, folder: &Path, part: Part) -> String {
        let path = folder.join(part.folder()).join(format!("{}.{}", self.name, part.folder()));
        // There is no file if the output is empty.
        fs::read(path).map_or_else(|_| String::new(), |bytes| String::from_utf8_lossy(&bytes).into_owned())
    }

    /// Runs the case twice, with the options that the outputs were recorded with.
    fn outputs(&self, text: &str) -> Result<Outputs, String> {
        let all = self.session(text, SessionOptions { execute: true, ..SessionOptions::default() })?;
        let dot = Some(DotOptions::default());
        let brief =
            SessionOptions { execute: true, quiet: true, show_scores: true, graph: true, dot, ..SessionOptions::default() };
        let brief = self.session(text, brief)?;
        if !brief.complete {
            return Err("the transition is incomplete".to_owned());
        }
        Ok(Outputs {
            summary: merged(&all.output),
            scores: brief
                .output
                .iter()
                .filter_map(|chunk| if let Chunk::Out(text) = chunk { Some(text.as_str()) } else { None })
                .collect(),
            stderr: brief
                .output
                .iter()
                .filter_map(|chunk| if let Chunk::Err(text) = chunk { Some(text.as_str()) } else { None })
                .collect(),
            dot: brief.dot.unwrap_or_default(),
            graph: brief.graph.unwrap_or_default(),
        })
    }

    fn session(&self, text: &str, options: SessionOptions) -> Result<Session, String> {
        let cib = Cib::parse(text).map_err(|error| error.to_string())?;
        let datetime = self.datetime.clone();
        let options = SessionOptions { sanitized: true, datetime, real_now: REAL_NOW, ..options };
        simulate(cib, &options).map_err(|error| error.to_string())
    }
}

/// Joins the texts for standard output and standard error in the order in which they were written.
#[must_use]
pub fn merged(output: &[Chunk]) -> String {
    output
        .iter()
        .map(|chunk| match chunk {
            Chunk::Out(text) | Chunk::Err(text) => text.as_str(),
        })
        .collect()
}
