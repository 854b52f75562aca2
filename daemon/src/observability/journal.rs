//! Writes events as entries of systemd's journal. The usual crate for that waits for the journal, which the daemon must not.

use std::fmt::Debug;
use std::io::Write;

use pengine::agent::SecretNames;
use tracing::field::{Field, Visit};
use tracing::{Event, Level, Subscriber};
use tracing_subscriber::Layer;
use tracing_subscriber::fmt::MakeWriter;
use tracing_subscriber::layer::Context;

use super::log_queue::LogQueue;

/// The most bytes of a value. An entry must fit into one datagram.
const LONGEST_VALUE: usize = 32 * 1024;

/// Sends each event to the queue.
#[derive(Debug)]
pub(super) struct Journal(pub(super) LogQueue);

impl<S: Subscriber> Layer<S> for Journal {
    fn on_event(&self, event: &Event<'_>, _: Context<'_, S>) {
        let priority = match *event.metadata().level() {
            Level::ERROR => "3",
            Level::WARN => "4",
            Level::INFO => "5",
            Level::DEBUG => "6",
            Level::TRACE => "7",
        };
        let mut entry = Entry::default();
        entry.add("PRIORITY", priority);
        entry.add("SYSLOG_IDENTIFIER", "pengined");
        entry.add("TARGET", event.metadata().target());
        event.record(&mut entry);
        // The queue takes everything.
        let _ = self.0.make_writer_for(event.metadata()).write_all(&entry.0);
    }
}

/// An entry in the journal's native protocol.
#[derive(Default)]
struct Entry(Vec<u8>);

impl Entry {
    /// With its length before it, a value may have several lines.
    fn add(&mut self, name: &str, value: &str) {
        // journalctl hides a value that ends in the middle of a character.
        let value = (0..=LONGEST_VALUE.min(value.len())).rev().find_map(|end| value.get(..end)).unwrap_or_default().as_bytes();
        for part in [name.as_bytes(), b"\n", &(value.len() as u64).to_le_bytes(), value, b"\n"] {
            self.0.extend_from_slice(part);
        }
    }
}

impl Visit for Entry {
    fn record_str(&mut self, field: &Field, value: &str) {
        let value = &SecretNames::default().without_embedded(value);
        match field.name() {
            "message" => self.add("MESSAGE", value),
            name => self.add(&format!("PENGINE_{}", name.to_ascii_uppercase().replace('.', "_")), value),
        }
    }

    fn record_debug(&mut self, field: &Field, value: &dyn Debug) {
        self.record_str(field, &format!("{value:?}"));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_value_is_cut_between_characters() {
        let mut entry = Entry::default();
        entry.add("MESSAGE", &"€".repeat(LONGEST_VALUE));
        assert!(entry.0.len() < LONGEST_VALUE + 20 && entry.0.ends_with("€\n".as_bytes()));
    }
}
