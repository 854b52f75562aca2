//! The command line.

use std::ffi::OsString;
use std::io::{self, Write as _};
use std::net::{SocketAddr, ToSocketAddrs as _};
use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Parser, Subcommand};
use pengine_control::{DEFAULT_SOCKET, SOCKET_VARIABLE, copy_variable};

use crate::access::{Accounts, UserCommand};
use crate::app::App;
use crate::cluster::Cluster;
use crate::practice::Running;
use crate::server::{self, Listening, ServerError, TlsFiles};

const USAGE: u8 = 64;

const EXAMPLES: &str = "\
Examples:
  Look at the cluster of this machine: open the link that this prints
    pengine console
  Try it without a cluster
    pengine console --practice
  Let other machines in, with a certificate
    pengine console user add alice
    pengine console --listen 0.0.0.0:7630 --tls-cert cert.pem --tls-key key.pem

Exit status: 0 for success, 1 if the console can't run, or if the accounts can't be changed, 64 for wrong usage.";

/// Reads an address with a port. The address may be a name, such as `localhost`.
fn socket_address(text: &str) -> Result<SocketAddr, String> {
    let found = text.to_socket_addrs().map_err(|error| format!("{error}; write it like 127.0.0.1:7630"))?;
    found.into_iter().next().ok_or_else(|| "this name has no address".to_owned())
}

/// See a cluster in the browser, and change it: each change shows its plan first
#[derive(Debug, Parser)]
#[command(name = "pengine-console", version, after_help = EXAMPLES)]
struct Cli {
    /// Address and port of the console. Other addresses than those of this machine itself need a certificate
    #[arg(long, value_name = "ADDRESS:PORT", default_value = "127.0.0.1:7630", value_parser = socket_address)]
    listen: SocketAddr,
    /// Certificate for HTTPS, in PEM format, with those between it and the authority
    #[arg(long, value_name = "FILE", requires = "tls_key")]
    tls_cert: Option<PathBuf>,
    /// Private key of the certificate, in PEM format
    #[arg(long, value_name = "FILE", requires = "tls_cert")]
    tls_key: Option<PathBuf>,
    /// Write the one-time login link to this file, which only you can read. Otherwise it is printed, but only to a terminal
    #[arg(long, value_name = "FILE")]
    link_file: Option<PathBuf>,
    /// File with the users of the console
    #[arg(long, value_name = "FILE", default_value = "/etc/pengine/console-users", global = true)]
    accounts: PathBuf,
    #[cfg(feature = "pam")]
    #[command(flatten)]
    groups: crate::access::Groups,
    /// Socket of the daemon [default: the variable PENGINE_SOCKET, or the daemon's usual socket]
    // clap doesn't read the variable: `pengine console` always sets it, and it would conflict with the next two options.
    #[arg(long, value_name = "PATH")]
    socket: Option<PathBuf>,
    /// Open a practice cluster in memory, and no real one. FILE is a CIB or a text in the language of `crm configure` [default: an example]
    #[arg(long, value_name = "FILE", conflicts_with_all = ["socket", "pacemaker", "inputs"])]
    practice: Option<Option<PathBuf>>,
    /// Show the cluster that Pacemaker runs on this machine. The console changes nothing there
    #[arg(long, conflicts_with = "socket")]
    pacemaker: bool,
    /// Folder with saved decisions [default: Pacemaker's or pengined's, whichever has the newest]
    #[arg(long, value_name = "DIR")]
    inputs: Option<PathBuf>,
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Change the users of the console
    #[command(subcommand)]
    User(UserCommand),
}

/// Runs the program with these command-line arguments, until it is stopped.
pub fn run(arguments: impl Iterator<Item = OsString>) -> ExitCode {
    let cli = match Cli::try_parse_from(arguments) {
        Ok(cli) => cli,
        Err(error) => {
            // clap reports help and version as errors too, but these go to standard output.
            let _ = error.print();
            return if error.use_stderr() { ExitCode::from(USAGE) } else { ExitCode::SUCCESS };
        }
    };
    match cli.command {
        Some(Command::User(command)) => match command.run(&cli.accounts) {
            // If this can't be written, there is no way to report it.
            Ok(text) => finish(io::stdout().write_all(text.as_bytes()).map_err(|error| (error.to_string(), 1))),
            Err(error) => finish(Err((error.to_string(), 1))),
        },
        None => finish(serve(cli)),
    }
}

/// Serves the console. Returns the message and the exit status of a failure.
fn serve(cli: Cli) -> Result<(), (String, u8)> {
    if let Some(name) = copy_variable().filter(|_| !cli.pacemaker && cli.practice.is_none()) {
        return Err((format!("{name} is set, but the console changes the running cluster and no copy; unset {name}"), USAGE));
    }
    // If there is a subscriber already, it gets the log.
    let _ = tracing_subscriber::fmt().with_writer(io::stderr).with_target(false).try_init();
    let accounts = Accounts::new(cli.accounts);
    #[cfg(feature = "pam")]
    let accounts = accounts.with_groups(cli.groups);
    let tls = cli.tls_cert.zip(cli.tls_key).map(|(certificate, key)| TlsFiles { certificate, key });
    let practice =
        cli.practice.map(|file| Running::start(file.as_deref())).transpose().map_err(|error| (error.to_string(), 1))?;
    let app = match &practice {
        Some(practice) => App::of_practice(practice.controls()),
        None if cli.pacemaker => App::new(Cluster::of_pacemaker(), cli.inputs),
        None => App::new(Cluster::of_daemon(cli.socket.unwrap_or_else(usual_socket)), cli.inputs),
    };
    server::run(Listening { address: cli.listen, tls, link_file: cli.link_file }, accounts, app).map_err(|error| {
        let status = if matches!(error, ServerError::NeedsTls(_) | ServerError::LinkOnNetwork(_)) { USAGE } else { 1 };
        (error.to_string(), status)
    })
}

fn usual_socket() -> PathBuf {
    std::env::var_os(SOCKET_VARIABLE).filter(|path| !path.is_empty()).map_or_else(|| DEFAULT_SOCKET.into(), PathBuf::from)
}

fn finish(result: Result<(), (String, u8)>) -> ExitCode {
    let Err((message, status)) = result else { return ExitCode::SUCCESS };
    eprintln!("pengine-console: {message}");
    ExitCode::from(status)
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_command_line_is_consistent() {
        <super::Cli as clap::CommandFactory>::command().debug_assert();
    }
}
