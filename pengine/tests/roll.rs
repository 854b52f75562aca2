//! `pengine cluster roll` with a practice cluster. Scripts take the places of ssh and systemctl.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;

use pengine_testing::namespace::Namespace;

use crate::practice::Cluster;

const NODES: &str = "node 1: alice\nnode 2: bob\nnode 3: carol\nproperty fencing-enabled=false\n";
const COROSYNC: &str = "totem {\nversion: 2\n}\nnodelist {\nnode {\nname: alice\nnodeid: 1\nring0_addr: alice\n}\n\
    node {\nname: bob\nnodeid: 2\nring0_addr: bob\n}\nnode {\nname: carol\nnodeid: 3\nring0_addr: carol\n}\n}\n";
/// Each machine has its own `/var/lib/pengine`. One that has a file `/var/lib/NAME.off` can't be reached.
const SSH: &str = r#"while [ "$1" != -- ]; do shift; done
[ ! -e "/var/lib/$2.off" ] || { echo 'No route to host' >&2; exit 255; }
mkdir -p /var/lib/pengine "/var/lib/$2"
exec unshare --mount sh -c 'mount --bind "/var/lib/$0" /var/lib/pengine && exec sh -c "$1"' "$2" "$3""#;
/// This command fails on carol, the second node, until that node is repaired.
const FAILS_ON_CAROL: &str = "--yes --no-trial -- sh -c '[ $PENGINE_NODE != carol ] || [ -e /var/lib/repaired ] && echo $PENGINE_NODE >>/var/lib/patched' Planted-secret";

/// All three machines are in one namespace, with its own `/var/lib` and `/etc/systemd`.
struct Site {
    cluster: Cluster,
    machine: Namespace,
}

impl Site {
    /// The service `web` runs on alice.
    fn new(text: &str) -> Self {
        let machine = Namespace::with_network();
        machine.run("mount -t tmpfs none /var/lib && { [ ! -d /etc/systemd ] || mount -t tmpfs none /etc/systemd; }").unwrap();
        let cluster = Cluster::running(&format!("{NODES}{text}\nlocation near web 1: alice\n"));
        let folder = cluster.directory.path();
        fs::write(folder.join("corosync.conf"), COROSYNC).unwrap();
        for (name, text) in [("ssh", SSH), ("systemctl", ""), ("corosync-quorumtool", ""), ("corosync-cmapctl", "")] {
            fs::write(folder.join(name), format!("#!/bin/sh\n{text}\n")).unwrap();
            fs::set_permissions(folder.join(name), fs::Permissions::from_mode(0o755)).unwrap();
        }
        Self { cluster, machine }
    }

    /// The output of a roll whose command writes down its node.
    fn roll(&self, options: &str) -> String {
        self.run(&format!("--yes {options} -- sh -c 'echo $PENGINE_NODE >>/var/lib/patched'"))
    }

    fn run(&self, words: &str) -> String {
        self.run_on("alice", words)
    }

    fn run_on(&self, node: &str, words: &str) -> String {
        let (program, folder) = (env!("CARGO_BIN_EXE_pengine"), self.cluster.directory.path().display());
        let roll = format!("{program} --socket {folder}/socket cluster --here {node} --directory {folder} roll {words}");
        let roll = roll.replace('\'', r"'\''");
        self.machine.run(&format!("export PATH={folder}:$PATH; ssh -- {node} '{roll}' 2>&1; echo exit $?")).unwrap()
    }

    fn patched(&self) -> String {
        self.machine.run("paste -sd ' ' /var/lib/patched").unwrap().trim().to_owned()
    }

    fn node_of_web(&self) -> String {
        self.cluster.wait_until_idle();
        let status: serde_json::Value = serde_json::from_slice(&self.cluster.run("status --output-as=json").stdout).unwrap();
        status["resources"][0]["node"].as_str().unwrap_or("none").to_owned()
    }

    fn has_leftovers(&self) -> bool {
        self.cluster.text("configure show").contains("pengine-roll-trial")
    }
}

#[test]
fn the_trial_is_the_only_move_of_a_service() {
    let site = Site::new("primitive web Dummy meta resource-stickiness=100");
    let output = site.roll("");
    assert!(output.contains("web moves to bob before the next node is patched") && output.ends_with("exit 0\n"), "{output}");
    assert!(!output.contains("is away: web moves"), "{output}");
    assert!(output.find("bob: moving web here").unwrap() < output.find("Node 2 of 3").unwrap(), "{output}");
    assert_eq!((site.node_of_web().as_str(), site.has_leftovers()), ("bob", false));
    assert_eq!(site.cluster.text("history --actions --output-as=json").matches(r#""stop""#).count(), 1);
}

#[test]
fn a_patch_that_breaks_a_service_reaches_only_one_node() {
    // With an infinite stickiness, the trial also needs a ban.
    for stickiness in ["100", "INFINITY"] {
        let broken = "params rule #uname eq bob practice-fails=start";
        let site = Site::new(&format!("primitive web Dummy {broken} meta resource-stickiness={stickiness}"));
        let output = site.roll("");
        assert!(output.contains("bob can't run web after the patch") && output.ends_with("exit 1\n"), "{output}");
        assert!(output.contains("bob is in standby") && output.contains("may have interrupted web"), "{output}");
        assert!(["alice", "carol"].contains(&site.node_of_web().as_str()) && !site.has_leftovers());

        let output = site.run("");
        assert!(output.contains("pengine resource cleanup web") && output.ends_with("exit 1\n"), "{output}");
        assert_eq!(site.patched(), "bob");

        site.cluster.text("configure unset web.params.practice-fails --wait");
        site.cluster.text("resource cleanup web --wait");
        let output = site.run("");
        assert!(output.contains("bob: moving web here") && output.ends_with("exit 0\n"), "{output}");
        assert_eq!((site.patched().split(' ').count(), site.has_leftovers()), (3, false));
    }
}

#[test]
fn a_roll_that_is_given_up_leaves_no_constraint() {
    let site = Site::new("primitive web Dummy meta resource-stickiness=100");
    let output = site.run("--yes -- sh -c '[ $PENGINE_NODE = bob ]'");
    assert!(output.ends_with("exit 1\n") && site.has_leftovers(), "{output}");
    assert!(site.run("--abandon").ends_with("exit 0\n") && !site.has_leftovers());
}

#[test]
fn the_trial_can_be_left_out() {
    let site = Site::new("primitive web Dummy meta resource-stickiness=100");
    let output = site.roll("--no-trial --node bob --node carol");
    assert!(output.ends_with("exit 0\n") && !output.contains("web"), "{output}");
    assert_eq!((site.patched().as_str(), site.node_of_web().as_str()), ("bob carol", "alice"));
}

#[test]
fn another_node_continues_a_roll_and_only_root_can_read_its_command() {
    let site = Site::new("primitive web Dummy meta resource-stickiness=100");
    assert!(site.run(FAILS_ON_CAROL).ends_with("exit 1\n"));
    assert!(!site.cluster.text("cib query").contains("Planted-secret"));
    let modes =
        site.machine.run("grep -rl Planted-secret /var/lib/alice /var/lib/bob /var/lib/carol | xargs stat -c %a").unwrap();
    assert_eq!(modes, "600\n600\n600\n");

    let output = site.run_on("bob", "--dry-run");
    for part in ["was last run on alice", "Planted-secret", "done: bob", "carol is in standby", "not begun: alice", "exit 0"] {
        assert!(output.contains(part), "{part}: {output}");
    }
    site.machine.run("touch /var/lib/repaired").unwrap();
    let output = site.run_on("bob", "");
    assert!(output.ends_with("exit 0\n"), "{output}");
    assert_eq!((site.patched().as_str(), site.has_leftovers()), ("bob carol alice", false));
    assert!(site.run_on("carol", "").contains("The roll is complete on bob, carol, alice"));
}

#[test]
fn a_roll_that_may_still_be_running_is_not_taken_over() {
    let site = Site::new("primitive web Dummy meta resource-stickiness=100");
    site.run(FAILS_ON_CAROL);
    site.machine.run("touch /var/lib/repaired /var/lib/alice.off").unwrap();
    let output = site.run_on("bob", "");
    assert!(output.contains("may still be running on alice") && output.ends_with("exit 1\n"), "{output}");
    assert_eq!(site.patched(), "bob");

    // The copy on alice is outdated when that machine returns.
    assert!(site.run_on("bob", "--abandon").ends_with("exit 0\n"));
    site.machine.run("rm /var/lib/alice.off").unwrap();
    assert!(site.run("").contains("there is no roll to continue"));
}

#[test]
fn an_outdated_copy_is_not_continued() {
    let site = Site::new("primitive web Dummy meta resource-stickiness=100");
    site.run(FAILS_ON_CAROL);
    site.machine.run("rm -r /var/lib/bob/roll; touch /var/lib/alice.off /var/lib/carol.off").unwrap();
    let output = site.run_on("bob", "--yes --node bob -- true");
    assert!(output.contains("no machine that can be reached has its progress") && output.ends_with("exit 1\n"), "{output}");
}
