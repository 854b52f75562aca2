use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::thread;

use super::*;

fn put(path: &Path, text: &str, mode: u32) {
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text).unwrap();
    fs::set_permissions(path, Permissions::from_mode(mode)).unwrap();
}

#[test]
fn several_threads_can_ask_agents() {
    let folder = tempfile::tempdir().unwrap();
    put(&folder.path().join("resource.d/x/Echo"), "#!/bin/sh\necho \"$OCF_RESOURCE_PROVIDER $OCF_RESOURCE_TYPE $1\"\n", 0o755);
    put(&folder.path().join("units/web.service"), "[Unit]\nDescription=A web server\n", 0o644);
    let folders = AgentFolders {
        ocf_roots: vec![folder.path().to_owned()],
        units: vec![folder.path().join("units")],
        ..AgentFolders::default()
    };
    let ask = || {
        let service = Agent::new(Class::Systemd, None, "web");
        (folders.metadata(Agent::new(Class::Ocf, Some("x"), "Echo")).unwrap(), folders.service_summary(service).unwrap())
    };
    thread::scope(|scope| {
        for answer in [scope.spawn(ask), scope.spawn(ask)] {
            assert_eq!(answer.join().unwrap(), ("x Echo meta-data\n".to_owned(), "A web server".to_owned()));
        }
    });
}

#[test]
fn names_do_not_lead_out_of_the_folders() {
    let folder = tempfile::tempdir().unwrap();
    put(&folder.path().join("resource.d/x/Agent"), "", 0o755);
    put(&folder.path().join("resource.d/program"), "", 0o755);
    let folders = AgentFolders { ocf_roots: vec![folder.path().to_owned()], ..AgentFolders::default() };
    assert!(folders.find(Agent::new(Class::Ocf, Some("x"), "Agent")).is_some());
    for (provider, type_name) in [("x", "../program"), ("..", "program"), ("x/..", "program"), ("", "program"), ("x", "")] {
        assert_eq!(folders.find(Agent::new(Class::Ocf, Some(provider), type_name)), None, "{provider} {type_name}");
    }
    assert_eq!(folders.types(Class::Ocf, Some("..")), [""; 0]);
}

#[test]
fn commands_see_the_file_and_the_root_that_a_call_uses() {
    let folder = tempfile::tempdir().unwrap();
    let [own, system] = ["own", "system"].map(|name| folder.path().join(name));
    put(&own.join("resource.d/heartbeat/Web"), "", 0o644);
    put(&system.join("resource.d/heartbeat/Web"), "", 0o755);
    let folders = AgentFolders { ocf_roots: vec![own.clone(), system.clone()], ..AgentFolders::default() };
    let agent = Agent::new(Class::Ocf, None, "Web");
    let file = folders.locate(agent).unwrap();
    assert_eq!((file.starts_with(&own), folders.find(agent)), (true, None), "the first file counts, and it can't be run");
    assert_eq!(folders.ocf_root_for(&file), Some(own.as_path()));
    put(&system.join("lib/heartbeat/ocf-shellfuncs"), "", 0o644);
    assert_eq!(folders.ocf_root_for(&file), Some(system.as_path()));
}
