//! A daemon as an ordinary process in its own folder, and the services that it runs.

use std::fs::{self, File};
use std::os::unix::process::{CommandExt, ExitStatusExt};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};

use pengine_control::{Client, ClusterStatus, Reply, Request, ResourceStatus, TransitionState};
use pengine_testing::namespace::Namespace;
pub use pengine_testing::wait_for;
use rustix::process::{Pid, Signal, kill_process};
use tempfile::TempDir;

pub const PROGRAM: &str = env!("CARGO_BIN_EXE_pengined");

/// The program `pengine`, which belongs to another package.
pub fn pengine() -> PathBuf {
    let program = Path::new(PROGRAM).with_file_name("pengine");
    if !program.exists() {
        pengine_testing::needs::not_installed("pengine: cargo build --package pengine");
    }
    program
}

/// A configuration of services that run one after the other, each with a monitor.
pub fn cib_of(services: &[&str]) -> String {
    let primitives: String = services.iter().map(|id| primitive(id, "")).collect();
    format!(
        r#"<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
             <crm_config><cluster_property_set id="options">
               <nvpair id="no-fencing" name="fencing-enabled" value="false"/>
             </cluster_property_set></crm_config>
             <nodes/>
             <resources>{primitives}</resources>
             <constraints/>
           </configuration></cib>"#
    )
}

/// A service of the daemon's own agent.
pub fn primitive(id: &str, parameters: &str) -> String {
    format!(
        r#"<primitive id="{id}" class="ocf" provider="pengine" type="Service">
             <instance_attributes id="{id}-parameters">{parameters}</instance_attributes>
             <operations><op id="{id}-monitor" name="monitor" interval="500ms" timeout="60s"/></operations>
           </primitive>"#
    )
}

/// The folder of a daemon. Everything that the daemon started ends with it.
pub struct Home {
    folder: TempDir,
}

impl Home {
    /// A folder with a configuration for the first start.
    pub fn new(cib: &str) -> Self {
        let home = Self { folder: tempfile::tempdir().unwrap() };
        fs::write(home.cib(), cib).unwrap();
        home
    }

    /// The configuration's file.
    pub fn cib(&self) -> PathBuf {
        self.folder.path().join("cib.xml")
    }

    /// The daemon's state folder.
    pub fn state(&self) -> PathBuf {
        self.folder.path().join("state")
    }

    pub fn socket(&self) -> PathBuf {
        self.folder.path().join("socket")
    }

    /// A path in the folder.
    pub fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// What all daemons in this folder wrote to standard error.
    pub fn log(&self) -> String {
        fs::read_to_string(self.folder.path().join("log")).unwrap_or_default()
    }

    /// One of Pacemaker's tools, for the daemon of this folder.
    pub fn tool(&self, name: &str) -> Command {
        let mut command = Command::new(PROGRAM);
        command.arg0(name).env(pengine_control::SOCKET_VARIABLE, self.socket());
        command
    }

    /// Starts a daemon.
    pub fn start(&self, options: &[&str]) -> Daemon<'_> {
        self.start_with(options, &[])
    }

    /// Starts a daemon with additional environment variables.
    pub fn start_with(&self, options: &[&str], environment: &[(&str, &str)]) -> Daemon<'_> {
        let cib = self.cib();
        self.start_bare(&[&["--standalone", "--cib", cib.to_str().unwrap()], options].concat(), environment)
    }

    /// Starts a daemon without the option for its mode.
    pub fn start_bare(&self, options: &[&str], environment: &[(&str, &str)]) -> Daemon<'_> {
        let mut command = Command::new(PROGRAM);
        command.envs(environment.iter().copied());
        self.start_with_options(command, options)
    }

    /// Starts a daemon by a command that ends with the daemon's own words, and becomes the daemon.
    pub fn start_by(&self, command: Command) -> Daemon<'_> {
        self.start_with_options(command, &[])
    }

    fn start_with_options(&self, mut command: Command, options: &[&str]) -> Daemon<'_> {
        // All daemons of root would share /run/resource-agents.
        command.env("HA_RSCTMP", self.state().join("agents/rsctmp"));
        let child = self.spawn(command, options);
        Daemon { home: self, pid: child.id().cast_signed(), child }
    }

    /// Starts a daemon in a namespace with processes of its own, and with its own `/run/resource-agents`.
    pub fn start_in(&self, namespace: &Namespace) -> Daemon<'_> {
        let marks = "/run/resource-agents";
        namespace.run(&format!("mkdir -p {marks} && mountpoint -q {marks} || mount -t tmpfs -o mode=1755 none {marks}")).unwrap();
        let entrance = namespace.entrance();
        let mut command = Command::new(&entrance[0]);
        command.args(&entrance[1..]).arg(PROGRAM).args(["--standalone", "--cib"]).arg(self.cib());
        let child = self.spawn(command, &[]);
        // A child process enters the namespace.
        let children = format!("/proc/{pid}/task/{pid}/children", pid = child.id());
        let pid = wait_for("daemon in the namespace", || fs::read_to_string(&children).ok()?.trim().parse().ok());
        Daemon { home: self, pid, child }
    }

    fn spawn(&self, mut command: Command, options: &[&str]) -> Child {
        let log = File::options().append(true).create(true).open(self.folder.path().join("log")).unwrap();
        command
            .args(["--node", "alice", "--log", "plain", "--state-dir"])
            .arg(self.state())
            .arg("--socket")
            .arg(self.socket())
            .args(options)
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(log)
            .spawn()
            .unwrap()
    }

    /// The running processes of a service.
    pub fn processes_of(&self, service: &str) -> Vec<i32> {
        let ours = format!("PENGINE_SOCKET={}", self.socket().display());
        let instance = format!("OCF_RESOURCE_INSTANCE={service}");
        let has = |environment: &[u8], wanted: &dyn Fn(&[u8]) -> bool| environment.split(|&byte| byte == 0).any(wanted);
        processes()
            .filter(|pid| read(*pid, "cmdline").starts_with(b"sleep\x002147483647\0"))
            .filter(|pid| {
                let environment = read(*pid, "environ");
                has(&environment, &|variable| variable.starts_with(ours.as_bytes()))
                    && has(&environment, &|variable| variable == instance.as_bytes())
            })
            .collect()
    }

    /// Waits for the only process of a service.
    pub fn process_of(&self, service: &str) -> i32 {
        let processes = wait_for(service, || Some(self.processes_of(service)).filter(|processes| !processes.is_empty()));
        assert_eq!(processes.len(), 1, "{service} runs more than once: {processes:?}");
        processes[0]
    }

    /// All running processes that were started here.
    fn leftovers(&self) -> Vec<i32> {
        let ours = format!("PENGINE_SOCKET={}", self.socket().display());
        let is_ours =
            |pid: &i32| read(*pid, "environ").split(|&byte| byte == 0).any(|variable| variable.starts_with(ours.as_bytes()));
        processes().filter(is_ours).collect()
    }
}

impl Drop for Home {
    fn drop(&mut self) {
        for pid in self.leftovers() {
            // It may end by itself in between.
            let _ = kill_process(Pid::from_raw(pid).unwrap(), Signal::KILL);
        }
        if std::thread::panicking() {
            eprintln!("the daemon's log:\n{}", self.log());
        }
    }
}

fn processes() -> impl Iterator<Item = i32> {
    let entries = fs::read_dir("/proc").unwrap();
    entries.filter_map(|entry| entry.ok()?.file_name().to_str()?.parse().ok())
}

/// A file of a process; empty if it is gone.
fn read(pid: i32, file: &str) -> Vec<u8> {
    fs::read(Path::new("/proc").join(pid.to_string()).join(file)).unwrap_or_default()
}

/// A running daemon. It is killed when it is dropped.
pub struct Daemon<'a> {
    home: &'a Home,
    /// Its process.
    pub pid: i32,
    /// The process that was started: the daemon's own, or one that ends with it.
    child: Child,
}

impl Daemon<'_> {
    /// Waits for a connection to the daemon. For a moment a program may answer that an earlier daemon was about to run when it
    /// was killed.
    pub fn client(&mut self) -> Client {
        wait_for("socket", || {
            if let Some(status) = self.child.try_wait().unwrap() {
                panic!("the daemon ended: {status}");
            }
            let mut client = Client::connect(&self.home.socket()).ok()?;
            client.ask(&Request::Status).ok().map(|_| client)
        })
    }

    /// Waits for a state of the cluster.
    pub fn status_when(&mut self, what: &str, mut condition: impl FnMut(&ClusterStatus) -> bool) -> ClusterStatus {
        let mut client = self.client();
        wait_for(what, || Some(status(&mut client)).filter(|status| condition(status)))
    }

    /// Waits until nothing is left to do and the services run.
    pub fn status_with_running(&mut self, services: &[&str]) -> ClusterStatus {
        self.status_when("running services", |status| {
            is_idle(status) && services.iter().all(|service| resource(status, service).role == "Started")
        })
    }

    /// Sends it a signal.
    pub fn signal(&self, signal: Signal) {
        kill_process(Pid::from_raw(self.pid).unwrap(), signal).unwrap();
    }

    /// Waits for its end.
    pub fn wait(&mut self) -> ExitStatus {
        wait_for("end of the daemon", || self.child.try_wait().unwrap())
    }

    /// Ends the daemon like a service manager.
    pub fn terminate(mut self) -> ExitStatus {
        self.signal(Signal::TERM);
        self.wait()
    }

    /// Ends the daemon like a crash.
    pub fn crash(mut self) {
        self.child.kill().unwrap();
        assert_eq!(self.wait().signal(), Some(9), "it had ended before");
    }
}

impl Drop for Daemon<'_> {
    fn drop(&mut self) {
        // It has usually ended already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// The state of the cluster.
pub fn status(client: &mut Client) -> ClusterStatus {
    match client.ask(&Request::Status).unwrap() {
        Reply::Status(status) => *status,
        reply => panic!("{reply:?}"),
    }
}

/// Whether nothing is left to do.
pub fn is_idle(status: &ClusterStatus) -> bool {
    status.transition.state == TransitionState::Idle
}

/// The state of a resource.
pub fn resource<'a>(status: &'a ClusterStatus, id: &str) -> &'a ResourceStatus {
    status.resources.iter().find(|resource| resource.id == id).unwrap()
}
