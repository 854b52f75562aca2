//! The cookies of the console.

use axum::http::HeaderMap;
use axum::http::header::COOKIE;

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

/// The value of the header that gives the browser a cookie. Scripts can't read it, and no other website can cause requests with it.
pub(super) fn set(name: &str, secret: &Secret) -> String {
    format!("{name}={}; Path=/; HttpOnly; SameSite=Strict; Secure", secret.text())
}

/// The value of the header that removes a cookie from the browser.
pub(super) fn remove(name: &str) -> String {
    format!("{}; Max-Age=0", set(name, &Secret::of("")))
}
