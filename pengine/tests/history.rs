//! `pengine history`: the life of a small cluster, told from its saved inputs. `tests/history/NAME.txt` has the expected output.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use pengine_testing::expected;

/// The state of the cluster when a decision was due.
#[derive(Clone)]
struct State {
    epoch: u32,
    configuration: &'static str,
    /// The node that `web` runs on.
    web_on: &'static str,
    /// The monitor of `web` has failed there.
    has_failed: bool,
    bob_is_online: bool,
    /// When `web` was started.
    started: u32,
}

const RUNNING: State =
    State { epoch: 1, configuration: NOWHERE, web_on: "alice", has_failed: false, bob_is_online: true, started: 1_700_000_010 };

const CONFIGURATION: &str = r#"
    <crm_config><cluster_property_set id="options">
      <nvpair id="no-fencing" name="stonith-enabled" value="false"/>
      <nvpair id="policy" name="no-quorum-policy" value="ignore"/>
    </cluster_property_set></crm_config>
    <nodes><node id="1" uname="alice"/><node id="2" uname="bob"/></nodes>
    <resources><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"><operations>
      <op id="web-monitor" name="monitor" interval="10s"/>
    </operations></primitive></resources>"#;
const NOWHERE: &str = "<constraints/>";
const ON_BOB: &str = r#"<constraints><rsc_location id="home" rsc="web" node="bob" score="100"/></constraints>"#;

impl State {
    fn text(&self, time: u32) -> String {
        let entry = |node: &str, operation: &str, interval: u32, call: u32, status: u32, since: u32, more: &str| {
            let digest = if interval == 0 { "f2317cad3d54cec5d7d7aa7d0bf35cf8" } else { "4811cef7f7f94e3a35a70be7916cb2fd" };
            format!(
                r#"<lrm_rsc_op id="web_{operation}_{interval}" op-digest="{digest}" crm_feature_set="3.16.1" operation_key="web_{operation}_{interval}" operation="{operation}"
                     crm-debug-origin="test" transition-key="1:1:0:1" transition-magic="0:{status};1:1:0:1" on_node="{node}"
                     call-id="{call}" rc-code="{status}" op-status="0" interval="{interval}" last-rc-change="{since}" {more}/>"#
            )
        };
        let history = |node: &str| match (self.web_on == node, self.has_failed) {
            (false, _) if self.web_on == "bob" => entry(node, "stop", 0, 4, 0, self.started, ""),
            (false, _) => entry(node, "monitor", 0, 1, 7, 1_700_000_000, "")
                .replace(";1:1:0:1", ";1:1:7:1")
                .replace("1:1:0:1\"", "1:1:7:1\""),
            (true, false) => {
                entry(node, "start", 0, 2, 0, self.started, "") + &entry(node, "monitor", 10_000, 3, 0, 1_700_000_011, "")
            }
            (true, true) => {
                let failed = entry(node, "monitor", 10_000, 3, 7, time, r#"exit-reason="the process is gone""#);
                entry(node, "start", 0, 2, 0, self.started, "")
                    + &failed.replace("web_monitor_10000\" operation_key", "web_last_failure_0\" operation_key")
            }
        };
        let node = |id: u32, name: &str, is_online: bool| {
            let (member, peer, join) = if is_online { ("true", "online", "member") } else { ("false", "offline", "down") };
            format!(
                r#"<node_state id="{id}" uname="{name}" in_ccm="{member}" crmd="{peer}" join="{join}" expected="{join}"><lrm id="{id}">
                     <lrm_resources><lrm_resource id="web" class="ocf" provider="heartbeat" type="Dummy">{}</lrm_resource></lrm_resources>
                   </lrm></node_state>"#,
                history(name)
            )
        };
        format!(
            r#"<cib validate-with="pacemaker-3.9" execution-date="{time}" admin_epoch="0" epoch="{}" num_updates="1" have-quorum="1"
                 update-user="ann" update-client="crm_resource" update-origin="alice"><configuration>{CONFIGURATION}{}</configuration>
               <status>{}{}</status></cib>"#,
            self.epoch,
            self.configuration,
            node(1, "alice", true),
            node(2, "bob", self.bob_is_online)
        )
    }
}

/// Saves the inputs of a short life.
fn life() -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    let first = State { web_on: "", ..RUNNING };
    let running = State { web_on: "alice", ..first.clone() };
    let preferring_bob = State { epoch: 2, configuration: ON_BOB, started: 1_700_000_130, ..running.clone() };
    let on_bob = State { web_on: "bob", started: 1_700_000_190, ..preferring_bob.clone() };
    let states = [
        first,
        running.clone(),
        State { has_failed: true, ..running },
        preferring_bob,
        on_bob.clone(),
        State { bob_is_online: false, ..on_bob },
    ];
    for (number, state) in states.iter().enumerate() {
        let time = 1_700_000_000 + 60 * u32::try_from(number).unwrap();
        fs::write(folder.path().join(format!("pe-input-{number}.xml")), state.text(time)).unwrap();
    }
    folder
}

pub fn history(folder: &Path, words: &[&str]) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_pengine"));
    let path = format!("{}:{}", folder.display(), std::env::var("PATH").unwrap());
    let output = command.arg("history").args(words).arg("--dir").arg(folder).env("PATH", path).env("TZ", "UTC").output().unwrap();
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).replace(&folder.display().to_string(), "FOLDER");
    format!("{}-- stderr\n{}-- status {}\n", text(&output.stdout), text(&output.stderr), output.status.code().unwrap())
}

pub fn expect(name: &str, actual: &str) {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/history").join(name);
    expected::compare_with_file(&path, actual).unwrap();
}

#[test]
fn a_life_is_told_line_by_line() {
    let folder = life();
    expect("all.txt", &history(folder.path(), &[]));
    expect("bob.txt", &history(folder.path(), &["--node", "bob"]));
    expect("since.txt", &history(folder.path(), &["--since", "2023-11-14 22:16:00Z"]));
    expect("none.txt", &history(folder.path(), &["--resource", "db"]));
    expect("all.json", &history(folder.path(), &["--output-as=json"]));
}

/// The line for the second of two inputs.
fn last_line(inputs: [String; 2]) -> String {
    let folder = tempfile::tempdir().unwrap();
    for (number, text) in inputs.iter().enumerate() {
        fs::write(folder.path().join(format!("pe-input-{number}.xml")), text).unwrap();
    }
    let text = history(folder.path(), &[]);
    text.lines().find(|line| line.starts_with('1')).expect(&text).to_owned()
}

#[test]
fn an_old_failure_is_no_cause_after_maintenance() {
    let state = State { epoch: 2, configuration: ON_BOB, has_failed: true, ..RUNNING };
    let managed = state.text(1_700_000_060).replace(r#" id="web_monitor_10000""#, r#" id="web_last_failure_0""#);
    let maintained = managed.replace(r#""no-quorum-policy" value="ignore""#, r#""maintenance-mode" value="true""#);
    let line = last_line([maintained.replace(r#"epoch="2""#, r#"epoch="1""#), managed]);
    assert!(line.contains("maintenance-mode") && !line.contains("failed"), "{line}");
}

#[test]
fn a_blocked_start_does_not_continue_a_transition() {
    let configuration = r#"<constraints><rsc_order id="o" first="disk" then="db"/>
        <rsc_location id="home" rsc="db" node="bob" score="100"/>
        <rsc_location id="nowhere" rsc="disk"><rule id="always" score="-INFINITY"/></rsc_location>
        <rsc_location id="late" rsc="web"><rule id="r" score="-INFINITY">
          <date_expression id="d" operation="gt" start="2024-01-01"/></rule></rsc_location></constraints>"#;
    let state = State { configuration, ..RUNNING };
    let more = r#"<primitive id="disk" class="lsb" type="disk"/><primitive id="db" class="lsb" type="db"/></resources>"#;
    let line = last_line([1_700_000_060, 1_800_000_000].map(|time| state.text(time).replace("</resources>", more)));
    assert!(line.contains("stop web on alice [outcome unknown]. Cause: the time period in the rule of late has begun"), "{line}");
}

/// An input in which `web` runs on alice, with the ids of entries that clusters use.
fn running_on_alice(time: u32) -> String {
    let other = r#"<lrm_resource id="db" class="lsb" type="db"><lrm_rsc_op id="db_last_0" operation="monitor" interval="0" call-id="1"
        rc-code="7" op-status="0" transition-key="1:1:7:1" transition-magic="0:7;1:1:7:1"/></lrm_resource></lrm_resources>"#;
    let text = RUNNING.text(time).replace(r#" id="web_start_0""#, r#" id="web_last_0""#);
    text.replace(r#" id="web_monitor_0""#, r#" id="web_last_0""#).replace("</lrm_resources>", other)
}

#[test]
fn a_refresh_is_named_and_its_start_is_left_out_if_a_probe_finds_the_service() {
    let running = running_on_alice(1_700_000_060);
    let (start, end) = (running.find("<lrm_resource ").unwrap(), running.find("</lrm_resource>").unwrap());
    let refreshed = [&running[..start], &running[end + "</lrm_resource>".len()..]].concat();
    let line = last_line([running.clone(), refreshed.clone()]);
    assert!(
        line.ends_with(
            "start web on alice [outcome unknown]. Cause: the recorded state of web on alice was reset (a refresh has this effect)"
        ),
        "{line}"
    );

    let found = running.replace(r#"operation="start""#, r#"operation="monitor""#).replace("web_start_0", "web_monitor_0");
    let started = running.replace("1:1:0:1", "1:2:0:1");
    for (last, is_listed) in [(found, false), (started, true)] {
        let folder = tempfile::tempdir().unwrap();
        for (number, text) in [&running, &refreshed, &last].into_iter().enumerate() {
            fs::write(folder.path().join(format!("pe-input-{number}.xml")), text).unwrap();
        }
        assert_eq!(history(folder.path(), &[]).contains("start web"), is_listed);
    }
}

#[test]
fn a_stop_that_was_called_off_is_told_as_not_done() {
    let running = running_on_alice(1_700_000_060);
    let disabled = r#"<rsc_defaults><meta_attributes id="d"><nvpair id="t" name="target-role" value="Stopped"/></meta_attributes>
        </rsc_defaults></configuration>"#;
    let stopping = running.replace("</configuration>", disabled);
    let restarted = running.replace("1:1:0:1", "1:2:0:1");
    let stopped = restarted.replace(r#"operation="start""#, r#"operation="stop""#);
    let failed = stopped.replace(r#"rc-code="0""#, r#"rc-code="1""#);
    let pending = stopped.replace(r#"op-status="0""#, r#"op-status="-1""#);
    let outcomes = [
        (&running, "not done"),
        (&stopped, "done"),
        (&failed, "failed"),
        (&pending, "outcome unknown"),
        (&restarted, "outcome unknown"),
    ];
    for (last, outcome) in outcomes {
        let folder = tempfile::tempdir().unwrap();
        for (number, text) in [&running, &stopping, last].into_iter().enumerate() {
            fs::write(folder.path().join(format!("pe-input-{number}.xml")), text).unwrap();
        }
        let text = history(folder.path(), &[]);
        assert!(text.contains(&format!("stop web on alice [{outcome}]")), "{outcome}: {text}");
    }
}

#[test]
fn a_move_whose_start_was_called_off_is_a_stop() {
    let running = running_on_alice(1_700_000_060);
    let to_bob = r#"<constraints><rsc_location id="l" rsc="web" node="bob" score="INFINITY"/>
        <rsc_location id="failed-promotion-on-bob" rsc="web" node="bob" role="Promoted" score="0"/></constraints>"#;
    let (start, end) = (running.find("<constraints").unwrap(), running.find("</configuration>").unwrap());
    let moving = [&running[..start], to_bob, &running[end..]].concat().replace(r#" epoch="1""#, r#" epoch="2""#);
    let stopped = running.replace(r#"operation="start""#, r#"operation="stop""#).replace("1:1:0:1", "1:2:0:1");
    let stopped = stopped.replace(r#" epoch="1""#, r#" epoch="3""#);
    let folder = tempfile::tempdir().unwrap();
    for (number, text) in [&running, &moving, &stopped].into_iter().enumerate() {
        fs::write(folder.path().join(format!("pe-input-{number}.xml")), text).unwrap();
    }
    let text = history(folder.path(), &[]);
    assert!(
        text.contains("stop web on alice [done]; start web on bob [not done]") && text.contains("added location l"),
        "{text}"
    );
    assert!(!text.contains("move web") && !text.contains("failed-promotion"), "{text}");
}

#[test]
fn the_json_is_what_its_schema_says() {
    let folder = life();
    for words in [&[][..], &["show", "2"], &["show", "3"], &["--compare"]] {
        stand_in_for_crm_simulate(folder.path());
        let output = history(folder.path(), &[words, &["--output-as=json"]].concat());
        let (json, _) = output.split_once("-- stderr").unwrap();
        crate::schema_check::assert_valid("history", &serde_json::from_str(json).unwrap(), &words.join(" "));
    }
}

#[test]
fn one_transition_is_explained() {
    let folder = life();
    expect("show.txt", &history(folder.path(), &["show", "3"]));
    expect("show-unknown.txt", &history(folder.path(), &["show", "77"]));
}

/// Writes a program that answers each input with an empty graph.
pub fn stand_in_for_crm_simulate(folder: &Path) {
    let script = "#!/bin/sh\n[ \"$1\" = --version ] && echo 'Pacemaker 2.1.5' && exit\n\
                  while [ \"$1\" != --save-graph ]; do shift; done; echo '<transition_graph batch-limit=\"0\" cluster-delay=\"60s\" \
                  failed-start-offset=\"INFINITY\" failed-stop-offset=\"INFINITY\" stonith-timeout=\"60s\"/>' > \"$2\"\n";
    let program = folder.join("crm_simulate");
    fs::write(&program, script).unwrap();
    fs::set_permissions(&program, Permissions::from_mode(0o755)).unwrap();
}

#[test]
fn the_installed_pacemaker_is_compared() {
    let folder = life();
    stand_in_for_crm_simulate(folder.path());
    expect("compare.txt", &history(folder.path(), &["--compare"]));
}

#[test]
fn a_user_who_may_not_read_the_inputs_is_told_who_may() {
    pengine_testing::needs::root();
    pengine_testing::needs::programs(&["setpriv"]);
    let folder = tempfile::tempdir().unwrap();
    fs::set_permissions(folder.path(), Permissions::from_mode(0o700)).unwrap();
    // The user may be unable to reach the program by its full path.
    let programs = Path::new(env!("CARGO_BIN_EXE_pengine")).parent().unwrap();
    let words = ["--reuid=65534", "./pengine", "history", "--dir"];
    let output = Command::new("setpriv").current_dir(programs).args(words).arg(folder.path()).output().unwrap();
    let text = String::from_utf8_lossy(&output.stderr);
    assert!(text.contains("as root") && !text.contains("haclient"), "{text}");
}
