//! What a change of the members means for fencing, and what fencing means for the members (STON-2, STON-3).

use std::collections::BTreeSet;

use pengine::fencing::WATCHDOG_DEVICE;

use super::super::shared::{FencingChange, SharedChange};
use super::super::status_change::node_state;
use super::super::{AgentCall, CallId, Command, Core, Document, StateChange, Work};
use super::attempt::{Attempt, Step};
use super::procedure::{Activity, Fencing, Options};
use super::{SCHEDULER, UNFENCED};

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
}

impl Banishment {
    /// What a node does that hears of its own fencing.
    pub fn after_fencing(document: &Document) -> Self {
        let reaction = document.named_option(&super::super::option::FENCING_REACTION);
        if reaction.is_some_and(|reaction| reaction.eq_ignore_ascii_case("panic")) { Self::Panic } else { Self::Fenced }
    }
}

impl Core {
    /// Records that nothing runs on a node any more.
    pub(super) fn mark_fenced(&mut self, target: &str) {
        self.drop_hidden_attributes(target);
        self.forget_failed_fencing(target);
        self.change_state(StateChange::Fenced { node: target.to_owned() });
    }

    /// Records that a node was fenced. Its daemon may have survived, and never counts as online again.
    pub(super) fn shut_out(&mut self, target: &str) {
        self.share(SharedChange::Fencing(FencingChange::Fenced(target.to_owned())));
        self.mark_fenced(target);
        self.depart(target);
        self.give_up_operations_on(target);
    }

    /// Takes fenced daemons out of a new membership. They may come from another partition, with their old states.
    pub(in crate::core) fn shut_out_fenced_nodes(&mut self) {
        for node in self.shared.fencing.fenced_nodes().cloned().collect::<Vec<_>>() {
            let is_expected =
                node_state(self.document.cib(), &node).is_some_and(|state| state.attr("expected") == Some("member"));
            if is_expected || self.membership.has(&node) {
                self.shut_out(&node);
            }
        }
        self.forget_unfencing_of_returned_nodes();
    }

    /// A daemon that the cluster had never met may have unfenced its node in another partition, before the cluster fenced it.
    /// So a node needs unfencing when it returns, whatever its attributes say (STON-36).
    fn forget_unfencing_of_returned_nodes(&mut self) {
        for node in self.shared.fencing.away().filter(|node| self.membership.has(node)).cloned().collect::<Vec<_>>() {
            if self.newest_attribute(&node, UNFENCED).is_some() {
                self.set_transient_attribute(&node, UNFENCED, None);
            }
            self.share(SharedChange::Fencing(FencingChange::Returned(node)));
        }
    }

    /// Adapts the fencing that is under way to a new membership.
    pub(in crate::core) fn review_fencing(&mut self) {
        self.adopt_fencing_commands();
        let open: BTreeSet<(CallId, String)> = self.commands.iter().map(Command::identity).collect();
        for mut fencing in self.shared.fencing.active().to_vec() {
            match fencing.activity.clone() {
                Activity::Call { command, node } if !open.contains(&(command, node.clone())) => {
                    fencing.activity = Activity::Ready;
                    if let Some(Step::Check(id) | Step::Act(id, _)) = fencing.step().cloned() {
                        fencing.fail_caller(&id, &node, format!("{node} was lost before it told the result"));
                    }
                }
                Activity::Reset { .. } => {
                    let Err(reason) = self.reset_time_ms(&fencing.record.target) else { continue };
                    fencing.activity = Activity::Ready;
                    fencing.give_up_attempt(WATCHDOG_DEVICE, reason);
                }
                _ => {}
            }
            // The partition that has the node which began it goes on, and so does one with quorum.
            let is_ours = self.membership.quorum || self.membership.has(&fencing.record.origin);
            if fencing.can_be_planned_again() && !(is_ours && self.may_continue(&fencing)) {
                self.call_off_fencing(fencing, NO_QUORUM);
            } else {
                self.share_fencing(fencing);
            }
        }
    }

    /// Whether this partition may go on with a fencing of the scheduler. Without quorum it can't know whether an absent target was
    /// fenced meanwhile, and is a healthy member of the majority by now (STON-2).
    fn may_continue(&self, fencing: &Fencing) -> bool {
        self.acts_as_with_quorum() || self.membership.has(&fencing.record.target)
    }

    /// Why a fencing of the scheduler must not take another step.
    pub(super) fn reason_to_call_off(&self, fencing: &Fencing) -> Option<&'static str> {
        let record = &fencing.record;
        if !fencing.can_be_planned_again() || fencing.step().is_none() {
            None
        } else if record.unfences() && !self.membership.has(&record.target) {
            Some("it is no longer online")
        } else if !self.may_continue(fencing) {
            Some(NO_QUORUM)
        } else if fencing.has_new_boot && !record.unfences() && self.membership.has(&record.target) {
            Some("it has rebooted and joined again")
        } else {
            // Otherwise two nodes that fence each other and then meet again would both end.
            self.shared.fencing.is_fenced(&record.origin).then_some("the node that wanted it was fenced")
        }
    }

    /// Takes over the last steps that a coordinator has commanded which doesn't share its fencing.
    fn adopt_fencing_commands(&mut self) {
        let commands = self.commands.iter().filter(|command| matches!(command.work, Work::Fencing { is_enough: true, .. }));
        for Command { id, node, work } in commands.cloned().collect::<Vec<_>>() {
            let Work::Fencing { call, .. } = work else { continue };
            let activity = Activity::Call { command: id, node: node.clone() };
            let is_known = self.shared.fencing.active().iter().any(|fencing| fencing.activity == activity);
            if let Some(target) = call.parameters.get(AgentCall::TARGET).filter(|_| !is_known) {
                let mut record = self.new_record(target, &call.action, SCHEDULER, &node);
                record.caller = Some(node);
                let attempt = Attempt::of([Step::Act(call.resource, call.action)]);
                self.share_fencing(Fencing { activity, ..Fencing::new(record, Options::default(), [attempt].into()) });
            }
        }
    }
}
