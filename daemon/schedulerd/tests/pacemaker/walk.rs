//! Random changes and failures on three machines. Pacemaker's own scheduler decides, and ours must have the same plans. `PENGINE_TRANSITIONS=N` walks until Pacemaker has asked for N transitions, and
//! `PENGINE_SEED=N` takes another way.

use fastrand::Rng;
use pengine_testing::sample;

use super::configuration::{cib, flag};
use super::machine::Scheduler;
use super::site::Site;
use super::status::Status;

const SERVICES: [&str; 8] = ["a", "b", "c", "d", "e", "first", "second", "third"];
const NODES: [&str; 3] = ["n1", "n2", "n3"];

fn configuration() -> String {
    let flags = |names: &[&str]| names.iter().map(|name| flag(name)).collect::<String>();
    let resources = flags(&["a", "b", "c", "d", "e"])
        + &format!(r#"<group id="group">{}</group>"#, flags(&["first", "second", "third"]))
        + &format!(r#"<clone id="copies-clone">{}</clone>"#, flag("copies"))
        + r#"<clone id="roles-clone">
               <meta_attributes id="roles-meta"><nvpair id="roles-promotable" name="promotable" value="true"/></meta_attributes>
               <primitive id="roles" class="ocf" provider="pacemaker" type="Stateful"/>
             </clone>"#;
    let constraints = r#"
        <rsc_colocation id="a-with-promoted" rsc="a" with-rsc="roles-clone" with-rsc-role="Promoted" score="INFINITY"/>
        <rsc_order id="promote-then-a" first="roles-clone" first-action="promote" then="a"/>
        <rsc_colocation id="b-apart-from-group" rsc="b" with-rsc="group" score="-50"/>
        <rsc_order id="copies-then-group" first="copies-clone" then="group" kind="Optional"/>
        <rsc_location id="c-likes-n1" rsc="c" node="n1" score="20"/>
        <rsc_ticket id="d-needs-ticket" rsc="d" ticket="site" loss-policy="stop"/>"#;
    cib(&[("stonith-enabled", "false"), ("resource-stickiness", "10")], &resources, constraints)
}

/// A random change or failure, as a command.
fn step(random: &mut Rng, round: usize) -> String {
    let node = random.choice(NODES).unwrap();
    let service = random.choice(SERVICES).unwrap();
    let on = random.bool();
    let resource = format!("crm_resource --resource {service}");
    let set = |name: &str, value: &str| format!("{resource} --meta --set-parameter {name} --parameter-value {value}");
    match random.usize(0..12) {
        0 | 1 if on => format!("crm_standby --node {node} --update on"),
        0 | 1 => format!("crm_standby --node {node} --delete"),
        2 | 3 => format!("node=$({resource} --locate --quiet | head -n 1) && {resource} --fail --node $node"),
        4 | 5 => format!("{resource} --set-parameter note --parameter-value {round}"),
        6 => set("target-role", if on { "Started" } else { "Stopped" }),
        7 if on => format!("{resource} --ban --node {node}"),
        7 => format!("{resource} --clear"),
        8 => format!("{resource} --cleanup"),
        9 if on => "crm_ticket --ticket site --grant --force".to_owned(),
        9 => "crm_ticket --ticket site --revoke --force".to_owned(),
        10 if on => "crm_attribute --name maintenance-mode --update true".to_owned(),
        10 => "crm_attribute --name maintenance-mode --delete".to_owned(),
        // Pacemaker before 3.0 makes invalid plans for a group if one of its members isn't managed.
        _ if ["first", "second", "third"].contains(&service) => format!("{resource} --refresh"),
        _ => set("is-managed", if on { "true" } else { "false" }),
    }
}

/// Whether everything runs.
fn is_whole(status: &Status) -> bool {
    SERVICES.iter().all(|service| status.places(service, "Started").len() == 1)
        && status.places("copies", "Started").len() == 3
        && (status.places("roles", "Promoted").len(), status.places("roles", "Unpromoted").len()) == (1, 2)
}

/// Ends everything that keeps services from running.
fn clean_up(site: &Site) {
    let nodes = NODES.map(|node| format!("crm_standby --node {node} --delete"));
    let services = SERVICES.map(|service| {
        let resource = format!("crm_resource --resource {service}");
        let delete = |name: &str| format!("{resource} --meta --delete-parameter {name}");
        format!("{resource} --clear; {}; {}", delete("target-role"), delete("is-managed"))
    });
    let others =
        ["crm_ticket --ticket site --grant --force", "crm_attribute --name maintenance-mode --delete", "crm_resource --cleanup"];
    for command in nodes.iter().chain(&services).map(String::as_str).chain(others) {
        // There may be nothing to end.
        let _ = site.try_on("n1", command);
    }
}

#[test]
fn a_random_walk() {
    let site = super::site(3, Scheduler::Shadow, &configuration());
    site.settled("cluster", |status| status.nodes.len() == 3 && status.nodes.iter().all(|node| node.is_online));
    clean_up(&site);
    site.settled("whole cluster", is_whole);
    let seed = sample::number_in("PENGINE_SEED").unwrap_or(1);
    let mut random = Rng::with_seed(seed);
    let goal = site.decisions().len() + usize::try_from(sample::count("PENGINE_TRANSITIONS", 30)).unwrap();
    let mut steps = 0;
    while site.decisions().len() < goal {
        let command = step(&mut random, steps);
        // Some commands have nothing to do.
        let _ = site.try_on("n1", &command);
        site.settled(&command, |_| true);
        steps += 1;
    }
    println!("seed {seed}: {steps} steps");
    clean_up(&site);
    site.settled("whole cluster after the walk", is_whole);
    compare(&site);
}

/// Checks that this project's program has the same plan for each input.
fn compare(site: &Site) {
    let name = |line: &String| line.rsplit('/').next().unwrap().trim_end_matches(".bz2").to_owned();
    let last = site.decisions().last().map(name).unwrap();
    super::wait_for("comparison of the last plan", || {
        site.lines_with(" plan for ").iter().any(|line| line.contains(&last)).then_some(())
    });
    let equal = site.lines_with("pengine agrees with the plan for").len();
    println!("{} decisions, {equal} plans compared and equal", site.decisions().len());
    // Pacemaker before 3.0 starts a member of a group without waiting until a later member has stopped.
    let is_known = |difference: &str| difference.contains("_start_0 on ") && difference.ends_with(" only for pengine");
    let mut others = site.lines_with("pengine has another plan for");
    others.retain(|line| !line.rsplit(".bz2: ").next().unwrap().split("; ").all(is_known));
    assert_eq!(others, [""; 0]);
    assert_eq!(site.lines_with("pengine can't compare"), [""; 0]);
}
