//! The styles and scripts. They are part of the program, so no page needs another server.

use std::hash::{DefaultHasher, Hasher as _};
use std::sync::LazyLock;

use axum::Router;
use axum::body::Bytes;
use axum::extract::RawQuery;
use axum::http::header::{CACHE_CONTROL, CONTENT_TYPE};
use axum::response::{IntoResponse as _, Response};
use axum::routing::get;
use pengine::report::web;

const JAVASCRIPT: &str = "text/javascript; charset=utf-8";
pub(crate) const KEEP_FOR_A_YEAR: &str = "max-age=31536000, immutable";

pub(crate) static STYLE: LazyLock<Asset> = LazyLock::new(|| {
    let parts = [
        web::TRANSITION_STYLE,
        web::BASE_STYLE,
        web::FRAME_STYLE,
        include_str!("assets/console.css"),
        &include_str!("assets/frame.css").replace(ICON.path, &ICON.url()),
        include_str!("assets/overview.css"),
        include_str!("assets/plan.css"),
        include_str!("assets/dependencies.css"),
        include_str!("assets/forms.css"),
        include_str!("assets/history.css"),
    ];
    Asset::new("/console.css", "text/css; charset=utf-8", &parts)
});

pub(crate) static SCRIPT: LazyLock<Asset> = LazyLock::new(|| {
    let parts = [include_str!("assets/console.js"), include_str!("assets/forms.js"), web::TRANSITION_SCRIPT];
    Asset::new("/console.js", JAVASCRIPT, &parts)
});

/// The script of the editor. It is large, so only its page loads it.
pub(crate) static EDITOR: LazyLock<Asset> = LazyLock::new(|| {
    Asset::new("/editor.js", JAVASCRIPT, &[include_str!("assets/vendor/codemirror.js"), include_str!("assets/editor.js")])
});

pub(crate) static ICON: LazyLock<Asset> =
    LazyLock::new(|| Asset::new("/icon.svg", "image/svg+xml", &[include_str!("assets/icon.svg")]));

/// A file that browsers may cache, because its address changes with its content.
pub(crate) struct Asset {
    path: &'static str,
    content_type: &'static str,
    content: Bytes,
    digest: String,
}

impl Asset {
    fn new(path: &'static str, content_type: &'static str, parts: &[&str]) -> Self {
        let content = Bytes::from(parts.concat());
        let mut hasher = DefaultHasher::new();
        hasher.write(&content);
        Self { path, content_type, content, digest: format!("{:x}", hasher.finish()) }
    }

    /// The address by which pages load it.
    pub(crate) fn url(&self) -> String {
        format!("{}?{}", self.path, self.digest)
    }

    fn response(&self, query: Option<&str>) -> Response {
        // During an upgrade, a page of another version may ask. The browser must not keep our content under that address.
        let caching = (query == Some(&self.digest)).then_some([(CACHE_CONTROL, KEEP_FOR_A_YEAR)]);
        ([(CONTENT_TYPE, self.content_type)], caching, self.content.clone()).into_response()
    }
}

pub(crate) fn routes<S: Clone + Send + Sync + 'static>() -> Router<S> {
    let mut router = Router::new();
    for asset in [&STYLE, &SCRIPT, &EDITOR, &ICON] {
        router = router.route(asset.path, get(move |RawQuery(query)| async move { asset.response(query.as_deref()) }));
    }
    router
}
