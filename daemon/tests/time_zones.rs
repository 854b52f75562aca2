//! The daemon and its tools use the time zone of the machine.

use std::fs;
use std::process::Command;

use jiff::Timestamp;
use pengine::Cib;
use pengine::cib::TimeZone;
use pengine_testing::needs;

use crate::support::{Home, cib_of, resource};

fn zone_file(name: &str) -> String {
    let path = format!("/usr/share/zoneinfo/{name}");
    needs::file(&path);
    path
}

/// A configuration that bans `backup` while a date expression holds.
fn banning(attributes: &str, content: &str) -> String {
    let rule =
        format!("<rule id='when' score='-INFINITY'><date_expression id='date' {attributes}>{content}</date_expression></rule>");
    cib_of(&["web", "backup"]).replace(
        "<constraints/>",
        &format!("<constraints><rsc_location id='ban' rsc='backup'>{rule}</rsc_location></constraints>"),
    )
}

/// The same with a node that is online, as Pacemaker saves it at a time.
fn input(time: &str, attributes: &str, content: &str) -> String {
    let seconds = time.parse::<Timestamp>().unwrap().as_second();
    let state = "<node_state id='1' uname='alice' in_ccm='true' crmd='online' join='member' expected='member'/>";
    banning(attributes, content)
        .replace("<cib ", &format!("<cib have-quorum='1' execution-date='{seconds}' "))
        .replace("pacemaker-4.0", "pacemaker-3.5")
        .replace("fencing-enabled", "stonith-enabled")
        .replace("<nodes/>", "<nodes><node id='1' uname='alice'/></nodes>")
        .replace("</cib>", &format!("<status>{state}</status></cib>"))
}

fn printed(command: &mut Command) -> String {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap()
}

fn starts_backup(simulate: &mut Command) -> bool {
    printed(simulate.arg("--run")).lines().any(|line| line.contains("* Start ") && line.contains("backup"))
}

#[test]
fn the_daemon_follows_the_zone_and_saves_it_with_its_inputs() {
    // The ban has begun only where the clocks are more than two hours ahead of UTC.
    let start = TimeZone::default().format(Timestamp::now().as_second() + 7200, "%FT%T");
    let home = Home::new(&banning(&format!("operation='gt' start='{start}'"), ""));
    let link = home.path("localtime");
    fs::copy(zone_file("Asia/Kolkata"), &link).unwrap();
    let mut daemon = home.start_with(&[], &[("TZ", link.to_str().unwrap())]);
    assert_eq!(resource(&daemon.status_with_running(&["web"]), "backup").node, None);
    // The zone of the caller doesn't change what the cluster does.
    assert!(!starts_backup(home.tool("crm_simulate").arg("--live-check")));
    printed(home.tool("crm_rule").args(["--check", "--rule", "when"]));

    let india: TimeZone = "IST-5:30".parse().unwrap();
    let status = printed(home.tool("crm_mon").arg("-1").env("TZ", "Asia/Kolkata"));
    for label in ["Last updated: ", "Last change:  "] {
        let shown = india.read_date_text(&status.split_once(label).unwrap().1[..24]).unwrap();
        assert!((shown - Timestamp::now().as_second()).abs() < 3600, "{status}");
    }

    fs::copy(zone_file("America/New_York"), &link).unwrap();
    daemon.status_with_running(&["web", "backup"]);
    assert!(daemon.terminate().success());
    let first = fs::read_dir(home.state().join("inputs")).unwrap().map(|entry| entry.unwrap().path()).min().unwrap();
    assert_eq!(Cib::parse(pengine_host::files::read(&first).unwrap()).unwrap().time_zone(), Some(india));
    assert!(!starts_backup(home.tool("crm_simulate").arg("--xml-file").arg(first).env("TZ", "America/New_York")));
}

/// Rules are read in the time zone of the machine (CIB-65, CIB-70, CIB-72).
fn check_plans(simulate: impl Fn(&Home) -> Command) {
    let at_nine = ("operation='date_spec'", "<date_spec id='spec' hours='9'/>");
    let on_monday = ("operation='date_spec'", "<date_spec id='spec' weekdays='1'/>");
    for (zone, time, given, (attributes, content), is_banned) in [
        ("Europe/Berlin", "2024-07-01T07:30Z", None, at_nine, true),
        ("Europe/Berlin", "2024-01-01T07:30Z", None, at_nine, false),
        ("Europe/Berlin", "2024-01-01T08:30Z", None, at_nine, true),
        ("Australia/Lord_Howe", "2024-01-01T22:10Z", None, at_nine, true),
        // The clocks are put back for Ramadan.
        ("Africa/Casablanca", "2024-03-20T09:30Z", None, at_nine, true),
        ("Africa/Casablanca", "2024-07-01T08:30Z", None, at_nine, true),
        ("America/St_Johns", "2024-01-02T03:29Z", None, on_monday, true),
        ("America/St_Johns", "2024-01-02T03:31Z", None, on_monday, false),
        ("America/St_Johns", "2024-01-03T00:00Z", Some("2024-01-01"), on_monday, true),
        ("Europe/Berlin", "2024-01-01T00:00Z", Some("2024-07-01 09:30"), at_nine, true),
        ("Europe/Berlin", "2024-01-01T00:00Z", Some("2024-07-01 07:30Z"), at_nine, false),
        ("Europe/Berlin", "2024-01-01T00:00Z", Some("2024-07-01 09:30 +05:00"), at_nine, true),
        ("Asia/Kolkata", "2024-01-01T06:31Z", None, ("operation='gt' start='2024-01-01 12:00'", ""), true),
        ("Asia/Kolkata", "2024-01-01T06:31Z", None, ("operation='gt' start='2024-01-01 12:00Z'", ""), false),
        ("Asia/Kolkata", "2024-01-01T23:00Z", None, ("operation='gt' start='2024-01-02'", ""), false),
    ] {
        let home = Home::new(&input(time, attributes, content));
        let mut command = simulate(&home);
        command
            .env("TZ", zone_file(zone))
            .arg("--xml-file")
            .arg(home.cib())
            .args(given.map(|given| format!("--set-datetime={given}")));
        assert_eq!(!starts_backup(&mut command), is_banned, "{zone} {time} {given:?} {attributes} {content}");
    }
}

#[test]
fn a_file_without_a_zone_is_planned_in_that_of_the_machine() {
    check_plans(|home| home.tool("crm_simulate"));
}

#[test]
fn pacemaker_plans_these_files_in_the_same_way() {
    needs::programs(&["crm_simulate"]);
    check_plans(|_| Command::new("crm_simulate"));
}

#[test]
fn an_input_of_version_0_1_0_stays_in_utc() {
    let input = input("2024-01-01T09:30Z", "operation='date_spec'", "<date_spec id='spec' hours='9'/>");
    let home = Home::new(&input.replace("<node_state ", "<node_state crm-debug-origin='pengined' "));
    assert!(!starts_backup(home.tool("crm_simulate").env("TZ", "IST-5:30").arg("--xml-file").arg(home.cib())));
}
