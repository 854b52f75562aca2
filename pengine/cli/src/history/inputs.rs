//! Finds and reads the inputs that schedulers saved.

use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::time::UNIX_EPOCH;

use pengine::simulate::{EffectiveTime, TimeSource};
use pengine::{Cib, Settings};
use pengine_host::files::ReadError;
use pengine_host::pacemaker::{DAEMON_INPUTS, FoundInput, Report, SAVED_INPUTS, action_logs, newest_inputs};

use super::super::input::Source;
use super::super::live::other_inputs::{OtherInputs, other_inputs, present_cib};
use super::super::output::print_warning;
use super::super::pasted::ForeignText;
use super::super::socket::{SocketArg, user_state_folder};
use super::super::{CommandError, real_now, status};

/// How many inputs before and after the wanted ones are read. They may show a change during maintenance, and what became of a plan.
const CONTEXT: usize = 100;

/// By how many seconds the time of a file may differ from that of its decision.
const WRITING_TIME: u64 = 60;

/// What `crm_report` and `hb_report` put in the place of a password.
const MASKED_VALUE: &str = "value=\"****";

/// What a command can't do without.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Required {
    Inputs,
    /// A node that never was the coordinator has an action log, but no inputs.
    InputsOrLogs,
}

impl Required {
    fn is_in(self, report: &Report) -> bool {
        !report.inputs.is_empty() || self == Self::InputsOrLogs && !report.action_logs.is_empty()
    }
}

/// Lists the inputs and the action logs of a folder or report, or else of this machine's cluster. Those far from a span of time may be
/// missing.
pub(super) fn find(
    path: Option<&Path>,
    socket: &SocketArg,
    since: Option<i64>,
    until: Option<i64>,
    required: Required,
) -> Result<Report, CommandError> {
    let Some(path) = path else { return of_this_cluster(socket, since, until, required) };
    let mut report = Report::read(path).map_err(|error| unreadable(path, &error))?;
    let mut problems: Vec<CommandError> = report.unreadable.iter().map(|(path, error)| unreadable(path, error)).collect();
    let fatal = (!required.is_in(&report)).then(|| {
        let last = problems.pop();
        refusal_of_log(path).or(last).unwrap_or_else(|| has_no_inputs(path))
    });
    problems.iter().for_each(|problem| print_warning(&problem.message));
    report.inputs = near(report.inputs, since, until);
    fatal.map_or(Ok(report), Err)
}

/// The CIB of this machine's daemon, unless a path names other inputs. The daemon saves no input when it has nothing to do, so only
/// this shows how its last transition ended.
pub(super) fn present(path: Option<&Path>, socket: &SocketArg) -> Option<Cib> {
    let found = if path.is_some() { Ok(None) } else { present_cib(socket) };
    found.unwrap_or_else(|error| {
        print_warning(format!(
            "the outcome of the last transition is unknown, because the daemon can't be queried: {}",
            error.message
        ));
        None
    })
}

fn has_no_inputs(path: &Path) -> CommandError {
    let advice = "Only the coordinator (DC) saves them. If this is a support bundle, it has only the inputs from the period \
        that it covers";
    CommandError::new(
        status::CANNOT_CREATE,
        format_args!("{} has no saved inputs of the scheduler (pe-*.gz or pe-*.bz2). {advice}", path.display()),
    )
}

/// Those of the scheduler that saved the newest one on this machine, and those that its daemon gets from the other nodes.
fn of_this_cluster(
    socket: &SocketArg,
    since: Option<i64>,
    until: Option<i64>,
    required: Required,
) -> Result<Report, CommandError> {
    let report = if is_for_another_user() {
        with_logs(socket, since, until)?
    } else {
        with_own(socket, of_other_nodes(socket, since, until), since, until)?
    };
    if !required.is_in(&report) {
        let reason = "there are no saved scheduler inputs on this machine; use --dir to specify a directory or a report \
         that contains some";
        return Err(CommandError::new(status::CANNOT_CREATE, reason));
    }
    Ok(report)
}

/// The same for a caller that needs only the action logs. These overlap, so it needs no warning about a missing node.
pub(super) fn with_logs(socket: &SocketArg, since: Option<i64>, until: Option<i64>) -> Result<Report, CommandError> {
    with_own(socket, other_inputs(socket, since, until)?.unwrap_or_default(), since, until)
}

/// Only the daemon knows what the user in `CIB_user` may see, so root must not read the files for that user (IPC-6).
fn is_for_another_user() -> bool {
    std::env::var_os(pengine_control::USER_VARIABLE).is_some_and(|user| !user.is_empty() && user != "root" && user != "hacluster")
}

fn with_own(socket: &SocketArg, others: OtherInputs, since: Option<i64>, until: Option<i64>) -> Result<Report, CommandError> {
    let own = user_state_folder().map(|state| state.join("pengine/inputs"));
    let OtherInputs { mut report, are_all, .. } = others;
    report.unreadable.iter().for_each(|(path, error)| print_warning(unreadable(path, error).message));
    if are_all && !report.inputs.is_empty() || is_for_another_user() {
        return Ok(report);
    }
    // After a takeover, Pacemaker's inputs may be the newest here. They don't belong among those of other daemons.
    let of_pacemaker = report.inputs.is_empty().then_some(SAVED_INPUTS);
    let folders: Vec<PathBuf> = match pengine_host::daemon::directories(&socket.path()) {
        Some(daemon) if daemon.inputs != Path::new(DAEMON_INPUTS) => vec![daemon.inputs],
        _ => of_pacemaker.into_iter().chain([DAEMON_INPUTS]).map(PathBuf::from).chain(own).collect(),
    };
    let found = newest_inputs(&folders).map_err(|refused| unreadable(&refused.folder, &refused.error))?;
    report.inputs.splice(..0, near(Report::from(found).inputs, since, until));
    for folder in &folders {
        match action_logs(folder) {
            Ok(logs) => drop(report.action_logs.splice(..0, logs)),
            Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::PermissionDenied) => {}
            Err(error) => print_warning(unreadable(folder, &error).message),
        }
    }
    Ok(report)
}

/// Says what is missing, because the history of the other nodes is still worth showing.
fn of_other_nodes(socket: &SocketArg, since: Option<i64>, until: Option<i64>) -> OtherInputs {
    let found = other_inputs(socket, since, until).unwrap_or_else(|error| {
        print_warning(format_args!(
            "only the transitions that this node planned are shown, because the other nodes can't be queried: {}",
            error.message
        ));
        None
    });
    let found = found.unwrap_or_default();
    for node in &found.missing {
        let why = if node.online { "doesn't answer" } else { "is offline" };
        print_warning(format_args!("{} {why}, so any transitions that it planned as coordinator (DC) are missing", node.name));
    }
    for node in &found.shortened {
        print_warning(format_args!("{node} has sent only its newest inputs; use --until to see older ones"));
    }
    found
}

/// The error for a file that is a log. A file that can't be read as a text is none.
fn refusal_of_log(path: &Path) -> Option<CommandError> {
    let text = path.is_file().then(|| pengine_host::files::read(path).ok())??;
    ForeignText::of(&text).filter(|&kind| kind == ForeignText::Log).map(|log| Source::of(path).foreign_failure(log, &text))
}

fn unreadable(path: &Path, error: &io::Error) -> CommandError {
    let is_refused = error.kind() == ErrorKind::PermissionDenied && path.is_dir();
    let advice = if is_refused { "; saved inputs can contain passwords, so run this command as root" } else { "" };
    CommandError::new(status::UNREADABLE, format_args!("{}: {error}{advice}", path.display()))
}

/// Leaves out the inputs that are far from a span of time, so that they needn't be read.
pub(super) fn near(mut inputs: Vec<FoundInput>, since: Option<i64>, until: Option<i64>) -> Vec<FoundInput> {
    if since.or(until).is_none() || inputs.len() <= CONTEXT || !have_true_times(&inputs) {
        return inputs;
    }
    let mut times: Vec<Option<i64>> = inputs.iter().map(file_time).collect();
    times.sort_unstable();
    let first = times.partition_point(|time| *time < since).saturating_sub(CONTEXT);
    let last = until.map(|until| times.partition_point(|time| *time <= Some(until)) + CONTEXT).and_then(|last| times.get(last));
    inputs.retain(|input| Some(&file_time(input)) >= times.get(first) && last.is_none_or(|last| file_time(input) <= *last));
    inputs
}

/// Whether the files have the times of their decisions. Copies often don't. The oldest and the newest file of one folder tell.
fn have_true_times(inputs: &[FoundInput]) -> bool {
    let is_true = |input: &FoundInput| {
        read(input).is_ok_and(|read| file_time(input).is_some_and(|time| time.abs_diff(read.settings.now) <= WRITING_TIME))
    };
    let ends = [inputs.iter().min_by_key(|input| input.modified), inputs.iter().max_by_key(|input| input.modified)];
    is_one_folder(inputs.iter()) && ends.into_iter().flatten().all(is_true)
}

pub(super) fn is_one_folder<'i>(inputs: impl Iterator<Item = &'i FoundInput>) -> bool {
    let mut folders = inputs.map(|found| found.input.path.parent());
    folders.next().is_none_or(|first| folders.all(|folder| folder == first))
}

/// When the file of an input was written, in seconds since the epoch.
pub(super) fn file_time(input: &FoundInput) -> Option<i64> {
    i64::try_from(input.modified?.duration_since(UNIX_EPOCH).ok()?.as_secs()).ok()
}

/// What a saved input has.
pub(super) struct Content {
    pub cib: Cib,
    pub settings: Settings,
    /// Pacemaker notes the time in the input. Older versions didn't, and the time of the file has to do.
    pub has_time: bool,
}

/// Why an input can't be used.
pub(super) struct Unusable {
    pub error: CommandError,
    pub is_too_large: bool,
}

/// Reads a saved input.
pub(super) fn read(found: &FoundInput) -> Result<Content, Unusable> {
    let text = text(found)?;
    // With masked passwords, each resource that has one would seem to need a restart.
    let sanitized = text.contains(MASKED_VALUE);
    let cib = Source::File(found.input.path.clone()).parse(text).map_err(|error| Unusable { error, is_too_large: false })?;
    let time = EffectiveTime::of(&cib, None, file_time(found).unwrap_or_else(real_now));
    let settings = Settings { now: time.now, sanitized, ..Settings::default() };
    Ok(Content { cib, settings, has_time: time.source == TimeSource::Recorded })
}

/// Reads the text of a saved input.
pub(super) fn text(found: &FoundInput) -> Result<String, Unusable> {
    found.text().map_err(|error| Unusable {
        is_too_large: matches!(&error, ReadError::Io(error) if error.kind() == ErrorKind::FileTooLarge),
        error: CommandError::new(status::UNREADABLE, format_args!("{}: {error}", found.input.path.display())),
    })
}
