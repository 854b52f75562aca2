//! Corosync: a process group for views and ordered messages, the quorum service, and the list of nodes in its map.

mod event_queue;
mod evidence_exchange;
mod input_exchange;
mod map;
mod nodes;
mod one_way_link;
mod own_messages;
mod own_name;
mod quorum_sync;
mod record_exchange;
mod state;
mod votes;

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::{Duration, Instant};

use pengine_controller::core::{CorosyncState, NodeList};
use pengine_node::Input;
use pengine_node::term::NodeId;
use rust_corosync::{CsError, DispatchFlags, TrackFlags, cfg, cmap, cpg, quorum};

use self::event_queue::{EventReceiver, event_queue};
use self::input_exchange::InputExchange;
use self::nodes::configured_name;
use self::one_way_link::OneWayLinkDetector;
use self::own_messages::OwnMessages;
use self::quorum_sync::{GroupEvent, QuorumSync};
use self::state::StateReader;
use super::InputSource;
use crate::inbox::Inbox;

/// The key that is 1 while corosync reads its configuration again.
const RELOADING: &str = "config.reload_in_progress";
/// The group that all daemons of a cluster join.
const GROUP: &str = "pengine";
/// After this time without an event, corosync has nothing more to say.
const QUIET: Duration = Duration::from_secs(2);
/// How often corosync's state is read without an event. Nothing announces a quorum device, or new votes that keep the quorum.
const REREAD: Duration = Duration::from_secs(10);
/// How long to wait before a call is repeated because corosync is busy.
const PAUSE: Duration = Duration::from_millis(2);
/// How long corosync may be busy at the start.
const START: Duration = Duration::from_secs(10);
/// How long corosync is asked to end.
const END: Duration = Duration::from_secs(60);

/// Why corosync can't be used.
#[derive(Debug, thiserror::Error)]
pub enum CorosyncError {
    /// It doesn't answer.
    #[error("corosync can't be reached ({0}): is it running? To manage this machine alone, say --standalone")]
    Unreachable(CsError),
    /// It refuses something.
    #[error("corosync does not let this daemon {what}: {source}")]
    Refused {
        /// What the daemon wants to do.
        what: &'static str,
        /// Corosync's error.
        source: CsError,
    },
}

/// This node as corosync knows it, before it joins the group.
#[derive(Debug)]
pub struct Corosync {
    /// This node's number.
    pub id: NodeId,
    /// This node's name in corosync's list, if it has one.
    pub name: Option<String>,
    /// The name of this node's host, if the list has it as the first address.
    pub host: Option<String>,
}

/// Sends messages to the group.
#[derive(Debug)]
pub struct Outgoing {
    parts: mpsc::Sender<Vec<u8>>,
}

impl Outgoing {
    /// Sends a part of a message to all.
    pub fn send(&self, part: Vec<u8>) {
        // Without corosync nobody receives them.
        let _ = self.parts.send(part);
    }
}

/// An event from one of corosync's services.
enum CorosyncEvent {
    Group(GroupEvent),
    Quorum(bool, BTreeSet<NodeId>),
    /// Corosync has formed a ring of these nodes.
    Ring(BTreeSet<NodeId>),
    /// Corosync has read its configuration.
    ConfigurationRead,
    Lost(CsError),
}

thread_local! {
    /// Events from the callbacks of this thread.
    static EVENTS: RefCell<Vec<CorosyncEvent>> = const { RefCell::new(Vec::new()) };
}

fn push_event(event: CorosyncEvent) {
    EVENTS.with_borrow_mut(|events| events.push(event));
}

/// Repeats a call while corosync is busy.
fn retry<T>(ask: impl FnMut() -> Result<T, CsError>) -> Result<T, CsError> {
    retry_for(START, ask)
}

/// Repeats a call while corosync is busy, but no longer than this.
fn retry_for<T>(limit: Duration, mut ask: impl FnMut() -> Result<T, CsError>) -> Result<T, CsError> {
    let over = Instant::now() + limit;
    loop {
        match ask() {
            Err(CsError::CsErrTryAgain | CsError::CsErrLibrary) if Instant::now() < over => thread::sleep(PAUSE * 50),
            result => return result,
        }
    }
}

fn unreadable(source: CsError) -> CorosyncError {
    CorosyncError::Refused { what: "read its configuration", source }
}

impl Corosync {
    /// Whether corosync runs, even if it is busy.
    #[must_use]
    pub fn is_running() -> bool {
        matches!(map::connect().map(map::keep), Ok(()) | Err(CsError::CsErrTryAgain))
    }

    /// How corosync is set up at present.
    pub(crate) fn state() -> Result<CorosyncState, CorosyncError> {
        let id = Self::find()?.id;
        retry(|| StateReader::connect(id)?.read()).map(|(_, state)| state).map_err(unreadable)
    }

    /// Asks corosync for the number and the names of this node.
    ///
    /// # Errors
    ///
    /// It doesn't answer.
    pub fn find() -> Result<Self, CorosyncError> {
        let map = retry(map::connect).map_err(CorosyncError::Unreachable)?;
        let refused = |source| CorosyncError::Refused { what: "ask for this node's number", source };
        let id = retry(|| map::number(&map, "runtime.votequorum.this_node_id")).map_err(refused)?;
        let id = id.map(NodeId).ok_or(CorosyncError::Refused {
            what: "use quorum (set 'provider: corosync_votequorum' in the section 'quorum' of corosync.conf)",
            source: CsError::CsErrNotExist,
        })?;
        let listed = retry(|| nodes::read(&map)).map_err(unreadable)?;
        let (name, host) =
            listed.into_iter().find(|node| node.id == Some(id)).map_or((None, None), |node| (node.name, node.host));
        map::keep(map);
        Ok(Self { id, name, host })
    }

    /// Ends corosync, so that this node has no vote any more.
    pub(crate) fn end() -> Result<(), CorosyncError> {
        end_corosync(START).map_err(|source| CorosyncError::Refused { what: "end it", source })
    }

    /// Offers the inputs in a directory to the other nodes, and returns the way to theirs.
    pub(crate) fn exchange_inputs(&self, name: &str, inputs: PathBuf) -> Result<Arc<dyn InputSource>, CorosyncError> {
        match InputExchange::join(self.id, name.to_owned(), inputs) {
            Ok(exchange) => Ok(Arc::new(exchange)),
            Err(source) => Err(CorosyncError::Refused { what: "exchange saved inputs", source }),
        }
    }

    /// Keeps the evidence of the other nodes in a store, and returns the function that sends them this node's.
    pub(crate) fn exchange_evidence(
        &self,
        store: Arc<crate::disk::EvidenceStore>,
    ) -> Result<crate::executor::Sharing, CorosyncError> {
        match evidence_exchange::join(self.id, store) {
            Ok(send) => Ok(Box::new(send)),
            Err(source) => Err(CorosyncError::Refused { what: "exchange evidence", source }),
        }
    }

    /// Keeps the record the same as that of the other nodes, and returns the function that sends them new lines.
    pub(crate) fn exchange_record(&self, store: Arc<crate::disk::RecordStore>) -> Result<super::RecordSharing, CorosyncError> {
        match record_exchange::join(self.id, store) {
            Ok(send) => Ok(Box::new(send)),
            Err(source) => Err(CorosyncError::Refused { what: "exchange the record", source }),
        }
    }

    /// Joins the group. Its events go to the inbox.
    ///
    /// # Errors
    ///
    /// [`CorosyncError`].
    pub fn join(self, inbox: Inbox) -> Result<Outgoing, CorosyncError> {
        refuse_shutdowns()?;
        let callbacks = cpg::Model1Data {
            flags: cpg::Model1Flags::None,
            deliver_fn: Some(|_, _, from, _, part, _| {
                push_event(CorosyncEvent::Group(GroupEvent::Message(NodeId(from.into()), part.to_vec())))
            }),
            confchg_fn: Some(|_, _, members, left, _| {
                let ids = |addresses: &[cpg::Address]| addresses.iter().map(|at| NodeId(at.nodeid.into())).collect();
                let gone = left.into_iter().filter(|at| matches!(at.reason, cpg::Reason::NodeDown)).collect::<Vec<_>>();
                push_event(CorosyncEvent::Group(GroupEvent::View { members: ids(&members), gone: ids(&gone) }));
            }),
            totem_confchg_fn: None,
        };
        let group = retry(|| cpg::initialize(&cpg::ModelData::ModelV1(callbacks), 0)).map_err(CorosyncError::Unreachable)?;
        let callbacks = quorum::Model1Data {
            flags: quorum::Model1Flags::None,
            quorum_notification_fn: Some(|_, quorum, _, nodes| {
                push_event(CorosyncEvent::Quorum(quorum, nodes.into_iter().map(|id| NodeId(id.into())).collect()));
            }),
            nodelist_notification_fn: Some(|_, _, nodes, _, _| {
                push_event(CorosyncEvent::Ring(nodes.into_iter().map(|id| NodeId(id.into())).collect()));
            }),
        };
        let (count, _) =
            retry(|| quorum::initialize(&quorum::ModelData::ModelV1(callbacks), 0)).map_err(CorosyncError::Unreachable)?;
        retry(|| quorum::trackstart(&count, TrackFlags::Changes))
            .map_err(|source| CorosyncError::Refused { what: "follow quorum", source })?;
        let map = retry(map::connect).map_err(CorosyncError::Unreachable)?;
        // The library mixes up the old and the new value, so the listener reads the key itself.
        let callback =
            cmap::NotifyCallback { notify_fn: Some(|_, _, _, _, _, _, _| push_event(CorosyncEvent::ConfigurationRead)) };
        let kinds = || cmap::TrackType::ADD | cmap::TrackType::MODIFY;
        retry(|| cmap::track_add(&map, RELOADING, kinds(), &callback, 0))
            .map_err(|source| CorosyncError::Refused { what: "follow its list of nodes", source })?;
        let mut state_reader = retry(|| StateReader::connect(self.id)).map_err(CorosyncError::Unreachable)?;
        let (node_list, state) = retry(|| state_reader.read()).map_err(unreadable)?;
        retry(|| cpg::join(&group, GROUP)).map_err(|source| CorosyncError::Refused { what: "join its group", source })?;

        let own_messages = OwnMessages::new(self.id, inbox);
        let (events, waiting) = event_queue(own_messages.clone());
        let (listener, counter, reader) = (group.clone(), events.clone(), events.clone());
        thread::spawn(move || follow(|event| events.send(event), || cpg::dispatch(&listener, DispatchFlags::One)));
        thread::spawn(move || follow(|event| counter.send(event), || quorum::dispatch(&count, DispatchFlags::One)));
        thread::spawn(move || follow(|event| reader.send(event), || cmap::dispatch(&map, DispatchFlags::One)));
        let (parts, outgoing) = mpsc::channel();
        let listener = Listener {
            state_reader,
            read_at: Instant::now(),
            own_messages: own_messages.clone(),
            node_list,
            members: BTreeSet::new(),
            state,
            quorum: false,
            one_way_links: OneWayLinkDetector::new(self.id),
        };
        thread::spawn(move || listener.run(waiting));
        thread::spawn(move || {
            send_all(|part| cpg::mcast_joined(&group, cpg::Guarantee::TypeAgreed, part), &outgoing, &own_messages)
        });
        Ok(Outgoing { parts })
    }
}

/// Ends corosync, whoever objects. It refuses that while it forms a ring, so this tries for some time.
fn end_corosync(limit: Duration) -> Result<(), CsError> {
    let callbacks = cfg::Callbacks { corosync_cfg_shutdown_callback_fn: None };
    retry_for(limit, || {
        cfg::initialize(&callbacks).and_then(|corosync| cfg::try_shutdown(&corosync, cfg::ShutdownFlags::Regardless))
    })
}

/// Answers no when somebody asks corosync to end, because the others would fence this node (NODE-46).
fn refuse_shutdowns() -> Result<(), CorosyncError> {
    let callbacks = cfg::Callbacks {
        corosync_cfg_shutdown_callback_fn: Some(|corosync, _| {
            tracing::warn!("somebody has asked corosync to end, and pengined refuses: end pengined first");
            // Without an answer corosync refuses, too.
            let _ = cfg::reply_to_shutdown(corosync, cfg::ShutdownReply::No);
        }),
    };
    let corosync = retry(|| cfg::initialize(&callbacks)).map_err(CorosyncError::Unreachable)?;
    retry(|| cfg::track_start(&corosync, cfg::TrackFlags::None))
        .map_err(|source| CorosyncError::Refused { what: "hear of its end", source })?;
    // The other services report a lost connection.
    thread::spawn(move || follow(|_| false, || cfg::dispatch(&corosync, DispatchFlags::One)));
    Ok(())
}

/// Waits for events of one service, until the connection is lost.
fn follow(send: impl Fn(CorosyncEvent) -> bool, mut wait: impl FnMut() -> Result<(), CsError>) {
    loop {
        let result = wait();
        let mut events = EVENTS.take();
        match result {
            Ok(()) => {}
            Err(CsError::CsErrTryAgain) => thread::sleep(PAUSE),
            Err(error) => events.push(CorosyncEvent::Lost(error)),
        }
        let is_last = events.last().is_some_and(|event| matches!(event, CorosyncEvent::Lost(_)));
        for event in events {
            if !send(event) {
                return;
            }
        }
        if is_last {
            return;
        }
    }
}

/// Handles the events of all services.
struct Listener {
    state_reader: StateReader,
    read_at: Instant,
    own_messages: OwnMessages,
    node_list: NodeList,
    /// The nodes that corosync counts.
    members: BTreeSet<NodeId>,
    state: CorosyncState,
    quorum: bool,
    one_way_links: OneWayLinkDetector,
}

impl Listener {
    /// Passes events on to the node, in the right order.
    fn run(mut self, mut waiting: EventReceiver) {
        let mut sync = QuorumSync::default();
        let mut waits_until = None;
        self.own_messages.forward(Input::CorosyncChanged(self.node_list.clone(), Box::new(self.state.clone())));
        loop {
            let wait = waits_until.map_or(QUIET, |at: Instant| at.saturating_duration_since(Instant::now()));
            let mut events = match waiting.take(wait) {
                Ok(CorosyncEvent::Group(event)) => sync.handle_group_event(event),
                Ok(CorosyncEvent::Quorum(quorum, nodes)) => {
                    self.quorum = quorum;
                    self.members.clone_from(&nodes);
                    // The node must know who is pending before it decides with this quorum.
                    self.read_state().into_iter().chain(sync.handle_quorum(quorum, nodes)).collect()
                }
                Ok(CorosyncEvent::Ring(nodes)) => {
                    let above = self
                        .node_list
                        .nodes
                        .keys()
                        .filter_map(|id| id.parse().ok())
                        .filter(|&id: &u32| id > self.own_messages.id.0);
                    let above = u32::try_from(above.count()).unwrap_or(u32::MAX);
                    if self.one_way_links.handle_ring(Instant::now(), &nodes, self.quorum, above) {
                        return self.leave(waiting);
                    }
                    Vec::new()
                }
                Ok(CorosyncEvent::ConfigurationRead) => {
                    self.state_reader.note_reload();
                    self.read_state().into_iter().collect()
                }
                Ok(CorosyncEvent::Lost(error)) => {
                    return self.own_messages.inbox.send_blocking(Input::ConnectionLost(error.to_string()));
                }
                Err(RecvTimeoutError::Timeout) if sync.is_waiting() => sync.stop_waiting(),
                Err(RecvTimeoutError::Timeout) => Vec::new(),
                Err(RecvTimeoutError::Disconnected) => return,
            };
            if !events.is_empty() || !sync.is_waiting() {
                waits_until = None;
            }
            if sync.is_waiting() {
                // With a quorum device the quorum may come much later than the view (NODE-44).
                waits_until.get_or_insert(Instant::now() + Duration::from_millis(self.state.pause_ms()));
            } else if self.read_at.elapsed() >= REREAD {
                events.extend(self.read_state());
            }
            events.into_iter().for_each(|event| self.own_messages.forward(event));
            if !sync.is_waiting() {
                waiting.finish_taken();
            }
        }
    }

    /// Reads corosync's state. If it has changed, returns the event that makes the node look at it.
    fn read_state(&mut self) -> Option<Input> {
        self.read_at = Instant::now();
        let known = (self.node_list.clone(), self.state.clone());
        let mut present = match self.state_reader.read() {
            Ok(present) => present,
            Err(error) => {
                if error != CsError::CsErrTryAgain {
                    tracing::warn!("corosync's configuration can't be read ({error}), so the last one stays in use");
                }
                // Nobody may rely on a watchdog because of votes that may have changed.
                let has_exclusive_quorum = known.1.has_exclusive_quorum && error == CsError::CsErrTryAgain;
                (known.0.clone(), CorosyncState { has_exclusive_quorum, ..known.1.clone() })
            }
        };
        present.1.members = self.members.iter().map(NodeId::to_string).collect();
        if present == known {
            return None;
        }
        (self.node_list, self.state) = present.clone();
        Some(Input::CorosyncChanged(present.0, Box::new(present.1)))
    }

    /// Ends corosync, so that the other nodes can continue. Then it ends the daemon in order, with its services.
    fn leave(self, mut waiting: EventReceiver) {
        tracing::error!(
            "this node hears others, or they hear it, but not both: it leaves, so that they can go on. Look after the network between \
             the nodes, and then start corosync and pengined here"
        );
        self.own_messages.leave();
        if let Err(error) = end_corosync(END) {
            tracing::error!("corosync can't be ended: {error}");
            return self.own_messages.inbox.send_blocking(Input::ConnectionLost(error.to_string()));
        }
        // Messages of the other nodes don't matter any more.
        while waiting.take(QUIET).is_ok() {}
        self.own_messages.continue_alone();
        self.own_messages.inbox.send_blocking(Input::Stop { leave_running: false });
    }
}

/// Sends messages as fast as corosync accepts them.
fn send_all(mut send: impl FnMut(&[u8]) -> Result<(), CsError>, outgoing: &mpsc::Receiver<Vec<u8>>, own_messages: &OwnMessages) {
    for part in outgoing {
        if !own_messages.add(&part) {
            continue;
        }
        loop {
            match send(&part) {
                Err(CsError::CsErrTryAgain | CsError::CsErrQueueFull) if own_messages.is_in_group() => thread::sleep(PAUSE),
                Err(error) if own_messages.is_in_group() => {
                    let reason = format!("corosync takes no messages any more: {error}");
                    return own_messages.inbox.send_blocking(Input::ConnectionLost(reason));
                }
                Ok(()) | Err(_) => break,
            }
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    /// NODE-45: the daemon repeats a call while corosync is busy, and keeps its messages in order.
    #[test]
    fn messages_wait_for_a_busy_corosync() {
        let (parts, outgoing) = mpsc::channel();
        (1..=3).for_each(|number| parts.send(vec![number]).unwrap());
        drop(parts);
        let mut answers = [Ok(()), Err(CsError::CsErrTryAgain), Err(CsError::CsErrQueueFull), Ok(()), Ok(())].into_iter();
        let mut tried = Vec::new();
        let send = |part: &[u8]| {
            tried.extend_from_slice(part);
            answers.next().unwrap()
        };
        send_all(send, &outgoing, &OwnMessages::new(NodeId(1), Inbox::new().0));
        assert_eq!(tried, [1, 2, 2, 2, 3]);
    }
}
