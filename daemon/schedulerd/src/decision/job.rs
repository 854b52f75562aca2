//! What the service and the process that decides tell each other: a line of JSON each, with bytes behind it.

use std::path::PathBuf;

use pengine_host::ipc::Message;
use serde::{Deserialize, Serialize};

/// Who decides.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Decider {
    /// pengine's engine.
    Engine,
    /// Pacemaker's own scheduler, by its program `crm_simulate`.
    Original,
}

/// A request for a plan. The content of the message follows.
#[derive(Debug, Serialize, Deserialize)]
pub struct Job {
    /// Who decides.
    pub decider: Decider,
    /// The number of the transition.
    pub transition: u32,
    /// The size of the largest datagram.
    pub largest: usize,
    /// The input that was saved last.
    pub previous: Option<SavedInput>,
    /// The message, without its content.
    pub message: Message,
    /// The size of the content.
    pub size: usize,
}

/// An input that is in a file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedInput {
    /// The file.
    pub path: PathBuf,
    /// A hash of the CIB, which shows whether the next one is equal.
    pub hash: u64,
}

/// What became of the request.
#[derive(Debug, Serialize, Deserialize)]
pub enum Outcome {
    /// There is a plan. The datagrams of the answer follow.
    Answer {
        /// The size of each datagram.
        datagrams: Vec<usize>,
        /// The saved input, unless inputs are not saved.
        saved: Option<SavedInput>,
    },
    /// The message is damaged. Nobody could answer it.
    Unreadable(String),
    /// This decider can't decide.
    Undecided(String),
}
