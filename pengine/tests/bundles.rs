//! The commands for resources, applied to bundles.

use crate::practice::Cluster;

/// `box` has two replicas and a primary, `one` has one replica, and `bare` has no primitive.
const CONFIG: &str = "
node 1: a
node 2: b
node 3: c
property stonith-enabled=false
primitive db ocf:heartbeat:Dummy op monitor interval=5s role=Promoted op monitor interval=6s role=Unpromoted
primitive app ocf:heartbeat:Dummy op monitor interval=5s
bundle box podman image=db replicas=2 promoted-max=1 network ip-range-start=192.0.2.1 primitive db
bundle one podman image=app replicas=1 network control-port=3124 primitive app
bundle bare podman image=x replicas=1
location box-not-c box -inf: c
location one-on-c one 10: c
location bare-on-c bare 10: c
";

fn cluster() -> Cluster {
    let cluster = Cluster::of(CONFIG);
    cluster.text("resource start box one bare --wait");
    cluster
}

/// The resources in the rows of a dry run that have this action, sorted.
fn planned(cluster: &Cluster, line: &str, action: &str) -> String {
    let text = cluster.text(&format!("resource {line} --dry-run"));
    let rows = text.lines().filter_map(|row| row.strip_prefix(action)?.split_whitespace().next());
    let mut resources: Vec<&str> = rows.collect();
    resources.sort_unstable();
    resources.join(" ")
}

#[test]
fn a_restart_of_a_bundle_restarts_its_containers() {
    let cluster = cluster();
    for (line, expected) in [
        ("restart box", "box-0 box-1 box-podman-0 box-podman-1 db db"),
        ("restart db", "db db"),
        ("restart box box-1", "box-1 box-podman-1 db"),
        ("restart one c", "app one-0 one-podman-0"),
        ("restart bare", "bare-podman-0"),
    ] {
        assert_eq!(planned(&cluster, line, "Restart "), expected, "{line}");
    }
    cluster.text("resource unmanage db");
    assert!(!cluster.run("resource restart box").status.success(), "that would kill the unmanaged resource");
}

#[test]
fn a_bundle_moves_with_its_containers() {
    let cluster = cluster();
    for (line, expected) in
        [("move one", "one-0 one-podman-0"), ("move app a", "one-0 one-podman-0"), ("move bare", "bare-podman-0")]
    {
        assert_eq!(planned(&cluster, line, "Move "), expected, "{line}");
    }
    let replica =
        if cluster.text("resource list db").lines().any(|row| row.contains("Promoted") && row.contains("box-0")) { 1 } else { 0 };
    assert_eq!(planned(&cluster, &format!("move box box-{replica}"), "Promote "), "db");
    for impossible in ["move one one-0", "move box c --dry-run"] {
        assert!(!cluster.run(&format!("resource {impossible}")).status.success(), "{impossible}");
    }
}

#[test]
fn a_bundle_has_its_containers_as_parts() {
    let cluster = cluster();
    assert!(cluster.text("resource list bare").contains("bare-podman-0"));
    assert_eq!(cluster.text("resource failcount bare-podman-0"), "No failures\n");
    cluster.text("resource stop one --wait");
    cluster.text("resource start app --wait");
}

/// REMOTE-54: a command for a bundle concerns its containers.
#[test]
fn the_tools_find_a_bundle_where_its_containers_are() {
    let cluster = cluster();
    let text = |line: &str| {
        let output = cluster.tool(line);
        assert!(output.status.success(), "{line}: {output:?}");
        String::from_utf8(output.stdout).unwrap()
    };
    for (resource, node) in [("one", "c\n"), ("app", "one-0\n"), ("bare", "c\n"), ("one-podman-0", "c\n")] {
        assert_eq!(text(&format!("crm_resource --locate --quiet -r {resource}")), node, "{resource}");
    }
    assert!(text("crm_resource --why -r one -N c").starts_with("Resource one is running on host c"));
    assert!(text("crm_resource --why -r bare -N a").starts_with("Resource bare is not running on host a"));
    assert_eq!(cluster.tool("crm_resource --force-start -r app").status.code(), Some(3));
    text("crm_resource --restart -r bare");
    for forget in ["crm_failcount --delete", "crm_resource --cleanup --operation asyncmon"] {
        text("crm_resource --fail -r bare-podman-0 -N c");
        text("crm_resource --wait");
        assert!(cluster.text("resource failcount bare").contains("bare-podman-0"));
        text(&format!("{forget} -r bare -N c"));
        assert_eq!(cluster.text("resource failcount"), "No failures\n", "{forget}");
    }
}
