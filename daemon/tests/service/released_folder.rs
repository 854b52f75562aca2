//! The state directory of a released standalone daemon still opens. Those of the other releases have tests in `src/disk/`.

use std::fs;
use std::process::Command;

use pengine_control::{Reply, Request};

use crate::support::{Home, is_idle};

/// What the daemon of 160d11f left behind, without its programs and its note of the boot.
const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/service/state-of-160d11f");

#[test]
fn a_folder_of_a_release_is_read_whole() {
    let home = Home::new("");
    assert!(Command::new("cp").args(["-R", FOLDER]).arg(home.state()).status().unwrap().success());
    let mut daemon = home.start_bare(&["--standalone"], &[]);
    let status = daemon.status_when("the probe is done", is_idle);
    assert_eq!((status.version.epoch, status.resources[0].id.as_str()), (8, "web"));
    let Reply::Cib { xml, .. } = daemon.client().ask(&Request::Cib { section: None }).unwrap() else { panic!() };
    assert!(xml.contains(r#"id="site-a""#) && xml.contains(r#"value="north""#), "{xml}");
    assert!(daemon.terminate().success());

    let mut inputs: Vec<_> = fs::read_dir(home.state().join("inputs")).unwrap().map(|entry| entry.unwrap().path()).collect();
    inputs.sort();
    assert!(inputs[0].ends_with("pe-input-000001-transition-1.xml.gz"), "{inputs:?}");
    assert!(inputs[1].to_str().unwrap().contains("pe-input-000002-"), "{inputs:?}");
    assert!(inputs.iter().all(|input| pengine::Cib::parse(pengine_host::files::read(input).unwrap()).is_ok()));
}
