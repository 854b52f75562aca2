//! Puts together the evidence on one failed call.

use std::collections::BTreeSet;
use std::os::unix::process::ExitStatusExt as _;
use std::path::Path;
use std::process::ExitStatus;
use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use pengine::agent::SecretValues;
use pengine_control::{Clue, ClueSource, Evidence};
use pengine_controller::core::{AgentCall, CallEnd, CallResult, base_name};
use rustix::process::Signal;
use tokio::sync::oneshot;

use super::super::outcome::CallOutcome;
use super::super::process_tree::Unfinished;
use super::super::secrets::{hide_in_process, one_line};
use super::super::service_files::{Finding, Visit};
use super::journal::{self, Scope};
use super::watch::{Moment, Subject, Watch};
use super::{Dossier, audit_log, holders, lines};

/// How long the journal may take to get what was written before the failure.
const JOURNAL_DELAY: Duration = Duration::from_millis(100);
/// A process that is this old is no step of a loop that waits.
const LONG: Duration = Duration::from_secs(3);
/// How many clues a failure has at most.
const MOST: usize = 14;
/// How much of the name of a source is shown, in characters.
const LONGEST_NAME: usize = 300;

/// The signals by which processes usually die.
const SIGNALS: [(Signal, &str); 8] = [
    (Signal::KILL, "SIGKILL"),
    (Signal::TERM, "SIGTERM"),
    (Signal::SEGV, "SIGSEGV"),
    (Signal::ABORT, "SIGABRT"),
    (Signal::BUS, "SIGBUS"),
    (Signal::ILL, "SIGILL"),
    (Signal::INT, "SIGINT"),
    (Signal::HUP, "SIGHUP"),
];

pub(super) struct Inquiry {
    call: AgentCall,
    subject: Arc<Subject>,
    secrets: SecretValues,
    began: SystemTime,
    ended: Moment,
    has_timed_out: bool,
    /// The lines of the agent.
    said: Vec<String>,
    /// What the agent was running at its timeout, the youngest process first.
    unfinished: Vec<Unfinished>,
    exit: Option<String>,
    /// Tells the next call that the recovery may begin.
    looked: oneshot::Sender<()>,
}

/// What the recovery would destroy.
#[derive(Default)]
struct Scene {
    since: Option<Moment>,
    processes: BTreeSet<i32>,
    files: Vec<(ClueSource, String)>,
    /// What the processes show.
    findings: Vec<Clue>,
    /// At the timeout of a start, the agent was only waiting, and the service had no process.
    has_waited_alone: bool,
}

/// Evidence without clues.
pub(super) fn heading(node: &str, call: &AgentCall, began: SystemTime, ended: SystemTime) -> Evidence {
    let seconds = |time: SystemTime| time.duration_since(UNIX_EPOCH).map_or(0, |time| time.as_secs().cast_signed());
    let mut evidence = Evidence::default();
    (evidence.node, evidence.resource) = (node.to_owned(), base_name(&call.resource).to_owned());
    (evidence.operation, evidence.began, evidence.ended) = (call.action.clone(), seconds(began), seconds(ended));
    evidence
}

fn exit_text(process: i32, name: &str, status: Option<ExitStatus>) -> String {
    let how = match (status.and_then(|status| status.code()), status.and_then(|status| status.signal())) {
        (Some(code), _) => format!("has exited with status {code}"),
        (_, Some(number)) => match SIGNALS.iter().find(|(signal, _)| signal.as_raw() == number) {
            Some((_, signal)) => format!("was killed by {signal}"),
            None => format!("was killed by signal {number}"),
        },
        _ => "has ended, but its parent has taken its exit status".to_owned(),
    };
    format!("{name} (process {process}) {how}")
}

impl Inquiry {
    /// None for a monitor that only fails again. The receiver tells when all is secured that a recovery would destroy.
    pub fn of(
        call: &AgentCall,
        subject: Arc<Subject>,
        began: SystemTime,
        outcome: &CallOutcome,
        secrets: &SecretValues,
        dossier: &Dossier,
    ) -> (Option<Self>, oneshot::Receiver<()>) {
        let ((looked, has_looked), mut notes) = (oneshot::channel(), dossier.notes());
        let is_repeated = std::mem::replace(&mut notes.is_failing, call.interval_ms > 0) && call.interval_ms > 0;
        let exit = notes.exit.take().filter(|_| call.action == "monitor");
        let inquiry = (!is_repeated).then(|| Self {
            call: call.clone(),
            subject,
            secrets: secrets.clone(),
            began,
            ended: Moment::now(),
            has_timed_out: outcome.end == CallEnd::TimedOut,
            said: notes.usual.without(whole_lines(&outcome.output)),
            unfinished: outcome.unfinished.clone(),
            exit: exit.map(|(process, name, status)| exit_text(process, &name, status)),
            looked,
        });
        (inquiry, has_looked)
    }

    pub fn carry_out(mut self, node: &str, dossier: &Dossier, mut visit: Visit) -> Evidence {
        let scene = dossier.with_watch(|watch| self.secure(watch, &visit)).unwrap_or_default();
        visit.leave_mounts();
        drop(std::mem::replace(&mut self.looked, oneshot::channel().0));
        std::thread::sleep(JOURNAL_DELAY);
        let since = scene.since.map_or(self.began, |since| since.time);
        let numbers = scene
            .since
            .filter(|_| self.call.action != "monitor")
            .and_then(|since| since.last_process)
            .zip(self.ended.last_process);
        let (until, unit) = (self.ended.time + JOURNAL_DELAY, self.subject.unit.as_deref());
        let scope = Scope { since, until, unit, processes: &scene.processes, numbers };
        let (mut of_kernel, logged): (Vec<_>, Vec<_>) =
            journal::read(&scope).into_iter().partition(|(source, _)| *source == ClueSource::Kernel);
        let mut denials = audit_log::read(&visit, &scope);
        denials.retain(|denial| of_kernel.iter().all(|(_, known)| !known.contains(denial)));
        of_kernel.extend(denials.into_iter().map(|denial| (ClueSource::Kernel, denial)));
        let said = self.said.iter().map(|line| (ClueSource::Agent, line.clone()));
        let texts: Vec<(ClueSource, String)> = of_kernel.into_iter().chain(said).chain(scene.files).chain(logged).collect();

        let mut clues = self.by_source(&texts);
        let held = holders::of_ports(texts.iter().flat_map(|(_, text)| text.lines()), &self.subject.parameters);
        let findings = held.into_iter().map(|text| Clue::new(ClueSource::Processes, text)).chain(scene.findings);
        // An agent may also wait for something that runs elsewhere, such as a virtual machine. Then more time may help.
        let has_died = !scene.processes.is_empty()
            || self.discarded_logs().next().is_some()
            || clues.iter().any(|clue| clue.source != ClueSource::Agent && lines::is_alarming(&clue.text));
        let waiting = scene.has_waited_alone.then(|| {
            let source = if has_died { ClueSource::Absence } else { ClueSource::Processes };
            Clue::new(source, "at the timeout, the agent was only waiting, and no process of the service was running".to_owned())
        });
        let findings: Vec<Clue> = findings
            .chain(waiting)
            .chain(self.discarded_logs())
            .flat_map(|clue| self.by_source(&[(clue.source, clue.text)]))
            .collect();
        // Of too many lines, those go first that say nothing is wrong.
        while clues.len() + findings.len() > MOST && !clues.is_empty() {
            clues.remove(clues.iter().rposition(|clue| !lines::is_alarming(&clue.text)).unwrap_or(clues.len() - 1));
        }
        let mut evidence = heading(node, &self.call, self.began, self.ended.time);
        evidence.clues = [clues, findings].concat();
        evidence
    }

    fn secure(&self, watch: &mut Watch, visit: &Visit) -> Scene {
        let had_service = watch.has_service;
        watch.sample(&self.subject);
        let process = |text| Clue::new(ClueSource::Processes, text);
        let mut findings = Vec::from_iter(self.exit.clone().map(process));
        let hanging = self.hanging_command(watch);
        let is_idle =
            hanging.is_none() && self.unfinished.first().is_some_and(|youngest| self.unfinished.len() == 1 || is_pause(youngest));
        // A service that the last look has found may have been ended with the call.
        let has_waited_alone = is_idle && self.call.action == "start" && !had_service && !watch.has_service;
        findings.extend(
            hanging.map(|command| process(format!("this had not finished after {} s: {command}", command.age.as_secs()))),
        );
        if self.call.action == "stop" || self.said.iter().any(|line| line.to_lowercase().contains("busy")) {
            findings.extend(holders::of_mounts(&self.subject.parameters).into_iter().map(process));
        }
        let gains = watch.since.map(|since| watch.files.gains(visit, &self.subject, &self.said.concat(), since.time));
        let mut files = Vec::new();
        for (path, finding) in gains.unwrap_or_default() {
            let path = path.to_string_lossy().into_owned();
            match finding {
                Finding::Text(text) => files.push((ClueSource::File { path }, text)),
                Finding::Forbidden(party) => tracing::info!(
                    resource = self.call.resource,
                    "{} is left out of the evidence, because {party} can choose or change that path, but may not read the file",
                    one_line(&path, &self.secrets)
                ),
                Finding::Length(_) | Finding::Process { .. } | Finding::Present { .. } | Finding::Missing(_) => {}
            }
        }
        Scene { since: watch.since, processes: watch.processes.clone(), files, findings, has_waited_alone }
    }

    /// The youngest process that has been running for long at a timeout. The others usually wait for it.
    fn hanging_command(&self, watch: &Watch) -> Option<Unfinished> {
        let long = LONG.min(self.ended.time.duration_since(self.began).unwrap_or_default() / 4);
        let of_unit =
            watch.in_unit.iter().filter(|_| self.has_timed_out).map(|process| hide_in_process(&self.secrets, process.clone()));
        // The oldest process is the agent, and its subshells have the same command line.
        let agent = self.unfinished.last().map(|agent| &agent.words);
        let of_agent = self.unfinished.iter().filter(|process| Some(&process.words) != agent).cloned();
        of_agent.chain(of_unit).find(|process| process.age >= long)
    }

    /// The chosen lines of each source, cleaned and masked. A line that an earlier source has isn't repeated.
    fn by_source(&self, texts: &[(ClueSource, String)]) -> Vec<Clue> {
        let (mut clues, mut done): (Vec<Clue>, Vec<&ClueSource>) = (Vec::new(), Vec::new());
        for (source, _) in texts {
            if done.contains(&source) {
                continue;
            }
            done.push(source);
            let own = texts.iter().filter(|(own, _)| own == source).map(|(_, text)| self.secrets.printable(text));
            let mut own: Vec<String> = own.flat_map(|text| Vec::from_iter(text.lines().map(str::to_owned))).collect();
            own.retain(|line| clues.iter().all(|known| !line.contains(&known.text) && !known.text.contains(line.trim())));
            clues.extend(lines::clues(&self.printable(source), own));
        }
        clues
    }

    /// A service chooses the names of its logs, and its own name in the journal.
    fn printable(&self, source: &ClueSource) -> ClueSource {
        let name = |name: &str| one_line(name, &self.secrets).chars().take(LONGEST_NAME).collect();
        match source {
            ClueSource::File { path } => ClueSource::File { path: name(path) },
            ClueSource::Journal { writer } => ClueSource::Journal { writer: name(writer) },
            other => other.clone(),
        }
    }

    fn discarded_logs(&self) -> impl Iterator<Item = Clue> {
        let discarded = self.subject.logs().filter(|(_, path)| *path == Path::new("/dev/null"));
        discarded.map(|(name, _)| {
            Clue::new(
                ClueSource::Parameters,
                format!("the service's log is discarded, because {name} is /dev/null; set it to a file to see the cause"),
            )
        })
    }
}

/// An output without its first line, if that may have been cut off.
fn whole_lines(output: &str) -> &str {
    let is_cut = output.len() + size_of::<char>() > CallResult::MAX_OUTPUT;
    output.split_once('\n').filter(|_| is_cut).map_or(output, |(_, rest)| rest)
}

fn is_pause(process: &Unfinished) -> bool {
    let program = process.words.first().and_then(|line| line.split_whitespace().next());
    program.is_some_and(|program| Path::new(program).ends_with("sleep"))
}
