//! Tests of `pengine cluster`. Each machine is a folder, and a script takes the place of ssh.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use pengine_testing::needs;
use tempfile::TempDir;

/// A script in place of ssh and corosync-cfgtool. It finds the folder of a machine by name, and has a talkative login shell.
const SSH: &str = r#"#!/bin/sh
while [ "$1" != -- ]; do shift; done
echo 'Note: production'
trap 'echo Goodbye' EXIT
sh -c "$(echo "$3" | sed "s,ROOT/alice,ROOT/$2,g; s,corosync-cfgtool -R,touch ROOT/$2/reloaded,")"
"#;

struct Machines(TempDir);

impl Machines {
    fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let ssh = SSH.replace("ROOT", folder.path().to_str().unwrap());
        let machines = Self(folder);
        machines.program("ssh", &ssh);
        // This corosync accepts every configuration, so the tests don't depend on the installed one.
        machines.program("corosync", "#!/bin/sh\n");
        machines.program("sudo", "#!/bin/sh\nexit 1\n");
        machines.program("id", "#!/bin/sh\necho \"${USER_ID:-0}\"\n");
        machines
    }

    /// Installs a program on all machines.
    fn program(&self, name: &str, text: &str) {
        let path = self.0.path().join(name);
        fs::write(&path, text).unwrap();
        fs::set_permissions(&path, fs::Permissions::from_mode(0o755)).unwrap();
    }

    /// Gives a machine a corosync.conf, and no key.
    fn configure(&self, machine: &str, text: &[u8]) {
        fs::create_dir(self.folder(machine)).unwrap();
        fs::write(self.folder(machine).join("corosync.conf"), text).unwrap();
    }

    fn folder(&self, machine: &str) -> PathBuf {
        self.0.path().join(machine)
    }

    /// Runs `pengine cluster` on alice.
    fn run(&self, words: &[&str]) -> (Option<i32>, String) {
        self.run_as("alice", words)
    }

    /// Runs `pengine cluster` on a machine with this name.
    fn run_as(&self, name: &str, words: &[&str]) -> (Option<i32>, String) {
        let path = format!("{}:{}", self.0.path().display(), std::env::var("PATH").unwrap());
        let output = Command::new(env!("CARGO_BIN_EXE_pengine"))
            .arg("cluster")
            .args(words)
            .args(["--here", name, "--directory"])
            .arg(self.folder("alice"))
            .env("PATH", path)
            .output()
            .unwrap();
        (output.status.code(), String::from_utf8(output.stdout).unwrap() + &String::from_utf8(output.stderr).unwrap())
    }
}

fn configuration(folder: &Path) -> String {
    fs::read_to_string(folder.join("corosync.conf")).unwrap_or_default()
}

#[test]
fn a_new_cluster_is_copied_to_all_machines() {
    let machines = Machines::new();
    let (status, text) = machines.run(&["init", "--name", "web", "alice=192.0.2.1", "bob"]);
    assert_eq!(status, Some(0), "{text}");
    let (alice, bob) = (machines.folder("alice"), machines.folder("bob"));
    assert!(configuration(&alice).contains("cluster_name: web") && configuration(&alice).contains("two_node: 1"));
    let key = fs::metadata(alice.join("authkey")).unwrap();
    assert_eq!((key.len(), key.permissions().mode() & 0o777), (256, 0o400));
    assert_eq!(machines.run(&["propagate", "--dry-run"]).0, Some(0));
    assert!(!bob.exists());
    let (status, text) = machines.run(&["propagate"]);
    assert_eq!((status, text.as_str()), (Some(0), "Copied corosync.conf and authkey to bob\n"));
    for name in ["authkey", "corosync.conf"] {
        assert_eq!(fs::read(alice.join(name)).unwrap(), fs::read(bob.join(name)).unwrap());
    }
}

#[test]
fn a_machine_joins_a_cluster() {
    let machines = Machines::new();
    let (bob, carol) = (machines.folder("bob"), machines.folder("carol"));
    assert_eq!(machines.run_as("bob", &["init", "bob", "carol"]).0, Some(0));
    fs::rename(machines.folder("alice"), &bob).unwrap();
    let (status, text) = machines.run(&["join", "bob", "--dry-run"]);
    assert!(status == Some(0) && text.contains("name: alice") && !machines.folder("alice").exists(), "{text}");
    let (status, text) = machines.run(&["join", "bob", "--address", "192.0.2.1"]);
    assert_eq!(status, Some(0), "{text}");
    let here = configuration(&machines.folder("alice"));
    assert!(here.contains("ring0_addr: 192.0.2.1") && here.contains("nodeid: 3") && !here.contains("two_node"), "{here}");
    assert_eq!([configuration(&bob), configuration(&carol)], [here.clone(), here]);
    assert!(bob.join("reloaded").exists(), "{text}");
    assert_eq!(fs::read(carol.join("authkey")).unwrap().len(), 256);
    let (status, text) = machines.run(&["join", "bob"]);
    assert!(status == Some(64) && text.contains("--address 192.0.2.1"), "{text}");
    let (status, text) = machines.run_as("dave", &["join", "bob", "--address", "192.0.2.1"]);
    assert!(status == Some(64) && text.contains("--here alice"), "{text}");
    // A machine that was installed again gets its old place.
    fs::remove_dir_all(machines.folder("alice")).unwrap();
    let (status, text) = machines.run(&["join", "bob", "--address", "192.0.2.1"]);
    assert_eq!(status, Some(0), "{text}");
    assert_eq!(configuration(&machines.folder("alice")), configuration(&bob));
}

#[test]
fn a_machine_has_an_address_on_each_link() {
    let machines = Machines::new();
    let (status, text) = machines.run_as("bob", &["init", "bob=192.0.2.2,198.51.100.2", "carol=192.0.2.3,198.51.100.3"]);
    assert_eq!(status, Some(0), "{text}");
    fs::rename(machines.folder("alice"), machines.folder("192.0.2.2")).unwrap();
    let (status, text) = machines.run(&["join", "192.0.2.2", "--address", "192.0.2.1"]);
    assert!(status == Some(64) && text.contains("2 links") && text.contains("--address ADDRESS,ADDRESS"), "{text}");
    assert!(!machines.folder("alice").exists());
    let (status, text) = machines.run(&["join", "192.0.2.2", "--address", "192.0.2.1", "--address", "198.51.100.1"]);
    assert_eq!(status, Some(0), "{text}");
    let here = configuration(&machines.folder("alice"));
    assert!(here.contains("ring0_addr: 192.0.2.1\n    ring1_addr: 198.51.100.1\n"), "{here}");
    assert_eq!(configuration(&machines.folder("192.0.2.3")), here);
}

#[test]
fn a_configuration_that_corosync_refuses_is_not_copied() {
    let machines = Machines::new();
    assert_eq!(machines.run(&["init", "alice", "bob"]).0, Some(0));
    assert_eq!(machines.run(&["propagate"]).0, Some(0));
    let before = configuration(&machines.folder("bob"));
    machines.program(
        "corosync",
        "#!/bin/sh\ngrep -q 'name: carol' \"$3\" && echo 'error [MAIN] carol is not welcome' >&2 && exit 8\nexit 0\n",
    );
    fs::rename(machines.folder("alice"), machines.folder("first")).unwrap();
    let (status, text) = machines.run_as("carol", &["join", "bob", "--address", "192.0.2.3"]);
    assert!(status == Some(78) && text.contains("carol is not welcome") && text.contains("Nothing was changed"), "{text}");
    assert_eq!(configuration(&machines.folder("bob")), before);
    let left: Vec<_> = fs::read_dir(machines.folder("alice")).unwrap().collect();
    assert!(left.is_empty(), "{left:?}");
}

#[test]
fn the_installed_corosync_checks_configurations() {
    let machines = Machines::new();
    fs::remove_file(machines.folder("corosync")).unwrap();
    needs::programs(&["corosync"]);
    assert_eq!(machines.run(&["init", "alice=192.0.2.1", "bob=192.0.2.2"]).0, Some(0));
    assert_eq!(machines.run(&["propagate"]).0, Some(0));
    let file = machines.folder("alice").join("corosync.conf");
    fs::write(&file, configuration(&machines.folder("alice")).replace("aes256", "rot13")).unwrap();
    let (status, text) = machines.run(&["propagate"]);
    assert!(status == Some(78) && text.contains("Invalid cipher type"), "{text}");
    assert!(configuration(&machines.folder("192.0.2.2")).contains("aes256"));
}

#[test]
fn an_existing_cluster_is_not_overwritten() {
    let machines = Machines::new();
    for (nodes, problem) in [
        (["alice", "alice"], "two nodes are named 'alice'"),
        (["alice=192.0.2.1", "bob=192.0.2.1"], "the same address"),
        (["alice", "web server"], "can't be a node's name"),
        (["bob", "carol"], "not one of the nodes bob, carol"),
    ] {
        let (status, text) = machines.run(&["init", nodes[0], nodes[1]]);
        assert!(status == Some(64) && text.contains(problem), "{text}");
    }
    assert!(!machines.folder("alice").exists());
    assert_eq!(machines.run_as("alice.example.org", &["init", "alice", "bob"]).0, Some(0));
    let first = configuration(&machines.folder("alice"));
    let (status, text) = machines.run(&["init", "alice", "carol"]);
    assert!(status == Some(64) && text.contains("--force") && configuration(&machines.folder("alice")) == first, "{text}");
    assert_eq!(machines.run(&["init", "alice", "carol", "--force"]).0, Some(0));
    assert_eq!(fs::read_to_string(machines.folder("alice").join("corosync.conf.old")).unwrap(), first);
}

#[test]
fn a_sample_configuration_is_replaced() {
    let machines = Machines::new();
    fs::create_dir(machines.folder("alice")).unwrap();
    let sample = "nodelist {\n node {\n name: node1\n nodeid: 1\n ring0_addr: 127.0.0.1\n }\n}\n";
    fs::write(machines.folder("alice").join("corosync.conf"), sample).unwrap();
    let (status, text) = machines.run(&["init", "alice", "bob"]);
    assert_eq!(status, Some(0), "{text}");
}

#[test]
fn unreachable_machines_are_named() {
    let machines = Machines::new();
    let (status, text) = machines.run(&["propagate"]);
    assert!(status == Some(65) && text.contains("pengine cluster init"), "{text}");
    let (status, text) = machines.run(&["join", "nobody"]);
    assert!(status == Some(102) && text.contains("nobody"), "{text}");
}

#[test]
fn a_join_changes_only_the_lines_that_it_must() {
    let file = |version: u32, votes: u32, more: &str| {
        format!(
            "# Ask Ann first {{\ntotem {{\n\tversion:\t2\n\tconfig_version: {version}\n}}\n\n\
             nodelist {{\n\tnode {{\n\t\t# rack 4\n\t\tring0_addr: bob\n\t\tnodeid: 65535\n\t}}\n\n{more}}}\n\n\
             quorum {{\n\texpected_votes: {votes}\n\ttwo_node: 0\n\tauto_tie_breaker: 1\n}}\n"
        )
    };
    let machines = Machines::new();
    machines.configure("bob", file(7, 1, "").as_bytes());
    let (status, text) = machines.run(&["join", "bob"]);
    assert_eq!(status, Some(0), "{text}");
    let alice = "\tnode {\n\t\tring0_addr: alice\n\t\tname: alice\n\t\tnodeid: 1\n\t}\n";
    assert_eq!(configuration(&machines.folder("bob")), file(8, 2, alice));
}

#[test]
fn a_configuration_without_nodes_is_not_joined() {
    let machines = Machines::new();
    machines.configure("bob", b"totem {\n version: 2\n}\n");
    let (status, text) = machines.run(&["join", "bob"]);
    assert!(status == Some(78) && text.contains("lists no nodes"), "{text}");
}

#[test]
fn a_key_in_the_configuration_stays_secret() {
    let machines = Machines::new();
    machines.configure("bob", b"totem {\n key: secret\n}\nnodelist {\n node {\n ring0_addr: bob\n }\n}\n");
    assert_eq!(machines.run(&["join", "bob"]).0, Some(0));
    assert_eq!(fs::metadata(machines.folder("bob/corosync.conf")).unwrap().permissions().mode() & 0o777, 0o600);
}

#[test]
fn the_key_that_the_configuration_names_is_copied() {
    let machines = Machines::new();
    machines.configure("bob", b"totem {\n keyfile: /etc/corosync/site.key\n}\nnodelist {\n node {\n ring0_addr: bob\n }\n}\n");
    fs::write(machines.folder("bob/site.key"), "in use").unwrap();
    fs::write(machines.folder("bob/authkey"), "left over").unwrap();
    assert_eq!(machines.run(&["join", "bob"]).0, Some(0));
    assert_eq!(fs::read_to_string(machines.folder("alice/site.key")).unwrap(), "in use");
}

#[test]
fn a_configuration_in_another_encoding_is_not_taken_for_missing() {
    let machines = Machines::new();
    machines.configure("alice", b"# M\xfcnchen\nnodelist {\n node {\n ring0_addr: alice\n }\n}\n");
    let (status, text) = machines.run(&["init", "alice", "bob"]);
    assert!(status == Some(64) && text.contains("--force"), "{text}");
}

#[test]
fn nodes_may_differ_only_in_their_domains() {
    let machines = Machines::new();
    assert_eq!(machines.run_as("db.east.example", &["init", "DB.East.example", "DB.West.example"]).0, Some(0));
    assert_eq!(machines.run_as("DB.East.example", &["propagate"]).1, "Copied corosync.conf and authkey to DB.West.example\n");
    assert_eq!(machines.run_as("DB", &["propagate"]).0, Some(64));
}

#[test]
fn a_login_that_interferes_is_noticed() {
    let machines = Machines::new();
    assert_eq!(machines.run(&["init", "alice", "bob"]).0, Some(0));
    let reading = fs::read_to_string(machines.folder("ssh")).unwrap().replace("echo 'Note: production'", "read -r answer");
    for (ssh, words) in [
        (reading.as_str(), "by ssh: the file arrived incomplete"),
        ("#!/bin/sh\necho Log in as admin\n", "forces another command"),
    ] {
        machines.program("ssh", ssh);
        let (status, text) = machines.run(&["propagate"]);
        assert!(status == Some(102) && text.contains(words) && !machines.folder("bob/authkey").exists(), "{text}");
        assert!(text.contains("can't run a command on bob") && !text.contains("&&"), "{text}");
    }
}

/// Alice and bob, where a stand-in for Pacemaker runs with this resource.
fn under_pacemaker(resource: &str) -> Machines {
    let machines = Machines::new();
    assert_eq!(machines.run(&["init", "alice", "bob"]).0, Some(0));
    machines
        .program("systemctl", "#!/bin/sh\ncase $* in *LoadState*) echo loaded ;; is-active*pacemaker*) echo active ;; esac\n");
    machines.program("corosync-cmapctl", "#!/bin/sh\n");
    let cib = format!(
        r#"<cib validate-with="pacemaker-3.9"><configuration><crm_config/><nodes><node id="1" uname="alice"/><node id="2" uname="bob"/>
           </nodes><resources>{resource}</resources><constraints/></configuration></cib>"#
    );
    machines.program("cibadmin", &format!("#!/bin/sh\necho '{cib}'\n"));
    machines
}

#[test]
fn adopt_shows_each_daemon_the_configuration_as_pacemaker_has_it() {
    let machines = under_pacemaker(r#"<primitive id="check" class="nagios" type="check_tcp"/>"#);
    for (daemon, words) in [
        (r#"grep -q nagios "$2" && case $* in *bob) echo not here; exit 1 ;; esac"#, "* bob: not here"),
        ("echo unexpected argument >&2; exit 64", "* alice, bob: 'pengined --check' fails (unexpected argument)"),
    ] {
        machines.program("pengined", &format!("#!/bin/sh\n{daemon}\n"));
        let (status, text) = machines.run(&["adopt", "--dry-run"]);
        assert!(status == Some(1) && text.contains(words), "{text}");
    }
}

#[test]
fn the_doctor_needs_no_program_for_a_watchdog() {
    for (agent, expected) in [("fence_watchdog", 0), ("fence_other", 1)] {
        let machines = under_pacemaker(&format!(r#"<primitive id="device" class="stonith" type="{agent}"/>"#));
        for missing in ["pengine", agent] {
            machines.program(missing, "#!/bin/sh\nexit 127\n");
        }
        let (status, text) = machines.run(&["doctor"]);
        assert_eq!(status, Some(expected), "{text}");
    }
}

#[test]
fn the_doctor_names_a_node_in_another_time_zone() {
    let machines = under_pacemaker("");
    machines.program("pengine", "#!/bin/sh\n");
    machines.program("date", "#!/bin/sh\necho \"${OFFSET:-+0100}\"\n");
    machines.program("ssh", &SSH.replace("sh -c", "OFFSET=+0930 sh -c"));
    let (status, text) = machines.run(&["doctor"]);
    assert!(status == Some(1) && text.starts_with("bob: the time zone differs"), "{text}");
}

/// Lets ssh log in to all other machines as an ordinary user.
fn without_root_by_ssh(machines: &Machines) {
    let ssh = fs::read_to_string(machines.folder("ssh")).unwrap();
    machines.program("ssh", &ssh.replace("sh -c", "USER_ID=1000 OFFSET=+0930 sh -c"));
}

#[test]
fn no_machine_is_changed_unless_all_grant_the_rights() {
    let machines = under_pacemaker("");
    without_root_by_ssh(&machines);
    let calls = machines.folder("calls");
    machines.program("systemctl", &format!("#!/bin/sh\ncase $1 in show | is-*) ;; *) echo $* >>{} ;; esac\n", calls.display()));
    for command in ["stop", "start", "adopt", "hand-back", "remote-key"] {
        for words in [&[command][..], &[command, "--dry-run"]] {
            let (status, text) = machines.run(words);
            assert!(
                status == Some(77) && text.contains("nothing was changed") && text.contains("to bob as root"),
                "{words:?}: {text}"
            );
        }
    }
    assert!(!calls.exists());
}

#[test]
fn the_doctor_finds_nothing_that_it_could_not_see() {
    let machines = under_pacemaker("");
    without_root_by_ssh(&machines);
    machines.program("pengine", "#!/bin/sh\n");
    machines.program("date", "#!/bin/sh\necho \"${OFFSET:-+0100}\"\n");
    let (status, text) = machines.run(&["doctor"]);
    assert!(
        status == Some(1) && text.starts_with("bob: not examined: ssh doesn't log in") && text.lines().count() == 1,
        "{text}"
    );
    machines.program("id", "#!/bin/sh\necho 1000\n");
    let (status, text) = machines.run(&["doctor"]);
    assert!(status == Some(77) && text.contains("run it as root"), "{text}");
}

#[test]
fn a_support_bundle_has_the_newest_lines_and_no_passwords() {
    needs::programs(&["tar", "bzip2"]);
    let machines = Machines::new();
    machines.configure("alice", b"totem {\n}\nnodelist {\n node {\n  name: alice\n  nodeid: 1\n  ring0_addr: alice\n }\n}\n");
    let bundle = r#"<bundle id="box"><podman image="i" options="-e ROOT_PASSWORD=HEAD,TAIL" run-command="app --password OTHER"/></bundle>"#;
    let cib = format!(r#"<cib validate-with="none"><configuration><resources>{bundle}</resources></configuration></cib>"#);
    machines.program("cibadmin", &format!("#!/bin/sh\necho '{cib}'\n"));
    // Like systemd 252, it gives the newest lines first only if it is asked to.
    let journal = r#"case "$*" in
        *--reverse*kernel) seq 20005 -1 1;;
        *--reverse*) printf 'login with OTHER failed\n  second line\nDB_PASSWORD=HEAD;TAIL\n';;
        esac"#;
    machines.program("journalctl", &format!("#!/bin/sh\n{journal}\n"));
    for program in
        ["pengine", "crm_mon", "stonith_admin", "corosync-quorumtool", "corosync-cfgtool", "systemctl", "dpkg-query", "rpm"]
    {
        machines.program(program, "#!/bin/sh\nexit 1\n");
    }
    let (status, said) = machines.run(&["report", "--local", machines.folder("case").to_str().unwrap()]);
    assert_eq!(status, Some(0), "{said}");
    let file = |name: &str| {
        let output = Command::new("tar").arg("-xOf").arg(machines.folder("case.tar.bz2")).arg(format!("case/{name}")).output();
        String::from_utf8(output.unwrap().stdout).unwrap()
    };
    assert!(file("alice/cib.xml").contains(r#"options="-e ROOT_PASSWORD=[masked 1]" run-command="app --password [masked 3]""#));
    assert_eq!(file("alice/journal.txt"), "DB_PASSWORD=******\nlogin with [masked 3] failed\n  second line\n");
    assert!(file("alice/kernel.txt").starts_with("6\n7\n") && file("alice/kernel.txt").ends_with("\n20005\n"));
    assert!(file("README.txt").contains("On alice, kernel.txt has only the newest 20000 lines"), "{}", file("README.txt"));
}

#[test]
fn a_user_with_sudo_has_the_rights() {
    needs::root();
    let machines = under_pacemaker("");
    without_root_by_ssh(&machines);
    machines.program("sudo", "#!/bin/sh\nwhile [ $1 != sh ]; do shift; done\nUSER_ID=0 exec \"$@\"\n");
    let (status, text) = machines.run(&["start", "--dry-run"]);
    assert!(status == Some(0) && text.contains("Would start the cluster on alice, bob"), "{text}");
}

#[test]
fn init_keeps_the_consensus_of_corosync_unless_asked() {
    let pair = ["alice=192.0.2.1", "bob=192.0.2.2"];
    for (option, is_short) in [(&[][..], false), (&["--short-consensus"], true)] {
        let machines = Machines::new();
        let (status, output) = machines.run(&[&["init"], option, &pair].concat());
        assert_eq!(status, Some(0), "{output}");
        assert_eq!(configuration(&machines.folder("alice")).contains("consensus"), is_short);
    }
    let (status, output) = Machines::new().run(&["init", "--short-consensus", pair[0], pair[1], "carol=192.0.2.3"]);
    assert!(status == Some(64) && output.contains("only for two nodes"), "{output}");
}

#[test]
fn commands_that_start_daemons_refuse_another_directory() {
    let machines = Machines::new();
    for words in [&["create", "alice", "bob"][..], &["add", "carol"], &["add-quorum-device", "judge"], &["go-on-alone", "--yes"]]
    {
        let (status, text) = machines.run(words);
        assert!(status == Some(64) && text.contains("the running corosync"), "{text}");
    }
    assert!(!machines.folder("alice").exists());
}
