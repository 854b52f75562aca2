//! Starts, signals and stops the server's processes. Nothing here needs SQL, free space or the cluster.

use std::fs::{self, File, OpenOptions};
use std::io::{Read as _, Seek as _, SeekFrom};
use std::os::unix::fs::MetadataExt as _;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use rustix::io::Errno;
use rustix::process::{Pid, Signal, kill_process};

use super::control::{Control, Phase};
use crate::clock::{Moment, wait_until};
use crate::error::{AtPath, Error, Result};
use crate::files;
use crate::instance::Instance;

/// How long a server may take to write its PID file, and to end after SIGQUIT.
const REACTION_TIME: Duration = Duration::from_secs(2);
/// How long a primary that has written its last checkpoint may wait for its replicas and its archive. A frozen replica never answers.
const LAST_WORDS_TIME: Duration = Duration::from_secs(2);
const LAUNCHED_IN: &str = "launched-in";
/// How much of the log's end may have the cause of an exit.
const LOG_TAIL: u64 = 16 << 10;

/// A running server, as its PID file describes it.
#[derive(Debug, Clone)]
pub(crate) struct Postmaster {
    pid: Pid,
    pub(crate) port: String,
    /// The directory of its socket. It is empty early in the start.
    pub(crate) socket: String,
    /// It has begun its recovery, or is further. Before that, it would miss a request for a promotion.
    pub(crate) is_set_up: bool,
    /// It accepts sessions.
    pub(crate) is_ready: bool,
}

/// Tells the server's processes from others. After a boot, the number in a PID file may belong to any program.
struct Owner {
    datadir: PathBuf,
    /// The device and inode of the directory in which the server was started. Somebody may have moved it since.
    launched_in: Option<String>,
}

fn identity_of(directory: &Path) -> std::io::Result<String> {
    fs::metadata(directory).map(|found| format!("{} {}", found.dev(), found.ino()))
}

impl Owner {
    fn of(instance: &Instance) -> Result<Self> {
        // A stop must also work if the directory can't be reached any more.
        let datadir = fs::canonicalize(&instance.datadir).unwrap_or_else(|_| instance.datadir.clone());
        let path = instance.run_path(LAUNCHED_IN);
        Ok(Self { datadir, launched_in: fs::read_to_string(&path).if_present(&path)? })
    }

    /// A process that can't be looked at has ended, or belongs to another user.
    fn owns(&self, pid: Pid) -> bool {
        let process = PathBuf::from(format!("/proc/{}", pid.as_raw_nonzero()));
        let is_here = |path: PathBuf| Path::new(path.to_string_lossy().trim_end_matches(" (deleted)")) == self.datadir;
        let directory = process.join("cwd");
        let is_moved = || identity_of(&directory).is_ok_and(|identity| self.launched_in == Some(identity));
        (fs::read_link(&directory).is_ok_and(is_here) || is_moved())
            && fs::read_to_string(process.join("comm")).is_ok_and(|name| ["postgres", "postmaster"].contains(&name.trim()))
    }

    fn processes(&self) -> Result<Vec<Pid>> {
        let names = files::names(Path::new("/proc"))?;
        Ok(names.iter().filter_map(|name| Pid::from_raw(name.parse().ok()?)).filter(|&pid| self.owns(pid)).collect())
    }
}

fn send(pid: Pid, signal: Signal) -> Result<()> {
    match kill_process(pid, signal) {
        Err(Errno::SRCH) => Ok(()),
        result => result.at(Path::new(&format!("/proc/{}", pid.as_raw_nonzero()))),
    }
}

impl Postmaster {
    pub(crate) fn find(instance: &Instance) -> Result<Option<Self>> {
        let path = instance.pid_file();
        let text = fs::read(&path).if_present(&path)?.unwrap_or_default();
        let text = String::from_utf8_lossy(&text);
        let line = |number: usize| text.lines().nth(number).unwrap_or_default().trim().to_owned();
        let owner = Owner::of(instance)?;
        let pid = line(0).parse().ok().filter(|&pid| pid > 0).and_then(Pid::from_raw).filter(|&pid| owner.owns(pid));
        Ok(pid.map(|pid| Self {
            pid,
            port: line(3),
            socket: line(4),
            is_set_up: !line(7).is_empty(),
            is_ready: line(7) == "ready",
        }))
    }

    pub(crate) fn reload(&self) -> Result<()> {
        send(self.pid, Signal::HUP)
    }

    /// Asks for a promotion. `pg_ctl` would refuse that during a crash recovery.
    pub(crate) fn promote(&self, instance: &Instance) -> Result<()> {
        let path = instance.datadir.join("promote");
        File::create(&path).at(&path)?;
        send(self.pid, Signal::USR1)
    }
}

/// Whether any process of the server is there.
pub(crate) fn any_runs(instance: &Instance) -> Result<bool> {
    Ok(!Owner::of(instance)?.processes()?.is_empty())
}

/// Starts a server, and returns when it can be found by its PID file. None of its processes may run.
pub(crate) fn launch(instance: &Instance, command: &mut Command) -> Result<()> {
    files::remove(&instance.pid_file())?;
    files::replace(&instance.run_path(LAUNCHED_IN), identity_of(&instance.datadir).at(&instance.datadir)?)?;
    let path = &instance.logfile;
    let log = OpenOptions::new().append(true).create(true).open(path).at(path)?;
    // The daemon kills the process group of a cancelled monitor.
    command.current_dir(&instance.datadir).process_group(0).stdin(Stdio::null()).stdout(log.try_clone().at(path)?).stderr(log);
    let mut child = command.spawn().at(&instance.bindir)?;
    wait_until(REACTION_TIME, || match child.try_wait().at(&instance.bindir)? {
        Some(_) => Err(ended(instance)),
        None => Ok(Postmaster::find(instance)?.is_some()),
    })
    .map(drop)
}

/// Ends all processes of the server. It gets `grace` for a clean shutdown.
pub(crate) fn stop(instance: &Instance, grace: Duration, deadline: Moment) -> Result<()> {
    let owner = Owner::of(instance)?;
    // If the PID file can't be read, the processes are killed all the same.
    if let Ok(Some(Postmaster { pid, .. })) = Postmaster::find(instance) {
        if !grace.is_zero() {
            send(pid, Signal::INT)?;
            let (begin, mut limit) = (Moment::now(), Moment::after(grace));
            wait_until(grace, || {
                let is_slow = begin.elapsed() > Duration::from_millis(500) && limit.remaining() > LAST_WORDS_TIME;
                if is_slow && Control::read(instance).is_ok_and(|control| control.phase == Phase::ShutDown) {
                    limit = Moment::after(LAST_WORDS_TIME);
                }
                Ok(!owner.owns(pid) || limit.is_past())
            })?;
        }
        if owner.owns(pid) {
            send(pid, Signal::QUIT)?;
            wait_until(REACTION_TIME.min(deadline.remaining() / 2), || Ok(!owner.owns(pid)))?;
        }
    }
    let mut left = Vec::new();
    wait_until(deadline.remaining(), || {
        left = owner.processes()?;
        left.iter().try_for_each(|&pid| send(pid, Signal::KILL))?;
        Ok(left.is_empty())
    })?;
    if !left.is_empty() {
        return Err(Error::Unstoppable(left.iter().map(|pid| pid.as_raw_nonzero().get()).collect()));
    }
    files::remove(&instance.run_path(LAUNCHED_IN))
}

/// The error for a server that has ended, with the cause from its log.
pub(crate) fn ended(instance: &Instance) -> Error {
    let log = instance.logfile.display();
    Error::ServerEnded(match last_complaint(&instance.logfile) {
        Ok(Some(complaint)) => format!("{complaint} (from {log})"),
        Ok(None) => format!("{log} names no cause, as after a kill"),
        Err(error) => error.to_string(),
    })
}

/// The worst and latest message since the server's last start, without its time.
fn last_complaint(log: &Path) -> Result<Option<String>> {
    let (mut file, mut tail) = (File::open(log).at(log)?, Vec::new());
    let length = file.seek(SeekFrom::End(0)).at(log)?;
    file.seek(SeekFrom::Start(length.saturating_sub(LOG_TAIL))).and_then(|_| file.read_to_end(&mut tail)).at(log)?;
    let tail = String::from_utf8_lossy(&tail);
    let latest = tail.rsplit("starting PostgreSQL").next().unwrap_or_default();
    // Sessions and WAL receivers say this whether or not their server is in trouble.
    let asides = ["the database system is", "terminating ", "connection to client", "the primary server", "from WAL stream"];
    let is_consequence = |line: &&str| asides.iter().any(|aside| line.contains(aside));
    // On a primary that is up, a fatal error ends only a session.
    let levels = ["PANIC:  ", "was terminated by ", "FATAL:  "];
    for level in if latest.contains("is ready to accept connections") { &levels[..2] } else { &levels } {
        if let Some((_, message)) =
            latest.lines().rev().filter(|line| !is_consequence(line)).find_map(|line| line.split_once(level))
        {
            return Ok(Some(message.to_owned()));
        }
    }
    Ok(None)
}
