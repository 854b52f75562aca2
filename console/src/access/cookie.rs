//! The cookies of the console.

use std::convert::Infallible;
use std::net::IpAddr;

use axum::extract::FromRequestParts;
use axum::http::header::{COOKIE, HOST};
use axum::http::request::Parts;
use axum::http::uri::Authority;
use axum::http::{HeaderMap, Version};

use crate::session::Secret;

/// The name of the cookie. Browsers don't tell the ports of a machine apart, so all consoles of a machine need different names.
pub(crate) fn cookie_name(port: u16) -> String {
    format!("pengine-console-{port}")
}

/// The secret in the cookie with exactly this name.
pub(super) fn secret(headers: &HeaderMap, name: &str) -> Option<Secret> {
    let lines = headers.get_all(COOKIE).iter().filter_map(|value| value.to_str().ok());
    let mut pairs = lines.flat_map(|line| line.split(';')).filter_map(|pair| pair.trim().split_once('='));
    pairs.find(|(found, _)| *found == name).map(|(_, value)| Secret::of(value))
}

/// Marks the requests that have reached the console without TLS.
#[derive(Debug, Clone, Copy)]
pub(crate) struct PlainHttp;

/// How a browser reaches the console. Its cookies depend on that.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Transport {
    /// By plain HTTP at a loopback address. Safari drops `Secure` cookies there.
    Loopback,
    /// In any other way, which includes a proxy that speaks TLS.
    Secure,
}

impl<S: Sync> FromRequestParts<S> for Transport {
    type Rejection = Infallible;

    async fn from_request_parts(request: &mut Parts, _: &S) -> Result<Self, Infallible> {
        let host = request.headers.get(HOST).and_then(|host| Authority::try_from(host.as_bytes()).ok());
        // A proxy may replace the host. By default nginx then adds no header, but speaks HTTP/1.0, which no browser does.
        let is_of_proxy = |name: &str| matches!(name, "forwarded" | "via" | "x-real-ip") || name.starts_with("x-forwarded-");
        let is_direct = request.version == Version::HTTP_11 && !request.headers.keys().any(|name| is_of_proxy(name.as_str()));
        let is_plain = request.extensions.get::<PlainHttp>().is_some();
        Ok(if is_plain && is_direct && host.is_some_and(|host| is_loopback(host.host())) { Self::Loopback } else { Self::Secure })
    }
}

fn is_loopback(host: &str) -> bool {
    let address = host.trim_matches(['[', ']']).parse::<IpAddr>();
    host.eq_ignore_ascii_case("localhost") || address.is_ok_and(|address| address.to_canonical().is_loopback())
}

/// The value of the header that gives the browser a cookie. Scripts can't read it, and no other website can cause requests with it.
pub(super) fn set(transport: Transport, name: &str, secret: &Secret) -> String {
    let secure = if transport == Transport::Secure { "; Secure" } else { "" };
    format!("{name}={}; Path=/; HttpOnly; SameSite=Strict{secure}", secret.text())
}

/// The value of the header that removes a cookie from the browser.
pub(super) fn remove(transport: Transport, name: &str) -> String {
    format!("{}; Max-Age=0", set(transport, name, &Secret::of("")))
}
