//! `pengine events`: shows events as they happen.

use clap::Args;
use pengine::report::exit_text;
use pengine_control::{Client, ClientError, Event, Happening, Reply, Request};

use super::super::CommandError;
use super::palette::{Palette, Tone};
use super::{CommonArgs, Daemon, OutputFormat, format_time, json_line, print_stdout, unexpected_reply};

const EXAMPLES: &str = "\
Examples:
  What is the daemon doing?
    pengine events
  Print one line of JSON for each event:
    pengine events --output-as=json";

/// Show events as they happen
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub(in super::super) struct EventsArgs {
    #[command(flatten)]
    pub(super) common: CommonArgs,
    /// Show events until the daemon exits (default); 'pengine history' has the past ones
    #[arg(long)]
    follow: bool,
}

/// Shows events until the daemon ends or the reader closes standard output.
pub(super) fn follow(daemon: &Daemon) -> Result<(), CommandError> {
    let mut client = event_connection(daemon)?;
    let mut is_stopping = false;
    loop {
        let event = match client.next_event() {
            Err(ClientError::Broken { .. }) if is_stopping => return Ok(()),
            event => event?,
        };
        let line = match daemon.format {
            OutputFormat::Text => line(daemon.palette, &event) + "\n",
            OutputFormat::Json => json_line(&event)?,
        };
        if !print_stdout(line)? {
            return Ok(());
        }
        is_stopping |= matches!(event.what, Happening::Stopping { .. });
    }
}

/// Opens a connection that receives events.
pub(super) fn event_connection(daemon: &Daemon) -> Result<Client, CommandError> {
    let mut client = daemon.connect_with_timeout()?;
    match client.ask(&Request::Follow)? {
        Reply::Following => {}
        other => return Err(unexpected_reply(other)),
    }
    // The next event may take any time.
    client.set_patience(None)?;
    Ok(client)
}

/// Formats an event as a line.
pub(super) fn line(palette: Palette, event: &Event) -> String {
    let (tone, text) = describe(&event.what);
    format!("{}  {}", format_time(event.at), palette.paint(tone, &text))
}

fn describe(what: &Happening) -> (Tone, String) {
    match what {
        Happening::Planned { number, actions, cause } => {
            (Tone::Plain, format!("transition {number} is planned with {} (reason: {cause})", counted(*actions, "action")))
        }
        Happening::Ended { number, complete: true } => (Tone::Good, format!("transition {number} is complete")),
        Happening::Ended { number, complete: false } => (Tone::Notable, format!("transition {number} was aborted")),
        Happening::Began { key, node } => (Tone::Plain, format!("{key} on {node} begins")),
        Happening::Succeeded { key, node, took_ms } => (Tone::Good, format!("{key} on {node} succeeded in {took_ms} ms")),
        Happening::Failed { key, node, exit_status, reason } => {
            let colon = if reason.is_empty() { "" } else { ": " };
            let meaning = exit_text((*exit_status).into());
            (Tone::Bad, format!("{key} on {node} failed with exit status {exit_status} ({meaning}){colon}{reason}"))
        }
        Happening::Configured { version, what } => (Tone::Plain, format!("the configuration is at version {version}: {what}")),
        Happening::Elected { node } => (Tone::Notable, format!("{node} is the coordinator")),
        Happening::Warning { text } => (Tone::Bad, format!("warning: {text}")),
        Happening::Stopping { leave_running: true } => {
            (Tone::Notable, "the daemon is exiting, and leaves its resources running".to_owned())
        }
        Happening::Stopping { leave_running: false } => {
            (Tone::Notable, "the daemon is stopping its resources, and will then exit".to_owned())
        }
    }
}

/// Formats a number with a noun: `1 action`, `2 actions`.
pub(super) fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}
