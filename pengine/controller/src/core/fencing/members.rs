//! What a change of the members means for fencing, and what fencing means for the members (STON-2, STON-3).

use pengine::fencing::WATCHDOG_DEVICE;

use super::attempt::{Attempt, Step};
use super::procedure::{Activity, Fencing, Options};
use super::self_reset::reset_time_ms;
use super::{Fencer, SCHEDULER, UNFENCED, share_fencing};
use crate::core::attributes::{drop_hidden_attributes, newest_attribute, set_transient_attribute};
use crate::core::context::Context;
use crate::core::executor::ExecutorInput;
use crate::core::remotes::planning::may_fence_remotes;
use crate::core::remotes::{self};
use crate::core::shared::{FencingChange, SharedChange};
use crate::core::status_change::node_state;
use crate::core::{AgentCall, Command, Document, StateChange, Work};

const NO_QUORUM: &str = "the nodes have lost their quorum";

/// Why a daemon ends and must stay away.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Banishment {
    /// Its node was fenced. Corosync ends, too.
    Fenced,
    /// Its node was fenced, and the machine has to reset at once.
    Panic,
    /// The cluster relies on a watchdog that its node lacks.
    NoWatchdog,
    /// It can't be in one cluster with the daemons that are running.
    Incompatible,
}

impl Banishment {
    /// What a node does that hears of its own fencing.
    pub fn after_fencing(document: &Document) -> Self {
        let reaction = document.named_option(&crate::core::option::FENCING_REACTION);
        if reaction.is_some_and(|reaction| reaction.eq_ignore_ascii_case("panic")) { Self::Panic } else { Self::Fenced }
    }
}

impl Fencer {
    /// Records that nothing runs on a node any more.
    pub(super) fn mark_fenced(&mut self, context: &mut Context, target: &str) {
        drop_hidden_attributes(context, target);
        self.forget_failed_fencing(context, target);
        context.journal.note_event();
        context.change_state(StateChange::Fenced { node: target.to_owned() });
    }

    /// Records that a node was fenced. Its daemon may have survived, and never counts as online again.
    pub(super) fn shut_out(&mut self, context: &mut Context, target: &str) {
        for guest in remotes::guests_on(context, target) {
            remotes::mark_fenced(context, &guest);
        }
        if context.is_remote(target) {
            self.forget_failed_fencing(context, target);
            remotes::mark_fenced(context, target);
        } else {
            context.share(SharedChange::Fencing(FencingChange::Fenced(target.to_owned())));
            self.mark_fenced(context, target);
            context.members.depart(target);
        }
        context.tell(ExecutorInput::NodeUnreachable(target.to_owned()));
    }

    /// Takes fenced daemons out of a new membership. They may come from another partition, with their old states.
    pub(in crate::core) fn shut_out_fenced_nodes(&mut self, context: &mut Context) {
        for node in context.shared.fencing.fenced_nodes().cloned().collect::<Vec<_>>() {
            let is_expected =
                node_state(context.document.cib(), &node).is_some_and(|state| state.attr("expected") == Some("member"));
            if is_expected || context.members.online().has(&node) {
                self.shut_out(context, &node);
            }
        }
        forget_unfencing_of_returned_nodes(context);
    }

    /// Adapts the fencing that is under way to a new membership.
    pub(in crate::core) fn review_fencing(&mut self, context: &mut Context) {
        self.adopt_fencing_commands(context);
        for mut fencing in context.shared.fencing.active().to_vec() {
            match fencing.activity.clone() {
                Activity::Call { command, node } if !context.commands.has(command, &node) => {
                    fencing.activity = Activity::Ready;
                    if let Some(Step::Check(id) | Step::Act(id, _)) = fencing.step().cloned() {
                        fencing.fail_caller(&id, &node, format!("{node} was lost before it reported the result"));
                    }
                }
                Activity::Reset { .. } => {
                    let Err(reason) = reset_time_ms(context, &fencing.record.target) else { continue };
                    fencing.activity = Activity::Ready;
                    fencing.give_up_attempt(WATCHDOG_DEVICE, reason);
                }
                _ => {}
            }
            // The partition that has the node which began it goes on, and so does one with quorum.
            let is_ours = context.members.online().quorum || context.members.online().has(&fencing.record.origin);
            if fencing.can_be_planned_again() && !(is_ours && may_continue(context, &fencing)) {
                self.call_off_fencing(context, fencing, NO_QUORUM);
            } else {
                share_fencing(context, fencing);
            }
        }
    }

    /// Takes over the last steps that a coordinator has commanded which doesn't share its fencing.
    fn adopt_fencing_commands(&mut self, context: &mut Context) {
        let commands = context.commands.iter().filter(|command| matches!(command.work, Work::Fencing { is_enough: true, .. }));
        for Command { id, node, work } in commands.cloned().collect::<Vec<_>>() {
            let Work::Fencing { call, .. } = work else { continue };
            let activity = Activity::Call { command: id, node: node.clone() };
            let is_known = context.shared.fencing.active().iter().any(|fencing| fencing.activity == activity);
            if let Some(target) = call.parameters.get(AgentCall::TARGET).filter(|_| !is_known) {
                let mut record = self.new_record(context, target, &call.action, SCHEDULER, &node);
                record.caller = Some(node);
                let attempt = Attempt::of([Step::Act(call.resource, call.action)]);
                share_fencing(context, Fencing { activity, ..Fencing::new(record, Options::default(), [attempt].into()) });
            }
        }
    }
}

/// A daemon that the cluster had never met may have unfenced its node in another partition, before the cluster fenced it.
/// So a node needs unfencing when it returns, whatever its attributes say (STON-36).
fn forget_unfencing_of_returned_nodes(context: &mut Context) {
    for node in context.shared.fencing.away().filter(|node| context.members.online().has(node)).cloned().collect::<Vec<_>>() {
        if newest_attribute(context, &node, UNFENCED).is_some() {
            set_transient_attribute(context, &node, UNFENCED, None);
        }
        context.share(SharedChange::Fencing(FencingChange::Returned(node)));
    }
}

/// Whether this partition may go on with a fencing of the scheduler. Without quorum it can't know whether an absent target was
/// fenced meanwhile, and is a healthy member of the majority by now (STON-2).
fn may_continue(context: &Context, fencing: &Fencing) -> bool {
    let target = &fencing.record.target;
    if context.is_remote(target) {
        return may_fence_remotes(context);
    }
    context.acts_as_with_quorum() || context.members.online().has(target)
}

/// Why a fencing of the scheduler must not take another step.
pub(super) fn reason_to_call_off(context: &Context, fencing: &Fencing) -> Option<&'static str> {
    let record = &fencing.record;
    if !fencing.can_be_planned_again() || fencing.step().is_none() {
        None
    } else if record.unfences() && !context.members.online().has(&record.target) && !context.is_remote(&record.target) {
        Some("it is no longer online")
    } else if !may_continue(context, fencing) {
        Some(NO_QUORUM)
    } else if fencing.has_new_boot && !record.unfences() && context.members.online().has(&record.target) {
        Some("it has rebooted and joined again")
    } else {
        // Otherwise two nodes that fence each other and then meet again would both end.
        context.shared.fencing.is_fenced(&record.origin).then_some("the node that requested the fencing was itself fenced")
    }
}
