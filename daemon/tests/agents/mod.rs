//! Debian's resource agents, as the daemon calls them: all that can run on one machine without special hardware, side by side, in a
//! network, mounts and processes of their own.

mod cases;
mod dlm;
mod replacements;

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;

use crate::support::{Home, is_idle, wait_for};
use cases::{CASES, Case, NOT_TRIED, PROMOTABLE};
use pengine_control::{Change, CibChange, ClusterStatus, Reply, Request};
use pengine_testing::namespace::Namespace;
use pengine_testing::{needs, sample};
use rustix::process::Signal;

const SERVICES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/agents/services");
const AGENTS: &str = "/usr/lib/ocf/resource.d/heartbeat";

/// A folder with the configurations of all services.
fn home() -> Home {
    let home = Home::new("");
    let folder = home.path("");
    // Services that don't run as root must find their files.
    fs::set_permissions(&folder, Permissions::from_mode(0o755)).unwrap();
    for file in fs::read_dir(SERVICES).unwrap().map(|entry| entry.unwrap().path()) {
        let text = fs::read_to_string(&file).unwrap().replace("DIR/", &format!("{}/", folder.display()));
        fs::write(folder.join(file.file_name().unwrap()), text).unwrap();
    }
    home
}

/// Runs a script, with the folder in place of its name. Returns whether it succeeded.
fn prepare(home: &Home, namespace: &Namespace, script: &str) -> bool {
    fs::write(home.path("script"), script).unwrap();
    let folder = home.path("").display().to_string();
    let folder = folder.trim_end_matches('/');
    namespace.run(&format!("DIR={folder} sh -e {folder}/script >{folder}/prepared 2>&1")).is_some()
}

/// Prepares what an agent manages. An error says what the machine lacks for that.
fn make_ready(case: &Case, home: &Home, namespace: &Namespace) -> Result<(), String> {
    if !Path::new(AGENTS).join(case.agent).is_file() {
        Err("a newer resource-agents".to_owned())
    } else if let Some(program) = case.needs.iter().find(|program| !needs::has_program(program)) {
        Err(format!("the program {program}"))
    } else if prepare(home, namespace, case.prepare) {
        Ok(())
    } else {
        Err(fs::read_to_string(home.path("prepared")).unwrap().lines().last().unwrap_or_default().to_owned())
    }
}

fn id(case: &Case) -> String {
    case.agent.to_lowercase()
}

fn primitive(case: &Case, home: &Home) -> String {
    let (id, agent, folder) = (id(case), case.agent, home.path("").display().to_string());
    let pair = |(name, value): &(&str, &str)| {
        format!(r#"<nvpair id="{id}-{name}" name="{name}" value="{}"/>"#, value.replace("DIR/", &folder))
    };
    let parameters: String = case.parameters.iter().map(pair).collect();
    let primitive = format!(
        r#"<primitive id="{id}" class="ocf" provider="heartbeat" type="{agent}">
             <instance_attributes id="{id}-parameters">{parameters}</instance_attributes>
             <operations>
               <op id="{id}-start" name="start" interval="0" timeout="100s"/><op id="{id}-stop" name="stop" interval="0" timeout="100s"/>
               <op id="{id}-monitor" name="monitor" interval="5s" timeout="100s"/>
             </operations></primitive>"#
    );
    if !PROMOTABLE.contains(&agent) {
        return primitive;
    }
    let promotable = format!(r#"<nvpair id="{id}-promotable" name="promotable" value="true"/>"#);
    format!(r#"<clone id="{id}-clone"><meta_attributes id="{id}-meta">{promotable}</meta_attributes>{primitive}</clone>"#)
}

fn run(status: &ClusterStatus, cases: &[&Case]) -> bool {
    let role = |case: &Case| if PROMOTABLE.contains(&case.agent) { "Promoted" } else { "Started" };
    // Instances of a clone have a number after their name.
    let is_of = |case: &Case, resource: &str| resource.split(':').next() == Some(&id(case));
    let runs = |case: &&Case| status.resources.iter().any(|at| is_of(case, &at.id) && at.role == role(case));
    is_idle(status) && cases.iter().all(runs)
}

/// Why the other agents aren't tested.
fn tell_of_others() {
    let mut names: Vec<String> = fs::read_dir(AGENTS).unwrap().map(|at| at.unwrap().file_name().into_string().unwrap()).collect();
    names.sort();
    // Files that begin with a dot are shared by agents.
    for name in names.iter().filter(|name| !name.starts_with('.') && CASES.iter().all(|case| case.agent != *name)) {
        let known = NOT_TRIED.iter().find(|(_, beginnings)| beginnings.iter().any(|beginning| name.starts_with(beginning)));
        println!("{name} is not tried: {}", known.map_or("nobody has said how to try it", |(why, _)| why));
    }
}

/// A folder and a namespace with what all agents need.
fn machine() -> (Home, Namespace) {
    needs::agents(&["heartbeat/Dummy"]);
    let namespace = Namespace::with_processes();
    let home = home();
    let script = fs::read_to_string(Path::new(SERVICES).join("prepare")).unwrap();
    assert!(prepare(&home, &namespace, &script), "{}", fs::read_to_string(home.path("prepared")).unwrap());
    (home, namespace)
}

/// The test of the agents leaves out those that this machine can't run. This test is skipped then, and names them.
#[test]
fn no_agent_is_left_out() {
    CASES.iter().for_each(|case| needs::programs(case.needs));
    let (home, namespace) = machine();
    let lack = |case: &Case| make_ready(case, &home, &namespace).err().map(|what| format!("{} ({what})", case.agent));
    let left_out: Vec<String> = CASES.iter().filter_map(lack).collect();
    if !left_out.is_empty() {
        needs::not_offered(&format!("a machine that can run {}", left_out.join(", ")));
    }
}

#[test]
fn agents_of_debian() {
    let (home, namespace) = machine();
    // The test looks at the output of one agent, and needs one that can reload.
    let is_tried =
        |number: usize, case: &Case| number.is_multiple_of(sample::step()) || ["IPaddr2", "Dummy"].contains(&case.agent);
    let tried = CASES.iter().enumerate().filter_map(|(number, case)| is_tried(number, case).then_some(case));
    let cases: Vec<&Case> = tried.filter(|case| make_ready(case, &home, &namespace).is_ok()).collect();
    tell_of_others();
    let resources: String = cases.iter().map(|case| primitive(case, &home)).collect();
    fs::write(home.cib(), crate::support::cib_of(&[]).replace("<resources>", &format!("<resources>{resources}"))).unwrap();

    let mut daemon = home.start_in(&namespace);
    let status = daemon.status_when("all agents at rest", |status| run(status, &cases) || !status.failures.is_empty());
    assert!(status.failures.is_empty(), "{:#?}", status.failures);
    let names: Vec<&str> = cases.iter().map(|case| case.agent).collect();
    println!("{} agents run: {}", names.len(), names.join(", "));
    // The agent's own output, from a successful call.
    assert!(home.log().contains(
        r#"INFO start of ipaddr2: Adding inet address 192.0.2.11/24 to device net0 resource="ipaddr2" action="start""#
    ));

    let reloads: Vec<(String, &str, &str)> =
        cases.iter().filter_map(|case| case.reload.map(|(name, value)| (id(case), name, value))).collect();
    let changed: String =
        reloads.iter().map(|(id, name, value)| format!(r#"<nvpair id="{id}-{name}" value="{value}"/>"#)).collect();
    let change = Change::Cib(CibChange::Patch { xml: format!("<modify>{changed}</modify>"), base: None });
    let reply = daemon.client().ask(&Request::Change { change, dry_run: false }).unwrap();
    assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
    let has_succeeded = |log: &str, operation: &str| {
        log.lines().any(|line| line.contains(" succeeded ") && line.contains(&format!(r#"operation="{operation}""#)))
    };
    wait_for("end of all reloads", || {
        let log = home.log();
        reloads.iter().all(|(id, ..)| has_succeeded(&log, &format!("{id}_reload-agent_0"))).then_some(())
    });
    let status = daemon.status_when("all agents at rest", |status| run(status, &cases) || !status.failures.is_empty());
    assert!(status.failures.is_empty() && !home.log().contains("_stop_0"), "{:#?}", status.failures);

    daemon.signal(Signal::TERM);
    assert!(daemon.wait().success());
    let log = home.log();
    let running: Vec<String> =
        cases.iter().map(|case| id(case)).filter(|id| !has_succeeded(&log, &format!("{id}_stop_0"))).collect();
    assert!(running.is_empty(), "not stopped: {running:?}");
}
