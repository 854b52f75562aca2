//! Fencing that people and programs ask for (STON-37 to STON-41).

use pengine::careful::{Policy, decide};
use pengine_control::{FenceAction, Happening};

use super::procedure::{Activity, Options};
use super::record::{self, FencingRecord};
use super::{Fencer, UNFENCE, Waiter, share_fencing};
use crate::core::change::Editor;
use crate::core::context::Context;
use crate::core::members::restarts::end_waits;
use crate::core::shared::{FencingChange, SharedChange};
use crate::core::{Address, Answer, Caller, FenceRequest, StateChange};
use crate::rejection::Rejection;
use crate::verdict::TERMINATE;

impl Fencer {
    /// Fences a node at once. The answer follows when that has ended.
    pub(in crate::core) fn request_fencing(
        &mut self,
        context: &mut Context,
        address: Address,
        what: &FenceRequest,
        origin: Option<String>,
        key: Option<&String>,
    ) {
        let action = match what.action {
            FenceAction::Off => "off",
            FenceAction::On => UNFENCE,
            _ => "reboot",
        };
        let target = match Editor::new(&mut context.document.scratch(None)).node_name(&what.node) {
            Ok(target) => target,
            Err(refusal) => return context.reply_to(Some(address), Answer::Refused(refusal.into())),
        };
        // A node sends its open requests again in each term.
        let is_its_own = |record: &FencingRecord| key.is_some_and(|key| record.requests.contains(key));
        let is_enough = |record: &FencingRecord| {
            let is_recent = record.succeeded_at().zip(what.enough_since).is_some_and(|(at, since)| at >= since);
            is_recent && record.is_for(&target) && record.action == action
        };
        if let Some(record) = context.shared.fencing.history().iter().rfind(|record| is_its_own(record) || is_enough(record)) {
            return context.reply_to(Some(address), reply_after(context, record));
        }
        let options = Options {
            timeout_ms: what.timeout_s.filter(|&seconds| seconds > 0).map(|seconds| seconds.saturating_mul(1000)),
            delay_ms: u64::try_from(what.delay_s).unwrap_or(0) * 1000,
            skips_device_delays: what.delay_s < 0,
            ..Options::default()
        };
        let origin = origin.unwrap_or_else(|| context.settings.node.clone());
        let mut fencing = self.join_or_plan_fencing(context, &target, action, &what.client, &origin, options);
        fencing.options.is_requested = true;
        fencing.record.requests.extend(key.cloned());
        self.waiters.push((fencing.record.id.clone(), Waiter::Request(address)));
        share_fencing(context, fencing);
    }

    /// Somebody has just asked the scheduler to fence a node. In maintenance it wouldn't, and the request would strike when
    /// nobody expects it any more. So then the node is fenced without it, and only once.
    pub(in crate::core) fn fence_unless_scheduled(&mut self, context: &mut Context, node: &str, by: &Caller) {
        end_waits(context);
        let settings = context.engine_settings();
        let plan = decide(context.document.cib(), &settings, Policy::Careful).to_plan();
        if plan.steps.iter().any(|step| step.fencing().is_some() && step.node() == Some(node)) {
            return;
        }
        let configured = context.document.named_option(&["fencing-action", "stonith-action"]).unwrap_or_default();
        let action = if ["off", "poweroff"].iter().any(|off| configured.eq_ignore_ascii_case(off)) { "off" } else { "reboot" };
        let (client, origin) = requester(context, by);
        let mut fencing = self.join_or_plan_fencing(context, node, action, &client, &origin, Options::default());
        (fencing.options.is_requested, fencing.options.owns_terminate) = (true, true);
        share_fencing(context, fencing);
    }

    /// Handles an administrator's statement that a node is off. Devices that still try to fence it no longer matter (STON-40).
    pub(in crate::core) fn confirm_off(&mut self, context: &mut Context, node: &str, by: &Caller) {
        self.shut_out(context, node);
        context.journal.note_confirmation(node);
        context.publish(Happening::Warning {
            text: format!("{node} is treated as fenced, because an administrator has confirmed that it is off"),
        });
        let active = context.shared.fencing.active().iter();
        let needless = active.filter(|fencing| fencing.record.is_for(node) && !fencing.record.unfences() && !fencing.has_struck);
        for mut fencing in needless.cloned().collect::<Vec<_>>() {
            if let Activity::Call { command, node } = &fencing.activity {
                context.commands.give_up_command(*command, node);
            }
            fencing.record.caller = None;
            self.end_fencing(context, fencing.record, &fencing.actions, None);
        }
        let (client, origin) = requester(context, by);
        let record = FencingRecord { is_confirmed: true, ..self.new_record(context, node, "off", &client, &origin) };
        self.end_fencing(context, record, &[], None);
    }
}

/// The answer to a request whose fencing has ended.
pub(super) fn reply_after(context: &Context, record: &FencingRecord) -> Answer {
    let Some(reason) = record.end.as_ref().and_then(|end| end.failure.as_ref()) else { return context.changed() };
    Answer::Refused(Rejection::FailedFencing {
        node: record.target.clone(),
        unfences: record.unfences(),
        reason: reason.to_string(),
    })
}

pub(super) fn take_back_terminate(context: &mut Context, node: &str) {
    context.change_state(StateChange::Attribute { node: node.to_owned(), name: TERMINATE.to_owned(), value: None });
}

/// The program that asks, and its node.
fn requester(context: &Context, by: &Caller) -> (String, String) {
    let client = by.author.as_ref().map_or(super::SCHEDULER, |author| &author.client);
    (client.to_owned(), by.node.as_ref().unwrap_or(&context.settings.node).clone())
}

/// Drops what has ended from the history of one target, or of all.
pub(in crate::core) fn clear_history(context: &mut Context, node: Option<String>) {
    context.share(SharedChange::Fencing(FencingChange::HistoryCleared(node)));
}

/// All fencing that has ended or is under way, the oldest first.
pub(in crate::core) fn history_text(context: &Context) -> String {
    let active = context.shared.fencing.active().iter().map(|fencing| &fencing.record);
    record::to_xml(context.shared.fencing.history().iter().chain(active))
}
