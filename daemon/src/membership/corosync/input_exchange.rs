//! Lets the daemons read each other's saved inputs, for `pengine history`.
//!
//! They use a process group of their own. So the state machine sees none of this.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError, mpsc};
use std::thread;
use std::time::Duration;

use pengine_control::NodeInputs;
use pengine_node::term::NodeId;
use rust_corosync::{CsError, DispatchFlags, cpg};
use serde::{Deserialize, Serialize};
use tracing::warn;

use super::{PAUSE, retry};
use crate::disk::shared_inputs::{Page, Selection, page};
use crate::membership::InputSource;

const GROUP: &str = "pengine-inputs";
/// How long a node may take to send a page.
const PATIENCE: Duration = Duration::from_secs(5);
/// How much is read from one node. A shorter span of time reaches older inputs.
const MOST_BYTES: usize = 16 * 1024 * 1024;

#[derive(Debug, Serialize, Deserialize)]
struct Letter {
    to: NodeId,
    /// It pairs an answer with its question.
    serial: u64,
    body: Body,
}

#[derive(Debug, Serialize, Deserialize)]
enum Body {
    Question(Selection),
    Answer { node: String, page: Page },
}

enum Event {
    Letter(NodeId, Vec<u8>),
    Members(BTreeSet<NodeId>),
}

thread_local! {
    /// Events from the callbacks of this thread.
    static EVENTS: RefCell<Vec<Event>> = const { RefCell::new(Vec::new()) };
}

/// The asking side.
pub(super) struct InputExchange {
    group: cpg::Handle,
    others: Arc<Mutex<BTreeSet<NodeId>>>,
    /// The last serial, and the answers. The lock lets one client ask at a time.
    answers: Mutex<(u64, mpsc::Receiver<Letter>)>,
}

impl InputExchange {
    /// Joins the group, and answers with the inputs in a directory from now on.
    pub(super) fn join(id: NodeId, name: String, inputs: PathBuf) -> Result<Self, CsError> {
        let callbacks = cpg::Model1Data {
            flags: cpg::Model1Flags::None,
            deliver_fn: Some(|_, _, from, _, bytes, _| {
                EVENTS.with_borrow_mut(|events| events.push(Event::Letter(NodeId(from.into()), bytes.to_vec())));
            }),
            confchg_fn: Some(|_, _, members, _, _| {
                let ids = members.iter().map(|member| NodeId(member.nodeid.into())).collect();
                EVENTS.with_borrow_mut(|events| events.push(Event::Members(ids)));
            }),
            totem_confchg_fn: None,
        };
        let group = retry(|| cpg::initialize(&cpg::ModelData::ModelV1(callbacks), 0))?;
        retry(|| cpg::join(&group, GROUP))?;
        let (others, (answers, received)) = (Arc::default(), mpsc::channel());
        let listener = Listener { group: group.clone(), id, name, inputs, others: Arc::clone(&others), answers };
        thread::spawn(move || listener.run());
        Ok(Self { group, others, answers: Mutex::new((0, received)) })
    }

    /// None if the node doesn't answer.
    fn inputs_of(&self, to: NodeId, selection: Selection) -> Option<NodeInputs> {
        let mut guard = self.answers.lock().unwrap_or_else(PoisonError::into_inner);
        let (serial, answers) = &mut *guard;
        let (mut inputs, mut rest, mut size) = (NodeInputs::default(), Some(selection), 0);
        while let Some(selection) = rest.filter(|_| size < MOST_BYTES) {
            *serial += 1;
            send(&self.group, &Letter { to, serial: *serial, body: Body::Question(selection) });
            let answer = std::iter::from_fn(|| answers.recv_timeout(PATIENCE).ok()).find(|answer| answer.serial == *serial)?;
            let Body::Answer { node, page } = answer.body else { return None };
            size += page.files.iter().map(|file| file.content.len()).sum::<usize>();
            (inputs.node, rest) = (node, page.rest);
            inputs.files.extend(page.files);
        }
        inputs.has_more = rest.is_some();
        Some(inputs)
    }
}

impl InputSource for InputExchange {
    fn inputs(&self, since: Option<i64>, until: Option<i64>) -> Vec<NodeInputs> {
        let others = self.others.lock().unwrap_or_else(PoisonError::into_inner).clone();
        others.into_iter().filter_map(|node| self.inputs_of(node, Selection { since, until, below: None })).collect()
    }
}

impl std::fmt::Debug for InputExchange {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        out.debug_struct("InputExchange").finish_non_exhaustive()
    }
}

/// The answering side.
struct Listener {
    group: cpg::Handle,
    id: NodeId,
    name: String,
    inputs: PathBuf,
    others: Arc<Mutex<BTreeSet<NodeId>>>,
    answers: mpsc::Sender<Letter>,
}

impl Listener {
    fn run(&self) {
        loop {
            match cpg::dispatch(&self.group, DispatchFlags::One) {
                Ok(()) => {}
                Err(CsError::CsErrTryAgain) => thread::sleep(PAUSE),
                // The daemon's main connection reports the end of corosync.
                Err(_) => return,
            }
            for event in EVENTS.take() {
                match event {
                    Event::Members(mut members) => {
                        members.remove(&self.id);
                        *self.others.lock().unwrap_or_else(PoisonError::into_inner) = members;
                    }
                    Event::Letter(from, bytes) => self.read(from, &bytes),
                }
            }
        }
    }

    fn read(&self, from: NodeId, bytes: &[u8]) {
        // A later version may send letters that this one doesn't know.
        let Some(letter) = serde_json::from_slice::<Letter>(bytes).ok().filter(|letter| letter.to == self.id) else { return };
        let Body::Question(selection) = letter.body else {
            // Nobody waits for it when the daemon exits.
            let _ = self.answers.send(letter);
            return;
        };
        match page(&self.inputs, selection) {
            Ok(page) => {
                send(
                    &self.group,
                    &Letter { to: from, serial: letter.serial, body: Body::Answer { node: self.name.clone(), page } },
                );
            }
            Err(error) => {
                warn!("another node has asked for the inputs in {}, which can't be read: {error}", self.inputs.display())
            }
        }
    }
}

fn send(group: &cpg::Handle, letter: &Letter) {
    // A letter has only texts and numbers.
    let Ok(bytes) = serde_json::to_vec(letter) else { return };
    if let Err(error) = retry(|| cpg::mcast_joined(group, cpg::Guarantee::TypeAgreed, &bytes)) {
        warn!("saved inputs can't be exchanged with node {}: {error}", letter.to);
    }
}
