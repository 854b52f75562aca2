//! The executor notices when a process of a service exits (EXEC-32).

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::process::{Command, Stdio};
use std::time::Duration;

use pengine_controller::core::ExitKind;
use pengine_testing::needs;
use tokio::time::{sleep, timeout};

use super::bench::{Bench, PATIENCE, Resource, kill_and_bury};

/// A server that detaches itself. `$OCF_RESKEY_through` may clear its environment.
const SERVER: &str = r#"#!/bin/sh
file=$OCF_RESKEY_state$OCF_RESKEY_pidfile
case $1 in
start) setsid --fork $OCF_RESKEY_through sh -c 'echo $$ >"$0"; exec sleep 300' "$file" </dev/null >/dev/null 2>&1
    until [ -s "$file" ]; do sleep 0.01; done ;;
stop) kill "$(cat "$file")"; rm "$file" ;;
monitor) kill -0 "$(cat "$file")" || exit 7 ;;
esac
"#;

/// A watch finds processes by the name of their resource, also those of other tests.
fn own_name() -> String {
    format!("db{}", std::process::id())
}

/// How long to wait in each try. A test can't see when a watch has begun, and a process that is gone by then gives no exit.
fn pauses() -> impl Iterator<Item = Duration> {
    (0..8).map(|doublings| Duration::from_millis(500 << doublings))
}

fn server(bench: &Bench, name: &str, parameter: &str, through: &str) -> Resource {
    bench.script("ocf/resource.d/test/Server", SERVER);
    Resource::new(name, "ocf:test:Server").with(parameter, bench.path(name)).with("through", through)
}

#[test]
async fn a_crash_is_noticed_and_a_stop_is_not() {
    for (parameter, through) in [("state", "env"), ("pidfile", "env -i")] {
        let mut bench = Bench::new();
        let mut exits = bench.exits();
        let [stopped, crashed] = ["stopped", "crashed"].map(|name| server(&bench, name, parameter, through));
        for resource in [&stopped, &crashed] {
            bench.expect(resource, "start", 0).await;
            // Processes that start in the same clock tick can't be told apart without their environments.
            sleep(Duration::from_millis(30)).await;
            bench.expect(&resource.clone().repeated(), "monitor", 0).await;
        }
        bench.expect(&stopped, "stop", 0).await;
        // A crash before the search for the processes is left to the next monitor, so the test may need another try.
        let hint = async {
            for pause_ms in (1..).map(|attempt| attempt * 500) {
                sleep(Duration::from_millis(pause_ms)).await;
                kill_and_bury(&fs::read_to_string(bench.path("crashed")).unwrap()).await;
                if let Ok(hint) = timeout(Duration::from_millis(pause_ms), exits.recv()).await {
                    return hint;
                }
                fs::remove_file(bench.path("crashed")).unwrap();
                bench.expect(&crashed, "start", 0).await;
                bench.expect(&crashed.clone().repeated(), "monitor", 0).await;
            }
            None
        };
        assert_eq!(timeout(PATIENCE, hint).await.unwrap().unwrap().resource, "crashed", "{parameter}");
    }
}

/// EXEC-33: the kernel tells how a process has ended, even if init has removed it before the daemon looks.
#[test]
async fn a_crash_is_told_from_a_clean_exit() {
    needs::root();
    if fs::metadata("/proc/self/ns/pid").unwrap().ino() != 0xEFFF_FFFC {
        needs::not_offered("process events, which the kernel sends to no container");
    }
    let parent_of_orphan = "exec setsid --fork sh -c 'while [ -e /proc/$0 ]; do sleep 0.01; done; grep PPid /proc/$$/status' $$";
    let orphan = Command::new("sh").args(["-c", parent_of_orphan]).stdout(Stdio::piped()).spawn().and_then(|mut first| {
        first.wait()?;
        first.wait_with_output()
    });
    if orphan.unwrap().stdout != b"PPid:\t1\n" {
        needs::not_offered("a session whose orphans become children of init");
    }
    let mut bench = Bench::new();
    let mut exits = bench.exits();
    let name = own_name();
    let server = server(&bench, &name, "pidfile", "env");
    for (signal, expected) in [("KILL", ExitKind::Crash), ("TERM", ExitKind::Clean)] {
        let mut found = None;
        for pause in pauses() {
            bench.expect(&server, "start", 0).await;
            bench.expect(&server.clone().repeated(), "monitor", 0).await;
            sleep(pause).await;
            while exits.try_recv().is_ok() {}
            // Other children of init exit first, and the daemon's thread is blocked until the zombie is gone.
            let others = "for _ in 1 2 3 4 5; do setsid --fork sleep 0.05; done; sleep 0.2";
            let script =
                format!("{others}; read -r id <$0; rm $0; kill -{signal} $id; while [ -e /proc/$id ]; do sleep 0.01; done");
            assert!(Command::new("sh").args(["-c", &script]).arg(bench.path(&name)).status().unwrap().success());
            found = timeout(pause, exits.recv()).await.ok().flatten().map(|exit| exit.kind);
            if found.is_some_and(|kind| kind != ExitKind::Unknown) {
                break;
            }
        }
        assert_eq!(found, Some(expected), "{signal}");
    }
}

/// EXEC-32: a service that somebody has restarted is watched again, although no monitor has run.
#[test]
async fn a_watch_outlasts_a_restart_by_hand() {
    let mut bench = Bench::new();
    let mut exits = bench.exits();
    let name = own_name();
    let server = server(&bench, &name, "pidfile", "env");
    let by_hand = |action: &str| {
        let mut agent = Command::new(bench.path("ocf/resource.d/test/Server"));
        agent.arg(action).env("OCF_RESKEY_pidfile", bench.path(&name));
        agent
    };
    let (mut start, mut stop) = (by_hand("start"), by_hand("stop"));
    let mut noticed = 0;
    for pause in pauses().skip(1) {
        assert!(start.status().unwrap().success());
        if noticed == 0 {
            bench.expect(&server.clone().repeated(), "monitor", 0).await;
        }
        sleep(pause).await;
        assert!(stop.status().unwrap().success());
        noticed += usize::from(timeout(pause, exits.recv()).await.is_ok());
        match noticed {
            // A watch that has begun too late has found no process, and only a failed monitor ends it.
            0 => drop(bench.expect(&server.clone().repeated(), "monitor", 7).await),
            1 => {}
            _ => return,
        }
    }
    panic!("only {noticed} exits were noticed");
}

/// EXEC-33: the watch goes on after the end of a helper, and that end is no crash.
#[test]
async fn a_killed_helper_is_no_crash() {
    let mut bench = Bench::new();
    let mut exits = bench.exits();
    let name = own_name();
    let main = server(&bench, &name, "pidfile", "env");
    let helper = Resource::new(&name, "ocf:test:Server").with("state", bench.path("helper")).with("through", "env");
    for pause in pauses().skip(1) {
        bench.expect(&helper, "start", 0).await;
        bench.expect(&main, "start", 0).await;
        bench.expect(&main.clone().repeated(), "monitor", 0).await;
        sleep(pause).await;
        let mut kinds = Vec::new();
        for file in ["helper", &name].map(|name| bench.path(name)) {
            while exits.try_recv().is_ok() {}
            kill_and_bury(&fs::read_to_string(&file).unwrap()).await;
            fs::remove_file(file).unwrap();
            kinds.push(timeout(pause, exits.recv()).await.ok().flatten().map(|exit| exit.kind));
        }
        if let [Some(of_helper), Some(of_main)] = kinds[..] {
            // In a container, the status of the main process may be unknown.
            assert!(matches!((of_helper, of_main), (ExitKind::Clean, ExitKind::Crash | ExitKind::Unknown)), "{kinds:?}");
            return;
        }
    }
    panic!("the two exits were never both noticed");
}
