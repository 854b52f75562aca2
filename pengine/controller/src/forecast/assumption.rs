//! What has to hold for a forecast to come true, and what keeps a change from succeeding.

use std::fmt;

use crate::completion::Miss;
use crate::verdict::{last_attempts, short_list};

/// Something that a rehearsal takes for granted. The names are those of nodes and primitives.
#[derive(Debug)]
pub(crate) enum Assumption {
    /// A remote node can be connected. One that was left running is fenced otherwise.
    Connection {
        node: String,
        was_left_running: bool,
    },
    /// A requested fencing succeeds, although the node has no device.
    FencingWithoutDevice(String),
    DaemonReturns(String),
    ActionsSucceed,
    EndlessActions,
    Probe {
        primitive: String,
        node: String,
        finds_running: bool,
    },
    NotStartedOutside(Vec<String>),
    /// The promotion scores, by node. Those that no agent has set yet are guessed.
    Scores {
        primitive: String,
        scores: Vec<(String, Option<String>)>,
        are_guessed: bool,
        restarts_primary: bool,
    },
    FencingSucceeds {
        node: String,
        failed_attempts: Option<u32>,
    },
    FencingKeepsFailing {
        node: String,
        attempts: u32,
    },
    UnchangedWithoutMonitor(Vec<String>),
    UnchangedInMaintenance(Vec<String>),
    /// The change waits for the fencing of a lost node.
    FencingComesFirst,
    Forced,
}

impl fmt::Display for Assumption {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let list = |names: &[String]| short_list(names.iter().map(String::as_str));
        match self {
            Self::Connection { node, was_left_running } => {
                write!(out, "the daemon on {node} is running and can be reached. Otherwise ")?;
                match was_left_running {
                    true => write!(out, "the cluster fences {node}, which interrupts its resources"),
                    false => write!(out, "the actions that need {node} don't take place"),
                }
            }
            Self::FencingWithoutDevice(node) => write!(
                out,
                "the fencing of {node} succeeds. Expect it to fail, however, because no other node has a fence device for {node}"
            ),
            Self::DaemonReturns(node) => write!(out, "the daemon of {node} restarts in time"),
            Self::ActionsSucceed => out.write_str("each action succeeds, and nothing else happens meanwhile"),
            Self::EndlessActions => {
                out.write_str("the cluster keeps repeating some of the actions, so the plan lists only the first ones")
            }
            Self::Probe { primitive, node, finds_running: false } => write!(out, "a probe finds {primitive} stopped on {node}"),
            Self::Probe { primitive, node, finds_running: true } => write!(
                out,
                "a probe finds {primitive} running on {node}. If {primitive} was started with parameters other than the \
                 configured ones, the cluster will restart it after the probe"
            ),
            Self::NotStartedOutside(names) => write!(out, "nothing outside the cluster has already started {}", list(names)),
            Self::Scores { primitive, scores, are_guessed, restarts_primary } => {
                let scores = scores.iter().map(|(node, score)| format!("{} on {node}", score.as_deref().unwrap_or("none")));
                let scores = Vec::from_iter(scores).join(", ");
                match are_guessed {
                    true => write!(out, "the agent of {primitive} sets promotion scores that rank like these: {scores}. "),
                    false => write!(out, "unchanged promotion scores for {primitive} (currently {scores}). "),
                }?;
                out.write_str(match restarts_primary {
                    true => {
                        "Many agents remove the score when they stop, so another instance may be promoted instead. The resources \
                         that are colocated with the primary would then move"
                    }
                    false => "If its agent changes them, the cluster may promote a different instance",
                })
            }
            Self::FencingSucceeds { node, failed_attempts } => {
                write!(out, "the fencing of {node} succeeds")?;
                failed_attempts.iter().try_for_each(|&attempts| write!(out, ", although {} failed", last_attempts(attempts)))
            }
            Self::FencingKeepsFailing { node, attempts } => write!(
                out,
                "the fencing of {node} keeps failing ({} failed so far). Once the fencing succeeds, the actions that wait for it \
                 will run",
                last_attempts(*attempts)
            ),
            Self::UnchangedWithoutMonitor(names) => write!(
                out,
                "no unnoticed change in the state of {}. A monitor operation will verify the recorded state",
                list(names)
            ),
            Self::UnchangedInMaintenance(names) => {
                write!(out, "no change in the state of {} during maintenance, when nothing is monitored. ", list(names))?;
                match &names[..] {
                    [only] => write!(out, "To make sure, run 'pengine resource refresh {only}' first"),
                    _ => out.write_str("To make sure, run 'pengine resource refresh RESOURCE' for each of them first"),
                }
            }
            Self::FencingComesFirst => out.write_str(
                "the cluster manages to fence the lost node within a minute. Unless you use --force, the change waits for that fencing",
            ),
            Self::Forced => {
                out.write_str("the use of --force. Too few nodes are online to confirm the change, so it may be lost later")
            }
        }
    }
}

/// Why a change would not be carried out.
#[derive(Debug)]
pub(crate) enum Obstruction {
    /// The agent refuses to start a former primary. The replica on the node `successor` is promoted instead.
    FormerPrimary { primitive: String, node: String, successor: Option<String> },
    /// A start fails, because its node lacks something.
    Unready(pengine::readiness::Unready),
    /// The cluster ends without what was asked for. A database may only await its promotion score, though.
    Missed { miss: Miss, awaits_score: bool },
}

impl fmt::Display for Obstruction {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::FormerPrimary { primitive, node, successor } => {
                write!(out, "{primitive} does not start on {node} again, because its agent refuses to start a former primary. ")?;
                match successor {
                    Some(node) => {
                        write!(out, "The replica on {node} takes over instead, once its agent has given it a promotion score")
                    }
                    None => out.write_str("No replica can be promoted, so there is no primary afterwards"),
                }
            }
            Self::Unready(unready) => write!(out, "{unready}. To fix this, {}", unready.remedy()),
            Self::Missed { miss, awaits_score: false } => miss.fmt(out),
            Self::Missed { miss, awaits_score: true } => write!(
                out,
                "{miss}. After the start, however, the agent raises the promotion score of an instance that has the current data. \
                 That can take half a minute"
            ),
        }
    }
}
