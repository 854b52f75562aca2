//! How much time the daemon itself needs, with agents that record the times of their actions.

use std::fs;

use pengine_control::{Change, Request, ResourceChange};
use pengine_testing::wait_for;

use crate::support::{Home, cib_of, is_idle, resource};

const OPTIONS: [&str; 2] = ["--agent-dir", concat!(env!("CARGO_MANIFEST_DIR"), "/tests/support/agents")];

/// The longest time between the failure of a monitor and the first action of the recovery, in nanoseconds. It includes the
/// start of the keeper, which is slow in a debug build.
const LONGEST_PAUSE: u64 = 50_000_000;

#[test]
fn recovery_begins_at_once() {
    let services = cib_of(&["web"]).replace(r#"provider="pengine" type="Service""#, r#"provider="test" type="Stamped""#);
    let home = Home::new(&services.replace("500ms", "100ms"));
    let mut daemon = home.start(&OPTIONS);
    daemon.status_with_running(&["web"]);
    let file = home.state().join("agents/rsctmp/Stamped-web");
    let mut count = 0;
    // The machine may be busy, so the service fails until one recovery is not held up.
    wait_for("prompt recovery", || {
        count += 1;
        fs::remove_file(&file).unwrap();
        daemon.status_when("recovery", |status| {
            let is_counted = status.failures.iter().any(|failure| failure.count == Some(1));
            is_idle(status) && is_counted && resource(status, "web").role == "Started" && !resource(status, "web").failed
        });
        // Otherwise the next restarts would be delayed.
        let change = Change::Resource { resource: "web".to_owned(), change: ResourceChange::Cleanup { node: None } };
        daemon.client().ask(&Request::Change { change, dry_run: false }).unwrap();
        daemon.status_when("cleanup", |status| {
            is_idle(status) && status.failures.is_empty() && resource(status, "web").role == "Started"
        });
        let stamps = fs::read_to_string(file.with_extension("stamps")).unwrap();
        let stamps: Vec<(&str, u64)> =
            stamps.lines().filter_map(|line| line.split_once(' ')).map(|(what, at)| (what, at.parse().unwrap())).collect();
        let pauses: Vec<u64> = stamps
            .windows(2)
            .filter(|pair| (pair[0].0, pair[1].0) == ("failure", "stop"))
            .map(|pair| pair[1].1 - pair[0].1)
            .collect();
        assert_eq!(pauses.len() as u64, count, "{stamps:?}");
        (pauses[pauses.len() - 1] < LONGEST_PAUSE).then_some(())
    });
    assert!(daemon.terminate().success());
}
