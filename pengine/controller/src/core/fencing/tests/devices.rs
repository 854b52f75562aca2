//! Which devices are called, by whom, and when.

use super::super::IS_AUTOMATIC;
use super::*;

/// STON-20: without levels one device is enough. After a failure come the other devices, and then the other callers.
/// STON-15: a disabled device is not used.
#[test]
fn all_devices_and_callers_are_tried() {
    let disabled = with_meta(&device("disabled", &[]), "target-role", "Stopped");
    let devices = [disabled, device("a", &[]), device("other", &[("pcmk_host_list", "n1")]), device("b", &[])].concat();
    let mut bench = Bench::new(&configuration(&[], &devices, &on_n1(&["a", "b"])));
    bench.begin_term(&["n2", "n1"]);
    bench.answer("n1: a reboot n3", 1);
    bench.answer("n1: b reboot n3", 1);
    bench.answer("n2: a reboot n3", 0);
    assert_eq!((bench.state("n3"), bench.calls()), ("down", vec![]));
}

/// STON-16: a level can name a cloned device. STON-17: its rules are evaluated for the caller.
#[test]
fn each_caller_has_its_own_parameters_of_a_cloned_device() {
    let near = r##"<instance_attributes id="near" score="9"><rule id="r"><expression id="e" attribute="#uname" operation="eq" value="n2"/>
        </rule><nvpair id="near-ip" name="ip" value="near"/></instance_attributes></primitive>"##;
    let clone = format!(r#"<clone id="powers">{}</clone>"#, device("power", &[("ip", "far")]).replace("</primitive>", near));
    let mut bench = Bench::new(&configuration(&[], &clone, &levels(&["power"])));
    bench.begin_term(&["n1", "n2"]);
    assert_eq!(call_of(&bench.open[0]).parameters["ip"], "far");
    bench.answer("n1: power reboot n3", 1);
    assert_eq!(call_of(&bench.open[0]).parameters["ip"], "near");
}

/// STON-21: the target is the last caller of a request, and none for the scheduler while other nodes are online.
#[test]
fn the_target_is_the_last_choice_of_caller() {
    let mut bench = with_power(&[]);
    bench.request(1, fence("n1", FenceAction::Off));
    for caller in ["n2", "n3", "n1"] {
        bench.answer(&format!("{caller}: power off n1"), 1);
    }
    let change = pengine_control::Change::Node { node: "n1".to_owned(), change: pengine_control::NodeChange::Fence };
    bench.ask(Request::Change { change, dry_run: false });
    bench.wait(100);
    bench.answer("n2: power reboot n1", 1);
    bench.answer("n3: power reboot n1", 1);
    assert!(bench.calls().is_empty());
}

/// STON-22: levels come in order, and no device outside them. STON-23: a level with a missing device, or with one that doesn't
/// serve the target, fails before anything is switched.
#[test]
fn a_level_needs_all_its_devices() {
    let asked = device("asked", &[("pcmk_host_check", "dynamic-list")]);
    let devices = [device("outside", &[]), device("a", &[]), device("b", &[]), asked].concat();
    let more = on_n1(&["a", "b", "asked"]) + &levels(&["a,missing", "a,asked", "b,a"]);
    let mut bench = Bench::new(&configuration(&[("fencing-action", "off")], &devices, &more));
    bench.begin_term(&["n1", "n2"]);
    bench.answer_with("n1: asked list n3", 0, "n1\nn2\n");
    bench.answer("n1: b off n3", 0);
    assert_eq!(bench.state("n3"), "unclean");
    bench.answer("n1: a off n3", 0);
    assert_eq!(bench.state("n3"), "down");
}

/// STON-25: a reboot leaves out `on` for a device that unfences, or that reboots by `off`.
#[test]
fn a_reboot_does_not_give_the_storage_back() {
    let disk = with_meta(&device("disk", &[("pcmk_host_list", "n3")]), "provides", "unfencing");
    let devices = [disk, device("once", &[("pcmk_reboot_action", "off")]), device("power", &[])].concat();
    let mut bench = Bench::before_start(&configuration(&[("maintenance-mode", "true")], &devices, &levels(&["disk,once,power"])));
    bench.begin_term(&["n1", "n2"]);
    bench.request(1, fence("n3", FenceAction::Reboot));
    for call in ["disk off", "once off", "power off", "power on"] {
        bench.answer(&format!("n1: {call} n3"), 0);
    }
    assert_eq!(bench.results(), [(1, true)]);
}

/// STON-30: each device of a level has its own delay. STON-31: that of `priority-fencing-delay` is added once, and `on` never waits.
#[test]
fn delays_come_before_each_device() {
    let delayed = |id, delay| device(id, &[("pcmk_host_list", "n3"), ("pcmk_delay_base", delay)]);
    let web = with_meta(r#"<primitive id="web" class="ocf" provider="test" type="Web"></primitive>"#, "priority", "9");
    let places = on_n1(&["a", "b", "web"]).replace(r#"rsc="web" node="n1""#, r#"rsc="web" node="n3""#);
    let options = [("priority-fencing-delay", "10s"), ("no-quorum-policy", "ignore"), ("concurrent-fencing", "true")];
    let resources = [delayed("a", "2s"), delayed("b", "3s"), web].concat();
    let mut bench = Bench::new(&configuration(&options, &resources, &(places + &levels(&["a,b"]))));
    // The scheduler asks for the delay only if at most half of the nodes are online.
    bench.begin_term(&["n1"]);
    bench.wait(11_000);
    assert!(bench.calls().is_empty());
    bench.wait(1_000);
    bench.answer("n1: a off n3", 0);
    bench.wait(2_999);
    assert!(bench.calls().is_empty());
    bench.wait(1);
    bench.answer("n1: b off n3", 0);
    bench.answer("n1: a on n3", 0);
    bench.answer("n1: b on n3", 0);
}

/// STON-34: all devices that unfence must succeed, also those that only their agents mark. STON-35: the target calls them.
/// STON-36: the target then gets its attributes.
#[test]
fn all_devices_that_cut_off_have_to_unfence() {
    let disk = with_meta(&device("disk", &[]), "provides", "unfencing");
    let devices = [disk, device("power", &[]), device("scsi", &[])].concat();
    let mut bench = Bench::before_start(&configuration(
        &[("startup-fencing", "false"), ("dc-deadtime", "0"), ("no-quorum-policy", "ignore")],
        &devices,
        "",
    ));
    bench.begin_term(&["n1"]);
    bench.answer("n1: disk on n1", 0);
    bench.answer("n1: power metadata n1", 0);
    bench.answer_with("n1: scsi metadata n1", 0, IS_AUTOMATIC);
    assert!(!bench.core.document.attributes("n1").contains_key("#node-unfenced"));
    bench.answer("n1: scsi on n1", 0);
    let attributes = bench.core.document.attributes("n1");
    assert!(["#node-unfenced", "#digests-all", "#digests-secure"].iter().all(|name| attributes.contains_key(*name)));
    bench.begin_term(&["n1", "n2"]);
    bench.answer("n2: disk on n2", 3);
    assert_eq!((bench.calls(), bench.core.failed_fencing().len()), (vec![], 1), "no other node or device makes up for it");
}
