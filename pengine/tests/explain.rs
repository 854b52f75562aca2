//! Tests of `pengine explain`: its JSON follows the schema, and its exit status shows the kind of error.

use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use serde_json::{Value, json};

use crate::history_causes::Input;
use crate::schema_check::assert_valid;

fn fixture(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../fixtures").join(name).join("cib.xml")
}

fn explain(name: &str, words: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_pengine"));
    command.arg("explain").arg("-x").arg(fixture(name)).args(words).output().unwrap()
}

fn answer(name: &str, words: &[&str]) -> Value {
    let output = explain(name, &[words, &["--output-as=json"]].concat());
    assert_eq!(output.status.code(), Some(0), "{}", String::from_utf8_lossy(&output.stderr));
    let answer = serde_json::from_slice(&output.stdout).unwrap();
    assert_valid("explain", &answer, name);
    answer
}

#[test]
fn answers_follow_the_schema() {
    let questions = [
        ("web-standby", "webserver"),
        ("web-location-n", "webip"),
        ("web-start-fails-everywhere", "webserver"),
        ("web-no-quorum-stop", "webserver"),
        ("web-target-role-stopped", "webip"),
        ("web-group", "web"),
        ("clone-min-too-few", "web"),
        ("promotable-failover", "ip"),
        ("promotable-failover", "db-clone"),
        ("bundle-primitive", "httpd"),
        ("failure-block", "web"),
        ("asymmetric-cluster", "db"),
        ("removed-resource", "old"),
        ("ticket-stop", "web"),
        ("maintenance-node", "web"),
    ];
    for (name, resource) in questions {
        answer(name, &[resource]);
    }
    for key in ["webserver_start_0", "webserver_stop_0", "webip_monitor_30000", "webip_promote_0"] {
        answer("web-standby", &["--action", key]);
    }
    answer("web-first-start", &["--diff", fixture("web-standby").to_str().unwrap()]);
}

#[test]
fn answers_to_common_questions_follow_the_schema() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/engine/answers");
    let files = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    for file in files.filter(|path| path.extension().is_some_and(|extension| extension == "xml")) {
        let text = std::fs::read_to_string(&file).unwrap();
        let resource = text.split_once("<!-- ").and_then(|(_, rest)| rest.split_once(':')).unwrap().0;
        let output = Command::new(env!("CARGO_BIN_EXE_pengine"))
            .args(["explain", resource, "--output-as=json"])
            .arg(&file)
            .output()
            .unwrap();
        let answer = serde_json::from_slice(&output.stdout).unwrap();
        assert_valid("explain", &answer, resource);
    }
}

#[test]
fn commands_are_for_the_program_of_the_cluster() {
    let text = |words: &[&str]| String::from_utf8(explain("failure-threshold", words).stdout).unwrap();
    assert!(text(&["web"]).contains("pengine resource cleanup web n1"));
    assert!(text(&["web", "--commands-for=crm"]).contains("crm resource cleanup web n1"));
    let folder = tempfile::tempdir().unwrap();
    for (version, command) in
        [("2.1.5-a3f44794f94", "pcs resource cleanup web node=n1"), ("2.1.7+20231219", "crm resource cleanup web n1")]
    {
        let set = format!(
            r#"<cluster_property_set id="v"><nvpair id="w" name="dc-version" value="{version}"/></cluster_property_set></crm_config>"#
        );
        let file = folder.path().join("cib.xml");
        std::fs::write(&file, std::fs::read_to_string(fixture("failure-threshold")).unwrap().replace("</crm_config>", &set))
            .unwrap();
        let output = Command::new(env!("CARGO_BIN_EXE_pengine")).args(["explain", "web"]).arg(file).output().unwrap();
        assert!(String::from_utf8_lossy(&output.stdout).contains(command), "{output:?}");
    }
}

#[test]
fn a_score_is_shown_with_its_contributions() {
    let told = answer("web-location-n", &["webip"]);
    assert_eq!((&told["active_on"], &told["assigned_to"]), (&json!(["snn.abc.com"]), &json!("snn.abc.com")));
    let node = &told["nodes"][1];
    assert_eq!((&node["node"], &node["score"]), (&json!("datanode4.abc.com"), &json!(200)));
    let made_of = &node["contributions"][0];
    assert_eq!(
        (&made_of["cause"], &made_of["id"], &made_of["score"]),
        (&json!("location"), &json!("webip-prefers-datanode4"), &json!(200))
    );
    assert_eq!(
        told["change"]["change"],
        json!({"kind": "prefer", "resource": "webip", "node": "datanode4.abc.com", "score": 101})
    );
}

#[test]
fn an_answer_can_be_limited_to_one_node() {
    let told = answer("web-standby", &["webip", "--node", "snn.abc.com"]);
    assert_eq!(told["nodes"].as_array().unwrap().len(), 1);
    let found = answer("web-standby", &["--action", "webip_start_0", "--node", "datanode4.abc.com"]);
    assert_eq!(found["found"][0]["verdict"], "planned");
}

#[test]
fn unknown_names_are_reported() {
    for words in [&["nothing"][..], &["webip", "--node", "nowhere"], &["--action", "nothing_start_0"]] {
        let output = explain("web-standby", words);
        assert_eq!(output.status.code(), Some(105), "{words:?}");
        assert!(String::from_utf8_lossy(&output.stderr).starts_with("error: there is no "), "{words:?}");
    }
    assert_eq!(explain("no-such-fixture", &["webip"]).status.code(), Some(65));
}

#[test]
fn equal_promotion_scores_are_no_reason_for_one_node() {
    let text = std::fs::read_to_string(fixture("promotable-scores")).unwrap();
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("cib.xml");
    let cause = |score: &str| {
        let name = r#"name="master-db" value="#;
        std::fs::write(&file, text.replace(&format!("{name}\"5\""), &format!("{name}\"{score}\""))).unwrap();
        let output = Command::new(env!("CARGO_BIN_EXE_pengine")).args(["explain", "db-clone"]).arg(&file).output().unwrap();
        String::from_utf8(output.stdout).unwrap()
    };
    assert!(cause("5").contains("because its promotion score is the highest there"), "{}", cause("5"));
    assert!(cause("10").contains("because no node has a higher promotion score"), "{}", cause("10"));
}

/// The text about a resource of the shop.
fn about(resource: &str, input: &Input) -> String {
    let file = tempfile::NamedTempFile::new().unwrap();
    input.save(file.path());
    let output = Command::new(env!("CARGO_BIN_EXE_pengine"))
        .args(["explain", resource, "--commands-for=pengine"])
        .arg(file.path())
        .output();
    String::from_utf8(output.unwrap().stdout).unwrap()
}

fn with_meta(input: &Input, start: &str, name: &str, value: &str) -> Input {
    let list = format!("<meta_attributes id='{name}s'><nvpair id='{name}' name='{name}' value='{value}'/></meta_attributes>");
    input.with(start, &format!("{start}{list}"))
}

#[test]
fn an_unmanaged_member_keeps_its_group_on_a_banned_node() {
    let input = with_meta(&Input::healthy().with_ban(), r#"type="IPaddr2">"#, "is-managed", "false");
    let text = about("shop", &input);
    assert!(text.contains("doesn't manage vip") && !text.contains("outweighs"), "{text}");
    let text = about("web", &input);
    assert!(
        text.contains("resource manage vip -> then vip runs on elm (it is in the group web); also shop moves to elm"),
        "{text}"
    );
}

#[test]
fn stickiness_is_no_cause_if_the_other_node_has_no_room() {
    let room =
        |name: &str| format!("<utilization id='{name}'><nvpair id='{name}-memory' name='memory' value='4'/></utilization>");
    let wanted = Input::healthy().with(r#"score="50" node="oak""#, r#"score="50" node="elm""#);
    assert!(about("web", &wanted).contains("outweighs"));
    let option = "<nvpair id='p' name='placement-strategy' value='utilization'/>";
    let full = wanted
        .with("<crm_config/>", &format!("<crm_config><cluster_property_set id='o'>{option}</cluster_property_set></crm_config>"))
        .with(r#"uname="oak"/>"#, &format!("uname='oak'>{}</node>", room("has")))
        .with(r#"type="IPaddr2">"#, &format!("type='IPaddr2'>{}", room("needs")));
    assert!(!about("web", &full).contains("outweighs"), "{}", about("web", &full));
}

#[test]
fn a_remedy_ends_both_the_stop_and_the_unmanaged_mode() {
    let input =
        Input::healthy().with("</resources>", "<primitive id='mail' class='systemd' type='mail'></primitive></resources>");
    let input = with_meta(&with_meta(&input, "type='mail'>", "is-managed", "false"), "type='mail'>", "target-role", "Stopped");
    let text = about("mail", &input);
    assert!(text.contains("resource manage mail") && text.contains("resource start mail"), "{text}");
}

#[test]
fn no_remedy_allows_a_device_only_on_its_target() {
    let cluster = "node a\nnode b\nprimitive f stonith:fence_x pcmk_host_list=b\nproperty symmetric-cluster=false";
    let text = about("f", &Input(cluster.to_owned()));
    assert!(text.contains("f runs on a") && !text.contains("f runs on b"), "{text}");
}

#[test]
fn a_container_that_was_probed_everywhere_is_certainly_stopped() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("cib.xml");
    std::fs::copy(fixture("bundle-primitive"), &file).unwrap();
    let pengine = || Command::new(env!("CARGO_BIN_EXE_pengine"));
    for event in [&[][..], &[], &["--node-down", "n2"]] {
        let output = pengine().args(["simulate", "-S"]).args(event).arg("-x").arg(&file).arg("-O").arg(&file).output().unwrap();
        assert!(output.status.success(), "{output:?}");
    }
    let text = String::from_utf8(pengine().args(["explain", "httpd"]).arg(&file).output().unwrap().stdout).unwrap();
    assert!(text.contains("httpd-podman-1: stopped\n"), "{text}");
}

/// The stickiness keeps it on its new node, so no change that is tried moves it back.
#[test]
fn a_cleanup_is_offered_for_a_node_that_the_resource_would_not_return_to() {
    let input = with_meta(&Input::healthy(), r#"type="IPaddr2">"#, "migration-threshold", "1");
    let count = "<nvpair id='count' name='fail-count-vip#monitor_10000' value='1'/>";
    let attributes = format!(
        "<transient_attributes id='2'><instance_attributes id='of-elm'>{count}</instance_attributes></transient_attributes>"
    );
    let text = about("vip", &input.with(r#"<lrm id="2">"#, &format!(r#"{attributes}<lrm id="2">"#)));
    assert!(
        text.contains("resource cleanup vip elm -> then vip may run there again") && !text.contains("not be enough"),
        "{text}"
    );
}
