//! Networks, mounts and processes that are separate from the machine's.

use std::io::{BufRead as _, BufReader};
use std::process::{Child, Command, Stdio};

use crate::needs;

/// A separate network and separate mounts, for tests that change them.
pub struct Namespace {
    /// This process ends when its input is closed, so at the latest with the test.
    holder: Child,
    has_processes: bool,
}

impl Namespace {
    /// A new one with a loopback device. The test is skipped if this machine doesn't allow it.
    pub fn with_network() -> Self {
        Self::unshare(&[], false)
    }

    /// A new one with separate processes, too. Everything that was started in it ends with it.
    pub fn with_processes() -> Self {
        Self::unshare(&["--pid", "--fork", "--kill-child", "--mount-proc"], true)
    }

    /// A new one with the bridge `br0` at 192.168.1.1, which connects machines.
    pub fn with_bridge() -> Self {
        let hub = Self::with_network();
        let bridge = "ip link add br0 type bridge && ip address add 192.168.1.1/24 dev br0 && ip link set br0 up";
        if hub.run(&format!("{bridge} && ip link add probe type veth && ip link delete probe")).is_none() {
            needs::not_offered("a kernel with bridges and veth devices");
        }
        hub
    }

    fn unshare(more: &[&str], has_processes: bool) -> Self {
        needs::root();
        needs::programs(&["unshare", "nsenter", "ip"]);
        let holder = Command::new("unshare")
            .args(["--net", "--mount", "--propagation", "private"])
            .args(more)
            .args(["sh", "-c", "ip link set lo up && echo ready && cat; exit"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn();
        let mut namespace = Self { holder: holder.unwrap(), has_processes };
        let mut line = String::new();
        BufReader::new(namespace.holder.stdout.take().unwrap()).read_line(&mut line).unwrap();
        if line != "ready\n" {
            needs::not_offered("the right to make namespaces");
        }
        namespace
    }

    /// A process in the namespace, by the number that it has outside.
    pub fn pid(&self) -> u32 {
        self.holder.id()
    }

    /// The beginning of a command line that runs a command in the namespace.
    pub fn entrance(&self) -> Vec<String> {
        let pid = self.pid();
        let mut words = vec!["nsenter".to_owned(), format!("--target={pid}"), "--net".to_owned(), "--mount".to_owned()];
        if self.has_processes {
            words.push(format!("--pid=/proc/{pid}/ns/pid_for_children"));
        }
        words
    }

    /// Runs a command in the namespace. Returns its output if it succeeded.
    pub fn run(&self, command: &str) -> Option<String> {
        let words = self.entrance();
        let output = Command::new(&words[0]).args(&words[1..]).args(["sh", "-c", command]).output().unwrap();
        output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
    }
}

impl Drop for Namespace {
    fn drop(&mut self) {
        // It may have ended by itself.
        let _ = self.holder.kill();
        let _ = self.holder.wait();
    }
}
