//! Tells alert agents when an incident begins and when it is over.
//!
//! Only the coordinator does that, so a cluster speaks once. It keeps what it has told in private node attributes, where the next
//! coordinator finds it. A notice stays there until the agent succeeds, so it is repeated only if the coordinator is lost in between.

mod ledger;
mod notice;

use std::collections::BTreeMap;
use std::time::Duration;

use jiff::Timestamp;
use pengine_control::{AgentRequest, Lifetime, Reply, Request};
use pengine_controller::alerts::IncidentRecipient;
use tokio::time::{Instant, sleep};
use tracing::warn;

use crate::core::{Core, Survey};
use crate::executor::AlertRunner;
use crate::inbox::Inbox;
use crate::node::Glances;
use ledger::Ledger;
use notice::Notice;

/// How the name of the attribute with a ledger begins. The id of the recipient follows.
const ATTRIBUTE: &str = "incidents-";
/// How many nodes have a ledger as their attribute. The attributes of a node go when it leaves.
const COPIES: usize = 3;
/// The shortest and the longest pause between two looks at the cluster.
const PAUSES: (Duration, Duration) = (Duration::from_millis(500), Duration::from_secs(5));
/// The first and the longest wait before a failed agent is called again.
const RETRIES: (Duration, Duration) = (Duration::from_secs(1), Duration::from_secs(60));

/// Follows the incidents while this node is the coordinator.
#[derive(Debug)]
pub(crate) struct IncidentReporter {
    glances: Glances,
    inbox: Inbox,
    runner: AlertRunner,
    /// How the last call has ended, by recipient.
    outcomes: BTreeMap<String, Outcome>,
}

#[derive(Debug)]
enum Outcome {
    Delivered(Notice),
    Failed { at: Instant, wait: Duration },
}

/// What one look at the core finds.
struct Look {
    now: i64,
    survey: Survey,
    /// With the copies of their ledgers, by node.
    recipients: Vec<(IncidentRecipient, BTreeMap<String, String>)>,
}

impl Look {
    /// None if there is no recipient, which saves the cost of a verdict.
    fn at(core: &Core) -> Option<Self> {
        let now = Timestamp::now().as_second();
        let with_copies = |recipient: IncidentRecipient| {
            let copies = core.private_values(&format!("{ATTRIBUTE}{}", recipient.id));
            (recipient, copies)
        };
        let recipients: Vec<_> = IncidentRecipient::all(core.document().cib(), now).into_iter().map(with_copies).collect();
        (!recipients.is_empty()).then(|| Self { now, survey: core.survey(), recipients })
    }
}

impl IncidentReporter {
    pub(crate) fn new(glances: Glances, inbox: Inbox, runner: AlertRunner) -> Self {
        Self { glances, inbox, runner, outcomes: BTreeMap::new() }
    }

    /// Runs until it is dropped.
    pub(crate) async fn run(mut self) {
        let mut pause = PAUSES.0;
        loop {
            sleep(pause).await;
            pause = if let Some(look) = self.glances.read(Look::at).await.flatten() {
                self.report(&look).await
            } else {
                // No later call of this node would take a failure back.
                self.runner.forget_failures().await;
                PAUSES.1
            };
        }
    }

    /// Sends each recipient the next notice that it is owed. Returns the pause until the next look.
    async fn report(&mut self, look: &Look) -> Duration {
        let mut calls = Vec::new();
        let mut pause = PAUSES.1;
        for (recipient, copies) in &look.recipients {
            pause = pause.min(Duration::from_secs(recipient.delay_s.into()) / 2).max(PAUSES.0);
            let ledger = self.updated_ledger(look, recipient, copies);
            let is_kept = self.keep(&ledger, &recipient.id, &look.survey.members, copies).await;
            let waits = matches!(self.outcomes.get(&recipient.id), Some(Outcome::Failed { at, wait }) if at.elapsed() < *wait);
            if let Some(notice) = ledger.owed.front().filter(|_| is_kept && !waits) {
                let mut call = recipient.call.clone();
                call.variables.extend(notice.variables(&look.survey.cluster));
                calls.extend(self.runner.start(call).map(|call| (recipient.id.clone(), notice.clone(), call)));
            }
        }
        for (recipient, notice, call) in calls {
            let outcome = if matches!(call.await, Ok(true)) {
                // The next look takes it off the ledger, and the next coordinator would repeat it until then.
                pause = Duration::ZERO;
                Outcome::Delivered(notice)
            } else if let Some(Outcome::Failed { wait, .. }) = self.outcomes.get(&recipient) {
                Outcome::Failed { at: Instant::now(), wait: RETRIES.1.min(*wait * 2) }
            } else {
                Outcome::Failed { at: Instant::now(), wait: RETRIES.0 }
            };
            self.outcomes.insert(recipient, outcome);
        }
        pause
    }

    fn updated_ledger(&self, look: &Look, recipient: &IncidentRecipient, copies: &BTreeMap<String, String>) -> Ledger {
        // Anybody who may set attributes can spoil a copy. It is then replaced.
        let readable = copies.values().filter_map(|text| serde_json::from_str::<Ledger>(text).ok());
        let before = readable.max_by_key(|ledger| ledger.revision).unwrap_or_else(|| Ledger::starting_at(look.now));
        let mut ledger = before.clone();
        if let Some(Outcome::Delivered(notice)) = self.outcomes.get(&recipient.id) {
            ledger.owed.retain(|owed| owed != notice);
        }
        ledger.observe(look.now, recipient.delay_s, &look.survey);
        ledger.revision = before.revision.saturating_add(u64::from(ledger != before));
        ledger
    }

    /// Gives the ledger to the first members, and takes it from all others. Returns whether that has worked.
    async fn keep(&self, ledger: &Ledger, recipient: &str, members: &[String], copies: &BTreeMap<String, String>) -> bool {
        let Ok(text) = serde_json::to_string(ledger) else { return false };
        for (place, node) in members.iter().enumerate() {
            let value = (place < COPIES).then(|| text.clone());
            if copies.get(node) == value.as_ref() {
                continue;
            }
            let (name, node, lifetime) = (format!("{ATTRIBUTE}{recipient}"), Some(node.clone()), Lifetime::Reboot);
            let update = AgentRequest::SetAttribute { name, value, node, lifetime, private: true, dampening: None };
            if let Reply::Refused(refusal) = self.inbox.request(Request::Agent(update)).await {
                warn!(recipient, "the incidents can't be recorded: {refusal}");
                return false;
            }
        }
        true
    }
}
