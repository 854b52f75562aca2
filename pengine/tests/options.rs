//! Runs every option of `pengine simulate` with a fixture. `tests/options/NAME.txt` has the expected output.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use pengine_testing::expected;

/// Name, fixture, and options. `%` in an option is replaced by a new folder. The output includes the files in this folder.
const CASES: &[(&str, &str, &[&str])] = &[
    ("state-only", "web-standby", &[]),
    ("run", "web-standby", &["--run"]),
    ("simulate", "web-standby", &["--simulate"]),
    ("show-attrs", "rule-node-attribute", &["--show-attrs"]),
    ("show-failcounts", "web-start-fails-once", &["--show-failcounts"]),
    ("show-scores", "web-location-n", &["--show-scores"]),
    ("show-utilization", "utilization-balanced", &["--show-utilization"]),
    ("scores-and-utilization", "utilization-balanced", &["-s", "-U", "-Q"]),
    ("pending", "web-standby", &["--pending"]),
    ("node-up", "web-node-lost-no-fencing", &["-R", "--node-up", "snn.abc.com"]),
    ("node-up-unknown", "web-group", &["-S", "-u", "third.abc.com"]),
    ("node-down", "web-back-online-sticky", &["-S", "--node-down", "datanode4.abc.com"]),
    ("node-fail", "web-node-lost-fencing", &["-R", "--node-fail", "datanode4.abc.com"]),
    ("op-inject", "web-back-online-sticky", &["-S", "--op-inject", "webserver_monitor_30000@datanode4.abc.com=7"]),
    ("op-inject-wrong", "web-back-online-sticky", &["-R", "-i", "webserver_monitor_30000@datanode4.abc.com"]),
    ("op-fail", "web-first-start", &["--op-fail", "webserver_start_0@datanode4.abc.com=1"]),
    ("set-datetime", "rule-date", &["-R", "--set-datetime", "2026-03-01 12:00:00Z"]),
    ("quorum", "web-group", &["-R", "-u", "snn.abc.com", "--quorum", "false"]),
    ("watchdog", "web-group", &["-R", "--watchdog", "true"]),
    ("ticket-grant", "ticket-stop", &["-R", "--ticket-grant", "site-a"]),
    ("ticket-revoke", "ticket-stop", &["-R", "--ticket-revoke", "site-a"]),
    ("ticket-standby", "ticket-stop", &["-R", "--ticket-standby", "site-a"]),
    ("ticket-activate", "ticket-stop", &["-R", "--ticket-activate", "site-a"]),
    ("save-input", "web-group", &["-Q", "--node-up", "snn.abc.com", "--save-input", "%/input.xml"]),
    ("save-output", "failure-restart", &["-Q", "-S", "--save-output", "%/output.xml"]),
    ("save-output-alone", "old-schema", &["-Q", "-O", "%/output.xml"]),
    ("save-graph", "failure-restart", &["-Q", "--save-graph", "%/graph.xml"]),
    ("save-dotfile", "failure-restart", &["-Q", "--save-dotfile", "%/graph.dot"]),
    ("all-actions", "failure-restart", &["-Q", "--all-actions", "-D", "%/graph.dot"]),
    ("verbose", "failure-restart", &["-Q", "--verbose", "-D", "%/graph.dot"]),
    ("verbose-errors", "ignored-settings", &["-R", "-Q", "-V"]),
    ("verbose-warnings", "ignored-settings", &["-R", "-Q", "-VV"]),
    ("verbose-failures", "web-start-fails-everywhere", &["-Q", "-R", "-VV"]),
    ("in-place", "failure-restart", &["--in-place", "--quiet"]),
    ("quiet", "web-standby", &["-S", "--quiet"]),
    ("live-check", "web-standby", &["--live-check"]),
    ("xml-pipe", "active-passive", &["--run", "--xml-pipe"]),
    ("xml-file-again", "active-passive", &["-R", "-L", "-x", "-"]),
    ("output-as-json", "failure-restart", &["-R", "--output-as=json"]),
    ("output-as-xml", "failure-restart", &["-R", "--output-as=xml"]),
    ("output-as-none", "active-passive", &["-R", "--output-as=none"]),
    ("output-to", "active-passive", &["-R", "--output-to", "%/shown.txt"]),
    ("profile", "active-passive", &["--profile", "%", "--repeat", "2"]),
    ("version", "active-passive", &["--version"]),
    ("version-last", "active-passive", &["--version", "--output-as=html"]),
    ("help", "active-passive", &["--help"]),
    ("wrong-option", "active-passive", &["--version", "--no-such-option"]),
    ("wrong-number", "active-passive", &["--repeat", "x"]),
    ("missing-value", "active-passive", &["-S", "-x"]),
];

/// Returns both output streams, the exit status, and the files that the program wrote.
fn run(fixture: &str, options: &[&str], folder: &Path) -> String {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    let cib = folder.join("cib.xml");
    fs::copy(here.join("../fixtures").join(fixture).join("cib.xml"), &cib).unwrap();
    let own = folder.display().to_string();
    let mut command = Command::new(env!("CARGO_BIN_EXE_pengine"));
    command.args(["simulate", "--xml-file", "cib.xml"]).stdin(fs::File::open(&cib).unwrap()).current_dir(folder);
    // The width of the terminal must not change the help.
    command.env_remove("COLUMNS").env_remove("LINES");
    // This stands for the running cluster.
    command.env("CIB_file", "cib.xml");
    command.args(options.iter().map(|option| option.replace('%', &own)));
    let output = command.output().unwrap();
    let mut text = String::from_utf8_lossy(&output.stdout).into_owned();
    text += &format!("-- stderr\n{}-- status {}\n", String::from_utf8_lossy(&output.stderr), output.status.code().unwrap());
    let mut files: Vec<PathBuf> = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    files.sort();
    let changes_input = options.contains(&"--in-place");
    for file in files.iter().filter(|&file| changes_input || *file != cib) {
        text += &format!("-- {}\n{}", file.file_name().unwrap().display(), fs::read_to_string(file).unwrap());
    }
    without_times(&text.replace(&own, "FOLDER").replace(env!("CARGO_BIN_EXE_pengine"), "PROGRAM"))
}

/// Replaces the program's version and all times, which differ from run to run.
fn without_times(text: &str) -> String {
    let now = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap().as_secs();
    let mut text = text.replace(env!("CARGO_PKG_VERSION"), "VERSION");
    for hundredths in 0..1000 {
        text = text.replace(&format!(" {}.{:02} secs", hundredths / 100, hundredths % 100), " SOME secs");
    }
    for seconds in now.saturating_sub(60)..=now {
        text = text.replace(&seconds.to_string(), "NOW");
    }
    text
}

#[test]
fn options_have_the_expected_output() {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut problems = Vec::new();
    for (name, fixture, options) in CASES {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("options").join(name);
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).unwrap();
        let actual = run(fixture, options, &folder);
        let expected = here.join("tests/options").join(format!("{name}.txt"));
        problems.extend(expected::compare_with_file(&expected, &actual).err());
    }
    assert!(problems.is_empty(), "{}", problems.join("\n\n"));
}

#[test]
fn only_strict_runs_refuse_a_structure_that_breaks_the_schema() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/check");
    for (file, line, reason) in [
        ("misplaced-element.xml", 7, "can't contain"),
        ("missing-section.xml", 2, "the configuration has no section <constraints>"),
    ] {
        let simulate = |options: &[&str]| {
            let mut command = Command::new(env!("CARGO_BIN_EXE_pengine"));
            let output = command.args(["simulate", "-R", file]).args(options).current_dir(&folder).output().unwrap();
            let texts = [output.stdout, output.stderr].map(|text| String::from_utf8(text).unwrap());
            (output.status.code(), texts)
        };
        let (status, [shown, _]) = simulate(&[]);
        assert_eq!(status, Some(0), "{file}");

        let (status, [refused, errors]) = simulate(&["--strict"]);
        assert_eq!((status, refused.as_str()), (Some(78), ""), "{file}");
        assert!(errors.contains(reason) && errors.contains("--strict refuses"), "{errors}");

        let (status, [verbose, errors]) = simulate(&["-V"]);
        assert_eq!((status, verbose), (Some(0), shown), "{file}");
        assert!(errors.starts_with(&format!("error: {file}:{line}: ")) && errors.contains(reason), "{errors}");
    }
}
