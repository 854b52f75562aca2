//! Tests of `pengine test`. They don't pin the words of the causes, which come from `pengine explain`.

use std::fs;
use std::path::Path;
use std::process::Command;

/// Two nodes with a fence device each, and a group.
const WEB: &str = "node alice
node bob
primitive fence-alice stonith:fence_ipmilan params pcmk_host_list=alice
primitive fence-bob stonith:fence_ipmilan params pcmk_host_list=bob
location fence-alice-elsewhere fence-alice -inf: alice
location fence-bob-elsewhere fence-bob -inf: bob
primitive vip IPaddr2 params ip=192.0.2.10 op monitor interval=10s
primitive httpd apache op monitor interval=30s
group web vip httpd
location web-on-alice web 50: alice
rsc_defaults resource-stickiness=100
";

/// Three nodes with a promotable clone, and a service without a monitor.
const DB: &str = "node alice
node bob
node carol
primitive fence stonith:fence_sbd
primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted
clone db-clone db meta promotable=true
location db-on-alice db-clone role=Promoted 5: alice
primitive mail Dummy
location mail-on-carol mail 50: carol
";

/// A bundle with one replica.
const BOX: &str = "node alice
node bob
primitive fence stonith:fence_sbd
primitive app Dummy op monitor interval=10s
bundle box podman image=app network control-port=3121 primitive app
location box-on-alice box 50: alice
";

fn pengine(folder: &Path, words: &[&str]) -> (i32, String) {
    let output = Command::new(env!("CARGO_BIN_EXE_pengine")).args(words).current_dir(folder).output().unwrap();
    (output.status.code().unwrap(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
}

/// A folder with the configurations and these scenarios. A semicolon ends a line.
fn folder_with(scenarios: &[(&str, &str)]) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    let watchdog = DB.replace("primitive fence stonith:fence_sbd", "property stonith-watchdog-timeout=10s");
    let excerpt = "primitive a Dummy\nproperty stonith-enabled=false";
    let clusters = [("web.crm", WEB), ("db.crm", DB), ("box.crm", BOX), ("watchdog.crm", &watchdog), ("excerpt.crm", excerpt)];
    for (name, text) in clusters.iter().chain(scenarios) {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text.replace("; ", "\n")).unwrap();
    }
    folder
}

fn run(scenario: &str) -> (i32, String) {
    pengine(folder_with(&[("a.scenario", scenario)]).path(), &["test", "a.scenario"])
}

fn all_pass(scenarios: &[&str]) {
    let failed = scenarios.iter().map(|scenario| (scenario, run(scenario))).filter(|(_, (status, _))| *status != 0);
    let failed: Vec<String> = failed.map(|(scenario, (_, output))| format!("{scenario}\n{output}")).collect();
    assert!(failed.is_empty(), "{}", failed.join("\n"));
}

/// Each scenario ends with this status, points at the line, and says the words.
fn all_end_with(expected: i32, cases: &[(&str, u32, &str)]) {
    let wrong = cases.iter().filter_map(|&(scenario, line, words)| {
        let (status, output) = run(scenario);
        let is_right = status == expected && output.contains(&format!("a.scenario:{line}:")) && output.contains(words);
        (!is_right).then(|| format!("{scenario}\nshould say in line {line}: {words}\n{output}"))
    });
    let wrong: Vec<String> = wrong.collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_scenarios_of_the_fixtures_pass() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let (status, output) = pengine(&root, &["test", "fixtures"]);
    assert_eq!(status, 0, "{output}");
    let names = fs::read_dir(root.join("fixtures")).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap());
    for name in names.filter(|name| ["web-", "active-", "n-to-"].iter().any(|begin| name.starts_with(begin))) {
        assert!(output.contains(&format!("ok     fixtures/{name}/test.scenario\n")), "{name} has no scenario");
    }
}

#[test]
fn the_examples_for_users_pass() {
    let (status, output) = pengine(&Path::new(env!("CARGO_MANIFEST_DIR")).join(".."), &["test", "scenarios"]);
    assert_eq!(status, 0, "{output}");
}

#[test]
fn the_side_of_a_split_that_fences_first_goes_on() {
    all_pass(&[
        "cluster db.crm; isolate alice; expect fenced alice before promote db; expect db not on alice",
        "cluster web.crm; fail fencing alice; fail fencing bob; isolate alice; expect web on alice",
        "cluster db.crm; isolate bob carol; expect fenced alice; expect mail on carol",
        "cluster web.crm; isolate alice; expect fenced bob; expect web on alice",
        "cluster web.crm; configure set fence-bob.pcmk_delay_base 10s; isolate alice; expect fenced alice; expect web on bob",
    ]);
}

#[test]
fn a_recovery_that_takes_too_long_fails() {
    let scenario = |limit| {
        run(&format!(
            "cluster web.crm; configure set fence-alice.pcmk_delay_base 20s; fail node alice; expect web on bob within {limit}"
        ))
    };
    assert_eq!(scenario("30s").0, 0);
    let (status, output) = scenario("10s");
    assert!(status == 1 && output.contains("has ended only after 2"), "{output}");
}

#[test]
fn an_agent_may_lower_its_score_when_it_fails() {
    all_pass(&[
        "cluster db.crm; fail db on alice; expect db promoted on alice",
        "cluster db.crm; promotion score db -100 on alice after failure; expect db promoted on alice; fail db on alice; expect db promoted on bob or carol",
    ]);
}

#[test]
fn the_first_example_of_the_manual_passes() {
    let page = include_str!("../../docs/test.md").lines().skip_while(|line| !line.starts_with("    cluster "));
    let example: Vec<&str> = page.take_while(|line| !line.is_empty()).collect();
    assert!(example.len() > 5);
    assert_eq!(run(&example.join("\n")), (0, "ok     a.scenario\n\n1 scenario: 1 passed\n".to_owned()));
}

#[test]
fn operations_fail_as_the_scenario_says() {
    all_pass(&[
        "cluster web.crm; fail httpd; expect stop httpd before start httpd; expect web on alice; expect no actions for vip",
        "cluster web.crm; fail start httpd on alice; expect web on bob",
        "cluster web.crm; fail start httpd once; expect web on bob",
        "cluster web.crm; fail start httpd with timeout; expect httpd stopped; repair httpd; cleanup web; expect web running",
        "cluster web.crm; fail monitor httpd with not-installed; expect web on bob",
        "cluster web.crm; fail monitor httpd with exit 6; expect httpd stopped; expect vip running",
        "cluster web.crm; fail monitor vip with timeout; expect stop web before start web",
        "cluster web.crm; fail stop httpd on alice; standby alice; expect fenced alice before start web on bob",
        "cluster web.crm; fail probe vip with exit 0; expect stop vip",
        "cluster web.crm; configure set httpd.meta.migration-threshold 3; fail monitor httpd twice; expect web on alice; \
         fail monitor httpd; expect web on bob",
        "cluster web.crm; configure set httpd.meta.migration-threshold 3; fail monitor httpd on alice always; expect web on bob",
        "cluster web.crm; configure primitive vip IPaddr2 op monitor interval=10s failure-threshold=3; expect web running; \
         fail monitor vip 2 times; expect no actions; fail vip; expect start vip",
        "cluster db.crm; fail promote db on alice once; expect demote db on alice; expect db promoted",
    ]);
}

#[test]
fn only_a_monitor_notices_a_failure() {
    all_pass(&["cluster db.crm; fail mail; wait 1h; expect no actions; expect mail stopped; refresh mail; expect mail on carol"]);
    all_end_with(
        1,
        &[
            ("cluster db.crm; fail mail; expect mail on carol", 3, "mail has died on carol"),
            ("cluster db.crm; fail monitor mail; expect start mail", 3, "operation:\n  * fail monitor mail"),
        ],
    );
}

#[test]
fn only_a_working_device_fences() {
    all_pass(&[
        "cluster web.crm; configure delete fence-alice; fail node alice; expect no start web; expect web stopped",
        "cluster web.crm; fail fencing alice; fail node alice; expect web stopped; repair fencing alice; wait 20min; expect web on bob",
        "cluster web.crm; fail fencing alice by fence-alice twice; fail node alice; expect fenced alice before start web",
        "cluster web.crm; fence bob; expect bob fenced; expect bob offline; expect no actions for web",
        // The second device of a level is needed, too.
        "cluster web.crm; configure primitive pdu stonith:fence_apc; configure fencing_topology alice: fence-alice,pdu; \
         fail fencing alice by pdu; fail node alice; expect web stopped",
        "cluster watchdog.crm; fail node alice; \
         expect fenced alice before promote db",
        "cluster watchdog.crm; fail stop mail; stop mail; \
         expect fenced carol; expect mail stopped",
    ]);
    all_end_with(
        1,
        &[("cluster web.crm; configure delete fence-alice; fail alice; expect fenced alice", 4, "has not succeeded")],
    );
}

#[test]
fn nodes_come_and_go_and_have_votes() {
    all_pass(&[
        "cluster web.crm; leave alice; expect stop web on alice before start web on bob; expect no fencing; expect alice offline; \
         join alice; expect alice online; expect no actions",
        "cluster db.crm; fail node alice bob; expect no quorum; expect no fencing; expect db stopped; join bob; expect quorum; \
         expect fenced alice before promote db",
        "cluster db.crm; keep quorum; fail node alice, bob; expect db promoted on carol",
        "cluster web.crm; maintenance alice; fail vip; expect no actions; ready alice; expect web on alice",
        "cluster excerpt.crm; nodes oak elm; standby oak; expect a on elm",
    ]);
}

#[test]
fn a_primary_that_cannot_be_demoted_gets_no_rival() {
    let cluster = "cluster db.crm; configure property fencing-enabled=false; fail demote db on alice; fail stop db on alice";
    all_pass(&[
        &format!("{cluster}; standby alice; expect db promoted on alice; expect no promote db"),
        &format!(
            "{cluster}; promotion score db 100 on bob; expect db promoted on alice; cleanup db; expect db promoted on alice; \
             repair db; cleanup db; expect db promoted on bob"
        ),
        "cluster db.crm; maintenance alice; promotion score db 100 on bob; expect db promoted on alice",
        "cluster db.crm; configure property fencing-enabled=false; fail stop db on alice; standby alice; expect db promoted on bob",
    ]);
}

#[test]
fn agents_offer_promotion_scores_unless_the_scenario_sets_them() {
    all_pass(&[
        "cluster db.crm; expect db promoted on alice; expect db unpromoted on bob and carol; expect db-clone on alice bob carol",
        "cluster db.crm; promotion score db 100 on bob; expect db promoted on bob; expect no promote db on alice; fail node bob; \
         expect db promoted on alice; join bob; expect demote db on alice before promote db on bob",
        "cluster db.crm; promotion score db none on bob carol; fail node alice; expect db not promoted",
    ]);
}

#[test]
fn changes_and_time_have_their_effects() {
    all_pass(&[
        "cluster web.crm; configure delete httpd; expect stop httpd; expect no actions for vip",
        "cluster web.crm; configure set vip.ip 192.0.2.11; expect stop web before start web",
        "cluster web.crm; property no-quorum-policy=freeze; quorum lost; expect no actions; expect no quorum",
        "cluster web.crm; configure load update excerpt.crm; expect a running",
        "cluster web.crm; configure property node-health-strategy=migrate-on-red; attribute #health-disk=red on alice # full; \
         expect web on bob",
        "cluster web.crm; date 2026-12-24 17:00; configure location night web \\; rule -inf: date spec hours=18-23; \
         wait until 17:59; expect no actions; wait 2 minutes; expect web stopped; wait until 00:20; expect web running",
        "cluster web.crm; configure rsc_ticket needs site: web; grant site; expect web running; standby ticket site; \
         expect web stopped; activate ticket site; expect web running",
    ]);
}

#[test]
fn a_wrong_expectation_fails_at_its_line() {
    all_end_with(
        1,
        &[
            ("cluster web.crm; expect web on bob", 2, "vip is running on alice"),
            ("cluster web.crm; expect web stopped", 2, "vip is running on alice"),
            ("cluster web.crm; expect web not on alice", 2, "vip is running on alice"),
            ("cluster web.crm; expect vip not with httpd", 2, "and httpd is running on alice"),
            ("cluster web.crm; expect fence-alice with vip", 2, "fence-alice is running on bob"),
            ("cluster web.crm; expect no actions", 2, "start vip on alice"),
            ("cluster web.crm; wait 1; expect not started web", 3, "vip is running on alice"),
            ("cluster web.crm; expect quorum # C:\\; expect web stopped", 3, "vip is running on alice"),
            ("cluster web.crm; expect no quorum", 2, "has quorum"),
            ("cluster web.crm; fail start httpd; expect web running", 3, "httpd is stopped"),
            ("cluster web.crm; fail start httpd; expect start httpd", 3, "has not succeeded"),
            ("cluster web.crm; fail httpd; expect start web", 3, "did not include vip"),
            ("cluster web.crm; standby bob; expect start web", 3, "there was no start of web"),
            ("cluster web.crm; standby bob; expect bob online", 3, "bob is in standby"),
            ("cluster web.crm; standby alice; expect fenced alice", 3, "there was no fencing of alice"),
            ("cluster web.crm; standby alice; expect start web before stop web", 3, "began before"),
            ("cluster web.crm; fail alice; expect no fencing", 3, "fence alice"),
            ("cluster web.crm; fail alice; expect alice not fenced", 3, "fence alice"),
            ("cluster web.crm; fail alice; expect fenced alice; join alice; expect fenced alice", 5, "there was no fencing"),
            ("cluster db.crm; expect db on alice", 2, "db is promoted on alice, and is running on bob, carol"),
            ("cluster db.crm; expect db promoted on bob or carol", 2, "db is promoted on alice"),
            ("cluster db.crm; expect start mail before promote db", 2, "only by chance"),
            ("cluster web.crm; fail stop vip; expect web on alice", 2, "never happened"),
            ("cluster web.crm; fail monitor vip always; expect web on alice", 2, "doesn't become idle"),
        ],
    );
}

#[test]
fn a_promotion_that_always_fails_loops_until_a_threshold_ends_it() {
    let events = "configure location best db-clone role=Promoted 100: bob; expect db promoted on alice";
    let (status, output) = run(&format!("cluster db.crm; fail promote db on bob; {events}"));
    let round = "100 times: promote db on bob (fails), demote db on bob, stop db on bob, start db on bob. ";
    assert!(status == 1 && output.contains(round) && output.contains("migration-threshold"), "{output}");
    all_pass(&[&format!("cluster db.crm; fail promote db on bob; configure rsc_defaults migration-threshold=3; {events}")]);
}

#[test]
fn a_failure_has_the_causes_that_explain_gives() {
    let scenario =
        "cluster web.crm; configure location never web -inf: bob; expect web on alice; standby alice; expect web on bob";
    let (_, output) = run(scenario);
    let (_, causes) = output.split_once("What has happened since 'standby alice':").unwrap();
    assert!(causes.contains("\n  * stop httpd on alice\n"), "{output}");
    assert!(causes.contains("never") && causes.contains("standby") && causes.contains("pengine node online alice"), "{output}");
    // The cause of an action is gone when it is done.
    let (_, output) = run("cluster web.crm; configure set vip.ip 192.0.2.11; expect no actions for vip");
    assert!(output.split_once("When the cluster planned that:").unwrap().1.contains("vip"), "{output}");
}

#[test]
fn a_mistake_is_an_error_at_its_line() {
    all_end_with(
        65,
        &[
            ("cluster web.crm; fail node alice", 2, "tests nothing"),
            ("expect web on alice", 1, "begins with its configuration"),
            ("cluster web.crm; cluster db.crm; expect quorum", 2, "only one cluster"),
            ("cluster none.crm; expect quorum", 1, "none.crm"),
            ("cluster excerpt.crm; expect a stopped", 1, "nodes alice bob"),
            ("cluster web.crm; expct web on alice", 2, "did you mean 'expect'?"),
            ("cluster web.crm; expect fencedd alice", 2, "did you mean 'fenced'?"),
            ("cluster web.crm; expect web stoped", 2, "did you mean 'stopped'?"),
            ("cluster web.crm; expect web stopped now", 2, "'now' has no meaning"),
            ("cluster web.crm; expect web on", 2, "the node is missing"),
            ("cluster web.crm; expect htpd stopped", 2, "did you mean 'httpd'?"),
            ("cluster web.crm; expect no stop htpd", 2, "did you mean 'httpd'?"),
            ("cluster web.crm; expect web not on bbo", 2, "the configuration has alice, bob"),
            ("cluster web.crm; expect Alice not fenced", 2, "did you mean 'alice'?"),
            ("cluster web.crm; expect web not promoted", 2, "not in a promotable clone"),
            ("cluster web.crm; fail strat vip; expect quorum", 2, "did you mean 'start'?"),
            ("cluster web.crm; fail start vip with exit 0; expect quorum", 2, "exit status of a failure"),
            ("cluster web.crm; fail vip on bob; expect quorum", 2, "is not running"),
            ("cluster db.crm; fail db; expect quorum", 2, "several nodes"),
            ("cluster web.crm; repair vip; expect quorum", 2, "left to repair"),
            ("cluster web.crm; join alice; expect no actions", 2, "in the cluster already"),
            ("cluster web.crm; fail alice; online alice; expect quorum", 3, "'join alice'"),
            ("cluster web.crm; attribute pingd=0 on alice; expect no actions", 2, "no rule"),
            ("cluster web.crm; revoke ticket site; expect no actions", 2, "no ticket 'site'"),
            ("cluster web.crm; configure location l web inf: alcie; expect no actions", 2, "alcie"),
            ("cluster web.crm; configure property maintenance-mod=true; expect no actions", 2, "maintenance-mode"),
            ("cluster web.crm; configure group g vipp; expect no actions", 2, "vipp"),
            ("cluster db.crm; configure property stonith-watchdog-timeout=10s; expect quorum", 2, "without watchdogs"),
            ("cluster web.crm; wait soon; expect no actions", 2, "not a duration"),
            ("cluster web.crm; wait 1; date 2026-01-01; expect no actions", 3, "before the cluster starts"),
        ],
    );
}

#[test]
fn a_folder_gives_reports_for_ci() {
    let folder = folder_with(&[
        ("good.scenario", "cluster web.crm; expect web on alice"),
        ("more/bad.scenario", "cluster ../web.crm; expect web on bob"),
        ("typo.scenario", "cluster web.crm; expect <web> \u{1} alice"),
        (".git/hidden.scenario", ""),
    ]);
    let (status, output) = pengine(folder.path(), &["test", ".", "--junit", "report.xml"]);
    assert!(status == 65 && output.ends_with("3 scenarios: 1 passed, 1 failed, 1 with errors\n"), "{output}");
    let report = fs::read_to_string(folder.path().join("report.xml")).unwrap();
    let report = roxmltree::Document::parse(&report).unwrap();
    let suite = report.root_element().first_element_child().unwrap();
    assert_eq!(["tests", "failures", "errors"].map(|name| suite.attribute(name).unwrap()), ["3", "1", "1"]);
    let failure = report.descendants().find(|node| node.has_tag_name("failure")).unwrap();
    assert_eq!(failure.attribute("message"), Some("line 2: vip is running on alice"));
    assert!(failure.text().unwrap().contains("2 | expect web on bob\n"));

    let (status, output) = pengine(folder.path(), &["test", "more", "good.scenario", "--output-as", "json"]);
    let json: serde_json::Value = serde_json::from_str(&output).unwrap();
    assert_eq!((status, &json["passed"], &json["scenarios"][0]["problems"][0]["line"]), (1, &1.into(), &2.into()));
}

#[test]
fn nothing_to_test_is_no_success() {
    let folder = folder_with(&[("a.txt", "cluster web.crm; expect quorum"), ("b.txt", "# later")]);
    for (words, expected) in [(".", 105), ("none.scenario", 65), ("web.crm", 65), ("b.txt", 65), ("--junit a.txt a.txt", 64)] {
        let words: Vec<&str> = ["test"].into_iter().chain(words.split(' ')).collect();
        assert_eq!(pengine(folder.path(), &words).0, expected, "{words:?}");
    }
}

#[test]
fn what_would_take_too_long_is_refused() {
    let nodes: Vec<String> = (0..5000).map(|number| format!("n{number}")).collect();
    all_end_with(
        65,
        &[
            (&format!("cluster excerpt.crm; nodes {}; expect a on n1", nodes.join(" ")), 2, "at most 256 nodes"),
            ("cluster web.crm; wait 8760h; expect web on alice", 2, "more than 2000000 steps"),
            ("cluster /dev/zero; expect web on alice", 1, "more than 500 MiB"),
        ],
    );
}

#[test]
fn a_bundle_and_its_actions_are_on_the_hosts_of_its_containers() {
    all_pass(&[
        "cluster box.crm; expect box on alice; expect app on box-0; expect start box on alice; expect no start box on bob",
        "cluster box.crm; fail app; expect stop app on alice before start app on alice",
        "cluster box.crm; standby alice; expect box not on alice; expect stop box on alice before start box on bob",
        "cluster box.crm; standby alice; expect no stop box on bob; expect no start box on alice",
        "cluster box.crm; fail node alice; expect start box on bob; expect no start box on alice",
        "cluster box.crm; stop box; expect box stopped",
        "cluster box.crm; stop app; expect app stopped; expect app not on alice",
    ]);
    all_end_with(
        1,
        &[
            ("cluster box.crm; expect box not on alice", 2, "box-0 (on alice)"),
            ("cluster box.crm; standby alice; expect no stop box on alice", 3, "stop app"),
            ("cluster box.crm; stop app; expect box stopped", 3, "box-podman-0 is running on alice"),
        ],
    );
}
