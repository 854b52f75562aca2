//! The program `pengine-practice`.
#![forbid(unsafe_code)]

use std::io::{self, Write as _};
use std::path::PathBuf;
use std::process::ExitCode;

use clap::Parser;
use pengine_practice::{Practice, Setup};
use tokio::signal::unix::{SignalKind, signal};

const EXAMPLES: &str = "\
Example:
  pengine-practice fixtures/web-standby/cib.xml
  pengine --socket /tmp/practice status
  pengine --socket /tmp/practice configure log

'pengine console --practice' opens such a cluster in the browser.";

/// Run a cluster in memory, to try pengine's commands and its console without machines
///
/// All nodes of the configuration are online. If it has none, it gets alice, bob and carol, and a fence device for them.
/// The agents are simulated: each succeeds after a moment, unless the parameter `practice-fails`
/// of a resource names the action, such as `practice-fails=start`. `practice-reason` is the reason that it gives then.
#[derive(Debug, Parser)]
#[command(name = "pengine-practice", version, after_help = EXAMPLES)]
struct Cli {
    /// File with the configuration, as XML or in the language of `crm configure`; its state is ignored
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// Socket at which the cluster answers
    #[arg(long, value_name = "PATH", default_value = "/tmp/practice")]
    socket: PathBuf,
}

fn main() -> ExitCode {
    let cli = Cli::parse();
    match run(&cli) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("pengine-practice: {error}");
            ExitCode::FAILURE
        }
    }
}

fn run(cli: &Cli) -> Result<(), Box<dyn std::error::Error>> {
    let setup = Setup::read(&cli.file)?;
    tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(async {
        let [mut interrupt, mut terminate] = [signal(SignalKind::interrupt())?, signal(SignalKind::terminate())?];
        let practice = Practice::open(&setup, cli.socket.clone())?;
        // If nobody reads the output, the cluster still runs.
        let _ = writeln!(
            io::stdout(),
            "The cluster answers at {}. Ctrl+C ends it.\nThis shows what it has done: {}",
            cli.socket.display(),
            pengine::pengine_command(&["history", &practice.controls().inputs().to_string_lossy()])
        );
        practice
            .serve(async {
                tokio::select! { _ = interrupt.recv() => {} _ = terminate.recv() => {} }
            })
            .await;
        Ok(())
    })
}
