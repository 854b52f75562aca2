//! Follows the agents that were started before a crash, by their [records](super::call_record).

use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};

use pengine_controller::core::base_name;
use rustix::process::Pid;
use tokio::sync::watch;
use tokio::time::{sleep, timeout};

use super::call_limits::CallLimits;
use super::call_record::{self, Beginning, Record};
use super::process::{Output, ProgramResult};
use super::process_info::Variables;
use super::process_tree::{Process, ProcessTree, Unfinished};
use super::{ExecutorSettings, environment, folders, runner};

/// How often to check whether an agent has ended.
const POLL_INTERVAL: Duration = Duration::from_millis(20);
/// How much longer a monitor may run whose result nobody needs. Ending it at once could leave its lock files behind.
const TIME_FOR_CHECKS: Duration = Duration::from_secs(5);
/// Why an operation counts as failed.
pub(super) const LOST_RESULT: &str = "its result was lost in a crash of pengined or pengine-runner, so it counts as failed";

/// Waits for the result of a call, or ends its agent when the rest of its time is over. None if its parent has died without noting one.
/// The agent is ended then, too, because the recovery must not overlap with it.
pub(super) async fn result_of(
    path: &Path,
    time: Duration,
    grace: Duration,
    limits: &CallLimits,
) -> io::Result<Option<ProgramResult>> {
    let mut record = Record::read(path)?;
    let (limits, mut limit) = (limits.with_time(time.saturating_sub(record.time_spent())), None);
    loop {
        // A parent may note the end just before it exits, so the record is read last.
        let has_parent = record.has_parent();
        record = Record::read(path)?;
        if let Some((result, _)) = record.end.take() {
            return Ok(Some(result));
        }
        if limit.is_some() || !has_parent {
            let unfinished = end_agent(record.running_agent(path), grace).await;
            return Ok(limit.map(|end| ProgramResult::Ended(end, Output::default(), unfinished)));
        }
        limit = timeout(POLL_INTERVAL, limits.reached()).await.ok();
    }
}

pub(super) async fn end_agent(agent: Option<Process>, grace: Duration) -> Vec<Unfinished> {
    let Some(tree) = agent.and_then(|agent| Pid::from_raw(agent.id())).map(ProcessTree::of) else { return Vec::new() };
    let unfinished = tree.descriptions();
    tree.end(grace).await;
    unfinished
}

/// The agents whose results nobody needs, each with its resource. Other calls for that resource still have to wait (EXEC-1).
#[derive(Debug)]
pub(super) struct Leftovers(Vec<(Option<String>, watch::Receiver<()>)>);

impl Leftovers {
    /// Finds them, and ends those that take too long. Needs a runtime if there are any.
    pub(super) fn find(settings: &ExecutorSettings) -> io::Result<Self> {
        let mut leftovers = Vec::new();
        for entry in fs::read_dir(call_record::folder(settings))? {
            let path = entry?.path();
            let record = Record::read(&path)?;
            let (agent, spent) = (record.running_agent(&path), record.time_spent());
            let Some((agent, Beginning { resource, time, is_check, .. })) = agent.zip(record.beginning) else {
                folders::unless_missing(fs::remove_file(path))?;
                continue;
            };
            tracing::info!(process = agent.id(), resource, "waiting for an agent that an earlier daemon has started");
            let rest = time.saturating_sub(spent).min(if is_check { TIME_FOR_CHECKS } else { Duration::MAX });
            let (running, ended) = watch::channel(());
            tokio::spawn(outlast(agent, path, rest, settings.grace, running));
            leftovers.push((resource, ended));
        }
        // Their records may have had no room, or somebody may have removed them. The runner enforces their timeouts.
        for agent in runner::agents_of_runners(&folders::of_calls(settings)) {
            let variables = Variables::of(agent.id());
            if variables.get(call_record::VARIABLE).is_none_or(|record| !call_record::is_written(Path::new(record))) {
                let (running, ended) = watch::channel(());
                tokio::spawn(async move {
                    end_of(agent).await;
                    drop(running);
                });
                leftovers.push((variables.get(environment::INSTANCE).map(str::to_owned), ended));
            }
        }
        Ok(Self(leftovers))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Waits for all that may work on a resource, or on another instance of it.
    pub(super) async fn wait_for(&self, resource: &str) {
        for (_, ended) in self.0.iter().filter(|(its, _)| its.as_deref().is_none_or(|its| base_name(its) == base_name(resource)))
        {
            // Nothing is ever sent. This fails when the agent has ended.
            let _ = ended.clone().changed().await;
        }
    }
}

async fn end_of(agent: Process) {
    while agent.lives() {
        sleep(POLL_INTERVAL).await;
    }
}

async fn outlast(agent: Process, record: PathBuf, time: Duration, grace: Duration, _running: watch::Sender<()>) {
    if timeout(time, end_of(agent)).await.is_err() {
        tracing::warn!(process = agent.id(), "an agent of an earlier daemon takes too long, and is ended");
        end_agent(Some(agent).filter(|agent| agent.lives()), grace).await;
    }
    // Its runner may have removed it.
    let _ = fs::remove_file(record);
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::os::unix::process::CommandExt as _;
    use std::process::{Child, Command};

    use super::super::call_record::{Note, RecordFile};
    use super::super::process_info::ticks_since_boot;
    use super::*;

    const ENDLESS: &str = "trap '' TERM; while :; do sleep 0.1; done";

    fn settings(folder: &tempfile::TempDir) -> ExecutorSettings {
        let usual = ExecutorSettings::new(folder.path().to_owned(), "/socket".into());
        let settings = ExecutorSettings { grace: Duration::from_millis(100), private: true, ..usual };
        fs::create_dir_all(call_record::folder(&settings)).unwrap();
        settings
    }

    /// A shell that looks like the start of an agent with this record.
    fn shell(record: &Path, script: &str) -> Child {
        let mut command = Command::new("sh");
        command.args(["-c", &format!("echo; {script}"), "start"]).process_group(0).env(call_record::VARIABLE, record);
        command.env(environment::TIMEOUT, "50").env(environment::INSTANCE, "web:1").stdout(std::process::Stdio::piped());
        let mut shell = command.spawn().unwrap();
        io::Read::read_exact(shell.stdout.as_mut().unwrap(), &mut [0]).unwrap();
        shell
    }

    fn begin(record: &Path, time: Duration) -> RecordFile {
        let (parent, resource) = (Process::with_id(u32::MAX / 2), Some("web:1".to_owned()));
        RecordFile::create(record, &Note::Begun(Beginning { parent, at: ticks_since_boot(), time, resource, is_check: false }))
            .unwrap()
    }

    /// NODE-37: no process of a service is ended because the daemon ended or started.
    #[tokio::test]
    async fn a_process_that_only_looks_like_an_agent_is_never_ended() {
        let folder = tempfile::tempdir().unwrap();
        let settings = settings(&folder);
        // The call has ended, its agent has, or an older daemon has noted another process or none.
        let records = [(); 4].map(|()| call_record::new_path(&call_record::folder(&settings)));
        begin(&records[1], Duration::ZERO).add(&Note::Agent(Process::with_id(u32::MAX / 2))).unwrap();
        fs::write(&records[2], "1").unwrap();
        fs::write(&records[3], "").unwrap();
        let workers = records.map(|record| shell(&record, ENDLESS));
        assert!(Leftovers::find(&settings).unwrap().is_empty());
        for mut worker in workers {
            assert!(worker.try_wait().unwrap().is_none());
            worker.kill().unwrap();
            worker.wait().unwrap();
        }
    }

    #[tokio::test]
    async fn only_the_same_resource_waits_for_an_agent() {
        let folder = tempfile::tempdir().unwrap();
        let (settings, go) = (settings(&folder), folder.path().join("go"));
        let path = call_record::new_path(&call_record::folder(&settings));
        let mut agent = shell(&path, &format!("while ! [ -e {} ]; do sleep 0.01; done", go.display()));
        begin(&path, Duration::from_secs(3_600)).add(&Note::Agent(Process::with_id(agent.id()))).unwrap();
        let leftovers = Leftovers::find(&settings).unwrap();
        leftovers.wait_for("database").await;
        assert!(agent.try_wait().unwrap().is_none());
        fs::write(go, "").unwrap();
        leftovers.wait_for("web:0").await;
        assert!(!path.exists() && agent.wait().unwrap().success());
    }

    #[tokio::test]
    async fn an_agent_of_an_older_daemon_is_ended_when_its_time_is_over() {
        let folder = tempfile::tempdir().unwrap();
        let settings = settings(&folder);
        let path = call_record::new_path(&call_record::folder(&settings));
        let mut agent = shell(&path, ENDLESS);
        fs::write(path, agent.id().to_string()).unwrap();
        Leftovers::find(&settings).unwrap().wait_for("web").await;
        assert!(!agent.wait().unwrap().success());
    }

    #[tokio::test]
    async fn an_agent_that_a_dead_runner_has_not_noted_is_ended() {
        let (folder, hour) = (tempfile::tempdir().unwrap(), Duration::from_secs(3_600));
        let path = folder.path().join("record");
        begin(&path, hour);
        let mut agent = shell(&path, ENDLESS);
        assert!(result_of(&path, hour, Duration::ZERO, &CallLimits::time(hour)).await.unwrap().is_none());
        assert!(!agent.wait().unwrap().success());
    }
}
