//! The outputs in the manual are those of today's program, and its reference pages are generated from the code.
//!
//! With `PENGINE_BLESS=1` in the environment, the tests write the pages again.

mod command_reference;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use pengine_control::{Client, Reply, Request};
use pengine_engine::cib::{
    Accepts, CLONE_ATTRIBUTES, FENCE_PARAMETERS, KnownOption, META_ATTRIBUTES, OTHER_OPTIONS, SCHEDULER_OPTIONS, UNHEEDED_OPTIONS,
};
use pengine_testing::expected::{accepts_changes, compare_with_file, difference};

use crate::practice::Cluster;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

/// Runs a command in the repository, and returns what a terminal would show. What is between apostrophes is one word.
fn run(command: &str, cluster: Option<&Cluster>) -> String {
    let parts = command.split('\'').enumerate();
    let words = parts.flat_map(|(at, part)| if at % 2 == 1 { vec![part] } else { part.split_whitespace().collect() });
    let shown = tempfile::NamedTempFile::new().unwrap();
    let mut program = Command::new(env!("CARGO_BIN_EXE_pengine"));
    // The output must not depend on the agents that are installed.
    program.args(words).current_dir(root()).env("OCF_ROOT", root().join("no-agents")).stdin(std::process::Stdio::null());
    program.envs(cluster.map(|cluster| ("PENGINE_SOCKET", cluster.directory.path().join("socket"))));
    let file = shown.reopen().unwrap();
    program.stdout(file.try_clone().unwrap()).stderr(file).status().unwrap();
    fs::read_to_string(shown.path()).unwrap()
}

fn practice(path: &str) -> Cluster {
    let cluster = Cluster::of(&fs::read_to_string(root().join(path)).unwrap());
    cluster.wait_until_idle();
    cluster
}

/// A page with the present output of each command in its `console` blocks. A comment before a block may name a practice cluster.
fn with_outputs(page: &str) -> String {
    let (mut text, mut cluster, mut is_in_block) = (String::new(), None, false);
    for line in page.lines() {
        let command = line.strip_prefix("$ pengine ").filter(|_| is_in_block);
        if !is_in_block || command.is_some() || line == "```" {
            text += &format!("{line}\n");
        }
        if let Some(command) = command {
            text += &run(command, cluster.as_ref());
            cluster.iter().for_each(Cluster::wait_until_idle);
        } else if let Some(path) = line.strip_prefix("<!-- practice: ").and_then(|rest| rest.strip_suffix(" -->")) {
            cluster = Some(practice(path));
        } else if line == "```console" {
            is_in_block = true;
        } else if line == "```" && is_in_block {
            (cluster, is_in_block) = (None, false);
        }
    }
    text
}

/// The sorted lines without times and versions. These differ from run to run, and so does the order of failures in one second.
fn steady_lines(text: &str) -> Vec<String> {
    let varies = |word: &&str| {
        let word = word.trim_matches(|letter: char| !letter.is_ascii_digit());
        word.matches(['-', ':', '.']).count() == 2 && word.chars().all(|letter| letter.is_ascii_digit() || "-:.".contains(letter))
    };
    let mut lines: Vec<String> =
        text.lines().map(|line| line.split(' ').filter(|word| !varies(word)).collect::<Vec<_>>().join(" ")).collect();
    lines.sort_unstable();
    lines
}

fn check_outputs(path: &Path) -> Result<(), String> {
    let page = fs::read_to_string(path).unwrap();
    let found = with_outputs(&page);
    match difference(&steady_lines(&page), &steady_lines(&found), |one, other| one == other) {
        Some(_) if accepts_changes() => compare_with_file(path, &found),
        Some(lines) => Err(format!("{} is out of date; PENGINE_BLESS=1 writes it again:{lines}", path.display())),
        None => Ok(()),
    }
}

#[test]
fn the_manual_shows_the_real_outputs() {
    let pages = fs::read_dir(root().join("docs")).unwrap().map(|entry| entry.unwrap().path());
    let mut pages: Vec<PathBuf> = pages.filter(|path| path.extension().is_some_and(|ending| ending == "md")).collect();
    pages.push(root().join("README.md"));
    pages.retain(|path| fs::read_to_string(path).unwrap().contains("```console"));
    assert!(!pages.is_empty());
    let errors: Vec<String> = pages.iter().filter_map(|path| check_outputs(path).err()).collect();
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}

#[test]
fn the_messages_are_those_of_their_snapshot() {
    check_outputs(&root().join("pengine/tests/messages/README.md")).unwrap_or_else(|error| panic!("{error}"));
}

fn table<'a>(title: &str, settings: impl IntoIterator<Item = &'a KnownOption>) -> String {
    let row = |setting: &KnownOption| {
        let values = match setting.accepts {
            Accepts::Boolean => "`true`, `false`".to_owned(),
            Accepts::Interval => "a duration".to_owned(),
            Accepts::Integer => "a number".to_owned(),
            Accepts::Admission => "`any`, `fits`, `host`, `domain:ATTRIBUTE`".to_owned(),
            Accepts::Word(words) | Accepts::ExactWord(words) => format!("`{}`", words.join("`, `")),
            _ => String::new(),
        };
        let old_name = setting.old_name.map_or_else(String::new, |old| format!(", or `{old}`"));
        let default = if setting.default.is_empty() { String::new() } else { format!("`{}`", setting.default) };
        format!("| `{}`{old_name} | {values} | {default} | {}. |\n", setting.name, setting.description)
    };
    let (mut rows, mut ignored) = (String::new(), std::collections::BTreeMap::<_, Vec<_>>::new());
    for setting in settings {
        match UNHEEDED_OPTIONS.iter().find(|unheeded| unheeded.name == setting.name) {
            Some(unheeded) => ignored.entry(unheeded.instead).or_default().push(setting.name),
            None => rows += &row(setting),
        }
    }
    rows += if ignored.is_empty() { "" } else { "\n`pengined` ignores these options of Pacemaker:\n\n" };
    rows.extend(ignored.iter().map(|(instead, names)| format!("* `{}`: {instead}.\n", names.join("`, `"))));
    format!("\n## {title}\n\n| Name | Values | Default | Meaning |\n|---|---|---|---|\n{rows}")
}

fn compare(page: &str, text: &str) {
    compare_with_file(&root().join("docs").join(page), text).unwrap_or_else(|error| panic!("{error}"));
}

#[test]
fn the_reference_has_all_options() {
    let page = [
        table("Cluster options", SCHEDULER_OPTIONS.iter().chain(OTHER_OPTIONS)),
        table("Meta-attributes of resources", META_ATTRIBUTES),
        table("Meta-attributes of clones", CLONE_ATTRIBUTES),
        table("Parameters of every fence device", FENCE_PARAMETERS),
    ];
    compare_end("options.md", &page.concat());
}

/// The part of a page that is written by hand, followed by the generated one.
fn compare_end(page: &str, generated: &str) {
    const MARK: &str = "<!-- generated -->\n";
    let text = fs::read_to_string(root().join("docs").join(page)).unwrap();
    compare(page, &[text.split_once(MARK).unwrap().0, MARK, generated].concat());
}

fn metrics_table(title: &str, metrics: &str) -> String {
    let helps = metrics.lines().filter_map(|line| line.strip_prefix("# HELP ")?.split_once(' '));
    let kinds = metrics.lines().filter_map(|line| line.strip_prefix("# TYPE ")?.split(' ').nth(1));
    let rows: String = helps.zip(kinds).map(|((name, help), kind)| format!("| `{name}` | {kind} | {help} |\n")).collect();
    assert!(!rows.is_empty(), "{metrics}");
    format!("\n## {title}\n\n| Name | Type | Meaning |\n|---|---|---|\n{rows}")
}

#[test]
fn the_reference_has_all_metrics() {
    const FILE: &str = "fixtures/web-standby/cib.xml";
    let cluster = practice(FILE);
    let reply = Client::connect(&cluster.directory.path().join("socket")).unwrap().ask(&Request::Metrics).unwrap();
    let Reply::Metrics { text } = reply else { panic!("{reply:?}") };
    let audit = run(&format!("audit {FILE} --output-as=prometheus"), None);
    compare_end("metrics.md", &[metrics_table("The cluster", &text), metrics_table("Audits", &audit)].concat());
}

#[test]
fn the_reference_has_the_exit_statuses_of_the_help() {
    let help = run("--help", None);
    let statuses = help[help.find("Exit status").unwrap()..].trim_end();
    compare_end("exit-codes.md", &format!("\n## Commands for a running cluster\n\n```text\n{statuses}\n```\n"));
}

#[test]
fn the_reference_has_the_help_of_all_commands() {
    compare_end("commands.md", &command_reference::reference());
}
