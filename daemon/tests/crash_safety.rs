//! The daemon is killed again and again, at any moment. Acknowledged changes stay, services continue, and nothing runs twice.

use std::fs;
use std::thread::{self, sleep};
use std::time::Duration;

use crate::support::{Daemon, Home, cib_of, is_idle, resource};
use pengine_control::{Change, Client, ClientError, Lifetime, NodeChange, Reply, Request, ResourceChange};
use rustix::process::{Pid, Signal, kill_process};

/// How often the daemon is killed.
const ROUNDS: u64 = 200;

/// After how many rounds the daemon may run until it is idle.
const REST: u64 = 20;

const SEED: u64 = 0x5eed_0f0a_6e0d_e000;

/// A service that nobody changes.
const STEADY: &str = "steady";

/// A service that is stopped and started again and again.
const MOODY: &str = "moody";

/// An attribute that is changed again and again.
const ATTRIBUTE: &str = "number";

const OPTIONS: [&str; 2] = ["--agent-dir", concat!(env!("CARGO_MANIFEST_DIR"), "/tests/support/agents")];

/// Numbers that look random, and are the same in each run (splitmix64).
struct Random(u64);

impl Random {
    fn below(&mut self, limit: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % limit
    }
}

/// An acknowledged value, or the last one that was requested without an answer.
#[derive(Debug, Clone)]
struct Known<T> {
    acknowledged: T,
    asked: Option<T>,
}

impl<T: PartialEq + Clone + std::fmt::Debug> Known<T> {
    /// After a crash one of the two must be found. From then on it is certain.
    fn found(&mut self, value: T) {
        assert!(value == self.acknowledged || Some(&value) == self.asked.as_ref(), "{value:?} is neither of {self:?}");
        *self = Self { acknowledged: value, asked: None };
    }
}

/// What the test knows of the configuration.
struct Expected {
    number: Known<u64>,
    moody_runs: Known<bool>,
}

impl Expected {
    /// Compares this with the daemon's answer.
    fn compare(&mut self, client: &mut Client) -> Result<(), ClientError> {
        let Reply::Cib { xml, .. } = client.ask(&Request::Cib { section: Some("configuration".to_owned()) })? else {
            unreachable!()
        };
        let document = roxmltree::Document::parse(&xml).unwrap();
        let value = |name: &str| {
            let pair = document.descendants().find(|node| node.has_tag_name("nvpair") && node.attribute("name") == Some(name));
            pair.and_then(|pair| pair.attribute("value"))
        };
        self.number.found(value(ATTRIBUTE).map_or(0, |text| text.parse().unwrap()));
        self.moody_runs.found(value("target-role") != Some("Stopped"));
        Ok(())
    }

    /// Requests a change, and remembers the result.
    fn change(&mut self, client: &mut Client, random: &mut Random) -> Result<(), ClientError> {
        if random.below(2) == 0 {
            let next = self.number.acknowledged + 1;
            self.number.asked = Some(next);
            let (name, value) = (ATTRIBUTE.to_owned(), Some(next.to_string()));
            let change = NodeChange::Attribute { name, value, lifetime: Lifetime::Forever };
            ask(client, Change::Node { node: "alice".to_owned(), change })?;
            self.number.found(next);
        } else {
            let runs = !self.moody_runs.acknowledged;
            self.moody_runs.asked = Some(runs);
            let change = if runs { ResourceChange::Start } else { ResourceChange::Stop };
            ask(client, Change::Resource { resource: MOODY.to_owned(), change })?;
            self.moody_runs.found(runs);
        }
        Ok(())
    }
}

fn ask(client: &mut Client, change: Change) -> Result<(), ClientError> {
    match client.ask(&Request::Change { change, dry_run: false })? {
        Reply::Changed { .. } => Ok(()),
        reply => panic!("{reply:?}"),
    }
}

/// Makes random changes until the daemon is killed during one.
fn work_until_killed(mut daemon: Daemon<'_>, expected: &mut Expected, random: &mut Random) {
    let pid = Pid::from_raw(daemon.pid).unwrap();
    let moment = Duration::from_micros(random.below(120_000));
    let kill_later = move || {
        sleep(moment);
        kill_process(pid, Signal::KILL).unwrap();
    };
    // One in four is killed during its start.
    if random.below(4) == 0 {
        kill_later();
        daemon.wait();
        return;
    }
    let mut client = daemon.client();
    let killer = thread::spawn(kill_later);
    let work = || -> Result<(), ClientError> {
        expected.compare(&mut client)?;
        loop {
            expected.change(&mut client, random)?;
            sleep(Duration::from_micros(random.below(20_000)));
        }
    };
    let end: Result<(), ClientError> = { work }();
    // An answer may be incomplete.
    assert!(matches!(end, Err(ClientError::Broken { .. } | ClientError::NotUnderstood(_))), "{end:?}");
    killer.join().unwrap();
    daemon.wait();
}

#[test]
fn repeated_crashes_lose_no_change_and_start_nothing_twice() {
    let services = cib_of(&[STEADY, MOODY]).replace(r#"provider="pengine" type="Service""#, r#"provider="test" type="Counted""#);
    let home = Home::new(&services);
    let mut random = Random(SEED);
    let mut expected =
        Expected { number: Known { acknowledged: 0, asked: None }, moody_runs: Known { acknowledged: true, asked: None } };
    home.start(&OPTIONS).status_with_running(&[STEADY, MOODY]);
    let steady = home.process_of(STEADY);
    for round in 0..pengine_testing::sample::of(ROUNDS) {
        work_until_killed(home.start(&OPTIONS), &mut expected, &mut random);
        assert_eq!(home.processes_of(STEADY), [steady], "after round {round}");
        if round % REST == REST - 1 {
            let mut daemon = home.start(&OPTIONS);
            expected.compare(&mut daemon.client()).unwrap();
            let runs = expected.moody_runs.acknowledged;
            daemon.status_when("rest", |status| {
                let is_so = resource(status, STEADY).role == "Started" && (resource(status, MOODY).role == "Started") == runs;
                is_idle(status) && is_so
            });
            assert_eq!(home.processes_of(MOODY).len(), usize::from(runs), "after round {round}");
            daemon.crash();
        }
    }
    let starts = fs::read_to_string(home.state().join(format!("agents/rsctmp/Counted-{STEADY}.starts"))).unwrap();
    assert_eq!(starts.lines().collect::<Vec<_>>(), [steady.to_string()]);
    let mut daemon = home.start(&OPTIONS);
    daemon.status_when("rest", is_idle);
    assert!(daemon.terminate().success());
    assert_eq!((home.processes_of(STEADY), home.processes_of(MOODY)), (vec![], vec![]));
}
