//! A command that names no file reads standard input only if that is meant for it.

use std::process::Command;

use crate::practice::Cluster;

const PENGINE: &str = env!("CARGO_BIN_EXE_pengine");
const LIVE: &str = "node a\nproperty fencing-enabled=false\nprimitive web Dummy\n";

/// Runs a line of bash beside a cluster. Returns both streams.
fn bash(cluster: &Cluster, line: &str) -> String {
    let folder = cluster.directory.path();
    std::fs::write(folder.join("other.crm"), LIVE.replace("web", "other")).unwrap();
    let mut command = Command::new("bash");
    command.args(["-c", &format!("exec </dev/null 2>&1; {line}; true")]).current_dir(folder);
    String::from_utf8(command.env("P", PENGINE).env("PENGINE_SOCKET", folder.join("socket")).output().unwrap().stdout).unwrap()
}

#[test]
fn the_rest_of_a_script_or_list_is_neither_read_nor_answered_for() {
    let cluster = Cluster::running(LIVE);
    let script = "printf '%s\\n' '$P check || echo status $?' 'crm configure property a=b' 'echo went on'";
    let script = format!("crm() {{ :; }}; export -f crm; {script}");
    let each = "while read -r _ id _; do $P explain $id || echo status $?; done";
    for (line, last) in [
        (format!("{script} | bash"), "went on"),
        (format!("{script} >script; bash <script"), "went on"),
        (format!("printf 'primitive web Dummy\\nprimitive web Dummy\\n' | {each}"), "web is started on a"),
        (format!("printf 'the web\\nthe web\\n' >list; {each} <list"), "web is started on a"),
    ] {
        let text = bash(&cluster, &line);
        assert!(
            text.starts_with("error: it is ambiguous") && text.contains("status 64") && text.contains(last),
            "{line}: {text}"
        );
    }
    assert!(bash(&cluster, "printf '%s\\n' '$P check -L' 'echo went on' | bash").contains("running cluster: "));
}

#[test]
fn the_next_line_of_a_script_is_no_password() {
    let cluster = Cluster::running(LIVE);
    for wrapper in ["", "timeout 600"] {
        let text =
            bash(&cluster, &format!("printf '%s\\n' '{wrapper} $P configure set --ask web.password' 'echo went on' | bash"));
        assert!(text.starts_with("error: nothing was changed") && text.contains("went on"), "{text}");
    }
    bash(&cluster, "printf '\\xef\\xbb\\xbfmeant\\r\\n' | timeout 600 $P configure set --force --ask web.password");
    assert!(cluster.text("cib query").contains(r#"value="meant""#));
}

#[test]
fn a_document_that_is_piped_to_the_command_is_read() {
    let cluster = Cluster::running(LIVE);
    for line in [
        "cat other.crm | $P simulate",
        "cat other.crm | $P simulate --socket socket",
        "$P simulate <other.crm",
        "timeout 600 $P simulate <other.crm",
        "cat other.crm | timeout 600 $P simulate -",
        "$P cib query | sed s/web/other/g | timeout 600 $P simulate",
        "(sleep 3; cat other.crm) | $P simulate",
    ] {
        let text = bash(&cluster, line);
        assert!(text.contains("* other") && !text.contains("* web"), "{line}: {text}");
    }
}
