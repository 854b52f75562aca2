//! A small process between the daemon and an agent, which records the agent's exit status even if the daemon crashes (NODE-54).
//!
//! Only a parent learns an exit status. The keeper is the daemon's own program, so the agent gets exactly the environment, streams
//! and process group that it would get without it. Its standard input is a socket: the daemon sends one [`Order`], and the keeper
//! sends [`Note`]s, which it also appends to a file.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs::File;
use std::io::{self, BufRead as _, BufReader, Read as _, Write as _};
use std::os::fd::AsFd as _;
use std::os::unix::net::UnixStream;
use std::os::unix::process::{CommandExt as _, ExitStatusExt as _};
use std::process::{Command, Stdio};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;

use serde::{Deserialize, Serialize};

use super::process::{DRAIN, Tail};
use super::process_tree::Process;

/// The argument that makes the daemon's program a keeper.
pub(crate) const ARGUMENT: &str = "--keep-agent";

/// What a keeper has to run. None of it is on its command line, where agents that search for processes would find it.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Order {
    pub(super) program: OsString,
    pub(super) arguments: Vec<String>,
    pub(super) environment: BTreeMap<String, OsString>,
    /// The file for the notes.
    pub(super) record: OsString,
}

/// A line that a keeper writes.
#[derive(Debug, Serialize, Deserialize)]
pub(super) enum Note {
    /// By the daemon: the operation begins without a keeper.
    Unkept,
    /// The keeper is about to start the agent.
    Keeper(Process),
    Agent(Process),
    End(End),
}

/// How an agent has ended.
#[derive(Debug, Serialize, Deserialize)]
pub(super) enum End {
    /// It could not be started, with this error of the system.
    NotStarted(i32),
    /// The texts have what it wrote after the daemon's crash.
    Exited {
        status: i32,
        stdout: String,
        stderr: String,
    },
    Killed {
        signal: i32,
    },
}

/// Runs the agent that the daemon orders.
pub(crate) fn keep_agent() -> io::Result<()> {
    let daemon = UnixStream::from(io::stdin().as_fd().try_clone_to_owned()?);
    let mut line = String::new();
    BufReader::new(&daemon).read_line(&mut line)?;
    let order: Order = serde_json::from_str(&line)?;
    let record = File::options().append(true).open(&order.record).ok();
    let note = |note: Note| {
        let line = format!("{}\n", serde_json::json!(note));
        // The disk may be full, and the daemon may be gone. Either of the two is enough.
        let _ = record.as_ref().map(|mut record| record.write_all(line.as_bytes()));
        let _ = (&daemon).write_all(line.as_bytes());
    };
    // The next daemon takes an empty record for an operation that never began. So the agent starts only if this daemon has outlived
    // the first note. After a crash, the record's path may even belong to another call.
    if has_ended(&daemon)? {
        return Ok(());
    }
    note(Note::Keeper(Process::with_id(std::process::id())));
    if has_ended(&daemon)? {
        return record.as_ref().map_or(Ok(()), |record| record.set_len(0));
    }
    let streams = [1, 2].map(|stream| read_after_crash(stream, &daemon));
    let mut command = Command::new(&order.program);
    command.args(&order.arguments).env_clear().envs(&order.environment).stdin(Stdio::null()).process_group(0);
    let mut agent = match command.spawn() {
        Ok(agent) => agent,
        Err(error) => {
            note(Note::End(End::NotStarted(error.raw_os_error().unwrap_or(rustix::io::Errno::INVAL.raw_os_error()))));
            return Ok(());
        }
    };
    note(Note::Agent(Process::with_id(agent.id())));
    let status = agent.wait()?;
    if streams.iter().any(|tail| tail.lock().is_ok_and(|tail| tail.is_some())) {
        thread::sleep(DRAIN);
    }
    let text = |tail: Arc<Mutex<Option<Tail>>>| tail.lock().unwrap_or_else(PoisonError::into_inner).take().map(Tail::text);
    let [stdout, stderr] = streams.map(|tail| text(tail).unwrap_or_default());
    note(Note::End(match status.code() {
        Some(status) => End::Exited { status, stdout, stderr },
        None => End::Killed { signal: status.signal().unwrap_or_default() },
    }));
    Ok(())
}

/// Whether the daemon has closed its end of the socket.
fn has_ended(mut daemon: &UnixStream) -> io::Result<bool> {
    daemon.set_nonblocking(true)?;
    let is_open = daemon.read(&mut [0]).is_err_and(|error| error.kind() == io::ErrorKind::WouldBlock);
    daemon.set_nonblocking(false)?;
    Ok(!is_open)
}

/// Reads one of the pipes to the daemon when the daemon is gone. Without a reader, the agent would die of its next line of output.
fn read_after_crash(stream: u8, daemon: &UnixStream) -> Arc<Mutex<Option<Tail>>> {
    let tail = Arc::new(Mutex::new(None));
    if let (Ok(mut pipe), Ok(mut daemon)) = (File::open(format!("/proc/self/fd/{stream}")), daemon.try_clone()) {
        let tail = Arc::clone(&tail);
        let add =
            move |piece: &[u8]| tail.lock().unwrap_or_else(PoisonError::into_inner).get_or_insert_with(Tail::default).add(piece);
        // The agent can run without this thread.
        let _ = thread::Builder::new().spawn(move || {
            // The daemon sends nothing more, so this returns at its end.
            let _ = daemon.read_to_end(&mut Vec::new());
            add(&[]);
            let mut piece = vec![0; 8 * 1024];
            while let Ok(length @ 1..) = pipe.read(&mut piece) {
                add(&piece[..length]);
            }
        });
    }
    tail
}
