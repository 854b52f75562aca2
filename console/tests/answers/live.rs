//! The programs under test, and a practice cluster for them.

use std::path::{Path, PathBuf};
use std::process::Command;

use pengine::cib::ConfiguredResource;
use pengine::fencing::watchdog_timeout_ms;
use pengine::outcome::Situation;
use pengine::{Cib, Settings};
use pengine_control::{Client, Reply, Request};
use pengine_practice::{Controls, Incident, Places, Practice, Setup};
use pengine_testing::needs;
use serde_json::Value;
use tempfile::TempDir;
use tokio::runtime::Runtime;

use super::{LeftOut, Subject};
use crate::client::Console;

/// The width of three rows of a terminal.
const LONGEST_LINE: usize = 240;

/// `pengine`, with a folder for its files and its socket.
pub struct Program(TempDir);

#[derive(Debug)]
pub struct Said {
    pub text: String,
    pub errors: String,
    pub is_success: bool,
}

/// For chosen cases, the commands are printed, and their files stay.
fn is_traced() -> bool {
    std::env::var_os("PENGINE_CASE").is_some()
}

impl Program {
    fn path() -> PathBuf {
        Path::new(env!("CARGO_BIN_EXE_pengine-console")).with_file_name("pengine")
    }

    pub fn require() {
        if !Self::path().exists() {
            needs::not_installed("pengine: cargo build --package pengine");
        }
    }

    pub fn new() -> Self {
        Self(tempfile::Builder::new().disable_cleanup(is_traced()).tempdir().unwrap())
    }

    pub fn write(&self, name: &str, text: &str) {
        std::fs::write(self.0.path().join(name), text).unwrap();
    }

    /// Runs a line of the shell.
    pub fn run(&self, line: &str) -> Said {
        let (mut shell, begin) = (Command::new("sh"), std::time::Instant::now());
        shell.env("PATH", format!("{}:/usr/bin:/bin", Self::path().parent().unwrap().display()));
        shell.env("PENGINE_SOCKET", self.0.path().join("socket")).env("OCF_ROOT", self.0.path());
        let output = shell.current_dir(self.0.path()).args(["-c", line]).output().unwrap();
        let [text, errors] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        let is_for_people = !text.starts_with(['<', '{']) && !line.contains("--nagios") && !line.contains(" show");
        if is_traced() {
            println!(
                "$ {line} # in {}, {:.0?}\n{errors}{}",
                self.0.path().display(),
                begin.elapsed(),
                if text.starts_with(['<', '{']) { "" } else { &text }
            );
        }
        assert!(!errors.contains("panicked"), "{line}: {errors}");
        assert!(
            !is_for_people || text.lines().all(|row| row.chars().count() <= LONGEST_LINE || row.contains("pengine ")),
            "{line}: {text}"
        );
        Said { text, errors, is_success: output.status.success() }
    }

    pub fn json(&self, line: &str) -> Value {
        let said = self.run(&format!("{line} --output-as json"));
        serde_json::from_str(&said.text).unwrap_or_else(|_| panic!("{line}: {said:?}"))
    }
}

/// A practice cluster with its console.
pub struct Live {
    console: Console,
    cookies: String,
    controls: Controls,
    runtime: Runtime,
    pub program: Program,
}

impl Live {
    pub fn start(subject: &Subject) -> Result<Self, LeftOut> {
        if subject.nodes().is_empty() || subject.services().is_empty() {
            return Err("it has no nodes or no resources");
        }
        let has_device = subject.elements("primitive").any(|at| ConfiguredResource::of(at).is_fence_device());
        if subject.nodes().len() == 2 && !has_device && watchdog_timeout_ms(&subject.cib, 0).is_some() {
            return Err("its watchdogs work only with a quorum device, which neither a CIB nor a practice cluster has");
        }
        let program = Program::new();
        let folder = program.0.path();
        program.write("cluster.xml", &subject.cib.to_xml());
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap();
        let setup = Setup::read(&folder.join("cluster.xml")).unwrap();
        let practice = runtime.block_on(async { Practice::open(&setup, folder.join("socket")) }).unwrap();
        let controls = practice.controls();
        runtime.spawn(practice.serve(std::future::pending()));
        let console = Console::start(folder, &[]);
        Ok(Self { cookies: console.get(&console.link, &[]).cookies(), console, controls, runtime, program })
    }

    /// What really runs when the cluster has done all that it can.
    pub fn settle(&self) -> Result<Places, LeftOut> {
        let places = self.runtime.block_on(self.controls.hurry()).unwrap().expect("it never comes to rest");
        // With scarce capacities, Pacemaker's scheduler may place the result of its own plan differently. So this is no end.
        let settings =
            Settings { now: std::time::UNIX_EPOCH.elapsed().unwrap().as_secs().try_into().unwrap(), ..Settings::default() };
        let cib = Cib::parse(self.cib()).unwrap();
        let next = Situation::recorded(cib, settings, Default::default()).predict(&Default::default()).unwrap();
        next.steps
            .iter()
            .all(|step| step.is_of_device)
            .then_some(places)
            .ok_or("its next periodic recheck would change the placement")
    }

    /// Cuts the power of some nodes at the same moment.
    pub fn switch_off(&self, nodes: &[String]) {
        let failures = nodes.iter().map(|node| Incident::NodeFails { node: node.clone() });
        self.runtime.block_on(self.controls.cause_together(failures.collect())).unwrap();
    }

    pub fn crash(&self, service: &str, node: &str) {
        let incident = Incident::ServiceCrashes { service: service.to_owned(), node: node.to_owned() };
        for incident in [Incident::FencedNodesStayOff, incident] {
            self.runtime.block_on(self.controls.cause(incident)).unwrap();
        }
    }

    pub fn page(&self, path: &str) -> String {
        self.console.get(path, &[&self.cookies]).body
    }

    pub fn metrics(&self) -> String {
        self.runtime.block_on(self.controls.metrics()).unwrap()
    }

    pub fn cib(&self) -> String {
        let reply = Client::connect(self.controls.socket()).unwrap().ask(&Request::Cib { section: None });
        let Ok(Reply::Cib { xml, .. }) = reply else { panic!("no document") };
        xml
    }
}
