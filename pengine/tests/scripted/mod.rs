//! A daemon that answers line by line as a test says.

use std::io::{BufRead, BufReader, Write};
use std::os::unix::net::UnixListener;
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};
use std::sync::{Arc, Mutex};
use std::thread;

use tempfile::TempDir;

/// Listens in a folder of its own.
pub struct Scripted {
    folder: TempDir,
    asked: Arc<Mutex<Vec<String>>>,
}

impl Scripted {
    /// A daemon that answers each line with what a function makes of it and of how many lines there were before.
    pub fn new(answer: impl Fn(&str, usize) -> String + Send + Sync + 'static) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let listener = UnixListener::bind(folder.path().join("socket")).unwrap();
        let asked = Arc::new(Mutex::new(Vec::new()));
        let (log, answer) = (asked.clone(), Arc::new(answer));
        thread::spawn(move || {
            for stream in listener.incoming() {
                let (stream, log, answer) = (stream.unwrap(), log.clone(), answer.clone());
                thread::spawn(move || {
                    for line in BufReader::new(&stream).lines() {
                        let line = line.unwrap();
                        let before = {
                            let mut log: std::sync::MutexGuard<'_, Vec<String>> = log.lock().unwrap();
                            log.push(line.clone());
                            log.len() - 1
                        };
                        writeln!(&stream, "{}", answer(&line, before)).unwrap();
                    }
                });
            }
        });
        Self { folder, asked }
    }

    /// The lines that it was asked.
    pub fn asked(&self) -> Vec<String> {
        self.asked.lock().unwrap().clone()
    }

    pub fn socket(&self) -> PathBuf {
        self.folder.path().join("socket")
    }

    /// Runs a command with an input.
    pub fn run(&self, words: &[&str], input: &str) -> Output {
        self.run_with(&[], words, input)
    }

    /// Runs a command with more variables in its environment.
    pub fn run_with(&self, variables: &[(&str, &str)], words: &[&str], input: &str) -> Output {
        let mut command = Command::new(env!("CARGO_BIN_EXE_pengine"));
        command.envs(variables.iter().copied()).env("PENGINE_SOCKET", self.socket()).args(words);
        let mut program = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        // A program that does not read its input closes it.
        let _ = program.stdin.take().unwrap().write_all(input.as_bytes());
        program.wait_with_output().unwrap()
    }
}

/// What a program wrote to standard error.
pub fn errors(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}
