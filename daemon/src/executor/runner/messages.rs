//! What a daemon and its runner tell each other, each in a line of JSON. Both are the same program, so these never meet another version.

use std::io;
use std::time::Duration;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use tokio::io::{AsyncBufRead, Lines};

use super::super::process::ProgramResult;

#[derive(Debug, Serialize, Deserialize)]
pub(super) enum Order<Job> {
    Run(u64, Job),
    Cancel(u64),
    /// The job has this much more time in all.
    Extend(u64, Duration),
}

#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Answer {
    pub(super) job: u64,
    pub(super) result: Result<ProgramResult, NotDone>,
}

/// Why a job is still to be done.
#[derive(Debug, Serialize, Deserialize)]
pub(in crate::executor) enum NotDone {
    /// No runner has begun it, or it is a check whose runner has died.
    NoRunner,
    /// Its record can't be written, for this reason.
    Unrecorded(String),
}

pub(super) fn line_of(message: &impl Serialize) -> io::Result<String> {
    Ok(serde_json::to_string(message)? + "\n")
}

/// The end of the connection is an error, too.
pub(super) async fn next<T: DeserializeOwned>(lines: &mut Lines<impl AsyncBufRead + Unpin>) -> io::Result<T> {
    Ok(serde_json::from_str(&lines.next_line().await?.ok_or(io::ErrorKind::UnexpectedEof)?)?)
}
