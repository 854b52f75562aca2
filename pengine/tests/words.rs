//! No word of a command becomes a parameter by accident.

use crate::practice::Cluster;

const CONFIG: &str = "
node 1: a
node 2: b
property stonith-enabled=false
location home web 10: a
primitive web ocf:heartbeat:Dummy params port=80 op monitor interval=10s
";

fn configuration(cluster: &Cluster) -> String {
    cluster.text("cib query --section configuration")
}

#[test]
fn options_and_wrong_pairs_change_nothing() {
    let cluster = Cluster::of(CONFIG);
    cluster.text("node maintenance b --wait");
    let before = configuration(&cluster);
    for line in [
        "resource param web nic=eth0",
        "resource create vip ocf:heartbeat:Dummy --force op monitor interval=5s",
        "configure location l web -inf: b",
        "property batch-limit=3",
        "shell resource param web set port 81",
        "shell resource utilization web set cpu 1",
        "shell node ready b",
        "shell maintenance on",
    ] {
        let output = cluster.run(&format!("{line} --dryrun"));
        assert_eq!(output.status.code(), Some(64), "{line}");
        assert!(String::from_utf8(output.stderr).unwrap().contains("--dry-run"), "{line}");
        cluster.text(&format!("{line} --dry-run"));
    }
    for line in [
        "resource param web port=81 80",
        "resource param web port 81 nic eth0",
        "resource param web =81",
        "resource param web port=81 --delete",
        "resource meta web priority -x",
        "node attribute set a site=north rack",
        "shell resource utilization web delete cpu --dry-run",
        "shell cib new --dry-run",
    ] {
        assert_eq!(cluster.run(line).status.code(), Some(64), "{line}");
    }
    assert_eq!(configuration(&cluster), before);
}

#[test]
fn several_pairs_are_one_change() {
    let cluster = Cluster::of(CONFIG);
    let changes = || cluster.text("configure log").lines().count();
    cluster.text("resource param web -- flag -x");
    for (line, question, answer) in [
        ("resource param web port=81 options=-a=b", "resource param web options", "-a=b"),
        ("resource meta web priority=1 resource-stickiness=-5", "resource meta web resource-stickiness", "-5"),
        ("configure set web.port=82 web.meta.priority=2", "resource meta web priority", "2"),
        ("node attribute set a site=north rack=2", "node attribute get a rack", "2"),
        ("shell resource utilization web set cpu=1 memory=2", "shell resource utilization web show memory", "2"),
        ("resource meta web resource-stickiness -INFINITY", "resource meta web resource-stickiness", "-INFINITY"),
    ] {
        let before = changes();
        cluster.text(line);
        assert_eq!((changes(), cluster.text(question).trim()), (before + 1, answer), "{line}");
    }
    cluster.text("node attribute set b link=up speed=10 --lifetime reboot");
    assert_eq!(cluster.text("node attribute get b speed") + &cluster.text("resource param web flag"), "10\n-x\n");
}

#[test]
fn a_name_with_an_equals_sign_is_refused_unless_it_is_stored() {
    let cluster = Cluster::of(CONFIG);
    let file = cluster.directory.path().join("cib.xml");
    std::fs::write(&file, cluster.text("cib query").replace(r#"name="port""#, r#"name="port=81""#)).unwrap();
    let replace = format!("cib replace {}", file.display());
    assert!(String::from_utf8(cluster.run(&replace).stderr).unwrap().contains("contains '='"));
    for line in [
        "crm_resource -r web -p port=81 -v 1",
        "crm_resource -r web --utilization -p port=81 -v 1",
        "crm_attribute -N a -n port=81 -v 1",
        "crm_attribute -n port=81 -v 1",
        "attrd_updater -N a -n port=81 -U 1",
    ] {
        assert!(String::from_utf8(cluster.tool(line).stderr).unwrap().contains("contains '='"), "{line}");
    }
    assert!(!cluster.text("cib query").contains("port=81"));

    cluster.text(&format!("{replace} --force"));
    assert!(format!("{:?}", cluster.run("check")).contains("the name 'port=...' contains"));
    cluster.text("resource param web nic=eth0");
    cluster.text("resource param web port=81 --delete");
    assert!(!configuration(&cluster).contains("port=81"));
}
