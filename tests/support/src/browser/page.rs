//! What a person does with a page. Everything waits until it is possible.

use std::time::{Duration, Instant};

use base64::prelude::{BASE64_STANDARD, Engine as _};
use serde_json::{Value, json};

use super::driver::Browser;
use crate::{PATIENCE, pause};

/// The name of an element's id in WebDriver.
const ELEMENT: &str = "element-6066-11e4-a52e-4f735466cecf";
/// How long to wait before looking again.
const PAUSE: Duration = Duration::from_millis(20);

/// The driver's own commands for finding and clicking elements compile large scripts each time, so these replace them.
const AIM: &str = include_str!("aim.js");
const COUNT: &str = "return document.evaluate(`count(${arguments[0]})`, document).numberValue";

/// The page that a browser shows.
pub struct Page {
    browser: Browser,
}

impl Page {
    pub(super) fn new(browser: Browser) -> Self {
        Self { browser }
    }

    /// Ends the use of the browser. There must be no complaints.
    pub(super) async fn leave(self) -> Browser {
        assert_eq!(self.complaints().await, [""; 0]);
        // An open page would go on asking the console.
        self.open("about:blank").await;
        self.browser
    }

    /// Opens an address.
    pub async fn open(&self, url: &str) {
        self.browser.post("/url", json!({"url": url})).await.unwrap();
    }

    /// Presses the browser's Back button.
    pub async fn back(&self) {
        self.browser.post("/back", json!({})).await.unwrap();
    }

    /// Does something in a second tab, and returns to this one.
    pub async fn in_other_tab(&self, act: impl AsyncFnOnce()) {
        let own = self.browser.get("/window").await.unwrap();
        let other = self.browser.post("/window/new", json!({"type": "tab"})).await.unwrap();
        self.browser.post("/window", json!({"handle": other["handle"]})).await.unwrap();
        act().await;
        self.browser.post("/goog/cdp/execute", json!({"cmd": "Page.close", "params": {}})).await.unwrap();
        self.browser.post("/window", json!({"handle": own})).await.unwrap();
    }

    /// The text that a person sees.
    pub async fn text(&self) -> String {
        self.script("return document.body.innerText").await.as_str().unwrap_or_default().to_owned()
    }

    /// The result of a script.
    pub async fn script(&self, script: &str) -> Value {
        self.run(script, &[]).await.unwrap()
    }

    async fn run(&self, script: &str, arguments: &[&str]) -> Result<Value, String> {
        self.browser.post("/execute/sync", json!({"script": script, "args": arguments})).await
    }

    /// Waits until a text is there.
    pub async fn shows(&self, text: &str) {
        self.wait(&format!("text '{text}'"), async || Ok(self.text().await.contains(text).then_some(()))).await;
    }

    /// Waits until an element is there, which an `XPath` expression selects.
    pub async fn has(&self, path: &str) {
        self.wait(path, async || Ok((self.run(COUNT, &[path]).await?.as_u64() > Some(0)).then_some(()))).await;
    }

    /// How many elements an `XPath` expression selects now.
    pub async fn count(&self, path: &str) -> usize {
        serde_json::from_value(self.run(COUNT, &[path]).await.unwrap()).unwrap()
    }

    /// Presses a button or follows a link.
    pub async fn press(&self, text: &str) {
        self.follow(&format!("//*[self::button or self::a or self::summary][normalize-space()='{text}']")).await;
    }

    /// Clicks on what an `XPath` expression selects. If that leads to another page, it waits for that page.
    pub async fn follow(&self, path: &str) {
        self.wait(path, async || {
            loop {
                let aim = self.run(AIM, &[path]).await?;
                if aim.is_null() || !self.click(&aim).await {
                    return Ok(None);
                }
                if aim["isMenu"] == false {
                    return Ok(Some(()));
                }
            }
        })
        .await;
    }

    /// Returns whether the click has hit its aim.
    async fn click(&self, aim: &Value) -> bool {
        for kind in ["mousePressed", "mouseReleased"] {
            let event = json!({"type": kind, "x": aim["x"], "y": aim["y"], "button": "left", "clickCount": 1});
            self.browser.post("/goog/cdp/execute", json!({"cmd": "Input.dispatchMouseEvent", "params": event})).await.unwrap();
        }
        self.wait("next page", async || {
            let outcome = self.run("return document.readyState === 'complete' ? window.lastClick : 'leaves'", &[]).await?;
            Ok((outcome != "leaves").then_some(outcome != "missed"))
        })
        .await
    }

    /// Selects an option of a list. It has no position on the page that the mouse could click on.
    pub async fn select(&self, path: &str) {
        self.with(path, async |option| self.browser.post(&format!("{option}/click"), json!({})).await.map(drop)).await;
    }

    /// Presses keys in the editor of the configuration.
    pub async fn type_in_editor(&self, keys: &str) {
        self.has("//*[@id='editor']").await;
        let editor = self.script("return document.getElementById('editor').shadowRoot.querySelector('.cm-content')").await;
        let path = format!("/element/{}/value", editor[ELEMENT].as_str().unwrap());
        self.browser.post(&path, json!({"text": keys})).await.unwrap();
    }

    /// Replaces the text of a field.
    pub async fn fill(&self, name: &str, value: &str) {
        self.with(&format!("//*[@name='{name}']"), async |field| {
            self.browser.post(&format!("{field}/clear"), json!({})).await?;
            self.browser.post(&format!("{field}/value"), json!({"text": value})).await.map(drop)
        })
        .await;
    }

    /// What the browser complained about since the last call, such as scripts that it didn't run.
    pub async fn complaints(&self) -> Vec<String> {
        let log = self.browser.post("/se/log", json!({"type": "browser"})).await.unwrap();
        log.as_array().unwrap().iter().map(|entry| entry["message"].as_str().unwrap().to_owned()).collect()
    }

    /// A picture of the page, which gets this width, and the height that it needs up to a limit.
    pub async fn picture(&self, width: u64, most_height: u64) -> Vec<u8> {
        let size = async |script| self.script(script).await.as_u64().unwrap();
        let [frame_width, frame_height] =
            [size("return outerWidth - innerWidth").await, size("return outerHeight - innerHeight").await];
        let fit = async |height: u64| {
            let window = json!({"x": 0, "y": 0, "width": width + frame_width, "height": height + frame_height});
            self.browser.post("/window/rect", window).await.unwrap();
        };
        // The width decides the height.
        fit(400).await;
        fit(size("return document.documentElement.scrollHeight").await.min(most_height)).await;
        BASE64_STANDARD.decode(self.browser.get("/screenshot").await.unwrap().as_str().unwrap()).unwrap()
    }

    /// Does something with an element as soon as that is possible. The page may change at any time.
    async fn with(&self, path: &str, act: impl AsyncFn(String) -> Result<(), String>) {
        self.wait(path, async || {
            let element = self.browser.post("/element", json!({"using": "xpath", "value": path})).await?;
            act(format!("/element/{}", element[ELEMENT].as_str().unwrap())).await?;
            Ok(Some(()))
        })
        .await;
    }

    async fn wait<T>(&self, what: &str, look: impl AsyncFn() -> Result<Option<T>, String>) -> T {
        let begin = Instant::now();
        loop {
            let asked = Instant::now();
            let problem = match look().await {
                Ok(Some(found)) => return found,
                Ok(None) => String::new(),
                Err(error) => error,
            };
            if begin.elapsed() > crate::sample::number_in("PENGINE_PAGE_SECONDS").map_or(PATIENCE, Duration::from_secs) {
                panic!("still no {what} at {}\n{problem}\n{}", self.browser.get("/url").await.unwrap(), self.text().await);
            }
            tokio::time::sleep(PAUSE.max(pause(begin.elapsed(), asked.elapsed()))).await;
        }
    }
}
