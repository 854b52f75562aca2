//! Limits for requests, and the end of event streams.

use std::time::Duration;

use axum::body::{Body, to_bytes};
use axum::extract::{Request, State};
use axum::http::StatusCode;
use axum::http::header::CONTENT_TYPE;
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use futures_util::StreamExt as _;

use crate::app::Shared;

/// The size of a request's body. Configurations can be long.
pub(super) const MOST_OF_USERS: usize = 8 * 1024 * 1024;
/// The same for somebody who hasn't logged in.
const MOST_OF_STRANGERS: usize = 16 * 1024;
/// A body may take so long.
const TIME_OF_BODY: Duration = Duration::from_secs(60);

/// Reads the body before any page sees the request, and ends a stream of events together with the session.
pub(super) async fn limit(State(app): State<Shared>, request: Request, next: Next) -> Response {
    let (parts, body) = request.into_parts();
    let session = app.access.session(&parts.headers);
    let most = if session.is_some() { MOST_OF_USERS } else { MOST_OF_STRANGERS };
    let body = match tokio::time::timeout(TIME_OF_BODY, to_bytes(body, most)).await {
        Ok(Ok(body)) => body,
        Ok(Err(_)) => return (StatusCode::PAYLOAD_TOO_LARGE, "This request is too large.\n").into_response(),
        Err(_) => return (StatusCode::REQUEST_TIMEOUT, "This request took too long.\n").into_response(),
    };
    let response = next.run(Request::from_parts(parts, Body::from(body))).await;
    let is_stream = response.headers().get(CONTENT_TYPE).is_some_and(|kind| kind.as_bytes().starts_with(b"text/event-stream"));
    match session.filter(|_| is_stream) {
        Some(session) => response.map(|events| {
            let end = async move { session.ended().await };
            Body::from_stream(events.into_data_stream().take_until(Box::pin(end)))
        }),
        None => response,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use axum::Router;
    use axum::http::header::COOKIE;
    use axum::middleware::from_fn_with_state;
    use axum::routing::get;
    use futures_util::stream;
    use tower_service::Service as _;

    use super::*;
    use crate::app::App;
    use crate::cluster::Cluster;

    #[tokio::test]
    async fn a_stream_of_events_ends_with_the_session() {
        let app = App::new(Cluster::of_daemon("/nowhere".into()), None);
        let secret = app.access.enter_by_link(&app.access.new_link(), std::time::Instant::now()).unwrap();
        let cookie = format!("pengine-console-0={}", secret.text());
        let endless =
            || async { ([(CONTENT_TYPE, "text/event-stream")], Body::from_stream(stream::pending::<Result<Vec<u8>, String>>())) };
        let mut routes = Router::new().route("/", get(endless)).layer(from_fn_with_state(app.clone(), limit));
        let request = Request::builder().header(COOKIE, cookie).body(Body::empty()).unwrap();
        let headers = request.headers().clone();
        let response = routes.call(request).await.unwrap();
        let end = to_bytes(response.into_body(), 1);
        app.access.log_out(&headers);
        assert!(end.await.unwrap().is_empty());
    }
}
