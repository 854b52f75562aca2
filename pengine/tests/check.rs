//! Tests of `pengine check`: `tests/check` has a small configuration for each code, with the expected output.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use pengine::Severity;
use pengine::check::{Code, check};
use pengine_testing::expected;
use serde_json::Value;

use crate::schema_check::assert_valid;

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/check")
}

fn run(words: &[&str], input: &str) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_pengine"));
    command.arg("check").args(words).current_dir(folder());
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    child.wait_with_output().unwrap()
}

#[test]
fn each_configuration_shows_exactly_one_code() {
    let mut problems = Vec::new();
    for code in Code::ALL {
        let file = format!("{}.xml", code.name());
        let output = run(&[&file], "");
        assert_eq!(output.status.code(), Some(1), "{file}");
        let text = String::from_utf8(output.stdout).unwrap();
        problems.extend(expected::compare_with_file(&folder().join(format!("{}.txt", code.name())), &text).err());

        let output = run(&["-x", &file, "--output-as=json"], "");
        assert_eq!(output.status.code(), Some(1), "{file}");
        let answer: Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_valid("check", &answer, &file);
        for finding in answer["findings"].as_array().unwrap() {
            assert_eq!(finding["code"], code.name(), "{finding}");
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n\n"));
}

#[test]
fn a_correct_configuration_has_no_findings() {
    let output = run(&["clean.xml"], "");
    assert_eq!(
        (output.status.code(), String::from_utf8(output.stdout).unwrap().as_str()),
        (Some(0), "clean.xml: nothing found\n")
    );
    let output = run(&["--output-as=json"], &fs::read_to_string(folder().join("clean.xml")).unwrap());
    assert_eq!(output.status.code(), Some(0));
    assert_eq!(serde_json::from_slice::<Value>(&output.stdout).unwrap(), serde_json::json!({ "findings": [] }));
}

#[test]
fn a_missing_monitor_gets_a_note_and_is_no_finding() {
    let output = run(&["../../../tests/engine/answers/dead-but-shown-started.xml"], "");
    assert_eq!(output.status.code(), Some(0));
    assert!(String::from_utf8_lossy(&output.stderr).contains("no recurring monitor for shop, so"), "{output:?}");
    assert_eq!(run(&["../../../tests/engine/answers/old-failure-still-shown.xml"], "").stderr, b"");
}

#[test]
fn warnings_about_the_text_are_shown() {
    let output = run(&["../pasted/defaults-id-without-colon.crm"], "");
    assert!(String::from_utf8_lossy(&output.stderr).contains("Write 'op-options:'"), "{output:?}");
}

/// Each of these is correct, though it looks like one of the mistakes.
#[test]
fn similar_configurations_have_no_findings() {
    let changed = |code: Code, from: &str, to: &str| {
        let text = fs::read_to_string(folder().join(format!("{}.xml", code.name()))).unwrap();
        assert!(text.contains(from), "{from}");
        let parts: Vec<String> = text.replace(from, to).split("{n}").enumerate().map(|(n, part)| format!("{n}{part}")).collect();
        check(&parts.concat()[1..], 0).unwrap().findings
    };
    let promoted =
        r#"<rsc_colocation id="c" rsc="ip" with-rsc="mail-store" with-rsc-role="Promoted" score="INFINITY"/></constraints>"#;
    let interleave =
        r#"<clone id="volumes"><meta_attributes id="m"><nvpair id="i" name="interleave" value="true"/></meta_attributes>"#;
    let by_disk =
        r#"type="fence_scsi"><meta_attributes id="m{n}"><nvpair id="p{n}" name="provides" value="unfencing"/></meta_attributes>"#;
    let node = r##"<expression id="on-bob-{n}" attribute="#uname" operation="eq" value="bob"/><date_expression"##;
    for (code, from, to) in [
        (Code::OrderWithoutColocation, "</constraints>", promoted),
        (Code::StartBeforePromotion, r#"first="mail-store""#, r#"first="mail-store" first-action="promote" then-action="start""#),
        (Code::ContradictingRoles, "INFINITY", "1000"),
        (Code::NoInterleave, r#"<clone id="volumes">"#, interleave),
        (Code::MutualFencing, r#"type="fence_ipmilan">"#, by_disk),
        (Code::LeftoverConstraint, r#"id="cli-"#, r#"id="my-"#),
        (Code::RuleWithoutNode, "<date_expression", node),
    ] {
        assert_eq!(changed(code, from, to), [], "{}", code.name());
    }
    // Without a placement strategy, only the misspelling is left.
    let unused = changed(Code::UnofferedUtilization, r#"value="balanced""#, r#"value="default""#);
    assert_eq!(
        unused.iter().map(|finding| &finding.message).collect::<Vec<_>>(),
        ["no node offers 'memroy'; did you mean 'memory'?"]
    );
    let one_sided = changed(Code::MutualFencing, r#"value="bob""#, r#"value="carol""#);
    assert_eq!(one_sided.iter().map(|finding| finding.code).collect::<Vec<_>>(), [Code::NoFencing]);
}

#[test]
fn only_a_difference_in_delays_keeps_nodes_from_fencing_each_other() {
    let text = fs::read_to_string(folder().join("mutual-fencing.xml")).unwrap();
    let is_mutual = |name: &str, value: &str| {
        let delay = format!(r#"value="bob"/><nvpair id="d" name="{name}" value="{value}"/>"#);
        !check(&text.replace(r#"value="bob"/>"#, &delay), 0).unwrap().findings.is_empty()
    };
    assert!(is_mutual("pcmk_delay_base", "0"));
    assert!(is_mutual("pcmk_delay_base", "alice:5s;bob:0s"));
    assert!(!is_mutual("pcmk_delay_base", "alice:0s;bob:5s"));
    assert!(!is_mutual("pcmk_delay_max", "5s"));
    assert!(!is_mutual("delay", "5"));
    let own = r#"<crm_config><cluster_property_set id="own"><nvpair id="v" name="dc-version" value="3.0.2-pengined-0.1.4"/>
                 </cluster_property_set>"#;
    let of_pengined = text.replace("<crm_config/>", "<crm_config></crm_config>").replace("<crm_config>", own);
    assert_eq!(check(&of_pengined, 0).unwrap().findings, [], "pengined adds a delay");
    let half = messages_about("primitive off stonith:fence_x meta target-role=Stopped\nfencing_topology n2: f,off");
    assert!(
        half.contains("no device can fence n2; the device 'off' can't be used: it is disabled") && !half.contains("each other"),
        "{half}"
    );
}

#[test]
fn references_to_old_roles_are_no_duplicates() {
    let acls = r#"<acls><acl_role id="guest"><read id="r" xpath="/cib"/></acl_role><acl_user id="eve"><role_ref id="guest"/></acl_user></acls>"#;
    let text =
        fs::read_to_string(folder().join("clean.xml")).unwrap().replace("</configuration>", &format!("{acls}</configuration>"));
    assert_eq!(check(&text, 0).unwrap().findings, []);
}

#[test]
fn many_findings_of_a_kind_are_counted() {
    let locations: String =
        (0..25).map(|number| format!(r#"<rsc_location id="l{number}" rsc="web" node="n{number}" score="1"/>"#)).collect();
    let text =
        fs::read_to_string(folder().join("clean.xml")).unwrap().replace("</constraints>", &format!("{locations}</constraints>"));
    let shown = |words: &[&str]| String::from_utf8(run(words, &text).stdout).unwrap();
    let short = shown(&["-"]);
    assert_eq!(short.matches("there is no node").count(), 10);
    assert!(short.contains("warning[unknown-node]: 15 more of this kind; --all shows them\n"), "{short}");
    assert!(short.ends_with(": 0 errors, 25 warnings\n"), "{short}");
    assert_eq!(shown(&["-", "--all"]).matches("there is no node").count(), 25);
    let answer: Value = serde_json::from_str(&shown(&["-", "--output-as=json"])).unwrap();
    assert_eq!(answer["findings"].as_array().unwrap().len(), 25);
}

#[test]
fn fixtures_have_no_unexpected_findings() {
    for entry in fs::read_dir(folder().join("../../../fixtures")).unwrap() {
        let path = entry.unwrap().path();
        let Ok(text) = fs::read_to_string(path.join("cib.xml")) else { continue };
        let accepted: &[Code] = match path.file_name().unwrap().to_str().unwrap() {
            "asymmetric-cluster" => &[Code::NoFencing, Code::NoTimeout, Code::RunsNowhere],
            "clone-no-interleave" => &[Code::NoFencing, Code::NoTimeout, Code::NoInterleave],
            // Its set keeps a server with a file system, and no order follows.
            "set-colocation" => &[Code::NoFencing, Code::InvalidValue],
            "ignored-settings" => &[Code::NoFencing, Code::NoTimeout, Code::InvalidValue, Code::DuplicateOperation],
            _ => &[Code::NoFencing, Code::NoTimeout, Code::MutualFencing],
        };
        let found = check(&text, 0).unwrap().findings;
        // A fixture shows one feature, and leaves out what its agents would need besides.
        let of_cluster = found.iter().filter(|finding| !finding.message.starts_with("the agent "));
        let wrong: Vec<_> = of_cluster.filter(|finding| !accepted.contains(&finding.code)).collect();
        assert!(wrong.is_empty(), "{}: {wrong:#?}", path.display());
    }
}

#[test]
fn exit_statuses_show_the_kind_of_error() {
    for (words, input, status) in [
        (&["no-such-file.xml"][..], "", 2),
        (&["-"], "<cib", 2),
        (&["-"], "<crm/>", 2),
        (&["--explain", "nonsense"], "", 105),
        (&["--nonsense"], "", 64),
    ] {
        assert_eq!(run(words, input).status.code(), Some(status), "{words:?} {input}");
    }
}

#[test]
fn each_code_is_explained() {
    for code in Code::ALL {
        let output = run(&["--explain", code.name()], "");
        assert_eq!(output.status.code(), Some(0));
        let text = String::from_utf8(output.stdout).unwrap();
        assert!(text.contains(&format!("[{}]\n\n", code.name())) && text.len() > 150, "{text}");
    }
    let names: Vec<&str> = Code::ALL.iter().map(|code| code.name()).collect();
    assert_eq!(String::from_utf8(run(&["--explain", "all"], "").stdout).unwrap().lines().collect::<Vec<_>>(), names);
}

#[test]
fn slips_that_would_stop_a_service_are_found() {
    for (text, expected) in [
        ("primitive c ocf:heartbeat:Dummy op monitor interval=10s", (Severity::Error, "did you mean 'monitor'")),
        ("primitive c ocf:heartbeat:Dummy op start interval=0", (Severity::Warning, "did you mean 'start'")),
        ("node n1 attributes stanby=on", (Severity::Warning, "did you mean 'standby'")),
        ("location l a rule -inf: #unam ne n1", (Severity::Error, "did you mean '#uname'")),
        ("order o Mandatory: a:promote b:start", (Severity::Error, "not a promotable clone, so b can't run")),
        ("colocation c inf: b a:Promoted", (Severity::Warning, "not a promotable clone")),
        ("colocation c 5: b a:Promoted", (Severity::Warning, "not a promotable clone")),
    ] {
        let text = format!("primitive a ocf:heartbeat:Dummy\nprimitive b ocf:heartbeat:Dummy\n{text}");
        // The language itself refuses these names.
        let xml = pengine::crm_language::parse(&text)
            .unwrap()
            .0
            .to_xml()
            .replace("monitor", "monitr")
            .replace(r#" name="start"#, r#" name="strat"#);
        let findings = pengine::check::check(&xml, 0).unwrap().findings;
        assert!(findings.iter().any(|at| at.severity == expected.0 && at.message.contains(expected.1)), "{text}: {findings:?}");
    }
}

/// The messages about two nodes with the services `a` to `d` and this configuration.
fn messages_about(configuration: &str) -> String {
    let services = ["a", "b", "c", "d"].map(|name| format!("primitive {name} Dummy\n")).concat();
    let fence = "primitive f stonith:fence_x pcmk_delay_max=5";
    let output = run(&["--output-as=json"], &format!("node n1\nnode n2\n{fence}\n{services}{configuration}\n"));
    let answer: Value = serde_json::from_slice(&output.stdout).unwrap();
    let findings = answer["findings"].as_array().unwrap().iter();
    findings
        .map(|finding| format!("{}: {}", finding["severity"].as_str().unwrap(), finding["message"].as_str().unwrap()))
        .collect()
}

#[test]
fn mistakes_in_the_delays_and_nodes_of_a_fence_device_are_found() {
    let about = |parameters: &str| messages_about(&format!("node alice\nprimitive g stonith:fence_x {parameters}"));
    assert!(about("pcmk_delay_base=abc").contains("warning: 'abc' is not a duration, so pcmk_delay_base is treated as 0"));
    assert!(about("pcmk_delay_base='n1:5s;n2:soon'").contains("'soon' is not a duration"));
    assert!(about("pcmk_delay_max=some").contains("pcmk_delay_max is treated as 0"));
    assert!(
        about("pcmk_host_list=n1,alcie")
            .contains("pcmk_host_list names 'alcie', which is not a node of the cluster; did you mean 'alice'?")
    );
    assert!(about("pcmk_host_map='alise:3'").contains("pcmk_host_map names 'alise'"));
    assert_eq!(about("pcmk_host_list='ALICE printer' pcmk_delay_base='n1:5s;n2:0' pcmk_delay_max=1min"), about(""));
}

#[test]
fn two_primaries_need_something_that_keeps_them_together() {
    let both = "colocation one inf: c a\ncolocation two inf: c b";
    let found = messages_about(both);
    assert!(found.starts_with("warning: c has to be with a and with b, but nothing keeps these two together"), "{found}");
    for remedy in [
        "group g a b",
        "colocation three inf: b a",
        "colocation three inf: a d\ncolocation four inf: b d",
        "location only-a a -inf: n2\nlocation only-b b -inf: n2",
    ] {
        assert_eq!(messages_about(&format!("{remedy}\n{both}")), "", "{remedy}");
    }
}

#[test]
fn the_stickiness_of_a_group_adds_up_against_a_colocation() {
    let with =
        |stickiness| messages_about(&format!("group g a b meta resource-stickiness={stickiness}\ncolocation apart -5000: g c"));
    let found = with(3000);
    assert!(found.starts_with("warning: g stays on the same node as c") && found.ends_with("below 2500"), "{found}");
    assert_eq!([with(2499), with(5000)], ["", ""]);
}
