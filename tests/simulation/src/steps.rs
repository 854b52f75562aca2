//! The smallest steps of a world. A fault can strike between any two of them.

use super::trace::Event;
use super::world::World;

/// So many steps within one millisecond mean that the daemons never come to rest.
const MOST_STEPS: u32 = 2_000_000;

/// What happens next, and on which machine.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Step {
    /// Time passes until this moment.
    Wait(u64),
    /// Corosync forms new rings, if it is time for that.
    Rings,
    /// The ring of this machine delivers its oldest message.
    Delivery(u32),
    WatchdogReset(u32),
    Boot(u32),
    /// The oldest write to the disk ends.
    Write(u32),
    /// An agent ends, or finds that it has to go on.
    Agent(u32),
    /// The daemon gives up a call that a remote node has not answered.
    LateCall(u32),
    /// The daemon feeds its watchdog, and handles an input or its timers.
    Input(u32),
    /// The daemon carries out its next effect.
    Effect(u32),
}

impl World {
    /// The next step. None if nothing happens until `end_ms`, and that time has come.
    pub fn next_step(&self, end_ms: u64) -> Option<Step> {
        if let Some(node) = self.acting_node() {
            return Some(Step::Effect(node));
        }
        let of_machines = self.places().flat_map(|node| self.timers(node));
        let next = self.corosync.next_step().into_iter().chain(of_machines).min_by_key(|&(due_ms, _)| due_ms.max(self.now));
        match next {
            Some((due_ms, step)) if due_ms <= self.now => Some(step),
            _ if self.now >= end_ms => None,
            _ => Some(Step::Wait(next.map_or(end_ms, |(due_ms, _)| due_ms.min(end_ms)))),
        }
    }

    /// The node whose daemon is in the middle of the effects of an input.
    fn acting_node(&self) -> Option<u32> {
        self.nodes().find(|&node| self.next_effect(node).is_some())
    }

    /// The steps that a machine will take, each with its moment.
    fn timers(&self, node: u32) -> impl Iterator<Item = (u64, Step)> {
        let machine = self.machine(node);
        let timers = [
            (machine.resets_at, Step::WatchdogReset(node)),
            (machine.boots_at.or(machine.restarts_at), Step::Boot(node)),
            (machine.disk.deadline(), Step::Write(node)),
            (machine.next_agent().map(|(due_ms, _)| due_ms), Step::Agent(node)),
            (self.next_late_call(node).map(|call| call.late_ms), Step::LateCall(node)),
            (machine.daemon.as_ref().and_then(|daemon| daemon.deadline()), Step::Input(node)),
        ];
        timers.into_iter().filter_map(|(due_ms, step)| Some((due_ms?, step)))
    }

    /// Takes the step that [`Self::next_step`] has named.
    pub fn take(&mut self, step: Step) {
        self.steps_at_once += 1;
        assert!(self.steps_at_once < MOST_STEPS, "the daemons never come to rest");
        match step {
            Step::Wait(until_ms) => (self.now, self.steps_at_once) = (until_ms, 0),
            Step::Rings => self.corosync.form_rings(self.now, self.chance.as_mut()),
            Step::Delivery(node) => self.corosync.deliver_next(node),
            Step::WatchdogReset(node) => {
                self.record(node, Event::WatchdogReset);
                self.reset(node);
            }
            Step::Boot(node) => self.boot(node),
            Step::Write(node) => self.finish_write(node),
            Step::Agent(node) => self.advance_agent(node),
            Step::LateCall(node) => self.give_up_late_call(node),
            Step::Input(node) => self.advance_daemon(node),
            Step::Effect(node) => self.carry_out_next(node),
        }
        self.pass_on_heard();
        self.follow_launchers();
    }

    /// Lets time pass.
    pub fn run_for(&mut self, span_ms: u64) {
        self.run_while(span_ms, |_| true);
    }

    /// Lets time pass until something is true. Fails if that takes longer than the limit.
    #[track_caller]
    pub fn run_until(&mut self, limit_ms: u64, mut is_reached: impl FnMut(&Self) -> bool) {
        assert!(self.run_while(limit_ms, |world| !is_reached(world)), "it has not happened within {limit_ms} ms");
    }

    /// Lets time pass while something is true, but no longer than the limit. Returns whether it has become false. The effects of
    /// one input stay together.
    pub fn run_while(&mut self, limit_ms: u64, mut goes_on: impl FnMut(&Self) -> bool) -> bool {
        let end_ms = self.now + limit_ms;
        while self.acting_node().is_some() || goes_on(self) {
            let Some(step) = self.next_step(end_ms) else { return false };
            self.take(step);
        }
        true
    }
}
