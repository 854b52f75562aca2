//! Chromium for the tests of the console. It starts slowly, so later tests of a process use the browsers of earlier ones.

mod driver;
mod page;
pub mod steps;

use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};

use tokio::runtime::Runtime;

use crate::needs;
use driver::Browser;
pub use page::Page;

/// Runs the tests with a browser, and what they start beside it.
pub static RUNTIME: LazyLock<Runtime> = LazyLock::new(|| Runtime::new().unwrap());

static BROWSERS: Mutex<Browsers> = Mutex::new(Browsers { users: 0, idle: Vec::new() });

struct Browsers {
    users: usize,
    idle: Vec<Browser>,
}

fn browsers() -> MutexGuard<'static, Browsers> {
    BROWSERS.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A test that uses a browser. All browsers end with the last one.
struct User;

impl User {
    fn new() -> Self {
        browsers().users += 1;
        Self
    }
}

impl Drop for User {
    fn drop(&mut self) {
        let mut browsers = browsers();
        browsers.users -= 1;
        if browsers.users == 0 {
            browsers.idle.clear();
        }
    }
}

/// Starts something, and runs a test of it with a browser.
pub fn with_browser<S>(start: impl FnOnce() -> S, test: impl AsyncFnOnce(&Page, &S)) {
    needs::programs(&["chromium", "chromedriver"]);
    let _user = User::new();
    let subject = start();
    let idle = browsers().idle.pop();
    let page = Page::new(idle.unwrap_or_else(|| RUNTIME.block_on(Browser::start())));
    RUNTIME.block_on(test(&page, &subject));
    // The subject must not end while a page of it is open.
    let browser = RUNTIME.block_on(page.leave());
    browsers().idle.push(browser);
}
