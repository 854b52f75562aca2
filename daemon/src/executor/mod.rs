//! Calls agents.
//!
//! [`Executor`] limits how many calls run at once, and how long they take. Each class of agents has a file that knows how to
//! find and call them, and what their exit statuses mean in OCF's terms. `process.rs` runs programs, usually in the `runner`.

mod agent_files;
mod agent_log;
mod alert;
mod call_limits;
mod call_record;
mod concurrency;
mod dispatch;
mod earlier_calls;
mod environment;
mod evidence;
mod examiner;
mod exits;
mod files_of_0_1_2;
mod folders;
mod health_check;
mod heartbeat;
mod job;
mod known_secrets;
mod launch;
#[cfg(feature = "remote")]
mod local_agents;
mod lsb;
mod memo_file;
mod memo_store;
mod metadata;
mod ocf;
mod outcome;
mod own_agents;
mod precedence;
mod process;
mod process_info;
mod process_tree;
mod reason;
#[cfg(test)]
mod released_calls;
mod runner;
mod secrets;
mod service;
mod service_files;
mod service_pipes;
mod settings;
mod stonith;
mod streams;
mod systemd;
mod turn;

use std::collections::{BTreeSet, HashMap};
use std::io;
use std::path::PathBuf;
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

pub(crate) use folders::boot;
use pengine::agent::SecretValues;
use pengine_controller::core::{AgentCall, CallEnd, CallId, CallResult, ProcessExit};
use pengine_node::Input;
use pengine_node::recovery::{Memo, MemoEntry, Migration};
use tokio::sync::{Mutex, mpsc, watch};
use tokio::time::sleep;

use self::agent_files::AgentFiles;
use self::agent_log::LogFolder;
pub use self::alert::AlertRunner;
use self::concurrency::ConcurrencyLimits;
use self::earlier_calls::Leftovers;
use self::evidence::Collector;
pub(crate) use self::evidence::Sharing;
pub(crate) use self::examiner::Examiner;
use self::exits::Exits;
use self::health_check::{NewChecks, RecentChanges};
use self::known_secrets::KnownSecrets;
pub(crate) use self::launch::running_program;
#[cfg(feature = "remote")]
pub(crate) use self::local_agents::{LocalAgents, tidy};
use self::memo_store::{MemoStore, REFRESH_INTERVAL};
pub(crate) use self::memo_store::{forget_memo, running_memo};
use self::metadata::MetadataCache;
pub use self::own_agents::write_own_agents;
use self::precedence::Precedence;
use self::runner::Runner;
pub(crate) use self::runner::{ARGUMENT as RUNNER_ARGUMENT, serve as run_agents};
use self::service_files::ServiceFiles;
pub(crate) use self::service_files::{ARGUMENT as READER_ARGUMENT, serve as read_service_files};
pub use self::settings::ExecutorSettings;
pub(crate) use self::stonith::why_no_fence_agent;
use self::systemd::Systemd;
use crate::disk::EvidenceStore;
use crate::inbox::Inbox;

/// Calls agents: a limited number at once, and each for a limited time. It needs a tokio runtime with I/O and time.
#[derive(Debug)]
pub struct Executor {
    context: Arc<Context>,
    /// What cancels each call. Some calls may have ended.
    cancels: HashMap<CallId, watch::Sender<bool>>,
    exits: Option<mpsc::UnboundedReceiver<ProcessExit>>,
}

/// What calls share.
#[derive(Debug)]
struct Context {
    settings: Arc<ExecutorSettings>,
    inbox: Inbox,
    agent_files: AgentFiles,
    /// The folders of agents' logs, and of the records that no memo refers to.
    logs: LogFolder,
    records: PathBuf,
    leftovers: Leftovers,
    /// None if the daemon itself is the parent of the agents.
    runner: Option<Runner>,
    /// None if no later daemon continues the calls.
    memos: Option<MemoStore>,
    exits: Exits,
    files: Arc<ServiceFiles>,
    secrets: KnownSecrets,
    recent_changes: RecentChanges,
    new_checks: NewChecks,
    /// Not set if nobody keeps the evidence on failures.
    evidence: OnceLock<Arc<Collector>>,
    limits: ConcurrencyLimits,
    precedence: Precedence,
    metadata: MetadataCache,
    systemd: Systemd,
    /// The fence devices that were started.
    devices: Mutex<BTreeSet<String>>,
    /// The last good list of each fence device, with the options that it was asked with.
    device_lists: Mutex<HashMap<String, (String, String)>>,
}

impl Executor {
    /// An executor that sends results as [`Input::CallEnded`], and meta-data of agents as [`Input::MetadataRead`].
    /// `reader` is the program that reads the files of services. Without one, none are read.
    ///
    /// # Errors
    ///
    /// The agents' state folder can't be prepared.
    pub fn new(settings: ExecutorSettings, inbox: Inbox, reader: Option<PathBuf>) -> io::Result<Self> {
        folders::prepare(&settings)?;
        Self::with_memos(settings, inbox, None, None, reader)
    }

    /// Like [`Self::new`], and returns the memo of a crashed daemon. `program` understands [`RUNNER_ARGUMENT`] and [`READER_ARGUMENT`].
    pub(crate) fn resume(
        settings: ExecutorSettings,
        inbox: Inbox,
        program: Option<PathBuf>,
        migration: Migration<'_>,
    ) -> io::Result<(Self, Option<Memo>)> {
        folders::prepare(&settings)?;
        let ((memos, memo), pipes) = (MemoStore::open(&settings, migration)?, folders::of_pipes(&settings)?);
        let runner = program.clone().map(|program| Runner::start(program, pipes));
        let executor = Self::with_memos(settings, inbox, Some(memos), runner, program)?;
        let devices = memo.as_ref().map(Memo::started_devices).transpose().map_err(io::Error::other)?;
        executor.context.devices.try_lock().map_err(io::Error::other)?.extend(devices.into_iter().flatten());
        let context = Arc::downgrade(&executor.context);
        tokio::spawn(async move {
            while context
                .upgrade()
                .inspect(|context| context.memos.iter().for_each(|memos| memos.refresh(&context.settings)))
                .is_some()
            {
                sleep(REFRESH_INTERVAL).await;
            }
        });
        Ok((executor, memo))
    }

    fn with_memos(
        settings: ExecutorSettings,
        inbox: Inbox,
        memos: Option<MemoStore>,
        runner: Option<Runner>,
        reader: Option<PathBuf>,
    ) -> io::Result<Self> {
        let leftovers = Leftovers::find(&settings)?;
        agent_log::prepare(&settings, !leftovers.is_empty() || memos.as_ref().is_some_and(MemoStore::has_calls))?;
        let (exits, hints) = Exits::new(&settings);
        let context = Context {
            exits,
            files: Arc::new(ServiceFiles::new(reader)),
            secrets: KnownSecrets::default(),
            recent_changes: RecentChanges::default(),
            new_checks: NewChecks::default(),
            evidence: OnceLock::new(),
            logs: LogFolder::new(&settings),
            records: call_record::folder(&settings),
            leftovers,
            runner,
            memos,
            limits: ConcurrencyLimits::new(settings.most_at_once),
            precedence: Precedence::default(),
            metadata: MetadataCache::default(),
            systemd: Systemd::new(settings.bus.clone(), settings.unit_additions.clone()),
            devices: Mutex::default(),
            device_lists: Mutex::default(),
            settings: Arc::new(settings),
            inbox,
            agent_files: AgentFiles::default(),
        };
        Ok(Self { context: Arc::new(context), cancels: HashMap::new(), exits: Some(hints) })
    }

    /// Takes the receiver of the exits of processes between two monitors. There is only one.
    pub fn take_exits(&mut self) -> Option<mpsc::UnboundedReceiver<ProcessExit>> {
        self.exits.take()
    }

    /// Collects the evidence on failed calls from now on. `node` is the name of this one.
    pub(crate) fn collect_evidence(&self, node: String, sharing: Option<Sharing>, store: Arc<EvidenceStore>) {
        self.context.files.prepare();
        self.context.evidence.get_or_init(|| Arc::new(Collector::new(node, sharing, store, Arc::clone(&self.context.files))));
    }

    /// Masks the secrets of this configuration in what any agent or service says, and keeps its units from starting at boot.
    pub fn note_configuration(&self, xml: String) {
        self.context.systemd.boot.note_configuration(xml.clone());
        self.context.secrets.note_configuration(xml);
    }

    /// Adds to the memo for the next daemon. It must have a call before that call is made.
    pub(crate) fn keep_memo(&self, entry: &MemoEntry) {
        self.context.memos.iter().for_each(|memos| memos.keep(entry));
    }

    pub(crate) fn wants_snapshot(&self) -> bool {
        self.context.memos.as_ref().is_some_and(MemoStore::wants_snapshot)
    }

    /// Starts a call as soon as the limits allow it. An event brings its result.
    pub fn call(&mut self, call: AgentCall) {
        let (cancel, cancelled) = watch::channel(false);
        self.cancels.retain(|_, cancel| !cancel.is_closed());
        self.cancels.insert(call.id, cancel);
        let context = Arc::clone(&self.context);
        context.exits.before(&call);
        systemd::boot::guard(&context, &call);
        context.precedence.begin(&call);
        tokio::spawn(async move {
            let result = context.handle(&call, cancelled).await;
            context.precedence.end(&call);
            context.exits.after(&context, &call, &result);
            tracing::debug!(resource = call.resource, action = call.action, ?result, "call ended");
            context.inbox.send(Input::CallEnded(call.id, result)).await;
        });
    }

    /// The way to check what this node could run.
    pub(crate) fn examiner(&self) -> Examiner {
        Examiner(Arc::clone(&self.context))
    }

    /// Cancels a call that has not ended. An event still brings its result.
    pub fn cancel(&mut self, call: CallId) {
        if let Some(cancel) = self.cancels.get(&call) {
            cancel.send_replace(true);
        }
    }

    /// Makes a call whose result the node never gets. It begins when the future is polled.
    pub(crate) fn run(&self, call: AgentCall) -> impl Future<Output = CallResult> + use<> {
        let context = Arc::clone(&self.context);
        async move {
            let (_cancel, cancelled) = watch::channel(false);
            context.handle(&call, cancelled).await
        }
    }

    /// Lets the tools of all further agents work on a copy of this CIB, because the node answers no more.
    pub(crate) fn let_tools_use(&self, xml: &str) -> io::Result<()> {
        let path = folders::of_calls(&self.context.settings).join("last-cib.xml");
        pengine_host::files::NewFile::with_mode(&path, 0o600)?.write(xml)?;
        self.context.settings.cib_file.get_or_init(|| path);
        Ok(())
    }

    /// Cancels all calls, and waits for their end.
    pub(crate) async fn cancel_all(&self) {
        for cancel in self.cancels.values() {
            cancel.send_replace(true);
        }
        for cancel in self.cancels.values() {
            cancel.closed().await;
        }
    }

    /// Waits for the end of all calls.
    pub async fn close(self) {
        self.context.precedence.close().await;
        for cancel in self.cancels.values() {
            cancel.closed().await;
        }
    }
}

impl Context {
    async fn handle(&self, call: &AgentCall, cancelled: watch::Receiver<bool>) -> CallResult {
        let (queued, earlier) = (Instant::now() + call.start_delay(), self.time_spent(call));
        let (outcome, begun) = self.take_turn(call, cancelled).await;
        if outcome.end == CallEnd::TimedOut && !outcome.unfinished.is_empty() {
            let (resource, action) = (&call.resource, &call.action);
            let unfinished: Vec<String> = outcome.unfinished.iter().map(ToString::to_string).collect();
            tracing::warn!(
                resource,
                action,
                "{action} of {resource} took too long; it was ended in the middle of: {}",
                unfinished.join(", ")
            );
        }
        let longer_ms = if outcome.end == CallEnd::TimedOut { self.metadata.longer_timeout_ms(call).await } else { None };
        CallResult {
            end: outcome.end,
            exit_status: outcome.exit_status,
            reason: reason(&call.action, longer_ms.unwrap_or(call.timeout_ms), outcome.end, outcome.reason),
            output: outcome.output,
            exec_ms: milliseconds(earlier + begun.elapsed()),
            queue_ms: milliseconds(begun.saturating_duration_since(queued)),
        }
    }
}

/// Why a call ended: the executor's reason, and what the agent said.
fn reason(action: &str, timeout_ms: u32, end: CallEnd, said: String) -> String {
    // Not each reason is an agent's output: systemd and the system have their own.
    let said = SecretValues::default().printable(&said);
    let ours = match end {
        CallEnd::TimedOut => format!("{action} timed out after {:?} and was ended", Duration::from_millis(timeout_ms.into())),
        CallEnd::Cancelled => format!("{action} was cancelled"),
        CallEnd::Exited | CallEnd::NotInstalled | CallEnd::Error => return said,
    };
    if said.is_empty() { ours } else { format!("{ours}; it had said: {said}") }
}

fn milliseconds(duration: Duration) -> u64 {
    u64::try_from(duration.as_millis()).unwrap_or(u64::MAX)
}
