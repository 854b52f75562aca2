//! One way through a script: its faults, the repair, and what must hold in the end.

use pengine::cib::write_xml;
use pengine_control::{Change, Lifetime, Reply, Request};
use pengine_controller::core::RequestId;
use pengine_node::disk_watch::{DISK_HANGS, DISK_PATIENCE_MS, SHORT_DISK_PATIENCE_MS};

use super::clusters::{Cluster, rules};
use super::faults::{self, Fault};
use super::scripts::{Script, Wish, mark};
use crate::chance::{Detour, Enumerated};
use crate::judge::Judge;
use crate::recovery::{LOOK_MS, RECOVERY_MS};
use crate::site::name;
use crate::steps::Step;
use crate::tools::{attribute_update, is_certain_refusal, replacement};
use crate::trace::Event;
use crate::world::World;

/// How long after the last fault people repair the cluster, in milliseconds. A node is fenced and back by then.
const UNREPAIRED_MS: u64 = 90_000;
/// A wait of so many milliseconds is a step of its own, at whose beginning faults are tried.
const LONG_WAIT_MS: u64 = 100;
/// The node at which a person asks for the change.
const ASKED: u32 = 2;

/// What has become of the script's wish.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Answer {
    /// There is none yet, or it says that the change is uncertain.
    Open(Option<RequestId>),
    Acknowledged,
    Refused,
}

#[derive(Debug, Clone)]
pub struct Run {
    /// The script, the cluster, and each fault after the number of its step.
    pub name: String,
    pub world: World,
    pub faults: Vec<Fault>,
    script: &'static Script,
    cluster: Cluster,
    answer: Answer,
    /// The place of the script's first call in [`World::all_calls`].
    first_call: usize,
    steps: u64,
    repairs_at: u64,
    /// Something has happened since the last long wait.
    has_news: bool,
}

impl Run {
    pub fn begin(script: &'static Script, cluster: Cluster) -> Self {
        let mut world = cluster.site(script).off(&cluster.configuration(script, script.lines));
        let name = format!("{} {}", script.name, cluster.name);
        (world.chance, world.title) = (Box::new(Enumerated::default()), name.clone());
        (script.prepare)(&mut world);
        world.judge = Some(Judge::new(rules(script)));
        world.record(0, Event::Note(format!("the script {} begins", script.name)));
        (script.begin)(&mut world);
        let (answer, first_call, repairs_at) = (Answer::Open(None), world.all_calls.len(), world.now + UNREPAIRED_MS);
        let mut run =
            Self { name, world, faults: Vec::new(), script, cluster, answer, first_call, steps: 0, repairs_at, has_news: true };
        run.ask();
        run
    }

    /// The next step before the repair, and the faults to try before it.
    pub fn next_step(&self) -> Option<(Step, Vec<Fault>)> {
        let step = self.world.next_step(self.repairs_at)?;
        Some((
            step,
            if self.is_long(step) && self.has_news { faults::anywhere(&self.world) } else { faults::before(&self.world, step) },
        ))
    }

    fn is_long(&self, step: Step) -> bool {
        matches!(step, Step::Wait(until_ms) if until_ms >= self.world.now + LONG_WAIT_MS)
    }

    pub fn take(&mut self, step: Step, is_news: bool) {
        self.has_news = !self.is_long(step) && (self.has_news || is_news);
        self.steps += 1;
        self.world.take(step);
        self.read_answer();
    }

    /// The name that the run would have with one more fault.
    pub fn name_with(&self, fault: &Fault, detour: Option<Detour>) -> String {
        let detour = detour.map(|Detour { choice, outcome }| format!("~{choice}.{outcome}")).unwrap_or_default();
        format!("{} {}:{fault}{detour}", self.name, self.steps)
    }

    pub fn strike(&mut self, fault: Fault, detour: Option<Detour>) {
        self.name = self.name_with(&fault, detour);
        self.world.chance = Box::new(Enumerated::taking(detour));
        self.world.record(0, Event::Note(format!("the fault {fault} strikes before step {}", self.steps)));
        fault.strike(&mut self.world);
        self.faults.push(fault);
        (self.repairs_at, self.has_news) = (self.world.now + UNREPAIRED_MS, false);
    }

    fn change(&self) -> Option<Change> {
        Some(match self.script.wish? {
            Wish::Change(change, _) => change(),
            Wish::Lines(lines, _) => replacement(&self.cluster.configuration(self.script, lines)),
        })
    }

    fn ask(&mut self) {
        if let Some(change) = self.change() {
            self.world.record(ASKED, Event::Note("is asked for the change".to_owned()));
            self.answer = Answer::Open(Some(self.world.request_change(ASKED, change, false)));
        }
    }

    /// Whether a configuration has the script's change.
    fn has_change(&self, configuration: &str) -> bool {
        match self.script.wish {
            Some(Wish::Change(_, text)) => configuration.contains(text),
            Some(Wish::Lines(lines, text)) => {
                configuration.contains(text) == lines.iter().any(|line| line.contains(text.trim_matches('"')))
            }
            None => true,
        }
    }

    fn read_answer(&mut self) {
        let Answer::Open(Some(request)) = self.answer else { return };
        let Some(reply) = self.world.reply(ASKED, request) else { return };
        self.answer = match reply {
            Reply::Changed { .. } => Answer::Acknowledged,
            reply if is_certain_refusal(reply) => Answer::Refused,
            _ => Answer::Open(None),
        };
        self.world.record(ASKED, Event::Note(format!("answers {reply:?}")));
        if self.answer == Answer::Acknowledged {
            self.check_copies();
        }
    }

    /// An acknowledged change is on most disks, or on half of them if the others are full or hang, or their nodes are away.
    fn check_copies(&self) {
        let world = &self.world;
        let (saved, unsaved): (Vec<u32>, Vec<u32>) =
            world.nodes().partition(|&node| self.has_change(&world.machine(node).disk.configuration));
        let term = |node: u32| world.daemon(node).and_then(|daemon| daemon.node.term());
        let could_save = |&node: &u32| term(node) == term(ASKED) && world.machine(node).disk.works();
        let is_enough = saved.len() > unsaved.len() || (saved.len() == unsaved.len() && !unsaved.iter().any(could_save));
        assert!(is_enough, "NODE-20: a change is acknowledged that only the disks of {saved:?} have");
    }

    /// Asks for a change on each side of what the faults have left. Returns the attributes whose changes were acknowledged.
    fn make_late_changes(&mut self) -> Vec<String> {
        let world = &mut self.world;
        if world.is_whole().is_ok() {
            return Vec::new();
        }
        let ask = |node| {
            let name = format!("late-{node}");
            (node, world.request_change(node, mark(&name), false), name)
        };
        let asked: Vec<_> = (1..=self.cluster.site(self.script).nodes).map(ask).collect();
        world.run_for(1_000);
        let is_acknowledged = |node, request| matches!(world.reply(node, request), Some(Reply::Changed { .. }));
        asked.into_iter().filter(|&(node, request, _)| is_acknowledged(node, request)).map(|(.., name)| name).collect()
    }

    /// Nobody waits long for disks that hang, and the status names them (NODE-60).
    fn check_hanging_disks(&mut self) {
        let world = &mut self.world;
        let hanging: Vec<u32> = world.nodes().filter(|&node| world.machine(node).disk.hangs).collect();
        if hanging.is_empty() || hanging.len() < self.faults.len() || world.is_whole().is_err() {
            return;
        }
        let update = attribute_update("master-other", Some("1"), Lifetime::Forever, false, None);
        let (of_person, of_agent) =
            (world.request_change(ASKED, mark("patient"), false), world.request(ASKED, Request::Agent(update)));
        world.run_for(3 * SHORT_DISK_PATIENCE_MS);
        assert!(matches!(world.reply(ASKED, of_agent), Some(Reply::Agent(_))), "NODE-60: an agent waits for a disk");
        world.run_for(DISK_PATIENCE_MS);
        assert!(world.reply(ASKED, of_person).is_some(), "NODE-60: a person waits for a disk");
        let problems = world.health(ASKED).problems;
        let named = problems.iter().filter(|problem| problem.cause == DISK_HANGS).count();
        assert_eq!(named, hanging.len(), "NODE-60: the status doesn't name each disk that hangs: {problems:?}");
    }

    /// Repairs the cluster, and fails unless it recovers. People repeat a change that was not acknowledged.
    pub fn recover(&mut self) {
        let recovers_alone = self.faults.is_empty() && !self.script.needs_repair;
        for service in self.script.services.iter().map(|service| service.id()).filter(|_| recovers_alone) {
            assert!(!self.world.active(service).is_empty(), "{service} doesn't recover without a repair");
        }
        self.check_hanging_disks();
        let mut marks = self.make_late_changes();
        self.world.repair();
        let end_ms = self.world.now + RECOVERY_MS;
        loop {
            let first_call = self.world.look_after();
            self.read_answer();
            let whole = self.world.is_whole();
            for mark in marks.extract_if(.., |_| whole.is_ok()) {
                assert!(self.world.permanent_attribute(1, &mark).is_some(), "NODE-20: {mark} was acknowledged, and is lost");
            }
            let granted = whole.and_then(|()| self.insist());
            match granted.and_then(|()| self.world.is_at_rest(self.script.services, first_call, 1)) {
                Ok(()) => break,
                Err(reason) => assert!(self.world.now < end_ms, "the cluster doesn't recover: {reason}"),
            }
        }
        self.world.judge_rest();
        self.check_interruptions();
    }

    /// Checks that the answer to the wish was true. Fails if the change had to be repeated.
    fn insist(&mut self) -> Result<(), String> {
        let configuration = self.world.document(1).root().child("configuration").map(write_xml).unwrap();
        let is_made = self.has_change(&configuration);
        assert!(is_made || self.answer != Answer::Acknowledged, "NODE-20: the change was acknowledged, and is lost");
        assert!(!is_made || self.answer != Answer::Refused, "NODE-20: the change was refused, and is in effect");
        if is_made {
            return Ok(());
        }
        self.ask();
        let Answer::Open(Some(request)) = self.answer else { unreachable!("there is a wish") };
        self.world.run_while(LOOK_MS, |world| world.reply(ASKED, request).is_none());
        self.read_answer();
        Err("the change is not made".to_owned())
    }

    /// Unless the faults were more than a crash of daemons, only the script itself may have stopped, demoted or fenced anything.
    fn check_interruptions(&self) {
        let is_harmless = self.faults.len() < 2 && self.faults.iter().all(Fault::is_crash);
        let Some(expected) = self.script.interruptions.filter(|_| is_harmless) else { return };
        let calls = self.world.all_calls[self.first_call..].iter().filter(|call| !call.is_of_device && !call.is_of_connection);
        let calls = calls.filter(|call| matches!(call.action.as_str(), "stop" | "demote" | "migrate_to"));
        let calls = calls.map(|call| format!("{} of {} on {}", call.action, call.resource, name(call.node)));
        let fencings = self.world.fenced().into_iter().map(|node| format!("fencing of {}", name(node)));
        let mut all: Vec<String> = calls.chain(fencings).collect();
        all.sort();
        assert!(all == expected, "NODE-50: services are interrupted by {all:?}");
    }
}
