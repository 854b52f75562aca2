//! A background process that writes the state to a file again and again.

use std::ffi::OsString;
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::{Command, Stdio};
use std::thread::sleep;

use pengine_control::SOCKET_VARIABLE;

use super::{Monitor, MonitorError, Source, Way, write};

/// The option that marks the background process.
const MARK: &str = "--in-background";

/// Starts the background process, and writes its process id to the given file.
pub(super) fn begin<M: Monitor>(
    way: Way<'_>,
    pid_file: Option<&Path>,
    words: &[OsString],
    source: &Source,
) -> Result<String, MonitorError> {
    if way.output.is_none() {
        return Err(MonitorError::Usage("--daemonize needs a file to write to; name it with --output-to".to_owned()));
    }
    let failed = |error| MonitorError::System { what: "can't start a process in the background".to_owned(), error };
    let mut process = Command::new(std::env::current_exe().map_err(failed)?);
    process.arg0(M::command().get_name()).args(words.iter().skip(1)).arg(MARK).env(SOCKET_VARIABLE, &source.socket);
    // With its own process group, the background process survives the end of the program that started it.
    process.process_group(0).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    let child = process.spawn().map_err(failed)?;
    if let Some(path) = pid_file {
        write(path, &format!("{}\n", child.id()))?;
    }
    Ok(String::new())
}

/// Writes the state until the process is ended.
pub(super) fn write_always<M: Monitor>(way: Way<'_>, view: &M::View, source: &Source) -> Result<String, MonitorError> {
    let Some(path) = way.output else { return Ok(String::new()) };
    loop {
        let text = match source.text::<M>(view) {
            // Without this notice, the old state in the file would look like the present one.
            Err(error) => M::notice(view, &error.to_string()),
            shown => shown?,
        };
        write(path, &text)?;
        sleep(way.interval);
    }
}
