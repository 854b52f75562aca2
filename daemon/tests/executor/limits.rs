//! The limits of calls: how long they take, how many run at once, and how much they write.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::time::Duration;

use pengine_controller::core::{CallEnd, CallResult};
use pengine_testing::kill;

use super::bench::{Bench, Resource, eventually, lives};

/// An agent that is a shell script, where `$1` is the action.
fn agent(bench: &Bench, body: &str) -> Resource {
    bench.script(
        "ocf/resource.d/test/Agent",
        &format!("#!/bin/sh\n[ $1 = meta-data ] && exit 3\ncd {}\n{body}\n", bench.path("").display()),
    );
    Resource::new("it", "ocf:test:Agent")
}

/// EXEC-14: at the timeout the node kills the agent's process group, and records a timeout.
#[test]
async fn a_timeout_ends_the_agent_and_its_children() {
    let mut bench = Bench::new();
    let body = "sleep 1000 & echo $! >child; (trap '' TERM; echo stubborn >&2; sleep 1000; sleep 1000) & echo $! >stubborn; wait";
    let slow = agent(&bench, body).within(Duration::from_secs(5));
    let result = bench.run(&slow, "start").await;
    assert_eq!(
        (result.end, result.exit_status, result.reason.as_str()),
        (CallEnd::TimedOut, 1, "start timed out after 5s and was ended")
    );
    assert!(result.exec_ms >= 5000, "{result:?}");
    for process in ["child", "stubborn"] {
        let pid = fs::read_to_string(bench.path(process)).unwrap();
        eventually("the whole group is gone", || !lives(&pid)).await;
    }
    assert_eq!(result.output, "stubborn\n", "what it said is kept");
}

#[test]
async fn an_agent_that_handles_sigterm_is_not_killed() {
    let mut bench = Bench::new();
    let polite =
        agent(&bench, "trap 'echo asked >>asked; exit 0' TERM; while :; do sleep 0.01; done").within(Duration::from_secs(5));
    assert_eq!(bench.run(&polite, "start").await.end, CallEnd::TimedOut);
    assert_eq!(fs::read_to_string(bench.path("asked")).unwrap(), "asked\n");
}

/// EXEC-15: an operation ends with the agent's own process, and what it left in the background lives on.
#[test]
async fn a_call_ends_with_its_process_though_others_keep_its_streams() {
    let mut bench = Bench::new();
    let starter = agent(&bench, "(while :; do echo noise; sleep 0.01; done) & echo $! >daemon; echo started; exit 0");
    let result = bench.expect(&starter, "start", 0).await;
    assert!(result.output.contains("started\n"), "{result:?}");
    let pid = fs::read_to_string(bench.path("daemon")).unwrap();
    assert!(lives(&pid));
    // The agent continues to write, and must not die of that.
    bench.expect(&agent(&bench, "for i in 1 2 3 4 5 6 7 8 9; do sleep 0.02; done"), "monitor", 0).await;
    assert!(lives(&pid), "a service must not die because nobody reads what it writes");
    kill("-9", &pid);
}

/// EXEC-15: no amount of output blocks an agent.
#[test]
async fn the_end_of_long_output_is_kept() {
    let mut bench = Bench::new();
    let body =
        "i=0; while [ $i -lt 30000 ]; do echo \"line $i\"; i=$((i + 1)); done; echo 'ocf-exit-reason:in the end' >&2; exit 1";
    let result = bench.expect(&agent(&bench, body), "start", 1).await;
    assert!(result.output.len() <= CallResult::MAX_OUTPUT, "{}", result.output.len());
    assert!(result.output.ends_with("line 29999\nocf-exit-reason:in the end\n"));
    assert_eq!(result.reason, "in the end");
}

/// EXEC-10: an agent that dies of a signal has failed.
#[test]
async fn an_agent_ended_by_a_signal_is_an_error() {
    let mut bench = Bench::new();
    let result = bench.run(&agent(&bench, "kill -9 $$"), "monitor").await;
    assert_eq!((result.end, result.exit_status, result.reason.as_str()), (CallEnd::Error, 1, "the agent died of signal 9"));
    for damaged in ["\u{7f}ELF\n", ""] {
        bench.script("ocf/resource.d/test/Agent", damaged);
        let result = bench.run(&Resource::new("it", "ocf:test:Agent"), "monitor").await;
        assert_eq!(result.end, CallEnd::NotInstalled, "{result:?}");
        assert!(result.reason.contains("can't be run"), "{result:?}");
    }
    bench.script("ocf/resource.d/test/Agent", "# A comment comes first.\n#!/bin/sh\nexit 7\n");
    bench.expect(&Resource::new("it", "ocf:test:Agent"), "monitor", 7).await;
}

#[test]
async fn so_many_run_at_once_and_the_others_wait() {
    let mut bench = Bench::with(|settings| settings.most_at_once = 2);
    // Each agent waits until there are two, so that they reach the limit. One that finds more than two says so.
    let body = "echo x >in.$$; while [ $(ls out in.* 2>/dev/null | wc -l) -lt 2 ]; do sleep 0.01; done
        [ $(ls in.* | wc -l) -le 2 ] || exit 1; touch out; sleep 0.05; rm in.$$";
    let resource = agent(&bench, body);
    let calls: Vec<_> = (0..6).map(|_| bench.begin(&resource, "start")).collect();
    let mut waited = Vec::new();
    for call in calls {
        let result = bench.end(call).await;
        assert_eq!((result.end, result.exit_status), (CallEnd::Exited, 0), "{result:?}");
        waited.push(result.queue_ms);
    }
    assert!(waited.iter().any(|&wait| wait >= 50), "{waited:?}");
    assert!(waited[5] >= 100, "two rounds come before the last: {waited:?}");
}

#[test]
async fn a_hung_agent_does_not_block_others() {
    let mut bench = Bench::with(|settings| settings.most_at_once = 1);
    let hung = bench.begin(&agent(&bench, "[ $1 = monitor ] || sleep 1000"), "start");
    bench.expect(&agent(&bench, "[ $1 = monitor ] || sleep 1000"), "monitor", 0).await;
    bench.cancel(hung);
    assert_eq!(bench.end(hung).await.end, CallEnd::Cancelled);
}

/// A process that was stopped for a while, like one on a suspended machine.
#[test]
async fn an_agent_that_ended_while_the_daemon_was_frozen_is_not_late() {
    let mut bench = Bench::new();
    let quick = agent(&bench, "touch begun; sleep 0.1").within(Duration::from_secs(4));
    let call = bench.begin(&quick, "monitor");
    let begun = bench.path("begun");
    eventually("the agent runs", || begun.exists()).await;
    std::thread::sleep(Duration::from_secs(5));
    let result = bench.end(call).await;
    assert_eq!((result.end, result.exit_status), (CallEnd::Exited, 0), "{result:?}");
}

#[test]
async fn calls_are_cancelled_whether_they_run_or_wait() {
    let mut bench = Bench::with(|settings| settings.most_at_once = 1);
    let endless = agent(&bench, "echo $$ >running; while :; do sleep 0.01; done");
    let running = bench.begin(&endless, "start");
    let file = bench.path("running");
    eventually("the first one runs", || fs::read_to_string(&file).is_ok_and(|pid| pid.ends_with('\n'))).await;
    let waiting = bench.begin(&endless, "promote");
    bench.cancel(waiting);
    let result = bench.end(waiting).await;
    assert_eq!((result.end, result.reason.as_str(), result.exec_ms), (CallEnd::Cancelled, "promote was cancelled", 0));
    bench.cancel(running);
    let result = bench.end(running).await;
    assert_eq!((result.end, result.reason.as_str()), (CallEnd::Cancelled, "start was cancelled"));
    assert!(!lives(&fs::read_to_string(file).unwrap()));
    bench.cancel(running);
    bench.expect(&agent(&bench, "exit 0"), "stop", 0).await;
}

/// EXEC-17: an OCF agent gets the action as its only argument, and all else in variables.
#[test]
async fn an_agent_gets_its_action_and_its_variables() {
    let mut bench = Bench::new();
    let resource = agent(&bench, "env | grep -E '^(OCF|HA|LANG|PATH|PENGINE)'; cat; echo \"arguments: $*\"")
        .with("name", "va l'ue")
        .with("CRM_meta_on-fail", "block");
    let output = bench.expect(&resource, "start", 0).await.output;
    let lines: Vec<&str> = output.lines().collect();
    let state = bench.path("state/rsctmp");
    for line in [
        "OCF_RESKEY_name=va l'ue",
        "OCF_RESKEY_CRM_meta_on_fail=block",
        "OCF_RESKEY_CRM_meta_interval=0",
        "OCF_RESOURCE_INSTANCE=it",
        "OCF_RESOURCE_TYPE=Agent",
        "OCF_RESOURCE_PROVIDER=test",
        "OCF_RA_VERSION_MAJOR=1",
        "LANG=C",
        "arguments: start",
        &format!("HA_RSCTMP={}", state.display()),
        &format!("PENGINE_SOCKET={}", bench.path("socket").display()),
    ] {
        assert!(lines.contains(&line), "no {line} in {output}");
    }
    assert!(lines.iter().any(|line| line.starts_with(&format!("PATH={}:/", bench.path("tools").display()))), "{output}");
}

/// EXEC-10: an agent that may not be run gives status 4.
#[test]
async fn an_agent_that_may_not_be_run_has_no_permission() {
    let mut bench = Bench::new();
    let resource = agent(&bench, "exit 0");
    fs::set_permissions(bench.path("ocf/resource.d/test/Agent"), fs::Permissions::from_mode(0o644)).unwrap();
    assert_eq!(bench.run(&resource, "start").await.exit_status, 4);
}

/// EXEC-14: the timeout begins when the agent begins, not while it waits for its turn.
#[test]
async fn waiting_for_a_place_does_not_count_for_the_timeout() {
    let mut bench = Bench::with(|settings| settings.most_at_once = 1);
    let resource = agent(&bench, "sleep 2").within(Duration::from_secs(5));
    // The calls look for their agent side by side, so any of them may be the last in the queue.
    let mut longest_wait = 0;
    for call in [(); 4].map(|()| bench.begin(&resource, "start")) {
        let result = bench.end(call).await;
        assert_eq!((result.end, result.exit_status), (CallEnd::Exited, 0), "{result:?}");
        longest_wait = longest_wait.max(result.queue_ms);
    }
    assert!(longest_wait > 5000, "no call has waited longer than its timeout, but only {longest_wait} ms");
}

/// EXEC-14a: a call without a configured timeout gets the time that its agent advises, and the agent and the node learn of it.
#[test]
async fn the_advice_of_an_agent_replaces_only_a_shorter_default_timeout() {
    let mut bench = Bench::new();
    let actions = "<action name='stop' timeout='300s'/><action name='start' timeout='5s'/>";
    let agent = format!(
        "#!/bin/sh\n[ $1 != meta-data ] || exec echo \"<resource-agent><actions>{actions}</actions></resource-agent>\"\n\
         echo $OCF_RESKEY_CRM_meta_timeout$OCF_RESKEY_CRM_meta_timeout_is_default\n"
    );
    bench.script("ocf/resource.d/test/Slow", &agent);
    let configured = Resource::new("db", "ocf:test:Slow").with("CRM_meta_timeout", "120000");
    let default = configured.clone().with(pengine_controller::core::AgentCall::DEFAULT_TIMEOUT, "true");
    for (resource, action, told) in [(&default, "stop", "300000"), (&default, "start", "120000"), (&configured, "stop", "120000")]
    {
        assert_eq!(bench.expect(resource, action, 0).await.output.trim(), told, "{action} of {resource:?}");
    }
    assert_eq!(bench.extensions, [300_000]);
}
