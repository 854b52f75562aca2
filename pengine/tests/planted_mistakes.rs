//! `check` finds each kind of mistake in each example of the manual where it can be made, and nothing in the examples themselves.

use std::fs;
use std::path::Path;
use std::process::Command;

const EXAMPLES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/examples");

/// Each example with its name. The NFS server is loaded on top of DRBD.
fn examples() -> Vec<(String, String)> {
    let read = |name: &str| fs::read_to_string(Path::new(EXAMPLES).join(name)).unwrap().replace("\\\n", "");
    let names = fs::read_dir(EXAMPLES).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let mut names = Vec::from_iter(names.filter(|name| name.ends_with(".crm")));
    names.sort();
    let text_of = |name: &str| if name == "nfs.crm" { read("drbd.crm") + &read(name) } else { read(name) };
    let commands = |text: String| text.lines().filter(|line| !line.starts_with('#')).map(|line| format!("{line}\n")).collect();
    names.into_iter().map(|name| (name.replace(".crm", ""), commands(text_of(&name)))).collect()
}

/// The status and the findings, without the notes.
fn check(text: &str) -> (i32, String) {
    let file = tempfile::NamedTempFile::new().unwrap();
    fs::write(&file, text).unwrap();
    let output = Command::new(env!("CARGO_BIN_EXE_pengine")).arg("check").arg(file.path()).output().unwrap();
    (output.status.code().unwrap(), String::from_utf8(output.stdout).unwrap())
}

/// Plants a mistake wherever that changes the text, and returns the names of these examples.
#[track_caller]
fn plant(mistake: impl Fn(&str) -> String, findings: &[&str]) -> String {
    let mut planted = Vec::new();
    for (name, text) in examples().into_iter().filter(|(_, text)| mistake(text) != *text) {
        let (status, output) = check(&mistake(&text));
        assert!(status == 1 && findings.iter().any(|finding| output.contains(finding)), "{name}: {output}");
        planted.push(name);
    }
    planted.join(" ")
}

/// Galera has a primary on each node.
fn has_address_of_primary(text: &str) -> bool {
    text.contains("IPaddr2") && text.contains("promotable=true") && !text.contains("galera") && !text.contains("drbd")
}

#[test]
fn the_examples_get_no_warning() {
    for (name, text) in examples() {
        let (status, output) = check(&text);
        assert_eq!(status, 0, "{name}: {output}");
    }
}

#[test]
fn a_resource_before_its_storage() {
    let swap = |text: &str| {
        text.replace("Mandatory: files nfs", "Mandatory: nfs files").replace("storage dlm files", "storage files dlm")
    };
    assert_eq!(plant(swap, &["starts before its file system", "starts before its storage"]), "gfs2 nfs");
    assert_eq!(plant(|text| text.replace("order files-then-nfs", "#"), &["may start before its file system"]), "nfs");
    let exported = "primitive t iSCSITarget iqn=x\nprimitive lun iSCSILogicalUnit target_iqn=x lun=1 path=/dev/vg/lv\nprimitive vg LVM volgrpname=vg\ngroup g lun t vg";
    let output = check(exported).1;
    assert!(output.contains("before its target t") && output.contains("before its storage vg"), "{output}");
}

#[test]
fn a_service_before_its_address() {
    let swap = |text: &str| {
        text.replace("web address server", "web server address").replace("booth-address boothd", "boothd booth-address")
    };
    assert_eq!(plant(swap, &["starts before its address"]), "booth web");
}

#[test]
fn an_address_that_does_not_follow_the_primary() {
    let findings = ["may be on a replica", "order-without-colocation"];
    for role in ["", ":Unpromoted"] {
        let with_role = |text: &str| if has_address_of_primary(text) { text.replace(":Promoted", role) } else { text.to_owned() };
        assert_eq!(plant(with_role, &findings), "pgsql postgresql primary-on-one-node");
    }
    let without_constraints = |text: &str| {
        let is_dropped =
            |line: &&str| has_address_of_primary(text) && (line.starts_with("colocation") || line.starts_with("order"));
        text.split_inclusive('\n').filter(|line| !is_dropped(line)).collect()
    };
    assert_eq!(plant(without_constraints, &findings), "pgsql postgresql primary-on-one-node");
}

#[test]
fn one_address_twice() {
    let repeat = |text: &str| {
        let address = text.split_whitespace().rfind(|word| word.starts_with("ip="));
        address.map_or_else(|| text.to_owned(), |address| format!("{text}primitive second IPaddr2 params {address}\n"))
    };
    assert_eq!(plant(repeat, &["has the address"]), "booth galera haproxy nfs pgsql postgresql primary-on-one-node web");
}

#[test]
fn a_misspelt_agent_or_parameter() {
    pengine_testing::needs::agents(&["heartbeat/IPaddr2", "heartbeat/nginx", "heartbeat/rabbitmq-cluster"]);
    let agents =
        [("IPaddr2", "IPadr2"), ("Filesystem", "Filesytem"), (" nginx ", " ngnix "), ("rabbitmq-cluster ", "rabitmq-cluster ")];
    let parameters = [(" ip=", " ipaddr="), (" directory=", " directroy="), ("set_policy=", "set_polcy=")];
    for (right, wrong) in agents.into_iter().chain(parameters) {
        plant(|text| text.replace(right, wrong), &[wrong.trim_matches([' ', '='])]);
    }
    assert!(examples().iter().all(|(_, text)| agents.iter().any(|(right, _)| text.contains(right))));
}
