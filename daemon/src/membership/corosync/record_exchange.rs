//! Carries the lines of the record between the nodes (NODE-100).
//!
//! The daemons use a process group of their own for that, in which older ones don't take part.

use std::cell::RefCell;
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, SyncSender};
use std::time::{Duration, Instant};
use std::{io, thread};

use jiff::Timestamp;
use pengine_node::term::NodeId;
use rust_corosync::{CsError, DispatchFlags, cpg};
use tracing::warn;

use super::{PAUSE, retry};
use crate::disk::RecordStore;
use crate::membership::record_sync::{Letter, Outbox};

const GROUP: &str = "pengine-record";
/// The time between two letters with lines, which leaves corosync to the cluster's other messages.
const PACE: Duration = Duration::from_millis(100);
/// How often the nodes compare their records although none has joined. That makes up for any line that was dropped on its way.
const COMPARISON: Duration = Duration::from_secs(3600);
/// How many events may wait while the disk hangs.
const MOST_WAITING: usize = 1024;

enum Event {
    Letter(NodeId, Vec<u8>),
    /// Somebody has joined, and these are the members now.
    Joined(Vec<NodeId>),
    /// This node has recorded something.
    Recorded(Vec<String>),
}

thread_local! {
    /// Events from the callbacks of this thread.
    static EVENTS: RefCell<Vec<Event>> = const { RefCell::new(Vec::new()) };
}

/// Joins the group, and keeps what the others send from now on. Returns the function that sends new lines to them.
pub(super) fn join(id: NodeId, store: Arc<RecordStore>) -> Result<impl Fn(Vec<String>) + Send + use<>, CsError> {
    let callbacks = cpg::Model1Data {
        flags: cpg::Model1Flags::None,
        deliver_fn: Some(|_, _, from, _, bytes, _| {
            EVENTS.with_borrow_mut(|events| events.push(Event::Letter(NodeId(from.into()), bytes.to_vec())));
        }),
        confchg_fn: Some(|_, _, members, _, joined| {
            let ids = members.iter().map(|member| NodeId(member.nodeid.into())).collect();
            EVENTS.with_borrow_mut(|events| events.extend((!joined.is_empty()).then_some(Event::Joined(ids))));
        }),
        totem_confchg_fn: None,
    };
    let group = retry(|| cpg::initialize(&cpg::ModelData::ModelV1(callbacks), 0))?;
    retry(|| cpg::join(&group, GROUP))?;
    let (events, waiting) = mpsc::sync_channel(MOST_WAITING);
    let (own_group, own_events) = (group.clone(), events.clone());
    thread::spawn(move || listen(&own_group, &own_events));
    let now = Instant::now();
    let exchange =
        Exchange { group, id, store, outbox: Outbox::default(), rank: 0, next_letter: now, next_summary: now + COMPARISON };
    thread::spawn(move || exchange.run(&waiting));
    Ok(move |lines| drop(events.try_send(Event::Recorded(lines))))
}

/// This never waits for the disk, because corosync keeps what a member hasn't read.
fn listen(group: &cpg::Handle, events: &SyncSender<Event>) {
    loop {
        match cpg::dispatch(group, DispatchFlags::One) {
            Ok(()) => {}
            Err(CsError::CsErrTryAgain) => thread::sleep(PAUSE),
            // The daemon's main connection reports the end of corosync.
            Err(_) => return,
        }
        for event in EVENTS.take() {
            drop(events.try_send(event));
        }
    }
}

struct Exchange {
    group: cpg::Handle,
    id: NodeId,
    store: Arc<RecordStore>,
    outbox: Outbox,
    /// How many members have a lower id.
    rank: u32,
    next_letter: Instant,
    next_summary: Instant,
}

impl Exchange {
    fn run(mut self, waiting: &Receiver<Event>) {
        loop {
            let due = if self.outbox.is_empty() { self.next_summary } else { self.next_letter };
            let done = match waiting.recv_timeout(due.saturating_duration_since(Instant::now())) {
                Ok(event) => self.handle(event),
                Err(RecvTimeoutError::Timeout) => self.send_next(),
                Err(RecvTimeoutError::Disconnected) => return,
            };
            if let Err(error) = done {
                warn!("the record of incidents and changes can't be exchanged with the other nodes: {error}");
            }
        }
    }

    fn handle(&mut self, event: Event) -> io::Result<()> {
        match event {
            Event::Letter(from, _) if from == self.id => {}
            Event::Letter(_, bytes) => {
                // A later version may send letters that this one doesn't know.
                let Ok(letter) = serde_json::from_slice(&bytes) else { return Ok(()) };
                let had_nothing = self.outbox.is_empty();
                self.outbox.receive(&letter, &self.store, Timestamp::now().as_second())?;
                // The nodes answer a summary one after the other, so the later ones can leave out what the first has sent.
                if had_nothing && !self.outbox.is_empty() {
                    self.next_letter = Instant::now() + 2 * self.rank * PACE;
                }
            }
            Event::Joined(members) => {
                self.rank = members.iter().map(|&member| u32::from(member < self.id)).sum();
                return self.send_summary();
            }
            Event::Recorded(lines) => self.outbox.add(lines),
        }
        Ok(())
    }

    fn send_next(&mut self) -> io::Result<()> {
        let Some(letter) = self.outbox.next_letter() else { return self.send_summary() };
        self.next_letter = Instant::now() + PACE;
        self.send(&letter)
    }

    fn send_summary(&mut self) -> io::Result<()> {
        self.next_summary = Instant::now() + COMPARISON;
        self.send(&Letter::summary(&self.store)?)
    }

    fn send(&self, letter: &Letter) -> io::Result<()> {
        let bytes = serde_json::to_vec(letter)?;
        retry(|| cpg::mcast_joined(&self.group, cpg::Guarantee::TypeAgreed, &bytes)).map_err(io::Error::other)
    }
}
