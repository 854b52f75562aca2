//! The pages for logging in and out.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Instant;

use axum::Router;
use axum::extract::{ConnectInfo, Form, Query, State};
use axum::http::header::{RETRY_AFTER, SET_COOKIE};
use axum::http::{HeaderMap, StatusCode};
use axum::response::{AppendHeaders, IntoResponse, Redirect, Response};
use axum::routing::{get, post};
use maud::{Markup, html};
use serde::Deserialize;

use super::cookie::Transport;
use super::target::Target;
use super::{Access, Denial, LINK_TIME, Posted, WithToken, cookie};
use crate::layout::bare_page;
use crate::problem::Problem;
use crate::session::{Secret, User};

pub(crate) fn routes() -> Router<Arc<Access>> {
    Router::new().route("/login", get(ask).post(log_in)).route("/logout", post(log_out)).route("/enter", get(enter))
}

/// The name of the cookie with the token of the form. The browser has no session yet that could have a token.
fn form_cookie_name(access: &Access) -> String {
    format!("{}-form", access.cookie_name())
}

#[derive(Debug, Deserialize)]
struct Wanted {
    #[serde(default)]
    to: String,
}

async fn ask(
    State(access): State<Arc<Access>>,
    transport: Transport,
    headers: HeaderMap,
    Query(Wanted { to }): Query<Wanted>,
) -> Response {
    let target = Target::of(&to);
    if headers.get("sec-fetch-site").is_some_and(|site| site == "cross-site") {
        // After a link on another website the browser sends no cookies, although there may be a session. It sends them after this page.
        return forward("One moment", &target.through_login(), "Log in").into_response();
    }
    if access.session(&headers).is_some() {
        return Redirect::to(target.path()).into_response();
    }
    let name = form_cookie_name(&access);
    // Another tab may have the form too, so both use the same token.
    let token = cookie::secret(&headers, &name).filter(|token| !token.text().is_empty()).unwrap_or_else(Secret::random);
    ([(SET_COOKIE, cookie::set(transport, &name, &token))], form(&token, &target, None)).into_response()
}

fn form(token: &Secret, target: &Target, problem: Option<&Denial>) -> Markup {
    bare_page(
        "Log in",
        &html! {
            @if let Some(problem) = problem { p role="alert" { (problem) } }
            form method="post" action="/login" {
                input type="hidden" name="token" value=(token.text());
                input type="hidden" name="to" value=(target.path());
                label { "Name" input name="name" autocomplete="username" autocapitalize="none" spellcheck="false" required autofocus; }
                label { "Password" input name="password" type="password" autocomplete="current-password" required; }
                button { "Log in" }
            }
            p { "To get an account, run " code { "pengine console user add NAME" } " as root on the node." }
        },
    )
}

#[derive(Debug, Deserialize)]
struct LogIn {
    name: String,
    password: Secret,
    #[serde(default)]
    token: Secret,
    #[serde(default)]
    to: String,
}

async fn log_in(
    State(access): State<Arc<Access>>,
    transport: Transport,
    ConnectInfo(client): ConnectInfo<SocketAddr>,
    headers: HeaderMap,
    Form(LogIn { name, password, token, to }): Form<LogIn>,
) -> Response {
    let form_cookie = form_cookie_name(&access);
    if token.text().is_empty() || cookie::secret(&headers, &form_cookie).as_ref() != Some(&token) {
        return Problem::WrongToken.into_response();
    }
    let (target, address) = (Target::of(&to), client.ip().to_canonical());
    match access.log_in(&name, password, address).await {
        Ok(secret) => {
            tracing::info!("{name} has logged in from {address}");
            let cookies = [cookie::set(transport, &access.cookie_name(), &secret), cookie::remove(transport, &form_cookie)];
            (AppendHeaders(cookies.map(|cookie| (SET_COOKIE, cookie))), Redirect::to(target.path())).into_response()
        }
        Err(denial) => {
            // The name isn't in the log: people type their password there by mistake.
            tracing::warn!("A log-in from {address} has failed: {denial}");
            let page = form(&token, &target, Some(&denial));
            match denial {
                Denial::Wrong => (StatusCode::UNAUTHORIZED, page).into_response(),
                Denial::Wait(time) => {
                    (StatusCode::TOO_MANY_REQUESTS, [(RETRY_AFTER, time.as_secs().to_string())], page).into_response()
                }
            }
        }
    }
}

#[derive(Debug, Deserialize)]
struct LogOut {
    #[serde(default)]
    token: Secret,
}

impl WithToken for LogOut {
    fn token(&self) -> &Secret {
        &self.token
    }
}

async fn log_out(
    State(access): State<Arc<Access>>,
    transport: Transport,
    headers: HeaderMap,
    Posted(session, _): Posted<LogOut>,
) -> Response {
    let User { name, .. } = &session.user;
    access.log_out(&headers);
    tracing::info!("{name} has logged out");
    ([(SET_COOKIE, cookie::remove(transport, &access.cookie_name()))], Redirect::to("/login")).into_response()
}

#[derive(Debug, Deserialize)]
struct Entrance {
    key: Secret,
}

async fn enter(
    State(access): State<Arc<Access>>,
    transport: Transport,
    ConnectInfo(client): ConnectInfo<SocketAddr>,
    headers: HeaderMap,
    Query(Entrance { key }): Query<Entrance>,
) -> Response {
    let address = client.ip().to_canonical();
    let Some(secret) = access.enter_by_link(&key, Instant::now()) else {
        if access.session(&headers).is_some() {
            return Redirect::to("/").into_response();
        }
        tracing::warn!("A wrong, used or expired one-time link came from {address}");
        let page = bare_page(
            "This link no longer works",
            &html! { p { "Each link works once, and for " (LINK_TIME.as_secs() / 60) " minutes. Start the console again for a new one." } p { a href="/login" { "Log in" } } },
        );
        return (StatusCode::FORBIDDEN, page).into_response();
    };
    tracing::info!("The user of the one-time link has entered from {address}");
    let cookie = cookie::set(transport, &access.cookie_name(), &secret);
    // The browser sends the new cookie only with a request that a page of the console causes. So this is a page, and no redirection.
    ([(SET_COOKIE, cookie)], forward("Welcome", "/", "To the overview")).into_response()
}

/// A page that leads to another one at once.
fn forward(title: &str, path: &str, text: &str) -> Markup {
    bare_page(title, &html! { meta http-equiv="refresh" content=(format!("0; url={path}")); p { a href=(path) { (text) } } })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use axum::body::Body;
    use axum::extract::Request;
    use axum::http::header::{CONTENT_TYPE, COOKIE};
    use tower_service::Service as _;

    use super::*;

    #[tokio::test]
    async fn logging_out_needs_the_token_and_ends_the_session() {
        let access = Arc::new(Access::default());
        let secret = access.enter_by_link(&access.new_link(), Instant::now()).unwrap();
        let cookie = format!("{}={}", access.cookie_name(), secret.text());
        let headers = HeaderMap::from_iter([(COOKIE, cookie.parse().unwrap())]);
        let session = access.session(&headers).unwrap();
        let mut pages = routes().with_state(access.clone());
        for (token, status) in [("wrong", StatusCode::FORBIDDEN), (session.token.text(), StatusCode::SEE_OTHER)] {
            assert!(access.session(&headers).is_some());
            let request =
                Request::post("/logout").header(COOKIE, &cookie).header(CONTENT_TYPE, "application/x-www-form-urlencoded");
            let answer = pages.call(request.body(Body::from(format!("token={token}"))).unwrap()).await.unwrap();
            assert_eq!(answer.status(), status);
        }
        assert!(access.session(&headers).is_none());
    }
}
