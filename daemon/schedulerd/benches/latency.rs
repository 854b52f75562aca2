//! How long Pacemaker's controller waits for a plan: of pengine, and of Pacemaker's own scheduler.
//!
//!     cargo run --release -p pengine-benches -- mixed 20 400 failover > /tmp/cib.xml
//!     cargo bench -p pengine-schedulerd --bench latency -- /tmp/cib.xml
//!
//! Both run alone in a network of their own, so this needs root. The time includes packing and unpacking of messages on both sides.
#![allow(clippy::unwrap_used, clippy::panic)]

use std::path::Path;
use std::process::{Child, Command};
use std::thread::sleep;
use std::time::{Duration, Instant};
use std::{env, fs};

use pengine_testing::controller::{Client, Form};

/// Says to a second process which scheduler it measures.
const MARK: &str = "PENGINE_MEASURED_SCHEDULER";

const ORIGINAL: &str = "/usr/lib/pacemaker/pacemaker-schedulerd";
const ROUNDS: usize = 11;

/// A scheduler to measure.
struct Candidate {
    name: &'static str,
    command: &'static [&'static str],
    messages: Form,
}

/// Both sides compress a CIB that doesn't fit into a message. The limit of 1 MB leaves room for 32 nodes with 2000 resources.
const CANDIDATES: [Candidate; 4] = [
    Candidate {
        name: "Pacemaker",
        command: &["setpriv", "--reuid=hacluster", "--regid=haclient", "--init-groups", ORIGINAL],
        messages: Form::Compressing,
    },
    Candidate {
        name: "pengine",
        command: &[env!("CARGO_BIN_EXE_pengine-schedulerd"), "--message-size", "1000000"],
        messages: Form::Compressing,
    },
    Candidate {
        name: "pengine, 4 MB messages",
        command: &[env!("CARGO_BIN_EXE_pengine-schedulerd"), "--message-size", "4000000"],
        messages: Form::Compressing,
    },
    Candidate {
        name: "pengine, 3.0.1 messages",
        command: &[env!("CARGO_BIN_EXE_pengine-schedulerd")],
        messages: Form::Splitting,
    },
];

/// Gives the schedulers empty folders.
const SETUP: &str = "ip link set lo up; for folder in /dev/shm /run /var/lib/pacemaker; do mount -t tmpfs tmpfs $folder; done; \
                     install -d -o hacluster -g haclient /run/crm /var/lib/pacemaker/pengine /var/lib/pacemaker/cores; exec \"$@\"";

fn main() {
    let files: Vec<String> = env::args().skip(1).filter(|argument| !argument.starts_with('-')).collect();
    if let Ok(name) = env::var(MARK) {
        let candidate = CANDIDATES.iter().find(|at| at.name == name).unwrap();
        return files.iter().for_each(|file| println!("{name:<24} {:>9.1} ms  {file}", measure(candidate, file)));
    }
    if files.is_empty() {
        println!("name files with CIBs, as 'pengine-benches' writes them");
    }
    for file in files {
        for Candidate { name, .. } in CANDIDATES {
            let mut command = Command::new("unshare");
            command.args(["--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc", "sh", "-c", SETUP, "sh"]);
            let status = command.arg(env::current_exe().unwrap()).arg(&file).env(MARK, name).status().unwrap();
            if !status.success() {
                println!("{name:<24} no result     {file}");
            }
        }
    }
}

/// Returns the median time for a plan in milliseconds.
fn measure(candidate: &Candidate, file: &str) -> f64 {
    let _scheduler = Scheduler(
        Command::new(candidate.command[0])
            .args(&candidate.command[1..])
            .envs([("PCMK_ipc_type", "socket"), ("PCMK_logfile", "none"), ("PCMK_logfacility", "none")])
            .spawn()
            .unwrap(),
    );
    let mut client = loop {
        match Client::connect(candidate.messages) {
            Ok(client) => break client,
            Err(_) => sleep(Duration::from_millis(10)),
        }
    };
    let cib = fs::read_to_string(file).unwrap();
    let mut times: Vec<Duration> = (0..ROUNDS).map(|round| time(&mut client, &cib, round)).collect();
    times.sort();
    times[ROUNDS / 2].as_secs_f64() * 1000.0
}

fn time(client: &mut Client, cib: &str, round: usize) -> Duration {
    // An input that is equal to the one before would not be saved.
    let cib = cib.replacen("num_updates=\"1\"", &format!("num_updates=\"{round}\""), 1);
    let start = Instant::now();
    let plan = client.plan(&cib);
    let time = start.elapsed();
    // Saving must not disturb the next round.
    while !Path::new(plan.attribute("crm-tgraph-in")).exists() {
        sleep(Duration::from_millis(10));
    }
    time
}

/// A scheduler, which ends with this.
struct Scheduler(Child);

impl Drop for Scheduler {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}
