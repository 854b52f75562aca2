//! Shows the state on a terminal, and draws it again after each event.

use std::io::{ErrorKind, Write, stdout};
use std::thread::sleep;
use std::time::{Duration, Instant};

use pengine_control::{Client, ClientError, Request};

use super::{Monitor, MonitorError, Source, Way, screen};

/// Events that follow each other within `BURST` are shown together, but never later than after `LONGEST_BURST`.
const BURST: Duration = Duration::from_millis(50);
const LONGEST_BURST: Duration = Duration::from_secs(1);

/// Shows the state until the output is closed.
pub(super) fn watch<M: Monitor>(way: Way<'_>, view: &M::View, source: &Source) -> Result<String, MonitorError> {
    let mut text = source.text::<M>(view)?;
    let mut follower = None;
    loop {
        let mut out = stdout().lock();
        match out.write_all(screen(&text).as_bytes()).and_then(|()| out.flush()) {
            Err(error) if error.kind() == ErrorKind::BrokenPipe => return Ok(String::new()),
            Err(error) => return Err(MonitorError::System { what: "can't write the output".to_owned(), error }),
            Ok(()) => {}
        }
        wait(&mut follower, way.interval, source);
        text = match source.text::<M>(view) {
            // The daemon may come back.
            Err(MonitorError::Daemon(error)) => format!("{error}\n"),
            shown => shown?,
        };
    }
}

/// Waits for the next event, but no longer than the interval.
fn wait(follower: &mut Option<Client>, interval: Duration, source: &Source) {
    if follower.is_none() && source.file.is_none() {
        *follower = follow(source).ok();
    }
    let Some(client) = follower else { return sleep(interval) };
    let begin = Instant::now();
    match next(client, interval) {
        Ok(()) => while begin.elapsed() < LONGEST_BURST && next(client, BURST).is_ok() {},
        Err(ClientError::Silent { .. }) => {}
        Err(_) => {
            *follower = None;
            sleep(interval);
        }
    }
}

fn follow(source: &Source) -> Result<Client, ClientError> {
    let mut client = Client::connect(&source.socket)?;
    client.ask(&Request::Follow)?;
    Ok(client)
}

fn next(client: &mut Client, patience: Duration) -> Result<(), ClientError> {
    client.set_patience(Some(patience))?;
    client.next_event().map(|_| ())
}
