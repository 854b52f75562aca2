//! `pengined --check-restart`: finds what would keep this program from continuing the running daemon, without changing anything.
//!
//! The node is fenced if the next daemon doesn't start, so this tries all that a changed option can make fail.

use std::fs::{self, File};
use std::io;
use std::net::{SocketAddr, TcpListener};
use std::os::unix::ffi::OsStrExt as _;
use std::path::PathBuf;

use clap::Parser as _;
use pengine::Cib;
use pengine_controller::rejection::PauseObstacle;

use crate::cli::{Cli, Options};
use crate::disk::Lock;
use crate::executor::{ExecutorSettings, running_memo};
use crate::mode::{Mode, ModeError};
use crate::observability::{Watchdog, WatchdogError};
use crate::server::{NoSuchGroup, check_groups};

/// Why a restart would be more than a pause.
#[derive(Debug, thiserror::Error)]
pub(crate) enum RestartObstacle {
    #[error(transparent)]
    Cluster(#[from] PauseObstacle),
    #[error(
        "the running daemon keeps no memo from which this one could continue. If it is older than 0.1.3, upgrade all nodes to \
         0.1.3 first. Otherwise make sure that /run has room, and that --state-dir is unchanged"
    )]
    NoMemo,
    #[error("the memo of the running daemon can't be read: {0}")]
    UnreadableMemo(io::Error),
    #[error("--node or --standalone has changed. That needs 'systemctl restart pengined', which stops or moves the services")]
    OtherNode,
    #[error(transparent)]
    Mode(#[from] ModeError),
    #[error(transparent)]
    Group(#[from] NoSuchGroup),
    #[error(transparent)]
    Watchdog(#[from] WatchdogError),
    #[error("the new daemon couldn't listen for metrics at {0}: {1}")]
    Metrics(SocketAddr, io::Error),
    #[error("the new daemon couldn't make its socket, because {} is no directory", .0.display())]
    Socket(PathBuf),
    #[error("the options of the running daemon can't be read: {0}")]
    RunningOptions(io::Error),
    #[error("the new daemon couldn't write its log to {}: {error}", path.display())]
    Log { path: PathBuf, error: io::Error },
}

/// All obstacles. `cib` is that of the running cluster.
pub(crate) fn obstacles(options: &Options, cib: &Cib, now_s: i64) -> Vec<RestartObstacle> {
    let mut found = match of_cluster(options, cib, now_s) {
        Ok(obstacles) => obstacles.into_iter().map(RestartObstacle::from).collect(),
        Err(obstacle) => vec![obstacle],
    };
    found.extend(check_groups(&options.server).err().map(RestartObstacle::from));
    // The daemon makes the directories that are missing.
    let above_socket = options.server.path.ancestors().skip(1).find(|path| path.exists());
    found.extend(above_socket.filter(|path| !path.is_dir()).map(|path| RestartObstacle::Socket(path.to_owned())));
    if let Some(device) = &options.watchdog {
        found.extend(Watchdog::find(device).err().map(RestartObstacle::from));
    }
    if let Some(address) = options.metrics {
        found.extend(try_metrics(options, address).err().map(|error| RestartObstacle::Metrics(address, error)));
    }
    if let Some(path) = &options.log.file {
        found.extend(try_log(path).err().map(|error| RestartObstacle::Log { path: path.clone(), error }));
    }
    found
}

fn of_cluster(options: &Options, cib: &Cib, now_s: i64) -> Result<Vec<PauseObstacle>, RestartObstacle> {
    let state = std::path::absolute(&options.state).map_err(RestartObstacle::UnreadableMemo)?;
    let memo = running_memo(&ExecutorSettings::of_daemon(&state, PathBuf::new())).map_err(RestartObstacle::UnreadableMemo)?;
    let memo = memo.ok_or(RestartObstacle::NoMemo)?;
    let has_other_name = match &options.given_name {
        Some(name) => name != memo.node(),
        None => running_options(options).map_err(RestartObstacle::RunningOptions)?.node.is_some(),
    };
    if has_other_name || memo.has_cluster() != (Mode::find(options)? == Mode::Cluster) {
        return Err(RestartObstacle::OtherNode);
    }
    Ok(memo.state.pause_obstacles(memo.node(), cib, now_s))
}

fn try_metrics(options: &Options, address: SocketAddr) -> io::Result<()> {
    match TcpListener::bind(address) {
        Err(error) if error.kind() == io::ErrorKind::AddrInUse && running_port(options)? == Some(address.port()) => Ok(()),
        bound => bound.map(drop),
    }
}

/// The port for metrics that the running daemon will give up.
fn running_port(options: &Options) -> io::Result<Option<u16>> {
    Ok(running_options(options)?.metrics.map(|address| address.port()))
}

fn running_options(options: &Options) -> io::Result<Cli> {
    let line = fs::read(format!("/proc/{}/cmdline", Lock::process(&options.state)?))?;
    let words = line.strip_suffix(&[0]).unwrap_or(&line).split(|&byte| byte == 0).map(std::ffi::OsStr::from_bytes);
    Cli::try_parse_from(words).map_err(io::Error::other)
}

/// Opens the log if it exists. Otherwise its folder must.
fn try_log(path: &std::path::Path) -> io::Result<()> {
    match File::options().append(true).open(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound && path.parent().is_some_and(std::path::Path::is_dir) => Ok(()),
        opened => opened.map(drop),
    }
}
