//! Four judges compare the real outputs of the commands with each other, and with what a practice cluster does.
//!
//! `PENGINE_ANSWERS` is the number of random clusters, and `PENGINE_CASE` chooses clusters by their names, with commas between them.

mod aftermath;
mod embedder;
mod live;
mod predictions;
mod reading;
mod remedies;
mod sources;
mod spellings;
mod subjects;

use std::collections::BTreeSet;
use std::fmt::Debug;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Mutex;

use pengine_testing::{needs, sample};

use live::{Live, Program};
use subjects::Subject;

/// Why a cluster can't be judged any further.
type LeftOut = &'static str;

/// The disagreements about one cluster.
#[derive(Default)]
struct Findings(Vec<String>);

impl Findings {
    fn require(&mut self, holds: bool, who: &str, details: impl FnOnce() -> String) {
        self.0.extend((!holds).then(|| format!("[{who}] {}", details())));
    }

    fn compare<T: PartialEq + Debug>(&mut self, who: &str, said: &T, expected: &T) {
        self.require(said == expected, who, || format!("{said:?}\n  instead of {expected:?}"));
    }
}

fn judge(subject: &Subject, found: &mut Findings) -> Result<(), LeftOut> {
    let mut chance = fastrand::Rng::with_seed(subject.seed);
    spellings::judge(subject, &mut chance, found);
    let live = Live::start(subject)?;
    let story = predictions::judge(subject, &live, &mut chance, found)?;
    aftermath::judge(subject, &live, &story, found);
    sources::judge(&live, &story, &mut chance, found);
    remedies::judge(subject, &live, &story, &mut chance, found)
}

fn judge_all(subjects: impl Iterator<Item = Subject> + Send) {
    Program::require();
    let chosen = std::env::var("PENGINE_CASE").ok();
    let queue = Mutex::new(
        subjects.filter(|subject| chosen.as_ref().is_none_or(|names| names.split(',').any(|name| name == subject.name))),
    );
    let work = || {
        let results = std::iter::from_fn(|| queue.lock().unwrap().next()).map(|subject| {
            let mut found = Findings::default();
            let result = catch_unwind(AssertUnwindSafe(|| judge(&subject, &mut found)));
            found.require(result.is_ok(), "unreadable", || "see the message above".to_owned());
            let left_out = result.ok().and_then(Result::err);
            left_out.iter().for_each(|reason| println!("{} is left out, because {reason}", subject.name));
            found.0.iter().for_each(|finding| println!("PENGINE_CASE={} {finding}", subject.name));
            (found.0.len(), left_out.is_some())
        });
        Vec::from_iter(results)
    };
    let results = std::thread::scope(|scope| [(); 3].map(|()| scope.spawn(work)).map(|thread| thread.join().unwrap()).concat());
    let disagreements: usize = results.iter().map(|(count, _)| count).sum();
    let left_out = results.iter().filter(|(_, is_left_out)| *is_left_out).count();
    println!("{} clusters, {left_out} left out, {disagreements} disagreements", results.len());
    assert_eq!(disagreements, 0);
    assert!(left_out <= 2 + results.len() / 10, "too many clusters are left out");
}

#[test]
fn of_fixtures_and_questions() {
    let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let folders = ["fixtures", "pengine/tests/questions", "pengine/tests/files"].map(|folder| root.join(folder));
    judge_all(folders.iter().flat_map(|folder| Subject::in_folder(folder)).step_by(sample::step()));
}

#[test]
fn of_recorded_questions() {
    judge_all(Subject::in_folder(&needs::recorded_with("PENGINE_QUESTIONS", "cases/questions", ".")));
}

#[test]
fn of_a_cluster_with_watchdogs() {
    let text = "node a\nnode b\nnode c\nprimitive web ocf:heartbeat:Dummy op monitor interval=10s\n\
                property have-watchdog=true stonith-watchdog-timeout=10";
    let cib = pengine::Cib::parse(pengine::crm_language::parse(text).unwrap().0.to_xml()).unwrap();
    judge_all((0..6).map(|seed| Subject { name: format!("watchdogs-{seed}"), seed, cib: cib.clone() }));
}

/// Only the order in which the scheduler places the services decides their nodes, and that changes when a node is fenced.
#[test]
fn of_clusters_with_ties() {
    let subject = |seed| {
        let mut chance = fastrand::Rng::with_seed(seed);
        let mut text =
            "node a\nnode b\nnode c\nnode d\nprimitive fence stonith:fence_x params pcmk_host_list=a,b,c,d\n".to_owned();
        text += &format!("rsc_defaults resource-stickiness={}\n", chance.choice([0, 1, 100]).unwrap());
        for number in 0..chance.u8(4..10) {
            let on_fail = chance.choice(["fence", "fence", "standby"]).unwrap();
            text += &format!("primitive job{number} ocf:x:service op monitor interval=10s on-fail={on_fail}\n");
        }
        let extras = [
            "group pair job0 job1\n",
            "location home job2 50: b\n",
            "colocation apart -100: job3 job0\n",
            "order later Mandatory: job2 job3\n",
            "primitive disk ocf:x:service op monitor interval=10s on-fail=fence\nclone disks disk\n",
        ];
        text.extend(extras.into_iter().filter(|_| chance.bool()));
        let cib = pengine::Cib::parse(pengine::crm_language::parse(&text).unwrap().0.to_xml()).unwrap();
        Subject { name: format!("ties-{seed}"), seed, cib }
    };
    // In the last three, the fenced node leaves in the middle of a restart on another node (NODE-102).
    judge_all((0..sample::count("PENGINE_ANSWERS", 8)).chain([69, 82, 94]).collect::<BTreeSet<_>>().into_iter().map(subject));
}

#[test]
fn of_random_clusters() {
    let first = sample::number_in("PENGINE_SEED").unwrap_or(0);
    judge_all((first..).filter_map(Subject::random).take(sample::count("PENGINE_ANSWERS", 32).try_into().unwrap()));
}

/// In 4583, a resource without needs can run only if its group takes the room of another one. In 7013, a failed instance has room that
/// a group is waiting for. In 7221, a fence device has to stop on a node that can't be fenced.
#[test]
fn of_rare_clusters() {
    judge_all([4583, 7013, 7221].into_iter().map(|seed| Subject::random(seed).unwrap()));
}
