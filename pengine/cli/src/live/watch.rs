//! `pengine status --watch`: shows the state and the newest events, and updates them whenever something happens.

use std::collections::VecDeque;
use std::sync::mpsc::{Receiver, channel};
use std::thread;
use std::time::{Duration, Instant};

use pengine_control::{ClientError, Event, Happening};
use pengine_host::monitor::screen;

use super::super::CommandError;
use super::super::output::print_note;
use super::events::{event_connection, line};
use super::health::StatusReport;
use super::status::text;
use super::{Daemon, OutputFormat, is_terminal, json_line, print_stdout};

/// The number of events below the state.
const MAX_EVENTS: usize = 8;

/// How long to wait for more events after an event. Events that come together cause one update.
const BURST_TIME: Duration = Duration::from_millis(50);

/// Shows the state whenever it may have changed, until the daemon ends or the reader closes standard output.
pub(super) fn watch(daemon: &Daemon) -> Result<(), CommandError> {
    let events = events(daemon)?;
    let mut client = daemon.connect_with_timeout()?;
    let mut newest = VecDeque::new();
    let mut is_stopping = false;
    'updates: loop {
        let report = match StatusReport::ask(daemon, &mut client) {
            Err(_) if is_stopping => break,
            report => report?,
        };
        if !draw(daemon, &report, &newest)? {
            return Ok(());
        }
        for event in burst(&events) {
            let event = match event {
                Err(_) if is_stopping => break 'updates,
                event => event?,
            };
            is_stopping |= matches!(event.what, Happening::Stopping { .. });
            newest.push_back(event);
        }
        newest.drain(..newest.len().saturating_sub(MAX_EVENTS));
    }
    // The last state stays on the screen, so say why it doesn't change any more.
    print_note("the daemon has exited");
    Ok(())
}

/// Receives events on a thread. The last item is the error that ended the connection.
pub(super) fn events(daemon: &Daemon) -> Result<Receiver<Result<Event, ClientError>>, CommandError> {
    let mut connection = event_connection(daemon)?;
    let (sender, receiver) = channel();
    thread::spawn(move || {
        loop {
            let event = connection.next_event();
            let is_last = event.is_err();
            if sender.send(event).is_err() || is_last {
                return;
            }
        }
    });
    Ok(receiver)
}

/// Waits for an event, and returns it with all others that come shortly after it.
fn burst(events: &Receiver<Result<Event, ClientError>>) -> Vec<Result<Event, ClientError>> {
    let first = events.recv().ok();
    let until = Instant::now() + BURST_TIME;
    let more = std::iter::from_fn(|| events.recv_timeout(until.saturating_duration_since(Instant::now())).ok());
    first.into_iter().chain(more).collect()
}

/// Shows the state. Returns false if the reader has closed standard output.
fn draw(daemon: &Daemon, report: &StatusReport, newest: &VecDeque<Event>) -> Result<bool, CommandError> {
    if daemon.format == OutputFormat::Json {
        return print_stdout(json_line(report)?);
    }
    let mut text = text(daemon.palette, report);
    if !newest.is_empty() {
        text += "\nNewest events:\n";
        for event in newest {
            text += &format!("  * {}\n", line(daemon.palette, event));
        }
    }
    if is_terminal() { print_stdout(screen(&text)) } else { print_stdout(text + "\n") }
}
