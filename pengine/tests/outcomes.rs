//! Each answer leads with its outcome, whatever its source is.

use std::collections::BTreeMap;

use pengine_testing::expected::unfolded;
use pengine_testing::{needs, sample};

use crate::files::{assert_says, pengine};
use crate::practice::Cluster;
use crate::schema_check::assert_valid;
use crate::verdicts::expect;

const SHOP: &str = include_str!("files/shop.crm");

/// Runs a command in which `NEW` stands for a file with this text.
#[track_caller]
fn with_file(text: &str, line: &str, status: i32, parts: &[&str]) -> String {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, text).unwrap();
    let words = line.split(' ').map(|word| word.replace('~', " ").replace("NEW", file.path().to_str().unwrap()));
    assert_says(&Vec::from_iter(Vec::from_iter(words).iter().map(String::as_str)), status, parts)
}

#[test]
fn a_node_without_a_fence_device_is_named_by_each_command() {
    let text = SHOP.replace("primitive fence-oak", "# ");
    with_file(&text, "status NEW", 0, &["oak can't be fenced"]);
    with_file(&text, "explain NEW --node-fail oak", 0, &["oak can't be fenced", "db is left with no primary"]);
    with_file(&text, "explain NEW --node-fail oak --expect db~promoted", 1, &["oak can't be fenced", "No safe change"]);
    let output = with_file(&text, "explain NEW --output-as json", 0, &[]);
    assert_valid("explain", &serde_json::from_str(output.split("note: ").next().unwrap()).unwrap(), "the overview");
}

#[test]
fn no_constraint_is_blamed_for_lost_quorum() {
    with_file(SHOP, "explain NEW --node-fail oak --node-fail elm --expect web~running", 1, &["has no quorum", "No safe change"]);
}

#[test]
fn a_file_is_changed_as_if_its_cluster_ran() {
    for line in ["explain shop.crm --diff NEW", "configure -x shop.crm load replace NEW --dry-run"] {
        with_file(&SHOP.replace("192.0.2.20", "192.0.2.21"), line, 0, &["web restarts", "db-ip restarts"]);
    }
}

#[test]
fn check_finds_slips_in_the_names_of_agents_and_parameters() {
    needs::agents(&["heartbeat/nginx", "heartbeat/IPaddr2"]);
    let text = SHOP.replace("server nginx", "server ngnix").replace("ip=192.0.2.20", "ipaddr=192.0.2.20");
    with_file(&text, "check NEW", 1, &["did you mean 'ocf:heartbeat:nginx'", "no parameter 'ipaddr'"]);
}

#[test]
fn a_failed_audit_names_a_command() {
    with_file(
        &SHOP.replace("notify=true", "notify=true target-role=Stopped"),
        "audit NEW",
        1,
        &["pengine resource start dbs ->"],
    );
}

#[test]
fn no_override_begins_or_ends_in_silence() {
    let cluster = Cluster::running(SHOP);
    let file = cluster.directory.path().join("released.crm");
    let released = "node oak attributes standby=off\nproperty maintenance-mode=false\nrsc_defaults maintenance=false\n";
    std::fs::write(&file, released).unwrap();
    let load = format!("configure load update {}", file.display());
    expect(&cluster, "node standby oak --wait", 0, "oak is now in standby");
    expect(&cluster, &format!("{load} --dry-run"), 0, "This would end the standby of oak");
    expect(&cluster, "property maintenance-mode=true", 0, "The cluster is now in maintenance");
    expect(&cluster, "status --nagios", 0, "in maintenance");
    expect(&cluster, &format!("{load} --wait"), 0, "The cluster is now out of maintenance");
    expect(&cluster, "resource move dbs oak --promoted --wait", 0, "The primary of db is now on oak, with db-ip");
    expect(&cluster, "status", 0, "the move of the primary of dbs to oak is still in force");
    expect(&cluster, "history --actions", 0, "promot");
    expect(&cluster, "configure rsc_defaults maintenance=true", 0, "each resource is now in maintenance");
    expect(&cluster, &format!("{load} --dry-run"), 0, "This would end the maintenance that the resource defaults set");
}

/// The words of which one has to tell of an action in the summary of a plan. Instances may take each other's places.
fn words_for(verb: &str, is_instance: bool) -> Option<&'static [&'static str]> {
    Some(match verb {
        "Stop" | "Move" | "Migrate" if is_instance => &["stop", "move", "migrate", "restart"],
        "Stop" => &["stop"],
        "Move" | "Migrate" => &["move", "migrate"],
        "Promote" => &["promoted", "primar"],
        "Demote" => &["demoted", "primar"],
        _ => return None,
    })
}

/// `PENGINE_ONE_IN=1` tries all recorded cases.
#[test]
fn the_first_two_lines_tell_of_each_planned_stop_move_and_change_of_primary() {
    let folder = needs::recorded("PENGINE_CONFORMANCE", "conformance").join("xml");
    let mut files = Vec::from_iter(folder.read_dir().unwrap().map(|entry| entry.unwrap().path().display().to_string()));
    files.sort();
    let one_in = sample::number_in("PENGINE_ONE_IN").map_or(8 * sample::step(), |number| number.try_into().unwrap());
    let (mut asked, mut silent) = (0, Vec::new());
    for file in files.iter().step_by(one_in) {
        let (summary, mut planned) = (pengine(&["simulate", "-R", "-x", file]).1, BTreeMap::<_, Vec<_>>::new());
        // The summary calls it a move if a primitive is active on several nodes, and keeps one of them.
        let is_on_several = |name: &str| summary.lines().any(|line| line.contains(&format!("* {name}\t")) && line.contains('['));
        for line in summary.lines().skip_while(|line| *line != "Transition Summary:").filter(|line| !line.contains("blocked")) {
            if let ["*", verb, name, ..] = Vec::from_iter(line.split_whitespace())[..] {
                let primitive = name.split(':').next().unwrap();
                words_for(verb, primitive != name || is_on_several(name))
                    .into_iter()
                    .for_each(|words| planned.entry(primitive).or_default().push(words));
            }
        }
        for (name, actions) in planned {
            let (_, text) = pengine(&["explain", name, file]);
            let lead = Vec::from_iter(unfolded(&text).into_iter().take(2)).join(" ");
            let is_told = actions.iter().all(|words| words.iter().any(|word| lead.contains(word)));
            // A file without a state is explained as it is after its first start.
            silent
                .extend((!is_told && !text.contains("has no live state")).then(|| format!("{name} {file}: {actions:?} {lead}")));
            asked += 1;
        }
    }
    println!("{asked} resources");
    assert!(asked > 0 && silent.is_empty(), "{}", silent.join("\n"));
}

#[test]
fn each_command_names_a_loop_of_orders() {
    let text = format!("{SHOP}order forth Mandatory: db-ip web\norder back Mandatory: web db-ip\n");
    for (line, status) in [("status NEW", 0), ("status --nagios NEW", 2), ("audit NEW", 1), ("explain db-ip NEW", 0)] {
        with_file(&text, line, status, &["their order constraints form a loop"]);
    }
}

#[test]
fn a_disabled_agent_is_the_cause_of_its_missing_attribute() {
    let text = "node a\nnode b\nproperty fencing-enabled=false\nprimitive web Dummy\nprimitive ping ocf:pacemaker:ping\n\
        clone pings ping meta target-role=Stopped\nlocation net web rule -inf: not_defined pingd\n";
    for (line, status) in [("explain web NEW", 0), ("explain NEW --expect web~running", 1), ("audit NEW", 1)] {
        with_file(text, line, status, &["pings is disabled", "pengine resource start pings"]);
    }
}

#[test]
fn a_template_disables_only_the_members_that_use_it() {
    let text = "node a\nproperty fencing-enabled=false\nrsc_template off Dummy meta target-role=Stopped\nprimitive ip @off\n\
        primitive db @off\nprimitive files Dummy\ngroup web files ip\norder after Mandatory: db web\n";
    assert!(!with_file(text, "explain web NEW", 0, &["ip is disabled"]).contains("web is disabled"));
    with_file(text, "status NEW", 0, &["files waits for a resource that doesn't run"]);
}

#[test]
fn an_audit_says_that_a_loss_is_avoidable() {
    let text = "node a utilization memory=32\nnode b utilization memory=32\nnode c utilization memory=32\n\
        property fencing-enabled=false placement-strategy=balanced\nrsc_defaults resource-stickiness=1\n\
        primitive x Dummy utilization memory=12\nprimitive y Dummy utilization memory=12\nprimitive big Dummy utilization memory=24\n";
    with_file(text, "audit NEW", 1, &["This loss is avoidable", "make-room=true"]);
}

#[test]
fn a_host_that_returns_is_filled_on_request() {
    let cluster = Cluster::running(
        "node a utilization memory=32\nnode b attributes standby=on utilization memory=32\n\
         property fencing-enabled=false placement-strategy=balanced\nrsc_defaults resource-stickiness=1 allow-migrate=true\n\
         primitive x Dummy utilization memory=8\nprimitive y Dummy utilization memory=8\n",
    );
    expect(&cluster, "node online b --wait", 0, "b is now out of standby");
    expect(&cluster, "resource rebalance --dry-run", 0, "x from a to b");
    expect(&cluster, "status", 0, "memory 16 of 32 (50%)");
    expect(&cluster, "resource rebalance --max-moves 1 --wait", 0, "After 1 move they use between 25% and 25%");
    expect(&cluster, "resource rebalance", 0, "Nothing was changed");
    expect(&cluster, "history", 0, "rebalance");
    assert_valid("status", &serde_json::from_str(&cluster.text("status --output-as json")).unwrap(), "the loads");
}

#[test]
fn a_dry_run_names_a_swap() {
    let cluster = Cluster::running(
        "node a utilization memory=32\nnode b utilization memory=32\n\
         property fencing-enabled=false placement-strategy=balanced\nrsc_defaults resource-stickiness=1 allow-migrate=true\n\
         primitive x Dummy utilization memory=24\nprimitive y Dummy utilization memory=24\n",
    );
    expect(&cluster, "resource move x b --dry-run", 0, "x and y swap nodes");
}

const HOSTS: &str = "node a utilization memory=32\nnode b utilization memory=32\nnode c utilization memory=32\n\
    property fencing-enabled=false placement-strategy=balanced make-room=true\nrsc_defaults resource-stickiness=100 allow-migrate=true\n";

#[test]
fn a_group_migrates_to_make_room_before_anything_restarts() {
    let guests = "primitive x Dummy utilization memory=6\nprimitive y Dummy utilization memory=6\ngroup g x y\n\
        primitive z Dummy meta allow-migrate=false utilization memory=12\nprimitive big Dummy utilization memory=24\n\
        location l1 g 50: a\nlocation l2 z 50: b\nlocation l3 big 50: c";
    with_file(&format!("{HOSTS}{guests}"), "explain NEW --node-fail c", 0, &["g migrates from a to b"]);
}

#[test]
fn a_detour_is_part_of_the_plan() {
    let guests = "primitive x Dummy utilization memory=24\nprimitive y Dummy utilization memory=24\n\
        location l1 x 50: a\nlocation l2 y 50: b\nlocation l3 y -inf: c";
    expect(&Cluster::running(&format!("{HOSTS}{guests}")), "resource move x b --wait", 0, "x migrated from a to b");
}

const REPLICAS: &str = "node a attributes zone=x\nnode b attributes zone=y\nnode c attributes zone=z\nproperty fencing-enabled=false\n\
    primitive web Dummy params fake=1 op monitor interval=10s\nclone webs web meta clone-max=2 spread-over=zone min-available=2\n";

#[test]
fn a_restart_that_the_minimum_holds_up_is_not_carried_out() {
    let cluster = Cluster::running(REPLICAS);
    for command in ["resource restart web --wait", "resource param web fake=2 --wait"] {
        expect(&cluster, command, 1, "leaves none to spare");
    }
    expect(&cluster, "explain web", 0, "leaves none to spare");
    expect(&cluster, "node cordon c --wait", 0, "carried out");
    expect(&cluster, "status", 0, "c is cordoned");
    expect(&cluster, "node list", 0, "cordoned");
    expect(&cluster, "explain c", 0, "It is cordoned");
}

#[test]
fn mistyped_counts_amounts_and_domains_are_found() {
    let mistakes = [
        (REPLICAS.replace("min-available=2", "min-available=50%"), "write a number of replicas, at least 0"),
        (REPLICAS.replace("min-available=2", "spread-max=0"), "write a number of replicas, at least 1"),
        (REPLICAS.replace("property", "property admission=domain:zoen"), "no node has the attribute 'zoen'"),
        (format!("{REPLICAS}primitive x Dummy utilization memory=1T"), "'1T' is not an amount of memory"),
    ];
    for (text, message) in mistakes {
        with_file(&text, "check NEW", 1, &[message]);
    }
}

#[test]
fn a_wait_reports_a_failed_migration() {
    let cluster = Cluster::running(&format!("{HOSTS}primitive x Dummy params practice-fails=migrate_to"));
    expect(&cluster, "node standby a --wait", 1, "the change is saved, but");
}
