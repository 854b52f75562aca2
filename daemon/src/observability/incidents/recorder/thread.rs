//! Runs the recorder after the cluster's events, with a low priority.

use std::io;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, SyncSender};
use std::time::{Duration, Instant};

use futures_lite::future::block_on;
use jiff::Timestamp;
use pengine_controller::core::{Core, Document};
use pengine_node::Node;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::oneshot;
use tracing::{debug, warn};

use super::{Present, Recorder};
use crate::inbox::Inbox;
use crate::inspection::Inspections;
use crate::membership::RecordSharing;

/// How long after an event the recorder looks. The node has written its files by then, and a quick recovery is over.
const DELAY: Duration = Duration::from_millis(500);
/// How often it looks without an event. That finds a cluster at rest, and what a slow disk has written late.
const IDLE: Duration = Duration::from_secs(30);
/// A busy cluster gives the recorder one part in so many of a core, but it must not miss a generation of the configuration.
const SHARE: u32 = 10;
const LONGEST_DELAY: Duration = Duration::from_secs(5);
const NICENESS: i32 = 10;
const MOST_WAITING: usize = 64;

impl Recorder {
    /// Starts the thread. Whoever sends something to the returned channel gets an answer when the record is up to date.
    pub(crate) fn start(
        self,
        inbox: &Inbox,
        inspections: Inspections,
        share: Option<RecordSharing>,
    ) -> SyncSender<oneshot::Sender<()>> {
        let (wake, waiting) = mpsc::sync_channel(MOST_WAITING);
        let (mut events, on_event) = (inbox.follow(), wake.clone());
        tokio::spawn(async move {
            while !matches!(events.recv().await, Err(RecvError::Closed)) {
                // A full queue wakes the thread anyway.
                let _ = on_event.try_send(oneshot::channel().0);
            }
        });
        std::thread::spawn(move || self.run(&waiting, &inspections, share.as_ref()));
        wake
    }

    fn run(mut self, waiting: &Receiver<oneshot::Sender<()>>, inspections: &Inspections, share: Option<&RecordSharing>) {
        // Linux sets the priority of the calling thread alone.
        if let Err(error) = rustix::process::setpriority_process(None, NICENESS) {
            debug!("the recorder keeps the daemon's priority: {error}");
        }
        let (mut due, mut delay) = (Instant::now() + DELAY, DELAY);
        let (mut has_event, mut is_failing) = (true, false);
        loop {
            let mut readers = Vec::new();
            match waiting.recv_timeout(due.saturating_duration_since(Instant::now())) {
                Ok(asker) if !asker.is_closed() => readers.extend([asker].into_iter().chain(waiting.try_iter())),
                Ok(_) if Instant::now() < due => {
                    (due, has_event) = (due.min(Instant::now() + delay), true);
                    continue;
                }
                Ok(_) => has_event = true,
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => return,
            }
            let began = Instant::now();
            let looked = self.look(inspections, share);
            if let (Err(error), false) = (&looked, is_failing) {
                warn!("the record of incidents and changes is not up to date: {error}");
            }
            is_failing = looked.is_err();
            delay = (began.elapsed() * SHARE).clamp(DELAY, LONGEST_DELAY);
            // The files may lag behind the last event, so one more look follows each that an event or a reader has caused.
            let was_caused = std::mem::take(&mut has_event) || !readers.is_empty();
            due = Instant::now() + if was_caused { delay } else { IDLE };
            for reader in readers {
                // The reader may have given up.
                let _ = reader.send(());
            }
        }
    }

    fn look(&mut self, inspections: &Inspections, share: Option<&RecordSharing>) -> io::Result<()> {
        let send = |lines: Vec<String>| share.filter(|_| !lines.is_empty()).map_or((), |share| share(lines));
        let glance = inspections
            .read_node(|node, _| Some((version_in_effect(node)?, node.coordinating_core().is_some(), members_of(node)?)));
        let Some((version, is_coordinator, members)) = block_on(glance).flatten() else { return Ok(()) };
        let now = Timestamp::now().as_second();
        let changes = self.record_changes(version, now).map(send);
        if is_coordinator {
            send(self.record_incidents(now, &members, || block_on(inspections.read(move |core| present(core, now))))?);
        } else {
            self.catch_up(now, &members)?;
        }
        changes
    }
}

/// None while the nodes are agreeing on a configuration.
fn version_in_effect(node: &Node) -> Option<pengine_control::Version> {
    match node.clustered() {
        Some(member) => member.term().map(|_| member.replica().version()),
        None => node.coordinating_core().map(|core| core.document().version()),
    }
}

fn members_of(node: &Node) -> Option<Vec<String>> {
    let of_coordinator = node.coordinating_core().map(Core::document);
    of_coordinator.or_else(|| Some(node.clustered()?.replica().document())).map(members)
}

fn members(document: &Document) -> Vec<String> {
    let mut names: Vec<String> = document.online_members().into_iter().map(|member| member.name).collect();
    names.sort();
    names
}

fn present(core: &Core, now: i64) -> Present {
    Present {
        now,
        cib: core.document().cib().clone(),
        members: members(core.document()),
        has_open_operations: core.has_open_operations(),
    }
}
