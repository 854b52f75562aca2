//! An audit, a scenario, a dry run and the practice cluster have the same agents, so they must come to the same end.
#![allow(clippy::unwrap_used, clippy::panic)]

use pengine::audit::{Audit, End};
use pengine::config::Config;
use pengine_control::{Aim, NodeChange, StepKind};
use pengine_controller::core::{Address, Answer, Ask, Call, Mode};
use pengine_controller::scenario::{self, Files, Question, Verdict};
use pengine_testing::plots::{LARGE, Plot};
use pengine_testing::sample;

use super::*;

/// How many clusters there are, unless `PENGINE_OUTCOMES` says another number. `PENGINE_SEED` chooses one cluster.
const CLUSTERS: u64 = 60;
const BEGIN: Now = Now { monotonic_ms: 0, epoch_s: 1_767_614_400 };

/// A cluster doesn't come to rest. This has its log.
struct Restless(String);

struct Run {
    cluster: PracticeCluster,
    now: Now,
    /// What has happened and what was forecast, for the message of a failure.
    log: Vec<String>,
    /// The nodes where the database has been promoted.
    primaries: BTreeSet<String>,
}

impl Run {
    /// Goes on for at most so many moments at which something happens.
    fn advance(&mut self, moments: usize) {
        for _ in 0..moments {
            self.cluster.tick(self.now);
            let begun = self.cluster.running.iter().filter(|((end_ms, _), job)| {
                u128::from(end_ms - self.now.monotonic_ms) == duration(job).as_millis() && job.action() != "monitor"
            });
            self.log.extend(begun.map(|(_, job)| format!("{} ms: {}", self.now.monotonic_ms, job.work())));
            let promoted = self.cluster.agents.instances("db").filter(|(_, found)| **found == Outcome::Promoted);
            self.primaries.extend(promoted.map(|((_, node), _)| node.clone()));
            let Some(next_ms) = self.cluster.deadline().filter(|_| !self.cluster.is_settled()) else { return };
            let monotonic_ms = next_ms.max(self.now.monotonic_ms);
            self.now = Now { monotonic_ms, epoch_s: BEGIN.epoch_s + i64::try_from(monotonic_ms / 1000).unwrap() };
        }
    }

    fn settle(&mut self) -> Result<(), Restless> {
        self.advance(500);
        self.cluster.is_settled().then_some(()).ok_or_else(|| Restless(self.log.join("\n")))
    }

    /// The nodes where pgsql has kept the lock of a primary. No CIB shows that.
    fn former_primaries(&self) -> Vec<String> {
        let places = self.cluster.places();
        let is_former = |node: &&String| places["db"].get(*node) != Some(&true) && self.log[0].contains("pgsql");
        self.primaries.iter().filter(is_former).cloned().collect()
    }

    /// What a dry run and an audit of a snapshot have got wrong about the present state. They can't know about `hidden` locks.
    fn differences(&self, what: &str, mut forecast: Places, (snapshot, at): &(Cib, Now), hidden: &[String]) -> Vec<String> {
        let (end, status) = (self.cluster.places(), self.cluster.controller.status());
        let is_refused =
            |node: &String| !end["db"].contains_key(node) && status.nodes.iter().any(|own| own.name == *node && !own.standby);
        if hidden.iter().any(is_refused) {
            return Vec::new();
        }
        forecast.retain(|service, nodes| end.get(service) != Some(nodes));
        let of_dry_run = (!forecast.is_empty()).then(|| format!("the dry run: {forecast:?}"));
        let of_audit = audit_differences(snapshot, &end, *at).into_iter().map(|text| format!("the audit: {text}"));
        of_dry_run
            .into_iter()
            .chain(of_audit)
            .map(|text| format!("{}\n'{what}', {text}\n  instead of {end:?}", self.log.join("\n")))
            .collect()
    }

    fn ask(&mut self, call: Call) -> Answer {
        while self.cluster.poll_message().is_some() {}
        self.cluster.controller.call(time(self.now), Address::of(RequestId(1)), call);
        let mut messages = std::iter::from_fn(|| self.cluster.poll_message());
        messages.find_map(|message| if let Message::Answer(_, answer) = message { Some(*answer) } else { None }).unwrap()
    }

    /// The places after the operations that are under way, and after the actions of a dry run.
    fn forecast(&mut self, call: Call) -> Option<Places> {
        let forecast = match self.ask(call) {
            Answer::Forecast { forecast, .. } | Answer::Document { forecast: Some(forecast), .. } => forecast,
            Answer::Refused(_) => return None,
            other => panic!("{other:?}"),
        };
        self.log.push(format!("forecast: {}", Vec::from_iter(forecast.actions.iter().map(ToString::to_string)).join(", ")));
        let begun = self.cluster.controller.open_jobs().filter_map(|job| {
            let kind = match job.work() {
                Work::Start { .. } => StepKind::Start,
                Work::Stop { .. } => StepKind::Stop,
                Work::Promote { .. } => StepKind::Promote,
                Work::Demote { .. } => StepKind::Demote,
                _ => return None,
            };
            let is_refused = kind == StepKind::Start && self.cluster.agents.clone().act(job) != Outcome::Done;
            (!is_refused).then(|| (kind, base_name(job.work().resource().unwrap()).to_owned(), job.work().node().to_owned()))
        });
        let planned = forecast.actions.iter().filter_map(|step| Some((step.action, step.resource.clone()?, step.node.clone())));
        let mut places = self.cluster.places();
        for (kind, service, node) in begun.chain(planned).filter(|(_, service, _)| is_service(service)) {
            let nodes = places.get_mut(&service).unwrap();
            match kind {
                StepKind::Stop => nodes.remove(&node),
                kind => nodes.insert(node, kind == StepKind::Promote),
            };
        }
        Some(places)
    }

    fn snapshot(&self) -> Cib {
        Cib::parse(self.cluster.controller.cib().to_xml()).unwrap()
    }
}

fn is_service(name: &str) -> bool {
    !name.starts_with("fence")
}

fn expectations(places: &Places) -> Vec<String> {
    let of_service = |(service, nodes): (&String, &BTreeMap<String, bool>)| {
        let names = |only_primaries: bool| {
            let nodes = nodes.iter().filter(|(_, is_promoted)| **is_promoted || !only_primaries);
            nodes.map(|(node, _)| node.as_str()).collect::<Vec<_>>().join(" ")
        };
        let place = if nodes.is_empty() { format!("{service} stopped") } else { format!("{service} on {}", names(false)) };
        let role = if names(true).is_empty() { "db not promoted".to_owned() } else { format!("db promoted on {}", names(true)) };
        [place].into_iter().chain((service == "db").then_some(role))
    };
    places.iter().flat_map(of_service).collect()
}

struct OneFile(Cib);

impl Files for OneFile {
    fn cluster(&self, _: &str) -> Result<Cib, String> {
        Ok(self.0.clone())
    }

    fn commands(&self, name: &str) -> Result<String, String> {
        Err(format!("there is no {name}"))
    }
}

/// What an audit of a snapshot gets wrong about the end. `explain --expect` shows where its services are then.
fn audit_differences(snapshot: &Cib, end: &Places, now: Now) -> Vec<String> {
    let settings = pengine::Settings { now: now.epoch_s, ..pengine::Settings::default() };
    let report = Audit::begin(snapshot, &settings).report(Vec::new());
    let running: Vec<&String> = end.iter().filter(|(_, nodes)| !nodes.is_empty()).map(|(service, _)| service).collect();
    if report.start != End::Settled || !report.services.iter().filter(|service| is_service(service)).eq(running) {
        return vec![format!("{:?} with {:?}", report.start, report.services)];
    }
    let question = expectations(end).iter().fold(Question::default(), |question, text| question.expect(text));
    question.answer(snapshot, &settings).unwrap().expectations.into_iter().filter_map(|judged| judged.instead).collect()
}

/// A random cluster, and what is done to it after its first start. Each change has its line in a scenario.
struct Story {
    text: String,
    config: Config,
    changes: [(String, Change); 2],
}

impl Story {
    /// A standby, and then its end or a restart of the database. None if the random constraints contradict each other.
    fn of(seed: u64, chance: &mut fastrand::Rng) -> Option<Self> {
        let plot = Plot::of(seed);
        let text = if chance.bool() { plot.text.replace("ocf:x:database", "ocf:heartbeat:pgsql") } else { plot.text };
        let config = Config::from_crm(&text).ok().filter(|_| plot.nodes.len() < LARGE)?;
        let node = plot.nodes[chance.usize(..plot.nodes.len())];
        let standby = |on| Change::Node { node: node.to_owned(), change: NodeChange::Standby { on } };
        let last = match text.contains("clone dbs") && chance.bool() {
            true => ("restart dbs".to_owned(), Change::Resource { resource: "dbs".to_owned(), change: ResourceChange::Restart }),
            false => (format!("online {node}"), standby(false)),
        };
        Some(Self { changes: [(format!("standby {node}"), standby(true)), last], text, config })
    }

    fn begin(&self) -> Run {
        let cluster = PracticeCluster::new(self.config.cib(), BEGIN).unwrap();
        Run { cluster, now: BEGIN, log: vec![self.text.clone()], primaries: BTreeSet::new() }
    }

    /// Compares the practice cluster with dry runs and a scenario.
    fn compare_at_rest(&self, found: &mut Vec<String>) -> Result<(), Restless> {
        let mut run = self.begin();
        let lines =
            |run: &Run| expectations(&run.cluster.places()).iter().map(|text| format!("expect {text}\n")).collect::<String>();
        run.settle()?;
        let mut script = format!("cluster random\n{}", lines(&run));
        for (line, change) in &self.changes {
            let call = Call::of(Ask::Change(change.clone()));
            let Some(forecast) = run.forecast(Call { mode: Mode::Try(Aim::default()), ..call.clone() }) else { break };
            let hidden = run.former_primaries();
            run.ask(call);
            let snapshot = (run.snapshot(), run.now);
            run.settle()?;
            found.extend(run.differences(line, forecast, &snapshot, &hidden));
            script += &format!("{line}\n{}", lines(&run));
        }
        let verdict = scenario::run(&script, &OneFile(self.config.cib().clone()));
        found.extend((verdict != Verdict::Passed).then(|| format!("{}\nthe scenario: {verdict:?}", run.log.join("\n"))));
        Ok(())
    }

    /// The same from a moment in the middle of a transition. A CIB doesn't show the rest of its plan, so that is interrupted.
    fn compare_under_way(&self, chance: &mut fastrand::Rng, found: &mut Vec<String>) -> Result<(), Restless> {
        let mut run = self.begin();
        for (_, change) in self.changes.iter().take(chance.usize(..=self.changes.len())) {
            run.settle()?;
            run.ask(Call::of(Ask::Change(change.clone())));
        }
        run.advance(chance.usize(1..10));
        // A daemon knows the values that it still dampens, but the controller of these agents doesn't.
        run.cluster.agents.take_dampened().into_iter().for_each(|update| run.cluster.tell(run.now, update));
        let node = run.cluster.online.first().unwrap().clone();
        run.cluster.tell(run.now, Event::Attribute { node, name: "interruption".to_owned(), value: Some("1".to_owned()) });
        let (snapshot, hidden) = ((run.snapshot(), run.now), run.former_primaries());
        let forecast = run.forecast(Call::of(Ask::Outcome { changes: Vec::new(), with_forecast: true })).unwrap();
        run.settle()?;
        found.extend(run.differences("under way", forecast, &snapshot, &hidden));
        Ok(())
    }
}

/// None if the seed has no story.
fn differences(seed: u64) -> Option<Vec<String>> {
    let mut chance = fastrand::Rng::with_seed(seed);
    let story = Story::of(seed, &mut chance)?;
    let mut found = Vec::new();
    let end = story.compare_at_rest(&mut found).and_then(|()| story.compare_under_way(&mut chance, &mut found));
    found.extend(end.err().map(|Restless(log)| format!("{log}\nit never comes to rest")));
    Some(found.into_iter().take(1).map(|text| format!("seed {seed}\n{text}")).collect())
}

#[test]
fn all_simulations_come_to_the_same_end() {
    let clusters = usize::try_from(sample::count("PENGINE_OUTCOMES", CLUSTERS)).unwrap();
    let seeds = sample::number_in("PENGINE_SEED").map_or(0..u64::MAX, |seed| seed..seed + 1);
    let half = |parity: u64| seeds.clone().filter(|seed| seed % 2 == parity).filter_map(differences).take(clusters / 2).collect();
    let results: Vec<Vec<String>> = std::thread::scope(|scope| {
        let odd = scope.spawn(|| half(1));
        [half(0), odd.join().unwrap()].map(|found: Vec<Vec<String>>| found).concat()
    });
    let failed: Vec<String> = results.iter().filter(|found| !found.is_empty()).map(|found| found.join("\n")).collect();
    assert!(failed.is_empty(), "{}\n\n{} of {} clusters differ", failed.join("\n\n"), failed.len(), results.len());
}
