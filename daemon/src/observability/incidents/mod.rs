//! Tells alert agents when an incident begins and when it is over.
//!
//! Only the coordinator does that, so a cluster speaks once. It keeps what it has told in private node attributes, where the next
//! coordinator finds it. A notice stays there until the agent succeeds, so it is repeated only if the coordinator is lost in between.

mod ledger;
mod notice;
mod recorder;
mod records;

use std::collections::BTreeMap;
use std::time::Duration;

use jiff::Timestamp;
use ledger::Ledger;
use notice::Notice;
pub(super) use notice::test_variables;
use pengine::outcome::Tense;
use pengine_control::{AgentRequest, Evidence, Lifetime, Reply, Request};
use pengine_controller::alerts::IncidentRecipient;
use pengine_controller::core::change::records::INCIDENTS;
use pengine_controller::core::{Core, Survey};
pub(crate) use recorder::{ChangeFinder, Recorder};
pub(crate) use records::IncidentRecords;
use tokio::time::{Instant, sleep};
use tracing::warn;

use crate::executor::AlertRunner;
use crate::inbox::Inbox;
use crate::inspection::Inspections;

/// How many nodes have a ledger as their attribute. The attributes of a node go when it leaves.
const COPIES: usize = 3;
/// The shortest and the longest pause between two looks at the cluster.
const PAUSES: (Duration, Duration) = (Duration::from_millis(500), Duration::from_secs(5));
/// How far back a notice looks for the beginning of a fencing, in seconds.
const LONGEST_FENCING_S: i64 = 600;
/// The first and the longest wait before a failed agent is called again.
const RETRIES: (Duration, Duration) = (Duration::from_secs(1), Duration::from_secs(60));

/// Follows the incidents while this node is the coordinator.
#[derive(Debug)]
pub(crate) struct IncidentReporter {
    inspections: Inspections,
    inbox: Inbox,
    runner: AlertRunner,
    records: IncidentRecords,
    /// The troubles of a new incident are being collected, so the next look needs the evidence.
    is_collecting: bool,
    /// The ledgers that the core doesn't show yet, by recipient. While corosync waits for a lost node, no update reaches the core.
    unconfirmed: BTreeMap<String, Ledger>,
    /// The recipients whose last call has failed.
    failures: BTreeMap<String, Failure>,
}

#[derive(Debug)]
struct Failure {
    at: Instant,
    wait: Duration,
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
    fn at(core: &Core, evidence: &[Evidence]) -> Option<Self> {
        let now = Timestamp::now().as_second();
        let with_copies = |recipient: IncidentRecipient| {
            let copies = core.private_values(&format!("{INCIDENTS}{}", recipient.id));
            (recipient, copies)
        };
        let recipients: Vec<_> = IncidentRecipient::all(core.document().cib(), now).into_iter().map(with_copies).collect();
        (!recipients.is_empty()).then(|| Self { now, survey: core.survey(evidence), recipients })
    }
}

impl IncidentReporter {
    pub(crate) fn new(inspections: Inspections, inbox: Inbox, runner: AlertRunner, records: IncidentRecords) -> Self {
        Self {
            inspections,
            inbox,
            runner,
            records,
            is_collecting: false,
            unconfirmed: BTreeMap::new(),
            failures: BTreeMap::new(),
        }
    }

    /// Runs until it is dropped.
    pub(crate) async fn run(mut self) {
        let mut pause = PAUSES.0;
        loop {
            sleep(pause).await;
            let evidence = if std::mem::take(&mut self.is_collecting) { self.records.evidence().await } else { Vec::new() };
            pause = if let Some(look) = self.inspections.read(move |core| Look::at(core, &evidence)).await.flatten() {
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
        self.unconfirmed.retain(|id, _| look.recipients.iter().any(|(recipient, _)| recipient.id == *id));
        for (recipient, copies) in &look.recipients {
            pause = pause.min(Duration::from_secs(recipient.delay_s.into()) / 2).max(PAUSES.0);
            let ledger = self.updated_ledger(look, recipient, copies);
            self.is_collecting |= ledger.is_collecting();
            let is_kept = self.keep(&ledger, &recipient.id, &look.survey.members, copies).await;
            let waits = self.failures.get(&recipient.id).is_some_and(|failure| failure.at.elapsed() < failure.wait);
            if let Some(notice) = ledger.owed.front().filter(|_| is_kept && !waits) {
                let mut call = recipient.call.clone();
                call.variables.extend(notice.variables(&look.survey.cluster, &self.outcome(notice, &look.survey).await));
                calls.extend(self.runner.start(call).map(|call| (recipient.id.clone(), ledger.clone(), call)));
            }
        }
        for (recipient, mut ledger, call) in calls {
            let failure = self.failures.remove(&recipient);
            if matches!(call.await, Ok(Ok(()))) {
                ledger.note_delivery();
                self.unconfirmed.insert(recipient, ledger);
                // The next look records that, and the next coordinator would repeat the notice until then.
                pause = Duration::ZERO;
            } else {
                let wait = failure.map_or(RETRIES.0, |failure| RETRIES.1.min(failure.wait * 2));
                self.failures.insert(recipient, Failure { at: Instant::now(), wait });
            }
        }
        pause
    }

    /// What is still down, and what was back after which time.
    async fn outcome(&self, notice: &Notice, survey: &Survey) -> Vec<String> {
        // The failure may have come directly after the look before the one that has found it.
        let since = notice.began.saturating_sub_unsigned(PAUSES.1.as_secs() + 1);
        // The notice of the end is sent with a delay, in which another incident or a planned move may have begun.
        // A fencing counts from its beginning, which has an entry of its own.
        let span = since.saturating_sub(LONGEST_FENCING_S)..=notice.ended.unwrap_or(i64::MAX);
        let mut past = self.records.actions(span).await.outcome(since, &notice.down, survey.groups.clone());
        past.effects.retain(|effect| effect.downtime_s.is_some());
        if notice.ended.is_some() {
            return past.sentences(Tense::Past);
        }
        [notice.outage.clone(), past.about(|name| !notice.down.contains(name)).sentences(Tense::Past)].concat()
    }

    fn updated_ledger(&mut self, look: &Look, recipient: &IncidentRecipient, copies: &BTreeMap<String, String>) -> Ledger {
        // Earlier releases let a remote node set a copy for itself, which lasts until that node leaves.
        let of_members = look.survey.members.iter().filter_map(|node| copies.get(node));
        let readable = of_members.filter_map(|text| serde_json::from_str::<Ledger>(text).ok());
        let kept = readable.max_by_key(|ledger| ledger.revision);
        let newest = kept.clone().into_iter().chain(self.unconfirmed.remove(&recipient.id)).max_by_key(|ledger| ledger.revision);
        let before = newest.unwrap_or_else(|| Ledger::starting_at(look.now));
        let mut ledger = before.clone();
        ledger.observe(look.now, recipient.delay_s, &look.survey);
        ledger.revision = before.revision.saturating_add(u64::from(ledger != before));
        if kept.as_ref() != Some(&ledger) {
            self.unconfirmed.insert(recipient.id.clone(), ledger.clone());
        }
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
            let (name, node, lifetime) = (format!("{INCIDENTS}{recipient}"), Some(node.clone()), Lifetime::Reboot);
            let update = AgentRequest::SetAttribute { name, value, node, lifetime, private: true, dampening: None };
            if let Reply::Refused(refusal) = self.inbox.request(Request::Agent(update)).await {
                warn!(recipient, "the incidents can't be recorded: {refusal}");
                return false;
            }
        }
        true
    }
}
