//! `pengine history` names what led to a plan, and nothing else. The folders in `tests/history/` have the saved inputs of a small shop.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::history::{expect, history};

pub fn case(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/history").join(name)
}

/// An input of the shop, which can be changed step by step. At first all is well: `vip` and `shop` run on oak, and elm decides.
#[derive(Clone)]
pub struct Input(pub String);

impl Input {
    pub fn healthy() -> Self {
        Self(fs::read_to_string(case("refresh/pe-input-0.xml")).unwrap())
    }

    pub fn with(&self, old: &str, new: &str) -> Self {
        assert!(self.0.contains(old), "{old}");
        Self(self.0.replacen(old, new, 1))
    }

    /// Sets an attribute of the first element whose start tag has this text.
    pub fn set(&self, element: &str, name: &str, value: impl ToString) -> Self {
        let tag = self.0[..=self.0.find(element).unwrap()].rfind('<').unwrap();
        let start = tag + self.0[tag..].find(&format!(" {name}=\"")).unwrap() + name.len() + 3;
        let end = start + self.0[start..].find('"').unwrap();
        Self([&self.0[..start], &value.to_string(), &self.0[end..]].concat())
    }

    pub fn at_minute(&self, minute: i64) -> Self {
        self.set("<cib", "execution-date", 1_767_225_600 + 60 * minute)
    }

    pub fn epoch(&self, epoch: u32) -> Self {
        self.set("<cib", "epoch", epoch)
    }

    pub fn with_attributes_of_oak(&self, pairs: &[(&str, &str)]) -> Self {
        let pairs: String =
            pairs.iter().map(|(name, value)| format!("<nvpair id='s-{name}' name='{name}' value='{value}'/>")).collect();
        self.with("<lrm ", &format!("<transient_attributes id='1'><instance_attributes id='s'>{pairs}</instance_attributes></transient_attributes><lrm "))
    }

    pub fn without_member(&self, node: &str) -> Self {
        let state = format!("uname=\"{node}\" in_ccm");
        self.set(&state, "crmd", 0).set(&state, "join", "down").set(&state, "in_ccm", 0)
    }

    /// oak is down, and its records are gone.
    pub fn without_oak(&self) -> Self {
        self.without_member("oak").set("uname=\"oak\" in_ccm", "expected", "down").without_records_of_oak()
    }

    fn without_records_of_oak(&self) -> Self {
        self.with(&self.0[self.0.find("<lrm ").unwrap()..self.0.find("</node_state>").unwrap()], "")
    }

    pub fn with_ban(&self) -> Self {
        self.with("</constraints>", "<rsc_location id='away' rsc='web' node='oak' score='-INFINITY'/></constraints>")
    }

    fn with_option(&self, name: &str, value: &str) -> Self {
        let set =
            format!("<cluster_property_set id='o'><nvpair id='o-{name}' name='{name}' value='{value}'/></cluster_property_set>");
        self.with("<crm_config/>", &format!("<crm_config>{set}</crm_config>"))
    }

    pub fn save(&self, path: impl AsRef<Path>) {
        fs::create_dir_all(path.as_ref().parent().unwrap()).unwrap();
        fs::write(path, &self.0).unwrap();
    }
}

/// The lines for inputs that follow each other, without their times.
fn lines(inputs: &[&Input]) -> Vec<String> {
    let folder = tempfile::tempdir().unwrap();
    for (number, input) in (0..).zip(inputs) {
        input.at_minute(number + 1).save(folder.path().join(format!("pe-input-{number}.xml")));
    }
    without_times(&history(folder.path(), &[]))
}

/// The lines of the transitions.
pub fn without_times(output: &str) -> Vec<String> {
    let lines = pengine_testing::expected::unfolded(output);
    let lines =
        lines.iter().filter(|line| !line.contains("  Incident: ")).filter_map(|line| line.trim_start().split_once("  2026-"));
    lines.map(|(name, rest)| format!("{name} {}", rest.split_once("  ").unwrap().1)).collect()
}

const MOVE: &str = "move vip, shop from oak to elm [outcome unknown]";

#[test]
fn requested_fencing_is_no_loss() {
    expect("fencing-requested.txt", &history(&case("fencing-requested"), &[]));
}

#[test]
fn a_refresh_starts_nothing() {
    expect("refresh.txt", &history(&case("refresh"), &[]));
}

#[test]
fn a_change_during_maintenance_causes_the_restart_after_it() {
    expect("change-in-maintenance.txt", &history(&case("change-in-maintenance"), &[]));
}

#[test]
fn a_node_is_lost_or_leaves() {
    let healthy = Input::healthy();
    let [lost, fenced] = &lines(&[&healthy, &healthy.without_member("oak"), &healthy.without_oak()])[..] else { panic!() };
    assert!(lost.starts_with("1 fence oak (reboot) [done]; move") && lost.contains("oak is lost"), "{lost}");
    assert!(fenced.ends_with(": oak was fenced"), "{fenced}");

    let unfenced = healthy.with_option("stonith-enabled", "false");
    let told = lines(&[&unfenced, &unfenced.without_member("oak")]).concat();
    assert!(told.contains("oak is lost") && !told.contains("fenced"), "{told}");

    let told =
        lines(&[&healthy, &healthy.with_attributes_of_oak(&[("shutdown", "1767225700")]), &healthy.without_oak()]).concat();
    assert!(told.contains("oak is shutting down") && told.contains("oak went offline"), "{told}");
    assert!(!told.contains("lost") && !told.contains("fenced"), "{told}");
}

#[test]
fn a_takeover_proves_the_fencing_of_a_node_that_is_back() {
    let healthy = Input::healthy();
    let back = healthy.without_records_of_oak();
    let start = |input: Input, entry| {
        let input = input.set(entry, "operation", "start").set(entry, "transition-key", "1:2:0:dc");
        input.set(entry, "rc-code", 0).set(entry, "last-rc-change", 1_767_225_730)
    };
    let taken_over = ["id=\"vip_last_0", "id=\"shop_last_0"].into_iter().fold(back.clone(), start);
    for (last, outcome) in [(taken_over, "; move vip, shop from oak to elm [done]"), (back, " [outcome unknown]")] {
        let told = lines(&[&healthy, &healthy.without_member("oak"), &last]);
        assert!(told[0].starts_with(&format!("1 fence oak (reboot){outcome}")), "{told:?}");
    }
}

#[test]
fn records_that_a_new_start_of_the_cluster_has_dropped_are_no_refresh() {
    let empty = Input(fs::read_to_string(case("refresh/pe-input-1.xml")).unwrap().replace("1767222000", "1767225700"));
    let told = lines(&[&Input::healthy(), &empty]).concat();
    assert!(told.contains("oak came online") && !told.contains("refresh"), "{told}");
}

#[test]
fn a_failure_that_a_new_daemon_has_not_restored_yet_was_not_cleaned_up() {
    let failed = Input::healthy().set("id=\"shop_monitor_30000\"", "rc-code", 7);
    let probing = failed.without_records_of_oak().with("<status>", "<status crashed-daemons='oak'>");
    let told = lines(&[&failed, &probing]).concat();
    assert!(told.contains("the daemon of oak has restarted") && !told.contains("cleaned up"), "{told}");
    let told = lines(&[&probing, &Input::healthy().set("id=\"shop_last_0\"", "operation", "stop")]).concat();
    assert!(!told.contains("Cause: unknown, because the saved"), "{told}");
    let told = lines(&[&failed, &failed.without_records_of_oak()]).concat();
    assert!(told.contains("cleaned up"), "{told}");
}

#[test]
fn the_stop_of_a_move_is_told_although_its_start_was_not_needed() {
    let records = |id: &str| {
        let input = Input::healthy().0;
        let start = input.rfind(&format!("<lrm_resource id=\"{id}\"")).unwrap();
        input[start..start + input[start..].find("</lrm_resource>").unwrap() + "</lrm_resource>".len()].to_owned()
    };
    let (moving, probe) = (Input::healthy().with_ban().epoch(99), records("shop"));
    let found = moving.with(&probe, &probe.replace("rc-code=\"7\"", "rc-code=\"0\"").replace("\"0:7;", "\"0:0;"));
    let stopped = [("operation", "stop"), ("operation_key", "shop_stop_0"), ("call-id", "9"), ("last-rc-change", "1767225730")];
    let found = stopped.iter().fold(found, |input, (name, value)| input.set("id=\"shop_last_0\"", name, value));
    let told = lines(&[&Input::healthy(), &moving.with(&probe, ""), &found]).concat();
    assert!(told.contains("stop shop on oak [done]") && told.contains("found shop running"), "{told}");
}

#[test]
fn only_the_change_that_moves_a_service_is_named() {
    let healthy = Input::healthy();
    let noted = healthy.with_option("last-lrm-refresh", "1767225700").with_attributes_of_oak(&[("replication", "ok")]).epoch(22);
    let told = lines(&[&healthy, &noted.with_ban()]).concat();
    assert!(told.starts_with(&format!("1 {MOVE}. Cause: somebody added location away")), "{told}");
    assert!(!told.contains("last-lrm-refresh") && !told.contains("replication"), "{told}");
    let told = lines(&[&healthy, &noted.without_member("oak")]).concat();
    assert!(told.contains("oak is lost") && !told.contains("somebody"), "{told}");
}

fn with_ping_rule() -> Input {
    let rule = "<rule id='r' score='-INFINITY'><expression id='e' attribute='ping' operation='lt' value='1' type='integer'/>\
                <expression id='f' attribute='ping' operation='defined'/></rule>";
    Input::healthy()
        .with("</constraints>", &format!("<rsc_location id='connected' rsc='web'>{rule}</rsc_location></constraints>"))
}

#[test]
fn two_events_that_would_each_be_enough_are_both_named() {
    let ping = |value| with_ping_rule().with_attributes_of_oak(&[("ping", value)]);
    let told = lines(&[&ping("2"), &ping("0").with_ban().epoch(21)]).concat();
    assert!(told.contains("added location away") && told.contains("ping is 0"), "{told}");
    assert!(!told.contains("oak and oak"), "{told}");
    let told = lines(&[&ping("2"), &ping("1").with_ban().epoch(21)]).concat();
    assert!(!told.contains("ping"), "{told}");
}

#[test]
fn a_ban_or_an_attribute_from_the_time_of_maintenance_is_named_with_its_input() {
    let held = |input: &Input, epoch| input.with_option("maintenance-mode", "true").epoch(epoch);
    let healthy = with_ping_rule();
    for (changed, cause) in
        [(healthy.with_ban(), "added location away"), (healthy.with_attributes_of_oak(&[("ping", "0")]), "ping is 0")]
    {
        let inputs =
            [&healthy, &held(&healthy, 21), &held(&healthy, 21), &held(&changed, 22), &held(&changed, 22), &changed.epoch(23)];
        let told = lines(&inputs).concat();
        assert!(
            told.starts_with(&format!("5 {MOVE}"))
                && told.split("; ").any(|reason| reason.contains("first appears in input 3,") && reason.contains(cause)),
            "{told}"
        );
    }
}

#[test]
fn a_standby_during_the_maintenance_of_its_node_is_named() {
    let with = |names: &[&str], epoch| {
        let pairs: String = names.iter().map(|name| format!("<nvpair id='n-{name}' name='{name}' value='on'/>")).collect();
        let node = format!("uname=\"oak\"><instance_attributes id='n'>{pairs}</instance_attributes></node>");
        Input::healthy().with("uname=\"oak\"/>", &node).epoch(epoch)
    };
    let inputs =
        [&Input::healthy(), &with(&["maintenance"], 21), &with(&["maintenance", "standby"], 22), &with(&["standby"], 23)];
    let told = lines(&inputs).pop().unwrap();
    assert!(told.contains("first appears in input 2,") && told.contains("standby=on"), "{told}");
}

#[test]
fn a_rule_whose_time_has_come_is_named() {
    let from = |start: &str| {
        let rule = format!("<rule id='r' score='-INFINITY'><date_expression id='d' operation='gt' start='{start}'/>");
        let rule = rule + "<expression id='e' attribute='#uname' operation='eq' value='oak'/></rule>";
        Input::healthy()
            .with("</constraints>", &format!("<rsc_location id='night' rsc='web'>{rule}</rsc_location></constraints>"))
    };
    let input = from("2026-01-01 00:01:30Z");
    assert_eq!(lines(&[&input, &input]), [format!("1 {MOVE}. Cause: the time period in the rule of night has begun")]);
    // This rule turns as well, but has no effect.
    let idle = input.with("value='oak'", "value='ash'");
    assert!(!lines(&[&idle, &idle.with_ban().epoch(21)]).concat().contains("night"));
}

#[test]
fn a_service_that_is_created_again_is_no_refresh() {
    let healthy = Input::healthy();
    let record = &healthy.0[healthy.0.find("<lrm_resource id=\"shop\"").unwrap()..];
    let record = &record[..record.find("</lrm_resource>").unwrap() + "</lrm_resource>".len()];
    let removed = healthy.with("<primitive id=\"shop\"", "<primitive id=\"other\"");
    let told = lines(&[&removed, &healthy.with(record, "").epoch(21)]).pop().unwrap();
    assert!(told.contains("added primitive shop") && !told.contains("refresh"), "{told}");
}

#[test]
fn the_rest_of_a_move_gets_no_line_of_its_own() {
    let banned = Input::healthy().with_ban().epoch(21);
    let stop = |input: Input, name| {
        input.set(&format!("id=\"{name}_last_0\""), "operation", "stop").set(&format!("id=\"{name}_last_0\""), "call-id", 9).set(
            &format!("id=\"{name}_last_0\""),
            "last-rc-change",
            1_767_225_730,
        )
    };
    let stopped = ["vip", "shop"].into_iter().fold(banned.clone(), stop);
    let told = lines(&[&Input::healthy(), &banned, &stopped]);
    assert!(told.len() == 1 && told[0].starts_with(&format!("1 {MOVE}")), "{told:?}");
}

#[test]
fn a_password_inside_a_value_is_hidden() {
    let pair = "<instance_attributes id='link'><nvpair id='link-url' name='url' value='db://app:hunter2@oak/shop'/></instance_attributes>";
    let resource = format!("<primitive id='feed' class='ocf' provider='site' type='Feed'>{pair}</primitive></resources>");
    let folder = tempfile::tempdir().unwrap();
    Input::healthy().save(folder.path().join("pe-input-0.xml"));
    Input::healthy().with("</resources>", &resource).epoch(99).at_minute(9).save(folder.path().join("pe-input-1.xml"));
    let told = history(folder.path(), &["--output-as=json"]);
    assert!(told.contains("db://app:******@oak/shop") && !told.contains("hunter2"), "{told}");

    let masked = resource.replace("db://app:hunter2@oak/shop", "mysql -p[masked 1]");
    Input::healthy().with("</resources>", &masked).epoch(99).at_minute(9).save(folder.path().join("pe-input-1.xml"));
    assert!(history(folder.path(), &["--output-as=json"]).contains("mysql -p[masked 1]"));
}

#[test]
fn only_the_connection_of_a_remote_node_is_known_to_be_lost() {
    let cib = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("../fixtures/remote-lost/cib.xml")).unwrap();
    let connected = Input(cib.clone()).with(cib.lines().find(|line| line.contains("r1_last_failure_0")).unwrap(), "");
    let told =
        lines(&[&connected, &connected.with(r#""r1_start_0" operation="start""#, r#""r1_stop_0" operation="stop""#)]).concat();
    assert!(told.contains("the connection to r1 was lost"), "{told}");
}

#[test]
fn a_guest_that_is_stopped_on_request_is_no_cause_and_awaits_no_start() {
    let after_plan = |input: &Input| {
        let folder = tempfile::tempdir().unwrap();
        let [before, after] = ["before.xml", "after.xml"].map(|name| folder.path().join(name));
        input.save(&before);
        let mut simulate = Command::new(env!("CARGO_BIN_EXE_pengine"));
        simulate.args(["simulate", "--simulate", "--xml-file"]).arg(before).arg("--save-output").arg(&after);
        assert!(simulate.output().unwrap().status.success());
        Input(fs::read_to_string(after).unwrap())
    };
    let cib = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("../fixtures/guest-start/cib.xml")).unwrap();
    let running = after_plan(&after_plan(&Input(cib)));
    let meta = r#"<meta_attributes id="vm-meta">"#;
    let disabled = running.with(meta, &format!("{meta}<nvpair id='off' name='target-role' value='Stopped'/>")).epoch(13);
    let told = lines(&[&running, &disabled, &after_plan(&disabled)]);
    assert!(told[0].ends_with("Cause: somebody changed primitive vm (now with target-role=Stopped)"), "{told:#?}");
    assert!(told.iter().all(|line| !line.contains("start guest")), "{told:#?}");
}
