//! A machine of the cluster: a separate network, mounts and processes, with corosync and Pacemaker.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use pengine_testing::namespace::Namespace;

use super::wait_for;

const SCHEDULER: &str = env!("CARGO_BIN_EXE_pengine-schedulerd");
const WEB: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../fixtures/daemon-web");
const AGENTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/pacemaker/agents");
const SHARED_AGENTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/real_cluster/agents");

const REPOSITORY: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// Where Debian's Pacemaker has its scheduler.
pub const PLACE: &str = "/usr/lib/pacemaker/pacemaker-schedulerd";

/// Where the machine has the folder of another Debian.
const ROOT: &str = "/mnt/root";

/// Who decides.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Scheduler {
    /// This project's program.
    Ours,
    /// Pacemaker's own scheduler. This project's program compares its plans.
    Shadow,
    /// Pacemaker's own scheduler alone.
    Original,
}

/// A machine, switched on or off.
pub struct Machine {
    pub id: u32,
    folder: PathBuf,
    scheduler: Scheduler,
    namespace: Option<Namespace>,
    /// The processes that were started in it.
    processes: Vec<Child>,
}

/// The name of a machine.
pub fn name(id: u32) -> String {
    format!("n{id}")
}

/// The folder of another Debian, whose Pacemaker is to be used instead of this machine's.
pub fn root() -> Option<PathBuf> {
    std::env::var_os("PENGINE_PACEMAKER_ROOT").map(PathBuf::from)
}

/// The commands that make another Debian ready for a machine. They don't change its folder.
fn prepare_root(root: &Path) -> String {
    let repository = fs::canonicalize(REPOSITORY).unwrap();
    let temporary = std::env::temp_dir();
    let programs = Path::new(SCHEDULER).parent().unwrap();
    let binds: String = [repository.as_path(), programs, &temporary, Path::new("/dev")]
        .map(|path| format!(" && mkdir -p {ROOT}{path} && mount --rbind {path} {ROOT}{path}", path = path.display()))
        .concat();
    format!(
        "mount -t tmpfs none /mnt && mkdir /mnt/changes /mnt/work {ROOT} \
         && mount -t overlay none -o lowerdir={},upperdir=/mnt/changes,workdir=/mnt/work {ROOT} \
         && mount -t proc none {ROOT}/proc && mkdir -p {ROOT}/var/lib/corosync{binds}",
        root.display()
    )
}

/// Runs a command. Returns its output, or its errors if it failed.
pub fn run(entrance: &[String], command: &str) -> Result<String, String> {
    let output = Command::new(&entrance[0]).args(&entrance[1..]).args(["sh", "-c", command]).output().unwrap();
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    if output.status.success() { Ok(text(&output.stdout)) } else { Err(text(&output.stdout) + &text(&output.stderr)) }
}

impl Machine {
    /// A machine that is off. Its disk is a folder.
    pub fn new(all: &Path, id: u32, machines: u32, scheduler: Scheduler) -> Self {
        let folder = all.join(name(id));
        for part in ["corosync", "pacemaker/cib", "log"] {
            fs::create_dir_all(folder.join(part)).unwrap();
        }
        fs::write(folder.join("corosync/corosync.conf"), corosync(machines)).unwrap();
        fs::copy(all.join("cib.xml"), folder.join("pacemaker/cib/cib.xml")).unwrap();
        Self { id, folder, scheduler, namespace: None, processes: Vec::new() }
    }

    pub fn is_on(&self) -> bool {
        self.namespace.is_some()
    }

    /// Switches the machine on. Corosync and Pacemaker start.
    pub fn switch_on(&mut self, hub: &Namespace) {
        let Self { id, folder, .. } = &*self;
        let machine = Namespace::with_processes();
        let wire =
            format!("ip link delete v{id} 2>/dev/null; ip link add v{id} type veth peer name eth0 netns {}", machine.pid());
        hub.run(&format!("{wire} && ip link set v{id} master br0 up")).unwrap();
        let (disk, all) = (folder.display(), folder.parent().unwrap().display());
        let scheduler = match self.scheduler {
            Scheduler::Ours => "pengine-schedulerd install",
            Scheduler::Shadow => "pengine-schedulerd install --shadow",
            Scheduler::Original => "true",
        };
        let preparations = [
            format!("ip address add 192.168.1.1{id}/24 dev eth0 && ip link set eth0 up"),
            "mount -t tmpfs none /run && mount -t tmpfs none /dev/shm && mount -t tmpfs none /srv".to_owned(),
            "mount -t tmpfs none /var/lib/corosync".to_owned(),
            format!("mount --bind {disk}/corosync /etc/corosync"),
            format!("mount --bind {disk}/pacemaker /var/lib/pacemaker && mount --bind {disk}/log /var/log/pacemaker"),
            "cd /var/lib/pacemaker && mkdir -p pengine cores blackbox /run/crm /run/resource-agents".to_owned(),
            "chown -R hacluster:haclient . /run/crm /run/resource-agents /var/log/pacemaker".to_owned(),
            "mkdir /run/sbin".to_owned(),
            format!("sed s,FOLDER,{all}/power, {SHARED_AGENTS}/fence_box >/run/sbin/fence_box"),
            "chmod 755 /run/sbin/fence_box && mount -t overlay none -o lowerdir=/run/sbin:/usr/sbin /usr/sbin".to_owned(),
            overlay("/usr/lib/ocf/resource.d", &[&format!("{AGENTS}/resource.d"), &format!("{SHARED_AGENTS}/resource.d")]),
            writable("/usr/lib/pacemaker"),
            writable("/var/lib/dpkg"),
            format!("mount -t tmpfs none /usr/local/sbin && cp {SCHEDULER} /usr/local/sbin"),
            scheduler.to_owned(),
            "mkdir -p /srv/web/exported /srv/web/htdocs".to_owned(),
            format!("echo {} >/srv/web/exported/index.html && cp {WEB}/nginx.conf /srv/web", name(*id)),
        ];
        if let Some(root) = root() {
            run(&machine.entrance(), &prepare_root(&root)).unwrap();
        }
        run(&entrance(&machine), &preparations.join(" && ")).unwrap();
        // It goes on in the background when it is ready.
        run(&entrance(&machine), "corosync >/dev/null 2>&1").unwrap();
        self.namespace = Some(machine);
        self.start_pacemaker();
    }

    pub fn start_pacemaker(&mut self) {
        let environment = "PCMK_logfile=/var/log/pacemaker/pacemaker.log";
        self.spawn(&format!("exec unshare --uts sh -c 'hostname n{} && {environment} exec pacemakerd'", self.id));
    }

    fn spawn(&mut self, command: &str) {
        let log = || File::options().append(true).create(true).open(self.folder.join("output")).unwrap();
        let words = self.entrance().unwrap();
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
        drop(namespace);
        wait_for("end of a machine", || {
            let state = fs::read_to_string(format!("/proc/{first}/stat")).unwrap_or_default();
            (state.is_empty() || state.contains(") Z ")).then_some(())
        });
        for mut process in self.processes.drain(..) {
            process.wait().unwrap();
        }
    }

    /// The beginning of a command line that runs a command in the machine, if it is on.
    pub fn entrance(&self) -> Option<Vec<String>> {
        self.namespace.as_ref().map(entrance)
    }

    /// Pacemaker's log.
    pub fn log(&self) -> String {
        fs::read_to_string(self.folder.join("log/pacemaker.log")).unwrap_or_default()
    }

    /// The end of the important lines of the log, and what the programs printed.
    pub fn end_of_logs(&self) -> String {
        let log = self.log();
        let is_important = |line: &&str| {
            ["\tnotice:", "\twarning:", "\terror:", "\tcrit:"].iter().any(|level| line.contains(level))
                && !["handle_ping", "failed to chown", "Requesting local execution", "Result of probe"]
                    .iter()
                    .any(|noise| line.contains(noise))
        };
        let lines: Vec<&str> = log.lines().filter(is_important).collect();
        let output = fs::read_to_string(self.folder.join("output")).unwrap_or_default();
        format!("{}\n-- output\n{output}", lines[lines.len().saturating_sub(120)..].join("\n"))
    }
}

/// The beginning of a command line that runs a command in a machine, with its programs.
fn entrance(machine: &Namespace) -> Vec<String> {
    let mut words = machine.entrance();
    if root().is_some() {
        words.extend(["chroot".to_owned(), ROOT.to_owned()]);
    }
    words
}

/// The command that lets a machine change a folder of its own.
fn writable(place: &str) -> String {
    let changes = format!("/run/changes{place}");
    format!(
        "mkdir -p {changes}/new {changes}/work && mount -t overlay none -o lowerdir={place},upperdir={changes}/new,workdir={changes}/work {place}"
    )
}

/// The command that adds the files of folders to a folder.
fn overlay(place: &str, more: &[&str]) -> String {
    format!("mount -t overlay none -o lowerdir={}:{place} {place}", more.join(":"))
}

fn corosync(machines: u32) -> String {
    let node = |id| format!("  node {{\n    ring0_addr: 192.168.1.1{id}\n    nodeid: {id}\n    name: {}\n  }}\n", name(id));
    let nodes: String = (1..=machines).map(node).collect();
    let two = if machines == 2 { "  two_node: 1\n" } else { "" };
    format!(
        "totem {{\n  version: 2\n  cluster_name: test\n  transport: knet\n  crypto_cipher: none\n  crypto_hash: none\n  token: 1000\n}}\n\
         quorum {{\n  provider: corosync_votequorum\n{two}}}\n\
         nodelist {{\n{nodes}}}\n\
         system {{\n  sched_rr: no\n}}\n\
         logging {{\n  to_stderr: no\n  to_syslog: no\n  to_logfile: yes\n  logfile: /var/log/pacemaker/corosync.log\n}}\n",
    )
}
