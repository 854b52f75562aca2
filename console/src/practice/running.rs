//! Runs a practice cluster in a thread of the console.

use std::io;
use std::path::Path;
use std::thread::JoinHandle;

use pengine_practice::{Controls, FileError, Practice, ServeError, Setup};
use tempfile::TempDir;
use tokio::sync::oneshot;

/// Why there is no practice cluster.
#[derive(Debug, thiserror::Error)]
pub(crate) enum StartError {
    #[error(transparent)]
    File(#[from] FileError),
    #[error(transparent)]
    Serve(#[from] ServeError),
    #[error("The practice cluster can't start: {0}")]
    System(#[from] io::Error),
}

/// A practice cluster. It ends when this is dropped, and leaves no files.
#[derive(Debug)]
pub(crate) struct Running {
    controls: Controls,
    thread: Option<(oneshot::Sender<()>, JoinHandle<()>)>,
    /// The socket is in a new folder, so it can't be that of a daemon.
    _folder: TempDir,
}

impl Running {
    /// Starts the cluster of a file, or else the example.
    pub(crate) fn start(file: Option<&Path>) -> Result<Self, StartError> {
        let setup = file.map_or_else(Setup::example, |file| Setup::read(file).map(Setup::with_failures))?;
        let folder = tempfile::Builder::new().prefix("pengine-").tempdir()?;
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let practice = runtime.block_on(async { Practice::open(&setup, folder.path().join("practice")) })?;
        let controls = practice.controls();
        let (running, ended) = oneshot::channel::<()>();
        let thread = std::thread::Builder::new().spawn(move || runtime.block_on(practice.serve(async { drop(ended.await) })))?;
        Ok(Self { controls, thread: Some((running, thread)), _folder: folder })
    }

    pub(crate) fn controls(&self) -> Controls {
        self.controls.clone()
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        if let Some((running, thread)) = self.thread.take() {
            drop(running);
            // The folder is removed in any case.
            let _ = thread.join();
        }
    }
}
