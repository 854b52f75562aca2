//! What the commands that lead a whole cluster through several steps ask of the daemon.

use std::time::{Duration, Instant};

use pengine::cib::EditableCib;
use pengine::crm_language::{LoadMode, LoadOptions, load};
use pengine::{Cib, Settings};
use pengine_control::{Change, ClusterStatus, Failure, FenceAction, Request, RequestOptions, TransitionState};
use pengine_controller::verdict::{Issue, Verdict};

use super::super::socket::SocketArg;
use super::super::{CommandError, real_now, status};
use super::Daemon;
use super::health::{details, verdict_over};
use super::node_removal::daemon_at;

pub(crate) use super::change::confirm;

/// The daemon of this machine.
#[derive(Debug)]
pub(crate) struct Steering(Daemon);

/// A cluster that has nothing to do.
#[derive(Debug)]
pub(crate) struct Rest {
    pub(crate) status: ClusterStatus,
    pub(crate) verdict: Verdict,
    pub(crate) cib: Cib,
    pub(crate) settings: Settings,
}

impl Steering {
    pub(crate) fn of(socket: &SocketArg) -> Self {
        Self(daemon_at(socket))
    }

    pub(crate) fn status(&self) -> Result<ClusterStatus, CommandError> {
        self.0.status()
    }

    pub(crate) fn cib(&self) -> Result<Cib, CommandError> {
        Cib::parse(self.0.cib_text(None)?.0).map_err(|error| CommandError::new(status::UNREADABLE, error))
    }

    /// The cluster if it has nothing to do, or else what it is doing.
    pub(crate) fn rest(&self) -> Result<Result<Rest, String>, CommandError> {
        if let Some(work) = work(&self.status()?) {
            return Ok(Err(work));
        }
        let (verdict, cib) = (verdict_over(&mut self.0.connect_with_timeout()?)?, self.cib()?);
        // A transition may have begun since the first look.
        let (status, settings) = (self.status()?, Settings { now: real_now(), ..Settings::default() });
        Ok(work(&status).map_or(Ok(Rest { status, verdict, cib, settings }), Err))
    }

    /// Makes a change. Old mistakes in the configuration don't keep it from being made.
    pub(crate) fn change(&self, change: Change) -> Result<(), CommandError> {
        let mut options = RequestOptions::default();
        options.lenient = true;
        self.0.send(&Request::Change { change, dry_run: false }, &options, None).map(drop)
    }

    /// Fences a node with `off`, whatever `fencing-action` says, and waits for the result. This needs no quorum (STON-37).
    pub(crate) fn power_off(&self, node: &str, patience: Duration) -> Result<(), CommandError> {
        let request = Request::Fence {
            node: node.to_owned(),
            action: FenceAction::Off,
            enough_since: None,
            timeout_s: None,
            delay_s: 0,
            client: "pengine".to_owned(),
        };
        self.0.send(&request, &RequestOptions::default(), Some(Instant::now() + patience)).map(drop)
    }

    /// Changes the configuration, without overwriting another change.
    pub(crate) fn edit(&self, edit: impl Fn(&mut EditableCib)) -> Result<(), CommandError> {
        self.0.edit(|cib| {
            edit(cib);
            Ok(())
        })
    }

    /// What needs attention, whether the cluster is at rest or not.
    pub(crate) fn verdict(&self) -> Result<Verdict, CommandError> {
        verdict_over(&mut self.0.connect_with_timeout()?)
    }

    /// Changes the configuration by a text in the crm language. With `is_trial`, it only fails if the text doesn't fit.
    pub(crate) fn load(&self, text: &str, mode: LoadMode, is_trial: bool) -> Result<(), CommandError> {
        let edit = |cib: &mut EditableCib| match load(cib, text, &LoadOptions::new(mode)).err().into_iter().flatten().next() {
            Some(error) => Err(CommandError::new(status::INCOMPLETE, error.problem)),
            None => Ok(()),
        };
        if is_trial { edit(&mut self.0.configuration()?.0) } else { self.0.edit(edit) }
    }

    /// A problem with its cause and its remedy, as an item of a list.
    pub(crate) fn problem_text(&self, problem: &Issue) -> String {
        format!("{}\n{}", problem.what, details(problem, self.0.named_socket.as_deref(), "      ")).trim_end().to_owned()
    }
}

pub(crate) fn failure_text(failure: &Failure) -> String {
    super::status::failed_operation(failure)
}

fn work(status: &ClusterStatus) -> Option<String> {
    (status.transition.state != TransitionState::Idle).then(|| match status.transition.running.first() {
        Some(action) => format!("the cluster is running {action}"),
        None => "the cluster is not idle".to_owned(),
    })
}
