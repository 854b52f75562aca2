//! The documents of older daemons and the output of tools can be read by any XML parser.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;

use pengine::Cib;
use pengine_controller::core::{Document, StateChange};
use pengine_testing::unclean::OUTPUT;

use crate::support::{Home, cib_of};

#[test]
fn the_messages_of_version_0_1_0_leave_a_readable_state() {
    let state = r#"<node_state id="1" uname="alice"><transient_attributes id="1"><instance_attributes id="status-1">
        <nvpair id="a" name="health&#x1B;" value="&#x1B;[32m"/></instance_attributes></transient_attributes></node_state>"#;
    let configuration = cib_of(&[]).replace("<nodes/>", "<nodes><node id='1' uname='alice'/></nodes>");
    let mut document = Document::assemble(&configuration, &[state.to_owned()]).unwrap();
    assert_eq!(document.attributes("alice").len(), 1);
    document.apply(&StateChange::Attribute { node: "alice".to_owned(), name: "health\u{1b}".to_owned(), value: None });
    assert!(document.attributes("alice").is_empty());
    let attributes = ["µ", "note"].map(|name| (name.to_owned(), Some(OUTPUT.to_owned())));
    document.apply(&StateChange::Ticket { ticket: "site".to_owned(), attributes: Some(attributes.into()) });
    Cib::parse(document.cib().to_xml()).unwrap();
}

#[test]
fn the_tools_write_well_formed_xml_and_change_no_value() {
    let home = Home::new(&cib_of(&["web"]));
    let agent = home.path("resource.d/site/Loud");
    fs::create_dir_all(agent.parent().unwrap()).unwrap();
    fs::write(&agent, "#!/bin/sh\nprintf '\\033[31mwrong\\n' >&2\nexit 6\n").unwrap();
    fs::set_permissions(&agent, Permissions::from_mode(0o755)).unwrap();
    let run = |words: &str| {
        home.tool("crm_resource")
            .args(words.split(' '))
            .env("OCF_ROOT", home.path(""))
            .env("CIB_file", home.cib())
            .output()
            .unwrap()
    };
    let xml = String::from_utf8(run("--validate --class ocf --provider site --agent Loud --output-as xml").stdout).unwrap();
    assert!(roxmltree::Document::parse(&xml).is_ok() && xml.contains("[31mwrong"), "{xml}");
    let refused = run("--resource web --set-parameter note --parameter-value a\u{1b}");
    assert!(String::from_utf8_lossy(&refused.stderr).contains("U+001B"), "{refused:?}");
}
