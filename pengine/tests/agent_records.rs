//! Loading a file keeps what agents have recorded in the live configuration.

use std::fs;

use crate::practice::Cluster;
use crate::verdicts::expect;

const CONFIGURATION: &str = "\
node 1: a attributes master-db=1001 db-data-status=LATEST db-gtid=7 rack=1 db-zone=east
node 2: b attributes master-db=-1000 db-data-status=DISCONNECT
rsc_template postgres ocf:heartbeat:pgsql
primitive db @postgres
clone dbs db meta promotable=true
location zone dbs rule 1: db-zone eq east
location data dbs rule 1: db-data-status eq LATEST
property fencing-enabled=false
property replication: db_REPL_INFO=a
";

/// The cluster after a failover from a to b, with backups from before it.
fn after_failover() -> Cluster {
    let cluster = Cluster::of(CONFIGURATION);
    fs::write(cluster.directory.path().join("backup.crm"), cluster.text("configure save -")).unwrap();
    fs::write(cluster.directory.path().join("backup.xml"), cluster.text("cib query")).unwrap();
    for line in [
        "node attribute set a master-db=-1000 db-data-status=DISCONNECT rack=2 db-zone=west",
        "node attribute delete a db-gtid",
        "node attribute set b master-db=1001 db-data-status=LATEST db-gtid=9",
        "configure set replication.db_REPL_INFO=b",
    ] {
        cluster.text(line);
    }
    cluster
}

fn path(cluster: &Cluster, name: &str) -> String {
    cluster.directory.path().join(name).display().to_string()
}

fn assert_live_records(cluster: &Cluster, way: &str) {
    let (a, b) = (cluster.text("configure show a"), cluster.text("configure show b"));
    assert!(a.contains("master-db=-1000") && a.contains("=DISCONNECT") && !a.contains("db-gtid"), "{way}: {a}");
    assert!(b.contains("master-db=1001") && b.contains("=LATEST") && b.contains("db-gtid=9"), "{way}: {b}");
    assert!(cluster.text("configure show replication").contains("db_REPL_INFO=b"), "{way}");
}

#[test]
fn a_backup_restores_only_what_administrators_have_set() {
    for way in ["configure load replace", "configure load update", "configure load push", "cib replace --force", "shell --file"] {
        let cluster = after_failover();
        let script = format!("configure\nload replace {}\ncommit\n", path(&cluster, "backup.crm"));
        fs::write(path(&cluster, "script"), script).unwrap();
        let file = match way {
            "cib replace --force" => "backup.xml",
            "shell --file" => "script",
            _ => "backup.crm",
        };
        let output = cluster.run(&format!("{way} {}", path(&cluster, file)));
        assert!(output.status.success() && String::from_utf8_lossy(&output.stderr).contains("master-db (a, b)"), "{output:?}");
        assert_live_records(&cluster, way);
        let a = cluster.text("configure show a");
        assert!(a.contains("rack=1") && a.contains("db-zone=east"), "{way}: {a}");
    }
}

#[test]
fn a_difference_and_a_dry_run_show_what_a_load_would_do() {
    let cluster = after_failover();
    let backup = path(&cluster, "backup.crm");
    let difference = cluster.text(&format!("configure diff --file {backup}"));
    assert!(difference.contains("rack=1") && !difference.contains("node 2") && !difference.contains("REPL_INFO"), "{difference}");
    cluster.text("resource start dbs --wait");
    let plan = cluster.text(&format!("configure load replace {backup} --dry-run"));
    assert!(!plan.to_lowercase().contains("mote"), "{plan}");
}

#[test]
fn a_file_without_nodes_keeps_their_records() {
    let cluster = after_failover();
    let lines: Vec<&str> = CONFIGURATION.lines().filter(|line| !line.starts_with("node ") && !line.contains("REPL")).collect();
    fs::write(path(&cluster, "bare.crm"), lines.join("\n")).unwrap();
    for mode in ["replace", "push"] {
        cluster.text(&format!("configure load {mode} {}", path(&cluster, "bare.crm")));
        assert_live_records(&cluster, mode);
    }
}

#[test]
fn a_new_resource_gets_its_first_scores_from_the_file() {
    let cluster = Cluster::of("node 1: a\nnode 2: b\nproperty fencing-enabled=false");
    fs::write(path(&cluster, "new.crm"), CONFIGURATION).unwrap();
    let output = cluster.run(&format!("configure load update {} --force", path(&cluster, "new.crm")));
    assert!(String::from_utf8_lossy(&output.stderr).contains("no values of its own"), "{output:?}");
    assert!(cluster.text("configure show a").contains("master-db=1001"));
}

#[test]
fn a_user_can_change_a_record_on_purpose() {
    let cluster = after_failover();
    cluster.text("configure node a attributes master-db=5");
    fs::write(path(&cluster, "edited.xml"), cluster.text("cib query").replace(r#"value="9""#, r#"value="10""#)).unwrap();
    cluster.text(&format!("cib replace {}", path(&cluster, "edited.xml")));
    let text = cluster.text("configure show");
    assert!(text.contains("master-db=5") && text.contains("db-gtid=10"), "{text}");
}

#[test]
fn the_property_of_an_agent_is_not_undone() {
    let cluster = after_failover();
    assert!(
        cluster.tool("crm_attribute --type crm_config --set-name replication --name db_REPL_INFO --update c").status.success()
    );
    cluster.text("node attribute set a rack=3");
    cluster.text("configure undo --yes");
    let log: serde_json::Value = serde_json::from_str(&cluster.text("configure log --output-as json")).unwrap();
    let entry = log["changes"].as_array().unwrap().iter().find(|entry| entry["program"] == "crm_attribute").unwrap();
    let output = cluster.run(&format!("configure undo {} --yes", entry["number"]));
    assert!(String::from_utf8_lossy(&output.stderr).contains("a resource agent may have made"), "{output:?}");
}

#[test]
fn a_load_neither_lifts_nor_brings_back_a_ban_that_guards_data() {
    let id = "drbd-fence-by-handler-r0-dbs";
    let cluster = after_failover();
    cluster.text(&format!("configure location {id} dbs -inf: a"));
    fs::write(path(&cluster, "banned.crm"), cluster.text("configure save -")).unwrap();
    for (command, file) in [("configure load replace", "backup.crm"), ("cib replace --force", "backup.xml")] {
        cluster.text(&format!("{command} {}", path(&cluster, file)));
        assert!(cluster.text("configure show").contains(id), "{command}");
    }
    cluster.text(&format!("configure delete {id}"));
    cluster.text(&format!("configure load replace {}", path(&cluster, "banned.crm")));
    assert!(!cluster.text("configure show").contains(id));
}

#[test]
fn a_ban_that_guards_data_follows_a_renamed_resource() {
    let file = |clone: &str, primitive: &str, disk: &str| {
        format!(
            "node 1: a\nnode 2: b\nprimitive {primitive} ocf:site:Mirror params disk={disk}\n\
             clone {clone} {primitive} meta promotable=true\nproperty fencing-enabled=false\n"
        )
    };
    for command in ["configure load replace", "configure load push", "configure apply --yes"] {
        let cluster = Cluster::of(&file("dbs", "db", "r0"));
        cluster.text("configure location drbd-fence-by-handler-r0-dbs dbs role=Promoted -inf: a");
        let load = |text: String| {
            fs::write(path(&cluster, "renamed.crm"), text).unwrap();
            cluster.text(&format!("{command} {} --force", path(&cluster, "renamed.crm")));
            cluster.text("configure show")
        };
        for (clone, primitive) in [("mirrors", "db"), ("disks", "disk")] {
            let shown = load(file(clone, primitive, "r0"));
            assert!(shown.contains(&format!("drbd-fence-by-handler-r0-{clone} {clone} ")), "{command}: {shown}");
            assert_eq!(shown.matches("location ").count(), 1, "{command}: {shown}");
        }
        assert!(!load(file("others", "other", "r1")).contains("location "), "{command}");
    }
}

#[test]
fn only_its_own_deletion_lifts_a_ban_that_guards_data() {
    let cluster = after_failover();
    cluster.text("property batch-limit=5");
    cluster.text("configure location drbd-fence-by-handler-r0-dbs dbs role=Promoted -inf: a");
    cluster.text("configure undo --yes");
    cluster.text("configure rename dbs mirrors");
    fs::write(path(&cluster, "empty.crm"), "node 1: a\nnode 2: b\nproperty fencing-enabled=false").unwrap();
    let load = format!("configure load replace {}", path(&cluster, "empty.crm"));
    let apply = format!("configure apply --yes {}", path(&cluster, "empty.crm"));
    fs::write(path(&cluster, "copy.xml"), cluster.text("cib query")).unwrap();
    cluster.text(&format!("configure --xml-file {} delete mirrors --force", path(&cluster, "copy.xml")));
    let replace = format!("cib replace --stop-first {}", path(&cluster, "copy.xml"));
    for command in ["configure delete mirrors", "resource delete db", &load, &apply, &replace] {
        expect(&cluster, command, 1, "also lifts drbd-fence-by-handler-r0-mirrors");
    }
    cluster.text("configure delete drbd-fence-by-handler-r0-mirrors");
    cluster.text(&load);
}
