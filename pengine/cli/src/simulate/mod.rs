//! `pengine simulate`: shows what the cluster would do for a CIB.

mod args;
mod files;
mod output;
mod profile;
mod structure;

use std::ffi::OsString;
use std::path::Path;

use clap::error::ErrorKind;
use clap::{Args as _, FromArgMatches as _};
use pengine::crm_language::is_language;
use pengine::report::Chunk;
use pengine::report::document::SimulationReport;
use pengine::simulate::{simulate_report, simulate_with};

pub(super) use self::args::SimulateArgs;
use self::files::OutputFiles;
use self::output::{OutputWriter, SimulationOutput, texts, unwritable};
use self::profile::profile;
use super::input::Source;
use super::output::{ignore_closed_pipe, print_warning, write_chunks};
use super::pasted::is_lone_configuration;
use super::socket::SocketArg;
use super::{CommandError, Then, command_line, real_now, status};

/// Runs a simulation. Returns the exit status. `request` is the command line.
pub(super) fn run(args: &SimulateArgs, request: &str, socket: &SocketArg, then: Then) -> Result<u8, CommandError> {
    let (chunks, result) = output_of(args, request, socket, then)?;
    ignore_closed_pipe(write_chunks(&chunks)).map_err(unwritable)?;
    result
}

/// Runs the command line of the tool `crm_simulate`. Returns the exit status, and the texts for standard output and standard error.
///
/// `file` replaces the CIB of the daemon at `socket`. The tool writes into the files that exist, because its caller may hold them open.
///
/// # Errors
///
/// The command line is wrong, or asks for help.
pub fn crm_simulate(words: &[OsString], socket: &Path, file: Option<&Path>) -> Result<(u8, String, String), clap::Error> {
    let matches = SimulateArgs::augment_args(clap::Command::new("crm_simulate")).try_get_matches_from(words)?;
    let mut args = SimulateArgs::from_arg_matches(&matches)?;
    if args.version {
        return Err(clap::Error::new(ErrorKind::DisplayVersion));
    }
    let socket = Some(socket.to_owned());
    args.tool_source = Some(file.map_or(Source::RunningCluster { socket }, |file| Source::File(file.to_owned())));
    let output = output_of(&args, &command_line::quote(words), &SocketArg::of(None), Then::GoOn);
    let (chunks, result) = output.unwrap_or_else(|error| (Vec::new(), Err(error)));
    let (out, err) = texts(chunks);
    Ok(match result {
        Ok(status) => (status, out, err),
        Err(error) => (error.status, out, format!("{err}crm_simulate: {}\n", error.message)),
    })
}

/// Runs a simulation. Returns the text for the streams, and the exit status or the failure.
fn output_of(
    args: &SimulateArgs,
    request: &str,
    socket: &SocketArg,
    then: Then,
) -> Result<(Vec<Chunk>, Result<u8, CommandError>), CommandError> {
    let output = OutputWriter::create(&args.output.output_as, args.output.output_to.as_deref(), request)?;
    Ok(match execute(args, output.is_document(), socket, then) {
        Ok(outcome) => {
            let status = outcome.status;
            (output.finish(outcome)?, Ok(status))
        }
        Err(failure) => (output.finish_failure(&failure)?, Err(failure)),
    })
}

/// Runs a simulation. Returns its result.
fn execute(args: &SimulateArgs, as_document: bool, socket: &SocketArg, then: Then) -> Result<SimulationOutput, CommandError> {
    // The version needs no input, but errors in the options come first (SIM-6).
    if args.version {
        let version = Chunk::Out(format!("pengine {}\n", env!("CARGO_PKG_VERSION")));
        return Ok(SimulationOutput { chunks: vec![version], report: None, status: 0 });
    }
    if let Some(directory) = &args.profile {
        let (page, timings) = profile(&args.profile_options(directory))?;
        let report = as_document.then(|| SimulationReport::of_timings(timings));
        // A profiling run writes nothing to standard error here.
        let chunks = if as_document { Vec::new() } else { page.finish() };
        return Ok(SimulationOutput { chunks, report, status: 0 });
    }
    if let Some(text) = &args.set_datetime
        && pengine::cib::parse_epoch_seconds(text, real_now()).is_none()
    {
        // Pacemaker silently uses the current time here (SIM-40).
        print_warning(format!("--set-datetime: '{text}' is not a date like '2026-11-24 15:30:00Z'; using the current time"));
    }
    for name in args.unknown_operations() {
        print_warning(format!("--op-fail: '{name}' doesn't end with an operation such as _start or _monitor, so nothing fails"));
    }
    let source = args.source(socket)?;
    // A report has masked passwords, and must not be overwritten.
    let text = if args.in_place { source.read_text()? } else { source.read_text_or_bundle()? };
    let is_xml = !is_language(&text) && !is_lone_configuration(&text);
    if args.in_place && !is_xml {
        let reason = format_args!("--in-place would replace the text in {} by XML; use --save-output FILE", source.name());
        return Err(CommandError::new(status::USAGE, reason));
    }
    // The checks of the structure need the text again. Large documents aren't copied without need.
    let checked_text = if args.strict || args.output.verbose > 0 { text.clone() } else { String::new() };
    let mut cib = source.parse(text)?;
    if matches!(source, Source::RunningCluster { .. }) {
        pengine::careful::Policy::name_in(&mut cib);
    }
    // Nobody but a newer version knows the structure of a newer document.
    let has_known_structure = is_xml && !cib.is_too_new();
    if args.strict && has_known_structure {
        structure::refuse(&checked_text, &source.name())?;
    }
    let shows_ignored = args.output.verbose > 0 && has_known_structure;
    let mut chunks = if shows_ignored { structure::ignored(&checked_text, &source.name()) } else { Vec::new() };
    drop(checked_text);
    // Only a CIB may replace a CIB.
    let cibs = [&args.output.save_input, &args.output.save_output].into_iter().filter(|_| !is_xml);
    for output in [&args.output.save_graph, &args.output.save_dotfile].into_iter().chain(cibs).flatten() {
        source.refuse_as_output(output)?;
    }
    let mut files = OutputFiles::create(args)?;
    let options = args.session_options(source.may_be_sanitized());
    let failure = |error| CommandError::new(status::SOFTWARE, error);
    let (session, report) = if as_document {
        let (session, report) = simulate_report(cib, &options).map_err(failure)?;
        (session, Some(report))
    } else {
        (simulate_with(cib, &options, files.shortcuts(then == Then::Exit)).map_err(failure)?, None)
    };
    files.save(&session)?;
    let status = if session.complete { 0 } else { status::INCOMPLETE };
    chunks.extend(session.output);
    Ok(SimulationOutput { chunks, report, status })
}
