//! Measures how long an agent's tools wait for the cluster. That time doesn't count against the agent's timeout (EXEC-39).

use std::collections::HashMap;
use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt as _;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use pengine_tools::CALL_VARIABLE;
use tokio::sync::watch;
use tokio::time::{Instant, timeout};

/// How often the wait of a tool is noted. A shorter wait is part of the agent's ordinary work.
const STEP: Duration = Duration::from_millis(300);
/// The most that one run of an agent gets. An agent that calls tools in an endless loop must time out in the end.
const MOST: Duration = Duration::from_secs(120);

/// The waits of the running agents so far, by the paths of their records.
#[derive(Debug, Default)]
pub(crate) struct ToolWaits(Mutex<HashMap<PathBuf, Waits>>);

#[derive(Debug)]
struct Waits {
    total: watch::Sender<Duration>,
    /// Tools that wait at the same time count once.
    counted_until: Instant,
}

impl ToolWaits {
    /// Measures for the agent with this record, until the receiver and its clones are dropped.
    pub(crate) fn follow(&self, record: &Path) -> watch::Receiver<Duration> {
        let (sender, receiver) = watch::channel(Duration::ZERO);
        let mut agents = self.agents();
        agents.retain(|_, waits| !waits.total.is_closed());
        agents.insert(record.to_owned(), Waits { total: sender, counted_until: Instant::now() });
        receiver
    }

    /// Waits for the answer to a process, and notes that time for its agent if it belongs to one.
    pub(crate) async fn measure<T>(&self, process: Option<i32>, answer: impl Future<Output = T>) -> T {
        let (mut answer, since) = (std::pin::pin!(answer), Instant::now());
        loop {
            if let Ok(answer) = timeout(STEP, &mut answer).await {
                return answer;
            }
            let Some(record) = process.and_then(record_of) else { return answer.await };
            if let Some(agent) = self.agents().get_mut(&record) {
                let waited = std::mem::replace(&mut agent.counted_until, Instant::now()).max(since).elapsed();
                agent.total.send_if_modified(|total| std::mem::replace(total, MOST.min(*total + waited)) != MOST);
            }
        }
    }

    fn agents(&self) -> MutexGuard<'_, HashMap<PathBuf, Waits>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The record of the agent that has started a process. None if the process has ended, or belongs to no agent. `sudo` and `env -i` clear
/// the environment, but one of the ancestors still has it.
fn record_of(process: i32) -> Option<PathBuf> {
    std::iter::successors(Some(process), |&process| pengine_host::processes::parent_of(process).ok())
        .find_map(record_in_environment)
}

fn record_in_environment(process: i32) -> Option<PathBuf> {
    let variables = std::fs::read(format!("/proc/{process}/environ")).ok()?;
    let mut variables = variables.split(|&byte| byte == 0);
    let record = variables.find_map(|variable| variable.strip_prefix(CALL_VARIABLE.as_bytes())?.strip_prefix(b"="))?;
    Some(OsStr::from_bytes(record).into())
}
