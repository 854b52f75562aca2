//! Input that is past a limit, or has a small fault, gets a true message.

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

use crate::practice::Cluster;

const PENGINE: &str = env!("CARGO_BIN_EXE_pengine");
const SMALL: &str = "node a\nproperty fencing-enabled=false\nprimitive web Dummy\nclone all web meta clone-max=1\n";
const LIMIT: &str = "the clone 'all' has 1001 instances, but the limit 'instances' is 1000";

/// The exit status, and both streams.
fn pengine(folder: &Path, line: &str) -> (i32, String) {
    let output = Command::new(PENGINE).args(line.split(' ')).current_dir(folder).stdin(Stdio::null()).output().unwrap();
    (output.status.code().unwrap(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
}

#[test]
fn each_command_refuses_a_file_past_a_limit() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("x.crm"), SMALL.replace("max=1", "max=1001")).unwrap();
    for (command, expected) in
        [("simulate -R", 78), ("explain web", 78), ("audit", 78), ("report", 78), ("status", 78), ("check", 1)]
    {
        let (status, text) = pengine(folder.path(), &format!("{command} x.crm"));
        assert!(status == expected && text.contains(LIMIT), "{command}: {status} {text}");
    }
    let set = |count| pengine(folder.path(), &format!("configure --xml-file x.crm set all.meta.clone-max={count}")).0;
    assert_eq!([1002, 2, 1001].map(set), [78, 0, 78]);
}

#[test]
fn no_change_takes_a_cluster_past_a_limit() {
    let cluster = Cluster::running(SMALL);
    for output in [
        cluster.run("configure set all.meta.clone-max=1001"),
        cluster.run("configure set all.meta.clone-max=1001 --force"),
        cluster.tool("crm_resource --resource all --meta --set-parameter clone-max --parameter-value 1001 --force"),
    ] {
        assert!(!output.status.success() && String::from_utf8_lossy(&output.stderr).contains(LIMIT), "{output:?}");
    }
    assert!(!cluster.text("configure show").contains("1001"));
}

#[test]
fn the_name_of_a_node_stays_text_in_dot() {
    let folder = tempfile::tempdir().unwrap();
    let node = r#"id="1" uname="a&quot; [color=red] &quot;b\""#;
    let cib = format!(
        r#"<cib validate-with="pacemaker-4.0"><configuration><nodes><node {node}/></nodes><resources>
           <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></resources></configuration>
           <status><node_state {node} in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>"#
    );
    fs::write(folder.path().join("x.xml"), cib).unwrap();
    assert_eq!(pengine(folder.path(), "simulate -R x.xml -D x.dot").0, 0);
    let dot = fs::read_to_string(folder.path().join("x.dot")).unwrap();
    assert!(dot.contains(r#""web_monitor_0 a\" [color=red] \"b\\" [ style"#), "{dot}");
}

#[test]
fn a_corosync_conf_without_nodes_is_called_what_it_is() {
    let folder = tempfile::tempdir().unwrap();
    for (text, expected) in
        [("", "is empty"), ("totem {\r  version: 2\r}\r", "carriage returns"), ("# later\n", "names no nodes")]
    {
        fs::write(folder.path().join("corosync.conf"), text).unwrap();
        let (status, told) = pengine(folder.path(), "cluster propagate --dry-run --directory .");
        assert!(status == 78 && told.contains(expected), "{status} {told}");
    }
}

#[test]
fn cluster_init_takes_a_relative_directory() {
    let folder = tempfile::tempdir().unwrap();
    let (status, told) = pengine(folder.path(), "cluster init --directory new --here oak oak=192.0.2.1 elm=192.0.2.2");
    assert!(status == 0 && folder.path().join("new/authkey").exists(), "{told}");
}

#[test]
fn typographic_quotes_are_a_finding_and_no_change_writes_them() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("x.crm"), "primitive web Dummy state=\u{201c}/srv/data\u{201d}\n").unwrap();
    let (status, told) = pengine(folder.path(), "check x.crm");
    assert!(status == 1 && told.matches("typographic").count() == 1 && !told.contains("nothing found"), "{told}");
    let output = Cluster::running(SMALL).run("configure set web.state=\u{201c}/srv/data\u{201d}");
    assert!(!output.status.success() && String::from_utf8_lossy(&output.stderr).contains("typographic"), "{output:?}");
}

#[test]
fn convert_does_not_call_a_damaged_file_a_cib() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("haresources"), "alice 192.0.2.8\0 apache\n").unwrap();
    let (status, told) = pengine(folder.path(), "convert haresources");
    assert!(status == 65 && told.contains("NUL byte") && !told.contains("CIB"), "{told}");
}
