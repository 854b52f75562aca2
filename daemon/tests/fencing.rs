//! Fencing by a whole daemon: a configured node is missing, and Debian's `fence_dummy` writes the power state into a file.

use std::fs;
use std::io::Write as _;
use std::os::unix::process::CommandExt as _;
use std::path::Path;
use std::process::{Command, Stdio};

use crate::support::{Daemon, Home, primitive, resource, wait_for};
use pengine_control::{Change, CibChange, ClusterStatus, Lifetime, NodeChange, Reply, Request};
use pengine_testing::needs;

/// Alice has a service and devices, and Bob is missing.
fn cib(devices: &str, topology: &str) -> String {
    let service = primitive("web", "");
    format!(
        r#"<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
             <crm_config><cluster_property_set id="options">
               <nvpair id="fencing-action" name="fencing-action" value="off"/>
             </cluster_property_set></crm_config>
             <nodes><node id="1" uname="alice"/><node id="2" uname="bob"/></nodes>
             <resources>{devices}{service}</resources>
             <constraints/>{topology}
           </configuration></cib>"#
    )
}

/// A device that switches Bob off with one action of its agent. A file has Bob's power state.
fn device(id: &str, file: &Path, action: &str) -> String {
    format!(
        r#"<primitive id="{id}" class="stonith" type="fence_dummy">
             <instance_attributes id="{id}-parameters">
               <nvpair id="{id}-hosts" name="pcmk_host_list" value="bob"/>
               <nvpair id="{id}-retries" name="pcmk_off_retries" value="0"/>
               <nvpair id="{id}-action" name="pcmk_off_action" value="{action}"/>
               <nvpair id="{id}-file" name="status_file" value="{}"/>
             </instance_attributes>
           </primitive>"#,
        file.display()
    )
}

fn is_unclean(status: &ClusterStatus) -> bool {
    status.nodes.iter().any(|node| node.name == "bob" && node.unclean)
}

/// The line of the log with all these words.
fn line(log: &str, words: &[&str]) -> Option<usize> {
    log.lines().position(|line| words.iter().all(|word| line.contains(word)))
}

#[test]
fn a_node_that_was_never_seen_is_fenced_before_anything_starts() {
    needs::programs(&["fence_dummy"]);
    let home = Home::new("");
    let power = home.path("power");
    let devices = [device("broken", &power, "nonsense"), device("working", &power, "off")].concat();
    let topology = r#"<fencing-topology>
        <fencing-level id="first" target="bob" index="1" devices="broken"/>
        <fencing-level id="second" target="bob" index="2" devices="working"/>
      </fencing-topology>"#;
    fs::write(&power, "on").unwrap();
    fs::write(home.cib(), cib(&devices, topology)).unwrap();
    let mut daemon = home.start(&[]);
    let status = daemon.status_with_running(&["web", "broken", "working"]);
    assert!(!is_unclean(&status) && status.nodes.iter().any(|node| node.name == "bob" && !node.online));
    assert_eq!(fs::read_to_string(&power).unwrap(), "off");
    let log = home.log();
    let fenced = line(&log, &["succeeded", "off of bob"]).unwrap();
    assert!(line(&log, &["bob has to be fenced: ", "node"]).is_some_and(|why| why < fenced), "{log}");
    assert!(fenced < line(&log, &["succeeded", "web_start_0"]).unwrap(), "{log}");
    assert!(daemon.terminate().success());
}

#[test]
fn no_service_starts_while_fencing_fails() {
    needs::programs(&["fence_dummy"]);
    let home = Home::new("");
    let power = home.path("power");
    fs::write(&power, "on").unwrap();
    fs::write(home.cib(), cib(&device("late", &power, "nonsense"), "")).unwrap();
    let mut daemon = home.start(&[]);
    wait_for("second failure", || {
        let log = home.log();
        let failures = log
            .lines()
            .filter(|line| line.contains("failed: Error occurred: late, called from alice: ") && line.contains("off of bob"));
        (failures.count() >= 2).then_some(())
    });
    let status = daemon.status_when("word of the node", is_unclean);
    assert_eq!(resource(&status, "web").role, "Stopped");
    let xml = r#"<modify><nvpair id="late-action" value="off"/></modify>"#.to_owned();
    let change = Change::Cib(CibChange::Patch { xml, base: None });
    daemon.client().ask(&Request::Change { change, dry_run: false }).unwrap();
    let status = daemon.status_with_running(&["web"]);
    assert!(!is_unclean(&status));
    assert_eq!(fs::read_to_string(&power).unwrap(), "off");
    assert!(daemon.terminate().success());
}

/// Runs a tool with this input. Returns its exit status and its output.
fn tool(home: &Home, line: &str, input: &str) -> (Option<i32>, String) {
    let (name, arguments) = line.split_once(' ').unwrap_or((line, ""));
    let mut command = Command::new(env!("CARGO_BIN_EXE_pengined"));
    command.arg0(name).args(arguments.split_whitespace()).env(pengine_control::SOCKET_VARIABLE, home.socket());
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    (output.status.code(), String::from_utf8(output.stdout).unwrap())
}

/// STON-42: the helper for DLM reads a node's number and a time. STON-43: earlier fencing is enough only if it was completed after
/// that time. STON-38: `--fence` switches off, and `--unfence` on.
#[test]
fn programs_ask_for_fencing_and_its_history() {
    needs::programs(&["fence_dummy"]);
    let home = Home::new("");
    let power = home.path("power");
    fs::write(&power, "on").unwrap();
    fs::write(home.cib(), cib(&device("power", &power, "off"), "")).unwrap();
    let mut daemon = home.start(&[]);
    daemon.status_with_running(&["web"]);
    let fenced_at: i64 = tool(&home, "stonith_admin --history bob --quiet", "").1.trim().parse().unwrap();
    let dlm = |node, fail_time| tool(&home, "pengine_dlm_fence", &format!("node={node}\nfail_time={fail_time}\n")).0;
    assert_eq!((dlm(2, fenced_at), fs::read_to_string(&power).unwrap()), (Some(0), "off".to_owned()));
    assert_eq!((dlm(2, fenced_at + 1000), fs::read_to_string(&power).unwrap()), (Some(0), "on".to_owned()));
    assert_eq!((dlm(1, fenced_at), dlm(9, fenced_at)), (Some(1), Some(105)), "no device knows alice");
    for (option, state) in [("--fence", "off"), ("--unfence", "on")] {
        assert_eq!(tool(&home, &format!("stonith_admin {option} bob"), "").0, Some(0));
        assert_eq!(fs::read_to_string(&power).unwrap(), state);
    }
    let history = tool(&home, "stonith_admin --history bob", "").1;
    assert!(
        history.contains("reboot of bob successful: delegate=alice, client=dlm") && history.ends_with("4 events found\n"),
        "{history}"
    );
    assert!(tool(&home, "stonith_admin --last 2 --as-node-id", "").1.starts_with("Node 2 last fenced at: "));
    tool(&home, "stonith_admin --history * --cleanup", "");
    assert_eq!(tool(&home, "stonith_admin --last bob", "").1, "Node bob has never been fenced\n");
    assert!(daemon.terminate().success());
}

fn change_node(daemon: &mut Daemon<'_>, node: &str, change: NodeChange) {
    let change = Change::Node { node: node.to_owned(), change };
    let reply = daemon.client().ask(&Request::Change { change, dry_run: false }).unwrap();
    assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
}

#[test]
fn a_person_can_take_the_place_of_a_device_that_hangs() {
    needs::programs(&["fence_dummy"]);
    let home = Home::new("");
    let power = home.path("power");
    fs::write(&power, "on").unwrap();
    // Only fencing hangs: the device itself starts at once.
    let delay = r#"<nvpair id="slow-delay" name="delay" value="1000"/>
                   <nvpair id="slow-time" name="pcmk_off_timeout" value="900s"/>
                   <nvpair id="slow-monitor" name="pcmk_monitor_action" value="metadata"/>"#;
    let device = device("slow", &power, "off").replace("</instance_attributes>", &format!("{delay}</instance_attributes>"));
    fs::write(home.cib(), cib(&device, "")).unwrap();
    let mut daemon = home.start(&[]);
    daemon.status_when("fencing", |status| status.transition.running.iter().any(|call| call.starts_with("off of bob")));
    change_node(&mut daemon, "bob", NodeChange::ConfirmOff);
    let status = daemon.status_with_running(&["web"]);
    assert!(!is_unclean(&status));
    assert_eq!(fs::read_to_string(&power).unwrap(), "on", "the device has done nothing");
}

#[test]
fn a_node_is_let_back_once_and_its_services_start_once() {
    needs::programs(&["fence_dummy"]);
    let home = Home::new("");
    let power = home.path("power");
    fs::write(&power, "off").unwrap();
    let provides =
        r#"<meta_attributes id="disk-meta"><nvpair id="disk-provides" name="provides" value="unfencing"/></meta_attributes>"#;
    let device = device("disk", &power, "off").replace("value=\"bob\"", "value=\"alice bob\"");
    let device = device.replace("</primitive>", &format!("{provides}</primitive>"));
    fs::write(home.cib(), cib(&device, "")).unwrap();
    let mut daemon = home.start(&[]);
    daemon.status_with_running(&["web"]);
    let process = home.process_of("web");
    let let_back = || home.log().lines().filter(|line| line.contains("on of alice") && line.contains("succeeded")).count();
    assert_eq!(let_back(), 1, "{}", home.log());
    for number in 0..3 {
        let (name, value) = ("mark".to_owned(), Some(number.to_string()));
        change_node(&mut daemon, "alice", NodeChange::Attribute { name, value, lifetime: Lifetime::Forever });
        daemon.status_with_running(&["web"]);
    }
    assert_eq!((let_back(), home.process_of("web")), (1, process), "{}", home.log());
    assert!(daemon.terminate().success());
}
