//! Runs a copy of the core until it has settled, with agents that do what their models say.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use pengine::Cib;
use pengine::agent::{Activity, Reply};
use pengine::readiness::{CANNOT_RUN, Gap, Unready};
use pengine::record::ParameterDigest;
use pengine::transition::Work;
use pengine::wanted::Shortfall;

use super::attributes::{newest_attribute, update_attribute};
use super::calls::answer_unrehearsed;
use super::context::Context;
use super::document::base_name;
use super::fencing::failures::has_fence_devices_of;
use super::members::restarts::awaited_daemons;
use super::rehearsed_agents::{Place, RehearsedAgents, Update};
use super::{
    Address, AgentCall, Answer, Call, CallEnd, CallResult, Command, Core, CoreInput, CoreOutput, Digests, Membership, Now,
    OnStuckRemoval, Operation, ReportSource, RequestId, StateChange, WorkerReport, command,
};
use crate::rejection::Rejection;
use crate::verdict::hindrance_text;

/// How often time passes at most. Each time, the core has waited for a decision, a delay or a pause.
const MAX_WAITS: usize = 200;
/// How long an attempt to connect to a remote node that is under way goes on. It is slow if the machine is down, so all else is done
/// before it ends.
const CONNECTING_MS: u64 = 5_000;
/// No real request has this number.
const OWN: Address = Address { request: RequestId(u64::MAX) };

/// A copy of a core, and the machines that it commands.
#[derive(Debug)]
pub(crate) struct Rehearsal<'o> {
    /// The state at the beginning.
    origin: &'o Context,
    /// The primitives whose instances the agents know. None if they know all.
    learned: Option<BTreeSet<String>>,
    pub(crate) core: Core,
    /// What it has commanded, without monitors.
    pub(crate) work: Vec<Work>,
    /// The primitives that have swapped their nodes without waiting for each other.
    pub(crate) swapping: BTreeSet<String>,
    /// What the probes have looked for, and whether they found it running.
    pub(super) probed: BTreeMap<Place, bool>,
    /// The primitives whose recurring monitors it has started.
    pub(super) monitored: BTreeSet<String>,
    agents: RehearsedAgents,
    sets_attributes: bool,
    /// The commands without a result, and whether they count as work.
    commands: VecDeque<(Command, bool)>,
    /// The attempts to connect that were under way at the beginning, and when they end.
    connecting: (Vec<Command>, u64),
    refusal: Option<Rejection>,
    /// A change was refused, because what it removes would not stop.
    pub(super) has_stuck_removal: bool,
    /// The primitives that were told to stop before their removal.
    pub(super) stopped_first: BTreeSet<String>,
    /// The configured nodes, if they decide which nodes can be members.
    nodes: Option<BTreeSet<String>>,
    /// The CIB with the devices that have failed, if they are taken to keep failing.
    failing_devices: Option<Cib>,
    /// The nodes that it has fenced.
    fenced: Vec<String>,
    /// The remote nodes whose connections fail to start.
    unreachable: Vec<String>,
    /// The former primaries that their agents have refused to start.
    pub(super) refused: Vec<Place>,
    /// The starts that have failed because their nodes lack something.
    pub(super) unready: Vec<Unready>,
}

impl<'o> Rehearsal<'o> {
    pub(crate) fn of(core: &'o Core) -> Self {
        Self::knowing_nothing(core, core).knowing_all()
    }

    /// A rehearsal for an embedder. Its nodes come and go with the configuration, and its agents set no attributes, because they are
    /// not those that the models describe. So an agent needs to know only its own resource, which is read when it is first called.
    /// `core` is the `origin`, or a copy of it with changes that no agent has heard of yet.
    pub(crate) fn for_embedder(core: &Core, origin: &'o Core) -> Self {
        let rehearsal = Self::knowing_nothing(core, origin);
        let nodes = Some(rehearsal.core.configured_members().map(|node| node.name).collect());
        let rehearsal = Self { sets_attributes: false, nodes, ..rehearsal };
        // With remote nodes, each look at a resource reads all of them.
        if core.document().remotes().is_empty() { rehearsal } else { rehearsal.knowing_all() }
    }

    fn knowing_all(mut self) -> Self {
        self.agents.learn(self.origin.active_in(self.origin.document.cib()));
        Self { learned: None, ..self }
    }

    /// Lets the agents learn the instances of the primitives that these commands are for.
    fn learn<'c>(&mut self, commands: impl Iterator<Item = &'c Command>) {
        let Some(learned) = &mut self.learned else { return };
        let primitives = commands.filter_map(|command| match &command.work {
            command::Work::Operation(operation) => Some(base_name(&operation.resource)),
            command::Work::Fencing { .. } => None,
        });
        let new = primitives.filter(|&primitive| learned.insert(primitive.to_owned())).collect();
        let mut active = self.origin.present_instances_of(&new);
        active.iter_mut().for_each(|instance| instance.nodes.retain(|node| !self.fenced.contains(&node.name)));
        self.agents.learn(active);
    }

    fn knowing_nothing(core: &Core, origin: &'o Core) -> Self {
        let (connecting, others): (Vec<Command>, Vec<Command>) =
            core.context.commands.iter().cloned().partition(|command| attempt_to_connect(command).is_some());
        let mut rehearsal = Self {
            core: core.clone().without_inputs(),
            work: Vec::new(),
            swapping: BTreeSet::new(),
            probed: BTreeMap::new(),
            monitored: BTreeSet::new(),
            origin: &origin.context,
            learned: Some(BTreeSet::new()),
            agents: RehearsedAgents::default(),
            sets_attributes: true,
            commands: others.into_iter().map(|command| (command, false)).collect(),
            connecting: (connecting, core.context.now.monotonic_ms.saturating_add(CONNECTING_MS)),
            refusal: None,
            has_stuck_removal: false,
            stopped_first: BTreeSet::new(),
            nodes: None,
            failing_devices: None,
            fenced: Vec::new(),
            unreachable: Vec::new(),
            refused: Vec::new(),
            unready: Vec::new(),
        };
        // The real core still has to hand these out.
        rehearsal.core.context.take_outputs();
        core.configurator.saving().into_iter().for_each(|version| rehearsal.handle(CoreInput::Saved(version, Ok(()))));
        rehearsal
    }

    /// Lets fencing that has failed so far keep failing, until a change repairs or cleans up the devices.
    pub(super) fn with_failing_fencing(self) -> Self {
        let failing_devices = self.core.fencer.has_failures().then(|| self.core.document().cib().clone());
        Self { failing_devices, ..self }
    }

    /// Lets each attempt to connect to these remote nodes fail.
    pub(super) fn with_unreachable(self, remotes: &[String]) -> Self {
        Self { unreachable: remotes.to_vec(), ..self }
    }

    /// Lets the daemons that the cluster waits for come back, with all services as they were. Returns their nodes.
    pub(super) fn let_daemons_return(&mut self) -> Vec<String> {
        let awaited = awaited_daemons(&self.core.context);
        let returning: Vec<_> = self.core.configured_members().filter(|node| awaited.contains_key(node.name.as_str())).collect();
        let names = returning.iter().map(|node| node.name.clone()).collect();
        if !returning.is_empty() {
            let mut membership = self.core.membership().clone();
            membership.members.extend(returning);
            self.handle(CoreInput::MembershipChanged(membership));
        }
        names
    }

    fn has_failed(&self, target: &str) -> bool {
        self.core.fencer.failures().any(|failed| failed.node == target)
    }

    fn keeps_failing(&self, target: &str) -> bool {
        self.has_failed(target) && self.failing_devices.as_ref().is_some_and(|cib| has_fence_devices_of(&self.core.context, cib))
    }

    /// Whether nothing runs or is due now.
    fn is_pausing(&self) -> bool {
        self.core.executor.is_at_rest(&self.core.context)
    }

    /// Whether the core only waits for another attempt at fencing that won't succeed either.
    fn waits_in_vain(&self) -> bool {
        self.is_pausing() && self.core.fencer.failures().any(|failed| self.keeps_failing(&failed.node))
    }

    /// The membership after a change of the configured nodes.
    fn follow_nodes(&mut self) -> Option<CoreInput> {
        let nodes = self.nodes.as_mut()?;
        let before = std::mem::replace(nodes, self.core.configured_members().map(|node| node.name).collect());
        (before != *nodes).then(|| {
            self.core.note_configured_nodes(&before);
            let mut membership = self.core.membership().clone();
            membership.members.retain(|node| nodes.contains(&node.name));
            CoreInput::MembershipChanged(membership)
        })
    }

    /// The membership after a fencing, if too few nodes are left for quorum.
    fn loss_of_quorum(&mut self, fenced: &str) -> Option<CoreInput> {
        self.fenced.push(fenced.to_owned());
        if !self.core.context.members.loses_quorum_without(&self.fenced) && !self.loses_usual_quorum() {
            return None;
        }
        let mut membership = self.core.membership().clone();
        membership.members.retain(|member| member.name != fenced);
        Some(CoreInput::MembershipChanged(Membership { quorum: false, ..membership }))
    }

    /// Without corosync, as in a practice cluster, the configured nodes vote. An embedder has its own rules for quorum.
    fn loses_usual_quorum(&self) -> bool {
        let (before, all) = (self.origin.members.online(), self.core.configured_members().count());
        let left = before.members.iter().filter(|member| !self.fenced.contains(&member.name)).count();
        let is_practice = self.nodes.is_none() && self.origin.members.corosync().is_none();
        is_practice && self.core.membership().quorum && all > 2 && left < before.members.len() && 2 * left <= all
    }

    /// Makes a call, and does all that follows from it.
    pub(crate) fn call(&mut self, mut call: Call) -> Result<(), Rejection> {
        (call.terms.needs_no_quorum, call.terms.only_urgent) = (true, false);
        // The stops have to stay, so that the verdict can say what is in their way.
        if let OnStuckRemoval::Restore { .. } = call.terms.on_stuck_removal {
            call.terms.on_stuck_removal = OnStuckRemoval::Refuse;
        }
        let outputs = self.core.step(self.core.context.now, |core| answer_unrehearsed(core, OWN, call));
        self.follow(outputs);
        self.settle()
    }

    /// Whether the core has done all that it can do.
    pub(super) fn has_come_to_rest(&self) -> bool {
        self.core.is_settled() || self.core.membership().members.is_empty() || self.waits_in_vain()
    }

    /// Does all that the core wants to do.
    pub(crate) fn settle(&mut self) -> Result<(), Rejection> {
        for _ in 0..MAX_WAITS {
            self.refusal.take().map_or(Ok(()), Err)?;
            while !self.commands.is_empty() {
                let commands = std::mem::take(&mut self.commands);
                self.carry_out(commands);
            }
            let dampened = std::mem::take(&mut self.agents.dampened);
            self.set_attributes(dampened);
            let (connecting, end_ms) = &mut self.connecting;
            if !connecting.is_empty() && self.core.deadline().is_none_or(|next_ms| next_ms > *end_ms) {
                self.commands.extend(connecting.drain(..).map(|command| (command, false)));
                continue;
            }
            // The coordinator is blocked meanwhile, so actions without lasting effect are not followed any further.
            let is_over = self.has_come_to_rest() || (self.is_pausing() && !self.core.executor.repeated().is_empty());
            let Some(next_ms) = self.core.deadline().filter(|_| !is_over) else { break };
            let Now { monotonic_ms, epoch_s } = self.core.context.now;
            let waited_s = i64::try_from(next_ms.saturating_sub(monotonic_ms) / 1000).unwrap_or(0);
            self.core.context.now = Now { monotonic_ms: monotonic_ms.max(next_ms), epoch_s: epoch_s.saturating_add(waited_s) };
            self.handle(CoreInput::Tick);
        }
        self.refusal.take().map_or(Ok(()), Err)
    }

    fn handle(&mut self, input: CoreInput) {
        let outputs = self.core.react(self.core.context.now, input);
        self.follow(outputs);
    }

    fn follow(&mut self, outputs: Vec<CoreOutput>) {
        self.stopped_first.extend(self.core.leaving_primitives().cloned());
        self.swapping.extend(self.core.executor.swapping().iter().cloned());
        let mut inputs = Vec::new();
        for output in outputs {
            match output {
                CoreOutput::Command(command) => self.commands.push_back((*command, true)),
                CoreOutput::Save { version, .. } | CoreOutput::Drafted(version) => inputs.push(CoreInput::Saved(version, Ok(()))),
                CoreOutput::StateChanged(change) => {
                    if let StateChange::Fenced { node: fenced } = *change {
                        self.agents.switch_off(&fenced);
                        inputs.extend(self.loss_of_quorum(&fenced));
                    }
                }
                CoreOutput::Adopted(_) => inputs.extend(self.follow_nodes()),
                CoreOutput::Answer(OWN, answer) => match *answer {
                    Answer::Stuck(stuck) => {
                        (self.has_stuck_removal, self.refusal) = (true, Some(self.would_not_stop(&stuck.primitives)))
                    }
                    answer => self.refusal = answer.refusal(),
                },
                _ => {}
            }
        }
        for input in inputs {
            self.handle(input);
        }
    }

    /// The refusal of a removal that was only rehearsed.
    fn would_not_stop(&self, left: &BTreeSet<String>) -> Rejection {
        let verdict = self.core.overview().verdict();
        let cause = verdict.issues().iter().find_map(|issue| {
            let shortfall = issue.shortfall().filter(|shortfall| left.contains(&shortfall.resource))?;
            let Shortfall { resource, hindrance, .. } = shortfall.clone();
            (!hindrance_text(&resource, &hindrance).is_empty()).then(|| Box::new((resource, hindrance)))
        });
        Rejection::WouldNotStop { primitives: left.clone(), cause }
    }

    /// Carries out commands that run at the same time. Agents set their attributes before they end (ATTR-6).
    fn carry_out(&mut self, commands: VecDeque<(Command, bool)>) {
        self.learn(commands.iter().map(|(command, _)| command));
        let mut reports = Vec::new();
        for (command, is_new) in commands {
            let (work, result) = match &command.work {
                // Nothing waits for a monitor with a start delay.
                command::Work::Operation(operation) if operation.interval_ms > 0 && operation.start_delay_ms() > 0 => continue,
                command::Work::Operation(operation) => self.operate(operation),
                command::Work::Fencing { call, .. } => self.fence(call, is_new),
            };
            // All else depends on a fencing, so it is listed even if it has begun.
            self.work.extend(work.filter(|work| is_new || matches!(work, Work::Fence { .. })));
            let (node, source) = (command.node.clone(), ReportSource::Command(command));
            let restart = source.operation().and_then(|operation| self.restart_digest(operation));
            reports.push(WorkerReport { node, number: 0, source, result, digests: Digests { restart, secure: None } });
        }
        // After a failure, the core begins nothing that waits for the other results.
        reports.sort_by_key(|report| report.result.reason.is_empty());
        for report in reports {
            self.handle(CoreInput::WorkerReported(Box::new(report)));
        }
    }

    /// What a node would report from the agent's meta-data. The histories show which parameters need a restart.
    fn restart_digest(&self, operation: &Operation) -> Option<ParameterDigest> {
        if operation.interval_ms > 0 {
            return None;
        }
        let histories = self.core.document().histories_of(&[base_name(&operation.resource)].into());
        let names =
            histories.filter_map(|(_, history)| history.children().find_map(|entry| entry.attr("op-force-restart"))).last()?;
        let names: Vec<String> = names.split_whitespace().map(str::to_owned).collect();
        let digest = operation.digest_of(|name| names.iter().any(|fixed| fixed == name));
        Some(ParameterDigest { names, digest })
    }

    fn operate(&mut self, operation: &Operation) -> (Option<Work>, CallResult) {
        let Operation { action, resource, node, .. } = operation;
        let work = Work::of_operation(action, resource, node, |name| operation.meta(name));
        let place = (base_name(resource).to_owned(), node.clone());
        if matches!(work, Work::Start { .. }) && self.unreachable.contains(resource) {
            return (Some(work), exited(1));
        }
        if matches!(action.as_str(), "start" | "migrate_from")
            && let Some(unready) = self.gap_at(&place)
        {
            let reason = unready.gap.to_string();
            self.unready.push(unready);
            return (Some(work), CallResult { reason, ..exited(Gap::EXIT_STATUS) });
        }
        // Neither a refused start nor the stop that cleans up after it changes what runs.
        let is_cleanup = self.refused.contains(&place) && !self.agents.is_active(&place);
        match self.agents.answer(operation) {
            Reply::Found(activity) if operation.is_probe() => {
                self.probed.insert(place, activity != Activity::Stopped);
                (None, exited(Reply::Found(activity).exit_status()))
            }
            // A failed instance that the cluster leaves running is taken to have recovered.
            Reply::Found(activity) => {
                self.monitored.insert(place.0);
                let has_recovered = activity == Activity::Stopped && operation.role() != Some("Stopped");
                (None, exited(if has_recovered { operation.expected } else { Reply::Found(activity).exit_status() }))
            }
            Reply::Done => {
                if self.sets_attributes {
                    let updates = self.agents.attributes(&self.core.context, operation);
                    self.set_attributes(updates);
                }
                ((!is_cleanup).then_some(work), exited(0))
            }
            refusal => {
                self.refused.extend((!is_cleanup).then_some(place));
                (None, CallResult { reason: refusal.reason().unwrap_or_default().to_owned(), ..exited(refusal.exit_status()) })
            }
        }
    }

    /// Why a start would fail. The rehearsed change may have corrected the resource, so the copy's configuration counts.
    fn gap_at(&self, (primitive, node): &Place) -> Option<Unready> {
        let context = &self.core.context;
        newest_attribute(context, node, &format!("{CANNOT_RUN}{primitive}"))?;
        let all = Unready::all_recorded(context.document.cib(), &context.engine_settings());
        all.into_iter().find(|found| found.resource == *primitive && found.node == *node)
    }

    fn set_attributes(&mut self, updates: Vec<Update>) {
        for Update { node, name, value } in updates {
            let update = |core: &mut Core| update_attribute(&mut core.context, &node, &name, value.as_deref(), false, None);
            let outputs = self.core.step(self.core.context.now, update);
            self.follow(outputs);
        }
    }

    fn fence(&mut self, call: &AgentCall, is_new: bool) -> (Option<Work>, CallResult) {
        let target = call.parameters.get(AgentCall::TARGET).map_or("", String::as_str);
        if let Some(answer) = ideal_device_answer(call) {
            return (None, answer);
        }
        // A call that is under way uses the old device, whatever the change has repaired.
        if self.keeps_failing(target) || (!is_new && self.failing_devices.is_some() && self.has_failed(target)) {
            return (None, CallResult { reason: "it has failed so far".to_owned(), ..exited(1) });
        }
        let work = Work::of_fencing(&call.action, target);
        (Some(work), exited(0))
    }

    /// What runs, and was not started by this rehearsal.
    pub(super) fn never_started(&self) -> impl Iterator<Item = &Place> {
        let starts = self.work.iter().filter(|work| matches!(work, Work::Start { .. }));
        let started: BTreeSet<(&str, &str)> =
            starts.filter_map(|work| Some((base_name(work.resource()?), work.node()))).collect();
        self.agents.active().filter(move |(primitive, node)| !started.contains(&(primitive.as_str(), node.as_str())))
    }

    /// The primitives that run.
    pub(super) fn running(&self) -> BTreeSet<&str> {
        self.agents.active().map(|(primitive, _)| primitive.as_str()).collect()
    }
}

/// The remote node that a command connects to, unless that is a guest.
pub(super) fn attempt_to_connect(command: &Command) -> Option<&str> {
    let command::Work::Operation(operation) = &command.work else { return None };
    (operation.is_connection() && operation.action == "start" && operation.launcher().is_none()).then_some(&operation.resource)
}

/// What a device that can fence each node answers to a question. None for a call that fences or unfences.
pub(crate) fn ideal_device_answer(call: &AgentCall) -> Option<CallResult> {
    match call.action.as_str() {
        "list" => Some(CallResult { output: call.parameters.get(AgentCall::TARGET_PORT)?.clone(), ..exited(0) }),
        "status" | super::ASK_AUTOMATIC => Some(exited(0)),
        _ => None,
    }
}

fn exited(exit_status: i32) -> CallResult {
    CallResult { end: CallEnd::Exited, exit_status, reason: String::new(), output: String::new(), exec_ms: 0, queue_ms: 0 }
}
