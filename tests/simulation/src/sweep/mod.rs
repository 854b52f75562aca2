//! Tries each fault before each step of some short scripts, and then a second fault before each step that follows. The judge watches
//! all steps, and in the end the cluster must recover.
//!
//! A case has a name such as `move three 412:power-loss-n2~0.1 977:crash-n1`: the script, the cluster, and each fault after the number
//! of its step. `~0.1` means that the first choice after the fault has its second outcome; see [`Detour`].

mod clusters;
pub(super) mod faults;
mod run;
mod scripts;

use std::any::Any;
use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Mutex;
use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::Relaxed;
use std::thread::{available_parallelism, scope};

use clusters::{CLUSTERS, Cluster};
use faults::Fault;
use pengine_testing::sample::{is_thorough, number_in};
use run::Run;
use scripts::{SCRIPTS, Script};

use super::chance::Detour;

/// The scripts for which all pairs of faults are tried.
const WITH_ALL_PAIRS: [&str; 2] = ["change", "fencing"];
/// All pairs have too many detours, so only one in so many is tried, unless `PENGINE_DETOURS` has another number.
const DETOURS_OF_ALL_PAIRS: u64 = 20;

/// Which cases are tried.
enum Selection {
    /// One in so many: for the first fault and each further one, and for their detours.
    Share { faults: Vec<u64>, detours: u64 },
    /// The one with this name.
    Case(String),
}

impl Selection {
    /// `whole` counts with `PENGINE_SWEEP=1`. With a higher number, only one in so many of its cases does. Without the variable, `quick`
    /// counts. `PENGINE_CASE` comes before all.
    fn of(quick: &[u64], whole: &[u64], detours: u64) -> Self {
        if let Some(name) = text_in("PENGINE_CASE") {
            return Self::Case(name);
        }
        let Some(share) = share_in("PENGINE_SWEEP") else { return Self::Share { faults: quick.to_vec(), detours } };
        let mut faults = whole.to_vec();
        *faults.last_mut().unwrap() *= share;
        Self::Share { faults, detours }
    }

    /// How many faults a case has.
    fn depth(&self) -> usize {
        match self {
            Self::Share { faults, .. } => faults.len(),
            Self::Case(name) => name.matches(':').count(),
        }
    }

    /// Whether to go on with a run that has this name, and so many faults before its last one.
    fn has(&self, name: &str, earlier: usize) -> bool {
        match self {
            Self::Share { faults, .. } => is_among(name, faults[earlier]),
            Self::Case(case) => case.strip_prefix(name).is_some_and(|rest| rest.is_empty() || rest.starts_with([' ', '~'])),
        }
    }

    /// Whether to go on with a run whose name ends with a detour.
    fn has_detour(&self, name: &str) -> bool {
        match self {
            Self::Share { detours, .. } => is_among(name, *detours),
            Self::Case(_) => self.has(name, 0),
        }
    }
}

/// Whether a name belongs to a fixed sample of one in so many.
fn is_among(name: &str, share: u64) -> bool {
    let mut hasher = DefaultHasher::new();
    name.hash(&mut hasher);
    hasher.finish().is_multiple_of(share)
}

fn text_in(variable: &str) -> Option<String> {
    std::env::var_os(variable).map(|text| text.to_string_lossy().into_owned())
}

fn share_in(variable: &str) -> Option<u64> {
    let share = number_in(variable);
    assert_ne!(share, Some(0), "set {variable} to 1 for all cases, or to N for one in N");
    share
}

/// The scripts that `PENGINE_SCRIPTS` names, or else all.
fn named_scripts() -> Vec<&'static Script> {
    let Some(names) = text_in("PENGINE_SCRIPTS") else { return SCRIPTS.iter().collect() };
    let known = || SCRIPTS.each_ref().map(|script| script.name).join(", ");
    let find = |name: &str| SCRIPTS.iter().find(|script| script.name == name);
    names
        .split(',')
        .map(|name| find(name.trim()).unwrap_or_else(|| panic!("'{name}' is none of the scripts: {}", known())))
        .collect()
}

struct Sweep {
    selection: Selection,
    /// Whether a fault is tried at all.
    has_fault: fn(&Fault) -> bool,
    /// Each thread passes all first faults in the same order, and takes the next one that no other has taken.
    taken: AtomicU64,
    cases: AtomicU64,
    /// The names of the cases that have failed.
    failures: Mutex<BTreeSet<String>>,
}

impl Sweep {
    fn new(selection: Selection, has_fault: fn(&Fault) -> bool) -> Self {
        Self { selection, has_fault, taken: 0.into(), cases: 0.into(), failures: Mutex::default() }
    }

    /// Returns the number of cases, and the names of those that have failed.
    fn run(&self, plays: &[(&'static Script, Cluster)]) -> (u64, BTreeSet<String>) {
        let walk_all = || {
            let mut walk = Walk { sweep: self, passed: 0 };
            plays.iter().for_each(|&(script, cluster)| walk.play(script, cluster));
        };
        // Each thread plays the scripts, which pays only if there are many faults to share.
        let threads = if is_quick() { 1 } else { available_parallelism().map_or(1, usize::from) };
        scope(|scope| (0..threads).for_each(|_| drop(scope.spawn(walk_all))));
        let (cases, failures) = (self.cases.load(Relaxed), self.failures.lock().unwrap().clone());
        println!("{cases} cases, of which {} have failed", failures.len());
        (cases, failures)
    }

    fn note_failure(&self, name: &str, panic: &(dyn Any + Send)) {
        let reason = panic.downcast_ref::<String>().map(String::as_str).or(panic.downcast_ref::<&str>().copied());
        if self.failures.lock().unwrap().insert(name.to_owned()) {
            println!("FAILED {name}: {}", reason.and_then(|reason| reason.lines().next()).unwrap_or_default());
        }
    }
}

/// A thread's way through the scripts.
struct Walk<'s> {
    sweep: &'s Sweep,
    /// How many first faults the thread has passed.
    passed: u64,
}

impl Walk<'_> {
    /// Plays a script without a fault, and tries the selected faults on the way.
    fn play(&mut self, script: &'static Script, cluster: Cluster) {
        let name = format!("{} {}", script.name, cluster.name);
        if matches!(self.sweep.selection, Selection::Case(_)) && !self.sweep.selection.has(&name, 0) {
            return;
        }
        let outcome = catch_unwind(AssertUnwindSafe(|| {
            let mut run = Run::begin(script, cluster);
            self.follow(&mut run);
            run.recover();
        }));
        if self.sweep.selection.depth() == 0 {
            self.sweep.cases.store(1, Relaxed);
        }
        if let Err(panic) = outcome {
            self.sweep.note_failure(&name, &*panic);
        }
    }

    /// Takes the steps up to the repair, and tries further faults on the way.
    fn follow(&mut self, run: &mut Run) {
        let (goes_deeper, has_fault) = (run.faults.len() < self.sweep.selection.depth(), self.sweep.has_fault);
        while let Some((step, faults)) = run.next_step() {
            let meant = faults.iter().filter(|fault| (has_fault)(fault));
            // Before its detour, a run is the same as the one without it.
            for fault in meant.filter(|_| goes_deeper && run.world.chance.untried().is_some()) {
                if self.sweep.selection.has(&run.name_with(fault, None), run.faults.len()) && self.is_ours(run) {
                    for detour in self.try_fault(run, fault, None) {
                        if self.sweep.selection.has_detour(&run.name_with(fault, Some(detour))) {
                            self.try_fault(run, fault, Some(detour));
                        }
                    }
                }
            }
            run.take(step, !faults.is_empty());
        }
    }

    fn is_ours(&mut self, run: &Run) -> bool {
        if !run.faults.is_empty() {
            return true;
        }
        self.passed += 1;
        self.sweep.taken.compare_exchange(self.passed - 1, self.passed, Relaxed, Relaxed).is_ok()
    }

    /// Continues a copy of a run with a fault. Returns the detours that this has passed by before the repair.
    fn try_fault(&mut self, before: &Run, fault: &Fault, detour: Option<Detour>) -> Vec<Detour> {
        let (mut run, mut detours) = (before.clone(), Vec::new());
        let is_complete = before.faults.len() + 1 == self.sweep.selection.depth();
        let outcome = catch_unwind(AssertUnwindSafe(|| {
            run.strike(fault.clone(), detour);
            self.follow(&mut run);
            detours.extend(run.world.chance.untried().into_iter().flatten());
            if is_complete {
                run.recover();
            }
        }));
        if let Selection::Case(name) = &self.sweep.selection {
            if *name != run.name {
                return if outcome.is_ok() { detours } else { run.world.chance.untried().unwrap_or_default().to_vec() };
            }
            println!("{}", run.world.lines().join("\n"));
        }
        self.sweep.cases.fetch_add(is_complete.into(), Relaxed);
        if let Err(panic) = outcome {
            self.sweep.note_failure(&run.name, &*panic);
        }
        detours
    }
}

/// Whether only the small sample of `cargo test` is tried.
fn is_quick() -> bool {
    !is_thorough() && ["PENGINE_SWEEP", "PENGINE_CASE"].into_iter().all(|variable| text_in(variable).is_none())
}

/// Each script with each cluster. Even without a fault they take a while, so the small sample gives each script only one of the
/// clusters, and tries pairs of faults only in the first scripts.
fn plays(scripts: &[&'static Script], selection: &Selection) -> Vec<(&'static Script, Cluster)> {
    if !is_quick() {
        return scripts.iter().flat_map(|&script| CLUSTERS.map(|cluster| (script, cluster))).collect();
    }
    let count = if selection.depth() > 1 { CLUSTERS.len() } else { scripts.len() };
    scripts.iter().copied().zip(CLUSTERS.into_iter().cycle()).take(count).collect()
}

/// Tries the selected cases of some scripts, and fails if one of them does.
fn sweep(selection: Selection, is_meant: impl Fn(&Script) -> bool) {
    let scripts: Vec<&'static Script> = match selection {
        Selection::Case(_) => SCRIPTS.iter().collect(),
        Selection::Share { .. } => named_scripts().into_iter().filter(|script| is_meant(script)).collect(),
    };
    if scripts.is_empty() {
        return println!("skipped: the pairs of the scripts in PENGINE_SCRIPTS belong to the other test of pairs");
    }
    let sweep = Sweep::new(selection, |_| true);
    let (cases, failures) = sweep.run(&plays(&scripts, &sweep.selection));
    if let Some(name) = failures.iter().min_by_key(|name| name.matches(':').count()) {
        let profile = if text_in("PENGINE_SWEEP").is_some() { " --profile soak" } else { "" };
        panic!(
            "this prints a trace: PENGINE_CASE='{name}' cargo test{profile} -p pengine-simulation sweep::single -- --show-output"
        );
    }
    match sweep.selection {
        Selection::Case(name) => assert!(cases > 0, "there is no case '{name}'; the numbers of steps change with the code"),
        Selection::Share { .. } => assert!(cases > 0, "the sample is empty; lower PENGINE_SWEEP"),
    }
}

#[test]
fn single_faults_do_no_harm() {
    sweep(Selection::of(&[if is_quick() { 1_000 } else { 200 }], &[1], 1), |_| true);
}

#[test]
fn all_pairs_of_faults_do_no_harm_to_a_change_or_a_fencing() {
    let detours = share_in("PENGINE_DETOURS").unwrap_or(DETOURS_OF_ALL_PAIRS);
    sweep(Selection::of(&[200, 200], &[1, 1], detours), |script| WITH_ALL_PAIRS.contains(&script.name));
}

#[test]
fn sampled_pairs_of_faults_do_no_harm_to_the_other_scripts() {
    sweep(Selection::of(&[2_000, if is_quick() { 2_000 } else { 300 }], &[8, 220], 1), |script| {
        !WITH_ALL_PAIRS.contains(&script.name)
    });
}

/// REMOTE-33: the partition that fences a remote node need not be the one whose state counts afterwards.
#[test]
fn a_remote_node_is_fenced_once_in_a_split_of_all_nodes() {
    let script = SCRIPTS.iter().find(|script| script.name == "remote-stop").unwrap();
    let cluster = CLUSTERS.into_iter().find(|cluster| cluster.name == "three").unwrap();
    let all = Selection::Share { faults: vec![1], detours: 1 };
    assert_eq!(Sweep::new(all, |fault| *fault == Fault::SplitOfAll).run(&[(script, cluster)]).1, BTreeSet::new());
}

/// STON-51: wherever a node is lost that can't be fenced, nothing starts that it has, or may have been told to start.
#[test]
fn going_on_without_a_fencing_starts_nothing_twice() {
    let scripts = SCRIPTS.iter().filter(|script| script.name.starts_with("unfenceable"));
    let clusters = Vec::from_iter(CLUSTERS.into_iter().filter(|cluster| ["two", "three"].contains(&cluster.name)));
    let plays = Vec::from_iter(scripts.flat_map(|script| clusters.iter().map(move |&cluster| (script, cluster))));
    let is_loss = |fault: &Fault| matches!(fault, Fault::Kill(_) | Fault::Split(_) | Fault::PartialDelivery(_));
    let selection =
        Selection::Share { faults: vec![if is_quick() { 3 } else { 1 }], detours: if is_quick() { u64::MAX } else { 1 } };
    let (cases, failures) = Sweep::new(selection, is_loss).run(&plays);
    assert!(cases > 0 && failures.is_empty(), "{failures:?}");
}

/// STON-5: a node that never learns of its loss is down before its service starts elsewhere. A few seconds less would not do.
#[test]
fn the_wait_for_a_watchdog_is_long_enough_and_no_longer() {
    let script = SCRIPTS.iter().find(|script| script.name == "change").unwrap();
    for &cluster in CLUSTERS.iter().filter(|cluster| cluster.has_watchdogs()) {
        let failures = |watchdog_lag_ms| {
            let mut cluster = cluster;
            cluster.watchdog_lag_ms = watchdog_lag_ms;
            let all = Selection::Share { faults: vec![1], detours: 1 };
            Sweep::new(all, |fault| *fault == Fault::CorosyncHangs(1)).run(&[(script, cluster)]).1
        };
        assert_eq!(failures(0), BTreeSet::new());
        assert!(!failures(7_000).is_empty(), "{} would be safe with a wait that is 7 s shorter", cluster.name);
    }
}

/// NODE-50: the cluster goes on waiting if the next daemon crashes, too, at any step of its return.
#[test]
fn a_second_crash_during_the_return_gets_nobody_fenced() {
    let script = SCRIPTS.iter().find(|script| script.name == "host-restart").unwrap();
    let cluster = CLUSTERS.into_iter().find(|cluster| cluster.name == "qdevice").unwrap();
    let all = Selection::Share { faults: vec![1], detours: u64::MAX };
    let (cases, failures) = Sweep::new(all, |fault| *fault == Fault::Crash(1)).run(&[(script, cluster)]);
    assert!(cases > 0 && failures.is_empty(), "{failures:?}");
}
