//! The disk of a machine.

use std::collections::VecDeque;

use pengine_control::Version;

use crate::core::Tickets;
use crate::disk::{NewestGeneration, TermRecord};
use crate::node::NodeEvent;
use crate::term::LastTerm;

/// What a daemon writes.
#[derive(Debug)]
pub enum Write {
    Configuration(Version, String),
    Term(LastTerm),
    Tickets(Tickets),
}

/// A disk. It keeps its files when the power is off.
#[derive(Debug, Default)]
pub struct Disk {
    pub configuration: String,
    pub last_term: Option<LastTerm>,
    pub tickets: Tickets,
    /// No configuration can be written.
    pub is_full: bool,
    /// The configuration before the newest one.
    earlier: String,
    newest: NewestGeneration,
    record: TermRecord,
    /// What is being written, in order, with the time when each is done.
    writing: VecDeque<(u64, Write)>,
}

impl Disk {
    pub fn with(configuration: String) -> Self {
        Self { configuration, ..Self::default() }
    }

    /// The daemon has ended, so nothing more is written.
    pub fn close(&mut self) {
        self.writing.clear();
        self.newest = NewestGeneration::default();
        self.record = TermRecord::new(self.last_term);
    }

    pub fn write(&mut self, done_ms: u64, what: Write) {
        self.writing.push_back((done_ms, what));
    }

    pub fn deadline(&self) -> Option<u64> {
        self.writing.front().map(|(done_ms, _)| *done_ms)
    }

    /// Ends the oldest write, and returns what the daemon learns. A full disk may still have room for the small record of a term.
    pub fn finish(&mut self, has_some_room: bool) -> Option<NodeEvent> {
        let Self { configuration, last_term, tickets, is_full, earlier, newest, record, writing } = self;
        let room = |has_room: bool| if has_room { Ok(()) } else { Err("the disk is full".to_owned()) };
        let keep = |last| room(!*is_full || has_some_room).map(|()| *last_term = Some(last));
        match writing.pop_front()?.1 {
            Write::Configuration(version, xml) => {
                let written = room(!*is_full).map(|()| *earlier = std::mem::replace(configuration, xml));
                if newest.must_go_after(version, written.is_ok()) {
                    configuration.clone_from(earlier);
                }
                Some(NodeEvent::Saved(version, record.configuration_saved(written, keep)))
            }
            Write::Term(last) => {
                // If this fails, the next configuration records the term.
                let _ = record.keep_term(last, keep);
                None
            }
            Write::Tickets(new) => {
                *tickets = if !*is_full || has_some_room { new } else { Tickets::default() };
                None
            }
        }
    }
}
