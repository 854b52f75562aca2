//! The program as a service, with folders of its own.

use std::fs;
use std::path::PathBuf;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};

use pengine_testing::PATIENCE;
use pengine_testing::controller::{Client, Form};
use rustix::process::{Pid, Signal, kill_process};
use tempfile::TempDir;

/// A running service. It is killed when this is dropped.
pub struct Service {
    child: Child,
    folder: TempDir,
    options: Vec<String>,
}

impl Service {
    /// Starts the program with these options, and waits until it answers.
    pub fn start(options: &[&str]) -> Self {
        let mut service = Self::start_silent(options);
        service.wait_until_it_answers();
        service
    }

    /// Starts the program with these options. It need not answer.
    pub fn start_silent(options: &[&str]) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let options: Vec<String> = options.iter().map(|option| (*option).to_owned()).collect();
        Self { child: spawn(&folder, &options), folder, options }
    }

    fn wait_until_it_answers(&mut self) {
        while Client::connect(Form::Compressing).is_err() {
            assert_eq!(self.child.try_wait().unwrap(), None, "{}", self.log());
            sleep(Duration::from_millis(10));
        }
    }

    /// Kills the service without a warning, and starts the next one.
    pub fn crash(&mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
        self.child = spawn(&self.folder, &self.options);
    }

    /// Does the same, and waits until the next one answers.
    pub fn restart_after_crash(&mut self) {
        self.crash();
        self.wait_until_it_answers();
    }

    /// Waits for the end of the service.
    pub fn wait(&mut self) -> ExitStatus {
        self.child.wait().unwrap()
    }

    /// Asks the service to end, and waits for that.
    pub fn terminate(&mut self) -> ExitStatus {
        kill_process(Pid::from_child(&self.child), Signal::TERM).unwrap();
        self.wait()
    }

    /// The folder with the saved inputs.
    pub fn inputs(&self) -> PathBuf {
        self.folder.path().join("inputs")
    }

    /// What the service has logged.
    pub fn log(&self) -> String {
        fs::read_to_string(self.folder.path().join("log")).unwrap_or_default()
    }

    /// Waits until the log has this text.
    pub fn wait_for_log(&self, text: &str) {
        let start = Instant::now();
        while !self.log().contains(text) {
            assert!(start.elapsed() < PATIENCE, "'{text}' is not in the log: {}", self.log());
            sleep(Duration::from_millis(10));
        }
    }

    /// What the service notes about itself.
    pub fn record(&self) -> String {
        fs::read_to_string(self.folder.path().join("pengine-schedulerd.json")).unwrap()
    }

    /// What the shadow mode notes about itself.
    pub fn shadow_record(&self) -> String {
        fs::read_to_string(self.folder.path().join("pengine-shadow.json")).unwrap_or_default()
    }

    /// A number about the process, such as `VmRSS` in kB.
    pub fn status(&self, name: &str) -> u64 {
        let status = fs::read_to_string(format!("/proc/{}/status", self.child.id())).unwrap();
        let line = status.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(':')).unwrap();
        line.split_whitespace().next().unwrap().parse().unwrap()
    }
}

fn spawn(folder: &TempDir, options: &[String]) -> Child {
    let inputs = folder.path().join("inputs");
    fs::create_dir_all(&inputs).unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_pengine-schedulerd"));
    command.args(options).arg("--save-in").arg(inputs).arg("--run-folder").arg(folder.path());
    command.env("PCMK_logfile", folder.path().join("log")).env("PCMK_logfacility", "none");
    // A program that reads its input waits.
    command.stdin(Stdio::piped()).spawn().unwrap()
}

impl Drop for Service {
    fn drop(&mut self) {
        // It may have ended by itself.
        let _ = self.child.kill();
        let _ = self.child.wait();
        if std::thread::panicking() {
            eprintln!("== the log of the service\n{}", self.log());
        }
    }
}
