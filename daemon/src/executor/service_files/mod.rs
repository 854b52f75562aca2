//! Reads the files of services in child processes (EXEC-36).
//!
//! A process that uses a file keeps its file system from being unmounted, and agents kill it for that. So the daemon's own process
//! never opens such a file, nor asks for its size. A *reader* does. It has no file open between two requests, and may be killed at any
//! moment. It shares the daemon's mount namespace: with a copy of a mount, the unmount would succeed and leave the device in use.

mod contents;
mod messages;
mod mounts;
mod passes;
mod reader;
mod readers;
mod rights;
mod walk;

use std::io;
use std::path::PathBuf;
use std::sync::Arc;

use pengine_controller::core::{AgentCall, AgentClass};
use tokio::runtime::Handle;
use tokio::sync::oneshot;

use self::messages::Reply;
pub(super) use self::messages::{Finding, Length, Party, Task, Wanted};
pub(super) use self::mounts::{mount_points, out_of_sight};
use self::passes::{Closure, Pass, Passes};
pub(crate) use self::reader::{ARGUMENT, serve};
use self::readers::Readers;

/// What was found, by path. A file that is missing or out of reach has no entry.
pub(super) type Findings = Vec<(PathBuf, Finding)>;

/// The only way to the files of services.
#[derive(Debug)]
pub(super) struct ServiceFiles {
    readers: Arc<Readers>,
    passes: Passes,
}

/// The chance to read files now. A stop waits a moment for its end, so it should be short.
#[derive(Debug, Clone)]
pub(super) struct Visit {
    readers: Arc<Readers>,
    /// None if only the system's own file systems may be used.
    pass: Option<Pass>,
    runtime: Handle,
}

impl ServiceFiles {
    /// `program` understands [`ARGUMENT`]. Without one, no file is read.
    pub(super) fn new(program: Option<PathBuf>) -> Self {
        Self { readers: Arc::new(Readers::new(program)), passes: Passes::default() }
    }

    /// Starts a reader before it is needed, because the start of a service hardly waits for the sizes of its logs.
    pub(super) fn prepare(&self) {
        self.readers.prepare();
    }

    /// Begins a visit. It can be handed to another thread.
    pub(super) fn visit(&self) -> Visit {
        Visit { readers: Arc::clone(&self.readers), pass: self.passes.issue(), runtime: Handle::current() }
    }

    /// Reads files, and waits for the end of all stops if it has to.
    pub(super) async fn read_patiently(&self, tasks: Vec<Task>) -> Findings {
        let Reply { mut findings, postponed } = or_nothing(self.readers.ask(tasks, None).await);
        while !postponed.is_empty() {
            match self.readers.ask(postponed.clone(), Some(self.passes.wait().await)).await {
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                reply => {
                    findings.extend(or_nothing(reply).findings);
                    break;
                }
            }
        }
        findings
    }

    /// Clears the file systems of services for a call that may unmount one. They stay clear until the result is dropped.
    pub(super) async fn make_way_for(&self, call: &AgentCall) -> Option<Closure<'_>> {
        let may_unmount = call.agent.class != AgentClass::Stonith && matches!(&*call.action, "stop" | "demote" | "migrate_to");
        if may_unmount { Some(self.passes.close().await) } else { None }
    }
}

impl Visit {
    /// Reads files. This blocks, so it is not for the daemon's main thread.
    pub(super) fn read(&self, tasks: Vec<Task>) -> Findings {
        let (visit, (answer, findings)) = (self.clone(), oneshot::channel());
        // The thread waits for this until the daemon ends.
        self.runtime.spawn(async move { answer.send(visit.into_findings(tasks).await) });
        findings.blocking_recv().unwrap_or_default()
    }

    /// Reads files, and ends the visit.
    pub(super) async fn into_findings(self, tasks: Vec<Task>) -> Findings {
        // Storage that hangs must not cost the findings on the system's own file systems, so these come first.
        let Reply { mut findings, postponed } = or_nothing(self.readers.ask(tasks, None).await);
        if self.pass.is_some() {
            findings.extend(or_nothing(self.readers.ask(postponed, self.pass).await).findings);
        }
        findings
    }

    /// Stays off the file systems of services from now on, so that no stop has to wait.
    pub(super) fn leave_mounts(&mut self) {
        self.pass = None;
    }
}

/// Evidence and watches only help, so they do without the files that can't be read.
fn or_nothing(reply: io::Result<Reply>) -> Reply {
    reply.inspect_err(|error| tracing::debug!("some files of a service were not read: {error}")).unwrap_or_default()
}
