//! The frame of all pages.

use std::sync::PoisonError;

use maud::{DOCTYPE, Markup, html};

use crate::assets::{ICON, SCRIPT, STYLE};
use crate::icons::{SHAPES, icon};
use crate::links::{CHANGES, CONSTRAINTS, CREATE, EDIT, FENCING, MANUAL, OPTIONS, PRACTICE};
use crate::session::{Rights, Session, User};

/// The path, the name and the icon of a page.
type Link = (&'static str, &'static str, &'static str);

/// The pages in the navigation, by heading.
const PAGES: [(&str, &[Link]); 2] = [
    (
        "Operate",
        &[("/", "Overview", "layout-dashboard"), ("/history", "History", "history"), ("/what-if", "What if", "flask-conical")],
    ),
    (
        "Configure",
        &[
            (CREATE, "Create", "circle-plus"),
            (CONSTRAINTS, "Constraints", "link"),
            (FENCING, "Fencing", "zap"),
            (OPTIONS, "Options", "settings"),
            (EDIT, "Configuration", "file-code"),
        ],
    ),
];

/// A page for somebody who has logged in. `path` is that of the page, for the navigation.
pub(crate) fn page(session: &Session, path: &str, title: &str, content: &Markup) -> Markup {
    let User { name, .. } = &session.user;
    let cluster = session.cluster.get();
    let collected = session.basket.lock().unwrap_or_else(PoisonError::into_inner).drafts().len();
    document(
        &cluster.as_ref().map_or_else(|| title.to_owned(), |cluster| format!("{title} · {cluster}")),
        &html! {
            a.skip href="#content" { "Skip to the content" }
            header {
                a.brand href="/" { "pengine" small title="The version of the console" { (env!("CARGO_PKG_VERSION")) } }
                @if let Some(cluster) = &cluster { strong.cluster { (cluster) } }
                nav aria-label="Pages" {
                    @let may_change = session.user.rights != Rights::Look;
                    @for (heading, pages) in PAGES {
                        small { (heading) }
                        @for (target, text, sign) in pages.iter().filter(|(target, ..)| may_change || *target != CREATE) {
                            a href=(target) aria-current=[(*target == path).then_some("page")] { (icon(sign)) (text) }
                        }
                    }
                    @if collected > 0 {
                        a href=(CHANGES) aria-current=[(CHANGES == path).then_some("page")] { (icon("list-checks")) "Changes (" (collected) ")" }
                    }
                    small { "Help" }
                    a href=(MANUAL) aria-current=[(MANUAL == path).then_some("page")] { (icon("info")) "Manual" }
                }
                form method="post" action="/logout" {
                    (token_field(session))
                    span #user { (name) }
                    button { (icon("log-out")) "Log out" }
                }
            }
            @if session.cluster.is_practice() {
                aside.practice aria-label="Practice" {
                    strong { "This is a practice cluster." } " Its nodes and resources exist only in memory. "
                    a href=(PRACTICE) { "Break something" }
                }
            }
            main #content { (content) }
        },
    )
}

/// A page for anybody.
pub(crate) fn bare_page(title: &str, content: &Markup) -> Markup {
    document(title, &html! { main.bare { p.brand { "pengine" } h1 { (title) } (content) } })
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
                link rel="icon" href=(ICON.url()) type="image/svg+xml";
                link rel="stylesheet" href=(STYLE.url());
                script src=(SCRIPT.url()) defer {}
            }
            body { (body) (SHAPES) }
        }
    }
}
