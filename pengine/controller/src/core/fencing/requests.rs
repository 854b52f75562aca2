//! Fencing that people and programs ask for (STON-37 to STON-41).

use pengine::transition::Transition;
use pengine_control::{FenceAction, Happening, Refusal, Reply};

use super::super::change::Editor;
use super::super::shared::{FencingChange, SharedChange};
use super::super::{Core, RequestId, RequestSource, StateChange};
use super::procedure::{Activity, Options};
use super::record::{self, FencingRecord};
use super::{TERMINATE, UNFENCE, Waiter, target};

/// A request to fence a node. See [`ExtendedRequest::Fence`](pengine_control::ExtendedRequest::Fence).
#[derive(Debug)]
pub(in crate::core) struct FenceRequest {
    pub(in crate::core) node: String,
    pub(in crate::core) action: FenceAction,
    pub(in crate::core) enough_since: Option<i64>,
    pub(in crate::core) timeout_s: Option<u32>,
    pub(in crate::core) delay_s: i32,
    pub(in crate::core) client: String,
}

impl Core {
    /// Fences a node at once. The answer follows when that has ended.
    pub(in crate::core) fn request_fencing(&mut self, request: RequestId, source: &RequestSource, what: &FenceRequest) {
        let action = match what.action {
            FenceAction::Off => "off",
            FenceAction::On => UNFENCE,
            _ => "reboot",
        };
        let target = match Editor::new(&mut self.document.cib().clone()).node_name(&what.node) {
            Ok(target) => target,
            Err(refusal) => return self.reply_to(Some(request), Reply::Refused(refusal)),
        };
        // A node sends its open requests again in each term.
        let key = source.details.key.as_ref();
        let is_its_own = |record: &FencingRecord| key.is_some_and(|key| record.requests.contains(key));
        let is_enough = |record: &FencingRecord| {
            let is_recent = record.succeeded_at().zip(what.enough_since).is_some_and(|(at, since)| at >= since);
            is_recent && record.is_for(&target) && record.action == action
        };
        if let Some(record) = self.shared.fencing.history().iter().rfind(|record| is_its_own(record) || is_enough(record)) {
            return self.reply_to(Some(request), self.reply_after(record));
        }
        let options = Options {
            timeout_ms: what.timeout_s.filter(|&seconds| seconds > 0).map(|seconds| seconds.saturating_mul(1000)),
            delay_ms: u64::try_from(what.delay_s).unwrap_or(0) * 1000,
            skips_device_delays: what.delay_s < 0,
            ..Options::default()
        };
        let origin = source.node.as_ref().unwrap_or(&self.settings.node).clone();
        let mut fencing = self.join_or_plan_fencing(&target, action, &what.client, &origin, options);
        fencing.options.is_requested = true;
        fencing.record.requests.extend(key.cloned());
        self.fencing.waiters.push((fencing.record.id.clone(), Waiter::Request(request)));
        self.share_fencing(fencing);
    }

    /// The answer to a request whose fencing has ended.
    pub(super) fn reply_after(&self, record: &FencingRecord) -> Reply {
        let Some(reason) = record.end.as_ref().and_then(|end| end.failure.as_ref()) else { return self.changed() };
        let verb = if record.unfences() { "unfenced" } else { "fenced" };
        Reply::Refused(Refusal::Invalid { reason: format!("{} could not be {verb}: {reason}", record.target) })
    }

    /// Somebody has just asked the scheduler to fence a node. In maintenance it wouldn't, and the request would strike when
    /// nobody expects it any more. So then the node is fenced without it, and only once.
    pub(in crate::core) fn fence_unless_scheduled(&mut self, node: &str, source: &RequestSource) {
        let settings = self.engine_settings();
        let plan: Transition = pengine::schedule(self.document.cib(), &settings).transition();
        if plan.synapses.iter().any(|synapse| target(&synapse.action) == Some(node)) {
            return;
        }
        let configured = self.document.named_option(&["fencing-action", "stonith-action"]).unwrap_or_default();
        let action = if ["off", "poweroff"].iter().any(|off| configured.eq_ignore_ascii_case(off)) { "off" } else { "reboot" };
        let (client, origin) = self.requester(source);
        let mut fencing = self.join_or_plan_fencing(node, action, &client, &origin, Options::default());
        (fencing.options.is_requested, fencing.options.owns_terminate) = (true, true);
        self.share_fencing(fencing);
    }

    pub(super) fn take_back_terminate(&mut self, node: &str) {
        self.change_state(StateChange::Attribute { node: node.to_owned(), name: TERMINATE.to_owned(), value: None });
    }

    /// The program that asks, and its node.
    fn requester(&self, source: &RequestSource) -> (String, String) {
        let client = source.author.as_ref().map_or(super::SCHEDULER, |author| &author.client);
        (client.to_owned(), source.node.as_ref().unwrap_or(&self.settings.node).clone())
    }

    /// Handles an administrator's statement that a node is off. Devices that still try to fence it no longer matter (STON-40).
    pub(in crate::core) fn confirm_off(&mut self, node: &str, source: &RequestSource) {
        self.shut_out(node);
        self.requested.note_confirmation(node);
        self.publish(Happening::Warning { text: format!("{node} counts as fenced: a person has made sure that it is off") });
        let active = self.shared.fencing.active().iter();
        let needless = active.filter(|fencing| fencing.record.is_for(node) && !fencing.record.unfences() && !fencing.has_struck);
        for mut fencing in needless.cloned().collect::<Vec<_>>() {
            if let Activity::Call { command, node } = &fencing.activity {
                self.commands.give_up_command(*command, node);
            }
            fencing.record.caller = None;
            self.end_fencing(fencing.record, &fencing.actions, None);
        }
        let (client, origin) = self.requester(source);
        let record = FencingRecord { is_confirmed: true, ..self.new_record(node, "off", &client, &origin) };
        self.end_fencing(record, &[], None);
    }

    /// Drops what has ended from the history of one target, or of all.
    pub(in crate::core) fn clear_fencing_history(&mut self, node: Option<String>) {
        self.share(SharedChange::Fencing(FencingChange::HistoryCleared(node)));
    }

    /// All fencing that has ended or is under way, the oldest first.
    pub(in crate::core) fn fencing_history(&self) -> Reply {
        let active = self.shared.fencing.active().iter().map(|fencing| &fencing.record);
        Reply::Cib { xml: record::to_xml(self.shared.fencing.history().iter().chain(active)), version: self.document.version() }
    }
}
