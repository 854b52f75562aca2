//! `pengine cluster roll` with a practice cluster. Scripts take the places of ssh and systemctl.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;

use pengine_testing::namespace::Namespace;

use crate::practice::Cluster;

const NODES: &str = "node 1: alice\nnode 2: bob\nnode 3: carol\nproperty fencing-enabled=false\n";
const COROSYNC: &str = "totem {\nversion: 2\n}\nnodelist {\nnode {\nname: alice\nnodeid: 1\nring0_addr: alice\n}\n\
    node {\nname: bob\nnodeid: 2\nring0_addr: bob\n}\nnode {\nname: carol\nnodeid: 3\nring0_addr: carol\n}\n}\n";
const SSH: &str = "while [ \"$1\" != -- ]; do shift; done\nexec sh -c \"$3\"";

/// All three machines are one, with its own `/var/lib` and `/etc/systemd`.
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
        let (program, folder) = (env!("CARGO_BIN_EXE_pengine"), self.cluster.directory.path().display());
        let roll = format!("{program} --socket {folder}/socket cluster --here alice --directory {folder} roll {words}");
        self.machine.run(&format!("PATH={folder}:$PATH {roll} 2>&1; echo exit $?")).unwrap()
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
        assert!(output.contains("bob is in standby"), "{output}");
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
