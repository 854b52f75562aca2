//! Tells the reader of a page that the cluster has changed since the page was made.

use axum::Router;
use axum::extract::State;
use axum::routing::get;
use maud::{Markup, html};

use crate::access::Visitor;
use crate::app::Shared;
use crate::clock::time_text;
use crate::cluster::View;
use crate::problem::Problem;

const PATH: &str = "/version";

pub(crate) fn routes() -> Router<Shared> {
    Router::new().route(PATH, get(version))
}

async fn version(Visitor(session): Visitor, State(app): State<Shared>) -> Result<String, Problem> {
    Ok(app.cluster.view(&session.user).await?.status.version.to_string())
}

/// The script shows this as soon as the cluster has another version, or doesn't answer. The page may have a form that is half filled,
/// so it is not loaded again by itself.
pub(crate) fn notice(view: &View) -> Markup {
    html! {
        p #stale.verdict.notable hidden role="status" data-source=(PATH) data-version=(view.status.version) {
            "This page shows the state of " (time_text(view.read_at)) ", which may no longer hold. " a href="" { "Load it again" }
        }
    }
}
