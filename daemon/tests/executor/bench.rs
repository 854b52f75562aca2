//! An executor in its own folder, and resources to try with it.

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use pengine_controller::core::{Agent, AgentCall, AgentClass, AgentMetadata, CallEnd, CallId, CallResult};
use pengine_node::Input;
use pengine_testing::kill;
use pengine_testing::namespace::Namespace;
use pengined::executor::{Executor, ExecutorSettings, write_own_agents};
use pengined::inbox::{Inbox, InboxReceiver, Incoming};
use tempfile::TempDir;
use tokio::time::{sleep, timeout};

/// How long a test waits for something that must happen, even on a slow machine.
pub const PATIENCE: Duration = Duration::from_secs(120);

/// An executor with the daemon's own agents. All its files are below one folder.
pub struct Bench {
    pub directory: TempDir,
    executor: Executor,
    outlet: InboxReceiver,
    /// Results that no test has asked for yet.
    results: Vec<(CallId, CallResult)>,
    /// The agents whose meta-data have come, in order.
    pub known: Vec<(Agent, AgentMetadata)>,
    /// The longer timeouts that calls have got, in milliseconds.
    pub extensions: Vec<u32>,
    calls: u64,
}

/// A resource in the form that the core uses.
#[derive(Debug, Clone)]
pub struct Resource {
    name: String,
    agent: Agent,
    parameters: Vec<(String, String)>,
    timeout: Duration,
    interval_ms: u32,
}

impl Bench {
    pub fn new() -> Self {
        Self::with(|_| {})
    }

    /// With other settings than usual.
    pub fn with(change: impl FnOnce(&mut ExecutorSettings)) -> Self {
        let directory = tempfile::tempdir().unwrap();
        let own_agents = directory.path().join("ocf");
        write_own_agents(&own_agents).unwrap();
        let mut settings = ExecutorSettings::new(directory.path().join("state"), directory.path().join("socket"));
        settings.ocf_roots.insert(0, own_agents);
        settings.tools = Some(directory.path().join("tools"));
        settings.init_directory = directory.path().join("init.d");
        settings.legacy_directory = directory.path().join("legacy");
        settings.unit_additions = directory.path().join("units");
        settings.private = true;
        settings.grace = Duration::from_secs(2);
        change(&mut settings);
        let (inbox, outlet) = Inbox::new();
        let executor = Executor::new(settings, inbox, Some(crate::support::PROGRAM.into())).unwrap();
        Self { directory, executor, outlet, results: Vec::new(), known: Vec::new(), extensions: Vec::new(), calls: 0 }
    }

    /// A path below the directory.
    pub fn path(&self, below: &str) -> PathBuf {
        self.directory.path().join(below)
    }

    /// Writes an executable script below the directory.
    pub fn script(&self, below: &str, text: &str) -> PathBuf {
        let path = self.path(below);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        // A separate process writes it. If another test's child had the file open for writing, it could not be executed.
        let mut shell =
            Command::new("sh").args(["-c", r#"cat >"$0" && chmod 755 "$0""#]).arg(&path).stdin(Stdio::piped()).spawn();
        let shell = shell.as_mut().unwrap();
        shell.stdin.take().unwrap().write_all(text.as_bytes()).unwrap();
        assert!(shell.wait().unwrap().success());
        path
    }

    /// Starts a call.
    pub fn begin(&mut self, resource: &Resource, action: &str) -> CallId {
        self.calls += 1;
        let id = CallId(self.calls);
        self.executor.call(AgentCall {
            id,
            resource: resource.name.clone(),
            agent: resource.agent.clone(),
            action: action.to_owned(),
            interval_ms: resource.interval_ms,
            timeout_ms: u32::try_from(resource.timeout.as_millis()).unwrap(),
            parameters: resource.parameters.iter().cloned().collect(),
        });
        id
    }

    /// The exits of the processes of resources.
    pub fn exits(&mut self) -> tokio::sync::mpsc::UnboundedReceiver<pengine_controller::core::ProcessExit> {
        self.executor.take_exits().unwrap()
    }

    /// Tells the executor a configuration in the crm language.
    pub fn configure(&self, text: &str) {
        self.executor.note_configuration(pengine::crm_language::parse(text).unwrap().0.to_xml());
    }

    pub fn cancel(&mut self, call: CallId) {
        self.executor.cancel(call);
    }

    /// Waits for the end of a call.
    pub async fn end(&mut self, call: CallId) -> CallResult {
        loop {
            if let Some(found) = self.results.iter().position(|(id, _)| *id == call) {
                return self.results.remove(found).1;
            }
            match timeout(PATIENCE, self.outlet.inputs.recv()).await.expect("a call ends").expect("the executor lives") {
                Incoming::Input(Input::CallEnded(id, result)) => self.results.push((id, result)),
                Incoming::Input(Input::MetadataRead(agent, facts)) => self.known.push((agent, facts)),
                Incoming::Input(Input::CallExtended(_, timeout_ms)) => self.extensions.push(timeout_ms),
                input => panic!("an executor doesn't tell of {input:?}"),
            }
        }
    }

    pub async fn run(&mut self, resource: &Resource, action: &str) -> CallResult {
        let call = self.begin(resource, action);
        self.end(call).await
    }

    /// Runs an action that must end with this exit status.
    pub async fn expect(&mut self, resource: &Resource, action: &str, exit_status: i32) -> CallResult {
        let result = self.run(resource, action).await;
        assert_eq!((result.end, result.exit_status), (CallEnd::Exited, exit_status), "{action} of {resource:?}: {result:?}");
        result
    }

    /// Starts, monitors and stops a stopped resource. Each action runs twice, because actions may be repeated.
    pub async fn live(&mut self, resource: &Resource) {
        self.expect(resource, "monitor", 7).await;
        for action in ["start", "monitor", "start", "monitor"] {
            self.expect(resource, action, 0).await;
        }
        for (action, exit_status) in [("stop", 0), ("monitor", 7), ("stop", 0)] {
            self.expect(resource, action, exit_status).await;
        }
    }

    /// Lets a monitor time out. The next one must still work.
    pub async fn run_out_of_time(&mut self, resource: &Resource) {
        let hasty = Resource { timeout: Duration::ZERO, ..resource.clone() };
        let mut result = self.run(&hasty, "monitor").await;
        // If this process is slow, the agent may end before the timeout is checked.
        for _ in 0..50 {
            if result.end == CallEnd::Exited {
                result = self.run(&hasty, "monitor").await;
            }
        }
        assert_eq!((result.end, result.exit_status), (CallEnd::TimedOut, 1), "{result:?}");
        assert_eq!(result.reason, "monitor timed out after 0ns and was ended");
        self.expect(resource, "monitor", 0).await;
    }
}

impl Resource {
    /// A resource with an agent given as `CLASS:NAME` or `CLASS:PROVIDER:NAME`.
    pub fn new(name: &str, agent: &str) -> Self {
        let parts: Vec<&str> = agent.split(':').collect();
        let class = AgentClass::from_name(parts[0]).unwrap();
        let provider = (parts.len() == 3).then(|| parts[1].to_owned());
        let agent = Agent { class, provider, name: parts[parts.len() - 1].to_owned() };
        Self { name: name.to_owned(), agent, parameters: Vec::new(), timeout: PATIENCE, interval_ms: 0 }
    }

    pub fn with(mut self, name: &str, value: impl AsRef<Path>) -> Self {
        self.parameters.push((name.to_owned(), value.as_ref().to_str().unwrap().to_owned()));
        self
    }

    /// Repeats a call.
    pub fn repeated(mut self) -> Self {
        self.interval_ms = 10_000;
        self
    }

    pub fn within(mut self, timeout: Duration) -> Self {
        self.timeout = timeout;
        self
    }
}

/// Polls until something holds.
pub async fn eventually(what: &str, mut holds: impl FnMut() -> bool) {
    let wait = async {
        while !holds() {
            sleep(Duration::from_millis(5)).await;
        }
    };
    timeout(PATIENCE, wait).await.unwrap_or_else(|_| panic!("it never came to pass that {what}"));
}

/// Whether a process is running. One that has ended and was not reaped doesn't count.
pub fn lives(pid: &str) -> bool {
    let stat = std::fs::read_to_string(format!("/proc/{}/stat", pid.trim())).unwrap_or_default();
    stat.rsplit_once(") ").is_some_and(|(_, fields)| !fields.starts_with('Z'))
}

/// Kills a process, and waits until it is reaped. Agents mistake one that isn't for a running one.
pub async fn kill_and_bury(pid: &str) {
    kill("-9", pid);
    eventually("the killed process is gone", || !Path::new("/proc").join(pid.trim()).exists()).await;
}

/// Creates an agent of the provider `inside`, which runs one of Debian's agents in a namespace.
pub fn adopt(namespace: &Namespace, bench: &Bench, agent: &str) {
    let name = agent.rsplit('/').next().unwrap();
    let text = format!("#!/bin/sh\nexec {} /usr/lib/ocf/resource.d/{agent} \"$@\"\n", namespace.entrance().join(" "));
    bench.script(&format!("ocf/resource.d/inside/{name}"), &text);
}
