//! Runs a test in a network of its own. All services of a machine have the same name there, so two of them can't run in one network.

use std::env;
use std::os::unix::process::CommandExt as _;
use std::process::Command;

use pengine_testing::namespace::Namespace;

/// Says to the second process that it is the isolated one.
const MARK: &str = "PENGINE_ISOLATED_TEST";

/// These are empty in the isolated process, and its changes to them stay there.
const SETUP: &str = "ip link set lo up; for folder in /dev/shm /run; do mount -t tmpfs tmpfs $folder; done; exec \"$@\"";

/// Runs the body of the test in a process with its own network, mounts and processes.
pub fn isolated(body: impl FnOnce()) {
    if env::var_os(MARK).is_some() {
        return body();
    }
    // This skips the test if the machine doesn't allow namespaces.
    drop(Namespace::with_processes());
    // The harness gives each test a process, so that process can begin again.
    let mut command = Command::new("unshare");
    command.args(["--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc", "sh", "-c", SETUP, "sh"]);
    let error = command.arg(env::current_exe().unwrap()).args(env::args_os().skip(1)).env(MARK, "1").exec();
    panic!("unshare: {error}");
}
