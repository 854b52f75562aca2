//! A disk with the daemon's state that takes no writes for a while.

use std::thread;

use pengine_control::{Change, Lifetime, NodeChange, Reply, Request};
use pengine_testing::namespace::Namespace;
use pengine_testing::{needs, wait_for};

use crate::support::{Home, cib_of, status};

/// A frozen file system. A process that writes to it can't even be killed, so a failed test must thaw it, too.
struct Frozen<'a>(&'a Namespace, &'a str);

impl Drop for Frozen<'_> {
    fn drop(&mut self) {
        self.0.run(&format!("fsfreeze --unfreeze {}", self.1));
    }
}

#[test]
fn the_daemon_answers_while_a_change_waits_for_the_disk() {
    needs::programs(&["mkfs.ext4", "fsfreeze"]);
    let home = Home::new(&cib_of(&["web"]));
    let (state, disk) = (home.state().display().to_string(), home.path("disk").display().to_string());
    let namespace = Namespace::with_processes();
    if namespace.run(&format!("mkfs.ext4 -q {disk} 16m && mkdir {state} && mount -o loop {disk} {state}")).is_none() {
        needs::not_offered("the right to mount a loop device");
    }
    let mut daemon = home.start_in(&namespace);
    daemon.status_with_running(&["web"]);
    let (mut writer, mut reader) = (daemon.client(), daemon.client());
    let change = NodeChange::Attribute { name: "rack".to_owned(), value: Some("1".to_owned()), lifetime: Lifetime::Forever };
    let request = Request::Change { change: Change::Node { node: "alice".to_owned(), change }, dry_run: false };

    thread::scope(|scope| {
        namespace.run(&format!("fsfreeze --freeze {state}")).unwrap();
        let frozen = Frozen(&namespace, &state);
        let change = scope.spawn(|| writer.ask(&request));
        let stalled = || namespace.run("grep -q ') D ' /proc/[0-9]*/task/*/stat");
        wait_for("a write that waits", stalled);
        assert!(status(&mut reader).nodes[0].online);
        assert!(!change.is_finished(), "a change succeeds only when it is on the disk");
        drop(frozen);
        let reply = change.join().unwrap();
        assert!(matches!(reply, Ok(Reply::Changed { .. })), "{reply:?}");
    });
    assert!(daemon.terminate().success());
}
