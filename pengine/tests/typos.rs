//! Typos in changes are refused, or get a warning. `typos/commands.txt` lists commands, each after what becomes of it.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;

use pengine_testing::{needs, sample};

use crate::practice::Cluster;

/// The agents by their paths, each with its parameters. `port` is a number.
const AGENTS: [(&str, &str); 4] =
    [("drill/Svc", "port level"), ("drill/Db", "port level"), ("heartbeat/IPaddr2", "ip cidr_netmask"), ("heartbeat/Dummy", "")];

fn cluster() -> Cluster {
    let cluster = Cluster::of(include_str!("typos/cluster.crm"));
    for (name, parameters) in AGENTS {
        let content = |name| if name == "port" { "integer" } else { "string" };
        let parameter = |name| format!(r#"<parameter name="{name}"><content type="{}"/></parameter>"#, content(name));
        let parameters: String = parameters.split_whitespace().map(parameter).collect();
        let path = cluster.directory.path().join("resource.d").join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        let metadata = format!("<resource-agent><parameters>{parameters}</parameters><actions/></resource-agent>");
        fs::write(&path, format!("#!/bin/sh\necho '{metadata}'\n")).unwrap();
        fs::set_permissions(path, Permissions::from_mode(0o755)).unwrap();
    }
    assert!(cluster.run("configure rsc_ticket paris-dbip paris: dbip").status.success());
    assert!(cluster.run("ticket grant paris --wait").status.success());
    cluster
}

/// What becomes of a command, and its messages.
fn outcome(cluster: &Cluster, command: &str) -> (&'static str, String) {
    let configuration = || cluster.run("cib query --section configuration").stdout;
    let (before, output) = (configuration(), cluster.run(command));
    let (is_changed, text) = (configuration() != before, String::from_utf8(output.stderr).unwrap());
    if is_changed {
        assert!(cluster.run("configure undo --force --wait").status.success(), "{command}");
    }
    let outcome = match output.status.success() {
        false if is_changed => "failed, but saved",
        false => "refused",
        true if text.is_empty() => "silent",
        true => "warned",
    };
    (outcome, text)
}

#[test]
fn typos_are_noticed() {
    needs::programs(&["fence_dummy"]);
    let (cluster, mut wrong) = (cluster(), Vec::new());
    for (expected, command) in
        include_str!("typos/commands.txt").lines().filter_map(|line| line.split_once(' ')).step_by(sample::step())
    {
        let (found, text) = outcome(&cluster, command.trim());
        if found != expected {
            wrong.push(format!("{found}: {command}\n{text}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_forced_typo_blocks_no_later_change() {
    let cluster = cluster();
    for command in [
        "resource param httpd port 80a --force",
        "resource meta httpd target_role Stopped --force",
        "node attribute set n1 stanby on --force",
        "node attribute set n1 stanby off",
        "ticket grant prais --force",
        "ticket revoke prais",
        "resource param httpd level 2",
        "configure rename httpd apache",
    ] {
        assert!(cluster.run(command).status.success(), "{command}: {:?}", cluster.run(command));
    }
}

#[test]
fn names_that_the_cluster_may_get_are_accepted() {
    let cluster = cluster();
    assert!(cluster.run("node attribute set n1 link up --lifetime reboot").status.success());
    for (expected, rule) in
        [("silent", "link eq down"), ("silent", "site eq East"), ("warned", "rack eq 12"), ("warned", "defined gpu")]
    {
        let (found, text) = outcome(&cluster, &format!("configure location l1 web rule 1: {rule}"));
        assert_eq!(found, expected, "{rule}: {text}");
    }
}
