//! What a person does with a page. Everything waits until it is possible.

use std::time::{Duration, Instant};

use thirtyfour::error::WebDriverResult;
use thirtyfour::{By, WebDriver, WebElement};

/// How long to wait for something that must appear. Machines may be slow or busy.
const PATIENCE: Duration = Duration::from_secs(120);
/// How long to wait before looking again.
const PAUSE: Duration = Duration::from_millis(20);

/// The page that a browser shows.
pub struct Page {
    browser: WebDriver,
}

impl Page {
    pub fn new(browser: WebDriver) -> Self {
        Self { browser }
    }

    /// Ends the use of the browser. There must be no complaints.
    pub async fn leave(self) -> WebDriver {
        assert_eq!(self.complaints().await, [""; 0]);
        // An open page would go on asking the console.
        self.browser.goto("about:blank").await.unwrap();
        self.browser
    }

    pub async fn open(&self, url: &str) {
        self.browser.goto(url).await.unwrap();
    }

    /// The text that a person sees.
    pub async fn text(&self) -> String {
        self.script("return document.body.innerText").await.as_str().unwrap_or_default().to_owned()
    }

    /// The result of a script.
    pub async fn script(&self, script: &str) -> serde_json::Value {
        self.browser.execute(script, Vec::new()).await.unwrap().json().clone()
    }

    /// Waits until a text is there.
    pub async fn shows(&self, text: &str) {
        self.wait(&format!("text '{text}'"), async || Ok(self.text().await.contains(text).then_some(()))).await;
    }

    /// Waits until an element is there, which an `XPath` expression selects.
    pub async fn has(&self, path: &str) {
        self.with(path, async |_| Ok(())).await;
    }

    /// How many elements an `XPath` expression selects now.
    pub async fn count(&self, path: &str) -> usize {
        self.browser.find_all(By::XPath(path)).await.unwrap().len()
    }

    /// Presses a button or follows a link.
    pub async fn press(&self, text: &str) {
        self.follow(&format!("//*[self::button or self::a or self::summary][normalize-space()='{text}']")).await;
    }

    /// Follows a link that an `XPath` expression selects.
    pub async fn follow(&self, path: &str) {
        self.with(path, async |element| {
            // News may move the element, and then the click would hit its neighbour.
            let mut place = element.rect().await?;
            loop {
                tokio::time::sleep(PAUSE).await;
                let now = element.rect().await?;
                if (now.x, now.y) == (place.x, place.y) {
                    return element.click().await;
                }
                place = now;
            }
        })
        .await;
    }

    /// Replaces the text of a field.
    pub async fn fill(&self, name: &str, value: &str) {
        self.with(&format!("//*[@name='{name}']"), async |field| {
            field.clear().await?;
            field.send_keys(value).await
        })
        .await;
    }

    /// What the browser complained about since the last call, such as scripts that it didn't run.
    pub async fn complaints(&self) -> Vec<String> {
        self.browser.browser_log().await.unwrap().into_iter().map(|entry| entry.message).collect()
    }

    /// A picture of the page, which gets this width, and the height that it needs up to a limit.
    pub async fn picture(&self, width: u64, most_height: u64) -> Vec<u8> {
        let size = async |script| self.script(script).await.as_u64().unwrap();
        let [frame_width, frame_height] =
            [size("return outerWidth - innerWidth").await, size("return outerHeight - innerHeight").await];
        let fit = async |height: u64| {
            let (width, height) = ((width + frame_width) as u32, (height + frame_height) as u32);
            self.browser.set_window_rect(0, 0, width, height).await.unwrap();
        };
        // The width decides the height.
        fit(400).await;
        fit(size("return document.documentElement.scrollHeight").await.min(most_height)).await;
        self.browser.screenshot_as_png().await.unwrap()
    }

    /// Does something with an element as soon as that is possible. The page may change at any time.
    async fn with(&self, path: &str, act: impl AsyncFn(WebElement) -> WebDriverResult<()>) {
        self.wait(path, async || {
            act(self.browser.find(By::XPath(path)).await?).await?;
            Ok(Some(()))
        })
        .await;
    }

    async fn wait<T>(&self, what: &str, look: impl AsyncFn() -> WebDriverResult<Option<T>>) -> T {
        let begin = Instant::now();
        loop {
            let problem = match look().await {
                Ok(Some(found)) => return found,
                Ok(None) => String::new(),
                Err(error) => error.to_string(),
            };
            if begin.elapsed() > PATIENCE {
                panic!("still no {what} at {}\n{problem}\n{}", self.browser.current_url().await.unwrap(), self.text().await);
            }
            tokio::time::sleep(PAUSE).await;
        }
    }
}
