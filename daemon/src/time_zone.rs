//! Follows the time zone of the machine.

use std::thread;
use std::time::Duration;

use pengine::cib::TimeZone;
use tokio::sync::watch;

const INTERVAL: Duration = Duration::from_secs(5);

/// Reads the zone now, and then again and again in a thread, so that a disk that hangs doesn't stop the event loop.
pub(crate) fn follow() -> watch::Receiver<TimeZone> {
    let (sender, receiver) = watch::channel(TimeZone::default());
    let mut follower = Follower { sender, has_warned: false };
    follower.read();
    let started = thread::Builder::new().name("time-zone".to_owned()).spawn(move || {
        while !follower.sender.is_closed() {
            thread::sleep(INTERVAL);
            follower.read();
        }
    });
    if let Err(error) = started {
        tracing::warn!("can't watch the time zone: {error}; restart the daemon after changing it");
    }
    receiver
}

struct Follower {
    sender: watch::Sender<TimeZone>,
    has_warned: bool,
}

impl Follower {
    fn read(&mut self) {
        let (known, found) = (self.sender.borrow().clone(), pengine_host::time_zone::read());
        let has_warned = std::mem::replace(&mut self.has_warned, found.is_err());
        match found {
            Ok(zone) if zone != known => {
                tracing::info!("the time zone of this node is {zone}");
                // The timestamps of alerts come from jiff.
                jiff::tz::reset_system_time_zone_cache();
                self.sender.send_replace(zone);
            }
            Err(error) if !has_warned => tracing::warn!("{error}; rules use {known} until that is fixed"),
            _ => {}
        }
    }
}
