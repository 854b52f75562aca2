//! A file or a section that was saved earlier ends no hold, and lifts no ban that guards data (LANG-12c, NODE-75).

use std::fs;

use crate::practice::Cluster;
use crate::verdicts::expect;

const CONFIGURATION: &str = "\
node 1: a attributes master-db=10
node 2: b
primitive ip ocf:heartbeat:Dummy
primitive server ocf:heartbeat:Dummy meta target-role=Started
group web ip server
primitive mail ocf:heartbeat:Dummy
primitive db ocf:pacemaker:Stateful
clone dbs db meta promotable=true
property fencing-enabled=false
";
const GUARD: &str = "drbd-fence-by-handler-r0-dbs";

/// Returns the path of the file.
fn write(cluster: &Cluster, name: &str, text: impl AsRef<[u8]>) -> String {
    let file = cluster.directory.path().join(name);
    fs::write(&file, text).unwrap();
    file.display().to_string()
}

fn tool(cluster: &Cluster, line: &str) -> String {
    let output = cluster.tool(line);
    assert!(output.status.success(), "{line}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

fn add_guard(cluster: &Cluster) {
    cluster.text(&format!("configure location {GUARD} dbs role=Promoted -inf: b"));
}

/// Also a section or a CIB from a tool (NODE-75).
#[test]
fn an_earlier_file_keeps_all_holds_and_records() {
    let cluster = Cluster::running(CONFIGURATION);
    let text = write(&cluster, "all.crm", cluster.text("configure save -"));
    let whole = write(&cluster, "whole.xml", tool(&cluster, "cibadmin --query"));
    let section = |scope: &str| {
        let file = write(&cluster, scope, tool(&cluster, &format!("cibadmin --query --scope {scope}")));
        format!("cibadmin --replace --scope {scope} --xml-file {file}")
    };
    let by_tools = ["configuration", "crm_config", "nodes", "resources", "constraints"].map(section);
    add_guard(&cluster);
    for line in [
        "resource stop web --wait",
        "resource ban mail b --wait",
        "resource maintenance mail on",
        "node standby b",
        "node attribute set a master-db=20",
        "property maintenance-mode=true",
    ] {
        cluster.text(line);
    }
    let assert_kept = |way: &str| {
        let shown = cluster.text("configure show");
        let holds = ["target-role=Stopped", "cli-ban-mail", "maintenance=true", "standby=", "maintenance-mode=true"];
        for kept in holds.into_iter().chain([GUARD, "master-db=20"]) {
            assert_eq!(shown.matches(kept).count(), 1, "{way}, {kept}: {shown}");
        }
        assert!(!shown.contains("target-role=Started"), "{way}: {shown}");
    };
    for way in ["load replace", "load update", "load push", "apply --yes"] {
        expect(&cluster, &format!("configure {way} {text}"), 0, "target-role=Stopped of web");
        assert_kept(way);
    }
    cluster.text(&format!("cib replace --force {whole}"));
    assert_kept("cib replace");
    for line in by_tools.into_iter().chain([format!("cibadmin --replace --scope configuration --xml-file {whole}")]) {
        tool(&cluster, &line);
        assert_kept(&line);
    }
}

#[test]
fn a_file_that_names_a_setting_decides_and_members_inherit_a_stop() {
    let cluster = Cluster::running(CONFIGURATION);
    cluster.text("resource stop web mail --wait");
    let text = CONFIGURATION
        .replace("group web", "group site")
        .replace("mail ocf:heartbeat:Dummy", "mail ocf:heartbeat:Dummy meta target-role=Started");
    cluster.text(&format!("configure load replace {} --wait", write(&cluster, "new.crm", text)));
    assert!(cluster.text("configure show ip").contains("Stopped"));
    assert!(cluster.text("resource list mail").contains("Started"));
}

#[test]
fn a_copy_of_the_present_version_ends_a_hold_but_lifts_no_guard() {
    let cluster = Cluster::running(CONFIGURATION);
    cluster.text("resource stop mail --wait");
    add_guard(&cluster);
    for scope in ["", " --scope configuration"] {
        let copy = write(&cluster, "copy.xml", tool(&cluster, "cibadmin --query"));
        cluster.text(&format!("configure --xml-file {copy} delete {GUARD}"));
        cluster.text(&format!("configure --xml-file {copy} unset mail.target-role"));
        tool(&cluster, &format!("cibadmin --replace{scope} --xml-file {copy}"));
        let shown = cluster.text("configure show");
        assert!(shown.contains(GUARD) && !shown.contains("Stopped"), "{shown}");
        cluster.text("resource stop mail");
    }
}

#[test]
fn a_tool_lifts_a_guard_only_by_itself() {
    let cluster = Cluster::running(CONFIGURATION);
    add_guard(&cluster);
    let guard = format!(r#"<rsc_location id="{GUARD}"/>"#);
    let both = write(&cluster, "both.xml", format!(r#"{guard}<primitive id="mail"/>"#));
    let output = cluster.tool(&format!("cibadmin --delete --xml-file {both}"));
    assert!(!output.status.success() && String::from_utf8_lossy(&output.stderr).contains("also lifts"), "{output:?}");
    tool(&cluster, &format!("cibadmin --delete --xml-file {}", write(&cluster, "guard.xml", guard)));
    assert!(!cluster.text("configure show").contains(GUARD));
}

#[test]
fn a_tool_stops_no_unmanaged_resource_by_removing_it() {
    let cluster = Cluster::running(CONFIGURATION);
    cluster.text("resource unmanage mail --wait");
    let delete = "cibadmin --delete --xpath //primitive[@id='mail']";
    let output = cluster.tool(delete);
    assert!(!output.status.success() && String::from_utf8_lossy(&output.stderr).contains("not managed: mail"), "{output:?}");
    assert!(cluster.text("resource list mail").contains("Started"));
    tool(&cluster, &format!("{delete} --force"));
}
