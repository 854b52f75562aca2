//! Fences and unfences nodes: which devices do it, which nodes call them, and when it is done.
//!
//! A node counts as fenced only if devices, its watchdog or a person say so. If a device fails, other devices come next, and then
//! the same device from another node. All nodes know how far each fencing has come, so any coordinator can continue it.

mod attempt;
mod device;
pub(super) mod failures;
pub(super) mod inquiries;
pub(super) mod loops;
mod members;
pub(super) mod missing_sbd;
pub(super) mod permission;
mod procedure;
mod race;
mod record;
mod release;
pub(super) mod requests;
pub(super) mod reset_times;
pub(super) mod self_reset;
pub(super) mod steps;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use pengine::careful::FenceOrder;
use pengine::fencing::FenceSetup;
pub use pengine::fencing::WATCHDOG_AGENT;
use pengine_control::{DeviceFailure, FailedFencing, Happening};
use serde::{Deserialize, Serialize};

use super::shared::{ActionKey, FencingChange, SharedChange};
use super::{Document, Now};
use crate::core::Address;
use crate::core::CallResult;
use crate::core::Caller;
use crate::core::Command;
use crate::core::FenceRequest;
use crate::core::attributes::set_transient_attribute;
use crate::core::context::Context;
use crate::core::executor::ActionPlace;
use crate::core::executor::ExecutorInput;
use crate::core::executor::notifications::note_success;
use crate::core::fencing::requests::reply_after;
use crate::core::fencing::requests::take_back_terminate;
use crate::core::members::losses::is_left_behind;
use crate::core::members::restarts::lost_nodes;
use failures::FencingFailures;
use inquiries::Inquiries;
use procedure::{Activity, Options};
use record::FencingEnd;

pub use device::action_timeout_ms;
pub use device::lists;
pub use members::Banishment;
pub use procedure::{ASK_AUTOMATIC, Fencing, IS_AUTOMATIC};
pub use record::{FencingId, FencingRecord, HISTORY_SECTION};
pub(super) use requests::{clear_history, history_text};
pub use self_reset::watchdog_problem;
pub(super) use steps::deadline;

/// The action that unfences a node.
const UNFENCE: &str = "on";
/// The attribute that says when a node was unfenced.
pub(super) const UNFENCED: &str = "#node-unfenced";
/// The name of the scheduler in the history.
const SCHEDULER: &str = "pengined";

/// The part of the core that fences. It has what only this coordinator knows about that.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Fencer {
    /// Who waits for which fencing.
    waiters: Vec<(FencingId, Waiter)>,
    /// How many have begun in this term.
    count: u64,
    failures: FencingFailures,
    /// Why nodes must be fenced, by the nodes' names.
    reasons: BTreeMap<String, String>,
    #[serde(default, skip_serializing_if = "Inquiries::is_empty")]
    inquiries: Inquiries,
}

/// Who waits for the result of a fencing.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
enum Waiter {
    Action(ActionPlace),
    Request(Address),
}

/// What the fencer is told.
#[derive(Debug, Clone)]
pub(super) enum FencerInput {
    /// A decision wants these nodes fenced or unfenced, for these reasons.
    Decided { targets: BTreeSet<String>, reasons: BTreeMap<String, String> },
    /// A transition has come to a step of fencing.
    Action { place: ActionPlace, action: ActionKey, target: String, order: Box<FenceOrder> },
    /// A program asks for fencing, at the node `origin`.
    Request { address: Address, request: FenceRequest, origin: Option<String>, key: Option<String> },
    /// Somebody has just asked the scheduler to fence a node.
    FenceUnlessScheduled { node: String, by: Caller },
    /// An administrator states that a node is off.
    ConfirmOff { node: String, by: Caller },
    /// The launcher of this guest node has stopped, or its node was fenced (REMOTE-38).
    GuestStopped(String),
    /// A call of a device has ended.
    StepEnded(Box<(Command, CallResult)>),
    /// Go on with each fencing that waits for nothing.
    Continue,
    /// There is a new membership, which may have fenced daemons in it.
    ShutOutFenced,
    /// Adapt the fencing that is under way to the members.
    Review,
    /// The transitions that waited for fencing are gone.
    ForgetWaitingActions,
    /// The next attempt for this node need not wait.
    RetryNow(String),
    /// The devices or levels have changed, so no attempt need wait.
    RetryAll,
    /// These resources were cleaned up, and may be devices that have failed.
    DevicesCleanedUp(Vec<String>),
}

impl Fencer {
    /// The fencer of a new coordinator with this document.
    pub fn new(document: &Document) -> Self {
        Self { failures: FencingFailures::from_document(document), ..Self::default() }
    }

    pub fn handle(&mut self, context: &mut Context, input: FencerInput) {
        match input {
            FencerInput::Decided { targets, reasons } => {
                self.reasons = reasons;
                self.forget_failed_fencing_except(context, |node| targets.contains(node));
            }
            FencerInput::Action { place, action, target, order } => self.start_fencing(context, place, action, &target, *order),
            FencerInput::Request { address, request, origin, key } => {
                self.request_fencing(context, address, &request, origin, key.as_ref())
            }
            FencerInput::FenceUnlessScheduled { node, by } => self.fence_unless_scheduled(context, &node, &by),
            FencerInput::ConfirmOff { node, by } => self.confirm_off(context, &node, &by),
            FencerInput::GuestStopped(node) => self.shut_out(context, &node),
            FencerInput::StepEnded(ended) if ended.0.is_inquiry() => self.inquiries.handle_answer(context, &ended.0, &ended.1),
            FencerInput::StepEnded(ended) => self.handle_fencing_result(context, &ended.0, &ended.1),
            FencerInput::Continue => self.continue_fencing(context),
            FencerInput::ShutOutFenced => self.shut_out_fenced_nodes(context),
            FencerInput::Review => self.review_fencing(context),
            FencerInput::ForgetWaitingActions => self.waiters.retain(|(_, waiter)| matches!(waiter, Waiter::Request(_))),
            FencerInput::RetryNow(node) => self.failures.retry_now(&node),
            FencerInput::RetryAll => self.failures.retry_all(),
            FencerInput::DevicesCleanedUp(devices) => self.forget_failed_fencing_by(context, &devices),
        }
    }

    pub fn check_invariants(&self, context: &Context) {
        let active = context.shared.fencing.active();
        for (id, _) in &self.waiters {
            debug_assert!(active.iter().any(|fencing| fencing.record.id == *id), "whoever waits for a fencing gets its result");
        }
        for fencing in active {
            debug_assert!(fencing.record.end.is_none(), "a fencing that has ended is in the history");
            match &fencing.activity {
                Activity::Call { command, node } => {
                    debug_assert!(context.commands.has(*command, node), "the call of a device ends, or is given up (STON-4)");
                }
                Activity::Reset { .. } => {
                    debug_assert!(context.members.online().quorum, "only a partition with quorum relies on watchdogs (STON-12)");
                }
                _ => {}
            }
        }
    }

    /// The earliest time for a decision, in milliseconds. The fencing of a lost node doesn't wait for inquiries.
    pub fn delays_decisions_until(&self, context: &Context) -> u64 {
        self.inquiries.wait_until_ms().filter(|_| lost_nodes(context).next().is_none()).unwrap_or(0)
    }

    /// Whether the next attempt to fence a node must wait.
    pub fn is_delayed(&self, node: &str, now: Now) -> bool {
        self.failures.delay_ms(node, now).is_some()
    }

    /// The nodes that must be fenced and could not be.
    pub fn failures(&self) -> impl Iterator<Item = &FailedFencing> {
        self.failures.all()
    }

    pub fn has_failures(&self) -> bool {
        self.failures().next().is_some()
    }
}

/// The name of a fencing in reports.
fn key(action: &str, target: &str) -> String {
    format!("{action} of {target}")
}

/// The action and the target in the name of a fencing. None for the name of an operation.
pub(crate) fn split_fencing_key(key: &str) -> Option<(&str, &str)> {
    key.split_once(" of ")
}

impl Fencer {
    /// Starts to fence the target of an action.
    fn start_fencing(&mut self, context: &mut Context, place: ActionPlace, action: ActionKey, target: &str, order: FenceOrder) {
        if self.wait_for_next_attempt(context, target, &format!("{} failed", key(&order.action, target))) {
            return context.tell(ExecutorInput::ActionEnded { place, success: false });
        }
        if let Some(reason) = self.reasons.get(target).filter(|_| !order.unfences()) {
            context.publish(Happening::Warning { text: format!("{target} has to be fenced: {reason}") });
        }
        let options = Options { delay_ms: order.delay_s.saturating_mul(1000), ..Options::default() };
        let origin = context.settings.node.clone();
        let failed_stop = loops::failed_stop(context, target);
        let verb =
            failed_stop.as_ref().map_or(&*order.action, |resource| loops::action(context, target, resource, &order.action));
        let mut fencing = self.join_or_plan_fencing(context, target, verb, SCHEDULER, &origin, options);
        fencing.record.failed_stop = fencing.record.failed_stop.take().or(failed_stop);
        if order.unfences() {
            // They tell the scheduler when that was, and how the devices were configured (FENCE-11, HIST-91).
            let time = (UNFENCED.to_owned(), context.now.epoch_s.to_string());
            fencing.options.unfencing_attributes = [time].into_iter().chain(order.digests).collect();
        }
        if is_left_behind(context, target) {
            self.release_earlier_actions(context, &mut fencing);
        }
        fencing.actions.push(action);
        self.waiters.push((fencing.record.id.clone(), Waiter::Action(place)));
        share_fencing(context, fencing);
        self.continue_fencing(context);
    }

    /// Lets the transitions end that a newer one has replaced during a fencing. They would pile up, and each would send its notifications.
    fn release_earlier_actions(&mut self, context: &mut Context, fencing: &mut Fencing) {
        fencing.actions.clear();
        let is_earlier = |(id, waiter): &mut (FencingId, Waiter)| *id == fencing.record.id && matches!(waiter, Waiter::Action(_));
        for (_, waiter) in self.waiters.extract_if(.., is_earlier) {
            if let Waiter::Action(place) = waiter {
                context.tell(ExecutorInput::ActionEnded { place, success: false });
            }
        }
    }

    /// The same action for the target if it is under way (STON-39), or else a new one. The caller shares it.
    fn join_or_plan_fencing(
        &mut self,
        context: &mut Context,
        target: &str,
        action: &str,
        client: &str,
        origin: &str,
        mut options: Options,
    ) -> Fencing {
        let is_same = |fencing: &&Fencing| fencing.record.is_for(target) && fencing.record.action == action;
        if let Some(fencing) = context.shared.fencing.active().iter().find(is_same) {
            return fencing.clone();
        }
        let record = self.new_record(context, target, action, client, origin);
        context.publish(Happening::Began { key: record.key(), node: context.settings.node.clone() });
        let setup = fence_setup(context);
        if record.unfences() {
            options.delay_ms = 0;
        } else if context.is_remote(target) {
            options.delay_ms = options.delay_ms.max(release::stop_on_remote(context, &setup, target));
        } else if options.delay_ms == 0 && !options.skips_device_delays {
            // Requests wait, too: after a split, DLM asks for fencing on both sides, and often before the scheduler does.
            options.delay_ms = race::delay_ms(context, &setup, target);
        }
        let has_last_resort = setup.falls_back_on_watchdog(target) && !record.unfences();
        Fencing { has_last_resort, ..Fencing::new(record, options, attempt::plan(&setup, target, action)) }
    }

    fn new_record(&mut self, context: &mut Context, target: &str, action: &str, client: &str, origin: &str) -> FencingRecord {
        self.count += 1;
        FencingRecord {
            id: FencingId { run: context.settings.run_id.clone(), term: context.commands.last().term(), number: self.count },
            target: target.to_owned(),
            action: action.to_owned(),
            client: client.to_owned(),
            origin: origin.to_owned(),
            caller: None,
            requests: BTreeSet::new(),
            end: None,
            is_confirmed: false,
            failed_stop: None,
        }
    }

    fn fencing_succeeded(&mut self, context: &mut Context, fencing: Fencing) {
        let Fencing { record, options, actions, .. } = fencing;
        self.forget_failed_fencing(context, &record.target);
        if context.is_online(&record.target) {
            for (name, value) in options.unfencing_attributes {
                set_transient_attribute(context, &record.target, &name, Some(&value));
            }
        }
        context.publish(Happening::Succeeded { key: record.key(), node: record.target.clone(), took_ms: 0 });
        context.counters.fenced += 1;
        self.end_fencing(context, record, &actions, None);
    }

    fn fencing_failed(&mut self, context: &mut Context, fencing: Fencing) {
        let Fencing { record, options, actions, mut failures, .. } = fencing;
        if failures.is_empty() {
            let reason = "there is no enabled fence device for it".to_owned();
            failures.push(DeviceFailure { device: String::new(), by: String::new(), reason });
        }
        let reason = failures.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ");
        let cause = format!("{} failed", record.key());
        if options.owns_terminate {
            take_back_terminate(context, &record.target);
        }
        if !actions.is_empty() {
            self.record_failed_fencing(context, &record.target, failures, &cause);
            // What doesn't depend on this node must not wait for the next attempt (STON-51).
            if is_left_behind(context, &record.target) {
                context.decide_after(0, &cause);
            }
            context.tell(ExecutorInput::Abort { cause });
        }
        context.publish(Happening::Failed {
            key: record.key(),
            node: record.target.clone(),
            exit_status: 1,
            reason: reason.clone(),
        });
        self.end_fencing(context, record, &actions, Some(reason));
    }

    /// Ends a fencing that has lost its reason. The next decision shows whether it is still needed.
    fn call_off_fencing(&mut self, context: &mut Context, fencing: Fencing, reason: &str) {
        let text = format!("{} is cancelled: {reason}", fencing.record.key());
        context.request_decision(&text);
        context.publish(Happening::Warning { text });
        self.end_fencing(context, fencing.record, &fencing.actions, Some(format!("called off: {reason}")));
    }

    /// Moves a fencing into the history, and tells all who wait for it.
    fn end_fencing(&mut self, context: &mut Context, mut record: FencingRecord, actions: &[ActionKey], failure: Option<String>) {
        debug_assert!(record.end.is_none(), "a fencing ends once");
        let succeeded = failure.is_none();
        record.end = Some(FencingEnd { at: context.now.epoch_s, failure });
        let waiters: Vec<Waiter> = self.waiters.extract_if(.., |(id, _)| *id == record.id).map(|(_, waiter)| waiter).collect();
        for &waiter in &waiters {
            match waiter {
                Waiter::Action(place) => context.tell(ExecutorInput::ActionEnded { place, success: succeeded }),
                Waiter::Request(address) => context.reply_to(Some(address), reply_after(context, &record)),
            }
        }
        if succeeded {
            actions.iter().for_each(|action| note_success(context, action.clone()));
            let cause = format!("{} has succeeded", record.key());
            if !waiters.iter().any(|waiter| matches!(waiter, Waiter::Action(_))) {
                context.request_decision(&cause);
            } else if !record.unfences() {
                // The transition goes on, but it lacks the starts of what was in maintenance on that node.
                context.decide_after(0, &cause);
            }
        }
        context.share(SharedChange::Fencing(FencingChange::Ended(Box::new(record))));
    }
}

/// The means of fencing. They are cached, because reading them goes through all nodes, and one fencing needs them several times.
pub(super) fn fence_setup(context: &Context) -> Arc<FenceSetup> {
    // Each change of the members changes the document, too.
    Arc::clone(context.document.fence_setup.get_or_init(|| Arc::new(read_fence_setup(context))))
}

fn read_fence_setup(context: &Context) -> FenceSetup {
    let (document, catalog) = (&context.document, context.document.catalog());
    // The other resources count only for the priorities of the nodes.
    let needs_all = catalog.locates_fence_devices || document.named_option(&["priority-fencing-delay"]).is_some();
    let devices = catalog.fence_devices.iter().map(String::as_str).collect();
    let part = if needs_all { None } else { document.part_with(&devices, document.cib(), super::Nodes::All) };
    FenceSetup::read(part.as_ref().unwrap_or(document.cib()), &context.engine_settings())
}

/// Tells all nodes how far a fencing has come.
fn share_fencing(context: &mut Context, fencing: Fencing) {
    if !context.shared.fencing.active().contains(&fencing) {
        context.share(SharedChange::Fencing(FencingChange::Progressed(Box::new(fencing))));
    }
}

/// Whether decisions have to wait for a fencing that is under way.
pub(super) fn holds_up_decisions(context: &Context) -> bool {
    let of_fencings = context.shared.fencing.active().iter().map(|fencing| fencing.record.target.as_str());
    of_fencings.chain(context.commands.fencing_targets()).any(|target| !is_left_behind(context, target))
}

/// The actions of transitions that wait for fencing.
pub(super) fn fencing_actions(context: &Context) -> impl Iterator<Item = ActionKey> {
    context.shared.fencing.active().iter().flat_map(|fencing| fencing.actions.iter().cloned())
}
