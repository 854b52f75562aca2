//! The program `pengine-practice`.
#![forbid(unsafe_code)]

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Parser;
use pengine::Cib;
use pengine::crm_language::{is_language, parse};
use pengine_practice::serve;

const EXAMPLES: &str = "\
Example:
  pengine-practice fixtures/web-standby/cib.xml
  pengine --socket /tmp/practice status
  pengine --socket /tmp/practice console";

/// Run a cluster in memory, to try pengine's commands and its console without machines
///
/// All nodes of the configuration are online. The agents are simulated: each succeeds after a moment, unless the parameter `practice-fails`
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

/// The document that a text in the language of `crm configure` means.
fn xml_of(text: &str, file: &Path) -> Result<String, String> {
    let (cib, _) = parse(text).map_err(|errors| {
        let errors: Vec<String> = errors.iter().map(|error| format!("{}: {error}", file.display())).collect();
        errors.join("\n")
    })?;
    Ok(cib.to_xml())
}

fn run(cli: &Cli) -> Result<(), Box<dyn std::error::Error>> {
    let text = pengine_host::files::read(&cli.file).map_err(|error| format!("{}: {error}", cli.file.display()))?;
    let text = if is_language(&text) { xml_of(&text, &cli.file)? } else { text };
    let cib = Cib::parse(text).map_err(|error| format!("{}: {error}", cli.file.display()))?;
    println!("The cluster answers at {}. Ctrl+C ends it.", cli.socket.display());
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let stop = async {
        // Without a signal handler, the system ends the program at once.
        let _ = tokio::signal::ctrl_c().await;
    };
    Ok(runtime.block_on(serve(&cib, cli.socket.clone(), stop))?)
}
