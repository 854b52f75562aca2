//! The styles and scripts. They are part of the program, so no page needs another server.

use axum::Router;
use axum::http::header::CONTENT_TYPE;
use axum::routing::get;
use pengine::report::web;

use crate::app::Shared;

/// The script of the editor. It is large, so only its page loads it.
pub(crate) const EDITOR_PATH: &str = "/editor.js";

const STYLE: &str = concat!(
    include_str!("assets/console.css"),
    include_str!("assets/frame.css"),
    include_str!("assets/overview.css"),
    include_str!("assets/plan.css"),
    include_str!("assets/dependencies.css"),
    include_str!("assets/forms.css"),
    include_str!("assets/history.css"),
);
const SCRIPT: &str = concat!(include_str!("assets/console.js"), include_str!("assets/forms.js"));
const EDITOR: &str = concat!(include_str!("assets/vendor/codemirror.js"), include_str!("assets/editor.js"));
const ICON: &str = include_str!("assets/icon.svg");

pub(crate) fn routes() -> Router<Shared> {
    let script = [(CONTENT_TYPE, "text/javascript; charset=utf-8")];
    Router::new()
        .route(
            "/console.css",
            get((
                [(CONTENT_TYPE, "text/css; charset=utf-8")],
                [web::TRANSITION_STYLE, web::BASE_STYLE, web::FRAME_STYLE, STYLE].concat(),
            )),
        )
        .route("/console.js", get((script.clone(), [SCRIPT, web::TRANSITION_SCRIPT].concat())))
        .route(EDITOR_PATH, get((script, EDITOR)))
        .route("/icon.svg", get(([(CONTENT_TYPE, "image/svg+xml")], ICON)))
}
