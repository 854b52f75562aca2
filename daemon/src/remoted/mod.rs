//! `pengine-remoted`: calls agents on a remote, guest or bundle node, as its host says. It speaks the protocol of Pacemaker's
//! `pacemaker-remoted` (chapter 19), and decides nothing.

mod first_process;
mod hosts;
mod listener;
mod operations;
mod service;

use std::ffi::OsString;
use std::io;
use std::path::PathBuf;
use std::process::ExitCode;

use clap::{ArgAction, CommandFactory, Parser};
use listener::Listener;
use pengine_control::exit_status;
use service::Service;
use tracing::info;

use crate::disk::{Lock, LockError};
use crate::executor::{Executor, ExecutorSettings, READER_ARGUMENT, read_service_files, running_program};
use crate::inbox::Inbox;
use crate::observability::{LogFormat, LogTarget, Logging, Notifier, Signals};
use crate::remote::protocol::{PORT_VARIABLE, USUAL_PORT};
use crate::remote::tls::{Key, KeyError, KeyFiles};
use crate::server::{Server, ServerError, ServerSettings};
use crate::usage;

/// Runs resources on a machine or in a container that is no member of corosync, as a cluster of pengined tells it
///
/// It needs the cluster's key, and no configuration. At SIGTERM it waits until the cluster has stopped its resources.
#[derive(Debug, Parser)]
#[command(name = "pengine-remoted", version)]
struct Cli {
    /// The TCP port to listen on [default: $PCMK_remote_port, or 3121]
    #[arg(short, long)]
    port: Option<u16>,
    /// The IP address or host name to listen on [default: $PCMK_remote_address, or all]
    #[arg(long)]
    address: Option<String>,
    /// The file with the cluster's key [default: $PCMK_authkey_location, or /etc/pacemaker/authkey, or /etc/corosync/authkey]
    #[arg(long, value_name = "FILE")]
    key: Option<PathBuf>,
    /// The directory for the tools and the state of agents
    #[arg(long, value_name = "DIRECTORY", default_value = "/var/lib/pengine")]
    state_dir: PathBuf,
    /// The socket for the tools that agents call
    #[arg(long, value_name = "PATH", default_value = pengine_control::DEFAULT_SOCKET)]
    socket: PathBuf,
    /// A further root of OCF agents, which is searched first
    #[arg(long, value_name = "DIRECTORY")]
    agent_root: Vec<PathBuf>,
    /// Log more
    #[arg(short, long, action = ArgAction::Count)]
    verbose: u8,
    /// Print the manual page
    #[arg(long, hide = true)]
    manual: bool,
    /// The first process of a container has started it
    #[arg(long, hide = true)]
    in_container: bool,
}

/// Why the daemon can't start.
#[derive(Debug, thiserror::Error)]
enum StartError {
    #[error("{name} is '{value}', which is no {what}")]
    Variable { name: &'static str, value: String, what: &'static str },
    #[error(transparent)]
    Key(#[from] KeyError),
    #[error(transparent)]
    Lock(#[from] LockError),
    #[error(transparent)]
    Server(#[from] ServerError),
    #[error("can't listen on '{0}', because that name can't be resolved: {1}")]
    Address(String, io::Error),
    #[error("can't listen on port {0}: {1}. Is pacemaker-remoted or another pengine-remoted running?")]
    Port(u16, io::Error),
    #[error("{0}: {1}")]
    Io(&'static str, io::Error),
}

fn io_error(what: &'static str) -> impl FnOnce(io::Error) -> StartError {
    move |source| StartError::Io(what, source)
}

/// Runs the daemon with a command line.
pub fn run(words: &[OsString]) -> ExitCode {
    if matches!(words, [_, word] if word == READER_ARGUMENT) {
        return if read_service_files().is_ok() { ExitCode::SUCCESS } else { ExitCode::FAILURE };
    }
    let cli = match Cli::try_parse_from(words) {
        Ok(cli) => cli,
        Err(error) => return usage::report(&error),
    };
    run_parsed(&cli, words).unwrap_or_else(|error| {
        eprintln!("pengine-remoted: {error}");
        ExitCode::from(exit_status::FAILED)
    })
}

fn run_parsed(cli: &Cli, words: &[OsString]) -> Result<ExitCode, StartError> {
    if cli.manual {
        clap_mangen::Man::new(Cli::command()).section("8").render(&mut io::stdout()).map_err(io_error("can't write"))?;
        return Ok(ExitCode::SUCCESS);
    }
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().map_err(io_error("can't begin"))?;
    let ended = runtime.block_on(async {
        if std::process::id() == 1 {
            return first_process::run(words).await.map_err(io_error("can't act as the first process"));
        }
        serve(cli).await.map(|()| ExitCode::SUCCESS)
    });
    runtime.shutdown_background();
    ended
}

/// The value of one of Pacemaker's variables, if it is set.
fn variable<T: std::str::FromStr>(name: &'static str, what: &'static str) -> Result<Option<T>, StartError> {
    let value = std::env::var(name).ok().filter(|value| !value.is_empty());
    value.map(|value| value.parse().map_err(|_| StartError::Variable { name, value, what })).transpose()
}

async fn serve(cli: &Cli) -> Result<(), StartError> {
    let signals = Signals::listen().map_err(io_error("can't listen to signals"))?;
    let target = LogTarget { format: LogFormat::suitable(), file: None, verbosity: cli.verbose };
    let _logging = Logging::start(&target).map_err(io_error("can't log"))?;
    let port = cli.port.or(variable(PORT_VARIABLE, "port number")?).unwrap_or(USUAL_PORT);
    let address = cli.address.clone().or(variable("PCMK_remote_address", "address")?);
    let addresses = match address {
        Some(address) => Some(listener::resolve(&address).await.map_err(|error| StartError::Address(address, error))?),
        None => None,
    };
    // Only the cluster knows whether it may use corosync's key. If it doesn't, the handshake fails.
    let key = cli.key.clone().map_or_else(|| KeyFiles::usual().or_that_of_corosync(), KeyFiles::only);
    Key::read(key.present().await).await?;

    let _lock = Lock::take(&cli.state_dir)?;
    crate::open_files::raise();
    let listener = Listener::bind(addresses, port, key).map_err(|error| StartError::Port(port, error))?;
    // A remote daemon publishes no events.
    let (inbox, receiver) = Inbox::with_backlog(1);
    let server = Server::bind(&ServerSettings { path: cli.socket.clone(), ..ServerSettings::default() })?;
    let settings = ExecutorSettings::prepare(&cli.state_dir, &cli.socket, &cli.agent_root)
        .map_err(io_error("can't offer tools to agents"))?;
    let executor = Executor::new(ExecutorSettings { debug: cli.verbose > 0, ..settings }, inbox.clone(), running_program());
    let executor = executor.map_err(io_error("can't make the directories of agents"))?;
    let notifier = Notifier::from_environment();
    notifier.ready();
    info!(version = env!("CARGO_PKG_VERSION"), port, "ready");
    let service = Service::new(executor, std::env::var("PCMK_node_start_state").ok(), cli.in_container);
    tokio::select! {
        () = service.run(listener, receiver, signals, &notifier) => {}
        () = server.serve(inbox, std::future::pending()) => {}
    }
    info!("ended");
    Ok(())
}
