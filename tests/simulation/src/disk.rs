//! The disk of a machine.

use std::collections::{BTreeMap, VecDeque};

use pengine_control::Version;
use pengine_controller::core::{Attributes, Successions, Tickets};
use pengine_controller::worker::{InstanceChange, StartedInstance};
use pengine_node::Input;
use pengine_node::stored::{NewestGeneration, TermRecord};
use pengine_node::term::LastTerm;

use super::chance::{Chance, Span};
use super::world::World;

/// How long a write usually takes on `n1`, `n2` and `n3`, in milliseconds. An answer can overtake the slower disks.
const USUAL_MS: [u64; 3] = [2, 8, 14];
/// After so many milliseconds the kernel syncs a file by itself.
const FLUSH_MS: u64 = 30_000;

/// What a daemon writes.
#[derive(Debug, Clone)]
pub enum Write {
    Configuration(Version, String),
    Term(LastTerm),
    Tickets(Tickets),
    Successions(Successions),
    Instance(InstanceChange),
}

/// The files as they were before a write that has not been synced.
#[derive(Debug, Clone)]
struct Synced {
    until_ms: u64,
    files: (String, Option<LastTerm>, Tickets, Successions),
}

/// A disk. It keeps the files that are synced when the power is off.
#[derive(Debug, Clone, Default)]
pub struct Disk {
    pub configuration: String,
    pub last_term: Option<LastTerm>,
    pub tickets: Tickets,
    pub successions: Successions,
    /// What daemons keep of started instances until a reboot.
    pub instances: BTreeMap<String, StartedInstance>,
    /// What a standalone daemon keeps of its attributes until a reboot.
    pub attributes: Attributes,
    /// No configuration can be written.
    pub is_full: bool,
    /// No write ends that has to be synced.
    pub hangs: bool,
    /// The configuration before the newest one.
    earlier: String,
    newest: NewestGeneration,
    record: TermRecord,
    /// What is being written, in order, with the time when each is done.
    writing: VecDeque<(u64, Write)>,
    synced: Option<Synced>,
}

impl Disk {
    pub fn with(configuration: String) -> Self {
        Self { configuration, ..Self::default() }
    }

    /// The daemon ends in order, and waits for its writes unless they hang.
    pub fn close(&mut self, chance: &mut dyn Chance) {
        while let Some(place) = self.next_place() {
            self.finish(place, chance);
        }
        self.forget_daemon();
    }

    /// The daemon dies. The next one may see the file that it was writing, although that is not synced.
    pub fn abandon(&mut self, now: u64, chance: &mut dyn Chance) {
        let files = (self.configuration.clone(), self.last_term, self.tickets.clone(), self.successions.clone());
        let earlier = self.synced.clone().filter(|synced| now < synced.until_ms);
        if self.finish_by_chance(chance) {
            self.synced = earlier.or(Some(Synced { until_ms: now + FLUSH_MS, files }));
        }
        self.forget_daemon();
    }

    /// The power fails. The file that was being written may have reached the disk.
    pub fn lose_power(&mut self, now: u64, chance: &mut dyn Chance) {
        self.finish_by_chance(chance);
        if let Some(Synced { files, .. }) = self.synced.take().filter(|synced| now < synced.until_ms) {
            (self.configuration, self.last_term, self.tickets, self.successions) = files;
        }
        self.instances.clear();
        self.attributes = Attributes::default();
        self.forget_daemon();
    }

    fn finish_by_chance(&mut self, chance: &mut dyn Chance) -> bool {
        let is_finished = !self.writing.is_empty() && chance.outcome(2) == 1;
        if is_finished {
            self.finish(0, chance);
        }
        is_finished
    }

    fn forget_daemon(&mut self) {
        self.writing.clear();
        self.newest = NewestGeneration::default();
        self.record = TermRecord::new(self.last_term);
    }

    /// The place of the write that ends next. The files of instances have a writer of their own, and are never synced.
    fn next_place(&self) -> Option<usize> {
        self.writing.iter().position(|(_, write)| !self.hangs || matches!(write, Write::Instance(_)))
    }

    pub fn deadline(&self) -> Option<u64> {
        Some(self.writing[self.next_place()?].0)
    }

    pub fn next_write(&self) -> Option<&Write> {
        Some(&self.writing[self.next_place()?].1)
    }

    /// Whether it can save a configuration.
    pub fn works(&self) -> bool {
        !self.is_full && !self.hangs
    }

    pub fn repair(&mut self) {
        (self.is_full, self.hangs) = (false, false);
    }

    /// Ends a write, and returns what the daemon learns. A full disk may still have room for the small record of a term.
    fn finish(&mut self, place: usize, chance: &mut dyn Chance) -> Option<Input> {
        let Self {
            configuration,
            last_term,
            tickets,
            successions,
            instances,
            is_full,
            earlier,
            newest,
            record,
            writing,
            synced,
            ..
        } = self;
        let write = writing.remove(place)?.1;
        // All lasting files are in one folder, and each write syncs that.
        synced.take_if(|_| !*is_full && !matches!(write, Write::Instance(_)));
        let mut has_some_room = || !*is_full || chance.outcome(2) == 1;
        let room = |has_room: bool| if has_room { Ok(()) } else { Err("the disk is full".to_owned()) };
        let keep = |last| room(has_some_room()).map(|()| *last_term = Some(last));
        match write {
            Write::Configuration(version, xml) => {
                let written = room(!*is_full).map(|()| *earlier = std::mem::replace(configuration, xml));
                if newest.must_go_after(version, written.is_ok()) {
                    configuration.clone_from(earlier);
                }
                return Some(Input::Saved(version, record.configuration_saved(written, keep)));
            }
            // If this fails, the next configuration records the term.
            Write::Term(last) => drop(record.keep_term(last, keep)),
            Write::Tickets(new) => *tickets = if has_some_room() { new } else { Tickets::default() },
            Write::Successions(new) => drop(room(has_some_room()).map(|()| *successions = new)),
            Write::Instance(InstanceChange::Started(instance)) => drop(instances.insert(instance.resource.clone(), instance)),
            Write::Instance(InstanceChange::Stopped(resource)) => drop(instances.remove(&resource)),
        }
        None
    }
}

impl World {
    pub(super) fn write(&mut self, node: u32, what: Write) {
        let done_ms = self.now + self.chance.span_ms(Span::Work(USUAL_MS[(node as usize - 1) % USUAL_MS.len()]));
        self.machine_mut(node).disk.writing.push_back((done_ms, what));
    }

    pub(super) fn finish_write(&mut self, node: u32) {
        let (disk, chance) = self.disk_and_chance(node);
        if let Some(event) = disk.next_place().and_then(|place| disk.finish(place, chance)) {
            self.post(node, event);
        }
    }
}
