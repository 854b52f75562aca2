//! The program `pengine-practice`: a cluster from a file that answers at a socket.
#![allow(clippy::unwrap_used, clippy::panic)]

use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};

use pengine_control::{Change, Client, NodeChange, Reply, Request, RequestOptions};

/// A running program, which ends with the test.
struct Practice(Child);

impl Drop for Practice {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Connects as soon as the cluster answers.
fn connect(socket: &Path) -> Client {
    let deadline = Instant::now() + Duration::from_secs(300);
    loop {
        match Client::connect(socket) {
            Ok(client) => return client,
            Err(error) if Instant::now() > deadline => panic!("{error}"),
            Err(_) => sleep(Duration::from_millis(20)),
        }
    }
}

#[test]
fn a_cluster_from_a_file_answers_at_its_socket() {
    let folder = tempfile::tempdir().unwrap();
    let (file, socket) = (folder.path().join("web.crm"), folder.path().join("socket"));
    std::fs::write(&file, "node alice\nnode bob\nprimitive web ocf:heartbeat:nginx\n").unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_pengine-practice"));
    command.arg(&file).arg("--socket").arg(&socket).stdout(Stdio::null());
    let _practice = Practice(command.spawn().unwrap());

    let Reply::Status(status) = connect(&socket).ask(&Request::Status).unwrap() else { panic!("no status") };
    let nodes: Vec<&str> = status.nodes.iter().map(|node| node.name.as_str()).collect();
    assert_eq!(nodes, ["alice", "bob"]);
    assert!(status.nodes.iter().all(|node| node.online));
    assert_eq!(status.resources[0].id, "web");
}

#[test]
fn the_cluster_keeps_its_configurations_and_decisions() {
    let folder = tempfile::tempdir().unwrap();
    let (file, socket) = (folder.path().join("web.crm"), folder.path().join("socket"));
    std::fs::write(&file, "node alice\nnode bob\nprimitive web ocf:heartbeat:nginx\n").unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_pengine-practice"));
    let mut practice = Practice(command.arg(&file).arg("--socket").arg(&socket).stdout(Stdio::piped()).spawn().unwrap());
    let hint = BufReader::new(practice.0.stdout.take().unwrap()).lines().nth(1).unwrap().unwrap();

    let mut client = connect(&socket);
    let change = Change::Node { node: "alice".to_owned(), change: NodeChange::Standby { on: true } };
    client.ask(&Request::Change { change, dry_run: false }).unwrap();
    let (_, details) = client.ask_with(&Request::Configurations, &RequestOptions::default()).unwrap();
    let log = pengine_controller::configuration_log::entries(&details.configurations, |_| pengine::agent::SecretNames::default())
        .unwrap();
    assert_eq!(log.last().unwrap().summary(), "changed node alice");
    assert!(std::fs::read_dir(hint.split_once("pengine history ").unwrap().1).unwrap().count() > 0);
}
