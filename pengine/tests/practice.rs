//! A practice cluster, and the program that talks to it.

use std::os::unix::net::UnixStream;
use std::os::unix::process::CommandExt as _;
use std::path::Path;
use std::process::{Child, Command, Output, Stdio};

use pengine_testing::{needs, wait_for};
use tempfile::TempDir;

const PENGINE: &str = env!("CARGO_BIN_EXE_pengine");

pub struct Cluster {
    process: Child,
    pub directory: TempDir,
}

impl Cluster {
    pub fn of(configuration: &str) -> Self {
        let program = Path::new(PENGINE).with_file_name("pengine-practice");
        if !program.exists() {
            needs::not_installed("pengine-practice: cargo build --package pengine-practice");
        }
        let directory = tempfile::tempdir().unwrap();
        let (file, socket) = (directory.path().join("cluster.crm"), directory.path().join("socket"));
        std::fs::write(&file, configuration).unwrap();
        let mut command = Command::new(program);
        command.arg(file).arg("--socket").arg(&socket).env("TMPDIR", directory.path());
        let cluster = Self { process: command.stdout(Stdio::null()).spawn().unwrap(), directory };
        wait_for("the practice cluster", || UnixStream::connect(&socket).ok());
        cluster
    }

    /// The same, once it has started its resources.
    pub fn running(configuration: &str) -> Self {
        let cluster = Self::of(configuration);
        cluster.wait_until_idle();
        cluster
    }

    pub fn wait_until_idle(&self) {
        let status = || String::from_utf8(self.run("status --output-as=json").stdout).unwrap();
        wait_for("an idle cluster", || status().contains(r#""idle""#).then_some(()));
    }

    /// Runs `pengine`. It finds only the agents that a test has put into the directory.
    pub fn run(&self, line: &str) -> Output {
        let root = self.directory.path();
        Command::new(PENGINE)
            .env("OCF_ROOT", root)
            .arg("--socket")
            .arg(root.join("socket"))
            .args(line.split(' '))
            .output()
            .unwrap()
    }

    /// Runs one of Pacemaker's tools, as `pengined` provides them.
    pub fn tool(&self, line: &str) -> Output {
        let program = Path::new(PENGINE).with_file_name("pengined");
        if !program.exists() {
            needs::not_installed("pengined: cargo build --package pengined");
        }
        let (name, words) = line.split_once(' ').unwrap();
        let socket = self.directory.path().join("socket");
        Command::new(program).arg0(name).env("PENGINE_SOCKET", socket).args(words.split(' ')).output().unwrap()
    }

    /// The output of a command that has to succeed.
    pub fn text(&self, line: &str) -> String {
        let output = self.run(line);
        assert!(output.status.success(), "{line}: {output:?}");
        String::from_utf8(output.stdout).unwrap()
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}
