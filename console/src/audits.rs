//! Runs audits in the background, and keeps their results.

use std::collections::HashMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::thread::available_parallelism;

use pengine::audit::{Audit, Scenario, ScenarioReport, Verdict};
use pengine::cib::ElementRef;
use pengine::{Cib, Settings};
use pengine_control::Version;

use crate::clock::now;
use crate::readiness::Questions;
use crate::session::User;

/// The newest audit of each user.
#[derive(Debug, Default)]
pub(crate) struct Audits {
    by_user: Mutex<HashMap<User, Arc<Job>>>,
    /// Only one audit runs at a time, because each keeps half of the processor cores busy.
    running: Arc<Mutex<()>>,
    /// The small audits of the overview, which try only the failures of nodes.
    pub(crate) readiness: Questions,
}

/// An audit that runs or has ended.
#[derive(Debug, Default)]
pub(crate) struct Job {
    /// When it began, in seconds since the epoch.
    pub(crate) begun: i64,
    /// The version of the CIB that it tries.
    pub(crate) version: Version,
    done: AtomicUsize,
    all: AtomicUsize,
    results: OnceLock<Results>,
}

/// What an audit has found.
#[derive(Debug)]
pub(crate) struct Results {
    pub(crate) verdict: Verdict,
    /// The services that don't run even without a failure: blocked, failed or stopped ones.
    pub(crate) idle: Vec<String>,
}

impl Audits {
    /// Begins an audit of a CIB, unless one of this user still runs.
    pub(crate) fn start(&self, user: &User, document: String, version: Version) {
        let mut jobs = self.by_user.lock().unwrap_or_else(PoisonError::into_inner);
        if jobs.get(user).is_some_and(|job| job.results().is_none()) {
            return;
        }
        let job = Arc::new(Job { begun: now(), version, ..Job::default() });
        jobs.insert(user.clone(), job.clone());
        let running = self.running.clone();
        tokio::task::spawn_blocking(move || {
            let _turn = running.lock().unwrap_or_else(PoisonError::into_inner);
            job.run(&document);
        });
    }

    pub(crate) fn newest(&self, user: &User) -> Option<Arc<Job>> {
        self.by_user.lock().unwrap_or_else(PoisonError::into_inner).get(user).cloned()
    }
}

impl Job {
    /// How many scenarios were tried, of how many.
    pub(crate) fn progress(&self) -> (usize, usize) {
        (self.done.load(Ordering::Relaxed), self.all.load(Ordering::Relaxed))
    }

    /// The results, once the audit has ended.
    pub(crate) fn results(&self) -> Option<&Results> {
        self.results.get()
    }

    fn run(&self, document: &str) {
        let Ok(cib) = Cib::parse(document) else { return };
        let audit = Audit::begin(&cib, &Settings { now: now(), ..Settings::default() });
        let scenarios = audit.scenarios(1);
        self.all.store(scenarios.len(), Ordering::Relaxed);
        let report = audit.report(self.carry_out_all(&audit, &scenarios));
        let primitives = cib.resources().into_iter().flat_map(ElementRef::descendants).filter(|at| at.name() == "primitive");
        let is_idle = |id: &&str| !report.services.iter().any(|service| service == id);
        let idle = primitives.filter_map(ElementRef::id).filter(is_idle).map(str::to_owned).collect();
        let verdict = audit.verdict(report);
        self.results.get_or_init(|| Results { verdict, idle });
    }

    /// Tries the scenarios on half of the processor cores, because the others may have services to run.
    fn carry_out_all(&self, audit: &Audit, scenarios: &[Scenario]) -> Vec<ScenarioReport> {
        let workers = available_parallelism().map_or(1, |cores| cores.get().div_ceil(2));
        let next = AtomicUsize::new(0);
        let work = || {
            let mut mine = Vec::new();
            loop {
                let at = next.fetch_add(1, Ordering::Relaxed);
                let Some(scenario) = scenarios.get(at) else { return mine };
                mine.push((at, audit.carry_out(scenario)));
                self.done.fetch_add(1, Ordering::Relaxed);
            }
        };
        let mut reports: Vec<_> = std::thread::scope(|scope| {
            let workers: Vec<_> = (0..workers).map(|_| scope.spawn(work)).collect();
            workers.into_iter().filter_map(|worker| worker.join().ok()).flatten().collect()
        });
        reports.sort_by_key(|&(at, _)| at);
        reports.into_iter().map(|(_, report)| report).collect()
    }
}
