//! The service that Pacemaker's controller asks for plans.

mod access;
mod connection;
mod message_size;
mod planner;
mod worker;

use std::collections::HashMap;
use std::io;
use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use pengine_host::ipc::{self, Client, FILE_SOCKETS};
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tokio::net::{UnixListener, UnixStream};
use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::Notify;

use self::access::Access;
use self::connection::serve;
use self::message_size::TooLarge;
use self::planner::{PlanError, Planner};
use crate::arguments::ServiceOptions;
use crate::envelope::SERVICE;
use crate::log::{Level, log};
use crate::record::{RecordFile, ServiceRecord, now};

/// How many connections one user can have. Pacemaker's daemons need two.
const MOST_CONNECTIONS: usize = 250;

/// How many open files the service needs for the connections of several users.
const OPEN_FILES: u64 = 8192;

/// Why the service can't serve.
#[derive(Debug, thiserror::Error)]
pub enum ServiceError {
    /// Pacemaker looks for its sockets elsewhere.
    #[error("{FILE_SOCKETS} exists, but this program can't use such sockets")]
    FileSockets,
    /// Another scheduler runs.
    #[error("a scheduler runs already; 'pengine-schedulerd status' shows which")]
    Running,
    /// The system refuses the socket.
    #[error("can't listen for Pacemaker's controller: {0}")]
    Listen(io::Error),
    /// The system's error.
    #[error("can't start: {0}")]
    Start(#[from] io::Error),
    /// It has crashed too often.
    #[error("it crashed {0} times within a few minutes")]
    Unreliable(usize),
    /// The CIB would not arrive.
    #[error(transparent)]
    TooLarge(#[from] TooLarge),
    /// Nobody could decide.
    #[error("{0}")]
    NoPlan(String),
}

/// What all connections use.
#[derive(Debug)]
pub struct Shared {
    access: Access,
    largest: usize,
    planner: Arc<Planner>,
    failure: Mutex<Option<String>>,
    has_failed: Notify,
}

impl Shared {
    /// Ends the service, because it can't answer the controller.
    fn give_up(&self, error: &PlanError) {
        *self.failure.lock().unwrap_or_else(PoisonError::into_inner) = Some(error.to_string());
        self.has_failed.notify_one();
    }
}

/// Answers requests until SIGTERM comes.
pub fn run(options: ServiceOptions) -> Result<(), ServiceError> {
    let file = RecordFile::of_service(&options.run_folder);
    let mut record: ServiceRecord = file.read();
    record.begin(std::process::id(), now());
    if record.is_unreliable() {
        record.pid = None;
        // Without the file, the next service tries to serve again.
        let _ = file.write(&record);
        return Err(ServiceError::Unreliable(record.crashes.len()));
    }
    if Path::new(FILE_SOCKETS).exists() {
        return Err(ServiceError::FileSockets);
    }
    let largest = match options.message_size {
        Some(size) => usize::try_from(size).unwrap_or(usize::MAX),
        None => message_size::choose(&options.folder)?,
    };
    allow_open_files();
    ipc::remove_leftovers(SERVICE);
    // An unfinished file that stays does no harm.
    let _ = pengine_host::files::remove_drafts(&options.folder);
    tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(listen(options, largest, file, record))
}

/// Raises the limit of open files as far as needed. Without it, fewer clients can connect.
fn allow_open_files() {
    let Rlimit { maximum, .. } = getrlimit(Resource::Nofile);
    let wanted = maximum.map_or(OPEN_FILES, |maximum| maximum.min(OPEN_FILES));
    let _ = setrlimit(Resource::Nofile, Rlimit { current: Some(wanted), maximum });
}

async fn listen(options: ServiceOptions, largest: usize, file: RecordFile, record: ServiceRecord) -> Result<(), ServiceError> {
    let mut terminate = signal(SignalKind::terminate())?;
    let mut interrupt = signal(SignalKind::interrupt())?;
    let listener = ipc::listen(SERVICE).and_then(UnixListener::from_std).map_err(|error| match error.kind() {
        io::ErrorKind::AddrInUse => ServiceError::Running,
        _ => ServiceError::Listen(error),
    })?;
    let access = Access::of_system()?;
    let planner = Arc::new(Planner::new(options, file, record));
    // From here on, an end without farewell is a crash.
    planner.record(|_| ());
    let shared = Shared { access, largest, planner, failure: Mutex::default(), has_failed: Notify::new() };
    let shared = Arc::new(shared);
    log(Level::Notice, format_args!("pengine {} answers Pacemaker's controller", env!("CARGO_PKG_VERSION")));
    tokio::select! {
        () = accept(listener, &shared) => {}
        _ = terminate.recv() => {}
        _ = interrupt.recv() => {}
        () = shared.has_failed.notified() => {
            shared.planner.record(|record| record.pid = None);
            let reason = shared.failure.lock().unwrap_or_else(PoisonError::into_inner).take();
            return Err(ServiceError::NoPlan(reason.unwrap_or_default()));
        }
    }
    shared.planner.record(|record| record.pid = None);
    log(Level::Notice, "pengine ends");
    Ok(())
}

async fn accept(listener: UnixListener, shared: &Arc<Shared>) {
    let connections = Arc::new(Mutex::new(HashMap::<u32, usize>::new()));
    let mut number = 0;
    loop {
        let accepted = listener.accept().await.and_then(|(stream, _)| {
            let credentials = stream.peer_cred()?;
            Ok((stream, credentials))
        });
        let (stream, credentials) = match accepted {
            Ok(accepted) => accepted,
            Err(error) => {
                log(Level::Error, format_args!("Can't accept a client: {error}"));
                // Without open files left, this would fail again at once.
                tokio::time::sleep(Duration::from_secs(1)).await;
                continue;
            }
        };
        number += 1;
        let client = Client { pid: credentials.pid().unwrap_or(0), uid: credentials.uid(), connection: number };
        let Some(place) = Place::take(&connections, client.uid) else { continue };
        tokio::spawn(attend(stream, client, shared.clone(), place));
    }
}

async fn attend(stream: UnixStream, client: Client, shared: Arc<Shared>, _place: Place) {
    if let Err(error) = serve(stream, client, shared).await {
        log(Level::Warning, format_args!("Ended the connection of process {}: {error}", client.pid));
    }
}

/// One of the connections that a user may have.
struct Place {
    connections: Arc<Mutex<HashMap<u32, usize>>>,
    uid: u32,
}

impl Place {
    fn take(connections: &Arc<Mutex<HashMap<u32, usize>>>, uid: u32) -> Option<Self> {
        let mut counts = connections.lock().unwrap_or_else(PoisonError::into_inner);
        let count = counts.entry(uid).or_default();
        if *count == MOST_CONNECTIONS {
            return None;
        }
        *count += 1;
        Some(Self { connections: connections.clone(), uid })
    }
}

impl Drop for Place {
    fn drop(&mut self) {
        let mut counts = self.connections.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(count) = counts.get_mut(&self.uid) {
            *count -= 1;
            if *count == 0 {
                counts.remove(&self.uid);
            }
        }
    }
}
