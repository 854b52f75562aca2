//! A browser that obeys the commands of WebDriver. The crates for this protocol take longer to build than the tests take to run.

use std::io::{self, BufRead as _};
use std::process::{Child, ChildStdout, Command, Stdio};

use rustix::process::geteuid;
use serde_json::{Value, json};
use tempfile::TempDir;
use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::TcpStream;

use crate::{PATIENCE, needs};

/// Without them, Chromium asks servers of its maker for news.
const QUIET: [&str; 5] =
    ["--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync"];

/// Without them, Chromium prepares its own dialogs, and a new process for each page. That takes longer than the tests.
const FRUGAL: [&str; 5] = [
    "--disable-extensions",
    "--disable-site-isolation-trials",
    "--disable-software-rasterizer",
    "--force-prefers-reduced-motion",
    "--disable-features=BackForwardCache,InitialWebUI,MediaRouter,OptimizationHints,PreloadTopChromeWebUI,ProactivelySwapBrowsingInstance,\
     RenderDocument,SpareRendererForSitePerProcess,WebUIOmniboxAimPopup,WebUIOmniboxPopup",
];

/// Chromium without its windows and toolbars, which needs half the CPU time.
const HEADLESS_SHELL: &str = "chromium-headless-shell";

/// A running Chromium. It ends when it is dropped.
pub(super) struct Browser {
    driver: Child,
    /// It must stay open, because the driver may write more.
    _output: io::BufReader<ChildStdout>,
    address: String,
    /// The path that commands begin with.
    session: String,
    folder: TempDir,
}

impl Browser {
    pub(super) async fn start() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let mut command = Command::new("chromedriver");
        command.arg("--port=0").env("HOME", folder.path()).env("TMPDIR", folder.path());
        let mut driver = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
        let mut output = io::BufReader::new(driver.stdout.take().unwrap());
        let port = |line: String| Some(line.split_once("started successfully on port ")?.1.trim_end_matches('.').to_owned());
        let port = (&mut output).lines().map_while(Result::ok).find_map(port).expect("chromedriver has ended");
        let address = format!("127.0.0.1:{port}");
        let mut browser = Self { driver, _output: output, address, session: "/session".to_owned(), folder };
        let session = browser.post("", browser.capabilities()).await;
        if session.is_err() && !geteuid().is_root() {
            needs::not_offered("a Chromium that starts; in a container, its sandbox often doesn't");
        }
        let session = session.unwrap();
        browser.session = format!("/session/{}", session["sessionId"].as_str().unwrap());
        browser
    }

    fn capabilities(&self) -> Value {
        let profile = format!("--user-data-dir={}", self.folder.path().join("profile").display());
        // With a pipe, Chromium ends with its driver.
        let options = ["--headless", "--disable-gpu", "--hide-scrollbars", "--remote-debugging-pipe", &profile];
        let mut options = [&options[..], &QUIET, &FRUGAL].concat();
        if geteuid().is_root() {
            // Otherwise Chromium doesn't start.
            options.push("--no-sandbox");
        }
        let shell = needs::path_of(HEADLESS_SHELL);
        if geteuid().is_root() && shell.is_some() {
            // Without a sandbox, more processes only cost time.
            options.push("--single-process");
        }
        let chromium = json!({"args": options, "browserStartupTimeout": PATIENCE.as_secs() * 1000});
        let mut wanted = json!({"goog:chromeOptions": chromium, "goog:loggingPrefs": {"browser": "WARNING"}});
        if let Some(program) = shell {
            wanted["browserName"] = json!("chrome-headless-shell");
            wanted["goog:chromeOptions"]["binary"] = json!(program);
        }
        json!({"capabilities": {"alwaysMatch": wanted}})
    }

    /// Asks for something. An error is the driver's message.
    pub(super) async fn get(&self, path: &str) -> Result<Value, String> {
        self.command("GET", path, "").await
    }

    /// Does something. An error is the driver's message.
    pub(super) async fn post(&self, path: &str, arguments: Value) -> Result<Value, String> {
        self.command("POST", path, &arguments.to_string()).await
    }

    async fn command(&self, method: &str, path: &str, body: &str) -> Result<Value, String> {
        let Self { address, session, .. } = self;
        let request =
            format!("{method} {session}{path} HTTP/1.1\r\nHost: {address}\r\nContent-Length: {}\r\n\r\n{body}", body.len());
        let (is_done, mut answer) = exchange(address, &request).await.expect("chromedriver answers");
        let value = answer["value"].take();
        if is_done { Ok(value) } else { Err(value["message"].as_str().unwrap_or_default().to_owned()) }
    }
}

/// Sends a request of HTTP. Returns whether it has succeeded, and the answer.
async fn exchange(address: &str, request: &str) -> io::Result<(bool, Value)> {
    let mut stream = BufReader::new(TcpStream::connect(address).await?);
    stream.write_all(request.as_bytes()).await?;
    let mut head = String::new();
    while stream.read_line(&mut head).await? > "\r\n".len() {}
    let length = head.to_lowercase().lines().find_map(|line| line.strip_prefix("content-length:")?.trim().parse().ok());
    let mut body = vec![0; length.ok_or(io::ErrorKind::InvalidData)?];
    stream.read_exact(&mut body).await?;
    Ok((head.starts_with("HTTP/1.1 200"), serde_json::from_slice(&body)?))
}

impl Drop for Browser {
    /// The driver closes the browser, and ends. Only then can their folder be removed.
    fn drop(&mut self) {
        let request = format!("GET /shutdown HTTP/1.1\r\nHost: {}\r\n\r\n", self.address);
        let ask = || {
            let mut stream = std::net::TcpStream::connect(&self.address)?;
            stream.set_read_timeout(Some(PATIENCE))?;
            io::Write::write_all(&mut stream, request.as_bytes())?;
            io::Read::read(&mut stream, &mut [0])
        };
        // They may have crashed.
        let _ = ask();
        let _ = self.driver.kill();
        let _ = self.driver.wait();
    }
}
