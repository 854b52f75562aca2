//! All fence agents in Debian. The test asks each for its meta-data. Then a script replaces the agent, and records its options.
//! Pacemaker's guide to fence devices says which options the meta-data require.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::Mutex;
use std::{fs, thread};

use pengine_controller::core::{AgentCall, CallEnd};
use pengine_testing::needs;
use roxmltree::{Document, Node, ParsingOptions};

use super::bench::{Bench, Resource};

/// The folder of Debian's fence agents.
const FOLDER: &str = "/usr/sbin";
/// This one asks a person, and has no meta-data.
const ASKS_A_PERSON: &str = "fence_ack_manual";

/// An agent's meta-data.
struct Known {
    name: String,
    text: String,
    options: BTreeSet<String>,
    actions: BTreeSet<String>,
    on_is_automatic: bool,
    on_is_by_target: bool,
}

fn agents() -> Vec<PathBuf> {
    let files = fs::read_dir(FOLDER).into_iter().flatten().filter_map(|entry| Some(entry.ok()?.path()));
    let is_agent = |path: &PathBuf| {
        let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
        // The daemon itself does what 'fence_watchdog' stands for.
        name.starts_with("fence_") && name != ASKS_A_PERSON && name != "fence_watchdog"
    };
    let mut agents: Vec<PathBuf> = files.filter(is_agent).collect();
    agents.sort();
    agents.into_iter().step_by(pengine_testing::sample::step()).collect()
}

/// Asks an agent for its meta-data.
fn meta_data(agent: &Path) -> String {
    let command = Command::new(agent).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn();
    let mut process = command.unwrap();
    process.stdin.take().unwrap().write_all(b"action=metadata\n").unwrap();
    let output = process.wait_with_output().unwrap();
    assert!(output.status.success(), "{} has no meta-data", agent.display());
    String::from_utf8(output.stdout).unwrap()
}

impl Known {
    fn of(agent: &Path) -> Self {
        let text = meta_data(agent);
        let options = ParsingOptions { allow_dtd: true, ..ParsingOptions::default() };
        let document = Document::parse_with_options(text.trim(), options).unwrap();
        let named = |tag: &'static str| document.descendants().filter(move |node| node.has_tag_name(tag));
        let names = |tag| named(tag).filter_map(|node| Some(node.attribute("name")?.to_owned())).collect();
        let has = |node: Node<'_, '_>, mark| node.attribute(mark) == Some("1");
        let on_is = |mark| named("action").any(|action| action.attribute("name") == Some("on") && has(action, mark));
        Self {
            name: agent.file_name().unwrap().to_str().unwrap().to_owned(),
            options: names("parameter"),
            actions: names("action"),
            on_is_automatic: on_is("automatic"),
            on_is_by_target: on_is("on_target"),
            text: text.clone(),
        }
    }

    fn offers(&self, action: &str) -> bool {
        self.actions.contains(action)
    }

    /// An option that has nothing to do with the node.
    fn some_option(&self) -> &str {
        let special = ["action", "port", "plug", "nodename"];
        self.options.iter().find(|option| !special.contains(&option.as_str())).unwrap()
    }

    /// The options for an action on alice, who has plug 7. None if the agent lacks the action.
    fn expected(&self, wanted: &str) -> Option<BTreeMap<String, String>> {
        let word = match wanted {
            "reboot" if !self.offers("reboot") => "off",
            "monitor" if !self.offers("monitor") => "status",
            "list" if !self.offers("list") && !self.offers("status") => return None,
            "list" if !self.offers("list") => "status",
            other => other,
        };
        let mut told = vec![("action", word), (self.some_option(), "value")];
        if word != "list" && wanted != "monitor" {
            // All agents accept this one, even if their meta-data don't have it.
            told.push(("nodename", "alice"));
            told.extend(["plug", "port"].into_iter().find(|&name| self.options.contains(name)).map(|name| (name, "7")));
        }
        Some(told.into_iter().map(|(name, value)| (name.to_owned(), value.to_owned())).collect())
    }
}

/// The meta-data of all agents. Each takes half a second.
fn learn(agents: Vec<PathBuf>) -> Vec<Known> {
    let (waiting, known) = (Mutex::new(agents), Mutex::new(Vec::new()));
    let next = || waiting.lock().unwrap().pop();
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().unwrap().get() {
            scope.spawn(|| {
                while let Some(agent) = next() {
                    let agent = Known::of(&agent);
                    known.lock().unwrap().push(agent);
                }
            });
        }
    });
    known.into_inner().unwrap()
}

/// Replacements for the agents, each in its own folder.
fn stand_in(known: &[Known]) -> Bench {
    let mut folder = PathBuf::new();
    let bench = Bench::with(|settings| {
        folder = settings.state.with_file_name("bin");
        settings.search_path.insert(0, folder.clone());
    });
    for agent in known {
        let place = bench.path(&agent.name);
        fs::create_dir(&place).unwrap();
        fs::write(place.join("meta-data"), &agent.text).unwrap();
        let script = "cat >asked\ngrep -qx action=metadata asked && exec cat meta-data\ncat asked >>told\n";
        bench.script(&format!("bin/{}", agent.name), &format!("#!/bin/sh\ncd {} || exit 1\n{script}", place.display()));
    }
    bench
}

/// The options that an agent got since the last look.
fn told(bench: &Bench, agent: &Known) -> Option<BTreeMap<String, String>> {
    let file = bench.path(&agent.name).join("told");
    let text = fs::read_to_string(&file).ok()?;
    fs::remove_file(file).unwrap();
    let mut told = BTreeMap::new();
    for (name, value) in text.lines().map(|line| line.split_once('=').unwrap()) {
        assert_eq!(told.insert(name.to_owned(), value.to_owned()), None, "{} was told {name} twice: {text}", agent.name);
        assert!(name == "nodename" || agent.options.contains(name), "{} doesn't know {name}", agent.name);
    }
    Some(told)
}

fn device(agent: &Known) -> Resource {
    let device = Resource::new(&agent.name, &format!("stonith:{}", agent.name)).repeated();
    let device = device.with(agent.some_option(), "value").with("pcmk_host_map", "alice:7").with("pcmk_delay_max", "5s");
    device.with(AgentCall::TARGET, "alice").with(AgentCall::TARGET_PORT, "7")
}

#[test]
async fn every_fence_agent_is_called_as_it_wants_to_be() {
    let agents = agents();
    if agents.is_empty() {
        needs::not_installed("the package fence-agents");
    }
    let known = learn(agents);
    let mut bench = stand_in(&known);
    for action in ["reboot", "off", "on", "list", "status", "monitor"] {
        let calls: Vec<_> =
            known.iter().map(|agent| bench.begin(&device(agent).with(AgentCall::USER, "alice"), action)).collect();
        for (call, agent) in calls.into_iter().zip(&known) {
            let result = bench.end(call).await;
            assert_eq!((result.end, result.exit_status), (CallEnd::Exited, 0), "{action} by {}: {result:?}", agent.name);
            assert_eq!(told(&bench, agent), agent.expected(action), "{action} by {}", agent.name);
        }
    }
    // Another node can't do everything in the node's place.
    let by_other: Vec<_> = known.iter().map(|agent| bench.begin(&device(agent).with(AgentCall::USER, "bob"), "on")).collect();
    for (call, agent) in by_other.into_iter().zip(&known) {
        let result = bench.end(call).await;
        assert_eq!(result.exit_status, if agent.on_is_by_target { 3 } else { 0 }, "{}: {result:?}", agent.name);
        assert_eq!(told(&bench, agent).is_none(), agent.on_is_by_target, "{}", agent.name);
    }
    // After several devices have switched a node off, it gets its power back, but not its disks yet.
    let after_off = |agent| device(agent).with(AgentCall::USER, "bob").with(AgentCall::AFTER_OFF, "true");
    let after_off: Vec<_> = known.iter().map(|agent| bench.begin(&after_off(agent), "on")).collect();
    for (call, agent) in after_off.into_iter().zip(&known) {
        assert_eq!(bench.end(call).await.exit_status, 0, "{}", agent.name);
        assert_eq!(told(&bench, agent).is_some(), agent.offers("on") && !agent.on_is_automatic, "{}", agent.name);
    }
}
