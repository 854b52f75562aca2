//! The program `pengine-remoted`, in a network namespace of its own.

use std::process::Command;

use pengine_testing::needs;

/// Starts the daemon, and connects to it by IPv4 when it is ready.
const SCRIPT: &str = r#"
head -c 64 /dev/urandom >key && mkfifo log
"$0" --key key --state-dir "$PWD/state" --socket "$PWD/socket" >log 2>&1 &
trap "kill $!" EXIT
exec 3<log
grep -q ready <&3 && : </dev/tcp/127.0.0.1/3121
"#;
const ONLY_IPV6: &str = "ip link set lo up && echo 1 >/proc/sys/net/ipv6/bindv6only";

/// REMOTE-1: the remote daemon accepts hosts by IPv4, whatever the default for sockets of IPv6 is.
#[test]
fn hosts_may_use_ipv4_although_the_machine_keeps_it_off_ipv6_sockets() {
    needs::root();
    needs::programs(&["unshare", "ip", "bash"]);
    let folder = tempfile::tempdir().unwrap();
    let run = |script: &str| {
        let words = ["--net", "bash", "-c", script, env!("CARGO_BIN_EXE_pengine-remoted")];
        Command::new("unshare").args(words).current_dir(folder.path()).output().unwrap()
    };
    if !run(ONLY_IPV6).status.success() {
        needs::not_offered("a network namespace with IPv6");
    }
    let output = run(&format!("{ONLY_IPV6}{SCRIPT}"));
    assert!(output.status.success(), "{output:?}");
}
