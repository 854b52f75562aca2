//! Gives each node a copy of the others' evidence, so that it outlasts the fencing of the node that has collected it.
//!
//! The daemons use a process group of their own for that, in which older ones don't take part.

use std::cell::RefCell;
use std::sync::Arc;
use std::thread;

use pengine_control::Evidence;
use pengine_node::term::NodeId;
use rust_corosync::{CsError, DispatchFlags, cpg};
use tracing::warn;

use super::{PAUSE, retry};
use crate::disk::EvidenceStore;

const GROUP: &str = "pengine-evidence";
/// How many of the latest failures each node tells one that joins.
const REPEATED: usize = 32;

enum Event {
    Evidence(NodeId, Vec<u8>),
    Joined,
}

thread_local! {
    /// Events from the callbacks of this thread.
    static EVENTS: RefCell<Vec<Event>> = const { RefCell::new(Vec::new()) };
}

/// Joins the group, and keeps what the others send from now on. Returns the function that sends to them.
pub(super) fn join(id: NodeId, store: Arc<EvidenceStore>) -> Result<impl Fn(&Evidence) + Send + Sync + use<>, CsError> {
    let callbacks = cpg::Model1Data {
        flags: cpg::Model1Flags::None,
        deliver_fn: Some(|_, _, from, _, bytes, _| {
            EVENTS.with_borrow_mut(|events| events.push(Event::Evidence(NodeId(from.into()), bytes.to_vec())));
        }),
        confchg_fn: Some(|_, _, _, _, joined| {
            EVENTS.with_borrow_mut(|events| events.extend((!joined.is_empty()).then_some(Event::Joined)));
        }),
        totem_confchg_fn: None,
    };
    let group = retry(|| cpg::initialize(&cpg::ModelData::ModelV1(callbacks), 0))?;
    retry(|| cpg::join(&group, GROUP))?;
    let own = group.clone();
    thread::spawn(move || listen(&own, id, &store));
    Ok(move |evidence: &Evidence| send(&group, evidence))
}

fn listen(group: &cpg::Handle, id: NodeId, store: &EvidenceStore) {
    loop {
        match cpg::dispatch(group, DispatchFlags::One) {
            Ok(()) => {}
            Err(CsError::CsErrTryAgain) => thread::sleep(PAUSE),
            // The daemon's main connection reports the end of corosync.
            Err(_) => return,
        }
        for event in EVENTS.take() {
            let done = match event {
                Event::Evidence(from, _) if from == id => Ok(()),
                Event::Evidence(_, bytes) => serde_json::from_slice(&bytes).map_err(Into::into).and_then(|new| store.keep(new)),
                // This node may be the one that joins, with evidence that nobody has got.
                Event::Joined => store.all().map(|all| all.iter().rev().take(REPEATED).for_each(|old| send(group, old))),
            };
            if let Err(error) = done {
                warn!("the evidence on failures can't be exchanged with another node: {error}");
            }
        }
    }
}

fn send(group: &cpg::Handle, evidence: &Evidence) {
    // It has only texts and numbers.
    let Ok(bytes) = serde_json::to_vec(evidence) else { return };
    if let Err(error) = retry(|| cpg::mcast_joined(group, cpg::Guarantee::TypeAgreed, &bytes)) {
        warn!("the evidence on a failure of {} can't be sent to the other nodes: {error}", evidence.resource);
    }
}
