//! Tests of `pengine agent` with agents in a scratch folder.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::{Command, Output};

use serde_json::{Value, json};

const LAMP: &str = r#"#!/bin/sh
cat <<END
<resource-agent><longdesc lang="en">Switches a lamp.</longdesc><shortdesc lang="en">A lamp</shortdesc>
<parameters><parameter name="bulb" required="1"><content type="select"><option value="red"/></content></parameter></parameters>
<actions><action name="start" timeout="5"/><action name="monitor" interval="9" timeout="5" role="Promoted"/></actions></resource-agent>
END
"#;

/// Calls `pengine agent` on a machine with the agent `ocf:home:TestLamp`.
fn agent(words: &[&str]) -> Output {
    let root = tempfile::tempdir().unwrap();
    put_agent(&root.path().join("resource.d/home"));
    let mut command = Command::new(env!("CARGO_BIN_EXE_pengine"));
    command.arg("agent").args(words).env("OCF_ROOT", root.path()).output().unwrap()
}

fn put_agent(folder: &Path) {
    fs::create_dir_all(folder).unwrap();
    fs::write(folder.join("TestLamp"), LAMP).unwrap();
    fs::set_permissions(folder.join("TestLamp"), Permissions::from_mode(0o755)).unwrap();
}

#[track_caller]
fn text(words: &[&str]) -> String {
    let output = agent(words);
    assert_eq!(output.status.code(), Some(0), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn installed_agents_are_listed_by_their_full_names() {
    assert_eq!(text(&["list", "ocf"]), "ocf:home:TestLamp\n");
    assert_eq!(text(&["list", "ocf:home"]), "ocf:home:TestLamp\n");
    assert!(text(&["list"]).starts_with("ocf:home:TestLamp\n"));
    let list: Value = serde_json::from_str(&text(&["list", "ocf", "--output-as=json"])).unwrap();
    assert_eq!(list, json!({ "agents": ["ocf:home:TestLamp"] }));
}

#[test]
fn a_short_name_is_enough_to_show_an_agent() {
    let page = text(&["show", "TestLamp"]);
    assert!(page.starts_with("ocf:home:TestLamp - A lamp\n\n  Switches a lamp.\n"), "{page}");
    assert!(
        page.contains("\n  pengine configure primitive my-testlamp ocf:home:TestLamp \\\n    params bulb=red \\\n"),
        "{page}"
    );
    assert!(!page.contains('\x1b'), "{page}");
    assert_eq!(text(&["show", "ocf:home:TestLamp"]), page);
}

#[test]
fn programs_read_a_page_as_json() {
    let page: Value = serde_json::from_str(&text(&["show", "TestLamp", "--output-as=json"])).unwrap();
    crate::schema_check::assert_valid("agent", &page, "TestLamp");
    assert_eq!(page["parameters"][0]["choices"], json!(["red"]));
    assert_eq!(page["advised_operations"][1]["interval"], "9s");
}

#[test]
fn unknown_names_have_a_suggestion() {
    for (words, message) in [
        (["show", "TestLmap"], "there is no agent 'TestLmap' on this machine; did you mean 'TestLamp'?"),
        (["show", "zzzzzzzz"], "there is no agent 'zzzzzzzz' on this machine; 'pengine agent list' shows all"),
        (["list", "stonit"], "there is no class 'stonit' of agents; did you mean 'stonith'?"),
        (["list", "ocf:away"], "no agents of ocf:away are installed on this machine"),
    ] {
        let output = agent(&words);
        assert_eq!(output.status.code(), Some(105), "{words:?}");
        assert_eq!(String::from_utf8(output.stderr).unwrap(), format!("error: {message}\n"));
    }
}
