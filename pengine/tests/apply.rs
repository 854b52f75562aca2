//! `pengine configure apply` (LANG-12b).

use crate::practice::Cluster;
use crate::verdicts::expect;

const FILE: &str = "node a attributes rack=1\nnode b\nnode c\nproperty fencing-enabled=false batch-limit=7\n\
    primitive web ocf:heartbeat:Dummy params password=first meta priority=1\nprimitive mail ocf:heartbeat:Dummy\n\
    primitive db ocf:pacemaker:Stateful\nclone dbs db meta promotable=true\n";

fn apply(cluster: &Cluster, text: &str) -> String {
    let file = cluster.directory.path().join("git.crm");
    std::fs::write(&file, text).unwrap();
    format!("configure apply {}", file.display())
}

fn has_changed(cluster: &Cluster, line: &str) -> bool {
    let answer: serde_json::Value = serde_json::from_str(&cluster.text(&format!("{line} --output-as json"))).unwrap();
    answer["changed"].as_bool().unwrap()
}

#[test]
fn what_belongs_to_the_running_cluster_stays() {
    let cluster = Cluster::running(FILE);
    for line in [
        "node standby a --wait",
        "node attribute set a master-db=5",
        "resource move web b --wait",
        "resource unmanage mail",
        "configure location drbd-fence-by-handler-db dbs role=Promoted -inf: a",
        "property maintenance-mode=true",
    ] {
        cluster.text(line);
    }
    expect(&cluster, &format!("{} --check", apply(&cluster, FILE)), 0, "Nothing to do");
    let line = apply(&cluster, &FILE.replace(" batch-limit=7", "").replace("node c", "node c attributes standby=on"));
    expect(&cluster, &format!("{line} --check"), 1, "- batch-limit=7");
    expect(&cluster, &format!("{line} --check"), 1, "are ignored: standby");
    assert!(!has_changed(&cluster, &format!("{line} --dry-run")));
    expect(&cluster, &line, 64, "would remove the option batch-limit");
    assert!(has_changed(&cluster, &format!("{line} --yes")) && !has_changed(&cluster, &line));
    let shown = cluster.text("configure show");
    for kept in ["standby=", "master-db=5", "cli-prefer-web", "is-managed=false", "drbd-fence", "maintenance-mode=true"] {
        assert_eq!(shown.matches(kept).count(), 1, "{kept}: {shown}");
    }
}

#[test]
fn a_new_password_is_applied_and_not_shown() {
    let cluster = Cluster::running(FILE);
    let text = cluster.text(&format!("{} --wait", apply(&cluster, &FILE.replace("first", "second"))));
    assert!(text.contains("a secret value differs") && text.contains("web was restarted") && !text.contains("second"), "{text}");
}

#[test]
fn a_move_goes_with_its_resource_and_an_empty_file_removes_nothing() {
    let cluster = Cluster::running(FILE);
    cluster.text("resource move mail b --wait");
    expect(&cluster, &apply(&cluster, "# nothing\n"), 65, "git.crm");
    cluster.text(&format!("{} --wait --yes", apply(&cluster, &FILE.replace("primitive mail ocf:heartbeat:Dummy\n", ""))));
    assert!(!cluster.text("configure show").contains("mail"));
}

#[test]
fn nothing_is_ignored_or_ended_in_silence() {
    let cluster = Cluster::running(FILE);
    expect(&cluster, &apply(&cluster, &FILE.replace("rack=1", "rack=1 db-tier=gold")), 0, "keeps its own values of db-tier");
    cluster.text("resource ban dbs c --wait");
    expect(&cluster, &apply(&cluster, &FILE.replace("dbs", "databases")), 1, "the members of dbs");
}

#[test]
fn without_a_terminal_a_removal_needs_yes() {
    let cluster = Cluster::running(&format!("{FILE}order web-then-mail Mandatory: web mail\n"));
    let before = cluster.text("configure show");
    for (text, removed) in [("node a\nproperty fencing-enabled=false\n", "web, mail"), (FILE, "web-then-mail")] {
        for format in ["text", "json"] {
            expect(&cluster, &format!("{} --output-as {format}", apply(&cluster, text)), 64, removed);
        }
    }
    assert_eq!(cluster.text("configure show"), before);
}
