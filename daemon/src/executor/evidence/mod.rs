//! Collects the evidence on a failed call before the recovery destroys it (EXEC-35).
//!
//! A file or a process may be on a disk that hangs. So each look runs in a thread of its own, and no call waits long for one.
//! Files are read only through [`ServiceFiles`].

mod audit_log;
mod holders;
mod inquiry;
mod journal;
mod lines;
mod log_files;
mod service_processes;
mod watch;

use std::collections::HashMap;
use std::process::ExitStatus;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, SystemTime};
use std::{fmt, thread};

use futures_lite::future::Boxed;
use pengine::agent::SecretValues;
use pengine_control::Evidence;
use pengine_controller::core::{AgentCall, AgentClass, CallEnd};
use tokio::sync::oneshot;
use tokio::time::{Instant, sleep, timeout, timeout_at};

use self::inquiry::Inquiry;
use self::log_files::FolderLengths;
use self::watch::{Moment, Subject, Watch};
use super::outcome::{CallOutcome, ocf_status};
use super::service_files::ServiceFiles;
use crate::disk::EvidenceStore;

/// How long a call waits for a look. A recovery has two of these waits: before the stop, and before the start.
const PATIENCE: Duration = Duration::from_millis(20);
/// How often, and how many times, a look checks whether the one before it has ended.
const TURN: (Duration, u32) = (Duration::from_millis(2), 500);
/// When the processes of a long call are first looked at. The pauses then double.
const FIRST_LOOK: Duration = Duration::from_millis(500);
const LONGEST_PAUSE: Duration = Duration::from_secs(8);
/// For how long other operations share a measurement of the folder of logs.
const BURST: Duration = Duration::from_millis(500);

/// Sends evidence to the other nodes.
pub(crate) type Sharing = Box<dyn Fn(&Evidence) + Send + Sync>;

/// What is known about one resource. The lock is held while a thread looks at its files.
#[derive(Debug, Default)]
struct Dossier {
    watch: Mutex<Watch>,
    /// This is apart from the watch, so that the daemon's own thread never waits for a lock that a disk holds up.
    notes: Mutex<Notes>,
}

#[derive(Debug, Default)]
struct Notes {
    /// What the agent prints when all is well.
    usual: lines::Usual,
    /// The last watched process that has exited, with its name.
    exit: Option<(i32, String, Option<ExitStatus>)>,
    /// The last call was a failed monitor. Its repetitions would tell nothing new.
    is_failing: bool,
    /// The look after the last failure, and until when the next call waits for it. The cluster plans the recovery meanwhile.
    open_look: Option<(oneshot::Receiver<()>, Instant)>,
}

pub(super) struct Collector {
    node: String,
    store: Arc<EvidenceStore>,
    sharing: Option<Sharing>,
    files: Arc<ServiceFiles>,
    dossiers: Mutex<HashMap<String, Arc<Dossier>>>,
    /// The last measurement of the folder of logs.
    log_folder: Mutex<Option<FolderLengths>>,
}

impl fmt::Debug for Collector {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_struct("Collector").finish_non_exhaustive()
    }
}

impl Dossier {
    fn notes(&self) -> std::sync::MutexGuard<'_, Notes> {
        self.notes.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The watch, if it is free and has no file to measure. Then no thread is needed.
    fn without_logs(&self, subject: &Subject) -> Option<std::sync::MutexGuard<'_, Watch>> {
        self.watch.try_lock().ok().filter(|watch| !watch.has_logs(subject))
    }

    /// Works on the watch in a thread, unless an earlier look still hangs. The receiver tells when that is done.
    fn look(self: &Arc<Self>, work: impl FnOnce(&mut Watch) + Send + 'static) -> oneshot::Receiver<()> {
        let ((done, is_done), dossier) = (oneshot::channel(), Arc::clone(self));
        in_thread(move || {
            dossier.with_watch(work);
            // The call may have gone on.
            let _ = done.send(());
        });
        is_done
    }

    fn with_watch<T>(&self, work: impl FnOnce(&mut Watch) -> T) -> Option<T> {
        let pause = |_| thread::sleep(TURN.0);
        let mut attempts = (0..TURN.1).map(|attempt| self.watch.try_lock().map_err(|_| pause(attempt)));
        attempts.find_map(Result::ok).map(|mut watch| work(&mut watch))
    }
}

fn in_thread(work: impl FnOnce() + Send + 'static) {
    if let Err(error) = thread::Builder::new().name("evidence".to_owned()).spawn(work) {
        tracing::warn!("no evidence on failures can be collected: {error}");
    }
}

impl Collector {
    pub(super) fn new(node: String, sharing: Option<Sharing>, store: Arc<EvidenceStore>, files: Arc<ServiceFiles>) -> Self {
        Self { node, store, sharing, files, dossiers: Mutex::default(), log_folder: Mutex::default() }
    }

    fn dossier(&self, resource: &str) -> Arc<Dossier> {
        Arc::clone(self.dossiers.lock().unwrap_or_else(PoisonError::into_inner).entry(resource.to_owned()).or_default())
    }

    /// Runs a call, and collects the evidence if it fails. `defaults` are those of the agent's parameters.
    pub(super) async fn follow(
        self: &Arc<Self>,
        call: &AgentCall,
        unit: Option<String>,
        defaults: Vec<(String, String)>,
        secrets: &SecretValues,
        work: impl Future<Output = CallOutcome>,
    ) -> CallOutcome {
        let dossier = self.dossier(&call.resource);
        let open_look = dossier.notes().open_look.take();
        if let Some((looked, until)) = open_look {
            drop(timeout_at(until, looked).await);
        }
        let began = SystemTime::now();
        let subject = Arc::new(Subject::of(call, unit, defaults));
        let mut outcome = if call.action == "monitor" || call.agent.class == AgentClass::Stonith {
            work.await
        } else {
            let ready = self.begin(&dossier, &subject);
            // A stop waits for the end of all visits anyway.
            if call.action != "stop" {
                drop(timeout(PATIENCE, ready).await);
            }
            tokio::select! {
                outcome = work => outcome,
                never = sample(&dossier, &subject) => match never {},
            }
        };
        if has_failed(call, outcome.end, outcome.exit_status) {
            let (inquiry, looked) = Inquiry::of(call, subject, began, &outcome, secrets, &dossier);
            // Without a reason, the last line of the output is shown as one.
            if outcome.reason.is_empty() {
                dossier.notes().usual.trim(&mut outcome.output);
            }
            if let Some(inquiry) = inquiry {
                dossier.notes().open_look = Some((looked, Instant::now() + PATIENCE));
                let (collector, visit) = (Arc::clone(self), self.files.visit());
                in_thread(move || collector.keep(inquiry.carry_out(&collector.node, &dossier, visit)));
            }
        } else if outcome.end == CallEnd::Exited {
            note_success(call, &outcome, &dossier, subject, &self.files);
        }
        outcome
    }

    /// Notes how long the logs are before an operation. That goes on if nobody waits for it.
    fn begin(&self, dossier: &Arc<Dossier>, subject: &Arc<Subject>) -> Boxed<()> {
        if let Some(mut watch) = dossier.without_logs(subject) {
            let shared = self.folder_lengths(watch.since);
            watch.begin(subject, Moment::now());
            watch.files.rely_on(Some(shared.clone()));
            return Box::pin(shared.wait());
        }
        let (moment, subject, visit) = (Moment::now(), Arc::clone(subject), self.files.visit());
        let done = dossier.look(move |watch| {
            watch.begin(&subject, moment);
            watch.files.measure_all(&visit);
        });
        Box::pin(async { drop(done.await) })
    }

    /// Operations come in bursts, which share a measurement. But a resource must not get the lines of its own last operation.
    fn folder_lengths(&self, last_operation: Option<Moment>) -> FolderLengths {
        let is_fresh = |begun: SystemTime| {
            begun.elapsed().is_ok_and(|age| age < BURST) && last_operation.is_none_or(|last| last.time < begun)
        };
        let mut known = self.log_folder.lock().unwrap_or_else(PoisonError::into_inner);
        known.take_if(|known| !is_fresh(known.begun));
        known.get_or_insert_with(|| FolderLengths::measure(self.files.visit())).clone()
    }

    /// Keeps what an agent on a remote node has said in a failed call.
    #[cfg(feature = "remote")]
    pub(super) fn note_remote_result(self: &Arc<Self>, call: &AgentCall, result: &pengine_controller::core::CallResult) {
        let Some(node) = call.remote() else { return };
        let dossier = self.dossier(&format!("{} on {node}", call.resource));
        let mut notes = dossier.notes();
        if !has_failed(call, result.end, result.exit_status) {
            notes.is_failing = false;
            return notes.usual.learn(&result.output);
        }
        if std::mem::replace(&mut notes.is_failing, call.interval_ms > 0) && call.interval_ms > 0 {
            return;
        }
        let mut evidence =
            inquiry::heading(node, call, SystemTime::now() - Duration::from_millis(result.exec_ms), SystemTime::now());
        evidence.clues = lines::clues(&pengine_control::ClueSource::Agent, notes.usual.without(&result.output));
        let collector = Arc::clone(self);
        in_thread(move || collector.keep(evidence));
    }

    fn keep(&self, evidence: Evidence) {
        self.sharing.iter().for_each(|share| share(&evidence));
        if let Err(error) = self.store.keep(evidence) {
            tracing::warn!("the evidence on a failure can't be saved: {error}");
        }
    }

    /// These processes of a resource are watched for their exits.
    pub(super) fn note_processes(&self, resource: &str, processes: Vec<i32>) {
        if processes.is_empty() {
            return;
        }
        let visit = self.files.visit();
        self.dossier(resource).look(move |watch| watch.add_processes(&processes, &visit));
    }

    pub(super) fn note_exit(&self, resource: &str, process: i32, name: String, status: Option<ExitStatus>) {
        self.dossier(resource).notes().exit = Some((process, name, status));
    }
}

/// Looks at the processes of a call now and then, because they may be gone when it fails.
async fn sample(dossier: &Arc<Dossier>, subject: &Arc<Subject>) -> std::convert::Infallible {
    let mut pause = FIRST_LOOK;
    loop {
        sleep(pause).await;
        let subject = Arc::clone(subject);
        drop(dossier.look(move |watch| watch.sample(&subject)).await);
        pause = LONGEST_PAUSE.min(pause * 2);
    }
}

/// A later failure of a monitor is explained by what happens from now on.
fn note_success(call: &AgentCall, outcome: &CallOutcome, dossier: &Arc<Dossier>, subject: Arc<Subject>, files: &ServiceFiles) {
    let mut notes = dossier.notes();
    notes.usual.learn(&outcome.output);
    notes.is_failing = false;
    if outcome.exit_status != ocf_status::NOT_RUNNING && call.action != "stop" && call.agent.class != AgentClass::Stonith {
        notes.exit = None;
        if let Some(mut watch) = dossier.without_logs(&subject) {
            watch.since = Some(Moment::of_health());
            return watch.files.rely_on(None);
        }
        let (moment, visit) = (Moment::of_health(), files.visit());
        dossier.look(move |watch| watch.note_health(&subject, moment, &visit));
    }
}

/// Whether the cluster will take a result for a failure, as far as the call shows that.
fn has_failed(call: &AgentCall, end: CallEnd, exit_status: i32) -> bool {
    let may_be_stopped = call.action == "status"
        || call.action == "monitor"
            && (call.interval_ms == 0 || call.parameters.get("CRM_meta_role").is_some_and(|role| role == "Stopped"));
    match end {
        CallEnd::Cancelled => false,
        CallEnd::Exited => match exit_status {
            ocf_status::FINE => false,
            ocf_status::NOT_RUNNING => !may_be_stopped,
            ocf_status::PROMOTED | 190 | 191 => call.action != "monitor",
            _ => true,
        },
        CallEnd::TimedOut | CallEnd::NotInstalled | CallEnd::Error => true,
    }
}
