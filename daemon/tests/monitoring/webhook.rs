//! A receiver of webhooks that is down at first.

use std::fs;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::mpsc::{Receiver, channel};
use std::thread;

use pengine_testing::PATIENCE;
use serde_json::Value;

/// The path of the URL.
pub const SECRET: &str = "/hooks/Planted-in-a-webhook";

pub struct Webhook {
    address: SocketAddr,
    messages: Receiver<Value>,
}

impl Webhook {
    /// Answers the first request with an error, and accepts all others.
    pub fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let (address, (accepted, messages)) = (listener.local_addr().unwrap(), channel());
        thread::spawn(move || {
            for (number, stream) in listener.incoming().enumerate() {
                let mut stream = stream.unwrap();
                let message = read_request(&stream);
                assert!(!is_in_a_command_line(SECRET));
                let status = if number == 0 { "503 Service Unavailable" } else { "200 OK" };
                write!(stream, "HTTP/1.1 {status}\r\nContent-Length: 0\r\n\r\n").unwrap();
                if number > 0 {
                    accepted.send(message).unwrap();
                }
            }
        });
        Self { address, messages }
    }

    pub fn url(&self) -> String {
        format!("http://{}{SECRET}", self.address)
    }

    /// Waits for the next accepted message.
    pub fn next_message(&self) -> Value {
        self.messages.recv_timeout(PATIENCE).unwrap()
    }
}

fn read_request(stream: &TcpStream) -> Value {
    let mut reader = BufReader::new(stream);
    let head: Vec<String> = reader.by_ref().lines().map(Result::unwrap).take_while(|line| !line.is_empty()).collect();
    assert!(head[0].starts_with(&format!("POST {SECRET} ")), "{head:?}");
    let length = head.iter().find_map(|line| line.strip_prefix("Content-Length: ")).unwrap();
    serde_json::from_reader(reader.take(length.parse().unwrap())).unwrap()
}

fn is_in_a_command_line(text: &str) -> bool {
    let mut lines = fs::read_dir("/proc").unwrap().filter_map(|entry| fs::read(entry.ok()?.path().join("cmdline")).ok());
    lines.any(|line| String::from_utf8_lossy(&line).contains(text))
}
