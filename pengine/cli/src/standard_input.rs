//! Decides whether standard input is meant for a command that names no file.
//!
//! It may just as well hold the rest of a piped script, or the list of a `while read` loop. So nothing is taken from it until that is
//! decided.

use std::fs::{self, File, Metadata};
use std::io::{self, Read as _, Seek as _};
use std::os::fd::AsFd as _;
use std::os::unix::fs::{FileExt as _, FileTypeExt as _, MetadataExt as _};
use std::os::unix::process::parent_id;
use std::path::Path;

use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::net::{RecvFlags, recv};
use rustix::pipe::{SpliceFlags, tee};

use super::output::print_warning;
use super::socket::daemon_socket;
use super::{CommandError, running_cluster, status};

/// How long an inherited pipe may be silent before the running cluster is taken. Under ssh it stays silent for ever.
const PATIENCE: Timespec = Timespec { tv_sec: 2, tv_nsec: 0 };
/// How much of the input is looked at.
const START_BYTES: usize = 4096;
const SHELLS: [&str; 9] = ["sh", "ash", "bash", "busybox", "dash", "fish", "ksh", "ksh93", "zsh"];

/// How this process has come by its standard input.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Origin {
    /// A shell has connected it to this command alone, as in `cibadmin --query | pengine check`.
    Pipeline,
    /// Another program has made it for this command.
    Program,
    /// The parent has the same input, or may have. It may be reading it, or just pass it on, as `sudo` and `timeout` do.
    Inherited,
}

impl Origin {
    fn of(input: &Metadata) -> Self {
        let parent = Path::new("/proc").join(parent_id().to_string());
        let is_own =
            fs::metadata(parent.join("fd/0")).is_ok_and(|other| (other.dev(), other.ino()) != (input.dev(), input.ino()));
        if !is_own {
            return Self::Inherited;
        }
        if is_shell(&parent) { Self::Pipeline } else { Self::Program }
    }
}

/// `process` is a folder of `/proc`.
fn is_shell(process: &Path) -> bool {
    let program = fs::read_link(process.join("exe")).unwrap_or_default();
    SHELLS.iter().any(|shell| program.ends_with(shell))
}

/// Whether a shell that has started this command has the same standard input, and may be reading its script or a list from it.
pub(super) fn is_shared_with_shell() -> io::Result<bool> {
    let mut input = File::from(io::stdin().as_fd().try_clone_to_owned()?);
    let metadata = input.metadata()?;
    // Nobody has read from such a file, so it is no script and no list.
    if metadata.file_type().is_char_device() || metadata.is_file() && input.stream_position()? == 0 {
        return Ok(false);
    }
    let mut ancestor = parent_id().cast_signed();
    // Wrappers such as sudo pass their input on. The search ends at a process with another input, or of another user.
    loop {
        let process = Path::new("/proc").join(ancestor.to_string());
        if !fs::metadata(process.join("fd/0")).is_ok_and(|other| (other.dev(), other.ino()) == (metadata.dev(), metadata.ino())) {
            return Ok(false);
        }
        if is_shell(&process) {
            return Ok(true);
        }
        ancestor = pengine_host::processes::parent_of(ancestor)?;
    }
}

/// Whether to read standard input instead of the running cluster. `socket` is the one that the command line names.
///
/// Fails if there is a text that may or may not be meant.
pub(super) fn is_meant(socket: Option<&Path>) -> Result<bool, CommandError> {
    let failure = |error| CommandError::new(status::UNREADABLE, format_args!("standard input: {error}"));
    let mut input = File::from(io::stdin().as_fd().try_clone_to_owned().map_err(failure)?);
    let metadata = input.metadata().map_err(failure)?;
    let origin = Origin::of(&metadata);
    if metadata.file_type().is_char_device() || socket.is_some() && origin != Origin::Pipeline && !metadata.is_file() {
        return Ok(false);
    }
    let has_daemon = socket.is_some() || daemon_socket(None).exists();
    // Nobody has read from such a file, so it is no script and no list.
    if metadata.is_file() && metadata.len() > 0 && input.stream_position().map_err(failure)? == 0 {
        return Ok(true);
    }
    let patience = (has_daemon && origin != Origin::Pipeline).then_some(&PATIENCE);
    if poll(&mut [PollFd::new(&input, PollFlags::IN)], patience) == Ok(0) {
        print_warning(
            "no data arrived on standard input, so this command uses the running cluster; to wait for standard input, pass '-' \
             as the file",
        );
        return Ok(false);
    }
    let start = peek(&mut input, &metadata).map_err(failure)?;
    if start.is_empty() {
        if has_daemon && origin == Origin::Pipeline {
            print_warning("standard input is empty, so this command uses the running cluster");
        }
        return Ok(!has_daemon);
    }
    let start = String::from_utf8_lossy(&start);
    // Without a cluster, a wrapper's input is the only one that can be meant.
    let is_for_this_command = origin != Origin::Inherited || !has_daemon && !running_cluster::may_be_pacemaker();
    if begins_cib(&start) || origin == Origin::Pipeline || is_for_this_command && !begins_with_call(&start) {
        return Ok(true);
    }
    if socket.is_some() {
        return Ok(false);
    }
    Err(CommandError::new(
        status::USAGE,
        "it is ambiguous what to read: standard input has text, but that may belong to the script or loop around this command. \
         Add -L to use the running cluster, or pass '-' as the file to read standard input",
    ))
}

/// The first bytes that are waiting. They stay there.
fn peek(input: &mut File, metadata: &Metadata) -> io::Result<Vec<u8>> {
    let mut start = vec![0; START_BYTES];
    let length = if metadata.file_type().is_fifo() {
        let (mut reader, writer) = io::pipe()?;
        tee(&*input, &writer, START_BYTES, SpliceFlags::empty())?;
        drop(writer);
        reader.read(&mut start)?
    } else if metadata.file_type().is_socket() {
        recv(&*input, &mut start[..], RecvFlags::PEEK)?.0
    } else {
        let position = input.stream_position()?;
        input.read_at(&mut start, position)?
    };
    start.truncate(length);
    Ok(start)
}

/// No script and no list begins like this.
fn begins_cib(start: &str) -> bool {
    let start = start.trim_start_matches('\u{feff}').trim_start();
    ["<cib", "<?xml", "<!--", "<configuration"].iter().any(|tag| start.starts_with(tag))
}

/// Whether the first command calls a program. The configuration language accepts such lines, so a script would pass for a configuration.
fn begins_with_call(start: &str) -> bool {
    let mut commands = start.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
    let program = commands.next().and_then(|line| line.split_whitespace().next());
    program.is_none_or(|program| ["crm", "pengine", "sudo"].contains(&program))
}
