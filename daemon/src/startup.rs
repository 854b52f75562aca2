//! Starts the daemon: creates its parts, runs the event loop, and closes the parts.

use std::ffi::OsString;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Arc;
use std::time::Duration;

use clap::{CommandFactory, Parser};
use pengine::{Cib, CibError};
use pengine_control::exit_status;
use pengine_controller::core::{Banishment, Member, StartState, Tickets};
use pengine_host::agents::{AgentCatalog, PrivateParameters};
use pengine_node::lineage::Lineage;
use pengine_node::recovery::Migration;
use pengine_node::{Node, Reliability, SbdDisks, Settings, Stored};
use tokio::sync::oneshot;
use tokio::task::JoinHandle;
use tracing::{error, info, warn};

use crate::cli::{Cli, Options, ProcessContext, UsageError};
use crate::disk::{
    self, ActionLogWriter, Archive, CibFile, Disk, EvidenceStore, InstanceStore, Lock, PacemakerFile, RecordStore, RuntimeFile,
    RuntimeWriter, Store,
};
use crate::event_loop::{Clock, EventLoop, Exit, Sources};
use crate::executor::{self, AlertRunner, Executor, ExecutorSettings, Sharing, forget_memo, running_program};
use crate::inbox::Inbox;
use crate::inspection::Inspections;
use crate::machine::{Machine, Network};
use crate::membership::{self, InputSource, RecordSharing, Standalone};
#[cfg(feature = "corosync")]
use crate::membership::{Corosync, CorosyncError};
use crate::mode::{COROSYNC, Mode, ModeError};
use crate::observability::{
    ChangeFinder, IncidentRecords, IncidentReporter, Logging, Metrics, Notifier, Recorder, Reloader, Signals, TestAlerts,
    Watchdog, WatchdogError,
};
use crate::release::{self, RunningInstances};
use crate::sbd::Sbd;
use crate::server::{Ending, PacemakerSockets, RecordSource, SbdLink, Server};
use crate::{helpers, memory, open_files, other_manager, preflight, restart_check, self_checks, usage};

/// The variable that says in which state the node joins (NODE-38).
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

/// Runs the program `pengined`, which also starts itself as its helpers.
pub fn main(words: &[OsString]) -> ExitCode {
    if let Some(status) = helpers::run(words) {
        return status;
    }
    let cli = match Cli::try_parse_from(words) {
        Ok(cli) => cli,
        Err(error) => return usage::report(&error),
    };
    match run_daemon(cli, running_program()) {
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
    let (import, check, check_restart) = (cli.import.clone(), cli.check.clone(), cli.check_restart.clone());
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
        let found = preflight::obstacles(&options, &CibFile::read_at(&file)?, Clock::start().now().epoch_s);
        return print_obstacles(&found.map_err(|source| disk::ConfigurationError::NoCib { place: file, source })?);
    }
    if let Some(file) = check_restart {
        let cib =
            Cib::parse(CibFile::read_at(&file)?).map_err(|source| disk::ConfigurationError::NoCib { place: file, source })?;
        start_state()?;
        return print_obstacles(&restart_check::obstacles(&options, &cib, Clock::start().now().epoch_s));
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
    let ended = runtime.block_on(async { start(&options, program).await?.run().await });
    // After a normal end everything is closed. Otherwise nothing is waited for.
    runtime.shutdown_background();
    ended
}

fn forget_last_daemon(options: &Options) -> Result<(), StartError> {
    let agents = std::path::absolute(&options.state).map(|state| ExecutorSettings::of_daemon(&state, PathBuf::new()));
    agents.and_then(|agents| forget_memo(&agents)).map_err(StartError::io("can't remove the memo of the last daemon"))
}

fn print_obstacles(found: &[impl std::fmt::Display]) -> Result<ExitCode, StartError> {
    for obstacle in found {
        writeln!(io::stdout(), "{obstacle}").map_err(StartError::io("can't write"))?;
    }
    Ok(ExitCode::from(if found.is_empty() { 0 } else { exit_status::FAILED }))
}

/// The parts of the daemon.
struct Daemon {
    event_loop: EventLoop<Machine>,
    sources: Sources,
    signals: Signals,
    server: JoinHandle<()>,
    stop_server: oneshot::Sender<()>,
    pacemaker_sockets: Option<PacemakerSockets>,
    /// Keeps other daemons off the state folder.
    _lock: Lock,
}

/// The opened state folder, and the configuration.
struct OpenedState {
    lock: Lock,
    #[cfg(feature = "corosync")]
    mode: Mode,
    lineage: Lineage,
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
    let lineage = loaded.document.as_deref().map(Lineage::of_saved).unwrap_or_default();
    let mut cib = disk::first_configuration(&mut store, loaded.document, file.as_ref(), disk::EMPTY)?;
    disk::take_back_disabled_fencing(&mut store, &mut cib, mode == Mode::Cluster)
        .map_err(StartError::io("can't save the configuration without the fencing-enabled=false of an earlier version"))?;
    Ok(OpenedState {
        #[cfg(feature = "remote")]
        is_inherited,
        lock,
        #[cfg(feature = "corosync")]
        mode,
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

fn start_state() -> Result<Option<StartState>, StartError> {
    match std::env::var(START_STATE).unwrap_or_default().to_ascii_lowercase().as_str() {
        "" | "default" => Ok(None),
        "standby" => Ok(Some(StartState::Standby)),
        "online" => Ok(Some(StartState::Online)),
        other => Err(StartError::StartState(other.to_owned())),
    }
}

/// This node: standalone, or with its corosync.
enum OwnNode {
    Alone(Member),
    #[cfg(feature = "corosync")]
    Cluster {
        corosync: Corosync,
        name: String,
    },
}

impl OwnNode {
    fn find(options: &Options, kept: &OpenedState) -> Result<Self, StartError> {
        #[cfg(feature = "corosync")]
        if kept.mode == Mode::Cluster {
            let corosync = Corosync::find()?;
            let name = corosync.own_name(options.given_name.as_deref(), &kept.store, &kept.cib);
            return Ok(Self::Cluster { corosync, name: name.unwrap_or_else(|| options.node.clone()) });
        }
        Ok(Self::Alone(Member { name: options.node.clone(), id: membership::node_id(&kept.cib, &options.node) }))
    }

    /// The settings of the node, before anything is known about a watchdog.
    fn settings(&self, action_limit: usize) -> Result<Settings, StartError> {
        let mode = match self {
            Self::Alone(member) => pengine_node::Mode::Standalone { id: member.id.clone() },
            #[cfg(feature = "corosync")]
            Self::Cluster { corosync, .. } => pengine_node::Mode::Cluster { id: corosync.id },
        };
        Ok(Settings {
            name: self.name().to_owned(),
            mode,
            run_id: uuid::Uuid::new_v4().to_string(),
            boot: executor::boot().map_err(StartError::io("can't identify the present boot"))?,
            action_limit,
            start_state: if self.is_alone() { None } else { start_state()? },
            watchdog_ms: None,
            sbd_disks: SbdDisks::Unknown,
            runs_remotes: cfg!(feature = "remote"),
        })
    }

    fn is_alone(&self) -> bool {
        matches!(self, Self::Alone(_))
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
            Self::Cluster { corosync, name } => {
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

    /// The way to give the other nodes new lines of the record.
    #[cfg_attr(not(feature = "corosync"), expect(unused_variables))]
    fn exchange_record(&self, store: &Arc<RecordStore>) -> Option<RecordSharing> {
        match self {
            Self::Alone(_) => None,
            #[cfg(feature = "corosync")]
            Self::Cluster { corosync, .. } => {
                corosync.exchange_record(Arc::clone(store)).inspect_err(|error| warn!("{error}")).ok()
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
            Self::Cluster { corosync, .. } => Ok(Some(corosync.join(inbox)?)),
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

/// Notes what sbd does for the node. The others rely on sbd from the moment that the node joins, so sbd must ask first (IPC-22).
async fn rely_on_sbd(node: &mut Settings, link: &SbdLink) -> Result<(), StartError> {
    let sbd = Sbd::find().map_err(StartError::io("can't examine sbd"))?;
    node.sbd_disks = match &sbd {
        Some(Sbd::WithDisks(disks)) => SbdDisks::Watched(disks.times().await),
        _ => SbdDisks::None,
    };
    match sbd {
        Some(Sbd::WithDisks(_)) => {}
        Some(_) if node.watchdog_ms.is_some() => {}
        Some(Sbd::Diskless { watchdog_ms }) => {
            tokio::time::timeout(SBD_TIME, link.first_question()).await.map_err(|_| StartError::SilentSbd)?;
            info!("sbd watches this node, with a watchdog timeout of {} s", watchdog_ms / 1000);
            node.watchdog_ms = Some(watchdog_ms);
        }
        Some(Sbd::Useless) => warn!("sbd protects nothing: it has no disks, and either no watchdog or SBD_PACEMAKER=no"),
        None => {}
    }
    Ok(())
}

/// Creates all parts, and starts those that send events.
async fn start(options: &Options, program: Option<PathBuf>) -> Result<Daemon, StartError> {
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
    let OpenedState { lock, store, archive, file, pacemaker_file, cib, lineage, .. } = kept;
    let (inbox, receiver) = Inbox::new();
    let inbox = inbox.with_private_parameters(PrivateParameters::of_machine(settings.ocf_roots.clone()));

    let server = Server::bind(&options.server)?.with_store(store.folder().to_owned());
    let other_nodes = own_node.exchange_inputs(&archive);
    let server = server.with_inputs(other_nodes.clone());
    let evidence = Arc::new(EvidenceStore::in_state(&options.state));
    let server = server.with_evidence(Arc::clone(&evidence));
    let pacemaker_sockets = pacemaker_sockets(options, &server, &inbox, own_node.name(), program.clone())?;
    let server =
        server.with_directories(archive.folder(), &settings.ocf_roots).map_err(StartError::io("can't find its directories"))?;
    let records = IncidentRecords { evidence: Arc::clone(&evidence), inputs: archive.folder().to_owned() };
    let (name, mut node_settings) = (own_node.name().to_owned(), own_node.settings(settings.most_at_once)?);
    let agents = settings.state.clone();
    let [alerts, incident_alerts] = [(); 2].map(|()| AlertRunner::new(&settings).reporting_to(inbox.clone()));
    let server = server.with_test_alerts(TestAlerts::new(name.clone(), AlertRunner::new(&settings)));
    let (instances, started) = InstanceStore::open(&agents).map_err(StartError::io("can't keep what was started"))?;
    let migration = Migration { node_id: &node_settings.node_id(), cib: &cib, instances: &started };
    let (mut executor, memo) =
        Executor::resume(settings, inbox.clone(), program, migration).map_err(StartError::io("can't make agents' folders"))?;
    executor.note_configuration(cib.to_xml());
    executor.collect_evidence(name.clone(), own_node.exchange_evidence(&evidence), evidence);
    let running = RunningInstances::new(name.clone(), &started, cib.to_xml());
    let mut watchdog = options.watchdog.as_deref().map(Watchdog::find).transpose()?;
    if let Some(watchdog) = &watchdog {
        watchdog.check_driver().map_err(StartError::io("can't rely on the watchdog"))?;
        node_settings.watchdog_ms = Some(watchdog.timeout_ms());
    }
    if let Some(sockets) = &pacemaker_sockets {
        rely_on_sbd(&mut node_settings, sockets.sbd()).await?;
    }
    let (tickets, own_tickets) =
        RuntimeFile::<Tickets>::open(&agents, "tickets").map_err(StartError::io("can't keep tickets"))?;
    let (attributes, own_attributes) =
        RuntimeFile::open(&agents, "attributes").map_err(StartError::io("can't keep attributes"))?;
    let (releasing, _) = RuntimeFile::open(&agents, release::UNFINISHED).map_err(StartError::io("can't keep runtime files"))?;
    let stored = Stored {
        cib: &cib,
        lineage,
        last_term: store.term(),
        tickets: if own_node.is_alone() { own_tickets } else { store.tickets() },
        successions: store.successions(),
        instances: started,
        attributes: own_attributes,
        memo,
    };
    let node = Node::new(node_settings, stored, clock.now())?;
    let (inspections, inspection_receiver) = Inspections::new();
    if let Some(address) = options.metrics {
        let metrics = Metrics::bind(address).await.map_err(StartError::io("can't listen for metrics"))?;
        tokio::spawn(metrics.serve(inbox.clone(), inspections.clone()));
    }
    let record = Arc::new(RecordStore::in_state(&options.state));
    let changes = ChangeFinder::new(name.clone(), store.folder().to_owned(), options.generations);
    let mut recorder = Recorder::new(Arc::clone(&record), changes, archive.folder().to_owned());
    if options.inputs > 0 {
        recorder = recorder.with_incidents(name.clone(), archive.folder().to_owned(), other_nodes);
    }
    let recorder = recorder.start(&inbox, inspections.clone(), own_node.exchange_record(&record));
    let server = server.with_record(RecordSource { store: record, recorder });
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
    if node.clustered().is_some() {
        self_checks::start(name.clone(), inspections.clone(), inbox.clone(), executor.examiner());
    }
    tokio::spawn(IncidentReporter::new(inspections, inbox.clone(), incident_alerts, records).run());
    let runtime = RuntimeWriter::start(instances, tickets, attributes, releasing);
    memory::lock_if_protected();
    #[cfg(feature = "remote")]
    let mut channels = crate::remote::Channels::new(inbox.clone(), executor.local_agents(), remote_key);
    let sources = Sources {
        #[cfg(feature = "remote")]
        channels: channels.take_events(),
        #[cfg(not(feature = "remote"))]
        channels: None,
        exits: executor.take_exits(),
        inspections: Some(inspection_receiver),
    };
    let machine = Machine {
        #[cfg(feature = "remote")]
        channels,
        executor,
        alerts,
        runtime,
        running,
        action_log: (options.inputs > 0).then(|| ActionLogWriter::start(archive.folder())),
        disk: Disk::start(store, archive, inbox.clone(), pacemaker_file.map(|file| (file, cib.to_xml()))),
        network,
    };
    let sbd = pacemaker_sockets.as_ref().map(|sockets| sockets.sbd().clone());
    notifier.ready();
    info!(version = env!("CARGO_PKG_VERSION"), node = name, socket = %options.server.path.display(), "ready");
    let reloader = Reloader { inbox, file, logging };
    let leave_running = options.leave_running;
    let event_loop =
        EventLoop { node, clock, effect_handler: machine, receiver, notifier, reloader, leave_running, watchdog, sbd };
    Ok(Daemon { event_loop, sources, signals, server, stop_server, pacemaker_sockets, _lock: lock })
}

impl Daemon {
    /// Runs until the end. After a normal end it closes everything.
    async fn run(self) -> Result<ExitCode, StartError> {
        let (ended, EventLoop { node, effect_handler: machine, receiver, reloader, clock, notifier, .. }) =
            self.event_loop.run(self.signals, self.sources).await;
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
