//! Finds the session of a request.

use std::sync::Arc;

use axum::extract::{Form, FromRequest, FromRequestParts, RawForm, Request};
use axum::http::header::ACCEPT;
use axum::http::request::Parts;
use axum::http::{HeaderMap, Method, StatusCode};
use axum::response::{IntoResponse, Redirect, Response};
use pengine::cib::storable::check_characters;
use serde::de::DeserializeOwned;

use super::Access;
use super::sessions::Use;
use super::target::Target;
use crate::problem::Problem;
use crate::session::{Secret, Session};

/// The state of pages that only users with a session may see.
pub(crate) trait HasAccess: Send + Sync {
    fn access(&self) -> &Access;
}

impl HasAccess for Access {
    fn access(&self) -> &Access {
        self
    }
}

/// The session of the request. Without one, the browser is sent to the page for logging in, and a script gets an error.
#[derive(Debug, Clone)]
pub(crate) struct Visitor(pub(crate) Arc<Session>);

impl<S: HasAccess> FromRequestParts<Arc<S>> for Visitor {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, state: &Arc<S>) -> Result<Self, Response> {
        let is_reading = parts.method == Method::GET;
        let is_of_script = is_of_script(&parts.headers);
        // A page that only shows the newest state must not keep the session alive.
        let kind = if is_reading && is_of_script { Use::Background } else { Use::ByUser };
        state.access().find(&parts.headers, kind).map(Self).ok_or_else(|| {
            if is_of_script {
                return (StatusCode::UNAUTHORIZED, "Log in first.\n").into_response();
            }
            // Most forms are sent to the page that they are on.
            let wanted = parts.uri.path_and_query().map(|path| Target::of(path.as_str()));
            Redirect::to(&wanted.unwrap_or_default().through_login()).into_response()
        })
    }
}

/// Whether a script sends the request, and not the browser for its user.
fn is_of_script(headers: &HeaderMap) -> bool {
    let text = |name| headers.get(name).and_then(|value| value.to_str().ok());
    let wants_data = |accepted: &str| ["text/event-stream", "application/json"].iter().any(|kind| accepted.contains(kind));
    text(ACCEPT.as_str()).is_some_and(wants_data) || text("sec-fetch-mode").is_some_and(|mode| mode != "navigate")
}

/// A form with the token of the session.
pub(crate) trait WithToken {
    /// The token that the form carries.
    fn token(&self) -> &Secret;
}

/// A form that a page of this session sent.
#[derive(Debug)]
pub(crate) struct Posted<F>(pub(crate) Arc<Session>, pub(crate) F);

impl<F: DeserializeOwned + WithToken, S: HasAccess> FromRequest<Arc<S>> for Posted<F> {
    type Rejection = Response;

    async fn from_request(request: Request, state: &Arc<S>) -> Result<Self, Response> {
        let (mut parts, body) = request.into_parts();
        let Visitor(session) = Visitor::from_request_parts(&mut parts, state).await?;
        let RawForm(bytes) =
            RawForm::from_request(Request::from_parts(parts.clone(), body), state).await.map_err(IntoResponse::into_response)?;
        // The writer of XML would replace such characters silently, even in a password.
        form_urlencoded::parse(&bytes)
            .try_for_each(|(name, value)| check_characters(&name, &value))
            .map_err(|problem| Problem::Invalid(problem.to_string()).into_response())?;
        let Form(form) = Form::<F>::from_request(Request::from_parts(parts, bytes.into()), state)
            .await
            .map_err(IntoResponse::into_response)?;
        if *form.token() != session.token {
            return Err(Problem::WrongToken.into_response());
        }
        Ok(Self(session, form))
    }
}
