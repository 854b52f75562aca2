//! Requests of people and agents at this node. The coordinator answers them.

use std::collections::BTreeMap;

use pengine::cib::write_xml;
use pengine_control::{AgentAnswer, AgentRequest, Lifetime, Refusal, Reply, Response};
use pengine_controller::core::{Ask, Call, LocalCopy, RequestId, Terms, acls_are_enabled, increment_in, may_follow};

use super::ClusterNode;
use crate::interface::{Output, worker_metrics};
use crate::message::Message;
use crate::recovery::AcceptedUpdate;

/// After this many milliseconds without an answer the node shows the state from its own copy.
const STATUS_PATIENCE_MS: u64 = 1_500;
/// After this many milliseconds without an answer the node answers a tool itself. Monitors call tools, so they would time out
/// on all nodes while the cluster waits for one (EXEC-16).
const TOOL_PATIENCE_MS: u64 = 250;
/// A request that hasn't come back after this many milliseconds is held up by corosync.
const DELIVERY_MS: u64 = 200;
/// The beginning of the names of promotion scores.
const PROMOTION_SCORE: &str = "master-";
/// The number of the first request that comes from a crashed daemon. This daemon's own never get that far.
const FIRST_INHERITED: RequestId = RequestId(1 << 62);

/// Requests that the coordinator has not answered.
#[derive(Debug, Clone, Default)]
pub(super) struct Requests {
    open: BTreeMap<RequestId, OpenRequest>,
    /// Since when the node has waited for a word of the coordinator, in milliseconds.
    waiting_since_ms: Option<u64>,
    /// Since when none of the requests that the node has sent has come back to it, in milliseconds.
    undelivered_since_ms: Option<u64>,
}

#[derive(Debug, Clone)]
struct OpenRequest {
    call: Call,
    /// The coordinator has received it.
    is_delivered: bool,
    /// The nodes were told to save a configuration since then.
    has_seen_save: bool,
    /// When this node answers from its own copy, in milliseconds. None if only the coordinator can answer.
    until_ms: Option<u64>,
    /// This node has accepted the update itself. It still has to reach the coordinator.
    is_accepted: bool,
    /// It reads the whole CIB, which would travel to all nodes. So only a small section is asked for, and when that arrives, this
    /// node's copy is as new as the coordinator's.
    awaits_copy: bool,
}

impl OpenRequest {
    fn of(call: Call) -> Self {
        Self { call, is_delivered: false, has_seen_save: false, until_ms: None, is_accepted: false, awaits_copy: false }
    }
}

impl Requests {
    /// The updates that this node has acknowledged, and the coordinator hasn't.
    pub(super) fn accepted(&self) -> Vec<AcceptedUpdate> {
        let accepted = self.in_order().filter(|(_, open)| open.is_accepted).filter_map(|(_, open)| match &open.call.what {
            Ask::Agent(request) => Some(AcceptedUpdate { request: request.clone(), key: open.call.terms.key.clone() }),
            _ => None,
        });
        accepted.collect()
    }

    /// Takes over those of a crashed daemon, which has checked their senders' rights.
    pub(super) fn inherit(&mut self, accepted: &[AcceptedUpdate]) {
        for (request, update) in (FIRST_INHERITED.0..).map(RequestId).zip(accepted) {
            let terms = Terms { key: update.key.clone(), needs_no_quorum: true, ..Terms::default() };
            let call = Call { terms, ..Call::of(Ask::Agent(update.request.clone())) };
            self.open.insert(request, OpenRequest { is_accepted: true, ..OpenRequest::of(call) });
        }
    }

    /// Forgets the accepted updates that a later one replaces. Each answer from the copy replays them all, so without this a long pause
    /// of corosync would cost the square of its updates.
    fn drop_replaced_updates(&mut self) {
        let (mut last, mut replaced) = (BTreeMap::new(), Vec::new());
        for (&request, open) in self.in_order().filter(|(_, open)| open.is_accepted) {
            let Ask::Agent(AgentRequest::SetAttribute { name, value, node, lifetime, private, dampening }) = &open.call.what
            else {
                continue;
            };
            // The first update of an attribute decides about its settings, and an increment needs the value before it.
            let settings = (*private, *dampening);
            if let Some((earlier, earlier_settings)) =
                last.insert((name, node, *lifetime == Lifetime::Reboot), (request, settings))
                && earlier_settings == settings
                && value.as_deref().is_some_and(|value| increment_in(value).is_none())
            {
                replaced.push(earlier);
            }
        }
        for request in replaced {
            self.open.remove(&request);
        }
    }

    /// The open requests, the oldest first.
    fn in_order(&self) -> impl Iterator<Item = (&RequestId, &OpenRequest)> {
        self.open.range(FIRST_INHERITED..).chain(self.open.range(..FIRST_INHERITED))
    }

    fn numbers_in_order(&self) -> Vec<RequestId> {
        self.in_order().map(|(&request, _)| request).collect()
    }

    /// A request of this node has arrived in the common order of messages.
    pub fn note_delivery(&mut self, request: RequestId) {
        if let Some(open) = self.open.get_mut(&request) {
            open.is_delivered = true;
        }
        self.undelivered_since_ms = None;
    }

    /// The nodes are told to save a configuration.
    pub(super) fn note_save(&mut self) {
        for open in self.open.values_mut() {
            open.has_seen_save = open.is_delivered;
        }
    }

    /// A message of the coordinator has arrived, so the next request may wait for it again.
    pub fn coordinator_heard(&mut self) {
        self.waiting_since_ms = None;
    }

    /// When this node must answer the next request itself, in milliseconds.
    pub fn deadline(&self) -> Option<u64> {
        self.open.values().filter_map(|open| open.until_ms).min()
    }
}

/// Whether a node may accept an update before the coordinator has it. Monitors of databases set permanent promotion scores, so
/// these count, too. Other permanent values wait: an agent may rely on them to outlast its node.
fn may_be_accepted(what: &Ask) -> bool {
    let Ask::Agent(AgentRequest::SetAttribute { name, lifetime, private, .. }) = what else { return false };
    *private || *lifetime == Lifetime::Reboot || name.starts_with(PROMOTION_SCORE)
}

impl ClusterNode {
    /// Answers a call, or sends it to the coordinator.
    pub(super) fn handle_call(&mut self, request: RequestId, mut call: Call) {
        if let Some(reply) = self.answer_at_once(&call) {
            return self.effects.push(Output::answer(request, reply));
        }
        match call.what {
            Ask::Agent(what) => call.what = Ask::Agent(what.on(&self.settings.node)),
            // The call is sent again in each term, and must not fence a second time.
            Ask::Fence(_) => call.terms.key = Some(format!("{} {}", self.settings.run_id, request.0)),
            _ => {}
        }
        let now_ms = self.now.monotonic_ms;
        let since_ms = *self.requests.waiting_since_ms.get_or_insert(now_ms);
        let until_ms = self.patience_ms(&call.what).map(|patience_ms| now_ms.max(since_ms + patience_ms));
        let awaits_copy = call.what == Ask::Cib { section: None } && call.by.limited.is_none();
        self.requests.open.insert(request, OpenRequest { until_ms, awaits_copy, ..OpenRequest::of(call) });
        if self.term().is_some() {
            self.send_request(request);
        }
    }

    /// The reply to a call that needs no coordinator.
    fn answer_at_once(&self, call: &Call) -> Option<Reply> {
        let cib = self.replica.document().cib();
        match call.what {
            Ask::Follow => {
                let allowed = call.by.limited.as_ref().map_or(Ok(()), |requester| may_follow(cib, requester));
                Some(allowed.map_or_else(Reply::Refused, |()| Reply::Following))
            }
            // Pacemaker's tools read the whole CIB for each attribute. Through the coordinator it would travel to all nodes.
            Ask::Cib { section: None } if call.terms.takes_copy => {
                let is_limited = call.by.limited.is_some() && acls_are_enabled(cib);
                let is_complete = !self.lacks_inherited_state() && self.requests.open.values().all(|open| !open.is_accepted);
                (is_complete && !is_limited).then(|| self.copy_of_cib())
            }
            _ => None,
        }
    }

    /// How long the coordinator may be silent before this node answers a request itself. None if it can't.
    fn patience_ms(&self, what: &Ask) -> Option<u64> {
        match what {
            Ask::Status | Ask::Verdict => Some(STATUS_PATIENCE_MS),
            _ if self.lacks_inherited_state() && self.last_copy.is_none() => None,
            Ask::Cib { .. } | Ask::FencingHistory => Some(TOOL_PATIENCE_MS),
            Ask::Agent(update) if update.needs_write() && !may_be_accepted(what) => None,
            Ask::Agent(_) => Some(TOOL_PATIENCE_MS),
            _ => None,
        }
    }

    /// Whether the replica is still empty after a crash. It would tell running agents that their attributes are gone.
    fn lacks_inherited_state(&self) -> bool {
        self.memo.inherited().is_some()
    }

    fn send_request(&mut self, request: RequestId) {
        let Some(open) = self.requests.open.get(&request) else { return };
        let mut call = Box::new(open.call.clone());
        if open.awaits_copy {
            call.what = Ask::Cib { section: Some("crm_config".to_owned()) };
        }
        self.requests.undelivered_since_ms.get_or_insert(self.now.monotonic_ms);
        self.outgoing.push(Message::Call { request, wants_details: call.has_details(), call });
    }

    fn copy_of_cib(&self) -> Reply {
        let document = self.replica.document();
        Reply::Cib { xml: write_xml(document.cib().root()), version: document.version() }
    }

    fn local_copy(&self) -> LocalCopy<'_> {
        let last = self.last_copy.as_ref();
        LocalCopy {
            settings: &self.settings,
            document: last.map_or(self.replica.document(), |last| &last.document),
            node_list: &self.node_list,
            quorum: last.filter(|_| self.views == 0).map_or(self.view.quorum, |last| last.has_quorum),
        }
    }

    fn why_no_answer(&self) -> String {
        // A node's own messages come back to it, so a late one shows that the coordinator is not to blame.
        let is_undelivered =
            self.requests.undelivered_since_ms.is_some_and(|since_ms| since_ms + DELIVERY_MS <= self.now.monotonic_ms);
        match self.term() {
            Some(_) if self.coordinator.is_some() || is_undelivered => {
                "corosync delivers no messages at the moment, as happens while it waits for a lost node".to_owned()
            }
            Some(_) => format!("the coordinator (DC), {}, does not answer", self.coordinator_name),
            None if self.views == 0 => "corosync has not yet let this node's daemon join the cluster".to_owned(),
            None => "the nodes are still choosing a coordinator (DC)".to_owned(),
        }
    }

    /// Answers requests from this node's copy if the coordinator takes too long. The answers include the updates that this node
    /// has accepted.
    pub(super) fn answer_from_copy(&mut self) {
        let now_ms = self.now.monotonic_ms;
        if self.requests.deadline().is_none_or(|until_ms| until_ms > now_ms) {
            return;
        }
        let (reason, order) = (self.why_no_answer(), self.requests.numbers_in_order());
        let mut all = std::mem::take(&mut self.requests.open);
        let copy = self.local_copy();
        let shared = self.last_copy.as_ref().map_or(self.replica.shared(), |last| &last.shared);
        let mut core = copy.core(self.now, shared.clone());
        let mut replies = Vec::new();
        for request in order {
            let Some(open) = all.get_mut(&request) else { continue };
            let is_due = open.until_ms.take_if(|until_ms| *until_ms <= now_ms).is_some();
            if !is_due && !open.is_accepted {
                continue;
            }
            let answer = copy.answer_with(&mut core, open.call.clone(), &reason);
            let Some(answer) = answer.filter(|_| is_due) else { continue };
            open.is_accepted = open.call.needs_write() && answer.refusal().is_none();
            replies.push(Output::answer(request, answer));
            if !open.is_accepted {
                all.remove(&request);
            }
        }
        self.requests.open = all;
        self.requests.drop_replaced_updates();
        self.effects.extend(replies);
    }

    /// Handles the end of a term. A change of the configuration that the coordinator received may have been made or not. All
    /// other requests are sent again.
    pub(super) fn end_term_of_requests(&mut self) {
        self.requests.undelivered_since_ms = None;
        // If nodes have only joined, no node has received more than this one. A change may be waiting for just such a return.
        let has_lost_node = self.term_members.keys().any(|member| !self.view.members.contains(member));
        let mut uncertain = Vec::new();
        for (&request, open) in &mut self.requests.open {
            // Any other change of the state comes in one batch with its answer, so it was not made.
            let is_saved = open.call.needs_write() && open.call.what.command().is_some_and(|change| !change.is_of_state());
            if open.is_delivered && is_saved && (has_lost_node || open.has_seen_save) {
                uncertain.push(request);
            }
            open.is_delivered = false;
        }
        for request in uncertain {
            self.requests.open.remove(&request);
            self.effects.push(Output::answer(request, Reply::Refused(Refusal::CoordinatorLost)));
        }
    }

    /// Sends all open requests in a new term.
    pub(super) fn resend_requests(&mut self) {
        for request in self.requests.numbers_in_order() {
            self.send_request(request);
        }
    }

    /// Handles an answer of the coordinator.
    pub(super) fn handle_answer(&mut self, request: RequestId, Response { reply, details }: Response) {
        // The client of an accepted update has had its answer.
        let Some(open) = self.requests.open.remove(&request).filter(|open| !open.is_accepted) else { return };
        let node = &self.settings.node;
        let reply = match reply {
            Reply::Cib { version, .. } if open.awaits_copy && version == self.replica.document().version() => self.copy_of_cib(),
            _ if open.awaits_copy => {
                self.requests.open.insert(request, OpenRequest { awaits_copy: false, ..open });
                return self.send_request(request);
            }
            Reply::Status(mut status) => {
                status.local_node.clone_from(node);
                Reply::Status(status)
            }
            Reply::Agent(AgentAnswer::Nodes { mut nodes, have_quorum }) => {
                nodes.sort_by_key(|at| (at.name != *node, at.name.clone()));
                Reply::Agent(AgentAnswer::Nodes { nodes, have_quorum })
            }
            Reply::Metrics { text } => Reply::Metrics { text: text + &worker_metrics(self.worker.repetitions()) },
            reply => reply,
        };
        self.effects.push(Output::answer(request, Response { reply, details }));
    }
}
