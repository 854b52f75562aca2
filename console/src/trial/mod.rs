//! Failures on a copy of the cluster: single ones that a user chooses, and all of them as an audit.

mod audit;
mod what_if;

use axum::Router;
use axum::routing::get;

use crate::app::Shared;

pub(crate) fn routes() -> Router<Shared> {
    Router::new().route(what_if::PATH, get(what_if::show)).route(audit::PATH, get(audit::show).post(audit::start))
}
