//! Tests of `pengine audit`: its verdicts, causes, assumptions and metrics. The configurations are in the folder `audit`.

use std::path::Path;
use std::process::{Command, Output};

use serde_json::{Value, json};

use crate::schema_check::assert_valid;

fn audit(name: &str, words: &[&str]) -> Output {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../fixtures").join(name).join("cib.xml");
    Command::new(env!("CARGO_BIN_EXE_pengine")).arg("audit").arg("-x").arg(file).args(words).output().unwrap()
}

/// What a command has printed.
#[derive(Debug)]
struct Told {
    status: i32,
    text: String,
    messages: String,
}

impl Told {
    /// Runs `pengine` with a file and further words.
    fn by(words: &str, file: &Path) -> Self {
        let output = Command::new(env!("CARGO_BIN_EXE_pengine")).args(words.split(' ')).arg(file).output().unwrap();
        let [text, messages] = [output.stdout, output.stderr].map(|text| String::from_utf8(text).unwrap());
        Self { status: output.status.code().unwrap(), text, messages }
    }

    fn about_case(words: &str, name: &str) -> Self {
        Self::by(words, &Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/audit").join(name))
    }

    fn about_text(words: &str, text: &str) -> Self {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, text).unwrap();
        Self::by(words, file.path())
    }

    /// For three nodes with a device that can fence all of them.
    fn about_three(words: &str, configuration: &str) -> Self {
        Self::about_text(words, &format!("node a\nnode b\nnode c\nprimitive f stonith:fence_x\n{configuration}\n"))
    }

    #[track_caller]
    fn has(&self, status: i32, parts: &[&str]) {
        assert!(self.status == status && parts.iter().all(|part| self.text.contains(part)), "{}{}", self.text, self.messages);
    }
}

/// Runs a command for three nodes with this configuration. Returns its output and its messages.
fn run_with(words: &str, configuration: &str) -> [String; 2] {
    let told = Told::about_text(words, &format!("node a\nnode b\nnode c\n{configuration}\n"));
    [told.text, told.messages]
}

const WEB: &str = "primitive web Dummy op monitor interval=10s";

#[test]
fn promotion_scores_are_assumed_without_live_state() {
    let assumed = "The agent of each of these resources sets a promotion score on every node where the resource runs: db.";
    Told::about_case("audit", "primary-with-address.crm").has(0, &["PASSED", assumed]);
    let told = Told::about_case("audit", "primary-on-one-node.crm");
    told.has(1, &["FAILED: 1 single point of failure", "* oak fails: db has no primary\n", "primary-only-on-oak", assumed]);
}

#[test]
fn a_hana_cluster_has_a_primary_and_needs_its_secondary() {
    Told::about_case("audit --all", "hana.crm").has(0, &["hana_ha1_sync_state=SOK", "hana (hana", "vip (hana"]);
    let told = Told::about_case("audit --attribute hana2:master-hana=-INFINITY", "hana.crm");
    told.has(1, &["* hana1 fails: hana has no primary\n"]);
}

#[test]
fn a_replica_that_its_agent_does_not_offer_is_no_takeover() {
    let told = Told::about_case("audit", "replica-behind.xml");
    told.has(1, &["* oak fails: db has no primary\n", "The promotion score of db is -INFINITY on elm"]);
    assert!(!told.text.contains("Agents set"), "{}", told.text);

    let report: Value = serde_json::from_str(&Told::about_case("audit --output-as=json", "replica-behind.xml").text).unwrap();
    assert_valid("audit", &report, "replica-behind");
    assert_eq!(report["single_points"], json!([{"scenario": {"kind": "node_failure", "node": "oak"}, "lost": ["db"]}]));
    assert_eq!(report["scenarios"][1]["survives"], json!(["fence", "vip"]));
}

#[test]
fn a_clone_without_a_primary_does_not_pass() {
    let told = Told::about_case("audit --attribute master-db=-INFINITY", "primary-on-one-node.crm");
    told.has(1, &["1 resource without a primary", "* db has no primary\n"]);
    let standby_site = "primitive db Stateful op monitor interval=10s\nclone dbs db meta promotable=true target-role=Unpromoted";
    Told::about_three("audit", standby_site).has(0, &[]);
}

#[test]
fn attributes_of_agents_are_assumed_and_can_be_given() {
    Told::about_case("audit --all", "ping.crm").has(0, &["pingd=1", "the start of gateway fails everywhere: vip"]);
    Told::about_case("audit --attribute elm:pingd=0", "ping.crm").has(1, &["* oak fails: vip is lost", "pingd is 0"]);
    let own = format!("{WEB}\nlocation l web rule -inf: not_defined ready");
    Told::about_three("audit", &own).has(1, &["web is not running", "not set on any node: ready."]);
    Told::about_three("audit --attribute ready=1", &own).has(0, &[]);
}

#[test]
fn an_attribute_follows_its_resource() {
    let mark =
        "primitive mark ocf:pacemaker:attribute params name=here op monitor interval=10s\nrsc_defaults resource-stickiness=1";
    let told = Told::about_three("audit --all", &format!("{WEB}\n{mark}\nlocation l web rule -inf: here ne 1"));
    told.has(0, &["fails: mark (b -> c), web (b -> c)"]);
}

#[test]
fn nothing_is_taken_over_from_a_node_that_nobody_can_fence() {
    let lost = [
        "* elm fails: vip is lost\n",
        "until elm is fenced",
        "the device 'fence' can't be used: it is disabled (target-role=Stopped)",
    ];
    Told::about_case("audit", "device-stopped.crm").has(1, &lost);
    Told::about_case("audit", "devices-on-their-targets.crm")
        .has(1, &["vip is lost", "'fence-elm' can't be used: no other online node may use it"]);
    Told::about_case("audit --assume-fencing", "device-stopped.crm").has(0, &["Each node can be fenced."]);
    let found = Told::about_case("check", "devices-on-their-targets.crm");
    assert!(found.text.contains("no device can fence elm, oak"), "{found:?}");
}

#[test]
fn the_setting_that_keeps_a_device_from_fencing_is_named() {
    let cluster = |hosts: &str, rest: &str| {
        format!("node a\nnode b\nprimitive f stonith:fence_x pcmk_host_list={hosts}\n{WEB}\nlocation home web 10: a\n{rest}")
    };
    let opt_in = "property symmetric-cluster=false\nlocation other web 0: b\nlocation own f 0: a";
    for (hosts, rest, cause) in [
        ("b", "", "'f' can't be used: it is not configured for a (pcmk_host_list=b)."),
        ("a,b", "location la f -inf: b", "may use it (the constraint la keeps it off b)."),
        ("a,b", "location la f rule -inf: #uname ne a", "may use it (the constraint la keeps it off b)."),
        ("a,b", opt_in, "may use it (symmetric-cluster=false, and no constraint allows it on b)."),
    ] {
        Told::about_text("audit", &cluster(hosts, rest)).has(1, &[cause, "). Warning: no device can fence a.\n"]);
    }
}

#[test]
fn a_node_that_nobody_can_fence_is_in_each_report() {
    let configuration = format!("node a\nnode b\nnode c\nprimitive f stonith:fence_x pcmk_host_list=a,b\n{WEB}");
    Told::about_text("audit", &configuration).has(0, &["Warnings:\n  * no device can fence c\n"]);
    Told::about_text("audit --output-as=prometheus", &configuration).has(0, &[r#"{target="b"} 1"#, r#"{target="c"} 0"#]);
    let report: Value = serde_json::from_str(&Told::about_text("audit --output-as=json", &configuration).text).unwrap();
    let warnings = json!([
        "no device can fence c",
        "c can't be fenced, because the device 'f' can't be used: it is not configured for c (pcmk_host_list=a,b)"
    ]);
    assert_eq!((&report["warnings"], &report["without_fencing"]), (&warnings, &json!(false)));
}

#[test]
fn the_verdict_says_that_fencing_is_off() {
    let configuration = format!("{WEB}\nproperty stonith-enabled=false");
    Told::about_three("audit", &configuration)
        .has(0, &["PASSED without fencing", "only if a lost node is really off", "on two nodes at once"]);
    Told::about_three("audit --output-as=json", &configuration).has(0, &[r#""without_fencing": true"#, "on two nodes at once"]);
    Told::about_three("audit --output-as=prometheus", &configuration).has(0, &[r#"node_fenceable{target="a"} 0"#]);
    let alone = Told::about_text("audit", &format!("node a\n{configuration}"));
    assert!(!alone.text.contains("really off"), "{}", alone.text);
}

#[test]
fn a_stuck_plan_names_what_is_in_its_way() {
    let told = Told::about_case("audit", "unmanaged-member.xml");
    let stuck = "    * The planned actions have to wait for nfs, which can't be started or stopped at the moment.\n";
    told.has(1, &["The monitor of fs failed on a (exit status 1: error occurred)", &format!("  * quorum is lost\n{stuck}")]);
    let causes = told.text.split("\n  * ").find(|point| point.starts_with("fs fails")).unwrap();
    assert!(
        causes.contains(stuck.trim_end()) && !told.text.contains("ignore") && !told.text.contains("never becomes stable"),
        "{}",
        told.text
    );
    let report: Value = serde_json::from_str(&Told::about_case("audit --output-as=json", "unmanaged-member.xml").text).unwrap();
    assert_valid("audit", &report, "unmanaged-member");
}

#[test]
fn watchdogs_fence_unless_quorum_is_ignored() {
    let watchdog = format!("node a\nnode b\n{WEB}\nproperty have-watchdog=true fencing-watchdog-timeout=10s");
    Told::about_text("audit", &watchdog).has(0, &["The two nodes have a quorum device."]);
    Told::about_text("audit", &format!("{watchdog} no-quorum-policy=ignore")).has(1, &["a fails: web is lost"]);
}

#[test]
fn the_loss_of_a_node_may_cost_the_quorum() {
    Told::about_three("audit --quorum 3", WEB).has(1, &["c fails: f, web are lost", "3 nodes, and the cluster has only 2"]);
    Told::about_three("audit --depth 2 --all", WEB).has(0, &["Quorum requires 2 of the 3 nodes.", "a and c fail: web"]);
}

#[test]
fn a_failure_counts_only_if_the_cluster_reacts() {
    for (configuration, cause) in [
        ("primitive web Dummy", "No monitor checks web"),
        ("primitive web Dummy op monitor interval=10s enabled=false", "No monitor checks web"),
        ("primitive web Dummy op monitor interval=10s on-fail=ignore", "on-fail=ignore"),
        (
            "primitive db Stateful op monitor interval=10s\nclone dbs db meta promotable=true",
            "db has no monitor with role=Promoted",
        ),
    ] {
        Told::about_three("audit", configuration).has(1, &["1 single point of failure", cause]);
    }
}

#[test]
fn the_restart_of_a_dependent_counts() {
    let told = Told::about_three("audit --all", &format!("{WEB}\nprimitive ip Dummy op monitor interval=10s\ngroup site ip web"));
    told.has(0, &["ip fails on b: web (restarted on b)"]);
}

#[test]
fn a_remote_node_can_fail() {
    let far = format!("{WEB}\nprimitive far ocf:pacemaker:remote op monitor interval=30s");
    Told::about_three("audit --all", &format!("{far}\nlocation l web 100: far")).has(0, &["far fails: web (far -> "]);
    let pinned = format!("{far}\nlocation l web rule -inf: #uname ne far");
    Told::about_three("audit", &pinned).has(1, &["* far fails: web is lost\n"]);
}

#[test]
fn a_remote_node_that_is_fenced_for_a_resource_stays_off() {
    let web = WEB.replace("op monitor", "op monitor on-fail=fence");
    let far = format!("{web}\nprimitive far ocf:pacemaker:remote op monitor interval=30s\nlocation l web 100: far");
    Told::about_three("audit --all", &far).has(0, &["web fails on far: web (far -> "]);
}

#[test]
fn a_site_without_state_has_its_tickets() {
    Told::about_three("audit", &format!("{WEB}\nrsc_ticket needs west: web")).has(
        0,
        &["These tickets are granted to this site: \
        west."],
    );
}

#[test]
fn an_excerpt_gets_nodes_and_fencing_by_options() {
    let told = Told::about_case("audit", "excerpt.crm");
    told.has(1, &["FAILED: no resource is running", "--nodes", "--assume-fencing"]);
    let told = Told::about_case("audit --nodes a,b --assume-fencing", "excerpt.crm");
    told.has(0, &["PASSED", "2 resources"]);
    assert_eq!(told.messages, "");
    Told::about_three("audit", "").has(1, &["FAILED: no resource is running"]);
}

#[test]
fn wrong_premises_are_refused() {
    for (words, message) in [
        ("--attribute pingd", "NAME=VALUE"),
        ("--attribute =1", "needs a name"),
        ("--attribute ash:pingd=1", "node 'ash' is unknown"),
        ("--nodes a,,b", "one word"),
    ] {
        let told = Told::about_case(&format!("audit {words}"), "ping.crm");
        assert!(told.status == 64 && told.messages.contains(message), "{words}: {told:?}");
    }
}

#[test]
fn a_healthy_cluster_fits_one_screen() {
    let service = |number| {
        format!(
            "primitive db{number} Stateful op monitor interval=9s op monitor interval=8s role=Promoted\nms m{number} db{number}\n"
        )
    };
    let told = Told::about_three("audit", &(0..14).map(service).collect::<String>());
    assert!(told.text.starts_with("PASSED") && told.text.lines().count() <= 20, "{}", told.text);
}

#[test]
fn metrics_say_which_service_survives_the_loss_of_which_node() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("audit.prom");
    let told = Told::about_case(&format!("audit --output-as=prometheus --output {}", file.display()), "replica-behind.xml");
    assert_eq!((told.status, told.text.as_str()), (0, ""));
    let text = std::fs::read_to_string(file).unwrap();
    let values: Vec<&str> = text.lines().filter_map(|line| line.strip_prefix("pengine_audit_")).collect();
    let (time, values) = values.split_last().unwrap();
    let expected = [
        r#"service_up{service="db"} 1"#,
        r#"service_up{service="vip"} 1"#,
        r#"survives_node_loss{service="db",lost_node="elm"} 1"#,
        r#"survives_node_loss{service="vip",lost_node="elm"} 1"#,
        r#"survives_node_loss{service="db",lost_node="oak"} 0"#,
        r#"survives_node_loss{service="vip",lost_node="oak"} 1"#,
        r#"node_fenceable{target="elm"} 1"#,
        r#"node_fenceable{target="oak"} 1"#,
    ];
    assert!(values == expected && time.starts_with("timestamp_seconds "), "{text}");

    let rules = include_str!("../../packaging/audit/pengine-audit.rules.yml");
    let mut names = rules.split_whitespace().filter(|word| word.starts_with("pengine_audit_"));
    assert!(names.all(|name| text.contains(&format!("# TYPE {name} gauge"))), "the alerts need other metrics");
    let nowhere = format!("audit --output-as=prometheus --output {}/no/audit.prom", folder.path().display());
    assert_eq!(Told::about_case(&nowhere, "replica-behind.xml").status, 74);
}

#[test]
fn nodes_that_no_device_can_fence_are_named() {
    for (device, nodes) in [
        ("pcmk_host_list=a", Some("b, c")),
        ("pcmk_host_list=A pcmk_host_map=c:1", Some("b")),
        ("meta target-role=Stopped", Some("a, b, c")),
        ("pcmk_host_list=a,b,c", None),
        ("pcmk_host_list=a pcmk_host_check=status", None),
        ("pcmk_host_list=a\nprimitive any stonith:fence_x", None),
        ("pcmk_host_list=a\nproperty have-watchdog=true", Some("b, c")),
        ("pcmk_host_list=a\nproperty have-watchdog=true fencing-watchdog-timeout=10s", None),
    ] {
        for command in ["audit", "check"] {
            let text = run_with(command, &format!("primitive f stonith:fence_x {device}")).concat();
            let named = text.split_once("no device can fence ").and_then(|(_, rest)| rest.split([';', '\n']).next());
            assert_eq!(named, nodes, "{device}: {text}");
        }
    }
}

#[test]
fn check_points_at_the_first_node_that_no_device_can_fence() {
    let text = run_with("check", "primitive f stonith:fence_x pcmk_host_list=a,c").concat();
    assert!(text.contains("2 | node b"), "{text}");
}

#[test]
fn a_script_of_heartbeat_is_audited_like_an_init_script() {
    let audit = |class: &str| {
        run_with("audit", &format!("primitive f stonith:fence_x\nprimitive old {class}:old op monitor interval=10s"))
    };
    assert_eq!(audit("heartbeat"), audit("lsb"));
}

#[test]
fn services_without_a_monitor_are_named() {
    let configuration = "primitive f stonith:fence_x\nprimitive db Dummy op monitor interval=10s\nprimitive web Dummy";
    let [text, _] = run_with("audit", configuration);
    assert!(text.contains("Warnings:\n  * a monitor is missing for web\n"), "{text}");
    let [_, messages] = run_with("audit --output-as=json", configuration);
    assert!(messages.ends_with("a monitor is missing for web\n"), "{messages}");
}

#[test]
fn an_instance_fails_in_the_monitor_of_its_role() {
    let (promoted, unpromoted) =
        ("op monitor interval=10s role=Promoted on-fail=stop", "op monitor interval=11s role=Unpromoted");
    for monitors in [[promoted, unpromoted], [unpromoted, promoted]] {
        let rest = "clone all db meta promotable=true\nlocation l all rule role=Promoted 100: #uname eq b";
        let [text, _] = run_with(
            "audit --all",
            &format!("primitive f stonith:fence_x\nprimitive db Stateful {}\n{rest}", monitors.join(" ")),
        );
        assert!(text.contains("fails on b: db\n") && !text.contains("fails on a: db\n"), "{text}");
    }
}

/// No constraint connects the two. The instance takes its partner on the node with the fewest resources (INST-62).
#[test]
fn a_paired_instance_moves_when_another_resource_stops() {
    let configuration = "property fencing-enabled=false\nprimitive web Dummy\nprimitive disk Dummy\nprimitive db Dummy\n\
                         clone disks disk\n\
                         clone dbs db meta interleave=true clone-max=2 resource-stickiness=0\ncolocation with 100: dbs disks";
    let [text, _] = run_with("audit --all", configuration);
    assert!(text.contains("the start of web fails everywhere: db (c -> a)"), "{text}");
}

#[test]
fn reports_follow_the_schema() {
    for name in ["web-standby", "active-active", "colocation-apart", "promotable-scores", "clone-interleave", "guest-start"] {
        let output = audit(name, &["--depth=2", "--output-as=json"]);
        let report: Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_valid("audit", &report, name);
        let entries = report["scenarios"].as_array().unwrap();
        assert!(entries.iter().any(|entry| entry["scenario"]["kind"] == "pair_failure"), "{name}");
        let messages = String::from_utf8(output.stderr).unwrap();
        assert!(messages.lines().all(|line| line.contains("warning")), "only a terminal shows progress: {messages}");
    }
}

#[test]
fn the_exit_status_shows_whether_every_service_survives() {
    assert_eq!(audit("web-location-n", &["--accept-split-brain"]).status.code(), Some(0));
    assert_eq!(audit("asymmetric-cluster", &[]).status.code(), Some(1));
    assert_eq!(audit("web-location-n", &["--depth=3"]).status.code(), Some(64));
    assert_eq!(audit("no-such-fixture", &[]).status.code(), Some(65));
}

#[test]
fn the_order_does_not_depend_on_the_number_of_threads() {
    let alone = audit("active-active", &["--depth=2", "--all", "--jobs=1"]);
    assert!(!alone.stdout.is_empty());
    assert_eq!(alone.stdout, audit("active-active", &["--depth=2", "--all", "--jobs=7"]).stdout);
}

#[test]
fn shared_storage_without_fencing_fails_unless_that_is_accepted() {
    let with = |parameters: &str| {
        format!("primitive files Filesystem directory=/srv {parameters} op monitor interval=20s\nproperty fencing-enabled=false")
    };
    let disk = with("device=/dev/sdb1 fstype=ext4");
    Told::about_three("audit", &disk)
        .has(1, &["FAILED: shared storage without fencing", "write to files", "--accept-split-brain"]);
    Told::about_three("audit --output-as=json", &disk).has(1, &["unfenced_storage"]);
    Told::about_three("audit --accept-split-brain", &disk).has(0, &["PASSED without fencing"]);
    let export = with("device=nas:/srv fstype=nfs");
    Told::about_three("audit", &export).has(1, &["shared storage without fencing"]);
    for harmless in [with("device=/opt fstype=none options=bind"), format!("{export}\nclone everywhere files")] {
        Told::about_three("audit", &harmless).has(0, &["PASSED without fencing"]);
    }
}
