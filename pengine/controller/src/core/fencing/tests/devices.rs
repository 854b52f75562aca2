//! Which devices are called, by whom, and when.

use super::*;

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
