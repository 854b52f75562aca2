//! Starts the daemon: creates its parts, runs the event loop, and closes the parts.

use std::ffi::OsString;
use std::io::{self, Write as _};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Arc;
use std::time::Duration;

use clap::{CommandFactory, Parser};
use pengine::history::LogEntry;
use pengine::{Cib, CibError};
use pengine_control::{Version, exit_status};
use pengine_host::agents::{AgentCatalog, PrivateParameters};
#[cfg(feature = "corosync")]
use tokio::sync::watch;
use tokio::sync::{mpsc, oneshot};
use tokio::task::JoinHandle;
use tracing::{error, info, warn};

use crate::alerts::Alert;
use crate::cli::{Cli, Options, ProcessContext, UsageError};
#[cfg(feature = "corosync")]
use crate::cluster;
use crate::core::{AgentCall, Attributes, Banishment, CallId, Member, Settings, Successions, Tickets, TransitionInput};
#[cfg(feature = "corosync")]
use crate::core::{CorosyncState, StartState};
use crate::disk::{
    self, ActionLogWriter, Archive, CibFile, Disk, EvidenceStore, InstanceStore, Lock, PacemakerFile, RuntimeChange, RuntimeFile,
    RuntimeWriter, Store,
};
use crate::event_loop::{Clock, EffectHandler, EventLoop, Exit};
use crate::executor::{AlertRunner, Executor, ExecutorSettings, Sharing, forget_memo, running_program};
use crate::helpers;
use crate::inbox::Inbox;
use crate::membership::{self, InputSource, Standalone};
#[cfg(feature = "corosync")]
use crate::membership::{Corosync, CorosyncError};
use crate::memory;
use crate::mode::{COROSYNC, Mode, ModeError};
use crate::node::{Glance, Glances, MemoEntry, Node, Reliability, SbdDisks};
use crate::observability::{
    IncidentRecords, IncidentReporter, Logging, Metrics, Notifier, Reloader, Signals, Watchdog, WatchdogError,
};
use crate::open_files;
use crate::other_manager;
use crate::preflight;
use crate::release::{self, RunningInstances};
use crate::sbd::Sbd;
use crate::server::{Ending, PacemakerSockets, SbdLink, Server};
use crate::standalone::StandaloneNode;
use crate::term::LastTerm;
use crate::usage;
use crate::worker::InstanceChange;

/// The variable that says in which state the node joins (NODE-38).
#[cfg(feature = "corosync")]
const START_STATE: &str = "PCMK_node_start_state";

/// The exit status after which the service manager must not start the daemon again.
const STAY_AWAY: u8 = 100;

/// How long sbd may take to ask about the node. After a graceful shutdown it tries every five seconds.
const SBD_TIME: Duration = Duration::from_secs(30);

/// Why the daemon can't start.
#[derive(Debug, thiserror::Error)]
enum StartError {
    #[error(transparent)]
    Usage(#[from] UsageError),
    #[error(transparent)]
    Mode(#[from] ModeError),
    #[error(transparent)]
    Pacemaker(#[from] other_manager::OtherManagerError),
    #[error(transparent)]
    Lock(#[from] disk::LockError),
    #[error(transparent)]
    Store(#[from] disk::StoreError),
    #[error(transparent)]
    Configuration(#[from] disk::ConfigurationError),
    #[error("the saved configuration can't be used: {0}")]
    Cib(#[from] CibError),
    #[error(transparent)]
    Watchdog(#[from] WatchdogError),
    #[error(transparent)]
    Server(#[from] crate::server::ServerError),
    #[cfg(feature = "corosync")]
    #[error(transparent)]
    Corosync(#[from] CorosyncError),
    #[cfg(feature = "corosync")]
    #[error("{START_STATE} is '{0}'; set it to standby, online or default")]
    StartState(String),
    #[error(
        "sbd runs without disks, but hasn't asked whether this node is healthy, so it would never reset it. Check \
         'journalctl --unit sbd', and restart corosync, which restarts sbd"
    )]
    SilentSbd,
    #[error("{what}: {source}")]
    Io { what: &'static str, source: io::Error },
}

impl StartError {
    /// Adds what the daemon wanted to do to the system's error.
    fn io(what: &'static str) -> impl FnOnce(io::Error) -> Self {
        move |source| Self::Io { what, source }
    }

    fn exit_status(&self) -> u8 {
        match self {
            // Corosync may be configured later, so the service manager may try again. That doesn't help a program without
            // corosync.
            Self::Usage(_) | Self::Mode(ModeError::NoCluster) => exit_status::USAGE,
            _ => exit_status::FAILED,
        }
    }
}

/// Runs the daemon with a command line.
#[must_use]
pub fn run(words: &[OsString]) -> ExitCode {
    run_with_helpers(words, None)
}

/// Like [`run`], for the program `pengined`, which also starts itself as its helpers.
#[doc(hidden)]
#[must_use]
pub fn main(words: &[OsString]) -> ExitCode {
    helpers::run(words).unwrap_or_else(|| run_with_helpers(words, running_program()))
}

fn run_with_helpers(words: &[OsString], program: Option<PathBuf>) -> ExitCode {
    let cli = match Cli::try_parse_from(words) {
        Ok(cli) => cli,
        Err(error) => return usage::report(&error),
    };
    match run_daemon(cli, program) {
        Ok(status) => status,
        Err(error) => {
            // The log may go elsewhere, or may not be open yet.
            eprintln!("pengined: {error}");
            ExitCode::from(error.exit_status())
        }
    }
}

fn run_daemon(cli: Cli, program: Option<PathBuf>) -> Result<ExitCode, StartError> {
    if cli.manual {
        clap_mangen::Man::new(Cli::command()).section("8").render(&mut io::stdout()).map_err(StartError::io("can't write"))?;
        return Ok(ExitCode::SUCCESS);
    }
    // The released `Options` has room only for the port of the metrics.
    let (import, check, metrics) = (cli.import.clone(), cli.check.clone(), cli.metrics);
    let forgets_secrets = cli.forget_secrets;
    let options = cli.options(&ProcessContext::of_process())?;
    if forgets_secrets {
        let _lock = Lock::take(&options.state)?;
        forget_last_daemon(&options)?;
        let agents = AgentCatalog::new().with_roots(&executor_settings(&options)?.ocf_roots);
        disk::forget_secrets(&options.state, &agents).map_err(StartError::io("can't remove the saved passwords"))?;
        return Ok(ExitCode::SUCCESS);
    }
    if let Some(file) = check {
        return print_obstacles(&options, file);
    }
    if let Some(file) = import {
        let _lock = Lock::take(&options.state)?;
        let (mut store, _) = Store::open(&options.state, options.generations)?;
        let text = CibFile::new(file, &store).read()?;
        disk::first_configuration(&mut store, None, None, &text)?;
        forget_last_daemon(&options)?;
        #[cfg(feature = "remote")]
        crate::remote::reconsider_key(&options.state)
            .map_err(StartError::io("can't reset the choice of the remote nodes' key"))?;
        PacemakerFile::forget(&store).map_err(StartError::io("can't keep Pacemaker's file from replacing the configuration"))?;
        return Ok(ExitCode::SUCCESS);
    }
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let runtime = runtime.map_err(StartError::io("can't begin"))?;
    let ended = runtime.block_on(async { start(&options, metrics, program).await?.run().await });
    // After a normal end everything is closed. Otherwise nothing is waited for.
    runtime.shutdown_background();
    ended
}

fn forget_last_daemon(options: &Options) -> Result<(), StartError> {
    let agents = std::path::absolute(&options.state).map(|state| ExecutorSettings::of_daemon(&state, PathBuf::new()));
    agents.and_then(|agents| forget_memo(&agents)).map_err(StartError::io("can't remove the memo of the last daemon"))
}

fn print_obstacles(options: &Options, file: PathBuf) -> Result<ExitCode, StartError> {
    let found = preflight::obstacles(options, &CibFile::read_at(&file)?, Clock::start().now().epoch_s);
    let found = found.map_err(|source| disk::ConfigurationError::NoCib { place: file, source })?;
    for obstacle in &found {
        writeln!(io::stdout(), "{obstacle}").map_err(StartError::io("can't write"))?;
    }
    Ok(ExitCode::from(if found.is_empty() { 0 } else { exit_status::FAILED }))
}

/// The parts of the daemon.
struct Daemon {
    event_loop: EventLoop<Box<dyn Node>, Machine>,
    signals: Signals,
    server: JoinHandle<()>,
    stop_server: oneshot::Sender<()>,
    pacemaker_sockets: Option<PacemakerSockets>,
    /// Keeps other daemons off the state folder.
    _lock: Lock,
}

/// Carries out the node's effects on this machine.
#[derive(Debug)]
struct Machine {
    executor: Executor,
    #[cfg(feature = "remote")]
    channels: crate::remote::Channels,
    alerts: AlertRunner,
    /// None once the event loop has it.
    glances: Option<mpsc::Receiver<Glance>>,
    runtime: RuntimeWriter,
    running: RunningInstances,
    disk: Disk,
    /// None if no inputs are kept, either.
    action_log: Option<ActionLogWriter>,
    network: Network,
    sbd: Option<SbdLink>,
}

/// The connection to other nodes, if there can be any.
#[cfg(feature = "corosync")]
type Network = Option<membership::Outgoing>;
/// There can be no other nodes.
#[cfg(not(feature = "corosync"))]
type Network = Option<std::convert::Infallible>;

impl Machine {
    /// Follows `fencing-reaction` (STON-3). If the machine can't be reset, at least corosync ends.
    fn react_to_fencing(&self, reaction: Banishment) {
        if reaction == Banishment::Panic
            && let Err(failure) = rustix::system::reboot(rustix::system::RebootCommand::Restart)
        {
            error!("the machine can't be reset: {failure}");
        }
        #[cfg(feature = "corosync")]
        if self.network.is_some()
            && let Err(failure) = Corosync::end()
        {
            error!("{failure}");
        }
    }
}

impl EffectHandler for Machine {
    fn keep_instance(&mut self, change: &InstanceChange) {
        self.running.note_change(change);
        self.runtime.keep(RuntimeChange::Instance(change.clone()));
    }

    fn keep_memo(&mut self, entry: &MemoEntry) {
        self.executor.keep_memo(entry);
    }

    fn wants_snapshot(&self) -> bool {
        self.executor.wants_snapshot()
    }

    fn log_actions(&mut self, entries: Vec<LogEntry>) {
        if let Some(log) = &self.action_log {
            log.append(entries);
        }
    }

    fn note_fitness(&mut self, fit_for: Duration) -> Option<tokio::time::Instant> {
        self.sbd.as_ref()?.note(fit_for)
    }

    fn call(&mut self, call: AgentCall) {
        #[cfg(feature = "remote")]
        if crate::remote::Channels::handle(&call) {
            return self.channels.call(call);
        }
        self.executor.call(call);
    }

    fn cancel(&mut self, call: CallId) {
        #[cfg(feature = "remote")]
        self.channels.cancel(call);
        self.executor.cancel(call);
    }

    #[cfg(feature = "remote")]
    fn take_channel_events(&mut self) -> Option<mpsc::UnboundedReceiver<(String, crate::core::ChannelEvent)>> {
        self.channels.take_events()
    }

    fn take_exits(&mut self) -> Option<mpsc::UnboundedReceiver<crate::core::ProcessExit>> {
        self.executor.take_exits()
    }

    fn take_glances(&mut self) -> Option<mpsc::Receiver<Glance>> {
        self.glances.take()
    }

    fn save(&mut self, version: Version, xml: String) {
        self.executor.note_configuration(xml.clone());
        self.running.note_configuration(xml.clone());
        self.disk.save(version, xml);
    }

    fn archive(&mut self, transition: u32, xml: String) {
        self.disk.archive(transition, xml);
    }

    fn archive_input(&mut self, input: TransitionInput) {
        self.disk.archive_input(input);
    }

    fn keep_tickets(&mut self, tickets: &Tickets) {
        if self.network.is_some() {
            self.disk.keep_tickets(tickets.clone());
        } else {
            self.runtime.keep(RuntimeChange::Tickets(tickets.clone()));
        }
    }

    fn keep_successions(&mut self, successions: Successions) {
        self.disk.keep_successions(successions);
    }

    fn keep_attributes(&mut self, attributes: &Attributes) {
        self.runtime.keep(RuntimeChange::Attributes(attributes.clone()));
    }

    fn alert(&mut self, alert: Alert) {
        self.alerts.call(alert);
    }

    fn keep_term(&mut self, last: LastTerm) {
        self.disk.keep_term(last);
    }

    fn keep_aside(&mut self, version: Version, xml: String) {
        self.disk.keep_aside(version, xml);
    }

    fn send(&mut self, part: Vec<u8>) {
        #[cfg(feature = "corosync")]
        if let Some(network) = &self.network {
            network.send(part);
        }
        #[cfg(not(feature = "corosync"))]
        drop((part, &self.network));
    }
}

/// The opened state folder, and the configuration.
struct OpenedState {
    lock: Lock,
    #[cfg(feature = "corosync")]
    mode: Mode,
    #[cfg(feature = "corosync")]
    lineage: cluster::Lineage,
    store: Store,
    archive: Archive,
    file: Option<CibFile>,
    pacemaker_file: Option<PacemakerFile>,
    cib: Cib,
    /// The configuration was saved before this start.
    #[cfg(feature = "remote")]
    is_inherited: bool,
}

fn open(options: &Options) -> Result<OpenedState, StartError> {
    other_manager::check()?;
    let lock = Lock::take(&options.state)?;
    let mode = Mode::find(options)?;
    let pacemaker_file = PacemakerFile::of(&options.state, options.corosync.as_deref().unwrap_or(Path::new(COROSYNC)));
    let (mut store, mut loaded) = Store::open(&options.state, options.generations)?;
    if let Some(file) = &pacemaker_file {
        if mode == Mode::Cluster && file.is_destroyed(&store).map_err(StartError::io("can't examine Pacemaker's files"))? {
            let aside = disk::set_aside(&options.state).map_err(StartError::io("can't set the destroyed cluster aside"))?;
            warn!("the last cluster was destroyed, so its configurations and inputs have moved to {}", aside.display());
            (store, loaded) = Store::open(&options.state, options.generations)?;
        }
        if loaded.document.is_some() || options.cib.is_none() {
            loaded.document = file.adopt(&mut store, loaded.document)?;
        }
    }
    for skipped in &loaded.skipped {
        error!("{skipped}");
    }
    if let Some(document) = &mut loaded.document {
        disk::hold_after_damage(&mut store, document)?;
    }
    let archive = Archive::open(&options.state, options.inputs).map_err(StartError::io("can't keep inputs of transitions"))?;
    let file = options.cib.clone().map(|path| CibFile::new(path, &store));
    match (&loaded.document, &file) {
        (Some(_), Some(file)) => {
            info!("continuing with the saved configuration; {} is read again at SIGHUP", file.file().display())
        }
        (Some(_), None) => info!("continuing with the saved configuration"),
        (None, Some(file)) => info!("starting with the configuration in {}", file.file().display()),
        (None, None) => info!("starting with an empty configuration"),
    }
    #[cfg(feature = "remote")]
    let is_inherited = loaded.document.is_some();
    #[cfg(feature = "corosync")]
    let lineage = loaded.document.as_deref().map(cluster::Lineage::of_saved).unwrap_or_default();
    let mut cib = disk::first_configuration(&mut store, loaded.document, file.as_ref(), disk::EMPTY)?;
    disk::take_back_disabled_fencing(&mut store, &mut cib, mode == Mode::Cluster)
        .map_err(StartError::io("can't save the configuration without the fencing-enabled=false of an earlier version"))?;
    Ok(OpenedState {
        #[cfg(feature = "remote")]
        is_inherited,
        lock,
        #[cfg(feature = "corosync")]
        mode,
        #[cfg(feature = "corosync")]
        lineage,
        store,
        archive,
        file,
        pacemaker_file,
        cib,
    })
}

fn executor_settings(options: &Options) -> Result<ExecutorSettings, StartError> {
    let settings = ExecutorSettings::prepare(&options.state, &options.server.path, &options.agent_roots)
        .and_then(ExecutorSettings::with_compiled_agents);
    let mut settings = settings.map_err(StartError::io("can't offer tools and our own agents"))?;
    if let Err(error) = pengine_postgresql::setup::remind_of_adoption(options.server.path.clone()) {
        warn!("can't tell whether this node's PostgreSQL still has to adopt our agent: {error}");
    }
    settings.debug = options.log.verbosity > 0;
    settings.most_at_once = options.most_agents.unwrap_or(settings.most_at_once);
    Ok(settings)
}

#[cfg(feature = "corosync")]
fn start_state() -> Result<Option<StartState>, StartError> {
    match std::env::var(START_STATE).unwrap_or_default().to_ascii_lowercase().as_str() {
        "" | "default" => Ok(None),
        "standby" => Ok(Some(StartState::Standby)),
        "online" => Ok(Some(StartState::Online)),
        other => Err(StartError::StartState(other.to_owned())),
    }
}

/// This node: standalone, or in a cluster with what its state machine needs.
enum OwnNode {
    Alone(Member),
    #[cfg(feature = "corosync")]
    Cluster {
        corosync: Corosync,
        name: String,
        last_term: Option<LastTerm>,
        lineage: cluster::Lineage,
        start_state: Option<StartState>,
        state: watch::Sender<CorosyncState>,
    },
}

impl OwnNode {
    fn find(options: &Options, kept: &OpenedState) -> Result<Self, StartError> {
        #[cfg(feature = "corosync")]
        if kept.mode == Mode::Cluster {
            let corosync = Corosync::find()?;
            let name = corosync.own_name(options.given_name.as_deref(), &kept.store, &kept.cib);
            let name = name.unwrap_or_else(|| options.node.clone());
            let (last_term, state) = (kept.store.term(), watch::Sender::default());
            return Ok(Self::Cluster {
                corosync,
                name,
                last_term,
                lineage: kept.lineage.clone(),
                start_state: start_state()?,
                state,
            });
        }
        Ok(Self::Alone(Member { name: options.node.clone(), id: membership::node_id(&kept.cib, &options.node) }))
    }

    fn node(&self, node_limit: usize, cib: &Cib, clock: &Clock) -> Result<Box<dyn Node>, StartError> {
        let run_id = uuid::Uuid::new_v4().to_string();
        match self {
            Self::Alone(Member { name, id }) => {
                let (node, node_id) = (name.clone(), id.clone());
                let settings = Settings { node, node_id, node_limit, run_id, has_cluster: false };
                Ok(Box::new(StandaloneNode::new(settings, cib, clock.now())?))
            }
            #[cfg(feature = "corosync")]
            Self::Cluster { corosync, name, last_term, lineage, start_state, state } => {
                let (node, node_id) = (name.clone(), corosync.id.to_string());
                let settings = Settings { node, node_id, node_limit, run_id, has_cluster: true };
                let mut node = cluster::ClusterNode::new(settings, corosync.id, cib, *last_term, clock.now())?;
                node.set_origin(
                    lineage.clone(),
                    crate::executor::boot().map_err(StartError::io("can't identify the present boot"))?,
                );
                start_state.iter().for_each(|&start_state| node.set_start_state(start_state));
                Ok(Box::new(membership::CorosyncNode { node, state: state.subscribe() }))
            }
        }
    }

    fn name(&self) -> &str {
        match self {
            Self::Alone(member) => &member.name,
            #[cfg(feature = "corosync")]
            Self::Cluster { name, .. } => name,
        }
    }

    /// The way to the saved inputs of the other nodes. The cluster works without it.
    #[cfg_attr(not(feature = "corosync"), allow(unused_variables))]
    fn exchange_inputs(&self, archive: &Archive) -> Option<Arc<dyn InputSource>> {
        match self {
            Self::Alone(_) => None,
            #[cfg(feature = "corosync")]
            Self::Cluster { corosync, name, .. } => {
                corosync.exchange_inputs(name, archive.folder().to_owned()).inspect_err(|error| warn!("{error}")).ok()
            }
        }
    }

    /// The way to give the other nodes the evidence on failures.
    #[cfg_attr(not(feature = "corosync"), expect(unused_variables))]
    fn exchange_evidence(&self, store: &Arc<EvidenceStore>) -> Option<Sharing> {
        match self {
            Self::Alone(_) => None,
            #[cfg(feature = "corosync")]
            Self::Cluster { corosync, .. } => {
                corosync.exchange_evidence(Arc::clone(store)).inspect_err(|error| warn!("{error}")).ok()
            }
        }
    }

    /// Connects it to the other nodes.
    fn connect(self, inbox: Inbox) -> Result<Network, StartError> {
        match self {
            Self::Alone(node) => {
                tokio::spawn(membership::watch(Standalone::new(node.clone()), node, inbox));
                Ok(None)
            }
            #[cfg(feature = "corosync")]
            Self::Cluster { corosync, state, .. } => Ok(Some(corosync.join_with(inbox, state)?)),
        }
    }
}

/// Only the machine's own daemon takes Pacemaker's place, not one with another socket (IPC-1).
fn pacemaker_sockets(
    options: &Options,
    server: &Server,
    inbox: &Inbox,
    node: &str,
    program: Option<PathBuf>,
) -> Result<Option<PacemakerSockets>, StartError> {
    if options.server.path != Path::new(pengine_control::DEFAULT_SOCKET) || !rustix::process::geteuid().is_root() {
        return Ok(None);
    }
    preflight::no_sockets().iter().for_each(|problem| warn!("{problem}"));
    let sockets = PacemakerSockets::serve(server, inbox.clone(), node.to_owned(), program);
    sockets.map(Some).map_err(StartError::io("can't listen on Pacemaker's sockets"))
}

/// Tells the node what sbd does for it. The others rely on sbd from the moment that the node joins, so sbd must ask first (IPC-22).
async fn rely_on_sbd(node: &mut impl Node, link: &SbdLink, has_own_watchdog: bool) -> Result<(), StartError> {
    let sbd = Sbd::find().map_err(StartError::io("can't examine sbd"))?;
    node.note_sbd_disks(match &sbd {
        Some(Sbd::WithDisks(disks)) => SbdDisks::Watched(disks.times().await),
        _ => SbdDisks::None,
    });
    match sbd {
        Some(Sbd::WithDisks(_)) => {}
        Some(_) if has_own_watchdog => {}
        Some(Sbd::Diskless { watchdog_ms }) => {
            tokio::time::timeout(SBD_TIME, link.first_question()).await.map_err(|_| StartError::SilentSbd)?;
            info!("sbd watches this node, with a watchdog timeout of {} s", watchdog_ms / 1000);
            node.set_watchdog_timeout(watchdog_ms);
        }
        Some(Sbd::Useless) => warn!("sbd protects nothing: it has no disks, and either no watchdog or SBD_PACEMAKER=no"),
        None => {}
    }
    Ok(())
}

/// Creates all parts, and starts those that send events.
async fn start(options: &Options, metrics: Option<SocketAddr>, program: Option<PathBuf>) -> Result<Daemon, StartError> {
    let signals = Signals::listen().map_err(StartError::io("can't listen to signals"))?;
    let logging = Logging::start(&options.log).map_err(StartError::io("can't log"))?;
    open_files::raise();
    let clock = Clock::start();
    let kept = open(options)?;
    let notifier = Notifier::from_environment();
    let settings = executor_settings(options)?;
    release::finish_earlier(&settings, &kept.cib, &notifier)
        .await
        .map_err(StartError::io("can't finish the stops after this node's fencing"))?;
    let own_node = OwnNode::find(options, &kept)?;
    #[cfg(feature = "remote")]
    let remote_key = {
        let has_remotes = !pengine::record::configured_remotes(kept.cib.root()).is_empty();
        crate::remote::key_files(&options.state, kept.is_inherited && has_remotes).await
    };
    let OpenedState { lock, store, archive, file, pacemaker_file, cib, .. } = kept;
    let (inbox, receiver) = Inbox::new();
    let inbox = inbox.with_private_parameters(PrivateParameters::of_machine(settings.ocf_roots.clone()));

    let server =
        Server::bind(&options.server)?.with_store(store.folder().to_owned()).with_inputs(own_node.exchange_inputs(&archive));
    let evidence = Arc::new(EvidenceStore::in_state(&options.state));
    let server = server.with_evidence(Arc::clone(&evidence));
    let pacemaker_sockets = pacemaker_sockets(options, &server, &inbox, own_node.name(), program.clone())?;
    let server =
        server.with_directories(archive.folder(), &settings.ocf_roots).map_err(StartError::io("can't find its directories"))?;
    let records = IncidentRecords { evidence: Arc::clone(&evidence), inputs: archive.folder().to_owned() };
    let (name, mut node) = (own_node.name().to_owned(), own_node.node(settings.most_at_once, &cib, &clock)?);
    let agents = settings.state.clone();
    let [alerts, incident_alerts] = [(); 2].map(|()| AlertRunner::new(&settings).reporting_to(inbox.clone()));
    let (executor, memo) =
        Executor::resume(settings, inbox.clone(), program).map_err(StartError::io("can't make agents' folders"))?;
    executor.note_configuration(cib.to_xml());
    executor.collect_evidence(name.clone(), own_node.exchange_evidence(&evidence), evidence);
    let (instances, started) = InstanceStore::open(&agents).map_err(StartError::io("can't keep what was started"))?;
    let running = RunningInstances::new(name.clone(), &started, cib.to_xml());
    node.restore_instances(started);
    let mut watchdog = options.watchdog.as_deref().map(Watchdog::find).transpose()?;
    if let Some(watchdog) = &watchdog {
        watchdog.check_driver().map_err(StartError::io("can't rely on the watchdog"))?;
        node.set_watchdog_timeout(watchdog.timeout_ms());
    }
    if let Some(sockets) = &pacemaker_sockets {
        rely_on_sbd(&mut node, sockets.sbd(), watchdog.is_some()).await?;
    }
    let (tickets, kept) = RuntimeFile::<Tickets>::open(&agents, "tickets").map_err(StartError::io("can't keep tickets"))?;
    let is_alone = matches!(own_node, OwnNode::Alone(_));
    node.restore_tickets(if is_alone { kept.still_valid(clock.now().epoch_s) } else { store.tickets() });
    let (attributes, kept) = RuntimeFile::open(&agents, "attributes").map_err(StartError::io("can't keep attributes"))?;
    node.restore_attributes(kept);
    let (releasing, _) = RuntimeFile::open(&agents, release::UNFINISHED).map_err(StartError::io("can't keep runtime files"))?;
    node.restore_successions(&store.successions());
    memo.into_iter().for_each(|memo| node.restore_memo(memo));
    let (glances, glance_receiver) = Glances::new();
    if let Some(address) = metrics {
        let metrics = Metrics::bind_to(address).await.map_err(StartError::io("can't listen for metrics"))?;
        tokio::spawn(metrics.serve_with(inbox.clone(), glances.clone()));
    }
    let network = own_node.connect(inbox.clone())?;
    // This is the last step that can fail. If services are left from an earlier run, the watchdog must not be fed yet.
    if let Some(watchdog) = watchdog.as_mut().filter(|_| node.reliability(clock.now()) != Reliability::Unreliable) {
        watchdog.open()?;
    }
    let (stop_server, stop) = oneshot::channel();
    let server = tokio::spawn(server.serve(inbox.clone(), async move {
        // The daemon has also ended if the sender was dropped.
        let _ = stop.await;
    }));
    tokio::spawn(IncidentReporter::new(glances, inbox.clone(), incident_alerts, records).run());
    let runtime = RuntimeWriter::start(instances, tickets, attributes, releasing);
    memory::lock_if_protected();
    let machine = Machine {
        #[cfg(feature = "remote")]
        channels: crate::remote::Channels::new(inbox.clone(), executor.local_agents(), remote_key),
        executor,
        alerts,
        glances: Some(glance_receiver),
        runtime,
        running,
        action_log: (options.inputs > 0).then(|| ActionLogWriter::start(archive.folder())),
        disk: Disk::start_with(store, archive, inbox.clone(), pacemaker_file.map(|file| (file, cib.to_xml()))),
        network,
        sbd: pacemaker_sockets.as_ref().map(|sockets| sockets.sbd().clone()),
    };
    notifier.ready();
    info!(version = env!("CARGO_PKG_VERSION"), node = name, socket = %options.server.path.display(), "ready");
    let reloader = Reloader { inbox, file, logging };
    let leave_running = options.leave_running;
    let event_loop = EventLoop { node, clock, effect_handler: machine, receiver, notifier, reloader, leave_running, watchdog };
    Ok(Daemon { event_loop, signals, server, stop_server, pacemaker_sockets, _lock: lock })
}

impl Daemon {
    /// Runs until the end. After a normal end it closes everything.
    async fn run(self) -> Result<ExitCode, StartError> {
        let (ended, EventLoop { node, effect_handler: machine, receiver, reloader, clock, notifier, .. }) =
            self.event_loop.run_to_end(self.signals).await;
        // Clients that still wait learn from this that the daemon ends.
        drop(receiver);
        let banishment = node.banishment();
        if let Some(reaction @ (Banishment::Fenced | Banishment::Panic)) = banishment {
            machine.react_to_fencing(reaction);
        }
        if let Some(sockets) = self.pacemaker_sockets {
            let is_graceful = node.reliability(clock.now()) == Reliability::NothingRuns;
            sockets.close(if is_graceful { Ending::Graceful } else { Ending::Abrupt }).await;
        }
        if matches!(banishment, Some(Banishment::Fenced | Banishment::Panic)) {
            match machine.running.release() {
                Ok(release) => release.run(&machine.executor, &machine.runtime, &notifier).await,
                Err(failure) => error!("this node was fenced, but can't stop its resources, so reboot it: {failure}"),
            }
            machine.runtime.close().await;
            return Ok(ExitCode::from(STAY_AWAY));
        }
        let status = |usual| ExitCode::from(if banishment.is_some() { STAY_AWAY } else { usual });
        if ended == Exit::Immediate {
            error!("ends at once, and leaves everything as it is");
            return Ok(status(exit_status::FAILED));
        }
        // The server may have ended already.
        let _ = self.stop_server.send(());
        if let Err(failure) = self.server.await {
            error!("the server failed: {failure}");
        }
        machine.executor.close().await;
        machine.alerts.close().await;
        let close_log = async {
            if let Some(log) = machine.action_log {
                log.close().await;
            }
        };
        // They wait for the same disk, and only once if it hangs.
        tokio::join!(machine.runtime.close(), machine.disk.close(), close_log);
        info!("ended");
        // This writes the last entries of the log.
        drop(reloader);
        Ok(status(0))
    }
}
