//! Shadow mode: Pacemaker's own scheduler decides, and a second process compares its plans with the engine's.
//!
//! The first process becomes the original program, so `pacemakerd` has nothing of ours to deal with. The second one, the watcher, only
//! reads the inputs that the original saves.

mod comparing;
mod new_inputs;

use std::ffi::OsString;
use std::fs::File;
use std::io;
use std::os::unix::process::CommandExt as _;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use pengine_host::pacemaker::{SavedInput, output};
use rustix::fs::{FlockOperation, flock};
use rustix::process::{Pid, nice, setsid};

pub use self::comparing::compare_file;
use self::new_inputs::NewInputs;
use crate::arguments::ServiceOptions;
use crate::log::{Level, log};
use crate::record::{RecordFile, ShadowRecord, Verdict};

/// The watcher holds a lock on this file.
pub const LOCK: &str = "pengine-shadow.lock";

const OWN_PROGRAM: &str = "/proc/self/exe";

/// How long the comparison of one input may take. Nobody waits for it.
const TIME_LIMIT: Duration = Duration::from_secs(300);

/// Starts a watcher that doesn't belong to this process, which will become Pacemaker's own scheduler.
pub fn start_watcher(options: &ServiceOptions) -> io::Result<()> {
    let mut command = Command::new(OWN_PROGRAM);
    command.arg0("pengine-schedulerd").args(options.to_arguments());
    command.args(["watch", "--scheduler"]).arg(std::process::id().to_string());
    // This process only starts the watcher and ends. So the watcher becomes a child of the system's first process.
    let status = command.stdin(Stdio::null()).status()?;
    if status.success() { Ok(()) } else { Err(io::Error::other(status.to_string())) }
}

/// Starts the watcher as a process on its own.
pub fn detach(scheduler: i32, options: &ServiceOptions) -> io::Result<()> {
    let mut command = Command::new(OWN_PROGRAM);
    command.arg0("pengine-schedulerd").args(options.to_arguments());
    command.args(["watch", "--detached", "--scheduler"]).arg(scheduler.to_string());
    command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    command.spawn().map(drop)
}

/// Compares each new input until the scheduler has ended.
pub fn watch(scheduler: i32, options: &ServiceOptions) -> io::Result<()> {
    // It may lead a session already.
    let _ = setsid();
    // The cluster needs the processor more.
    let _ = nice(19);
    let Some(scheduler) = Pid::from_raw(scheduler) else { return Err(io::ErrorKind::InvalidInput.into()) };
    let mut inputs = NewInputs::watch(&options.folder, scheduler)?;
    // The watcher of the last scheduler finishes first.
    let lock = File::create(options.run_folder.join(LOCK))?;
    flock(&lock, FlockOperation::LockExclusive)?;
    log(Level::Notice, "pengine compares its plans with those of Pacemaker's scheduler");
    let file = RecordFile::of_shadow(&options.run_folder);
    while let Some(input) = inputs.next()? {
        let verdict = compare_in_process(&input, options);
        report(&input, &verdict);
        let mut record: ShadowRecord = file.read();
        record.add(&input.path, &verdict);
        // Without the file, `status` knows less.
        let _ = file.write(&record);
    }
    Ok(())
}

/// Compares in another process, which may crash.
fn compare_in_process(input: &SavedInput, options: &ServiceOptions) -> Verdict {
    let mut command = Command::new(OWN_PROGRAM);
    let arguments: [OsString; 2] = ["compare".into(), input.path.clone().into()];
    command.arg0("pengine-schedulerd").args(options.to_arguments()).args(arguments).env("RUST_BACKTRACE", "0");
    let output = match output(&mut command, TIME_LIMIT) {
        Ok(output) => output,
        Err(error) => return Verdict::Failed(error.to_string()),
    };
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| {
        let words = String::from_utf8_lossy(&output.stderr);
        Verdict::Failed(format!("{}: {}", output.status, words.lines().next().unwrap_or_default()))
    })
}

fn report(input: &SavedInput, verdict: &Verdict) {
    let name = name_of(&input.path);
    match verdict {
        Verdict::Agrees => log(Level::Notice, format_args!("pengine agrees with the plan for {name}")),
        Verdict::Differs(differences) => {
            log(Level::Warning, format_args!("pengine has another plan for {name}: {}", differences.join("; ")));
        }
        Verdict::Failed(reason) => log(Level::Warning, format_args!("pengine can't compare the plan for {name}: {reason}")),
    }
}

fn name_of(path: &Path) -> String {
    path.file_name().unwrap_or(path.as_os_str()).to_string_lossy().into_owned()
}
