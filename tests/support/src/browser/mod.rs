//! Chromium for the tests of the console.

mod driver;
mod page;
pub mod steps;

use std::sync::LazyLock;

use tokio::runtime::Runtime;

use crate::needs;
use driver::Browser;
pub use page::Page;

/// Runs the tests with a browser, and what they start beside it.
pub static RUNTIME: LazyLock<Runtime> = LazyLock::new(|| Runtime::new().unwrap());

/// Starts something, and runs a test of it with a browser.
pub fn with_browser<S>(start: impl FnOnce() -> S, test: impl AsyncFnOnce(&Page, &S)) {
    needs::programs(&["chromium", "chromedriver"]);
    // The subject must not end while a page of it is open, so it is dropped last.
    let subject = start();
    RUNTIME.block_on(async {
        let page = Page::new(Browser::start().await);
        test(&page, &subject).await;
        assert_eq!(page.complaints().await, [""; 0]);
    });
}
