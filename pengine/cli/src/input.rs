//! Reading CIBs from files, standard input and the running cluster. Here bytes become a [`Cib`]: `pengine_host::files` reads, unpacks and decodes them, and
//! [`Source::parse`] recognises XML and the configuration language.

use std::io::{self, IsTerminal};
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

use clap::Args;
use pengine::cib::EditableCib;
use pengine::crm_language::{LanguageError, is_language, parse, put_nodes_online};
use pengine::simulate::EffectiveTime;
use pengine::{Cib, CibError, Excess, Settings};
use pengine_host::files::ReadError;
use pengine_host::pacemaker::{Report, SavedInput};
use pengine_host::time_zone::with_assumed_zone;

use super::output::{print_note, print_warning};
use super::pasted::{ForeignText, is_lone_configuration, is_xml, tidy, whole_cib};
use super::socket::SocketArg;
use super::{CommandError, language_errors, real_now, running_cluster, standard_input, status};

/// How many of the saved inputs in a log are named.
const NAMED_INPUTS: usize = 3;

/// The CIB that a command reads.
#[derive(Debug, Args)]
pub(super) struct InputArgs {
    /// Read the CIB from this file; `-` is standard input; compressed input is decompressed [default: the running cluster,
    /// or a CIB that is piped to this command]
    #[arg(value_name = "FILE")]
    file: Option<PathBuf>,
    /// Same as FILE
    #[arg(short, long, value_name = "FILE", conflicts_with = "file")]
    xml_file: Option<PathBuf>,
    /// Read the CIB of the running cluster, whatever standard input is
    #[arg(short = 'L', long, conflicts_with_all = ["file", "xml_file"])]
    live: bool,
}

impl InputArgs {
    /// Whether the command line names a file.
    pub(super) fn is_given(&self) -> bool {
        self.file.is_some() || self.xml_file.is_some() || self.live
    }

    /// Returns the file that is named without an option.
    pub(super) fn by_position(&self) -> Option<&Path> {
        self.file.as_deref()
    }

    pub(super) fn source(&self, socket: &SocketArg) -> Result<Source, CommandError> {
        match self.xml_file.as_deref().or(self.file.as_deref()) {
            Some(file) => Ok(Source::of(file)),
            None if self.live => Ok(Source::running_cluster(socket)),
            None => Source::unnamed(socket),
        }
    }
}

/// Where a CIB comes from.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Source {
    File(PathBuf),
    StandardInput,
    RunningCluster {
        /// The socket that the command line names.
        socket: Option<PathBuf>,
    },
}

/// Why a file or stream gives no CIB.
#[derive(Debug, thiserror::Error)]
enum InputError {
    /// It gives no text.
    #[error(transparent)]
    Read(#[from] ReadError),
    /// The text is not a CIB.
    #[error(transparent)]
    Cib(#[from] CibError),
    /// The text comes from another tool.
    #[error(transparent)]
    Foreign(#[from] ForeignText),
    /// The text is of no known kind.
    #[error(
        "this is neither a CIB, which begins with '<', nor a configuration in crm syntax, which begins with a command such as 'node' or \
         'primitive'. If other output comes before it, remove that"
    )]
    Unknown,
    /// The configuration is larger than pengine supports.
    #[error(transparent)]
    PastLimit(#[from] Excess),
}

impl InputError {
    /// Returns the exit status (SIM-9).
    fn status(&self) -> u8 {
        match self {
            Self::Cib(CibError::NoCibElement { .. } | CibError::UnknownSchema { .. }) | Self::PastLimit(_) => status::UNUSABLE,
            Self::Read(_) | Self::Foreign(_) | Self::Unknown | Self::Cib(_) => status::UNREADABLE,
        }
    }
}

impl Source {
    /// Returns the source for a file name; `-` is standard input.
    pub(super) fn of(path: &Path) -> Self {
        if path == Path::new("-") { Self::StandardInput } else { Self::File(path.to_owned()) }
    }

    /// Returns the source that applies if the command line names none: standard input if that is meant, or else the running
    /// cluster.
    pub(super) fn unnamed(socket: &SocketArg) -> Result<Self, CommandError> {
        Ok(if standard_input::is_meant(socket.named())? { Self::StandardInput } else { Self::running_cluster(socket) })
    }

    /// Returns the source for the running cluster. Pacemaker's variable `CIB_file` may name a file instead.
    pub(super) fn running_cluster(socket: &SocketArg) -> Self {
        match running_cluster::named_by_environment(socket.named()) {
            Some(file) => Self::File(file),
            None => Self::RunningCluster { socket: socket.named().map(Path::to_owned) },
        }
    }

    /// Whether the file is compressed, or is named so.
    pub(super) fn is_compressed(&self) -> bool {
        matches!(self, Self::File(path) if pengine_host::files::is_packed(path))
    }

    /// Whether it may be a support bundle or another report, packed or not.
    pub(super) fn is_report(&self) -> bool {
        matches!(self, Self::File(path) if Report::is_archive(path) || path.is_dir())
    }

    /// The path of such a report.
    pub(super) fn report(&self) -> Option<&Path> {
        if let Self::File(path) = self { self.is_report().then_some(path) } else { None }
    }

    /// Whether private parameters may be missing: a saved CIB may be sanitized, the running cluster's is not (SIM-13).
    pub(super) fn may_be_sanitized(&self) -> bool {
        !matches!(self, Self::RunningCluster { .. })
    }

    /// Returns the name for messages.
    pub(super) fn name(&self) -> String {
        match self {
            Self::File(path) => path.display().to_string(),
            Self::StandardInput => "standard input".to_owned(),
            Self::RunningCluster { .. } => "running cluster".to_owned(),
        }
    }

    /// Fails if an output would replace this file, under any of its names.
    pub(super) fn refuse_as_output(&self, output: &Path) -> Result<(), CommandError> {
        let identity =
            |path: &Path| std::fs::metadata(path).ok().filter(|file| file.is_file()).map(|file| (file.dev(), file.ino()));
        match self {
            Self::File(input) if identity(input).is_some_and(|input| identity(output) == Some(input)) => {
                let reason = format_args!("the output '{}' would replace the input; name another file", output.display());
                Err(CommandError::new(status::USAGE, reason))
            }
            _ => Ok(()),
        }
    }

    /// Reads and parses a CIB.
    pub(super) fn read(&self) -> Result<Cib, CommandError> {
        self.parse(self.read_text_or_bundle()?)
    }

    /// Parses a CIB that came from this source. A text in the configuration language and a lone `configuration` have no state, so all
    /// their nodes count as online. A configuration that is past a limit is refused.
    pub(super) fn parse(&self, text: impl Into<String>) -> Result<Cib, CommandError> {
        let hint =
            || print_warning(format!("{} names no nodes, so nothing can run; add lines such as 'node alice'", self.name()));
        self.within_limits(self.parse_or_hint(text.into(), &[], hint)?)
    }

    /// The same for a command that can do without nodes.
    pub(super) fn parse_excerpt(&self, text: String) -> Result<Cib, CommandError> {
        self.within_limits(self.parse_or_hint(text, &[], || ())?)
    }

    /// The same without warnings about the words that begin at these bytes. The caller reports what is past a limit.
    pub(super) fn parse_checked(&self, text: String, reported: &[usize]) -> Result<Cib, CommandError> {
        self.parse_or_hint(text, reported, || ())
    }

    fn within_limits(&self, cib: Cib) -> Result<Cib, CommandError> {
        let settings = Settings { now: EffectiveTime::of(&cib, None, real_now()).now, ..Settings::default() };
        cib.check_limits(&settings).map_err(|excess| self.failure(excess))?;
        Ok(cib)
    }

    fn parse_or_hint(&self, text: String, reported: &[usize], without_nodes: impl FnOnce()) -> Result<Cib, CommandError> {
        let mut cib = if is_language(&text) {
            let (cib, mut warnings) = parse(&text).map_err(|errors| self.language_failure(&text, &errors))?;
            warnings.retain(|warning| !reported.contains(&warning.span.start));
            language_errors::warn(&text, &self.name(), &warnings);
            cib
        } else if is_lone_configuration(&text) || !is_xml(&text) {
            self.parse_editable(&text)?
        } else {
            return Cib::parse(text).map(with_assumed_zone).map_err(|error| self.failure(error));
        };
        put_nodes_online(&mut cib);
        if cib.section("nodes").is_none_or(|nodes| nodes.children().next().is_none()) {
            without_nodes();
        }
        Cib::parse(cib.to_xml()).map(with_assumed_zone).map_err(|error| self.failure(error))
    }

    /// Parses a text of any form as it is, without a state.
    pub(super) fn parse_editable(&self, text: &str) -> Result<EditableCib, CommandError> {
        if is_language(text) {
            parse(text).map(|(cib, _)| cib).map_err(|errors| self.language_failure(text, &errors))
        } else if let Some(foreign) = ForeignText::of(text) {
            Err(self.foreign_failure(foreign, text))
        } else if !is_xml(text) {
            Err(self.failure(InputError::Unknown))
        } else if is_lone_configuration(text) {
            EditableCib::parse(&whole_cib(text)).map_err(|error| self.failure(error))
        } else {
            EditableCib::parse(text).map_err(|error| self.failure(error))
        }
    }

    /// The same as [`Self::read_text`], or the CIB in a support bundle. Its passwords are masked, so it is only for looking at.
    pub(super) fn read_text_or_bundle(&self) -> Result<String, CommandError> {
        match self {
            Self::File(path) if self.is_report() => match state_in(path).map_err(|error| self.failure(error))? {
                Some((file, text)) => {
                    print_note(format!("reading {}", file.display()));
                    Ok(text)
                }
                None if path.is_dir() => Err(self.failure(ReadError::Folder)),
                None => {
                    Err(self.failure(ReadError::from(io::Error::other("this archive has neither a cib.xml nor saved inputs"))))
                }
            },
            _ => self.read_text(),
        }
    }

    /// Reads the text without parsing it.
    pub(super) fn read_text(&self) -> Result<String, CommandError> {
        let text = match self {
            Self::StandardInput => {
                if io::stdin().is_terminal() {
                    print_note("reading from this terminal; end the text with Ctrl-D");
                }
                pengine_host::files::read_stream(io::stdin().lock())
            }
            Self::File(path) => pengine_host::files::read(path),
            Self::RunningCluster { socket } => return running_cluster::read_text(socket.as_deref()),
        };
        text.map(tidy).map_err(|error| self.failure(error))
    }

    /// Reports the errors of a text in the configuration language. A status that begins with `Node List:` only looks like one.
    pub(super) fn language_failure(&self, text: &str, errors: &[LanguageError]) -> CommandError {
        ForeignText::of(text).map_or_else(|| language_errors::report(text, &self.name(), errors), |foreign| self.failure(foreign))
    }

    /// Says what a text of another kind is, and which saved inputs a log names.
    pub(super) fn foreign_failure(&self, foreign: ForeignText, text: &str) -> CommandError {
        let words =
            text.split_whitespace().filter(|word| foreign == ForeignText::Log && SavedInput::of(Path::new(word)).is_some());
        let mut newest: Vec<&str> = words.rev().take(NAMED_INPUTS).collect();
        newest.reverse();
        let mut failure = self.failure(foreign);
        if !newest.is_empty() {
            failure.message += &format!(". The last ones in this log: {}", newest.join(", "));
        }
        failure
    }

    fn failure(&self, error: impl Into<InputError>) -> CommandError {
        let error = error.into();
        CommandError::new(error.status(), format_args!("{}: {error}", self.name()))
    }
}

/// The CIB of a report with its path, or its newest saved input if only that has a state.
fn state_in(report: &Path) -> Result<Option<(PathBuf, String)>, ReadError> {
    let named = Report::named_cib_in(report)?;
    if named.as_ref().is_some_and(|(path, text)| text.contains("<node_state") || path.ends_with("cib.xml.live")) {
        return Ok(named);
    }
    // Copies don't keep the times of their files. `pengine history` names the inputs that are damaged.
    let dated = Report::read(report)?.inputs.into_iter().filter_map(|found| {
        let text = found.text().ok()?;
        let time = EffectiveTime::of(&Cib::parse(text.as_str()).ok()?, None, 0).now;
        Some(((time, found.input.number), found.input.path, text))
    });
    Ok(dated.max_by_key(|(age, ..)| *age).map(|(_, path, text)| (path, text)).or(named))
}
