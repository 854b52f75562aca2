//! Fence agents: Debian's `fence_dummy`, and a script that records its options.

use std::fs;
use std::time::Duration;

use pengine_controller::core::{AgentCall, CallEnd};
use pengine_testing::needs;

use super::bench::{Bench, Resource, eventually};

#[test]
async fn fence_dummy() {
    needs::programs(&["fence_dummy"]);
    let mut bench = Bench::new();
    let file = bench.path("power");
    let device = Resource::new("fencing", "stonith:fence_dummy").with("status_file", &file).with("pcmk_host_list", "alice");
    fs::write(&file, "on").unwrap();
    for action in ["start", "monitor", "status"] {
        bench.expect(&device, action, 0).await;
    }
    let of_alice = device.clone().with(AgentCall::TARGET, "alice");
    bench.expect(&of_alice, "off", 0).await;
    assert_eq!(fs::read_to_string(&file).unwrap(), "off");
    bench.expect(&device, "status", 7).await;
    bench.expect(&of_alice, "on", 0).await;
    assert_eq!(fs::read_to_string(&file).unwrap(), "on");
    bench.expect(&of_alice, "reboot", 0).await;
    bench.expect(&device, "stop", 0).await;
    assert!(bench.known.iter().any(|(agent, facts)| agent.name == "fence_dummy" && facts.offers("reboot")), "{:?}", bench.known);

    let failing = Resource::new("fencing", "stonith:fence_dummy").with("status_file", "/proc/nothing/power");
    let failed = bench.expect(&failing.with(AgentCall::TARGET, "alice"), "on", 1).await;
    assert!(failed.reason.contains("/proc/nothing/power"), "{failed:?}");
    bench.expect(&device, "monitor", 7).await;
    let failed = bench.expect(&device.clone().with("delay", "soon"), "start", 1).await;
    assert_eq!(failed.reason, "Failed: The value you have entered for --delay is not a valid time in seconds");
    let slow = device.with("delay", "1000").with("pcmk_off_timeout", "500ms").with(AgentCall::TARGET, "alice");
    let late = bench.run(&slow, "off").await;
    assert_eq!(late.end, CallEnd::TimedOut, "{late:?}");
    assert_eq!(fs::read_to_string(&file).unwrap(), "on");
}

/// A bench with a shell script as the fence agent, and its device. The file `options` has what the agent was told.
fn device(body: &str) -> (Bench, Resource) {
    device_that_can(&["on", "off", "reboot", "list", "status"], body)
}

fn device_that_can(actions: &[&str], body: &str) -> (Bench, Resource) {
    let actions: String = actions.iter().map(|action| format!("<action name=\"{action}\"/>")).collect();
    let mut place = None;
    let bench = Bench::with(|settings| {
        let own = settings.state.with_file_name("bin");
        settings.search_path.insert(0, own.clone());
        place = own.parent().map(std::path::Path::to_path_buf);
    });
    let metadata = format!(
        "<resource-agent><parameters><parameter name=\"plug\"/></parameters><actions>{actions}</actions></resource-agent>"
    );
    let text = format!(
        "#!/bin/sh\ncd {}\ncat >options.$$\ngrep -q action=metadata options.$$ && rm options.$$ && echo '{metadata}' && exit 0\n\
         mv options.$$ options\n{body}\n",
        bench.path("").display()
    );
    bench.script("bin/fence_test", &text);
    (bench, Resource::new("device", "stonith:fence_test"))
}

#[test]
async fn fence_agents_read_their_options() {
    let (mut bench, device) = device("echo list of machines; echo noise >&2");
    let device = device.with("ip", "192.0.2.9").with("pcmk_host_list", "alice").with("pcmk_off_action", "poweroff");
    let told = |bench: &Bench| fs::read_to_string(bench.path("options")).unwrap();
    bench.expect(&device, "start", 0).await;
    assert_eq!(told(&bench), "action=status\nip=192.0.2.9\n", "it can't monitor");
    let of_alice = device.clone().with(AgentCall::TARGET, "alice").with(AgentCall::TARGET_PORT, "outlet 3");
    bench.expect(&of_alice, "off", 0).await;
    assert_eq!(told(&bench), "action=poweroff\nnodename=alice\nplug=outlet 3\nip=192.0.2.9\n");
    assert_eq!(bench.expect(&device, "list", 0).await.output, "list of machines\n");
}

/// STON-27: an agent without `reboot` gets `off`. STON-18: one without `list` is asked for the status, or else serves all.
#[test]
async fn missing_fencing_actions_are_replaced_by_supported_ones() {
    let tell = "grep ^action= options | cut -d= -f2 >>told; ! grep -q -e plug=unknown -e action=list options";
    let (mut bench, device) = device_that_can(&["on", "off", "status"], tell);
    let of = |name: &str| device.clone().with(AgentCall::TARGET, name).with(AgentCall::TARGET_PORT, name);
    bench.expect(&of("alice"), "reboot", 0).await;
    assert_eq!(bench.expect(&of("alice"), "list", 0).await.output, "alice");
    bench.expect(&of("unknown").with("pcmk_status_retries", "0"), "list", 1).await;
    assert_eq!(fs::read_to_string(bench.path("told")).unwrap(), "off\nstatus\nstatus\n");

    // A device without a usable list may still know its nodes.
    let (mut bench, device) = device_that_can(&["list", "status"], tell);
    let device = device.with("pcmk_list_retries", "0").with(AgentCall::TARGET, "alice").with(AgentCall::TARGET_PORT, "alice");
    assert_eq!(bench.expect(&device, "list", 0).await.output, "alice");
    bench.expect(&device.with("pcmk_host_check", "dynamic-list"), "list", 1).await;
    assert_eq!(fs::read_to_string(bench.path("told")).unwrap(), "list\nstatus\nlist\n");

    let (mut bench, device) = device_that_can(&["on", "off"], "exit 1");
    let of_alice = device.with(AgentCall::TARGET, "alice").with(AgentCall::TARGET_PORT, "7");
    assert_eq!(bench.expect(&of_alice, "list", 0).await.output, "7", "it serves any node");
}

/// STON-29: `pcmk_ACTION_retries` is the number of all tries, and none begins late.
#[test]
async fn failed_fencing_is_tried_again() {
    let (mut bench, device) = device("echo x >>tries; echo 'ERROR: busy' >&2; exit 1");
    for (name, value, tries) in
        [("ip", "any", 2), ("pcmk_off_retries", "3", 3), ("pcmk_off_retries", "0", 1), ("pcmk_off_timeout", "1400ms", 1)]
    {
        fs::write(bench.path("tries"), "").unwrap();
        assert_eq!(bench.expect(&device.clone().with(name, value), "off", 1).await.reason, "busy");
        assert_eq!(fs::read_to_string(bench.path("tries")).unwrap().lines().count(), tries, "{name}={value}");
    }
}

/// STON-18: a list counts, however long it is. STON-19: if it fails, the last good one counts, or else the status.
#[test]
async fn a_long_list_is_kept() {
    let (mut bench, device) =
        device("grep -q action=list options || exit 0; [ -e broken ] && exec sleep 1000; echo alice; seq 200000");
    let of = |name: &str| device.clone().with(AgentCall::TARGET, name).with(AgentCall::TARGET_PORT, name);
    assert_eq!(bench.expect(&of("alice"), "list", 0).await.output, "alice");
    fs::write(bench.path("broken"), "").unwrap();
    let hanging = |name: &str| of(name).with("pcmk_list_timeout", "100ms");
    assert_eq!(bench.expect(&hanging("alice"), "list", 0).await.output, "alice");
    assert_eq!(bench.expect(&hanging("bob"), "list", 0).await.output, "");
    assert_eq!(bench.expect(&hanging("bob").with("ip", "another"), "list", 0).await.output, "bob");
}

/// STON-33: start and monitor call the agent's `monitor`, and stop calls nothing. A probe finds only what this daemon has started.
#[test]
async fn the_resource_of_a_device_only_monitors_it() {
    let (mut bench, device) = device_that_can(&["monitor"], "grep ^action= options >>told");
    for (action, status) in [("monitor", 7), ("start", 0), ("monitor", 0), ("stop", 0), ("monitor", 7)] {
        bench.expect(&device, action, status).await;
    }
    assert_eq!(fs::read_to_string(bench.path("told")).unwrap(), "action=monitor\naction=monitor\n");
}

/// STON-34: the agent can mark `on` as automatic. STON-25: then it doesn't follow `off`. STON-35: only the target calls `on_target`.
#[test]
async fn agents_say_how_they_unfence() {
    let (mut bench, device) = device_that_can(&[r#"on" automatic="1" on_target="1"#], "grep ^action= options >>told");
    let called_by = |caller: &str| device.clone().with(AgentCall::TARGET, "alice").with(AgentCall::USER, caller);
    assert_eq!(bench.expect(&device, "metadata", 0).await.output, "automatic");
    bench.expect(&called_by("bob").with(AgentCall::AFTER_OFF, "true"), "on", 0).await;
    bench.expect(&called_by("bob"), "on", 3).await;
    bench.expect(&called_by("alice"), "on", 0).await;
    assert_eq!(fs::read_to_string(bench.path("told")).unwrap(), "action=on\n");
    let (mut bench, device) = device_that_can(&["on"], "exit 1");
    assert_eq!(bench.expect(&device, "metadata", 0).await.output, "");
}

/// STON-36: a script may exit with 2 for an action that it doesn't know, which would pass for "off".
#[test]
async fn an_inquiry_asks_only_an_agent_that_offers_a_status() {
    for (actions, status) in [(["on", "status"], 7), (["on", "off"], 0)] {
        let (mut bench, device) = device_that_can(&actions, "exit 2");
        bench.expect(&device.with(AgentCall::TARGET, "alice").with(AgentCall::INQUIRY, "true"), "status", status).await;
    }
}

/// STON-36: a fencing was interrupted between two disks. Asked about both, the agent says "on".
#[test]
async fn an_inquiry_finds_a_single_disk_without_the_key() {
    let (mut bench, _) = device("grep -q '^devices=.*/dev/a' options || exit 2");
    fs::copy(bench.path("bin/fence_test"), bench.path("bin/fence_scsi")).unwrap();
    let device = Resource::new("fencing", "stonith:fence_scsi").with(AgentCall::TARGET, "alice").with(AgentCall::INQUIRY, "true");
    for (disks, status) in [("/dev/a", 0), ("/dev/a,/dev/b", 7)] {
        bench.expect(&device.clone().with("devices", disks), "status", status).await;
    }
}

/// STON-28: each action has its own timeout, or else the usual one.
#[test]
async fn a_replacement_action_has_its_own_timeout() {
    let (mut bench, device) = device_that_can(&["on", "off"], "sleep 0.2");
    let device = device.with("pcmk_reboot_timeout", "1ms").with("pcmk_off_timeout", "900s");
    bench.expect(&device, "reboot", 0).await;
    let usual = device.with("pcmk_on_timeout", "soon").with(AgentCall::TIMEOUT, "1");
    assert_eq!(bench.run(&usual, "on").await.end, CallEnd::TimedOut);
}

#[test]
async fn plugins_of_old_are_not_called() {
    let mut bench = Bench::new();
    let result = bench.run(&Resource::new("old", "stonith:external/ipmi"), "start").await;
    assert_eq!((result.end, result.exit_status), (CallEnd::NotInstalled, 5));
    assert!(result.reason.contains("use fence_ipmilan instead"), "{result:?}");
}

/// STON-32: a device does at most `pcmk_action_limit` actions at once.
#[test]
async fn a_device_does_one_thing_after_another() {
    let (mut bench, device) = device("mkdir busy || exit 2; sleep 0.05; rmdir busy");
    let calls = ["status", "off", "off"].map(|action| bench.begin(&device, action));
    for call in calls {
        assert_eq!(bench.end(call).await.exit_status, 0);
    }
    let unlimited = device.with("pcmk_action_limit", "-1");
    fs::create_dir(bench.path("busy")).unwrap();
    assert_eq!(bench.run(&unlimited, "off").await.exit_status, 1, "the test would notice");
}

/// STON-32: resource agents never hold fencing up.
#[test]
async fn fencing_waits_for_no_other_agents() {
    let (mut bench, device) = device("exit 0");
    let held = bench.path("held");
    bench
        .script("ocf/resource.d/test/Hung", &format!("#!/bin/sh\n[ $1 = start ] && echo x >>{} && sleep 1000\n", held.display()));
    let hung = Resource::new("hung", "ocf:test:Hung").within(Duration::from_secs(900));
    let cores = std::thread::available_parallelism().unwrap().get();
    let calls: Vec<_> = (0..(2 * cores).max(4) + 1).map(|_| bench.begin(&hung, "start")).collect();
    let most = (2 * cores).max(4);
    eventually("all places are taken", || fs::read_to_string(&held).is_ok_and(|held| held.lines().count() >= most)).await;
    assert_eq!(bench.run(&device, "off").await.exit_status, 0);
    for call in calls {
        bench.cancel(call);
        assert_eq!(bench.end(call).await.end, CallEnd::Cancelled);
    }
}

#[test]
async fn a_password_may_be_part_of_the_name_of_a_plug() {
    let (mut bench, device) = device("echo redhat-1");
    let device = device.with("password", "redhat").with(AgentCall::TARGET, "alice").with(AgentCall::TARGET_PORT, "redhat-1");
    assert_eq!(bench.expect(&device, "list", 0).await.output, "redhat-1");
}
