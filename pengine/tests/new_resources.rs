//! What a new cluster and a new resource get without asking: stickiness, a monitor, and a start beside their data.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;

use crate::practice::Cluster;

const THREE_NODES: &str = "node alice\nnode bob\nnode carol\nprimitive power stonith:fence_sbd params devices=/dev/sdx\n";
const DATA: &str = "primitive data ocf:heartbeat:Filesystem params device=/dev/sdb1 directory=/var/lib/mysql fstype=ext4";

/// A cluster without resources but its fence device. Its machine has the agent `ocf:test:Slow`.
fn new_cluster() -> Cluster {
    let cluster = Cluster::running(THREE_NODES);
    let folder = cluster.directory.path().join("resource.d/test");
    fs::create_dir_all(&folder).unwrap();
    let actions = "<action name='start' timeout='90s'/><action name='monitor' interval='7s' timeout='30s'/>";
    fs::write(
        folder.join("Slow"),
        format!("#!/bin/sh\necho \"<resource-agent><actions>{actions}</actions></resource-agent>\"\n"),
    )
    .unwrap();
    fs::set_permissions(folder.join("Slow"), fs::Permissions::from_mode(0o755)).unwrap();
    cluster
}

/// Runs a command such as `load update` with a file that has this text. Returns its messages.
fn with_file(cluster: &Cluster, command: &str, text: &str) -> String {
    let file = cluster.directory.path().join("change.crm");
    fs::write(&file, text).unwrap();
    let output = cluster.run(&format!("configure {command} {}", file.display()));
    assert!(output.status.success(), "{command}: {output:?}");
    String::from_utf8(output.stderr).unwrap()
}

fn node_of(cluster: &Cluster, resource: &str) -> Option<String> {
    cluster.wait_until_idle();
    let list = cluster.text("resource list");
    list.lines().find_map(|line| match Vec::from_iter(line.split_whitespace())[..] {
        [id, "Started", node, ..] if id == resource => Some(node.to_owned()),
        _ => None,
    })
}

#[test]
fn a_new_database_starts_where_its_file_system_is() {
    // Its path is a parameter, a part of one, or the agent's default.
    for parameters in ["params datadir=/var/lib/mysql/shop", "params additional_parameters=--datadir=/var/lib/mysql", ""] {
        let cluster = new_cluster();
        with_file(&cluster, "load update --wait", DATA);
        let said = with_file(&cluster, "load update --wait", &format!("primitive sql ocf:heartbeat:mysql {parameters}"));
        assert!(said.contains("sql: its data is in /var/lib/mysql"), "{said}");
        let home = node_of(&cluster, "data").unwrap();
        assert_eq!(node_of(&cluster, "sql"), Some(home.clone()), "{parameters}");

        cluster.text(&format!("node standby {home} --wait"));
        assert_eq!(node_of(&cluster, "sql"), Some(node_of(&cluster, "data").unwrap()), "{parameters}");
    }
}

#[test]
fn a_new_database_waits_for_its_file_system() {
    let cluster = new_cluster();
    with_file(&cluster, "load update", &format!("{DATA} meta target-role=Stopped\nprimitive sql ocf:heartbeat:mysql"));
    assert_eq!(node_of(&cluster, "sql"), None);
    let why = cluster.text("explain sql").replace('\n', " ");
    assert!(why.contains("file system"), "{why}");

    cluster.text("resource start data --wait");
    assert_eq!(node_of(&cluster, "sql"), Some(node_of(&cluster, "data").unwrap()));
}

#[test]
fn a_service_that_has_run_is_not_kept_down_by_an_unused_file_system() {
    let cluster = new_cluster();
    with_file(&cluster, "load update --wait", "primitive sql ocf:heartbeat:mysql");
    with_file(&cluster, "load update --wait", &format!("{DATA} meta target-role=Stopped"));
    let home = node_of(&cluster, "sql").unwrap();
    cluster.text(&format!("node standby {home} --wait"));
    assert!(node_of(&cluster, "sql").is_some_and(|node| node != home));
}

#[test]
fn a_colocation_decides_even_against_the_data() {
    let cluster = new_cluster();
    with_file(
        &cluster,
        "load update --wait",
        &format!("{DATA}\nprimitive sql ocf:heartbeat:mysql\ncolocation apart -inf: sql data"),
    );
    assert_ne!(node_of(&cluster, "sql").unwrap(), node_of(&cluster, "data").unwrap());
}

#[test]
fn a_primitive_joins_a_group_in_the_same_change() {
    let cluster = new_cluster();
    cluster.text("configure primitive first ocf:test:Slow --group web --wait");
    let plan = cluster.text("configure primitive second ocf:test:Slow --group web --dry-run");
    assert!(plan.contains(&format!("second starts on {}", node_of(&cluster, "first").unwrap())), "{plan}");
    cluster.text("resource create second ocf:test:Slow --group web --wait");
    assert_eq!(cluster.text("configure show web"), "group web first second\n");

    for (group, problem) in [("power", "is not a group"), ("wbe", "did you mean 'web'")] {
        crate::verdicts::expect(&cluster, &format!("configure primitive third ocf:test:Slow --group {group}"), 64, problem);
    }
    assert!(!cluster.text("configure show").contains("third"));
}

#[test]
fn a_resource_without_a_monitor_gets_the_advised_one() {
    let cluster = new_cluster();
    let has_monitor = |id: &str| cluster.text(&format!("configure show {id}")).contains("op monitor interval=7s timeout=30s");
    cluster.text("configure primitive typed ocf:test:Slow op start timeout=5min");
    cluster.text("configure primitive bare ocf:test:Slow --bare");
    let text = "primitive loaded ocf:test:Slow\nprimitive bare ocf:test:Slow\n\
                primitive off ocf:test:Slow op monitor interval=9s enabled=false\n";
    assert!(with_file(&cluster, "load update", text).contains("no monitor for loaded,"));
    assert_eq!(["typed", "loaded", "bare", "off"].map(has_monitor), [true, true, false, false]);

    cluster.text("configure delete typed");
    with_file(&cluster, "apply --check", &format!("{THREE_NODES}{text}"));
}

#[test]
fn a_node_that_returns_moves_nothing_in_a_new_cluster() {
    let cluster = new_cluster();
    let resources = "primitive a ocf:test:Slow\nprimitive b ocf:test:Slow\nprimitive c ocf:test:Slow\n";
    // A file that is silent about the stickiness keeps it.
    with_file(&cluster, "load replace --wait", &format!("{THREE_NODES}{resources}"));
    // It still does after a backup was restored.
    with_file(&cluster, "load replace", &cluster.text("configure show"));
    with_file(&cluster, "apply --check", &format!("{THREE_NODES}{resources}"));
    cluster.text("node standby bob --wait");
    assert!(!cluster.text("node online bob --dry-run").contains(" move"));

    cluster.text("configure rsc_defaults resource-stickiness=0");
    assert!(cluster.text("node online bob --dry-run").contains(" moves from "));
}

#[test]
fn an_option_shows_its_default() {
    let cluster = new_cluster();
    assert_eq!(cluster.text("property no-quorum-policy"), "stop\n");
    assert!(cluster.text("property no-quorum-policy --output-as=json").contains(r#""is_default": true"#));
    cluster.text("property fencing-timeout=90s");
    assert_eq!(cluster.text("property stonith-timeout"), "90s\n");
    assert!(!cluster.run("property no-such-option").status.success());
}

#[test]
fn an_operation_gets_its_first_timeout() {
    let cluster = new_cluster();
    cluster.text("configure primitive sql ocf:test:Slow op monitor interval=20s");
    cluster.text("configure set sql.start.timeout=120s");
    assert!(cluster.text("configure show sql").contains("op start interval=0s timeout=120s"));
}
