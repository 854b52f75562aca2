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
    let cluster = Cluster::of(SHOP);
    let load = format!("configure load replace {}", cluster.directory.path().join("cluster.crm").display());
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
