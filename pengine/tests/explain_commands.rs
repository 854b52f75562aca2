//! Runs the commands that `pengine explain` suggests for Pacemaker, with the installed `pcs` and `crm`, on files.

use std::cell::Cell;
use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

use pengine_testing::{needs, sample};

/// A cluster of one node, in a schema that older Pacemakers know, too.
const CLUSTER: &str = r#"<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.2" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options">{options}</cluster_property_set></crm_config>
<nodes><node id="1" uname="oak">{node}</node></nodes>
<resources>{resources}</resources>
<constraints>{constraints}</constraints>
<rsc_defaults>{defaults}</rsc_defaults>
</configuration>
<status>
<node_state id="1" uname="oak" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="1">{transient}</transient_attributes>
</node_state>
<tickets>{tickets}</tickets>
</status>
</cib>"#;

const NO_FENCING: &str = r#"<nvpair id="fencing" name="stonith-enabled" value="false"/>"#;
const AGENT: &str = r#"class="ocf" provider="pacemaker" type="Dummy""#;

/// The cluster with these parts. Unless they say otherwise, it has the resource `web`, and no fencing.
fn cluster(parts: &[(&str, &str)]) -> String {
    let web = primitive("web", "");
    let empty = ["node", "constraints", "defaults", "transient", "tickets"].map(|name| (name, ""));
    let all = parts.iter().copied().chain([("options", NO_FENCING), ("resources", &web)]).chain(empty);
    all.fold(CLUSTER.to_owned(), |text, (name, part)| text.replace(&format!("{{{name}}}"), part))
}

fn primitive(id: &str, content: &str) -> String {
    format!(r#"<primitive id="{id}" {AGENT}>{content}</primitive>"#)
}

/// Clusters in which something keeps `web` or a part of it from running.
fn obstacles() -> Vec<String> {
    let count = Cell::new(0);
    let set = |kind: &str, name: &str, value: &str| {
        let id = count.replace(count.get() + 1);
        format!(r#"<{kind} id="set-{id}"><nvpair id="pair-{id}" name="{name}" value="{value}"/></{kind}>"#)
    };
    let meta = |name: &str, value: &str| set("meta_attributes", name, value);
    let attribute = |name: &str| set("instance_attributes", name, "true");
    let option = |name: &str, value: &str| format!(r#"{NO_FENCING}<nvpair id="option" name="{name}" value="{value}"/>"#);
    let with = |resources: String| cluster(&[("resources", &resources)]);
    let mut all = Vec::new();
    for (name, value) in [("target-role", "Stopped"), ("is-managed", "false"), ("maintenance", "true")] {
        let off = || meta(name, value);
        let web = || primitive("web", &off());
        all.extend([
            with(web()),
            with(primitive("web", &(off() + &off()))),
            with(format!(r#"<template id="kind" {AGENT}>{}</template><primitive id="web" template="kind"/>"#, off())),
            with(format!(r#"<group id="site">{}{}</group>"#, off(), web())),
            with(format!(r#"<group id="web">{}{}{}</group>"#, off(), primitive("a", &off()), primitive("b", &off()))),
            cluster(&[("resources", &web()), ("defaults", &off())]),
            cluster(&[("defaults", &off())]),
        ]);
    }
    let stopped = || meta("target-role", "Stopped");
    let ticket = r#"<rsc_ticket id="needs" rsc="web" ticket="site"/>"#;
    let rule = r#"<rule id="rule" score="-INFINITY"><expression id="test" attribute="site" operation="not_defined"/></rule>"#;
    all.extend([
        with(format!(r#"<group id="site">{}{}</group>"#, primitive("a", &stopped()), primitive("web", &stopped()))),
        with(format!(r#"<clone id="web">{}{}</clone>"#, stopped(), primitive("a", &stopped()))),
        cluster(&[
            ("resources", &format!(r#"<clone id="web">{}{}</clone>"#, meta("promotable", "true"), primitive("a", ""))),
            ("transient", &set("instance_attributes", "master-a", "-1")),
        ]),
        with(format!(r#"<primitive id="web" class="stonith" type="fence_dummy">{}</primitive>"#, stopped())),
        with(format!(r#"<bundle id="web"><podman image="site"/>{}</bundle>"#, meta("maintenance", "true"))),
        cluster(&[("defaults", &(meta("resource-stickiness", "1") + &stopped()))]),
        cluster(&[("node", &attribute("standby"))]),
        cluster(&[("node", &attribute("maintenance"))]),
        cluster(&[("transient", &attribute("standby"))]),
        cluster(&[("node", &attribute("maintenance")), ("transient", &attribute("maintenance"))]),
        cluster(&[("options", "")]),
        cluster(&[("options", &option("maintenance-mode", "true"))]),
        cluster(&[("options", &option("symmetric-cluster", "false"))]),
        cluster(&[("constraints", &format!(r#"<rsc_location id="ban" rsc="web">{rule}</rsc_location>"#))]),
        cluster(&[("constraints", ticket)]),
        cluster(&[("constraints", ticket), ("tickets", r#"<ticket_state id="site" granted="true" standby="true"/>"#)]),
    ]);
    all
}

fn explain(resource: &str, file: &Path, tool: &str) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_pengine"));
    String::from_utf8(command.args(["explain", resource, "--commands-for", tool]).arg(file).output().unwrap().stdout).unwrap()
}

/// The commands of each line of advice.
fn suggested(text: &str) -> Vec<&str> {
    let commands = text.lines().filter_map(|line| {
        let begin = [" pcs ", " crm ", " crm_", " cibadmin "].iter().filter_map(|program| line.find(program)).min()?;
        line[begin + 1..].split(" -> ").next()
    });
    commands.collect()
}

fn commands_remove_each_obstacle(tool: &str) {
    needs::programs(&[tool, "cibadmin", "crm_attribute", "crm_ticket"]);
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("cib.xml");
    let mut wrong = Vec::new();
    for (number, cluster) in obstacles().into_iter().enumerate() {
        fs::write(&file, &cluster).unwrap();
        let before = explain("web", &file, tool);
        assert!(!suggested(&before).is_empty(), "{before}\n{cluster}");
        // These programs take most of a second to start.
        if number % sample::step() != 0 {
            continue;
        }
        // That one looks for the node in the network.
        for commands in suggested(&before).into_iter().filter(|commands| !commands.contains("crm node online")) {
            fs::write(&file, &cluster).unwrap();
            let script = commands.replace("pcs ", "pcs -f cib.xml ");
            let mut shell = Command::new("sh");
            shell.args(["-c", &script]).current_dir(folder.path()).env("CIB_file", &file).env("HOME", folder.path());
            let output = shell.stdin(Stdio::null()).output().unwrap();
            let after = explain("web", &file, tool);
            let runs = after.lines().take(2).any(|line| line.contains("will be") && line.ends_with(" on oak."));
            let has_all_parts = !after.contains(": stopped\n") && suggested(&after).is_empty();
            let is_deprecated = String::from_utf8_lossy(&output.stderr).contains("Deprecation");
            if !output.status.success() || is_deprecated || !runs || !has_all_parts {
                wrong.push(format!("{commands}\n{output:?}\n{after}\n{cluster}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn the_commands_for_pcs_do_what_they_promise() {
    commands_remove_each_obstacle("pcs");
}

#[test]
fn the_commands_for_crm_do_what_they_promise() {
    commands_remove_each_obstacle("crm");
}

#[test]
fn commands_that_need_a_running_cluster_follow_their_help() {
    needs::programs(&["pcs", "crm", "stonith_admin"]);
    let cases = [
        ("stop-failed", "archive", "pcs resource cleanup archive node=f1", "cleanup [<resource id | stonith id>] [node=<node>]"),
        ("stop-failed", "archive", "crm resource cleanup archive f1", "cleanup [<rsc>] [<node>]"),
        ("dead-but-shown-started", "shop", "pcs resource refresh shop", "refresh [<resource id | stonith id>]"),
        ("dead-but-shown-started", "shop", "crm resource refresh shop", "refresh [<rsc>]"),
        ("lost-node-not-in-host-map", "web", "pcs stonith confirm oak.example.com", "confirm <node>"),
        ("lost-node-not-in-host-map", "web", "stonith_admin --confirm oak.example.com", "--confirm="),
        ("no-fence-device", "shop-ip", "pcs stonith list", "list [filter]"),
        ("no-fence-device", "shop-ip", "crm ra list stonith", "list <class>"),
        ("guest-migrates-from-standby", "desktop", "crm node online kvm2", "online [--all | <node>"),
    ];
    let output_of = |script: &str| {
        let output = Command::new("sh").args(["-c", script]).stdin(Stdio::null()).output().unwrap();
        String::from_utf8(output.stdout).unwrap()
    };
    let subject = |command: &str| command.split(' ').skip(1).take(2).collect::<Vec<_>>().join(" ");
    // crmsh takes seconds to load its help, so one call answers all.
    let of_crm = cases.iter().filter(|case| case.2.starts_with("crm ")).map(|case| format!("help {}\n", subject(case.2)));
    let help_of_crm = output_of(&format!("echo '{}' | crm -f -", of_crm.collect::<String>()));
    for (name, resource, command, usage) in cases {
        let (tool, help) = match command.split(' ').next().unwrap() {
            "pcs" => ("pcs", output_of(&format!("pcs {} --help", subject(command)))),
            "crm" => ("crm", help_of_crm.clone()),
            program => ("crm", output_of(&format!("{program} --help-all"))),
        };
        let text =
            explain(resource, &Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../tests/engine/answers/{name}.xml")), tool);
        assert!(text.contains(command), "{command}: {text}");
        assert!(help.contains(usage), "{command}: {help}");
    }
}
