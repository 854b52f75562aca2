//! Tells what has last happened to a node or resource.

use super::super::log::{Ending, LoggedFencing};
use super::symptoms::Symptom;
use super::{Departure, DownLink, LogLine, PastChange, PastFencing, Repetition, Reset};
use crate::agent::error_reading;
use crate::analysis::explain::{Effect, Fact, NodeEvent, Observation, Tool};
use crate::report::document::{PlannedAction, Verb};
use crate::report::explain::{chain_passages, confirm_off, for_failure};
use crate::report::passage::{Passage, PassageKind};

/// Writes a time.
type Clock<'c> = &'c dyn Fn(i64) -> String;

fn sequel(text: String) -> Passage {
    Passage::new(PassageKind::Sequel, text)
}

impl Repetition {
    pub(in super::super) fn text(self, clock: Clock<'_>) -> String {
        format!("This is a loop: the same has happened {} times since {}, for the same reason.", self.count, clock(self.since))
    }
}

impl PastChange {
    /// When, what and why. `evidence` is on its failures, and `told` has what the answer says about the present.
    #[must_use]
    pub fn passages(&self, clock: Clock<'_>, evidence: Vec<Passage>, told: &[Passage]) -> Vec<Passage> {
        let Self { resource, decision, .. } = self;
        let is_live = decision
            .changes()
            .all(|change| matches!(&change.action, PlannedAction::Resource(planned) if planned.action == Verb::Migrate));
        let event = match (self.is_failed_start, is_live) {
            (true, _) => "last failed to start",
            (false, true) => "was last migrated",
            (false, false) => "was last interrupted",
        };
        let headline =
            format!("{resource} {event} at {} (saved input {}): {}.", clock(decision.time), decision.input, decision.to_line());
        let mut passages = vec![Passage::new(PassageKind::Sentence, headline)];
        passages.extend(self.repetition.map(|repetition| sequel(repetition.text(clock))));
        let levers = self.observations.iter().flat_map(Observation::passages);
        let is_new = |passage: &Passage| told.iter().all(|known| known.text != passage.text);
        let reasons = Vec::from_iter(chain_passages(&self.chains).into_iter().chain(levers).filter(is_new));
        passages.extend((!reasons.is_empty()).then(|| sequel("This is how the cluster saw it then:".to_owned())));
        passages.extend(reasons.into_iter().map(|passage| Passage { kind: PassageKind::Sequel, ..passage }));
        passages
            .extend(self.prelude.iter().map(|first| sequel(format!("It began at {}: {}.", clock(first.time), first.to_line()))));
        passages
            .extend(self.recovery.iter().map(|last| sequel(format!("It went on at {}: {}.", clock(last.time), last.to_line()))));
        passages.extend(evidence.into_iter().filter(is_new));
        passages
    }
}

impl Departure {
    /// When and how a node left.
    #[must_use]
    pub fn passage(self, node: &str, clock: Clock<'_>) -> Passage {
        let how = match self.is_graceful {
            true => "That was a graceful shutdown and no fencing: somebody stopped the cluster there, or shut the machine down",
            false => "It was lost without a graceful shutdown, and no fencing is recorded for that",
        };
        Passage::new(PassageKind::Sentence, format!("{node} last left the cluster at {}. {how}.", clock(self.time)))
    }
}

impl Reset {
    /// When, what the node's log shows, and what prevents the next one.
    #[must_use]
    pub fn passages(&self, node: &str, clock: Clock<'_>) -> Vec<Passage> {
        let headline = format!(
            "{node} was reset between {} and {}: it booted without a shutdown, and no fencing of it is recorded.",
            clock(self.after),
            clock(self.booted)
        );
        let (finding, remedy) = self.symptom.map_or_else(
            || {
                let finding = "Its log doesn't show why. That points to a loss of power, a crash of the kernel, or a watchdog.";
                (finding.to_owned(), "read the log of the machine's management controller or hypervisor, and set up kdump")
            },
            |symptom| symptom_text(symptom, node),
        );
        let mut passages = vec![Passage::new(PassageKind::Sentence, headline)];
        passages.extend(lines_passage(&self.lines, clock));
        passages.push(sequel(finding));
        passages.extend(Passage::list("To prevent that", [remedy.to_owned()]));
        passages
    }
}

impl DownLink {
    /// Since when it is down, and what that means.
    #[must_use]
    pub fn passage(&self, node: &str, clock: Clock<'_>) -> Passage {
        let Self { since, link, peer } = *self;
        let text = format!(
            "Corosync's link {link} from {node} to the node with id {peer} went down at {}, and the log doesn't show it up again. If the \
             other links fail too, the nodes lose each other. 'corosync-cfgtool -s' shows the links.",
            clock(since)
        );
        Passage::new(PassageKind::Sentence, text)
    }
}

fn lines_passage(lines: &[LogLine], clock: Clock<'_>) -> Option<Passage> {
    let lines = lines.iter().map(|line| format!("{} {}: {}", clock(line.time), line.node, line.text));
    Passage::list("The logs have these lines from that time", lines)
}

impl PastFencing {
    /// When, by whom, why, and what prevents the next one. The arguments are as for [`PastChange::passages`].
    #[must_use]
    pub fn passages(&self, clock: Clock<'_>, evidence: Vec<Passage>, told: &[Passage], tool: Tool) -> Vec<Passage> {
        let mut passages = vec![Passage::new(PassageKind::Sentence, self.headline(clock))];
        passages.extend(self.repetition.map(|repetition| sequel(repetition.text(clock))));
        if let Some(last) = self.failed_attempts.last() {
            let count = match self.failed_attempts.len() {
                1 => "One attempt".to_owned(),
                count => format!("{count} attempts"),
            };
            passages.push(sequel(format!("{count} had failed before{}.", error_text(last))));
        }
        passages.extend(self.reasons(clock, told));
        if !self.reasons_for_stop.is_empty() {
            passages.push(sequel(
                "The cluster had to call that stop, because after a failure the resource may be running:".to_owned(),
            ));
            passages.extend(
                chain_passages(&self.reasons_for_stop)
                    .into_iter()
                    .map(|passage| Passage { items: Vec::new(), ..sequel(passage.text) }),
            );
        }
        passages.extend(evidence);
        passages.extend(lines_passage(&self.lines, clock));
        let (finding, remedy) = self.symptom.map(|symptom| symptom_text(symptom, &self.node)).unzip();
        passages.extend(finding.map(sequel));
        let mut prevention = Vec::from_iter(remedy.map(str::to_owned).into_iter().chain(self.advice(tool)));
        let mut repair = Vec::from_iter(self.advice_on_device());
        if self.has_failed() {
            let (node, command) = (&self.node, confirm_off(tool, &self.node));
            repair
                .push(format!("if {node} is still unclean, and only after you have verified that it is powered off: {command}"));
        } else {
            prevention.append(&mut repair);
        }
        let for_next_time = if self.has_failed() { "For the future" } else { "To prevent that" };
        for (title, mut advice) in [("To get the node fenced", repair), (for_next_time, prevention)] {
            advice.retain(|text| told.iter().flat_map(|passage| &passage.items).all(|item| item.to_string() != *text));
            passages.extend(Passage::list(title, advice));
        }
        passages
    }

    fn headline(&self, clock: Clock<'_>) -> String {
        let (Self { node, attempt, .. }, time) = (self, clock(self.time));
        let by = attempt.caller.as_ref().map_or_else(String::new, |caller| format!(" by {caller}"));
        let action = &attempt.action;
        match attempt.result {
            _ if attempt.confirmed => {
                format!("At {time}, an administrator confirmed that {node} was off. No device had fenced it.")
            }
            Ending::Done => format!("{node} was last fenced at {time}{by} ({action})."),
            Ending::Failed | Ending::TimedOut => {
                format!("The last attempt{by} to fence {node} failed at {time}{}.", error_text(attempt))
            }
            Ending::Running | Ending::Unknown | Ending::Cancelled => {
                format!("At {time}, the cluster set out to fence {node}. The result is not recorded.")
            }
        }
    }

    fn reasons(&self, clock: Clock<'_>, told: &[Passage]) -> Vec<Passage> {
        let request = self.attempt.requester.iter().filter(|_| !self.attempt.confirmed).map(|(program, node)| {
            sequel(format!(
                "{program} on {node} requested that. It is the command of an administrator, or of a program such as DLM."
            ))
        });
        let (mut passages, causes) = (Vec::from_iter(request), chain_passages(&self.chains));
        let decided = clock(self.decided);
        match (&self.input, &self.trigger) {
            (Some(input), _) if !causes.is_empty() && causes.iter().all(|cause| told.contains(cause)) => {
                passages
                    .push(sequel(format!("The cluster decided on it at {decided} (saved input {input}), for the reason above.")));
            }
            (Some(input), _) if !causes.is_empty() => {
                passages.push(sequel(format!(
                    "The cluster decided on it at {decided} (saved input {input}). This is how it saw the node then:"
                )));
                passages.extend(causes);
            }
            (_, Some(entry)) => {
                passages.push(sequel(format!(
                    "The input of that decision is missing. This had happened at {decided}: {}.",
                    entry.to_line()
                )));
            }
            _ if self.attempt.requester.is_some() => {}
            _ => passages.push(sequel(self.logged_reason.as_ref().map_or_else(
                || {
                    "No saved input shows why the cluster wanted that. Only the coordinator (DC) of that time may have one."
                        .to_owned()
                },
                |reason| format!("The log gives this reason for the fencing: \"{reason}\"."),
            ))),
        }
        passages
    }

    fn advice(&self, tool: Tool) -> Vec<String> {
        let mut advice = Vec::new();
        for chain in &self.chains {
            match &chain.fact {
                Fact::Failure { resource, node, failure, .. } => {
                    advice.extend(for_failure(resource, node, failure));
                    if failure.operation != "stop" && chain.rules.iter().any(|rule| rule.effect == Effect::Fence) {
                        advice.push(format!("if a restart of {resource} is enough after such a failure, remove on-fail=fence"));
                    }
                }
                Fact::Node { node, event: NodeEvent::NeverSeen } => advice.push(format!(
                    "start {node} together with the other nodes, or let corosync wait for it with wait_for_all. If it was running, \
                     repair the cluster network: otherwise each side fences the other whenever it starts"
                )),
                Fact::Node { node, event: NodeEvent::ManagerGone } => {
                    advice.push(format!("find out in the journal of {node} why its cluster manager has exited or hung"));
                }
                _ => {}
            }
        }
        for chain in &self.reasons_for_stop {
            if let Fact::Failure { resource, node, failure, .. } = &chain.fact
                && failure.is_probe()
            {
                advice.push(format!(
                    "make the probe of {resource} answer 'not running' (exit status 7) on {node} while the service isn't active there. \
                     The cluster probes after each boot, so otherwise this happens again"
                ));
            }
        }
        if self.was_lost() && self.symptom.is_none() {
            advice.extend(Observation::LostToken { node: self.node.clone(), may_be_daemon: tool == Tool::Pengine }.advice(tool));
        }
        advice
    }

    fn advice_on_device(&self) -> Option<String> {
        let failed = if self.has_failed() { &self.attempt } else { self.failed_attempts.last()? };
        let of_agent = self.lines.iter().map(|line| &line.text).filter(|text| text.contains("fence_"));
        Some(match failed.reason.iter().chain(of_agent).find_map(|line| error_reading(line)) {
            Some(reading) => format!("the fence agent fails because {}: {}", reading.meaning, reading.remedy),
            None if failed.result == Ending::TimedOut => {
                "the fence device hasn't answered in time. Test whether it can be reached; if it is only slow, raise stonith-timeout. \
                 For sbd, that must be longer than msgwait"
                    .to_owned()
            }
            None => "fix the error of the fence device, and test it. No resource fails over until a fencing succeeds".to_owned(),
        })
    }
}

fn error_text(attempt: &LoggedFencing) -> String {
    attempt.reason.as_ref().map_or_else(String::new, |reason| format!(": {}", reason.trim_end_matches('.')))
}

/// What the log of a lost node shows, and what helps.
fn symptom_text(symptom: Symptom, node: &str) -> (String, &'static str) {
    match symptom {
        Symptom::FailedStop => (
            format!(
                "A stop had failed or timed out on {node}. The resource may then still be running, so the cluster fences the node."
            ),
            "find out why that stop fails. If it hangs, repair what it waits for; if it is only slow, give it a longer timeout",
        ),
        Symptom::OutOfMemory => {
            (format!("{node} had run out of memory."), "limit the memory of the services, or give the node more")
        }
        Symptom::Paused => (
            format!("{node} was paused or overloaded, so its corosync could not answer in time."),
            "look for snapshots, backups and live migrations of the machine, and raise corosync's token timeout above the pause",
        ),
        Symptom::SbdLostDisks => (
            format!("sbd on {node} could not read its disks. If that lasts, it lets the watchdog reset the node."),
            "repair the paths to sbd's disks, and make its watchdog timeout longer than a path failover. With SBD_PACEMAKER=yes, a \
             node that has quorum survives the loss of the disks",
        ),
        Symptom::SbdAwaitedDevice => (
            format!(
                "The watchdog has reset {node}: sbd got no answer from corosync, which waits for the quorum device after a node is lost, \
                 by default for up to 30 s."
            ),
            "make SBD_WATCHDOG_TIMEOUT longer than the sync_timeout of the quorum device, and stonith-watchdog-timeout twice as long",
        ),
        Symptom::SbdStarved => (
            format!(
                "sbd on {node} got no answer from corosync or from the cluster manager. If that lasts, it lets the watchdog reset the node."
            ),
            "find out why they didn't answer, such as a pause or an overload of the machine, and raise SBD_WATCHDOG_TIMEOUT above that time",
        ),
        Symptom::CorosyncExited => (
            format!("Corosync had exited on {node}."),
            "find out whether corosync has crashed, or who has stopped it. Always stop the cluster manager first",
        ),
        Symptom::CutOff => (
            format!("{node} was still running, and its corosync lost contact, too. That points to the cluster network."),
            "check the links and the firewall, add a second link, and raise corosync's token timeout if short outages are normal. \
             With two nodes, a fencing delay decides which one survives",
        ),
        Symptom::KernelCrashed => {
            (format!("The kernel of {node} had crashed."), "read the trace of the panic, and set up kdump to keep the next one")
        }
        Symptom::LinkDown => (
            format!("A network interface of {node} had lost its link."),
            "if corosync uses that interface, check its cable and switch port, and add a second link",
        ),
        Symptom::KernelHung => {
            (format!("The kernel of {node} had reported a hang."), "check the node's storage and drivers, and set up kdump")
        }
    }
}
