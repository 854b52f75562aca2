//! Takes a call through all that comes before its agent: its delay, its file, its place and its meta-data.
//!
//! None of these waits is the agent's fault. So its timeout begins after them, and the coordinator is told to wait, too (EXEC-39).

use std::time::{Duration, Instant};

use pengine::agent::SecretValues;
use pengine_controller::core::{AgentCall, AgentClass, AgentMetadata, CallEnd, Urgency};
use pengine_node::Input;
use tokio::sync::{OwnedRwLockReadGuard, watch};
use tokio::time::{sleep, timeout};

use super::agent_files::AgentFile;
use super::call_limits::{CallLimits, cancellation};
use super::concurrency::{PLACE_TIME, Permit};
use super::health_check::HealthChecks;
use super::outcome::{CallOutcome, ocf_status};
use super::{Context, exits, heartbeat, lsb, ocf, secrets, service, stonith};

/// How often the coordinator hears that a call still waits.
const REMINDER_INTERVAL: Duration = Duration::from_secs(1);

/// The least time for finding an agent's file. On a busy machine that may take longer than a short timeout.
const LOOKUP_TIME: Duration = Duration::from_secs(10);

/// What a call has when its agent may begin.
struct Turn {
    permit: Permit,
    file: Option<AgentFile>,
    metadata: Option<AgentMetadata>,
    /// No check of the node calls the agent for this resource meanwhile.
    _lock: OwnedRwLockReadGuard<()>,
}

impl Context {
    /// Carries out a call. Returns its outcome, and when its agent began.
    pub(super) async fn take_turn(&self, call: &AgentCall, cancelled: watch::Receiver<bool>) -> (CallOutcome, Instant) {
        let mut delay = call.start_delay();
        loop {
            let turn = tokio::select! {
                biased;
                () = cancellation(cancelled.clone()) => Err(CallOutcome::ended(CallEnd::Cancelled)),
                turn = self.wait_for_turn(call, std::mem::take(&mut delay)) => turn,
            };
            let begun = Instant::now();
            let outcome = match turn {
                // Many calls may wait for their turn, and need no room for this yet.
                Ok(turn) => Box::pin(self.use_turn(call, &turn, &cancelled)).await,
                Err(outcome) => Some(outcome),
            };
            if let Some(outcome) = outcome {
                return (outcome, begun);
            }
            self.inbox.send(Input::CallExtended(call.id, call.timeout_ms)).await;
        }
    }

    async fn wait_for_turn(&self, call: &AgentCall, delay: Duration) -> Result<Turn, CallOutcome> {
        // Even a timer without a delay would wake the daemon once more.
        if !delay.is_zero() && !self.is_resumed(call) {
            sleep(delay).await;
        }
        let mut turn = Box::pin(self.prepare(call));
        loop {
            match timeout(REMINDER_INTERVAL, &mut turn).await {
                Ok(turn) => return turn,
                Err(_) => self.inbox.send(Input::CallExtended(call.id, call.timeout_ms)).await,
            }
        }
    }

    /// The place comes last, so that a call which hangs before it takes none.
    async fn prepare(&self, call: &AgentCall) -> Result<Turn, CallOutcome> {
        let file = match timeout(
            Duration::from_millis(call.timeout_ms.into()).max(LOOKUP_TIME),
            self.agent_files.find(&self.settings, &call.agent),
        )
        .await
        {
            Ok(file) => file.map_err(|error| CallOutcome::error(format!("the agent can't be looked for: {error}")))?,
            Err(_) => {
                let reason = "the file system with the agent doesn't answer".to_owned();
                return Err(CallOutcome { reason, ..CallOutcome::ended(CallEnd::TimedOut) });
            }
        };
        // The stop of a fence device needs no agent, and its failure would get the node fenced.
        let needs_agent = call.agent.class != AgentClass::Stonith || call.action != "stop";
        if let Some(file) = file.as_ref().filter(|file| file.is_damaged && needs_agent && !self.is_resumed(call)) {
            let path = file.path.display();
            return Err(CallOutcome::not_installed(format!(
                "{path} can't be run: it is empty, or neither a script nor a program"
            )));
        }
        let metadata = self.metadata_for(call, file.as_ref()).await;
        let lock = self.precedence.turn_of_call(&call.resource).await;
        let mut permit = Permit::default();
        if !self.is_resumed(call) {
            self.leftovers.wait_for(&call.resource).await;
            let least = if self.exits.has_seen_exit(&call.resource) { Urgency::Recovery } else { Urgency::Routine };
            permit = self.limits.acquire(call, Urgency::of_call(call).max(least)).await;
        }
        Ok(Turn { permit, file, metadata, _lock: lock })
    }

    /// The meta-data of a call's agent. The node gets them when they are first read.
    pub(super) async fn metadata_for(&self, call: &AgentCall, file: Option<&AgentFile>) -> Option<AgentMetadata> {
        let (metadata, is_new) = self.metadata.take(&self.settings, &call.agent, &call.action, file).await?;
        if is_new {
            // Only one call gets this to send, and it may be cancelled while the inbox is full.
            let (inbox, event) = (self.inbox.clone(), Input::MetadataRead(call.agent.clone(), metadata.clone()));
            drop(tokio::spawn(async move { inbox.send(event).await }).await);
        }
        Some(metadata)
    }

    /// Runs the agent. None if it has made way for a fencing, and has to run again afterwards.
    async fn use_turn(&self, call: &AgentCall, turn: &Turn, cancelled: &watch::Receiver<bool>) -> Option<CallOutcome> {
        let (end, ended) = watch::channel(false);
        let mut run = std::pin::pin!(self.run_with_secrets(call.clone(), turn, ended));
        let release_place = async {
            sleep(PLACE_TIME).await;
            turn.permit.place.release();
            std::future::pending().await
        };
        let is_displaced = tokio::select! {
            biased;
            outcome = &mut run => return Some(outcome),
            () = cancellation(cancelled.clone()) => false,
            () = turn.permit.displaced(call) => true,
            never = release_place => never,
        };
        end.send_replace(true);
        turn.permit.place.release();
        Some(run.await).filter(|outcome| !is_displaced || outcome.end != CallEnd::Cancelled)
    }

    /// Gives secrets to the agent, and keeps them out of the outcome.
    async fn run_with_secrets(&self, mut call: AgentCall, turn: &Turn, cancelled: watch::Receiver<bool>) -> CallOutcome {
        self.metadata.extend(&mut call, &self.inbox).await;
        let has_default_timeout = call.parameters.remove(AgentCall::DEFAULT_TIMEOUT).is_some();
        let own = match secrets::reveal(&self.settings, &mut call, turn.metadata.as_ref()) {
            Ok(secrets) => secrets,
            // Other nodes may have the secret. "Not configured" would stop the resource on all of them (EXEC-9).
            Err(reason) => return CallOutcome::exited(ocf_status::WRONG_ARGUMENTS, reason),
        };
        let secrets = self.secrets.beside(own.clone());
        let work = std::pin::pin!(async {
            let _closure = self.files.make_way_for(&call).await;
            // The cluster reads the names of nodes in a fence agent's output, and any password may equal one.
            let secrets = if call.agent.class == AgentClass::Stonith { &own } else { &secrets };
            let limits = CallLimits::new(Duration::from_millis(call.timeout_ms.into()), cancelled);
            let limits = &limits.in_place(turn.permit.place.clone());
            let of_agent = self.run(&call, turn.file.as_ref(), secrets, limits).await;
            HealthChecks { context: self, call: &call, secrets, limits, has_default_timeout }.judge(of_agent).await
        });
        let Some(evidence) = self.evidence.get() else { return work.await };
        let defaults = self.metadata.defaults(&call.agent).await;
        evidence.follow(&call, exits::unit_of(self, &call), defaults, &secrets, work).await
    }

    async fn run(&self, call: &AgentCall, file: Option<&AgentFile>, secrets: &SecretValues, limits: &CallLimits) -> CallOutcome {
        // Without the boxes, each call would take as much memory as the largest kind.
        match call.agent.class {
            AgentClass::Ocf => Box::pin(ocf::run(self, call, file, secrets, limits)).await,
            AgentClass::Lsb => Box::pin(lsb::run(self, call, file, limits)).await,
            AgentClass::Systemd => Box::pin(self.run_unit(call, limits)).await,
            AgentClass::Service => Box::pin(service::run(self, call, file, limits)).await,
            AgentClass::Heartbeat => Box::pin(heartbeat::run(self, call, file, secrets, limits)).await,
            AgentClass::Stonith => Box::pin(stonith::run(self, call, file, secrets, limits)).await,
        }
    }
}
