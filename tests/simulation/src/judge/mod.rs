//! Judges each event of a world against the rules. It sees what the machines do, and never asks a daemon why.
//!
//! The judge remembers what has disturbed the cluster since it was last at rest. Only that excuses a stop or a fencing.

mod attributes;
mod failures;
mod fencing;
mod notifications;
mod order;
mod stops;

use pengine_control::{AgentRequest, Happening, Reply, Request};
use pengine_controller::core::CallEnd;

use super::trace::{Call, Entry, Event};
use super::world::World;

/// No disturbance takes so many transitions.
const MOST_TRANSITIONS: u32 = 1_000;

/// What the judge must know of the configuration.
#[derive(Debug, Clone, Default)]
pub struct Rules {
    /// The value of `no-quorum-policy`.
    pub policy: &'static str,
    /// Resources that constraints tie to each other. Of a clone among them, only the promoted instance counts.
    pub tied: &'static [&'static str],
    /// The resource that needs the attribute of `ping`.
    pub needs_ping: &'static str,
    /// The members of each group, the first one first.
    pub groups: &'static [&'static [&'static str]],
    /// Fencing is on, and nobody cleans up, so only a reboot or its expiry makes the cluster forget a failure.
    pub is_strict: bool,
    /// The values of `failure-timeout` in milliseconds, and of `migration-threshold`.
    pub failure_timeout_ms: u64,
    pub migration_threshold: usize,
}

/// Fails the test as soon as the cluster breaks a rule.
#[derive(Debug, Clone, Default)]
pub struct Judge {
    pub rules: Rules,
    pub stops: stops::Causes,
    pub fencing: fencing::Reasons,
    pub failures: failures::Failures,
    pub notifications: notifications::Debts,
    attributes: attributes::Values,
    /// How many transitions there were since the cluster was at rest.
    transitions: u32,
}

impl Judge {
    pub fn new(rules: Rules) -> Self {
        Self { rules, ..Self::default() }
    }

    pub(super) fn observe(&mut self, world: &World, entry: &Entry) {
        self.stops.observe(world, &self.rules, entry);
        self.fencing.observe(world, &self.rules, entry);
        self.failures.observe(world, &self.rules, entry);
        self.notifications.observe(world, entry);
        self.attributes.observe(entry);
        order::check(world, &self.rules, entry);
        self.transitions += u32::from(matches!(entry.event, Event::Published(Happening::Planned { .. })));
        assert!(self.transitions < MOST_TRANSITIONS, "the cluster decides again and again");
    }

    pub(super) fn observe_request(&mut self, node: u32, request: &Request) {
        self.attributes.observe_request(node, request);
    }

    /// An agent has got the reply to a request, or its timeout is over without one.
    pub(super) fn observe_answer(&self, now_ms: u64, call: &Call, request: &AgentRequest, reply: Option<&Reply>) {
        self.attributes.check_answer(now_ms, call, request, reply);
    }
}

impl World {
    /// The judge of a world that has one.
    pub fn judge(&mut self) -> &mut Judge {
        self.judge.as_mut().unwrap()
    }

    /// Checks that the cluster owes nothing any more, and forgets what has disturbed it.
    pub fn judge_rest(&mut self) {
        self.judge().attributes.clone().check_all(self);
        let judge = self.judge();
        std::mem::take(&mut judge.notifications).check_paid();
        std::mem::take(&mut judge.fencing).check_ended();
        (judge.stops, judge.failures, judge.transitions) = Default::default();
    }
}

/// The call of a resource agent that an event begins.
fn begun<'w>(world: &'w World, entry: &Entry) -> Option<&'w Call> {
    let Event::Began(call) = entry.event else { return None };
    Some(&world.all_calls[call]).filter(|call| !call.is_of_device)
}

/// The call of a resource agent that an event ends.
fn ended<'w>(world: &'w World, entry: &Entry) -> Option<&'w Call> {
    let Event::Ended(call) = entry.event else { return None };
    Some(&world.all_calls[call]).filter(|call| !call.is_of_device)
}

/// The call of a resource agent that an event ends with a failure. A monitor that finds nothing doesn't count: either the
/// service has crashed, or the monitor should not have run.
fn failed<'w>(world: &'w World, entry: &Entry) -> Option<&'w Call> {
    ended(world, entry).filter(|call| {
        let end = call.ended.unwrap();
        let finds_nothing = matches!(call.action.as_str(), "monitor" | "probe") && end.status == 7;
        !(call.has_succeeded() || end.how == CallEnd::Cancelled || finds_nothing || call.is_notification())
    })
}

/// Whether the others may take a node for lost because of an event. They wait 20 seconds at least for a daemon that hangs.
fn loses_daemon(event: &Event) -> bool {
    matches!(
        event,
        Event::PowerLost
            | Event::Fenced(..)
            | Event::DaemonEnded { is_in_order: false }
            | Event::Hangs(15_000..)
            | Event::CorosyncHangs
    )
}

/// Whether an event tells of a network that is split.
fn is_cut(world: &World, event: &Event) -> bool {
    matches!(event, Event::Reaches(nodes) if nodes.len() < world.nodes().count())
}
