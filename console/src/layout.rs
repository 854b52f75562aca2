//! The frame of all pages.

use std::sync::PoisonError;

use maud::{DOCTYPE, Markup, html};

use crate::links::{CHANGES, CONSTRAINTS, CREATE, EDIT, FENCING, OPTIONS, PRACTICE};
use crate::session::{Rights, Session, User};

/// The pages in the navigation, with their paths.
const PAGES: [(&str, &str); 8] = [
    ("/", "Overview"),
    (CREATE, "Create"),
    (CONSTRAINTS, "Constraints"),
    (FENCING, "Fencing"),
    (OPTIONS, "Options"),
    ("/what-if", "What if"),
    ("/history", "History"),
    (EDIT, "Configuration"),
];

/// A page for somebody who has logged in. `path` is that of the page, for the navigation.
pub(crate) fn page(session: &Session, path: &str, title: &str, content: &Markup) -> Markup {
    let User { name, .. } = &session.user;
    let cluster = session.cluster.get();
    let collected = session.basket.lock().unwrap_or_else(PoisonError::into_inner).drafts().len();
    document(
        &cluster.as_ref().map_or_else(|| title.to_owned(), |cluster| format!("{title} · {cluster}")),
        &html! {
            header {
                @if let Some(cluster) = &cluster { strong.cluster { (cluster) } }
                nav aria-label="Pages" {
                    @let may_change = session.user.rights != Rights::Look;
                    @for (target, text) in PAGES.into_iter().filter(|(target, _)| may_change || *target != CREATE) {
                        a href=(target) aria-current=[(target == path).then_some("page")] { (text) }
                    }
                    @if collected > 0 {
                        a href=(CHANGES) aria-current=[(CHANGES == path).then_some("page")] { "Changes (" (collected) ")" }
                    }
                }
                form method="post" action="/logout" {
                    (token_field(session))
                    span #user { (name) }
                    button { "Log out" }
                }
            }
            @if session.cluster.is_practice() {
                aside.practice aria-label="Practice" {
                    strong { "This is a practice cluster." } " Its nodes and services exist only in memory. "
                    a href=(PRACTICE) { "Break something" }
                }
            }
            main { (content) }
        },
    )
}

/// A page for anybody.
pub(crate) fn bare_page(title: &str, content: &Markup) -> Markup {
    document(title, &html! { main.bare { h1 { (title) } (content) } })
}

/// The hidden field with the token that each changing form needs.
pub(crate) fn token_field(session: &Session) -> Markup {
    html! { input type="hidden" name="token" value=(session.token.text()); }
}

fn document(title: &str, body: &Markup) -> Markup {
    html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="color-scheme" content="light dark";
                title { (title) " · pengine" }
                link rel="icon" href="/icon.svg" type="image/svg+xml";
                link rel="stylesheet" href="/console.css";
                script src="/console.js" defer {}
            }
            body { (body) }
        }
    }
}
