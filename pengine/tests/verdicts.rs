//! Commands give no false all-clear, and agree with each other. NODE-58 says when a change is carried out.

use crate::practice::Cluster;

const WEB: &str = "primitive web ocf:heartbeat:Dummy op monitor interval=10s";

fn cluster(resources: &str) -> Cluster {
    let cluster = Cluster::of(&format!("node a\nnode b\nproperty fencing-enabled=false\n{resources}\n"));
    expect(&cluster, "node online a --wait", 0, "");
    cluster
}

#[track_caller]
pub fn expect(cluster: &Cluster, command: &str, status: i32, part: &str) {
    let output = cluster.run(command);
    let text = String::from_utf8([output.stderr, output.stdout].concat()).unwrap();
    assert!(output.status.code() == Some(status) && text.contains(part), "{command}: {}\n{text}", output.status);
}

/// A field of each problem.
fn problems(cluster: &Cluster, field: &str) -> Vec<String> {
    let status: serde_json::Value = serde_json::from_slice(&cluster.run("status --output-as=json").stdout).unwrap();
    status["problems"].as_array().unwrap().iter().map(|problem| problem[field].as_str().unwrap().to_owned()).collect()
}

#[test]
fn only_a_stopped_resource_that_is_needed_excuses_downtime() {
    for (tie, named) in [
        ("order tie Optional: batch web", &["web"][..]),
        ("order tie Mandatory: web batch", &["web"]),
        ("colocation tie -inf: web batch", &["web"]),
        ("order tie Mandatory: batch web", &[]),
        ("colocation tie inf: web batch", &[]),
        ("group both batch web", &[]),
    ] {
        let batch = "primitive batch ocf:heartbeat:Dummy meta target-role=Stopped";
        let cluster = cluster(&format!("{WEB}\n{batch}\nlocation gpu web rule -inf: not_defined gpu\n{tie}"));
        assert_eq!(problems(&cluster, "subject"), named, "{tie}");
    }
}

#[test]
fn the_remedy_changes_a_setting_wherever_it_is_made() {
    for (name, value) in [("maintenance", true), ("is-managed", false)] {
        let in_resources = ["web", "site", "common"].map(|owner| format!("configure set {owner}.meta.{name} {value}"));
        for setting in in_resources.into_iter().chain([format!("configure rsc_defaults {name}={value}")]) {
            let cluster = cluster("rsc_template common ocf:heartbeat:Dummy\nprimitive web @common\ngroup site web");
            expect(&cluster, &format!("{setting} --wait"), 0, "");
            expect(&cluster, "resource stop web --wait", 1, "web still runs");
            let remedy = problems(&cluster, "remedy").remove(0);
            // The command begins with the program and its socket.
            expect(&cluster, &format!("{} --wait", remedy.splitn(4, ' ').last().unwrap()), 0, "web is stopped");
            assert_eq!(problems(&cluster, "text"), [""; 0], "{setting}");
        }
    }
}

#[test]
fn a_default_target_role_does_not_excuse_a_missing_start() {
    let cluster = cluster(&format!("{WEB} meta target-role=Stopped is-managed=false\nrsc_defaults target-role=Stopped"));
    expect(&cluster, "configure set web.meta.target-role Started --wait", 1, "web does not run\n  why: it is unmanaged");
}

#[test]
fn a_move_to_a_node_in_standby_is_never_accepted_in_silence() {
    let cluster = cluster(WEB);
    expect(&cluster, "node standby a --wait", 0, "");
    for (options, status) in [(" --dry-run", 1), (" --lifetime 1h --dry-run", 1), ("", 0), (" --wait", 1)] {
        expect(&cluster, &format!("resource move web a{options}"), status, "web does not run on a, because a is in standby");
    }
    let output = cluster.run("resource move web a --dry-run --output-as=json");
    assert!(serde_json::from_slice::<serde_json::Value>(&output.stdout).unwrap()["miss"].is_string());
}

#[test]
fn a_dry_run_says_that_nothing_was_monitored_during_maintenance() {
    let cluster = cluster(WEB);
    expect(&cluster, "resource maintenance web on --wait", 0, "");
    expect(&cluster, "resource maintenance web off --dry-run", 0, "'pengine resource refresh web'");
}

#[test]
fn a_change_says_what_it_sets_off() {
    let cluster = cluster(&format!("{WEB}\nlocation home web 10: a"));
    expect(&cluster, "resource start web", 0, "Nothing has changed");
    expect(&cluster, "configure location gpu web rule -inf: not_defined gpu", 0, "web stops, and stays down");
}

#[test]
fn a_restart_that_cannot_be_completed_stops_nothing() {
    let cluster = cluster(&format!(
        "{WEB}\nprimitive lock ocf:heartbeat:Dummy\nprimitive gfs ocf:heartbeat:Dummy\ngroup storage lock gfs
         clone storages storage meta interleave=true\norder first Mandatory: storages web\ncolocation with inf: web storages"
    ));
    expect(&cluster, "resource unmanage gfs --wait", 0, "");
    expect(&cluster, "resource param lock state /run/other --wait", 1, "held up by gfs");
    expect(&cluster, "explain web", 0, "web is started");
    expect(&cluster, "resource manage gfs --wait", 0, "web was restarted");
}

#[test]
fn a_primary_does_not_move_to_a_node_without_a_promotion_score() {
    let cluster =
        cluster("primitive db ocf:pacemaker:Stateful\nclone dbs db meta promotable=true\nlocation home dbs role=Promoted 100: a");
    expect(&cluster, "node attribute delete b master-db --lifetime=reboot --wait", 0, "");
    expect(&cluster, "resource move dbs b --promoted", 1, "has no promotion score on b");
    expect(&cluster, "resource move dbs b --dry-run", 1, "is not promoted on b");
}

#[test]
fn the_report_names_what_the_status_names() {
    let cluster = cluster(&format!("{WEB}\nlocation gpu web rule -inf: not_defined gpu"));
    let page = cluster.directory.path().join("report.html");
    cluster.run(&format!("report --live --output {}", page.display()));
    assert!(std::fs::read_to_string(page).unwrap().contains(&problems(&cluster, "text")[0]));
}

#[test]
fn a_removal_names_the_resources_that_it_interrupts() {
    let cluster = cluster(&format!("{WEB}\nprimitive disk ocf:heartbeat:Dummy\norder first Mandatory: disk web"));
    expect(&cluster, "resource delete disk --wait", 0, "stopping disk first; this also interrupts web");
}

#[test]
fn a_disabled_fence_device_is_a_problem_unless_another_one_serves() {
    let device = |id: &str| format!("primitive {id} stonith:fence_dummy pcmk_host_list=\"a b\"\n");
    let cluster = Cluster::of(&format!("node a\nnode b\n{}{}", device("power"), device("spare")));
    expect(&cluster, "resource stop spare --wait", 0, "");
    assert_eq!(problems(&cluster, "text"), [""; 0]);
    expect(&cluster, "resource stop power --wait", 0, "warning: a, b can't be fenced");
    let remedy = problems(&cluster, "remedy").remove(0);
    expect(&cluster, &format!("{} --wait", remedy.splitn(4, ' ').last().unwrap()), 0, "");
    assert_eq!(problems(&cluster, "text"), [""; 0]);
}

#[test]
fn withdrawing_a_failed_fencing_is_not_blamed_for_an_older_block() {
    let cluster = Cluster::of(&format!(
        "node a\nnode b\nprimitive power stonith:fence_dummy pcmk_host_list=b\nlocation home web 100: a
         primitive web ocf:heartbeat:Dummy params practice-fails=stop op stop on-fail=block\n{}\n",
        WEB.replace("web", "mail")
    ));
    expect(&cluster, "node online a --wait", 0, "");
    expect(&cluster, "resource stop web --wait", 1, "stop of web");
    expect(&cluster, "node fence a", 1, "");
    assert!(problems(&cluster, "remedy").iter().all(|remedy| !remedy.contains("cleanup")));
    expect(&cluster, "resource stop mail", 0, "may not start again");
    expect(&cluster, "node attribute delete a terminate --lifetime=reboot --wait", 0, "");
}

/// NODE-58: a move away from an old failure is no miss of the change that ends the maintenance.
#[test]
fn the_end_of_a_maintenance_is_not_blamed_for_an_older_block() {
    let cluster = cluster(
        "primitive ip ocf:heartbeat:Dummy\nprimitive web ocf:heartbeat:Dummy params practice-fails=stop\ngroup site ip web",
    );
    expect(&cluster, "resource restart web --wait", 1, "stop of web");
    expect(&cluster, "property maintenance-mode=true --wait", 0, "");
    expect(&cluster, "property maintenance-mode=false --wait", 0, "");
}

#[test]
fn a_replica_that_cannot_take_over_is_noted() {
    let cluster =
        cluster("primitive db ocf:pacemaker:Stateful\nclone dbs db meta promotable=true\nlocation home dbs role=Promoted 100: a");
    assert!(!String::from_utf8(cluster.run("status").stdout).unwrap().contains("no replica"));
    expect(&cluster, "node attribute set b master-db -INFINITY --lifetime=reboot --wait", 0, "");
    expect(&cluster, "status", 0, "no replica of db can take over now");
}

/// NODE-73: a replica gets time to catch up.
#[test]
fn a_replica_that_stays_unfit_is_a_problem() {
    let cluster = cluster(
        "node c\nprimitive db ocf:pacemaker:Stateful\nclone dbs db meta promotable=true\nlocation home dbs role=Promoted 100: a",
    );
    let much_later = || {
        let file = cluster.directory.path().join("later.xml");
        std::fs::write(&file, cluster.text("cib query").replace("last-rc-change=\"1", "last-rc-change=\"")).unwrap();
        format!("status {}", file.display())
    };
    expect(&cluster, "node attribute set b master-db -1000 --lifetime=reboot --wait", 0, "");
    expect(&cluster, "status", 0, "no problems");
    expect(&cluster, "status", 0, "Notes:\n  * the replica of db on b can't take over");
    expect(&cluster, &much_later(), 0, "Problems:\n  * the replica of db on b can't take over");
    expect(&cluster, "node standby c --wait", 0, "");
    expect(&cluster, &much_later(), 0, "Problems:\n  * no replica of db can take over now");
    expect(&cluster, "node attribute set b db-repair copying --lifetime=reboot", 0, "");
    expect(&cluster, "status", 0, "on b can't take over\n      why: copying");
}

/// NODE-88: the status, a dry run and the audit all count the voters.
#[test]
fn a_primary_needs_the_majority_that_its_agent_names() {
    let cluster = cluster(
        "node c\nprimitive db ocf:pacemaker:Stateful op monitor interval=10s op monitor interval=11s role=Promoted\n\
         clone dbs db meta promotable=true\nlocation home dbs role=Promoted 100: a",
    );
    expect(&cluster, "node standby c --wait", 0, "");
    assert!(!cluster.text("node standby b --dry-run").contains("no primary"));
    expect(&cluster, "node attribute set a db-voters=a\tb\tc --lifetime=reboot --wait", 0, "");
    expect(&cluster, "node attribute set b db-voters=a\tb\tc --lifetime=reboot --wait", 0, "");
    expect(&cluster, "status", 0, "no replica of db can take over now");
    expect(&cluster, "node standby b --dry-run", 0, "db is left with no primary");
    expect(&cluster, "audit --live", 1, "no primary");
    expect(&cluster, "node online c --wait", 0, "");
    assert!(!cluster.text("status").contains("no replica"));
    assert!(!cluster.text("node standby b --dry-run").contains("no primary"));
    expect(&cluster, "node attribute set a db-outage=waiting --lifetime=reboot", 0, "");
    expect(&cluster, "status --nagios", 2, "the primary of db on a can't serve its clients: waiting");
}

#[test]
fn an_interruption_that_waits_for_fencing_is_refused() {
    let cluster = Cluster::of(&format!(
        "node a\nnode b\nnode c\nprimitive power stonith:fence_dummy pcmk_host_list=\"a b\"\n{WEB}\nlocation home web 100: a\nlocation aside power 100: b\n"
    ));
    expect(&cluster, "node online a --wait", 0, "");
    expect(&cluster, "node fence c", 1, "");
    expect(&cluster, "node standby a --no-interruption", 1, "web once the fencing has succeeded");
}

#[test]
fn maintenance_is_not_called_unmanaged() {
    let cluster = Cluster::running("node a\nproperty fencing-enabled=false\nprimitive web Dummy\n");
    for (command, word, other) in
        [("resource unmanage web", "unmanaged", "maintenance"), ("resource maintenance web on", "maintenance", "unmanaged")]
    {
        cluster.text(command);
        let (table, json) = (cluster.text("resource list"), cluster.text("resource list --output-as=json"));
        assert!(table.contains(word) && !table.contains(other), "{table}");
        assert_eq!(json.contains(r#""maintenance": true"#), word == "maintenance", "{json}");
    }
}

/// Pacemaker's scheduler would give the primary's room to web. What follows the primary must stay with it.
#[test]
fn a_lost_node_leaves_a_primary_and_its_address_alone() {
    let cluster = Cluster::of(
        "node a utilization cpu=3\nnode b utilization cpu=2\nnode c utilization cpu=5
        primitive power stonith:fence_ipmilan pcmk_host_list=a,b,c
        primitive address Dummy op monitor interval=10s utilization cpu=1
        primitive db Stateful op monitor interval=9s op monitor interval=8s role=Promoted utilization cpu=2
        primitive web Dummy op monitor interval=10s utilization cpu=2
        clone dbs db meta promotable=true
        location primary dbs role=Promoted 100: a
        location home web 100: c
        colocation with-primary inf: address dbs:Promoted
        property placement-strategy=balanced",
    );
    expect(&cluster, "node online a --wait", 0, "");
    expect(&cluster, "explain -L --node-fail c", 0, "c is fenced. web stops, and stays down.\n");
}

/// The preference of web would turn db away from a, because the full node b seems to be left for it.
#[test]
fn a_dependent_keeps_no_database_off_the_only_node_with_room() {
    let cluster = Cluster::of(
        "node a utilization cpu=3\nnode b utilization cpu=0
        primitive power stonith:fence_ipmilan pcmk_host_list=a,b
        primitive db Stateful op monitor interval=9s op monitor interval=8s role=Promoted utilization cpu=1 meta target-role=Stopped
        primitive web Dummy op monitor interval=10s utilization cpu=1
        clone dbs db meta promotable=true
        location home web 50: a
        colocation apart -inf: web dbs:Promoted
        property placement-strategy=balanced",
    );
    expect(&cluster, "resource start db --wait", 0, "db is promoted on a");
}
