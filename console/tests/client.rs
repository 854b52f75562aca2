//! A running console, and a small client for it.

use std::io::{BufRead as _, BufReader, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};
use std::sync::Arc;

use pengine_testing::PATIENCE;
use rustls::pki_types::{CertificateDer, ServerName, pem::PemObject as _};
use rustls::{ClientConfig, ClientConnection, RootCertStore, StreamOwned};

/// A file of this test.
pub fn file(name: &str) -> String {
    format!("{}/tests/access/{name}", env!("CARGO_MANIFEST_DIR"))
}

/// The program, with an accounts file in a folder, and with a daemon's socket there that nobody serves.
pub fn program(folder: &Path, words: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_pengine-console"));
    command.env("PENGINE_SOCKET", folder.join("socket")).arg("--accounts").arg(folder.join("users")).args(words);
    command
}

/// Runs a command with this standard input.
pub fn run(folder: &Path, words: &[&str], input: &str) -> Output {
    let mut command = program(folder, words);
    let mut process = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    // A command that reads no input may have ended already.
    let _ = process.stdin.take().unwrap().write_all(input.as_bytes());
    process.wait_with_output().unwrap()
}

/// A console on a loopback port of its own.
pub struct Console {
    pub process: Child,
    pub address: SocketAddr,
    /// The path of the one-time link.
    pub link: String,
    pub folder: PathBuf,
    is_tls: bool,
}

impl Console {
    pub fn start(folder: &Path, words: &[&str]) -> Self {
        Self::start_program(folder, program(folder, words))
    }

    pub fn start_program(folder: &Path, mut command: Command) -> Self {
        let log = std::fs::File::create(folder.join("log")).unwrap();
        let link_file = folder.join("link");
        command.arg("--link-file").arg(&link_file);
        let mut process = command.args(["--listen", "127.0.0.1:0"]).stdout(Stdio::piped()).stderr(log).spawn().unwrap();
        let mut line = String::new();
        BufReader::new(process.stdout.take().unwrap()).read_line(&mut line).unwrap();
        assert!(line.starts_with("Open "), "{line}");
        let url = std::fs::read_to_string(link_file).unwrap();
        let (scheme, rest) = url.trim().split_once("://").unwrap();
        let (address, link) = rest.split_once('/').unwrap();
        Self {
            process,
            address: address.parse().unwrap(),
            link: format!("/{link}"),
            folder: folder.to_owned(),
            is_tls: scheme == "https",
        }
    }

    pub fn log(&self) -> String {
        std::fs::read_to_string(self.folder.join("log")).unwrap()
    }

    /// Sends a request with these header lines. Returns the answer.
    pub fn ask(&self, method: &str, path: &str, headers: &[&str], body: &str) -> Answer {
        let mut request = format!("{method} {path} HTTP/1.1\r\nHost: {}\r\nConnection: close\r\n", self.address);
        headers.iter().for_each(|line| request.extend([line, "\r\n"]));
        if method == "POST" {
            request += &format!("Content-Type: application/x-www-form-urlencoded\r\nContent-Length: {}\r\n", body.len());
        }
        request += "\r\n";
        self.send(&(request + body))
    }

    /// Sends the whole text of a request.
    pub fn send(&self, request: &str) -> Answer {
        let stream = TcpStream::connect(self.address).unwrap();
        stream.set_read_timeout(Some(PATIENCE)).unwrap();
        if self.is_tls { exchange(encrypted(stream), request) } else { exchange(stream, request) }
    }

    pub fn get(&self, path: &str, headers: &[&str]) -> Answer {
        self.ask("GET", path, headers, "")
    }

    /// Logs in with the form. Returns the answer to the form.
    pub fn log_in(&self, name: &str, password: &str, to: &str) -> Answer {
        let page = self.get("/login", &[]);
        let (cookie, token) = (page.cookies(), page.field("token"));
        self.ask("POST", "/login", &[&cookie], &format!("name={name}&password={password}&token={token}&to={to}"))
    }

    /// Ends the console with a signal. Returns its exit status.
    pub fn signal(&mut self, signal: &str) -> Option<i32> {
        pengine_testing::kill(signal, &self.process.id().to_string());
        pengine_testing::wait_for("end of the console", || self.process.try_wait().unwrap()).code()
    }
}

impl Drop for Console {
    fn drop(&mut self) {
        // It may have ended already.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn encrypted(stream: TcpStream) -> StreamOwned<ClientConnection, TcpStream> {
    let mut roots = RootCertStore::empty();
    roots.add(CertificateDer::from_pem_file(file("cert.pem")).unwrap()).unwrap();
    // The console uses the same one.
    #[allow(deprecated)]
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let builder = ClientConfig::builder_with_provider(provider);
    let config = builder.with_safe_default_protocol_versions().unwrap().with_root_certificates(roots).with_no_client_auth();
    StreamOwned::new(ClientConnection::new(Arc::new(config), ServerName::try_from("127.0.0.1").unwrap()).unwrap(), stream)
}

fn exchange(mut stream: impl Read + Write, request: &str) -> Answer {
    // The console may refuse a request before it has read all of it.
    let _ = stream.write_all(request.as_bytes());
    let mut answer = Vec::new();
    let _ = stream.read_to_end(&mut answer);
    let text = String::from_utf8(answer).unwrap();
    let (head, body) = text.split_once("\r\n\r\n").unwrap_or((&text, ""));
    Answer { head: head.to_owned(), body: body.to_owned() }
}

/// An answer of the console.
#[derive(Debug)]
pub struct Answer {
    pub head: String,
    pub body: String,
}

impl Answer {
    pub fn status(&self) -> u16 {
        self.head.split(' ').nth(1).and_then(|status| status.parse().ok()).unwrap_or_default()
    }

    /// All values of a header.
    pub fn header(&self, name: &str) -> Vec<&str> {
        let lines = self.head.lines().filter_map(|line| line.split_once(": "));
        lines.filter(|(found, _)| found.eq_ignore_ascii_case(name)).map(|(_, value)| value).collect()
    }

    /// The header with which a browser returns the cookies.
    pub fn cookies(&self) -> String {
        let pairs: Vec<&str> = self.header("set-cookie").into_iter().filter_map(|cookie| cookie.split(';').next()).collect();
        format!("Cookie: {}", pairs.join("; "))
    }

    /// The value of a hidden field.
    pub fn field(&self, name: &str) -> &str {
        let rest = self.body.split_once(&format!("name=\"{name}\" value=\"")).unwrap().1;
        rest.split('"').next().unwrap()
    }
}
