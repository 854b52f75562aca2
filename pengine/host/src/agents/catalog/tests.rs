//! Tests with agents in a scratch folder.
#![allow(clippy::unwrap_used, clippy::expect_used)]

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use crate::agents::{AgentFolders, MetadataError};
use pengine::agent::{AgentClass, AgentName};
use tempfile::TempDir;

use super::super::RemarkKind;
use super::AgentCatalog;

/// Writes a file with the given rights.
fn put(folder: &Path, name: &str, text: &str, mode: u32) {
    let path = folder.join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(&path, text).unwrap();
    fs::set_permissions(&path, Permissions::from_mode(mode)).unwrap();
}

/// A machine with a few agents. `Count` also writes a line into the file `calls` each time.
fn machine() -> (TempDir, AgentCatalog) {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path();
    let metadata = r#"echo '<resource-agent><shortdesc lang="en">Counts</shortdesc><shortdesc lang="de">Zaehlt</shortdesc></resource-agent>'"#;
    let count = format!("#!/bin/sh\n[ \"$1\" = meta-data ] || exit 3\necho called >> \"$OCF_ROOT/calls\"\n{metadata}\n");
    put(root, "ocf/resource.d/one/Count", &count, 0o755);
    put(root, "ocf/resource.d/two/Count", &count, 0o755);
    put(root, "ocf/resource.d/two/Broken", "#!/bin/sh\necho 'no disk' >&2\nexit 5\n", 0o755);
    put(root, "ocf/resource.d/two/Talker", "#!/bin/sh\necho hello\n", 0o755);
    put(root, "ocf/resource.d/two/NoInterpreter", "#!/no/such/program\n", 0o755);
    put(root, "ocf/resource.d/two/.functions", "", 0o755);
    put(root, "ocf/resource.d/two/README", "", 0o644);
    put(root, "sbin/fence_lamp", &format!("#!/bin/sh\n[ \"$*$(cat)\" = action=metadata ] && {metadata}\n"), 0o755);
    put(root, "sbin/other", "", 0o755);
    put(root, "units/Count.service", "[Unit]\nDescription=A counter\n", 0o644);
    put(root, "units/getty@.service", "", 0o644);
    put(root, "units/a.socket", "", 0o644);
    std::os::unix::fs::symlink("/dev/null", root.join("units/masked.service")).unwrap();
    put(root, "init.d/Count", "#!/bin/sh\n# Short-Description: An old counter\n", 0o755);
    let below = |name: &str| vec![root.join(name)];
    let folders = AgentFolders {
        ocf_roots: below("ocf"),
        programs: below("sbin"),
        units: below("units"),
        init_scripts: below("init.d"),
        heartbeat: Vec::new(),
    };
    (folder, AgentCatalog::of(folders, "de".to_owned()))
}

#[test]
fn agents_of_all_classes_are_found() {
    let (_folder, catalog) = machine();
    assert_eq!(
        catalog.classes(),
        [AgentClass::Ocf, AgentClass::Stonith, AgentClass::Systemd, AgentClass::Lsb, AgentClass::Service]
    );
    assert_eq!(catalog.types(AgentClass::Ocf, Some("two")), ["Broken", "Count", "NoInterpreter", "Talker"]);
    assert_eq!(catalog.types(AgentClass::Stonith, None), ["fence_lamp"]);
    assert_eq!(catalog.types(AgentClass::Systemd, None), ["Count", "getty@"]);
    assert_eq!(catalog.providers("Count"), ["one", "two"]);
}

#[test]
fn a_short_name_means_each_agent_that_has_it() {
    let (_folder, catalog) = machine();
    let found = |name: &str| catalog.find(name).iter().map(AgentName::to_string).collect::<Vec<_>>();
    assert_eq!(found("Count"), ["ocf:one:Count", "ocf:two:Count", "systemd:Count", "lsb:Count"]);
    assert_eq!(found("ocf:Count"), ["ocf:one:Count", "ocf:two:Count"]);
    assert_eq!(found("getty@tty1"), ["systemd:getty@tty1"]);
    for unknown in ["count", "ocf:one:Talker", "a:b", "../two/Count", ""] {
        assert_eq!(found(unknown), [""; 0], "{unknown}");
    }
    assert_eq!(catalog.similar("fence_lmap").as_deref(), Some("fence_lamp"));
    assert_eq!(catalog.similar("ocf:two:Tallker").as_deref(), Some("ocf:two:Talker"));
}

#[test]
fn an_agent_is_asked_once_and_answers_in_the_users_language() {
    let (folder, catalog) = machine();
    let agent = AgentName::ocf("one", "Count");
    for _ in 0..2 {
        assert_eq!(catalog.metadata(&agent).unwrap().summary, "Zaehlt");
    }
    assert_eq!(fs::read_to_string(folder.path().join("ocf/calls")).unwrap(), "called\n");
    assert!(catalog.metadata(&AgentName::of_class(AgentClass::Stonith, "fence_lamp")).is_ok());
}

#[test]
fn a_service_has_the_summary_of_its_file_and_usual_operations() {
    let (_folder, catalog) = machine();
    let summary = |class| catalog.metadata(&AgentName::of_class(class, "Count")).unwrap().summary.clone();
    assert_eq!([summary(AgentClass::Systemd), summary(AgentClass::Lsb)], ["A counter", "An old counter"]);
    assert_eq!(summary(AgentClass::Service), "An old counter", "EXEC-30");
}

#[test]
fn an_error_says_what_the_agent_did() {
    let (_folder, catalog) = machine();
    let error = |name: &str| catalog.metadata(&AgentName::ocf("two", name)).unwrap_err();
    assert_eq!(error("Missing").to_string(), "ocf:two:Missing is not installed on this machine");
    assert_eq!(error("Broken").to_string(), "ocf:two:Broken prints no meta-data: it ends with exit status: 5: no disk");
    assert!(matches!(error("Talker").problem, MetadataError::NoMetadata(_)));
    assert!(matches!(error("NoInterpreter").problem, MetadataError::CannotRun(_)));
}

#[test]
fn a_misspelt_agent_is_harmful_only_for_a_resource_that_exists() {
    let catalog = AgentCatalog::of(AgentFolders::default(), "en".to_owned());
    let cib = |id: &str, kind: &str| {
        let primitive = format!(r#"<primitive id="{id}" class="ocf" provider="shop" type="{kind}"/>"#);
        pengine::Cib::parse(format!(
            "<cib validate-with='none'><configuration><resources>{primitive}</resources></configuration></cib>"
        ))
    };
    let before = cib("web", "Server").unwrap();
    for (id, kind, expected) in [
        ("web", "Server", None),
        ("web", "Sever", Some(RemarkKind::Harmful)),
        ("web", "Container", Some(RemarkKind::Doubtful)),
        ("mail", "Sever", Some(RemarkKind::Absent)),
    ] {
        assert_eq!(catalog.remarks(before.root(), cib(id, kind).unwrap().root()).first().map(|remark| remark.kind), expected);
    }
}

#[test]
fn an_absent_agent_is_not_named_again_when_another_setting_changes() {
    let catalog = AgentCatalog::of(AgentFolders::default(), "en".to_owned());
    let cib = |description: &str| {
        let primitive = format!(r#"<primitive id="web" class="ocf" provider="shop" type="Server" description="{description}"/>"#);
        pengine::Cib::parse(format!(
            "<cib validate-with='none'><configuration><resources>{primitive}</resources></configuration></cib>"
        ))
    };
    assert_eq!(catalog.remarks(cib("old").unwrap().root(), cib("new").unwrap().root()), []);
}
