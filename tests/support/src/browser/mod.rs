//! Chromium for the tests. Tests that run at the same time have a browser each; later ones use these again.

use std::io::{BufRead as _, BufReader};
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::path::Path;
use std::process::{Child, ChildStdout, Command, Stdio};
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};

use tempfile::TempDir;
use thirtyfour::{ChromiumLikeCapabilities as _, DesiredCapabilities, LoggingPrefsLogLevel, WebDriver};
use tokio::runtime::Runtime;

use crate::needs::skipped;
use crate::page::Page;

/// Without them, Chromium asks servers of its maker for news.
const QUIET: [&str; 5] =
    ["--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync"];

/// The connections to browsers live as long as this.
pub static RUNTIME: LazyLock<Runtime> = LazyLock::new(|| Runtime::new().unwrap());

static BROWSERS: Mutex<Browsers> = Mutex::new(Browsers { users: 0, driver: None, idle: Vec::new() });

/// All browsers. They end with the last test that uses one.
struct Browsers {
    users: usize,
    driver: Option<Driver>,
    idle: Vec<WebDriver>,
}

/// The program that controls browsers.
struct Driver {
    process: Child,
    /// It must stay open, because the program may write more.
    _output: BufReader<ChildStdout>,
    address: String,
    /// Browsers keep their files here.
    folder: TempDir,
}

fn browsers() -> MutexGuard<'static, Browsers> {
    BROWSERS.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Starts something, and runs a test of it with a browser. If this machine has no browser, says so.
pub fn with_browser<S>(start: impl FnOnce() -> S, test: impl AsyncFnOnce(&Page, &S)) {
    if let Some(missing) = ["chromium", "chromedriver"].into_iter().find(|program| !is_installed(program)) {
        return skipped(&format!("there is no '{missing}' (packages chromium and chromium-driver)"));
    }
    browsers().users += 1;
    let result = catch_unwind(AssertUnwindSafe(|| {
        let (subject, page) = (start(), Page::new(browser()));
        RUNTIME.block_on(async {
            test(&page, &subject).await;
            // The subject must not end while a page of it is open.
            page.leave().await
        })
    }));
    let mut browsers = browsers();
    browsers.users -= 1;
    let failure = match result {
        Ok(browser) => {
            browsers.idle.push(browser);
            None
        }
        Err(failure) => Some(failure),
    };
    if browsers.users == 0 {
        browsers.end();
    }
    drop(browsers);
    if let Some(failure) = failure {
        resume_unwind(failure);
    }
}

fn is_installed(program: &str) -> bool {
    Command::new(program).arg("--version").stdout(Stdio::null()).stderr(Stdio::null()).status().is_ok()
}

/// A browser that nobody uses.
fn browser() -> WebDriver {
    let (address, folder) = {
        let mut browsers = browsers();
        if let Some(browser) = browsers.idle.pop() {
            return browser;
        }
        let driver = browsers.driver.get_or_insert_with(Driver::start);
        (driver.address.clone(), tempfile::tempdir_in(&driver.folder).unwrap().keep())
    };
    RUNTIME.block_on(WebDriver::new(address, capabilities(&folder))).unwrap()
}

fn capabilities(folder: &Path) -> thirtyfour::ChromeCapabilities {
    let mut wanted = DesiredCapabilities::chrome();
    for option in ["--headless", "--disable-gpu", "--hide-scrollbars"].into_iter().chain(QUIET) {
        wanted.add_arg(option).unwrap();
    }
    wanted.add_arg(&format!("--user-data-dir={}", folder.display())).unwrap();
    if nix::unistd::geteuid().is_root() {
        // Otherwise Chromium doesn't start.
        wanted.add_arg("--no-sandbox").unwrap();
    }
    wanted.set_browser_log_level(LoggingPrefsLogLevel::Warning).unwrap();
    wanted
}

impl Driver {
    fn start() -> Self {
        let mut command = Command::new("chromedriver");
        let mut process = command.arg("--port=0").stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
        let mut output = BufReader::new(process.stdout.take().unwrap());
        let mut line = String::new();
        let port = loop {
            line.clear();
            assert_ne!(output.read_line(&mut line).unwrap(), 0, "chromedriver has ended");
            if let Some((_, port)) = line.split_once("started successfully on port ") {
                break port.trim().trim_end_matches('.').to_owned();
            }
        };
        Self { process, _output: output, address: format!("http://127.0.0.1:{port}"), folder: tempfile::tempdir().unwrap() }
    }
}

impl Browsers {
    fn end(&mut self) {
        for browser in self.idle.drain(..) {
            // It may have crashed.
            let _ = RUNTIME.block_on(browser.quit());
        }
        if let Some(mut driver) = self.driver.take() {
            let _ = driver.process.kill();
            let _ = driver.process.wait();
        }
    }
}
