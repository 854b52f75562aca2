//! Agents that an earlier daemon left running. Other agents for the same resource must wait for them. Otherwise a resource that
//! is just starting would look stopped, and would be started twice.
//!
//! The results of those that matter are recovered elsewhere, in [`kept_call`](super::kept_call).
//!
//! A process of a service must never be ended in an agent's place (NODE-37). So only a [`call_record`] makes it certain that a
//! process is an agent. One that merely looks like an agent is waited for, and left alone.

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};

use rustix::process::{Pid, Signal, kill_process_group};
use tokio::sync::watch;
use tokio::time::{Instant, sleep};

use super::process_info::{ProcessInfo, TICK_MS, Variables};
use super::{ExecutorSettings, call_record, environment, folders};

/// How often to check whether an agent has ended.
const POLL_INTERVAL: Duration = Duration::from_millis(10);
/// The timeout of an agent that has none in its environment.
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(60);
/// The actions that a process without a record must have as its last argument to look like an agent.
const ACTIONS: [&str; 11] =
    ["start", "stop", "monitor", "status", "notify", "promote", "demote", "reload", "reload-agent", "migrate_to", "migrate_from"];

/// The agents that were left behind.
#[derive(Debug)]
pub(super) struct Orphans(Vec<Watched>);

/// An agent whose end is waited for.
#[derive(Debug)]
struct Watched {
    /// The resource that it works on. None if it is unknown.
    resource: Option<String>,
    /// The sender is dropped when the agent ends.
    ended: watch::Receiver<()>,
}

/// An agent that was left behind.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Orphan {
    process: i32,
    /// When it started, because numbers of processes are reused.
    started: u64,
    /// The resource that it works on.
    resource: Option<String>,
    /// How long to wait for it.
    time: Duration,
    /// A record names it as an agent.
    is_certain: bool,
}

impl Orphans {
    /// Finds them, and ends those that take too long. Needs a runtime if there are any.
    pub(super) fn find(settings: &ExecutorSettings) -> io::Result<Self> {
        fs::create_dir_all(call_record::folder(settings))?;
        let found = find(settings).unwrap_or_else(|error| {
            tracing::warn!("can't find out whether an earlier daemon left agents running: {error}");
            Vec::new()
        });
        let grace = settings.grace;
        let watched = found.into_iter().map(|orphan| {
            let Orphan { process, resource, .. } = &orphan;
            tracing::warn!(process, resource, "waiting for an agent that an earlier daemon left running");
            let (ends, ended) = watch::channel(());
            let resource = resource.clone();
            tokio::spawn(async move {
                orphan.outlast(grace).await;
                drop(ends);
            });
            Watched { resource, ended }
        });
        Ok(Self(watched.collect()))
    }

    /// Waits for all agents that may work on a resource.
    pub(super) async fn wait_for(&self, resource: &str) {
        for orphan in self.0.iter().filter(|orphan| orphan.may_concern(resource)) {
            // Nothing is ever sent. This fails when the agent has ended.
            let _ = orphan.ended.clone().changed().await;
        }
    }
}

impl Watched {
    /// Whether it may work on a resource, or on another instance of it.
    fn may_concern(&self, resource: &str) -> bool {
        let base = |name: &str| name.split(':').next().unwrap_or_default().to_owned();
        self.resource.as_deref().is_none_or(|its| base(its) == base(resource))
    }
}

/// Finds agents with the same state folder, and removes the records of those that have ended. An agent leads a process group,
/// but no session.
fn find(settings: &ExecutorSettings) -> io::Result<Vec<Orphan>> {
    let mut records = HashMap::<PathBuf, String>::new();
    for entry in fs::read_dir(call_record::folder(settings))? {
        let path = entry?.path();
        records.insert(path.clone(), fs::read_to_string(path).unwrap_or_default());
    }
    let mut unused = records.clone();
    let now = ProcessInfo::of_this_thread().map_or(0, |daemon| daemon.started);
    let mut orphans = Vec::new();
    for entry in fs::read_dir("/proc")? {
        let Some(process) = entry?.file_name().to_str().and_then(|name| name.parse().ok()) else { continue };
        // Processes may end in between, and those of other users can't be read.
        let Some(info) = ProcessInfo::of(process).filter(|info| info.group == process && info.session != process) else {
            continue;
        };
        let variables = Variables::of(process);
        let value = |name| variables.get(name);
        let record = value(call_record::VARIABLE).map(Path::new);
        let is_certain = match record.map(|path| records.get(path)) {
            Some(Some(text)) if text.parse() == Ok(process) => true,
            // The daemon ended before it could note the process.
            Some(Some(text)) if text.is_empty() => false,
            // Earlier versions keep no records.
            None if value(folders::MARKS).is_some_and(|marks| Path::new(marks) == folders::own_marks(settings)) => false,
            _ => continue,
        };
        let mut time =
            value(environment::TIMEOUT).and_then(|text| text.parse().ok()).map_or(DEFAULT_TIMEOUT, Duration::from_millis);
        if !is_certain {
            time = time.saturating_sub(Duration::from_millis(now.saturating_sub(info.started) * TICK_MS));
            if time.is_zero() || !ProcessInfo::command_line(process).last().is_some_and(|word| ACTIONS.contains(&word.as_str())) {
                continue;
            }
        }
        record.and_then(|path| unused.remove(path));
        let resource = value(environment::INSTANCE).map(str::to_owned);
        orphans.push(Orphan { process, started: info.started, resource, time, is_certain });
    }
    for path in unused.keys() {
        // A record that stays names no process of a later call.
        let _ = fs::remove_file(path);
    }
    Ok(orphans)
}

impl Orphan {
    fn lives(&self) -> bool {
        ProcessInfo::of(self.process).is_some_and(|info| info.started == self.started && !info.is_dead)
    }

    async fn ended_within(&self, time: Duration) -> bool {
        let over = Instant::now() + time;
        while self.lives() {
            if Instant::now() >= over {
                return false;
            }
            sleep(POLL_INTERVAL).await;
        }
        true
    }

    async fn outlast(self, grace: Duration) {
        if self.ended_within(self.time).await || !self.is_certain {
            return;
        }
        tracing::warn!(process = self.process, "an agent of an earlier daemon takes too long, and is ended");
        for signal in [Signal::TERM, Signal::KILL] {
            // It may have ended by itself.
            let _ = Pid::from_raw(self.process).map(|leader| kill_process_group(leader, signal));
            if self.ended_within(grace).await {
                return;
            }
        }
        tracing::error!(process = self.process, "an agent of an earlier daemon can't be ended");
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::os::unix::process::CommandExt as _;
    use std::process::{Child, Command};

    use super::*;

    fn settings(folder: &tempfile::TempDir) -> ExecutorSettings {
        let mut settings = ExecutorSettings::new(folder.path().to_owned(), "/socket".into());
        settings.grace = Duration::from_millis(100);
        settings.private = true;
        fs::create_dir_all(call_record::folder(&settings)).unwrap();
        settings
    }

    /// A shell that runs a script like the start of an agent.
    fn shell(environment: &environment::Environment, script: &str, timeout_ms: u64) -> Child {
        let mut command = Command::new("sh");
        command.args(["-c", script, "start"]).process_group(0).env_clear().envs(environment);
        command.env(environment::TIMEOUT, timeout_ms.to_string()).env(environment::INSTANCE, "web:1").spawn().unwrap()
    }

    /// A shell with a record.
    fn agent(settings: &ExecutorSettings, script: &str, timeout_ms: u64) -> Child {
        let environment = environment::basic(settings);
        let agent = shell(&environment, script, timeout_ms);
        fs::write(&environment[call_record::VARIABLE], agent.id().to_string()).unwrap();
        agent
    }

    /// NODE-37: no process of a service is ended because the daemon ended or started.
    #[tokio::test]
    async fn a_process_that_only_looks_like_an_agent_is_never_ended() {
        let folder = tempfile::tempdir().unwrap();
        let settings = settings(&folder);
        // The call has ended, has another process, has noted none yet, or is of an earlier version.
        let mut environments = [(); 4].map(|()| environment::basic(&settings));
        fs::write(&environments[1][call_record::VARIABLE], "1").unwrap();
        fs::write(&environments[2][call_record::VARIABLE], "").unwrap();
        environments[3].remove(call_record::VARIABLE);
        environments[3].insert(folders::MARKS.to_owned(), folders::own_marks(&settings).into());
        let workers = environments.map(|environment| shell(&environment, "while :; do sleep 0.1; done", 50));
        let found: Vec<u32> = find(&settings).unwrap().iter().map(|orphan| orphan.process.cast_unsigned()).collect();
        assert!(found.len() == 2 && workers[2..].iter().all(|worker| found.contains(&worker.id())), "{found:?}");
        Orphans::find(&settings).unwrap().wait_for("web").await;
        for mut worker in workers {
            assert!(worker.try_wait().unwrap().is_none());
            worker.kill().unwrap();
            worker.wait().unwrap();
        }
    }

    #[tokio::test]
    async fn an_agent_is_waited_for_but_not_what_it_started() {
        let folder = tempfile::tempdir().unwrap();
        let settings = settings(&folder);
        let (started, go) = (folder.path().join("started"), folder.path().join("go"));
        let script = format!("sleep 3600 & echo $! >{}; while ! [ -e {} ]; do sleep 0.01; done", started.display(), go.display());
        let mut agent = agent(&settings, &script, 3_600_000);
        let orphans = Orphans::find(&settings).unwrap();
        let reaper = std::thread::spawn(move || agent.wait());
        orphans.wait_for("database").await;
        assert!(!reaper.is_finished());
        fs::write(go, "").unwrap();
        orphans.wait_for("web:0").await;
        assert!(reaper.join().unwrap().unwrap().success());
        let service: i32 = fs::read_to_string(started).unwrap().trim().parse().unwrap();
        assert!(find(&settings).unwrap().is_empty());
        rustix::process::kill_process(Pid::from_raw(service).unwrap(), Signal::KILL).unwrap();
    }

    #[tokio::test]
    async fn an_agent_that_takes_too_long_is_ended() {
        let folder = tempfile::tempdir().unwrap();
        let settings = settings(&folder);
        let mut agent = agent(&settings, "trap '' TERM; while :; do sleep 3600; done", 50);
        let orphans = Orphans::find(&settings).unwrap();
        let reaper = std::thread::spawn(move || agent.wait());
        orphans.wait_for("web").await;
        assert!(!reaper.join().unwrap().unwrap().success());
    }
}
