//! A machine of the cluster: a separate network, mounts and processes, with corosync and the daemon.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use pengine_control::{Client, ClusterStatus, Reply, Request};
use pengine_testing::namespace::Namespace;

use crate::support::wait_for;

const PROGRAM: &str = env!("CARGO_BIN_EXE_pengined");
const WEB: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../fixtures/daemon-web");
const AGENTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/real_cluster/agents");

/// A machine, switched on or off.
pub struct Machine {
    pub id: u32,
    folder: PathBuf,
    namespace: Option<Namespace>,
    /// The processes that were started in it.
    processes: Vec<Child>,
    /// A machine that doesn't receive anything from it.
    unheard_by: Option<u32>,
}

/// What a machine does, seen from outside.
pub struct Deeds {
    /// It has the address of the service.
    pub is_addressed: bool,
    /// The promotable resource is promoted on it.
    pub is_promoted: bool,
    /// Everything runs on it that must run on all machines.
    pub has_copies: bool,
}

/// The name of a machine.
pub fn name(id: u32) -> String {
    format!("n{id}")
}

impl Machine {
    /// A machine that is off. Its disk is a folder.
    pub fn new(all: &Path, id: u32, machines: u32) -> Self {
        let folder = all.join(name(id));
        fs::create_dir_all(folder.join("corosync")).unwrap();
        fs::write(folder.join("corosync/corosync.conf"), corosync(&folder, machines)).unwrap();
        Self { id, folder, namespace: None, processes: Vec::new(), unheard_by: None }
    }

    pub fn is_on(&self) -> bool {
        self.namespace.is_some()
    }

    /// Switches the machine on. Corosync and the daemon start.
    pub fn switch_on(&mut self, hub: &Namespace) {
        let Self { id, folder, .. } = &*self;
        let machine = Namespace::with_processes();
        let wire =
            format!("ip link delete v{id} 2>/dev/null; ip link add v{id} type veth peer name eth0 netns {}", machine.pid());
        hub.run(&format!("{wire} && ip link set v{id} master br0 up")).unwrap();
        machine.run(&format!("ip address add 192.168.1.1{id}/24 dev eth0 && ip link set eth0 up")).unwrap();
        let (disk, all) = (folder.display(), folder.parent().unwrap().display());
        let mounts = [
            "mount -t tmpfs none /run && mount -t tmpfs none /dev/shm && mount -t tmpfs none /srv".to_owned(),
            "mount -t tmpfs none /var/lib/corosync && mount -t tmpfs none /usr/local/sbin".to_owned(),
            format!("mount --bind {disk}/corosync /etc/corosync"),
            format!(
                "sed s,FOLDER,{all}/power, {AGENTS}/fence_box >/usr/local/sbin/fence_box && chmod 755 /usr/local/sbin/fence_box"
            ),
            "mkdir -p /srv/web/exported /srv/web/htdocs".to_owned(),
            format!("echo {} >/srv/web/exported/index.html && cp {WEB}/nginx.conf /srv/web", name(*id)),
        ];
        machine.run(&mounts.join(" && ")).unwrap();
        self.namespace = Some(machine);
        self.mute(self.unheard_by);
        self.start_corosync();
        self.start_daemon();
    }

    /// Blocks messages from this machine to another one, or allows them again. The other direction doesn't change.
    pub fn mute(&mut self, unheard_by: Option<u32>) {
        // Nobody has that address.
        let entry = |id| format!("ip neighbour replace 192.168.1.1{id} dev eth0 lladdr 02:00:00:00:00:99 nud permanent");
        self.run(&unheard_by.map_or("ip neighbour flush dev eth0 nud permanent".to_owned(), entry)).unwrap();
        self.unheard_by = unheard_by;
    }

    pub fn start_corosync(&mut self) {
        self.spawn("exec corosync -f", "corosync.out");
    }

    pub fn start_daemon(&mut self) {
        let disk = self.folder.display();
        let all = self.folder.parent().unwrap().display();
        let options =
            format!("--cib {all}/cib.xml --state-dir {disk}/state --socket {disk}/socket --agent-dir {AGENTS} --log plain");
        self.spawn(&format!("exec {PROGRAM} {options}"), "pengined.log");
    }

    fn spawn(&mut self, command: &str, log: &str) {
        let log = || File::options().append(true).create(true).open(self.folder.join(log)).unwrap();
        let words = self.namespace.as_ref().unwrap().entrance();
        let process = Command::new(&words[0])
            .args(&words[1..])
            .args(["sh", "-c", command])
            .stdin(Stdio::null())
            .stdout(log())
            .stderr(log())
            .spawn();
        self.processes.push(process.unwrap());
    }

    /// Cuts the machine's power.
    pub fn switch_off(&mut self) {
        let Some(namespace) = self.namespace.take() else { return };
        // The first process in it ends after all others.
        let children = format!("/proc/{pid}/task/{pid}/children", pid = namespace.pid());
        let first = fs::read_to_string(children).unwrap().trim().to_owned();
        // A process that waits for a stopped one is stopped, too, and would never notice its end.
        self.processes.iter_mut().for_each(|process| process.kill().unwrap());
        drop(namespace);
        wait_for("end of a machine", || {
            let state = fs::read_to_string(format!("/proc/{first}/stat")).unwrap_or_default();
            (state.is_empty() || state.contains(") Z ")).then_some(())
        });
        for mut process in self.processes.drain(..) {
            process.wait().unwrap();
        }
        let _ = fs::remove_file(self.folder.join("socket"));
    }

    /// Runs a command in the machine. Returns the output if the machine is on and the command succeeded.
    pub fn run(&self, command: &str) -> Option<String> {
        self.namespace.as_ref()?.run(command)
    }

    /// Sends a signal to a program in the machine.
    pub fn signal(&self, signal: &str, program: &str) {
        self.run(&format!("pkill -{signal} -x {program}")).unwrap();
    }

    /// Whether a program runs in the machine.
    pub fn runs(&self, program: &str) -> bool {
        self.run(&format!("pgrep -x {program}")).is_some()
    }

    /// What the machine does, seen from outside of the cluster.
    pub fn deeds(&self) -> Deeds {
        let look = "ip address show dev eth0; cat /run/roles.state; cat /run/everywhere.state && echo everywhere; true";
        let text = self.run(&format!("({look}) 2>/dev/null")).unwrap_or_default();
        let has_line = |wanted: &str| text.lines().any(|line| line == wanted);
        Deeds {
            is_addressed: text.contains("192.168.1.8/24"),
            is_promoted: has_line("master"),
            has_copies: (has_line("master") || has_line("slave")) && has_line("everywhere"),
        }
    }

    /// Where its daemon listens.
    pub fn socket(&self) -> PathBuf {
        self.folder.join("socket")
    }

    /// The end of corosync's output.
    pub fn corosync_log(&self) -> String {
        let log = fs::read_to_string(self.folder.join("corosync.log")).unwrap_or_default();
        let lines: Vec<&str> = log.lines().collect();
        lines[lines.len().saturating_sub(40)..].join("\n")
    }

    pub fn log(&self) -> String {
        fs::read_to_string(self.folder.join("pengined.log")).unwrap_or_default()
    }
}

/// Sends a request to the daemon at a socket, if there is one. If that daemon hangs, this returns when its machine is switched
/// off.
pub fn ask(socket: &Path, request: &Request) -> Option<Reply> {
    Client::connect(socket).ok()?.ask(request).ok()
}

/// The state of the cluster from the daemon at a socket.
pub fn status(socket: &Path) -> Option<ClusterStatus> {
    match ask(socket, &Request::Status)? {
        Reply::Status(status) => Some(*status),
        _ => None,
    }
}

fn corosync(folder: &Path, machines: u32) -> String {
    let node = |id| format!("  node {{\n    ring0_addr: 192.168.1.1{id}\n    nodeid: {id}\n    name: {}\n  }}\n", name(id));
    let nodes: String = (1..=machines).map(node).collect();
    let two = if machines == 2 { "  two_node: 1\n" } else { "" };
    format!(
        "totem {{\n  version: 2\n  cluster_name: test\n  transport: knet\n  crypto_cipher: none\n  crypto_hash: none\n  token: 1000\n}}\n\
         quorum {{\n  provider: corosync_votequorum\n{two}}}\n\
         nodelist {{\n{nodes}}}\n\
         system {{\n  sched_rr: no\n}}\n\
         logging {{\n  to_stderr: no\n  to_syslog: no\n  to_logfile: yes\n  logfile: {}/corosync.log\n}}\n",
        folder.display()
    )
}
